//! Locking reads, which updates and deletes also are: the records and gaps that they lock, and those that they release.

use super::InnoDb;
use super::locks::{Grant, Position, Request};
use crate::database::Session;
use crate::encoding::{Encode, Encoding};
use crate::overview::LockKind;
use crate::plan::Plan;
use crate::query::Action;
use crate::query::Locking;
use crate::query::Query;
use crate::schema::{Entry, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Progress, Stop};
use crate::value::Row;

/// Where a scan goes on.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) enum Scan {
    #[default]
    Start,
    /// The record that it has waited for, which may be gone.
    At(Entry),
    After(Entry),
    End,
}

/// A scan of one index by one query.
struct Scanner<'a> {
    engine: &'a mut InnoDb,
    session: Session,
    query: &'a Query,
    plan: Plan,
    locking: Locking,
    locks_gaps: bool,
}

/// What a scan has made of a record.
enum Visit {
    Match(Row),
    Next,
    End,
}

impl InnoDb {
    /// The next row that matches, in its newest version, once it is locked.
    pub(super) fn next_row(
        &mut self,
        session: Session,
        query: &Query,
        locking: Locking,
        scan: &mut Scan,
    ) -> Progress<Option<Row>> {
        let plan = Plan::of(&self.schema, query);
        let locks_gaps = self.locks_gaps(session);
        if plan.is_empty() {
            return Ok(None);
        }
        self.locks.lock_table(session, query.table, locking.mode);
        Scanner { engine: self, session, query, plan, locking, locks_gaps }.next(scan)
    }

    /// Asks for a lock on a record. Its writer's implicit lock becomes an explicit one first.
    pub(super) fn request(&mut self, request: Request, position: &Position) -> Grant {
        self.make_explicit(position);
        self.locks.request(request, position, false)
    }

    pub(super) fn make_explicit(&mut self, position: &Position) {
        let Position { table, index, entry } = position;
        let offset = entry.as_ref().and_then(|entry| self.find(*table, *index, entry).ok());
        if let Some(session) = offset.and_then(|offset| self.tables[*table][*index][offset].writer) {
            self.locks.ensure(Request { session, mode: Mode::Exclusive, kind: LockKind::Record }, position);
        }
    }

    /// Waits if a request is blocked.
    pub(super) fn granted(&mut self, grant: Grant, request: Request, position: &Position) -> Progress<Grant> {
        let Grant::BlockedBy(blocker) = grant else { return Ok(grant) };
        self.locks.wait(request, position.clone(), blocker);
        Err(Stop::Wait)
    }
}

impl Scanner<'_> {
    fn next(&mut self, scan: &mut Scan) -> Progress<Option<Row>> {
        loop {
            let records = &self.engine.tables[self.query.table][self.plan.index];
            let offset = match &*scan {
                Scan::Start => records.partition_point(|record| self.plan.ranges[0].locate(&record.entry).is_lt()),
                Scan::At(entry) => records.partition_point(|record| record.entry < *entry),
                Scan::After(entry) => records.partition_point(|record| record.entry <= *entry),
                Scan::End => return Ok(None),
            };
            let position = self.engine.position(self.query.table, self.plan.index, offset);
            let Some(entry) = position.entry.clone() else {
                self.lock_gap(&position);
                *scan = Scan::End;
                continue;
            };
            *scan = Scan::At(entry.clone());
            let is_last = self.is_last(offset);
            let visit = self.visit(&position, &entry, offset)?;
            *scan = if is_last || matches!(visit, Visit::End) { Scan::End } else { Scan::After(entry) };
            if let Visit::Match(row) = visit {
                return Ok(Some(row));
            }
        }
    }

    /// Whether no later record can be in the range, so that the gap after this one needs no lock.
    fn is_last(&self, offset: usize) -> bool {
        let records = &self.engine.tables[self.query.table][self.plan.index];
        let record = &records[offset];
        match self.plan.index {
            PRIMARY if self.plan.ranges[0].is_unique => true,
            // InnoDB locks the end of the index before it notices that the range has ended.
            PRIMARY if offset + 1 == records.len() => false,
            PRIMARY => self.locks_gaps && self.plan.ranges[0].upper.as_ref().is_some_and(|it| it.ends_at(record.key())),
            _ => self.plan.ranges[0].is_unique && !record.is_deleted,
        }
    }

    fn request(&self, kind: LockKind) -> Request {
        Request { session: self.session, mode: self.locking.mode, kind }
    }

    fn lock_gap(&mut self, position: &Position) {
        if self.locks_gaps {
            self.engine.request(self.request(LockKind::Gap), position);
        }
    }

    /// `None` if it skips a locked record.
    fn lock(&mut self, kind: LockKind, position: &Position) -> Progress<Option<Grant>> {
        match self.engine.request(self.request(kind), position) {
            Grant::BlockedBy(_) if self.locking.wait != crate::Wait::Block => Ok(None),
            grant => self.engine.granted(grant, self.request(kind), position).map(Some),
        }
    }

    /// Below repeatable read, a row that does not match is unlocked again, unless it was locked before or waited for.
    fn unlock(&mut self, grant: Grant, position: &Position) {
        if !self.locks_gaps && grant == Grant::New {
            self.engine.locks.release(self.request(LockKind::Record), position);
        }
    }

    fn visit(&mut self, position: &Position, entry: &Entry, offset: usize) -> Progress<Visit> {
        let table = self.query.table;
        let is_primary = self.plan.index == PRIMARY;
        let is_beyond = self.plan.ranges[0].locate(entry).is_gt();
        let is_deleted = self.engine.tables[table][self.plan.index][offset].is_deleted;
        if is_beyond && (!self.plan.ranges[0].is_range() || (is_primary && self.locks_gaps)) {
            self.lock_gap(position);
            return Ok(Visit::End);
        }
        let mismatch = if is_beyond { Visit::End } else { Visit::Next };
        let is_exact = match is_primary {
            true => {
                self.plan.ranges[0].is_unique
                    || self.plan.ranges[0].lower.as_ref().is_some_and(|bound| bound.ends_at(&entry[0]))
            }
            false => self.plan.ranges[0].is_unique && !is_deleted,
        };
        // A semi-consistent read: an update waits only for the rows whose committed version matches.
        if is_primary
            && !self.locks_gaps
            && !self.plan.ranges[0].is_unique
            && matches!(self.query.action, Action::Update(_))
        {
            let record = &self.engine.tables[table][PRIMARY][offset];
            let committed = record.committed();
            self.engine.make_explicit(position);
            if self.engine.locks.blocks(self.request(LockKind::Record), position) {
                match committed {
                    None => return Ok(Visit::Next),
                    Some(row) if !self.query.matches(&self.engine.schema, &row).unwrap_or(false) => {
                        return Ok(mismatch);
                    }
                    Some(_) => {}
                }
            }
        }
        let kind = if self.locks_gaps && !is_exact { LockKind::NextKey } else { LockKind::Record };
        let Some(grant) = self.lock(kind, position)? else { return Ok(Visit::Next) };
        if is_deleted {
            self.unlock(grant, position);
            return Ok(Visit::Next);
        }
        if !is_primary && matches!(self.query.action, Action::Select { .. }) && !self.admits(entry) {
            self.unlock(grant, position);
            return Ok(mismatch);
        }
        let Some(row_offset) = self.engine.primary(table, &entry[entry.len() - 1]) else { return Ok(Visit::Next) };
        let row_position = self.engine.position(table, PRIMARY, row_offset);
        let Some(row_grant) = self.lock(LockKind::Record, &row_position)? else { return Ok(Visit::Next) };
        if let Some(row) = self.engine.tables[table][PRIMARY][row_offset]
            .newest()
            .filter(|row| self.query.matches(&self.engine.schema, row).unwrap_or(false))
        {
            return Ok(Visit::Match(row));
        }
        self.unlock(grant, position);
        self.unlock(row_grant, &row_position);
        Ok(mismatch)
    }

    /// Index condition pushdown: a read checks the conditions on an entry's columns before it locks the row.
    fn admits(&self, entry: &Entry) -> bool {
        self.plan.admits(&self.engine.schema, self.query, entry)
    }
}

impl Encode for Scan {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Scan::Start => out.variant(0, &[]),
            Scan::At(entry) => out.variant(1, &[entry]),
            Scan::After(entry) => out.variant(2, &[entry]),
            Scan::End => out.variant(3, &[]),
        }
    }
}
