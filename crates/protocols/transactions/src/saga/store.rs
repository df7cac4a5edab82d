//! A service's database: business data, the barrier table, before-images, semantic locks and the outbox.

use crate::components::business::Order;
use crate::components::database::{RowNumber, Transaction};
use crate::components::eventual::barrier::{self, Barrier};
use crate::components::eventual::service_rows::{Levels, Operation, Posting, ServiceRows, Written};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// An event that a service commits together with its step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Event {
    /// The step has committed. Sent to the next service.
    Happened(Order),
    /// The step is rolled back. Sent to the previous service.
    Unwound(Order),
    /// The saga has ended. Sent to the client.
    Over(Outcome),
}

/// A service's log record: one local transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Record {
    /// A step or compensation, with its barrier rows and its event.
    Local {
        transaction: Transaction,
        posting: Option<Posting>,
        barrier: Vec<barrier::Row>,
        event: Option<Event>,
        /// Takes the row's semantic lock until the saga ends.
        flags: Option<RowNumber>,
        /// Keeps the row's before-image for the compensation.
        remembers: bool,
    },
    /// The event is acknowledged and leaves the outbox. Never forced.
    Published { transaction: Transaction },
    /// Releases the saga's semantic lock.
    Unflagged { transaction: Transaction },
    /// An unrelated transaction has spent what orders credited.
    Spent { row: RowNumber, amount: i64 },
}

impl Record {
    /// The order that it is about, if it is about one.
    pub fn transaction(&self) -> Option<Transaction> {
        match self {
            Record::Local { transaction, .. }
            | Record::Published { transaction }
            | Record::Unflagged { transaction } => Some(*transaction),
            Record::Spent { .. } => None,
        }
    }
}

impl Named for Record {
    fn kind(&self) -> &'static str {
        match self {
            Record::Local { posting: Some(Posting { operation, written: Some(_), .. }), .. } => {
                if operation.undoes() {
                    "step-taken-back"
                } else {
                    "step"
                }
            }
            Record::Local { posting: Some(_), .. } => "nothing-to-undo",
            Record::Local { posting: None, .. } => "refusal",
            Record::Published { .. } => "published",
            Record::Unflagged { .. } => "unflagged",
            Record::Spent { .. } => "spent",
        }
    }

    fn subject(&self) -> Subject {
        self.transaction().map_or(Subject::NONE, |transaction| transaction.subject())
    }

    fn tone(&self) -> Tone {
        match self {
            Record::Local { posting: Some(Posting { operation, written: Some(_), .. }), .. } => {
                Tone::Decision(if operation.undoes() { Outcome::Abort } else { Outcome::Commit })
            }
            _ => Tone::Reply,
        }
    }
}

/// A service's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Store {
    /// The service's rows.
    pub rows: ServiceRows,
    pub barrier: Barrier,
    /// The row's value before and after each saga's action.
    found: SortedMap<Transaction, (Levels, Levels)>,
    /// Semantic locks, by row.
    flags: SortedMap<RowNumber, Transaction>,
    outbox: SortedMap<Transaction, Event>,
    last: Option<Outcome>,
    /// The amount spent by other transactions.
    spent: i64,
}

impl Store {
    /// The row's value before and after the saga's action.
    pub fn found(&self, transaction: Transaction) -> Option<(Levels, Levels)> {
        self.found.get(&transaction).copied()
    }

    /// The holder of the row's semantic lock.
    pub fn flag(&self, row: RowNumber) -> Option<Transaction> {
        self.flags.get(&row).copied()
    }

    /// All semantic locks.
    pub fn flags(&self) -> impl Iterator<Item = (RowNumber, Transaction)> + '_ {
        self.flags.iter().map(|(row, transaction)| (*row, *transaction))
    }

    /// A saga's unacknowledged event.
    pub fn unpublished(&self, transaction: Transaction) -> Option<Event> {
        self.outbox.get(&transaction).copied()
    }

    /// All unacknowledged events.
    pub fn outbox(&self) -> impl Iterator<Item = (Transaction, Event)> + '_ {
        self.outbox.iter().map(|(transaction, event)| (*transaction, *event))
    }

    /// The amount spent by other transactions, over all rows.
    pub fn spent(&self) -> i64 {
        self.spent
    }

    /// What the service did last.
    pub fn last(&self) -> Option<Outcome> {
        self.last
    }
}

impl Durable for Store {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Local { transaction, posting, barrier, event, flags, remembers } => {
                if let Some(posting) = posting {
                    self.rows.read(posting);
                    match (posting.operation, posting.written) {
                        (Operation::Action, Some(Written { before, after, .. })) => {
                            if *remembers {
                                self.found.insert(*transaction, (before, after));
                            }
                            self.last = Some(Outcome::Commit);
                        }
                        (Operation::Compensate, _) => {
                            self.found.remove(transaction);
                            self.flags.retain(|_, by| by != transaction);
                            self.last = Some(Outcome::Abort);
                        }
                        _ => {}
                    }
                }
                for row in barrier.iter() {
                    self.barrier.read(row);
                }
                if let Some(event) = event {
                    self.outbox.insert(*transaction, *event);
                }
                if let Some(row) = flags {
                    self.flags.insert(*row, *transaction);
                }
            }
            Record::Published { transaction } => {
                self.outbox.remove(transaction);
            }
            Record::Unflagged { transaction } => {
                self.flags.retain(|_, by| by != transaction);
                self.found.remove(transaction);
            }
            Record::Spent { row, amount } => {
                self.rows.spend(*row, *amount);
                self.spent += amount;
            }
        }
    }
}
