//! State interning, like SPIN's collapse compression. Many states share a few distinct components, so each is stored
//! once, and a state is a row of IDs: the time in two words, each node, the network, then the messages in sending order.
//!
//! Every queued event belongs to one component, and so does each direction of a connection: to its sender. An ordinary
//! step therefore reads and writes one node, the network's faults and at most one old message. It can run in a world
//! that has nothing else, and its result applies to every state with those components.

mod intern;
mod outline;
mod term;

pub use outline::Outline;

use super::calls::CallId;
use super::counts::Listed;
use super::hashed::Hashed;
use super::network::{Channel, Network};
use super::node::Node;
use super::renaming::Renaming;
use super::time::Instant;
use super::trace::{Local, LocalIndex, Message, MessageIndex, NodeId, Trace};
use super::world::{Action, Due, Flight, NodeRuntime, World};
use smallvec::SmallVec;
use std::sync::{Arc, OnceLock};
use term::{Identity, NodeState, Term};

/// The number of words at the start of a row that hold the current time.
pub const TIME_WORDS: usize = 2;
/// The estimated size of a component: a constant, and a multiple of its encoding's length.
const PART_BYTES: usize = 256;
const BYTES_PER_ENCODED_BYTE: usize = 10;

/// An interned component of a [`World`]. What a fingerprint needs is inline.
#[derive(Clone)]
pub struct Part {
    term: Term,
    /// The sender and receiver of a message on a connection.
    connection: Option<(NodeId, NodeId)>,
    /// 2 for a duplicated datagram, otherwise 1.
    copies: u8,
    kind: Kind,
    /// See [`Outline::renamed_fingerprint`].
    renamed: OnceLock<Box<[Term]>>,
}

#[derive(Clone)]
enum Kind {
    Node(Arc<NodePart>),
    Network(Arc<NetworkPart>),
    Message(Arc<MessagePart>),
}

/// A node with its runtime state, its name counters, and the records and timers that it still refers to.
struct NodePart {
    id: NodeId,
    node: Arc<dyn Node>,
    runtime: NodeRuntime,
    counts: Box<[Listed]>,
    locals: SmallVec<[Local; 2]>,
    events: SmallVec<[(Due, Action); 1]>,
    /// By receiver, without their queues.
    channels: Box<[(NodeId, Channel)]>,
    awaited: Box<[CallId]>,
}

/// The network without its channels, and the timeouts of blocked connections.
struct NetworkPart {
    network: Network,
    events: Box<[(Due, Action)]>,
}

struct MessagePart {
    flight: Flight,
    deliveries: SmallVec<[Due; 1]>,
}

/// Which nodes of a row a world is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    All,
    /// The other nodes are not restored, and are left out of the resulting row.
    Only(NodeId),
}

impl Scope {
    fn nodes(self, count: usize) -> impl Iterator<Item = NodeId> {
        let range = if let Scope::Only(NodeId(only)) = self { only..only + 1 } else { 0..count as u8 };
        range.map(NodeId)
    }
}

/// An interner: it returns the ID for an encoding, and constructs the component if it is new.
pub type Number<'a> = dyn FnMut(&[u8], &mut dyn FnMut() -> Part) -> u32 + 'a;

impl Part {
    /// Estimates the memory used by a component with this encoding.
    pub fn bytes(encoding: &[u8]) -> usize {
        size_of::<Part>() + PART_BYTES + BYTES_PER_ENCODED_BYTE * encoding.len()
    }

    fn new(term: Term, kind: Kind) -> Part {
        let flight = if let Kind::Message(message) = &kind { Some(&message.flight) } else { None };
        let connection = flight.filter(|flight| flight.connected).map(|flight| (flight.name.from, flight.name.to));
        Part { term, connection, copies: flight.map_or(1, |flight| flight.copies), kind, renamed: OnceLock::new() }
    }

    fn node(&self) -> &NodePart {
        if let Kind::Node(part) = &self.kind { part } else { panic!("a node's part") }
    }

    fn network(&self) -> &NetworkPart {
        if let Kind::Network(part) = &self.kind { part } else { panic!("the network's part") }
    }

    fn message(&self) -> &MessagePart {
        if let Kind::Message(part) = &self.kind { part } else { panic!("a message's part") }
    }

    /// For a node or a message.
    fn renamed_term(&self, renaming: &Renaming) -> Term {
        let Kind::Node(part) = &self.kind else {
            return Identity::of_renamed_message(&self.message().flight, renaming).term();
        };
        let NodePart { id, node, runtime, events, channels, .. } = &**part;
        Identity::of_renamed_node(NodeState { id: *id, process: &**node, runtime, events, channels }, renaming).term()
    }
}

impl World {
    /// Like [`World::put_together`], in place. The row may lack messages. Nodes outside the scope stay as they are.
    pub fn restore<'a>(&mut self, scope: Scope, row: &[u32], part: &dyn Fn(u32) -> &'a Part, trace: &mut Trace) {
        let (nodes, rest) = row[TIME_WORDS..].split_at(self.nodes.len());
        let NetworkPart { network, events } = part(rest[0]).network();
        let messages = &rest[1..];

        trace.messages.clear();
        trace.locals.clear();
        // Unlike `clear`, this keeps the trees' root nodes, which are too large for an allocator's fast path.
        while self.event_queue.pop_last().is_some() {}
        while self.flights.pop_last().is_some() {}

        self.now = time_of(row);
        self.network.clone_from(network);
        self.event_queue.extend(events.iter().copied());
        self.counts.restore(scope.nodes(nodes.len()).map(|node| &*part(nodes[node.index()]).node().counts));

        for node in scope.nodes(nodes.len()) {
            let part = part(nodes[node.index()]).node();
            let mut runtime = part.runtime.clone();
            each_local(&mut runtime, |index| *index += trace.locals.len() as LocalIndex);
            trace.locals.extend_from_slice(&part.locals);
            self.event_queue.extend(part.events.iter().copied());
            for (to, channel) in &part.channels {
                self.network.channels.insert((node, *to), channel.clone());
            }
            self.nodes[node.index()] = part.node.clone();
            self.runtimes[node.index()] = Hashed::new(runtime);
        }

        for (index, id) in (0..).zip(messages) {
            self.restore_message(index, part(*id).message(), trace);
        }

        self.next_message = messages.len() as u32;
        self.next_local = trace.locals.len() as u32;
    }

    fn restore_message(&mut self, index: MessageIndex, message: &MessagePart, trace: &mut Trace) {
        let MessagePart { flight, deliveries } = message;
        let Flight { name, connected, .. } = *flight;
        self.event_queue.extend(deliveries.iter().map(|due| (*due, Action::Deliver(index))));
        if connected && flight.loss.is_none() {
            self.network.channels.entry((name.from, name.to)).or_default().queue.push_back(index);
        }
        let payload = flight.payload.clone();
        let ends = Vec::new();
        trace.messages.push(Message { name, payload, connected, sent: 0, due: self.now, ends });
        self.flights.insert(index, flight.clone());
    }
}

fn time_of(row: &[u32]) -> Instant {
    Instant::from_micros(u64::from(row[0]) | u64::from(row[1]) << 32)
}

/// Visits every record and timer index in a node's runtime state, in a fixed order.
fn each_local(runtime: &mut NodeRuntime, mut change: impl FnMut(&mut LocalIndex)) {
    runtime.last_record.iter_mut().for_each(|(index, _)| change(index));
    runtime.syncs.iter_mut().for_each(|sync| change(&mut sync.last.0));
    runtime.timers.iter_mut().for_each(|(_, timer)| change(&mut timer.index));
}
