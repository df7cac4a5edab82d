//! A proposer's operations in a sandbox.

use faultline_protocol::prelude::*;

pub(super) const PROPOSE: CustomFault = CustomFault {
    key: "propose",
    name: Text::new("Propose", "发起提案"),
    help: Text::new("The proposer starts phase 1 with a new proposal number.", "提议者用新的提案编号发起 Prepare。"),
    applies: is_proposer,
    arguments: &[],
};

pub(super) const TIME_OUT: CustomFault = CustomFault {
    key: "force-timeout",
    name: Text::new("Time out now", "立即超时"),
    help: Text::new(
        "The proposer abandons its round and retries with a higher proposal number.",
        "提议者放弃当前这一轮，用更大的提案编号重试。",
    ),
    applies: is_proposer,
    arguments: &[],
};

fn is_proposer(node: NodeId, topology: &Topology) -> bool {
    topology.nodes[node.index()].position == Position::Initiator
}
