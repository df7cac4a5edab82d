//! The measures of distributed transactions. Every scheme has the same ones, so that runs can be compared row by row.

mod orders;
#[cfg(test)]
mod tests;

use super::{Finished, Measure, Total, Unit, stretches_of, traffic};
use faultline_sim::payload::{Outcome, Subject};
use faultline_sim::show::ConditionKind;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::time::Instant;
use faultline_sim::topology::Position;
use faultline_sim::trace::{NodeId, Stretch, StretchKind};
use faultline_text::Text;
use orders::Order;

/// What the measures need to know about a scheme.
#[derive(Clone, Copy)]
pub struct Scheme {
    /// The kind of message that gives the client an order's result.
    pub result: &'static str,
    pub commit: Commit,
    /// The ID of the property that is unmet while stock and payments do not match.
    pub balance: Option<&'static str>,
}

#[derive(Clone, Copy)]
pub enum Commit {
    /// Each node decides once, and all must decide alike.
    Atomic,
    /// The first `services` services commit one by one, and may be compensated. One of the properties `settled` is unmet
    /// meanwhile.
    Eventual { services: u8, settled: &'static [&'static str] },
}

pub fn measures(run: &Finished, scheme: &Scheme) -> Vec<Measure> {
    let orders = Orders::of(run, scheme);
    let measure = |id, en, zh, unit, total| run.measure(id, Text::new(en, zh), unit, total);
    let time = |id, en, zh, total| measure(id, en, zh, Unit::Micros, total);

    let mismatch = run.covered(scheme.balance.map(|id| run.unmet(id)).unwrap_or_default());

    let mut all = traffic(run);
    all.extend([
        measure(
            "round-trips",
            "Round trips before the client response",
            "响应客户端前的往返次数",
            Unit::Halves,
            orders.longest_chain(),
        ),
        time(
            "answer-time",
            "Client response time (slowest order)",
            "客户端响应时间（最慢的订单）",
            orders.response_time(),
        ),
        time("locks-held", "Total lock hold time", "总持锁时间", Total::sum(run.durations(ConditionKind::Holds))),
        time(
            "decision-time",
            "Time from request to last durable decision (slowest order)",
            "从请求到事务结果全部落盘的耗时（最慢的订单）",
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
        time("divergence", "Inconsistency window of stock and payments", "库存与支付的不一致窗口", mismatch),
    ]);
    all
}

struct Orders<'a> {
    run: &'a Finished<'a>,
    all: SortedMap<Subject, Order>,
    /// The orders that still await a decision, at any node.
    undecided: SortedSet<Subject>,
}

impl<'a> Orders<'a> {
    fn of(run: &'a Finished<'a>, scheme: &Scheme) -> Orders<'a> {
        let all = orders::read(run, scheme.result);
        let in_doubt = left_in_doubt(run);
        let mut undecided = partly_applied(run, scheme, &all);
        for (subject, order) in &all {
            // An abort need not be durable, so a result also shows that there was a decision.
            if in_doubt.contains(subject) || (order.decisions.is_empty() && order.result.is_none()) {
                undecided.insert(*subject);
            }
        }
        Orders { run, all, undecided }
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
}

/// The orders that an eventually consistent scheme has applied at only some services, or whose reservations are open.
fn partly_applied(run: &Finished, scheme: &Scheme, orders: &SortedMap<Subject, Order>) -> SortedSet<Subject> {
    let mut partial = SortedSet::new();
    let Commit::Eventual { services, settled } = scheme.commit else { return partial };
    if settled.iter().all(|id| run.unmet_since(id).is_none()) {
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

/// The orders that a node has prepared but not decided by the end. A crash does not end that: the prepare record is
/// durable and is recovered on restart.
fn left_in_doubt(run: &Finished) -> SortedSet<Subject> {
    let is_down_for_good = |stretch: &&Stretch| stretch.what == StretchKind::Down && stretch.to.is_none();
    let last_crashes: Vec<&Stretch> = run.trace.stretches.iter().filter(is_down_for_good).collect();

    let mut orders = SortedSet::new();
    for doubt in stretches_of(run.trace, ConditionKind::InDoubt) {
        let is_open = doubt.to.is_none_or(|to| last_crashes.iter().any(|it| (it.node, it.from) == (doubt.node, to)));
        if is_open && let StretchKind::Condition(condition) = &doubt.what {
            orders.insert(condition.subject);
        }
    }
    orders
}
