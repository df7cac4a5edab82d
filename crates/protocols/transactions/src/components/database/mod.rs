//! A participant database: rows, exclusive row locks and an undo/redo log.
//!
//! Locking is strict two-phase: a transaction locks each row that it writes until its decision, and waiters queue in
//! FIFO order. Before it votes yes, it logs each row's before image (undo) and after image (redo) in a `prepared`
//! record. Committed values change only when a `committed` record is durable.
//!
//! [`Database`] is the volatile state: locks, waiters and open transactions. [`Stored`] is the durable state, the
//! result of replaying the log. After a crash, [`Database::recovered`] reacquires the locks of prepared transactions;
//! all others are rolled back.
//!
//! Methods update the state and return the result. Messages and timers, including the lock wait timeout, belong to the
//! protocol.

mod memory;
mod stored;
#[cfg(test)]
mod tests;

pub use memory::{Database, Resumed, TransactionState, Writing};
pub use stored::Stored;

use faultline_protocol::prelude::*;
use std::fmt;

/// A distributed transaction's number, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Transaction(pub u32);

impl Transaction {
    /// The transaction that a message, record or timer belongs to.
    pub fn of(named: &impl Named) -> Transaction {
        Transaction(named.subject().0)
    }
}

impl About for Transaction {
    fn subject(&self) -> Subject {
        Subject(self.0)
    }
}

impl fmt::Display for Transaction {
    /// `t1`; with `{:#}` the number alone, for a sentence that says "order 1".
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let prefix = if formatter.alternate() { "" } else { "t" };
        write!(formatter, "{prefix}{}", self.0)
    }
}

/// A row's number in its database, from 0.
pub type RowNumber = u16;

/// One write of a transaction: add `by` to a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct RowDelta {
    pub row: RowNumber,
    pub by: i64,
}

/// A row's value before (undo) and after (redo) a transaction's write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Image {
    pub row: RowNumber,
    pub before: i64,
    pub after: i64,
}

/// A database's fixed configuration: the initial value and the valid range of its rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schema {
    /// How many rows there are, at least 1.
    pub rows: RowNumber,
    /// The initial value of every row.
    pub initially: i64,
    /// A write that goes below this is rejected: out of stock.
    pub at_least: i64,
    /// A write that goes above this is rejected: the card is over its limit.
    pub at_most: i64,
}

/// A record of the database's log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Named)]
pub enum Record {
    /// Log record with undo and redo. It must be durable before the database votes yes.
    ///
    /// Transactions below `ended_below` have ended at every node, so their outcomes can be forgotten.
    #[word("prepared", "已准备", "日志记录：undo 与 redo。落盘之后才能投赞成票。")]
    Prepared { transaction: Transaction, images: Vec<Image>, ended_below: Transaction },
    /// Log record of a local commit.
    #[commit("committed", "已提交", "日志记录：本库已提交。")]
    Committed { transaction: Transaction },
    /// Log record of a local rollback.
    #[abort("aborted", "已回滚", "日志记录：本库已回滚。")]
    Aborted { transaction: Transaction },
}

impl Record {
    /// The record that makes a decision durable.
    pub fn of(transaction: Transaction, outcome: Outcome) -> Record {
        match outcome {
            Outcome::Commit => Record::Committed { transaction },
            Outcome::Abort => Record::Aborted { transaction },
        }
    }
}
