//! Where the nodes are: in [`lanes`], with a wall between the sides of a partition, or in a [`circle`] of peers.

mod circle;
mod lanes;

use super::geometry::ORIGIN;
use super::tiers::Tier;
use crate::contents::Detail;
use crate::flow::{Area, Point};
use faultline_sim::trace::NodeId;

pub(super) const PEER_RADIUS_PX: f64 = 32.0;
pub(super) const OWNER_RADIUS_PX: f64 = 24.0;
/// A peer has its status above its disc, and its log below.
const PEER_PX: (f64, f64) = (108.0, 110.0);
/// Two cards that face each other for this long are joined by a level or an upright link.
const FACING_PX_MIN: f64 = 24.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Shape {
    Card {
        width: f64,
        height: f64,
        /// Of its contents.
        columns: usize,
    },
    /// A disc among its peers.
    Peer,
    /// A disc beside the hash ring.
    Owner,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Slot {
    pub centre: Point,
    pub shape: Shape,
}

/// The room that a node asks for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Need {
    pub is_disc: bool,
    pub name_px: f64,
    /// Of its contents at each of [`Detail::ALL`], in one column and in two.
    pub heights: [[f64; 2]; Detail::ALL.len()],
}

#[derive(Clone, Copy)]
pub(super) struct Problem<'a> {
    /// For each node.
    pub needs: &'a [Need],
    pub tiers: &'a [Tier],
    pub links: &'a [[NodeId; 2]],
    /// Of a partition that has all nodes. Empty without one.
    pub sides: &'a [Vec<NodeId>],
    pub field: Area,
}

#[derive(Clone)]
pub(super) struct Layout {
    /// For each node.
    pub slots: Vec<Slot>,
    /// An index into [`Detail::ALL`].
    pub detail: usize,
    /// The ends of one between each two sides.
    pub walls: Vec<[Point; 2]>,
}

impl Shape {
    pub fn size(self) -> (f64, f64) {
        match self {
            Shape::Card { width, height, .. } => (width, height),
            Shape::Peer => PEER_PX,
            Shape::Owner => (2.0 * OWNER_RADIUS_PX, 2.0 * OWNER_RADIUS_PX),
        }
    }
}

impl Slot {
    const UNPLACED: Slot = Slot { centre: ORIGIN, shape: Shape::Peer };

    /// Where its messages begin and end, and where it can be tapped.
    pub fn body(&self) -> Area {
        let disc = (2.0 * PEER_RADIUS_PX, 2.0 * PEER_RADIUS_PX);
        Area::around(self.centre, if self.shape == Shape::Peer { disc } else { self.shape.size() })
    }

    fn extent(&self) -> Area {
        Area::around(self.centre, self.shape.size())
    }

    /// The ends of the straight link to another, one inside each.
    pub fn link_to(&self, other: &Slot) -> [Point; 2] {
        let [mut from, mut to] = [self.centre, other.centre];
        if let (Shape::Card { .. }, Shape::Card { .. }) = (self.shape, other.shape) {
            let [one, two] = [self.body(), other.body()];
            let facing = |(start, length): (f64, f64), (other, other_length): (f64, f64)| {
                let [first, last] = [start.max(other), (start + length).min(other + other_length)];
                (last - first >= FACING_PX_MIN).then_some(f64::midpoint(first, last))
            };
            if let Some(x) = facing((one.x, one.width), (two.x, two.width)) {
                (from.x, to.x) = (x, x);
            } else if let Some(y) = facing((one.y, one.height), (two.y, two.height)) {
                (from.y, to.y) = (y, y);
            }
        }
        [from, to]
    }
}

/// Whether no slot touches another.
pub(super) fn are_apart(slots: &[Slot]) -> bool {
    let touch = |one: &Slot, other: &Slot| match (one.shape, other.shape) {
        (Shape::Owner, Shape::Owner) => (one.centre - other.centre).length() < 2.0 * OWNER_RADIUS_PX,
        _ => one.extent().meets(&other.extent()),
    };
    slots.iter().enumerate().all(|(index, slot)| !slots[..index].iter().any(|other| touch(slot, other)))
}

/// `None` if the nodes do not fit.
pub(super) fn arrange(problem: Problem) -> Option<Layout> {
    let is_circle = |tier: &&Tier| tier.nodes.iter().all(|node| problem.needs[node.index()].is_disc);
    let peers = problem.tiers.iter().find(is_circle).filter(|_| problem.sides.is_empty());
    let all: Vec<NodeId> = problem.tiers.iter().flat_map(|tier| tier.nodes.iter().copied()).collect();
    match peers {
        Some(peers) => circle::arrange(problem, &peers.nodes, &all),
        None => lanes::arrange(problem, &all),
    }
}
