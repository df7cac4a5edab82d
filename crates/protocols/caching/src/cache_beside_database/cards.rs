//! State cards: each node's price, compared with the primary database's.

use super::cache::Cache;
use super::database::{Database, Log};
use super::follower::Follower;
use super::message::{Key, Message};
use super::observer::{now, position, price, stale_entries};
use super::properties::is_older;
use super::reader::Reader;
use super::settings::{FillFrom, Local, Settings};
use super::strategy::{Step, Strategy};
use super::writer::Writer;
use faultline_protocol::prelude::*;
use faultline_sim::world::Action;

const PRICE: Text = Text::new("price", "价格");
const VERSION: Text = Text::new("version", "版本号");
const STALE: Text = Text::new("Stale", "旧值");
const UNCOMMITTED: Text = Text::new("Uncommitted", "脏数据");
/// How many of a reader's latest results its card lists.
const READS_SHOWN: usize = 3;

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let card = |node| {
        if let Some((reader, _)) = view.node::<Reader>(node) {
            reader_card(view, reader, settings)
        } else if let Some((cache, _)) = view.node::<Cache>(node) {
            cache_card(view, world, node, cache, settings)
        } else if let Some((database, log)) = view.node::<Database>(node) {
            database_card(view, database, log, settings)
        } else if let Some((follower, _)) = view.node::<Follower>(node) {
            let pending = follower.and_then(|follower| follower.pending);
            Card::new(Icon::Server).optional(Text::new("pending", "待处理"), pending.map(|it| literal(it.row.price)))
        } else {
            writer_card(view.node::<Writer>(node).and_then(|(writer, _)| writer))
        }
    };
    let mut cards: Vec<Card> = view.nodes().map(card).collect();
    for entry in stale_entries(view) {
        if let Some(card) = cards.get_mut(entry.node.index()).filter(|_| !is_fix_coming(view, world, entry.price)) {
            card.alert = Some(if position(view, entry.price).is_some() { STALE } else { UNCOMMITTED });
        }
    }
    cards
}

/// Every strategy leaves the cache stale for a moment. That is a failure only once nothing is left to correct it.
fn is_fix_coming(view: &View, world: &World, cached: u32) -> bool {
    let corrects = |writer: &Writer| {
        writer.steps.iter().any(|step| match step {
            Step::Delete => true,
            Step::Set => writer.row.price != cached,
            Step::Commit => writer.row.price == cached,
            Step::Mark | Step::Answer | Step::Sleep => false,
        })
    };
    let is_invalidation = |action: &Action| {
        let Action::Deliver(index) = *action else { return false };
        let message = view.trace.message(index);
        match message.payload.get() {
            Some(Message::Logged { .. }) => view.all::<Follower>().any(|(node, follower)| {
                follower.is_some_and(|it| [node, it.settings.source_of(node)].contains(&message.name.to))
            }),
            other => matches!(other, Some(Message::Invalidate | Message::Replicate { .. })),
        }
    };
    view.all::<Writer>().any(|(_, writer)| writer.is_some_and(corrects))
        || view.all::<Follower>().any(|(_, follower)| follower.is_some_and(|follower| follower.pending.is_some()))
        || world.enabled().iter().any(is_invalidation)
}

fn compared(view: &View, held: Option<u32>) -> FieldValue {
    match (held, price(view)) {
        (None, _) => FieldValue::Absent,
        (Some(held), current) if held == current => FieldValue::Text(literal(held)),
        (Some(held), current) => FieldValue::Wrong(literal(format_args!("{held} ≠ {current}"))),
    }
}

fn price_band(view: &View, held: u32) -> Band {
    let (kind, label) = match position(view, held) {
        _ if held == price(view) => (BandKind::Value, say!("price = {held}", "价格 = {held}")),
        Some(_) => (BandKind::Wrong, say!("price = {held}, stale", "价格 = {held}，旧值")),
        None => (BandKind::Wrong, say!("price = {held}, uncommitted", "价格 = {held}，未提交")),
    };
    Band::new(kind, label, literal(held))
}

fn reader_card(view: &View, reader: Option<&Reader>, settings: &Settings) -> Card {
    let answered = reader.map_or(&[][..], |reader| &reader.answered);
    let shown = answered.iter().skip(answered.len().saturating_sub(READS_SHOWN));
    let mut prices: Vec<String> = shown.map(|(_, price)| price.to_string()).collect();
    prices.dedup();
    let alert = answered.last().and_then(|&(request, read)| {
        let earlier = answered.iter().take(request.answers_before as usize).map(|(_, price)| *price);
        let is_stale = earlier.chain(request.saved).any(|known| is_older(view, read, known));
        match position(view, read) {
            Some(_) => is_stale.then_some(Text::new("Stale read", "读到旧值")),
            None => Some(Text::new("Dirty read", "脏读")),
        }
    });
    let read = match literal(prices.join(" → ")) {
        _ if prices.is_empty() => FieldValue::Absent,
        prices if alert.is_some() => FieldValue::Wrong(prices),
        prices => FieldValue::Text(prices),
    };
    let card = Card::new(Icon::Client).alert(alert);
    let local = reader.and_then(|reader| reader.local).map(|row| row.price);
    let card = match settings.local {
        Local::Off => card,
        _ => card.with(Text::new("local cache", "本地缓存"), compared(view, local)),
    };
    card.with(Text::new("read", "读到"), read).band(local.map(|held| price_band(view, held)))
}

fn cache_card(view: &View, world: &World, node: NodeId, cache: Option<&Cache>, settings: &Settings) -> Card {
    let key = settings.read_key();
    let now = now(view, node);
    let row = |key| cache.and_then(|cache| cache.row(key, now));
    let held = row(key).map(|row| row.price);
    let left = cache.and_then(|cache| cache.memory.left(key.name(), now));
    let ends = left.map(|left| world.clock(node).instant_of(now.after(left)));
    let is_leased = cache.is_some_and(|cache| cache.is_leased(key, now));
    let leased = Band::new(BandKind::Held, Text::new("lease granted", "已发租约"), Text::new("lease", "租约"));
    let ttl = match (held, ends) {
        (None, _) => FieldValue::Absent,
        (_, None) => FieldValue::Text(Text::new("none", "永不过期")),
        (_, Some(ends)) => FieldValue::Lease(Lease { ends, length: Span::seconds(settings.ttl_seconds()) }),
    };
    let label = if key == Key::List { Text::new("list price", "列表价格") } else { PRICE };
    let mut card = Card::new(Icon::Cache).with(label, compared(view, held));
    // An idle sandbox fast-forwards to the end of a lease, which would empty the cache between two clicks.
    if !settings.is_sandbox {
        card = card.with(Text::same("TTL"), ttl);
    }
    if key == Key::List {
        card = card.with(PRICE, compared(view, row(Key::Product).map(|row| row.price)));
    }
    if settings.strategy.has_versions() {
        card = card.optional(VERSION, row(key).map(|row| literal(row.version)));
    }
    if settings.strategy == Strategy::Lease {
        card = card.optional(leased.short.clone(), is_leased.then_some(Text::new("granted", "已发出")));
    }
    if settings.fill_from == FillFrom::Marker {
        let marker = cache.and_then(|cache| cache.memory.peek(Key::Marker.name(), now));
        card = card.optional(Text::new("marker", "标记"), marker.map(|_| Text::new("use primary", "读主库")));
    }
    let expiry = ends.map(|at| Expiry { at, label: Some(Text::new("TTL expires", "缓存过期")), then: None });
    card.band(held.map(|held| price_band(view, held)).or(is_leased.then_some(leased))).expiry(expiry)
}

fn database_card(view: &View, database: Option<&Database>, log: &Log, settings: &Settings) -> Card {
    let row = log.0.last().map_or(settings.first_row(), |commit| commit.row);
    let pending = database.and_then(|database| database.uncommitted(log));
    let card = Card::new(Icon::Database)
        .with(PRICE, compared(view, Some(row.price)))
        .optional(Text::new("pending", "未提交"), pending.map(literal))
        .band(Some(price_band(view, row.price)));
    if settings.strategy.has_versions() { card.field(VERSION, literal(row.version)) } else { card }
}

fn writer_card(writer: Option<&Writer>) -> Card {
    // The row gets its version from the commit.
    let wrote = writer.filter(|writer| writer.row.version > 0).map(|writer| literal(writer.row.price));
    let band = writer.filter(|writer| writer.steps.first() == Some(&Step::Sleep)).map(|_| {
        Band::new(BandKind::Waiting, Text::new("second delete pending", "等待第二次删除"), Text::new("waiting", "等待"))
    });
    Card::new(Icon::Client).optional(Text::new("wrote", "写入"), wrote).band(band)
}
