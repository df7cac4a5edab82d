//! InnoDB: versions in the primary key's records, and locks on index records and on the gaps between them.

mod locks;
mod query;
mod scan;
mod write;

use crate::database::{Change, Session};
use crate::error::Error;
use crate::overview::{IndexOverview, Lock, LockKind, RecordOverview};
use crate::schema::{Entry, Isolation, PRIMARY, Schema};
use crate::statement::Mode;
use crate::storage::{BySession, Outcome, Progress, Stamp, Stop, Storage};
use crate::value::{Datum, Row};
use locks::{Locks, Position};
use query::Cursor;
use std::sync::Arc;
use write::Undo;

#[derive(Clone)]
pub(crate) struct InnoDb {
    schema: Arc<Schema>,
    /// The records of each index of each table, in order.
    tables: Vec<Vec<Vec<Record>>>,
    transactions: BySession<Transaction>,
    locks: Locks,
    /// The number of the latest commit.
    commits: u32,
}

#[derive(Clone)]
struct Record {
    entry: Entry,
    /// The delete mark. Purge is not modelled, so the record stays, and still bounds its gaps.
    is_deleted: bool,
    /// The open transaction that has changed it, and so holds an implicit lock on it.
    writer: Option<Session>,
    /// In the primary key: the row's versions, the newest last. A delete writes one without a value.
    versions: Vec<(Stamp, Option<Datum>)>,
}

#[derive(Clone)]
struct Transaction {
    isolation: Isolation,
    is_autocommit: bool,
    /// The read view of repeatable read, which the first plain read creates.
    snapshot: Option<u32>,
    undo: Vec<Undo>,
    /// The length of the undo log at each savepoint. `None` if no query had run by then.
    savepoints: Vec<Option<usize>>,
    has_run: bool,
    /// The query that waits.
    cursor: Option<Cursor>,
}

encode_fields!(InnoDb { tables, transactions, locks, commits; schema });
encode_fields!(Record { entry, is_deleted, writer, versions });
encode_fields!(Transaction { isolation, is_autocommit, snapshot, undo, savepoints, has_run, cursor });

impl Record {
    fn key(&self) -> &Datum {
        &self.entry[self.entry.len() - 1]
    }

    /// The row in the newest version whose writer is wanted.
    fn row(&self, is_wanted: impl Fn(Stamp) -> bool) -> Option<Row> {
        let (_, value) = self.versions.iter().rfind(|(stamp, _)| is_wanted(*stamp))?;
        Some(Row { key: self.key().clone(), value: value.clone()? })
    }

    fn newest(&self) -> Option<Row> {
        self.row(|_| true)
    }

    fn committed(&self) -> Option<Row> {
        self.row(|stamp| stamp.session().is_none())
    }
}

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
        InnoDb { schema, tables, transactions: BySession::new(), locks: Locks::default(), commits: 0 }
    }

    /// Where an entry is in an index, or else where it would be.
    fn find(&self, table: usize, index: usize, entry: &[Datum]) -> Result<usize, usize> {
        self.tables[table][index].binary_search_by(|record| (*record.entry).cmp(entry))
    }

    /// The primary key's record that an entry of a secondary index points to.
    fn primary(&self, table: usize, key: &Datum) -> Option<usize> {
        self.find(table, PRIMARY, std::slice::from_ref(key)).ok()
    }

    /// The record with this offset, or the end of the index.
    fn position(&self, table: usize, index: usize, offset: usize) -> Position {
        Position { table, index, entry: self.tables[table][index].get(offset).map(|record| record.entry.clone()) }
    }

    /// What a plain read sees of a record of the primary key.
    fn visible(&self, session: Session, record: &Record) -> Option<Row> {
        let Transaction { isolation, snapshot, .. } = self.transactions[session];
        record.row(|stamp| {
            isolation == Isolation::ReadUncommitted || stamp.is_visible(session, snapshot.unwrap_or(self.commits))
        })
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
            },
        );
    }

    fn run(&mut self, &crate::storage::Task { session, query, .. }: &crate::storage::Task) -> Progress<Outcome> {
        let transaction = &mut self.transactions[session];
        transaction.has_run = true;
        let mut cursor = transaction.cursor.take().unwrap_or_else(|| Cursor::new(transaction.undo.len()));
        let progress = self.advance(session, query, &mut cursor);
        match progress {
            Err(Stop::Wait | Stop::Pause) => self.transactions[session].cursor = Some(cursor),
            Err(Stop::Fail(_)) => self.undo(session, cursor.undo_start, true),
            Ok(_) => {}
        }
        progress
    }

    fn commit(&mut self, session: Session, changes: &mut Vec<Change>) -> Result<(), Error> {
        self.commits += 1;
        for Undo { table, index, entry, .. } in self.transactions.remove(session).into_iter().flat_map(|it| it.undo) {
            let Ok(offset) = self.find(table, index, &entry) else { continue };
            let record = &mut self.tables[table][index][offset];
            if record.writer.take().is_some() && index == PRIMARY {
                let value = record.newest().map(|row| row.value);
                record.versions.retain(|(stamp, _)| !stamp.is_of(session));
                record.versions.push((Stamp::Committed(self.commits), value.clone()));
                changes.push(Change { table, key: record.key().clone(), value });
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
        self.locks.clone().next_woken().into_iter().collect()
    }

    fn take_woken(&mut self, _session: Session) {
        self.locks.next_woken();
    }

    fn take_snapshot(&mut self, session: Session) {
        self.transactions[session].snapshot.get_or_insert(self.commits);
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
        let mut rows = Vec::new();
        for record in &self.tables[table][PRIMARY] {
            let values = record.versions.iter().filter_map(|(_, value)| value.clone());
            rows.extend(values.map(|value| Row { key: record.key().clone(), value }));
        }
        rows
    }

    fn overview(&self, table: usize) -> Vec<IndexOverview> {
        let overview = |(index, records): (usize, &Vec<Record>)| {
            let record = |(offset, record): (usize, &Record)| {
                let mut locks = self.locks.at(&self.position(table, index, offset));
                let implicit =
                    |session| Lock { session, mode: Mode::Exclusive, kind: LockKind::Record, is_waiting: false };
                locks.extend(record.writer.map(implicit));
                let seen = |(session, _)| (session, self.visible(session, record).map(|row| row.value));
                RecordOverview {
                    entry: record.entry.to_vec(),
                    is_deleted: record.is_deleted,
                    committed: record.committed().map(|row| row.value),
                    seen: self.transactions.iter().filter(|_| index == PRIMARY).map(seen).collect(),
                    locks,
                }
            };
            let end = self.locks.at(&self.position(table, index, records.len()));
            IndexOverview { table, index, records: records.iter().enumerate().map(record).collect(), end }
        };
        self.tables[table].iter().enumerate().map(overview).collect()
    }

    fn cloned(&self) -> Box<dyn Storage> {
        Box::new(self.clone())
    }
}
