//! `INSERT`, row by row, and what `IGNORE`, `ON DUPLICATE KEY UPDATE` and `REPLACE` do about a duplicate.

use super::auto_increment::Keys;
use super::query::Cursor;
use super::write::Write;
use super::{InnoDb, Record};
use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::overview::LockKind;
use crate::query::OnConflict;
use crate::schema::{Engine, Entry, Schema};
use crate::statement::Mode;
use crate::storage::{Progress, Stop, Task};
use crate::value::Row;

#[derive(Clone, Default)]
pub(super) struct Insertion {
    /// The number of rows that it has dealt with.
    finished: usize,
    attempt: Attempt,
    pub keys: Keys,
}

#[derive(Clone, Default)]
enum Attempt {
    #[default]
    Next,
    /// With the length of the undo log before the row.
    Writing(usize),
    /// The row has been rolled back, because of this entry of a unique index.
    Conflict(usize, Entry),
}

encode_fields!(Insertion { finished, attempt, keys });

impl Insertion {
    fn finish_row(&mut self) {
        self.finished += 1;
        self.attempt = Attempt::Next;
    }

    fn row(&mut self, task: &Task, schema: &Schema) -> Result<Row, Error> {
        self.keys.complete(task, &schema.tables[task.query.table], self.finished)
    }

    fn consume_key(&mut self, task: &Task, schema: &Schema) {
        self.keys.consume(task, &schema.tables[task.query.table], self.finished);
    }
}

impl InnoDb {
    pub(super) fn insert(&mut self, task: &Task, on_conflict: &OnConflict, cursor: &mut Cursor) -> Progress<()> {
        while let Some(row) = task.rows.get(cursor.insertion.finished) {
            match cursor.insertion.attempt.clone() {
                Attempt::Next => {
                    self.flush(task, &mut cursor.writes)?;
                    self.start_row(task, on_conflict, row, cursor)?;
                }
                Attempt::Writing(undo_start) => self.write_row(task, on_conflict, undo_start, cursor)?,
                Attempt::Conflict(index, entry) => self.resolve(task, on_conflict, (index, &entry), cursor)?,
            }
        }
        self.flush(task, &mut cursor.writes)
    }

    fn start_row(
        &mut self,
        task: &Task,
        on_conflict: &OnConflict,
        row: &Row,
        cursor: &mut Cursor,
    ) -> Result<(), Error> {
        let table = task.query.table;
        match (self.schema.tables[table].check(Engine::InnoDb, row), on_conflict) {
            (Ok(()), _) => {
                self.locks.lock_table(task.session, table, Mode::Exclusive);
                cursor.writes.extend(Write::new(table, None, Some(cursor.insertion.row(task, &self.schema)?)));
                cursor.insertion.attempt = Attempt::Writing(self.transactions[task.session].undo.len());
            }
            (Err(Error::Check(_)), OnConflict::Ignore { .. }) => cursor.insertion.finish_row(),
            (Err(error), _) => return Err(error),
        }
        Ok(())
    }

    fn write_row(
        &mut self,
        task: &Task,
        on_conflict: &OnConflict,
        undo_start: usize,
        cursor: &mut Cursor,
    ) -> Progress<()> {
        let error = match self.flush(task, &mut cursor.writes) {
            Ok(()) => {
                cursor.count += 1;
                cursor.insertion.consume_key(task, &self.schema);
                cursor.insertion.finish_row();
                return Ok(());
            }
            Err(Stop::Fail(error)) => error,
            stopped => return stopped,
        };

        self.undo(task.session, undo_start, true);
        cursor.writes.clear();
        match (&error, on_conflict) {
            (Error::DuplicateKey(..) | Error::MissingParent(_), OnConflict::Ignore { .. }) => {
                cursor.insertion.finish_row()
            }
            (&Error::DuplicateKey(index, ref values), OnConflict::Update { .. } | OnConflict::Replace) => {
                let mut records = self.tables[task.query.table][index].iter();
                let duplicate = records.find(|record| !record.is_deleted && record.entry.starts_with(values));
                cursor.insertion.attempt = Attempt::Conflict(index, duplicate.ok_or(error)?.entry.clone());
            }
            _ => return Err(error.into()),
        }
        Ok(())
    }

    /// Updates the row that is in the way, or deletes it before another attempt.
    fn resolve(
        &mut self,
        task: &Task,
        on_conflict: &OnConflict,
        (index, entry): (usize, &Entry),
        cursor: &mut Cursor,
    ) -> Progress<()> {
        let table = task.query.table;
        let position = self.row_position(table, index, entry);
        self.acquire(task, Mode::Exclusive, LockKind::Record, &position)?;
        cursor.insertion.attempt = Attempt::Next;

        let Some(old) = self.record(&position).and_then(Record::newest) else { return Ok(()) };
        let proposed = &cursor.insertion.row(task, &self.schema)?;
        let new = match on_conflict {
            OnConflict::Replace => self
                .replacement(table, index, &old, proposed)
                .inspect(|_| cursor.insertion.consume_key(task, &self.schema)),
            _ => Some(task.query.updated(&self.schema, &old, Some(proposed))?),
        };
        if new.is_some() {
            cursor.count += 1;
            cursor.insertion.finish_row();
        }

        let write = Write::new(table, Some(old), new);
        cursor.count += usize::from(write.is_some());
        cursor.unchanged += usize::from(write.is_none());
        cursor.writes.extend(write);
        Ok(())
    }

    /// `REPLACE` updates the old row if no later index can have a duplicate, and no foreign key could tell the difference.
    fn replacement(&self, table: usize, index: usize, old: &Row, proposed: &Row) -> Option<Row> {
        let is_referenced = self.schema.foreign_keys.iter().any(|key| key.parent.table == table);
        let table = &self.schema.tables[table];
        let is_last = table.indexes()[index + 1..].iter().all(|later| !later.is_unique);

        let key = if table.has_hidden_key() { &old.key } else { &proposed.key };
        (is_last && !is_referenced).then(|| Row { key: key.clone(), value: proposed.value.clone() })
    }
}

impl Encode for Attempt {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Attempt::Next => out.variant(0, &[]),
            Attempt::Writing(undo_start) => out.variant(1, &[undo_start]),
            Attempt::Conflict(index, entry) => out.variant(2, &[index, entry]),
        }
    }
}
