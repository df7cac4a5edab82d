//! The execution trace: fixed-size steps, and tables of the messages, records and timers that they refer to.

use super::clock::Clock;
use super::name::{Anchor, LocalName, MessageName};
use super::payload::{Payload, Subject};
use super::show::Condition;
use super::time::Instant;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A node's index in its topology.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct NodeId(pub u8);

impl NodeId {
    pub fn index(self) -> usize {
        usize::from(self.0)
    }
}

/// An index into [`Trace::steps`].
pub type StepIndex = u32;
/// An index into [`Trace::events`].
pub type EventIndex = u32;
/// An index into [`Trace::messages`].
pub type MessageIndex = u32;
/// An index into [`Trace::locals`].
pub type LocalIndex = u32;
/// An index into the scenario's faults.
pub type FaultIndex = u16;

/// One event or effect. It stays small because narration and panels are recomputed by replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub at: Instant,
    pub node: NodeId,
    pub kind: StepKind,
}

/// Why a message never arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Loss {
    Dropped,
    Partitioned,
    ReceiverDown,
    ConnectionBroken,
}

/// The kind of a step. An *event* happens to a node; *effects* are its handler's output, applied in order at the same
/// instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StepKind {
    /// Event: the node starts, for the first time or after a restart.
    Start,
    /// Event: a message reaches its node.
    Deliver(MessageIndex),
    /// Event: a timer fires.
    Fire(LocalIndex),
    /// Event: an fsync completes. All records up to and including this one are durable.
    Durable(LocalIndex),
    /// Event: the node learns that its connection to the peer is broken.
    Disconnected(NodeId),
    /// Event: a message is lost (the step's node is the one that would have received it).
    Lose(MessageIndex, Loss),
    /// Event: a fault is injected. A partition is recorded at its first node.
    Inject(FaultIndex),
    /// Event: a pause, partition or slow link ends.
    Heal(FaultIndex),
    /// Effect: a message is sent.
    Send(MessageIndex),
    /// Effect: a record is written, not yet durable.
    Write(LocalIndex),
    /// Effect: an fsync begins; the effects after it wait for its end.
    Fsync,
    /// Effect: a timer is set.
    Set(LocalIndex),
    /// Effect: a timer is cancelled.
    Cancel(LocalIndex),
}

impl StepKind {
    /// Whether it is an event; otherwise an effect of the event before it on the same node.
    pub fn is_event(self) -> bool {
        !matches!(
            self,
            StepKind::Send(_) | StepKind::Write(_) | StepKind::Fsync | StepKind::Set(_) | StepKind::Cancel(_)
        )
    }
}

/// A message of the run.
#[derive(Clone, Debug)]
pub struct Message {
    pub name: MessageName,
    pub payload: Arc<dyn Payload>,
    /// On a connection rather than as a datagram.
    pub connected: bool,
    pub sent: StepIndex,
    /// Its nominal arrival time, before delay faults and blocking on a connection.
    pub due: Instant,
    /// The steps that deliver or lose it: two if it is duplicated, none while it is in flight.
    pub ends: Vec<StepIndex>,
}

/// A record or timer of the run.
#[derive(Clone, Debug)]
pub struct Local {
    pub name: LocalName,
    pub payload: Arc<dyn Payload>,
    /// For a timer: when it is due. For a record: when it was written.
    pub due: Instant,
}

/// An interval between two events during which a node is down, is paused or has a condition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stretch {
    pub node: NodeId,
    pub what: StretchKind,
    pub from: EventIndex,
    /// The event that ended it; none if it lasts to the end of the run.
    pub to: Option<EventIndex>,
}

/// The state that holds during a [`Stretch`].
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum StretchKind {
    Down,
    Paused,
    Condition(Condition),
}

/// Why a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ending {
    /// No action is enabled and no fault is pending.
    Quiescent,
    /// The scenario's `until` came first.
    Horizon,
    /// The schedule is exhausted while actions are still enabled.
    Order,
    /// The run reached its event limit.
    TooManyEvents,
    /// The run reached its limit of events per instant: the protocol loops without time passing.
    TooManyAtOneInstant,
    /// A program's node reached a limit of the interpreter, such as the number of tasks.
    NodeLimit,
}

impl Ending {
    /// Whether a limit of the simulator cut the run short.
    pub fn is_limit(self) -> bool {
        matches!(self, Ending::TooManyEvents | Ending::TooManyAtOneInstant | Ending::NodeLimit)
    }
}

/// The complete record of a run.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    pub steps: Vec<Step>,
    /// Each event's index in `steps`. Its effects follow it, up to the next event.
    pub events: Vec<StepIndex>,
    pub messages: Vec<Message>,
    pub locals: Vec<Local>,
    pub stretches: Vec<Stretch>,
    /// The steps of each injected fault, by fault index. A fault without steps did not apply.
    pub injected: Vec<Vec<StepIndex>>,
    /// Clock changes caused by faults: a node's clock from the given instant on.
    pub clocks: Vec<(Instant, NodeId, Clock)>,
}

impl Trace {
    /// The event's own step.
    pub fn event(&self, event: EventIndex) -> Step {
        self.steps[self.events[event as usize] as usize]
    }

    /// The event's own step and the effects that followed it.
    pub fn steps_of(&self, event: EventIndex) -> &[Step] {
        let from = self.events[event as usize] as usize;
        let to = self.events.get(event as usize + 1).map_or(self.steps.len(), |next| *next as usize);
        &self.steps[from..to]
    }

    /// The event that a step belongs to.
    pub fn event_of(&self, step: StepIndex) -> EventIndex {
        self.events.partition_point(|start| *start <= step).saturating_sub(1) as EventIndex
    }

    /// The last event at or before an instant; the first one if there is none.
    pub fn event_at(&self, at: Instant) -> EventIndex {
        self.events.partition_point(|start| self.steps[*start as usize].at <= at).saturating_sub(1) as EventIndex
    }

    /// The step as an anchor for faults, or `None` if it has no stable name.
    pub fn anchor(&self, step: StepKind) -> Option<Anchor> {
        match step {
            StepKind::Send(index) => Some(Anchor::Sends(self.message(index).name)),
            StepKind::Deliver(index) => Some(Anchor::Receives(self.message(index).name)),
            StepKind::Write(index) => Some(Anchor::Writes(self.local(index).name)),
            StepKind::Durable(index) => Some(Anchor::Durable(self.local(index).name)),
            StepKind::Fire(index) => Some(Anchor::Fires(self.local(index).name)),
            _ => None,
        }
    }

    /// When the first message of that kind and subject was sent, if one was.
    pub fn sent(&self, kind: &str, subject: Subject) -> Option<Instant> {
        let message =
            self.messages.iter().find(|message| message.name.kind == kind && message.name.subject == subject)?;
        Some(self.steps[message.sent as usize].at)
    }

    pub fn message(&self, index: MessageIndex) -> &Message {
        &self.messages[index as usize]
    }

    pub fn local(&self, index: LocalIndex) -> &Local {
        &self.locals[index as usize]
    }

    /// Whether the fault had any effect.
    pub fn applied(&self, fault: FaultIndex) -> bool {
        self.injected.get(usize::from(fault)).is_some_and(|steps| !steps.is_empty())
    }

    /// The instant of the last step.
    pub fn end(&self) -> Instant {
        self.steps.last().map_or(Instant::START, |step| step.at)
    }
}
