//! State cards: the cache's contents and the reads that get past it. With many keys, bands show the cache's overall
//! state.

use super::cache::Cache;
use super::client::Client;
use super::database::{Database, NewRow};
use super::instance::Instance;
use super::message::{HOT_KEY, Key};
use super::meter::Meter;
use super::settings::{Popularity, Settings, Strategy};
use faultline_protocol::prelude::*;

const QUEUED: Text = Text::new("queued", "排队");
const WAITING: Text = Text::new("waiting", "等待中");
const EXPIRED: Text = Text::new("expired", "已过期");
const CACHED: Text = Text::new("cached", "已缓存");

pub(super) fn cards(context: &EventContext, world: &World, settings: &Settings) -> Vec<Card> {
    let view = &context.view();
    let card = |node| {
        if let Some((instance, _)) = view.node::<Instance>(node) {
            instance_card(view, world, node, instance, settings)
        } else if let Some((cache, _)) = view.node::<Cache>(node) {
            cache_card(context, world, node, cache, settings)
        } else if let Some((database, rows)) = view.node::<Database>(node) {
            database_card(database, rows, settings)
        } else {
            client_card(view.node::<Client>(node).and_then(|(client, _)| client))
        }
    };
    view.nodes().map(card).collect()
}

/// The key that the run is about, if there is just one: the only row, or the one ID that has no row.
fn focus(settings: &Settings) -> Option<Key> {
    match settings.absent {
        0 => settings.has_one_key().then_some(HOT_KEY),
        _ => (settings.keys == 1 && !settings.has_random_ids).then(|| settings.next_key()),
    }
}

fn share(part: u32, all: u32) -> Text {
    literal(format_args!("{part} / {all}"))
}

fn client_card(client: Option<&Client>) -> Card {
    let tally = client.map(|client| client.tally);
    let is_failing = client.is_some_and(|client| client.tally.timed_out > 0 && client.unrecovered().is_some());
    let timing_out = Text::new("Timing out", "持续超时");
    let alert = match client.and_then(|client| client.denied) {
        Some(_) => Some(Text::new("False “not found”", "误报不存在")),
        None => is_failing.then_some(timing_out),
    };
    let band = Band::new(BandKind::Wrong, Text::new("reads time out", "请求超时"), Text::new("timeouts", "超时"));
    Card::new(Icon::Client)
        .optional(Text::new("answered", "已响应"), tally.map(|tally| share(tally.answered, tally.reads)))
        .optional(Text::new("timed out", "超时"), tally.map(|tally| literal(tally.timed_out)))
        .optional(Text::new("failed", "失败"), tally.map(|tally| literal(tally.failed)))
        .band(is_failing.then_some(band))
        .alert(alert)
}

fn instance_card(view: &View, world: &World, node: NodeId, instance: Option<&Instance>, settings: &Settings) -> Card {
    let mut card = Card::new(Icon::Server);
    if settings.filter_for > 0 {
        let blocked = instance.map(|instance| share(instance.filtered, instance.reads));
        card = card.optional(Text::new("filtered", "已过滤"), blocked);
    }
    let card = card
        .optional(Text::new("DB queries", "回源次数"), instance.map(|instance| literal(instance.loads)))
        .optional(WAITING, instance.map(|instance| literal(instance.waiters(world.monotonic(node)))));
    let (Some(instance), Some(key)) = (instance, focus(settings)) else { return card };
    let loads_at = |node, instance: &Instance| instance.loads_of(key, world.monotonic(node));
    let loads = loads_at(node, instance);
    // If the cache has this instance's lock: whether the key is fresh there.
    let own_lock = view.all::<Cache>().find_map(|(server, cache)| {
        let cache = cache?;
        let now = world.monotonic(server);
        cache.locks.get(&key).filter(|lock| lock.holder == node && lock.is_held(now))?;
        Some(cache.entries.get(&key).is_some_and(|cached| now < cached.expires))
    });
    let is_loading_elsewhere =
        || view.all::<Instance>().any(|(other, it)| other != node && it.is_some_and(|it| loads_at(other, it) > 0));
    let is_redundant = (settings.strategy.shares() && loads > 1)
        || (loads > 0 && own_lock.is_some_and(|is_fresh| is_fresh || is_loading_elsewhere()));
    let loading = Text::new("loading", "回源中");
    let band = match (loads, instance.has_lock()) {
        (1.., true) if own_lock.is_none() => {
            Some(Band::new(BandKind::FalseBelief, Text::new("lock lost, still loading", "锁已失效，仍在回源"), loading))
        }
        (1.., true) => Some(Band::new(BandKind::Held, Text::new("loading under the lock", "持锁回源"), loading)),
        (1.., false) => Some(Band::new(BandKind::Value, Text::new("querying the database", "回源查库"), loading)),
        (0, false) if settings.strategy.locks() && instance.waiters(world.monotonic(node)) > 0 => {
            Some(Band::new(BandKind::Waiting, Text::new("waiting for the lock", "等锁"), WAITING))
        }
        _ => None,
    };
    card.band(band).alert(is_redundant.then_some(Text::new("Duplicate load", "重复回源")))
}

fn cache_card(context: &EventContext, world: &World, node: NodeId, cache: Option<&Cache>, settings: &Settings) -> Card {
    let mut card = match focus(settings) {
        Some(key) => key_card(context, world, node, cache, key, settings),
        None => keys_card(world, node, cache, settings),
    };
    card = card.optional(Text::new("hits", "命中"), cache.map(|cache| share(cache.hits, cache.meter.total)));
    if settings.cache_limit > 0 {
        card = card.optional(QUEUED, cache.map(|cache| literal(cache.waiting())));
    }
    match cache {
        Some(cache) => under_load(card, &cache.meter, cache.waiting()),
        None => card,
    }
}

fn expiry(at: Instant, then: Option<Band>) -> Expiry {
    Expiry { at, label: Some(Text::new("TTL expires", "缓存过期")), then }
}

fn key_card(
    context: &EventContext,
    world: &World,
    node: NodeId,
    cache: Option<&Cache>,
    key: Key,
    settings: &Settings,
) -> Card {
    let clock = world.clock(node);
    let now = world.monotonic(node);
    let stored = cache.and_then(|cache| cache.entries.get(&key));
    let fresh = stored.filter(|cached| now < cached.expires);
    let lock = cache.and_then(|cache| cache.locks.get(&key)).filter(|lock| lock.is_held(now));
    let holder = lock.map(|lock| context.display_name(lock.holder));
    let unlocked = if stored.is_some() && settings.strategy == Strategy::ServeStale {
        Band::new(BandKind::Value, Text::new("expired, still served", "已过期，仍返回旧值"), EXPIRED)
    } else {
        Band::new(BandKind::Waiting, say!("key {key} missing", "键 {key} 不在缓存"), Text::new("missing", "未缓存"))
    };
    let value = match fresh.map(|cached| cached.item.is_row) {
        Some(true) => Band::new(BandKind::Value, say!("key {key} cached", "键 {key} 已缓存"), CACHED),
        Some(false) => {
            Band::new(BandKind::Value, say!("key {key} = null", "键 {key} = 空值"), Text::new("null", "空值"))
        }
        None => unlocked.clone(),
    };
    let ttl = fresh.map(|cached| {
        let length = if cached.item.loaded_by == 0 { settings.warm } else { settings.ttl };
        let is_null = !cached.item.is_row && settings.empty_ttl > Span::ZERO;
        let length = if is_null { settings.empty_ttl } else { length };
        Lease { ends: clock.instant_of(cached.expires), length: length.max(cached.expires.since(now)) }
    });
    let mut card = Card::new(Icon::Cache).optional(say!("key {key}", "键 {key}"), cache.map(|_| value.short.clone()));
    // An idle sandbox fast-forwards to the end of a lease, which would expire the key between two clicks.
    if !settings.is_sandbox {
        card = card.lease(Text::same("TTL"), ttl);
    }
    if settings.strategy.locks() {
        card = card.optional(Text::new("lock", "锁"), holder.clone());
    }
    match (ttl, lock.zip(holder)) {
        (None, Some((lock, holder))) => {
            let label = Some(Text::new("lock expires", "锁过期"));
            let ends = lock.expires.map(|at| Expiry { at: clock.instant_of(at), label, then: Some(unlocked) });
            let long = match ends {
                Some(_) => say!("lock = {holder}", "锁 = {}", holder.zh),
                None => say!("lock = {holder}, no TTL", "锁 = {}，永不过期", holder.zh),
            };
            card.band(Some(Band::new(BandKind::Held, long, holder))).expiry(ends)
        }
        _ => card.band(cache.map(|_| value)).expiry(ttl.map(|ttl| expiry(ttl.ends, Some(unlocked)))),
    }
}

fn keys_card(world: &World, node: NodeId, cache: Option<&Cache>, settings: &Settings) -> Card {
    let keys = Text::new("keys", "键数");
    let Some(cache) = cache else { return Card::new(Icon::Cache).optional(keys, None) };
    let now = world.monotonic(node);
    let stored = cache.entries.len() as u32;
    let expired = cache.expired(now);
    let band = |kind, en, zh, short| Band::new(kind, Text::new(en, zh), short);
    let expiring = band(BandKind::Waiting, "keys have expired", "键已过期", EXPIRED);
    let full = Text::new("full", "已满");
    let own = settings.keys / u32::from(settings.servers);
    let regime = match stored >= settings.size {
        _ if expired > 0 => expiring.clone(),
        true if settings.evicts => band(BandKind::Value, "full: evicts keys", "已满，淘汰旧键", full),
        true => band(BandKind::Waiting, "full: rejects new keys", "已满，拒绝新键", full),
        false if settings.popularity == Popularity::OneHot && cache.entries.contains_key(&HOT_KEY) => {
            band(BandKind::Held, "holds the hot key, key 1", "存有热点键（键 1）", Text::new("hot key", "热点键"))
        }
        false if stored * 2 < own.min(settings.size) => {
            band(BandKind::Waiting, "cold: few keys cached", "冷缓存", Text::new("cold", "冷缓存"))
        }
        false => band(BandKind::Value, "warm: keys cached", "缓存已预热", CACHED),
    };
    let first = cache.first_expiry().filter(|first| now < *first);
    Card::new(Icon::Cache)
        .field(keys, literal(stored - expired))
        .band(Some(regime))
        .expiry(first.map(|first| expiry(world.clock(node).instant_of(first), Some(expiring))))
}

fn database_card(database: Option<&Database>, rows: &Records<NewRow>, settings: &Settings) -> Card {
    let running = database.map(|database| database.queries.serving().count() as u32);
    let card = Card::new(Icon::Database)
        .optional(Text::new("queries", "查询总数"), database.map(|database| literal(database.meter.total)))
        .optional(Text::new("connections", "连接"), running.map(|running| share(running, settings.connections)))
        .optional(QUEUED, database.map(|database| literal(database.queries.waiting.len())));
    let key = settings.next_key();
    let band = match running {
        _ if !rows.0.is_empty() => Some((say!("key {key} exists", "键 {key} 已存在"), Text::new("inserted", "已新增"))),
        Some(running @ 1..) if settings.has_one_key() => Some((
            say!("queries running: {running}", "{running} 个查询执行中"),
            say!("{running} running", "{running} 个查询"),
        )),
        _ => None,
    };
    let card = card.band(band.map(|(label, short)| Band::new(BandKind::Value, label, short)));
    match database {
        Some(database) => under_load(card, &database.meter, database.queries.waiting.len()),
        None => card,
    }
}

fn under_load(card: Card, meter: &Meter, queued: usize) -> Card {
    if !meter.is_overloaded(queued) {
        return card;
    }
    let band = Band::new(BandKind::Wrong, Text::new("overloaded", "过载，请求排队"), Text::new("overload", "过载"));
    card.band(Some(band)).expiry(None).alert(Some(Text::new("Overloaded", "过载")))
}
