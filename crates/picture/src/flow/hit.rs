//! Hit testing, and the bounding boxes of selectable targets.

use super::flow_layout::FlowLayout;
use super::lanes::{Area, Point};
use super::marks::{Arrow, Mark, Shape, Target};
use crate::path::Path;
use faultline_sim::sorted::sort_by;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId};

/// The hit radius of a mouse, which makes targets 24 px wide. For touch, see [`REACH_TOUCH_PX`].
pub const REACH_PX: f64 = 12.0;
/// See [`REACH_PX`].
pub const REACH_TOUCH_PX: f64 = 22.0;

/// A position on the canvas as a time, node and event.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Here {
    /// In pixels along the axis.
    pub along: f64,
    pub at: Instant,
    /// The node with the nearest lane, and the distance to that lane.
    pub node: NodeId,
    pub away: f64,
    /// The node's event nearest along the axis; the last event before it if the node has none.
    pub event: EventIndex,
}

impl FlowLayout<'_> {
    /// Converts a point on the canvas to a time, node and event.
    pub fn here(&self, point: Point) -> Here {
        let (along, across) = self.geometry.along_across(point);
        let node = self.geometry.nearest_lane(across);
        let at = self.axis.instant(along.clamp(0.0, self.flow.length()));
        Here {
            along,
            at,
            node,
            away: (across - self.geometry.lane(node)).abs(),
            event: self.nearest_event(node, along),
        }
    }

    /// The node's event nearest to a position along the axis, within a bounded search.
    fn nearest_event(&self, node: NodeId, along: f64) -> EventIndex {
        /// The number of events searched on each side: about a screenful.
        const LOOK: u32 = 512;
        let trace = &self.run.trace;
        let here = trace.event_at(self.axis.instant(along.clamp(0.0, self.flow.length())));
        let last = trace.events.len().saturating_sub(1) as EventIndex;
        let distance = |event: &EventIndex| (self.axis.px(trace.event(*event).at) - along).abs();
        let own = |event: &EventIndex| trace.event(*event).node == node;
        let before = (here.saturating_sub(LOOK)..=here.min(last)).rev().find(own);
        let after = (here.saturating_add(1).min(last)..=here.saturating_add(LOOK).min(last)).find(own);
        match (before, after) {
            (Some(before), Some(after)) if distance(&after) < distance(&before) => after,
            (Some(before), _) => before,
            (None, Some(after)) => after,
            (None, None) => here,
        }
    }

    /// The targets within `reach` of a point, nearest first.
    pub fn targets(&self, point: Point, reach: f64) -> Vec<Target> {
        let (along, _) = self.geometry.along_across(point);
        let around = (reach + 6.0) / self.geometry.zoom;
        let marks = self.flow.marks(self.run, self.axis, along - around, along + around);
        let mut found: Vec<(f64, Target)> = marks
            .iter()
            .filter_map(|mark| Some((self.distance(mark, point)?, mark.target?)))
            .filter(|(distance, _)| *distance <= reach)
            .collect();
        sort_by(&mut found, |a, b| a.0.total_cmp(&b.0).then(a.1.cmp(&b.1)));
        let mut targets: Vec<Target> = Vec::new();
        for (_, target) in found {
            if !targets.contains(&target) {
                targets.push(target);
            }
        }
        targets
    }

    /// The distance from a point to a mark. `None` if the mark is not selectable.
    fn distance(&self, mark: &Mark, point: Point) -> Option<f64> {
        if let Shape::Arrow(arrow) = &mark.shape {
            return self.segments(arrow).into_iter().map(|segment| from_segment(point, segment)).min_by(f64::total_cmp);
        }
        let area = self.area_of_mark(mark)?;
        let dx = (area.x - point.x).max(point.x - area.x - area.width).max(0.0);
        let dy = (area.y - point.y).max(point.y - area.y - area.height).max(0.0);
        Some(dx.hypot(dy))
    }

    fn segments(&self, arrow: &Arrow) -> Vec<(Point, Point)> {
        arrow.legs.iter().map(|leg| self.segment(arrow, leg)).collect()
    }

    fn area_of_mark(&self, mark: &Mark) -> Option<Area> {
        let from = mark.from;
        let to = mark.to.min(self.end());
        let beside = |node: NodeId, near: f64, far: f64, wide: f64| {
            let lane = self.geometry.lane(node);
            self.geometry.area(
                from - wide / self.geometry.zoom,
                to + wide / self.geometry.zoom,
                lane + near,
                lane + far,
            )
        };
        Some(match &mark.shape {
            Shape::Arrow(arrow) => {
                let points = self.segments(arrow).into_iter().flat_map(|(a, b)| [a, b]);
                enclosing(points)?
            }
            Shape::Bar { node, .. } => beside(*node, -self.geometry.band_reach(), self.geometry.band_reach(), 0.0),
            Shape::Durable { node, .. }
            | Shape::Timer { node }
            | Shape::Down { node }
            | Shape::Restart { node }
            | Shape::Clock { node }
            | Shape::CustomFault { node }
            | Shape::Disconnected { node } => beside(*node, -5.0, 5.0, 5.0),
            Shape::Wall { after, .. } => {
                let across = self.geometry.at_lane(f64::from(after.0) + 0.5);
                self.geometry.area(from, to, across - 4.0, across + 4.0)
            }
            Shape::Fold { lanes: (low, high), .. } => {
                self.geometry.area(from, to, self.geometry.lane(*low), self.geometry.lane(*high))
            }
            Shape::Violation { .. }
            | Shape::Line { .. }
            | Shape::Band { .. }
            | Shape::Outage { .. }
            | Shape::Gap { .. }
            | Shape::Repeat { .. } => return None,
        })
    }

    /// A target's bounding box, at least 24 px each way, for the focus ring and the popover.
    pub fn area(&self, target: Target) -> Option<Area> {
        let trace = &self.run.trace;
        let area = match target {
            Target::Message(index) => {
                if index as usize >= trace.messages.len() {
                    return None;
                }
                self.area_of_mark(&self.flow.arrow(self.run, self.axis, index)?)?
            }
            Target::Event { node, event } => self.on_lane(node, event),
            Target::Fault(fault) => {
                let step = *trace.injected.get(usize::from(fault))?.first()?;
                self.on_lane(trace.steps[step as usize].node, trace.event_of(step))
            }
            Target::Stretch(index) => {
                let stretch = trace.stretches.get(index as usize)?;
                self.on_lane(stretch.node, stretch.from)
            }
        };
        Some(area.at_least(2.0 * REACH_PX))
    }

    /// The point of an event on a node's lane, as an empty area.
    fn on_lane(&self, node: NodeId, event: EventIndex) -> Area {
        let trace = &self.run.trace;
        let last = trace.events.len().saturating_sub(1) as u32;
        let along = self.axis.px(trace.event(event.min(last)).at);
        let lane = self.geometry.lane(node);
        self.geometry.area(along, along, lane, lane)
    }

    /// The outline of a target, as a path: along an arrow, around anything else.
    pub fn ring(&self, target: Target) -> Option<String> {
        /// The padding around the target.
        const AROUND_PX: f64 = 6.0;
        let mut path = Path::default();
        let arrow = match target {
            Target::Message(index) if (index as usize) < self.run.trace.messages.len() => {
                self.flow.arrow(self.run, self.axis, index)
            }
            _ => None,
        };
        if let Some(Mark { shape: Shape::Arrow(arrow), .. }) = &arrow {
            for (start, end) in self.segments(arrow) {
                let length = (end.x - start.x).hypot(end.y - start.y).max(1.0);
                let x = (end.x - start.x) / length * AROUND_PX;
                let y = (end.y - start.y) / length * AROUND_PX;
                path.outline(&[
                    (start.x - x - y, start.y - y + x),
                    (end.x + x - y, end.y + y + x),
                    (end.x + x + y, end.y + y - x),
                    (start.x - x + y, start.y - y - x),
                ]);
            }
        } else {
            let Area { x, y, width, height } = self.area(target)?;
            path.outline(&[(x, y), (x + width, y), (x + width, y + height), (x, y + height)]);
        }
        Some(path.text())
    }

    /// The targets of an event: its own mark, the messages that it sends, delivers or loses, and the fault that it
    /// injects.
    pub fn targets_of(&self, event: EventIndex) -> Vec<Target> {
        use faultline_sim::trace::StepKind;
        let steps = self.run.trace.steps_of(event);
        let mut targets = vec![Target::Event { node: steps[0].node, event }];
        targets.extend(steps.iter().filter_map(|step| match step.kind {
            StepKind::Send(index) | StepKind::Deliver(index) | StepKind::Lose(index, _) => Some(Target::Message(index)),
            StepKind::Inject(fault) | StepKind::Heal(fault) => Some(Target::Fault(fault)),
            _ => None,
        }));
        targets
    }
}

fn enclosing(mut points: impl Iterator<Item = Point>) -> Option<Area> {
    let mut low = points.next()?;
    let mut high = low;
    for point in points {
        low = Point { x: low.x.min(point.x), y: low.y.min(point.y) };
        high = Point { x: high.x.max(point.x), y: high.y.max(point.y) };
    }
    Some(Area { x: low.x, y: low.y, width: high.x - low.x, height: high.y - low.y })
}

fn from_segment(point: Point, (start, end): (Point, Point)) -> f64 {
    let (x, y) = (end.x - start.x, end.y - start.y);
    let squared = x * x + y * y;
    let along = if squared > 0.0 {
        (((point.x - start.x) * x + (point.y - start.y) * y) / squared).clamp(0.0, 1.0)
    } else {
        0.0
    };
    (point.x - start.x - along * x).hypot(point.y - start.y - along * y)
}
