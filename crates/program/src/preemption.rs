//! The entry of a link that makes statements race inside a `Database` (`docs/reference/databases.md`).

use crate::node::ProgramNode;
use faultline_protocol::{Argument, CustomFault};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

pub const PREEMPT: &str = "preempt-statement";
pub const STEP_MAX: u32 = 1_000;
pub const MILLIS_MAX: u32 = 600_000;

pub(crate) static OPERATIONS: &[CustomFault] = &[CustomFault {
    key: PREEMPT,
    name: Text::new("A statement is preempted", "语句执行被抢占"),
    help: Text::new(
        "Holds one of the next steps, such as taking a lock, while the other sessions go on.",
        "暂停接下来的某一步（例如加锁），其他会话继续执行。",
    ),
    applies: is_database,
    arguments: &[
        Argument::number("step", "step", "步骤", 1..=STEP_MAX),
        Argument::number("milliseconds", "milliseconds", "持续时长（毫秒）", 1..=MILLIS_MAX),
    ],
}];

pub fn is_database(node: NodeId, topology: &Topology) -> bool {
    let program = topology.nodes.get(node.index()).and_then(|spec| ProgramNode::of(&*spec.node));
    program.is_some_and(|program| program.system().nodes[node.index()].schema.is_some())
}
