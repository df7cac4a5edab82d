//! The replicated log, and a server's persistent state.

use faultline_components::consensus::{Counter, Members, Request};
use faultline_protocol::prelude::*;
use std::sync::Arc;

/// An entry's term and index. Two logs that contain the same ID are identical up to it (Log Matching). The ordering is
/// the up-to-date rule of elections: the higher term wins, then the longer log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct EntryId {
    pub term: u32,
    /// Starts at 1; 0 is the position before the first entry.
    pub index: u32,
}

/// A state machine command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// A no-op. A new leader appends one to commit the entries of earlier terms.
    Nothing,
    Add(Request),
    /// A read that is ordered through the log.
    Read(Request),
    /// A configuration entry. It takes effect when it is appended, not when it is committed.
    Members(Members),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Entry {
    pub term: u32,
    pub command: Command,
}

/// The state machine after applying all entries up to `last` (lastIncludedIndex and lastIncludedTerm).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Snapshot {
    pub last: EntryId,
    pub counter: Counter,
    /// The latest configuration, or `None` for the initial one.
    pub members: Option<Members>,
}

/// A snapshot, initially empty, and the entries that follow it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Log {
    pub snapshot: Snapshot,
    /// Shared, because searches copy a server at every step, and few steps append.
    entries: Arc<Vec<Entry>>,
}

impl Log {
    pub fn last(&self) -> EntryId {
        let index = self.snapshot.last.index + self.entries.len() as u32;
        self.entries.last().map_or(self.snapshot.last, |entry| EntryId { term: entry.term, index })
    }

    /// `None` if the entry doesn't exist or has been compacted.
    pub fn get(&self, index: u32) -> Option<&Entry> {
        let offset = index.checked_sub(self.snapshot.last.index + 1)?;
        self.entries.get(offset as usize)
    }

    /// The ID of the entry at `index`. Of the compacted entries, only the last is known.
    pub fn id_at(&self, index: u32) -> Option<EntryId> {
        if index == self.snapshot.last.index {
            return Some(self.snapshot.last);
        }
        self.get(index).map(|entry| EntryId { term: entry.term, index })
    }

    /// The AppendEntries consistency check. Compacted entries are committed, so they always match.
    pub fn has(&self, id: EntryId) -> bool {
        id.index <= self.snapshot.last.index || self.id_at(id.index) == Some(id)
    }

    /// Up to `limit` entries, starting at `index`.
    pub fn from(&self, index: u32, limit: u32) -> Vec<Entry> {
        let skipped = index.saturating_sub(self.snapshot.last.index + 1);
        self.entries.iter().skip(skipped as usize).take(limit as usize).copied().collect()
    }

    /// How many of `entries`, which follow index `previous`, the log already has. The rest conflict or are new.
    pub fn known(&self, previous: u32, entries: &[Entry]) -> usize {
        let has = |(index, entry): &(u32, &Entry)| self.has(EntryId { term: entry.term, index: *index });
        (previous + 1..).zip(entries).take_while(has).count()
    }

    /// The fast backtracking hint: the last entry whose index and term are at most those of `rejected`. The entries in
    /// between cannot match, because their terms are only in one of the two logs.
    pub fn nearest(&self, rejected: EntryId) -> EntryId {
        let from = self.snapshot.last.index;
        let up_to = rejected.index.min(self.last().index).max(from);
        let may_match = |id: &EntryId| id.term <= rejected.term;
        (from..=up_to).rev().filter_map(|index| self.id_at(index)).find(may_match).unwrap_or(self.snapshot.last)
    }

    /// The last index up to which the two logs are identical.
    pub fn agrees_up_to(&self, other: &Log) -> u32 {
        let shared = self.last().index.min(other.last().index);
        let covered = self.snapshot.last.index.max(other.snapshot.last.index);
        (covered..=shared).rev().find(|index| self.id_at(*index) == other.id_at(*index)).unwrap_or(covered.min(shared))
    }

    /// Truncates the log at `first` and appends `entries`.
    pub fn replace(&mut self, first: u32, entries: &[Entry]) {
        let own = Arc::make_mut(&mut self.entries);
        own.truncate(first.saturating_sub(self.snapshot.last.index + 1) as usize);
        own.extend(entries);
    }

    /// Installs a snapshot. Later entries are retained only if the log contains the snapshot's last entry.
    pub fn begin_with(&mut self, snapshot: &Snapshot) {
        let last = snapshot.last;
        self.entries = Arc::new(if self.has(last) { self.from(last.index + 1, u32::MAX) } else { Vec::new() });
        self.snapshot = snapshot.clone();
    }

    /// The latest configuration, with the index of its entry.
    pub fn members(&self) -> Option<(u32, Members)> {
        let change = |(id, entry): (EntryId, &Entry)| match entry.command {
            Command::Members(members) => Some((id.index, members)),
            _ => None,
        };
        let newest = self.entries().rev().find_map(change);
        newest.or(self.snapshot.members.map(|members| (self.snapshot.last.index, members)))
    }

    /// The entries after the snapshot, with their IDs.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = (EntryId, &Entry)> {
        let first = self.snapshot.last.index + 1;
        let entries = self.entries.iter().enumerate();
        entries.map(move |(offset, entry)| (EntryId { term: entry.term, index: first + offset as u32 }, entry))
    }
}

/// The persistent state of Figure 2: `currentTerm`, `votedFor` and `log[]`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Disk {
    pub term: u32,
    pub vote: Option<NodeId>,
    pub log: Log,
}

/// An update to the persistent state.
#[derive(Clone, Debug, Serialize, Named)]
pub enum Record {
    /// An update to currentTerm and votedFor.
    #[word("term", "任期（term）", "持久化 currentTerm 和 votedFor。")]
    Term { term: u32, vote: Option<NodeId> },
    /// New log entries. They overwrite the existing log from the index of the first new entry.
    #[word("entries", "日志条目", "从指定位置起写入日志，覆盖原有条目。")]
    Entries { first: u32, entries: Vec<Entry> },
    /// A snapshot of the state machine. The entries that it covers are discarded.
    #[word("state" = "snapshot", "快照（snapshot）", "状态机快照，已包含在快照中的日志会被删除。")]
    #[about]
    State(Snapshot),
}

impl Durable for Disk {
    type Record = Record;

    /// `forget` drops the last entry.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32]) -> bool {
        let last = self.log.last().index;
        let applies = key == "forget" && last > self.log.snapshot.last.index;
        if applies {
            self.log.replace(last, &[]);
        }
        applies
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Term { term, vote } => {
                self.term = *term;
                self.vote = *vote;
            }
            Record::Entries { first, entries } => self.log.replace(*first, entries),
            Record::State(snapshot) => self.log.begin_with(snapshot),
        }
    }
}
