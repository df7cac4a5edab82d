//! A database's volatile state: locks, waiters and open transactions.

use super::{Image, Record, RowDelta, RowNumber, Schema, Stored, Transaction};
use faultline_protocol::prelude::*;
use faultline_sim::bookkeeping;
use faultline_sim::changes::ChangeLog;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::collections::VecDeque;

/// The state of an open transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum TransactionState {
    /// Queued for the row's lock.
    Waiting(RowNumber),
    /// Has written all its rows and holds their locks, but is not prepared.
    Working,
    /// Its `prepared` record is written. [`Stored`] knows whether it is durable.
    Prepared,
    /// Its decision is logged but not yet durable.
    Deciding(Outcome),
}

/// A transaction that is not decided here.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Open {
    state: TransactionState,
    /// The remaining writes, in order.
    to_write: VecDeque<RowDelta>,
    /// The before and after images of its writes.
    images: Vec<Image>,
}

/// A locked row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Lock {
    holder: Transaction,
    waiters: VecDeque<Transaction>,
}

/// The result of a transaction's writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Writing {
    /// It has written everything and holds every lock.
    Granted,
    /// It is queued for the row, which `holder` has locked.
    Waits { row: RowNumber, holder: Transaction },
    /// The write violates the row's range. The transaction keeps its locks until the caller aborts it.
    Refused { row: RowNumber },
}

/// A waiter that was granted a released lock, and the result of its remaining writes.
pub type Resumed = (Transaction, Writing);

/// The volatile state: locks, waiters and open transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Database {
    open: SortedMap<Transaction, Open>,
    locks: SortedMap<RowNumber, Lock>,
    /// Aborted transactions whose records are not known to be durable.
    aborted: SortedSet<Transaction>,
    /// The transactions that changed last, so that monitors need not scan all of them.
    #[serde(serialize_with = "bookkeeping::value")]
    touched: ChangeLog,
}

impl Database {
    /// The number of changes to transactions since the node started.
    pub fn touches(&self) -> u32 {
        self.touched.count()
    }

    pub(crate) fn changes(&self) -> &ChangeLog {
        &self.touched
    }

    /// The transactions changed since [`touches`](Database::touches) was `seen`. `None` if the buffer no longer has
    /// them all.
    pub fn touched_since(&self, seen: u32) -> Option<impl Iterator<Item = Transaction> + Clone + '_> {
        Some(self.touched.since(seen)?.map(|subject| Transaction(subject.0)))
    }

    /// The state after recovery: only prepared transactions remain, and they hold their locks again.
    pub fn recovered(stored: &Stored) -> Database {
        let mut database = Database::default();
        for (transaction, images) in &stored.prepared {
            for image in images {
                let lock = Lock { holder: *transaction, waiters: VecDeque::new() };
                database.locks.entry(image.row).or_insert(lock);
            }
            let open = Open { state: TransactionState::Prepared, to_write: VecDeque::new(), images: images.clone() };
            database.open.insert(*transaction, open);
        }
        database
    }

    /// The transaction's state, if it is open here.
    pub fn state_of(&self, transaction: Transaction) -> Option<TransactionState> {
        self.open.get(&transaction).map(|open| open.state)
    }

    /// Every open transaction, with its state.
    pub fn open(&self) -> impl Iterator<Item = (Transaction, TransactionState)> + '_ {
        self.open.iter().map(|(transaction, open)| (*transaction, open.state))
    }

    /// The local outcome, durable or not, unless it is forgotten.
    pub fn outcome(&self, stored: &Stored, transaction: Transaction) -> Option<Outcome> {
        let aborted = || self.aborted.contains(&transaction).then_some(Outcome::Abort);
        stored.outcome(transaction).or_else(aborted)
    }

    /// The highest-numbered transaction that is decided here and not forgotten.
    pub fn last_decided(&self, stored: &Stored) -> Option<(Transaction, Outcome)> {
        let aborted = self.aborted.last().map(|transaction| (*transaction, Outcome::Abort));
        aborted.max(stored.outcomes().next_back())
    }

    /// The transaction that changed last, if it is decided; otherwise the highest-numbered one that is. For display.
    pub fn latest_decided(&self, stored: &Stored) -> Option<(Transaction, Outcome)> {
        let touched = self.touched_since(self.touches().saturating_sub(1)).and_then(|mut touched| touched.next());
        let latest = touched.and_then(|touched| Some((touched, self.outcome(stored, touched)?)));
        latest.or_else(|| self.last_decided(stored))
    }

    /// Whether the transaction is durably prepared and undecided.
    pub fn in_doubt(&self, stored: &Stored, transaction: Transaction) -> bool {
        self.state_of(transaction) == Some(TransactionState::Prepared) && stored.is_prepared(transaction)
    }

    /// The lowest-numbered transaction that is in doubt.
    pub(crate) fn first_in_doubt(&self, stored: &Stored) -> Option<Transaction> {
        // Few are prepared at once, because each holds a row's lock, while any number can be open and wait.
        stored.prepared().find(|transaction| self.in_doubt(stored, *transaction))
    }

    /// Whether the transaction holds the lock of a row.
    pub fn holds(&self, transaction: Transaction) -> bool {
        self.open
            .get(&transaction)
            .is_some_and(|open| open.images.iter().any(|image| self.holder(image.row) == Some(transaction)))
    }

    /// Adds whether the transaction holds a lock, and whether it waits for one.
    pub(crate) fn add_conditions(&self, transaction: Transaction, conditions: &mut Vec<Condition>) {
        let subject = transaction.subject();
        if self.holds(transaction) {
            conditions.push(Condition { kind: ConditionKind::Holds, subject });
        }
        if let Some(TransactionState::Waiting(_)) = self.state_of(transaction) {
            conditions.push(Condition { kind: ConditionKind::WaitsForLock, subject });
        }
    }

    /// Whether the transaction holds the lock of every row that it has written.
    pub fn holds_all_it_wrote(&self, transaction: Transaction) -> bool {
        self.open
            .get(&transaction)
            .is_some_and(|open| open.images.iter().all(|image| self.holder(image.row) == Some(transaction)))
    }

    /// A row that is still locked by a closed transaction, which would be a bug.
    pub fn stray_lock(&self, transaction: Transaction) -> Option<RowNumber> {
        if self.open.contains_key(&transaction) {
            return None;
        }
        self.locks.iter().find(|(_, lock)| lock.holder == transaction).map(|(row, _)| *row)
    }

    /// Opens a transaction and applies its writes, until one blocks or is rejected.
    pub fn write(
        &mut self,
        stored: &Stored,
        schema: &Schema,
        transaction: Transaction,
        changes: &[RowDelta],
    ) -> Writing {
        let open = Open {
            state: TransactionState::Working,
            to_write: changes.iter().copied().collect(),
            images: Vec::with_capacity(changes.len()),
        };
        self.open.insert(transaction, open);
        self.touched.push(transaction.subject());
        self.apply_writes(stored, schema, transaction)
    }

    /// Applies the remaining writes, until one blocks or is rejected.
    fn apply_writes(&mut self, stored: &Stored, schema: &Schema, transaction: Transaction) -> Writing {
        let Some(open) = self.open.get_mut(&transaction) else { return Writing::Granted };
        while let Some(change) = open.to_write.front().copied() {
            let fresh = || Lock { holder: transaction, waiters: VecDeque::new() };
            let lock = self.locks.entry(change.row).or_insert_with(fresh);
            if lock.holder != transaction {
                if !lock.waiters.contains(&transaction) {
                    lock.waiters.push_back(transaction);
                }
                open.state = TransactionState::Waiting(change.row);
                return Writing::Waits { row: change.row, holder: lock.holder };
            }
            open.state = TransactionState::Working;
            open.to_write.pop_front();
            let written = open.images.iter().rposition(|image| image.row == change.row);
            let before = written.map_or_else(|| stored.committed(schema, change.row), |at| open.images[at].after);
            let after = before.saturating_add(change.by);
            match written {
                Some(at) => open.images[at].after = after,
                None => open.images.push(Image { row: change.row, before, after }),
            }
            if after < schema.at_least || after > schema.at_most {
                return Writing::Refused { row: change.row };
            }
        }
        Writing::Granted
    }

    /// Returns the `prepared` record of an open transaction. It must be durable before the database votes yes.
    pub fn prepare(&mut self, transaction: Transaction, ended_below: Transaction) -> Option<Record> {
        let open = self.open.get_mut(&transaction)?;
        open.state = TransactionState::Prepared;
        self.touched.push(transaction.subject());
        Some(Record::Prepared { transaction, images: open.images.clone(), ended_below })
    }

    /// A deliberate mistake: releases the locks of a transaction that stays open. Returns the resumed waiters.
    pub fn unlock_early(&mut self, stored: &Stored, schema: &Schema, transaction: Transaction) -> Vec<Resumed> {
        let Some(open) = self.open.get(&transaction) else { return Vec::new() };
        let rows: Vec<RowNumber> = open.images.iter().map(|image| image.row).collect();
        self.release_locks(stored, schema, transaction, &rows)
    }

    /// Returns the decision's record. Locks are held until [`settle`](Database::settle) finds it durable.
    pub fn decide(&mut self, transaction: Transaction, outcome: Outcome) -> Record {
        self.leave_queue(transaction);
        self.touched.push(transaction.subject());
        if let Some(open) = self.open.get_mut(&transaction) {
            open.state = TransactionState::Deciding(outcome);
        } else if outcome == Outcome::Abort {
            self.aborted.insert(transaction);
        }
        Record::of(transaction, outcome)
    }

    /// Rolls back and releases the locks immediately. The returned record need not be durable.
    pub fn abort_at_once(
        &mut self,
        stored: &Stored,
        schema: &Schema,
        transaction: Transaction,
    ) -> (Record, Vec<Resumed>) {
        let resumed = self.close(stored, schema, transaction);
        self.aborted.insert(transaction);
        (Record::Aborted { transaction }, resumed)
    }

    /// Undoes a transaction's writes and releases its locks, without deciding it.
    pub fn withdraw(&mut self, stored: &Stored, schema: &Schema, transaction: Transaction) -> Vec<Resumed> {
        self.close(stored, schema, transaction)
    }

    /// Closes every transaction whose decision is now durable, and returns the resumed waiters. Call it after an fsync.
    pub fn settle(&mut self, stored: &Stored, schema: &Schema) -> Vec<Resumed> {
        self.aborted
            .retain(|transaction| stored.outcome(*transaction).is_none() && !stored.has_forgotten(*transaction));
        let durable: Vec<Transaction> = self
            .open
            .iter()
            .filter(|(transaction, open)| match open.state {
                TransactionState::Deciding(outcome) => {
                    stored.outcome(**transaction) == Some(outcome) || stored.has_forgotten(**transaction)
                }
                _ => false,
            })
            .map(|(transaction, _)| *transaction)
            .collect();
        durable.into_iter().flat_map(|transaction| self.close(stored, schema, transaction)).collect()
    }

    /// Closes a transaction and releases its locks.
    fn close(&mut self, stored: &Stored, schema: &Schema, transaction: Transaction) -> Vec<Resumed> {
        self.leave_queue(transaction);
        let images = self.open.remove(&transaction).map(|open| open.images).unwrap_or_default();
        let rows: Vec<RowNumber> = images.iter().map(|image| image.row).collect();
        self.release_locks(stored, schema, transaction, &rows)
    }

    fn leave_queue(&mut self, transaction: Transaction) {
        if let Some(TransactionState::Waiting(row)) = self.state_of(transaction)
            && let Some(lock) = self.locks.get_mut(&row)
        {
            lock.waiters.retain(|waiter| *waiter != transaction);
        }
    }

    /// Passes each of these locks to the head of its queue, and resumes that transaction.
    fn release_locks(
        &mut self,
        stored: &Stored,
        schema: &Schema,
        transaction: Transaction,
        rows: &[RowNumber],
    ) -> Vec<Resumed> {
        let mut next = Vec::new();
        for row in rows {
            let Some(lock) = self.locks.get_mut(row) else { continue };
            if lock.holder != transaction {
                continue;
            }
            match lock.waiters.pop_front() {
                Some(waiter) => {
                    lock.holder = waiter;
                    next.push(waiter);
                    self.touched.push(waiter.subject());
                }
                None => {
                    self.locks.remove(row);
                }
            }
        }

        // After the waiters, because `latest_decided` shows the last change.
        self.touched.push(transaction.subject());
        next.into_iter().map(|waiter| (waiter, self.apply_writes(stored, schema, waiter))).collect()
    }

    /// The holder of the row's lock.
    pub fn holder(&self, row: RowNumber) -> Option<Transaction> {
        self.locks.get(&row).map(|lock| lock.holder)
    }

    /// The row's waiters, in FIFO order.
    pub fn waiters(&self, row: RowNumber) -> impl Iterator<Item = Transaction> + '_ {
        self.locks.get(&row).into_iter().flat_map(|lock| lock.waiters.iter().copied())
    }

    /// The uncommitted value that the lock's holder has written to the row.
    pub fn uncommitted(&self, row: RowNumber) -> Option<i64> {
        let holder = self.open.get(&self.holder(row)?)?;
        holder.images.iter().find(|image| image.row == row).map(|image| image.after)
    }
}
