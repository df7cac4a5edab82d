//! Turns a world into a row of component IDs.
//!
//! A component is looked up by its identity followed by its bookkeeping: ordinals, due times and absolute clock readings.

use super::term::{Identity, NodeState, Term};
use super::{Kind, MessagePart, NetworkPart, NodePart, Number, Part, Scope, each_local};
use crate::fingerprint::{Hasher, append_encoding, hash_into, mix};
use crate::network::Channel;
use crate::node::Node;
use crate::renaming::Renaming;
use crate::trace::{LocalIndex, MessageIndex, NodeId, Trace};
use crate::world::{Action, Due, Flight, NodeRuntime, World};
use smallvec::SmallVec;
use std::sync::Arc;

impl Identity {
    /// Returns the component's ID. `make` is given its term, and is called only if it is new.
    fn intern(
        mut self,
        bookkeeping: impl FnOnce(&mut Hasher),
        number: &mut Number,
        mut make: impl FnMut(Term) -> Part,
    ) -> u32 {
        let length = self.bytes.len();
        append_encoding(&mut self.bytes, |hasher| {
            hash_into(&(&self.relatives, self.omitted), hasher);
            bookkeeping(hasher);
        });
        number(&self.bytes, &mut || make(Term::new(&self.bytes[..length], &self.relatives)))
    }
}

impl NodePart {
    /// Whether a node is unchanged since it was restored from this component, apart from its events and channels.
    /// Pointer equality covers everything except pauses, disk stalls, the inbox and pending effects.
    ///
    /// The component keeps a reference to the process, so every handler copies it before writing. Clock faults bypass
    /// the process and would go unnoticed, but the model checker injects none.
    fn is_unchanged(&self, process: &Arc<dyn Node>, runtime: &NodeRuntime) -> bool {
        let is_idle =
            |runtime: &NodeRuntime| runtime.pending.is_empty() && runtime.inbox.is_empty() && runtime.pauses.is_empty();
        let has_same_faults =
            (self.runtime.status, self.runtime.is_disk_stalled) == (runtime.status, runtime.is_disk_stalled);
        Arc::ptr_eq(&self.node, process) && has_same_faults && is_idle(&self.runtime) && is_idle(runtime)
    }
}

impl World {
    /// Like [`World::take_apart`], for a world that was restored in this scope.
    pub fn take_apart_in<'a>(
        &self,
        scope: Scope,
        trace: &Trace,
        before: &dyn Fn(usize) -> Option<(u32, &'a Part)>,
        number: &mut Number,
        row: &mut Vec<u32>,
    ) {
        let now = self.now.as_micros();
        row.extend([now as u32, (now >> 32) as u32]);
        for node in scope.nodes(self.nodes.len()) {
            row.push(self.node_id(node, trace, before(node.index()), number));
        }
        row.push(self.network_id(before(self.nodes.len()), number));
        row.extend(self.flights.iter().map(|(index, flight)| self.message_id(*index, flight, number)));
    }

    fn events(&self, is_wanted: impl Fn(&Due, &Action) -> bool) -> SmallVec<[(Due, Action); 1]> {
        let wanted = self.event_queue.iter().filter(|(due, action)| is_wanted(due, action));
        wanted.map(|(due, action)| (*due, *action)).collect()
    }

    fn network_id(&self, before: Option<(u32, &Part)>, number: &mut Number) -> u32 {
        let events = self.events(|_, action| matches!(action, Action::Break { .. }));
        if let Some((id, Part { kind: Kind::Network(part), .. })) = before
            && (part.network.faults(), &part.events[..]) == (self.network.faults(), &events[..])
        {
            return id;
        }

        let identity = Identity::of(|hasher| self.network.hash_into(hasher.bytes(&[2])));
        let make = |term| {
            let mut network = self.network.clone();
            network.channels.clear();
            Part::new(term, Kind::Network(Arc::new(NetworkPart { network, events: events[..].into() })))
        };
        identity.intern(|hasher| hash_into(&(self.network.faults(), &events[..]), hasher), number, make)
    }

    fn message_id(&self, index: MessageIndex, flight: &Flight, number: &mut Number) -> u32 {
        let deliveries = self.event_queue.iter().filter(|(_, action)| **action == Action::Deliver(index));
        let deliveries: SmallVec<[Due; 1]> = deliveries.map(|(due, _)| *due).collect();
        let Flight { name, connected, loss, copies, arrived, .. } = flight;
        let bookkeeping = (name, connected, loss, copies, arrived, &deliveries[..]);
        let make = |term| {
            let message = MessagePart { flight: flight.clone(), deliveries: deliveries.clone() };
            Part::new(term, Kind::Message(Arc::new(message)))
        };
        Identity::of_message(flight).intern(|hasher| hash_into(&bookkeeping, hasher), number, make)
    }

    fn node_id(&self, node: NodeId, trace: &Trace, before: Option<(u32, &Part)>, number: &mut Number) -> u32 {
        let process = &self.nodes[node.index()];
        let runtime = &*self.runtimes[node.index()];
        let events = self
            .events(|due, action| due.node() == node && !matches!(action, Action::Deliver(_) | Action::Break { .. }));
        let outgoing = self.network.channels.iter().filter(|((from, _), _)| *from == node);
        let channels: Vec<_> =
            outgoing.map(|((_, to), channel)| (*to, Channel { queue: Default::default(), ..*channel })).collect();

        if let Some((id, part)) = before.map(|(id, part)| (id, part.node()))
            && part.is_unchanged(process, runtime)
            && (&part.events[..], &part.channels[..]) == (&events[..], &channels[..])
        {
            return id;
        }

        // `restore` numbers messages by their position in the row.
        let renumbered = |&(due, action): &(Due, Action)| match action {
            Action::Deliver(index) => (due, Action::Deliver(self.flights.range(..index).count() as MessageIndex)),
            _ => (due, action),
        };
        let inbox = runtime.inbox.iter().map(renumbered).collect::<Vec<_>>();

        let counts = self.counts.of(node);
        let bookkeeping = |hasher: &mut Hasher| {
            hasher.number(counts.iter().fold(0, |hash, (key, count)| mix(hash ^ key ^ u64::from(*count))));
            hash_into(&(&inbox, &events[..], &channels), hasher);
            hash_runtime_bookkeeping(runtime, trace, hasher);
        };

        let make = |term| {
            let mut runtime = runtime.clone();
            let mut locals = SmallVec::new();
            runtime.inbox.clone_from(&inbox);
            each_local(&mut runtime, |index| {
                locals.push(trace.local(*index).clone());
                *index = locals.len() as LocalIndex - 1;
            });

            let mut awaited = Vec::new();
            process.awaited_calls(&mut awaited);
            let part = NodePart {
                id: node,
                node: process.clone(),
                runtime,
                counts: counts[..].into(),
                locals,
                events: events.clone(),
                channels: channels[..].into(),
                awaited: awaited.into(),
            };
            Part::new(term, Kind::Node(Arc::new(part)))
        };

        let state = NodeState { id: node, process: &**process, runtime, events: &events, channels: &channels };
        Identity::of_node(state, &Renaming::default()).intern(bookkeeping, number, make)
    }
}

/// Encodes what neither a node's identity nor its queued events tell of its runtime state.
fn hash_runtime_bookkeeping(runtime: &NodeRuntime, trace: &Trace, hasher: &mut Hasher) {
    let NodeRuntime { clock, syncs, pauses, uncovered, last_record, .. } = runtime;
    hash_into(&(clock, pauses, uncovered, last_record.map(|(_, name)| name)), hasher);
    for sync in syncs.iter() {
        hash_into(&(sync.due, &sync.covered, sync.last.1), hasher);
    }
    for (record, _) in last_record.iter().chain(syncs.iter().map(|sync| &sync.last)) {
        trace.local(*record).payload.hash_into(hasher);
    }
}
