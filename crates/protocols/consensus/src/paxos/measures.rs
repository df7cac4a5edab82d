//! Measures of one decision, including those of the replicated logs so that they can be compared.

use super::history::requests;
use super::properties::property::CHOSEN;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_components::consensus::measures::{costs, without_leader};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

pub fn measures(run: &Finished) -> Vec<Measure> {
    let trace = run.trace;
    let mut requests = requests(trace, trace.steps.len());
    let sent = |kind: &'static str| trace.messages.iter().filter(move |message| message.name.kind == kind);
    let rounds: SortedSet<Subject> = sent("prepare").map(|message| message.name.subject).collect();
    let rounds = || Total::of(rounds.len() as u64);

    // All clients wait for the same decision, like one client of a log that retries at different servers.
    let answered = requests.iter().filter(|request| request.response.is_some());
    let decided_at = answered.map(|request| request.times(trace).1).min();
    let latency = requests.first().map(|first| run.duration(first.times(trace).0, decided_at));
    let first = |kind| sent(kind).map(|message| trace.steps[message.sent as usize].at).min();
    // An announcement of a value that no quorum has accepted teaches nothing.
    let learned = first("chosen").filter(|_| run.unmet_since(CHOSEN.id).is_none());
    let until_chosen = first("prepare").map(|start| run.duration(start, learned));

    // A proposer that has learned the value from another one is not waiting any more.
    let has_learned = |node| {
        let mut delivered = sent("chosen").flat_map(|message| &message.ends).map(|end| trace.steps[*end as usize]);
        delivered.any(|step| step.node == node && matches!(step.kind, StepKind::Deliver(_)))
    };
    requests.retain(|request| request.response.is_some() || !has_learned(request.client));

    let measure = |id, en, zh, unit, total: Total| run.measure(id, Text::new(en, zh), unit, total);
    let mut measures = costs(&requests, run);
    measures.extend([
        measure("rounds", "Proposal numbers used", "用过的提案编号数", Unit::Count, rounds()),
        measure(
            "known-after",
            "Time from the first Prepare until the value is learned",
            "从发出首个 Prepare 到得知选定值的耗时",
            Unit::Micros,
            until_chosen.unwrap_or_default(),
        ),
        measure(
            "longest-wait",
            "Time to the first response",
            "从首次请求到首个响应的耗时",
            Unit::Micros,
            latency.unwrap_or_default(),
        ),
        measure("elections", "Elections started", "发起选举的次数", Unit::Count, rounds()),
        // There is no leader, so there is no leaderless time.
        without_leader(Total::default(), run),
    ]);
    measures
}
