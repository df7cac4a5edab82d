//! A deadlock as a server has logged it. It holds only what was read: the rest is `None`, or [`Field::Unread`].
//!
//! The answer shows a value that was not read as `?`. InnoDB cuts a value after 30 bytes: it is completed from the
//! waiting statement, or else ends in `…`.

mod answer;
mod cause;
mod likeness;
mod outline;
mod reproduction;
mod words;

pub use likeness::Likeness;
pub(crate) use likeness::Sought;
pub use reproduction::{Logged, Outcome, Reproduction, Sessions};

use crate::answer::Span;
use faultline_database::{Datum, Engine};

/// The comment after a drafted statement that the log does not have.
pub const STAND_IN: &str = "-- stand-in";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Log {
    pub engine: Engine,
    /// As it is printed.
    pub time: Option<String>,
    /// Each waits for the next, and the last for the first.
    pub parties: Vec<Party>,
    pub victim: Option<usize>,
    /// MySQL 5.7 and older MariaDB print two transactions of any cycle, and no held lock of the first.
    pub is_abridged: bool,
    /// How many deadlocks the text has. This is the last that is whole.
    pub count: usize,
    /// The lines within it that were not understood. What it lacks may be in those.
    pub unread_lines: Vec<u32>,
    /// `None` unless a schema shows that a key has a `TIMESTAMP`.
    pub zone: Option<Zone>,
}

/// The time zone of the sessions. InnoDB stores a `TIMESTAMP` in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zone {
    Unknown,
    MinutesEast(i64),
}

/// A transaction of the cycle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Party {
    /// `T1`, or `P` and a process ID.
    pub name: String,
    /// The server's ID of its transaction.
    pub transaction: Option<String>,
    /// The statement that waits.
    pub statement: Option<LoggedStatement>,
    /// InnoDB's count. Each index of an index merge is one more.
    pub tables_in_use: Option<u32>,
    /// Those that block another party, and a request that another queues behind.
    pub holds: Vec<RecordLock>,
    pub request: Request,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedStatement {
    /// The line on which it starts.
    pub line: u32,
    pub sql: String,
    pub damage: Option<Damage>,
}

/// Why a logged statement is not the one that ran.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// It ends in `…`.
    Cut,
    /// It had bytes that are not text.
    Binary,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    Record(RecordLock),
    /// PostgreSQL's wait for the transaction that has locked a row. Only the victim's has a place.
    Row(Option<Place>),
    /// PostgreSQL's wait for a process that is only ahead in the queue for the row with this ctid.
    Queue(String),
    Advisory(String),
    /// A lock on a whole table, in the log's words.
    Table(String),
    /// Any other lock that is not modelled, likewise.
    Other(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// A table, or the unique index that an insert waits in.
    pub relation: String,
    pub tuple: String,
    pub purpose: Purpose,
}

/// What PostgreSQL was doing when it began to wait for a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The statement itself locks or changes the row.
    Statement,
    UniqueKey,
    ExclusionConstraint,
    /// A foreign key's check locks the parent row.
    ParentCheck,
    /// A foreign key's check or cascade locks a child row.
    ChildCheck,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordLock {
    pub database: String,
    pub table: String,
    pub partition: Option<String>,
    pub index: String,
    pub span: Span,
    pub is_exclusive: bool,
    pub is_waiting: bool,
    /// Empty if the log has no dump of them.
    pub records: Vec<LoggedRecord>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LoggedRecord {
    /// Its page and its heap number, which identify it within an index.
    pub address: (Option<u32>, Option<u32>),
    /// Its key as SQL, or `None` for the end of a page.
    pub key: Option<String>,
    /// The fields that identify it in its index. Empty without a schema.
    pub values: Vec<KeyPart>,
    pub is_deleted: bool,
    /// An instant `ALTER TABLE` stores a new column last, wherever the schema has it.
    pub may_be_reordered: bool,
    pub fields: Vec<Field>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum KeyPart {
    Value(Datum),
    /// The start of a text that the log cuts.
    Start(String),
    Unknown,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Field {
    Null,
    Whole(Vec<u8>),
    /// InnoDB prints only the first 30 bytes, and usually the length.
    Cut(Vec<u8>, Option<usize>),
    Unread,
}

impl Log {
    /// The party that this one waits for.
    pub fn blocker(&self, waiter: usize) -> &Party {
        &self.parties[(waiter + 1) % self.parties.len()]
    }

    /// Whether a record that a party waits for was read.
    pub fn has_keys(&self) -> bool {
        self.parties.iter().filter_map(Party::record_request).any(|request| !request.records.is_empty())
    }

    /// Whether the key of a record that a party waits for is known only in part.
    pub fn has_partial_key(&self) -> bool {
        let records = self.parties.iter().filter_map(Party::record_request).flat_map(|request| &request.records);
        records.flat_map(|record| &record.values).any(|part| !matches!(part, KeyPart::Value(_)))
    }

    /// A lock's table, with the database or the partition that distinguishes it from another lock's.
    pub fn table_name(&self, lock: &RecordLock) -> String {
        let namesakes = Vec::from_iter(self.parties.iter().flat_map(Party::locks).filter(|it| it.table == lock.table));
        let mut name = lock.table.clone();
        if namesakes.iter().any(|other| other.database != lock.database) {
            name = format!("{}.{name}", lock.database);
        }
        if let Some(partition) = &lock.partition
            && namesakes.iter().any(|other| other.partition != lock.partition)
        {
            name = format!("{name}#{partition}");
        }
        name
    }

    /// The lock or the request that a party's request conflicts with, if the log shows it.
    pub fn obstacle(&self, waiter: usize) -> Option<&RecordLock> {
        let request = self.parties[waiter].record_request()?;
        let conflicting = self.blocker(waiter).holds.iter().filter(|held| held.blocks(request));
        conflicting.min_by_key(|held| held.is_waiting)
    }
}

impl Party {
    pub fn record_request(&self) -> Option<&RecordLock> {
        if let Request::Record(lock) = &self.request { Some(lock) } else { None }
    }

    /// Its statement, if the log has all of it.
    pub fn whole_sql(&self) -> Option<&str> {
        self.statement.as_ref().filter(|it| it.damage.is_none()).map(|it| &*it.sql)
    }

    /// All its locks on records, held or not.
    pub fn locks(&self) -> impl Iterator<Item = &RecordLock> {
        self.holds.iter().chain(self.record_request())
    }

    pub fn locks_mut(&mut self) -> impl Iterator<Item = &mut RecordLock> {
        let request = if let Request::Record(lock) = &mut self.request { Some(lock) } else { None };
        self.holds.iter_mut().chain(request)
    }
}

impl RecordLock {
    /// Each partition has indexes of its own, and so counts as a table.
    pub(crate) fn is_in_table_of(&self, other: &RecordLock) -> bool {
        (&self.database, &self.table, &self.partition) == (&other.database, &other.table, &other.partition)
    }

    pub fn is_in_index_of(&self, other: &RecordLock) -> bool {
        self.is_in_table_of(other) && self.index == other.index
    }

    /// `None` if either has no dump of its records.
    pub fn shares_record_with(&self, other: &RecordLock) -> Option<bool> {
        if !self.is_in_index_of(other) {
            return Some(false);
        }
        if self.records.is_empty() || other.records.is_empty() {
            return None;
        }
        Some(self.records.iter().any(|own| other.records.iter().any(|record| own.is_same(record))))
    }

    /// Whether a request may have to wait for it.
    pub fn blocks(&self, request: &RecordLock) -> bool {
        let overlaps = match request.span {
            Span::InsertIntention => matches!(self.span, Span::Gap | Span::NextKey),
            _ => matches!(self.span, Span::Record | Span::NextKey),
        };
        overlaps && (self.is_exclusive || request.is_exclusive) && self.shares_record_with(request) != Some(false)
    }
}

impl LoggedRecord {
    pub fn is_same(&self, other: &LoggedRecord) -> bool {
        self.address == other.address && self.fields.first() == other.fields.first()
    }
}
