//! Where the nodes are: in [`lanes`], with a wall between the sides of a partition, or in a [`circle`] of peers.
//!
//! [`lanes`] searches for a plan. For each, [`sizes`] gives the nodes their shapes, and [`grid`] their places.

mod circle;
mod grid;
mod lanes;
mod sizes;

use super::tiers::Tier;
use crate::card::{CLIENT_RADIUS_PX, Form};
use crate::contents::Detail;
use crate::flow::{Area, Point};
use crate::panel::ring::DISC_PX;
use faultline_sim::trace::NodeId;

/// From this width on, a picture reads from left to right.
pub(super) const WIDE_PX_MIN: f64 = 560.0;
pub(super) const PEER_RADIUS_PX: f64 = 32.0;
/// A client's name, and the distance from its disc to that.
pub(super) const CLIENT_NAME_PX: f64 = 17.0;
const CLIENT_GAP_PX: f64 = 5.0;
/// Its status reaches further above its disc than that of another node does.
const CLIENT_TOP_PX: f64 = CLIENT_RADIUS_PX + 10.0;
/// A peer has its status above its disc, and its log below.
const PEER_PX: (f64, f64) = (108.0, 110.0);
/// Two cards that face each other for this long are joined by a level or an upright link.
const FACING_PX_MIN: f64 = 24.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Shape {
    Card(Card),
    /// A disc, with its name and its contents in a block of this size. Its links leave on the sides that this leaves free.
    Client {
        text: (f64, f64),
        is_beside: bool,
    },
    /// A disc among its peers.
    Peer,
    /// A server's disc on a hash ring, or above its bucket.
    Owner,
    /// A lock service, which has its queue inside.
    Band {
        size: (f64, f64),
    },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Card {
    pub form: Form,
    pub width: f64,
    pub height: f64,
    /// Of its contents.
    pub columns: usize,
    /// The part of its width, on the left, in which requests queue.
    pub queue_px: f64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Role {
    Card(Form),
    Client,
    Peer,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Slot {
    pub centre: Point,
    pub shape: Shape,
}

/// The room that a node asks for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Need {
    pub role: Role,
    /// Whether requests queue in front of it.
    pub has_queue: bool,
    pub name_px: f64,
    /// Of its contents at each of [`Detail::ALL`], in one column and in two.
    pub heights: [[f64; 2]; Detail::ALL.len()],
}

/// How far the lanes must be the tiers.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Grid {
    Free,
    /// A sandbox's is kept if it fits well.
    Preferred,
    /// An author's gives way only to a partition.
    Fixed,
}

#[derive(Clone, Copy)]
pub(super) struct Problem<'a> {
    /// For each node.
    pub needs: &'a [Need],
    pub tiers: &'a [Tier],
    pub grid: Grid,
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
    /// The unit vector from lane to lane, unless the nodes are in a circle.
    pub axis: Option<Point>,
}

impl Layout {
    /// Whether a message's label fits between any two nodes that are above each other in neighbouring lanes.
    pub fn has_room_for_labels(&self) -> bool {
        const GAP_PX_MIN: f64 = 44.0;
        let are_rows = self.axis.is_some_and(|axis| axis.y != 0.0);
        let placed = || self.slots.iter().filter(|slot| slot.is_placed());
        let is_clear_above = |upper: &Slot, lower: &Slot| {
            upper.centre.y >= lower.centre.y
                || lower.extent().y - upper.extent().y - upper.extent().height >= GAP_PX_MIN
        };
        !are_rows || placed().all(|upper| placed().all(|lower| is_clear_above(upper, lower)))
    }
}

impl Shape {
    /// All that it draws but its status, around the origin.
    pub fn extent(self) -> Area {
        let diameter = 2.0 * CLIENT_RADIUS_PX;
        match (self, self.text()) {
            (Shape::Client { is_beside: true, .. }, Some(text)) => {
                let top = text.y.min(-CLIENT_TOP_PX);
                let bottom = (text.y + text.height).max(CLIENT_RADIUS_PX);
                Area {
                    x: -CLIENT_RADIUS_PX,
                    y: top,
                    width: diameter + CLIENT_GAP_PX + text.width,
                    height: bottom - top,
                }
            }
            (_, Some(text)) => {
                let width = text.width.max(diameter);
                Area { x: -width / 2.0, y: -CLIENT_TOP_PX, width, height: CLIENT_TOP_PX + text.y + text.height }
            }
            (Shape::Peer, _) => Area::around(Point::ORIGIN, PEER_PX),
            _ => self.body(),
        }
    }

    /// Where its messages begin and end, and where it can be tapped.
    pub fn body(self) -> Area {
        let radius = match self {
            Shape::Card(card) => return Area::around(Point::ORIGIN, (card.width, card.height)),
            Shape::Client { .. } => CLIENT_RADIUS_PX,
            Shape::Peer => PEER_RADIUS_PX,
            Shape::Owner => DISC_PX,
            Shape::Band { size } => return Area::around(Point::ORIGIN, size),
        };
        Area::around(Point::ORIGIN, (2.0 * radius, 2.0 * radius))
    }

    /// The room for a client's name and contents.
    pub fn text(self) -> Option<Area> {
        let Shape::Client { text: (width, height), is_beside } = self else { return None };
        let distance = CLIENT_RADIUS_PX + CLIENT_GAP_PX;
        let (x, y) =
            if is_beside { (distance, (-height / 2.0).max(-CLIENT_RADIUS_PX - 4.0)) } else { (-width / 2.0, distance) };
        Some(Area { x, y, width, height })
    }
}

impl Card {
    /// The shape itself, without the queue in front of it.
    pub fn frame(self) -> Area {
        let body = Shape::Card(self).body();
        Area { x: body.x + self.queue_px, width: body.width - self.queue_px, ..body }
    }
}

impl Slot {
    /// Far outside the picture, where it is in nothing's way.
    pub const UNPLACED: Slot = Slot { centre: Point { x: -1e5, y: -1e5 }, shape: Shape::Peer };

    pub fn is_placed(&self) -> bool {
        self.centre != Slot::UNPLACED.centre
    }

    pub fn body(&self) -> Area {
        self.shape.body().moved(self.centre)
    }

    pub fn extent(&self) -> Area {
        self.shape.extent().moved(self.centre)
    }

    /// The ends of the straight link to another, one inside each.
    pub(crate) fn link_to(&self, other: &Slot) -> [Point; 2] {
        let [mut from, mut to] = [self.centre, other.centre];
        if let (Shape::Card(_), Shape::Card(_)) = (self.shape, other.shape) {
            let [one, two] = [self.body(), other.body()];
            if let Some(x) = facing((one.x, one.width), (two.x, two.width)) {
                (from.x, to.x) = (x, x);
            } else if let Some(y) = facing((one.y, one.height), (two.y, two.height)) {
                (from.y, to.y) = (y, y);
            }
        }

        // A client is straight below its place in a queue, and its link ends at the band's edge.
        let edge = |band: &Slot, x| Point { x, y: band.centre.y + band.body().height / 2.0 };
        match (self.shape, other.shape) {
            (Shape::Band { .. }, _) => [edge(self, to.x), to],
            (_, Shape::Band { .. }) => [from, edge(other, from.x)],
            _ => [from, to],
        }
    }

    fn touches(&self, other: &Slot) -> bool {
        self.is_placed() && self.extent().meets(&other.extent())
    }
}

/// The middle of the stretch that two cards share on one axis, if it is long enough for a link.
fn facing((start, length): (f64, f64), (other_start, other_length): (f64, f64)) -> Option<f64> {
    let first = start.max(other_start);
    let last = (start + length).min(other_start + other_length);
    (last - first >= FACING_PX_MIN).then_some(f64::midpoint(first, last))
}

/// Whether no slot touches another.
pub(super) fn are_apart(slots: &[Slot]) -> bool {
    slots.iter().enumerate().all(|(index, slot)| !slots[..index].iter().any(|other| slot.touches(other)))
}

/// `None` if the nodes do not fit.
pub(super) fn arrange(problem: Problem) -> Option<Layout> {
    let mut all: Vec<NodeId> = problem.tiers.iter().flat_map(|tier| tier.nodes.iter().copied()).collect();
    // A place that is kept for a node of another try is on neither side.
    all.retain(|node| problem.sides.is_empty() || problem.sides.concat().contains(node));

    let is_peer = |node: &NodeId| problem.needs[node.index()].role == Role::Peer;
    match problem.tiers.iter().find(|tier| tier.nodes.iter().all(is_peer)) {
        Some(peers) if problem.sides.is_empty() => circle::arrange(problem, &peers.nodes, &all),
        _ => lanes::arrange(problem, &all),
    }
}
