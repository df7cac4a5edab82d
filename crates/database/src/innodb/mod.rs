//! InnoDB: versions in the primary key's records, and locks on index records and on the gaps between them.

mod auto_increment;
mod foreign_keys;
mod insert;
mod locking_read;
mod locks;
mod pass;
mod purge;
mod query;
mod records;
mod scan;
mod write;

pub(crate) use scan::Scan;

use crate::database::{CommittedChange, IndexEntry, Session};
use crate::encoding::Rare;
use crate::error::Error;
use crate::overview::{IndexOverview, RecordOverview, TransactionOverview};
use crate::plan::Plan;
use crate::schema::{Entry, Isolation, PRIMARY, Schema};
use crate::storage::{BySession, Outcome, Pace, Progress, Stamp, Stop, Storage, Task};
use crate::value::{Datum, Row};
use locks::Locks;
use query::Cursor;
use records::{Record, Undo};
use std::sync::Arc;

#[derive(Clone)]
pub(crate) struct InnoDb {
    schema: Arc<Schema>,
    /// The records of each index of each table, in order.
    tables: Vec<Vec<Vec<Record>>>,
    transactions: BySession<Transaction>,
    locks: Locks,
    /// The number of the latest commit.
    commits: u32,
    /// See [`Storage::retractions`]. It is no part of the state.
    retractions: usize,
}

#[derive(Clone)]
struct Transaction {
    isolation: Isolation,
    is_autocommit: bool,
    /// The read view, which the first plain read creates. Except at repeatable read, only a compound statement keeps one.
    snapshot: Option<u32>,
    undo: Vec<Undo>,
    /// The length of the undo log at each savepoint. `None` if no query had run by then.
    savepoints: Vec<Option<usize>>,
    has_run: bool,
    /// The query that has stopped.
    cursor: Option<Cursor>,
    /// Whether the current query has locked for a constraint. Then, at any level, a lock on a removed record passes to the gap.
    checks_constraint: bool,
    /// The length of the undo log before the compound statement that is running.
    compound: Rare<usize>,
}

encode_fields!(InnoDb { tables, transactions, locks, commits; schema, retractions });
encode_fields!(Transaction {
    isolation,
    is_autocommit,
    snapshot,
    undo,
    savepoints,
    has_run,
    cursor,
    checks_constraint,
    compound
});

impl InnoDb {
    pub fn new(schema: Arc<Schema>, rows: &[Vec<Row>]) -> InnoDb {
        let mut tables = Vec::new();
        for (table, rows) in schema.tables.iter().zip(rows) {
            let records = |index| {
                let record = |(entry, position): (Entry, usize)| {
                    let version = (index == PRIMARY).then(|| (Stamp::Committed(0), Some(rows[position].value.clone())));
                    Record { entry, is_deleted: false, writer: None, versions: version.into_iter().collect() }
                };
                table.entries(index, rows).into_iter().map(record).collect()
            };
            tables.push((0..table.indexes().len()).map(records).collect());
        }
        InnoDb { schema, tables, transactions: BySession::new(), locks: Locks::default(), commits: 0, retractions: 0 }
    }

    /// What a plain read sees of a record of the primary key.
    fn visible(&self, session: Session, record: &Record) -> Option<Row> {
        let Transaction { isolation, snapshot, .. } = self.transactions[session];
        record.row(|stamp| {
            isolation == Isolation::ReadUncommitted || stamp.is_visible(session, snapshot.unwrap_or(self.commits))
        })
    }

    fn open_view(&mut self, session: Session) {
        self.take_snapshot(session);
        let transaction = &mut self.transactions[session];
        if transaction.compound.0.is_some() && transaction.isolation != Isolation::ReadUncommitted {
            transaction.snapshot.get_or_insert(self.commits);
        }
    }

    /// Returns the length of the undo log before the statement.
    fn end_compound(&mut self, session: Session) -> Option<usize> {
        let transaction = &mut self.transactions[session];
        transaction.snapshot.take_if(|_| transaction.isolation != Isolation::RepeatableRead);
        transaction.compound.0.take()
    }

    fn locks_gaps(&self, session: Session) -> bool {
        self.transactions[session].isolation >= Isolation::RepeatableRead
    }

    /// What rolling a transaction back would cost: its changed rows and its lock structures.
    fn weight(&self, session: Session) -> usize {
        self.transactions[session].undo.iter().filter(|undo| undo.index == PRIMARY).count() + self.locks.count(session)
    }
}

impl Storage for InnoDb {
    fn begin(&mut self, session: Session, isolation: Isolation, is_autocommit: bool, _is_read_only: bool) {
        self.transactions.insert(
            session,
            Transaction {
                isolation,
                is_autocommit,
                snapshot: None,
                undo: Vec::new(),
                savepoints: Vec::new(),
                has_run: false,
                cursor: None,
                checks_constraint: false,
                compound: Rare(None),
            },
        );
    }

    fn take_snapshot(&mut self, session: Session) {
        let transaction = &mut self.transactions[session];
        transaction.has_run = true;
        if transaction.isolation == Isolation::RepeatableRead {
            transaction.snapshot.get_or_insert(self.commits);
        }
    }

    fn run(&mut self, task: &Task) -> Progress<Outcome> {
        let session = task.session;
        let transaction = &mut self.transactions[session];
        transaction.has_run = true;
        let mut cursor = transaction.cursor.take().unwrap_or_else(|| Cursor::new(transaction.undo.len(), task.found));

        let progress = self.advance(task, &mut cursor);
        match progress {
            Err(Stop::Wait | Stop::Pause) => {
                self.transactions[session].cursor = Some(cursor);
                return progress;
            }
            Err(Stop::Fail(_)) => self.undo(session, cursor.undo_start, true),
            Ok(_) => {}
        }
        // Below repeatable read, its locks then no longer pass to gaps.
        if std::mem::take(&mut self.transactions[session].checks_constraint) && !self.locks_gaps(session) {
            self.retractions += 1;
        }
        progress
    }

    fn start_compound(&mut self, session: Session, _pace: &Pace) -> Progress<()> {
        let transaction = &mut self.transactions[session];
        transaction.has_run = true;
        transaction.compound = Rare(Some(transaction.undo.len()));
        Ok(())
    }

    fn finish_compound(&mut self, session: Session, pace: &Pace) -> Progress<()> {
        if self.transactions[session].is_autocommit && self.locks.count(session) > 0 {
            pace.step()?;
        }
        self.end_compound(session);
        Ok(())
    }

    fn undo_compound(&mut self, session: Session) {
        if let Some(length) = self.end_compound(session) {
            self.undo(session, length, true);
        }
    }

    fn next_row(&mut self, task: &Task, scan: &mut Scan) -> Progress<Option<Row>> {
        self.next_match(task, &Plan::of(&self.schema, task.query), scan)
    }

    fn commit(&mut self, session: Session, changes: &mut Vec<CommittedChange>) -> Result<(), Error> {
        self.commits += 1;
        for Undo { table, index, entry, .. } in self.transactions.remove(session).into_iter().flat_map(|it| it.undo) {
            let Ok(offset) = self.find(table, index, &entry) else { continue };
            let record = &mut self.tables[table][index][offset];
            if record.writer.take().is_some() && index == PRIMARY {
                let value = record.newest().map(|row| row.value);
                record.versions.retain(|(stamp, _)| !stamp.is_of(session));
                record.versions.push((Stamp::Committed(self.commits), value.clone()));
                changes.push(CommittedChange { table, key: Datum::key(&record.entry), value });
            }
        }
        self.locks.release_all(session);
        Ok(())
    }

    fn rollback(&mut self, session: Session) {
        self.locks.cancel(session);
        self.undo(session, 0, false);
        self.locks.release_all(session);
        self.transactions.remove(session);
    }

    fn savepoint(&mut self, session: Session) {
        let transaction = &mut self.transactions[session];
        transaction.savepoints.push(transaction.has_run.then_some(transaction.undo.len()));
    }

    fn release(&mut self, session: Session, kept: usize) {
        self.transactions[session].savepoints.truncate(kept);
    }

    /// The locks stay, unless the savepoint precedes the first query: then InnoDB has not heard of it, and starts again.
    fn rollback_to(&mut self, session: Session, kept: usize) {
        self.release(session, kept);
        let Transaction { isolation, savepoints, .. } = &self.transactions[session];
        if let Some(Some(length)) = savepoints.last() {
            return self.undo(session, *length, true);
        }
        let isolation = *isolation;
        let savepoints = savepoints.clone();
        self.rollback(session);
        self.begin(session, isolation, false, false);
        self.transactions[session].savepoints = savepoints;
    }

    fn woken(&self) -> Vec<Session> {
        self.locks.woken().to_vec()
    }

    fn take_woken(&mut self, session: Session) {
        self.locks.take_woken(session);
    }

    /// Detection follows only one blocker of each waiter, so it can be late.
    fn blockers(&self, session: Session) -> Vec<Session> {
        self.locks.blocker(session).into_iter().collect()
    }

    /// The lightest. Of equal ones it is the last, in a walk round the cycle that ends at the latest waiter.
    fn victim(&self, cycle: &[Session]) -> usize {
        let latest = (0..cycle.len()).max_by_key(|at| self.locks.waiting_since(cycle[*at])).unwrap_or(0);
        let backwards = (0..cycle.len()).map(|step| (latest + cycle.len() - step) % cycle.len());
        backwards.min_by_key(|at| self.weight(cycle[*at])).unwrap_or(0)
    }

    fn retractions(&self) -> usize {
        self.retractions
    }

    fn purgeable(&self) -> Vec<Vec<IndexEntry>> {
        self.purgeable_rows()
    }

    fn purge(&mut self, entry: &IndexEntry) {
        self.purge_record(entry);
    }

    fn normalize(&mut self) {
        let horizon = self.transactions.iter().filter_map(|(_, it)| it.snapshot).min().unwrap_or(self.commits);
        for record in self.tables.iter_mut().flat_map(|indexes| &mut indexes[PRIMARY]) {
            let oldest = record.versions.iter().rposition(|(stamp, _)| stamp.is_committed_by(horizon));
            record.versions.drain(..oldest.unwrap_or(0));
            record.versions.iter_mut().for_each(|(stamp, _)| stamp.rebase(horizon));
        }
        self.transactions.values_mut().flat_map(|it| &mut it.snapshot).for_each(|snapshot| *snapshot -= horizon);
        self.commits -= horizon;
    }

    fn versions(&self, table: usize) -> Vec<Row> {
        self.tables[table][PRIMARY].iter().flat_map(Record::rows).collect()
    }

    fn overview(&self, table: usize) -> Vec<IndexOverview> {
        let overview = |(index, records): (usize, &Vec<Record>)| {
            let record = |(offset, record): (usize, &Record)| {
                let locks = self.locks.at(&self.position(table, index, offset), record.implicit_lock());
                let seen = |(session, _)| (session, self.visible(session, record).map(|row| row.value));
                RecordOverview {
                    entry: record.entry.to_vec(),
                    is_deleted: record.is_deleted,
                    committed: record.committed().map(|row| row.value),
                    seen: self.transactions.iter().filter(|_| index == PRIMARY).map(seen).collect(),
                    locks,
                }
            };
            let end = self.locks.at(&self.position(table, index, records.len()), None);
            IndexOverview { table, index, records: records.iter().enumerate().map(record).collect(), end }
        };
        self.tables[table].iter().enumerate().map(overview).collect()
    }

    fn describe(&self, transaction: TransactionOverview) -> TransactionOverview {
        let session = transaction.session;
        let pending_entry =
            self.transactions.get(session).filter(|_| self.locks.waits_to_insert(session)).and_then(|own| {
                let write = own.cursor.as_ref()?.writes.last()?;
                Some(self.schema.tables[write.table].entry(write.index, write.new.as_ref()?).to_vec())
            });
        TransactionOverview { table_locks: self.locks.on_tables(session).collect(), pending_entry, ..transaction }
    }

    fn cloned(&self) -> Box<dyn Storage> {
        Box::new(self.clone())
    }
}
