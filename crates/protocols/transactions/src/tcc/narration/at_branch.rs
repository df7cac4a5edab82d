//! Narration of events at a branch.

use super::Event;
use crate::components::atomic_commitment::participant_number;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::service_rows::{Levels, Operation, Posting, Written};
use crate::tcc::branch::Branch;
use crate::tcc::message::Message;
use crate::tcc::table::Record;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn at_branch(&self, message: &Message) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(message);
        let (before, _) = self.context.ran::<Branch>()?;
        let number = participant_number(self.node).unwrap_or(1);
        let had_reserved = before.table().has_reserved(transaction);
        // A crash during the event can cut off the write, so check the table too.
        let reserves = !had_reserved
            && self.context.runs::<Branch>().is_some_and(|(after, _)| after.table().has_reserved(transaction));
        Some(match message {
            Message::Try { .. } if self.context.sends("tried") && (self.writes() || reserves) => say!(
                "{here} reports success for order {transaction:#} before the reservation is on disk: a power failure \
                 now would lose it",
                "订单 {transaction:#} 的预留记录还没落盘，{here:#}就返回 Try 成功：此时断电会丢失这条记录"
            ),
            Message::Try { .. } if self.writes() && !before.allows_try(message) => say!(
                "{here} makes a reservation outside its local transaction and then throws an exception: the fence row rolls back, but the side effect remains",
                "{here:#}在本地事务之外预留资源后抛出异常：事务控制表的记录已回滚，但副作用未被撤销"
            ),
            Message::Try { .. } if self.writes() && self.was_cancelled(transaction) => say!(
                "This Try is late: {here} has no record of cancelling order {transaction:#}, so it reserves resources for a finished order",
                "Try 迟到了：{here:#}没有记录订单 {transaction:#} 已取消，于是为已结束的订单预留资源，造成悬挂"
            ),
            Message::Try { .. } if self.context.writes("fence-row") => say!(
                "{here} writes the fence row for order {transaction:#} in a separate transaction, before reserving",
                "{here:#}在预留资源之前，先用单独的事务写入订单 {transaction:#} 的控制记录"
            ),
            Message::Try { .. } if self.writes() && before.is_guarded() => say!(
                "{here} reserves resources for order {transaction:#} and records the Try in the same local \
                 transaction",
                "{here:#}为订单 {transaction:#} 预留资源，并在同一个本地事务里写入控制记录"
            ),
            Message::Try { .. } if self.writes() => say!(
                "{here} checks the available amount and reserves resources for order {transaction:#}",
                "{here:#}检查可用量，为订单 {transaction:#} 预留资源"
            ),
            Message::Try { .. } if self.context.sends("refused") && self.had_fence_row(transaction) => say!(
                "{here} finds a fence row for order {transaction:#} and rejects the Try as late or duplicated",
                "{here:#}查到订单 {transaction:#} 已有控制记录，拒绝这次迟到或重复的 Try"
            ),
            Message::Try { .. } if self.context.sends("refused") => {
                let why = Business::refusal(number);
                say!("{here} rejects the Try and reserves nothing: {why}", "{here:#}的 Try 失败，没有预留资源：{why:#}")
            }
            Message::Try { .. } => say!(
                "{here} has already seen order {transaction:#}, so it skips the Try and returns success",
                "{here:#}已处理过订单 {transaction:#}，跳过 Try，直接返回成功"
            ),
            Message::Confirm { .. } if self.context.sends("failed") && before.is_failing(transaction) => say!(
                "{here} fails to confirm order {transaction:#}: its local transaction rolls back",
                "{here:#}对订单 {transaction:#} 执行 Confirm 失败：本地事务回滚"
            ),
            Message::Confirm { .. } if self.context.sends("failed") => say!(
                "{here} has no reservation to confirm for order {transaction:#} and returns an error",
                "{here:#}找不到订单 {transaction:#} 的预留记录，Confirm 返回失败"
            ),
            Message::Confirm { .. } if self.writes() && !had_reserved => say!(
                "{here} runs Confirm although it holds no reservation for order {transaction:#}",
                "{here:#}当前没有订单 {transaction:#} 的预留资源，却仍执行了 Confirm"
            ),
            Message::Confirm { .. } if self.writes() => say!(
                "{here} consumes the reservation for order {transaction:#}",
                "{here:#}使用为订单 {transaction:#} 预留的资源"
            ),
            Message::Confirm { .. } => say!(
                "{here} has already confirmed order {transaction:#} and just returns success",
                "{here:#}已确认过订单 {transaction:#}，幂等返回成功"
            ),
            Message::Cancel { .. } if self.context.sends("failed") => say!(
                "{here} has already confirmed order {transaction:#}, so the Cancel fails",
                "{here:#}已确认订单 {transaction:#}，Cancel 返回失败"
            ),
            Message::Cancel { .. } if self.context.writes("empty-rollback") && had_reserved => say!(
                "{here} finds no record of the Try for order {transaction:#}, so it never releases the reservation",
                "{here:#}查不到订单 {transaction:#} 的 Try 记录，按空回滚处理：预留的资源不会被释放"
            ),
            Message::Cancel { .. } if self.writes() && had_reserved => say!(
                "{here} releases the reservation for order {transaction:#}",
                "{here:#}释放为订单 {transaction:#} 预留的资源"
            ),
            Message::Cancel { .. } if self.context.writes("fence-row") => say!(
                "{here} trusts the TRIED fence row for order {transaction:#} and releases what it never reserved",
                "{here:#}查到订单 {transaction:#} 的控制记录为 TRIED，于是释放了从未预留的资源"
            ),
            Message::Cancel { .. } if self.context.writes("released") => say!(
                "{here} releases what it never reserved for order {transaction:#}: no guard stops it",
                "由于没有防护，{here:#}释放了从未为订单 {transaction:#} 预留的资源"
            ),
            Message::Cancel { .. } if self.writes() && self.has_guard_row(transaction) => say!(
                "{here} has no reservation for order {transaction:#}: it records an empty rollback, which blocks a \
                 late Try",
                "{here:#}没有为订单 {transaction:#} 预留过资源：执行空回滚，并写入控制记录防止悬挂"
            ),
            Message::Cancel { .. } if self.writes() => say!(
                "{here} has no reservation for order {transaction:#} and keeps no record of the Cancel",
                "{here:#}没有为订单 {transaction:#} 预留过资源，也不记录这次 Cancel"
            ),
            Message::Cancel { .. } => say!(
                "{here} has already cancelled order {transaction:#} and just returns success",
                "{here:#}已取消过订单 {transaction:#}，幂等返回成功"
            ),
            _ => return None,
        })
    }

    /// Whether a Cancel of the order has already arrived here.
    fn was_cancelled(&self, transaction: Transaction) -> bool {
        let trace = self.context.trace;
        let now = trace.events[self.context.event as usize];
        let arrived = |end: &u32| *end < now && matches!(trace.steps[*end as usize].kind, StepKind::Deliver(_));
        let earlier = &trace.messages[..trace.messages.partition_point(|message| message.sent < now)];

        for message in earlier.iter().rev().filter(|message| message.name.subject == transaction.subject()) {
            let name = &message.name;
            if name.kind == "cancel" && name.to == self.node && message.ends.iter().any(arrived) {
                return true;
            }
            // Only a registered branch is cancelled, so the rest of a long run need not be scanned for each Try.
            if name.kind == "begin" && name.ordinal == 1 {
                break;
            }
        }
        false
    }

    /// Whether the order had a fence row before this event.
    fn had_fence_row(&self, transaction: Transaction) -> bool {
        self.context.ran::<Branch>().is_some_and(|(branch, _)| branch.table().fence(transaction).is_some())
    }

    /// Whether it has a fence or barrier row after this event.
    fn has_guard_row(&self, transaction: Transaction) -> bool {
        self.context.runs::<Branch>().is_some_and(|(branch, _)| {
            let table = branch.table();
            table.fence(transaction).is_some() || table.barrier.reason(transaction, Operation::Cancel).is_some()
        })
    }

    /// A local transaction of a branch is durable.
    pub(super) fn committed(&self, record: &Record) -> Text {
        let here = &self.here;
        let transaction = record.transaction();
        match record {
            Record::Business { posting: Posting { written: None, .. }, .. } => say!(
                "{here} commits the empty rollback of order {transaction:#}: no business data changes",
                "{here:#}提交订单 {transaction:#} 的空回滚：业务数据不变"
            ),
            Record::Business { posting: Posting { operation, written: Some(written), .. }, .. } => {
                let Written { change, after, .. } = written;
                let Levels { available, frozen, pending } = after;
                let row = change.row + 1;
                let number = participant_number(self.node).unwrap_or(1);
                let difference = Business::difference(number, change.by);
                let amount = Business::amount(number, change.by.abs());

                match (operation, after.lowest() < 0) {
                    (_, true) if after.available >= 0 => {
                        let reserved = frozen.min(pending);
                        say!(
                            "{here} is left with {reserved} reserved: more was consumed or released than reserved",
                            "{here:#}的预留量变为 {reserved}：使用或释放的数量超过了预留量"
                        )
                    }
                    (_, true) => say!(
                        "Row {row} at {here} goes negative ({available} available, {frozen} frozen, {pending} \
                         pending): more was consumed or released than reserved",
                        "{here:#}的第 {row} 行出现负数（可用 {available}，冻结 {frozen}，待入账 {pending}）：使用或释放的数量超过了预留量"
                    ),
                    (Operation::Try, _) => say!(
                        "{here} commits the reservation for order {transaction:#} ({difference}) and holds no lock",
                        "{here:#}已为订单 {transaction:#} 预留资源（{}），不持有锁",
                        difference.zh
                    ),
                    (Operation::Confirm, _) => say!(
                        "{here} has confirmed order {transaction:#}: the change ({difference}) is final",
                        "{here:#}已确认订单 {transaction:#}：变更（{}）正式生效",
                        difference.zh
                    ),
                    _ => say!(
                        "{here} has cancelled order {transaction:#} and released a reservation of {amount}",
                        "{here:#}已取消订单 {transaction:#}，释放的预留量为 {amount}"
                    ),
                }
            }
            Record::Fence { .. } => say!(
                "{here} commits the fence row for order {transaction:#} before the business data: a crash now leaves \
                 them inconsistent",
                "{here:#}已提交订单 {transaction:#} 的事务控制记录，但尚未写入业务数据：如果此时宕机，两者将不一致"
            ),
            Record::Cleaned { .. } => {
                say!(
                    "{here} no longer has a record of order {transaction:#}",
                    "{here:#}已清除订单 {transaction:#} 的记录"
                )
            }
        }
    }
}
