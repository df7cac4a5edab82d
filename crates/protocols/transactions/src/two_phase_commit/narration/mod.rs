//! Narration of 2PC events.

mod at_coordinator;
mod at_participant;

use super::coordinator::{Coordinator, Stage};
use super::message::{Message, Timer};
use super::participant::Participant;
use crate::components::atomic_commitment::{CLIENT, COORDINATOR, narration as shared};
use crate::components::business::Business;
use crate::components::database::{Record, Stored, Transaction, TransactionState};
use faultline_protocol::prelude::*;
use faultline_sim::node::Node;
use std::sync::Arc;

/// The sentence for an event. `None` falls back to the generic narration.
pub fn narrate(context: &EventContext) -> Option<Text> {
    let step = context.step();
    let event = Event { context, node: step.node, here: context.display_name(step.node) };
    match step.kind {
        StepKind::Start => event.start(),
        StepKind::Deliver(message) => {
            let message = context.trace.message(message);
            event.deliver(message.name.from, message.payload.get()?)
        }
        StepKind::Durable(record) => {
            let payload = &context.trace.local(record).payload;
            match payload.get::<Record>() {
                Some(record) => Some(event.durable(record)),
                None => event.decision_durable(payload.get()?),
            }
        }
        StepKind::Fire(timer) => event.fire(*context.trace.local(timer).payload.get()?),
        StepKind::Inject(_) => event.fault(),
        _ => None,
    }
}

/// An event, with its node and that node's display name.
struct Event<'a> {
    context: &'a EventContext<'a>,
    node: NodeId,
    here: Text,
}

type NodeState<'a, R> = Option<(Option<&'a R>, &'a <R as faultline_sim::role::Role>::Durable)>;

fn participant(nodes: &[Arc<dyn Node>], node: NodeId) -> NodeState<'_, Participant> {
    look(&**nodes.get(node.index())?)
}

fn coordinator(nodes: &[Arc<dyn Node>]) -> NodeState<'_, Coordinator> {
    look(&**nodes.get(COORDINATOR.index())?)
}

impl Event<'_> {
    /// A transaction that this participant voted yes on but has no log record of.
    fn lost_vote(&self, disk: &Stored) -> Option<Transaction> {
        let now = self.context.step().at;
        let yes = self.context.trace.messages.iter().filter(|message| {
            let sent = self.context.trace.steps[message.sent as usize].at;
            message.name.from == self.node && message.name.kind == "yes" && sent <= now
        });
        yes.map(|message| Transaction(message.name.subject.0)).find(|transaction| {
            !disk.is_prepared(*transaction) && disk.outcome(*transaction).is_none() && !disk.has_forgotten(*transaction)
        })
    }

    /// The running participants that are in doubt, and the first transaction in doubt.
    fn in_doubt(&self) -> (Vec<NodeId>, Option<Transaction>) {
        let mut nodes = Vec::new();
        let mut first = None;
        for index in 0..self.context.after.len() {
            let node = NodeId(index as u8);
            let Some((Some(role), disk)) = participant(self.context.after, node) else { continue };
            if let Some(transaction) = role.database().first_in_doubt(disk) {
                nodes.push(node);
                first = first.or(Some(transaction));
            }
        }
        (nodes, first)
    }

    fn start(&self) -> Option<Text> {
        let here = &self.here;
        if self.context.step().at == faultline_sim::time::Instant::START {
            return (self.node == CLIENT).then_some(shared::OPENING);
        }
        if let Some((_, disk)) = self.context.runs::<Participant>() {
            return Some(match (disk.prepared().next(), self.lost_vote(disk)) {
                (Some(transaction), _) => say!(
                    "{here} restarts and finds order {transaction:#} prepared in its log: it reacquires the locks \
                     and is in doubt",
                    "{here:#}重启，日志显示订单 {transaction:#} 处于 PREPARED 状态，于是重新加锁，等待协调者的决定"
                ),
                (None, Some(lost)) => say!(
                    "{here} restarts with no record of its yes vote on order {lost:#}, so its writes are lost",
                    "{here:#}重启后找不到订单 {lost:#} 的赞成票记录，该事务的写入丢失"
                ),
                (None, None) => say!(
                    "{here} restarts with no in-doubt transactions; unprepared writes are rolled back",
                    "{here:#}重启，日志中没有未决事务，未准备的写入已回滚"
                ),
            });
        }
        let (_, disk) = self.context.runs::<Coordinator>().filter(|_| self.node == COORDINATOR)?;
        Some(match disk.unacknowledged().next() {
            Some((transaction, Outcome::Commit)) => say!(
                "The coordinator restarts, finds a commit record for order {transaction:#}, and resends commit",
                "协调者重启，从日志查到订单 {transaction:#} 已提交，重发 commit"
            ),
            Some((transaction, Outcome::Abort)) => say!(
                "The coordinator restarts, finds an abort record for order {transaction:#}, and resends abort",
                "协调者重启，从日志查到订单 {transaction:#} 已回滚，重发 abort"
            ),
            None => say!(
                "The coordinator restarts with no pending decision in its log, so any order that was in phase 1 is \
                 aborted",
                "协调者重启，日志中没有待发送的决定，仍在投票的订单一律回滚"
            ),
        })
    }

    fn deliver(&self, from: NodeId, message: &Message) -> Option<Text> {
        if self.node == COORDINATOR {
            return self.at_coordinator(&self.context.display_name(from), message);
        }
        match *message {
            Message::Order { transaction, order, .. } => {
                let here = &self.here;
                let what = Business::describe(order);
                Some(say!(
                    "{here} executes order {transaction:#} ({what}) first, then contacts the coordinator after preparing",
                    "{here:#}先执行订单 {transaction:#}（{what:#}），准备完成后再通知协调者"
                ))
            }
            Message::Prepare { transaction, .. } => self.prepare(transaction),
            Message::Commit { transaction } => self.decision(transaction, Outcome::Commit),
            Message::Abort { transaction } => self.decision(transaction, Outcome::Abort),
            Message::Recover if self.node == CLIENT => Some(self.restart_notice()),
            Message::Recover => Some(self.recover()),
            Message::Result { transaction, outcome } => Some(shared::result_received(transaction, outcome)),
            _ => None,
        }
    }

    fn fire(&self, timer: Timer) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(&timer);
        Some(match timer {
            Timer::Votes(_) => say!(
                "The vote timeout expires: a missing vote counts as no, so the coordinator aborts order \
                 {transaction:#}",
                "投票超时：未投票的视为反对，协调者回滚订单 {transaction:#}"
            ),
            Timer::Retry(_) => match self.context.runs::<Coordinator>()?.0.stage(transaction) {
                Some(Stage::SecondPhase { outcome: Outcome::Abort, unacknowledged })
                    if self.was_committing(transaction) =>
                {
                    let left = self.context.names(unacknowledged);
                    say!(
                        "The coordinator has no ack from {left} and wrongly switches to abort after the commit point",
                        "协调者没有收到{left:#}的 ack，在提交点之后错误地改发 abort"
                    )
                }
                Some(Stage::SecondPhase { unacknowledged, .. }) => {
                    shared::decision_resent(&self.context.names(unacknowledged))
                }
                _ => return None,
            },
            Timer::Inquiry(_) => {
                let (after, _) = self.context.runs::<Participant>()?;
                match after.database().state_of(transaction) {
                    Some(TransactionState::Prepared) => say!(
                        "{here} is still in doubt about order {transaction:#}: it asks the coordinator for the decision and keeps its locks",
                        "{here:#}仍不知道订单 {transaction:#} 的结果：询问协调者，继续持锁"
                    ),
                    Some(TransactionState::Deciding(Outcome::Abort)) => say!(
                        "{here} times out and aborts order {transaction:#} unilaterally, although it voted yes",
                        "{here:#}等待超时，虽已投赞成票，仍自行回滚订单 {transaction:#}"
                    ),
                    Some(TransactionState::Deciding(Outcome::Commit)) => say!(
                        "{here} times out and commits order {transaction:#} without knowing the decision",
                        "{here:#}等待超时，未收到协调者的决定就单方面提交了订单 {transaction:#}"
                    ),
                    _ => return None,
                }
            }
            Timer::LockWait(_) => say!(
                "Order {transaction:#} hits the lock wait timeout at {here}, which votes no",
                "订单 {transaction:#} 在{here:#}等锁超时，{here:#}投反对票"
            ),
            Timer::ResponseTimeout(_) => shared::client_timed_out(transaction),
        })
    }

    fn restart_notice(&self) -> Text {
        if self.context.sends("inquire") {
            Text::new(
                "The client learns that the coordinator has restarted, and asks about its pending orders",
                "客户端得知协调者已重启，查询未完成订单的结果",
            )
        } else {
            Text::new(
                "The client learns that the coordinator has restarted, and has no pending orders",
                "客户端得知协调者已重启，没有未完成的订单",
            )
        }
    }

    fn recover(&self) -> Text {
        let here = &self.here;
        if self.context.sends("inquire") {
            say!(
                "{here} receives xa_recover from the restarted coordinator and reports its in-doubt transactions",
                "{here:#}收到协调者重启后发来的 xa_recover，上报未决事务"
            )
        } else {
            say!(
                "{here} receives xa_recover from the restarted coordinator and has no in-doubt transactions",
                "{here:#}收到协调者重启后发来的 xa_recover，没有未决事务"
            )
        }
    }

    fn was_committing(&self, transaction: Transaction) -> bool {
        let stage = self.context.ran::<Coordinator>().and_then(|(role, _)| role.stage(transaction));
        matches!(stage, Some(Stage::SecondPhase { outcome: Outcome::Commit, .. }))
    }

    /// Narrates the faults that have a specific meaning in 2PC.
    fn fault(&self) -> Option<Text> {
        if self.node == COORDINATOR {
            let before = coordinator(self.context.before)?.1;
            let after = coordinator(self.context.after)?.1;
            let crashed = self.context.ran::<Coordinator>().is_some() && self.context.runs::<Coordinator>().is_none();
            // A crash keeps unsynced records, and one of them may end a transaction.
            let mut decided = before.unacknowledged().filter(|_| !crashed);
            if let Some((lost, _)) = decided.find(|(transaction, _)| after.decision(*transaction).is_none()) {
                return Some(say!(
                    "The coordinator's disk loses the decision on order {lost:#}; after a restart, the coordinator \
                     will have no record of it",
                    "协调者的磁盘丢失了订单 {lost:#} 的决定记录，重启后将查不到该记录"
                ));
            }
            let (blocked, transaction) = self.in_doubt();
            let transaction = transaction.filter(|_| crashed)?;
            let who = self.context.names(&blocked);
            return Some(match coordinator(self.context.after)?.1.decision(transaction) {
                Some(_) => say!(
                    "The coordinator crashes after deciding order {transaction:#}: {who} must keep the row locked \
                     until the decision arrives",
                    "协调者作出决定后宕机：{who:#}尚未收到订单 {transaction:#} 的结果，只能持锁等待"
                ),
                None => say!(
                    "The coordinator crashes before logging a decision: {who} can neither commit nor abort order \
                     {transaction:#}, and must keep the row locked",
                    "协调者在决定落盘前宕机：{who:#}对订单 {transaction:#} 既不能提交也不能回滚，只能持锁阻塞"
                ),
            });
        }
        let (before, disk_before) = participant(self.context.before, self.node)?;
        let (after, disk_after) = participant(self.context.after, self.node)?;
        let here = &self.here;
        let crashed = before.is_some() && after.is_none();
        if let Some(lost) = disk_before
            .prepared()
            .filter(|_| !crashed)
            .find(|transaction| !disk_after.is_prepared(*transaction) && disk_after.outcome(*transaction).is_none())
        {
            return Some(say!(
                "{here} loses the prepared record of order {lost:#}; after a restart, it will not know that it voted",
                "{here:#}的磁盘丢失了订单 {lost:#} 的 prepared 记录，重启后将查不到这次投票"
            ));
        }
        let before = before?;
        let after = after?;
        let (transaction, state) = after.database().open().find(|(transaction, state)| {
            matches!(state, TransactionState::Deciding(_))
                && before.database().state_of(*transaction) == Some(TransactionState::Prepared)
        })?;
        Some(match state {
            TransactionState::Deciding(Outcome::Commit) => say!(
                "An operator commits order {transaction:#} at {here} without the coordinator: a heuristic decision",
                "运维绕过协调者，在{here:#}人工提交订单 {transaction:#}：启发式决定"
            ),
            _ => say!(
                "An operator rolls back order {transaction:#} at {here} without the coordinator: a heuristic decision",
                "运维绕过协调者，在{here:#}人工回滚订单 {transaction:#}：启发式决定"
            ),
        })
    }
}
