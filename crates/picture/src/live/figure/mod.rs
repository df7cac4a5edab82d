//! Live as a standalone figure: the title, the picture, the latest caption and any violation.

mod animation;
mod arcs;
mod keyframes;
mod sheet;
mod text;

pub use animation::{Animation, FRAME_MS, Placement};
pub use sheet::{Cell, Sheet};

use super::layout::WIDE_PX_MIN;
use super::{Shot, Stage};
use crate::flow::{Area, Point};
use crate::steps::Strip;
use crate::svg::{self, ColourScheme, Document};
use faultline_figure::ShownRun;
use faultline_figure::live::{Moment, Observer, Outcome, Pace, Played, Twin};
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, Text};
use text::Block;

/// The height of the picture without its text, unless it is composed.
const STAGE_PX: f64 = 380.0;
/// The room above each picture of a pair, for its setting and its verdict.
const SIDE_PX: f64 = 60.0;

/// What a figure shows. Positions are those of its pace.
#[non_exhaustive]
pub struct Figure<'a> {
    run: &'a ShownRun,
    pace: &'a Pace,
    language: Language,
    width: f64,
    /// The try that the run is, whose sentences take the place of the narration.
    pub played: Option<&'a Played>,
    pub twin: Option<&'a Twin>,
    pub colour_scheme: ColourScheme,
    pub title: &'a str,
    /// The run's link, which the file carries.
    pub address: &'a str,
    /// Below everything else.
    pub footer: Strip,
}

/// The picture of one run.
struct Side<'a> {
    run: &'a ShownRun,
    /// Its own, which tells when it is stuck.
    pace: Pace,
    /// Only a pair's have one.
    label: Option<&'a Text>,
    is_own: bool,
    area: Area,
    stage: Stage,
    observer: Observer,
}

impl Side<'_> {
    fn corner(&self) -> Point {
        Point { x: self.area.x, y: self.area.y }
    }

    fn shot(&mut self, figure: &Figure, event: EventIndex, now: Instant) -> (Shot, Moment) {
        let mut moment = self.observer.moment(self.run, event);
        if let Some(played) = figure.played {
            moment.trim_for(self.run, played.guide.script());
        }
        self.stage.mark(figure.outcome_in(self.run, now).as_ref());
        (self.stage.shot(self.run, &self.run.scene(event), &moment), moment)
    }
}

impl<'a> Figure<'a> {
    /// For both themes, without a title.
    pub fn of(run: &'a ShownRun, pace: &'a Pace, language: Language, width: f64) -> Figure<'a> {
        Figure {
            run,
            pace,
            language,
            width,
            played: None,
            twin: None,
            colour_scheme: ColourScheme::Both,
            title: "",
            address: "",
            footer: Strip::default(),
        }
    }

    /// One frame as an SVG file. Several events may share a position, so `event` is the latest that has happened.
    pub fn still(&self, event: EventIndex, position_ms: f64) -> String {
        let header = Block::header(self);
        let (sides, bottom) = self.sides(header.height);
        let now = self.instant_at(position_ms);

        let mut elements = header.svg;
        let mut height = bottom;
        for mut side in sides {
            let event = if side.is_own { event } else { side.run.trace.event_at(now) };
            let (shot, moment) = side.shot(self, event, now);
            let frame = shot.frame(self.pace.micros_at(position_ms));
            elements += &svg::moved(&side.stage.write(&frame), side.area.x, side.area.y);

            for (block, at) in Block::around(self, &side, (event, now), &moment, bottom) {
                elements += &svg::moved(&block.svg, at.x, at.y);
                height = height.max(at.y + block.height);
            }
        }
        self.write(height, &elements, "")
    }

    /// The pictures below `top`, and where they end. A pair is side by side, or stacked if that would be too narrow.
    fn sides(&self, top: f64) -> (Vec<Side<'a>>, f64) {
        let mut runs = vec![(self.run, self.twin.map(|twin| &twin.labels[0]), true)];
        if let Some(twin) = self.twin {
            runs.insert(usize::from(!twin.is_first), (&twin.run, Some(&twin.labels[1]), false));
        }

        let is_stacked = self.twin.is_none() || self.width < WIDE_PX_MIN;
        let width = if is_stacked { self.width } else { (self.width / 2.0).floor() };
        let height = if self.run.is_composed() { Stage::height(self.run, width, self.language) } else { STAGE_PX };
        let above = if self.twin.is_some() { SIDE_PX } else { 0.0 };

        let mut sides = Vec::new();
        let mut area = Area { x: 0.0, y: top + above, width, height };
        let mut bottom = top;
        for (run, label, is_own) in runs {
            let stage = Stage::of(run, (width, height), self.language);
            sides.push(Side { run, pace: Pace::of(run), label, is_own, area, stage, observer: Observer::default() });
            bottom = area.y + height;
            area = if is_stacked { Area { y: bottom + above, ..area } } else { Area { x: width, ..area } };
        }
        (sides, bottom)
    }

    /// How its try has ended in one of its runs, once it has.
    fn outcome_in(&self, run: &ShownRun, now: Instant) -> Option<Outcome> {
        let played = self.played.filter(|played| played.end() <= now)?;
        played.guide.outcome_in(run, played.end())
    }

    /// The conversion between times and positions rounds, but a try's result must be reached.
    pub fn instant_at(&self, position_ms: f64) -> Instant {
        let end = self.played.map(Played::end).filter(|end| position_ms >= self.pace.position_of(*end));
        self.pace.instant_at(position_ms).max(end.unwrap_or(Instant::START))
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
