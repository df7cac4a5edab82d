//! The steps of a random walk.

use faultline_sim::name::MessageName;
use faultline_sim::payload::Subject;
use faultline_sim::trace::NodeId;

/// An event at one node, with its immediate consequences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Step {
    /// Unique within the walk.
    pub number: u32,
    /// The exchange that it belongs to.
    pub exchange: u32,
    pub cause: Cause,
    pub extent: Extent,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Cause {
    /// The node is asked to perform an operation.
    Requested { node: NodeId, key: &'static str, arguments: Vec<u32> },
    /// A timer fires.
    Fires { node: NodeId, kind: &'static str, subject: Subject },
    /// The message that step `by` sent under this name arrives, or else the closest match.
    Arrives { by: u32, name: MessageName },
    /// A slow fsync completes.
    Syncs(NodeId),
    /// The node loses power and its unsynced writes, and restarts.
    LosesPower(NodeId),
}

/// How far a step goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Extent {
    /// The node still waits for its disk.
    Begun,
    /// Its writes are durable.
    Durable,
    /// The requester has also received the response.
    Answered,
}

impl Cause {
    /// The node at which the event occurs.
    pub fn node(&self) -> NodeId {
        match *self {
            Cause::Requested { node, .. } | Cause::Fires { node, .. } => node,
            Cause::Syncs(node) | Cause::LosesPower(node) => node,
            Cause::Arrives { name, .. } => name.to,
        }
    }

    /// Swaps the roles of two nodes.
    pub fn swap(&mut self, one: NodeId, other: NodeId) {
        let swap = |node: &mut NodeId| {
            if *node == one || *node == other {
                *node = if *node == one { other } else { one };
            }
        };
        match self {
            Cause::Requested { node, .. } | Cause::Fires { node, .. } => swap(node),
            Cause::Syncs(node) | Cause::LosesPower(node) => swap(node),
            Cause::Arrives { name, .. } => [&mut name.from, &mut name.to].into_iter().for_each(swap),
        }
    }
}
