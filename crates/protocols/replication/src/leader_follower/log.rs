//! The replication log and a server's durable state.

use faultline_protocol::prelude::*;

/// The term in which s1 is the primary.
pub const FIRST_TERM: u32 = 1;

/// A log position, ordered by term and then by index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct LogPosition {
    pub term: u32,
    /// One-based; 0 is the start of the log.
    pub index: u32,
}

/// One entry of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Write {
    /// The term of the primary that accepted it.
    pub term: u32,
    pub value: u32,
    /// Whether it is a large transaction.
    pub is_large: bool,
}

/// Writes in the order in which primaries accepted them. Two logs that share a position are identical up to it.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Log(pub Vec<Write>);

impl Log {
    /// The index of the last write.
    pub fn end(&self) -> u32 {
        self.0.len() as u32
    }

    pub fn get(&self, index: u32) -> Option<Write> {
        self.0.get(index.checked_sub(1)? as usize).copied()
    }

    /// The position of this index, or the start of the log if it has no entry.
    pub fn position(&self, index: u32) -> LogPosition {
        self.get(index).map_or_else(LogPosition::default, |write| LogPosition { term: write.term, index })
    }

    pub fn reaches(&self, position: LogPosition) -> bool {
        self.position(position.index) == position
    }

    pub fn has(&self, value: u32) -> bool {
        self.0.iter().rev().any(|write| write.value == value)
    }

    /// The entries after index `after`, up to and including `last`.
    pub fn between(&self, after: u32, last: u32) -> &[Write] {
        self.0.get(after as usize..last as usize).unwrap_or_default()
    }

    /// The last position of each term. Like a GTID set, it identifies the whole log.
    pub fn term_ends(&self) -> Vec<LogPosition> {
        let is_last = |position: &LogPosition| self.position(position.index + 1).term != position.term;
        (1..=self.end()).map(|index| self.position(index)).filter(is_last).collect()
    }

    /// The length of the common prefix with the log that `term_ends` describes.
    pub fn shared_with(&self, term_ends: &[LogPosition]) -> u32 {
        (1..=self.end()).rfind(|index| covers(term_ends, self.position(*index))).unwrap_or(0)
    }

    /// The length of the common prefix with another log.
    pub fn shared(&self, other: &Log) -> u32 {
        (1..=self.end().min(other.end())).rfind(|index| self.get(*index) == other.get(*index)).unwrap_or(0)
    }
}

/// Whether the log that `term_ends` describes contains this position.
pub fn covers(term_ends: &[LogPosition], position: LogPosition) -> bool {
    term_ends.iter().any(|end| end.term == position.term && end.index >= position.index)
}

/// A durable record.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Record {
    /// A write, at its position in the log.
    #[word("entry" = "log entry", "日志条目", "日志中某个位点上的一条写入记录。")]
    Entry { index: u32, write: Write },
    /// The log is truncated after this position.
    #[word("rewind" = "log truncation", "截断日志", "截断该位点之后的日志。")]
    Rewind { index: u32 },
    /// The latest term known to the node, and that term's primary if one has been chosen.
    #[word("term", "任期", "节点已知的最新任期，以及该任期的主库（如果已经选出）。")]
    Term { term: u32, leader: Option<NodeId> },
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Disk {
    pub log: Log,
    /// The term and its primary. `None` in the first term.
    pub term: Option<(u32, Option<NodeId>)>,
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match *record {
            Record::Entry { write, .. } => self.log.0.push(write),
            Record::Rewind { index } => self.log.0.truncate(index as usize),
            Record::Term { term, leader } => self.term = Some((term, leader)),
        }
    }
}
