//! State cards and message labels: calls and retries at each layer, the database's queue, and the users' results.

use super::guards::Breaker;
use super::message::{Call, Deadline, Message};
use super::properties::{owed_to_users, property};
use super::service::Service;
use super::settings::{SecondPath, Settings, USERS};
use super::store::{Store, StoreFault};
use super::users::Users;
use crate::cards::{band, checked, fraction, joined, number};
use faultline_protocol::prelude::*;

const CALLS: Text = Text::new("calls received", "收到调用");
const QUEUED: Text = Text::new("queued", "排队");

pub(super) fn cards(view: &View, settings: &Settings) -> Vec<Card> {
    let users = view.node::<Users>(USERS).and_then(|(users, _)| users);
    // A restart of the users' node loses the request count.
    let requests = users.filter(|users| users.skipped == 0).map_or(0, |users| users.requests);
    let card = |node| match (view.node::<Service>(node), view.node::<Store>(node)) {
        (Some((service, _)), _) => service_card(service, settings),
        (_, Some((store, _))) => database_card(store, requests, settings),
        _ => users_card(users, settings),
    };
    view.nodes().map(card).collect()
}

fn users_card(users: Option<&Users>, settings: &Settings) -> Card {
    let failed = users.map(|users| users.failed_count);
    let card = Card::new(Icon::Client)
        .with(Text::new("failed", "失败"), checked(number(failed), failed > Some(0)))
        .optional(Text::new("succeeded", "成功"), number(users.map(|users| users.answered)))
        .optional(Text::new("requests", "请求"), number(users.map(|users| users.requests)));
    // With two paths, or only a few requests, the latest outcomes don't indicate an outage.
    let is_load = settings.is_load() && settings.second_path == SecondPath::None;
    match users.filter(|_| is_load) {
        Some(users) if users.is_in_outage() => {
            let has_lasted = users.requests == settings.requests && owed_to_users(settings) == property::RECOVERS;
            card.band(band(BandKind::Wrong, ["most requests fail", "outage"], ["多数请求失败", "故障"]))
                .alert(has_lasted.then_some(Text::new("No recovery", "未恢复")))
        }
        Some(users) if users.had_outage => card.band(band(BandKind::Value, ["recovered"; 2], ["已恢复"; 2])),
        _ => card,
    }
}

fn service_card(service: Option<&Service>, settings: &Settings) -> Card {
    let breaker = service.and_then(|service| service.breakers.iter().find(|breaker| !breaker.is_closed()));
    let waiting = service.map(Service::waiting);
    let regime = match breaker {
        Some(Breaker::HalfOpen { .. }) => {
            band(BandKind::Waiting, ["breaker half-open", "half-open"], ["熔断器半开", "半开"])
        }
        Some(_) => band(BandKind::Waiting, ["circuit breaker open", "open"], ["熔断器打开", "熔断"]),
        None if waiting > Some(0) => {
            band(BandKind::Waiting, ["all workers busy", "saturated"], ["线程池耗尽", "线程满"])
        }
        None => None,
    };
    let workers = service.map(|service| fraction(service.busy(), settings.workers));
    let is_stuck = breaker.is_some_and(|breaker| breaker.overdue().is_some());
    Card::new(Icon::Server)
        .optional(CALLS, number(service.map(|service| service.received)))
        .optional(Text::new("retries", "重试"), number(service.map(|service| service.retries)))
        .optional(Text::new("workers", "线程"), workers)
        .optional(QUEUED, number(waiting))
        .band(regime)
        .alert(is_stuck.then_some(Text::new("Breaker stuck", "持续熔断")))
}

fn database_card(store: Option<&Store>, requests: u32, settings: &Settings) -> Card {
    let regime = store.and_then(|store| match (store.fault, store.waiting()) {
        (Some(StoreFault::Stalled), _) => band(BandKind::Waiting, ["stalled"; 2], ["卡顿"; 2]),
        (Some(StoreFault::Failing), _) => {
            band(BandKind::Wrong, ["every call fails", "failing"], ["调用全部报错", "报错"])
        }
        (None, 0) => None,
        (None, waiting) if waiting >= settings.queue => {
            band(BandKind::Waiting, ["queue full", "full"], ["队列已满", "已满"])
        }
        (None, waiting) if settings.service_time().times(waiting.into()) >= settings.timeout => {
            band(BandKind::Wrong, ["queue wait exceeds the timeout", "overload"], ["排队已超时", "过载"])
        }
        _ => None,
    });
    let mut card = Card::new(Icon::Database).band(regime);
    if settings.creates_orders {
        let orders = store.map(|store| store.executed);
        let has_duplicate = requests > 0 && orders > Some(requests);
        card = card
            .with(Text::new("orders", "订单"), checked(number(orders), has_duplicate))
            .alert(has_duplicate.then_some(Text::new("Duplicate order", "重复下单")));
    }
    card = card
        .optional(CALLS, number(store.map(|store| store.received)))
        .optional(QUEUED, number(store.map(Store::waiting)));
    let tenths = store.and_then(|store| (10 * u64::from(store.received)).checked_div(requests.into()));
    let amplification = tenths.map(|tenths| literal(format!("×{}.{}", tenths / 10, tenths % 10)));
    card.optional(Text::new("per request", "放大倍数"), amplification)
}

pub(super) fn label(message: &Message, settings: &Settings) -> MessageLabel {
    let (long, short) = match message {
        Message::Call(call) => return call_label(call, settings),
        Message::Reply(_) => return MessageLabel::of(Text::same("OK")),
        Message::Error(_) => return MessageLabel::of(Text::new("error", "报错")),
        Message::Overloaded(_) => {
            (Text::new("overloaded: queue full", "过载：队列已满"), Text::new("overloaded", "过载"))
        }
        Message::Late(_) => (Text::new("deadline exceeded", "超过截止时间"), Text::new("expired", "已过期")),
        Message::BreakerOpen(_) => {
            (Text::new("rejected: breaker open", "拒绝：已熔断"), Text::new("rejected", "已熔断"))
        }
    };
    MessageLabel::new(long, short)
}

fn call_label(call: &Call, settings: &Settings) -> MessageLabel {
    let retry = call.attempt.saturating_sub(1);
    let short = match call.parent {
        _ if retry > 0 => Text::new("retry", "重试"),
        _ if settings.creates_orders => Text::new("new order", "下单"),
        Some(_) => Text::new("call", "调用"),
        None => Text::new("request", "请求"),
    };
    let mut long = if retry > 0 { say!("retry {retry}", "第 {retry} 次重试") } else { short.clone() };
    if retry == 0 && call.parent.is_none() && settings.requests > 1 {
        long = joined(&long, " ", &literal(call.request_id.click));
    }
    if let Some(deadline) = call.deadline {
        let deadline = match deadline {
            Deadline::Within(left) => {
                let left = left.short();
                say!("{left} left", "剩余 {left}")
            }
            Deadline::At(time) => {
                let time = Span::micros(time.as_micros().max(0).unsigned_abs()).short();
                say!("due at {time}", "截止时间 {time}")
            }
        };
        long = joined(&long, " · ", &deadline);
    }
    MessageLabel::new(long, short)
}
