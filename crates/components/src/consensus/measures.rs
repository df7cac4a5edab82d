//! Measures shared by the consensus protocols, so that they can be compared: cost, latency and failover time.

use super::client::ClientMessages;
use super::requests::{TrackedRequest, requests};
use crate::leading::Leading;
use crate::partition;
use faultline_check::linearizable::CounterCall;
use faultline_check::measure::{Measure, Total, Unit, nearest_rank};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::{Ending, Message, StepIndex, Trace};

/// The measures of a run with clients of `M`. `election` is the kind of message that starts an election.
pub fn measures<M: ClientMessages>(trace: &Trace, faults: &[Fault], ending: Ending, election: &str) -> Vec<Measure> {
    let requests = requests::<M>(trace, trace.steps.len());
    let longest = Total {
        value: requests.iter().map(|request| latency(request, trace)).max(),
        goes_on: requests.iter().any(|request| request.answer.is_none()),
    };
    let elections = trace.messages.iter().filter(|message| message.name.kind == election);
    // The requests of one election share a sender and a send time.
    let election_of = |sent: &Message| (sent.name.from, trace.steps[sent.sent as usize].at);
    let elections: SortedSet<(NodeId, Instant)> = elections.map(election_of).collect();
    let leading = Leading::of(trace);
    let measure = |id, en, zh, unit, total: Total| Measure::of(id, Text::new(en, zh), unit, total, ending);
    let mut measures = costs(&requests, trace, ending);
    measures.extend([
        measure("longest-wait", "Longest client wait", "客户端最长等待时间", Unit::Micros, longest),
        measure("elections", "Elections started", "发起选举的次数", Unit::Count, Total::of(elections.len() as u64)),
        without_leader(leading.without, ending),
        measure("two-leaders", "Time with two leaders", "两个 Leader 并存的时间", Unit::Micros, leading.several),
    ]);
    if let Some(timeline) = partition::timeline(timed(&requests, trace), trace, faults) {
        measures.extend(partition::measures(&timeline.requests, Some(&timeline), ending));
    }
    measures
}

/// The clients' requests around the run's first partition, if it has one.
pub fn timeline<M: ClientMessages>(trace: &Trace, faults: &[Fault]) -> Option<Timeline> {
    partition::timeline(timed(&requests::<M>(trace, trace.steps.len()), trace), trace, faults)
}

/// The measures that every protocol starts with: messages, fsyncs, completed requests and latency.
pub fn costs<C, A: Copy>(requests: &[TrackedRequest<C, A>], trace: &Trace, ending: Ending) -> Vec<Measure> {
    let mut latencies: Vec<u64> =
        requests.iter().filter(|request| request.answer.is_some()).map(|request| latency(request, trace)).collect();
    latencies.sort_unstable();
    let messages = trace.messages.len() as u64;
    let answered = latencies.len() as u64;
    let fsyncs = trace.steps.iter().filter(|step| step.kind == StepKind::Fsync).count() as u64;
    let measure = |id, en, zh, unit, total: Total| Measure::of(id, Text::new(en, zh), unit, total, ending);
    vec![
        measure("messages", "Messages sent", "发送的消息数", Unit::Count, Total::of(messages)),
        measure("fsyncs", "Forced writes (fsync)", "强制刷盘（fsync）次数", Unit::Count, Total::of(fsyncs)),
        measure("answered", "Completed requests", "完成的请求数", Unit::Count, Total::of(answered)),
        measure(
            "messages-per-answer",
            "Messages per request, including heartbeats",
            "每个请求的消息数（含心跳）",
            Unit::Tenths,
            Total { value: (messages * 10 + answered / 2).checked_div(answered), goes_on: false },
        ),
        measure(
            "answer-time",
            "Median latency",
            "请求延迟（中位数）",
            Unit::Micros,
            Total { value: nearest_rank(&latencies, 50), goes_on: false },
        ),
    ]
}

/// The measure for the longest time without a leader.
pub fn without_leader(longest: Total, ending: Ending) -> Measure {
    let name = Text::new("Longest time without a leader", "无 Leader 的最长时间");
    Measure::of("without-leader", name, Unit::Micros, longest, ending)
}

/// A request's latency in microseconds, or its age if it is still open.
fn latency<C, A: Copy>(request: &TrackedRequest<C, A>, trace: &Trace) -> u64 {
    let (called, ended) = request.times(trace);
    ended.since(called).as_micros()
}

/// An increment is lost if a later one returns the same value.
fn timed(requests: &[TrackedRequest<CounterCall, u32>], trace: &Trace) -> Vec<TimedRequest> {
    let mut last_returned: SortedMap<u32, StepIndex> = SortedMap::new();
    for (step, value) in
        requests.iter().filter(|request| request.call == CounterCall::Add).filter_map(|request| request.answer)
    {
        let last = last_returned.entry(value).or_default();
        *last = step.max(*last);
    }
    let timed = |request: &TrackedRequest<CounterCall, u32>| {
        let writes = request.call == CounterCall::Add;
        let (called, ended) = request.times(trace);
        let service = match request.answer {
            None => Service::Failed,
            Some((step, value)) if writes && last_returned.get(&value) != Some(&step) => Service::Lost,
            Some(_) => Service::Served,
        };
        TimedRequest { client: request.client, writes, called, ended, service }
    };
    requests.iter().map(timed).collect()
}
