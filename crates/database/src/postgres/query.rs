//! The execution of a query, as steps between which it can wait.

use super::Postgres;
use super::serializable::Target;
use crate::database::Session;
use crate::encoding::{Encode, Encoding};
use crate::error::Cause;
use crate::error::Error;
use crate::plan::Plan;
use crate::query::Action;
use crate::query::Locking;
use crate::query::OnConflict;
use crate::query::Query;
use crate::schema::{Isolation, PRIMARY, sorted};
use crate::statement::Mode;
use crate::storage::{Outcome, Progress, Stamp};
use crate::value::Row;

/// How far a query has got.
#[derive(Clone)]
pub(super) struct Cursor {
    step: Step,
    /// The tuples that the scan has yet to visit, the next last, each with whether the snapshot sees it.
    pending: Vec<(usize, bool)>,
    /// Whether serializable snapshot isolation has been told of those reads already.
    has_read: bool,
    rows: Vec<Row>,
    count: usize,
}

/// The number is a position in the heap.
#[derive(Clone, Copy)]
enum Step {
    Scan,
    /// Lock the version that the snapshot sees.
    Lock(usize),
    /// At read committed: lock a newer version, and check the conditions again.
    Recheck(usize),
    Insert,
    /// Lock the row that an upsert conflicts with.
    Conflict(usize),
    /// Add the index entries of a new version.
    Index(usize),
}

/// The outcome of asking for a row lock.
enum Access {
    Granted,
    /// `SKIP LOCKED`, or a row that this statement has changed already.
    Skipped,
    /// A committed transaction has updated or deleted it.
    Superseded,
}

encode_fields!(Cursor { step, pending, has_read, rows, count });

impl Cursor {
    /// The positions in the heap that it refers to.
    pub fn tuples(&mut self) -> impl Iterator<Item = &mut usize> {
        let current = match &mut self.step {
            Step::Lock(tuple) | Step::Recheck(tuple) | Step::Conflict(tuple) | Step::Index(tuple) => Some(tuple),
            Step::Scan | Step::Insert => None,
        };
        self.pending.iter_mut().map(|(tuple, _)| tuple).chain(current)
    }
}

impl Postgres {
    /// Takes the snapshot, and finds the tuples that the query will visit.
    pub(super) fn open(&mut self, session: Session, query: &Query) -> Progress<Cursor> {
        self.take_snapshot(session);
        let mut cursor = Cursor { step: Step::Scan, pending: Vec::new(), has_read: false, rows: Vec::new(), count: 0 };
        if matches!(query.action, Action::Insert(..)) {
            return Ok(Cursor { step: Step::Insert, ..cursor });
        }
        let plan = Plan::of(&self.schema, query);
        let snapshot = self.snapshot(session);
        let is_select = matches!(query.action, Action::Select { .. });
        // A read walks the primary key for its order; a write has no reason to.
        let is_sequential = plan.is_full_scan() && !is_select;
        if is_sequential {
            self.dependencies.lock(session, Target::Table(query.table));
            cursor.pending = self.heap.of(query.table).map(|(at, it)| (at, it.is_visible(session, snapshot))).collect();
        } else if !plan.is_empty() && query.limit.unwrap_or(usize::MAX) > 0 {
            self.dependencies.lock(session, Target::Index(query.table, plan.index));
            cursor.pending = self.index_scan(session, query.table, &plan);
        }
        // A sequential scan reads a whole page at once, and rows from a secondary index are sorted before they are locked.
        let is_sorted = is_select && plan.index != PRIMARY;
        cursor.has_read = is_sequential || is_sorted || self.transactions[session].isolation != Isolation::Serializable;
        if cursor.has_read {
            cursor.pending.iter().try_for_each(|(tuple, is_visible)| self.read(session, *tuple, *is_visible))?;
            cursor.pending.retain(|(tuple, is_visible)| {
                *is_visible && query.matches(&self.schema, &self.heap[*tuple].row).unwrap_or(false)
            });
        }
        if is_sorted {
            let entry = |(tuple, _): &(usize, bool)| {
                (self.schema.tables[query.table].entry(plan.index, &self.heap[*tuple].row), *tuple)
            };
            cursor.pending =
                sorted(cursor.pending.iter().map(entry)).into_iter().map(|(_, tuple)| (tuple, true)).collect();
        }
        cursor.pending.reverse();
        Ok(cursor)
    }

    /// The tuples that the index's entries lead to. It follows each chain up to the version that the snapshot sees.
    fn index_scan(&self, session: Session, table: usize, plan: &Plan) -> Vec<(usize, bool)> {
        let definition = &self.schema.tables[table];
        let width = definition.indexes()[plan.index].columns.len();
        let entries =
            self.heap.of(table).filter(|(_, tuple)| tuple.is_indexed(plan.index)).filter_map(|(position, tuple)| {
                let entry = definition.entry(plan.index, &tuple.row);
                plan.contains(&entry).then(|| (entry[..width].to_vec(), tuple.chain, position))
            });
        let mut visits = Vec::new();
        let mut found = None;
        for (_, chain, position) in sorted(entries) {
            if found != Some(chain) {
                let is_visible = self.heap[position].is_visible(session, self.snapshot(session));
                visits.push((position, is_visible));
                found = is_visible.then_some(chain);
            }
        }
        visits
    }

    pub(super) fn advance(&mut self, session: Session, query: &Query, cursor: &mut Cursor) -> Progress<Outcome> {
        loop {
            cursor.step = match (cursor.step, &query.action) {
                (Step::Scan, action) => {
                    match cursor.pending.pop().filter(|_| cursor.rows.len() < query.limit.unwrap_or(usize::MAX)) {
                        Some(visit) => self.visit(session, query, cursor, visit)?,
                        None if matches!(action, Action::Select { .. }) => {
                            return Ok(Outcome { rows: std::mem::take(&mut cursor.rows), count: 0 });
                        }
                        None => return Ok(Outcome { rows: Vec::new(), count: cursor.count }),
                    }
                }
                (Step::Lock(tuple), _) => self.lock(session, query, cursor, tuple, false)?,
                (Step::Recheck(tuple), _) => self.lock(session, query, cursor, tuple, true)?,
                (Step::Insert, Action::Insert(row, on_conflict)) => {
                    let [crate::NewRow::Whole(row)] = &row[..] else { return Err(crate::Datum::Null.misfit().into()) };
                    self.insert(session, query.table, row, on_conflict)?
                }
                (Step::Insert, _) => Step::Scan,
                (Step::Conflict(tuple), _) => self.resolve_conflict(session, query, tuple)?,
                (Step::Index(tuple), _) => {
                    self.add_entries(session, tuple)?;
                    cursor.count += 1;
                    Step::Scan
                }
            };
        }
    }

    fn visit(
        &mut self,
        session: Session,
        query: &Query,
        cursor: &mut Cursor,
        (tuple, is_visible): (usize, bool),
    ) -> Progress<Step> {
        if !cursor.has_read {
            self.read(session, tuple, is_visible)?;
        }
        let row = &self.heap[tuple].row;
        if is_visible && query.matches(&self.schema, row).unwrap_or(false) {
            match query.locking() {
                Some(_) => return Ok(Step::Lock(tuple)),
                None => cursor.rows.push(row.clone()),
            }
        }
        Ok(Step::Scan)
    }

    /// Tells serializable snapshot isolation of a read, and of the write that the snapshot has missed.
    fn read(&mut self, session: Session, position: usize, is_visible: bool) -> Result<(), Error> {
        let tuple = &self.heap[position];
        self.dependencies.read(session, if is_visible { tuple.xmax } else { tuple.xmin })?;
        if is_visible && !tuple.xmin.is_some_and(|stamp| stamp.is_of(session)) {
            self.dependencies.lock(session, Target::Tuple(tuple.table, position));
        }
        Ok(())
    }

    fn lock(
        &mut self,
        session: Session,
        query: &Query,
        cursor: &mut Cursor,
        tuple: usize,
        is_recheck: bool,
    ) -> Progress<Step> {
        let Some(locking) = query.locking() else { return Ok(Step::Scan) };
        let is_select = matches!(query.action, Action::Select { .. });
        if !is_select {
            self.assign_xid(session);
        }
        // A waiter that follows an update waits for the next updater without joining the queue.
        let updater = self.heap[tuple].xmax.and_then(Stamp::session).filter(|updater| *updater != session);
        if let Some(updater) =
            updater.filter(|_| is_recheck && locking.wait == crate::Wait::Block && !self.locks.has_tuple_lock(session))
        {
            return Err(self.locks.wait_for(session, updater, tuple, locking.mode));
        }
        match self.access(session, tuple, locking)? {
            Access::Skipped => return Ok(Step::Scan),
            Access::Superseded => return Ok(self.heap[tuple].next.map_or(Step::Scan, Step::Recheck)),
            Access::Granted if is_select || is_recheck => self.hold(session, tuple, locking.mode),
            Access::Granted => {}
        }
        match query.action {
            // The lock stays.
            _ if !query.matches(&self.schema, &self.heap[tuple].row).unwrap_or(false) => {}
            Action::Select { .. } => cursor.rows.push(self.heap[tuple].row.clone()),
            Action::Delete => {
                self.supersede(session, tuple)?;
                cursor.count += 1;
            }
            Action::Update(_) | Action::Insert(..) => return self.update(session, query, tuple),
        }
        Ok(Step::Scan)
    }

    /// Waits until no other transaction holds the row in a conflicting mode. So a share lock overtakes waiting writers.
    fn access(&mut self, session: Session, position: usize, Locking { mode, wait }: Locking) -> Progress<Access> {
        let tuple = &self.heap[position];
        let conflicting = tuple.holders().filter(|(holder, held)| *holder != session && held.conflicts_with(mode));
        let holder = conflicting.map(|(holder, _)| holder).min_by_key(|holder| self.transactions[*holder].xid);
        let access = match (tuple.xmax, holder) {
            (Some(Stamp::Committed(_)), _) if self.transactions[session].snapshot.is_some() => {
                return Err(Error::Serialization(Cause::ConcurrentWrite).into());
            }
            (Some(Stamp::Committed(_)), _) => Access::Superseded,
            (None, None) => Access::Granted,
            (_, Some(holder)) if wait == crate::Wait::Block => {
                // A holder that queued behind a waiter for its own lock would deadlock.
                if tuple.mode_of(session).is_none() {
                    self.locks.lock_tuple(session, position, mode)?;
                }
                return Err(self.locks.wait_for(session, holder, position, mode));
            }
            _ => Access::Skipped,
        };
        self.locks.cancel(session);
        Ok(access)
    }

    fn hold(&mut self, session: Session, tuple: usize, mode: Mode) {
        self.assign_xid(session);
        let stamp = self.stamp(session);
        if self.heap[tuple].mode_of(session) < Some(mode) {
            let lockers = &mut self.heap[tuple].lockers;
            lockers.insert(lockers.partition_point(|(other, _)| other.session() <= Some(session)), (stamp, mode));
        }
    }

    fn supersede(&mut self, session: Session, tuple: usize) -> Result<(), Error> {
        let table = self.heap[tuple].table;
        self.dependencies
            .write(session, &[Target::Tuple(table, tuple), Target::HeapPage(table), Target::Table(table)])?;
        if self.transactions[session].savepoints == 0 {
            self.dependencies.unlock(session, Target::Tuple(table, tuple));
        }
        self.heap[tuple].xmax = Some(self.stamp(session));
        Ok(())
    }

    fn update(&mut self, session: Session, query: &Query, old: usize) -> Progress<Step> {
        let row = query.updated(&self.schema, &self.heap[old].row, None)?;
        self.supersede(session, old)?;
        let indexes = self.schema.tables[query.table].indexes();
        let is_hot = indexes.iter().flat_map(|it| &it.columns).all(|it| it.of(&row) == it.of(&self.heap[old].row));
        let new = self.heap.insert(query.table, row, self.stamp(session));
        self.heap[old].next = Some(new);
        if is_hot {
            self.heap[new].chain = self.heap[old].chain;
            self.heap[new].indexed = indexes.len();
        }
        Ok(Step::Index(new))
    }

    fn insert(&mut self, session: Session, table: usize, row: &Row, on_conflict: &OnConflict) -> Progress<Step> {
        let arbiters = match on_conflict {
            OnConflict::Fail => 0,
            OnConflict::Update { .. } => 1,
            _ => self.schema.tables[table].indexes().len(),
        };
        for index in 0..arbiters {
            match self.duplicate(session, table, index, row)? {
                Some(tuple) if *on_conflict == (OnConflict::Ignore { target: None }) => {
                    self.require_visible(session, tuple)?;
                    return Ok(Step::Scan);
                }
                Some(tuple) => return Ok(Step::Conflict(tuple)),
                None => {}
            }
        }
        self.assign_xid(session);
        self.dependencies.write(session, &[Target::Table(table)])?;
        Ok(Step::Index(self.heap.insert(table, row.clone(), self.stamp(session))))
    }

    fn resolve_conflict(&mut self, session: Session, query: &Query, tuple: usize) -> Progress<Step> {
        let locking = Locking { mode: Mode::Exclusive, wait: crate::Wait::Block };
        let Access::Granted = self.access(session, tuple, locking)? else { return Ok(Step::Insert) };
        self.hold(session, tuple, locking.mode);
        self.require_visible(session, tuple)?;
        self.update(session, query, tuple)
    }

    /// Above read committed, `ON CONFLICT` must not act on a row that the snapshot lacks.
    fn require_visible(&mut self, session: Session, tuple: usize) -> Result<(), Error> {
        match self.heap[tuple].is_visible(session, self.snapshot(session)) {
            true => Ok(()),
            false => Err(Error::Serialization(Cause::ConcurrentWrite)),
        }
    }

    fn add_entries(&mut self, session: Session, tuple: usize) -> Progress<()> {
        let table = self.heap[tuple].table;
        let row = self.heap[tuple].row.clone();
        for index in self.heap[tuple].indexed..self.schema.tables[table].indexes().len() {
            let duplicate = self.duplicate(session, table, index, &row)?;
            // This comes first, so an insert after a read that found nothing fails as a serialization failure.
            self.dependencies.write(session, &[Target::Index(table, index)])?;
            if duplicate.is_some() {
                let columns = &self.schema.tables[table].indexes()[index].columns;
                return Err(Error::DuplicateKey(index, columns.iter().map(|it| it.of(&row).clone()).collect()).into());
            }
            self.heap[tuple].indexed += 1;
        }
        Ok(())
    }

    /// The current tuple with a row's values in a unique index. It waits for an uncommitted write of one, but not for a lock.
    fn duplicate(&mut self, session: Session, table: usize, index: usize, row: &Row) -> Progress<Option<usize>> {
        let definition = &self.schema.tables[table];
        if definition.unique_values(index, &definition.entry(index, row)).is_none() {
            return Ok(None);
        }
        let is_equal = |other: &Row| definition.indexes()[index].columns.iter().all(|it| it.of(row) == it.of(other));
        for (position, tuple) in self.heap.of(table).filter(|(_, it)| it.is_indexed(index) && is_equal(&it.row)) {
            let writer =
                [tuple.xmin, tuple.xmax].into_iter().flatten().filter_map(Stamp::session).find(|it| *it != session);
            match writer {
                Some(writer) => return Err(self.locks.wait_for(session, writer, position, Mode::Exclusive)),
                None if tuple.xmax.is_none() => return Ok(Some(position)),
                None => {}
            }
        }
        Ok(None)
    }
}

impl Encode for Step {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Step::Scan => out.variant(0, &[]),
            Step::Lock(tuple) => out.variant(1, &[tuple]),
            Step::Recheck(tuple) => out.variant(2, &[tuple]),
            Step::Insert => out.variant(3, &[]),
            Step::Conflict(tuple) => out.variant(4, &[tuple]),
            Step::Index(tuple) => out.variant(5, &[tuple]),
        }
    }
}
