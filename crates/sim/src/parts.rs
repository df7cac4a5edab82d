//! State interning, like SPIN's collapse compression. Many states share a few distinct components: nodes, in-flight
//! messages, queued events and the network. Each component is stored once, and a state is a row of component IDs.

use super::counts::Counts;
use super::fingerprint::{Hasher, encoded, hash_into};
use super::identity::hash_effects;
use super::name::CounterKey;
use super::network::Network;
use super::node::Node;
use super::time::Instant;
use super::trace::{Local, LocalIndex, Message, MessageIndex, NodeId, Trace};
use super::world::{Action, Due, Flight, NodeRuntime, World};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of words at the start of a row that hold the current time.
const TIME_WORDS: usize = 2;
/// The estimated size of a component beyond its encoding, in bytes.
const PART_BYTES: usize = 512;

/// An interned component of a [`World`].
pub struct Part(Kind);

enum Kind {
    Node(Box<NodePart>),
    Flight(Flight),
    Due(Due, Action),
    Network(Box<Network>),
}

/// A node with its runtime state, its name counters, and the records and timers that it still refers to.
struct NodePart {
    node: Arc<dyn Node>,
    runtime: NodeRuntime,
    counts: Vec<(CounterKey, u32)>,
    locals: Vec<Local>,
}

/// An interner: it returns the ID for an encoding, and constructs the component if it is new.
pub type Number<'a> = dyn FnMut(&[u8], &mut dyn FnMut() -> Part) -> u32 + 'a;

impl Part {
    /// Estimates the memory used by a component with this encoding.
    pub fn bytes(encoding: &[u8]) -> usize {
        size_of::<Part>() + PART_BYTES + 3 * encoding.len()
    }

    /// Whether a node is unchanged since it was restored from this component. Pointer equality covers everything except
    /// pauses, disk stalls, the inbox and pending effects.
    fn is_unchanged(&self, process: &Arc<dyn Node>, runtime: &NodeRuntime) -> bool {
        let Kind::Node(part) = &self.0 else { return false };
        let is_idle =
            |runtime: &NodeRuntime| runtime.pending.is_empty() && runtime.inbox.is_empty() && runtime.pauses.is_empty();
        let has_same_faults =
            (part.runtime.status, part.runtime.is_disk_stalled) == (runtime.status, runtime.is_disk_stalled);
        Arc::ptr_eq(&part.node, process) && has_same_faults && is_idle(&part.runtime) && is_idle(runtime)
    }
}

impl World {
    /// Interns the world's components and appends their IDs to `row`. Message and local indices depend on history, so
    /// they are resolved through `trace` and renumbered. `before` holds the node components of the state that this one
    /// was restored from, if any; unchanged nodes are not encoded again.
    pub fn take_apart(&self, trace: &Trace, before: &[(u32, &Part)], number: &mut Number, row: &mut Vec<u32>) {
        let now = self.now.as_micros();
        row.extend([now as u32, (now >> 32) as u32]);
        let order: Vec<MessageIndex> = self.flights.keys().copied().collect();
        let place = |index: MessageIndex| order.binary_search(&index).map_or(MessageIndex::MAX, |place| place as u32);
        let mut counted = None;
        for (node, runtime) in (0..).map(NodeId).zip(&self.runtimes) {
            let process = &self.nodes[node.index()];
            if let Some((number, part)) = before.get(node.index())
                && part.is_unchanged(process, runtime)
            {
                row.push(*number);
                continue;
            }
            let (mut runtime, mut locals) = (runtime.clone(), Vec::new());
            each_local(&mut runtime, |index| {
                locals.push(trace.local(*index).clone());
                *index = locals.len() as LocalIndex - 1;
            });
            each_message(runtime.inbox.iter_mut().map(|(_, action)| action), place);
            let counted = counted.get_or_insert_with(|| self.counts.all());
            let of_node = counted.iter().filter(|(name, _)| name.node == node);
            let counts: Vec<(CounterKey, u32)> = of_node.map(|(name, count)| (*name, *count)).collect();
            let encoding = encoded(|hasher| {
                process.hash_into(hasher.number(1).number(u64::from(node.0)));
                hash_runtime(&runtime, hasher);
                hasher.number(counts.len() as u64);
                for (CounterKey { purpose, peer, kind, subject, .. }, count) in &counts {
                    hash_into(&(*purpose as u8, peer, kind, subject, count), hasher);
                }
                locals.iter().for_each(|local| local.payload.hash_into(hasher));
            });
            row.push(number(&encoding, &mut || {
                let (runtime, counts, locals) = (runtime.clone(), counts.clone(), locals.clone());
                Part(Kind::Node(Box::new(NodePart { node: process.clone(), runtime, counts, locals })))
            }));
        }
        let mut network = self.network.clone();
        let queues = network.channels.iter_mut().flat_map(|(_, channel)| &mut channel.queue);
        queues.for_each(|index| *index = place(*index));
        let encoding = encoded(|hasher| network.hash_exact(hasher.number(2)));
        row.push(number(&encoding, &mut || Part(Kind::Network(Box::new(network.clone())))));
        row.push(self.flights.len() as u32);
        for flight in self.flights.values() {
            let encoding = encoded(|hasher| hash_flight(flight, hasher.number(3)));
            row.push(number(&encoding, &mut || Part(Kind::Flight(flight.clone()))));
        }
        for (due, action) in &self.event_queue {
            let mut action = *action;
            each_message([&mut action], place);
            let encoding = encoded(|hasher| {
                due.hash_into(Instant::START, true, hasher.number(4));
                hash_action(action, hasher);
            });
            row.push(number(&encoding, &mut || Part(Kind::Due(*due, action))));
        }
    }

    /// Restores a world from a row, with a trace of the messages, records and timers that it refers to. `self` must
    /// have the same topology.
    ///
    /// # Panics
    /// If the row does not come from [`World::take_apart`] on such a world.
    pub fn put_together<'a>(&self, row: &[u32], part: impl Fn(u32) -> &'a Part) -> (World, Trace) {
        let (mut row, mut trace) = (row.iter().copied(), Trace::default());
        let mut next = || row.next().expect("a world's row");
        let now = Instant::from_micros(u64::from(next()) | u64::from(next()) << 32);
        let (mut nodes, mut runtimes, mut counts) = (Vec::new(), Vec::new(), Counts::default());
        for _ in &self.runtimes {
            let Kind::Node(node) = &part(next()).0 else { panic!("a node's part") };
            let (first, mut runtime) = (trace.locals.len() as LocalIndex, node.runtime.clone());
            each_local(&mut runtime, |index| *index += first);
            trace.locals.extend_from_slice(&node.locals);
            node.counts.iter().for_each(|(name, count)| counts.set(name, *count));
            nodes.push(node.node.clone());
            runtimes.push(runtime);
        }
        let Kind::Network(network) = &part(next()).0 else { panic!("the network's part") };
        let (mut flights, mut event_queue) = (BTreeMap::new(), BTreeMap::new());
        for index in 0..next() {
            let Kind::Flight(flight) = &part(next()).0 else { panic!("a message's part") };
            let Flight { name, payload, connected, .. } = flight;
            let (payload, ends) = (payload.clone(), Vec::new());
            trace.messages.push(Message { name: *name, payload, connected: *connected, sent: 0, due: now, ends });
            flights.insert(index, flight.clone());
        }
        for number in row {
            let Kind::Due(due, action) = &part(number).0 else { panic!("the part of something due") };
            event_queue.insert(*due, *action);
        }
        let (next_message, next_local) = (trace.messages.len() as u32, trace.locals.len() as u32);
        let (seed, network) = (self.seed, Network::clone(network));
        (World { now, seed, nodes, runtimes, network, flights, event_queue, counts, next_message, next_local }, trace)
    }
}

/// The IDs of the node components in a row.
pub fn nodes_of(row: &[u32], nodes: usize) -> &[u32] {
    &row[TIME_WORDS..][..nodes]
}

/// Visits every record and timer index in a node's runtime state, in a fixed order.
fn each_local(runtime: &mut NodeRuntime, mut change: impl FnMut(&mut LocalIndex)) {
    runtime.last_record.iter_mut().for_each(|(index, _)| change(index));
    runtime.syncs.iter_mut().for_each(|sync| change(&mut sync.last.0));
    runtime.timers.iter_mut().for_each(|(_, timer)| change(&mut timer.index));
}

fn each_message<'a>(actions: impl IntoIterator<Item = &'a mut Action>, place: impl Fn(MessageIndex) -> MessageIndex) {
    for action in actions {
        if let Action::Deliver(index) = action {
            *index = place(*index);
        }
    }
}

fn hash_runtime(runtime: &NodeRuntime, hasher: &mut Hasher) {
    let NodeRuntime {
        status,
        clock,
        fsync: _,
        pending,
        syncs,
        is_disk_stalled,
        timers,
        pauses,
        inbox,
        uncovered,
        last_record,
    } = runtime;
    hash_into(&(status, clock, is_disk_stalled, pauses, uncovered, last_record), hasher);
    hash_effects(pending.iter(), pending.len(), hasher);
    hasher.number(syncs.len() as u64);
    for sync in syncs {
        sync.due.hash_into(Instant::START, true, hasher);
        hash_into(&(&sync.covered, &sync.last), hasher);
        hash_effects(sync.rest.iter(), sync.rest.len(), hasher);
    }
    hasher.number(timers.len() as u64);
    for timer in timers.values() {
        timer.due.hash_into(Instant::START, true, hasher);
        hash_into(&(&timer.name, timer.local_due.as_micros()), hasher);
        timer.payload.hash_into(hasher);
    }
    hasher.number(inbox.len() as u64);
    for (due, action) in inbox {
        due.hash_into(Instant::START, true, hasher);
        hash_action(*action, hasher);
    }
}

fn hash_flight(flight: &Flight, hasher: &mut Hasher) {
    let Flight { name, payload, connected, loss, copies, arrived } = flight;
    hash_into(&(name, connected, loss.map(|loss| loss as u8), copies, arrived), hasher);
    payload.hash_into(hasher);
}

fn hash_action(action: Action, hasher: &mut Hasher) {
    match action {
        Action::Perform(node) => hash_into(&(0, node), hasher),
        Action::Start(node) => hash_into(&(1, node), hasher),
        Action::Sync(node) => hash_into(&(2, node), hasher),
        Action::Deliver(index) => hash_into(&(3, index), hasher),
        Action::Disconnect { node, peer } => hash_into(&(4, node, peer), hasher),
        Action::Fire { node, kind, subject } => hash_into(&(5, node, kind, subject), hasher),
        Action::Break { one, other } => hash_into(&(6, one, other), hasher),
    }
}
