//! Collapse compression for message-passing models, after SPIN's collapse mode and LTSmin's transition caches. Node
//! states, messages and histories are few, so each is interned and a global state is a short vector of IDs. Transitions
//! are cached, so a handler runs once per pair of node state and message.
//!
//! The network is a multiset of envelopes: it reorders freely, but never drops or duplicates. A handler and its sends
//! are one atomic step. A delivery with no effect is not a transition, and the message stays in flight.

use super::intern::{Interner, Memo, UNKNOWN};
use faultline_sim::clock::{LocalTime, WallTime};
use faultline_sim::fingerprint::{Hasher, encoded, hash_into, mix};
use faultline_sim::node::Node;
use faultline_sim::payload::Payload;
use faultline_sim::role::{Effect, Now};
use faultline_sim::trace::NodeId;
use serde::Serialize;
use smallvec::SmallVec;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

/// A history variable that observes messages, such as the client history. It is part of the state.
pub trait Observer: Clone + Serialize + Send + Sync {
    /// A payload's flags for the observer and properties. With [`OBSERVED`], the observer sees its send and delivery.
    fn marks(&self, payload: &dyn Payload) -> u8;
    fn delivered(&mut self, from: NodeId, to: NodeId, payload: &dyn Payload);
    fn sent(&mut self, from: NodeId, to: NodeId, payload: &dyn Payload);
    /// The observer's invariant; evaluated once per distinct observer state.
    fn is_well(&self) -> bool;
}

/// Marks the payloads that the observer sees.
pub const OBSERVED: u8 = 1;

/// Most rows fit inline, which keeps the frontier contiguous in memory.
type Ids = SmallVec<[u32; 20]>;

/// A global state as IDs: each node's state, the observer, then the multiset of in-flight envelopes, sorted by rank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The sum of the components' hashes, so a delivery updates it incrementally.
    fingerprint: u64,
    numbers: Ids,
}

impl Row {
    /// The state's fingerprint, independent of the order in which IDs were assigned.
    pub fn fingerprint(&self) -> u64 {
        self.fingerprint
    }

    /// Heap bytes owned by the row.
    pub fn bytes(&self) -> usize {
        if self.numbers.spilled() { self.numbers.capacity() * size_of::<u32>() } else { 0 }
    }
}

/// An in-flight message.
pub struct Envelope {
    pub from: NodeId,
    pub to: NodeId,
    pub payload: Arc<dyn Payload>,
    /// See [`Observer::marks`].
    pub marks: u8,
    /// The sort key. Derived from the contents, because IDs depend on thread timing.
    rank: u64,
    /// Its index among the envelopes to the same receiver.
    position: u32,
    /// Its term in a row's fingerprint.
    hash_term: u64,
}

/// A deliverable envelope and its transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    envelope: u32,
    transition: u32,
}

/// A node state and its transition cache, keyed by envelope.
struct State {
    node: Arc<dyn Node>,
    successors: Memo,
    /// Its term in a row's fingerprint.
    hash_term: u64,
}

/// An observer state, its invariant, and its successor cache, keyed by observation.
struct Observed<O> {
    observer: O,
    is_well: bool,
    successors: Memo,
    /// Its term in a row's fingerprint.
    hash_term: u64,
}

/// The effect of a delivery.
struct Transition {
    /// The receiver, and its state after it.
    to: usize,
    node: u32,
    sends: Box<[u32]>,
    /// The change to a row's fingerprint, excluding the observer.
    hash_term: u64,
    /// The observer's input, or [`NONE`].
    observation: u32,
}

/// The observed delivery and sends of one transition.
struct Observation {
    delivered: Option<u32>,
    sent: Box<[u32]>,
}

/// The ID for no transition or no observation.
const NONE: u32 = u32::MAX;

/// The interning tables and transition caches of a set of nodes.
pub struct Nodes<O> {
    initial: Row,
    count: usize,
    nodes: Interner<State>,
    envelopes: Interner<Envelope>,
    observers: Interner<Observed<O>>,
    transitions: Interner<Transition>,
    observations: Interner<Observation>,
    /// The number of distinct envelopes to each node.
    addressed: Vec<AtomicU32>,
}

impl<O: Observer> Nodes<O> {
    /// Starts the nodes in order; their first messages are in flight in the initial state.
    ///
    /// # Panics
    /// If a node writes to disk or sets a timer: only sends are supported.
    pub fn new(nodes: Vec<Arc<dyn Node>>, observer: O) -> Nodes<O> {
        let mut this = Nodes {
            initial: Row { fingerprint: 0, numbers: Ids::new() },
            count: nodes.len(),
            nodes: Interner::default(),
            envelopes: Interner::default(),
            observers: Interner::default(),
            transitions: Interner::default(),
            observations: Interner::default(),
            addressed: nodes.iter().map(|_| AtomicU32::new(0)).collect(),
        };

        let mut row = Ids::new();
        let mut sends = Vec::new();
        let mut observer = observer;
        for (index, node) in nodes.into_iter().enumerate() {
            let me = NodeId(index as u8);
            let mut effects = Vec::new();
            let node = changed(&node, |node| node.start(now(me), &mut effects));
            row.push(this.intern_node(me, node));
            for envelope in this.sent(me, effects, &observer) {
                this.observe_send(envelope, &mut observer);
                sends.push(envelope);
            }
        }
        row.push(this.intern_observer(observer));

        let nodes = row[..this.count].iter().map(|node| this.nodes.get(*node).hash_term);
        let envelopes = sends.iter().map(|envelope| this.envelopes.get(*envelope).hash_term);
        let observer = this.observers.get(row[this.count]).hash_term;
        let fingerprint = nodes.chain(envelopes).fold(observer, u64::wrapping_add);
        this.initial = this.with_envelopes(fingerprint, row, &[], &sends);
        this
    }

    /// The initial state.
    pub fn initial(&self) -> Row {
        self.initial.clone()
    }

    /// Appends the deliveries that have an effect, once per distinct envelope, in rank order.
    ///
    /// Equal envelopes have the same successor, so one of them is enough. Caching is sound because a handler reads only
    /// its node and the envelope, which are interned by their full encodings: the clocks and the seed are constant.
    pub fn deliveries(&self, row: &Row, deliveries: &mut Vec<Delivery>) {
        let mut last = NONE;
        let first = deliveries.len();
        // Load all cache entries before using any, so that the cache misses overlap.
        for envelope in row.numbers[self.count + 1..].iter().copied() {
            if std::mem::replace(&mut last, envelope) != envelope {
                let Envelope { to, position, .. } = self.envelopes.get(envelope);
                let transition = self.nodes.get(row.numbers[to.index()]).successors.known(*position);
                deliveries.push(Delivery { envelope, transition });
            }
        }

        // Compute the missing transitions, and compact away those that have no effect.
        let mut kept = first;
        for position in first..deliveries.len() {
            let Delivery { envelope, mut transition } = deliveries[position];
            if transition == UNKNOWN {
                let Envelope { to, position, .. } = self.envelopes.get(envelope);
                let node = row.numbers[to.index()];
                transition = self.nodes.get(node).successors.get(*position, || self.find(node, envelope));
            }
            deliveries[kept] = Delivery { envelope, transition };
            kept += usize::from(transition != NONE);
        }
        deliveries.truncate(kept);
    }

    /// The fingerprint of the state after a delivery.
    pub fn fingerprint_after(&self, row: &Row, delivery: &Delivery) -> u64 {
        let transition = self.transitions.get(delivery.transition);
        let fingerprint = row.fingerprint.wrapping_add(transition.hash_term);
        if transition.observation == NONE {
            return fingerprint;
        }

        let observer = row.numbers[self.count];
        let after = self.observers.get(self.observer_after(observer, transition.observation));
        let before = self.observers.get(observer);
        fingerprint.wrapping_add(after.hash_term.wrapping_sub(before.hash_term))
    }

    /// The state after a delivery; none if the envelope is not in flight.
    pub fn deliver(&self, row: &Row, delivery: &Delivery) -> Option<Row> {
        let Transition { to, node, sends, observation, .. } = self.transitions.get(delivery.transition);
        let mut next = Ids::with_capacity(row.numbers.len() - 1 + sends.len());
        next.extend_from_slice(&row.numbers[..=self.count]);
        next[*to] = *node;
        if *observation != NONE {
            next[self.count] = self.observer_after(row.numbers[self.count], *observation);
        }

        let in_flight = &row.numbers[self.count + 1..];
        let position = in_flight.iter().position(|other| *other == delivery.envelope)?;
        next.extend_from_slice(&in_flight[..position]);
        let fingerprint = self.fingerprint_after(row, delivery);
        Some(self.with_envelopes(fingerprint, next, &in_flight[position + 1..], sends))
    }

    /// Whether the observer's invariant holds.
    pub fn is_well(&self, row: &Row) -> bool {
        self.observers.get(row.numbers[self.count]).is_well
    }

    /// Whether an envelope with any of these marks is in flight.
    pub fn is_in_progress(&self, row: &Row, marks: u8) -> bool {
        row.numbers[self.count + 1..].iter().any(|envelope| self.envelopes.get(*envelope).marks & marks != 0)
    }

    pub fn envelope(&self, delivery: &Delivery) -> &Envelope {
        self.envelopes.get(delivery.envelope)
    }

    /// How many node states, envelopes and observers there are so far.
    pub fn counts(&self) -> [usize; 3] {
        [self.nodes.len(), self.envelopes.len(), self.observers.len()]
    }

    /// Runs the handler for an envelope in a node state, and interns the transition.
    fn find(&self, node: u32, number: u32) -> u32 {
        let Envelope { from, to, payload, marks, .. } = self.envelopes.get(number);
        let mut effects = Vec::new();
        let after = changed(&self.nodes.get(node).node, |node| node.receive(now(*to), *from, &**payload, &mut effects));
        let after = self.intern_node(*to, after);

        // Leaving an ignored message in flight hides no node state, because it blocks no other message. The observer
        // does not see such a delivery, so its invariant must not depend on one.
        if after == node && effects.is_empty() {
            return NONE;
        }

        let any = self.observers.get(0);
        let sends = self.sent(*to, effects, &any.observer);

        let removed = self.nodes.get(node).hash_term.wrapping_add(self.envelopes.get(number).hash_term);
        let sent_terms = sends.iter().map(|send| self.envelopes.get(*send).hash_term);
        let added = sent_terms.fold(self.nodes.get(after).hash_term, u64::wrapping_add);
        let hash_term = added.wrapping_sub(removed);

        let delivered = Some(number).filter(|_| marks & OBSERVED != 0);
        let observation = self.observation(delivered, &sends);
        let identity = (u64::from(node) << 32 | u64::from(number)).to_le_bytes();
        self.transitions.intern(&identity, || Transition { to: to.index(), node: after, sends, hash_term, observation })
    }

    /// Interns the observed part of a delivery and its sends.
    fn observation(&self, delivered: Option<u32>, sends: &[u32]) -> u32 {
        let is_observed = |envelope: &&u32| self.envelopes.get(**envelope).marks & OBSERVED != 0;
        let sent: Box<[u32]> = sends.iter().filter(is_observed).copied().collect();
        if delivered.is_none() && sent.is_empty() {
            return NONE;
        }
        let identity = encoded(|hasher| hash_into(&(delivered, &sent), hasher));
        self.observations.intern(&identity, || Observation { delivered, sent })
    }

    /// The observer state after an observation.
    ///
    /// The observer sees nothing else of a transition, so the result can be cached by observation.
    fn observer_after(&self, observer: u32, observation: u32) -> u32 {
        let Observed { observer, successors, .. } = self.observers.get(observer);
        successors.get(observation, || {
            let mut observer = observer.clone();
            let Observation { delivered, sent } = self.observations.get(observation);
            if let Some(envelope) = delivered {
                let Envelope { from, to, payload, .. } = self.envelopes.get(*envelope);
                observer.delivered(*from, *to, &**payload);
            }
            sent.iter().for_each(|envelope| self.observe_send(*envelope, &mut observer));
            self.intern_observer(observer)
        })
    }

    fn observe_send(&self, envelope: u32, observer: &mut O) {
        let Envelope { from, to, payload, marks, .. } = self.envelopes.get(envelope);
        if marks & OBSERVED != 0 {
            observer.sent(*from, *to, &**payload);
        }
    }

    fn intern_node(&self, me: NodeId, node: Arc<dyn Node>) -> u32 {
        let identity = encoded(|hasher| node.hash_into(hasher.number(u64::from(me.0))));
        self.nodes.intern(&identity, || State { node, successors: Memo::default(), hash_term: hash_term(0, &identity) })
    }

    fn intern_observer(&self, observer: O) -> u32 {
        let identity = encoded(|hasher| hash_into(&observer, hasher));
        self.observers.intern(&identity, || Observed {
            is_well: observer.is_well(),
            observer,
            successors: Memo::default(),
            hash_term: hash_term(1, &identity),
        })
    }

    /// The numbers of the envelopes that a handler sends.
    fn sent(&self, from: NodeId, effects: Vec<Effect>, observer: &O) -> Box<[u32]> {
        let number = |effect: Effect| {
            let Effect::Send { to, payload, .. } = effect else { panic!("only sends are supported: {effect:?}") };
            let identity = encoded(|hasher| {
                hasher.number(u64::from(from.0) << 8 | u64::from(to.0)).text(payload.kind());
                payload.hash_into(hasher);
            });

            let marks = observer.marks(&*payload);
            let rank = u64::from(from.0) << 56 | u64::from(to.0) << 48 | hashed(&identity) >> 16;
            // The interner's lock serialises this, so indices are dense.
            let position = || self.addressed[to.index()].fetch_add(1, Ordering::Relaxed);
            let hash_term = hash_term(2, &identity);

            self.envelopes.intern(&identity, || Envelope {
                from,
                to,
                payload,
                marks,
                rank,
                position: position(),
                hash_term,
            })
        };
        effects.into_iter().map(number).collect()
    }

    /// Appends the sorted envelopes `rest` to a row, then inserts `sends` in order.
    fn with_envelopes(&self, fingerprint: u64, mut row: Ids, rest: &[u32], sends: &[u32]) -> Row {
        row.extend_from_slice(rest);
        let in_flight = self.count + 1;
        // IDs break the rare tie in rank.
        let rank = |envelope: u32| (self.envelopes.get(envelope).rank, envelope);
        for send in sends {
            let position = row[in_flight..].partition_point(|other| rank(*other) <= rank(*send));
            row.insert(in_flight + position, *send);
        }
        Row { fingerprint, numbers: row }
    }
}

/// A component's term in a row's fingerprint. A sum of well-mixed hashes is a multiset hash.
fn hash_term(kind: u64, identity: &[u8]) -> u64 {
    mix(hashed(identity) ^ mix(kind))
}

fn hashed(identity: &[u8]) -> u64 {
    Hasher::keyed(1).bytes(identity).finish()
}

/// The model is untimed, so clocks are constant.
fn now(me: NodeId) -> Now {
    Now { me, monotonic: LocalTime::default(), wall: WallTime::default(), seed: 0 }
}

/// A modified clone of the node.
fn changed(node: &Arc<dyn Node>, change: impl FnOnce(&mut dyn Node)) -> Arc<dyn Node> {
    let mut copy = node.cloned();
    if let Some(node) = Arc::get_mut(&mut copy) {
        change(node);
    }
    copy
}
