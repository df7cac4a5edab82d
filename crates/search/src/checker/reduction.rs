//! Partial-order reduction for programs, once a run's faults are used up.
//!
//! If nothing can reach a node before it has acted, and no property can see what it does, the order between its actions and
//! those of other nodes makes no difference. Its actions alone are then explored (an ample set). Such an action cannot put
//! off the others forever, because the checker proves nothing about a design with a cycle that takes no time.

use super::space::Space;
use super::state::{Hold, Key, State};
use super::zone::NOW;
use faultline_sim::network::NodeSet;
use faultline_sim::payload::Tone;
use faultline_sim::recorder::Status;
use faultline_sim::trace::NodeId;
use faultline_sim::world::Action;

fn contains(set: NodeSet, node: NodeId) -> bool {
    set >> node.0 & 1 == 1
}

/// The nodes with an urgent action that no other node can get ahead of. Their actions may still be visible.
pub(super) fn isolated_nodes(space: &Space, state: &State, urgent: &[Action]) -> Vec<NodeId> {
    // A duplicated request is answered twice, so its first response does not rule out another.
    if !space.is_program() || state.remaining.in_all > 0 || state.is_recovering || state.has_duplicated {
        return Vec::new();
    }
    let bit = |action| state.world.node_of(action).map(|node| 1 << node.0);
    let busy = urgent.iter().filter_map(|action| bit(*action)).fold(0, |set: NodeSet, node| set | node);
    let mut active = busy;
    for (variable, key) in (1..).zip(&state.keys) {
        if let (Key::Deadline(deadline), 0) = (key, state.zone.between(NOW, variable).0) {
            // A connection may break now, which affects two nodes.
            let Some(node) = bit(deadline.action) else { return Vec::new() };
            active |= node;
        }
    }
    let mut disturbed = 0;
    for hold in &state.holds {
        let is_hit = |node: NodeId, peer: NodeId| match *hold {
            Hold::Down(down) => node == down || peer == down,
            Hold::Partition(cut) => {
                [(node, peer), (peer, node)].iter().any(|(from, to)| space.cuts[usize::from(cut)].blocks(*from, *to))
            }
            Hold::Paused(_) | Hold::Message(_) => false,
        };
        for node in
            space.nodes().filter(|node| space.nodes().any(|peer| space.links.joins(*node, peer) && is_hit(*node, peer)))
        {
            disturbed |= 1 << node.0;
        }
    }
    let is_isolated =
        |node: &NodeId| contains(busy & !disturbed, *node) && is_isolated(space, state, *node, active | disturbed);
    if active.count_ones() < 2 { Vec::new() } else { space.nodes().filter(is_isolated).collect() }
}

/// Whether no node can send it anything that would overtake its own actions.
fn is_isolated(space: &Space, state: &State, node: NodeId, active: NodeSet) -> bool {
    let world = &state.world;
    let awaited = |caller: NodeId, callee| world.nodes()[caller.index()].responses_awaited(callee);
    let mut reachable = active & !(1 << node.0);
    let mut unvisited: Vec<NodeId> = space.nodes().filter(|other| contains(reachable, *other)).collect();
    while let Some(from) = unvisited.pop() {
        for to in space.nodes().filter(|to| *to != node && world.status(*to) != Status::Paused) {
            if !contains(reachable, to) && (space.links.calls(from, to) || awaited(to, from) > 0) {
                reachable |= 1 << to.0;
                unvisited.push(to);
            }
        }
    }
    space.nodes().filter(|from| contains(reachable, *from)).all(|from| {
        let (mut responses, mut has_queued_request) = (0, false);
        for (payload, is_connected) in world.messages_between(from, node) {
            let is_request = payload.tone() == Tone::Request;
            responses += usize::from(!is_request && !world.nodes()[node.index()].ignores(payload));
            // All of a node's requests to another one travel the same way, so later ones queue behind this one.
            has_queued_request |= is_request && is_connected;
        }
        (has_queued_request || !space.links.calls(from, node)) && responses >= awaited(node, from)
    })
}
