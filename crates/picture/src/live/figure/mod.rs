//! Live as a standalone figure: the title, the picture, the latest caption and any violation.

mod animation;
mod arcs;
mod keyframes;
mod sheet;
mod text;

pub use animation::{Animation, FRAME_MS, Placement};
pub use sheet::{Cell, Sheet};

use super::Stage;
use crate::flow::Area;
use crate::steps::Strip;
use crate::svg::{self, ColourScheme, Document};
use faultline_figure::ShownRun;
use faultline_figure::live::{Observer, Pace};
use faultline_sim::trace::EventIndex;
use faultline_text::Language;
use text::Block;

/// The height of the picture without its text.
const STAGE_PX: f64 = 380.0;

/// What a figure shows. Positions are those of its pace.
#[non_exhaustive]
pub struct Figure<'a> {
    run: &'a ShownRun,
    pace: &'a Pace,
    language: Language,
    width: f64,
    pub colour_scheme: ColourScheme,
    pub title: &'a str,
    /// The run's link, which the file carries.
    pub address: &'a str,
    /// Below everything else.
    pub footer: Strip,
}

impl<'a> Figure<'a> {
    /// For both themes, without a title.
    pub fn of(run: &'a ShownRun, pace: &'a Pace, language: Language, width: f64) -> Figure<'a> {
        Figure {
            run,
            pace,
            language,
            width,
            colour_scheme: ColourScheme::Both,
            title: "",
            address: "",
            footer: Strip::default(),
        }
    }

    /// One frame as an SVG file. Several events may share a position, so `event` is the latest that has happened.
    pub fn still(&self, event: EventIndex, position_ms: f64) -> String {
        let moment = Observer::default().moment(self.run, event);
        let mut stage = self.stage();
        let frame = stage.shot(self.run, &self.run.scene(event), &moment).frame(self.pace.micros_at(position_ms));

        let header = Block::header(self);
        let footer = Block::footer(self, event, &moment);
        let bottom = header.height + STAGE_PX;
        let picture = svg::moved(&stage.write(&frame), 0.0, header.height);
        let elements = header.svg + &picture + &svg::moved(&footer.svg, 0.0, bottom);
        self.write(bottom + footer.height, &elements, "")
    }

    fn stage(&self) -> Stage {
        Stage::of(self.run, (self.width, STAGE_PX), self.language)
    }

    fn event_at(&self, position_ms: f64) -> EventIndex {
        self.run.trace.event_at(self.pace.instant_at(position_ms))
    }

    fn document(&self, size: (f64, f64)) -> Document<'a> {
        Document { size, language: self.language, title: self.title, address: self.address }
    }

    /// A file with these elements on its background.
    fn write(&self, height: f64, elements: &str, style: &str) -> String {
        let mut ground = String::new();
        svg::rect(&mut ground, "ground", Area { x: 0.0, y: 0.0, width: self.width, height }, 0.0);
        self.document((self.width, height)).write_above(&(ground + elements), &self.footer, self.colour_scheme, style)
    }
}
