//! What both engines provide, and the stamps by which they decide who sees a version.

use crate::database::{CommittedChange, IndexEntry, Session};
use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::guess::Guesses;
use crate::innodb::Scan;
use crate::overview::{IndexOverview, TransactionOverview};
use crate::query::{Query, Wait};
use crate::schema::{Isolation, Schema};
use crate::value::Row;
use std::cell::Cell;

/// Why a statement does not go on.
pub(crate) enum Stop {
    Wait,
    /// It could, but other sessions may run first. The engine keeps its cursor, as for a wait.
    Pause,
    Fail(Error),
}

pub(crate) type Progress<T> = Result<T, Stop>;

impl From<Error> for Stop {
    fn from(error: Error) -> Stop {
        Stop::Fail(error)
    }
}

/// One call of [`Storage::run`].
pub(crate) struct Task<'a> {
    pub session: Session,
    pub query: &'a Query,
    /// An insert's rows, with their defaults. They have yet to pass [`Table::check`](crate::Table::check).
    pub rows: &'a [Row],
    /// A typed table's counter, from which the engine generates a row's key when it reaches the row.
    pub next_key: Option<&'a Cell<i64>>,
    /// A row that an earlier query of the statement has read. It takes the place of the search.
    pub found: Option<&'a Row>,
    /// Whether it is the outer loop of an update of joined tables, which InnoDB reads as it does an updated table.
    pub leads_update: bool,
    pub pace: Pace,
    pub guesses: Option<&'a Cell<Guesses>>,
}

impl Task<'_> {
    pub fn matches(&self, schema: &Schema, row: &Row) -> Result<bool, Error> {
        self.query.matches_guessing(schema, row, self.guesses)
    }

    /// Whether `SKIP LOCKED` passes over the next row because a hidden transaction has locked it.
    pub(crate) fn skips_hidden_lock(&self) -> bool {
        self.query.locking().is_some_and(|locking| locking.wait == Wait::SkipLocked) && Guesses::conflict(self.guesses)
    }
}

/// How far a call may take its statement.
#[derive(Clone)]
pub(crate) struct Pace {
    pub is_stepped: bool,
    has_stepped: Cell<bool>,
}

impl Pace {
    pub fn new(is_stepped: bool) -> Pace {
        Pace { is_stepped, has_stepped: Cell::new(false) }
    }

    /// Precedes a snapshot, a new lock or a new index entry. In stepped mode, only the first of a call goes ahead, so a
    /// statement that continues must not ask again for what it has already.
    pub fn step(&self) -> Progress<()> {
        if self.has_stepped.replace(true) && self.is_stepped { Err(Stop::Pause) } else { Ok(()) }
    }
}

/// What a query has found or written, before its offset and its projection.
#[derive(Clone, Default)]
pub(crate) struct Outcome {
    /// A read's rows, in order and up to the plan's limit. For `RETURNING`, the new rows or the deleted ones.
    pub rows: Vec<Row>,
    /// Of a write.
    pub count: usize,
    /// MySQL's `LAST_INSERT_ID()`, or every key in PostgreSQL.
    pub generated: Vec<i64>,
    /// How many rows InnoDB has skipped because the statement would not change them.
    pub unchanged: usize,
}

encode_fields!(Outcome { rows, count, generated, unchanged });

/// Rows, their versions and their locks. A method that takes a session needs it to have a transaction.
pub(crate) trait Storage: Encode + Send + Sync {
    fn begin(&mut self, session: Session, isolation: Isolation, is_autocommit: bool, is_read_only: bool);
    /// Takes the transaction's snapshot, if its level keeps one and it has none yet.
    fn take_snapshot(&mut self, session: Session);
    /// Starts a query, or continues the one that has stopped. A failed query leaves no writes that a commit would keep.
    fn run(&mut self, task: &Task) -> Progress<Outcome>;
    /// Starts a statement of several queries. They share a snapshot, and succeed or fail together.
    fn start_compound(&mut self, session: Session, pace: &Pace) -> Progress<()>;
    /// Ends that statement, or continues to.
    fn finish_compound(&mut self, session: Session, pace: &Pace) -> Progress<()>;
    /// Undoes it after an error. In PostgreSQL, the rollback that follows does that.
    fn undo_compound(&mut self, _session: Session) {}
    /// Goes on with a search until it finds a row. Only InnoDB, which locks as it reads, is asked.
    fn next_row(&mut self, _task: &Task, _scan: &mut Scan) -> Progress<Option<Row>> {
        Ok(None)
    }
    /// Checks the constraints that are deferred until `COMMIT`, or continues to.
    fn check_deferred(&mut self, _session: Session, _pace: &Pace) -> Progress<()> {
        Ok(())
    }
    /// Ends the transaction, whether or not it succeeds.
    fn commit(&mut self, session: Session, changes: &mut Vec<CommittedChange>) -> Result<(), Error>;
    /// Also cancels a query that has stopped.
    fn rollback(&mut self, session: Session);

    fn savepoint(&mut self, session: Session);
    /// Keeps this many savepoints, and the work after them.
    fn release(&mut self, session: Session, kept: usize);
    /// Keeps this many savepoints, and undoes the work after the last.
    fn rollback_to(&mut self, session: Session, kept: usize);

    /// The sessions whose wait has ended, in the order in which they usually go on.
    fn woken(&self) -> Vec<Session>;
    /// Takes a session off that list, just before it runs.
    fn take_woken(&mut self, session: Session);
    /// The sessions that deadlock detection takes this one to wait for.
    fn blockers(&self, session: Session) -> Vec<Session>;
    /// The position in a cycle of the transaction to roll back.
    fn victim(&self, cycle: &[Session]) -> usize;

    /// Changes whenever a statement that goes on gives up a lock or a row that it may have had since an earlier step.
    fn retractions(&self) -> usize;

    /// For each row, the deleted records that InnoDB's purge may remove.
    fn purgeable(&self) -> Vec<Vec<IndexEntry>> {
        Vec::new()
    }
    fn purge(&mut self, _entry: &IndexEntry) {}

    /// Drops the versions that nobody can see, and renumbers the rest, so that equivalent states are equal.
    fn normalize(&mut self);
    /// Every version of every row of a table.
    fn versions(&self, table: usize) -> Vec<Row>;
    fn overview(&self, table: usize) -> Vec<IndexOverview>;
    /// Adds what only this engine has. The session need not have a transaction.
    fn describe(&self, transaction: TransactionOverview) -> TransactionOverview {
        transaction
    }
    fn cloned(&self) -> Box<dyn Storage>;
}

/// The transaction that has written a version or taken a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stamp {
    /// With the number of savepoints that it had.
    Open(Session, usize),
    /// Commits are numbered in order. All those that every snapshot sees have the number 0.
    Committed(u32),
}

impl Stamp {
    pub fn session(self) -> Option<Session> {
        if let Stamp::Open(session, _) = self { Some(session) } else { None }
    }

    pub fn is_of(self, session: Session) -> bool {
        self.session() == Some(session)
    }

    /// A snapshot is the number of the last commit that it sees.
    pub fn is_visible(self, reader: Session, snapshot: u32) -> bool {
        self.is_of(reader) || self.is_committed_by(snapshot)
    }

    pub(crate) fn is_committed_by(self, snapshot: u32) -> bool {
        matches!(self, Stamp::Committed(number) if number <= snapshot)
    }

    /// Numbers the commits from the oldest snapshot on.
    pub(crate) fn rebase(&mut self, horizon: u32) {
        if let Stamp::Committed(number) = self {
            *number = number.saturating_sub(horizon);
        }
    }
}

impl Encode for Stamp {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Stamp::Open(session, savepoints) => out.variant(0, &[session, savepoints]),
            Stamp::Committed(number) => out.variant(1, &[number]),
        }
    }
}

/// A value for each session that has one, in the order of the sessions.
#[derive(Clone)]
pub(crate) struct BySession<T>(Vec<(Session, T)>);

impl<T> BySession<T> {
    pub fn new() -> Self {
        BySession(Vec::new())
    }

    pub fn get(&self, session: Session) -> Option<&T> {
        self.iter().find(|(own, _)| *own == session).map(|(_, value)| value)
    }

    pub fn get_mut(&mut self, session: Session) -> Option<&mut T> {
        self.0.iter_mut().find(|(own, _)| *own == session).map(|(_, value)| value)
    }

    pub fn insert(&mut self, session: Session, value: T) {
        self.remove(session);
        self.0.insert(self.0.partition_point(|(other, _)| *other < session), (session, value));
    }

    pub fn remove(&mut self, session: Session) -> Option<T> {
        let position = self.0.iter().position(|(own, _)| *own == session)?;
        Some(self.0.remove(position).1)
    }

    pub fn iter(&self) -> impl Iterator<Item = (Session, &T)> {
        self.0.iter().map(|(session, value)| (*session, value))
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.0.iter_mut().map(|(_, value)| value)
    }
}

impl<T> std::ops::Index<Session> for BySession<T> {
    type Output = T;

    fn index(&self, session: Session) -> &T {
        self.get(session).expect("the session has begun")
    }
}

impl<T> std::ops::IndexMut<Session> for BySession<T> {
    fn index_mut(&mut self, session: Session) -> &mut T {
        self.get_mut(session).expect("the session has begun")
    }
}

impl<T: Encode> Encode for BySession<T> {
    fn encode(&self, out: &mut Encoding) {
        self.0.encode(out);
    }
}
