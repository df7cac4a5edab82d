//! Partial-order reduction for programs, once a run's faults and actions are used up.
//!
//! If nothing can reach a node before it has acted, and no property can see the order, the order between its actions and
//! those of other nodes makes no difference. Its actions alone are then explored (an ample set). Such an action cannot put
//! off the others forever, because the checker proves nothing about a design with a cycle that takes no time.

use super::change::Outcome;
use super::model::Model;
use super::moves::{Action, Hold};
use super::network::Connection;
use super::space::contains;
use super::state::State;
use super::tables::Output;
use super::zone::NOW;
use faultline_sim::network::NodeSet;
use faultline_sim::node::Visibility;
use faultline_sim::trace::NodeId;
use smallvec::SmallVec;

/// A node with an urgent action that no other node can get ahead of.
#[derive(Clone, Copy)]
pub(super) struct Isolated {
    pub node: NodeId,
    /// The other nodes that can act before it does.
    others: NodeSet,
}

impl Isolated {
    /// Whether one of its transitions commutes with everything that can come before it.
    pub fn admits(self, model: &Model, state: &State, outcome: Outcome) -> bool {
        let Model { space, tables, .. } = model;
        let is_observed = |node: NodeId| tables.local(state.locals[node.index()]).visibility != Visibility::Nothing;
        // Such a datagram would arrive if the partition healed first.
        let is_lost = |output: &Output| {
            let Output::Send(message) = output else { return false };
            let message = tables.message(*message);
            !message.is_connected && !message.is_ignored && state.is_cut(space, message.from, message.to)
        };
        !(outcome.is_visible && space.nodes().any(|node| contains(self.others, node) && is_observed(node)))
            && outcome.reaction.is_some_and(|reaction| !tables.reaction(reaction).outputs.iter().any(is_lost))
    }
}

pub(super) fn isolated_nodes(model: &Model, state: &State, urgent: &[Action]) -> SmallVec<[Isolated; 4]> {
    // A duplicated request is answered twice, so its first response does not rule out another.
    if !model.space.is_program()
        || state.faults_left > 0
        || state.actions_left > 0
        || state.is_recovering
        || state.has_duplicated
    {
        return SmallVec::new();
    }

    let busy = urgent.iter().filter_map(|action| action.node()).fold(0, |set: NodeSet, node| set | 1 << node.0);
    let disturbed = disturbed(model, state);
    let zone = model.zones.get(state.timing.zone);
    let mut active = busy | disturbed;
    for (_, deadline) in state.timing.deadlines().filter(|(variable, _)| zone.between(NOW, *variable).0 == 0) {
        // A connection may break now, which affects two nodes.
        let Some(node) = deadline.node() else { return SmallVec::new() };
        active |= 1 << node.0;
    }

    if active.count_ones() < 2 && state.holds.is_empty() {
        return SmallVec::new();
    }
    let candidates = model.space.nodes().filter(|node| contains(busy & !disturbed, *node));
    candidates.filter_map(|node| isolated(model, state, node, active)).collect()
}

/// The nodes to which something can happen in this instant because a crash or a partition ends, or goes on.
fn disturbed(Model { space, .. }: &Model, state: &State) -> NodeSet {
    if !state.holds.iter().any(|hold| matches!(hold, Hold::Down(_) | Hold::Partition(_))) {
        return 0;
    }
    let down = space.nodes().filter(|node| state.is_down(*node));
    let half_open = state.network.all(Connection::HalfOpen).map(|(node, _)| node);
    let flights = || state.network.flights.iter();
    let cut_off = flights().filter(|it| state.is_cut(space, it.from, it.to)).map(|it| it.to);
    let refused = flights().filter(|it| it.is_connected && state.is_down(it.to)).map(|it| it.from);
    down.chain(half_open).chain(cut_off).chain(refused).fold(0, |set, node| set | 1 << node.0)
}

/// `None` if another node can send it something that would overtake its own actions.
fn isolated(model: &Model, state: &State, node: NodeId, active: NodeSet) -> Option<Isolated> {
    let Model { space, tables, .. } = model;
    let awaited =
        |caller: NodeId, callee| tables.local(state.locals[caller.index()]).local.node.responses_awaited(callee);

    let mut others = active & !(1 << node.0);
    let mut visited = 0;
    while let Some(from) = space.nodes().find(|other| contains(others & !visited, *other)) {
        visited |= 1 << from.0;
        let mut responses = 0;
        let mut has_queued_request = false;
        let mut has_queued_response = false;
        for flight in state.network.flights.iter().filter(|flight| (flight.from, flight.to) == (from, node)) {
            let message = tables.message(flight.message);
            responses += usize::from(!message.is_request && !message.is_ignored);
            // All of a node's requests to another one travel the same way, so later ones queue behind this one. So do
            // its responses.
            has_queued_response |= !message.is_request && flight.blocks();
            has_queued_request |= message.is_request && flight.blocks();
        }

        if (space.links.calls(from, node) && !has_queued_request)
            || (responses < awaited(node, from) && !has_queued_response)
        {
            return None;
        }

        // Whatever this node can wake may also act first. The calls are those observed so far, and the search starts
        // again when it sees a new one.
        for to in space.nodes().filter(|to| *to != node && !state.is_paused(*to)) {
            if !contains(others, to) && (space.links.calls(from, to) || awaited(to, from) > 0) {
                others |= 1 << to.0;
            }
        }
    }

    Some(Isolated { node, others })
}
