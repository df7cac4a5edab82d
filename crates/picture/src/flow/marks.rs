//! The marks of the message flow as plain data, positioned along the axis and across the lanes.

use faultline_protocol::card::BandKind;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::show::ConditionKind;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, FaultIndex, Loss, MessageIndex, NodeId};

/// The object that a click on a mark selects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Target {
    Message(MessageIndex),
    /// A node at one of its events.
    Event {
        node: NodeId,
        event: EventIndex,
    },
    Fault(FaultIndex),
    /// The index of a stretch in the trace.
    Stretch(u32),
}

impl Target {
    /// The attribute that a drawn mark carries, and its value.
    pub fn attribute(self) -> (&'static str, u32) {
        match self {
            Target::Message(message) => ("data-message", message),
            Target::Event { event, .. } => ("data-event", event),
            Target::Fault(fault) => ("data-fault", u32::from(fault)),
            Target::Stretch(stretch) => ("data-stretch", stretch),
        }
    }
}

/// One mark, with where it begins and ends in pixels along the axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub from: f64,
    pub to: f64,
    pub target: Option<Target>,
    pub shape: Shape,
}

impl Mark {
    /// Whether two marks look the same, ignoring message indices, so that runs can be compared.
    pub fn is_like(&self, other: &Mark) -> bool {
        match (&self.shape, &other.shape) {
            (Shape::Arrow(own), Shape::Arrow(other)) => {
                let look = |arrow: &Arrow| (arrow.tone, arrow.sender, arrow.receiver, arrow.sent, arrow.due);
                look(own) == look(other) && own.legs == other.legs
            }
            (own, other) => own == other,
        }
    }
}

/// What a mark looks like.
#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// A segment of a lifeline.
    Line { node: NodeId, paused: bool },
    /// A condition that lasts, in a run without a story.
    Bar { node: NodeId, kind: ConditionKind },
    /// A segment of a band, whether the band starts and ends on it, and how many concurrent tasks it stands for.
    Band { node: NodeId, kind: BandKind, opens: bool, closes: bool, tasks: u8 },
    /// A segment of the hatching while a node is crashed or paused.
    Outage { node: NodeId, opens: bool, closes: bool },
    /// Folded messages between these lanes.
    Fold { lanes: (NodeId, NodeId), is_lost: bool },
    /// A message, from its send to each of its ends.
    Arrow(Arrow),
    /// Records became durable.
    Durable { node: NodeId, tone: Tone },
    /// A timer fired.
    Timer { node: NodeId },
    /// The node goes down.
    Down { node: NodeId },
    /// The node starts again.
    Restart { node: NodeId },
    /// A clock jump or a change of clock rate.
    Clock { node: NodeId },
    /// A custom fault, such as a failover.
    CustomFault { node: NodeId },
    /// The node learns that a connection is broken.
    Disconnected { node: NodeId },
    /// A partition or slow link in the gap after this lane, in both directions or one.
    Wall { after: NodeId, one_way: Option<Side>, slow: bool, opens: bool, closes: bool },
    /// An axis break.
    Gap { lasting: Span },
    /// The collapsed periodic tail.
    Repeat { period: Span },
    /// The violation marker, at the event that causes a failure.
    Violation { event: EventIndex },
}

/// A side of a wall.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// Towards the first lane.
    Before,
    /// Towards the last lane.
    After,
}

/// A message's path.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub message: MessageIndex,
    pub tone: Tone,
    pub sender: NodeId,
    pub receiver: NodeId,
    /// The position of its send, along the axis.
    pub sent: f64,
    /// Its ends in time order: two if it was duplicated.
    pub legs: Vec<Leg>,
    /// Where it was due, if it arrived later than that.
    pub due: Option<f64>,
}

/// One end of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Leg {
    /// Along the axis.
    pub at: f64,
    /// A lane number, fractional between lanes.
    pub lane: f64,
    pub end: End,
}

/// How a message ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Delivered,
    Lost(Loss),
    /// Still in flight when the run ended.
    InProgress,
}

/// The kinds of mark that have a name in the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MarkKind {
    Durable,
    Timer,
    Holds,
    BelievesToHold,
    WaitsForLock,
    InDoubt,
    Leads,
    Disconnected,
    Paused,
    Down,
    PowerLoss,
    Restart,
    Dropped,
    CutOff,
    ReceiverDown,
    ConnectionBroken,
    Duplicated,
    Delayed,
    Partition,
    OneWay,
    Reset,
    SlowLink,
    ClockJump,
    ClockRate,
    /// The violation marker.
    Violation,
}

impl From<ConditionKind> for MarkKind {
    fn from(kind: ConditionKind) -> MarkKind {
        match kind {
            ConditionKind::Holds => MarkKind::Holds,
            ConditionKind::BelievesToHold => MarkKind::BelievesToHold,
            ConditionKind::WaitsForLock => MarkKind::WaitsForLock,
            ConditionKind::InDoubt => MarkKind::InDoubt,
            ConditionKind::Leads => MarkKind::Leads,
        }
    }
}

impl From<Loss> for MarkKind {
    fn from(loss: Loss) -> MarkKind {
        match loss {
            Loss::Dropped => MarkKind::Dropped,
            Loss::Partitioned => MarkKind::CutOff,
            Loss::ReceiverDown => MarkKind::ReceiverDown,
            Loss::ConnectionBroken => MarkKind::ConnectionBroken,
        }
    }
}

/// The kind of mark for an injected fault, if it has one.
pub(crate) fn fault_mark_kind(fault: &Fault) -> Option<MarkKind> {
    match fault {
        Fault::Crash { .. } => Some(MarkKind::Down),
        Fault::PowerLoss { .. } => Some(MarkKind::PowerLoss),
        Fault::Restart { .. } => Some(MarkKind::Restart),
        Fault::Pause { .. } => Some(MarkKind::Paused),
        Fault::ClockJump { .. } => Some(MarkKind::ClockJump),
        Fault::ClockRate { .. } => Some(MarkKind::ClockRate),
        Fault::Reset { .. } => Some(MarkKind::Reset),
        Fault::SlowLink { .. } => Some(MarkKind::SlowLink),
        Fault::Partition { one_way: true, .. } => Some(MarkKind::OneWay),
        Fault::Partition { .. } => Some(MarkKind::Partition),
        Fault::Drop { .. } | Fault::Duplicate { .. } | Fault::Delay { .. } => None,
        Fault::CustomFault { .. } | Fault::First { .. } | Fault::Choose { .. } => None,
    }
}
