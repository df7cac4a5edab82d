//! State cards: how many rows each shard owns, how many have moved, and the row that the application edits.

use super::client::Client;
use super::labels::{row_name, row_value};
use super::map::Map;
use super::mover::{Checkpoint, Mover, Stage};
use super::placement::{Layout, is_new_routing};
use super::queries::{Analyst, counts};
use super::settings::{Mistake, Strategy, Work};
use super::shard::Shard;
use super::store::{Accepted, Key, Row};
use crate::cards::{band, checked, fraction, joined, listed, number};
use faultline_protocol::prelude::*;

pub(super) fn cards(view: &View, layout: &Layout) -> Vec<Card> {
    let map = Map::of(view, layout);
    let settings = &layout.settings;
    let checkpoint = Mover::checkpoint_in(view);
    let copied_up_to = checkpoint.map_or(0, Checkpoint::copied_up_to);
    // A steady workload edits random rows, so no single row is representative.
    let edited = (settings.writers() > 0 && settings.work != Work::Steady).then(|| EditedRow::of(view, &map));
    let card = |node: NodeId| {
        if let Some((client, _)) = view.node::<Client>(node) {
            client_card(client, node, view, layout)
        } else if let Some((analyst, _)) = view.node::<Analyst>(node) {
            query_card(analyst, layout)
        } else if let Some(index) = node.0.checked_sub(settings.shard(0).0) {
            shard_card(index, &map, edited.as_ref(), copied_up_to)
        } else {
            mover_card(checkpoint, copied_up_to, layout)
        }
    };
    view.nodes().map(card).collect()
}

/// The row that a scripted workload writes first.
struct EditedRow {
    key: Key,
    /// Its value after the last committed write.
    latest: Option<Row>,
    /// The shard that serves it.
    home: u8,
    /// Whether the second half of a dual write is still to come.
    is_being_written: bool,
    /// A former owner that accepted a write which the new owner will never see.
    diverged: Option<u8>,
    precedes_cutover: bool,
}

impl EditedRow {
    fn of(view: &View, map: &Map) -> EditedRow {
        let layout = map.layout;
        let settings = &map.layout.settings;
        let key = layout.first_moving();
        let mut writes: Vec<(u8, &Accepted)> = Vec::new();
        for (index, store) in (0..).zip(&map.stores) {
            writes.extend(store.log.iter().filter(|write| write.change.key == key).map(|write| (index, write)));
        }
        let age = |write: &Accepted| write.change.row.map_or((u32::MAX, 0), |row| (write.epoch, row.version));
        let last = writes.iter().map(|(_, write)| *write).max_by_key(|write| age(write));
        let version = |write: &Accepted| write.change.row.map(|row| row.version);
        let has_conflict = |write: &Accepted| {
            writes.iter().any(|(_, other)| other.epoch > write.epoch && version(other) == version(write))
        };
        let diverged = writes.iter().find(|(_, write)| settings.mistake == Mistake::Unchecked && has_conflict(write));
        let mut pending = view.all::<Client>().filter_map(|(_, client)| client?.pending);
        EditedRow {
            key,
            latest: last.map_or(Some(Row::FIRST), |write| write.change.row),
            home: map.home(key),
            is_being_written: settings.strategy.writes_twice()
                && pending.any(|(_, request)| request.key == key && request.epoch < map.epoch),
            diverged: diverged.map(|(index, _)| *index),
            precedes_cutover: map.precedes_cutover(view),
        }
    }

    fn card(&self, index: u8, map: &Map) -> Card {
        let row = map.row(index, self.key);
        let name = row_name(self.key);
        let is_home = index == self.home;
        let is_stale = is_home && row != self.latest && !self.is_being_written;
        let alert = match self.latest {
            None if is_stale => Some(Text::new("Resurrected", "删除后复活")),
            _ if is_stale || self.diverged == Some(index) => Some(Text::new("Lost write", "写入丢失")),
            _ => None,
        };
        let value = (row.is_some() || is_home).then(|| row_value(row));
        let kind = if alert.is_some() { BandKind::Wrong } else { BandKind::Value };
        // After cutover, rows left on the old shard are never read.
        let is_in_use = is_home || self.precedes_cutover || alert.is_some();
        let band = value.clone().filter(|_| is_in_use).map(|value| Band::new(kind, joined(&name, ": ", &value), value));
        let value = match (value, self.latest) {
            (Some(value), Some(Row { value: latest, .. })) if is_stale => Some(joined(&value, " ≠ ", &literal(latest))),
            (value, _) => value,
        };
        Card::new(Icon::Database).with(name, checked(value, alert.is_some())).band(band).alert(alert)
    }
}

fn shard_card(position: u8, map: &Map, edited: Option<&EditedRow>, copied_up_to: Key) -> Card {
    let layout = map.layout;
    let settings = &map.layout.settings;
    let index = usize::from(position);
    let mut card = Card::new(Icon::Database);
    let (Some(store), Some(share)) = (map.stores.get(index), layout.shares().get(index)) else { return card };
    let owned = share.rows[store.epoch as usize % 2];
    if let Some(edited) = edited {
        card = edited.card(position, map);
    } else if settings.work == Work::Insert {
        let mut others = (0..).zip(&map.stores).filter(|(other, _)| *other != position);
        let collides = others.any(|(_, other)| other.inserted.iter().any(|id| store.inserted.contains(id)));
        let ids = (!store.inserted.is_empty()).then(|| listed(&mut store.inserted.iter().map(|id| (*id).into()), ", "));
        return card
            .with(Text::new("new IDs", "新增 ID"), checked(ids, collides))
            .alert(collides.then_some(Text::new("Duplicate IDs", "ID 重复")));
    } else if owned > 0 {
        card.band = Some(Band::new(BandKind::Value, say!("owns {owned} rows", "负责 {owned} 行"), literal(owned)));
    }
    if settings.work == Work::Count && settings.tables > 1 {
        let tables = counts(layout, layout.keys().filter(|key| layout.owner(store.epoch, *key) == position));
        let used = tables.iter().filter(|rows| **rows > 0).count() as u32;
        card = card.field(Text::new("tables used", "非空的表"), fraction(used, settings.tables));
    }
    card = card.field(Text::new("rows owned", "归属行数"), fraction(owned, settings.rows));
    if settings.added > 0 {
        let copied = |keys: &[Key]| literal(keys.partition_point(|key| *key <= copied_up_to));
        if position < settings.shards {
            card = card.field(Text::new("copied out", "已迁出"), copied(&share.leaving));
        }
        card = card.field(Text::new("copied in", "已迁入"), copied(&share.arriving));
    }
    if store.is_read_only && settings.writers() > 0 {
        card.band = band(BandKind::Waiting, ["writes stopped", "read-only"], ["停写", "停写"]);
    }
    card
}

fn mover_card(checkpoint: Option<&Checkpoint>, copied_up_to: Key, layout: &Layout) -> Card {
    let copied_by = |last: Key| -> u32 {
        layout.shares().iter().map(|share| share.leaving.partition_point(|key| *key <= last) as u32).sum()
    };
    let moving = copied_by(Key::MAX);
    let rows = layout.settings.rows;
    let percent = (200 * moving + rows) / (2 * rows);
    let stage = checkpoint.and_then(|checkpoint| match (checkpoint.stage, is_new_routing(checkpoint.epoch)) {
        (Stage::Copy, _) => band(BandKind::Waiting, ["copying rows", "copying"], ["复制存量数据", "复制"]),
        (Stage::Follow | Stage::Stop, _) if layout.settings.strategy == Strategy::Log => {
            band(BandKind::Waiting, ["catching up on the log", "catch-up"], ["追增量日志", "追日志"])
        }
        (Stage::Compare, _) => band(BandKind::Waiting, ["verifying rows", "verifying"], ["校验数据", "校验"]),
        (Stage::Rest | Stage::Done, true) => {
            band(BandKind::Value, ["switched to the new routing", "switched"], ["已切换到新路由", "已切换"])
        }
        (Stage::Done, _) => band(BandKind::Value, ["back on the old routing", "reverted"], ["退回旧路由", "已回退"]),
        _ => None,
    });
    Card::new(Icon::Coordinator)
        .field(Text::new("must move", "需迁移"), say!("{percent}% of rows", "{percent}% 的行"))
        .field(Text::new("copied", "已复制"), fraction(copied_by(copied_up_to), moving))
        .band(stage)
}

fn client_card(client: Option<&Client>, node: NodeId, view: &View, layout: &Layout) -> Card {
    let (written, read) = client.map_or((None, None), |client| (client.last_write, client.last_read));
    let is_stale = written.zip(read).is_some_and(|(written, read)| {
        written.key == read.key && read.row.is_some_and(|read| written.row.is_none_or(|row| read.version < row.version))
    });
    let shard = client.and_then(|client| view.node::<Shard>(client.pending?.0)?.0);
    let is_blocked = shard.is_some_and(|shard| shard.held.iter().any(|(waiting, _)| *waiting == node));
    let blocked = band(BandKind::Waiting, ["request blocked", "blocked"], ["请求被阻塞", "阻塞"]);
    // In a sandbox, the row read may not be the row written.
    let named = |key, value| if layout.settings.is_sandbox { joined(&row_name(key), ": ", &value) } else { value };
    let found =
        read.map(|read| read.row.map_or(Text::new("0 rows", "0 行"), |row| named(read.key, row_value(Some(row)))));
    let card = Card::new(Icon::Client)
        .optional(Text::new("wrote", "写入"), written.map(|written| named(written.key, row_value(written.row))))
        .with(Text::new("read", "读到"), checked(found, is_stale))
        .band(blocked.filter(|_| is_blocked))
        .alert(is_stale.then_some(Text::new("Stale read", "读到旧值")));
    if layout.settings.strategy == Strategy::Slots {
        return card.optional(Text::new("redirects", "重定向"), number(client.map(|client| client.redirects)));
    }
    let routing = |client: &Client| {
        if is_new_routing(client.epoch()) { Text::new("new", "新") } else { Text::new("old", "旧") }
    };
    card.optional(Text::new("routing", "路由"), client.map(routing))
}

fn query_card(analyst: Option<&Analyst>, layout: &Layout) -> Card {
    let settings = &layout.settings;
    let asked = analyst.map(|analyst| fraction(analyst.asked.into(), settings.shards.into()));
    let mut card = Card::new(Icon::Client).optional(Text::new("shards hit", "访问分片数"), asked);
    if settings.work != Work::Count {
        let fetched = analyst.map(|analyst| analyst.rows.len() as u32);
        card = card.optional(Text::new("returned", "返回行数"), number(fetched));
    }
    if settings.work == Work::Page {
        // The cost of a deep page is in the rows, so they come first.
        let kept = analyst.filter(|analyst| analyst.awaited.is_empty()).map(|analyst| analyst.page().count() as u32);
        card = card.optional(Text::new("rows kept", "保留行数"), number(kept));
        card.fields.rotate_left(1);
    }
    card
}
