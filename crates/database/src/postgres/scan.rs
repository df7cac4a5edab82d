//! Sequential and index scans: which tuples a query reads, and in which order.

use super::Postgres;
use super::serializable::Target;
use crate::database::Session;
use crate::error::Error;
use crate::plan::Plan;
use crate::query::{Access, RowOrder};
use crate::schema::{Isolation, PRIMARY, sorted};
use crate::storage::Task;
use crate::value::Row;

#[derive(Clone, Default)]
pub(super) struct Scan {
    /// The next is last.
    pending: Vec<Visit>,
    /// Whether serializable snapshot isolation has been told of those reads already.
    has_read: bool,
    /// The number of results that ends it.
    limit: Option<usize>,
}

#[derive(Clone, Copy)]
struct Visit {
    tuple: usize,
    is_visible: bool,
}

encode_fields!(Scan { pending, has_read, limit });
encode_fields!(Visit { tuple, is_visible });

impl Scan {
    /// The positions in the heap that it refers to.
    pub fn tuples(&mut self) -> impl Iterator<Item = &mut usize> {
        self.pending.iter_mut().map(|visit| &mut visit.tuple)
    }
}

impl Postgres {
    /// Finds the tuples that a query will visit, so that the snapshot need not be kept.
    pub(super) fn scan(&mut self, task: &Task, snapshot: u32) -> Result<Scan, Error> {
        let Task { session, query, .. } = *task;
        let plan = Plan::of(&self.schema, query);
        if plan.is_empty() || plan.limit == 0 {
            return Ok(Scan::default());
        }

        // A program's read has an implicit ORDER BY: the index's columns, and then the key.
        let has_implicit_order = query.is_select() && !self.schema.tables[query.table].is_typed();
        let is_sequential = plan.access() == Access::TableScan && !has_implicit_order;
        let sorts_entries =
            has_implicit_order && plan.index != PRIMARY && query.order.is_empty() && plan.extrema.is_none();

        let visit = |(tuple, _)| Visit { tuple, is_visible: self.heap[tuple].is_visible(session, snapshot) };
        let mut pending: Vec<Visit> = self.heap.of(query.table).map(visit).collect();
        if is_sequential {
            self.dependencies.lock(session, Target::Table(query.table));
        } else {
            self.dependencies.lock(session, Target::Index(query.table, plan.index));
            pending = self.through_index(query.table, &plan, &pending);
            pending = self.in_order(query.row_order, pending);
        }

        // A sequential scan reads a whole page at once, and rows are sorted before they are locked.
        let is_serializable = self.transactions[session].isolation == Isolation::Serializable;
        let has_read = is_sequential || sorts_entries || plan.needs_sort || !is_serializable;
        if has_read {
            pending.iter().try_for_each(|visit| self.read(session, *visit))?;
            pending.retain(|it| it.is_visible && task.matches(&self.schema, &self.heap[it.tuple].row) != Ok(false));
        }

        let rows = pending.iter().map(|visit| &self.heap[visit.tuple].row);
        if plan.needs_sort || !query.key_order.is_empty() {
            let order = query.chosen_ordering(&self.schema, &rows.collect::<Vec<_>>())?;
            pending = order.into_iter().map(|position| pending[position]).collect();
        } else if sorts_entries {
            let entries = rows.map(|row| self.schema.tables[query.table].entry(plan.index, row));
            pending = sorted(entries.zip(0_usize..)).into_iter().map(|(_, position)| pending[position]).collect();
        }

        pending.reverse();
        Ok(Scan { pending, has_read, limit: Some(plan.limit).filter(|limit| *limit != usize::MAX) })
    }

    /// The tuple of a row that the statement has read already.
    pub(super) fn revisit(&self, session: Session, table: usize, row: &Row, snapshot: u32) -> Scan {
        let found = self.heap.of(table).find(|(_, it)| it.row.key == row.key && it.is_visible(session, snapshot));
        let pending = Vec::from_iter(found.map(|(tuple, _)| Visit { tuple, is_visible: true }));
        Scan { pending, has_read: true, limit: None }
    }

    fn in_order(&self, order: RowOrder, visits: Vec<Visit>) -> Vec<Visit> {
        let places: Vec<usize> = match order {
            RowOrder::Index => return visits,
            RowOrder::Bitmap => visits.iter().map(|visit| self.heap[visit.tuple].chain as usize).collect(),
            RowOrder::Sequential => visits.iter().map(|visit| visit.tuple).collect(),
        };
        sorted(places.into_iter().zip(0_usize..)).into_iter().map(|(_, position)| visits[position]).collect()
    }

    /// The tuples that the index's entries lead to. It follows each chain up to the version that the snapshot sees.
    fn through_index(&self, table: usize, plan: &Plan, visits: &[Visit]) -> Vec<Visit> {
        let table = &self.schema.tables[table];
        let index = &table.indexes()[plan.index];
        let entries = sorted(visits.iter().enumerate().filter_map(|(position, visit)| {
            let tuple = &self.heap[visit.tuple];
            let is_found = tuple.is_indexed(plan.index)
                && index.includes(&tuple.row)
                && plan.contains(&table.entry(plan.index, &tuple.row));
            // Null is last, except in a program's table.
            let values = index
                .columns
                .iter()
                .map(|column| column.of(&tuple.row))
                .map(|it| (table.is_typed() && it.is_null(), it));
            is_found.then(|| (values.collect::<Vec<_>>(), tuple.chain, position))
        }));

        let mut chains: Vec<_> = entries.chunk_by(|one, other| one.1 == other.1).collect();
        if plan.is_descending {
            chains.reverse();
        }

        let mut found = Vec::new();
        for chain in chains {
            let versions = chain.iter().map(|(_, _, position)| visits[*position]);
            let hidden = versions.clone().take_while(|visit| !visit.is_visible).count();
            found.extend(versions.take(hidden + 1));
        }
        found
    }

    /// The next visible tuple that satisfies the conditions, unless the query has enough results.
    pub(super) fn next_match(&mut self, task: &Task, scan: &mut Scan, results: usize) -> Result<Option<usize>, Error> {
        while scan.limit != Some(results)
            && let Some(visit) = scan.pending.pop()
        {
            if !scan.has_read {
                self.read(task.session, visit)?;
            }
            if visit.is_visible && task.matches(&self.schema, &self.heap[visit.tuple].row)? {
                return Ok(Some(visit.tuple));
            }
        }
        Ok(None)
    }

    /// Tells serializable snapshot isolation of a read, and of the write that the snapshot has missed.
    fn read(&mut self, session: Session, visit: Visit) -> Result<(), Error> {
        let tuple = &self.heap[visit.tuple];
        self.dependencies.read(session, if visit.is_visible { tuple.xmax } else { tuple.xmin })?;
        if visit.is_visible && !tuple.is_created_by(session) {
            self.dependencies.lock(session, Target::Tuple(tuple.table, visit.tuple));
        }
        Ok(())
    }
}
