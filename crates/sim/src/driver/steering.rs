//! The driver's API for searches: peek at the next step, inject a fault mid-run, and end an active fault.
//!
//! An added fault behaves exactly as if the run had it from the start, so a counterexample is a plain list of faults.

use super::{Driver, Phase};
use crate::fault::{Fault, InjectionPoint};
use crate::name::{Anchor, MessageName};
use crate::recorder::Status;
use crate::role::Effect;
use crate::schedule::Upcoming;
use crate::time::{Instant, Span};
use crate::trace::{Ending, FaultIndex, NodeId};
use crate::world::{Action, Due, Flight, Lateness, World};
use std::sync::Arc;

/// A driver's next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Next {
    /// A fault starts or ends.
    Fault {
        at: Instant,
        fault: FaultIndex,
    },
    Act(Act),
    End(Ending),
}

/// An action about to be taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Act {
    pub at: Instant,
    pub node: NodeId,
    /// Its anchor, unless it has none or the run has already passed it.
    pub anchor: Option<Anchor>,
    /// Whether a fault just after it can differ from one just before it. False for setting a timer, which a fault at
    /// the node either cancels or leaves intact.
    pub counts: bool,
    /// For a message about to leave: whether it goes over a connection.
    pub connected: bool,
}

impl Driver {
    /// The current virtual time.
    pub fn now(&self) -> Instant {
        self.world.now
    }

    /// The run's horizon.
    pub fn until(&self) -> Instant {
        self.until
    }

    /// The run's faults by index, including added ones.
    pub fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// Stops computing the digest, which a search does not need.
    #[must_use]
    pub fn without_digest(self) -> Driver {
        Driver { digest: None, ..self }
    }

    /// Whether no handler has effects left to apply, and no fault is triggered.
    pub fn is_between_events(&self) -> bool {
        self.plan.ready.is_empty() && self.world.next_to_perform().is_none()
    }

    /// Peeks at the next step.
    pub fn next(&self) -> Next {
        if let Some(ending) = self.limit() {
            return Next::End(ending);
        }

        let now = self.world.now;
        if let Some(fault) = self.plan.ready.front() {
            return Next::Fault { at: now, fault: *fault };
        }
        if let Some(node) = self.world.next_to_perform() {
            return Next::Act(self.world.act_of(now, node));
        }

        // This must break ties as `advance` does: faults first.
        let timed = self.plan.timed.first().copied();
        let due = match super::choosing::upcoming(&self.world, &self.plan, &self.faults, self.events_now) {
            Upcoming::Act(at, due, action) | Upcoming::First(at, due, action, _) => Some((at, due, action)),
            Upcoming::Turn(..) | Upcoming::End(_) => None,
        };

        let (at, next) = match (timed, due) {
            (None, None) => return Next::End(Ending::Quiescent),
            (Some((at, fault, _)), due) if due.is_none_or(|(due, ..)| at <= due) => (at, Next::Fault { at, fault }),
            (_, Some((at, due, action))) => (at, Next::Act(Act { at, ..self.world.act_due(due, action) })),
            (Some((at, fault, _)), None) => (at, Next::Fault { at, fault }),
        };
        if at > self.until { Next::End(Ending::Horizon) } else { next }
    }

    /// Adds a fault that starts now or later. An anchored fault is injected immediately, so its anchor must be the
    /// previous or the next action. A timed fault must not be in the past, and a message fault's message must not have
    /// been sent.
    pub fn add(&mut self, fault: Fault) -> FaultIndex {
        let index = self.faults.len() as FaultIndex;
        match &fault {
            Fault::Drop { message } => self.message_faults(*message).dropped = Some(index),
            Fault::Duplicate { message, after } => self.message_faults(*message).duplicated = Some((index, *after)),
            Fault::Delay { message, by } => self.message_faults(*message).delayed.push((index, *by)),
            other => match other.injection_point() {
                Some(InjectionPoint::At(at)) => drop(self.plan.timed.insert((at, index, Phase::Begin))),
                _ => self.plan.ready.push_back(index),
            },
        }
        Arc::make_mut(&mut self.faults).push(fault);
        index
    }

    /// Makes an active fault end, or a delayed or duplicated message arrive, at the future instant `at`, and updates
    /// the fault list to match. Returns false if there is nothing to end.
    pub fn conclude(&mut self, index: FaultIndex, at: Instant) -> bool {
        let ends = self.plan.timed.iter().find(|(_, fault, phase)| (*fault, *phase) == (index, Phase::End)).copied();
        let world = &mut self.world;
        let Some(fault) = Arc::make_mut(&mut self.faults).get_mut(usize::from(index)) else { return false };

        match fault {
            Fault::Pause { lasting, .. } => {
                let Some((end, ..)) = ends else { return false };
                let started = Instant::from_micros(end.as_micros().saturating_sub(lasting.as_micros()));
                *lasting = at.since(started);
            }
            Fault::Partition { lasting, at: started, .. } | Fault::SlowLink { lasting, at: started, .. } => {
                *lasting = Some(at.since(*started));
            }
            Fault::Delay { message, by } => {
                let Some(due) = world.reschedule(message, 0, at) else { return false };
                *by = Span::micros((by.as_micros() + at.as_micros()).saturating_sub(due.as_micros()));
                return true;
            }
            Fault::Duplicate { message, after } => {
                let Some(due) = world.reschedule(message, 1, at) else { return false };
                *after = Span::micros((after.as_micros() + at.as_micros()).saturating_sub(due.as_micros()));
                return true;
            }
            _ => return false,
        }

        if let Some(end) = ends {
            self.plan.timed.remove(&end);
        }
        self.plan.timed.insert((at, index, Phase::End));
        true
    }

    fn message_faults(&mut self, message: MessageName) -> &mut super::MessageFaults {
        Arc::make_mut(&mut self.plan.messages).entry(message).or_default()
    }
}

impl World {
    fn act_of(&self, at: Instant, node: NodeId) -> Act {
        let effect = self.runtimes[node.index()].pending.front();
        let counts = matches!(effect, Some(Effect::Send { .. } | Effect::Write { .. } | Effect::Fsync));
        let connected = matches!(effect, Some(Effect::Send { connected: true, .. }));
        Act { at, node, anchor: self.anchor(Action::Perform(node)), counts, connected }
    }

    fn act_due(&self, due: Due, action: Action) -> Act {
        let node = due.node();
        let anchor = self.anchor(action);
        let counts = match action {
            Action::Deliver(_) | Action::Fire { .. } => anchor.is_some(),
            Action::Break { .. } => false,
            _ => self.status(node) == Status::Running,
        };
        Act { at: due.at, node, anchor: anchor.filter(|_| !due.is_second_copy()), counts, connected: false }
    }

    /// Moves the delivery of one copy of an in-flight message. Returns its previous due time.
    fn reschedule(&mut self, name: &MessageName, copy: u32, at: Instant) -> Option<Instant> {
        let (index, flight) = self.flights.iter_mut().find(|(_, flight)| flight.name == *name)?;
        if let Lateness::Until(until) = &mut flight.lateness {
            return Some(std::mem::replace(until, at));
        }

        let wanted = Action::Deliver(*index);
        let due =
            *self.event_queue.iter().find(|(due, action)| **action == wanted && due.is_second_copy() == (copy == 1))?.0;
        self.event_queue.remove(&due);
        self.event_queue.insert(Due::message(at, name, copy), wanted);
        Some(due.at)
    }

    /// The number of records that the node has written but not fsynced.
    pub fn unsynced(&self, node: NodeId) -> usize {
        self.nodes[node.index()].unsynced()
    }

    /// Whether the node has an open connection with another.
    pub fn is_connected(&self, node: NodeId) -> bool {
        !self.network.peers(node).is_empty()
    }

    /// Whether anything is enabled that does not wait for a timeout: a delivery, an fsync or a start.
    pub fn is_busy(&self) -> bool {
        self.enabled_due().any(|(due, action)| match action {
            Action::Fire { .. } | Action::Break { .. } => false,
            Action::Disconnect { .. } => due.at <= self.now,
            Action::Sync(node) => !self.nodes[node.index()].syncs_in_background(),
            Action::Perform(_) | Action::Start(_) | Action::Deliver(_) => true,
        })
    }

    /// The due times in the event queue.
    pub fn dues(&self) -> impl Iterator<Item = Instant> + '_ {
        self.event_queue.keys().map(|due| due.at)
    }

    /// Whether an in-flight message is on a connection, where it cannot be dropped individually.
    pub fn is_on_connection(&self, name: &MessageName) -> bool {
        let is_connected = |flight: &&Flight| flight.connected || flight.lateness == Lateness::Detached;
        self.flights.values().filter(is_connected).any(|flight| flight.name == *name)
    }

    /// The earliest due time of an in-flight message.
    pub fn due_of(&self, name: &MessageName) -> Option<Instant> {
        let (index, flight) = self.flights.iter().find(|(_, flight)| flight.name == *name)?;
        if let Lateness::Until(until) = flight.lateness {
            return Some(until);
        }

        let wanted = Action::Deliver(*index);
        self.event_queue.iter().find(|(_, action)| **action == wanted).map(|(due, _)| due.at)
    }
}
