//! The operations of every lock's sandbox.
//!
//! There, a holder writes at once and then periodically, so that a pause at any moment can lead to a stale write. It
//! keeps a renewed lock until the user releases it, and releases any other lock after a few writes.

use super::CLIENTS_MAX;
use faultline_protocol::prelude::*;

pub(super) const ACQUIRE: &str = "acquire";
pub(super) const RELEASE: &str = "release";

pub(crate) static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: ACQUIRE,
        name: Text::new("Acquire the lock", "加锁"),
        help: Text::new("The client requests the lock and waits for it.", "客户端请求加锁，并一直等待。"),
        applies: is_client,
        arguments: &[],
    },
    CustomFault {
        key: RELEASE,
        name: Text::new("Release the lock", "解锁"),
        help: Text::new("The holder stops writing and releases the lock.", "持有者停止写入，释放锁。"),
        applies: is_client,
        arguments: &[],
    },
];

fn is_client(node: NodeId, topology: &Topology) -> bool {
    matches!(topology.nodes[node.index()].position, Position::Service(..=CLIENTS_MAX))
}
