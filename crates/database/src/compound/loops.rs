//! The nested loops of a block.
//!
//! InnoDB locks each row as its loop reaches it. PostgreSQL joins and sorts the rows of its snapshot first, and then locks
//! or writes each result, whose conditions it checks again if a row has changed.

use super::journal::Run;
use super::plan::Timing;
use super::{Block, Rows, Source, Subquery, SubqueryKind, localised};
use crate::error::Error;
use crate::expression::{Expression, Function, Scope};
use crate::plan::Plan;
use crate::projection::{Projection, ordering};
use crate::query::{Action, Locking, Query, Wait};
use crate::schema::{Column, Engine};
use crate::statement::{Mode, Output};
use crate::storage::Progress;
use crate::value::{Datum, Row};

/// Receives the slots of each result.
pub(super) type Sink<'s, 'a> = &'s mut dyn FnMut(&mut Run<'a>, &mut [Datum]) -> Progress<()>;
/// Receives the slots of each row, and says whether the loop goes on.
type Body<'s, 'a> = &'s mut dyn FnMut(&mut Run<'a>, &mut [Datum]) -> Progress<bool>;

/// What a block's loops have produced.
#[derive(Default)]
struct Produced {
    /// The slots of each row that has matched and is locked, including those that the offset skips.
    rows: Vec<Vec<Datum>>,
    /// The position of each source that is written, with the row's key.
    written: Vec<(usize, Datum)>,
    /// The writes that InnoDB makes once the loops have ended, each with the position of its source.
    deferred: Vec<(usize, Vec<Datum>)>,
}

impl<'a> Run<'a> {
    /// With `is_streamed`, the sink gets each result before the next row is read, if the plan allows that.
    pub fn block(&mut self, block: &Block, slots: &mut [Datum], is_streamed: bool, sink: Sink<'_, 'a>) -> Progress<()> {
        self.subqueries(block, Timing::First, slots)?;

        let has_loops = block.subqueries.iter().any(|subquery| block.timing(subquery) != Timing::First);
        match &block.sources[..] {
            _ if block.limit == Some(0) => Ok(()),
            [source] if source.table().is_some() && !has_loops && (!is_streamed || block.is_summary()) => {
                self.whole(block, source, slots, sink)
            }
            _ => self.nested(block, slots, sink),
        }
    }

    fn whole(&mut self, block: &Block, source: &Source, slots: &mut [Datum], sink: Sink<'_, 'a>) -> Progress<()> {
        let query = self.prepared(block.on_table(self.schema, source, slots), source);
        let outcome = self.query(&|_| query.clone(), None)?;
        self.count += if query.is_select() { 0 } else { outcome.count };
        self.keep_subset(block, source, outcome.rows.iter().map(|row| row.key.clone()).collect());

        let Output::Values(results) = query.output(self.schema.engine, (*outcome).clone())? else { return Ok(()) };
        self.deliver(block, results, slots, sink)
    }

    fn nested(&mut self, block: &Block, slots: &mut [Datum], sink: Sink<'_, 'a>) -> Progress<()> {
        let sources = block.ordered_sources();
        let is_ordered = block.order.is_empty() || sources.first().is_some_and(|outer| block.is_ordered_by(outer));
        let is_streamed = self.schema.engine == Engine::InnoDb && is_ordered && !block.is_summary();

        let mut produced = Produced::default();
        let mut joined = Vec::new();
        self.join(block, &sources, slots, &mut |run, slots| {
            run.subqueries(block, Timing::Result, slots)?;
            if is_streamed {
                return run.produce(block, slots, &mut produced, sink);
            }
            joined.push(Row { key: Datum::tuple(slots.to_vec()), value: Datum::Null });
            Ok(true)
        })?;

        if let Some(projection) = block.projection.as_ref().filter(|it| it.is_summary()) {
            let mut projection = projection.clone();
            let is_own = |slot| block.sources.iter().any(|source| source.slots.contains(&slot));
            let is_late = |slot| block.subqueries.iter().any(|it| it.slot == slot && block.timing(it) != Timing::First);
            let known = |slot| (!is_own(slot) && !is_late(slot)).then(|| Expression::Constant(slots[slot].clone()));
            projection.expressions_mut().for_each(|expression| expression.replace_slots(&known));

            let results = projection.apply(self.schema.engine, joined, &block.order)?;
            let results = results.into_iter().skip(block.offset).take(block.limit.unwrap_or(usize::MAX));
            return self.deliver(block, results.collect(), slots, sink);
        }

        let scopes: Vec<Scope> = joined.iter().map(|row| Scope::of(self.schema.engine, row)).collect();
        for position in ordering(&block.order, &scopes)? {
            slots.clone_from_slice(joined[position].key.parts());
            if !self.produce(block, slots, &mut produced, sink)? {
                break;
            }
        }

        for (position, mut slots) in produced.deferred {
            self.write(block, &block.sources[position], &mut slots)?;
        }
        for source in block.sources.iter().filter(|source| source.table().is_some()) {
            self.keep_subset(block, source, produced.rows.iter().map(|slots| key(source, slots).clone()).collect());
        }
        Ok(())
    }

    /// Calls `body` for each combination of rows that satisfies the conditions.
    fn join(&mut self, block: &Block, sources: &[&Source], slots: &mut [Datum], body: Body<'_, 'a>) -> Progress<()> {
        let (outer, inner) = match *sources {
            [] => return if self.matches(block, slots)? { body(self, slots).map(drop) } else { Ok(()) },
            [only] => {
                return self.scan(block, only, None, slots, &mut |run, slots| {
                    Ok(!run.matches(block, slots)? || body(run, slots)?)
                });
            }
            [outer, inner, ..] => (outer, inner),
        };

        let mut matched: Vec<Vec<Datum>> = Vec::new();
        let mut goes_on = true;
        self.scan(block, outer, Some(inner), slots, &mut |run, slots| {
            run.scan(block, inner, None, slots, &mut |run, slots| {
                let row = slots[inner.slots.clone()].to_vec();
                if (outer.is_semi && matched.contains(&row)) || !run.matches(block, slots)? {
                    return Ok(true);
                }
                matched.extend(outer.is_semi.then_some(row));
                goes_on = body(run, slots)?;
                Ok(goes_on && !inner.is_semi)
            })?;
            Ok(goes_on)
        })
    }

    /// Calls `body` for each row of a source that the conditions known so far allow.
    fn scan(
        &mut self,
        block: &Block,
        source: &Source,
        later: Option<&Source>,
        slots: &mut [Datum],
        body: Body<'_, 'a>,
    ) -> Progress<()> {
        let table = match &source.rows {
            Rows::Table(table) => table,
            Rows::Derived(derived) => return self.scan_derived(block, derived, later, slots, body),
        };

        let mut query =
            self.prepared(localised(block.search(source, table, later), self.schema, source, slots), source);
        // A limit can choose the index, but it counts the joined rows.
        if query.limit.is_some() {
            query.access = Some(Plan::of(self.schema, &query).access());
            query.limit = None;
        }
        query.action = match (self.schema.engine, query.action) {
            (Engine::Postgres, _) => Action::Select(None),
            (Engine::InnoDb, Action::Update(_)) if block.sources.len() > 1 => Action::Delete,
            (Engine::InnoDb, action) => action,
        };

        // MySQL first reads all the rows of a list after `IN`, and all the outer rows of a join without an index.
        let is_stored = later.is_some_and(|inner| source.is_semi || !block.looks_up(self.schema, source, inner));
        if self.schema.engine == Engine::Postgres || is_stored || Plan::of(self.schema, &query).needs_sort {
            if !query.is_select() {
                query.action = Action::Select(Some(Locking::blocking(Mode::Exclusive)));
            }
            for row in &self.query(&|_| query.clone(), None)?.rows {
                self.load(source, query.table, row, slots);
                if !body(self, slots)? {
                    break;
                }
            }
            return Ok(());
        }

        let start = self.position;
        let is_update = |source: &Source| source.table().is_some_and(|it| matches!(it.action, Action::Update(_)));
        let leads_update = later.is_some() && block.sources.iter().any(is_update);
        while let Some(row) = self.next_row(&query, start, leads_update)? {
            self.load(source, query.table, &row, slots);
            if !body(self, slots)? {
                break;
            }
        }
        Ok(())
    }

    fn scan_derived(
        &mut self,
        block: &Block,
        derived: &Block,
        later: Option<&Source>,
        slots: &mut [Datum],
        body: Body<'_, 'a>,
    ) -> Progress<()> {
        for row in self.results(derived, slots)? {
            slots[derived.results.clone()].clone_from_slice(&row);
            if self.hold(block.conditions_before(later), slots)? && !body(self, slots)? {
                break;
            }
        }
        Ok(())
    }

    /// Locks and writes the rows of one result, and passes it on. Returns whether the limit allows another.
    fn produce(
        &mut self,
        block: &Block,
        slots: &mut [Datum],
        produced: &mut Produced,
        sink: Sink<'_, 'a>,
    ) -> Progress<bool> {
        if self.schema.engine == Engine::Postgres && !self.lock(block, slots)? {
            return Ok(true);
        }

        for (position, source) in block.sources.iter().enumerate().filter(|(_, source)| source.is_written()) {
            let row = (position, key(source, slots).clone());
            if produced.written.contains(&row) {
                if self.schema.engine == Engine::Postgres {
                    return Ok(true);
                }
                continue;
            }

            if self.is_deferred(block, source) {
                produced.deferred.push((position, slots.to_vec()));
            } else if !self.write(block, source, slots)? {
                return Ok(true);
            }
            produced.written.push(row);
        }

        produced.rows.push(slots.to_vec());
        if produced.rows.len() > block.offset {
            let items = block.projection.iter().flat_map(|projection| &projection.items);
            let scope = Scope::new(self.schema.engine);
            let result = items.map(|item| item.with_values(slots).evaluate(&scope)).collect::<Result<_, _>>()?;
            self.deliver(block, vec![result], slots, sink)?;
        }
        Ok(block.limit.is_none_or(|limit| produced.rows.len() < limit.saturating_add(block.offset)))
    }

    /// Takes PostgreSQL's row locks, in the order of `FROM`. Returns whether the latest versions still match.
    fn lock(&mut self, block: &Block, slots: &mut [Datum]) -> Progress<bool> {
        for source in &block.sources {
            let Some(table) = source.table().filter(|it| matches!(it.action, Action::Select(Some(_)))) else {
                continue;
            };
            let outcome = self.query(&|_| table.clone(), Some(&self.row(source, table.table, slots)))?;
            let Some(latest) = outcome.rows.first() else { return Ok(false) };
            self.load(source, table.table, latest, slots);
        }
        Ok(self.hold(&block.conditions, slots)?)
    }

    /// InnoDB writes only the outer table while it reads, and only if the loops cannot meet the row again.
    fn is_deferred(&self, block: &Block, source: &Source) -> bool {
        let scans = block.scans(self.schema);
        let Some((_, query)) = scans.first().filter(|_| block.ordered_sources()[0] == source) else {
            return self.schema.engine == Engine::InnoDb;
        };

        let mut columns = self.schema.tables[query.table].entry_columns(Plan::of(self.schema, query).index);
        let is_joined_twice = scans.iter().skip(1).any(|(_, other)| other.table == query.table);
        self.schema.engine == Engine::InnoDb && (is_joined_twice || columns.any(|it| query.may_change(self.schema, it)))
    }

    /// Returns whether the row still matched.
    fn write(&mut self, block: &Block, source: &Source, slots: &mut [Datum]) -> Progress<bool> {
        let Some(table) = source.table() else { return Ok(false) };
        let query = |run: &Self| {
            let conditions = block.conditions.clone();
            let projection = block.projection.as_ref().map(|_| Projection::default());
            localised(Query { conditions, projection, ..table.clone() }, run.schema, source, slots)
        };

        let outcome = self.query(&query, Some(&self.row(source, table.table, slots)))?;
        self.count += outcome.count;
        if let Some(returned) = outcome.rows.first() {
            self.load(source, table.table, returned, slots);
        }
        Ok(outcome.count > 0)
    }

    fn matches(&mut self, block: &Block, slots: &mut [Datum]) -> Progress<bool> {
        if !self.hold(block.conditions_before(None), slots)? {
            return Ok(false);
        }
        self.subqueries(block, Timing::Filter, slots)?;
        Ok(self.hold(&block.conditions, slots)?)
    }

    fn hold<'e>(&self, conditions: impl IntoIterator<Item = &'e Expression>, slots: &[Datum]) -> Result<bool, Error> {
        let all = conditions.into_iter().map(|condition| condition.with_values(slots)).collect();
        Expression::Call(Function::And, all).holds(&Scope::new(self.schema.engine))
    }

    fn subqueries(&mut self, block: &Block, timing: Timing, slots: &mut [Datum]) -> Progress<()> {
        for subquery in block.subqueries.iter().filter(|subquery| block.timing(subquery) == timing) {
            slots[subquery.slot] = match self.cache.iter().find(|(slot, _)| *slot == subquery.slot) {
                Some((_, value)) => value.clone(),
                None => self.subquery(subquery, slots)?,
            };
        }
        Ok(())
    }

    fn subquery(&mut self, subquery: &Subquery, slots: &mut [Datum]) -> Progress<Datum> {
        let rows = self.results(&subquery.block, slots)?;
        let value = match subquery.kind {
            SubqueryKind::Exists => Scope::new(self.schema.engine).boolean(!rows.is_empty()),
            SubqueryKind::Scalar if rows.len() > 1 => return Err(Error::TooManyRows.into()),
            SubqueryKind::Scalar => rows.concat().pop().unwrap_or(Datum::Null),
            SubqueryKind::List => Datum::tuple(rows.concat()),
        };
        self.cache.extend((!subquery.is_correlated).then(|| (subquery.slot, value.clone())));
        Ok(value)
    }

    pub fn results(&mut self, block: &Block, slots: &mut [Datum]) -> Progress<Vec<Vec<Datum>>> {
        let mut rows = Vec::new();
        self.block(block, slots, false, &mut |_, slots| {
            rows.push(slots[block.results.clone()].to_vec());
            Ok(())
        })?;
        Ok(rows)
    }

    fn deliver(
        &mut self,
        block: &Block,
        results: Vec<Vec<Datum>>,
        slots: &mut [Datum],
        sink: Sink<'_, 'a>,
    ) -> Progress<()> {
        results.into_iter().try_for_each(|result| {
            slots[block.results.clone()].iter_mut().zip(result).for_each(|(slot, value)| *slot = value);
            sink(self, slots)
        })
    }

    /// With the statement's implied locks, and only on the rows that an earlier run of it has taken.
    fn prepared(&self, mut query: Query, source: &Source) -> Query {
        query.action = self.action(&query);
        query.row_order = self.compound.row_order;
        if let Some((_, keys)) = self.compound.choices.subsets.iter().find(|(slot, _)| *slot == source.slots.start) {
            let list = keys.iter().cloned().map(Expression::Constant);
            let arguments = [Expression::Column(Column::Key)].into_iter().chain(list);
            query.conditions.push(Expression::Call(Function::In, arguments.collect()));
        }
        query
    }

    fn keep_subset(&mut self, block: &Block, source: &Source, keys: Vec<Datum>) {
        let Some(table) = source.table().filter(|table| table.is_select()) else { return };
        let skips = table.locking().is_some_and(|locking| locking.wait == Wait::SkipLocked);
        let is_cut = block.order.is_empty() && !block.is_summary() && block.limit == Some(keys.len());
        let is_repeated = block.reads(&(0..block.sources[0].slots.start));
        if skips || (is_cut && !is_repeated) {
            match self.choices.subsets.iter_mut().find(|(slot, _)| *slot == source.slots.start) {
                Some((_, earlier)) => earlier.extend(keys),
                None => self.choices.subsets.push((source.slots.start, keys)),
            }
        }
    }

    fn load(&self, source: &Source, table: usize, row: &Row, slots: &mut [Datum]) {
        let columns = self.schema.tables[table].columns.iter().map(|it| it.column()).chain([Column::Key]);
        source.slots.clone().zip(columns).for_each(|(slot, column)| slots[slot] = column.of(row).clone());
    }

    fn row(&self, source: &Source, table: usize, slots: &[Datum]) -> Row {
        let row = self.schema.tables[table].row(&slots[source.slots.clone()]);
        Row { key: key(source, slots).clone(), ..row }
    }
}

fn key<'s>(source: &Source, slots: &'s [Datum]) -> &'s Datum {
    &slots[source.slots.end - 1]
}
