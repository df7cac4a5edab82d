//! Ground truth for stale reads and lost writes, from the trace rather than the store's timestamps or version vectors.
//! Monitors and measures share it.

use super::disk::Record;
use super::message::Message;
use crate::components::register::calls::{Event, Reply};
use crate::components::register::{Verb, WriteOrder};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Step, Trace};
use std::collections::BTreeSet;
use std::mem::replace;

/// Detects stale reads.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Freshness {
    order: WriteOrder,
    /// The last-invoked acknowledged write. `owed` is its value when each client's read began.
    newest: Option<u32>,
    owed: SortedMap<NodeId, Option<u32>>,
}

/// The classification of a completed read.
pub enum ReadOutcome {
    Fresh,
    /// It returned only values older than a write acknowledged before it began.
    Stale {
        found: Vec<u32>,
        missed: u32,
    },
}

impl Freshness {
    /// Processes a step, and classifies the read that ends in it, if any.
    pub fn see(&mut self, step: Step, trace: &Trace) -> Option<ReadOutcome> {
        match self.order.see::<Message>(step, trace)? {
            Event::Called(Verb::Read) => _ = self.owed.insert(step.node, self.newest),
            Event::Ended(Verb::Write(value), Reply::Done) => {
                self.newest = self.newest.into_iter().chain([value]).max_by_key(|value| self.order.called(*value));
            }
            Event::Ended(_, Reply::Found(found)) => {
                let owed = self.owed.remove(&step.node).flatten();
                let missed = owed.filter(|owed| found.iter().all(|value| self.order.precedes(*value, *owed)));
                return Some(missed.map_or(ReadOutcome::Fresh, |missed| ReadOutcome::Stale { found, missed }));
            }
            _ => {}
        }
        None
    }
}

/// Detects lost writes. A write is *kept* while a disk has it or a write that replaced it.
///
/// With read-modify-write clients, a write replaces only what was read. Blind writes are meant to overwrite: they
/// replace everything that their client has seen, and whatever a server held when it stored the write before its
/// acknowledgement. As on a single server, they may also overwrite a concurrent write. A greater timestamp alone
/// replaces nothing.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Losses {
    order: WriteOrder,
    /// What each client has seen since its last write, with that write.
    seen: SortedMap<NodeId, Vec<u32>>,
    replaces: SortedMap<u32, Vec<u32>>,
    deleted: Vec<u32>,
    on_disk: SortedMap<NodeId, Vec<u32>>,
}

impl Losses {
    /// Processes a step, and returns whether it may have lost a write.
    pub fn see(&mut self, step: Step, trace: &Trace, clients_overwrite: bool) -> bool {
        let event = self.order.see::<Message>(step, trace);
        let seen = self.seen.entry(step.node).or_default();
        match (event, step.kind) {
            (Some(Event::Called(Verb::Write(value))), _) => _ = self.replaces.insert(value, replace(seen, vec![value])),
            (Some(Event::Called(Verb::Delete)), _) => self.deleted.append(seen),
            (Some(Event::Ended(_, Reply::Found(values))), _) if clients_overwrite => seen.extend(values),
            (Some(Event::Ended(_, Reply::Found(values))), _) => *seen = values,
            (Some(Event::Ended(_, Reply::Done)), _) => return true,
            (_, StepKind::Durable(record)) => {
                let Some(Record { disk, .. }) = trace.local(record).payload.get() else { return false };
                let values = disk.values();
                let before = self.on_disk.insert(step.node, values.clone()).unwrap_or_default();
                let is_in_flight = |value: &u32| clients_overwrite && !self.order.is_acknowledged(*value);
                for new in disk.versions.values().into_iter().filter(|new| !before.contains(new)).filter(is_in_flight) {
                    self.replaces.entry(new).or_default().extend(&before);
                }
                return before.iter().any(|value| !values.contains(value));
            }
            _ => {}
        }
        false
    }

    /// The acknowledged writes that are not kept.
    pub fn lost(&self, clients_overwrite: bool) -> Vec<u32> {
        let mut kept = BTreeSet::new();
        let mut reached: Vec<u32> = self.on_disk.values().flatten().chain(&self.deleted).copied().collect();
        while let Some(value) = reached.pop() {
            if kept.insert(value) {
                reached.extend(self.replaces.get(&value).into_iter().flatten());
            }
        }
        let is_overwritten = |value| clients_overwrite && kept.iter().any(|other| self.order.overlap(value, *other));
        self.order.acknowledged().filter(|value| !kept.contains(value) && !is_overwritten(*value)).collect()
    }
}
