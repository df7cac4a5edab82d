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
    let known = requests.iter().map(|asked| asked.times(trace).1).min();
    let lasted = requests.first().zip(known).map(|(first, known)| known.since(first.times(trace).0).as_micros());
    let line = |id, en, zh, unit, total: Total| Measure::of(id, Text::new(en, zh), unit, total, ending);
    let first = |kind| sent(kind).map(|message| trace.steps[message.sent as usize].at).min();
    let chosen = first("chosen");
    let until_chosen = first("prepare").map(|asked| chosen.unwrap_or(trace.end()).since(asked).as_micros());
    let rounds = || Total::of(rounds.len() as u64);
    let mut measures = costs(&requests, trace, ending);
    measures.extend([
        line("rounds", "Proposal numbers used", "用过的提案编号数", Unit::Count, rounds()),
        line(
            "known-after",
            "Time from the first Prepare until the value is learned",
            "从首个 Prepare 到得知选定值的耗时",
            Unit::Micros,
            Total { value: until_chosen, goes_on: chosen.is_none() },
        ),
        line(
            "longest-wait",
            "Time to the first response",
            "从首次请求到首个响应",
            Unit::Micros,
            Total { value: lasted, goes_on: requests.iter().all(|asked| asked.answer.is_none()) },
        ),
        line("elections", "Elections", "选举次数", Unit::Count, rounds()),
        // There is no leader, so there is no leaderless time.
        without_leader(Total::default(), ending),
    ]);
    measures
}
