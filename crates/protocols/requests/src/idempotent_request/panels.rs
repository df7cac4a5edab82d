//! The panel of idempotency records and charges.

use super::Redis;
use super::instance::Instance;
use super::message::{Receipt, Reply};
use super::properties::{charges_at, times_charged};
use super::redis_value::RedisValue;
use super::settings::Settings;
use super::strategy::Strategy;
use super::tables::{self, Key, Payment, Row, State, Store};
use faultline_components::Word;
use faultline_components::redis::{Entry as RedisEntry, Value};
use faultline_components::store::Tables;
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::{Item, Mark, Section};

pub(super) fn panels(view: &View, world: &World, settings: &Settings) -> Vec<Panel> {
    let mut boxes = keys(view, world, settings);
    let node = if settings.strategy.calls_provider() { settings.provider() } else { settings.store() };
    let mut sections: Vec<Section> = boxes.iter().map(key_table).collect();
    sections.push(charge_table(view, node));

    boxes.push(Mailbox {
        node,
        name: Text::new("Charges", "扣款流水"),
        letters: charges_at(view, node).map(charge).collect(),
    });
    vec![
        Panel::Mailboxes(Mailboxes { title: Text::new("Keys and charges", "幂等记录与扣款"), boxes }),
        Panel::Contents(sections),
    ]
}

fn key_table(Mailbox { node, letters, .. }: &Mailbox) -> Section {
    let row = |QueuedMessage { name, state, kind }: &QueuedMessage| {
        let mark = match kind {
            StatusKind::Decided(Outcome::Commit) => Mark::Succeeded,
            StatusKind::Decided(Outcome::Abort) | StatusKind::Idle => Mark::Finished,
            _ => Mark::Pending,
        };
        Item::new(literal(name), state.clone(), mark)
    };
    Section::table(*node, Text::new("idempotency keys", "幂等键"), letters.iter().map(row).collect())
}

fn charge_table(view: &View, node: NodeId) -> Section {
    let row = |Receipt { number, customer, amount }| match times_charged(view, customer) {
        ..=1 => Item::new(literal(format_args!("#{number}")), literal(amount), Mark::Value),
        _ => Item::new(literal(format_args!("#{number}")), say!("{amount}, twice", "{amount}，重复"), Mark::Wrong),
    };
    Section::table(node, Text::new("charges", "扣款流水"), charges_at(view, node).map(row).collect())
}

fn keys(view: &View, world: &World, settings: &Settings) -> Vec<Mailbox> {
    let mailbox = |node, letters| Mailbox { node, name: Text::new("Keys", "幂等记录"), letters };
    if settings.strategy == Strategy::Memory {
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
    vec![mailbox(settings.store(), tables.rows().filter(|it| !matches!(it, Row::Charge(_))).map(row).collect())]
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
        QueuedMessage { name: key.to_string(), state, kind }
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
            kind: StatusKind::Idle,
        },
    }
}

fn payment(&Payment { key, version, state, .. }: &Payment) -> QueuedMessage {
    let (state, kind) = match state {
        State::Claimed { .. } => (say!("claimed, v{version}", "处理中 v{version}"), StatusKind::Holding),
        State::Released => (Text::new("released", "已释放"), StatusKind::Waiting),
        State::Done(reply) => stored(reply),
    };
    QueuedMessage { name: key.to_string(), state, kind }
}

fn stored(reply: Reply) -> (Text, StatusKind) {
    match reply {
        Reply::Paid(Receipt { number, .. }) => {
            (say!("paid, #{number}", "已支付 #{number}"), StatusKind::Decided(Outcome::Commit))
        }
        Reply::Closed => (Text::new("closed", "已关单"), StatusKind::Decided(Outcome::Abort)),
        _ => (Text::new("error 500", "错误 500"), StatusKind::Decided(Outcome::Abort)),
    }
}

fn charge(Receipt { number, customer, amount }: Receipt) -> QueuedMessage {
    let state = say!("{amount} from customer {customer}", "用户 {customer} 扣款 {amount}");
    QueuedMessage { name: format!("#{number}"), state, kind: StatusKind::Decided(Outcome::Commit) }
}
