//! Measures of one decision, including those of the replicated logs so that they can be compared.

use super::history::requests;
use faultline_check::measure::{Measure, Total, Unit};
use faultline_components::consensus::measures::{costs, without_leader};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::{Ending, Trace};

pub fn measures(trace: &Trace, ending: Ending) -> Vec<Measure> {
    let requests = requests(trace, trace.steps.len());
    let sent = |kind: &'static str| trace.messages.iter().filter(move |message| message.name.kind == kind);
    let rounds: SortedSet<Subject> = sent("prepare").map(|message| message.name.subject).collect();
    // All clients wait for the same decision, like one client of a log that retries at different servers.
    let decided_at = requests.iter().map(|request| request.times(trace).1).min();
    let latency =
        requests.first().zip(decided_at).map(|(first, decided_at)| decided_at.since(first.times(trace).0).as_micros());
    let measure = |id, en, zh, unit, total: Total| Measure::of(id, Text::new(en, zh), unit, total, ending);
    let first = |kind| sent(kind).map(|message| trace.steps[message.sent as usize].at).min();
    let chosen = first("chosen");
    let until_chosen = first("prepare").map(|start| chosen.unwrap_or(trace.end()).since(start).as_micros());
    let rounds = || Total::of(rounds.len() as u64);
    let mut measures = costs(&requests, trace, ending);
    measures.extend([
        measure("rounds", "Proposal numbers used", "用过的提案编号数", Unit::Count, rounds()),
        measure(
            "known-after",
            "Time from the first Prepare until the value is learned",
            "从发出首个 Prepare 到得知选定值的耗时",
            Unit::Micros,
            Total { value: until_chosen, goes_on: chosen.is_none() },
        ),
        measure(
            "longest-wait",
            "Time to the first response",
            "从首次请求到首个响应的耗时",
            Unit::Micros,
            Total { value: latency, goes_on: requests.iter().all(|request| request.answer.is_none()) },
        ),
        measure("elections", "Elections", "选举次数", Unit::Count, rounds()),
        // There is no leader, so there is no leaderless time.
        without_leader(Total::default(), ending),
    ]);
    measures
}
