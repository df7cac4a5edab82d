//! Stable names for messages, records and timers. Adding a fault renames nothing outside its causal future.

use super::payload::{Payload, Subject};
use super::trace::NodeId;
use serde::Serialize;

/// A message's stable name. The ordinal counts from 1, across restarts, among messages whose other fields are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct MessageName {
    pub to: NodeId,
    pub kind: &'static str,
    pub subject: Subject,
    pub from: NodeId,
    pub ordinal: u32,
}

/// The stable name of a record or a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct LocalName {
    pub node: NodeId,
    pub kind: &'static str,
    pub subject: Subject,
    pub ordinal: u32,
}

/// A name without its ordinal: the key of a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CounterKey {
    pub purpose: Purpose,
    pub node: NodeId,
    pub peer: NodeId,
    pub kind: &'static str,
    pub subject: Subject,
}

/// A namespace of ordinals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Purpose {
    Message,
    Record,
    Timer,
    Disconnect,
}

impl CounterKey {
    pub fn message(from: NodeId, to: NodeId, payload: &dyn Payload) -> CounterKey {
        CounterKey { purpose: Purpose::Message, node: from, peer: to, kind: payload.kind(), subject: payload.subject() }
    }

    pub fn named(name: &MessageName) -> CounterKey {
        let MessageName { from, to, kind, subject, .. } = *name;
        CounterKey { purpose: Purpose::Message, node: from, peer: to, kind, subject }
    }

    pub fn of_local(purpose: Purpose, name: &LocalName) -> CounterKey {
        let LocalName { node, kind, subject, .. } = *name;
        CounterKey { purpose, node, peer: node, kind, subject }
    }

    /// The key that counts how often `peer` was notified that `node` crashed.
    pub fn disconnect(node: NodeId, peer: NodeId) -> CounterKey {
        CounterKey { purpose: Purpose::Disconnect, node, peer, kind: "reset", subject: Subject::NONE }
    }

    pub fn local(purpose: Purpose, node: NodeId, payload: &dyn Payload) -> CounterKey {
        CounterKey { purpose, node, peer: node, kind: payload.kind(), subject: payload.subject() }
    }
}

/// A point in a node's execution that a fault can be anchored to.
///
/// Written in links as `commit.1:p1*2` (sent), `c:prepare.1` (received), `write:prepared.1`, `durable:prepared.1`
/// (fsync complete) and `timer:votes.1` (fired).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Anchor {
    Sends(MessageName),
    Receives(MessageName),
    Writes(LocalName),
    Durable(LocalName),
    Fires(LocalName),
}

impl Anchor {
    /// The node at which it happens.
    pub fn node(&self) -> NodeId {
        match self {
            Anchor::Sends(name) => name.from,
            Anchor::Receives(name) => name.to,
            Anchor::Writes(name) | Anchor::Durable(name) | Anchor::Fires(name) => name.node,
        }
    }
}
