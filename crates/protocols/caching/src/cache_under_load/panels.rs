//! The panel of the cache servers' entries and the database's queries.

use super::cache::{Cache, Cached};
use super::database::Database;
use super::instance::Instance;
use super::message::Read;
use super::settings::Settings;
use faultline_protocol::prelude::*;
use faultline_sim::show::contents::Section;

/// The most entries or queries to list. The rest are counted.
const LISTED: usize = 6;

pub(super) fn panels(context: &EventContext, settings: &Settings) -> Vec<Panel> {
    let view = &context.view();
    let cached = |(node, cache): (NodeId, Option<&Cache>)| Mailbox {
        node,
        name: Text::new("Recently used keys", "最近使用的键"),
        letters: cache.map(|cache| entries(context, cache, view.now(node))).unwrap_or_default(),
    };
    let mut boxes: Vec<Mailbox> = view.all().map(cached).collect();
    let node = settings.database();
    let letters = view.node::<Database>(node).and_then(|(database, _)| database).map(queries).unwrap_or_default();
    boxes.push(Mailbox { node, name: Text::new("Pending queries", "未完成的查询"), letters });

    let mut panels =
        vec![Panel::Mailboxes(Mailboxes { title: Text::new("Cache and database", "缓存与数据库"), boxes })];
    if settings.is_sandbox {
        panels.push(contents(view, node));
    }
    panels
}

/// The hot key, the reads that wait for another's load, and the database's queries.
fn contents(view: &View, database: NodeId) -> Panel {
    let mut sections = Vec::new();
    for (node, _) in view.all::<Cache>() {
        sections.push(Section::fields(node, 1));
    }
    for (node, instance) in view.all::<Instance>() {
        let waiting = instance.map_or(Vec::new(), |instance| instance.waiting_reads(view.now(node)));
        sections.push(Section::requests(node, &[], &waiting));
    }

    let mut serving = Vec::new();
    let mut waiting = Vec::new();
    if let Some((Some(Database { queries, .. }), _)) = view.node::<Database>(database) {
        serving.extend(queries.serving().map(|(_, (_, read))| read.number));
        waiting.extend(queries.waiting.iter().map(|(_, read)| read.number));
    }
    sections.push(Section::fields(database, 1));
    sections.push(Section::requests(database, &serving, &waiting));
    Panel::Contents(sections)
}

fn listed(letters: impl Iterator<Item = QueuedMessage>, all: usize) -> Vec<QueuedMessage> {
    let more = all.saturating_sub(LISTED);
    let rest =
        QueuedMessage {
            name: "…".to_owned(), state: say!("{more} more", "还有 {more} 个"), kind: StatusKind::Idle
        };
    letters.take(LISTED).chain((more > 0).then_some(rest)).collect()
}

fn entries(context: &EventContext, cache: &Cache, now: LocalTime) -> Vec<QueuedMessage> {
    let entry = |(key, Cached { item, expires, .. }): (u32, &Cached)| {
        let left = expires.since(now).short();
        let (state, kind) = match item.is_row {
            _ if *expires <= now => (Text::new("expired", "已过期"), StatusKind::Waiting),
            true => (say!("{left} left", "还剩 {left}"), StatusKind::Idle),
            false => (say!("null, {left} left", "空值，还剩 {left}"), StatusKind::Idle),
        };
        QueuedMessage { name: format!("k{key}"), state, kind }
    };
    let held = cache.locks.iter().filter(|(_, lock)| lock.is_held(now));
    let locks = held.take(LISTED).map(|(key, lock)| {
        let holder = context.display_name(lock.holder);
        QueuedMessage {
            name: format!("lock:k{key}"),
            state: say!("held by {holder}", "{holder:#}持有"),
            kind: StatusKind::Holding,
        }
    });
    locks.chain(listed(cache.recent().map(entry), cache.entries.len())).collect()
}

fn queries(Database { queries, .. }: &Database) -> Vec<QueuedMessage> {
    let letter = |Read { number, .. }: Read, state, kind| QueuedMessage { name: format!("#{number}"), state, kind };
    let running = queries.serving().map(|(_, &(_, read @ Read { key, .. }))| {
        letter(read, say!("key {key}, running", "键 {key}，执行中"), StatusKind::Busy)
    });
    let waiting = queries.waiting.iter().map(|&(_, read @ Read { key, .. })| {
        letter(read, say!("key {key}, queued", "键 {key}，排队中"), StatusKind::Waiting)
    });
    listed(running.chain(waiting), queries.serving().count() + queries.waiting.len())
}
