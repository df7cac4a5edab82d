//! The panel of idempotency records and charges.

use super::Redis;
use super::instance::Instance;
use super::message::{Receipt, Reply};
use super::properties::charges_at;
use super::redis_value::RedisValue;
use super::settings::Settings;
use super::strategy::Strategy;
use super::tables::{self, Key, Payment, Row, State, Store};
use faultline_components::Word;
use faultline_components::redis::{Entry as RedisEntry, Value};
use faultline_components::store::Tables;
use faultline_protocol::prelude::*;

pub(super) fn panels(view: &View, world: &World, settings: &Settings) -> Vec<Panel> {
    let mut boxes = keys(view, world, settings);
    let node = if settings.way.calls_provider() { settings.provider() } else { settings.store() };
    boxes.push(Mailbox {
        node,
        name: Text::new("Charges", "扣款流水"),
        letters: charges_at(view, node).map(charge).collect(),
    });
    vec![Panel::Mailboxes(Mailboxes { title: Text::new("Keys and charges", "幂等记录与扣款"), boxes })]
}

fn keys(view: &View, world: &World, settings: &Settings) -> Vec<Mailbox> {
    let mailbox = |node, letters| Mailbox { node, name: Text::new("Keys", "幂等记录"), letters };
    if settings.way == Strategy::Memory {
        let letters = |instance: Option<_>| instance.into_iter().flat_map(Instance::memory).map(payment).collect();
        return view.all().map(|(node, instance)| mailbox(node, letters(instance))).collect();
    }
    if settings.uses_redis() {
        let letters = |node, redis: Option<&Redis>| {
            redis.map(|redis| in_redis(redis, world.clock(node).wall(view.step.at))).unwrap_or_default()
        };
        return view.all().map(|(node, redis)| mailbox(node, letters(node, redis))).collect();
    }
    let Some((_, log)) = view.node::<Store>(settings.store()) else { return Vec::new() };
    let tables = Tables::recovered(&tables::initial(settings), log);
    vec![mailbox(settings.store(), tables.rows().map(row).collect())]
}

fn in_redis(redis: &Redis, now: WallTime) -> Vec<QueuedMessage> {
    let letter = |(key, entry): (&Word, &RedisEntry)| {
        let value = if let Value::Text(text) = &entry.value { RedisValue::decode(text) } else { None };
        let (state, kind) = match value.map(RedisValue::response) {
            _ if redis.keys().get(key, now).is_none() => (Text::new("expired", "已过期"), StatusKind::Idle),
            Some(Some(reply)) => stored(reply),
            Some(None) => (Text::new("in progress", "处理中"), StatusKind::Holding),
            // The bare marker of `keys-in=redis`.
            None => (Text::new("paid", "已支付"), StatusKind::Holding),
        };
        QueuedMessage { name: key.to_string(), state, mood: kind }
    };
    redis.keys().all().map(letter).collect()
}

fn row(row: &Row) -> QueuedMessage {
    match *row {
        Row::Payment(row) => payment(&row),
        Row::Charge(receipt) => charge(receipt),
        Row::Token { customer } => QueuedMessage {
            name: Key::Token { customer }.to_string(),
            state: Text::new("unused", "未使用"),
            mood: StatusKind::Idle,
        },
    }
}

fn payment(&Payment { key, version, state, .. }: &Payment) -> QueuedMessage {
    let (state, kind) = match state {
        State::Claimed { .. } => (say!("claimed, version {version}", "处理中，版本 {version}"), StatusKind::Holding),
        State::Released => (Text::new("released", "已释放"), StatusKind::Waiting),
        State::Done(reply) => stored(reply),
    };
    QueuedMessage { name: key.to_string(), state, mood: kind }
}

fn stored(reply: Reply) -> (Text, StatusKind) {
    match reply {
        Reply::Paid(Receipt { number, .. }) => {
            (say!("paid, receipt #{number}", "已支付，回执 #{number}"), StatusKind::Decided(Outcome::Commit))
        }
        Reply::Closed => (Text::new("closed", "已关单"), StatusKind::Decided(Outcome::Abort)),
        _ => (Text::new("error 500", "错误 500"), StatusKind::Decided(Outcome::Abort)),
    }
}

fn charge(Receipt { number, customer, amount }: Receipt) -> QueuedMessage {
    let state = say!("{amount} from customer {customer}", "用户 {customer} 扣款 {amount}");
    QueuedMessage { name: format!("#{number}"), state, mood: StatusKind::Decided(Outcome::Commit) }
}
