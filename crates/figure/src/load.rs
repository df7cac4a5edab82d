//! A run about load: how old each request is, and one measure over time. Both come from the trace alone.
//!
//! A sandbox declares when a request is late; in a scenario, that is four times the median. Live draws a request in
//! orange once it has used half of that time.

use crate::ShownRun;
use crate::composition::{Gauge, Traffic};
use crate::ownership::Ownership;
use faultline_protocol::card::literal;
use faultline_scenario::words::span;
use faultline_sim::payload::{Outcome, Subject, Tone};
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Message, NodeId, StepKind};
use faultline_text::{Text, say};

/// A scenario with this many requests is about load, if its protocol has charts.
const REQUESTS_MIN: usize = 10;
/// A scenario declares no limit. There, a request is late once it has taken this many times the median.
const LATE_FACTOR: u64 = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Age {
    Fresh,
    /// It has used up half of its time.
    Waiting,
    Late,
}

pub struct Load {
    gauge: Gauge,
    /// The greatest acceptable value, if the sandbox declares one.
    pub limit: Option<u64>,
    late: Span,
    drops: Vec<String>,
    /// When each request was first sent.
    starts: SortedMap<Subject, Instant>,
    /// Each response's latency, or each change of the backlog, in the order of time.
    samples: Vec<(Instant, u64)>,
}

impl Load {
    /// `None` unless the run is about load.
    pub fn of(run: &ShownRun, ownership: &Ownership) -> Option<Load> {
        let traffic = traffic(run);
        let has_many = ownership.requests().count() >= REQUESTS_MIN && run.has_charts();
        if traffic.is_none() && (run.scenario.values.is_sandbox() || !has_many) {
            return None;
        }

        let mut starts = SortedMap::new();
        let mut client = None;
        for request in ownership.requests().map(|first| run.trace.message(first)) {
            starts.insert(request.name.subject, run.trace.steps[request.sent as usize].at);
            client = Some(request.name.from);
        }

        let gauge = traffic.map_or(Gauge::Latency, |traffic| traffic.gauge.clone());
        let samples = match &gauge {
            Gauge::Backlog(id) => backlogs(run, run.topology.named(id)?),
            _ => latencies(run, client, &starts),
        };
        let late = traffic.map_or_else(|| Span::micros(LATE_FACTOR * median(&samples)), |traffic| traffic.late);
        let drops = traffic.map(|traffic| traffic.drops.clone()).unwrap_or_default();
        Some(Load { gauge, limit: traffic.map(|traffic| traffic.limit), late, drops, starts, samples })
    }

    /// `None` if the subject is no request.
    pub fn age(&self, subject: Subject, now: Instant) -> Option<Age> {
        let start = *self.starts.get(&subject)?;
        let age = now.max(start).since(start);
        if age > self.late {
            Some(Age::Late)
        } else if age.times(2) > self.late {
            Some(Age::Waiting)
        } else {
            Some(Age::Fresh)
        }
    }

    /// Whether a message says that its sender has dropped a request.
    pub fn is_drop(&self, message: &Message) -> bool {
        self.drops.iter().any(|kind| kind == message.name.kind)
            || message.payload.tone() == Tone::Decision(Outcome::Abort)
    }

    /// The measure at an instant.
    pub fn value(&self, now: Instant) -> u64 {
        self.peak(now, now)
    }

    /// The greatest value that the measure has between two instants.
    pub fn peak(&self, from: Instant, to: Instant) -> u64 {
        // A slow response stays the slowest for a while. Otherwise the fast ones between two of them would hide it.
        let memory = if self.gauge == Gauge::Latency { self.late.as_micros() / 2 } else { 0 };
        let from = Instant::from_micros(from.as_micros().saturating_sub(memory));

        let first = self.samples.partition_point(|(at, _)| *at <= from).saturating_sub(1);
        let end = self.samples.partition_point(|(at, _)| *at <= to).max(first);
        self.samples[first..end].iter().map(|(_, value)| *value).max().unwrap_or(0)
    }

    /// When the measure last reaches its greatest value between two instants.
    pub(crate) fn worst_moment(&self, from: Instant, to: Instant) -> Option<Instant> {
        let within = self.samples.iter().filter(|(at, _)| (from..=to).contains(at));
        within.max_by_key(|(_, value)| *value).map(|(at, _)| *at)
    }

    pub fn name(&self, run: &ShownRun) -> Text {
        match self.node_name(run) {
            Some(node) => say!("Requests at {node}", "{node:#}上的请求数"),
            None => Text::new("Recent max latency", "近期最大延迟"),
        }
    }

    pub fn written(&self, value: u64) -> Text {
        match self.gauge {
            Gauge::Latency if value == 0 => Text::same("–"),
            Gauge::Latency if value >= 10_000 => literal(span(Span::millis(value / 1_000))),
            Gauge::Latency => literal(Span::micros(value).short()),
            _ => literal(value),
        }
    }

    /// A sentence about the greatest value.
    pub(crate) fn headline(&self, run: &ShownRun, peak: u64) -> Text {
        let is_acceptable = self.limit.is_none_or(|limit| peak <= limit);
        let value = self.written(peak);
        match self.node_name(run) {
            Some(node) if peak <= 1 => say!("{node} had one request at a time", "{node:#}同时最多只有 1 个请求"),
            Some(node) if is_acceptable => {
                say!("{node} had at most {value} requests at once", "{node:#}同时最多只有 {value} 个请求")
            }
            Some(node) => say!("{value} requests piled up at {node}", "{node:#}积压了 {value} 个请求"),
            None if is_acceptable => say!("No response took more than {value}", "所有响应都不超过 {value}"),
            None => say!("The slowest response took {value}", "最慢的响应耗时 {value}"),
        }
    }

    fn node_name(&self, run: &ShownRun) -> Option<Text> {
        let Gauge::Backlog(id) = &self.gauge else { return None };
        Some(run.topology.display_name(run.topology.named(id)?))
    }
}

/// What a sandbox about load declares.
pub fn traffic(run: &ShownRun) -> Option<&Traffic> {
    run.composition().traffic.as_ref()
}

fn latencies(run: &ShownRun, client: Option<NodeId>, starts: &SortedMap<Subject, Instant>) -> Vec<(Instant, u64)> {
    let mut samples = Vec::new();
    for step in run.trace.steps.iter().filter(|step| Some(step.node) == client) {
        if let StepKind::Deliver(message) = step.kind
            && let Some(start) = starts.get(&run.trace.message(message).name.subject)
        {
            samples.push((step.at, step.at.max(*start).since(*start).as_micros()));
        }
    }
    samples
}

/// A request is at a node from its delivery until the node sends something about it, or restarts.
fn backlogs(run: &ShownRun, node: NodeId) -> Vec<(Instant, u64)> {
    let mut pending: Vec<Subject> = Vec::new();
    let mut samples: Vec<(Instant, u64)> = Vec::new();
    for step in run.trace.steps.iter().filter(|step| step.node == node) {
        match step.kind {
            StepKind::Deliver(message) if run.trace.message(message).payload.tone() == Tone::Request => {
                pending.push(run.trace.message(message).name.subject);
            }
            StepKind::Send(message) => {
                let subject = run.trace.message(message).name.subject;
                let Some(position) = pending.iter().position(|own| *own == subject) else { continue };
                pending.remove(position);
            }
            StepKind::Start => pending.clear(),
            _ => continue,
        }

        if samples.last().is_some_and(|(at, _)| *at == step.at) {
            samples.pop();
        }
        samples.push((step.at, pending.len() as u64));
    }
    samples
}

fn median(samples: &[(Instant, u64)]) -> u64 {
    let mut values: Vec<u64> = samples.iter().map(|(_, value)| *value).collect();
    sort_by_key(&mut values, |value| *value);
    values.get(values.len() / 2).copied().unwrap_or(u64::from(u32::MAX))
}
