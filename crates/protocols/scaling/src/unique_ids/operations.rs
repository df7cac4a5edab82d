//! The sandbox's operations.

use faultline_protocol::prelude::*;

pub(super) const GET_ID: &str = "get-id";
pub(super) const BURST: &str = "burst";

pub(super) const BURST_PER_GENERATOR: usize = 2;

pub(super) static OPERATIONS: &[CustomFault] = &[
    CustomFault {
        key: GET_ID,
        name: Text::new("Get an ID", "取号"),
        help: Text::new("Requests one ID from a generator.", "向一个发号器申请一个 ID。"),
        applies: |node, topology| topology.name(node) == "c",
        arguments: &[Argument::number("generator", "Generator", "发号器", 1..=4)],
    },
    CustomFault {
        key: BURST,
        name: Text::new("Send a burst", "并发取号"),
        help: Text::new("Requests two IDs from every generator at once.", "同时向每个发号器申请两个 ID。"),
        applies: |node, topology| topology.name(node) == "c",
        arguments: &[],
    },
];
