//! The global state and its transition relation. A world lists the enabled actions and applies any of them; the driver
//! chooses their order, advances time and injects faults.

use super::choice::PendingPicks;
use super::clock::{Clock, LocalTime};
use super::counts::Counts;
use super::enabled::{StateView, starting};
use super::fingerprint::Hasher;
use super::hashed::Hashed;
use super::name::{Anchor, CounterKey, LocalName, MessageName, Purpose};
use super::network::{NODES_MAX, Network};
use super::node::Node;
use super::payload::{Payload, Subject};
use super::random::Distribution;
use super::recorder::{Recorder, Status};
use super::role::Effect;
use super::rules::Closure;
use super::rules::Delivery;
use super::time::Instant;
use super::topology::Topology;
use super::trace::{FaultIndex, LocalIndex, Loss, MessageIndex, NodeId};
use super::transition::MessageFaults;
use crate::sorted::GrowingMap;
use serde::Serialize;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// A state transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Action {
    /// The node applies its next pending effect.
    Perform(NodeId),
    Start(NodeId),
    /// The node's oldest fsync completes.
    Sync(NodeId),
    Deliver(MessageIndex),
    Disconnect {
        node: NodeId,
        peer: NodeId,
        cause: Closure,
    },
    Fire {
        node: NodeId,
        kind: &'static str,
        subject: Subject,
    },
    /// A connection blocked by a partition times out.
    Break {
        one: NodeId,
        other: NodeId,
    },
}

/// An event-queue key. Ties in time are broken by class and name, never by insertion order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(super) struct Due {
    pub at: Instant,
    class: u8,
    /// The original due time, if a pause postponed the action.
    first: Instant,
    node: NodeId,
    kind: &'static str,
    subject: Subject,
    peer: NodeId,
    ordinal: u32,
}

/// An in-flight message.
#[derive(Clone)]
pub(super) struct Flight {
    pub name: MessageName,
    pub payload: Arc<dyn Payload>,
    pub connected: bool,
    /// Why it will not arrive, if that is known already.
    pub loss: Option<Loss>,
    /// The number of copies in flight. `arrived` of them are in a paused node's inbox.
    pub copies: u8,
    pub arrived: u8,
    /// When it would arrive if it did not have to wait on its connection.
    pub earliest: Instant,
    pub lateness: Lateness,
}

/// How a delay affects a message on a connection.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lateness {
    /// It is not delayed, or it holds up later messages and is lost with them.
    None,
    /// It holds up later messages, but [can outlive](crate::rules::Transport::survives_close) its connection.
    InOrder,
    /// It is [pooled](crate::rules::Transport::detaches_when_delayed). It keeps its place until it would arrive, and is then detached until this instant.
    Until(Instant),
    /// Nothing waits for it, and only a crash of its receiver loses it.
    Detached,
}

/// An fsync in progress.
#[derive(Clone)]
pub(super) struct Sync {
    pub due: Due,
    /// The unsynced records that it makes durable beyond those of the fsyncs before it.
    pub covered: Vec<LocalName>,
    /// The last record written before it.
    pub last: (LocalIndex, LocalName),
    /// The effects that wait for it.
    pub rest: Vec<Effect>,
}

/// A timer that is set.
#[derive(Clone)]
pub(super) struct Timer {
    pub index: LocalIndex,
    pub name: LocalName,
    pub payload: Arc<dyn Payload>,
    pub local_due: LocalTime,
    pub due: Due,
}

/// A node's runtime state: everything that the simulator owns rather than the protocol.
#[derive(Clone)]
pub(super) struct NodeRuntime {
    pub status: Status,
    pub clock: Clock,
    pub fsync: Distribution,
    /// Effects that are queued but not yet applied.
    pub pending: VecDeque<Effect>,
    pub syncs: VecDeque<Sync>,
    /// During a stall, `syncs` are not in the event queue.
    pub is_disk_stalled: bool,
    pub timers: GrowingMap<(&'static str, Subject), Timer>,
    /// The active pauses. The node resumes when the last one ends.
    pub pauses: Vec<FaultIndex>,
    /// Actions that became due while the node was paused.
    pub inbox: Vec<(Due, Action)>,
    /// Records written and not yet covered by an fsync; the last record written.
    pub uncovered: Vec<LocalName>,
    pub last_record: Option<(LocalIndex, LocalName)>,
}

/// The global state of a simulation: nodes, disks, clocks, the network and the event queue. Clones share nodes until
/// they change.
#[derive(Clone)]
pub struct World {
    pub(super) now: Instant,
    pub(super) seed: u64,
    pub(super) nodes: Vec<Arc<dyn Node>>,
    /// Each cached hash also covers the node.
    pub(super) runtimes: Vec<Hashed<NodeRuntime>>,
    pub(super) network: Network,
    pub(super) flights: BTreeMap<MessageIndex, Flight>,
    /// The event queue.
    pub(super) event_queue: BTreeMap<Due, Action>,
    pub(super) picks: PendingPicks,
    // Bookkeeping, excluded from state identity.
    pub(super) counts: Counts,
    pub(super) next_message: MessageIndex,
    pub(super) next_local: LocalIndex,
}

pub(super) const CLASS_START: u8 = 0;
pub(super) const CLASS_SYNC: u8 = 1;
pub(super) const CLASS_BREAK: u8 = 2;
pub(super) const CLASS_DELIVER: u8 = 3;
pub(super) const CLASS_FIRE: u8 = 4;

impl Due {
    pub fn plain(at: Instant, class: u8, node: NodeId, peer: NodeId, ordinal: u32) -> Due {
        Due { at, class, first: at, node, kind: "", subject: Subject::NONE, peer, ordinal }
    }

    pub fn message(at: Instant, name: &MessageName, copy: u32) -> Due {
        Due {
            at,
            class: CLASS_DELIVER,
            first: at,
            node: name.to,
            kind: name.kind,
            subject: name.subject,
            peer: name.from,
            ordinal: name.ordinal << 1 | copy,
        }
    }

    /// Sorts with the messages, so that a paused node sees the disconnect before messages of the next connection.
    pub fn disconnect(at: Instant, node: NodeId, peer: NodeId) -> Due {
        Due::plain(at, CLASS_DELIVER, node, peer, 0)
    }

    pub fn timer(at: Instant, name: &LocalName) -> Due {
        Due::local(at, CLASS_FIRE, name)
    }

    pub fn sync(at: Instant, last: &LocalName) -> Due {
        Due::local(at, CLASS_SYNC, last)
    }

    fn local(at: Instant, class: u8, name: &LocalName) -> Due {
        Due {
            at,
            class,
            first: at,
            node: name.node,
            kind: name.kind,
            subject: name.subject,
            peer: name.node,
            ordinal: name.ordinal,
        }
    }

    pub fn node(&self) -> NodeId {
        self.node
    }

    /// Whether this is the second copy of a duplicated message, whose name has already occurred.
    pub(crate) fn is_second_copy(&self) -> bool {
        self.class == CLASS_DELIVER && self.ordinal & 1 == 1
    }

    /// Hashes the key relative to `now`. The ordinal matters only if random values depend on it.
    pub fn hash_into(&self, now: Instant, ordinals: bool, hasher: &mut Hasher) {
        let relative = |at: Instant| at.as_micros().wrapping_sub(now.as_micros());
        let ends = u64::from(self.class) << 16 | u64::from(self.node.0) << 8 | u64::from(self.peer.0);
        hasher.number(relative(self.at)).number(relative(self.first)).text(self.kind);
        hasher.number(ends << 32 | u64::from(self.subject.0));
        if ordinals {
            hasher.number(u64::from(self.ordinal));
        }
    }

    pub fn postponed(self, at: Instant) -> Due {
        Due { at, ..self }
    }
}

impl World {
    /// The initial state, in which every node is about to start.
    ///
    /// # Panics
    /// If the topology has more than [`NODES_MAX`] nodes.
    pub fn new(topology: &Topology, seed: u64) -> World {
        assert!(topology.nodes.len() <= NODES_MAX, "a run has at most {NODES_MAX} nodes");

        let mut event_queue = BTreeMap::new();
        for index in 0..topology.nodes.len() {
            let node = NodeId(index as u8);
            event_queue.insert(Due::plain(Instant::START, CLASS_START, node, node, 0), Action::Start(node));
        }

        World {
            now: Instant::START,
            seed,
            nodes: topology.nodes.iter().map(|spec| spec.node.clone()).collect(),
            runtimes: topology
                .nodes
                .iter()
                .map(|spec| NodeRuntime {
                    status: Status::Running,
                    clock: Clock::default(),
                    fsync: spec.fsync,
                    pending: VecDeque::new(),
                    syncs: VecDeque::new(),
                    is_disk_stalled: false,
                    timers: GrowingMap::new(),
                    pauses: Vec::new(),
                    inbox: Vec::new(),
                    uncovered: Vec::new(),
                    last_record: None,
                })
                .map(Hashed::new)
                .collect(),
            network: Network::new(topology),
            flights: BTreeMap::new(),
            event_queue,
            picks: PendingPicks::default(),
            counts: Counts::default(),
            next_message: 0,
            next_local: 0,
        }
    }

    /// The current virtual time.
    pub fn now(&self) -> Instant {
        self.now
    }

    pub fn nodes(&self) -> &[Arc<dyn Node>] {
        &self.nodes
    }

    pub fn status(&self, node: NodeId) -> Status {
        self.runtimes[node.index()].status
    }

    pub fn clock(&self, node: NodeId) -> &Clock {
        &self.runtimes[node.index()].clock
    }

    /// What the node's monotonic clock reads now.
    pub fn monotonic(&self, node: NodeId) -> LocalTime {
        self.clock(node).monotonic(self.now)
    }

    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The messages that have been sent and have neither arrived nor been lost.
    pub fn in_flight(&self) -> impl Iterator<Item = &MessageName> {
        self.flights.values().map(|flight| &flight.name)
    }

    /// The enabled actions, in the order in which a timed run would execute them.
    pub fn enabled(&self) -> Vec<Action> {
        let performs = (0..self.runtimes.len() as u8).map(NodeId).filter(|node| self.can_perform(*node));
        performs.map(Action::Perform).chain(self.enabled_due().map(|(_, action)| action)).collect()
    }

    /// The enabled actions in the event queue.
    pub(super) fn enabled_due(&self) -> impl Iterator<Item = (Due, Action)> {
        let starting = starting(self.event_queue.values());
        let others = self.event_queue.iter().map(|(due, action)| (*due, *action));
        others.filter(move |(due, action)| self.is_enabled(due, *action, starting))
    }

    /// Executes an action. Returns false, and does nothing, if it is not enabled.
    pub fn apply(&mut self, action: Action, recorder: &mut dyn Recorder) -> bool {
        if let Action::Perform(node) = action {
            let can_perform = self.can_perform(node);
            if can_perform {
                self.perform(node, &MessageFaults::default(), recorder);
            }
            return can_perform;
        }

        let starting = starting(self.event_queue.values());
        let possible = |(due, other): &(&Due, &Action)| **other == action && self.is_enabled(due, action, starting);
        let found = self.event_queue.iter().find(possible).map(|(due, _)| *due);
        if let Some(due) = found {
            self.event_queue.remove(&due);
            self.dispatch(due, action, recorder);
        }
        found.is_some()
    }

    /// The next action by time, if there is one.
    pub(super) fn next_due(&self) -> Option<(Due, Action)> {
        self.event_queue.first_key_value().map(|(due, action)| (*due, *action))
    }

    /// Removes an action from the event queue.
    pub(super) fn take(&mut self, due: &Due) {
        self.event_queue.remove(due);
    }

    /// The first running node with pending effects.
    pub(super) fn next_to_perform(&self) -> Option<NodeId> {
        (0..self.runtimes.len() as u8).map(NodeId).find(|node| self.can_perform(*node))
    }

    /// The anchors that an action passes: one, or several for an fsync that covers several records. Empty if the node
    /// does not reach them now.
    pub(super) fn anchors(&self, action: Action) -> Vec<Anchor> {
        match action {
            Action::Sync(node) if self.status(node) == Status::Running => {
                let covered = self.runtimes[node.index()].syncs.front().map_or(&[][..], |sync| &sync.covered);
                covered.iter().map(|name| Anchor::Durable(*name)).collect()
            }
            _ => self.anchor(action).into_iter().collect(),
        }
    }

    /// The action's first anchor.
    pub(super) fn anchor(&self, action: Action) -> Option<Anchor> {
        match action {
            Action::Deliver(index) => self.flights.get(&index).and_then(|flight| {
                let arrives = self.delivery(index) == Some(Delivery::Arrives) && !self.is_due_early(index);
                (arrives && self.status(flight.name.to) == Status::Running).then_some(Anchor::Receives(flight.name))
            }),
            Action::Fire { node, kind, subject } => {
                let timer = self.runtimes[node.index()].timers.get(&(kind, subject));
                timer.filter(|_| self.status(node) == Status::Running).map(|timer| Anchor::Fires(timer.name))
            }
            Action::Sync(node) if self.status(node) == Status::Running => {
                let sync = self.runtimes[node.index()].syncs.front()?;
                sync.covered.first().map(|name| Anchor::Durable(*name))
            }
            Action::Perform(node) => match self.runtimes[node.index()].pending.front() {
                Some(Effect::Send { to, payload, .. }) => Some(Anchor::Sends(self.message_name(node, *to, &**payload))),
                Some(Effect::Write { record }) => {
                    Some(Anchor::Writes(self.local_name(Purpose::Record, node, &**record)))
                }
                _ => None,
            },
            _ => None,
        }
    }

    /// The name that the next message of this kind will have.
    pub(super) fn message_name(&self, from: NodeId, to: NodeId, payload: &dyn Payload) -> MessageName {
        let ordinal = self.counts.next(&CounterKey::message(from, to, payload));
        MessageName { to, kind: payload.kind(), subject: payload.subject(), from, ordinal }
    }

    pub(super) fn local_name(&self, purpose: Purpose, node: NodeId, payload: &dyn Payload) -> LocalName {
        let ordinal = self.counts.next(&CounterKey::local(purpose, node, payload));
        LocalName { node, kind: payload.kind(), subject: payload.subject(), ordinal }
    }
}

impl World {
    /// Switches to compact counters, for a run that has not started and is never cloned.
    pub(super) fn count_in_pages(&mut self) {
        self.counts = Counts::paged();
    }

    /// Lets later clones share the name counters.
    pub(super) fn freeze(&mut self) {
        self.counts.freeze();
    }

    /// Removes the deliveries of messages that are no longer in flight from the event queue and from paused nodes'
    /// inboxes.
    pub(super) fn forget_lost_messages(&mut self) {
        let is_lost = |action: &Action| matches!(action, Action::Deliver(index) if !self.flights.contains_key(index));
        self.event_queue.retain(|_, action| !is_lost(action));
        for runtime in self.runtimes.iter_mut().filter(|runtime| !runtime.inbox.is_empty()) {
            runtime.inbox.retain(|(_, action)| !is_lost(action));
        }
    }

    /// Whether the node is running and has pending effects.
    fn can_perform(&self, node: NodeId) -> bool {
        self.status(node) == Status::Running && !self.runtimes[node.index()].pending.is_empty()
    }

    pub(super) fn with_node(&mut self, node: NodeId, change: impl FnOnce(&mut dyn Node)) {
        change(self.node_mut(node));
    }
}
