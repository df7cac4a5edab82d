//! A database's rows, versions and locks, for a picture.

use crate::database::Session;
use crate::schema::Isolation;
use crate::statement::Mode;
use crate::value::Datum;

#[derive(Default)]
pub struct Overview {
    pub indexes: Vec<IndexOverview>,
    pub transactions: Vec<TransactionOverview>,
    /// The advisory locks with their keys. Their kind is `Record`.
    pub advisory: Vec<(Datum, Lock)>,
}

pub struct TransactionOverview {
    pub session: Session,
    /// `None` once an error has ended it.
    pub isolation: Option<Isolation>,
    pub is_aborted: bool,
    pub waits_for: Vec<Session>,
    /// InnoDB's intention locks, `IS` and `IX`, each with its table.
    pub table_locks: Vec<(usize, Mode)>,
    /// The entry that it is about to insert, while it waits with an insert intention lock.
    pub pending_entry: Option<Vec<Datum>>,
}

/// PostgreSQL locks only rows, so only its primary keys have one.
pub struct IndexOverview {
    pub table: usize,
    pub index: usize,
    pub records: Vec<RecordOverview>,
    /// The locks on the gap after the last record.
    pub end: Vec<Lock>,
}

pub struct RecordOverview {
    /// The values of [`Table::entry_columns`](crate::Table::entry_columns).
    pub entry: Vec<Datum>,
    /// Whether the latest write, committed or not, has deleted it.
    pub is_deleted: bool,
    /// The latest committed row. Only the primary key has versions.
    pub committed: Option<Datum>,
    /// What a plain read by each transaction would return now.
    pub seen: Vec<(Session, Option<Datum>)>,
    pub locks: Vec<Lock>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lock {
    pub session: Session,
    pub mode: Mode,
    pub kind: LockKind,
    pub is_waiting: bool,
    /// InnoDB's lock on a record that a transaction has written. `data_locks` lists it only after a request for the record.
    /// In PostgreSQL it is no row lock: an uncommitted new row, or a uniqueness check's wait for a writer.
    pub is_implicit: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockKind {
    Record,
    /// The gap before a record.
    Gap,
    /// A record and the gap before it.
    NextKey,
    /// What an insert into the gap before a record waits with. Once granted, it stays, but blocks nothing.
    InsertIntention,
}

encode_as_number!(LockKind);
