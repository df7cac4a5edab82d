//! Disk stalls: custom faults that the simulator applies itself, so every protocol has them.
//!
//! A stalled disk accepts writes but completes no fsync. The process keeps running, and the stall outlasts a restart.

use super::time::Span;
use super::trace::NodeId;
use super::world::{Action, Due, World};

/// The key of the custom fault that stalls a node's disk.
pub const STALL: &str = "stall-disk";
/// The key of the custom fault that ends the stall.
pub const RESUME: &str = "resume-disk";

impl World {
    pub fn is_disk_stalled(&self, node: NodeId) -> bool {
        self.runtimes[node.index()].is_disk_stalled
    }

    /// Removes the node's fsyncs from the event queue. Returns false if the disk is already stalled.
    pub(super) fn stall_disk(&mut self, node: NodeId) -> bool {
        let runtime = &mut self.runtimes[node.index()];
        for sync in &runtime.syncs {
            self.event_queue.remove(&sync.due);
        }
        runtime.inbox.retain(|(_, action)| !matches!(action, Action::Sync(_)));
        !std::mem::replace(&mut runtime.is_disk_stalled, true)
    }

    /// Schedules the pending fsyncs again, in order and none earlier than it was due. Returns false if there is no stall.
    pub(super) fn resume_disk(&mut self, node: NodeId) -> bool {
        let runtime = &mut self.runtimes[node.index()];
        if !std::mem::take(&mut runtime.is_disk_stalled) {
            return false;
        }

        let mut earliest = self.now;
        for sync in &mut runtime.syncs {
            sync.due = Due::sync(sync.due.at.max(earliest), &sync.last.1);
            earliest = sync.due.at + Span::micros(1);
            self.event_queue.insert(sync.due, Action::Sync(node));
        }
        true
    }
}
