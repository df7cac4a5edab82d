//! The keys of a Redis that were set with `nx` and a TTL. Pictures show them as locks.

use crate::node::ProgramNode;
use faultline_lang::{Body, Component, Message, Observed, System};
use faultline_sim::trace::NodeId;

/// A key as it was last set. It is no part of its node's identity.
#[derive(Clone)]
pub(crate) struct Lock {
    pub key: String,
    pub owner: NodeId,
    /// Its TTL, in microseconds.
    pub length: i64,
}

pub(crate) fn is_set(system: &System, node: u8, message: &Message) -> bool {
    system.component(node) == Some(Component::Redis) && system.module.name(message.method) == "set"
}

/// The node's locks after a `set` that has changed it. `now` is the reading of its clock.
pub(crate) fn after_set(node: &ProgramNode, owner: NodeId, set: &Message, now: i64) -> Vec<Lock> {
    let system = node.system();
    let Body::Request { arguments, .. } = &set.body else { return node.locks.to_vec() };
    let is_exclusive = matches!(system.observe(arguments).get(4), Some(Observed::Bool(true)));
    let key = system.named_arguments(set, node.me).into_iter().next().map(|(_, key)| key).unwrap_or_default();
    let expiries = system.expiries(node.me, node.latest());

    let mut locks = node.locks.to_vec();
    locks.retain(|lock| lock.key != key && expiries.iter().any(|(own, _)| *own == lock.key));
    if is_exclusive && let Some((_, at)) = expiries.iter().find(|(own, _)| *own == key) {
        locks.push(Lock { key, owner, length: at - now });
    }
    locks
}

/// Those that have not expired and are not deleted, each with the reading of the node's clock at which it expires.
pub(crate) fn held(node: &ProgramNode) -> Vec<(&Lock, i64)> {
    if node.locks.is_empty() {
        return Vec::new();
    }
    let expiries = node.system().expiries(node.me, node.snapshot());
    node.locks.iter().filter_map(|lock| Some((lock, expiries.iter().find(|(key, _)| *key == lock.key)?.1))).collect()
}
