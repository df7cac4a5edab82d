//! PostgreSQL: a heap of row versions, row locks in those versions, and serializable snapshot isolation.

mod heap;
mod locks;
mod query;
mod serializable;

use crate::database::{Change, Session};
use crate::error::Error;
use crate::overview::{IndexOverview, Lock, LockKind, RecordOverview};
use crate::schema::{Isolation, PRIMARY, Schema, sorted};
use crate::statement::Mode;
use crate::storage::{BySession, Outcome, Progress, Stamp, Stop, Storage};
use crate::value::{Datum, Row};
use heap::{Heap, Tuple};
use locks::Locks;
use query::Cursor;
use serializable::Dependencies;
use std::sync::Arc;

#[derive(Clone)]
pub(crate) struct Postgres {
    schema: Arc<Schema>,
    heap: Heap,
    transactions: BySession<Transaction>,
    locks: Locks,
    dependencies: Dependencies,
    /// The number of the latest commit.
    commits: u32,
    next_xid: u32,
}

#[derive(Clone)]
struct Transaction {
    isolation: Isolation,
    /// Taken by the first statement. At read committed, a statement finds its rows at once and keeps none.
    snapshot: Option<u32>,
    /// The transaction ID, which the first write or lock assigns.
    xid: Option<u32>,
    savepoints: usize,
    /// The query that waits.
    cursor: Option<Cursor>,
}

encode_fields!(Postgres { heap, transactions, locks, dependencies, commits, next_xid; schema });
encode_fields!(Transaction { isolation, snapshot, xid, savepoints, cursor });

impl Postgres {
    pub fn new(schema: Arc<Schema>, rows: &[Vec<Row>]) -> Postgres {
        let heap = Heap::new(&schema, rows);
        let transactions = BySession::new();
        Postgres {
            schema,
            heap,
            transactions,
            locks: Locks::default(),
            dependencies: Dependencies::default(),
            commits: 0,
            next_xid: 0,
        }
    }

    fn stamp(&self, session: Session) -> Stamp {
        Stamp::Open(session, self.transactions[session].savepoints)
    }

    fn snapshot(&self, session: Session) -> u32 {
        self.transactions[session].snapshot.unwrap_or(self.commits)
    }

    fn take_snapshot(&mut self, session: Session) {
        let oldest_xid = self.transactions.iter().filter_map(|(_, other)| other.xid).min().unwrap_or(self.next_xid);
        let transaction = &mut self.transactions[session];
        if transaction.isolation >= Isolation::RepeatableRead && transaction.snapshot.is_none() {
            transaction.snapshot = Some(self.commits);
            if transaction.isolation == Isolation::Serializable {
                self.dependencies.begin(session, self.commits, oldest_xid);
            }
        }
    }

    fn assign_xid(&mut self, session: Session) {
        if self.transactions[session].xid.is_none() {
            self.transactions[session].xid = Some(self.next_xid);
            self.next_xid += 1;
        }
    }

    /// Renumbers the transaction IDs from 0, in their order.
    fn renumber_xids(&mut self) {
        let mut xids: Vec<&mut u32> = self.transactions.values_mut().filter_map(|it| it.xid.as_mut()).collect();
        xids.extend(self.dependencies.xids().chain([&mut self.next_xid]));
        renumber(xids);
    }
}

/// Replaces each number by its rank among the distinct ones.
fn renumber(numbers: Vec<&mut u32>) {
    let mut distinct = sorted(numbers.iter().map(|number| **number));
    distinct.dedup();
    for number in numbers {
        *number = distinct.partition_point(|other| other < number) as u32;
    }
}

impl Storage for Postgres {
    fn begin(&mut self, session: Session, isolation: Isolation, _is_autocommit: bool, _is_read_only: bool) {
        self.transactions
            .insert(session, Transaction { isolation, snapshot: None, xid: None, savepoints: 0, cursor: None });
    }

    fn run(&mut self, &crate::storage::Task { session, query, .. }: &crate::storage::Task) -> Progress<Outcome> {
        let mut cursor = match self.transactions[session].cursor.take() {
            Some(cursor) => cursor,
            None => self.open(session, query)?,
        };
        let progress = self.advance(session, query, &mut cursor);
        if matches!(progress, Err(Stop::Wait)) {
            self.transactions[session].cursor = Some(cursor);
        }
        progress
    }

    fn commit(&mut self, session: Session, changes: &mut Vec<Change>) -> Result<(), Error> {
        self.commits += 1;
        self.dependencies.commit(session, self.commits, self.next_xid).inspect_err(|_| self.rollback(session))?;
        self.heap.commit(session, self.commits, changes);
        self.locks.wake(session);
        self.transactions.remove(session);
        Ok(())
    }

    fn rollback(&mut self, session: Session) {
        self.rollback_to(session, 0);
        self.dependencies.rollback(session);
        self.transactions.remove(session);
    }

    fn savepoint(&mut self, session: Session) {
        self.transactions[session].savepoints += 1;
    }

    fn release(&mut self, session: Session, kept: usize) {
        self.transactions[session].savepoints = kept;
        self.heap.release(session, kept);
    }

    fn rollback_to(&mut self, session: Session, kept: usize) {
        let transaction = &mut self.transactions[session];
        transaction.savepoints = kept;
        transaction.cursor = None;
        self.heap.undo(session, kept);
        self.locks.cancel(session);
        self.locks.wake(session);
    }

    fn woken(&self) -> Vec<Session> {
        self.locks.clone().next_woken().into_iter().collect()
    }

    fn take_woken(&mut self, _session: Session) {
        self.locks.next_woken();
    }

    fn take_snapshot(&mut self, session: Session) {
        Postgres::take_snapshot(self, session);
    }

    fn blockers(&self, session: Session) -> Vec<Session> {
        self.locks.blockers(session)
    }

    /// The session that has checked.
    fn victim(&self, _cycle: &[Session]) -> usize {
        0
    }

    fn normalize(&mut self) {
        self.dependencies.forget_finished();
        let snapshots = self.transactions.iter().filter_map(|(_, it)| it.snapshot).chain(self.dependencies.snapshots());
        let horizon = snapshots.min().unwrap_or(self.commits);
        let mut references: Vec<&mut usize> = self.locks.tuples().collect();
        for Transaction { snapshot, cursor, .. } in self.transactions.values_mut() {
            *snapshot = snapshot.map(|snapshot| snapshot - horizon);
            references.extend(cursor.iter_mut().flat_map(Cursor::tuples));
        }
        self.dependencies.rebase(horizon);
        references.extend(self.dependencies.tuples());
        self.heap.vacuum(horizon, references);
        self.commits -= horizon;
        self.renumber_xids();
    }

    fn versions(&self, table: usize) -> Vec<Row> {
        self.heap.of(table).map(|(_, tuple)| tuple.row.clone()).collect()
    }

    fn overview(&self, table: usize) -> Vec<IndexOverview> {
        let versions = sorted(self.heap.of(table).map(|(position, tuple)| (&tuple.row.key, position)));
        let records = versions.chunk_by(|one, other| one.0 == other.0).map(|versions| self.record(versions)).collect();
        vec![IndexOverview { table, index: PRIMARY, records, end: Vec::new() }]
    }

    fn cloned(&self) -> Box<dyn Storage> {
        Box::new(self.clone())
    }
}

impl Postgres {
    /// The versions of one key, by their positions in the heap.
    fn record(&self, versions: &[(&Datum, usize)]) -> RecordOverview {
        let tuples = || versions.iter().map(|(_, position)| &self.heap[*position]);
        let value =
            |is_wanted: &dyn Fn(&Tuple) -> bool| tuples().rfind(|it| is_wanted(it)).map(|it| it.row.value.clone());
        let seen = |(session, _)| (session, value(&|tuple| tuple.is_visible(session, self.snapshot(session))));
        let mut locks = Vec::new();
        for (session, transaction) in self.transactions.iter() {
            let lock =
                |mode, is_waiting| Lock { session, mode, kind: LockKind::Record, is_waiting, is_implicit: false };
            let held = tuples().filter(|tuple| tuple.is_indexed(PRIMARY)).filter_map(|tuple| tuple.mode_of(session));
            locks.extend(held.max().map(|mode| lock(mode, false)));
            let wanted = self.locks.wanted(session).filter(|_| transaction.cursor.is_some());
            let wanted = wanted.filter(|(tuple, _)| versions.iter().any(|(_, position)| position == tuple));
            locks.extend(wanted.map(|(_, mode): (usize, Mode)| lock(mode, true)));
        }
        RecordOverview {
            entry: vec![versions[0].0.clone()],
            is_deleted: tuples().all(|tuple| tuple.xmax.is_some()),
            committed: value(&|tuple| tuple.is_committed_by(self.commits)),
            seen: self.transactions.iter().map(seen).collect(),
            locks,
        }
    }
}
