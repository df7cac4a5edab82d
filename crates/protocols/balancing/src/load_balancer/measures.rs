//! Measures computed from a run's trace.

use super::is_provider;
use super::layout::CLIENT;
use super::message::Message;
use faultline_check::measure::{Finished, Measure, Total, Unit};
use faultline_protocol::prelude::*;
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::{Ending, Trace};

/// Counters accumulated over the trace.
#[derive(Default)]
struct Counts {
    requests: SortedMap<u32, Request>,
    /// Calls by provider.
    calls: SortedMap<NodeId, u64>,
    /// Each provider's current concurrency, and the peak.
    at_once: SortedMap<NodeId, u64>,
    at_once_max: u64,
    /// The route of each key's last first attempt, per balancer, and the keys remapped so far.
    routes: SortedMap<(NodeId, u32), NodeId>,
    moved: SortedSet<(NodeId, u32)>,
}

struct Request {
    sent_at: Instant,
    balancer: NodeId,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Waiting,
    Succeeded(Instant),
    Failed,
}

/// The inputs to the measures.
pub(super) struct Totals {
    /// p50, p95 and p99.
    pub latencies: [Total; 3],
    pub requests: u64,
    pub failed: u64,
    /// Total calls, the busiest provider's calls, and the provider count.
    pub calls: u64,
    pub busiest: u64,
    pub providers: u64,
    pub at_once_max: u64,
    pub keys_moved: u64,
}

pub(super) fn measures(run: &Finished) -> Vec<Measure> {
    let Finished { trace, topology, faults, ending, .. } = *run;
    let counts = Counts::read(trace, faults);
    let latency = |request: &Request| match request.state {
        State::Waiting => Some(run.duration(request.sent_at, None)),
        State::Succeeded(at) => Some(run.duration(request.sent_at, Some(at))),
        State::Failed => None,
    };
    let latencies: Vec<Total> = counts.requests.values().filter_map(latency).collect();
    let is_provider = |index: &usize| is_provider(NodeId(*index as u8), topology);
    let totals = Totals {
        latencies: [50, 95, 99].map(|hundredths| Total::percentile(&latencies, hundredths)),
        requests: counts.requests.len() as u64,
        failed: (counts.requests.len() - latencies.len()) as u64,
        calls: counts.calls.values().sum(),
        busiest: counts.calls.values().copied().max().unwrap_or(0),
        providers: (0..topology.nodes.len()).filter(is_provider).count() as u64,
        at_once_max: counts.at_once_max,
        keys_moved: counts.moved.len() as u64,
    };
    lines(&totals, ending)
}

/// The measures, shared by traced runs and load tests.
pub(super) fn lines(totals: &Totals, ending: Ending) -> Vec<Measure> {
    let line = |id, en, zh, unit, value: Option<u64>| {
        Measure::of(id, Text::new(en, zh), unit, Total { value, goes_on: false }, ending)
    };
    let latency = |id, en, zh, total| Measure::of(id, Text::new(en, zh), Unit::Micros, total, ending);
    let tenths = |value: u64, of: u64| (value * 10 + of / 2).checked_div(of);
    let [median, high, highest] = totals.latencies;
    vec![
        latency("latency-median", "Latency without failures, median", "响应时间（中位数，不含失败请求）", median),
        latency("latency-95", "Latency without failures, p95", "响应时间（p95，不含失败请求）", high),
        latency("latency-99", "Latency without failures, p99", "响应时间（p99，不含失败请求）", highest),
        line("failed", "Failed requests", "失败的请求数", Unit::Count, Some(totals.failed)),
        line("tries", "Attempts per request", "平均尝试次数", Unit::Tenths, tenths(totals.calls, totals.requests)),
        line(
            "busiest",
            "Peak-to-average load ratio",
            "负载峰均比",
            Unit::Tenths,
            tenths(totals.busiest * totals.providers, totals.calls),
        ),
        line("at-once", "Peak concurrency per provider", "单个提供者的并发峰值", Unit::Count, Some(totals.at_once_max)),
        // Unlike the ring, this counts only keys that are requested both before and after they move.
        line(
            "keys-moved",
            "Remapped keys seen in requests",
            "请求中观测到的迁移键数",
            Unit::Count,
            Some(totals.keys_moved),
        ),
    ]
}

impl Counts {
    fn read(trace: &Trace, faults: &[Fault]) -> Counts {
        let mut counts = Counts::default();
        for step in &trace.steps {
            match step.kind {
                StepKind::Send(index) => {
                    let message = trace.message(index);
                    counts.sent(message.name.from, message.name.to, message.payload.get(), step.at);
                }
                StepKind::Deliver(index) => counts.delivered(step.node, trace.message(index).payload.get(), step.at),
                StepKind::Disconnected(peer) if step.node == CLIENT => counts.disconnected(peer),
                StepKind::Inject(fault) => {
                    if let Some(Fault::Crash { .. } | Fault::PowerLoss { .. }) = faults.get(usize::from(fault)) {
                        counts.at_once.remove(&step.node);
                    }
                }
                _ => {}
            }
        }
        counts
    }

    fn sent(&mut self, from: NodeId, to: NodeId, message: Option<&Message>, at: Instant) {
        match message {
            Some(Message::Request { number, .. }) => {
                let sent_at = self.requests.get(number).map_or(at, |first| first.sent_at);
                self.requests.insert(*number, Request { sent_at, balancer: to, state: State::Waiting });
            }
            Some(Message::Call { attempt, key, .. }) => {
                *self.calls.entry(to).or_default() += 1;
                // A retry always changes provider, so it is not a remapping.
                if *attempt == 1 && self.routes.insert((from, *key), to).is_some_and(|route| route != to) {
                    self.moved.insert((from, *key));
                }
            }
            Some(Message::Reply { .. } | Message::Refusal { .. }) => {
                let concurrency = self.at_once.entry(from).or_default();
                *concurrency = concurrency.saturating_sub(1);
            }
            _ => {}
        }
    }

    fn delivered(&mut self, node: NodeId, message: Option<&Message>, at: Instant) {
        match message {
            Some(Message::Call { .. }) => {
                let concurrency = self.at_once.entry(node).or_default();
                *concurrency += 1;
                self.at_once_max = self.at_once_max.max(*concurrency);
            }
            Some(Message::Response { number }) => {
                if let Some(request) = self.requests.get_mut(number)
                    && !matches!(request.state, State::Succeeded(_))
                {
                    request.state = State::Succeeded(at);
                }
            }
            Some(Message::Failure { number }) => {
                if let Some(request) = self.requests.get_mut(number)
                    && request.state == State::Waiting
                {
                    request.state = State::Failed;
                }
            }
            _ => {}
        }
    }

    /// The requests on a lost connection fail, unless the client sends them again.
    fn disconnected(&mut self, balancer: NodeId) {
        for (_, request) in self.requests.iter_mut() {
            if request.balancer == balancer && request.state == State::Waiting {
                request.state = State::Failed;
            }
        }
    }
}
