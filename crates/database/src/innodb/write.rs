//! The change of a row, index by index, with the checks of unique indexes.

use super::foreign_keys::Children;
use super::{InnoDb, auto_increment};
use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::overview::LockKind;
use crate::query::{Action, OnConflict};
use crate::schema::{Column, Entry, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Progress, Stop, Task};
use crate::value::Row;

/// An insert, an update or a delete of one row.
#[derive(Clone)]
pub(super) struct Write {
    pub table: usize,
    pub old: Option<Row>,
    pub new: Option<Row>,
    /// The foreign key whose cascade it is.
    pub cause: Option<usize>,
    /// The index that it has reached.
    pub index: usize,
    phase: Phase,
}

/// What a write does next in an index.
#[derive(Clone)]
enum Phase {
    DeleteMark,
    Cascade(Children),
    Insert,
}

encode_fields!(Write { table, old, new, cause, index, phase });

impl Write {
    /// An update that changes nothing writes nothing.
    pub fn new(table: usize, old: Option<Row>, new: Option<Row>) -> Option<Write> {
        let is_unchanged = matches!((&old, &new), (Some(old), Some(new)) if old.is_identical(new));
        (!is_unchanged).then_some(Write { table, old, new, cause: None, index: PRIMARY, phase: Phase::DeleteMark })
    }

    pub(crate) fn caused_by(self, foreign_key: usize) -> Write {
        Write { cause: Some(foreign_key), ..self }
    }

    /// By its bytes, even if the collation tells no difference.
    pub fn changes(&self, column: &Column) -> bool {
        !matches!((&self.old, &self.new), (Some(old), Some(new)) if column.of(old).is_identical(column.of(new)))
    }

    /// After a wait, InnoDB looks for the old entry's children again, unless it was inserting into the primary key.
    fn rewind(&mut self) {
        if !matches!((&self.phase, self.index), (Phase::DeleteMark, _) | (Phase::Insert, PRIMARY)) {
            self.phase = Phase::Cascade(Children::default());
        }
    }

    fn finish_index(&mut self) {
        self.index += 1;
        self.phase = Phase::DeleteMark;
    }
}

impl InnoDb {
    /// Completes the writes, the last first. Cascades run depth first.
    pub(super) fn flush(&mut self, task: &Task, writes: &mut Vec<Write>) -> Progress<()> {
        while let Some(mut write) = writes.last().cloned() {
            let progress = self.advance_write(task, &mut write, writes);
            writes.pop();

            match (progress, write.cause) {
                (Ok(None), _) => {}
                (Ok(Some(cascade)), _) => writes.extend([write, cascade]),
                (Err(Stop::Fail(Error::DuplicateKey(..))), Some(_)) => return Err(Error::CascadeDuplicate.into()),
                (Err(stop), _) => {
                    if matches!(stop, Stop::Wait) {
                        write.rewind();
                    }
                    writes.push(write);
                    return Err(stop);
                }
            }
        }
        Ok(())
    }

    /// Goes on until the write is complete, or has found a child to write first. `chain` has it and its ancestors.
    fn advance_write(&mut self, task: &Task, write: &mut Write, chain: &[Write]) -> Progress<Option<Write>> {
        let schema = self.schema.clone();
        let table = &schema.tables[write.table];
        while write.index < table.indexes().len() {
            let index = write.index;
            match (write.phase.clone(), &write.old, &write.new) {
                (_, _, Some(new)) if !table.entry_columns(index).any(|column| write.changes(column)) => {
                    if index == PRIMARY {
                        self.put(task, write.table, index, table.entry(index, new), Some(&new.value))?;
                    }
                    write.finish_index();
                }
                (Phase::DeleteMark, Some(old), _) => {
                    self.put(task, write.table, index, table.entry(index, old), None)?;
                    write.phase = Phase::Cascade(Children::default());
                }
                (Phase::Cascade(mut children), ..) => {
                    let cascade = self.next_cascade(task, write, chain, &mut children);
                    write.phase = Phase::Cascade(children);
                    match cascade? {
                        None => write.phase = Phase::Insert,
                        cascade => return Ok(cascade),
                    }
                }
                (_, _, Some(new)) => {
                    let entry = table.entry(index, new);
                    self.check_parents(task, write, new)?;
                    self.check_unique(task, write.table, index, &entry)?;
                    self.put(task, write.table, index, entry, Some(&new.value))?;
                    write.finish_index();
                }
                (_, _, None) => write.finish_index(),
            }
        }

        if let (Some(new), None) = (&write.new, write.cause) {
            auto_increment::observe(task, table, new);
        }
        Ok(None)
    }

    /// Locks the records that have the same values, deleted or not. The locks stay after an error.
    fn check_unique(&mut self, task: &Task, table: usize, index: usize, entry: &Entry) -> Progress<()> {
        let Some(values) = self.schema.tables[table].unique_values(index, entry) else { return Ok(()) };
        let (mode, last_kind) = match task.query.action {
            Action::Insert(_, OnConflict::Update { .. } | OnConflict::Replace) => (Mode::Exclusive, LockKind::NextKey),
            _ => (Mode::Shared, LockKind::Gap),
        };

        let kind = if index == PRIMARY { LockKind::Record } else { LockKind::NextKey };
        let equal = self.starting_with(table, index, values);
        for offset in equal.clone() {
            self.acquire_for_check(task, mode, kind, &self.position(table, index, offset))?;
            if !self.tables[table][index][offset].is_deleted {
                return Err(Error::DuplicateKey(index, values.to_vec()).into());
            }
        }

        if index != PRIMARY && !equal.is_empty() {
            self.acquire_for_check(task, mode, last_kind, &self.position(table, index, equal.end))?;
        }
        Ok(())
    }
}

impl Encode for Phase {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Phase::DeleteMark => out.variant(0, &[]),
            Phase::Cascade(children) => out.variant(1, &[children]),
            Phase::Insert => out.variant(2, &[]),
        }
    }
}
