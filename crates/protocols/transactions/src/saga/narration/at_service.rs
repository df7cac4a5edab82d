//! Narration of events at a service.

use super::Event;
use crate::components::business::Business;
use crate::components::database::Transaction;
use crate::components::eventual::service_rows::{Posting, Written};
use crate::saga::message::Message;
use crate::saga::service::Service;
use crate::saga::store::Record;
use faultline_protocol::prelude::*;

impl Event<'_> {
    pub(super) fn at_service(&self, from: &Text, message: &Message) -> Option<Text> {
        let here = &self.here;
        let transaction = Transaction::of(message);
        let (before, _) = self.context.ran::<Service>()?;
        let why = Business::refusal(before.number());
        let wrote = self.writes();
        Some(match message {
            Message::Action { .. } | Message::Order { .. } | Message::Happened { .. } => match wrote {
                Some("step") => say!(
                    "{here} commits its step for order {transaction:#} immediately, so the change is visible before the saga ends",
                    "{here:#}执行订单 {transaction:#} 的步骤并立即提交：Saga 还没结束，改动就已可见"
                ),
                Some("refusal") => say!(
                    "{here} rejects its step ({why}) and publishes an event that starts the rollback",
                    "{here:#}执行失败（{why:#}），发布事件触发 Saga 回滚"
                ),
                _ if self.context.sends("busy") => say!(
                    "{here} finds the row locked by an unfinished saga and doesn’t run the step yet",
                    "{here:#}发现该行被未结束的 Saga 加了语义锁，暂不执行"
                ),
                _ if self.context.sends("refused") => say!(
                    "{here} rejects its step for order {transaction:#}: {why}",
                    "{here:#}执行订单 {transaction:#} 的步骤失败：{why:#}"
                ),
                _ if self.context.sends("done") || self.context.sends("noted") => say!(
                    "{here} finds order {transaction:#} in its barrier table and skips the step, which has already been applied or compensated",
                    "{here:#}在屏障表里查到订单 {transaction:#}：这一步已执行或已补偿，直接跳过"
                ),
                _ => say!(
                    "{here} rejects its step of order {transaction:#}, but only forward recovery is possible: the event is redelivered until the step succeeds",
                    "{here:#}处理订单 {transaction:#} 失败，但此时只能向前恢复：事件会不断重投，直到这一步成功"
                ),
            },
            Message::Compensate { .. } | Message::Unwound { .. } => match wrote {
                Some("step-taken-back") => say!(
                    "{here} compensates its step of order {transaction:#} in a new local transaction",
                    "{here:#}用新的本地事务补偿订单 {transaction:#} 的步骤"
                ),
                Some(_) => say!(
                    "{here} never ran its step for order {transaction:#}, so it records a null compensation, which blocks the step if the request arrives late",
                    "{here:#}没有执行过订单 {transaction:#} 的步骤：执行空补偿，并写入记录防止悬挂"
                ),
                None if before.failing().contains(&transaction) => say!(
                    "{here} throws an exception while compensating order {transaction:#}, so the step remains in \
                     effect",
                    "{here:#}补偿订单 {transaction:#} 时抛出异常：本地事务回滚，原步骤仍然生效"
                ),
                None if self.lacks(message) => say!(
                    "{here} cannot compensate order {transaction:#}: the credited amount has already been spent",
                    "{here:#}无法补偿订单 {transaction:#}：已入账的资金已被使用"
                ),
                None => say!(
                    "{here} has already compensated order {transaction:#} and just returns success",
                    "{here:#}已补偿过订单 {transaction:#}，幂等返回成功"
                ),
            },
            Message::Finish { .. } => say!(
                "Order {transaction:#} has finished, so {here} releases its semantic lock",
                "订单 {transaction:#} 已结束，{here:#}释放语义锁"
            ),
            Message::Noted { .. } => say!(
                "{from} acknowledges the event for order {transaction:#}, so {here} stops publishing it",
                "{from:#}已确认订单 {transaction:#} 的事件，{here:#}不再重发"
            ),
            _ => return None,
        })
    }

    /// Whether a compensation fails because the credited amount is spent.
    fn lacks(&self, message: &Message) -> bool {
        let (Message::Compensate { order, .. } | Message::Unwound { order, .. }) = message else { return false };
        let responses = self.context.sends("compensated") || self.context.sends("noted");
        !responses && self.context.ran::<Service>().is_some_and(|(service, _)| service.lacks(*order))
    }

    /// A local transaction of a service is durable.
    pub(super) fn committed(&self, record: &Record) -> Option<Text> {
        let here = &self.here;
        let Some(transaction) = record.transaction() else { return self.spent(record) };
        Some(match record {
            Record::Local { posting: Some(Posting { written: None, .. }), .. } => say!(
                "{here} commits a null compensation: if the forward action for order {transaction:#} arrives late, it will be skipped",
                "{here:#}已提交空补偿：订单 {transaction:#} 迟到的正向操作会被跳过"
            ),
            Record::Local { posting: Some(Posting { operation, written: Some(written), .. }), .. } => {
                let Written { change, before, after } = written;
                let row = change.row + 1;
                let now = after.available;
                let lost = before.after(*operation, change.by).available - now;
                let (service, _) = self.context.ran::<Service>()?;
                let difference = Business::difference(service.number(), now - before.available);

                match (operation.undoes(), lost != 0) {
                    (true, true) => say!(
                        "{here} restores the value saved before order {transaction:#} ran ({now} in row {row}), overwriting other orders’ updates",
                        "{here:#}把数据恢复为订单 {transaction:#} 执行前的旧值（第 {row} 行恢复为 {now}），覆盖了其他订单的更新"
                    ),
                    (true, _) => say!(
                        "{here} has compensated order {transaction:#}: {difference}",
                        "{here:#}已补偿订单 {transaction:#}：{}",
                        difference.zh
                    ),
                    (false, _) => say!(
                        "{here} has committed its step for order {transaction:#} ({difference}), and only a compensation can undo that",
                        "{here:#}已提交订单 {transaction:#} 的步骤（{}），只能靠补偿撤销",
                        difference.zh
                    ),
                }
            }
            Record::Local { posting: None, .. } => say!(
                "{here} commits its rejection of order {transaction:#} and the rollback event atomically",
                "{here:#}把订单 {transaction:#} 的失败记录与事件一起提交"
            ),
            Record::Published { .. } | Record::Unflagged { .. } | Record::Spent { .. } => return None,
        })
    }

    fn spent(&self, record: &Record) -> Option<Text> {
        let Record::Spent { row, amount } = record else { return None };
        let here = &self.here;
        let row = row + 1;
        Some(say!(
            "The {amount} credited to row {row} at {here} has already been spent, so the credit cannot be compensated",
            "{here:#}第 {row} 行入账的 {amount} 已被花掉，补偿时无法扣回"
        ))
    }
}
