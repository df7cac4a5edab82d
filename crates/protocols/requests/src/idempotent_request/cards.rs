//! State cards: the idempotency records and the charges.

use super::Redis;
use super::client::{Belief, Client};
use super::instance::Instance;
use super::labels::{outcome, response};
use super::message::{Receipt, Reply};
use super::properties::{charges_at, times_charged};
use super::redis_value::RedisValue;
use super::settings::Settings;
use super::strategy::{Step, Strategy};
use super::tables::{self, Key, Payment, Row, State, Store};
use crate::show::{instant_of, joined};
use faultline_components::redis::Value;
use faultline_components::store::{Log, Tables};
use faultline_protocol::prelude::*;

const KEYS: Text = Text::new("keys", "幂等键");
const IN_PROGRESS: Text = Text::new("in progress", "处理中");
const PAID: Text = Text::new("paid", "已支付");

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let card = |node| {
        if let Some((client, _)) = view.node::<Client>(node) {
            client_card(view, client)
        } else if let Some((instance, _)) = view.node::<Instance>(node) {
            instance_card(instance, settings)
        } else if let Some((_, log)) = view.node::<Store>(node) {
            database_card(view, world, log, settings)
        } else if let Some((redis, _)) = view.node::<Redis>(node) {
            redis_card(world, node, redis, settings)
        } else {
            charges_card(view, node, Icon::Server, settings)
        }
    };
    view.nodes().map(card).collect()
}

fn client_card(view: &View, client: Option<&Client>) -> Card {
    let alert = client.and_then(|client| {
        let is_charged = times_charged(view, client.customer()) > 0;
        Some(match (client.belief(), client.response) {
            (Belief::Paid, Some(Reply::Paid(receipt))) if receipt.customer != client.customer() => {
                Text::new("Wrong receipt", "回执不匹配")
            }
            (Belief::Paid, Some(Reply::Paid(receipt))) if receipt.amount != client.request.amount => {
                Text::new("Wrong amount", "金额不符")
            }
            (Belief::Paid, _) if !is_charged => Text::new("Not charged", "并未扣款"),
            (Belief::TurnedAway, _) if !is_charged => Text::new("Locked out", "无法支付"),
            (Belief::Unpaid, _) if is_charged => Text::new("Actually charged", "其实已扣款"),
            _ => return None,
        })
    });
    let received = client.and_then(|client| client.response).map(response);
    let band =
        received.as_ref().filter(|_| client.is_some_and(|client| client.belief() != Belief::Waiting)).map(|received| {
            let kind = if alert.is_some() { BandKind::FalseBelief } else { BandKind::Value };
            let long = &received.long;
            Band::new(kind, say!("got: {long}", "收到：{}", long.zh), received.short.clone())
        });
    Card::new(Icon::Client)
        .optional(Text::new("response", "响应"), received.map(|received| received.short))
        .optional(Text::new("key", "幂等键"), client.and_then(|client| client.request.key).map(literal))
        .optional(Text::new("amount", "金额"), client.map(|client| literal(client.request.amount)))
        .band(band)
        .alert(alert)
}

fn instance_card(instance: Option<&Instance>, settings: &Settings) -> Card {
    let handled = instance.and_then(Instance::handled_key).map(|key| say!("key {key}", "键 {key}"));
    let working =
        handled.clone().map(|key| Band::new(BandKind::Waiting, say!("handling {key}", "处理{}", key.zh), key));
    let mut card = Card::new(Icon::Server);
    if settings.strategy == Strategy::Memory {
        let remembered = instance.into_iter().flat_map(Instance::memory).filter_map(payment);
        card = card.optional(Text::new("in memory", "内存中"), listed(remembered.collect(), settings));
    }
    card.optional(Text::new("handling", "正在处理"), handled).band(working)
}

/// A sandbox has any number of keys, so it shows the last.
fn listed(mut keys: Vec<Text>, settings: &Settings) -> Option<Text> {
    if settings.is_sandbox { keys.pop() } else { joined(keys) }
}

/// "1: paid"
fn keyed(key: &dyn std::fmt::Display, state: Text) -> Text {
    say!("{key}: {state}", "{key}：{}", state.zh)
}

pub(super) fn state(state: State) -> Text {
    match state {
        State::Claimed { .. } => IN_PROGRESS,
        State::Released => Text::new("released", "已释放"),
        State::Done(reply) => outcome(reply),
    }
}

fn payment(payment: &Payment) -> Option<Text> {
    let Key::Payment { key, .. } = payment.key else { return None };
    Some(keyed(&key, state(payment.state)))
}

/// The card of the node that records the charges.
fn charges_card(view: &View, node: NodeId, icon: Icon, settings: &Settings) -> Card {
    // A sandbox shows only the order that was charged last.
    let order = charges_at(view, node).last().filter(|_| settings.is_sandbox).map(|charge| charge.customer);
    let charges: Vec<Receipt> =
        charges_at(view, node).filter(|charge| order.is_none_or(|it| it == charge.customer)).collect();
    let is_double = charges.iter().any(|charge| times_charged(view, charge.customer) > 1);
    let amounts: Vec<String> = charges.iter().map(|charge| charge.amount.to_string()).collect();
    let amounts = amounts.join(" + ");
    let kind = if is_double { BandKind::Wrong } else { BandKind::Value };
    let band = Band::new(kind, say!("charged {amounts}", "已扣款 {amounts}"), literal(&amounts));
    let shown = order.map_or(literal(&amounts), |order| say!("order {order}: {amounts}", "订单 {order}：{amounts}"));
    let value = match shown {
        _ if charges.is_empty() => FieldValue::Text(literal(0)),
        amounts if is_double => FieldValue::Wrong(amounts),
        amounts => FieldValue::Text(amounts),
    };
    Card::new(icon)
        .with(Text::new("charged", "已扣款"), value)
        .band((!charges.is_empty()).then_some(band))
        .alert(is_double.then_some(Text::new("Charged twice", "重复扣款")))
}

fn database_card(view: &View, world: &World, log: &Log<Row>, settings: &Settings) -> Card {
    let node = settings.store();
    let records_charges = !settings.strategy.calls_provider();
    let card =
        if records_charges { charges_card(view, node, Icon::Database, settings) } else { Card::new(Icon::Database) };
    if records_charges && (settings.strategy == Strategy::Memory || settings.uses_redis()) {
        return card;
    }
    let tables = Tables::recovered(&tables::initial(settings), log);
    let payments = || tables.rows().filter_map(|row| if let Row::Payment(row) = row { Some(row) } else { None });
    // The band shows both the record and the charge, so a mismatch is visible.
    let charged = card.band.clone();
    let band = |kind, keys: Text, short| match &charged {
        Some(Band { kind, label, short, .. }) => {
            Band::new(*kind, say!("{label}, {keys}", "{}，{}", label.zh, keys.zh), short.clone())
        }
        None if records_charges => Band::new(kind, say!("{keys}, no charge", "{}，未扣款", keys.zh), short),
        None => Band::new(kind, keys, short),
    };
    if settings.strategy.has_tokens() {
        let is_unused = tables.rows().any(|row| matches!(row, Row::Token { .. }));
        let token = if is_unused { Text::new("unused", "未使用") } else { Text::new("used", "已使用") };
        let band = band(BandKind::Value, say!("token {token}", "Token {}", token.zh), token.clone());
        return card.field(Text::new("token", "Token"), token).band(Some(band));
    }
    let keys = listed(payments().filter_map(payment).collect(), settings);
    let last = payments().last();
    let claimed = last.and_then(|row| if let State::Claimed { until } = row.state { Some(until) } else { None });
    let ends = claimed.and_then(|until| instant_of(world, node, until));
    let expired = Text::new("expired", "已过期");
    let expired = band(BandKind::Waiting, Text::new("claim expired", "占位已过期"), expired);
    let now = match keys.as_ref().zip(last) {
        Some(_) if claimed.is_some() && ends.is_none() => Some(expired.clone()),
        Some((keys, last)) => {
            let kind = if claimed.is_some() { BandKind::Held } else { BandKind::Value };
            Some(band(kind, say!("key {keys}", "键 {}", keys.zh), state(last.state)))
        }
        None => {
            charged.is_some().then(|| band(BandKind::Value, Text::new("no key stored", "没有幂等记录"), Text::NONE))
        }
    };
    let expiry =
        ends.map(|at| Expiry { at, label: Some(Text::new("lease expires", "租约过期")), then: Some(expired) });
    let card = card.optional(KEYS, keys).band(now).expiry(expiry);
    if !settings.strategy.steps().contains(&Step::Claim) {
        return card;
    }
    card.lease(Text::new("lease", "租约"), ends.map(|ends| Lease { ends, length: settings.lease }))
        .optional(Text::new("version", "版本号"), last.map(|row| literal(row.version)))
}

/// The request state in a Redis value. The bare marker of `keys-in=redis` means paid.
pub(super) fn redis_state(value: &str) -> Text {
    RedisValue::decode(value).map_or(PAID, |value| value.response().map_or(IN_PROGRESS, outcome))
}

fn redis_card(world: &World, node: NodeId, redis: Option<&Redis>, settings: &Settings) -> Card {
    let mut entries: Vec<_> = redis.into_iter().flat_map(|redis| redis.keys().all()).collect();
    if settings.is_sandbox {
        // Key 10 comes after key 9.
        entries.sort_by_key(|(key, _)| key.len());
    }

    let mut keys = Vec::new();
    let mut last = None;
    for (key, entry) in entries {
        let ends = entry.expires.map(|expires| instant_of(world, node, expires));
        let (Value::Text(value), None | Some(Some(_))) = (&entry.value, ends) else { continue };
        keys.push(keyed(&key.rsplit(':').next().unwrap_or_default(), redis_state(value)));
        last = Some((redis_state(value), ends.flatten()));
    }
    let keys = listed(keys, settings);
    let is_claim = last.as_ref().is_some_and(|(state, _)| *state == IN_PROGRESS);
    let (kind, length) =
        if is_claim { (BandKind::Held, settings.lease) } else { (BandKind::Value, settings.retention()) };
    // An idle sandbox fast-forwards to the end of a lease, which would expire every stored response.
    let ends = last.as_ref().and_then(|(_, ends)| *ends).filter(|_| is_claim || !settings.is_sandbox);
    let band =
        keys.as_ref().zip(last).map(|(keys, (state, _))| Band::new(kind, say!("key {keys}", "键 {}", keys.zh), state));
    let ttl = if settings.is_sandbox { Text::new("claim TTL", "占位 TTL") } else { Text::same("TTL") };
    Card::new(Icon::Cache)
        .optional(KEYS, keys)
        .lease(ttl, ends.map(|ends| Lease { ends, length }))
        .band(band)
        .expiry(ends.map(|at| Expiry { at, label: Some(Text::new("TTL expires", "键过期")), then: None }))
}
