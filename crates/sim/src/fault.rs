//! The fault model: everything that can be injected into a run.

use super::choice::Pick;
use super::name::{Anchor, MessageName};
use super::schedule::Scheduled;
use super::time::{Instant, Span};
use super::trace::NodeId;
use serde::Serialize;

/// A fault's injection point: an instant, or an anchor just before or after something that its node does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum InjectionPoint {
    At(Instant),
    Before(Anchor),
    After(Anchor),
}

/// The maximum number of groups in a partition.
pub const GROUPS_MAX: usize = 8;
/// The maximum number of faults in a scenario.
pub const FAULTS_MAX: usize = 256;

/// A fault to inject. A message fault names its message; a node fault names its node and injection point.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Fault {
    /// The process crashes. All its writes survive, because unsynced ones are in the OS page cache.
    Crash {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
    },
    /// The machine loses power; of the writes not yet synced, only the first `kept` survive.
    PowerLoss {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
        kept: u32,
    },
    /// A node that is down restarts from its durable state.
    Restart {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
    },
    /// The process pauses, as in a GC pause, while other nodes and all clocks keep running.
    Pause {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
        lasting: Span,
    },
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
    ClockJump {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
        by_micros: i64,
    },
    /// Clock drift: from here on, both clocks run fast (positive) or slow by this many parts per million.
    ClockRate {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
        error_ppm: i32,
    },
    /// A custom fault: a protocol-specific fault or operation, such as a failover or a key eviction.
    CustomFault {
        node: NodeId,
        /// The injection point.
        injection_point: InjectionPoint,
        key: &'static str,
        arguments: Vec<u32>,
    },
    /// A scheduling choice. From `at` on, once `after` events have happened at that instant, everything except other
    /// faults waits for `action`, which keeps its own due time.
    First { action: Scheduled, at: Instant, after: u32 },
    /// The connection between two nodes is reset, as by a proxy or a firewall. The messages on it are lost, and both ends
    /// learn of it at once.
    Reset {
        one: NodeId,
        other: NodeId,
        at: Instant,
        /// Only the pooled connection of this one of the client's open transactions, from 0. Its server rolls it back, and the
        /// client finds out at its next statement.
        session: Option<u8>,
    },
    /// Decides something that is unspecified. The pick's ordinal counts from the start of the run, across restarts.
    Choose { node: NodeId, pick: Pick },
}

impl Fault {
    /// A [reset](Fault::Reset), with its ends in the order in which searches write them.
    pub fn reset(one: NodeId, other: NodeId, at: Instant) -> Fault {
        Fault::Reset { one: one.min(other), other: one.max(other), at, session: None }
    }

    /// The same for the connection of one transaction.
    pub fn session_reset(one: NodeId, other: NodeId, at: Instant, session: u8) -> Fault {
        Fault::Reset { one: one.min(other), other: one.max(other), at, session: Some(session) }
    }

    /// The target of a node fault.
    pub fn node(&self) -> Option<NodeId> {
        self.target().map(|(node, _)| node)
    }

    /// The injection point. A message fault has none: it applies when its message is sent.
    pub fn injection_point(&self) -> Option<InjectionPoint> {
        match self {
            Fault::Partition { at, .. }
            | Fault::SlowLink { at, .. }
            | Fault::First { at, .. }
            | Fault::Reset { at, .. } => Some(InjectionPoint::At(*at)),
            _ => self.target().map(|(_, point)| point),
        }
    }

    fn target(&self) -> Option<(NodeId, InjectionPoint)> {
        match self {
            Fault::Crash { node, injection_point }
            | Fault::PowerLoss { node, injection_point, .. }
            | Fault::Restart { node, injection_point }
            | Fault::Pause { node, injection_point, .. }
            | Fault::ClockJump { node, injection_point, .. }
            | Fault::ClockRate { node, injection_point, .. }
            | Fault::CustomFault { node, injection_point, .. } => Some((*node, *injection_point)),
            _ => None,
        }
    }

    /// The node and the place of a fault that is injected at a node.
    pub fn target_mut(&mut self) -> Option<(&mut NodeId, &mut InjectionPoint)> {
        match self {
            Fault::Crash { node, injection_point }
            | Fault::PowerLoss { node, injection_point, .. }
            | Fault::Restart { node, injection_point }
            | Fault::Pause { node, injection_point, .. }
            | Fault::ClockJump { node, injection_point, .. }
            | Fault::ClockRate { node, injection_point, .. }
            | Fault::CustomFault { node, injection_point, .. } => Some((node, injection_point)),
            _ => None,
        }
    }

    /// The same fault at another injection point, or `None` if it cannot be injected there.
    pub fn at_point(&self, to: InjectionPoint) -> Option<Fault> {
        let mut fault = self.clone();
        match &mut fault {
            Fault::Partition { at, .. }
            | Fault::SlowLink { at, .. }
            | Fault::First { at, .. }
            | Fault::Reset { at, .. } => match to {
                InjectionPoint::At(instant) => *at = instant,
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
