//! The fault model: everything that can be injected into a run.

use super::name::{MessageName, Moment};
use super::schedule::Scheduled;
use super::time::{Instant, Span};
use super::trace::NodeId;
use serde::Serialize;

/// A fault's injection point: an instant, or an anchor just before or after something that its node does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Place {
    At(Instant),
    Before(Moment),
    After(Moment),
}

/// The maximum number of groups in a partition.
pub const GROUPS_MAX: usize = 8;
/// The maximum number of faults in a scenario.
pub const FAULTS_MAX: usize = 256;

/// A fault to inject. A message fault names its message; a node fault names its node and injection point.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Fault {
    /// The process crashes. All its writes survive, because unsynced ones are in the OS page cache.
    Crash { node: NodeId, place: Place },
    /// The machine loses power; of the writes not yet synced, only the first `kept` survive.
    PowerLoss { node: NodeId, place: Place, kept: u32 },
    /// A node that is down restarts from its durable state.
    Restart { node: NodeId, place: Place },
    /// The process pauses, as in a GC pause, while other nodes and all clocks keep running.
    Pause { node: NodeId, place: Place, lasting: Span },
    /// Blocks traffic between groups, or with `one_way` only from the first group to the others. Nodes in no group stay
    /// connected.
    Partition { groups: Vec<Vec<NodeId>>, one_way: bool, at: Instant, lasting: Option<Span> },
    /// A datagram is dropped.
    Drop { message: MessageName },
    /// A datagram arrives a second time, `after` the first.
    Duplicate { message: MessageName, after: Span },
    /// A message is delayed. On a connection, later messages wait behind it.
    Delay { message: MessageName, by: Span },
    /// Adds latency to one direction of a link.
    SlowLink { from: NodeId, to: NodeId, at: Instant, lasting: Option<Span>, by: Span },
    /// The wall clock jumps by this many microseconds.
    ClockJump { node: NodeId, place: Place, by_micros: i64 },
    /// Clock drift: from here on, both clocks run fast (positive) or slow by this many parts per million.
    ClockRate { node: NodeId, place: Place, error_ppm: i32 },
    /// A protocol-specific fault or operation, such as a failover or a key eviction.
    Intervention { node: NodeId, place: Place, key: &'static str, arguments: Vec<u32> },
    /// A scheduling choice. From `at` on, once `after` events have happened at that instant, everything except other
    /// faults waits for `action`, which keeps its own due time.
    First { action: Scheduled, at: Instant, after: u32 },
}

impl Fault {
    /// The target of a node fault.
    pub fn node(&self) -> Option<NodeId> {
        self.target().map(|(node, _)| node)
    }

    /// The injection point. A message fault has none: it applies when its message is sent.
    pub fn place(&self) -> Option<Place> {
        match self {
            Fault::Partition { at, .. } | Fault::SlowLink { at, .. } | Fault::First { at, .. } => Some(Place::At(*at)),
            _ => self.target().map(|(_, place)| place),
        }
    }

    fn target(&self) -> Option<(NodeId, Place)> {
        match self {
            Fault::Crash { node, place }
            | Fault::PowerLoss { node, place, .. }
            | Fault::Restart { node, place }
            | Fault::Pause { node, place, .. }
            | Fault::ClockJump { node, place, .. }
            | Fault::ClockRate { node, place, .. }
            | Fault::Intervention { node, place, .. } => Some((*node, *place)),
            _ => None,
        }
    }

    /// The node and the place of a fault that is injected at a node.
    pub fn target_mut(&mut self) -> Option<(&mut NodeId, &mut Place)> {
        match self {
            Fault::Crash { node, place }
            | Fault::PowerLoss { node, place, .. }
            | Fault::Restart { node, place }
            | Fault::Pause { node, place, .. }
            | Fault::ClockJump { node, place, .. }
            | Fault::ClockRate { node, place, .. }
            | Fault::Intervention { node, place, .. } => Some((node, place)),
            _ => None,
        }
    }

    /// The same fault at another injection point, or `None` if it cannot be injected there.
    pub fn at_place(&self, to: Place) -> Option<Fault> {
        let mut fault = self.clone();
        match &mut fault {
            Fault::Partition { at, .. } | Fault::SlowLink { at, .. } | Fault::First { at, .. } => match to {
                Place::At(instant) => *at = instant,
                _ => return None,
            },
            at_node => *at_node.target_mut()?.1 = to,
        }
        Some(fault)
    }

    /// The target of a message fault.
    pub fn message(&self) -> Option<MessageName> {
        match self {
            Fault::Drop { message } | Fault::Duplicate { message, .. } | Fault::Delay { message, .. } => Some(*message),
            _ => None,
        }
    }
}
