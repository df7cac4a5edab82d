//! Properties. A write commits once it is durable on the shard that accepted it; a second write only replicates it.

use super::map::{Map, layout_in};
use super::message::{Message, Reply, Timer, Verb};
use super::placement::Layout;
use super::shard::Shard;
use super::store::{Accepted, Key, Row};
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::sync::Arc;

pub mod property {
    use faultline_protocol::prelude::*;

    pub const ROWS_INTACT: PropertySpec = eventually(
        "rows-intact",
        "No lost writes: each row's shard eventually has its latest value",
        "每一行最终都在所属分片上，且是最新值",
    )
    .so_far("A row's latest write is still missing", "有一行尚未同步最新写入")
    .broken("A committed write is lost", "已提交的写入丢失")
    .held("No committed write was lost", "已提交的写入没有丢失")
    .source("a migration must not change the data");
    pub const STAYS_DELETED: PropertySpec =
        eventually("stays-deleted", "Deleted rows stay deleted", "删除的数据不会复活")
            .so_far("A deleted row is still visible", "已删除的行仍能查到")
            .broken("A deleted row was resurrected", "已删除的行复活了")
            .held("No deleted row was resurrected", "删除的行没有复活")
            .source("a migration must not change the data");
    pub const ONE_WRITER: PropertySpec = always(
        "one-writer",
        "Single writer: each row is writable on one shard at a time",
        "单写：每行数据同一时刻只在一个分片上可写",
    )
    .so_far("No row has had two owners so far", "目前每行只有一个分片可写")
    .broken("Two shards accepted writes to one row", "两个分片都在写同一行")
    .held("No row had two owners", "每行始终只有一个分片可写")
    .source("Vitess stops writes at the source before the target accepts any");
    pub const NO_STEP_BACK: PropertySpec =
        always("no-step-back", "Monotonic reads and read-your-writes", "单调读、读己之写")
            .so_far("No stale read so far", "目前没有读到旧值")
            .broken("A client read a stale value", "客户端读到了旧值")
            .held("No read was stale", "没有读到旧值")
            .source("a single database guarantees this, and a migration must be transparent to clients");
    pub const SHORT_WAIT: PropertySpec =
        always("short-wait", "No write is blocked beyond the wait limit", "写入等待时间不超过上限")
            .so_far("No write has waited too long so far", "目前没有写入等待过久")
            .broken("A write exceeded the wait limit", "写入等待时间超过上限")
            .held("No write waited too long", "没有写入等待过久")
            .source("Vitess, VTGate Buffering: if enabled, requests are buffered during a switch, for a limited time");
    pub const UNIQUE_IDS: PropertySpec = always("unique-ids", "IDs are unique across shards", "ID 在所有分片中唯一")
        .so_far("No duplicate ID so far", "目前没有重复的 ID")
        .broken("Two rows have the same ID", "两行数据的 ID 相同")
        .held("No duplicate IDs", "没有重复的 ID")
        .source("a unique index covers only its own shard");
}

pub(crate) static PROPERTIES: &[Property] = &[
    property::ROWS_INTACT.watched(|| watching(Default::default(), rows_intact)),
    property::STAYS_DELETED.watched(|| watching(Default::default(), stays_deleted)),
    property::ONE_WRITER.watched(|| watching(Commits::default(), one_writer)),
    property::NO_STEP_BACK.watched(|| watching(Default::default(), no_step_back)),
    property::SHORT_WAIT.watched(|| watching((), short_wait)),
    property::UNIQUE_IDS.watched(|| watching((), unique_ids)),
];

/// Each row's writes across all shards, in the order they became durable.
#[derive(Clone, Default, Serialize)]
struct Commits {
    #[serde(serialize_with = "bookkeeping::presence")]
    layout: Option<Arc<Layout>>,
    positions: SortedMap<NodeId, u32>,
    of_row: SortedMap<Key, Vec<(NodeId, Accepted)>>,
    /// Unwritten rows up to this key are known to be on their new shards.
    arrived_up_to: Key,
}

impl Commits {
    /// The rows newly written in this step; `None` if the step cannot have changed a shard's disk.
    fn ingest(&mut self, view: &View) -> Option<Vec<Key>> {
        let (StepKind::Start | StepKind::Durable(_) | StepKind::Inject(_)) = view.step.kind else { return None };
        let node = view.step.node;
        let (_, store) = view.node::<Shard>(view.step.node)?;
        self.layout = self.layout.take().or_else(|| layout_in(view));
        let position = self.positions.insert(node, store.log.len() as u32).unwrap_or(0);
        let unread = store.log.iter().skip(position as usize);
        for accepted in unread.clone() {
            self.of_row.entry(accepted.change.key).or_default().push((node, *accepted));
        }
        Some(unread.map(|accepted| accepted.change.key).collect())
    }

    fn writes(&self, key: Key) -> &[(NodeId, Accepted)] {
        self.of_row.get(&key).map_or(&[], Vec::as_slice)
    }

    fn is_deleted(&self, key: Key) -> bool {
        self.writes(key).iter().any(|(_, accepted)| accepted.change.row.is_none())
    }

    fn last(&self, key: Key) -> Option<Row> {
        self.writes(key).last().map_or(Some(Row::FIRST), |(_, accepted)| accepted.change.row)
    }

    /// The number of writes after which the row had this value.
    fn age(&self, key: Key, row: Option<Row>) -> u32 {
        self.writes(key).iter().rposition(|(_, accepted)| accepted.change.row == row).map_or(0, |at| at as u32 + 1)
    }

    /// The first written row that is wrong on the shard serving it, and that shard.
    fn first_wrong(&self, view: &View, is_wrong: impl Fn(Key, Option<Row>) -> bool) -> Option<(Key, u8)> {
        let map = Map::of(view, self.layout.as_ref()?);
        let mut locations = self.of_row.keys().map(|key| (*key, map.home(*key)));
        locations.find(|(key, home)| is_wrong(*key, map.row(*home, *key)))
    }

    /// The first unwritten row missing from its new shard. Rows that have arrived are not checked again.
    fn first_missed(&mut self, view: &View) -> Option<(Key, u8)> {
        let map = Some(Map::of(view, self.layout.as_ref()?)).filter(|map| map.epoch == 1)?;
        let rows = map.layout.settings.rows;
        let mut locations = (self.arrived_up_to + 1..=rows).map(|key| (key, map.home(key)));
        let missed =
            locations.find(|(key, home)| self.writes(*key).is_empty() && map.row(*home, *key) != Some(Row::FIRST));
        self.arrived_up_to = missed.map_or(rows, |(key, _)| key - 1);
        missed
    }
}

type Wrong = (Commits, Outstanding<(Key, u8)>);

fn rows_intact((commits, outstanding): &mut Wrong, view: &View) -> MonitorOutput {
    if commits.ingest(view).is_none() && outstanding.has_begun() {
        return MonitorOutput::Unchanged;
    }
    let wrong = commits.first_wrong(view, |key, row| !commits.is_deleted(key) && row != commits.last(key));
    outstanding.evaluate(wrong.or_else(|| commits.first_missed(view)), |(key, _)| {
        say!("the shard that owns row {key} is missing its last write", "第 {key} 行所在的分片缺少该行的最新写入")
    })
}

fn stays_deleted((commits, outstanding): &mut Wrong, view: &View) -> MonitorOutput {
    if commits.ingest(view).is_none() && outstanding.has_begun() {
        return MonitorOutput::Unchanged;
    }
    let wrong = commits.first_wrong(view, |key, row| commits.is_deleted(key) && row.is_some());
    outstanding.evaluate(wrong, |(key, _)| {
        say!("row {key} was deleted, but its shard still serves it", "第 {key} 行已被删除，在所属分片上却还能查到")
    })
}

fn one_writer(commits: &mut Commits, view: &View) -> MonitorOutput {
    let written = commits.ingest(view).unwrap_or_default();
    let is_contested = |key: &Key| match commits.writes(*key) {
        [earlier @ .., (shard, last)] => {
            earlier.iter().any(|(other, write)| other != shard && write.epoch > last.epoch)
        }
        [] => false,
    };
    written.into_iter().find(is_contested).map_or(MonitorOutput::Unchanged, |key| {
        MonitorOutput::Broken(say!(
            "the old shard commits a write to row {key} after the new shard has already written to that row",
            "新分片已写入第 {key} 行，之后原分片又提交了对该行的写入"
        ))
    })
}

fn no_step_back((commits, seen): &mut (Commits, SortedMap<(NodeId, Key), u32>), view: &View) -> MonitorOutput {
    commits.ingest(view);
    if view.step.kind == StepKind::Start {
        seen.retain(|(client, _), _| *client != view.step.node);
    }
    let Some(Message::Reply { request, reply }) = view.delivered().and_then(|message| message.payload.get()) else {
        return MonitorOutput::Unchanged;
    };
    let row = match (request.verb, *reply) {
        (Verb::Read, Reply::Row(row)) => Some(row),
        (Verb::Read, Reply::ZeroRows) => None,
        (Verb::Update(_) | Verb::Delete, Reply::Written(row)) => row,
        _ => return MonitorOutput::Unchanged,
    };
    let key = request.key;
    let age = commits.age(request.key, row);
    if seen.insert((view.step.node, key), age).is_none_or(|before| before <= age) {
        return MonitorOutput::Unchanged;
    }
    MonitorOutput::Broken(say!(
        "the client reads a version of row {key} older than one it has read or written",
        "客户端已读到或写入第 {key} 行的新版本，之后却读到了旧版本"
    ))
}

fn short_wait(_: &mut (), view: &View) -> MonitorOutput {
    match view.step.kind {
        StepKind::Fire(timer) if view.trace.local(timer).payload.get() == Some(&Timer::Limit) => MonitorOutput::Broken(
            Text::new("a write is still blocked when the wait limit is reached", "写入阻塞时间超过上限"),
        ),
        _ => MonitorOutput::Unchanged,
    }
}

fn unique_ids(_: &mut (), view: &View) -> MonitorOutput {
    let mut taken = SortedSet::new();
    let mut ids = view.nodes().filter_map(|node| view.node::<Shard>(node)).flat_map(|(_, store)| &store.inserted);
    ids.find(|id| !taken.insert(**id)).map_or(MonitorOutput::Unchanged, |id| {
        MonitorOutput::Broken(say!("two shards both assigned ID {id}", "两个分片都分配了 ID {id}"))
    })
}
