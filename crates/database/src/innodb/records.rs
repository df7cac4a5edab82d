//! Index records: finding them, locking them, changing them and undoing the changes.

use super::InnoDb;
use super::locks::{Grant, Position, Request};
use crate::database::Session;
use crate::overview::LockKind;
use crate::schema::{Entry, Isolation, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Progress, Stamp, Task};
use crate::value::{Datum, Row};
use std::ops::Range;

#[derive(Clone)]
pub(super) struct Record {
    pub entry: Entry,
    /// The delete mark. Until purge removes the record, it still bounds its gaps.
    pub is_deleted: bool,
    /// The open transaction that has changed it, and so holds an implicit lock on it.
    pub writer: Option<Session>,
    /// In the primary key: the row's versions, the newest last. A delete writes one without a value.
    pub versions: Vec<(Stamp, Option<Datum>)>,
}

#[derive(Clone)]
pub(super) struct Undo {
    pub table: usize,
    pub index: usize,
    /// As it was spelled before the change.
    pub entry: Entry,
    /// The record's delete mark and writer, unless it is new.
    before: Option<(bool, Option<Session>)>,
}

encode_fields!(Record { entry, is_deleted, writer, versions });
encode_fields!(Undo { table, index, entry, before });

impl Record {
    /// The row in the newest version whose writer is wanted.
    pub fn row(&self, is_wanted: impl Fn(Stamp) -> bool) -> Option<Row> {
        let (_, value) = self.versions.iter().rfind(|(stamp, _)| is_wanted(*stamp))?;
        Some(Row { key: Datum::key(&self.entry), value: value.clone()? })
    }

    /// The row in each version that has one, the newest last.
    pub fn rows(&self) -> impl DoubleEndedIterator<Item = Row> {
        self.versions.iter().filter_map(|(_, value)| Some(Row { key: Datum::key(&self.entry), value: value.clone()? }))
    }

    pub fn newest(&self) -> Option<Row> {
        self.row(|_| true)
    }

    pub fn committed(&self) -> Option<Row> {
        self.row(|stamp| stamp.session().is_none())
    }

    pub(crate) fn implicit_lock(&self) -> Option<Request> {
        self.writer.map(|session| Request { session, mode: Mode::Exclusive, kind: LockKind::Record })
    }
}

impl InnoDb {
    /// Where an entry is in an index, or else where it would be.
    pub(super) fn find(&self, table: usize, index: usize, entry: &[Datum]) -> Result<usize, usize> {
        self.tables[table][index].binary_search_by(|record| (*record.entry).cmp(entry))
    }

    /// The offsets of the records that start with these values.
    pub(super) fn starting_with(&self, table: usize, index: usize, values: &[Datum]) -> Range<usize> {
        let (Ok(first) | Err(first)) = self.find(table, index, values);
        let records = self.tables[table][index][first..].iter();
        first..first + records.take_while(|record| record.entry.starts_with(values)).count()
    }

    /// The record with this offset, or the end of the index.
    pub(super) fn position(&self, table: usize, index: usize, offset: usize) -> Position {
        Position { table, index, entry: self.tables[table][index].get(offset).map(|record| record.entry.clone()) }
    }

    /// The primary key's record that an entry points to.
    pub(super) fn row_position(&self, table: usize, index: usize, entry: &Entry) -> Position {
        Position { table, index: PRIMARY, entry: Some(self.schema.tables[table].primary_entry(index, entry)) }
    }

    pub(super) fn record(&self, Position { table, index, entry }: &Position) -> Option<&Record> {
        self.tables[*table][*index].get(self.find(*table, *index, entry.as_ref()?).ok()?)
    }

    /// The newest version of a row that has this entry. There is a newer one while a write has yet to reach the index.
    pub(super) fn indexed_row(&self, table: usize, index: usize, entry: &Entry) -> Option<Row> {
        let mut rows = self.record(&self.row_position(table, index, entry))?.rows();
        rows.rfind(|row| index == PRIMARY || self.schema.tables[table].entry(index, row) == *entry)
    }

    /// Asks for a lock on a record. Its writer's implicit lock becomes an explicit one first.
    pub(super) fn request(&mut self, task: &Task, request: Request, position: &Position) -> Progress<Grant> {
        if !self.locks.holds(request, position) {
            task.pace.step()?;
        }
        self.make_explicit(position);
        Ok(self.locks.request(request, position, false))
    }

    /// Takes a lock, or waits for it.
    pub(super) fn acquire(&mut self, task: &Task, mode: Mode, kind: LockKind, position: &Position) -> Progress<()> {
        let request = Request { session: task.session, mode, kind };
        match self.request(task, request, position)? {
            Grant::BlockedBy(blocker) => Err(self.locks.wait(request, position, blocker)),
            Grant::New | Grant::AlreadyHeld => Ok(()),
        }
    }

    /// For a unique index or a foreign key.
    pub(super) fn acquire_for_check(
        &mut self,
        task: &Task,
        mode: Mode,
        kind: LockKind,
        position: &Position,
    ) -> Progress<()> {
        self.transactions[task.session].checks_constraint = true;
        self.acquire(task, mode, kind, position)
    }

    fn make_explicit(&mut self, position: &Position) {
        if let Some(request) = self.record(position).and_then(Record::implicit_lock) {
            self.locks.ensure(request, position);
        }
    }

    /// Inserts or updates a record. Without a row, it marks the record as deleted.
    pub(super) fn put(
        &mut self,
        task: &Task,
        table: usize,
        index: usize,
        entry: Entry,
        row: Option<&Datum>,
    ) -> Progress<()> {
        let session = task.session;
        let found = self.find(table, index, &entry);
        let (Ok(offset) | Err(offset)) = found;
        let kind = if found.is_ok() { LockKind::Record } else { LockKind::InsertIntention };
        let request = Request { session, mode: Mode::Exclusive, kind };
        let position = self.position(table, index, offset);

        // In the primary key, a page latch lasts from the check for a duplicate to the reuse of a deleted record.
        if index == PRIMARY && found.is_ok() {
            self.make_explicit(&position);
        } else if !self.locks.holds(request, &position) {
            task.pace.step()?;
        }
        if let Grant::BlockedBy(blocker) = self.locks.request(request, &position, true) {
            return Err(self.locks.wait(request, &position, blocker));
        }

        if found.is_err() {
            let record = Record { entry: entry.clone(), is_deleted: false, writer: None, versions: Vec::new() };
            self.tables[table][index].insert(offset, record);
            self.locks.split_gap(&self.position(table, index, offset), &position);
        }

        let record = &mut self.tables[table][index][offset];
        let before = found.is_ok().then_some((record.is_deleted, record.writer));
        let entry = std::mem::replace(&mut record.entry, entry);
        record.is_deleted = row.is_none();
        record.writer = Some(session);
        record.versions.extend((index == PRIMARY).then(|| (Stamp::Open(session, 0), row.cloned())));
        self.transactions[session].undo.push(Undo { table, index, entry, before });
        Ok(())
    }

    /// Rolls back to this length of the undo log. It is partial if the transaction goes on.
    pub(super) fn undo(&mut self, session: Session, length: usize, is_partial: bool) {
        self.retractions += 1;
        let undone = self.transactions[session].undo.split_off(length);
        for Undo { table, index, entry, before } in undone.into_iter().rev() {
            let Ok(offset) = self.find(table, index, &entry) else { continue };
            let position = self.position(table, index, offset);
            let is_insert = before.is_none_or(|(is_deleted, _)| is_deleted);
            // So a failed insert leaves a gap lock behind.
            if is_insert && is_partial && self.locks_gaps(session) {
                self.make_explicit(&position);
            }

            match before {
                Some(before) => {
                    let record = &mut self.tables[table][index][offset];
                    (record.is_deleted, record.writer) = before;
                    record.entry = entry;
                    record.versions.pop();
                }
                None => self.remove(table, index, offset),
            }
        }
    }

    /// Takes a record out of its index.
    pub(super) fn remove(&mut self, table: usize, index: usize, offset: usize) {
        let position = self.position(table, index, offset);
        self.tables[table][index].remove(offset);

        let transactions = &self.transactions;
        let inherits = |holder: Session| {
            transactions[holder].isolation >= Isolation::RepeatableRead || transactions[holder].checks_constraint
        };
        self.locks.merge_gaps(&position, &self.position(table, index, offset), &inherits);
    }
}
