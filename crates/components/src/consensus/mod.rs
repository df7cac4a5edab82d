//! What consensus protocols share: who is a majority, how a group changes its members, the clients with the counter that they
//! use, and the network and disks that all of them meet.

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
pub use members::{Change, Members, Refusal};
pub use number::Number;
pub use voters::{Tally, Voters};

use faultline_protocol::prelude::*;
use faultline_sim::topology::NodeSpec;

/// The smallest number of servers of which any two groups have one in common.
pub const fn majority(servers: usize) -> usize {
    servers / 2 + 1
}

/// Whether that node is a server of the group.
pub fn is_server(node: NodeId, topology: &Topology) -> bool {
    matches!(topology.nodes[node.index()].position, Position::Decider | Position::Service(_))
}

/// A server of the group, by its number from 1. The first stands where others have one that decides.
pub fn server<R: Role>(number: u8, name: fn(NodeId) -> &'static str, disk: Distribution, setup: &R::Setup) -> NodeSpec {
    let position = if number == 1 { Position::Decider } else { Position::Service(number) };
    node::<R>(name(NodeId(number)), Text::new("Server", "服务器"), position, disk, setup)
}
