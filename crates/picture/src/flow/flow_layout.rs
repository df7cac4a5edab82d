//! The layout of a run: its flow with its axis, geometry and language. It is the entry point for drawing and hit testing.

use super::bands::band_of;
use super::camera::LABEL_AHEAD_PX;
use super::draw::{self, Drawn};
use super::labels::{self, Label, Page};
use super::lanes::Geometry;
use super::place::Placing;
use super::ruler::{self, Tick};
use super::{Flow, Mark, Shape};
use crate::axis::Axis;
use faultline_figure::ShownRun;
use faultline_protocol::card::BandKind;
use faultline_sim::payload::Tone;
use faultline_sim::sorted::sort_by;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::Language;

/// The length of a page of labels, in pixels along the axis. Labels never cross a page's edges, so pages are placed
/// independently. A run up to [`SINGLE_PAGE_PX_MAX`] is one page.
pub(crate) const PAGE_PX: f64 = 960.0;
/// See [`PAGE_PX`].
pub(crate) const SINGLE_PAGE_PX_MAX: f64 = 4_800.0;

/// The margins before the first instant and after the last, in pixels along the axis.
pub const LEAD_PX: f64 = 32.0;
pub(crate) const TRAIL_PX: f64 = 64.0;

/// A run's flow, ready to be drawn.
#[derive(Clone, Copy)]
pub struct FlowLayout<'a> {
    pub run: &'a ShownRun,
    pub axis: &'a Axis,
    pub flow: &'a Flow,
    pub geometry: Geometry,
    pub language: Language,
}

impl FlowLayout<'_> {
    /// The same layout with another origin along the axis.
    pub fn from_origin(self, origin: f64) -> Self {
        FlowLayout { geometry: self.geometry.from_origin(origin), ..self }
    }

    /// The end of the canvas, in pixels along the axis.
    pub fn end(&self) -> f64 {
        self.flow.length() + self.trail() / self.geometry.zoom
    }

    /// See [`Flow::trail`].
    pub fn trail(&self) -> f64 {
        self.flow.trail(self.geometry.orientation)
    }

    /// Lifelines, bars, walls and gaps of a window, the lowest layer.
    pub fn draw_lasting(&self, from: f64, to: f64) -> Vec<Drawn> {
        self.drawn(joined(self.flow.lasting(self.run, self.axis, from, to)))
    }

    /// The arrows that leave in a window.
    pub fn draw_arrows(&self, from: f64, to: f64) -> Vec<Drawn> {
        self.drawn(self.flow.arrows_starting(self.run, self.axis, from, to))
    }

    /// The arrows in flight at a position.
    pub fn draw_entering(&self, at: f64) -> Vec<Drawn> {
        self.drawn(self.flow.arrows_entering(self.run, self.axis, at))
    }

    /// The point marks of a window, the highest layer.
    pub fn draw_points(&self, from: f64, to: f64) -> Vec<Drawn> {
        self.drawn(self.flow.points(self.run, self.axis, from, to))
    }

    /// This run's arrows in a window that `present` doesn't have, to draw behind it as a ghost.
    pub fn draw_ghost(&self, present: &FlowLayout, from: f64, to: f64) -> Vec<Drawn> {
        let there = present.flow.arrows_starting(present.run, present.axis, from, to);
        let mut own = self.flow.arrows_starting(self.run, self.axis, from, to);
        own.retain(|mark| !there.iter().any(|other| mark.is_like(other)));
        self.drawn(own)
    }

    fn drawn(&self, marks: Vec<Mark>) -> Vec<Drawn> {
        let mut drawn = Vec::new();
        for mark in &marks {
            let layer = match &mark.shape {
                Shape::Line { .. } | Shape::Gap { .. } | Shape::Repeat { .. } | Shape::Fold { .. } => 0,
                Shape::Outage { .. } => 1,
                Shape::Arrow(arrow) if matches!(arrow.tone, Tone::Decision(_)) => 3,
                Shape::Violation { .. } => 3,
                _ => 2,
            };
            draw::draw(self, mark, layer, &mut drawn);
        }
        drawn
    }

    /// The message that an event delivers, if it has no arrow.
    pub fn folded_at(&self, event: EventIndex) -> Option<MessageIndex> {
        let StepKind::Deliver(message) = self.run.trace.event(event).kind else { return None };
        (self.flow.is_summary && self.run.story().is_folded(message)).then_some(message)
    }

    /// The number of label pages.
    pub fn pages(&self) -> usize {
        if self.end() <= SINGLE_PAGE_PX_MAX { 1 } else { (self.end() / PAGE_PX).ceil() as usize }
    }

    /// The page at a position along the axis.
    pub fn page_at(&self, along: f64) -> usize {
        if self.pages() == 1 { 0 } else { ((along / PAGE_PX).max(0.0) as usize).min(self.pages() - 1) }
    }

    /// Where a page begins and ends along the axis.
    pub fn page_ends(&self, page: usize) -> (f64, f64) {
        let last = page + 1 >= self.pages();
        let from = if page == 0 { -LEAD_PX } else { page as f64 * PAGE_PX };
        (from, if last { self.end() } else { (page + 1) as f64 * PAGE_PX })
    }

    /// A page's labels, placed.
    pub fn labels(&self, page: usize) -> Page {
        let mut placing = self.placing(page);
        placing.advance(self, usize::MAX);
        placing.finish()
    }

    /// Every label of a window with the playhead at an event.
    pub fn still_labels(&self, at: EventIndex, (from, to): (f64, f64)) -> Vec<Label> {
        let until = self.axis.px(self.run.trace.event(at).at) + LABEL_AHEAD_PX / self.geometry.zoom;
        let mut labels: Vec<Label> = Vec::new();
        for page in self.page_at(from)..=self.page_at(to) {
            labels.extend(self.labels(page).visible(self, at, (from, to), until).into_iter().cloned());
        }
        labels.extend(self.band_labels(at, (from, to), labels.iter().map(|label| label.area).collect()));
        labels
    }

    /// A page's labels, about to be placed.
    pub fn placing(&self, page: usize) -> Placing {
        labels::placing(self, page)
    }

    /// A page's instants and durations on the ruler.
    pub fn ruler(&self, page: usize) -> Vec<Tick> {
        ruler::page(self, page)
    }
}

/// Merges overlapping bars of the same look on a lane, because only their union is visible.
fn joined(marks: Vec<Mark>) -> Vec<Mark> {
    let mut bars = Vec::new();
    let mut others = Vec::new();
    for mark in marks {
        match mark.shape {
            Shape::Bar { node, kind } => bars.push(((node, band_of(kind)), mark)),
            _ => others.push(mark),
        }
    }
    sort_by(&mut bars, |(a_key, a), (b_key, b)| a_key.cmp(b_key).then(a.from.total_cmp(&b.from)));
    let mut union: Vec<((NodeId, BandKind), Mark)> = Vec::new();
    for (key, bar) in bars {
        match union.last_mut() {
            Some((last_key, last)) if *last_key == key && bar.from <= last.to => last.to = last.to.max(bar.to),
            _ => union.push((key, bar)),
        }
    }
    others.extend(union.into_iter().map(|(_, bar)| bar));
    others
}
