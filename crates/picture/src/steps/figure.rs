//! The diagram as a standalone figure, under its question and answer, and with the run's subject.

use super::pair::PairPicture;
use super::stage::subject_strip;
use super::{Steps, Strip, moved, verdict};
use crate::flow::Area;
use crate::panel::{Subject, Topic};
use crate::svg::{self, ColourScheme, Document};
use crate::text_metrics::BOLD;
use crate::wrapping::wrapped_by_phrase;
use faultline_figure::pair::Pair;
use faultline_scenario::outline::{Row, RowKind};
use faultline_scenario::run::Run;
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, Text, say};
use std::ops::RangeInclusive;

const MARGIN_PX: f64 = 14.0;

/// Tells the reader of an edited figure what to rely on.
pub const EDITED: Text = Text::new(
    "Edited by its author. The order, the faults and the verdict come from the run.",
    "此图经作者编辑。顺序、故障和结论均来自实际运行。",
);

/// What a figure shows.
#[non_exhaustive]
pub struct Figure<'a> {
    pub run: &'a Run,
    /// The run to show beside it, as a pair.
    pub other: Option<&'a Run>,
    pub language: Language,
    pub colour_scheme: ColourScheme,
    pub width: f64,
    /// Without them, it has only the subject and the verdict.
    pub has_steps: bool,
    /// It has the rows at these events.
    pub events: RangeInclusive<EventIndex>,
    pub question: &'a str,
    pub answer: &'a str,
    /// The run's link, which the file carries.
    pub address: &'a str,
}

impl<'a> Figure<'a> {
    /// The whole run, for both themes, without a caption.
    pub fn of(run: &'a Run, language: Language, width: f64) -> Figure<'a> {
        let colour_scheme = ColourScheme::Both;
        Figure {
            run,
            other: None,
            language,
            colour_scheme,
            width,
            has_steps: true,
            events: 0..=EventIndex::MAX,
            question: "",
            answer: "",
            address: "",
        }
    }

    pub fn write(&self) -> String {
        let width = self.width;
        let mut text = String::new();
        let mut bottom = self.caption(&mut text, width);
        for Strip { svg, height, .. } in self.strips() {
            text += &moved(&svg, 0.0, bottom);
            bottom += height;
        }

        if self.run.figure_edits().is_some() {
            for line in wrapped_by_phrase(EDITED.in_language(self.language), width - 2.0 * MARGIN_PX, 13.0) {
                bottom += 19.0;
                svg::words(&mut text, "key", MARGIN_PX, bottom, &line);
            }
            bottom += 4.0;
        }

        let height = (bottom + MARGIN_PX / 2.0).ceil();
        let mut ground = String::new();
        svg::rect(&mut ground, "ground", Area { x: 0.0, y: 0.0, width, height }, 0.0);
        let document =
            Document { size: (width, height), language: self.language, title: self.question, address: self.address };
        document.write(&(ground + &text), self.colour_scheme, "")
    }

    /// From top to bottom.
    fn strips(&self) -> Vec<Strip> {
        let outline = self.run.outline();
        if let Some(other) = self.other {
            let PairPicture { width, bands } =
                PairPicture::of(&Pair::of(self.run, outline, other), self.width, self.language);
            let left = ((self.width - width) / 2.0).floor();
            return bands
                .into_iter()
                .map(|band| Strip { svg: moved(&band.strip.svg, left, 0.0), ..band.strip })
                .collect();
        }

        let subject =
            if self.has_steps { Subject::of(self.run, self.width) } else { Subject::alone(self.run, self.width) };
        let event = outline.subject_event(self.run).clamp(*self.events.start(), *self.events.end());
        let drawn = || subject_strip(&subject, (self.run, event), self.width, self.language);
        let is_shown = |row: &Row| self.events.contains(&row.event);

        if !self.has_steps {
            let mut verdict = Strip::default();
            for row in outline.rows.iter().filter(|row| is_shown(row)) {
                if let RowKind::Verdict(ending) = row.kind {
                    verdict::draw(&mut verdict, (MARGIN_PX, self.width - MARGIN_PX), (row, ending), self.language);
                }
            }
            return vec![drawn(), verdict];
        }

        let Steps { header, rows, .. } = Steps::of(outline, self.width, self.language);
        let rows = outline.rows.iter().zip(rows).filter(|(row, _)| is_shown(row)).map(|(_, strip)| strip);
        let subject = subject.topic.adds_to(self.run).then(|| [self.moment(subject.topic, event), drawn()]);
        [header].into_iter().chain(rows).chain(subject.into_iter().flatten()).collect()
    }

    /// Says at which step the subject is drawn, which need not be the last.
    fn moment(&self, topic: Topic, event: EventIndex) -> Strip {
        let outline = self.run.outline();
        let mut strip = Strip::default();
        if topic != Topic::Charts
            && let Some(number) = outline.rows[..outline.reached(event)].iter().rev().find_map(|row| row.number)
        {
            let words = say!("After step {number}:", "第 {number} 步之后：");
            strip.height = 20.0;
            svg::words(&mut strip.svg, "key", MARGIN_PX, strip.height, words.in_language(self.language));
        }
        strip
    }

    /// Writes the question and the answer, and returns their height.
    fn caption(&self, text: &mut String, width: f64) -> f64 {
        let mut y = 0.0;
        let parts = [(self.question, "caption", 16.0 * BOLD, 23.0), (self.answer, "key", 13.0, 19.0)];
        for (words, class, size, leading) in parts.into_iter().filter(|(words, ..)| !words.is_empty()) {
            y += 5.0;
            for line in wrapped_by_phrase(words, width - 2.0 * MARGIN_PX, size) {
                y += leading;
                svg::words(text, class, MARGIN_PX, y, &line);
            }
        }
        if y > 0.0 { y + 10.0 } else { 0.0 }
    }
}
