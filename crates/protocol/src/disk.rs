//! The names of the simulator's disk custom faults, which a link may use at any node that has a disk.

use super::CustomFault;
use faultline_sim::disk::{RESUME, STALL};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// No protocol declares these. Of the searches, only the default one injects them.
pub static CUSTOM_FAULTS: &[CustomFault] = &[
    CustomFault {
        key: STALL,
        name: Text::new("The disk stalls", "磁盘 I/O 挂起"),
        help: Text::new("No fsync completes; the process keeps running.", "fsync 一直阻塞，进程照常运行。"),
        applies: has_disk,
        arguments: &[],
    },
    CustomFault {
        key: RESUME,
        name: Text::new("The disk resumes", "磁盘恢复"),
        help: Text::new("Any pending fsyncs now complete.", "积压的 fsync 依次完成。"),
        applies: has_disk,
        arguments: &[],
    },
];

fn has_disk(node: NodeId, topology: &Topology) -> bool {
    topology.nodes.get(node.index()).is_some_and(|spec| spec.node.has_disk())
}

/// The custom fault with this key, among those that a protocol declares and the disk's.
pub fn custom_fault(declared: &'static [CustomFault], key: &str) -> Option<&'static CustomFault> {
    declared.iter().chain(CUSTOM_FAULTS).find(|custom_fault| custom_fault.key == key)
}
