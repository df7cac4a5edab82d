//! Arrow labels. They name the key and never the read, so reads of one key fold together.

use super::message::{Found, Message, Read, Reply};
use super::settings::Settings;
use faultline_protocol::prelude::*;

pub(super) fn label(message: &Message, settings: &Settings) -> MessageLabel {
    let word = |en, zh| MessageLabel::of(Text::new(en, zh));
    let words = |en, zh, short_en, short_zh| MessageLabel::new(Text::new(en, zh), Text::new(short_en, short_zh));
    let command = |verb: &'static str, key: u32| {
        // Random IDs never recur, so their digits carry no information.
        let long = if key > settings.next_key() {
            say!("{verb} random ID", "{verb} 随机 ID")
        } else {
            literal(format_args!("{verb} key {key}"))
        };
        MessageLabel::new(long, Text::same(verb))
    };
    match *message {
        Message::Read(Read { retries, .. }) if retries < settings.retries => word("retry", "重试"),
        Message::Read(read) => command("read", read.key),
        Message::Response { reply, .. } => match reply {
            Reply::Value => word("value", "返回数据"),
            Reply::NotFound => word("not found", "不存在"),
            Reply::Filtered => words("Bloom filter: not found", "布隆过滤器：不存在", "filtered", "被过滤"),
            Reply::Refused => words("rejected: rate limit", "被限流", "rejected", "被限流"),
            Reply::Error => word("error", "出错"),
        },
        Message::Get { read, .. } => command("GET", read.key),
        Message::Hit { item, .. } if !item.is_row => word("hit: null", "命中空值"),
        Message::Hit { left: Span::ZERO, .. } => word("hit: stale", "命中旧值"),
        Message::Hit { .. } => word("hit", "命中"),
        Message::Miss { .. } => word("miss", "未命中"),
        Message::Overloaded(_) => word("queue full", "队列已满"),
        Message::Fill { read, item, .. } if item.is_row => command("SET", read.key),
        Message::Fill { read, .. } => {
            let key = read.key;
            let long = if key > settings.next_key() {
                Text::new("SET random ID = null", "SET 随机 ID = null")
            } else {
                say!("SET key {key} = null", "SET 键 {key} = null")
            };
            MessageLabel::new(long, Text::same("SET null"))
        }
        Message::Lock(_) => MessageLabel::new(Text::same("SET lock NX"), Text::same("SET NX")),
        Message::Locked(_) => word("OK: locked", "加锁成功"),
        Message::Busy(_) => word("nil: lock busy", "锁被占用"),
        Message::Unlock(_) => word("unlock", "解锁"),
        Message::Load(read) => command("SELECT", read.key),
        Message::Loaded { found, .. } => match found {
            Found::Row => word("1 row", "查到记录"),
            Found::NoRow => word("no row", "没有记录"),
            Found::Failed => words("query failed", "查询失败", "failed", "失败"),
        },
        Message::Inserted(key) => {
            MessageLabel::new(say!("key {key} inserted", "新增键 {key}"), Text::new("inserted", "新增"))
        }
        Message::Noted(_) => word("ack", "已处理"),
        Message::Announce(key) => {
            MessageLabel::new(say!("key {key} exists", "键 {key} 已存在"), Text::new("exists", "已存在"))
        }
    }
}
