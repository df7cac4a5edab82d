//! The diagram as a standalone figure, under its question and answer, and with the run's subject.

use super::{Steps, Strip, moved};
use crate::flow::Area;
use crate::panel::Subject;
use crate::svg::{self, ColourScheme, Document};
use crate::text_metrics::{BOLD, wrapped};
use faultline_scenario::run::Run;
use faultline_sim::trace::EventIndex;
use faultline_text::Language;
use std::ops::RangeInclusive;

const MARGIN_PX: f64 = 14.0;
/// From this width on, the subject is beside the steps.
const BESIDE_PX: f64 = 600.0;
const SUBJECT_PX: f64 = 460.0;

/// What a figure shows.
#[non_exhaustive]
pub struct Figure<'a> {
    pub run: &'a Run,
    pub language: Language,
    pub colour_scheme: ColourScheme,
    /// Of the steps alone.
    pub width: f64,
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
            language,
            colour_scheme,
            width,
            events: 0..=EventIndex::MAX,
            question: "",
            answer: "",
            address: "",
        }
    }

    pub fn write(&self) -> String {
        let outline = self.run.outline();
        let steps = Steps::of(outline, self.width, self.language);
        let is_beside = self.width >= BESIDE_PX;
        let subject = Subject::of(self.run, if is_beside { SUBJECT_PX } else { steps.width });
        let width = steps.width + subject.filter(|_| is_beside).map_or(0.0, |subject| subject.width);

        let mut text = String::new();
        let top = self.caption(&mut text, width);
        let rows = outline.rows.iter().zip(&steps.rows).filter(|(row, _)| self.events.contains(&row.event));
        let strips = [&steps.header].into_iter().chain(rows.map(|(_, strip)| strip));
        let mut bottom = strips.fold(top, |y, Strip { svg, height, .. }| {
            text += &moved(svg, 0.0, y);
            y + height
        });

        if let Some(subject) = subject {
            let scene = self.run.scene(self.run.story().decisive.clamp(*self.events.start(), *self.events.end()));
            let drawing = subject.draw(&mut Default::default(), self.run, self.language, &scene);
            let (x, y) = if is_beside { (steps.width, top) } else { (0.0, bottom + MARGIN_PX / 2.0) };
            text += &moved(&drawing.groups.concat(), x, y);
            bottom = bottom.max(y + subject.height);
        }

        let height = (bottom + MARGIN_PX / 2.0).ceil();
        let mut ground = String::new();
        svg::rect(&mut ground, "ground", Area { x: 0.0, y: 0.0, width, height }, 0.0);
        let document =
            Document { size: (width, height), language: self.language, title: self.question, address: self.address };
        document.write(&(ground + &text), self.colour_scheme, "")
    }

    /// Writes the question and the answer, and returns their height.
    fn caption(&self, text: &mut String, width: f64) -> f64 {
        let mut y = 0.0;
        let parts = [(self.question, "caption", 16.0 * BOLD, 23.0), (self.answer, "key", 13.0, 19.0)];
        for (words, class, size, leading) in parts.into_iter().filter(|(words, ..)| !words.is_empty()) {
            y += 5.0;
            for line in wrapped(words, width - 2.0 * MARGIN_PX, size) {
                y += leading;
                svg::words(text, class, MARGIN_PX, y, &line);
            }
        }
        if y > 0.0 { y + 10.0 } else { 0.0 }
    }
}
