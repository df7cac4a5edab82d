//! Schedules: explicit orders of actions. They replay model-checker counterexamples that no timed faults reproduce.

use super::enabled::StateView;
use super::name::MessageName;
use super::payload::Subject;
use super::recorder::Status;
use super::rules::Delivery;
use super::time::{Instant, Span};
use super::topology::Topology;
use super::trace::{Ending, FaultIndex, NodeId};
use super::world::{Action, Due, World};
use serde::Serialize;
use std::sync::Arc;

/// The maximum number of actions in a schedule.
pub const SCHEDULE_MAX: usize = 4_000;

/// A timed prefix followed by actions in a fixed order. Node starts are implicit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedule {
    /// The end of the timed prefix, inclusive. With `None`, the schedule begins once the nodes have started.
    pub from: Option<Instant>,
    /// At most [`SCHEDULE_MAX`].
    pub actions: Arc<[Scheduled]>,
}

/// An action identified by stable names rather than trace indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Scheduled {
    /// A message is delivered or lost. Both copies of a duplicated message have the same name.
    Arrives(MessageName),
    /// A timer fires.
    Fires { node: NodeId, kind: &'static str, subject: Subject },
    /// The node's oldest fsync completes.
    Syncs(NodeId),
    /// The node learns that its connection to the peer is gone.
    Disconnects { node: NodeId, peer: NodeId },
    /// A connection blocked by a partition times out.
    Breaks { one: NodeId, other: NodeId },
}

impl Schedule {
    /// The instant of the action at index `place`, if each action takes `pace`.
    pub fn instant(&self, index: usize, pace: Span) -> Instant {
        self.from.unwrap_or(Instant::START) + pace.times(index as u64 + 1)
    }

    /// The instant halfway between that action and the previous one.
    pub fn gap(&self, index: usize, pace: Span) -> Instant {
        self.from.unwrap_or(Instant::START) + pace.times(index as u64) + Span::micros(pace.as_micros() / 2)
    }
}

/// The virtual time per scheduled action: the typical latency, and at least enough to inject a fault between two
/// actions.
pub fn pace(topology: &Topology) -> Span {
    Span::micros(topology.base_latency.as_micros().max(2))
}

/// A run's position in its schedule.
#[derive(Clone)]
pub(super) struct ScheduleCursor {
    schedule: Schedule,
    pace: Span,
    /// The number of actions executed or skipped.
    pub done: usize,
}

/// A run's next action, ignoring faults.
pub(super) enum Upcoming {
    /// An action that the schedule does not control.
    Act(Instant, Due, Action),
    /// An action that a [`Fault::First`](crate::fault::Fault::First) moves ahead of the others.
    First(Instant, Due, Action, FaultIndex),
    /// The next scheduled action, or `None` if it is not enabled and is skipped.
    Turn(Instant, Option<(Due, Action)>),
    End(Ending),
}

impl Upcoming {
    /// The next action of a timed run.
    pub fn in_time(world: &World) -> Upcoming {
        let next = world.next_due();
        next.map_or(Upcoming::End(Ending::Quiescent), |(due, action)| Upcoming::Act(due.at.max(world.now), due, action))
    }
}

impl ScheduleCursor {
    pub fn new(schedule: Schedule, topology: &Topology) -> ScheduleCursor {
        ScheduleCursor { schedule, pace: pace(topology), done: 0 }
    }

    /// The next action of a scheduled run.
    pub fn next(&self, world: &World) -> Upcoming {
        let timed = |(due, _): &(Due, Action)| self.schedule.from.is_some_and(|from| due.at <= from);
        if let Some((due, action)) = world.next_due().filter(timed) {
            return Upcoming::Act(due.at, due, action);
        }

        let at = self.schedule.instant(self.done, self.pace);
        if let Some((due, action)) = world.implicit_action() {
            let starts = matches!(action, Action::Start(_));
            return Upcoming::Act(if starts { world.now } else { at }, due, action);
        }

        match self.schedule.actions.get(self.done) {
            Some(wanted) => Upcoming::Turn(at, world.scheduled(wanted)),
            None if world.enabled().is_empty() => Upcoming::End(Ending::Quiescent),
            None => Upcoming::End(Ending::Order),
        }
    }
}

impl World {
    /// An action that schedules leave implicit: a node start, or the loss of a message that is already marked as lost.
    fn implicit_action(&self) -> Option<(Due, Action)> {
        let now = |(_, action): &(&Due, &Action)| match action {
            Action::Start(node) => self.status(*node) == Status::Running,
            Action::Deliver(index) => self.flights.get(index).is_none_or(|flight| flight.loss.is_some()),
            _ => false,
        };
        self.event_queue.iter().find(now).map(|(due, action)| (*due, *action))
    }

    /// Resolves a name to an enabled action.
    fn scheduled(&self, wanted: &Scheduled) -> Option<(Due, Action)> {
        let is = |action: &Action| match (wanted, action) {
            (Scheduled::Arrives(name), Action::Deliver(index)) => {
                self.flights.get(index).is_some_and(|flight| flight.name == *name)
            }
            (Scheduled::Fires { node, kind, subject }, other) => {
                *other == Action::Fire { node: *node, kind, subject: *subject }
            }
            (Scheduled::Syncs(node), other) => *other == Action::Sync(*node),
            (Scheduled::Disconnects { node, peer }, Action::Disconnect { node: own, peer: other, .. }) => {
                (node, peer) == (own, other)
            }
            (Scheduled::Breaks { one, other }, action) => *action == Action::Break { one: *one, other: *other },
            _ => false,
        };
        self.enabled_due().find(|(_, action)| is(action))
    }

    /// Resolves a name to an enabled action that records an event.
    pub(super) fn seen(&self, wanted: &Scheduled) -> Option<(Due, Action)> {
        self.scheduled(wanted).filter(|(_, action)| self.is_observable(*action))
    }

    /// Whether an enabled action records an event. Blocking or detaching a message on a connection does not.
    fn is_observable(&self, action: Action) -> bool {
        let Action::Deliver(index) = action else { return true };
        match self.delivery(index) {
            Some(Delivery::Held) => false,
            Some(Delivery::Arrives) => !self.is_due_early(index),
            _ => true,
        }
    }

    /// The enabled actions that have names, with their due times, in time order.
    pub(super) fn pending_actions(&self) -> impl Iterator<Item = (Instant, Scheduled)> {
        let seen = self.enabled_due().filter(move |(due, action)| self.is_observable(*action) && !due.is_second_copy());
        seen.filter_map(move |(due, action)| Some((due.at.max(self.now), self.name_in_order(action)?)))
    }

    /// The action's name in a schedule, or `None` if schedules leave it implicit.
    pub fn name_in_order(&self, action: Action) -> Option<Scheduled> {
        match action {
            Action::Deliver(index) => self.message_in_flight(index).map(Scheduled::Arrives),
            Action::Fire { node, kind, subject } => Some(Scheduled::Fires { node, kind, subject }),
            Action::Sync(node) => Some(Scheduled::Syncs(node)),
            Action::Disconnect { node, peer, .. } => Some(Scheduled::Disconnects { node, peer }),
            Action::Break { one, other } => Some(Scheduled::Breaks { one, other }),
            Action::Start(_) | Action::Perform(_) => None,
        }
    }
}
