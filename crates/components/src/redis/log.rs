//! The append-only file (AOF) and its records, which are also the replication stream.

use super::{Entry, Keys, Word};
use faultline_protocol::prelude::*;

/// One change. Expiry times are absolute, on the writer's wall clock, so replaying a record never extends a TTL.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Record {
    Put {
        key: Word,
        entry: Entry,
    },
    Delete {
        key: Word,
    },
    /// Replaces the dataset, as after a full sync.
    Load {
        keys: Keys,
    },
}

impl Named for Record {
    fn kind(&self) -> &'static str {
        match self {
            Record::Put { .. } => "append-put",
            Record::Delete { .. } => "append-delete",
            Record::Load { .. } => "append-load",
        }
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

/// The AOF, represented by the keys that replaying it produces.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct AppendOnlyFile(Keys);

impl AppendOnlyFile {
    pub fn keys(&self) -> &Keys {
        &self.0
    }
}

impl Durable for AppendOnlyFile {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        self.0.read(record);
    }
}

/// The AOF fsync policy (`appendonly`, `appendfsync`).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Choices)]
pub enum Persistence {
    /// off
    ///
    /// No AOF: a restart loses all data.
    #[word("off", "关闭")]
    None,
    /// fsync always
    ///
    /// Before every reply.
    #[word("always", "每次刷盘")]
    Always,
    /// fsync every second
    ///
    /// Once a second.
    #[word("everysec", "每秒刷盘")]
    EverySecond,
    /// fsync left to the OS
    ///
    /// Within about 30 s.
    #[word("no", "由操作系统刷盘")]
    WhenItComes,
}
