//! Monitors for the atomic commitment properties.

use super::observer::{Observation, Observed, Observer};
use super::{COORDINATOR, Probe, display_name};
use crate::components::business::Business;
use crate::components::database::{Database, Transaction, TransactionState};
use crate::components::orders::Unanswered;
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// The state and the check of one property, fed by the observer.
pub trait Watch<P: Probe>: Clone + Default + Serialize + Send + Sync + 'static {
    /// Evaluates the property at this step.
    fn evaluate(&mut self, view: &View, observations: &[Observation]) -> MonitorOutput;
}

#[derive(Clone, Default, Serialize)]
struct Memory<W> {
    observer: Observer,
    watch: W,
}

/// The monitor that checks `W` on the protocol `P`.
pub(crate) fn monitor<P: Probe, W: Watch<P>>() -> Box<dyn Monitor> {
    watching(Memory::<W>::default(), |Memory { observer, watch }, view| {
        watch.evaluate(view, &observer.observe::<P>(view))
    })
}

/// A bit set of nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
struct Nodes(u16);

impl Nodes {
    fn add(&mut self, node: NodeId) {
        self.0 |= 1 << node.0;
    }
    fn remove(&mut self, node: NodeId) {
        self.0 &= !(1 << node.0);
    }
    fn has(self, node: NodeId) -> bool {
        self.0 & (1 << node.0) != 0
    }
    /// The first node. Participants come before the coordinator, because a database's decision is better evidence.
    fn first(self) -> Option<NodeId> {
        let databases = self.0 & !(1 << COORDINATOR.0);
        let of = if databases == 0 { self.0 } else { databases };
        (of != 0).then(|| NodeId(of.trailing_zeros() as u8))
    }
}

/// The nodes that have ever committed or aborted a transaction.
#[derive(Clone, Copy, Debug, Default, Serialize)]
struct Decisions {
    committed: Nodes,
    aborted: Nodes,
}

impl Decisions {
    /// Records an observation, and returns whether anything changed.
    fn record(&mut self, observation: &Observation) -> bool {
        let before = (self.committed, self.aborted);
        match observation.kind {
            Observed::Decided(Outcome::Commit) => self.committed.add(observation.node),
            Observed::Decided(Outcome::Abort) | Observed::LostPreparedRecord => self.aborted.add(observation.node),
            Observed::AbortForgotten => self.aborted.remove(observation.node),
            Observed::Voted { .. } | Observed::Reopened => {}
        }
        before != (self.committed, self.aborted)
    }
}

type DecisionLog = SortedMap<Transaction, Decisions>;

#[derive(Clone, Default, Serialize)]
pub struct Agreement(DecisionLog);

impl<P: Probe> Watch<P> for Agreement {
    fn evaluate(&mut self, view: &View, observations: &[Observation]) -> MonitorOutput {
        for observation in observations {
            let decisions = self.0.entry(observation.transaction).or_default();
            if decisions.record(observation)
                && let (Some(committed), Some(aborted)) = (decisions.committed.first(), decisions.aborted.first())
            {
                return MonitorOutput::Broken(disagreement(view, observation, committed, aborted));
            }
        }
        MonitorOutput::Unchanged
    }
}

fn disagreement(view: &View, observation: &Observation, committed: NodeId, aborted: NodeId) -> Text {
    let transaction = observation.transaction;
    let here = display_name(view, observation.node);
    let committed = display_name(view, committed);
    let aborted = display_name(view, aborted);
    match observation.kind {
        Observed::LostPreparedRecord => say!(
            "{committed} committed order {transaction:#}, but {here} lost its prepared record and rolled back",
            "{committed:#}已提交订单 {transaction:#}，{here:#}却因丢失 prepared 记录而回滚"
        ),
        _ => say!(
            "{committed} committed order {transaction:#}, but {aborted} aborted it",
            "{committed:#}提交了订单 {transaction:#}，{aborted:#}却回滚了该订单"
        ),
    }
}

/// The nodes that have voted yes, by transaction.
#[derive(Clone, Default, Serialize)]
pub struct AllVotedYes(SortedMap<Transaction, Nodes>);

impl<P: Probe> Watch<P> for AllVotedYes {
    fn evaluate(&mut self, view: &View, observations: &[Observation]) -> MonitorOutput {
        for Observation { node, transaction, kind } in observations {
            match kind {
                Observed::Voted { yes: true } => self.0.entry(*transaction).or_default().add(*node),
                Observed::Decided(Outcome::Commit) => {
                    let voted = self.0.get(transaction).copied().unwrap_or_default();
                    let unvoted = view.nodes().find(|other| P::site(view, *other).is_some() && !voted.has(*other));
                    if let Some(unvoted) = unvoted {
                        let here = display_name(view, *node);
                        let unvoted = display_name(view, unvoted);
                        return MonitorOutput::Broken(say!(
                            "{here} committed order {transaction:#}, but {unvoted} never voted yes",
                            "{unvoted:#}从未投赞成票，{here:#}却提交了订单 {transaction:#}"
                        ));
                    }
                }
                _ => {}
            }
        }
        MonitorOutput::Unchanged
    }
}

/// The valid causes of an abort: any fault, or a no vote or timeout in that transaction. A participant that has not
/// voted yes may always abort unilaterally.
#[derive(Clone, Default, Serialize)]
pub struct AbortHasAReason {
    fault: bool,
    reasons: SortedSet<Transaction>,
    promised: SortedMap<Transaction, Nodes>,
}

impl<P: Probe> Watch<P> for AbortHasAReason {
    fn evaluate(&mut self, view: &View, observations: &[Observation]) -> MonitorOutput {
        self.fault |= matches!(view.step.kind, StepKind::Inject(_) | StepKind::Lose(..));
        if self.fault {
            return MonitorOutput::Unchanged;
        }
        self.reasons.extend(P::timeout(view));
        for Observation { node, transaction, kind } in observations {
            match kind {
                Observed::Voted { yes: true } => self.promised.entry(*transaction).or_default().add(*node),
                Observed::Voted { yes: false } => {
                    self.reasons.insert(*transaction);
                }
                Observed::Decided(Outcome::Abort) => {
                    let promised = self.promised.get(transaction).is_some_and(|nodes| nodes.has(*node));
                    let may_refuse = P::site(view, *node).is_some() && !promised;
                    if !may_refuse && !self.reasons.contains(transaction) {
                        let here = display_name(view, *node);
                        return MonitorOutput::Broken(say!(
                            "{here} chose to abort order {transaction:#} without a no vote, a vote timeout or a fault",
                            "在没有反对票、投票超时或故障的情况下，{here:#}决定回滚订单 {transaction:#}"
                        ));
                    }
                }
                _ => {}
            }
        }
        MonitorOutput::Unchanged
    }
}

#[derive(Clone, Default, Serialize)]
pub struct Irrevocable(DecisionLog);

impl<P: Probe> Watch<P> for Irrevocable {
    fn evaluate(&mut self, view: &View, observations: &[Observation]) -> MonitorOutput {
        for observation in observations {
            let Observation { node, transaction, kind } = *observation;
            let here = display_name(view, node);
            let decisions = self.0.entry(transaction).or_default();
            if kind == Observed::Reopened {
                return MonitorOutput::Broken(say!(
                    "{here} reopened order {transaction:#} after deciding it",
                    "{here:#}已对订单 {transaction:#} 作出决定，却又重新开启该事务"
                ));
            }
            if decisions.record(observation) && decisions.committed.has(node) && decisions.aborted.has(node) {
                return MonitorOutput::Broken(say!(
                    "{here} has both committed and aborted order {transaction:#}",
                    "{here:#}既提交又回滚了订单 {transaction:#}"
                ));
            }
        }
        MonitorOutput::Unchanged
    }
}

/// Each database's change count at the last check. A cursor, so not part of the state.
#[derive(Clone, Default, Serialize)]
pub struct Locks {
    #[serde(serialize_with = "bookkeeping::value")]
    seen: SortedMap<NodeId, u32>,
}

impl<P: Probe> Watch<P> for Locks {
    fn evaluate(&mut self, view: &View, _observations: &[Observation]) -> MonitorOutput {
        let node = view.step.node;
        if !view.step.kind.is_event() {
            return MonitorOutput::Unchanged;
        }
        let Some((Some(database), _)) = P::site(view, node) else { return MonitorOutput::Unchanged };
        let seen = self.seen.insert(node, database.touches()).unwrap_or(0);
        let touched = if view.step.kind == StepKind::Start { None } else { database.touched_since(seen) };
        let violation = match touched {
            Some(mut touched) => touched.find_map(|transaction| lock_violation(view, database, transaction, node)),
            None => database.open().find_map(|(transaction, _)| lock_violation(view, database, transaction, node)),
        };
        violation.map_or(MonitorOutput::Unchanged, MonitorOutput::Broken)
    }
}

/// The lock violation of a transaction, if there is one.
fn lock_violation(view: &View, database: &Database, transaction: Transaction, node: NodeId) -> Option<Text> {
    let here = display_name(view, node);
    if let Some(row) = database.stray_lock(transaction) {
        let row = row + 1;
        return Some(say!(
            "{here} still holds the lock on row {row} for order {transaction:#}, which is already decided",
            "订单 {transaction:#} 已有决定，但{here:#}仍持有第 {row} 行的锁"
        ));
    }
    let undecided =
        matches!(database.state_of(transaction)?, TransactionState::Prepared | TransactionState::Deciding(_));
    (undecided && !database.holds_all_it_wrote(transaction)).then(|| {
        say!(
            "{here} released its locks before order {transaction:#} was decided",
            "订单 {transaction:#} 还没有决定，{here:#}就释放了行锁"
        )
    })
}

/// The decisions so far. Only commits are checked: forgetting an abort is safe.
#[derive(Clone, Default, Serialize)]
pub struct Forgetting(DecisionLog);

impl<P: Probe> Watch<P> for Forgetting {
    fn evaluate(&mut self, view: &View, observations: &[Observation]) -> MonitorOutput {
        for observation in observations {
            self.0.entry(observation.transaction).or_default().record(observation);
        }
        let Some(transaction) = P::forgets(view) else { return MonitorOutput::Unchanged };
        let committed = self.0.get(&transaction).is_some_and(|decisions| decisions.committed.has(view.step.node));
        let undecided = |node: &NodeId| {
            P::site(view, *node)
                .is_some_and(|(_, stored)| stored.outcome(transaction).is_none() && !stored.has_forgotten(transaction))
        };
        match view.nodes().find(undecided) {
            Some(node) if committed => {
                let here = display_name(view, view.step.node);
                let there = display_name(view, node);
                MonitorOutput::Broken(say!(
                    "{here} forgot order {transaction:#} before {there} had committed it",
                    "{there:#}还没有提交订单 {transaction:#}，{here:#}就清除了该订单的记录"
                ))
            }
            _ => MonitorOutput::Unchanged,
        }
    }
}

/// The first in-doubt transaction of each running node.
#[derive(Clone, Default, Serialize)]
pub struct NobodyInDoubt {
    begun: bool,
    doubts: SortedMap<NodeId, Transaction>,
}

impl<P: Probe> Watch<P> for NobodyInDoubt {
    fn evaluate(&mut self, view: &View, _observations: &[Observation]) -> MonitorOutput {
        let node = view.step.node;
        let first = !std::mem::replace(&mut self.begun, true);
        if P::site(view, node).is_none() || !view.step.kind.is_event() {
            return if first { MonitorOutput::Met } else { MonitorOutput::Unchanged };
        }
        let doubt = P::in_doubt(view, node);
        let before = match doubt {
            Some(transaction) => self.doubts.insert(node, transaction),
            None => self.doubts.remove(&node),
        };
        if before == doubt && !first {
            return MonitorOutput::Unchanged;
        }
        let Some((node, transaction)) = self.doubts.first() else { return MonitorOutput::Met };
        let here = display_name(view, *node);
        let others = self.doubts.len() - 1;
        MonitorOutput::Pending(match others {
            0 => say!(
                "{here} voted yes on order {transaction:#} and cannot decide unilaterally",
                "{here:#}对订单 {transaction:#} 投过赞成票，不能自行决定"
            ),
            1 => say!(
                "{here} and one other database voted yes on order {transaction:#} and cannot decide unilaterally",
                "{here:#}和另一个数据库已对订单 {transaction:#} 投了赞成票，不能自行决定"
            ),
            _ => say!(
                "{here} and {others} other databases voted yes on order {transaction:#} and cannot decide unilaterally",
                "{here:#}与另外 {others} 个数据库对订单 {transaction:#} 投过赞成票，不能自行决定"
            ),
        })
    }
}

/// The client's first order without a result.
#[derive(Clone, Default, Serialize)]
pub struct Answered(Unanswered);

impl<P: Probe> Watch<P> for Answered {
    fn evaluate(&mut self, view: &View, _observations: &[Observation]) -> MonitorOutput {
        let asked = view.step.kind.is_event().then(|| P::unanswered(view, view.step.node)).flatten();
        let Some(waiting) = asked else { return MonitorOutput::Unchanged };
        self.0.evaluate(view, waiting, |transaction| {
            say!("the client has no result for order {transaction:#}", "客户端不知道订单 {transaction:#} 的结果")
        })
    }
}

/// The difference between stock sold and payments received, in yuan.
#[derive(Clone, Default, Serialize)]
pub struct Conserved(Outstanding<i64>);

impl<P: Probe> Watch<P> for Conserved {
    fn evaluate(&mut self, view: &View, _observations: &[Observation]) -> MonitorOutput {
        if self.0.has_begun() && !view.step.kind.is_event() {
            return MonitorOutput::Unchanged;
        }
        let mut sites = view.nodes().filter_map(|node| P::site(view, node));
        let both = sites.next().zip(sites.next());
        let imbalance_yuan = both.map(|((_, stock), (_, payments))| Business::imbalance_yuan(stock, payments));
        self.0.evaluate(imbalance_yuan.filter(|yuan| *yuan != 0), |imbalance_yuan| {
            let yuan = imbalance_yuan.unsigned_abs();
            match imbalance_yuan {
                ..0 => say!(
                    "stock worth ¥{yuan} was deducted, but no payment was recorded",
                    "已扣减价值 {yuan} 元的库存，却没有支付记录"
                ),
                _ => {
                    say!("¥{yuan} was paid, but no stock was deducted", "已支付 {yuan} 元，却没有扣减库存")
                }
            }
        })
    }
}
