//! The durable state of the participants and the coordinator.

use super::message::{CoordinatorRecord, ParticipantRecord};
use super::state::LocalState;
use crate::components::business::Order;
use crate::components::database::{Record, Stored, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};

/// A participant's durable state: its database, and the transactions that it has voted yes on.
#[derive(Clone, Debug, Default, Serialize)]
pub struct ParticipantDisk {
    pub stored: Stored,
    /// Voted yes and undecided.
    ready: SortedMap<Transaction, Order>,
    /// The subset of `ready` that is in PREABORT.
    pre_aborted: SortedSet<Transaction>,
}

impl ParticipantDisk {
    /// The participant's durable state in the transaction.
    pub fn state(&self, transaction: Transaction) -> LocalState {
        if let Some(outcome) = self.stored.outcome(transaction) {
            LocalState::Decided(outcome)
        } else if self.pre_aborted.contains(&transaction) {
            LocalState::PreAborted
        } else if self.stored.is_prepared(transaction) {
            LocalState::PreCommitted
        } else if self.ready.contains_key(&transaction) {
            LocalState::Ready
        } else {
            LocalState::Initial
        }
    }

    /// The undecided transactions that it has voted yes on, with their orders.
    pub fn undecided(&self) -> impl Iterator<Item = (Transaction, Order)> + '_ {
        self.ready.iter().map(|(transaction, order)| (*transaction, *order))
    }
}

impl Durable for ParticipantDisk {
    type Record = ParticipantRecord;

    fn apply(&mut self, record: &ParticipantRecord) {
        match record {
            ParticipantRecord::Ready { transaction, order, ended_below } => {
                self.stored.changes.push(transaction.subject());
                self.stored.forget_below(*ended_below);
                if self.stored.outcome(*transaction).is_none() && !self.stored.has_forgotten(*transaction) {
                    self.ready.insert(*transaction, *order);
                }
            }
            ParticipantRecord::Database(record) => {
                self.stored.read(record);
                self.pre_aborted.remove(&Transaction::of(record));
                if !matches!(record, Record::Prepared { .. }) {
                    self.ready.remove(&Transaction::of(record));
                }
            }
            ParticipantRecord::PreAborted { transaction } => {
                self.stored.changes.push(transaction.subject());
                self.pre_aborted.insert(*transaction);
            }
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32]) -> bool {
        self.stored.on_custom_fault(key, arguments)
    }
}

/// The coordinator's log entries for one open transaction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Logged {
    pub pre_committing: bool,
    pub outcome: Option<Outcome>,
}

/// The coordinator's durable state.
#[derive(Clone, Debug, Default, Serialize)]
pub struct CoordinatorDisk {
    pub runs: SortedMap<Transaction, Logged>,
    pub ended: Ended,
}

impl Durable for CoordinatorDisk {
    type Record = CoordinatorRecord;

    fn apply(&mut self, record: &CoordinatorRecord) {
        match *record {
            CoordinatorRecord::Started { transaction, answered_below } => {
                self.ended.answered_below(answered_below);
                self.runs.entry(transaction).or_default();
            }
            CoordinatorRecord::PreCommitting { transaction } => {
                self.runs.entry(transaction).or_default().pre_committing = true;
            }
            CoordinatorRecord::Decided { transaction, outcome } => {
                self.runs.entry(transaction).or_default().outcome = Some(outcome);
            }
            CoordinatorRecord::Ended { transaction } => {
                if let Some(outcome) = self.runs.remove(&transaction).and_then(|run| run.outcome) {
                    self.ended.insert(transaction, outcome);
                }
            }
        }
    }
}

/// The transactions that have ended at every node, stored compactly as a watermark and the exceptions above it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Ended {
    below: Transaction,
    beyond: SortedSet<Transaction>,
    /// The outcomes that the client may not have received.
    outcomes: SortedMap<Transaction, Outcome>,
}

impl Default for Ended {
    fn default() -> Ended {
        Ended { below: Transaction(1), beyond: SortedSet::new(), outcomes: SortedMap::new() }
    }
}

impl Ended {
    pub fn below(&self) -> Transaction {
        self.below
    }

    pub fn contains(&self, transaction: Transaction) -> bool {
        transaction < self.below || self.beyond.contains(&transaction)
    }

    pub fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        self.outcomes.get(&transaction).copied()
    }

    /// Forgets the outcomes below `transaction`, which the client has received.
    pub fn answered_below(&mut self, transaction: Transaction) {
        self.outcomes.retain(|other, _| *other >= transaction);
    }

    pub fn insert(&mut self, transaction: Transaction, outcome: Outcome) {
        self.outcomes.insert(transaction, outcome);
        self.beyond.insert(transaction);
        while self.beyond.remove(&self.below) {
            self.below = Transaction(self.below.0.saturating_add(1));
        }
    }
}
