//! A finding as a standalone SVG file.

use super::{Headline, cycle, engine_name, locks, logger_name, main_steps, outcome};
use crate::flow::Area;
use crate::source::{self, Source};
use crate::svg::{ColourScheme, Document, Style, moved, rect, words};
use crate::text_metrics::{BOLD, wrapped};
use faultline_sql::answer::{Finding, Status, Step};
use faultline_sql::{Answer, Verdict, level_title};
use faultline_text::{Language, Text, say};

const WIDTH_MIN: f64 = 720.0;
const SESSION_WIDTH_MIN: f64 = 260.0;
const MARGIN: f64 = 18.0;
const PADDING: f64 = 8.0;
const NUMBER_WIDTH: f64 = 30.0;
const CODE: Style = Style { class: "small", size: 13.0 };

/// The sentence, any cycle, the sessions side by side and the locks at the key step. `address` is the link to embed.
pub fn figure(answer: &Answer, finding: &Finding, language: Language, scheme: ColourScheme, address: &str) -> String {
    figure_with_source(answer, finding, language, scheme, address, None)
}

/// The same above the line with its source.
pub fn figure_with_source(
    answer: &Answer,
    finding: &Finding,
    language: Language,
    scheme: ColourScheme,
    address: &str,
    source: Option<&Source>,
) -> String {
    let run = answer.run(finding);
    let room = WIDTH_MIN.max(answer.sessions.len() as f64 * SESSION_WIDTH_MIN);
    let locks = run.steps.get(run.key_step).map(|step| locks(step, &answer.sessions, language, room));
    let locks = locks.unwrap_or_default();
    let headline = Headline::of(answer, finding);

    let mut sheet = Sheet { elements: String::new(), width: room.max(locks.width), y: 0.0, answer, language };
    sheet.headline(&headline, finding.has_warning());
    sheet.cause(finding);
    sheet.session_names();
    for (position, number) in main_steps(run).into_iter().zip(1..) {
        sheet.step(&run.steps[position], number);
    }
    sheet.elements += &moved(&locks.elements, 0.0, sheet.y + PADDING);

    let width = (sheet.width + 2.0 * MARGIN).round();
    let height = (sheet.y + locks.height + 2.0 * MARGIN).round();
    let mut elements = String::new();
    rect(&mut elements, "ground", Area { x: 0.0, y: 0.0, width, height }, 0.0);
    elements += &moved(&sheet.elements, MARGIN, MARGIN);

    let title = [headline.question.in_language(language), headline.sentence.in_language(language)].join(" ");
    let footer = source::footer(source, width, language);
    Document { size: (width, height), language, title: &title, address }.write_above(&elements, &footer, scheme, "")
}

/// Where the steps come from, if they reproduce a log.
fn reproduction(answer: &Answer, finding: &Finding) -> Option<Text> {
    if !answer.reproduction.as_ref()?.is_reproduced() {
        return None;
    }

    let engine = engine_name(answer.engine);
    let level = level_title(answer.isolation);
    let guesses = if answer.run(finding).steps.iter().any(|step| step.is_stand_in) {
        Text::new(
            " A stand-in is a guess for a statement that the log lacks.",
            "标有 stand-in 的语句是推测的，日志中没有。",
        )
    } else {
        Text::NONE
    };
    Some(say!(
        "The steps reproduce the log in the model ({engine}, {level}).{guesses}",
        "以下步骤在模型（{engine}，{level:#}）中复现了这份日志。{guesses:#}"
    ))
}

/// The figure so far, from the top down to `y`.
struct Sheet<'a> {
    elements: String,
    width: f64,
    y: f64,
    answer: &'a Answer,
    language: Language,
}

impl Sheet<'_> {
    fn headline(&mut self, headline: &Headline, has_warning: bool) {
        let question = headline.question.in_language(self.language);
        let level = level_title(self.answer.isolation);
        // A log does not name its server's version or its level.
        let is_about_log = self.answer.reproduction.as_ref().is_some_and(|it| it.separate().is_none());
        let setting = if is_about_log {
            [question, logger_name(self.answer.engine)].join(" · ")
        } else {
            [question, engine_name(self.answer.engine), level.in_language(self.language)].join(" · ")
        };
        let class = match headline.verdict {
            Some(Verdict::Violated) => "caption wrong",
            Some(Verdict::NotChecked) => "caption waiting",
            Some(_) if has_warning => "caption waiting",
            Some(Verdict::Verified) => "caption holds",
            Some(Verdict::NoViolationFound) | None => "caption",
        };

        let setting = self.paragraph(Style { class: "key", size: 13.0 }, &setting, 0.0, self.width);
        let sentence = headline.sentence.in_language(self.language);
        let sentence = self.paragraph(Style { class, size: 16.0 * BOLD }, sentence, 0.0, self.width);
        self.elements.extend([setting, sentence]);

        if is_about_log && let Some(origin) = &self.answer.origin {
            let origin = self.paragraph(Style::KEY, origin.in_language(self.language), 0.0, self.width);
            self.elements += &origin;
        }
    }

    fn cause(&mut self, finding: &Finding) {
        if finding.cycle.is_empty() {
            return;
        }

        let drawing = cycle(&finding.cycle, self.language, self.width);
        self.elements += &moved(&drawing.elements, 0.0, self.y + PADDING);
        self.y += drawing.height + 2.0 * PADDING;

        // The answer's own sentence tells its reader what to paste next, which has no place in an image.
        for text in finding.cause.iter().chain(&reproduction(self.answer, finding)) {
            let lines = self.paragraph(Style::KEY, text.in_language(self.language), 0.0, self.width);
            self.elements += &lines;
        }
    }

    fn session_names(&mut self) {
        self.y += 22.0;
        for (session, name) in self.answer.sessions.iter().enumerate() {
            let (x, width) = self.column(session);
            Style::NAME.write(&mut self.elements, (x + PADDING, self.y), name, width - PADDING);
        }
        self.y += PADDING;
    }

    fn step(&mut self, step: &Step, number: u32) {
        let (x, width) = self.column(step.session);
        let class = match step.status {
            Status::Done => "idle",
            Status::Interrupted => "value",
            Status::Waiting => "waiting",
            Status::Failed => "wrong",
        };

        let top = self.y;
        let room = width - 2.0 * PADDING;
        self.y += PADDING;
        let sql = self.paragraph(CODE, &step.sql, x + PADDING, room);
        let outcome = self.paragraph(Style { class, size: 13.0 }, &outcome(step, self.language), x + PADDING, room);
        let height = self.y - top + PADDING / 2.0;

        rect(&mut self.elements, class, Area { x, y: top, width, height }, PADDING);
        words(&mut self.elements, "datum middle", 10.0, top + height / 2.0 + 4.5, &number.to_string());
        self.elements += &format!("<g font-family=\"Menlo, Consolas, monospace\">{sql}</g>{outcome}\n");
        self.y = top + height + 6.0;
    }

    /// The left edge and the width of a session's steps.
    fn column(&self, session: usize) -> (f64, f64) {
        let pitch = (self.width - NUMBER_WIDTH + PADDING) / self.answer.sessions.len() as f64;
        (NUMBER_WIDTH + pitch * session as f64, pitch - PADDING)
    }

    /// Moves down past a wrapped text, and returns its elements.
    fn paragraph(&mut self, style: Style, text: &str, x: f64, room: f64) -> String {
        let mut elements = String::new();
        // XML has no way to write a control character.
        for line in wrapped(&text.replace(char::is_control, " "), room, style.size) {
            style.write(&mut elements, (x, self.y + style.size), &line, room);
            self.y += style.size * 1.45;
        }
        elements
    }
}
