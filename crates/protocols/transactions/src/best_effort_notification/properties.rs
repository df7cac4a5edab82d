//! Notification properties: retries follow the schedule and eventually end.

use super::BestEffortNotification;
use super::message::{Message, Notice};
use super::notifier::Notifier;
use super::schedule::Schedule;
use super::settings::NOTIFIER;
use crate::components::database::Transaction;
use crate::components::eventual;
use crate::components::messaging;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// Retries follow the schedule.
pub(crate) const SCHEDULE: PropertySpec = always(
    "keeps-to-its-schedule",
    "No retry is sent too early or beyond the attempt limit",
    "重试不提前发出，次数不超过上限",
)
.so_far("Every attempt is on schedule so far", "目前通知均符合重试规则")
.broken("Retried too soon or too often", "重试过早或次数过多")
.held("Every attempt followed the schedule", "通知均按规定时间发送")
.source("WeChat Pay, Payment notification 支付通知; Alipay, Asynchronous notification 异步通知");
pub(crate) const TOLD_OR_GIVEN_UP: PropertySpec = eventually(
    "told-or-given-up",
    "Eventually every notification is confirmed or recorded as abandoned",
    "每个订单的通知最终都会被接收方确认，或被标记为已放弃",
)
.so_far("An order awaits confirmation", "有订单在等待确认")
.broken("An order is still unconfirmed", "仍有订单未被确认")
.held("Every order is confirmed or abandoned", "通知都已确认或放弃")
.source("WeChat Pay, Payment notification 支付通知: no notification is certain to succeed");

/// All properties.
pub(crate) static PROPERTIES: [Property; 8] = [
    eventual::no_effect_twice::<BestEffortNotification>(),
    messaging::committed_first::<BestEffortNotification>(),
    messaging::in_hands::<BestEffortNotification>(),
    SCHEDULE.watched(|| watching(KeepsTrying::default(), KeepsTrying::evaluate)),
    eventual::all_or_nothing::<BestEffortNotification>(),
    TOLD_OR_GIVEN_UP.watched(confirmed_or_abandoned),
    eventual::conserved::<BestEffortNotification>(),
    eventual::answered::<BestEffortNotification>(),
];

/// Each order's attempt count and last attempt time.
#[derive(Clone, Default, Serialize)]
struct KeepsTrying(SortedMap<Transaction, (u32, u64)>);

impl KeepsTrying {
    /// Records an attempt. Returns the number of earlier attempts and how early this one is.
    fn attempt(&mut self, transaction: Transaction, at: Instant, gaps: &[Span]) -> Option<(u32, Span)> {
        let (attempts, last) = self.0.get(&transaction).copied().unwrap_or_default();
        self.0.insert(transaction, (attempts + 1, at.as_micros()));
        let gap = match attempts {
            0 => return None,
            attempts => gaps.get(attempts as usize - 1),
        };
        let due = gap.map_or(u64::MAX, |gap| last + gap.as_micros());
        (at.as_micros() < due).then(|| (attempts, Span::micros(due - at.as_micros())))
    }

    fn evaluate(&mut self, view: &View) -> MonitorOutput {
        let notice = view.sent().filter(|message| message.name.from == NOTIFIER);
        let Some(Message::Notice(Notice::Notify { event, .. })) =
            notice.and_then(|message| message.payload.get::<Message>())
        else {
            return MonitorOutput::Unchanged;
        };
        let Some((notifier, _)) = view.node::<Notifier>(NOTIFIER) else { return MonitorOutput::Unchanged };
        let gaps = notifier.map_or(Schedule::WeChatPay, Notifier::schedule).gaps();
        let transaction = event.transaction;
        match self.attempt(transaction, view.step.at, gaps) {
            None => MonitorOutput::Unchanged,
            Some((attempts, _)) if attempts as usize > gaps.len() => MonitorOutput::Broken(say!(
                "the notification for order {transaction:#} is sent again, although the schedule allows only {attempts} attempts",
                "订单 {transaction:#} 的通知已达到 {attempts} 次上限，却仍再次发送"
            )),
            Some((attempts, early)) => {
                let early = early.short();
                MonitorOutput::Broken(say!(
                    "the retry after attempt {attempts} for order {transaction:#} is sent {early} too early",
                    "订单 {transaction:#} 第 {attempts} 次通知后的重试比规定时间提前了 {early}"
                ))
            }
        }
    }
}

fn confirmed_or_abandoned() -> Box<dyn Monitor> {
    watching(Outstanding::default(), |outstanding, view| {
        let may_have_changed =
            matches!(view.step.kind, StepKind::Durable(_) | StepKind::Inject(_) | StepKind::Deliver(_));
        if outstanding.has_begun() && !may_have_changed {
            return MonitorOutput::Unchanged;
        }
        outstanding.evaluate(super::first_unsettled(view), |transaction| {
            say!(
                "the notification for order {transaction:#} is neither confirmed nor abandoned",
                "订单 {transaction:#} 的通知既未被接收方确认，也未被标记为已放弃"
            )
        })
    })
}
