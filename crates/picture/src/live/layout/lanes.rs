//! Nodes in rows or in columns. A search scores the ways to divide them into such lanes, and then swaps nodes in the best
//! few. What the cards show counts most, then links that pass no third node, then room for messages.
//!
//! *Along* is the direction from lane to lane, and *across* the one within a lane.

use super::{Layout, PEER_PX, Problem, Shape, Slot};
use crate::card;
use crate::contents::Detail;
use crate::flow::{Area, Point};
use faultline_sim::sorted::sort_by;
use faultline_sim::trace::NodeId;

/// With more nodes, only their tiers are tried as lanes.
const SEARCHED_NODES_MAX: usize = 8;
const LANE_NODES_MAX: usize = 8;
/// In how many plans nodes are swapped, and for how many rounds.
const REFINED_PLANS: usize = 6;
const ROUNDS_MAX: usize = 3;

const MARGIN_PX: f64 = 4.0;
/// The least and the preferred width of a card with contents in one column, and in two.
const WIDTHS_PX: [(f64, f64); 2] = [(104.0, 168.0), (250.0, 300.0)];
/// The least, the preferred and the greatest distance between rows, and between columns.
const ROW_GAPS_PX: [f64; 3] = [32.0, 56.0, 150.0];
const COLUMN_GAPS_PX: [f64; 3] = [26.0, 104.0, 260.0];
/// Within a lane: the least distance between nodes that talk, between others, and the greatest distance.
const LINKED_PX: f64 = 26.0;
const APART_PX: (f64, f64) = (6.0, card::OVERHANG_PX + 4.0);
const SPREAD_PX_MAX: f64 = 96.0;
const WALL_PX: f64 = 22.0;

/// What each of [`Detail::ALL`] is worth, and what the flaws of a plan cost.
const DETAIL_SCORES: [f64; Detail::ALL.len()] = [400.0, 385.0, 360.0, 290.0, 0.0];
const OVERFLOW_COST: f64 = 4.0;
const OBSTACLE_COST: f64 = 50.0;
const NO_LABEL_COST: f64 = 8.0;
const SPLIT_TIER_COST: f64 = 5.0;

#[derive(Clone)]
struct Plan {
    order: Vec<NodeId>,
    /// Has a bit for each position at which another lane begins.
    breaks: u64,
    are_rows: bool,
    /// Whether contents have two columns where that makes their card lower.
    is_wide: bool,
    detail: usize,
}

struct Placed {
    plan: Plan,
    layout: Layout,
    fits: bool,
    score: f64,
}

/// Places these nodes, which are in the order of their tiers.
pub(super) fn arrange(problem: Problem, nodes: &[NodeId]) -> Option<Layout> {
    let mut order = nodes.to_vec();
    let first_of_side = |node: &NodeId| nodes.iter().position(|other| problem.side(*other) == problem.side(*node));
    sort_by(&mut order, |one, other| first_of_side(one).cmp(&first_of_side(other)));

    let divisions = problem.divisions(&order);
    let can_be_wide = problem.needs.iter().any(|need| need.heights[0][1] < need.heights[0][0]);
    let mut candidates: Vec<Placed> = Vec::new();
    for (detail, best) in DETAIL_SCORES.iter().enumerate() {
        if candidates.iter().any(|placed| placed.fits && placed.score > *best) {
            break;
        }
        for (are_rows, is_wide) in [(false, false), (true, false), (false, true), (true, true)] {
            let plan = |breaks: &u64| Plan { order: order.clone(), breaks: *breaks, are_rows, is_wide, detail };
            candidates.extend(divisions.iter().filter(|_| can_be_wide || !is_wide).map(|it| problem.place(plan(it))));
        }
    }

    sort_by(&mut candidates, |one, other| other.score.total_cmp(&one.score));
    if nodes.len() <= SEARCHED_NODES_MAX {
        candidates.iter_mut().take(REFINED_PLANS).for_each(|placed| problem.refine(placed));
    }
    let fitting = candidates.into_iter().filter(|placed| placed.fits);
    fitting.reduce(|best, next| if next.score > best.score { next } else { best }).map(|best| best.layout)
}

impl Plan {
    fn lanes(&self) -> Vec<&[NodeId]> {
        let count = self.order.len();
        let ends = (1..=count).filter(|end| *end == count || self.breaks >> end & 1 == 1);
        ends.scan(0, |start, end| Some(&self.order[std::mem::replace(start, end)..end])).collect()
    }

    /// Converts between (x, y) and (along, across).
    fn turned(&self, (first, second): (f64, f64)) -> (f64, f64) {
        if self.are_rows { (second, first) } else { (first, second) }
    }
}

impl Problem<'_> {
    fn side(&self, node: NodeId) -> Option<usize> {
        self.sides.iter().position(|side| side.contains(&node))
    }

    fn tier(&self, node: NodeId) -> Option<usize> {
        self.tiers.iter().position(|tier| tier.nodes.contains(&node))
    }

    /// The values of [`Plan::breaks`] to try. No lane has nodes of two sides.
    fn divisions(&self, order: &[NodeId]) -> Vec<u64> {
        let walls = (1..order.len()).filter(|at| self.side(order[*at - 1]) != self.side(order[*at]));
        let walls = walls.fold(0, |breaks, at| breaks | 1 << at);
        if order.len() <= SEARCHED_NODES_MAX {
            return (0..1 << order.len()).step_by(2).filter(|breaks| breaks & walls == walls).collect();
        }

        let wrapped = |most: usize| {
            let groups =
                order.chunk_by(|one, next| (self.side(*one), self.tier(*one)) == (self.side(*next), self.tier(*next)));
            let lanes = groups.flat_map(|group| group.chunks(group.len().div_ceil(group.len().div_ceil(most))));
            lanes.fold((0, 0), |(breaks, start), lane| (breaks | 1 << start, start + lane.len())).0
        };
        (1..=LANE_NODES_MAX).map(wrapped).collect()
    }

    fn refine(&self, best: &mut Placed) {
        let count = best.plan.order.len();
        for _ in 0..ROUNDS_MAX {
            let before = best.score;
            for (one, other) in (0..count).flat_map(|one| (0..one).map(move |other| (one, other))) {
                let mut plan = best.plan.clone();
                plan.order.swap(one, other);
                if self.side(plan.order[one]) == self.side(plan.order[other]) {
                    let swapped = self.place(plan);
                    if swapped.score > best.score {
                        *best = swapped;
                    }
                }
            }
            if best.score <= before {
                return;
            }
        }
    }

    fn columns(&self, plan: &Plan, node: NodeId) -> usize {
        let [one, two] = self.needs[node.index()].heights[plan.detail];
        1 + usize::from(plan.is_wide && two < one)
    }

    /// The least and the preferred.
    fn widths(&self, plan: &Plan, node: NodeId) -> (f64, f64) {
        let need = &self.needs[node.index()];
        let named = (need.name_px / 1.2 + card::NAME_MARGIN_PX, need.name_px + card::NAME_MARGIN_PX);
        match need.heights[plan.detail][0] {
            _ if need.is_disc => (PEER_PX.0, PEER_PX.0),
            0.0 => (named.0.clamp(84.0, WIDTHS_PX[0].0), named.1.clamp(112.0, WIDTHS_PX[0].1)),
            _ => {
                let (least, preferred) = WIDTHS_PX[self.columns(plan, node) - 1];
                (least.max(named.0.min(preferred)), preferred)
            }
        }
    }

    fn has_discs(&self, lane: &[NodeId]) -> bool {
        lane.iter().any(|node| self.needs[node.index()].is_disc)
    }

    /// The least distance within a lane. A disc brings its own.
    fn spacing(&self, plan: &Plan, lane: &[NodeId]) -> f64 {
        match self.links.iter().any(|ends| ends.iter().all(|end| lane.contains(end))) {
            _ if self.has_discs(lane) && plan.are_rows => 0.0,
            _ if lane.iter().all(|node| self.needs[node.index()].is_disc) => 0.0,
            true => LINKED_PX,
            false if plan.are_rows => APART_PX.0,
            false => APART_PX.1,
        }
    }

    /// Gives each node its shape. Returns how near the cards come to their preferred widths, from 0 to 1.
    fn size(&self, plan: &Plan, lanes: &[&[NodeId]], room_px: f64, slots: &mut [Slot]) -> f64 {
        let widths = |lane: &[NodeId]| -> Vec<(f64, f64)> { lane.iter().map(|it| self.widths(plan, *it)).collect() };
        let widest =
            |lane: &[NodeId]| widths(lane).iter().fold((0.0_f64, 0.0_f64), |a, b| (a.0.max(b.0), a.1.max(b.1)));
        let ease = |all: &[(f64, f64)], gap: f64| {
            let (least, preferred) = all.iter().fold((0.0, 0.0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
            let spare = room_px - least - gap * (all.len() - 1) as f64;
            if preferred > least { (spare / (preferred - least)).clamp(0.0, 1.0) } else { 1.0 }
        };
        let of_columns = ease(&lanes.iter().map(|lane| widest(lane)).collect::<Vec<_>>(), 2.0 * COLUMN_GAPS_PX[0]);

        let mut least_ease: f64 = 1.0;
        for lane in lanes {
            let ease = if plan.are_rows { ease(&widths(lane), self.spacing(plan, lane)) } else { of_columns };
            let width = |(least, preferred): (f64, f64)| (least + ease * (preferred - least)).floor();
            least_ease = least_ease.min(ease);

            for node in *lane {
                let need = &self.needs[node.index()];
                let own = self.widths(plan, *node);
                let width = if plan.are_rows { width(own) } else { width(widest(lane)).min(own.1) };
                let columns = self.columns(plan, *node);
                let card = Shape::Card { width, height: card::height(need.heights[plan.detail][columns - 1]), columns };
                slots[node.index()].shape = if need.is_disc { Shape::Peer } else { card };
            }
        }
        least_ease
    }

    fn place(&self, plan: Plan) -> Placed {
        let overhang = card::OVERHANG_PX - MARGIN_PX / 2.0;
        let field =
            Area { y: self.field.y + overhang, height: self.field.height - overhang, ..self.field }.grown(-MARGIN_PX);
        let (length, breadth) = plan.turned((field.width, field.height));
        let point = |along, across| {
            let (x, y) = plan.turned((along, across));
            field.middle() + Point { x, y }
        };

        let lanes = plan.lanes();
        let mut slots = vec![Slot::UNPLACED; self.needs.len()];
        let ease = self.size(&plan, &lanes, field.width, &mut slots);
        let sizes: Vec<(f64, f64)> = slots.iter().map(|slot| plan.turned(slot.shape.size())).collect();
        let depth = |lane: &[NodeId]| lane.iter().map(|node| sizes[node.index()].0).fold(0.0, f64::max);

        let [least, preferred, most] = if plan.are_rows { ROW_GAPS_PX } else { COLUMN_GAPS_PX };
        let has_wall = |pair: &[&[NodeId]]| self.side(pair[0][0]) != self.side(pair[1][0]);
        let least_gap = |pair: &[&[NodeId]]| match pair.iter().all(|lane| self.has_discs(lane)) {
            true => WALL_PX * f64::from(u8::from(has_wall(pair))),
            false => least,
        };
        let needed = lanes.iter().map(|it| depth(it)).sum::<f64>() + lanes.windows(2).map(least_gap).sum::<f64>();
        let gaps = (lanes.len() - 1) as f64;
        let extra = ((length - needed) / gaps.max(1.0)).clamp(0.0, most - least);

        let mut overflow = (needed - length).max(0.0);
        let mut walls = Vec::new();
        let mut along = -(needed + extra * gaps) / 2.0;
        for (index, lane) in lanes.iter().enumerate() {
            let filled: f64 = lane.iter().map(|node| sizes[node.index()].1).sum();
            let spaces = (lane.len() - 1) as f64;
            let spacing = ((breadth - filled) / spaces.max(1.0)).clamp(self.spacing(&plan, lane), SPREAD_PX_MAX);
            overflow += (filled + spacing * spaces - breadth).max(0.0);

            let mut across = -(filled + spacing * spaces) / 2.0;
            for node in *lane {
                let size = sizes[node.index()].1;
                slots[node.index()].centre = point(along + depth(lane) / 2.0, across + size / 2.0);
                across += size + spacing;
            }

            let Some(pair) = lanes.get(index..index + 2) else { break };
            let gap = least_gap(pair) + extra;
            let middle = along + depth(lane) + gap / 2.0 - if plan.are_rows { overhang / 2.0 } else { 0.0 };
            walls.extend(has_wall(pair).then(|| [-0.5, 0.5].map(|end| point(middle, end * breadth))));
            along += depth(lane) + gap;
        }

        let roominess = ((least + extra) / preferred).min(1.0);
        let mut score = DETAIL_SCORES[plan.detail] + 45.0 * ease.sqrt() + 45.0 * roominess - OVERFLOW_COST * overflow;
        // Links only lower it, and take longest.
        score -= if overflow < 80.0 { self.disorder(&lanes) + self.tangle(&plan, &slots) } else { 1e3 };
        Placed { layout: Layout { slots, detail: plan.detail, walls }, plan, fits: overflow < 0.5, score }
    }

    /// The cost of dividing tiers, and of nodes out of their order.
    fn disorder(&self, lanes: &[&[NodeId]]) -> f64 {
        let ranked = lanes.iter().enumerate().flat_map(|(lane, nodes)| nodes.iter().map(move |node| (lane, *node)));
        let all: Vec<_> = ranked.map(|(lane, node)| (lane, self.tier(node), node)).collect();

        let mut cost = 0.0;
        for (index, (lane, tier, node)) in all.iter().enumerate() {
            for (earlier_lane, earlier_tier, earlier) in &all[..index] {
                cost += match earlier_tier == tier {
                    true => SPLIT_TIER_COST * f64::from(u8::from(earlier_lane != lane) + 2 * u8::from(earlier > node)),
                    false => 1.5 * f64::from(u8::from(earlier_tier > tier)),
                };
            }
        }
        cost / (all.len() as f64 / SEARCHED_NODES_MAX as f64).max(1.0).powi(2)
    }

    /// The cost of links that are long, that pass a third node, or that have no room for a label.
    fn tangle(&self, plan: &Plan, slots: &[Slot]) -> f64 {
        let cost = |ends: &[NodeId; 2]| {
            let [one, other] = ends.map(|node| &slots[node.index()]);
            let link = one.link_to(other);
            let others = plan.order.iter().filter(|node| !ends.contains(node));
            let is_blocked = others.into_iter().any(|node| slots[node.index()].body().grown(4.0).is_crossed_by(link));

            let label = Area::around(one.body().gap_to(&other.body(), link), (72.0, 22.0));
            let is_tight = [one, other].iter().any(|slot| slot.body().meets(&label));
            let length = (link[1] - link[0]).length();
            length / 40.0
                + OBSTACLE_COST * f64::from(u8::from(is_blocked))
                + NO_LABEL_COST * f64::from(u8::from(is_tight))
        };
        let own = self.links.iter().filter(|ends| ends.iter().all(|end| plan.order.contains(end)));
        own.map(cost).sum::<f64>() / (self.links.len() as f64 / 6.0).max(1.0)
    }
}
