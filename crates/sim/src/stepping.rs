//! The world's API for the timed model checker, which keeps the deadlines itself and runs a world without latency.

use super::calls::relative_to_awaited;
use super::delivery::Delivery;
use super::enabled::StateView;
use super::fingerprint::Hasher;
use super::happen::MessageFaults;
use super::identity::Deadlines;
use super::name::Moment;
use super::payload::Payload;
use super::recorder::Recorder;
use super::time::Instant;
use super::trace::{Local, LocalIndex, Message, MessageIndex, NodeId};
use super::untimed::TimerRule;
use super::world::{Action, Flight, World};

/// An action that waits for time to pass: a timer, or the timeout of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Deadline {
    pub action: Action,
    /// Tells a timer from the one that it has replaced.
    pub serial: LocalIndex,
}

impl World {
    /// Every deadline with its due time, in the order of the actions.
    pub fn deadlines(&self) -> Vec<(Deadline, Instant)> {
        let mut deadlines = Vec::new();
        for (due, &action) in &self.event_queue {
            let serial = match action {
                Action::Fire { node, kind, subject } => {
                    self.runtimes[node.index()].timers.get(&(kind, subject)).map(|timer| timer.index)
                }
                _ => self.waits(action, due.at).then_some(0),
            };
            if let Some(serial) = serial {
                let deadline = Deadline { action, serial };
                deadlines.insert(deadlines.partition_point(|(other, _)| *other < deadline), (deadline, due.at));
            }
        }
        deadlines
    }

    fn waits(&self, action: Action, due: Instant) -> bool {
        match action {
            Action::Fire { .. } | Action::Break { .. } => true,
            Action::Disconnect { .. } => due > self.now,
            Action::Perform(_) | Action::Start(_) | Action::Sync(_) | Action::Deliver(_) => false,
        }
    }

    /// The enabled actions that take no time.
    pub fn immediate(&self) -> Vec<Action> {
        // A node sees its old connection close before anything arrives on the next one.
        let overtakes = |action: Action| {
            let Action::Deliver(index) = action else { return false };
            self.flights.get(&index).is_some_and(|Flight { name, connected, .. }| {
                *connected && self.network.half_open.contains_key(&(name.to, name.from))
            })
        };
        let enabled = self.enabled_due().filter(|(due, action)| !self.waits(*action, due.at) && !overtakes(*action));
        enabled.map(|(_, action)| action).collect()
    }

    /// Executes an action, and stops before the effect that follows this many sends and writes. Returns that effect.
    pub fn choose_partly(&mut self, action: Action, mut effects: u8, recorder: &mut dyn Recorder) -> Option<Moment> {
        self.choose(action, TimerRule::Any, 0, recorder);
        while let Some(node) = self.next_to_perform() {
            match self.moment(Action::Perform(node)) {
                Some(moment) if effects == 0 => return Some(moment),
                Some(_) => effects -= 1,
                None => {}
            }
            self.perform(node, &MessageFaults::default(), recorder);
        }
        None
    }

    /// Like [`World::fingerprint`] without the deadlines. It tells the `marked` messages from equal ones.
    pub fn fingerprint_without_deadlines(&self, marked: impl Iterator<Item = MessageIndex>) -> u64 {
        let mut hasher = Hasher::fast();
        relative_to_awaited(&self.nodes, || {
            self.hash_untimed(Deadlines::Omitted, &mut hasher);
            marked
                .filter_map(|index| self.flights.get(&index))
                .for_each(|flight| self.hash_message(flight, &mut hasher));
        });
        for ((survivor, crashed), half) in &self.network.half_open {
            hasher.bytes(&[survivor.0, crashed.0, half.is_powered_off.into()]);
        }
        hasher.finish()
    }

    /// Forgets the messages that can have no effect: those that are lost already, and datagrams that will be ignored.
    pub fn discard_dead_messages(&mut self) {
        let (count, nodes) = (self.flights.len(), &self.nodes);
        self.flights.retain(|_, flight| {
            flight.loss.is_none() && (flight.connected || !nodes[flight.name.to.index()].ignores(&*flight.payload))
        });
        if self.flights.len() < count {
            self.forget_lost_messages();
        }
    }

    /// Keeps only the latest `most` of each set of equal messages, and those that are `kept`. Returns whether there were
    /// more.
    pub fn fold_retries(&mut self, most: usize, kept: &dyn Fn(MessageIndex) -> bool) -> bool {
        if self.flights.len() <= most {
            return false;
        }
        let (mut seen, mut surplus) = (Vec::new(), Vec::new());
        relative_to_awaited(&self.nodes, || {
            for (index, flight) in self.flights.iter().rev().filter(|(index, _)| !kept(**index)) {
                let mut hasher = Hasher::fast();
                self.hash_message(flight, &mut hasher);
                let hash = hasher.finish();
                if seen.iter().filter(|other| **other == hash).count() < most {
                    seen.push(hash)
                } else {
                    surplus.push(*index)
                }
            }
        });
        self.flights.retain(|index, _| !surplus.contains(index));
        for (_, channel) in &mut self.network.channels {
            channel.queue.retain(|index| !surplus.contains(index));
        }
        self.forget_lost_messages();
        !surplus.is_empty()
    }

    /// The messages in flight from one node to another, and whether each is on a connection.
    pub fn messages_between(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = (&dyn Payload, bool)> {
        let between = self.flights.values().filter(move |flight| (flight.name.from, flight.name.to) == (from, to));
        between.map(|flight| (&*flight.payload, flight.connected))
    }

    /// Whether an action only delivers a message that its receiver ignores.
    pub fn is_ignored(&self, action: Action) -> bool {
        let Action::Deliver(index) = action else { return false };
        self.delivery(index) == Some(Delivery::Arrives)
            && self
                .flights
                .get(&index)
                .is_some_and(|flight| self.nodes[flight.name.to.index()].ignores(&*flight.payload))
    }

    /// An in-flight message, as a trace would hold it.
    pub fn message(&self, index: MessageIndex) -> Option<Message> {
        let Flight { name, payload, connected, .. } = self.flights.get(&index)?.clone();
        Some(Message { name, payload, connected, sent: 0, due: self.now, ends: Vec::new() })
    }

    /// A timer that is set, as a trace would hold it.
    pub fn timer(&self, index: LocalIndex) -> Option<Local> {
        let timer =
            self.runtimes.iter().flat_map(|runtime| runtime.timers.values()).find(|timer| timer.index == index)?;
        Some(Local { name: timer.name, payload: timer.payload.clone(), due: timer.due.at })
    }

    /// Whether the completion of an fsync can still name this record.
    pub fn refers_to_record(&self, index: LocalIndex) -> bool {
        self.runtimes.iter().any(|runtime| {
            runtime.syncs.iter().map(|sync| sync.last).chain(runtime.last_record).any(|(last, _)| last == index)
        })
    }
}
