//! The ruler above the lanes, and the playhead with its time. Where time runs down there is no ruler.

use super::flow_layout::FlowLayout;
use super::lanes::{Area, Geometry, Orientation};
use super::words::repeats;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics;
use faultline_scenario::words::instant;
use faultline_sim::sorted::sort_by;
use faultline_sim::time::Instant;

/// The height of the ruler.
pub const RULER_RIGHT_PX: f64 = 26.0;
/// How much of the ruler the playhead's time covers on either side.
const PLAYHEAD_REACH_PX: f64 = 40.0;

/// How far before a page to look for a tick with the same text as its first, in pixels along the axis.
const EDGE_PX: f64 = 200.0;

/// A label on the ruler.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// Its centre, in pixels along the axis.
    pub along: f64,
    /// Its width, in pixels along the axis.
    pub extent: f64,
    /// The position of its tick mark. `None` for the label of a periodic tail.
    pub stroke: Option<f64>,
    pub text: String,
}

impl Tick {
    fn new(flow: &FlowLayout, along: f64, stroke: Option<f64>, text: String) -> Tick {
        Tick { along, extent: text_metrics::width(&text) / flow.geometry.zoom, stroke, text }
    }

    /// Whether it lies entirely within a range of the axis.
    pub fn fits(&self, from: f64, to: f64) -> bool {
        self.along - self.extent / 2.0 >= from && self.along + self.extent / 2.0 <= to
    }

    /// Whether it is whole in a window and clear of the playhead's time.
    pub fn is_visible(&self, (from, to): (f64, f64), playhead: f64, zoom: f64) -> bool {
        self.fits(from, to) && (self.along - playhead).abs() > self.extent / 2.0 + PLAYHEAD_REACH_PX / zoom
    }

    /// Whether it would repeat the playhead's time, which is rounded in the same way.
    pub fn repeats(&self, playhead: Instant) -> bool {
        self.text == instant(playhead)
    }

    /// Whether the ruler draws it in a window, with the playhead at this position and time.
    pub fn is_shown(&self, window: (f64, f64), playhead: f64, now: Instant, zoom: f64) -> bool {
        self.is_visible(window, playhead, zoom) && !self.repeats(now)
    }

    fn meets(&self, other: &Tick) -> bool {
        let room = (self.extent + other.extent) * 0.75 + 8.0;
        (self.along - other.along).abs() < room
    }
}

/// The ticks of a page: instants from the left, where there is room.
pub(super) fn page(flow: &FlowLayout, page: usize) -> Vec<Tick> {
    let (from, to) = flow.page_ends(page);
    if flow.geometry.orientation == Orientation::Down {
        return Vec::new();
    }

    let mut ticks: Vec<Tick> = Vec::new();
    if let Some((repeat, px, end)) = flow.axis.repeat() {
        let text = repeats(repeat.period).in_language(flow.language).to_string();
        let tick = Tick::new(flow, (px + end) / 2.0, None, text);
        if tick.fits(from, to) {
            ticks.push(tick);
        }
    }

    // Skip ticks with the same text as the previous one, even across pages.
    let before = flow.axis.stations(from - EDGE_PX, from).take_while(|(_, px)| *px < from).last();
    let mut last: Option<String> = before.map(|(at, _)| instant(at));
    let folded = flow.axis.repeat().map(|(repeat, ..)| repeat.from..repeat.to);
    for (at, px) in flow.axis.stations(from, to) {
        if folded.as_ref().is_some_and(|folded| folded.contains(&at)) {
            continue;
        }

        let next = Tick::new(flow, px, Some(px), instant(at));
        if last.as_ref() == Some(&next.text) {
            continue;
        }
        if next.fits(from, to) && ticks.iter().rev().take(64).all(|other| !other.meets(&next)) {
            last = Some(next.text.clone());
            ticks.push(next);
        }
    }
    sort_by(&mut ticks, |a, b| a.along.total_cmp(&b.along));
    ticks
}

/// The playhead at the origin: a line across the lanes, with its time on the ruler.
pub fn playhead(geometry: &Geometry, at: Instant) -> String {
    let mut text = String::new();
    let mut line = Path::default();
    let end = geometry.from_origin(0.0).point(0.0, geometry.across);
    let is_ruled = geometry.orientation == Orientation::Right;
    line.stroke((0.0, if is_ruled { -4.0 } else { 0.0 }), (end.x, end.y));
    svg::path(&mut text, "edge", line);
    if is_ruled {
        let time = instant(at);
        let width = Style::PILL.width(&time) + 14.0;
        svg::rect(&mut text, "pill fault", Area { x: -width / 2.0, y: -22.0, width, height: 19.0 }, 9.5);
        svg::words(&mut text, "status middle fault", 0.0, -8.5, &time);
    }
    text
}
