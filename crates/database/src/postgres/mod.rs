//! PostgreSQL: a heap of row versions, row locks in those versions, and serializable snapshot isolation.

mod heap;
mod locks;
mod query;
mod row_lock;
mod scan;
mod serializable;
mod triggers;
mod write;

use crate::database::{CommittedChange, Session};
use crate::encoding::Rare;
use crate::error::Error;
use crate::overview::{IndexOverview, Lock, LockKind, RecordOverview};
use crate::query::Action;
use crate::schema::{Isolation, PRIMARY, Schema, sorted};
use crate::statement::Mode;
use crate::storage::{BySession, Outcome, Pace, Progress, Stamp, Storage, Task};
use crate::value::{Datum, Row};
use heap::{Heap, Tuple};
use locks::Locks;
use query::Cursor;
use serializable::Dependencies;
use std::sync::Arc;
use triggers::Triggers;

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
    /// See [`Storage::retractions`]. It is no part of the state.
    retractions: usize,
}

#[derive(Clone)]
struct Transaction {
    isolation: Isolation,
    /// Cleared once only the commit is left.
    is_autocommit: bool,
    is_read_only: bool,
    /// Taken by the first statement. At read committed, a statement finds its rows at once and keeps none.
    snapshot: Option<u32>,
    /// The transaction ID, which the first write or lock assigns.
    xid: Option<u32>,
    savepoints: usize,
    /// The query that has stopped.
    cursor: Option<Cursor>,
    triggers: Triggers,
    /// The snapshot of the compound statement that is running.
    compound: Rare<u32>,
}

encode_fields!(Postgres { heap, transactions, locks, dependencies, commits, next_xid; schema, retractions });
encode_fields!(Transaction {
    isolation,
    is_autocommit,
    is_read_only,
    snapshot,
    xid,
    savepoints,
    cursor,
    triggers,
    compound
});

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
            retractions: 0,
        }
    }

    fn stamp(&self, session: Session) -> Stamp {
        Stamp::Open(session, self.transactions[session].savepoints)
    }

    fn snapshot(&self, session: Session) -> u32 {
        self.transactions[session].snapshot.unwrap_or(self.commits)
    }

    fn open(&mut self, task: &Task) -> Result<Cursor, Error> {
        let Task { session, query, found, .. } = *task;
        self.take_snapshot(session);
        let snapshot = self.transactions[session].compound.0.unwrap_or(self.snapshot(session));
        match (&query.action, found) {
            (Action::Insert(..), _) => Ok(Cursor::default()),
            (_, Some(row)) => Ok(Cursor::over(self.revisit(session, query.table, row, snapshot))),
            (_, None) => self.scan(task, snapshot).map(Cursor::over),
        }
    }

    fn end_statement(&mut self, session: Session, pace: &Pace) -> Progress<()> {
        self.fire_triggers(session, pace, self.transactions[session].is_autocommit)?;

        // Other sessions can meet its locks before it commits.
        let transaction = &mut self.transactions[session];
        if std::mem::take(&mut transaction.is_autocommit) && transaction.xid.is_some() {
            pace.step()?;
        }
        Ok(())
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
    fn begin(&mut self, session: Session, isolation: Isolation, is_autocommit: bool, is_read_only: bool) {
        let transaction = Transaction {
            isolation,
            is_autocommit,
            is_read_only,
            snapshot: None,
            xid: None,
            savepoints: 0,
            cursor: None,
            triggers: Triggers::default(),
            compound: Rare(None),
        };
        self.transactions.insert(session, transaction);
    }

    fn take_snapshot(&mut self, session: Session) {
        let oldest_xid = self.transactions.iter().filter_map(|(_, other)| other.xid).min().unwrap_or(self.next_xid);
        let transaction = &mut self.transactions[session];
        if transaction.isolation >= Isolation::RepeatableRead && transaction.snapshot.is_none() {
            transaction.snapshot = Some(self.commits);
            if transaction.isolation == Isolation::Serializable {
                self.dependencies.begin(session, self.commits, oldest_xid, transaction.is_read_only);
            }
        }
    }

    fn run(&mut self, task: &Task) -> Progress<Outcome> {
        let Task { session, query, .. } = *task;
        // The call's one step: the snapshot, or whatever the query has stopped before. A plain read of a compound
        // statement's snapshot cannot tell when it runs.
        let is_part = self.transactions[session].compound.0.is_some();
        if !is_part || query.locking().is_some() {
            task.pace.step()?;
        }
        let mut cursor = match self.transactions[session].cursor.take() {
            Some(cursor) => cursor,
            None => self.open(task)?,
        };

        let progress = self.advance(task, &mut cursor);
        if let Err(stop) =
            progress.and_then(|()| if is_part { Ok(()) } else { self.end_statement(session, &task.pace) })
        {
            self.transactions[session].cursor = Some(cursor);
            return Err(stop);
        }

        let returned = cursor.results.iter().filter(|_| query.is_select() || query.projection.is_some());
        Ok(Outcome {
            rows: returned.map(|tuple| self.heap[*tuple].row.clone()).collect(),
            count: cursor.results.len(),
            generated: cursor.generated,
            unchanged: 0,
        })
    }

    fn start_compound(&mut self, session: Session, pace: &Pace) -> Progress<()> {
        pace.step()?;
        self.take_snapshot(session);
        self.transactions[session].compound = Rare(Some(self.snapshot(session)));
        Ok(())
    }

    fn finish_compound(&mut self, session: Session, pace: &Pace) -> Progress<()> {
        self.transactions[session].compound = Rare(None);
        self.end_statement(session, pace)
    }

    fn check_deferred(&mut self, session: Session, pace: &Pace) -> Progress<()> {
        pace.step()?;
        self.fire_triggers(session, pace, true)
    }

    fn commit(&mut self, session: Session, changes: &mut Vec<CommittedChange>) -> Result<(), Error> {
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
        transaction.compound = Rare(None);
        self.heap.undo(session, kept);
        transaction.triggers.undo(&self.heap);
        self.locks.cancel(session);
        self.locks.wake(session);
    }

    fn woken(&self) -> Vec<Session> {
        self.locks.woken()
    }

    fn take_woken(&mut self, session: Session) {
        self.locks.end_wait(session);
    }

    fn blockers(&self, session: Session) -> Vec<Session> {
        self.locks.blockers(session)
    }

    /// The session that has checked.
    fn victim(&self, _cycle: &[Session]) -> usize {
        0
    }

    fn retractions(&self) -> usize {
        self.retractions
    }

    fn normalize(&mut self) {
        self.dependencies.forget_finished();
        let own = self.transactions.iter().filter_map(|(_, it)| it.snapshot.or(it.compound.0));
        let snapshots = own.chain(self.dependencies.snapshots());
        let horizon = snapshots.min().unwrap_or(self.commits);
        let mut references: Vec<&mut usize> = self.locks.tuples().collect();
        for Transaction { snapshot, cursor, triggers, compound, .. } in self.transactions.values_mut() {
            *snapshot = snapshot.map(|snapshot| snapshot - horizon);
            compound.0 = compound.0.map(|snapshot| snapshot - horizon);
            references.extend(cursor.iter_mut().flat_map(Cursor::tuples));
            references.extend(triggers.tuples());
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
        let records =
            versions.chunk_by(|one, other| one.0 == other.0).map(|versions| self.record(table, versions)).collect();
        vec![IndexOverview { table, index: PRIMARY, records, end: Vec::new() }]
    }

    fn cloned(&self) -> Box<dyn Storage> {
        Box::new(self.clone())
    }
}

impl Postgres {
    /// The versions of one key, by their positions in the heap.
    fn record(&self, table: usize, versions: &[(&Datum, usize)]) -> RecordOverview {
        let tuples = || versions.iter().map(|(_, position)| &self.heap[*position]);
        let value =
            |is_wanted: &dyn Fn(&Tuple) -> bool| tuples().rfind(|it| is_wanted(it)).map(|it| it.row.value.clone());
        let seen = |(session, _)| (session, value(&|tuple| tuple.is_visible(session, self.snapshot(session))));
        let mut locks = Vec::new();
        for (session, _) in self.transactions.iter() {
            let lock = |mode: Option<Mode>, is_waiting| Lock {
                session,
                mode: mode.unwrap_or(Mode::Exclusive),
                kind: LockKind::Record,
                is_waiting,
                is_implicit: mode.is_none(),
            };
            // An update's lock is on the old version. A new row has none, but blocks its duplicates.
            let has_locked = tuples().any(|it| !it.is_created_by(session) && it.mode_of(session).is_some());
            if has_locked {
                locks.push(lock(tuples().filter_map(|tuple| tuple.mode_of(session)).max(), false));
            } else if tuples().any(|tuple| tuple.is_created_by(session) && tuple.is_indexed(PRIMARY)) {
                locks.push(lock(None, false));
            }

            let wanted = self.locks.wanted(session);
            let wanted = wanted.filter(|(tuple, _)| versions.iter().any(|(_, position)| position == tuple));
            locks.extend(wanted.map(|(_, mode)| lock(mode, true)));
        }
        RecordOverview {
            entry: self.schema.tables[table].entry(PRIMARY, &self.heap[versions[0].1].row).to_vec(),
            is_deleted: tuples().all(|tuple| tuple.xmax.is_some()),
            committed: value(&|tuple| tuple.is_committed_by(self.commits)),
            seen: self.transactions.iter().map(seen).collect(),
            locks,
        }
    }
}
