//! Narration of the notifier's table, timers and responses.

use super::Narrator;
use crate::best_effort_notification::message::NotifierTimer;
use crate::best_effort_notification::notifier::{self, Status};
use crate::best_effort_notification::settings::RECEIVER_NODE;
use crate::components::database::Transaction;
use faultline_protocol::prelude::*;

impl Narrator<'_> {
    /// Narrates a response to a notification.
    pub(super) fn response(&self, from: &Text, transaction: Transaction, confirms: bool) -> Option<Text> {
        let here = self.here;
        let notifier = self.notifier()?;
        let confirmation = notifier.schedule().confirmation();
        let confirmation_en = confirmation.en;
        let confirmation_zh = confirmation.zh;
        let Some(row) = notifier.table().row(transaction) else {
            return Some(say!(
                "{here} ignores the response from {from}: it never sent a notification for order {transaction:#}",
                "{here:#}从未发出订单 {transaction:#} 的通知，忽略{from:#}的响应"
            ));
        };
        Some(match (row.status, confirms) {
            (Status::Confirmed, true) => say!(
                "{from} responds with {confirmation_en}, so {here} stops sending notifications for order {transaction:#}",
                "{from:#}返回{confirmation_zh}，{here:#}停止发送订单 {transaction:#} 的通知",
            ),
            (_, true) => say!(
                "The response for order {transaction:#} arrives after the timeout; {here} has already counted the \
                 attempt as failed",
                "订单 {transaction:#} 的响应在超时后才到达，{here:#}已把这次通知记为失败",
            ),
            (Status::Confirmed, false) => say!(
                "{here} treats any response as success, so it stops notifying {from} about order {transaction:#} even though it did not receive {confirmation_en}",
                "{here:#}收到的并不是{confirmation_zh}，却把任何响应都当作成功，停止发送订单 {transaction:#} 的通知",
            ),
            (Status::GivenUp, false) => say!(
                "The last attempt fails, so {here} records order {transaction:#} as abandoned",
                "最后一次通知也没有得到确认：{here:#}不再发送订单 {transaction:#} 的通知，并记为已放弃",
            ),
            (Status::Due(_), false) => say!(
                "{from} responds, but not with {confirmation_en}, so {here} counts the attempt as failed",
                "{from:#}返回的不是{confirmation_zh}，{here:#}把这次通知记为失败",
            ),
        })
    }

    pub(super) fn durable_at_notifier(&self, record: &notifier::Record) -> Option<Text> {
        let payments = self.context.display_name(RECEIVER_NODE);
        let here = self.here;
        let row = record.0;
        let transaction = row.event.transaction;
        let attempts = row.attempts;
        Some(match row.status {
            Status::Due(_) if attempts == 0 => say!(
                "{here} persists the notification for order {transaction:#} so that it isn't lost in a crash",
                "订单 {transaction:#} 已写入{here:#}的通知表，宕机也不会丢失",
            ),
            Status::Due(_) => match self.notifier()?.next_after(attempts).map(Span::short) {
                Some(gap) => say!(
                    "This is attempt {attempts} for order {transaction:#}; if it fails, the next attempt is in {gap}",
                    "订单 {transaction:#} 的第 {attempts} 次通知；若失败，{gap} 后重试",
                ),
                None => say!(
                    "Attempt {attempts} is the last one for order {transaction:#}",
                    "订单 {transaction:#} 的最后一次通知（第 {attempts} 次）",
                ),
            },
            Status::Confirmed => say!(
                "Order {transaction:#} is confirmed on attempt {attempts}, so {here} stops retrying",
                "订单 {transaction:#} 的第 {attempts} 次通知得到确认，{here:#}停止重试",
            ),
            Status::GivenUp => say!(
                "{here} gives up on order {transaction:#} after all {attempts} scheduled attempts; {payments} can still query the order",
                "订单 {transaction:#} 已通知 {attempts} 次，{here:#}按规则停止重试；{payments:#}仍可以主动查询",
            ),
        })
    }

    pub(super) fn notifier_timer(&self, timer: NotifierTimer) -> Text {
        let payments = self.context.display_name(RECEIVER_NODE);
        let here = self.here;
        match timer {
            NotifierTimer::NoAnswer(transaction) if self.has_given_up(transaction) => say!(
                "The last attempt for order {transaction:#} times out, so {here} gives up",
                "订单 {transaction:#} 的最后一次通知超时，{here:#}不再重试",
            ),
            NotifierTimer::NoAnswer(transaction) => say!(
                "The notification for order {transaction:#} times out: {payments} may be down or slow, or may already have processed it. {here} will retry",
                "订单 {transaction:#} 的通知超时：{payments:#}可能已宕机或响应过慢，也可能已处理完成。{here:#}将重试",
            ),
            NotifierTimer::Attempt(transaction) => say!(
                "The backoff ends, and {here} notifies {payments} of order {transaction:#} again",
                "重试间隔已到，{here:#}重发订单 {transaction:#} 的通知",
            ),
        }
    }

    fn has_given_up(&self, transaction: Transaction) -> bool {
        let row = self.notifier().and_then(|notifier| notifier.table().row(transaction));
        row.is_some_and(|row| row.status == Status::GivenUp)
    }
}
