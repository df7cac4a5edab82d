//! A query's walk through an index, and the plain reads on it.

use super::InnoDb;
use super::pass::Pass;
use crate::encoding::{Encode, Encoding};
use crate::plan::Plan;
use crate::query::Locking;
use crate::schema::{Entry, Isolation, Schema};
use crate::storage::{Progress, Task};
use crate::value::Row;

/// Where a scan goes on.
#[derive(Clone, Default)]
pub(crate) struct Scan {
    pub pass: usize,
    pub(super) place: Place,
    /// In this pass, whether or not the row matched.
    pub has_read_row: bool,
    /// The number of rows that have matched.
    pub matches: usize,
}

#[derive(Clone, Default, PartialEq, Eq)]
pub(super) enum Place {
    #[default]
    Start,
    /// The record that it has stopped at, which may be gone.
    At(Entry),
    /// It has stopped with a new lock on this entry of a secondary index, and will lock the row next.
    Locked(Entry),
    After(Entry),
}

/// One step of a scan.
pub(super) struct Scanner<'a> {
    pub engine: &'a mut InnoDb,
    pub schema: &'a Schema,
    pub task: &'a Task<'a>,
    pub plan: &'a Plan,
    pub pass: Pass<'a>,
    pub scan: &'a mut Scan,
}

/// What a scan has made of a record.
pub(super) struct Visit {
    /// If it matches.
    pub row: Option<Row>,
    pub ends_pass: bool,
}

encode_fields!(Scan { pass, place, has_read_row, matches });

impl Visit {
    pub const NEXT: Visit = Visit { row: None, ends_pass: false };
    pub const END: Visit = Visit { row: None, ends_pass: true };
}

impl InnoDb {
    /// The next row that matches. A locking read returns its newest version, once it is locked.
    pub(super) fn next_match(&mut self, task: &Task, plan: &Plan, scan: &mut Scan) -> Progress<Option<Row>> {
        let schema = &*self.schema.clone();
        let locking = self.locking(task);
        // A locking read stops at its limit in the order of its index, whatever the order of the result.
        let reads_all = plan.needs_sort || (locking.is_none() && !task.query.key_order.is_empty());
        let limit = if reads_all && plan.limit > 0 { usize::MAX } else { plan.limit };

        while scan.matches < limit
            && task.found.is_none()
            && let Some(pass) = Pass::of(scan, schema, task.query, plan)
        {
            let Visit { row, ends_pass } = Scanner { engine: self, schema, task, plan, pass, scan }.step(locking)?;
            if ends_pass {
                *scan = Scan { pass: scan.pass + 1, matches: scan.matches, ..Scan::default() };
            }
            if row.is_some() {
                scan.matches += 1;
                return Ok(row);
            }
        }
        Ok(None)
    }
}

impl Scanner<'_> {
    fn step(&mut self, locking: Option<Locking>) -> Progress<Visit> {
        let table = self.task.query.table;
        let boundary = self.boundary();
        let offset = if self.pass.is_descending { boundary.checked_sub(1) } else { Some(boundary) };
        let entry = offset.and_then(|offset| self.engine.position(table, self.pass.index, offset).entry);

        match locking {
            Some(Locking { mode, .. }) => {
                self.engine.locks.lock_table(self.task.session, table, mode);
                // A descending pass starts with the gap above its range, and an ascending one can run off the index.
                let is_at_top = if self.pass.is_descending { self.scan.place == Place::Start } else { entry.is_none() };
                if is_at_top {
                    self.lock_gap(mode, boundary)?;
                }
            }
            None => self.engine.open_view(self.task.session),
        }

        let Some((offset, entry)) = offset.zip(entry) else { return Ok(Visit::END) };
        let visit = match locking {
            Some(locking) => self.lock_and_read(locking, offset, &entry)?,
            None => self.read(offset, &entry)?,
        };
        self.scan.place = Place::After(entry);
        Ok(visit)
    }

    /// The number of records below the point that the scan has reached.
    fn boundary(&self) -> usize {
        let Pass { index, ref range, is_descending, .. } = self.pass;
        self.engine.tables[self.task.query.table][index].partition_point(|record| {
            let (order, includes_equal) = match &self.scan.place {
                Place::Start => (range.locate(&record.entry), is_descending),
                Place::At(entry) | Place::Locked(entry) => (record.entry.cmp(entry), is_descending),
                Place::After(entry) => (record.entry.cmp(entry), !is_descending),
            };
            order.is_lt() || (order.is_eq() && includes_equal)
        })
    }

    /// A plain read. Only without a read view can it tell that other sessions have run between two records.
    fn read(&self, offset: usize, entry: &Entry) -> Progress<Visit> {
        let Task { session, query, .. } = *self.task;
        let index = self.pass.index;
        if self.pass.range.locate(entry).is_ne() {
            return Ok(Visit::END);
        }

        let is_dirty = self.engine.transactions[session].isolation == Isolation::ReadUncommitted;
        if is_dirty {
            self.task.pace.step()?;
            if self.engine.tables[query.table][index][offset].is_deleted {
                return Ok(Visit::NEXT);
            }
        }

        let row = if is_dirty && self.plan.is_covering {
            self.engine.indexed_row(query.table, index, entry)
        } else {
            let record = self.engine.record(&self.engine.row_position(query.table, index, entry));
            let row = record.and_then(|record| self.engine.visible(session, record));
            // A secondary index has an entry for each version.
            row.filter(|row| self.schema.tables[query.table].entry(index, row) == *entry)
        };

        let Some(row) = row else { return Ok(Visit::NEXT) };
        let is_match = self.task.matches(self.schema, &row)?;
        Ok(Visit { row: is_match.then_some(row), ends_pass: self.pass.ends_after(is_match) })
    }
}

impl Encode for Place {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Place::Start => out.variant(0, &[]),
            Place::At(entry) => out.variant(1, &[entry]),
            Place::Locked(entry) => out.variant(2, &[entry]),
            Place::After(entry) => out.variant(3, &[entry]),
        }
    }
}
