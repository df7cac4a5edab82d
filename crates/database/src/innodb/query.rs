//! The execution of a query, as steps between which it can wait or pause.

use super::insert::Insertion;
use super::scan::Scan;
use super::write::Write;
use super::{InnoDb, Record};
use crate::plan::{Plan, is_ordered_beyond};
use crate::query::{Action, Locking, Query};
use crate::schema::{Isolation, PRIMARY};
use crate::statement::Mode;
use crate::storage::{Outcome, Progress, Task};
use crate::value::Row;

/// How far a query has got.
#[derive(Clone, Default)]
pub(super) struct Cursor {
    /// The length of the undo log before it.
    pub undo_start: usize,
    scan: Scan,
    pub insertion: Insertion,
    /// The write of the current row, and then those of the cascades that it has reached.
    pub writes: Vec<Write>,
    /// The rows that a read has found, or that a write will change once its scan has ended.
    rows: Vec<Row>,
    pub count: usize,
    /// It follows from `count` and the undo log.
    pub unchanged: usize,
}

encode_fields!(Cursor { undo_start, scan, insertion, writes, rows, count; unchanged });

impl Cursor {
    pub fn new(undo_start: usize, found: Option<&Row>) -> Cursor {
        Cursor { undo_start, rows: Vec::from_iter(found.cloned()), ..Cursor::default() }
    }
}

impl InnoDb {
    pub(super) fn advance(&mut self, task: &Task, cursor: &mut Cursor) -> Progress<Outcome> {
        let query = task.query;
        match &query.action {
            Action::Insert(_, on_conflict) => self.insert(task, on_conflict, cursor)?,
            Action::Select(_) => self.collect(task, &Plan::of(&self.schema, query), cursor)?,
            Action::Update(_) | Action::Delete => self.modify(task, &Plan::of(&self.schema, query), cursor)?,
        }

        // Its commit follows at once, but `NOWAIT` and `SKIP LOCKED` can still meet its locks.
        let transaction = &self.transactions[task.session];
        if transaction.is_autocommit && transaction.compound.0.is_none() && self.locking(task).is_some() {
            task.pace.step()?;
        }
        Ok(Outcome {
            rows: std::mem::take(&mut cursor.rows),
            count: cursor.count,
            unchanged: cursor.unchanged,
            generated: Vec::from_iter(cursor.insertion.keys.first_used),
        })
    }

    /// How a query locks what it reads. At serializable, the plain reads of a transaction take share locks.
    pub(super) fn locking(&self, task: &Task) -> Option<Locking> {
        let transaction = &self.transactions[task.session];
        let shares = transaction.isolation == Isolation::Serializable && !transaction.is_autocommit;
        let Locking { mode, wait } = task.query.locking().or(shares.then_some(Locking::blocking(Mode::Shared)))?;
        Some(Locking { mode: if mode > Mode::Shared { Mode::Exclusive } else { Mode::Shared }, wait })
    }

    /// Finishes the scan. A sort comes after it, so it locks the rows beyond the limit too.
    fn collect(&mut self, task: &Task, plan: &Plan, cursor: &mut Cursor) -> Progress<()> {
        while let Some(row) = self.next_match(task, plan, &mut cursor.scan)? {
            cursor.rows.push(row);
        }

        if plan.needs_sort || !task.query.key_order.is_empty() {
            task.query.sort(&self.schema, &mut cursor.rows)?;
            cursor.rows.truncate(plan.limit);
        }
        Ok(())
    }

    /// An update or a delete.
    fn modify(&mut self, task: &Task, plan: &Plan, cursor: &mut Cursor) -> Progress<()> {
        let query = task.query;
        if self.scans_first(query, plan) {
            self.collect(task, plan, cursor)?;
        }

        loop {
            self.flush(task, &mut cursor.writes)?;
            let old = match self.next_collected(query.table, &mut cursor.rows) {
                None => self.next_match(task, plan, &mut cursor.scan)?,
                collected => collected,
            };

            let Some(old) = old else { return Ok(()) };
            let new = (query.action != Action::Delete).then(|| query.updated(&self.schema, &old, None)).transpose()?;
            let write = Write::new(query.table, Some(old), new);
            cursor.unchanged += usize::from(write.is_none());
            cursor.writes.extend(write);
            cursor.count += 1;
        }
    }

    /// Whether a write locks all its rows before it changes one. An update of the index that it scans would otherwise meet
    /// its rows again.
    fn scans_first(&self, query: &Query, plan: &Plan) -> bool {
        let mut columns = self.schema.tables[query.table].entry_columns(plan.index);
        let is_ordered_update = query.action != Action::Delete && is_ordered_beyond(&self.schema, query, &[]);
        plan.needs_sort || is_ordered_update || columns.any(|column| query.may_change(&self.schema, column))
    }

    /// Reads a collected row again, because a cascade may have changed or deleted it.
    fn next_collected(&self, table: usize, rows: &mut Vec<Row>) -> Option<Row> {
        std::iter::from_fn(|| (!rows.is_empty()).then(|| rows.remove(0))).find_map(|row| {
            let entry = self.schema.tables[table].entry(PRIMARY, &row);
            self.record(&self.row_position(table, PRIMARY, &entry)).and_then(Record::newest)
        })
    }
}
