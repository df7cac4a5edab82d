//! Components shared by the consensus protocols: quorums, membership, the replicated counter and its clients, and
//! common parameters and measures.

pub mod cards;
pub mod client;
pub mod counter;
pub mod history;
pub mod measures;
pub mod members;
pub mod number;
pub mod parameters;
pub mod requests;
#[cfg(test)]
mod tests;
pub mod voters;
pub mod write_once;

pub use counter::{Counter, Request};
pub use members::{Members, MembershipChange, Refusal};
pub use number::Number;
pub use voters::{Tally, Voters};

use faultline_protocol::prelude::*;
use faultline_sim::topology::NodeSpec;

/// The majority quorum size: any two sets of this many servers overlap.
pub const fn majority(servers: usize) -> usize {
    servers / 2 + 1
}

/// Whether the node is a server rather than a client.
pub fn is_server(node: NodeId, topology: &Topology) -> bool {
    matches!(topology.nodes[node.index()].position, Position::Decider | Position::Service(_))
}

/// The server with this number, starting at 1. Server 1 takes the position of other protocols' coordinator.
pub fn server<R: Role>(number: u8, name: fn(NodeId) -> &'static str, disk: Distribution, setup: &R::Setup) -> NodeSpec {
    let position = if number == 1 { Position::Decider } else { Position::Service(number) };
    node::<R>(name(NodeId(number)), Text::new("Server", "服务器"), position, disk, setup)
}
