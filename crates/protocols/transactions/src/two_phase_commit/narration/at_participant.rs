//! Narration of events at a participant.

use super::Event;
use crate::components::atomic_commitment::participant_number;
use crate::components::business::Business;
use crate::components::database::{Database, Record, Transaction, TransactionState};
use crate::components::order_cards::order_name;
use crate::two_phase_commit::participant::Participant;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn prepare(&self, transaction: Transaction) -> Option<Text> {
        let here = &self.here;
        let (before, disk_before) = self.context.ran::<Participant>()?;
        let (after, _) = self.context.runs::<Participant>()?;
        let was = before.database().state_of(transaction);
        let decided = before.database().outcome(disk_before, transaction);
        Some(match (after.database().state_of(transaction), decided) {
            (Some(TransactionState::Prepared), Some(_)) => say!(
                "{here} reopens order {transaction:#}, which it had already decided, and so reverses its decision",
                "{here:#}重新执行订单 {transaction:#}，推翻了此前已作出的决定"
            ),
            (Some(_), _) if was.is_some() => say!(
                "{here} receives a duplicate prepare for order {transaction:#} and does not execute it again",
                "{here:#}重复收到订单 {transaction:#} 的 prepare，不会再次执行"
            ),
            (Some(TransactionState::Waiting(row)), _) => {
                let holder = after.database().holder(row).map(order_name)?;
                say!(
                    "{here} cannot vote on order {transaction:#} yet: its row is locked by {holder}",
                    "{here:#}还不能对订单 {transaction:#} 投票：要写的行被{holder:#}锁住"
                )
            }
            (Some(TransactionState::Deciding(_)) | None, None) => {
                let why = Business::refusal(participant_number(self.node)?);
                say!(
                    "{here} rejects order {transaction:#} because {why}; it has not voted yes, so it can roll back \
                     on its own",
                    "{here:#}拒绝订单 {transaction:#}：{why:#}。它还没投赞成票，可以自行回滚"
                )
            }
            (None, Some(Outcome::Abort)) => say!(
                "{here} has already aborted order {transaction:#}, so it votes no on the late prepare",
                "{here:#}已回滚订单 {transaction:#}，对迟到的 prepare 投反对票"
            ),
            (Some(_), _) if self.context.sends("yes") => say!(
                "{here} votes yes before its prepared record is durable; a power failure now would erase the vote",
                "{here:#}在日志落盘前就投了赞成票：若此时断电，投票记录就会丢失"
            ),
            (Some(_), _) if !after.database().holds_all_it_wrote(transaction) => say!(
                "{here} releases the row lock as soon as it votes, so other orders can overwrite its uncommitted write",
                "{here:#}一投票就释放行锁，其他订单可能覆盖这次未提交的写入"
            ),
            (Some(_), _) => say!(
                "{here} executes order {transaction:#}, locks the row, and writes undo and redo logs before voting",
                "{here:#}执行订单 {transaction:#} 并锁住该行，undo 与 redo 落盘后才能投票"
            ),
            _ => say!(
                "{here} ignores a late duplicate prepare: order {transaction:#} has already completed",
                "{here:#}忽略迟到的重复 prepare：订单 {transaction:#} 已经结束"
            ),
        })
    }

    pub(super) fn decision(&self, transaction: Transaction, outcome: Outcome) -> Option<Text> {
        let here = &self.here;
        let (before, disk) = self.context.ran::<Participant>()?;
        let state = before.database().state_of(transaction);
        let decided = before.database().outcome(disk, transaction);
        Some(match (outcome, state, decided) {
            (Outcome::Commit, Some(TransactionState::Prepared), _) => say!(
                "{here} receives commit for order {transaction:#}, and will release its lock once the commit is \
                 durable",
                "{here:#}收到订单 {transaction:#} 的 commit，落盘后释放行锁"
            ),
            (Outcome::Abort, Some(TransactionState::Waiting(_)), _) => say!(
                "{here} aborts order {transaction:#}, which was still waiting for a row lock",
                "{here:#}回滚还在等锁的订单 {transaction:#}"
            ),
            (Outcome::Abort, Some(TransactionState::Prepared | TransactionState::Working), _) => say!(
                "{here} receives abort and rolls back order {transaction:#} from its undo log",
                "{here:#}收到 abort，用 undo 日志回滚订单 {transaction:#}"
            ),
            (_, None, Some(known)) if known == outcome => {
                say!(
                    "{here} has already applied this decision, so the duplicate has no effect",
                    "{here:#}已执行过这个决定，重复的消息没有影响"
                )
            }
            (_, None, Some(_)) => say!(
                "{here} has already made the opposite decision on order {transaction:#} and cannot undo it",
                "{here:#}已对订单 {transaction:#} 作出相反的决定，无法撤销"
            ),
            (Outcome::Commit, None, None) if !disk.has_forgotten(transaction) && self.context.sends("ack") => say!(
                "{here} has no record of order {transaction:#} but acknowledges the commit anyway, which hides the \
                 loss",
                "{here:#}没有订单 {transaction:#} 的记录，却照样返回 ack，掩盖了数据丢失"
            ),
            (Outcome::Commit, None, None) if !disk.has_forgotten(transaction) => say!(
                "{here} receives commit for order {transaction:#} but has no prepared record, so its write is lost",
                "{here:#}收到订单 {transaction:#} 的 commit，却没有 prepared 记录，这笔写入丢失"
            ),
            (Outcome::Abort, None, None) => say!(
                "{here} has no record of order {transaction:#}, but logs the abort: a late prepare must be rejected",
                "{here:#}查不到订单 {transaction:#}，但仍记录回滚：迟到的 prepare 应当被拒绝"
            ),
            _ => return None,
        })
    }

    pub(super) fn durable(&self, record: &Record) -> Text {
        let here = &self.here;
        let transaction = Transaction::of(record);
        let then = self.resumed();
        match record {
            Record::Prepared { .. } => say!(
                "{here} is prepared and votes yes; from now on it cannot commit or abort order {transaction:#} on \
                 its own",
                "{here:#}的日志已落盘，投出赞成票；此后不能自行提交或回滚订单 {transaction:#}"
            ),
            Record::Committed { .. } => say!(
                "{here} commits order {transaction:#} and releases its lock{then}",
                "{here:#}提交订单 {transaction:#} 并释放行锁{then:#}"
            ),
            Record::Aborted { .. } => say!(
                "{here} has rolled back order {transaction:#} and holds no locks for it{then}",
                "{here:#}已回滚订单 {transaction:#}，不再为它持锁{then:#}"
            ),
        }
    }

    /// A clause about the order that acquired a lock in this event, or an empty one.
    fn resumed(&self) -> Text {
        match self.first_resumed() {
            Some(next) => say!("; order {next:#} acquires the lock", "；等待中的订单 {next:#} 获得行锁"),
            None => Text::new("", ""),
        }
    }

    /// The lowest-numbered transaction that waited for a lock before this event, and no longer does.
    fn first_resumed(&self) -> Option<Transaction> {
        let before = self.context.ran::<Participant>()?.0.database();
        let Some((after, _)) = self.context.runs::<Participant>() else {
            return before.open().map(|(transaction, _)| transaction).find(|it| is_waiting(before, *it));
        };

        // Thousands may wait, so only those that the event has changed are compared.
        let after = after.database();
        let changed: Vec<Transaction> = match after.touched_since(before.touches()) {
            Some(touched) => touched.collect(),
            None => before.open().map(|(transaction, _)| transaction).collect(),
        };
        changed.into_iter().filter(|it| is_waiting(before, *it) && !is_waiting(after, *it)).min()
    }
}

fn is_waiting(database: &Database, transaction: Transaction) -> bool {
    matches!(database.state_of(transaction), Some(TransactionState::Waiting(_)))
}
