//! Where the nodes are: tiers from left to right or from top to bottom, whichever leaves more room for cards and messages.

use super::geometry::ORIGIN;
use super::tiers::Tier;
use crate::flow::{Area, Orientation, Point};
use faultline_protocol::card::FieldValue;
use faultline_scenario::run::Scene;
use faultline_sim::trace::NodeId;
use std::f64::consts::{PI, TAU};

/// The height of a card's name and status, and of each row below them.
pub(super) const HEADER_PX: f64 = 58.0;
pub(super) const ROW_PX: f64 = 17.0;
pub(super) const PEER_RADIUS_PX: f64 = 32.0;
pub(super) const OWNER_RADIUS_PX: f64 = 24.0;
/// A peer has its status above its disc, and its log below.
const PEER_PX: (f64, f64) = (108.0, 110.0);

const ROWS_MAX: usize = 3;
const CARD_WIDTHS_PX: [f64; 6] = [172.0, 152.0, 132.0, 116.0, 102.0, 86.0];
const MARGIN_PX: f64 = 6.0;
/// The greatest distance between the cards of a tier, and between tiers.
const SPACING_PX_MAX: f64 = 64.0;
const GAP_PX_MAX: f64 = 300.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Shape {
    Card {
        width: f64,
        rows: usize,
    },
    /// A disc in a circle of peers.
    Peer,
    /// A disc beside the hash ring.
    Owner,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Slot {
    pub centre: Point,
    pub shape: Shape,
}

impl Shape {
    pub fn size(self) -> (f64, f64) {
        match self {
            Shape::Card { width, rows } => (width, HEADER_PX + rows as f64 * ROW_PX),
            Shape::Peer => PEER_PX,
            Shape::Owner => (2.0 * OWNER_RADIUS_PX, 2.0 * OWNER_RADIUS_PX),
        }
    }
}

impl Slot {
    /// Where its messages begin and end, and where it can be tapped.
    pub fn body(&self) -> Area {
        let disc = (2.0 * PEER_RADIUS_PX, 2.0 * PEER_RADIUS_PX);
        Area::around(self.centre, if self.shape == Shape::Peer { disc } else { self.shape.size() })
    }

    fn extent(&self) -> Area {
        Area::around(self.centre, self.shape.size())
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

/// A slot for each node; `None` if they do not fit.
pub(super) fn arrange(tiers: &[Tier], scene: &Scene, field: Area) -> Option<Vec<Slot>> {
    // One row is for the timer.
    let useful_rows = scene.cards.iter().map(|card| card.fields.len() + 1).max().unwrap_or(ROWS_MAX).min(ROWS_MAX);

    let has_logs =
        scene.cards.iter().flat_map(|card| &card.fields).any(|it| matches!(it.value, FieldValue::Log { .. }));
    let field = field.grown(-MARGIN_PX);

    let mut variants = vec![(Orientation::Right, &[][..], tiers), (Orientation::Down, &[], tiers)];
    if let [clients, circle] = tiers
        && clients.nodes.len() <= 2
        && circle.are_peers
    {
        variants.push((Orientation::Down, &clients.nodes, &tiers[1..]));
    }

    let mut best: Option<(f64, Vec<Slot>)> = None;
    for (orientation, corners, tiers) in variants {
        for (width, rows) in
            CARD_WIDTHS_PX.into_iter().flat_map(|width| (0..=useful_rows).map(move |rows| (width, rows)))
        {
            let plan = Plan { tiers, corners, field, orientation, width, rows, has_logs };
            if let Some(score) = plan.score().filter(|score| best.as_ref().is_none_or(|(best, _)| score > best)) {
                best = Some(plan.slots()).filter(|slots| are_apart(slots)).map(|slots| (score, slots)).or(best);
            }
        }
    }
    best.map(|(_, slots)| slots)
}

/// One orientation and size of cards. *Along* is the direction from tier to tier.
struct Plan<'a> {
    tiers: &'a [Tier],
    /// The clients of a circle can use the corners above it in place of a tier.
    corners: &'a [NodeId],
    field: Area,
    orientation: Orientation,
    width: f64,
    rows: usize,
    has_logs: bool,
}

impl Plan<'_> {
    /// Converts between (x, y) and (along, across).
    fn turned(&self, (first, second): (f64, f64)) -> (f64, f64) {
        if self.orientation == Orientation::Right { (first, second) } else { (second, first) }
    }

    fn room(&self) -> (f64, f64) {
        self.turned((self.field.width, self.field.height))
    }

    fn card(&self) -> Shape {
        Shape::Card { width: self.width, rows: self.rows }
    }

    /// Three peers without logs have room for their cards, which say more.
    fn has_discs(&self, tier: &Tier) -> bool {
        tier.are_peers && (self.has_logs || tier.nodes.len() > 3)
    }

    fn shape(&self, tier: &Tier) -> Shape {
        if self.has_discs(tier) { Shape::Peer } else { self.card() }
    }

    /// A tier with too many cards wraps into several lanes.
    fn lanes(&self, tier: &Tier) -> usize {
        let fitting = (self.room().1 + MARGIN_PX) / (self.turned(self.card().size()).1 + MARGIN_PX);
        if tier.are_peers { 1 } else { tier.nodes.len().div_ceil((fitting as usize).max(1)) }
    }

    /// The least length that a tier takes.
    fn depth(&self, tier: &Tier) -> f64 {
        let card = self.turned(self.card().size()).0;
        match tier.are_peers {
            true if self.has_discs(tier) => PEER_PX.1 + tier.nodes.len() as f64 * self.turned((48.0, 34.0)).0,
            true => 2.0 * card,
            false => self.lanes(tier) as f64 * (card + MARGIN_PX) - MARGIN_PX,
        }
    }

    /// The spare length is shared between the gaps and the circles.
    fn gap(&self) -> f64 {
        let spare = self.room().0 - self.tiers.iter().map(|tier| self.depth(tier)).sum::<f64>();
        let shares = self.tiers.len().saturating_sub(1) + self.tiers.iter().filter(|tier| tier.are_peers).count();
        (spare / shares.max(1) as f64).min(GAP_PX_MAX)
    }

    /// Room for the messages counts most, then the rows and the width of the cards.
    fn score(&self) -> Option<f64> {
        let has_circle = self.tiers.iter().any(|tier| self.has_discs(tier));
        let wanted_gap = self.turned((120.0, 64.0)).0 / if has_circle { 2.5 } else { 1.0 };
        let roominess = self.gap() / wanted_gap;
        let wraps = self.tiers.iter().map(|tier| self.lanes(tier) - 1).sum::<usize>() + self.corners.len();

        // Two cards of a triangle are side by side, with messages between them.
        let has_triangle = self.tiers.iter().any(|tier| tier.are_peers && !self.has_discs(tier));
        let across = self.turned(self.card().size()).1;
        let breadth = if has_triangle { 2.0 * across + self.turned((80.0, 36.0)).1 } else { across };

        let fits = roominess >= 0.2 && breadth.max(PEER_PX.1) <= self.room().1;
        let detail = 40.0 * (self.rows as f64).sqrt() + 90.0 * self.width.ln();
        fits.then(|| 130.0 * roominess.min(1.0).sqrt() + 4.0 * roominess.min(2.0) + detail - 45.0 * wraps as f64)
    }

    fn slots(&self) -> Vec<Slot> {
        let gap = self.gap();
        let depth = |tier: &Tier| self.depth(tier) + if tier.are_peers { gap } else { 0.0 };
        let count = self.tiers.iter().map(|tier| tier.nodes.len()).sum::<usize>() + self.corners.len();
        let mut slots = vec![Slot { centre: ORIGIN, shape: Shape::Peer }; count];
        for (node, x) in self.corners.iter().zip([f64::MIN, f64::MAX]) {
            let centre = self.field.confine(Point { x, y: f64::MIN }, self.card().size());
            slots[node.index()] = Slot { centre, shape: self.card() };
        }

        let mut start = (gap - self.tiers.iter().map(|tier| depth(tier) + gap).sum::<f64>()) / 2.0;
        for tier in self.tiers {
            let (x, y) = self.turned((start + depth(tier) / 2.0, 0.0));
            let middle = self.field.middle() + Point { x, y };
            for (index, node) in tier.nodes.iter().enumerate() {
                let offset =
                    if tier.are_peers { self.in_circle(tier, index, depth(tier)) } else { self.in_lane(tier, index) };
                slots[node.index()] = Slot { centre: middle + offset, shape: self.shape(tier) };
            }
            start += depth(tier) + gap;
        }
        slots
    }

    fn in_lane(&self, tier: &Tier, index: usize) -> Point {
        let (along, across) = self.turned(self.card().size());
        let lanes = self.lanes(tier);
        let per_lane = tier.nodes.len().div_ceil(lanes);
        let pitch = (self.room().1 / per_lane as f64).clamp(across + MARGIN_PX, across + SPACING_PX_MAX);

        let lane = index / per_lane;
        let in_this_lane = per_lane.min(tier.nodes.len() - lane * per_lane);
        let centred = |index: usize, count: usize| index as f64 - (count as f64 - 1.0) / 2.0;
        let (x, y) =
            self.turned((centred(lane, lanes) * (along + MARGIN_PX), centred(index % per_lane, in_this_lane) * pitch));
        Point { x, y }
    }

    /// The first peer is at the top. With an odd number, none is at the bottom.
    fn in_circle(&self, tier: &Tier, index: usize, depth: f64) -> Point {
        let count = tier.nodes.len();
        let direction = |index: usize| Point::on_dial(TAU * index as f64 / count as f64);
        let lowest = if count % 2 == 1 { (PI / count as f64).cos() } else { 1.0 };
        let widest = (0..count).map(|index| direction(index).x).fold(0.0, f64::max);

        let (width, height) = self.turned((depth, self.room().1));
        let size = self.shape(tier).size();
        let radius_x = (width - size.0) / 2.0 / widest;
        let radius_y = ((height - size.1) / (1.0 + lowest)).min(1.2 * radius_x);
        Point { x: direction(index).x * radius_x, y: (direction(index).y + (1.0 - lowest) / 2.0) * radius_y }
    }
}
