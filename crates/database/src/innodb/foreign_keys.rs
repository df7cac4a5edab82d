//! Foreign keys. InnoDB checks one when it changes the index that has its columns, with share locks in the other table.

use super::write::Write;
use super::{InnoDb, Record};
use crate::assignment::Assignment;
use crate::error::Error;
use crate::expression::Expression;
use crate::foreign_key::{ForeignKey, Reference};
use crate::overview::LockKind;
use crate::query::Action;
use crate::schema::{Engine, Entry, Schema, sorted};
use crate::statement::Mode;
use crate::storage::{Progress, Task};
use crate::table::Table;
use crate::value::{Datum, Row};
use faultline_text::say;

/// The most rows that a chain of cascades can have, with the one that starts it.
const MAX_DEPTH: usize = 15;

/// How far the search for a row's children has got.
#[derive(Clone, Default)]
pub(super) struct Children {
    /// The number of foreign keys that it has dealt with.
    finished: usize,
    /// The entry of the last child.
    after: Option<Entry>,
}

encode_fields!(Children { finished, after });

/// The foreign keys that have one side in the index that a write has reached. InnoDB takes them in the order of their names.
fn keys_at(schema: &Schema, write: &Write, side: fn(&ForeignKey) -> &Reference) -> Vec<usize> {
    let is_there = |Reference { table, columns }: &Reference| {
        *table == write.table && schema.tables[*table].index_on(columns) == Some(write.index)
    };
    let keys = schema.foreign_keys.iter().enumerate().filter(|(_, key)| is_there(side(key)));
    sorted(keys.map(|(number, key)| (&key.name, number))).into_iter().map(|(_, number)| number).collect()
}

/// A child after a cascade, unless a column cannot hold its new value. `ON UPDATE CURRENT_TIMESTAMP` does not apply.
fn cascaded(table: &Table, child: &Row, assignments: &[Assignment]) -> Option<Row> {
    let mut row = child.clone();
    for assignment in assignments {
        if let Assignment::Set(column, Expression::Constant(value)) = assignment {
            column.set(&mut row, table.stored(Engine::InnoDb, column, value.clone()).ok()?);
        }
    }

    table.derive(Engine::InnoDb, &mut row).ok()?;
    table.check(Engine::InnoDb, &row).ok()?;
    Some(row)
}

impl InnoDb {
    /// Precedes a new entry, even one whose foreign key is unchanged.
    pub(super) fn check_parents(&mut self, task: &Task, write: &Write, row: &Row) -> Progress<()> {
        let schema = self.schema.clone();
        for number in keys_at(&schema, write, |key| &key.child) {
            let ForeignKey { child, parent, .. } = &schema.foreign_keys[number];
            // A cascade runs before its parent has the new values.
            if write.cause != Some(number)
                && let Some(values) = child.values(row)
            {
                self.lock_match(task, parent, &values, None)?.ok_or(Error::MissingParent(number))?;
            }
        }
        Ok(())
    }

    /// The write of the next child of an entry that has been marked as deleted.
    pub(super) fn next_cascade(
        &mut self,
        task: &Task,
        write: &Write,
        chain: &[Write],
        children: &mut Children,
    ) -> Progress<Option<Write>> {
        let schema = self.schema.clone();
        for number in keys_at(&schema, write, |key| &key.parent).into_iter().skip(children.finished) {
            let ForeignKey { child, parent, .. } = &schema.foreign_keys[number];
            let old = write.old.as_ref().filter(|_| parent.columns.iter().any(|column| write.changes(column)));
            let values = old.and_then(|old| parent.values(old));

            while let Some(values) = &values
                && let Some((index, entry)) = self.lock_match(task, child, values, children.after.as_ref())?
            {
                let cascade = self.cascade(task, number, write, chain, (index, &entry))?;
                children.after = Some(entry);
                if cascade.is_some() {
                    return Ok(cascade);
                }
            }
            *children = Children { finished: children.finished + 1, after: None };
        }
        Ok(None)
    }

    /// Locks a child's row, unless the foreign key forbids the parent's write.
    fn cascade(
        &mut self,
        task: &Task,
        number: usize,
        parent: &Write,
        chain: &[Write],
        (index, entry): (usize, &Entry),
    ) -> Progress<Option<Write>> {
        let key = &self.schema.foreign_keys[number];
        let table = key.child.table;
        let action = key.cascade(parent.new.as_ref()).ok_or(Error::Referenced(number))?;
        // An update that comes back to a table could go round forever.
        if action != Action::Delete && chain.iter().any(|write| write.table == table && write.new.is_some()) {
            return Err(Error::Referenced(number).into());
        }
        if chain.len() >= MAX_DEPTH {
            return Err(Error::CascadeTooDeep.into());
        }

        let position = self.row_position(table, index, entry);
        self.locks.lock_table(task.session, table, Mode::Exclusive);
        self.acquire(task, Mode::Exclusive, LockKind::Record, &position)?;

        let Some(old) = self.record(&position).and_then(Record::newest) else { return Ok(None) };
        let new = match action {
            Action::Update(assignments) => {
                Some(cascaded(&self.schema.tables[table], &old, &assignments).ok_or(Error::Referenced(number))?)
            }
            _ => None,
        };
        Ok(Write::new(table, Some(old), new).map(|write| write.caused_by(number)))
    }

    /// Locks and returns the next live entry with these values, and its index. If there is none, it locks the gap.
    fn lock_match(
        &mut self,
        task: &Task,
        side: &Reference,
        values: &[Datum],
        after: Option<&Entry>,
    ) -> Progress<Option<(usize, Entry)>> {
        let table = side.table;
        let name = &self.schema.tables[table].name;
        let index = self.schema.tables[table].index_on(&side.columns).ok_or_else(|| {
            Error::invalid(say!(
                "A foreign key needs an index on its columns in “{name}”. Add one.",
                "外键要求“{name}”的相应列上有索引。请添加索引。"
            ))
        })?;
        self.locks.lock_table(task.session, table, Mode::Shared);

        let locks_gaps = self.locks_gaps(task.session);
        let equal = self.starting_with(table, index, values);
        for offset in equal.clone() {
            let Record { entry, is_deleted, .. } = &self.tables[table][index][offset];
            if Some(entry) <= after {
                continue;
            }

            let found = (!is_deleted).then(|| (index, entry.clone()));
            let kind = if *is_deleted && locks_gaps { LockKind::NextKey } else { LockKind::Record };
            self.acquire_for_check(task, Mode::Shared, kind, &self.position(table, index, offset))?;
            if found.is_some() {
                return Ok(found);
            }
        }

        if locks_gaps {
            self.acquire_for_check(task, Mode::Shared, LockKind::Gap, &self.position(table, index, equal.end))?;
        }
        Ok(None)
    }
}
