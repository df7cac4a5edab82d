//! Arrow labels. A step keeps its name on every hop, so that one can follow it.

use super::message::{BrokerMessage, Message, Step};
use super::settings::{Guard, Settings};
use super::tables::{Row, is_early};
use faultline_components::redis::{Command, message::Message as Redis};
use faultline_components::store::{self, Query, Response, Write};
use faultline_protocol::prelude::*;

/// "update", or "update #2" where there are several orders.
pub(super) fn brief(step: Step, settings: &Settings) -> Text {
    let action = step.action.name();
    let order = step.order;
    if settings.has_one_order() { action } else { say!("{action} #{order}", "{} #{order}", action.zh) }
}

pub(super) fn label(message: &Message, settings: &Settings) -> Option<MessageLabel> {
    let named = |step: &Step| {
        let action = step.action.name();
        let order = step.order;
        let long = if settings.has_one_order() {
            action.clone()
        } else {
            say!("{action} order {order}", "{}订单 {order}", action.zh)
        };
        MessageLabel::new(long, brief(*step, settings))
    };
    let word = |en, zh| MessageLabel::of(Text::new(en, zh));
    Some(match message {
        Message::Do(step) => named(step),
        Message::Accepted(_) => word("accepted", "已受理"),
        Message::Done(step) => {
            let step = named(step).long;
            MessageLabel::new(say!("done: {step}", "已完成：{step:#}"), Text::new("done", "已完成"))
        }
        Message::Register => word("register", "注册"),
        // The producer's sequence numbers affect the order of steps only if it pipelines them.
        Message::Broker(BrokerMessage::Produce { body, partition, .. }) if settings.client_waits => {
            let unnumbered = BrokerMessage::Produce { body: *body, partition: *partition, batch: None };
            unnumbered.label(&named)
        }
        Message::Broker(message) => message.label(&named),
        Message::Store(store::Message::Request { call, query }) => {
            let MessageLabel { long, short, .. } = named(&call.step);
            let number = call.step.action.number();
            let first = if let Query::Transact(writes) = query { writes.first().and_then(Write::row) } else { None };
            let long = match (first, settings.guard) {
                (Some(Row::Fence { generation, .. }), _) => {
                    say!("{long}, generation {generation}", "{long:#}，generation {generation}")
                }
                (_, Guard::Sequence) => say!("{long}, seq {number}", "{long:#}，序号 {number}"),
                (_, Guard::Version) => say!("{long}, version {number}", "{long:#}，版本 {number}"),
                _ => long,
            };
            MessageLabel::new(long, short)
        }
        Message::Store(store::Message::Response { call, response: Response::RolledBack(found) }) => {
            let long = match found {
                Some(Row::Fence { .. }) => Text::new("stale generation", "拒绝：generation 过期"),
                _ if is_early(call.step, *found) => Text::new("rejected: too early", "拒绝：前一步未到"),
                _ => Text::new("rejected: stale", "拒绝：已过期"),
            };
            MessageLabel::new(long, Text::new("rejected", "拒绝"))
        }
        Message::Store(store::Message::Response { response, .. }) => response.label(),
        Message::Redis(Redis::Request { command: Command::Set { .. }, .. }) => {
            MessageLabel::new(Text::same("SET lock NX"), Text::same("SET NX"))
        }
        Message::Redis(Redis::Request { .. }) => word("unlock", "解锁"),
        Message::Redis(Redis::Response { reply, .. }) => crate::show::redis_reply(reply),
        // No instance follows the log, and Redis has no replica.
        Message::Store(_) | Message::Redis(_) => return None,
    })
}
