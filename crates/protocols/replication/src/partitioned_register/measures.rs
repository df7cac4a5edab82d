//! Lost writes, computed from a trace.

use super::lost_writes::Writes;
use super::message::Message;
use super::replica::{Content, Record};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::Trace;

/// The values of the acknowledged writes that no replica accounts for at the end of the run.
pub(crate) fn lost(trace: &Trace) -> Vec<u32> {
    let mut writes = Writes::default();
    let mut disks = SortedMap::<NodeId, Content>::new();
    for step in &trace.steps {
        writes.see(*step, trace);
        if let Some(content) = on_disk(step.kind, trace) {
            disks.entry(step.node).or_default().merge(content);
        }
    }
    writes.lost(disks.values())
}

/// The content that a step proves to be on its node's disk. A record that survives a crash without an fsync only shows
/// up in the resync message.
fn on_disk(step: StepKind, trace: &Trace) -> Option<&Content> {
    match step {
        StepKind::Durable(record) => match trace.local(record).payload.get()? {
            Record::Copy { content, .. } => Some(content),
            Record::Epoch(_) => None,
        },
        StepKind::Send(message) => match trace.message(message).payload.get()? {
            Message::CatchUp { content } => Some(content),
            _ => None,
        },
        _ => None,
    }
}
