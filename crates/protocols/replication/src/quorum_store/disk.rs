//! Durable state: a node's versions of the key, and its hints.

use super::versions::Versions;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// A server's durable state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub versions: Versions,
    /// Keyed by target replica.
    pub hints: SortedMap<NodeId, Hint>,
}

/// The writes that a replica has missed, merged.
#[derive(Clone, Debug, Serialize)]
pub struct Hint {
    pub versions: Versions,
    /// When the last of them was added.
    pub made: WallTime,
}

/// With one key a record is small enough to hold the whole state.
#[derive(Clone, Debug, Serialize, Named)]
#[named_by(change)]
pub struct Record {
    pub change: DiskChange,
    pub disk: Disk,
}

/// Why a record is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Named)]
#[about]
pub enum DiskChange {
    /// The result of merging an incoming version into the local versions.
    #[word("stored", "保存", "把收到的版本合并进本地数据。")]
    Stored,
    /// A hint for an unresponsive replica.
    #[word("hinted", "暂存", "为无响应的副本暂存的写入（hint）。")]
    Hinted,
    /// A hint is deleted after delivery or expiry.
    #[word("hint-removed" = "hint removed", "删除 hint", "hint 送达或过期后被删除。")]
    HintRemoved,
    /// An expired tombstone is purged.
    #[word("purged", "清除墓碑", "清除已过保留期的墓碑。")]
    Purged,
    /// The node continues with an empty disk.
    #[word("emptied" = "disk wiped", "磁盘清空", "节点的磁盘被清空，之后继续运行。")]
    Emptied,
}

impl About for DiskChange {
    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        self.clone_from(&record.disk);
    }
}

impl Disk {
    /// All stored values, including those in hints.
    pub fn values(&self) -> Vec<u32> {
        let hinted = self.hints.values().map(|hint| &hint.versions);
        hinted.chain([&self.versions]).flat_map(Versions::values).collect()
    }
}
