//! The link between two nodes, along which their messages travel in both directions.

use super::layout::Slot;
use crate::flow::{Area, Point};
use crate::path::Path;
use faultline_sim::trace::NodeId;
use std::cell::OnceCell;

/// How far a curve's control point may be to its left.
const BENDS_PX: [f64; 9] = [0.0, 70.0, -70.0, 140.0, -140.0, 220.0, -220.0, 320.0, -320.0];
const SAMPLES: u32 = 48;
/// The distance that a route keeps from nodes.
const CLEARANCE_PX: f64 = 3.0;
/// Between close nodes, a route reaches behind both, so that its messages visibly move.
const LENGTH_PX_MIN: f64 = 24.0;

/// The part of a quadratic Bézier curve between two nodes that is outside both.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Route {
    points: [Point; 3],
    start: f64,
    end: f64,
}

/// The route for each pair of a layout's nodes, found when it is first needed.
pub(super) struct Routes {
    slots: Vec<Slot>,
    field: Area,
    known: Vec<OnceCell<Route>>,
}

impl Routes {
    pub fn new(slots: &[Slot], field: Area) -> Routes {
        Routes { slots: slots.to_vec(), field, known: vec![OnceCell::new(); slots.len() * slots.len()] }
    }

    pub fn between(&self, from: NodeId, to: NodeId) -> Route {
        if from > to {
            let Route { points: [last, control, first], start, end } = self.between(to, from);
            return Route { points: [first, control, last], start: 1.0 - end, end: 1.0 - start };
        }
        *self.known[from.index() * self.slots.len() + to.index()].get_or_init(|| self.find(from, to))
    }

    /// The straightest route that avoids the other nodes.
    fn find(&self, from: NodeId, to: NodeId) -> Route {
        let [sender, receiver] = [from, to].map(|node| self.slots[node.index()].body().grown(CLEARANCE_PX));
        let [start, end] = self.slots[from.index()].link_to(&self.slots[to.index()]);
        let bent = |bend: f64| {
            // A message to its own sender rises and returns.
            let offset =
                if from == to { Point { x: 0.0, y: -sender.height - 40.0 } } else { (end - start).normal() * bend };
            let whole = Route { points: [start, start.towards(end, 0.5) + offset, end], start: 0.0, end: 1.0 };
            let first = samples().find(|share| !sender.has(whole.at(*share))).unwrap_or(0.0);
            let last = samples().rfind(|share| !receiver.has(whole.at(*share))).unwrap_or(1.0);
            let middle = f64::midpoint(first, last);
            let half = ((last - first).abs().max(LENGTH_PX_MIN / (end - start).length()) / 2.0).min(0.5);
            Route { start: middle - half, end: middle + half, ..whole }
        };

        let others = || self.slots.iter().zip(0..=u8::MAX).filter(|(_, node)| ![from.0, to.0].contains(node));
        let is_free =
            |point| self.field.has(point) && others().all(|(it, _)| !it.body().grown(CLEARANCE_PX).has(point));
        let is_clear = |route: &Route| samples().all(|share| is_free(route.at(share)));
        BENDS_PX.into_iter().map(bent).find(is_clear).unwrap_or_else(|| bent(0.0))
    }
}

/// Evenly spaced shares from 0 to 1.
pub(super) fn samples() -> impl DoubleEndedIterator<Item = f64> {
    (0..=SAMPLES).map(|index| f64::from(index) / f64::from(SAMPLES))
}

impl Route {
    pub fn at(&self, share: f64) -> Point {
        let parameter = self.start + (self.end - self.start) * share;
        let [from, control, to] = self.points;
        from.towards(control, parameter).towards(control.towards(to, parameter), parameter)
    }

    /// From its sender to its receiver.
    pub fn direction(&self) -> Point {
        (self.points[2] - self.points[0]).unit()
    }

    pub fn distance_to(&self, point: Point) -> f64 {
        samples().map(|share| (self.at(share) - point).length()).fold(f64::MAX, f64::min)
    }

    /// The whole curve. The nodes cover its ends.
    pub fn draw(&self, path: &mut Path) {
        let [from, control, to] = self.points;
        path.to(from.x, from.y).bow(control.x, control.y, to.x, to.y);
    }
}
