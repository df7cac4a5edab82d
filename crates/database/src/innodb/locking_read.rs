//! Locking reads, which updates and deletes also are: the records and gaps that they lock, and those that they release.

use super::Record;
use super::locks::{Grant, Position, Request};
use super::pass::Method;
use super::scan::{Place, Scanner, Visit};
use crate::error::Error;
use crate::overview::LockKind;
use crate::query::{Action, Locking, Wait};
use crate::schema::{Entry, PRIMARY};
use crate::statement::Mode;
use crate::storage::Progress;
use crate::value::Row;

impl Scanner<'_> {
    pub(crate) fn lock_and_read(&mut self, locking: Locking, offset: usize, entry: &Entry) -> Progress<Visit> {
        let query = self.task.query;
        let is_beyond = self.pass.range.locate(entry).is_ne();
        let stops_early = self.pass.has_stop_key() && self.locks_gaps();
        if is_beyond && (stops_early || self.pass.is_exact(self.scan.has_read_row)) {
            self.lock_gap(locking.mode, offset)?;
            return Ok(Visit::END);
        }

        if !is_beyond && self.task.skips_hidden_lock() {
            return Ok(Visit::NEXT);
        }

        let records = &self.engine.tables[query.table][self.pass.index];
        let is_deleted = records[offset].is_deleted;
        // InnoDB locks the end of the index before it notices that the range has ended.
        let is_at_stop_key = stops_early && self.pass.range.ends_at(entry) && offset + 1 < records.len();
        let is_last = is_at_stop_key || (self.pass.index == PRIMARY && self.pass.is_unique());

        let position = self.engine.position(query.table, self.pass.index, offset);
        let request = self.request(locking.mode, self.kind(entry, is_deleted));
        let grant = self.engine.request(self.task, request, &position)?;
        if let Some(visit) = self.read_semi_consistently(grant, &position, is_beyond)? {
            return Ok(visit);
        }
        if !self.obtain(locking.wait, grant, request, &position, entry)? {
            return Ok(Visit::NEXT);
        }

        let is_new = grant == Grant::New || matches!(self.scan.place, Place::Locked(_));
        self.scan.place = if is_new { Place::Locked(entry.clone()) } else { Place::At(entry.clone()) };
        let mut new_locks = Vec::from_iter(is_new.then_some(position));

        let is_rejected =
            self.pass.method == Method::Pushdown && (is_beyond || !self.plan.admits(self.schema, query, entry));
        if is_deleted || is_rejected {
            self.unlock(locking.mode, &new_locks);
            return Ok(Visit { row: None, ends_pass: is_last || (is_beyond && !is_deleted) });
        }

        let Some(row) = self.lock_row(locking, entry, &mut new_locks)? else { return Ok(Visit::NEXT) };
        let is_match = !is_beyond && self.task.matches(self.schema, &row)?;
        if self.discards(is_match, is_beyond) {
            self.unlock(locking.mode, &new_locks);
        }
        self.scan.has_read_row = true;
        Ok(Visit { row: is_match.then_some(row), ends_pass: is_last || is_beyond || self.pass.ends_after(is_match) })
    }

    pub(crate) fn lock_gap(&mut self, mode: Mode, offset: usize) -> Progress<()> {
        if self.locks_gaps() {
            let position = self.engine.position(self.task.query.table, self.pass.index, offset);
            self.engine.acquire(self.task, mode, LockKind::Gap, &position)?;
        }
        Ok(())
    }

    fn locks_gaps(&self) -> bool {
        self.engine.locks_gaps(self.task.session)
    }

    fn request(&self, mode: Mode, kind: LockKind) -> Request {
        Request { session: self.task.session, mode, kind }
    }

    /// The gap before a record needs no lock if InnoDB can tell that it is outside the range.
    fn kind(&self, entry: &Entry, is_deleted: bool) -> LockKind {
        let is_first = match self.pass.index {
            PRIMARY => !self.pass.is_descending && self.pass.range.starts_at(entry),
            _ => self.pass.is_unique() && !is_deleted,
        };
        if self.locks_gaps() && !is_first { LockKind::NextKey } else { LockKind::Record }
    }

    /// Below repeatable read, an update that scans the primary key waits only for rows whose committed version matches.
    fn read_semi_consistently(
        &mut self,
        grant: Grant,
        position: &Position,
        is_beyond: bool,
    ) -> Progress<Option<Visit>> {
        let query = self.task.query;
        let is_scan = self.pass.index == PRIMARY && !self.pass.is_unique() && !self.plan.needs_sort;
        let is_update = self.task.leads_update || matches!(query.action, Action::Update(_));
        if self.locks_gaps() || !is_scan || !is_update || !matches!(grant, Grant::BlockedBy(_)) {
            return Ok(None);
        }

        Ok(match self.engine.record(position).and_then(Record::committed) {
            Some(_) if is_beyond => Some(Visit::END),
            Some(row) if self.task.matches(self.schema, &row)? => None,
            _ => Some(Visit::NEXT),
        })
    }

    /// Whether it has the lock, rather than skipping the record. After a wait, the scan returns to `entry`.
    fn obtain(
        &mut self,
        wait: Wait,
        grant: Grant,
        request: Request,
        position: &Position,
        entry: &Entry,
    ) -> Progress<bool> {
        let Grant::BlockedBy(blocker) = grant else { return Ok(true) };
        match wait {
            Wait::SkipLocked => Ok(false),
            Wait::NoWait => Err(Error::LockNotAvailable.into()),
            Wait::Block => {
                if position.index == self.pass.index {
                    self.scan.place = Place::At(entry.clone());
                }
                Err(self.engine.locks.wait(request, position, blocker))
            }
        }
    }

    /// The row of a locked entry, unless it is skipped. A share lock on a covering index leaves the primary key alone.
    fn lock_row(&mut self, locking: Locking, entry: &Entry, new_locks: &mut Vec<Position>) -> Progress<Option<Row>> {
        let table = self.task.query.table;
        let index = self.pass.index;
        if index != PRIMARY && !(self.plan.is_covering && locking.mode == Mode::Shared) {
            let position = self.engine.row_position(table, index, entry);
            let request = self.request(locking.mode, LockKind::Record);
            let grant = self.engine.request(self.task, request, &position)?;
            if !self.obtain(locking.wait, grant, request, &position, entry)? {
                return Ok(None);
            }
            new_locks.extend((grant == Grant::New).then_some(position));
        }
        Ok(self.engine.indexed_row(table, index, entry))
    }

    /// Whether MySQL tells InnoDB that it does not need a row. It neglects to for the one that ends a descending pass.
    fn discards(&self, is_match: bool, is_beyond: bool) -> bool {
        match self.pass.method {
            Method::Constant | Method::Extremum => false,
            _ if is_beyond => !self.pass.is_descending,
            _ if is_match => {
                let is_streamed = !self.plan.needs_sort && self.plan.limit < usize::MAX;
                is_streamed && self.scan.matches < self.task.query.offset
            }
            _ => true,
        }
    }

    /// Below repeatable read, a discarded row is unlocked again, unless it was locked before or waited for.
    fn unlock(&mut self, mode: Mode, new_locks: &[Position]) {
        if !self.locks_gaps() {
            // In the primary key, the lock is as new as this step.
            self.engine.retractions += usize::from(self.pass.index != PRIMARY);
            let request = self.request(mode, LockKind::Record);
            for position in new_locks.iter() {
                self.engine.locks.release(request, position);
            }
        }
    }
}
