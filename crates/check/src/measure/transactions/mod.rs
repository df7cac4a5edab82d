//! The measures of distributed transactions. Every scheme has the same ones, so that runs can be compared row by row.

mod orders;
#[cfg(test)]
mod tests;

use super::{Finished, Interval, Measure, Total, Unit, stretches_of, traffic};
use faultline_sim::payload::{Outcome, Subject};
use faultline_sim::show::ConditionKind;
use faultline_sim::sorted::{SortedMap, SortedSet, sort_by_key};
use faultline_sim::time::Instant;
use faultline_sim::topology::Position;
use faultline_sim::trace::{EventIndex, NodeId, StretchKind, Trace};
use faultline_text::Text;
use orders::Order;

/// What the measures need to know about a scheme.
#[derive(Clone, Copy)]
pub struct Scheme {
    /// The kind of message that gives the client an order's result.
    pub result: &'static str,
    pub commit: Commit,
    /// The IDs of the properties that are unmet while the services' data is inconsistent.
    pub consistency: &'static [&'static str],
}

#[derive(Clone, Copy)]
pub enum Commit {
    /// Each node decides once, and all must decide alike.
    Atomic,
    /// The first `services` services commit one by one, and may be compensated.
    Eventual { services: u8 },
}

pub fn measures(run: &Finished, scheme: &Scheme) -> Vec<Measure> {
    let orders = Orders::of(run, scheme);
    let measure = |id, en, zh, unit, total| run.measure(id, Text::new(en, zh), unit, total);
    let time = |id, en, zh, total| measure(id, en, zh, Unit::Micros, total);

    let mut all = traffic(run);
    all.extend([
        measure(
            "round-trips",
            "Round trips before the client response",
            "响应客户端前的往返次数",
            Unit::Halves,
            orders.longest_chain(),
        ),
        time("answer-time", "Client response time", "客户端响应时间", orders.response_time()),
        time("locks-held", "Total lock hold time", "总持锁时间", Total::sum(run.durations(ConditionKind::Holds))),
        time(
            "decision-time",
            "Time from first request to last durable decision",
            "从首个请求到最后一个事务结果落盘的耗时",
            orders.time_to_decision(),
        ),
        measure(
            "decided-per-second",
            "Transactions decided per second",
            "每秒作出决定的事务数",
            Unit::Tenths,
            orders.decided_per_second(),
        ),
        time(
            "blocked",
            "Total time blocked in doubt",
            "等待事务结果的总阻塞时间",
            Total::sum(run.durations(ConditionKind::InDoubt)),
        ),
        time("divergence", "Inconsistency window", "不一致窗口", orders.inconsistency_window()),
    ]);
    all
}

struct Orders<'a> {
    run: &'a Finished<'a>,
    scheme: &'a Scheme,
    all: SortedMap<Subject, Order>,
    doubts: SortedMap<Subject, Vec<Interval>>,
    /// The orders that still await a decision, at any node.
    undecided: SortedSet<Subject>,
}

impl<'a> Orders<'a> {
    fn of(run: &'a Finished<'a>, scheme: &'a Scheme) -> Orders<'a> {
        let all = orders::read(run, scheme.result);
        let doubts = doubts(run.trace);
        let mut undecided = partly_applied(run, scheme, &all);
        for (subject, order) in &all {
            let is_in_doubt = doubts.get(subject).is_some_and(|own| own.iter().any(|doubt| doubt.to.is_none()));
            // An abort need not be durable, so a result also shows that there was a decision.
            if is_in_doubt || (order.decisions.is_empty() && order.result.is_none()) {
                undecided.insert(*subject);
            }
        }
        Orders { run, scheme, all, doubts, undecided }
    }

    /// It has no value if no order has a result.
    fn longest_chain(&self) -> Total {
        Total::longest(self.all.values().filter_map(|order| Some(Total::of(order.result?.depth))))
    }

    fn response_time(&self) -> Total {
        let wait = |order: &Order| self.run.duration(order.requested, order.result.map(|result| result.at));
        Total::longest(self.all.values().map(wait))
    }

    fn time_to_decision(&self) -> Total {
        let mut times = Vec::new();
        for (subject, order) in &self.all {
            if self.undecided.contains(subject) {
                times.push(self.run.duration(order.requested, None));
            } else if let Some(last) = order.decisions.last() {
                times.push(self.run.duration(order.requested, Some(last.at)));
            }
        }
        Total::longest(times)
    }

    /// In tenths.
    fn decided_per_second(&self) -> Total {
        let Some(first) = self.all.values().map(|order| order.requested).min() else { return Total::default() };
        let settled = self.all.iter().filter(|(subject, _)| !self.undecided.contains(subject));
        let decided: Vec<Instant> = settled.filter_map(|(_, order)| Some(order.decisions.last()?.at)).collect();

        let is_unfinished = !self.undecided.is_empty() || self.all.values().any(|order| order.result.is_none());
        let last = if is_unfinished { None } else { Some(decided.iter().copied().max().unwrap_or(first)) };
        self.run.per_second(10 * decided.len() as u64, first, last)
    }

    /// The time in which the services' data was inconsistent or, under atomic commit, their decisions diverged.
    fn inconsistency_window(&self) -> Total {
        let mut intervals: Vec<Interval> = self.scheme.consistency.iter().flat_map(|id| self.run.unmet(id)).collect();
        if matches!(self.scheme.commit, Commit::Atomic) {
            for (subject, order) in &self.all {
                intervals.extend(divergences(order, self.doubts.get(subject).map_or(&[], Vec::as_slice)));
            }
        }
        self.run.covered(intervals)
    }
}

/// The orders that an eventually consistent scheme has applied at only some services, or whose reservations are open.
fn partly_applied(run: &Finished, scheme: &Scheme, orders: &SortedMap<Subject, Order>) -> SortedSet<Subject> {
    let mut partial = SortedSet::new();
    let Commit::Eventual { services } = scheme.commit else { return partial };
    if scheme.consistency.iter().all(|id| run.unmet_since(id).is_none()) {
        return partial;
    }

    let is_service = |node: &NodeId| matches!(run.topology.nodes[node.index()].position, Position::Service(number) if number <= services);
    let services: Vec<NodeId> = (0..run.topology.nodes.len() as u8).map(NodeId).filter(is_service).collect();
    for (subject, order) in orders {
        let outcomes = order.outcomes_at(run.end());
        let applied = services.iter().filter(|node| outcomes.get(node) == Some(&Outcome::Commit)).count();
        if 0 < applied && applied < services.len() {
            partial.insert(*subject);
        }
    }

    for stretch in stretches_of(run.trace, ConditionKind::Holds).filter(|stretch| stretch.to.is_none()) {
        if let StretchKind::Condition(condition) = &stretch.what {
            partial.insert(condition.subject);
        }
    }
    partial
}

/// The intervals in which one node had a durable decision, and another was in doubt or had a different one.
fn divergences(order: &Order, doubts: &[Interval]) -> Vec<Interval> {
    let mut instants: Vec<Instant> = order.decisions.iter().map(|decision| decision.at).collect();
    instants.extend(doubts.iter().flat_map(|doubt| [Some(doubt.from), doubt.to]).flatten());
    sort_by_key(&mut instants, |instant| *instant);
    instants.dedup();

    let mut intervals = Vec::new();
    for (index, at) in instants.iter().copied().enumerate() {
        let outcomes: SortedSet<Outcome> = order.outcomes_at(at).values().copied().collect();
        let is_in_doubt = doubts.iter().any(|doubt| doubt.from <= at && doubt.to.is_none_or(|to| at < to));
        if outcomes.len() > 1 || (!outcomes.is_empty() && is_in_doubt) {
            intervals.push(Interval { from: at, to: instants.get(index + 1).copied() });
        }
    }
    intervals
}

/// The intervals in which a node was prepared but undecided, by order. A crash does not end one: the prepare record is
/// durable and is recovered on restart.
fn doubts(trace: &Trace) -> SortedMap<Subject, Vec<Interval>> {
    let down: SortedMap<(NodeId, EventIndex), Option<EventIndex>> = trace
        .stretches
        .iter()
        .filter(|stretch| stretch.what == StretchKind::Down)
        .map(|stretch| ((stretch.node, stretch.from), stretch.to))
        .collect();

    let mut doubts: SortedMap<Subject, Vec<Interval>> = SortedMap::new();
    for stretch in stretches_of(trace, ConditionKind::InDoubt) {
        if let StretchKind::Condition(condition) = &stretch.what {
            let to = stretch.to.and_then(|end| down.get(&(stretch.node, end)).copied().unwrap_or(Some(end)));
            let doubt = Interval { from: trace.event(stretch.from).at, to: to.map(|event| trace.event(event).at) };
            doubts.entry(condition.subject).or_default().push(doubt);
        }
    }
    doubts
}
