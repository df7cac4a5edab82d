//! Measures shared by the consensus protocols, so that they can be compared: cost, latency and failover time.

use super::client::ClientMessages;
use super::requests::{TrackedRequest, requests};
use crate::leading::Leading;
use crate::partition;
use faultline_check::linearizable::CounterCall;
use faultline_check::measure::{Finished, Interval, Measure, Total, Unit, stretches_of, traffic};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::{Message, StepIndex, Trace};

/// The measures of a run with clients of `M`. `election` is the kind of message that starts an election.
pub fn measures<M: ClientMessages>(run: &Finished, election: &str) -> Vec<Measure> {
    let Finished { trace, faults, .. } = *run;
    let requests = requests::<M>(trace, trace.steps.len());
    let longest = Total::longest(latencies(&requests, run));
    // A leader sends the same message to new members, which starts no election.
    let is_from_leader = |message: &Message| {
        let sent = trace.event_of(message.sent);
        let mut terms = stretches_of(trace, ConditionKind::Leads).filter(|term| term.node == message.name.from);
        terms.any(|term| term.from <= sent && term.to.is_none_or(|to| sent < to))
    };
    let elections = trace.messages.iter().filter(|message| message.name.kind == election && !is_from_leader(message));
    // The requests of one election share a sender and a send time.
    let election_of = |sent: &Message| (sent.name.from, trace.steps[sent.sent as usize].at);
    let elections: SortedSet<(NodeId, Instant)> = elections.map(election_of).collect();
    let terms = stretches_of(trace, ConditionKind::Leads).map(|term| (term.node, Interval::of(trace, term)));
    let leading = Leading::of(run, terms);
    let measure = |id, en, zh, unit, total: Total| run.measure(id, Text::new(en, zh), unit, total);
    let mut measures = costs(&requests, run);
    measures.extend([
        measure("longest-wait", "Longest client wait", "客户端最长等待时间", Unit::Micros, longest),
        measure("elections", "Elections started", "发起选举的次数", Unit::Count, Total::of(elections.len() as u64)),
        without_leader(leading.without, run),
        measure("two-leaders", "Time with two leaders", "两个 Leader 并存的时间", Unit::Micros, leading.several),
    ]);
    if let Some(timeline) = partition::timeline(timed(&requests, trace), trace, faults) {
        measures.extend(partition::measures(&timeline.requests, Some(&timeline), run));
    }
    measures
}

/// The clients' requests around the run's first partition, if it has one.
pub fn timeline<M: ClientMessages>(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
    partition::timeline(timed(&requests::<M>(trace, trace.steps.len()), trace), trace, faults)
}

/// The measures that every protocol starts with: messages, fsyncs, completed requests and latency.
pub fn costs<C, A: Copy>(requests: &[TrackedRequest<C, A>], run: &Finished) -> Vec<Measure> {
    let messages = run.trace.messages.len() as u64;
    let answered = requests.iter().filter(|request| request.response.is_some()).count() as u64;
    let median = Total::percentile(&latencies(requests, run), 50);
    let measure = |id, en, zh, unit, total: Total| run.measure(id, Text::new(en, zh), unit, total);

    let mut costs = traffic(run);
    costs.extend([
        measure("answered", "Completed requests", "完成的请求数", Unit::Count, Total::of(answered)),
        measure(
            "messages-per-answer",
            "Messages per request, including heartbeats",
            "每个请求的消息数（含心跳）",
            Unit::Tenths,
            Total { value: (messages * 10 + answered / 2).checked_div(answered), goes_on: false },
        ),
        measure("answer-time", "Median latency", "请求延迟（中位数）", Unit::Micros, median),
    ]);
    costs
}

/// The measure for the longest time without a leader.
pub fn without_leader(longest: Total, run: &Finished) -> Measure {
    let name = Text::new("Longest time without a leader", "无 Leader 的最长时间");
    run.measure("without-leader", name, Unit::Micros, longest)
}

/// How long each request waited. A client that crashes stops waiting, unless it restarts and repeats the request.
fn latencies<C, A: Copy>(requests: &[TrackedRequest<C, A>], run: &Finished) -> Vec<Total> {
    let mut latencies = Vec::new();
    for (index, request) in requests.iter().enumerate() {
        let (called, ended) = request.times(run.trace);
        if request.response.is_some() {
            latencies.push(run.duration(called, Some(ended)));
            continue;
        }

        let has_successor = requests[index + 1..].iter().any(|later| later.client == request.client);
        let is_abandoned = has_successor || run.is_down(request.client);
        let crash = run.outages(request.client).map(|outage| outage.from).find(|crash| *crash >= called);
        latencies.push(run.duration(called, crash.filter(|_| is_abandoned)));
    }
    latencies
}

/// An increment is lost if a later one returns the same value.
fn timed(requests: &[TrackedRequest<CounterCall, u32>], trace: &Trace) -> Vec<TimedRequest> {
    let mut last_returned: SortedMap<u32, StepIndex> = SortedMap::new();
    for (step, value) in
        requests.iter().filter(|request| request.call == CounterCall::Add).filter_map(|request| request.response)
    {
        let last = last_returned.entry(value).or_default();
        *last = step.max(*last);
    }
    let timed = |request: &TrackedRequest<CounterCall, u32>| {
        let writes = request.call == CounterCall::Add;
        let (called, ended) = request.times(trace);
        let service = match request.response {
            None => Service::Failed,
            Some((step, value)) if writes && last_returned.get(&value) != Some(&step) => Service::Lost,
            Some(_) => Service::Served,
        };
        TimedRequest { client: request.client, writes, called, ended, service }
    };
    requests.iter().map(timed).collect()
}
