//! Moving a node on the grid. Each move gives the lanes that the figure is to have.

use super::Stage;
use super::subject::Subject;
use crate::flow::Point;
use faultline_sim::sorted::sort_by;
use faultline_sim::trace::NodeId;

type Lanes = Vec<Vec<NodeId>>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Left,
    Right,
    Up,
    Down,
}

impl Stage {
    /// The ring decides where its nodes are.
    pub fn has_grid(&self) -> bool {
        !matches!(self.subject, Subject::Ring(_))
    }

    /// With a node in the lane that it is dropped on, or else in a new one there.
    pub fn dropped(&self, node: NodeId, point: Point) -> Lanes {
        let (along, across) = self.turned(point);
        let mut lanes = self.lanes();
        for lane in &mut lanes {
            lane.retain(|other| *other != node);
        }
        lanes.retain(|lane| !lane.is_empty());

        let covers = |other: &NodeId| {
            let body = self.layout.slots[other.index()].body();
            (along - self.place_of(*other).0).abs() <= self.turned(Point { x: body.width, y: body.height }).0 / 2.0
        };
        match lanes.iter_mut().find(|lane| lane.iter().any(covers)) {
            Some(lane) => lane.insert(lane.iter().filter(|other| self.place_of(**other).1 < across).count(), node),
            None => lanes.insert(lanes.iter().filter(|lane| self.place_of(lane[0]).0 < along).count(), vec![node]),
        }
        lanes
    }

    /// With a node one place further. From lane to lane, it is alone between two lanes at every other step.
    pub fn moved(&self, node: NodeId, direction: Direction) -> Lanes {
        let mut lanes = self.lanes();
        let Some(index) = lanes.iter().position(|lane| lane.contains(&node)) else { return lanes };
        let is_forward = matches!(direction, Direction::Right | Direction::Down);
        let by = if is_forward { 1 } else { -1 };

        if matches!(direction, Direction::Up | Direction::Down) != self.has_rows() {
            let lane = &mut lanes[index];
            let position = lane.iter().take_while(|other| **other != node).count();
            let next = position.saturating_add_signed(by).min(lane.len() - 1);
            lane.swap(position, next);
        } else if lanes[index].len() > 1 {
            lanes[index].retain(|other| *other != node);
            lanes.insert(index + usize::from(is_forward), vec![node]);
        } else if let Some(next) = index.checked_add_signed(by).and_then(|next| lanes.get_mut(next)) {
            next.push(node);
            lanes.remove(index);
        }
        lanes
    }

    /// As they are drawn. A circle counts as one lane.
    fn lanes(&self) -> Lanes {
        let tiers = self.system.lanes();
        if self.layout.axis.is_none() {
            return tiers;
        }

        let mut nodes = tiers.concat();
        sort_by(&mut nodes, |one, other| {
            let [one, other] = [one, other].map(|node| self.place_of(*node));
            one.0.total_cmp(&other.0).then(one.1.total_cmp(&other.1))
        });
        nodes.chunk_by(|one, next| self.place_of(*one).0 == self.place_of(*next).0).map(<[NodeId]>::to_vec).collect()
    }

    fn has_rows(&self) -> bool {
        self.layout.axis.is_some_and(|axis| axis.y != 0.0)
    }

    fn place_of(&self, node: NodeId) -> (f64, f64) {
        self.turned(self.layout.slots[node.index()].centre)
    }

    /// From lane to lane, and within a lane.
    fn turned(&self, Point { x, y }: Point) -> (f64, f64) {
        if self.has_rows() { (y, x) } else { (x, y) }
    }
}
