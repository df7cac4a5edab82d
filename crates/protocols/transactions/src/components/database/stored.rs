//! A database's durable state, built by replaying its log.

use super::{Image, Record, RowDelta, RowNumber, Schema, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::changes::ChangeLog;
use faultline_sim::sorted::SortedMap;

/// The durable state: committed rows, prepared transactions and outcomes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Stored {
    /// The rows that have been written. All others have their initial value.
    rows: SortedMap<RowNumber, i64>,
    /// The sum of all committed changes, cached so that the conserved sum needs no scan.
    net_change: i64,
    pub(super) prepared: SortedMap<Transaction, Vec<Image>>,
    /// Outcomes that may still be queried or resent.
    pub(super) decided: SortedMap<Transaction, Outcome>,
    /// Every transaction below this one has ended at every node, and is forgotten here.
    ended_below: Transaction,
    /// The transactions of the latest records.
    #[serde(skip)]
    pub(crate) changes: ChangeLog,
}

impl Default for Stored {
    fn default() -> Stored {
        Stored {
            rows: SortedMap::new(),
            net_change: 0,
            prepared: SortedMap::new(),
            decided: SortedMap::new(),
            ended_below: Transaction(1),
            changes: ChangeLog::default(),
        }
    }
}

impl Stored {
    /// A row's committed value.
    pub fn committed(&self, schema: &Schema, row: RowNumber) -> i64 {
        self.rows.get(&row).copied().unwrap_or(schema.initially)
    }

    /// The sum of all committed changes to all rows.
    pub fn net_change(&self) -> i64 {
        self.net_change
    }

    /// Whether a `prepared` record without a decision is on the disk.
    pub fn is_prepared(&self, transaction: Transaction) -> bool {
        self.prepared.contains_key(&transaction)
    }

    /// The transactions with a `prepared` record and no decision.
    pub fn prepared(&self) -> impl Iterator<Item = Transaction> + '_ {
        self.prepared.keys().copied()
    }

    /// The durable local outcome, unless it is forgotten.
    pub fn outcome(&self, transaction: Transaction) -> Option<Outcome> {
        self.decided.get(&transaction).copied()
    }

    /// The durable outcomes that are not forgotten, oldest first.
    pub fn outcomes(&self) -> impl DoubleEndedIterator<Item = (Transaction, Outcome)> + '_ {
        self.decided.iter().map(|(transaction, outcome)| (*transaction, *outcome))
    }

    /// Whether the transaction has ended at every node and its outcome is forgotten.
    pub fn has_forgotten(&self, transaction: Transaction) -> bool {
        transaction < self.ended_below
    }

    /// Applies one log record.
    pub fn read(&mut self, record: &Record) {
        self.changes.push(Transaction::of(record).subject());
        match record {
            Record::Prepared { transaction, images, ended_below } => {
                self.prepared.insert(*transaction, images.clone());
                self.forget_below(*ended_below);
            }
            Record::Committed { transaction } => {
                for image in self.prepared.remove(transaction).unwrap_or_default() {
                    let before = self.rows.insert(image.row, image.after).unwrap_or(image.before);
                    self.net_change += image.after - before;
                }
                self.remember(*transaction, Outcome::Commit);
            }
            Record::Aborted { transaction } => {
                self.prepared.remove(transaction);
                self.remember(*transaction, Outcome::Abort);
            }
        }
    }

    /// Forgets the outcomes below `ended_below`. Those transactions have ended at every node.
    pub fn forget_below(&mut self, ended_below: Transaction) {
        if ended_below > self.ended_below {
            self.ended_below = ended_below;
            self.decided.retain(|transaction, _| *transaction >= ended_below);
        }
    }

    /// Whether the changes are valid against the committed values. It takes no locks, so the answer can go stale.
    pub fn allows(&self, schema: &Schema, changes: &[RowDelta]) -> bool {
        let mut after: SortedMap<RowNumber, i64> = SortedMap::new();
        changes.iter().all(|change| {
            let value = after.entry(change.row).or_insert_with(|| self.committed(schema, change.row));
            *value = value.saturating_add(change.by);
            (schema.at_least..=schema.at_most).contains(value)
        })
    }

    fn remember(&mut self, transaction: Transaction, outcome: Outcome) {
        if !self.has_forgotten(transaction) {
            self.decided.insert(transaction, outcome);
        }
    }

    /// A disk fault: drops the transaction's `prepared` record, and returns whether there was one.
    pub fn lose_prepared(&mut self, transaction: Transaction) -> bool {
        self.changes.push(transaction.subject());
        self.prepared.remove(&transaction).is_some()
    }
}

impl Durable for Stored {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        self.read(record);
    }

    /// `lose` takes a transaction's number and drops its `prepared` record.
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32]) -> bool {
        match (key, arguments) {
            ("lose", [transaction]) => self.lose_prepared(Transaction(*transaction)),
            _ => false,
        }
    }
}
