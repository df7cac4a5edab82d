//! The text above and below the picture.

use super::{Figure, SIDE_PX, Side};
use crate::flow::Point;
use crate::svg::{self, Style};
use crate::text_metrics::BOLD;
use crate::wrapping::wrapped_by_phrase;
use faultline_figure::composition::ControlKind;
use faultline_figure::live::{Grade, Moment, Status};
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};

const MARGIN_PX: f64 = 14.0;
const LINE_PX: f64 = 22.0;
const TITLE: Style = Style { class: "caption", size: 16.0 * BOLD };
const CAPTION: Style = Style { class: "start", size: 15.0 };
const VIOLATION: Style = Style { class: "caption violation", ..TITLE };
const HELD: Style = Style { class: "caption holds", ..TITLE };
const UNMET: Style = Style { class: "caption unmet", ..TITLE };

/// Lines of text across the figure.
pub(super) struct Block {
    pub svg: String,
    pub height: f64,
}

impl Block {
    pub fn header(figure: &Figure) -> Block {
        Block::of(&[(TITLE, figure.title)], figure.width)
    }

    /// The text that belongs to one picture, each with its corner. The pictures end at `bottom`.
    pub fn around(
        figure: &Figure,
        side: &Side,
        (event, now): (EventIndex, Instant),
        moment: &Moment,
        bottom: f64,
    ) -> Vec<(Block, Point)> {
        // What else fails in a try is said with its outcome.
        let about = figure.played.and_then(|played| played.guide.script().property);
        let (style, verdict) = match Status::of(side.run, &side.pace, event) {
            Status::Healthy => (CAPTION, Text::NONE),
            Status::Violated(property) if about.is_some_and(|about| about != property.id) => (CAPTION, Text::NONE),
            status @ Status::Violated(_) => (VIOLATION, status.text()),
            status => (UNMET, status.text()),
        };
        // A try's outcome stands with the run that it is about.
        let outcome = figure.outcome_in(side.run, now).filter(|_| side.label.is_some());
        let (style, verdict) = outcome.map_or((style, verdict), |outcome| (style_of(outcome.grade), outcome.headline));
        let verdict = verdict.in_language(figure.language);

        let mut blocks = Vec::new();
        if let Some(label) = side.label {
            let mut svg = String::new();
            let room = side.area.width - 2.0 * MARGIN_PX;
            Style::NAME.write(&mut svg, (MARGIN_PX, LINE_PX), label.in_language(figure.language), room);
            style.write(&mut svg, (MARGIN_PX, 2.0 * LINE_PX), verdict, room);
            blocks.push((Block { svg, height: SIDE_PX }, Point { x: side.area.x, y: side.area.y - SIDE_PX }));
        }
        if side.is_own {
            let own = (style, if side.label.is_some() { "" } else { verdict });
            blocks.push((Block::footer(figure, now, moment, own), Point { x: 0.0, y: bottom }));
        }
        blocks
    }

    /// A try's sentence or else the latest caption, and what has gone wrong. A try ends with its outcome.
    fn footer(figure: &Figure, now: Instant, moment: &Moment, verdict: (Style, &str)) -> Block {
        let (sentence, outcome) = figure.played.map_or((Text::NONE, None), |played| played.said_at(now));
        let sentence = sentence.in_language(figure.language);
        let Some(outcome) = outcome else {
            let narrates = !figure.run.is_composed()
                || figure.run.composition().has(&ControlKind::Narration)
                || figure.played.is_some();
            let caption = moment.captions.last().filter(|_| narrates && sentence.is_empty());
            let caption = caption.map_or(sentence, |caption| caption.text.in_language(figure.language));
            return Block::of(&[(CAPTION, caption), verdict], figure.width);
        };

        let style = style_of(outcome.grade);
        let headline = if figure.twin.is_some() { "" } else { outcome.headline.in_language(figure.language) };
        let caveat = match (outcome.caveat(), figure.twin.map(|twin| &twin.labels[0])) {
            (Some(caveat), Some(label)) => say!("{label}. {caveat}", "{}。{}", label.zh, caveat.zh),
            (caveat, _) => caveat.unwrap_or(Text::NONE),
        };
        Block::of(
            &[(style, headline), (CAPTION, caveat.in_language(figure.language)), (CAPTION, sentence)],
            figure.width,
        )
    }

    fn of(paragraphs: &[(Style, &str)], width: f64) -> Block {
        let mut text = String::new();
        let mut y = 4.0;
        for (style, words) in paragraphs.iter().filter(|(_, words)| !words.is_empty()) {
            for line in wrapped_by_phrase(words, width - 2.0 * MARGIN_PX, style.size) {
                y += LINE_PX;
                svg::words(&mut text, style.class, MARGIN_PX, y, &line);
            }
        }
        Block { svg: format!("<g font-size=\"{}\">{text}</g>", CAPTION.size), height: y + MARGIN_PX }
    }
}

fn style_of(grade: Grade) -> Style<'static> {
    match grade {
        Grade::Good => HELD,
        Grade::Bad => VIOLATION,
        _ => UNMET,
    }
}
