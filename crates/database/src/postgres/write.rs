//! Inserts, updates and deletes, with their index entries.
//!
//! `ON CONFLICT` inserts speculatively: it looks for a conflict in the indexes of its target, the *arbiters*, and then
//! inserts. If a conflict has appeared in an arbiter meanwhile, it withdraws the tuple and starts again.

use super::Postgres;
use super::query::{Cursor, Step};
use super::row_lock::Grant;
use super::serializable::Target;
use crate::database::Session;
use crate::error::{Cause, Error};
use crate::query::{Action, Locking, OnConflict, Query};
use crate::schema::{Column, Engine, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Progress, Task};
use crate::table::{Index, Table};
use crate::value::Row;

/// A tuple whose index entries are being added.
#[derive(Clone, Copy)]
pub(super) struct Version {
    pub new: usize,
    /// The tuple that it replaces.
    pub old: Option<usize>,
    /// Whether it has met a conflict in an arbiter.
    has_conflict: bool,
}

encode_fields!(Version { new, old, has_conflict });

impl Postgres {
    /// The lock that an update or a delete needs. A new row that violates a constraint fails before any wait.
    pub(super) fn write_mode(&self, query: &Query, tuple: usize) -> Result<Mode, Error> {
        if matches!(query.action, Action::Delete) {
            return Ok(Mode::Exclusive);
        }

        let old = &self.heap[tuple].row;
        match query.updated(&self.schema, old, None) {
            Ok(new) => Ok(update_mode(&self.schema.tables[query.table], &|column| differs(column, old, &new))),
            // A program's row may have other columns after the wait.
            Err(Error::Invalid(_)) => Ok(Mode::NoKeyExclusive),
            Err(error) => Err(error),
        }
    }

    pub(super) fn delete(&mut self, session: Session, tuple: usize) -> Result<Step, Error> {
        self.supersede(session, tuple, Mode::Exclusive)?;
        self.queue_triggers(session, Some(tuple), None);
        Ok(Step::Emit(tuple))
    }

    pub(super) fn update(&mut self, task: &Task, old: usize, proposed: Option<&Row>) -> Result<Step, Error> {
        let Task { session, query, .. } = *task;
        let table = &self.schema.tables[query.table];
        let row = query.updated(&self.schema, &self.heap[old].row, proposed)?;
        let is_changed = |column: &Column| differs(column, &self.heap[old].row, &row);
        let is_hot = !table.indexes().iter().any(|index| is_affected(index, &is_changed));
        self.supersede(session, old, update_mode(table, &is_changed))?;

        let new = self.heap.insert(query.table, row, self.stamp(session));
        self.heap[old].next = Some(new);
        self.heap[new].lockers = self.heap[old].lockers.iter().copied().filter(|(it, _)| !it.is_of(session)).collect();
        if is_hot {
            self.heap[new].chain = self.heap[old].chain;
            self.heap[new].indexed = self.heap[old].indexed;
        }
        Ok(Step::Index(Version { new, old: Some(old), has_conflict: false }))
    }

    /// `written` has the tuples that the statement has written so far.
    pub(super) fn insert(&mut self, task: &Task, row: &Row, written: &[usize]) -> Progress<Step> {
        let Task { session, query, .. } = *task;
        let table = &self.schema.tables[query.table];
        table.check(Engine::Postgres, row)?;

        let mut arbiters = (0..table.indexes().len()).filter(|index| is_arbiter(table, query, *index));
        let Some(tuple) = arbiters.find_map(|index| self.duplicate(session, query.table, index, row)) else {
            self.assign_xid(session);
            self.dependencies.write(session, &[Target::Table(query.table)])?;
            let new = self.heap.insert(query.table, row.clone(), self.stamp(session));
            return Ok(Step::Index(Version { new, old: None, has_conflict: false }));
        };

        self.await_writer(session, tuple)?;
        if matches!(query.action, Action::Insert(_, OnConflict::Ignore { .. })) {
            self.require_visible(session, tuple)?;
            return Ok(Step::NextRow);
        }
        if written.contains(&tuple) { Err(Error::AffectedTwice.into()) } else { Ok(Step::Conflict(tuple)) }
    }

    /// An upsert locks before it computes the new row, so the mode depends on the assigned columns, not on their values.
    pub(super) fn resolve_conflict(&mut self, task: &Task, proposed: &Row, tuple: usize) -> Progress<Step> {
        let Task { session, query, .. } = *task;
        let mode = update_mode(&self.schema.tables[query.table], &|column| query.may_change(&self.schema, column));
        let Grant::Granted = self.request(session, tuple, Locking::blocking(mode))? else { return Ok(Step::Insert) };
        self.hold(session, tuple, mode);
        self.require_visible(session, tuple)?;

        if !query.may_update(&self.schema, &self.heap[tuple].row, proposed)? {
            return Ok(Step::NextRow);
        }
        Ok(self.update(task, tuple, Some(proposed))?)
    }

    pub(super) fn add_entry(&mut self, task: &Task, mut version: Version) -> Progress<Step> {
        let Task { session, query, .. } = *task;
        let schema = self.schema.clone();
        let table = &schema.tables[query.table];
        let position = self.heap[version.new].indexed;
        let Some(index) = table.indexes().get(position) else { return Ok(self.complete(session, version)) };

        let row = self.heap[version.new].row.clone();
        // The old version has kept its values unique, except from a speculative insert that has yet to withdraw.
        let is_kept = |old: usize| !is_affected(index, &|column| differs(column, &self.heap[old].row, &row));
        let is_unique = version.old.is_some_and(is_kept)
            && !self.transactions.iter().any(|(_, it)| it.cursor.as_ref().is_some_and(Cursor::is_inserting));
        let mut duplicate = if is_unique { None } else { self.duplicate(session, query.table, position, &row) };
        if version.old.is_none() && is_arbiter(table, query, position) {
            version.has_conflict |= duplicate.take().is_some();
        }
        if let Some(tuple) = duplicate {
            self.await_writer(session, tuple)?;
        }

        // This comes first, so an insert after a read that found nothing fails as a serialization failure.
        if index.includes(&row) {
            self.dependencies.write(session, &[Target::Index(query.table, position)])?;
        }
        if duplicate.is_some() {
            return Err(
                Error::DuplicateKey(position, index.columns.iter().map(|it| it.of(&row).clone()).collect()).into()
            );
        }

        self.heap[version.new].indexed += 1;
        Ok(Step::Index(version))
    }

    /// Whether it can make a difference if another session runs before a version's next index entry.
    pub(super) fn can_race_for_entry(&self, query: &Query, version: Version) -> bool {
        let table = &self.schema.tables[query.table];
        let new = &self.heap[version.new];
        let Some(index) = table.indexes().get(new.indexed).filter(|index| index.is_unique) else { return false };

        match (version.old, &query.action) {
            (Some(old), _) => is_affected(index, &|column| differs(column, &self.heap[old].row, &new.row)),
            (None, Action::Insert(_, OnConflict::Fail)) => new.indexed != PRIMARY,
            // A race that is lost in an arbiter only restarts the insert.
            (None, _) => {
                table.indexes().iter().enumerate().any(|(at, it)| it.is_unique && !is_arbiter(table, query, at))
            }
        }
    }

    fn complete(&mut self, session: Session, version: Version) -> Step {
        if version.has_conflict {
            self.heap[version.new].xmin = None;
            self.retractions += 1;
            self.locks.wake(session);
            return Step::Insert;
        }

        self.queue_triggers(session, version.old, Some(version.new));
        Step::Emit(version.new)
    }

    fn supersede(&mut self, session: Session, position: usize, mode: Mode) -> Result<(), Error> {
        self.require_visible(session, position)?;

        let table = self.heap[position].table;
        self.dependencies
            .write(session, &[Target::Tuple(table, position), Target::HeapPage(table), Target::Table(table)])?;
        if self.transactions[session].savepoints == 0 {
            self.dependencies.unlock(session, Target::Tuple(table, position));
        }

        let stamp = self.stamp(session);
        let tuple = &mut self.heap[position];
        tuple.is_key_updated = mode == Mode::Exclusive || tuple.mode_of(session) == Some(Mode::Exclusive);
        tuple.xmax = Some(stamp);
        Ok(())
    }

    /// Above read committed, neither `ON CONFLICT` nor a cascade may act on a row that the snapshot lacks.
    fn require_visible(&self, session: Session, tuple: usize) -> Result<(), Error> {
        if self.heap[tuple].is_visible(session, self.snapshot(session)) {
            Ok(())
        } else {
            Err(Error::Serialization(Cause::ConcurrentWrite))
        }
    }

    /// A tuple with a row's values in a unique index, which is current or may turn out to be.
    fn duplicate(&self, session: Session, table: usize, position: usize, row: &Row) -> Option<usize> {
        let definition = &self.schema.tables[table];
        let index = &definition.indexes()[position];
        definition.unique_values(position, &definition.entry(position, row)).filter(|_| index.includes(row))?;

        let is_equal = |other: &Row| index.columns.iter().all(|it| it.of(row) == it.of(other)) && index.includes(other);
        let mut equal = self.heap.of(table).filter(|(_, it)| it.is_indexed(position) && is_equal(&it.row));
        equal.find(|(_, it)| it.xmax.is_none() || it.other_writer(session).is_some()).map(|(tuple, _)| tuple)
    }

    /// A uniqueness check waits for an uncommitted write, but not for a lock.
    fn await_writer(&mut self, session: Session, tuple: usize) -> Progress<()> {
        match self.heap[tuple].other_writer(session) {
            Some(writer) => Err(self.locks.wait_for(session, writer, tuple, None)),
            None => Ok(()),
        }
    }
}

pub(super) fn differs(column: &Column, old: &Row, new: &Row) -> bool {
    !column.of(old).is_identical(column.of(new))
}

fn is_affected(index: &Index, is_changed: &dyn Fn(&Column) -> bool) -> bool {
    index.columns.iter().any(is_changed)
        || index.predicate.iter().any(|it| !it.reads_only(&|column| !is_changed(column)))
}

/// A key is any index that a foreign key could refer to, whether or not one does.
fn update_mode(table: &Table, is_changed: &dyn Fn(&Column) -> bool) -> Mode {
    let mut keys = table.indexes().iter().filter(|index| index.is_unique && index.predicate.is_none());
    if keys.any(|key| is_affected(key, is_changed)) { Mode::Exclusive } else { Mode::NoKeyExclusive }
}

/// A target stands for every unique index on the same columns.
fn is_arbiter(table: &Table, query: &Query, index: usize) -> bool {
    let Action::Insert(_, OnConflict::Ignore { target } | OnConflict::Update { target, .. }) = &query.action else {
        return false;
    };

    let index = &table.indexes()[index];
    target.map(|target| &table.indexes()[target]).is_none_or(|target| {
        index.columns.len() == target.columns.len()
            && index.columns.iter().all(|column| target.columns.contains(column))
            && (index.predicate.is_none() || index.predicate == target.predicate)
    })
}
