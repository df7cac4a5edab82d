//! Ground truth for stale reads and lost writes, from the trace rather than the store's timestamps or version vectors.
//! Monitors and measures share it.

use super::disk::Record;
use super::message::Message;
use faultline_components::register::calls::{Event, Reply};
use faultline_components::register::{Verb, WriteOrder};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use faultline_sim::trace::{Step, Trace};
use std::collections::BTreeSet;
use std::mem::replace;

/// Detects stale reads.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Freshness {
    order: WriteOrder,
    /// Of the acknowledged writes the one that was called last; and which that was when each client began to read.
    newest: Option<u32>,
    owed: SortedMap<NodeId, Option<u32>>,
}

/// A read that was answered.
pub enum Reading {
    Fresh,
    /// It found only what is older than a write that was acknowledged before it began.
    Stale {
        found: Vec<u32>,
        missed: u32,
    },
}

impl Freshness {
    /// Processes a step, and classifies the read that ends in it, if any.
    pub fn see(&mut self, step: Step, trace: &Trace) -> Option<Reading> {
        match self.order.see::<Message>(step, trace)? {
            Event::Called(Verb::Read) => _ = self.owed.insert(step.node, self.newest),
            Event::Ended(Verb::Write(value), Reply::Done) => {
                self.newest = self.newest.into_iter().chain([value]).max_by_key(|value| self.order.called(*value));
            }
            Event::Ended(_, Reply::Found(found)) => {
                let owed = self.owed.remove(&step.node).flatten();
                let missed = owed.filter(|owed| found.iter().all(|value| self.order.precedes(*value, *owed)));
                return Some(missed.map_or(Reading::Fresh, |missed| Reading::Stale { found, missed }));
            }
            _ => {}
        }
        None
    }
}

/// Detects lost writes. A write is *kept* while a disk has it or a write that replaced it.
///
/// Where clients read before each write, a write replaces just what was read. Clients that also write without reading
/// mean to overwrite: their write replaces all that they have seen, and what a server had that took it before its
/// acknowledgement. It may pass over a write that was under way at the same time, as at a single server. A greater
/// timestamp alone replaces nothing.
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
                let is_under_way = |value: &u32| clients_overwrite && !self.order.is_acknowledged(*value);
                for new in disk.versions.values().into_iter().filter(|new| !before.contains(new)).filter(is_under_way) {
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
        let is_passed_over = |value| clients_overwrite && kept.iter().any(|other| self.order.overlap(value, *other));
        self.order.acknowledged().filter(|value| !kept.contains(value) && !is_passed_over(*value)).collect()
    }
}
