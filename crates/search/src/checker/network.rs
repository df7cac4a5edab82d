//! The messages in flight, and the state of the connections.

use super::moves::InFlight;
use super::tables::{LocalId, MessageId, Tables};
use faultline_sim::fingerprint::mix;
use faultline_sim::name::MessageName;
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use smallvec::SmallVec;

#[derive(Clone, Copy)]
pub(super) struct Flight {
    pub message: MessageId,
    pub from: NodeId,
    pub to: NodeId,
    pub is_connected: bool,
    pub order: Order,
    /// Whether it has reached its paused receiver.
    pub has_arrived: bool,
    /// The tag of the fault that delays it.
    pub hold: Option<u8>,
    /// When it would arrive in the simulator, in microseconds since time last passed. No part of a state's identity.
    pub due: u32,
    /// Counted only while a counterexample is named.
    pub ordinal: u16,
}

/// Whether a message that was sent on a connection can be overtaken.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Order {
    /// It is not pooled. A datagram has no order to keep.
    Kept,
    /// It is a statement of a transaction. Other tasks overtake it while its own waits.
    Awaited,
    /// The same once its task has given up. It keeps its place unless it is delayed.
    Abandoned,
    Free,
    /// It has left its connection. Only a crash of its receiver loses it.
    Detached,
}

/// What is known about the connection from a node to its peer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Connection {
    /// Recorded at the lower of the two nodes.
    Open,
    /// The peer has crashed, and the node has not noticed. Whatever it sends is lost.
    HalfOpen,
    /// The peer has no power, so it sends no reset.
    Unpowered,
    /// The node is about to learn that the connection is closed.
    Closing,
    /// The same, and the cause is a reset.
    Reset,
}

#[derive(Default)]
pub(super) struct Network {
    /// In the order of sending.
    pub flights: SmallVec<[Flight; 8]>,
    /// Each with its node and the peer. Sorted.
    connections: SmallVec<[(Connection, NodeId, NodeId); 7]>,
}

impl Clone for Network {
    fn clone(&self) -> Network {
        Network { flights: SmallVec::from_slice(&self.flights), connections: SmallVec::from_slice(&self.connections) }
    }
}

impl Flight {
    pub fn name(&self, tables: &Tables) -> MessageName {
        let payload = &tables.message(self.message).payload;
        let kind = payload.kind();
        let subject = payload.subject();
        MessageName { to: self.to, kind, subject, from: self.from, ordinal: self.ordinal.into() }
    }

    pub(crate) fn is_datagram(&self) -> bool {
        !self.is_connected && self.order != Order::Detached
    }

    /// Whether the later messages on its connection wait for it.
    pub fn blocks(&self) -> bool {
        self.is_connected && matches!(self.order, Order::Kept | Order::Abandoned)
    }

    /// Whether it is on the connection between two nodes, in either direction.
    pub fn is_between(&self, one: NodeId, other: NodeId) -> bool {
        self.is_connected && [(one, other), (other, one)].contains(&(self.from, self.to))
    }
}

impl Network {
    pub fn flight(&self, message: InFlight) -> &Flight {
        &self.flights[usize::from(message.index)]
    }

    pub fn in_flight(&self) -> impl DoubleEndedIterator<Item = (InFlight, &Flight)> {
        let all = self.flights.iter().enumerate();
        all.map(|(index, flight)| (InFlight { index: index as u16, from: flight.from, to: flight.to }, flight))
    }

    /// The messages that it must wait for.
    pub fn ahead_of(&self, message: InFlight) -> impl Iterator<Item = &Flight> {
        self.sent_before(message).filter(|flight| flight.blocks())
    }

    /// The messages that were sent on its connection before it, in the same direction.
    pub(crate) fn sent_before(&self, message: InFlight) -> impl Iterator<Item = &Flight> {
        let end = if self.flight(message).is_connected { usize::from(message.index) } else { 0 };
        self.flights[..end].iter().filter(move |it| it.is_connected && (it.from, it.to) == (message.from, message.to))
    }

    pub fn is(&self, state: Connection, node: NodeId, peer: NodeId) -> bool {
        self.connections.contains(&(state, node, peer))
    }

    /// Each node whose connection is in this state, with its peer.
    pub fn all(&self, state: Connection) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.connections.iter().filter(move |(own, ..)| *own == state).map(|(_, node, peer)| (*node, *peer))
    }

    pub fn peers(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        let peer = move |(one, other)| if one == node { Some(other) } else { (other == node).then_some(one) };
        self.all(Connection::Open).filter_map(peer)
    }

    pub fn mark(&mut self, state: Connection, node: NodeId, peer: NodeId) {
        if let Err(index) = self.connections.binary_search(&(state, node, peer)) {
            self.connections.insert(index, (state, node, peer));
        }
    }

    pub(crate) fn unmark(&mut self, is_removed: impl Fn(Connection, NodeId, NodeId) -> bool) {
        self.connections.retain(|(state, node, peer)| !is_removed(*state, *node, *peer));
    }

    /// Keeps only the latest `most` of each set of equal messages, and those that a fault delays or a task waits for.
    /// Those that the receiver is still working on count too, but the latest message stays. Returns whether there were more.
    ///
    /// This is unsound: it misses a violation that needs more than `most` equal messages, such as an exhausted pool. It
    /// also folds a bounded loop's retries and deliberate repeats, which can cause a violation that does not replay.
    /// So the checker raises the bound where it can, and a proof names it if it still applies.
    pub fn fold_retries(&mut self, most: usize, locals: &[LocalId], tables: &Tables, now: Instant) -> bool {
        let count = self.flights.len();
        let identity =
            |it: &Flight| it.hold.is_none().then(|| tables.message_identity(tables.abandoned(it.message), now));

        for index in (0..count.saturating_sub(1)).rev() {
            let flight = &self.flights[index];
            let Some(own) = identity(flight).filter(|_| tables.abandoned(flight.message) == flight.message) else {
                continue;
            };

            let later = self.flights[index + 1..].iter().filter(|later| identity(later) == Some(own)).count();
            let receiver = &tables.local(locals[flight.to.index()]).local.node;
            let payload = &tables.message(flight.message).payload;
            if later > 0 && later + receiver.requests_in_progress(flight.from, &**payload) >= most {
                self.flights.remove(index);
            }
        }

        self.flights.len() < count
    }

    /// Datagrams count as a multiset, and each connection as a sequence in which free messages have no place of their own.
    ///
    /// Datagrams can arrive in any order, and connections are independent, so no other order affects the future.
    pub fn hash(&self, tables: &Tables, now: Instant) -> u64 {
        let term = |(message, flight): (InFlight, &Flight)| {
            let hold = flight.hold.map_or(0, |tag| u64::from(tag) + 1);
            let flags = hold << 2 | u64::from(flight.is_connected) << 1 | u64::from(flight.has_arrived);
            let place = self.sent_before(message).filter(|other| other.order != Order::Free).count() as u64;
            mix(tables.message_identity(flight.message, now) ^ place << 16 ^ flags)
        };
        let code = |(state, node, peer): &(Connection, NodeId, NodeId)| {
            mix((*state as u64) << 16 | u64::from(node.0) << 8 | u64::from(peer.0))
        };
        self.in_flight().map(term).chain(self.connections.iter().map(code)).fold(0, u64::wrapping_add)
    }
}
