//! Cross-shard queries and the client that sends them.

use super::message::Message;
use super::placement::Layout;
use super::settings::{ShardKey, Work};
use super::shard::Shard;
use super::store::{Key, Record};
use faultline_components::NoTimer;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::sort_by_key;
use std::sync::Arc;

const PAGE_SIZE: u32 = 10;
const ROWS_INSERTED: u32 = 3;

#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Query {
    /// Lists this seller's orders.
    #[request("list", "查卖家订单", "查询这个卖家的订单。")]
    List { seller: u32 },
    /// The first N orders by ID.
    #[request("first" = "first N rows", "查前 N 行", "按 ID 升序取前 N 行。")]
    First(u32),
    /// Counts the rows in each table.
    #[request("count", "统计行数", "统计每张表的行数。")]
    Count,
    /// Inserts rows with auto-increment IDs.
    #[request("insert", "插入", "插入若干行，由分片分配自增 ID。")]
    Insert,
    /// Reads two keys with one command.
    #[request("mget" = "MGET", "MGET", "用一条命令读两个键。")]
    Both([Key; 2]),
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Found {
    /// This shard's matching rows.
    #[word("result", "结果", "这个分片上符合条件的行。")]
    Rows(Vec<Key>),
    /// The number of rows in each table.
    #[word("counts", "行数", "每张表的行数。")]
    Counts(Vec<u32>),
    /// The keys are in different slots: the command is rejected.
    #[word("cross-slot" = "CROSSSLOT", "CROSSSLOT", "两个键不在同一个槽，命令被拒绝。")]
    CrossSlot,
}

/// Executes a query on one shard.
pub fn respond(shard: &mut Shard, query: Query, turn: &mut Turn<Shard>) -> Found {
    let layout = shard.layout.clone();
    let local = layout.keys().filter(|key| shard.row(*key).is_some());
    match query {
        Query::List { seller } => Found::Rows(local.filter(|key| layout.seller(*key) == seller).collect()),
        Query::First(rows) => Found::Rows(local.take(rows as usize).collect()),
        Query::Count => Found::Counts(counts(&layout, local)),
        Query::Both([one, other]) if layout.slot(one) != layout.slot(other) => Found::CrossSlot,
        Query::Both(keys) => Found::Rows(keys.to_vec()),
        Query::Insert => {
            let (first, step) = if layout.settings.ids_in_steps { (shard.place + 1, layout.shards(0)) } else { (1, 1) };
            let before = shard.store.inserted.len() as u32;
            let id = |nth: u32| u32::from(first) + nth * u32::from(step);
            let ids: Vec<u32> = (before..before + ROWS_INSERTED).map(id).collect();
            shard.record(Record::Inserted(ids.clone()), turn);
            Found::Rows(ids)
        }
    }
}

/// How many of these rows are in each table.
pub fn counts(layout: &Layout, keys: impl Iterator<Item = Key>) -> Vec<u32> {
    let mut counts = vec![0; layout.settings.tables as usize];
    keys.for_each(|key| counts[layout.table(key) as usize] += 1);
    counts
}

/// The query client: it scatters one statement to the relevant shards and merges the responses.
#[derive(Clone, Serialize)]
pub struct Analyst {
    #[serde(skip)]
    pub layout: Arc<Layout>,
    pub asked: u8,
    pub awaited: Vec<NodeId>,
    /// All rows returned by the shards; sorted once every shard has responded.
    pub rows: Vec<Key>,
    is_refused: bool,
}

impl Analyst {
    /// The rows of the requested page.
    pub fn page(&self) -> impl Iterator<Item = Key> {
        let before = (self.layout.settings.page - 1) * PAGE_SIZE;
        self.rows.iter().copied().skip(before as usize).take(PAGE_SIZE as usize)
    }
}

impl Role for Analyst {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Arc<Layout>;

    fn start(layout: &Arc<Layout>, turn: &mut Turn<Analyst>) -> Analyst {
        let settings = &layout.settings;
        // Row 1 belongs to seller 1.
        let (query, only) = match settings.work {
            Work::List => (Query::List { seller: 1 }, (settings.shard_key != ShardKey::Id).then(|| layout.owner(0, 1))),
            Work::TwoKeys => (Query::Both([1, 2]), Some(layout.owner(0, 1))),
            // Any one shard may hold this page and all earlier ones.
            Work::Page => (Query::First(settings.page * PAGE_SIZE), None),
            Work::Insert => (Query::Insert, None),
            _ => (Query::Count, None),
        };
        let indices = (0..settings.shards).filter(|index| only.is_none_or(|only| only == *index));
        let awaited: Vec<NodeId> = indices.map(|index| settings.shard(index)).collect();
        for shard in &awaited {
            turn.send_connected(*shard, Message::Query(query));
        }
        Analyst { layout: layout.clone(), asked: awaited.len() as u8, awaited, rows: Vec::new(), is_refused: false }
    }

    fn receive(&mut self, from: NodeId, message: &Message, _turn: &mut Turn<Analyst>) {
        let Message::Found(found) = message else { return };
        if !self.awaited.contains(&from) {
            return;
        }

        self.awaited.retain(|shard| *shard != from);
        match found {
            Found::Rows(rows) => self.rows.extend(rows),
            Found::CrossSlot => self.is_refused = true,
            Found::Counts(_) => {}
        }
        if self.awaited.is_empty() {
            sort_by_key(&mut self.rows, |key| *key);
        }
    }

    fn disconnected(&mut self, peer: NodeId, _turn: &mut Turn<Analyst>) {
        self.is_refused |= self.awaited.contains(&peer);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.is_refused, self.awaited.is_empty()) {
            (true, _) => NodeStatus::new("Failed", "查询失败", StatusKind::Decided(Outcome::Abort)),
            (false, true) => NodeStatus::new("Done", "得到结果", StatusKind::Decided(Outcome::Commit)),
            (false, false) => NodeStatus::new("Waiting", "等待响应", StatusKind::Waiting),
        }
    }
}
