//! One statement's footprint, given what all of them are known to delete and to move.

use super::layout::{Candidate, Layout};
use super::{Footprint, Span, Use};
use crate::expression::Expression;
use crate::foreign_key::ForeignKey;
use crate::plan::Plan;
use crate::query::{Action, Locking, OnConflict, Query};
use crate::schema::{Engine, Entry, PRIMARY, Schema};
use crate::statement::{Mode, Statement};
use std::collections::BTreeSet;
use std::ops::Range;

pub(super) struct Survey<'a> {
    schema: &'a Schema,
    layout: &'a Layout,
    known: &'a [Footprint],
    is_serializable: bool,
    /// The table, the index and the row of each initial entry that may leave its place.
    unstable: BTreeSet<(usize, usize, usize)>,
}

/// How far a search locks beyond the entries that it looks for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    Entries,
    Gaps,
    Neighbours,
}

impl<'a> Survey<'a> {
    pub fn new(schema: &'a Schema, layout: &'a Layout, known: &'a [Footprint], is_serializable: bool) -> Survey<'a> {
        let mut unstable = BTreeSet::new();
        for footprint in known {
            let indexes = BTreeSet::from_iter(footprint.removals.iter().map(|span| (span.table, span.index)));
            for (table, index) in indexes {
                let written = footprint.rows.iter().filter(|((own, _), used)| *own == table && **used == Use::Write);
                unstable.extend(written.map(|((_, row), _)| (table, index, *row)));
            }
        }
        Survey { schema, layout, known, is_serializable, unstable }
    }

    pub fn footprint(&self, number: usize, statement: &Statement) -> Footprint {
        let mut out = Footprint::default();
        // PostgreSQL's predicate locks cover whole pages.
        let is_coarse = self.is_serializable && self.schema.engine == Engine::Postgres;
        match statement {
            Statement::Query(query) if !is_coarse && self.is_confined(query) => match query.action {
                Action::Insert(..) => self.insert(number, query, &mut out),
                _ => self.search_and_write(query, &mut out),
            },
            // A write can take share locks on the tables that it only reads.
            _ => statement
                .queries()
                .iter()
                .for_each(|it| self.whole(it.table, self.use_of(it).max(Use::Share), &mut out)),
        }
        out
    }

    fn use_of(&self, query: &Query) -> Use {
        match query.action {
            Action::Select(None) if !self.is_serializable => Use::Read,
            Action::Select(Some(locking)) if locking.mode > Mode::Shared => Use::Lock,
            Action::Select(_) => Use::Share,
            _ => Use::Write,
        }
    }

    /// Whether its plan is the same in every run, and it neither cascades nor changes a primary key.
    fn is_confined(&self, query: &Query) -> bool {
        let is_variable = |part: &Expression| matches!(part, Expression::Variable(_));
        let plan = Plan::of(self.schema, query);
        let has_fixed_plan = !query.conditions.iter().any(|it| it.contains(&is_variable))
            || (plan.index == PRIMARY && plan.finds_one_row());

        let is_referenced = |key: &ForeignKey| {
            let is_changed = key.parent.columns.iter().any(|column| query.may_change(self.schema, column));
            key.parent.table == query.table && (query.action == Action::Delete || is_changed)
        };
        let mut changed = self.changed_indexes(query);
        let moves_row = match query.action {
            Action::Insert(_, OnConflict::Replace) => true,
            Action::Insert(..) => changed.next().is_some(),
            _ => changed.next() == Some(PRIMARY),
        };
        has_fixed_plan && !moves_row && !self.schema.foreign_keys.iter().any(is_referenced)
    }

    fn changed_indexes(&self, query: &Query) -> impl Iterator<Item = usize> {
        let indexes = self.schema.tables[query.table].indexes().iter().enumerate();
        indexes.filter_map(|(position, index)| {
            let is_filtered = index.predicate.is_some() && !query.assignments().is_empty();
            (is_filtered || index.columns.iter().any(|column| query.may_change(self.schema, column)))
                .then_some(position)
        })
    }

    fn search_and_write(&self, query: &Query, out: &mut Footprint) {
        let table = query.table;
        self.search(query, out);
        let written = Vec::from_iter(out.rows.keys().map(|(_, row)| *row));

        for (index, entries) in self.layout.indexes[table].iter().enumerate().filter(|_| query.action == Action::Delete)
        {
            let positions = (0..entries.len()).filter(|position| written.binary_search(&entries[*position].1).is_ok());
            let cells = positions.map(|position| 2 * position + 1..2 * position + 2);
            let all = cells.reduce(|first, last| first.start..last.end);
            out.removals.extend(all.map(|cells| Span { table, index, cells }));
        }
        for index in self.changed_indexes(query) {
            out.moves.push(self.everywhere(table, index));
            out.removals.push(self.everywhere(table, index));
            out.advances.insert(table);
            if self.schema.tables[table].indexes()[index].is_unique {
                self.cover(table, index, 0..self.layout.tables[table].len(), Reach::Entries, Use::Share, out);
            }
        }
        out.writes.clone_from(&out.removals);

        // PostgreSQL checks an unchanged reference again in a row that the transaction has written.
        if !out.moves.is_empty() || (self.schema.engine == Engine::Postgres && !query.assignments().is_empty()) {
            self.foreign_keys(table).for_each(|key| self.whole(key.parent.table, Use::Share, out));
        }
    }

    fn search(&self, query: &Query, out: &mut Footprint) {
        let plan = Plan::of(self.schema, query);
        let used = self.use_of(query);
        let entries = &self.layout.indexes[query.table][plan.index];
        for range in &plan.ranges {
            let start = entries.partition_point(|(entry, _)| range.locate(entry).is_lt());
            let found = start..entries.partition_point(|(entry, _)| range.locate(entry).is_le());
            let reach = match self.schema.engine {
                Engine::InnoDb if used == Use::Read => Reach::Entries,
                Engine::InnoDb if range.is_range() || plan.is_descending || plan.extrema.is_some() => Reach::Neighbours,
                Engine::InnoDb
                    if range.is_unique && found.len() == 1 && self.is_stable(query.table, plan.index, start) =>
                {
                    Reach::Entries
                }
                Engine::InnoDb => Reach::Gaps,
                Engine::Postgres => Reach::Entries,
            };
            self.cover(query.table, plan.index, found, reach, used, out);
        }
    }

    fn insert(&self, number: usize, query: &Query, out: &mut Footprint) {
        let table = query.table;
        let candidates = self.layout.tables[table].iter().enumerate();
        let own = Vec::from_iter(candidates.filter(|(_, candidate)| candidate.inserter == Some(number)));
        if own.is_empty() {
            return self.whole(table, Use::Write, out);
        }

        // In InnoDB, a row that is undone or that meets a duplicate can leave a lock on the gap.
        let is_clean =
            self.schema.engine == Engine::Postgres || own.iter().all(|(_, row)| self.cannot_fail(table, row));
        let reach = if is_clean { Reach::Entries } else { Reach::Neighbours };
        for (row, candidate) in own {
            out.touch((table, row), Use::Write);
            out.advances.insert(table);
            out.generates.extend(candidate.highest.is_some().then_some(table));

            for index in 0..self.layout.indexes[table].len() {
                let places = self.places(table, index, candidate, false);
                let span = Span {
                    table,
                    index,
                    cells: 2 * places.start + 1..2 * places.end + usize::from(candidate.highest.is_some()),
                };
                out.moves.extend(candidate.highest.is_some().then(|| span.clone()));
                out.writes.push(span);

                if self.schema.tables[table].indexes()[index].is_unique {
                    self.cover(
                        table,
                        index,
                        self.places(table, index, candidate, true),
                        Reach::Entries,
                        Use::Write,
                        out,
                    );
                }
                if !is_clean {
                    let is_upsert = matches!(query.action, Action::Insert(_, OnConflict::Update { .. }));
                    let (reach, used) = if is_upsert { (reach, Use::Lock) } else { (Reach::Gaps, Use::Share) };
                    self.cover(table, index, self.places(table, index, candidate, true), reach, used, out);
                }
            }

            for ForeignKey { child, parent, .. } in self.foreign_keys(table) {
                let Some(values) = child.values(&candidate.row).filter(|_| query.assignments().is_empty()) else {
                    self.whole(parent.table, Use::Share, out);
                    continue;
                };
                let action = Action::Select(Some(Locking::blocking(Mode::Shared)));
                self.search(&Query::lookup(parent.table, action, &parent.columns, &values), out);
            }
        }
    }

    fn cannot_fail(&self, table: usize, candidate: &Candidate) -> bool {
        let definition = &self.schema.tables[table];
        let is_new = |index: usize| {
            let is_moved = self.known.iter().flat_map(|it| &it.moves).any(|it| (it.table, it.index) == (table, index));
            !definition.indexes()[index].is_unique
                || (!is_moved && self.places(table, index, candidate, true).len() == 1)
        };
        candidate.highest.is_none()
            && definition.check(self.schema.engine, &candidate.row).is_ok()
            && self.foreign_keys(table).next().is_none()
            && (0..definition.indexes().len()).all(is_new)
    }

    /// The positions of the entries that a new row may have, or with `by_unique`, may duplicate.
    fn places(&self, table: usize, index: usize, candidate: &Candidate, by_unique: bool) -> Range<usize> {
        let definition = &self.schema.tables[table];
        let own = &definition.indexes()[index];
        let width =
            if by_unique && own.is_unique { own.columns.len() } else { definition.entry_columns(index).count() };
        let entries = &self.layout.indexes[table][index];
        let [low, high]: [Entry; 2] = [&candidate.row, candidate.highest.as_ref().unwrap_or(&candidate.row)]
            .map(|row| definition.entry(index, row));
        entries.partition_point(|(it, _)| it[..width] < low[..width])
            ..entries.partition_point(|(it, _)| it[..width] <= high[..width])
    }

    /// Adds a search that finds the entries at these positions.
    fn cover(&self, table: usize, index: usize, found: Range<usize>, reach: Reach, used: Use, out: &mut Footprint) {
        let entries = &self.layout.indexes[table][index];
        let is_stable = |position: &usize| self.is_stable(table, index, *position);
        let around = match reach {
            Reach::Entries => found.clone(),
            Reach::Gaps | Reach::Neighbours => {
                let below = (0..found.start).rfind(is_stable).unwrap_or(0);
                below..(found.end..entries.len()).find(is_stable).map_or(entries.len(), |above| above + 1)
            }
        };

        let span = Span { table, index, cells: 2 * around.start..2 * around.end + 1 };
        let locked = if reach == Reach::Neighbours { around } else { found.clone() };
        for position in locked {
            let used = if found.contains(&position) { used } else { used.min(Use::Lock) };
            out.touch((table, entries[position].1), used);
        }
        for mover in self.known.iter().filter(|other| other.moves.iter().any(|moved| moved.meets(&span))) {
            let moved = mover.rows.iter().filter(|((own, _), used)| *own == table && **used == Use::Write);
            moved.for_each(|(row, _)| out.touch(*row, used));
        }
        out.scans.push(span);
    }

    fn is_stable(&self, table: usize, index: usize, position: usize) -> bool {
        let row = self.layout.indexes[table][index][position].1;
        self.layout.tables[table][row].inserter.is_none() && !self.unstable.contains(&(table, index, row))
    }

    /// A write can reach every table that foreign keys connect with its own.
    fn whole(&self, table: usize, used: Use, out: &mut Footprint) {
        let mut tables = BTreeSet::from([table]);
        for _ in self.schema.foreign_keys.iter().filter(|_| used == Use::Write) {
            for ends in self.schema.foreign_keys.iter().map(|key| [key.child.table, key.parent.table]) {
                if ends.iter().any(|end| tables.contains(end)) {
                    tables.extend(ends);
                }
            }
        }

        for table in tables {
            let spans = (0..self.layout.indexes[table].len()).map(|index| self.everywhere(table, index));
            // The last stands for the rows whose values only a run knows.
            (0..=self.layout.tables[table].len()).for_each(|row| out.touch((table, row), used));
            out.scans.extend(spans.clone());
            if used == Use::Write {
                for all in [&mut out.writes, &mut out.removals, &mut out.moves] {
                    all.extend(spans.clone());
                }
                out.generates.insert(table);
                out.advances.insert(table);
            }
        }
    }

    fn everywhere(&self, table: usize, index: usize) -> Span {
        Span { table, index, cells: 0..2 * self.layout.tables[table].len() + 1 }
    }

    fn foreign_keys(&self, child: usize) -> impl Iterator<Item = &ForeignKey> {
        self.schema.foreign_keys.iter().filter(move |key| key.child.table == child)
    }
}
