//! Cost metrics of a run, computed from its trace in the same way for every protocol.

use faultline_sim::fault::Fault;
use faultline_sim::payload::{Outcome, Subject, Tone};
use faultline_sim::show::ConditionKind;
use faultline_sim::sorted::{SortedMap, SortedSet, sort_by_key};
use faultline_sim::time::{Instant, Span};
use faultline_sim::topology::{Position, Topology};
use faultline_sim::trace::{Ending, EventIndex, LocalIndex, NodeId, StepKind, Stretch, StretchKind, Trace};
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The unit of a measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unit {
    Count,
    /// Three sequential messages are 1.5 round trips, stored as 3.
    Halves,
    Tenths,
    Thousandths,
    /// Virtual microseconds.
    Micros,
    Percent,
}

impl Unit {
    /// The identifier in machine-readable output.
    pub fn id(self) -> &'static str {
        match self {
            Unit::Count => "count",
            Unit::Halves => "halves",
            Unit::Tenths => "tenths",
            Unit::Thousandths => "thousandths",
            Unit::Micros => "us",
            Unit::Percent => "percent",
        }
    }
}

/// Whether the measured interval had ended by the end of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Extent {
    /// It had ended: the value is exact.
    Over,
    /// Still open at the horizon or at a limit: the value is a lower bound.
    GoesOn,
    /// Still open at quiescence, so it lasts forever and has no value.
    ForEver,
}

/// One measured cost of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Measure {
    /// In kebab-case.
    pub id: String,
    pub name: Text,
    pub unit: Unit,
    /// None if it does not apply (the time to a decision that never came) or lasts forever.
    pub value: Option<u64>,
    pub extent: Extent,
}

impl Measure {
    /// A measure from a total at the end of the run.
    pub fn of(id: &'static str, name: Text, unit: Unit, total: Total, ending: Ending) -> Measure {
        let (value, extent) = total.at_the_end(ending);
        Measure { id: id.into(), name, unit, value, extent }
    }
}

/// The nearest-rank percentile of sorted values; none if there are none.
pub fn nearest_rank(values: &[u64], hundredths: usize) -> Option<u64> {
    let rank = (values.len() * hundredths).div_ceil(100).max(1);
    values.get(rank - 1).copied()
}

/// Formats an amount: `3`, `1.5`, `12ms`.
pub fn amount(value: u64, unit: Unit) -> String {
    match unit {
        Unit::Count => value.to_string(),
        Unit::Halves if value % 2 == 1 => format!("{}.5", value / 2),
        Unit::Halves => (value / 2).to_string(),
        Unit::Tenths if !value.is_multiple_of(10) => format!("{}.{}", value / 10, value % 10),
        Unit::Tenths => (value / 10).to_string(),
        Unit::Thousandths => format!("{}.{:03}", value / 1_000, value % 1_000),
        Unit::Micros => Span::micros(value).to_string(),
        Unit::Percent => format!("{value}%"),
    }
}

/// The costs of a transaction run. The list and its order are fixed, so that runs can be compared row by row.
pub fn measures(trace: &Trace, topology: &Topology, faults: &[Fault], ending: Ending) -> Vec<Measure> {
    let ledger = Decisions::read(trace, faults);
    let initiates = |node: NodeId| topology.nodes[node.index()].position == Position::Initiator;
    let responses = Responses::read(trace, initiates);
    let fsyncs = trace.steps.iter().filter(|step| step.kind == StepKind::Fsync).count() as u64;
    let held = lasting(trace, ConditionKind::Holds);
    let in_doubt = lasting(trace, ConditionKind::InDoubt);

    let line = |id, name, unit, total: Total| Measure::of(id, name, unit, total, ending);
    vec![
        line(
            "messages",
            Text::new("Messages sent", "发送的消息数"),
            Unit::Count,
            Total::of(trace.messages.len() as u64),
        ),
        line(
            "round-trips",
            Text::new("Round trips before the client response", "响应客户端前的往返次数"),
            Unit::Halves,
            Total { value: responses.longest_chain(), goes_on: false },
        ),
        line(
            "answer-time",
            Text::new("Client response time", "客户端响应时间"),
            Unit::Micros,
            responses.longest_time(trace),
        ),
        line("fsyncs", Text::new("Forced writes (fsync)", "强制刷盘（fsync）次数"), Unit::Count, Total::of(fsyncs)),
        line("locks-held", Text::new("Total lock hold time", "总持锁时间"), Unit::Micros, held),
        line(
            "decision-time",
            Text::new("Time from first request to last durable decision", "从首个请求到最后一个事务结果落盘的耗时"),
            Unit::Micros,
            ledger.time_to_decision(trace),
        ),
        line(
            "decided-per-second",
            Text::new("Transactions decided per second", "每秒作出决定的事务数"),
            Unit::Tenths,
            Total { value: ledger.decided_per_second(), goes_on: false },
        ),
        line("blocked", Text::new("Total time blocked in doubt", "等待事务结果的总阻塞时间"), Unit::Micros, in_doubt),
        line(
            "divergence",
            Text::new("Inconsistency window (decision missing or conflicting)", "不一致窗口（事务结果未同步或不一致）"),
            Unit::Micros,
            ledger.divergence(trace),
        ),
    ]
}

/// A sum, and whether it was still growing when the run ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Total {
    pub value: Option<u64>,
    pub goes_on: bool,
}

impl Total {
    /// A final total.
    pub fn of(value: u64) -> Total {
        Total { value: Some(value), goes_on: false }
    }

    fn at_the_end(self, ending: Ending) -> (Option<u64>, Extent) {
        match (self.goes_on, ending) {
            (false, _) => (self.value, Extent::Over),
            (true, Ending::Quiescent) => (None, Extent::ForEver),
            (true, _) => (self.value, Extent::GoesOn),
        }
    }
}

fn instant(trace: &Trace, event: EventIndex) -> Instant {
    trace.event(event).at
}

/// The total duration of a kind of condition, over all nodes and subjects.
pub fn lasting(trace: &Trace, kind: ConditionKind) -> Total {
    let mut total = Total::of(0);
    for stretch in stretches_of(trace, kind) {
        let to = stretch.to.map_or(trace.end(), |event| instant(trace, event));
        total.goes_on |= stretch.to.is_none();
        total.value = total.value.map(|sum| sum + to.since(instant(trace, stretch.from)).as_micros());
    }
    total
}

/// The intervals of a kind of condition, by start time.
pub fn stretches_of(trace: &Trace, kind: ConditionKind) -> impl Iterator<Item = &Stretch> {
    trace
        .stretches
        .iter()
        .filter(move |stretch| matches!(&stretch.what, StretchKind::Condition(condition) if condition.kind == kind))
}

/// The response to the initiator for each subject: the first decision that it receives or, failing that, the last
/// message that is not a request.
struct Responses(SortedMap<Subject, Response>);

#[derive(Default)]
struct Response {
    /// When the initiator sent its first message for the subject.
    requested: Option<Instant>,
    responded: Option<Instant>,
    /// The length of the causal chain of this subject's messages that ends in the response.
    depth: u64,
    is_decision: bool,
}

impl Responses {
    fn read(trace: &Trace, initiates: impl Fn(NodeId) -> bool) -> Responses {
        let mut depth_of_message = vec![0u64; trace.messages.len()];
        // Subjects appear in ascending order, so insertions append.
        let mut depth_at: SortedMap<(Subject, NodeId), u64> = SortedMap::new();
        let mut responses: SortedMap<Subject, Response> = SortedMap::new();

        for step in &trace.steps {
            match step.kind {
                StepKind::Send(index) => {
                    let subject = trace.message(index).name.subject;
                    depth_of_message[index as usize] = 1 + depth_at.get(&(subject, step.node)).copied().unwrap_or(0);
                    if initiates(step.node) {
                        responses.entry(subject).or_default().requested.get_or_insert(step.at);
                    }
                }
                StepKind::Deliver(index) => {
                    let message = trace.message(index);
                    let subject = message.name.subject;
                    let depth = depth_of_message[index as usize];
                    let here = depth_at.entry((subject, step.node)).or_default();
                    *here = depth.max(*here);

                    let tone = message.payload.tone();
                    let response = responses.entry(subject).or_default();
                    if initiates(step.node) && tone != Tone::Request && !response.is_decision {
                        response.responded = Some(step.at);
                        response.depth = depth;
                        response.is_decision = matches!(tone, Tone::Decision(_));
                    }
                }
                _ => {}
            }
        }
        Responses(responses)
    }

    /// The maximum over all subjects; none if there was no response.
    fn longest_chain(&self) -> Option<u64> {
        self.0.values().filter(|response| response.responded.is_some()).map(|response| response.depth).max()
    }

    /// The maximum over all subjects; still growing while one has no response.
    fn longest_time(&self, trace: &Trace) -> Total {
        let mut longest = Total::default();
        for response in self.0.values() {
            let Some(requested) = response.requested else { continue };
            let until = response.responded.unwrap_or(trace.end());
            longest.goes_on |= response.responded.is_none();
            longest.value = longest.value.max(Some(until.since(requested).as_micros()));
        }
        longest
    }
}

/// A subject's first request, and its decisions in the order they became durable.
#[derive(Default)]
struct SubjectLog {
    requested: Option<Instant>,
    decisions: Vec<(Instant, NodeId, Outcome)>,
}

/// Every subject's durable decisions.
struct Decisions(SortedMap<Subject, SubjectLog>);

impl Decisions {
    /// Replays each node's log: a record is durable once a later fsync completes, or once it survives a crash.
    fn read(trace: &Trace, faults: &[Fault]) -> Decisions {
        let mut subject_logs: SortedMap<Subject, SubjectLog> = SortedMap::new();
        let mut unsynced: SortedMap<NodeId, Vec<LocalIndex>> = SortedMap::new();

        for step in &trace.steps {
            let log = unsynced.entry(step.node).or_default();
            let durable = match step.kind {
                StepKind::Send(index) => {
                    let message = trace.message(index);
                    if message.payload.tone() == Tone::Request {
                        subject_logs.entry(message.name.subject).or_default().requested.get_or_insert(step.at);
                    }
                    continue;
                }
                StepKind::Write(record) => {
                    log.push(record);
                    continue;
                }
                StepKind::Durable(last) => {
                    log.iter().position(|record| *record == last).map_or(0, |position| position + 1)
                }
                StepKind::Strike(fault) => match faults.get(usize::from(fault)) {
                    Some(Fault::Crash { .. }) => log.len(),
                    Some(Fault::PowerLoss { kept, .. }) => {
                        log.truncate(*kept as usize);
                        log.len()
                    }
                    _ => continue,
                },
                _ => continue,
            };

            for record in log.drain(..durable) {
                let payload = &trace.local(record).payload;
                if let Tone::Decision(outcome) = payload.tone() {
                    subject_logs.entry(payload.subject()).or_default().decisions.push((step.at, step.node, outcome));
                }
            }
        }
        Decisions(subject_logs)
    }

    /// The time from a subject's first request to its last decision, maximised over subjects. Still growing while a
    /// node is in doubt.
    fn time_to_decision(&self, trace: &Trace) -> Total {
        let undecided: SortedSet<Subject> =
            doubts(trace).into_iter().filter(|doubt| doubt.to.is_none()).map(|doubt| doubt.subject).collect();
        let mut longest = Total::default();
        for (subject, subject_log) in &self.0 {
            let Some(requested) = subject_log.requested else { continue };
            let last = subject_log.decisions.last().map(|(at, ..)| *at);
            let until = if undecided.contains(subject) { Some(trace.end()) } else { last };
            longest.goes_on |= undecided.contains(subject);
            longest.value = longest.value.max(until.map(|at| at.since(requested).as_micros()));
        }
        longest
    }

    /// Throughput in tenths per second, from the first request to the last decision; none if nothing was decided.
    fn decided_per_second(&self) -> Option<u64> {
        let first = self.0.values().filter_map(|subject_log| subject_log.requested).min()?;
        let last = self.0.values().flat_map(|subject_log| subject_log.decisions.iter().map(|(at, ..)| *at)).max()?;
        let decided = self.0.values().filter(|subject_log| !subject_log.decisions.is_empty()).count() as u64;
        let micros = last.since(first).as_micros().max(1);
        Some((decided * 10_000_000 + micros / 2) / micros)
    }

    /// The total time during which one node had a durable decision and another was in doubt or had a different one.
    fn divergence(&self, trace: &Trace) -> Total {
        let mut doubts_by_subject: SortedMap<Subject, Vec<InDoubtInterval>> = SortedMap::new();
        for doubt in doubts(trace) {
            doubts_by_subject.entry(doubt.subject).or_default().push(doubt);
        }

        let mut total = Total::of(0);
        for (subject, subject_log) in &self.0 {
            let none = Vec::new();
            let (time, goes_on) = subject_log.divergence(doubts_by_subject.get(subject).unwrap_or(&none), trace.end());
            total.value = total.value.map(|sum| sum + time.as_micros());
            total.goes_on |= goes_on;
        }
        total
    }
}

impl SubjectLog {
    /// How long this subject's decisions diverged, and whether they still did at the end.
    fn divergence(&self, doubts: &[InDoubtInterval], end: Instant) -> (Span, bool) {
        let mut instants: Vec<Instant> = self.decisions.iter().map(|(at, ..)| *at).collect();
        instants.extend(doubts.iter().flat_map(|doubt| [Some(doubt.from), doubt.to]).flatten());
        instants.push(end);
        sort_by_key(&mut instants, |instant| *instant);
        instants.dedup();

        let mut diverged = Span::ZERO;
        for pair in instants.windows(2) {
            if self.diverges_at(pair[0], doubts) {
                diverged += pair[1].since(pair[0]);
            }
        }
        (diverged, self.diverges_at(end, doubts))
    }

    /// Whether decisions diverge just after an instant.
    fn diverges_at(&self, at: Instant, doubts: &[InDoubtInterval]) -> bool {
        let mut decided: SortedMap<NodeId, Outcome> = SortedMap::new();
        for (_, node, outcome) in self.decisions.iter().filter(|(when, ..)| *when <= at) {
            decided.insert(*node, *outcome);
        }
        let outcomes: SortedSet<Outcome> = decided.values().copied().collect();
        let missing = |doubt: &InDoubtInterval| doubt.from <= at && doubt.to.is_none_or(|to| at < to);
        outcomes.len() > 1 || (!outcomes.is_empty() && doubts.iter().any(missing))
    }
}

/// An interval during which a node was prepared but undecided.
struct InDoubtInterval {
    subject: Subject,
    from: Instant,
    to: Option<Instant>,
}

/// All in-doubt intervals. A crash does not end one: the prepare record is durable and is recovered on restart.
fn doubts(trace: &Trace) -> Vec<InDoubtInterval> {
    let down: SortedMap<(NodeId, EventIndex), Option<EventIndex>> = trace
        .stretches
        .iter()
        .filter(|stretch| stretch.what == StretchKind::Down)
        .map(|stretch| ((stretch.node, stretch.from), stretch.to))
        .collect();

    let mut doubts = Vec::new();
    for stretch in stretches_of(trace, ConditionKind::InDoubt) {
        if let StretchKind::Condition(condition) = &stretch.what {
            let to = stretch.to.and_then(|end| down.get(&(stretch.node, end)).copied().unwrap_or(Some(end)));
            doubts.push(InDoubtInterval {
                subject: condition.subject,
                from: instant(trace, stretch.from),
                to: to.map(|event| instant(trace, event)),
            });
        }
    }
    doubts
}

#[cfg(test)]
mod tests;
