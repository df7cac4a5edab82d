//! Message labels. A row has one column, `x`.

use super::message::{Message, Order, Reply, Request, ShardReport, Tail, Verb};
use super::placement::is_new_routing;
use super::queries::{Analyst, Found, Query};
use super::settings::{Settings, Strategy, Work};
use super::store::{Key, Row, RowChange};
use crate::cards::{joined, listed};
use faultline_protocol::prelude::*;

pub(super) fn row_name(key: Key) -> Text {
    say!("row {key}", "行 {key}")
}

pub(super) fn row_value(row: Option<Row>) -> Text {
    row.map_or(Text::new("deleted", "已删除"), |row| literal(format!("x = {}", row.value)))
}

fn rows(count: usize) -> Text {
    if count == 1 { Text::new("1 row", "1 行") } else { say!("{count} rows", "{count} 行") }
}

fn plain(en: &'static str, zh: &'static str) -> MessageLabel {
    MessageLabel::of(Text::new(en, zh))
}

fn with(short: Text, content: &Text) -> MessageLabel {
    MessageLabel::new(joined(&short, " ", content), short)
}

/// Changes come in key or log order, so the first is that of the row which a scripted workload edits.
fn changes(changes: &[RowChange], settings: &Settings) -> Text {
    let [first, rest @ ..] = changes else { return rows(0) };
    if settings.writers() == 0 || rest.len() > 1 {
        return rows(changes.len());
    }
    let text = joined(&row_name(first.key), ": ", &row_value(first.row));
    if rest.is_empty() { text } else { joined(&text, ", ", &Text::same("…")) }
}

pub(super) fn label(message: &Message, context: &EventContext, settings: &Settings) -> MessageLabel {
    let redirect = |word, index| with(Text::same(word), &context.display_name(settings.shard(index)));
    match message {
        Message::Request(request) => request_label(request, settings),
        Message::Reply { reply, .. } => match *reply {
            Reply::Written(_) => plain("OK", "OK"),
            Reply::Row(row) => MessageLabel::of(row_value(Some(row))),
            Reply::ZeroRows => MessageLabel::of(rows(0)),
            Reply::Moved { owner, .. } => redirect("MOVED", owner),
            Reply::Ask(target) => redirect("ASK", target),
        },
        Message::Order { order, .. } => match order {
            Order::Copy { .. } => plain("read batch", "读存量"),
            Order::Follow { .. } => {
                MessageLabel::new(Text::new("read binlog", "读 binlog"), Text::new("read log", "读日志"))
            }
            Order::Load { changes: loaded, .. } => with(Text::new("load", "导入"), &changes(loaded, settings)),
            Order::Stop { .. } => plain("stop writes", "停写"),
            Order::Compare => plain("compare", "校验"),
            Order::Switch(epoch) if is_new_routing(*epoch) => {
                MessageLabel::new(Text::new("switch routing", "切换路由"), Text::new("switch", "切换路由"))
            }
            Order::Switch(_) => plain("switch back", "切回"),
            Order::Resume => plain("resume", "恢复写入"),
            Order::Importing => MessageLabel::new(Text::same("SETSLOT IMPORTING"), Text::same("IMPORTING")),
            Order::Migrating => MessageLabel::new(Text::same("SETSLOT MIGRATING"), Text::same("MIGRATING")),
            Order::Forget(_) => MessageLabel::new(Text::new("DEL moved keys", "DEL 已迁移的键"), Text::same("DEL")),
        },
        Message::Report { report, .. } => match report {
            ShardReport::Rows { rows: batch, .. } | ShardReport::Listed(batch) => {
                MessageLabel::new(changes(batch, settings), rows(batch.len()))
            }
            ShardReport::Stopped(Tail { changes, .. }) if changes.is_empty() => plain("stopped", "已停写"),
            ShardReport::Log(log) => MessageLabel::new(changes(&log.changes, settings), Text::new("log", "日志")),
            ShardReport::Stopped(log) => with(Text::new("log", "日志"), &changes(&log.changes, settings)),
            ShardReport::Done => plain("done", "完成"),
        },
        Message::Table(epoch) if is_new_routing(*epoch) => plain("new routing", "新路由"),
        Message::Table(_) => plain("old routing", "旧路由"),
        Message::Query(query) => query_label(*query, context).unwrap_or(plain("MGET", "MGET")),
        Message::Found(Found::Rows(ids)) if settings.work == Work::Insert => {
            with(Text::new("IDs", "ID"), &listed(&mut ids.iter().map(|id| (*id).into()), ", "))
        }
        Message::Found(Found::Rows(keys)) if settings.work == Work::TwoKeys && keys.len() == 2 => {
            MessageLabel::new(Text::new("both values", "两个键的值"), rows(2))
        }
        Message::Found(Found::Rows(keys)) => MessageLabel::of(rows(keys.len())),
        Message::Found(Found::Counts(counts)) => MessageLabel::of(rows(counts.iter().sum::<u32>() as usize)),
        Message::Found(Found::CrossSlot) => plain("CROSSSLOT", "CROSSSLOT"),
    }
}

fn request_label(request: &Request, settings: &Settings) -> MessageLabel {
    let (sql, redis, value) = match request.verb {
        Verb::Update(value) => ("UPDATE", "SET", Some(Row { value, ..Row::FIRST })),
        Verb::SecondWrite(row @ Some(_)) if settings.strategy == Strategy::Update => ("UPDATE", "SET", row),
        Verb::SecondWrite(row @ Some(_)) => ("UPSERT", "SET", row),
        Verb::Delete | Verb::SecondWrite(None) => ("DELETE", "DEL", None),
        Verb::Read => ("SELECT", "GET", None),
    };
    let key = request.key;
    let mut content = if settings.strategy == Strategy::Slots { say!("key {key}", "键 {key}") } else { row_name(key) };
    if value.is_some() {
        content = joined(&content, ": ", &row_value(value));
    }
    let label = with(Text::same(if settings.strategy == Strategy::Slots { redis } else { sql }), &content);
    let asking = Text::same("ASKING");
    if request.is_asking { MessageLabel::new(joined(&asking, "; ", &label.long), asking) } else { label }
}

fn query_label(query: Query, context: &EventContext) -> Option<MessageLabel> {
    let (verb, content) = match query {
        Query::List { seller } => ("SELECT", format!("WHERE seller = {seller}")),
        Query::First(rows) => ("SELECT", format!("LIMIT {rows}")),
        Query::Count => return Some(plain("COUNT(*)", "COUNT(*)")),
        Query::Insert => return Some(plain("INSERT", "INSERT")),
        Query::Both([one, other]) => {
            let layout = &context.runs::<Analyst>()?.0.layout;
            ("MGET", format!("{} {}", layout.redis_key(one), layout.redis_key(other)))
        }
    };
    Some(with(Text::same(verb), &literal(content)))
}
