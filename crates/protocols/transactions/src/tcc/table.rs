//! A branch's database: business data and the fence or barrier table.

use crate::components::database::Transaction;
use crate::components::eventual::barrier::{self, Barrier};
use crate::components::eventual::fence::Status;
use crate::components::eventual::service_rows::{Operation, Posting, ServiceRows};
use faultline_protocol::prelude::*;
use faultline_sim::changes::ChangeLog;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A branch's log record: one local transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Record {
    /// A business update with its guard rows.
    Business { posting: Posting, fence: Option<Status>, barrier: Vec<barrier::Row> },
    /// A fence row committed separately from the business update, which is a mistake.
    Fence { transaction: Transaction, status: Status },
    /// The guard's rows of a transaction are deleted.
    Cleaned { transaction: Transaction },
}

impl Record {
    pub fn transaction(&self) -> Transaction {
        match self {
            Record::Business { posting, .. } => posting.transaction,
            Record::Fence { transaction, .. } | Record::Cleaned { transaction } => *transaction,
        }
    }
}

impl Named for Record {
    fn kind(&self) -> &'static str {
        match self {
            Record::Business { posting: Posting { written: None, .. }, .. } => "empty-rollback",
            Record::Business { posting, .. } => match posting.operation {
                Operation::Confirm => "used",
                Operation::Cancel => "released",
                _ => "reserved",
            },
            Record::Fence { .. } => "fence-row",
            Record::Cleaned { .. } => "cleaned",
        }
    }

    fn subject(&self) -> Subject {
        self.transaction().subject()
    }

    fn tone(&self) -> Tone {
        match self {
            Record::Business { posting, .. } => match posting.operation {
                Operation::Confirm => Tone::Decision(Outcome::Commit),
                Operation::Cancel => Tone::Decision(Outcome::Abort),
                _ => Tone::Reply,
            },
            _ => Tone::Reply,
        }
    }
}

/// A branch's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Table {
    /// The service's rows.
    pub rows: ServiceRows,
    /// Seata's `tcc_fence_log`.
    fence: SortedMap<Transaction, Status>,
    /// dtm's `barrier`.
    pub barrier: Barrier,
    /// Orders with an open reservation: all that the business logic knows without a guard.
    reserved: SortedSet<Transaction>,
    last: Option<Outcome>,
    /// The latest orders whose reservation was made or ended.
    #[serde(skip)]
    pub(super) changes: ChangeLog,
}

impl Table {
    pub fn fence(&self, transaction: Transaction) -> Option<Status> {
        self.fence.get(&transaction).copied()
    }

    /// The rows of the fence, in order.
    pub fn fences(&self) -> impl Iterator<Item = (Transaction, Status)> + '_ {
        self.fence.iter().map(|(transaction, status)| (*transaction, *status))
    }

    pub fn has_reserved(&self, transaction: Transaction) -> bool {
        self.reserved.contains(&transaction)
    }

    /// Orders with an open reservation.
    pub fn reserved(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.reserved.iter().copied()
    }

    /// The outcome of the last second phase here.
    pub fn last_outcome(&self) -> Option<Outcome> {
        self.last
    }
}

impl Durable for Table {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Business { posting, fence, barrier } => {
                self.rows.read(posting);
                if let Some(status) = fence {
                    self.fence.insert(posting.transaction, *status);
                }
                for row in barrier.iter() {
                    self.barrier.read(row);
                }
                self.changes.push(posting.transaction.subject());
                if posting.operation.begins() {
                    self.reserved.insert(posting.transaction);
                } else {
                    self.reserved.remove(&posting.transaction);
                    self.last = Some(if posting.operation.undoes() { Outcome::Abort } else { Outcome::Commit });
                }
            }
            Record::Fence { transaction, status } => {
                self.fence.insert(*transaction, *status);
            }
            Record::Cleaned { transaction } => {
                self.fence.remove(transaction);
                self.barrier.clean(*transaction);
            }
        }
    }
}
