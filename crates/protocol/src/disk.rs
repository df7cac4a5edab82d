//! The names of the simulator's disk interventions, which a link may use at any node that has a disk.

use super::Intervention;
use faultline_sim::disk::{RESUME, STALL};
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

/// No protocol declares these. Of the searches, only the default one injects them.
pub static INTERVENTIONS: &[Intervention] = &[
    Intervention {
        key: STALL,
        name: Text::new("The disk stalls", "磁盘 I/O 挂起"),
        help: Text::new("No fsync completes; the process keeps running.", "fsync 一直阻塞，进程照常运行。"),
        applies: has_disk,
        arguments: &[],
    },
    Intervention {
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

/// The intervention with this key, among those that a protocol declares and the disk's.
pub fn intervention(declared: &'static [Intervention], key: &str) -> Option<&'static Intervention> {
    declared.iter().chain(INTERVENTIONS).find(|intervention| intervention.key == key)
}
