//! Nodes in rows or in columns. A search scores the ways to divide them into such lanes, and then swaps nodes in the best
//! few. What the cards show counts most, then links that pass no third node, then room for messages.
//!
//! *Along* is the direction from lane to lane, and *across* the one within a lane.

use super::grid::Reach;
use super::{Grid, Layout, Problem, Role, Slot, WIDE_PX_MIN};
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
/// The least, the preferred and the greatest distance between rows, and between columns.
const ROW_GAPS_PX: [f64; 3] = [30.0, 56.0, 130.0];
const COLUMN_GAPS_PX: [f64; 3] = [26.0, 104.0, 260.0];
/// Within a lane: the least distance between nodes that talk, between others, and the greatest distance.
const LINKED_PX: f64 = 26.0;
const APART_PX: (f64, f64) = (6.0, card::OVERHANG_PX + 4.0);
const WALL_PX: f64 = 22.0;

/// What each of [`Detail::ALL`] is worth, and what the flaws of a plan cost.
const DETAIL_SCORES: [f64; Detail::ALL.len()] = [400.0, 385.0, 345.0, 300.0, 0.0];
const DECLARED_SCORE: f64 = 90.0;
const QUEUE_IN_FRONT_SCORE: f64 = 25.0;
const LEFT_TO_RIGHT_SCORE: f64 = 40.0;
const OVERFLOW_COST: f64 = 4.0;
const OBSTACLE_COST: f64 = 50.0;
const NO_LABEL_COST: f64 = 8.0;
const SPLIT_TIER_COST: f64 = 5.0;

#[derive(Clone)]
pub(super) struct Plan {
    pub order: Vec<NodeId>,
    /// Has a bit for each position at which another lane begins.
    breaks: u64,
    pub are_rows: bool,
    /// Whether contents have two columns where that makes their node lower, and requests queue in front of theirs.
    pub is_wide: bool,
    pub detail: usize,
}

struct Placed {
    plan: Plan,
    layout: Layout,
    fits: bool,
    score: f64,
}

/// Places these nodes, which are in the order of their tiers.
pub(super) fn arrange(problem: Problem, nodes: &[NodeId]) -> Option<Layout> {
    if nodes.is_empty() {
        return None;
    }

    // A wall runs only between lanes, so the nodes of each side must be next to each other.
    let mut order = nodes.to_vec();
    let first_of_side = |node: &NodeId| nodes.iter().position(|other| problem.side(*other) == problem.side(*node));
    sort_by(&mut order, |one, other| first_of_side(one).cmp(&first_of_side(other)));

    let is_fixed = problem.grid == Grid::Fixed && problem.sides.is_empty();
    let divisions = if is_fixed { vec![problem.wrapped_tiers(&order, order.len())] } else { problem.divisions(&order) };
    let can_be_wide = problem.needs.iter().any(|need| need.has_queue || need.heights[0][1] < need.heights[0][0]);
    let mut candidates: Vec<Placed> = Vec::new();
    for (detail, best) in DETAIL_SCORES.iter().enumerate() {
        if candidates.iter().any(|placed| placed.fits && placed.score > best + DECLARED_SCORE + LEFT_TO_RIGHT_SCORE) {
            break;
        }
        for (are_rows, is_wide) in [(false, false), (true, false), (false, true), (true, true)] {
            // An author's grid must not turn when a node is moved in it.
            let is_turned = is_fixed && are_rows == (problem.field.width >= WIDE_PX_MIN);
            if is_turned || (is_wide && !can_be_wide) {
                continue;
            }
            for &breaks in &divisions {
                candidates.push(problem.place(Plan { order: order.clone(), breaks, are_rows, is_wide, detail }));
            }
        }
    }

    sort_by(&mut candidates, |one, other| other.score.total_cmp(&one.score));
    if nodes.len() <= SEARCHED_NODES_MAX && !is_fixed {
        for placed in candidates.iter_mut().take(REFINED_PLANS) {
            problem.refine(placed);
        }
    }

    let fitting = candidates.into_iter().filter(|placed| placed.fits);
    fitting.reduce(|best, next| if next.score > best.score { next } else { best }).map(|best| best.layout)
}

impl Plan {
    pub fn lanes(&self) -> Vec<&[NodeId]> {
        let count = self.order.len();
        let ends = (1..=count).filter(|end| *end == count || self.breaks >> end & 1 == 1);
        ends.scan(0, |start, end| Some(&self.order[std::mem::replace(start, end)..end])).collect()
    }

    /// Converts between (x, y) and (along, across).
    fn turned(&self, (first, second): (f64, f64)) -> (f64, f64) {
        if self.are_rows { (second, first) } else { (first, second) }
    }

    fn point(&self, along: f64, across: f64) -> Point {
        let (x, y) = self.turned((along, across));
        Point { x, y }
    }

    /// Along and across.
    fn reaches(&self, slot: &Slot) -> (Reach, Reach) {
        let Area { x, y, width, height } = slot.shape.extent();
        let level = Reach { before: -x, after: x + width };
        let upright = Reach { before: -y, after: y + height };
        if self.are_rows { (upright, level) } else { (level, upright) }
    }
}

impl Problem<'_> {
    fn side(&self, node: NodeId) -> Option<usize> {
        self.sides.iter().position(|side| side.contains(&node))
    }

    fn tier(&self, node: NodeId) -> Option<usize> {
        self.tiers.iter().position(|tier| tier.nodes.contains(&node))
    }

    /// Its position among all nodes. Its ID may differ from one try to the next.
    fn rank(&self, node: NodeId) -> Option<usize> {
        self.tiers.iter().flat_map(|tier| &tier.nodes).position(|own| *own == node)
    }

    /// The values of [`Plan::breaks`] to try. No lane has nodes of two sides.
    fn divisions(&self, order: &[NodeId]) -> Vec<u64> {
        let mut walls = 0;
        for at in 1..order.len() {
            if self.side(order[at - 1]) != self.side(order[at]) {
                walls |= 1 << at;
            }
        }

        if order.len() <= SEARCHED_NODES_MAX {
            // The first lane always begins at position 0, so an odd value would repeat a plan.
            return (0..1 << order.len()).step_by(2).filter(|breaks| breaks & walls == walls).collect();
        }
        (1..=LANE_NODES_MAX).map(|most| self.wrapped_tiers(order, most)).collect()
    }

    /// The breaks that divide each tier on each side evenly into lanes of at most `most` nodes.
    fn wrapped_tiers(&self, order: &[NodeId], most: usize) -> u64 {
        let groups =
            order.chunk_by(|one, next| (self.side(*one), self.tier(*one)) == (self.side(*next), self.tier(*next)));

        let mut breaks = 0;
        let mut start = 0;
        for group in groups {
            let lane_count = group.len().div_ceil(most);
            for lane in group.chunks(group.len().div_ceil(lane_count)) {
                breaks |= 1 << start;
                start += lane.len();
            }
        }
        breaks
    }

    fn refine(&self, best: &mut Placed) {
        let count = best.plan.order.len();
        for _ in 0..ROUNDS_MAX {
            let before = best.score;
            for (one, other) in (0..count).flat_map(|one| (0..one).map(move |other| (one, other))) {
                let mut plan = best.plan.clone();
                plan.order.swap(one, other);
                // A swap across a wall would put both nodes on the wrong side.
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

    fn has_peers(&self, lane: &[NodeId]) -> bool {
        lane.iter().any(|node| self.needs[node.index()].role == Role::Peer)
    }

    /// The least distance within a lane. A peer brings its own.
    pub(super) fn spacing(&self, plan: &Plan, lane: &[NodeId]) -> f64 {
        let has_only_peers = lane.iter().all(|node| self.needs[node.index()].role == Role::Peer);
        if has_only_peers || (self.has_peers(lane) && plan.are_rows) {
            return 0.0;
        }

        if self.links.iter().any(|ends| ends.iter().all(|end| lane.contains(end))) {
            return LINKED_PX;
        }
        if plan.are_rows { APART_PX.0 } else { APART_PX.1 }
    }

    fn has_wall(&self, pair: &[&[NodeId]]) -> bool {
        self.side(pair[0][0]) != self.side(pair[1][0])
    }

    /// The least distance between two lanes.
    fn least_gap(&self, plan: &Plan, pair: &[&[NodeId]]) -> f64 {
        if pair.iter().all(|lane| self.has_peers(lane)) {
            return if self.has_wall(pair) { WALL_PX } else { 0.0 };
        }
        if plan.are_rows { ROW_GAPS_PX[0] } else { COLUMN_GAPS_PX[0] }
    }

    fn place(&self, plan: Plan) -> Placed {
        let overhang = card::OVERHANG_PX - MARGIN_PX / 2.0;
        let field =
            Area { y: self.field.y + overhang, height: self.field.height - overhang, ..self.field }.grown(-MARGIN_PX);
        let (length, breadth) = plan.turned((field.width, field.height));

        let mut slots = vec![Slot::UNPLACED; self.needs.len()];
        let ease = self.size(&plan, field.width, 2.0 * COLUMN_GAPS_PX[0], &mut slots);
        let (along, across): (Vec<Reach>, Vec<Reach>) = slots.iter().map(|slot| plan.reaches(slot)).unzip();
        let (positions, mut overflow) = self.align(&plan, &across, breadth);

        let lanes = plan.lanes();
        let mut depths = Vec::new();
        for lane in &lanes {
            depths.push(lane.iter().map(|node| along[node.index()]).fold(Reach::NONE, Reach::max));
        }
        let needed = depths.iter().map(|depth| depth.before + depth.after).sum::<f64>()
            + lanes.windows(2).map(|pair| self.least_gap(&plan, pair)).sum::<f64>();
        overflow += (needed - length).max(0.0);

        let [least, preferred, most] = if plan.are_rows { ROW_GAPS_PX } else { COLUMN_GAPS_PX };
        let gaps = (lanes.len() - 1) as f64;
        // Some of the spare room goes to the picture's edges.
        let extra = ((length - needed) / (gaps + 0.3)).clamp(0.0, most - least);

        let mut walls = Vec::new();
        let mut edge = -(needed + extra * gaps) / 2.0;
        for (index, (lane, depth)) in lanes.iter().zip(depths).enumerate() {
            for node in *lane {
                slots[node.index()].centre = field.middle() + plan.point(edge + depth.before, positions[node.index()]);
            }
            edge += depth.before + depth.after;

            let Some(pair) = lanes.get(index..index + 2) else { break };
            let gap = self.least_gap(&plan, pair) + extra;
            if self.has_wall(pair) {
                let middle = edge + gap / 2.0 - if plan.are_rows { overhang / 2.0 } else { 0.0 };
                walls.push([-0.5, 0.5].map(|end| field.middle() + plan.point(middle, end * breadth)));
            }
            edge += gap;
        }

        let roominess = ((least + extra) / preferred).min(1.0);
        let mut score = self.worth(&plan) + 45.0 * ease.sqrt() + 45.0 * roominess - OVERFLOW_COST * overflow;
        // Links only lower it, and take longest.
        score -= if overflow < 80.0 { self.disorder(&lanes) + self.tangle(&plan, &slots) } else { 1e3 };
        let layout = Layout { slots, detail: plan.detail, walls, axis: Some(plan.point(1.0, 0.0)) };
        Placed { layout, plan, fits: overflow < 0.5, score }
    }

    /// What a plan shows, whatever its sizes.
    fn worth(&self, plan: &Plan) -> f64 {
        let mut score = DETAIL_SCORES[plan.detail];
        if self.grid != Grid::Free && plan.lanes().iter().all(|lane| self.tiers.iter().any(|tier| tier.nodes == **lane))
        {
            score += DECLARED_SCORE;
        }
        if !plan.are_rows && self.field.width >= WIDE_PX_MIN {
            score += LEFT_TO_RIGHT_SCORE;
        }
        if plan.is_wide && !plan.are_rows && self.needs.iter().any(|need| need.has_queue) {
            score += QUEUE_IN_FRONT_SCORE;
        }
        score
    }

    /// The cost of dividing tiers, and of nodes out of their order.
    fn disorder(&self, lanes: &[&[NodeId]]) -> f64 {
        let ranked = lanes.iter().enumerate().flat_map(|(lane, nodes)| nodes.iter().map(move |node| (lane, *node)));
        let all: Vec<_> = ranked.map(|(lane, node)| (lane, self.tier(node), self.rank(node))).collect();

        let mut cost = 0.0;
        for (index, (lane, tier, node)) in all.iter().enumerate() {
            for (earlier_lane, earlier_tier, earlier) in &all[..index] {
                if earlier_tier == tier {
                    cost += SPLIT_TIER_COST * f64::from(u8::from(earlier_lane != lane) + 2 * u8::from(earlier > node));
                } else if earlier_tier > tier {
                    cost += 1.5;
                }
            }
        }
        // The number of pairs grows with the square of the nodes, and the plan's other scores do not.
        cost / (all.len() as f64 / SEARCHED_NODES_MAX as f64).max(1.0).powi(2)
    }

    /// The cost of links that are long, that pass a third node, or that have no room for a label.
    fn tangle(&self, plan: &Plan, slots: &[Slot]) -> f64 {
        let own = self.links.iter().filter(|ends| ends.iter().all(|end| plan.order.contains(end)));
        let cost: f64 = own.map(|ends| link_cost(plan, slots, ends)).sum();
        cost / (self.links.len() as f64 / 6.0).max(1.0)
    }
}

fn link_cost(plan: &Plan, slots: &[Slot], ends: &[NodeId; 2]) -> f64 {
    let [one, other] = ends.map(|node| &slots[node.index()]);
    let link = one.link_to(other);
    let length = (link[1] - link[0]).length();

    let mut others = plan.order.iter().filter(|node| !ends.contains(node));
    let is_blocked = others.any(|node| slots[node.index()].extent().grown(4.0).is_crossed_by(link));

    let label = Area::around(one.body().gap_to(&other.body(), link), (72.0, 22.0));
    let is_tight = one.body().meets(&label) || other.body().meets(&label);

    length / 40.0 + OBSTACLE_COST * f64::from(u8::from(is_blocked)) + NO_LABEL_COST * f64::from(u8::from(is_tight))
}
