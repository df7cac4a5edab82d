//! The curve along which a message travels from one node to another.

use super::Source;
use crate::flow::Point;
use crate::path::Path;
use faultline_sim::trace::NodeId;
use std::cell::OnceCell;

/// How far a curve's control point may be to its left. The first keeps the two directions of a link apart.
const BENDS_PX: [f64; 7] = [18.0, 130.0, -130.0, 220.0, -220.0, 320.0, -320.0];
const SAMPLES: u32 = 24;
/// The distance that a route keeps from nodes.
const CLEARANCE_PX: f64 = 6.0;
/// Between close nodes, a route reaches into both, so that its messages visibly move.
const LENGTH_PX_MIN: f64 = 28.0;

/// The part of a quadratic Bézier curve between two nodes' centres that is outside both.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Route {
    points: [Point; 3],
    start: f64,
    end: f64,
}

/// The route for each ordered pair of a stage's nodes, found when it is first needed.
pub(super) struct Routes(Vec<OnceCell<Route>>);

impl Routes {
    pub fn new(nodes: usize) -> Routes {
        Routes(vec![OnceCell::new(); nodes * nodes])
    }
}

/// Evenly spaced shares from 0 to 1.
pub(super) fn samples() -> impl DoubleEndedIterator<Item = f64> {
    (0..=SAMPLES).map(|index| f64::from(index) / f64::from(SAMPLES))
}

impl Route {
    pub fn between(source: &Source, from: NodeId, to: NodeId) -> Route {
        let pair = from.index() * source.slots.len() + to.index();
        *source.routes.0[pair].get_or_init(|| Route::find(source, from, to))
    }

    /// The straightest route that avoids the other nodes.
    fn find(source: &Source, from: NodeId, to: NodeId) -> Route {
        let [sender, receiver] = [from, to].map(|node| source.slots[node.index()].body().grown(CLEARANCE_PX));
        let [start, end] = [sender.middle(), receiver.middle()];
        let bent = |bend: f64| {
            // A message to its own sender rises and returns.
            let offset =
                if from == to { Point { x: 0.0, y: -1.5 * sender.height } } else { (end - start).normal() * bend };
            let whole = Route { points: [start, start.towards(end, 0.5) + offset, end], start: 0.0, end: 1.0 };
            let first = samples().find(|share| !sender.has(whole.at(*share))).unwrap_or(0.0);
            let last = samples().rfind(|share| !receiver.has(whole.at(*share))).unwrap_or(1.0);
            let middle = f64::midpoint(first, last);
            let half = ((last - first).abs().max(LENGTH_PX_MIN / (end - start).length()) / 2.0).min(0.5);
            Route { start: middle - half, end: middle + half, ..whole }
        };

        let others = || source.slots.iter().zip(0..=u8::MAX).filter(|(_, node)| ![from.0, to.0].contains(node));
        let is_free = |point: Point| source.field.has(point) && others().all(|(slot, _)| !slot.body().has(point));
        let is_clear = |route: &Route| samples().all(|share| is_free(route.at(share)));
        BENDS_PX.into_iter().map(bent).find(is_clear).unwrap_or_else(|| bent(BENDS_PX[0]))
    }

    pub fn at(&self, share: f64) -> Point {
        let parameter = self.start + (self.end - self.start) * share;
        let [from, control, to] = self.points;
        from.towards(control, parameter).towards(control.towards(to, parameter), parameter)
    }

    /// From its sender to its receiver.
    pub fn direction(&self) -> Point {
        (self.points[2] - self.points[0]).unit()
    }

    /// The whole curve. The nodes cover its ends.
    pub fn draw(&self, path: &mut Path) {
        let [from, control, to] = self.points;
        path.to(from.x, from.y).bow(control.x, control.y, to.x, to.y);
    }
}
