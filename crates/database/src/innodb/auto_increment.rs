//! `AUTO_INCREMENT`, with the default `innodb_autoinc_lock_mode = 2`, which takes no table lock.

use crate::error::Error;
use crate::schema::Engine;
use crate::storage::Task;
use crate::table::Table;
use crate::value::{Datum, Row};

/// The keys that an insert has taken from its table's counter. Those that it does not use are lost.
#[derive(Clone, Default)]
pub(super) struct Keys {
    /// The position of the first row that needed one.
    since: Option<usize>,
    next: i64,
    end: i64,
    /// The key of the first inserted row that needed one: `LAST_INSERT_ID()`.
    pub first_used: Option<i64>,
}

encode_fields!(Keys { since, next, end, first_used });

impl Keys {
    /// The insert's row at this position, with a key in place of 0. It keeps that key until [`Keys::consume`].
    pub fn complete(&mut self, task: &Task, table: &Table, position: usize) -> Result<Row, Error> {
        let mut row = task.rows[position].clone();
        let definition = table.generated().filter(|_| table.generated_key(&row) == Some(0));
        let Some((definition, counter)) = definition.zip(task.next_key) else { return Ok(row) };

        // It reserves a key for every row, even for those that have their own.
        if self.next >= self.end {
            let count = task.rows.len() + *self.since.get_or_insert(position) - position;
            self.next = counter.get();
            self.end = self.next.saturating_add(count as i64);
            counter.set(self.end);
        }

        definition.column().set(&mut row, definition.kind.stored(Engine::InnoDb, Datum::Int(self.next))?);
        table.derive(Engine::InnoDb, &mut row)?;
        Ok(row)
    }

    /// The row at this position has been inserted. One that is ignored or becomes an update leaves its key to the next.
    pub fn consume(&mut self, task: &Task, table: &Table, position: usize) {
        match table.generated_key(&task.rows[position]) {
            Some(0) => {
                self.first_used.get_or_insert(self.next);
                self.next = self.next.saturating_add(1);
            }
            Some(key) => self.next = self.next.max(key.saturating_add(1)),
            None => {}
        }
    }
}

/// Moves the counter past a row that has been written.
pub(super) fn observe(task: &Task, table: &Table, row: &Row) {
    if let Some((key, counter)) = table.generated_key(row).zip(task.next_key) {
        counter.set(counter.get().max(key.saturating_add(1)));
    }
}
