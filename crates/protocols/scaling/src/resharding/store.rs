//! A shard's durable state: rows, binlog and migration state.

use super::placement::{Epoch, Layout};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A row's ID, from 1.
pub type Key = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    /// Incremented by every update, like a `gmt_modified` column.
    pub version: u32,
    /// Unique to each update.
    pub value: u32,
}

impl Row {
    pub const FIRST: Row = Row { version: 1, value: 0 };
}

/// A row's new value, or `None` if it is deleted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct RowChange {
    pub key: Key,
    pub row: Option<Row>,
}

/// A binlog entry, with the routing epoch under which it was accepted.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Accepted {
    pub change: RowChange,
    pub epoch: Epoch,
}

/// The write mode for a row from another shard. Deletes leave no tombstone to compare versions with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum WriteMode {
    Overwrite,
    IfPresent,
    IfAbsentOrNewer,
}

impl WriteMode {
    /// Whether writing `new` changes the existing row, `found`.
    pub fn affects(self, found: Option<Row>, new: Option<Row>) -> bool {
        match (self, found, new) {
            (WriteMode::IfPresent, None, _) => false,
            (WriteMode::IfAbsentOrNewer, Some(found), Some(new)) => found.version < new.version,
            _ => found != new,
        }
    }
}

#[derive(Clone, Debug, Serialize, Named)]
#[about]
pub enum Record {
    /// An application write, recorded in the shard's binlog.
    #[word("commit", "提交", "应用的一次写入，记入分片的 binlog。")]
    Commit(Accepted),
    /// Rows migrated in or out.
    #[word("carried" = "moved rows", "迁移的数据", "从其他分片迁入的行，或已迁出的行。")]
    Carried(Vec<RowChange>),
    /// The IDs of new rows.
    #[word("inserted", "新增行", "新插入的行的 ID。")]
    Inserted(Vec<u32>),
    /// The shard blocks writes.
    #[word("read-only", "只读", "分片暂停写入。")]
    ReadOnly,
    /// The shard's routing table. Writes are accepted again.
    #[word("routing", "路由", "分片当前使用的路由表；切换后恢复写入。")]
    Routing(Epoch),
    /// The slots being moved are marked as importing or migrating.
    #[word("slots-open" = "slots open", "槽迁移中", "要迁移的槽已标记为导入中或迁出中。")]
    SlotsOpen,
    /// Keys up to and including this one are locked for migration.
    #[word("locked", "锁定", "该键及之前的键已锁定，正在迁移。")]
    Locked(Key),
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct Store {
    /// The changes relative to the shard's initial rows.
    changed: SortedMap<Key, Option<Row>>,
    /// The binlog. A position is an index into it.
    pub log: Vec<Accepted>,
    pub inserted: Vec<u32>,
    pub epoch: Epoch,
    pub is_read_only: bool,
    pub has_open_slots: bool,
    pub locked_up_to: Key,
    /// The number of records applied.
    pub records: u32,
}

impl Store {
    /// The row, if the shard with index `place` has it.
    pub fn row(&self, layout: &Layout, index: u8, key: Key) -> Option<Row> {
        self.changed.get(&key).copied().unwrap_or_else(|| (layout.owner(0, key) == index).then_some(Row::FIRST))
    }
}

impl Durable for Store {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        self.records += 1;
        match record {
            Record::Commit(accepted) => {
                self.changed.insert(accepted.change.key, accepted.change.row);
                self.log.push(*accepted);
            }
            Record::Carried(changes) => {
                for change in changes {
                    self.changed.insert(change.key, change.row);
                }
            }
            Record::Inserted(ids) => self.inserted.extend(ids),
            Record::ReadOnly => self.is_read_only = true,
            Record::Routing(epoch) => {
                self.epoch = *epoch;
                self.is_read_only = false;
                self.has_open_slots = false;
            }
            Record::SlotsOpen => self.has_open_slots = true,
            Record::Locked(key) => self.locked_up_to = *key,
        }
    }
}
