//! Cost measures, computed from the trace in the same way for every strategy.

use super::message::{Message, Step};
use super::tables::is_early;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_components::store::{self, Response};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

#[derive(Default)]
struct Counts {
    accepted: SortedMap<Step, Instant>,
    /// When the database first applied a step, or rejected it as stale.
    settled: SortedMap<Step, Instant>,
    applied: SortedSet<Step>,
    repeated: u64,
    refused: u64,
}

impl Counts {
    fn sent(&mut self, message: &Message, at: Instant) {
        if let Some(step) = message.accepts() {
            self.accepted.entry(step).or_insert(at);
        }
        let Message::Store(store::Message::Response { call, response }) = message else { return };
        match response {
            Response::RolledBack(_) => self.refused += 1,
            _ => self.repeated += u64::from(!self.applied.insert(call.step)),
        }
        if !matches!(response, Response::RolledBack(found) if is_early(call.step, *found)) {
            self.settled.entry(call.step).or_insert(at);
        }
    }
}

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let mut counts = Counts::default();
    for message in &trace.messages {
        if let Some(payload) = message.payload.get() {
            counts.sent(payload, trace.steps[message.sent as usize].at);
        }
    }
    let Counts { accepted, settled, repeated, refused, .. } = counts;
    let unfinished = accepted.keys().filter(|step| !settled.contains_key(*step)).count() as u64;
    let last = if unfinished == 0 { settled.values().copied().max() } else { None };
    let throughput = run.per_second(settled.len() as u64, Instant::START, last);
    let latencies = accepted.iter().map(|(step, at)| run.duration(*at, settled.get(step).map(|end| *end.max(at))));
    let measure = |id, en, zh, unit, total| run.measure(id, Text::new(en, zh), unit, total);
    vec![
        measure("throughput", "Steps per second", "每秒处理的步骤数", Unit::Count, throughput),
        measure("longest-wait", "Maximum latency", "最大延迟", Unit::Micros, Total::longest(latencies)),
        measure("unfinished", "Unfinished steps", "未完成的步骤数", Unit::Count, Total::of(unfinished)),
        measure("repeated", "Duplicate writes", "重复执行的步骤数", Unit::Count, Total::of(repeated)),
        measure("refused", "Rejected writes", "被拒绝的写入数", Unit::Count, Total::of(refused)),
    ]
}
