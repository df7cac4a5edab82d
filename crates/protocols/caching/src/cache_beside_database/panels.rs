//! The panel that shows the price in the database and in each cache.

use super::cache::Cache;
use super::database::Database;
use super::message::{Key, Row};
use super::observer::{now, price};
use super::reader::Reader;
use super::settings::Local;
use faultline_protocol::prelude::*;

pub(super) fn panels(view: &View) -> Vec<Panel> {
    let boxes = view.nodes().filter_map(|node| mailbox(view, node)).collect();
    vec![Panel::Mailboxes(Mailboxes { title: Text::new("Database and caches", "数据库与缓存"), boxes })]
}

fn mailbox(view: &View, node: NodeId) -> Option<Mailbox> {
    let named = |en, zh, letters| Some(Mailbox { node, name: Text::new(en, zh), letters });
    if let Some((database, log)) = view.node::<Database>(node) {
        let row = database.map(|database| queued_message(view, Key::Product, database.row(log)));
        return named("Table", "商品表", row.into_iter().collect());
    }
    if let Some((cache, _)) = view.node::<Cache>(node) {
        let keys = [Key::Product, Key::List, Key::Marker].into_iter();
        return named("Cache", "缓存", keys.filter_map(|key| entry(view, cache?, key, now(view, node))).collect());
    }
    let reader = view.node::<Reader>(node)?.0.filter(|reader| reader.settings.local != Local::Off)?;
    named(
        "Local cache",
        "本地缓存",
        reader.local.iter().map(|row| queued_message(view, reader.settings.read_key(), *row)).collect(),
    )
}

fn entry(view: &View, cache: &Cache, key: Key, now: LocalTime) -> Option<QueuedMessage> {
    let state = match cache.row(key, now) {
        Some(row) => return Some(queued_message(view, key, row)),
        None if cache.is_leased(key, now) => Text::new("leased", "已发放租约"),
        None => cache.memory.peek(key.name(), now).map(|_| Text::new("read from the primary", "回源读主库"))?,
    };
    Some(QueuedMessage { name: key.name().into(), state, kind: StatusKind::Waiting })
}

fn queued_message(view: &View, key: Key, row: Row) -> QueuedMessage {
    let held = row.price;
    let current = price(view);
    let (state, outcome) = if held == current {
        (say!("price {held}", "价格 {held}"), Outcome::Commit)
    } else {
        (say!("price {held}, should be {current}", "价格 {held}，应为 {current}"), Outcome::Abort)
    };
    QueuedMessage { name: key.name().into(), state, kind: StatusKind::Decided(outcome) }
}
