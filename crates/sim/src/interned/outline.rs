//! A row's components by reference: enough to list a state's actions and to hash it, without restoring the world.

use super::term::Term;
use super::{Kind, NodePart, Part, TIME_WORDS, time_of};
use crate::calls::CallId;
use crate::enabled::{StateView, starting};
use crate::fingerprint::mix;
use crate::name::MessageName;
use crate::network::{Channel, Network};
use crate::node::Node;
use crate::recorder::Status;
use crate::relative::Relative;
use crate::renaming::Renaming;
use crate::rules::Delivery;
use crate::time::Instant;
use crate::trace::{FaultIndex, MessageIndex, NodeId};
use crate::untimed::{TimerRule, choose_among, waits};
use crate::world::{Action, Due, Flight, NodeRuntime};
use smallvec::SmallVec;
use std::sync::Arc;

/// An untimed world between two steps. Its clocks have no faults, its inboxes are empty, and it has
/// [discarded its lost messages](crate::world::World::discard_lost_messages).
pub struct Outline<'a> {
    now: Instant,
    nodes: usize,
    /// The nodes, the network and the messages.
    parts: Vec<&'a Part>,
}

impl<'a> Outline<'a> {
    /// An outline for worlds with this many nodes. It is unusable until it is [loaded](Outline::load).
    pub fn new(nodes: usize) -> Outline<'a> {
        Outline { now: Instant::START, nodes, parts: Vec::with_capacity(nodes + 24) }
    }

    pub fn load(&mut self, row: &[u32], part: impl Fn(u32) -> &'a Part) {
        self.now = time_of(row);
        self.parts.clear();
        self.parts.extend(row[TIME_WORDS..].iter().map(|id| part(*id)));
    }

    fn node(&self, node: NodeId) -> &'a NodePart {
        self.parts[node.index()].node()
    }

    fn node_parts(&self) -> impl Iterator<Item = &'a NodePart> {
        self.parts[..self.nodes].iter().map(|part| part.node())
    }

    fn messages(&self) -> &[&'a Part] {
        &self.parts[self.nodes + 1..]
    }

    /// See [`World::choices`](crate::world::World::choices).
    pub fn choices(&self, rule: TimerRule) -> Vec<Action> {
        let events =
            || self.node_parts().flat_map(|node| &node.events[..]).chain(&self.parts[self.nodes].network().events);
        let starting = starting(events().map(|(_, action)| action));
        let mut queued: SmallVec<[(&Due, Action); 16]> = SmallVec::new();
        let offer = |queued: &mut SmallVec<_>, due, action| {
            if self.is_enabled(due, action, starting) {
                queued.push((due, action));
            }
        };

        for (index, message) in (0..).zip(self.messages()) {
            message.message().deliveries.iter().for_each(|due| offer(&mut queued, due, Action::Deliver(index)));
        }

        // Most events are timers that wait for these messages. `choose_among` would reject them, so leaving them out
        // only saves checking and sorting them.
        let has_messages = !queued.is_empty();
        let candidates = events().filter(|(_, action)| !(has_messages && waits(*action, rule)));
        candidates.for_each(|(due, action)| offer(&mut queued, due, *action));

        queued.sort_unstable_by_key(|(due, _)| *due);
        choose_among(queued.iter().map(|(due, action)| (due.at, *action)), rule)
    }

    /// See [`World::node_of`](crate::world::World::node_of).
    pub fn node_of(&self, action: Action) -> Option<NodeId> {
        self.actor(action)
    }

    /// See [`World::alone_at`](crate::world::World::alone_at).
    pub fn alone_at(&self, action: Action, rule: TimerRule) -> Option<(NodeId, u64)> {
        self.single_node_action(action, rule)
    }

    pub fn processes(&self) -> impl Iterator<Item = &'a Arc<dyn Node>> {
        self.node_parts().map(|part| &part.node)
    }

    pub fn status(&self, node: NodeId) -> Status {
        self.runtime(node).status
    }

    /// The number of records that a power loss can take.
    pub fn unsynced(&self, node: NodeId) -> usize {
        self.node(node).node.unsynced()
    }

    pub fn message(&self, index: MessageIndex) -> Option<&MessageName> {
        self.flight(index).map(|flight| &flight.name)
    }

    /// The in-flight datagrams, each with its number of copies.
    pub fn datagrams(&self) -> impl Iterator<Item = (MessageIndex, u8)> {
        let indexed = (0..).zip(self.messages());
        indexed.filter(|(_, part)| part.connection.is_none()).map(|(index, part)| (index, part.copies))
    }

    /// The numbers of the active partitions.
    pub fn cuts(&self) -> impl Iterator<Item = FaultIndex> {
        self.network_faults().cuts()
    }

    /// Whether delivering the message affects its connection: it is blocked, or its receiver is down.
    pub fn disturbs_connection(&self, index: MessageIndex) -> bool {
        self.messages()[index as usize].connection.is_some() && self.delivery(index) != Some(Delivery::Arrives)
    }

    /// Whether the node has an open connection.
    pub fn is_connected(&self, node: NodeId) -> bool {
        let is_receiver = self.node_parts().any(|sender| sender.channels.iter().any(|(to, _)| *to == node));
        is_receiver || !self.node(node).channels.is_empty()
    }

    /// Whether a node has yet to notice that its peer has crashed.
    pub fn has_half_open(&self) -> bool {
        !self.network_faults().half_open.is_empty()
    }

    pub fn fingerprint(&self) -> u64 {
        self.sum(|part| &part.term)
    }

    /// The fingerprint under one of these renamings. Components cache their terms, so the list must never change.
    /// Partitions are not renamed.
    pub fn renamed_fingerprint(&self, renamings: &[Renaming], index: usize) -> u64 {
        self.sum(|part| match part.kind {
            Kind::Network(_) => &part.term,
            _ => &part.renamed.get_or_init(|| renamings.iter().map(|one| part.renamed_term(one)).collect())[index],
        })
    }

    /// A sum ignores order, which is right for datagrams. Where order matters it is in the terms: a node's term covers
    /// its ID, and a message on a connection is mixed with its position in the queue.
    fn sum(&self, term: impl Fn(&'a Part) -> &'a Term) -> u64 {
        let value = |(index, part): (usize, &&'a Part)| {
            let value = term(part).value(|relative| self.resolve(relative));
            if part.connection.is_none() {
                return value.wrapping_mul(part.copies.into());
            }
            let ahead = self.parts[self.nodes..index].iter().filter(|other| other.connection == part.connection);
            mix(value.wrapping_add(ahead.count() as u64))
        };
        self.parts.iter().enumerate().map(value).fold(0, u64::wrapping_add)
    }

    fn resolve(&self, relative: Relative) -> u64 {
        let now = self.now.as_micros();
        match relative {
            Relative::Time(time) => (time as u64).wrapping_sub(now),
            Relative::Deadline(due) => due.saturating_sub(now),
            Relative::Call(call @ CallId { caller, .. }) => {
                self.node(caller).awaited.iter().position(|other| *other == call).map_or(u64::MAX, |at| at as u64)
            }
        }
    }
}

impl StateView for Outline<'_> {
    fn time(&self) -> Instant {
        self.now
    }

    fn runtime(&self, node: NodeId) -> &NodeRuntime {
        &self.node(node).runtime
    }

    fn flight(&self, index: MessageIndex) -> Option<&Flight> {
        self.messages().get(index as usize).map(|part| &part.message().flight)
    }

    fn network_faults(&self) -> &Network {
        &self.parts[self.nodes].network().network
    }

    fn channel(&self, from: NodeId, to: NodeId) -> Option<&Channel> {
        self.node(from).channels.iter().find(|(other, _)| *other == to).map(|(_, channel)| channel)
    }

    fn is_first(&self, index: MessageIndex, from: NodeId, to: NodeId) -> bool {
        self.messages().iter().position(|part| part.connection == Some((from, to))) == Some(index as usize)
    }
}
