//! Deterministic, greedy label placement. Each label takes its cheapest candidate position that stays on the page and
//! overlaps no other label.

use super::flow_layout::FlowLayout;
use super::label_candidates::Priority;
use super::labels::{Label, Page};
use super::lanes::{Area, Orientation, Point};
use super::marks::{Mark, Shape, Target};
use super::note;
use super::places::places;
use crate::text_metrics;
use faultline_sim::sorted::{sort_by, sort_by_key};
use faultline_sim::trace::EventIndex;
use std::vec::IntoIter;

/// Which point of a text its position is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// What a label belongs to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Spot {
    /// An arrow or a fold; the label sits on it.
    Line {
        start: Point,
        end: Point,
    },
    /// A small mark on a lifeline.
    Point,
    /// An outage or a wall; the label may slide along it.
    Stretch {
        until: f64,
    },
    /// A small mark between lanes.
    Beside,
    Note,
}

/// A label that is waiting to be placed.
#[derive(Clone, Debug)]
pub(super) struct LabelCandidate {
    pub event: EventIndex,
    pub target: Option<Target>,
    pub along: f64,
    pub across: f64,
    pub spot: Spot,
    /// Its candidate texts, longest first.
    pub texts: Vec<String>,
    pub class: &'static str,
    pub priority: Priority,
}

/// The penalties for covering an arrow, an arrowhead or small mark, a band, and a lifeline.
const OVER_ARROW: f64 = 2.0;
const OVER_MARK: f64 = 9.0;
const OVER_BAND_RIGHT: f64 = 40.0;
const OVER_BAND_DOWN: f64 = 1.0;
const OVER_LANE: f64 = 1.5;
/// The penalty for a shorter text, and the maximum cost of a label.
const SHORTER: f64 = 7.0;
const COST_MAX: f64 = 36.0;

pub(super) const LABEL_HEIGHT_PX: f64 = 18.0;
const LABEL_FONT_PX: f64 = 12.0;

/// The width of a label with its padding.
pub(super) fn label_width(text: &str, class: &str) -> f64 {
    let is_regular = matches!(class.split(' ').nth(1), Some("request" | "reply" | "decision" | "elapsed"));
    text_metrics::width(text) * LABEL_FONT_PX / text_metrics::LABEL_PX
        * if is_regular { 1.0 } else { text_metrics::BOLD }
        + 7.0
}

/// Label placement in progress. It is incremental, because a dense page takes longer than a frame.
pub struct Placing {
    /// By priority, then by distance from the decisive event.
    candidates: IntoIter<LabelCandidate>,
    room: Occupancy,
    page: Page,
}

impl Placing {
    pub(super) fn new<'m>(
        flow: &FlowLayout,
        ends: (f64, f64),
        mut candidate: Vec<LabelCandidate>,
        obstacles: impl Iterator<Item = &'m Mark>,
    ) -> Placing {
        let distance = |candidate: &LabelCandidate| candidate.event.abs_diff(flow.run.story().decisive);
        sort_by(&mut candidate, |a, b| a.priority.cmp(&b.priority).then(distance(a).cmp(&distance(b))));
        let room = Occupancy::new(flow, ends, obstacles);
        Placing { candidates: candidate.into_iter(), room, page: Page::default() }
    }

    /// Places up to `count` more labels, and returns whether any remain. `flow` must be the one they were collected
    /// from.
    pub fn advance(&mut self, flow: &FlowLayout, count: usize) -> bool {
        for candidate in self.candidates.by_ref().take(count) {
            match self.room.best(flow, &candidate, true) {
                Some(label) => {
                    self.room.take(flow, label.area);
                    self.page.placed.push(label);
                }
                None => self.page.crowded.extend(self.room.best(flow, &candidate, false)),
            }
        }
        self.candidates.len() > 0
    }

    /// The labels that are placed.
    pub fn finish(self) -> Page {
        let mut page = self.page;
        sort_by_key(&mut page.placed, |label| label.event);
        sort_by_key(&mut page.crowded, |label| label.event);
        page
    }
}

/// The length of a bucket of the obstacle index, in pixels along the axis.
const BUCKET_PX: f64 = 96.0;

struct Occupancy {
    bounds: Area,
    /// The obstacle index.
    buckets: Vec<Bucket>,
    from: f64,
}

/// The obstacles in one interval of the page.
#[derive(Default)]
struct Bucket {
    /// Arrows and marks, each with the penalty for covering it.
    arrows: Vec<Obstacle<((Point, Point), f64)>>,
    marks: Vec<Obstacle<(Area, f64)>>,
    labels: Vec<Area>,
}

/// A shape that labels avoid, and the first bucket that holds it.
#[derive(Clone, Copy)]
struct Obstacle<T> {
    shape: T,
    first_bucket: usize,
}

impl Occupancy {
    fn new<'m>(flow: &FlowLayout, (from, to): (f64, f64), marks: impl Iterator<Item = &'m Mark>) -> Occupancy {
        let geometry = flow.geometry;
        let buckets = ((to - from) / BUCKET_PX).ceil().max(1.0) as usize;
        let mut room = Occupancy {
            bounds: geometry.area(from, to, 0.0, geometry.across),
            buckets: (0..buckets).map(|_| Bucket::default()).collect(),
            from,
        };
        for mark in marks {
            room.add(flow, mark);
        }
        room
    }

    fn buckets_of(&self, from: f64, to: f64) -> std::ops::RangeInclusive<usize> {
        let bucket = |along: f64| (((along - self.from) / BUCKET_PX).max(0.0) as usize).min(self.buckets.len() - 1);
        bucket(from)..=bucket(to).max(bucket(from))
    }

    fn add(&mut self, flow: &FlowLayout, mark: &Mark) {
        let geometry = flow.geometry;
        // Covering the future costs little: it is only drawn faintly in the resting frame.
        let resting = flow.axis.px(flow.run.trace.event(flow.run.story().decisive).at);
        match &mark.shape {
            Shape::Arrow(arrow) => {
                let is_culprit = flow.run.story().note.as_ref().is_some_and(|it| it.message == Some(arrow.message));
                let weight = if is_culprit {
                    10.0
                } else if arrow.sent < resting {
                    1.0
                } else {
                    0.15
                };
                for leg in &arrow.legs {
                    let (start, end) = flow.segment(arrow, leg);
                    let buckets = self.buckets_of(arrow.sent, leg.at);
                    let line = Obstacle { shape: ((start, end), weight * OVER_ARROW), first_bucket: *buckets.start() };
                    for bucket in &mut self.buckets[buckets] {
                        bucket.arrows.push(line);
                    }
                    if arrow.sent < resting && flow.run.story().is_detailed {
                        self.add_area(flow, around(end, 4.0), OVER_MARK);
                    }
                }
            }
            Shape::Band { node, .. } | Shape::Bar { node, .. } => {
                let lane = geometry.lane(*node);
                let reach = geometry.band_reach();
                let cost = match geometry.orientation {
                    Orientation::Right if mark.from > resting => OVER_ARROW,
                    Orientation::Right if geometry.lane_gap >= 42.0 => OVER_BAND_RIGHT,
                    Orientation::Right => OVER_MARK,
                    Orientation::Down => OVER_BAND_DOWN,
                };
                // Beyond the playhead, only the room for the band's own label counts.
                let to = mark.to.min(resting.max(mark.from + 110.0 / geometry.zoom));
                self.add_area(flow, geometry.area(mark.from, to, lane - reach, lane + reach), cost);
            }
            Shape::Timer { node }
            | Shape::Down { node }
            | Shape::Restart { node }
            | Shape::Clock { node }
            | Shape::CustomFault { node } => {
                self.add_area(flow, around(geometry.point(mark.from, geometry.lane(*node)), 5.0), OVER_MARK);
            }
            Shape::Violation { .. } => {
                let lane = flow.run.story().note.as_ref().map_or(0.0, |note| geometry.lane(note.node));
                self.add_area(flow, around(geometry.point(mark.from, lane), 7.0), COST_MAX);
            }
            _ => {}
        }
    }

    fn add_area(&mut self, flow: &FlowLayout, area: Area, cost: f64) {
        let (from, to) = flow.geometry.along_of(&area);
        let buckets = self.buckets_of(from, to);
        let mark = Obstacle { shape: (area, cost), first_bucket: *buckets.start() };
        for bucket in &mut self.buckets[buckets] {
            bucket.marks.push(mark);
        }
    }

    fn take(&mut self, flow: &FlowLayout, area: Area) {
        let (from, to) = flow.geometry.along_of(&area);
        let buckets = self.buckets_of(from, to);
        for bucket in &mut self.buckets[buckets] {
            bucket.labels.push(area);
        }
    }

    /// The label at its cheapest position. `None` if all leave the page or, with `among_labels`, overlap a label.
    fn best(&self, flow: &FlowLayout, candidate: &LabelCandidate, among_labels: bool) -> Option<Label> {
        let is_note = candidate.spot == Spot::Note;
        let is_vital = candidate.priority <= Priority::Fault;
        let mut limit = if is_vital { f64::INFINITY } else { COST_MAX };
        let mut best = None;
        for (rank, text) in candidate.texts.iter().enumerate() {
            // A note loses its explanation only if that does not fit at all.
            if is_note && !note::is_whole(text) && best.is_some() {
                break;
            }
            let (width, height) =
                if is_note { note::size(text) } else { (label_width(text, candidate.class), LABEL_HEIGHT_PX) };
            for (area, distance) in places(flow, candidate, width, height) {
                let least = distance + if is_note { 1.0 } else { SHORTER } * rank as f64;
                if least < limit && self.is_free(flow, &area, among_labels) {
                    let cost = least + self.cost(flow, &area, limit - least);
                    if cost < limit {
                        limit = cost;
                        best = Some((text, area));
                    }
                }
            }
        }
        let (text, area) = best?;
        let &LabelCandidate { event, target, class, .. } = candidate;
        let points_at = is_note.then(|| flow.geometry.point(candidate.along, candidate.across));
        Some(Label { event, target, text: text.clone(), class, area, anchor: Anchor::Middle, points_at })
    }

    fn is_free(&self, flow: &FlowLayout, area: &Area, among_labels: bool) -> bool {
        let within = area.x >= self.bounds.x
            && area.y >= self.bounds.y
            && area.x + area.width <= self.bounds.x + self.bounds.width
            && area.y + area.height <= self.bounds.y + self.bounds.height;
        if !within {
            return false;
        }
        if !among_labels {
            return true;
        }

        let (from, to) = flow.geometry.along_of(area);
        let buckets = &self.buckets[self.buckets_of(from, to)];
        buckets.iter().all(|bucket| bucket.labels.iter().all(|label| !label.meets(area)))
    }

    /// The cost of a position. The sum stops early once it reaches `limit`.
    fn cost(&self, flow: &FlowLayout, area: &Area, limit: f64) -> f64 {
        let geometry = flow.geometry;
        let (from, to) = flow.geometry.along_of(area);
        let (low, high) = match geometry.orientation {
            Orientation::Right => (area.y, area.y + area.height),
            Orientation::Down => (area.x, area.x + area.width),
        };
        let lanes = (0..geometry.lanes)
            .map(|lane| geometry.at_lane(lane as f64))
            .filter(|lane| *lane > low && *lane < high)
            .count() as f64;
        let mut cost = lanes * OVER_LANE;
        let buckets = self.buckets_of(from, to);
        let first = *buckets.start();
        for (index, bucket) in buckets.clone().zip(&self.buckets[buckets]) {
            // Count an obstacle that spans several buckets only once.
            let marks =
                bucket.marks.iter().filter(|one| one.shape.0.meets(area) && one.first_bucket.max(first) == index);
            let arrows =
                bucket.arrows.iter().filter(|one| crosses(one.shape.0, area) && one.first_bucket.max(first) == index);
            for over in marks.map(|one| one.shape.1).chain(arrows.map(|one| one.shape.1)) {
                if cost >= limit {
                    return cost;
                }
                cost += over;
            }
        }
        cost
    }
}

fn around(Point { x, y }: Point, by: f64) -> Area {
    Area { x: x - by, y: y - by, width: 2.0 * by, height: 2.0 * by }
}

/// Whether a segment passes through an area.
fn crosses((start, end): (Point, Point), area: &Area) -> bool {
    // Fast rejection with comparisons only: `f64::min` is a function call in WebAssembly.
    let right = area.x + area.width;
    let bottom = area.y + area.height;
    if (start.y <= area.y && end.y <= area.y)
        || (start.y >= bottom && end.y >= bottom)
        || (start.x <= area.x && end.x <= area.x)
        || (start.x >= right && end.x >= right)
    {
        return false;
    }
    // Liang–Barsky clipping, one axis at a time.
    let mut first = 0.0_f64;
    let mut last = 1.0_f64;
    for (from, delta, low, high) in
        [(start.x, end.x - start.x, area.x, right), (start.y, end.y - start.y, area.y, bottom)]
    {
        if delta == 0.0 {
            if from <= low || from >= high {
                return false;
            }
            continue;
        }
        let a = (low - from) / delta;
        let b = (high - from) / delta;
        first = first.max(a.min(b));
        last = last.min(a.max(b));
    }
    first < last
}
