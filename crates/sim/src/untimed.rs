//! Untimed semantics for model checking: any enabled action may happen next, regardless of its due time.
//!
//! A handler and its effects are one atomic step. The effects touch only the node's own disk and timers and add
//! in-flight messages, so they commute with other nodes' actions. The exception is a crash of the node itself, which
//! can be injected after any number of effects.

use super::enabled::StateView;
use super::fault::{Fault, InjectionPoint};
use super::name::{Anchor, LocalName, MessageName};
use super::partitions::Sides;
use super::payload::Subject;
use super::recorder::{Recorder, Silent, Status};
use super::role::Effect;
use super::rules::Delivery;
use super::time::{Instant, Span};
use super::topology::Topology;
use super::trace::{FaultIndex, Loss, MessageIndex, NodeId, StepKind};
use super::transition::MessageFaults;
use super::world::{Action, Due, Flight, Timer, World};
use serde::{Deserialize, Serialize};

/// When a timer may fire during model checking.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TimerRule {
    /// When idle: only when no other action is enabled, earliest first. Timers due at the same instant fire in every order.
    ///
    /// This is a timing assumption, not a sound reduction: it misses a timeout that fires while a message can still be
    /// delivered or an fsync can complete.
    WhenIdle,
    /// At any time, as in the asynchronous model. Clocks are frozen, so leases and TTLs never expire.
    Any,
}

/// The earliest time after the initial starts. It is nonzero so that a node can tell a restart from its first start.
const AFTER_START: Instant = Instant::from_micros(1);

/// A placeholder index: the model checker has no fault list.
const NO_FAULT: FaultIndex = 0;

/// Applies the rule to the enabled actions, each with its due time if it is a timer.
pub(super) fn choose_among(enabled: impl Iterator<Item = (Instant, Action)> + Clone, rule: TimerRule) -> Vec<Action> {
    // One order of starts is enough for the nodes: a start reads only its own node, which handles no message or timer
    // before it. Monitors see only this order.
    if let Some((_, start)) = enabled.clone().find(|(_, action)| matches!(action, Action::Start(_))) {
        return vec![start];
    }

    // Everything else sorts before the timers.
    let wait = |due, action| waits(action, rule).then_some(due);
    let shortest = enabled.clone().map(|(due, action)| wait(due, action)).min();
    let mut chosen = Vec::with_capacity(enabled.size_hint().0);
    chosen.extend(enabled.filter(|(due, action)| Some(wait(*due, *action)) == shortest).map(|(_, action)| action));
    chosen
}

/// Whether an action happens only when nothing else can. A blocked connection breaks by timeout, so it counts as a timer.
pub(super) fn waits(action: Action, rule: TimerRule) -> bool {
    rule == TimerRule::WhenIdle && matches!(action, Action::Fire { .. } | Action::Break { .. })
}

impl World {
    /// The enabled actions under `rule`, excluding faults. Pending node starts run first and in a fixed order, which no
    /// node can observe.
    pub fn choices(&self, rule: TimerRule) -> Vec<Action> {
        let due = |action| (self.fires_at(action).unwrap_or(self.now), action);
        choose_among(self.enabled().iter().copied().map(due), rule)
    }

    /// Executes an action and up to `effects_max` of its effects, and returns how many were applied. Only a timer under
    /// [`TimerRule::Patient`] advances time.
    pub fn choose(&mut self, action: Action, rule: TimerRule, effects_max: u32, recorder: &mut dyn Recorder) -> u32 {
        if !matches!(action, Action::Start(_)) {
            self.now = self.now.max(AFTER_START);
        }
        if rule == TimerRule::WhenIdle
            && let Some(due) = self.fires_at(action)
        {
            self.now = self.now.max(due);
        }

        self.apply(action, recorder);

        let mut effects = 0;
        while effects < effects_max
            && let Some(node) = self.next_to_perform()
        {
            self.perform(node, &MessageFaults::default(), recorder);
            effects += 1;
        }
        effects
    }

    /// Advances time to `at`, unless it is already later.
    pub fn pass_until(&mut self, at: Instant) {
        self.now = self.now.max(at);
    }

    /// Executes an action with all its effects. Returns false if it is not enabled.
    pub fn apply_now(&mut self, action: Action, recorder: &mut dyn Recorder) -> bool {
        let has_happened = self.apply(action, recorder);
        self.perform_all(recorder);
        has_happened
    }

    /// Whether that node runs and waits for an fsync.
    pub fn is_syncing(&self, node: NodeId) -> bool {
        let has_syncs = !self.runtimes[node.index()].syncs.is_empty();
        self.status(node) == Status::Running && has_syncs && !self.nodes[node.index()].syncs_in_background()
    }

    /// Whether the node has ever written to its disk.
    pub fn has_written(&self, node: NodeId) -> bool {
        self.runtimes[node.index()].last_record.is_some()
    }

    /// The node at which an action happens.
    pub fn node_of(&self, action: Action) -> Option<NodeId> {
        self.actor(action)
    }

    /// For partial-order reduction: the node and a stable ID of an action that is independent of all actions at other
    /// nodes, except faults. Such an action touches only its node's state, disk and timers, consumes at most one
    /// message and sends others. `None` if it touches more or advances time.
    pub fn alone_at(&self, action: Action, rule: TimerRule) -> Option<(NodeId, u64)> {
        self.single_node_action(action, rule)
    }

    /// Crashes the node. With `kept`, it is a power loss that only the first `kept` unsynced writes survive.
    pub fn crash_now(&mut self, node: NodeId, kept: Option<u32>, recorder: &mut dyn Recorder) {
        let point = InjectionPoint::At(self.now);
        let fault = match kept {
            None => Fault::Crash { node, injection_point: point },
            Some(kept) => Fault::PowerLoss { node, injection_point: point, kept },
        };
        self.inject(NO_FAULT, &fault, recorder);
    }

    /// Schedules the restart of a node that is down.
    pub fn restart_now(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        self.now = self.now.max(AFTER_START);
        self.inject(NO_FAULT, &Fault::Restart { node, injection_point: InjectionPoint::At(self.now) }, recorder);
    }

    /// Pauses the node. Its pending effects wait until it resumes.
    pub fn pause_now(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        let pause = Fault::Pause { node, injection_point: InjectionPoint::At(self.now), lasting: Span::ZERO };
        self.inject(NO_FAULT, &pause, recorder);
    }

    /// Resumes a paused node and applies its pending effects.
    pub fn wake_now(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        let pause = Fault::Pause { node, injection_point: InjectionPoint::At(self.now), lasting: Span::ZERO };
        self.end(NO_FAULT, &pause, recorder);
        self.perform_all(recorder);
    }

    /// Starts a partition, identified by `number`.
    pub fn cut_now(&mut self, number: FaultIndex, sides: &Sides, one_way: bool, recorder: &mut dyn Recorder) {
        let cut = Fault::Partition { groups: sides.clone(), one_way, at: self.now, lasting: None };
        self.inject(number, &cut, recorder);
    }

    /// Heals the partition identified by `number`.
    pub fn heal_now(&mut self, number: FaultIndex, sides: &Sides, recorder: &mut dyn Recorder) {
        let cut = Fault::Partition { groups: sides.clone(), one_way: false, at: self.now, lasting: None };
        self.end(number, &cut, recorder);
    }

    /// Applies a custom fault with all its effects. Returns whether it had any effect.
    pub fn inject_custom_now(
        &mut self,
        node: NodeId,
        key: &'static str,
        arguments: &[u32],
        recorder: &mut dyn Recorder,
    ) -> bool {
        let point = InjectionPoint::At(self.now);
        let fault = Fault::CustomFault { node, injection_point: point, key, arguments: arguments.to_vec() };
        let applied = self.inject(NO_FAULT, &fault, recorder);
        self.perform_all(recorder);
        applied
    }

    fn perform_all(&mut self, recorder: &mut dyn Recorder) {
        while let Some(node) = self.next_to_perform() {
            self.perform(node, &MessageFaults::default(), recorder);
        }
    }

    /// The in-flight datagrams that are not marked as lost, each with its number of copies.
    pub fn datagrams(&self) -> Vec<(MessageIndex, u8)> {
        let free = self.flights.iter().filter(|(_, flight)| !flight.connected && flight.loss.is_none());
        free.map(|(index, flight)| (*index, flight.copies)).collect()
    }

    /// Drops a datagram, including its duplicate.
    pub fn lose_now(&mut self, index: MessageIndex, recorder: &mut dyn Recorder) {
        if let Some(flight) = self.flights.remove(&index) {
            self.forget_lost_messages();
            self.step(flight.name.to, StepKind::Lose(index, Loss::Dropped), recorder);
        }
    }

    /// Forgets the messages that were lost when they were sent. Without time, nothing can happen to them any more.
    ///
    /// They are never enabled and are not part of the state's identity, so no transition is lost.
    pub fn discard_lost_messages(&mut self) {
        if self.flights.values().any(|flight| flight.loss.is_some()) {
            self.flights.retain(|_, flight| flight.loss.is_none());
            self.forget_lost_messages();
        }
    }

    /// Duplicates a datagram.
    pub fn double_now(&mut self, index: MessageIndex) {
        let now = self.now;
        if let Some(flight) = self.flights.get_mut(&index).filter(|flight| flight.copies == 1) {
            flight.copies = 2;
            self.event_queue.insert(Due::message(now, &flight.name, 1), Action::Deliver(index));
        }
    }

    /// Estimates the size in bytes of a clone that shares its nodes with this world.
    pub fn bytes(&self) -> usize {
        // A B-tree leaf holds up to eleven entries and is at least half full.
        let map = |entries: usize, entry: usize| entries.div_ceil(6) * 11 * entry;
        let runtimes = self.runtimes.iter().map(|runtime| {
            size_of_val(runtime)
                + runtime.timers.len() * (size_of::<Timer>() + 24)
                + runtime.pending.len() * size_of::<Effect>()
        });
        let flights = map(self.flights.len(), size_of::<Flight>());
        let event_queue = map(self.event_queue.len(), size_of::<Due>() + size_of::<Action>());
        size_of_val(self) + runtimes.sum::<usize>() + flights + event_queue
    }

    /// The name of an in-flight message.
    pub fn message_in_flight(&self, index: MessageIndex) -> Option<MessageName> {
        self.flights.get(&index).map(|flight| flight.name)
    }

    /// Describes an action: "p1 receives prepare.1 from c".
    pub fn described(&self, action: Action, names: &dyn Names) -> String {
        let name = |node| names.node(node);
        let what = |kind, subject| names.item(kind, subject);

        match action {
            Action::Deliver(index) => {
                let Some(message) = self.message_in_flight(index) else { return "nothing".to_owned() };
                let verb = match self.delivery(index) {
                    Some(Delivery::Lost(Loss::ReceiverDown)) => "is down and misses",
                    Some(Delivery::Lost(_)) => "is partitioned and misses",
                    Some(Delivery::Held) => "is partitioned and waits for",
                    _ => "receives",
                };
                let item = what(message.kind, message.subject);
                format!("{} {verb} {item} from {}", name(message.to), name(message.from))
            }
            Action::Fire { node, kind, subject } => format!("{}'s timer {} fires", name(node), what(kind, subject)),
            Action::Sync(node) => match self.anchor(action) {
                Some(Anchor::Durable(LocalName { kind, subject, .. })) => {
                    format!("{}'s {} is durable", name(node), what(kind, subject))
                }
                _ => format!("{}'s fsync is complete", name(node)),
            },
            Action::Start(node) => format!("{} starts", name(node)),
            Action::Perform(node) => format!("{} continues", name(node)),
            Action::Disconnect { node, peer, .. } => {
                format!("{} learns that its connection to {} is closed", name(node), name(peer))
            }
            Action::Break { one, other } => format!("the connection between {} and {} breaks", name(one), name(other)),
        }
    }

    /// The anchor for a crash after `effects` effects of an action: before the next named effect, or else after the
    /// last named step. Unnamed effects in between do not survive a crash. `None` if no step has a name.
    pub fn point_in_handler(&self, action: Action, rule: TimerRule, effects: u32) -> Option<InjectionPoint> {
        let node = self.node_of(action)?;
        let mut last = self.anchors(action).pop();
        let mut world = self.clone();
        world.choose(action, rule, 0, &mut Silent);

        for done in 0.. {
            let next = world.anchor(Action::Perform(node));
            if done >= effects
                && let Some(next) = next
            {
                return Some(InjectionPoint::Before(next));
            }

            last = next.or(last);
            if world.next_to_perform() != Some(node) {
                break;
            }
            world.perform(node, &MessageFaults::default(), &mut Silent);
        }

        last.map(InjectionPoint::After)
    }

    /// When a timer is due, or a connection breaks; none for anything else.
    pub fn fires_at(&self, action: Action) -> Option<Instant> {
        match action {
            Action::Fire { node, kind, subject } => {
                self.runtimes[node.index()].timers.get(&(kind, subject)).map(|timer| timer.due.at)
            }
            Action::Break { .. } => self.event_queue.iter().find(|(_, other)| **other == action).map(|(due, _)| due.at),
            _ => None,
        }
    }
}

/// How [`World::described`] names things.
pub trait Names {
    fn node(&self, node: NodeId) -> String;
    /// A message, timer or record.
    fn item(&self, kind: &'static str, subject: Subject) -> String;
}

/// The IDs that links use.
impl Names for Topology {
    fn node(&self, node: NodeId) -> String {
        self.name(node).to_owned()
    }

    fn item(&self, kind: &'static str, Subject(subject): Subject) -> String {
        if subject == 0 { kind.to_owned() } else { format!("{kind}.{subject}") }
    }
}
