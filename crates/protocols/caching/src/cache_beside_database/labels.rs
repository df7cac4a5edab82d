//! Arrow labels: cache commands and SQL statements, with the price that they carry.

use super::cache::Cache;
use super::message::{Key, Message, Row};
use super::observer::{now, position, price};
use super::settings::Settings;
use faultline_protocol::prelude::*;

pub(super) fn label(message: &Message, context: &EventContext, settings: &Settings) -> Option<MessageLabel> {
    let view = &context.view();
    let word = |en, zh| MessageLabel::of(Text::new(en, zh));
    let command = |long: String, short: String| MessageLabel::new(literal(long), literal(short));
    let read_key = if settings.read_key() == Key::List { "list" } else { "price" };
    let versioned = |Row { price, version }: Row| {
        if settings.strategy.has_versions() { format!("{price} v{version}") } else { price.to_string() }
    };
    let set = |key: &str, row: Row| command(format!("SET {key} {}", versioned(row)), format!("SET {}", row.price));
    Some(match *message {
        Message::Get { .. } => command(format!("GET {read_key}"), "GET".into()),
        Message::Hit { row: Row { price: hit, .. }, .. } => {
            let long = match hit == price(view) {
                true => say!("hit: {hit}", "命中 {hit}"),
                false if position(view, hit).is_some() => say!("hit: {hit} (stale)", "命中 {hit}（旧值）"),
                false => say!("hit: {hit} (uncommitted)", "命中 {hit}（未提交）"),
            };
            MessageLabel::new(long, literal(hit))
        }
        Message::Miss { token, is_marked, .. } => {
            let miss = Text::new("miss", "未命中");
            let long = match token {
                _ if is_marked => Text::new("miss: use the primary", "未命中，请读主库"),
                Some(_) => Text::new("miss, lease granted", "未命中，发放租约"),
                None => miss.clone(),
            };
            MessageLabel::new(long, miss)
        }
        Message::Wait { .. } => word("lease held", "租约被占用"),
        Message::Load { .. } => MessageLabel::new(Text::same("SELECT price"), Text::same("SELECT")),
        Message::Loaded { row, .. } => command(format!("price = {}", versioned(row)), row.price.to_string()),
        Message::Fill { row: Row { price, .. }, token: Some(_), .. } => MessageLabel::new(
            say!("SET {price} with lease", "凭租约 SET {price}"),
            literal(format_args!("SET {price}")),
        ),
        Message::Fill { row, .. } => set(read_key, row),
        Message::Set { row, .. } => set("price", row),
        Message::Stored { .. } => word("stored", "已写入"),
        Message::Refused { .. } => {
            let long = if settings.strategy.has_versions() {
                Text::new("rejected: stale version", "拒绝：版本过旧")
            } else {
                Text::new("rejected: lease revoked", "拒绝：租约已作废")
            };
            MessageLabel::new(long, Text::new("rejected", "拒绝"))
        }
        Message::Delete { .. } => MessageLabel::new(Text::same("DEL price"), Text::same("DEL")),
        Message::Deleted { .. } => {
            let cache = context.ran::<Cache>()?.0;
            let now = now(view, context.step().node);
            let is_leased = |cache: &Cache| cache.is_leased(Key::Product, now);
            match cache.row(Key::Product, now) {
                Some(_) => word("deleted", "已删除"),
                None if is_leased(cache) && !is_leased(context.runs()?.0) => {
                    MessageLabel::new(Text::new("lease revoked", "租约已作废"), Text::new("revoked", "已作废"))
                }
                None => MessageLabel::new(Text::new("0 keys deleted", "删除 0 个键"), Text::new("0 keys", "0 个键")),
            }
        }
        Message::Mark { .. } => word("SET marker", "设置标记"),
        Message::Unmark => word("DEL marker", "清标记"),
        Message::Update { price, .. } => command(format!("UPDATE price = {price}"), format!("UPDATE {price}")),
        Message::Committed(_) => word("committed", "已提交"),
        Message::RolledBack => word("rolled back", "已回滚"),
        Message::Reload { price } => MessageLabel::new(
            say!("saved {price}, page refresh", "已保存 {price}，刷新页面"),
            Text::new("reload", "刷新"),
        ),
        Message::Logged { row, .. } => {
            command(format!("binlog: price = {}", versioned(row)), format!("binlog {}", row.price))
        }
        Message::Follow => word("subscribe", "订阅 binlog"),
        Message::Invalidate => word("invalidate", "失效通知"),
        Message::Replicate { row, .. } => {
            let change = row.map_or_else(|| "DEL".to_owned(), |row| format!("SET {}", row.price));
            MessageLabel::new(say!("replicate {change}", "复制 {change}"), literal(change))
        }
        Message::Switch => {
            MessageLabel::new(Text::new("switch to this cache", "切换到这台缓存"), Text::new("switch", "切换"))
        }
    })
}
