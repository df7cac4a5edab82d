//! A transactional store with unique keys, conditional writes and a commit log that clients can subscribe to.
//!
//! A local transaction is a list of [`Write`]s, and costs one log record and one fsync. If any write affects no row,
//! the transaction rolls back and returns the conflicting row. Transactions run serially, and no response reveals a row
//! before it is durable: of two inserts with the same key, the second waits for the first and then fails. A
//! [subscriber](Message::Follow) receives each transaction once it is durable, in commit order.
//!
//! [`Tables`] executes transactions. [`Server`] is the role, for any protocol whose messages carry [`Message`]. For a
//! participant in distributed transactions, which holds locks across messages, see the `database` of the transaction protocols.

mod server;
#[cfg(test)]
mod tests;

pub use server::{Commit, Log, Message, PRUNE, Query, Response, Server, unread};

use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, map_of};
use std::fmt::Debug;

/// A row of any of an application's tables.
pub trait Row: Clone + Debug + Serialize + Send + Sync + 'static {
    /// A table, and a unique key in it.
    type Key: Clone + Debug + Ord + Serialize + Send + Sync;
    /// The application's name for a statement. It labels the request and is echoed in the response.
    type Call: Named + About;

    /// `None` in an append-only table, whose rows are read from the log.
    fn key(&self) -> Option<Self::Key>;
    /// The version column, starting at 1.
    fn version(&self) -> u32;
    /// The status of a database with this log.
    fn status(log: &Log<Self>) -> NodeStatus;
    /// Whether the cleanup job deletes this row.
    fn expires(&self) -> bool {
        false
    }
}

/// A statement that affects at most one row.
#[derive(Clone, Debug, Serialize)]
pub enum Write<R: Row> {
    /// `INSERT`. Affects no row if the key exists.
    Insert(R),
    /// An upsert.
    Put(R),
    /// `UPDATE … WHERE version = ?`
    Update(R, u32),
    /// An upsert that overwrites only `WHERE version < ?`.
    PutIfBelow(R, u32),
    /// `DELETE`. Affects no row if the key does not exist.
    Delete(R::Key),
}

impl<R: Row> Write<R> {
    /// The row that the statement writes.
    pub fn row(&self) -> Option<&R> {
        match self {
            Write::Insert(row) | Write::Put(row) | Write::Update(row, _) | Write::PutIfBelow(row, _) => Some(row),
            Write::Delete(_) => None,
        }
    }

    fn key(&self) -> Option<R::Key> {
        match self {
            Write::Delete(key) => Some(key.clone()),
            _ => self.row()?.key(),
        }
    }

    fn affects(&self, found: Option<&R>) -> bool {
        match self {
            Write::Insert(_) => found.is_none(),
            Write::Put(_) => true,
            Write::Update(_, version) => found.is_some_and(|row| row.version() == *version),
            Write::PutIfBelow(_, version) => found.is_none_or(|row| row.version() < *version),
            Write::Delete(_) => found.is_some(),
        }
    }
}

/// All rows that have a key.
#[derive(Clone, Serialize)]
pub struct Tables<R: Row>(SortedMap<R::Key, R>);

impl<R: Row> Tables<R> {
    /// Replays the log over the initial rows.
    pub fn recovered(initial: &[R], log: &Log<R>) -> Tables<R> {
        let mut tables = Tables(map_of(initial.iter().filter_map(|row| Some((row.key()?, row.clone())))));
        log.0.iter().flat_map(|commit| &commit.writes).for_each(|write| tables.apply(write));
        tables
    }

    pub fn get(&self, key: &R::Key) -> Option<&R> {
        self.0.get(key)
    }

    pub fn rows(&self) -> impl Iterator<Item = &R> {
        self.0.values()
    }

    /// Applies the writes atomically. If one affects no row, the error is the row found under its key, if any.
    pub fn transact(&mut self, writes: &[Write<R>]) -> Result<(), Option<R>> {
        let mut changed = self.clone();
        for write in writes {
            let found = write.key().and_then(|key| changed.get(&key));
            if !write.affects(found) {
                return Err(found.cloned());
            }
            changed.apply(write);
        }
        *self = changed;
        Ok(())
    }

    fn apply(&mut self, write: &Write<R>) {
        let Some(key) = write.key() else { return };
        match write.row() {
            Some(row) => self.0.insert(key, row.clone()),
            None => self.0.remove(&key),
        };
    }
}
