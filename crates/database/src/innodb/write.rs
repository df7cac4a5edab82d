//! Changes to index records: the locks that they wait for, the checks of unique indexes, and their undo log.

use super::locks::Request;
use super::{InnoDb, Record};
use crate::database::Session;
use crate::error::Error;
use crate::overview::LockKind;
use crate::schema::{Entry, Isolation, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Progress, Stamp};
use crate::value::{Datum, Row};

/// A change to one record.
#[derive(Clone)]
pub(super) struct Write {
    index: usize,
    entry: Entry,
    /// The new row, or `None` to mark the record as deleted.
    value: Option<Datum>,
    pub is_insert: bool,
}

#[derive(Clone)]
pub(super) struct Undo {
    pub table: usize,
    pub index: usize,
    pub entry: Entry,
    /// The record's delete mark and writer, unless it is new.
    before: Option<(bool, Option<Session>)>,
}

encode_fields!(Write { index, entry, value, is_insert });
encode_fields!(Undo { table, index, entry, before });

impl InnoDb {
    /// The writes that turn one version of a row into another, the first last. An update that changes nothing has none.
    pub(super) fn writes(&self, table: usize, old: Option<&Row>, new: Option<&Row>) -> Vec<Write> {
        let table = &self.schema.tables[table];
        let value = new.map(|row| row.value.clone());
        let mut writes = Vec::new();
        for index in (0..table.indexes().len()).rev().filter(|_| old != new) {
            match [old, new].map(|row| row.map(|row| table.entry(index, row))) {
                [Some(entry), _] if index == PRIMARY => {
                    writes.push(Write { index, entry, value: value.clone(), is_insert: false })
                }
                [old, new] if old != new => {
                    writes.extend(new.map(|entry| Write { index, entry, value: value.clone(), is_insert: true }));
                    writes.extend(old.map(|entry| Write { index, entry, value: None, is_insert: false }));
                }
                _ => {}
            }
        }
        writes
    }

    /// Applies the writes. A check for duplicates locks in this mode.
    pub(super) fn flush(
        &mut self,
        session: Session,
        table: usize,
        writes: &mut Vec<Write>,
        mode: Mode,
    ) -> Progress<()> {
        while let Some(write) = writes.last() {
            if write.is_insert {
                self.check_unique(session, table, write, mode)?;
            }
            self.apply(session, table, write)?;
            writes.pop();
        }
        Ok(())
    }

    /// Locks the records that have the same values, deleted or not. The locks stay after an error.
    fn check_unique(
        &mut self,
        session: Session,
        table: usize,
        Write { index, entry, .. }: &Write,
        mode: Mode,
    ) -> Progress<()> {
        let Some(values) = self.schema.tables[table].unique_values(*index, entry) else { return Ok(()) };
        let records = &self.tables[table][*index];
        let first = records.partition_point(|record| *record.entry < *values);
        let end = first + records[first..].iter().take_while(|record| record.entry.starts_with(values)).count();
        let request =
            Request { session, mode, kind: if *index == PRIMARY { LockKind::Record } else { LockKind::NextKey } };
        for offset in first..end {
            self.acquire(request, table, *index, offset)?;
            if !self.tables[table][*index][offset].is_deleted {
                return Err(Error::DuplicateKey(*index, values.to_vec()).into());
            }
        }
        if *index != PRIMARY && first < end {
            let kind = if mode == Mode::Exclusive { LockKind::NextKey } else { LockKind::Gap };
            self.acquire(request.of_kind(kind), table, *index, end)?;
        }
        Ok(())
    }

    fn acquire(&mut self, request: Request, table: usize, index: usize, offset: usize) -> Progress<()> {
        let position = self.position(table, index, offset);
        let grant = self.request(request, &position);
        self.granted(grant, request, &position).map(drop)
    }

    fn apply(&mut self, session: Session, table: usize, Write { index, entry, value, .. }: &Write) -> Progress<()> {
        let found = self.find(table, *index, entry);
        let (Ok(offset) | Err(offset)) = found;
        let kind = if found.is_ok() { LockKind::Record } else { LockKind::InsertIntention };
        let request = Request { session, mode: Mode::Exclusive, kind };
        let position = self.position(table, *index, offset);
        if *index == PRIMARY && found.is_ok() {
            self.make_explicit(&position);
        }
        let grant = self.locks.request(request, &position, true);
        self.granted(grant, request, &position)?;
        if found.is_err() {
            let record = Record { entry: entry.clone(), is_deleted: false, writer: None, versions: Vec::new() };
            self.tables[table][*index].insert(offset, record);
            self.locks.split_gap(&self.position(table, *index, offset), &position);
        }
        let record = &mut self.tables[table][*index][offset];
        let before = found.is_ok().then_some((record.is_deleted, record.writer));
        record.is_deleted = value.is_none();
        record.writer = Some(session);
        record.versions.extend((*index == PRIMARY).then(|| (Stamp::Open(session, 0), value.clone())));
        self.transactions[session].undo.push(Undo { table, index: *index, entry: entry.clone(), before });
        Ok(())
    }

    /// Rolls back to this length of the undo log. It is partial if the transaction goes on.
    pub(super) fn undo(&mut self, session: Session, length: usize, is_partial: bool) {
        for Undo { table, index, entry, before } in self.transactions[session].undo.split_off(length).into_iter().rev()
        {
            let Ok(offset) = self.find(table, index, &entry) else { continue };
            let position = self.position(table, index, offset);
            // So a failed insert leaves a gap lock behind.
            if is_partial
                && self.locks_gaps(session)
                && before.is_none_or(|(is_deleted, _)| is_deleted && index != PRIMARY)
            {
                self.make_explicit(&position);
            }
            let records = &mut self.tables[table][index];
            if let Some(before) = before {
                (records[offset].is_deleted, records[offset].writer) = before;
                records[offset].versions.pop();
                continue;
            }
            records.remove(offset);
            // Below repeatable read, only a check for duplicates gets a gap lock.
            let transactions = &self.transactions;
            let inherits = |holder: Session| {
                let transaction = &transactions[holder];
                transaction.isolation >= Isolation::RepeatableRead
                    || transaction.cursor.as_ref().is_some_and(|it| it.is_inserting())
            };
            self.locks.merge_gaps(&position, &self.position(table, index, offset), &inherits);
        }
    }
}
