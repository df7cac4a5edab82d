//! The index that a query scans, and the ranges of it. A real planner estimates costs; this one follows a fixed rule.

mod analysis;
mod range;

pub(crate) use range::{Bound, Range};

use crate::expression::{Aggregate, Expression, Scope};
use crate::projection::Projection;
use crate::query::{Access, Action, Query};
use crate::schema::{Column, Engine, PRIMARY, Schema};
use crate::value::{Datum, Row, Type};
use analysis::Analysis;
use std::borrow::Cow;

#[derive(Clone, Debug, Default)]
pub struct Plan {
    pub(crate) index: usize,
    /// Disjoint, in the order of the scan. There are none if the conditions contradict each other.
    pub(crate) ranges: Vec<Range>,
    pub(crate) is_descending: bool,
    /// Whether the rows must be sorted before the limit applies.
    pub(crate) needs_sort: bool,
    /// The number of rows that the engine returns or changes at most.
    pub(crate) limit: usize,
    /// Whether it is a read, and a secondary index has every column that it uses.
    pub(crate) is_covering: bool,
    /// Whether it reads one end of its range, for `MIN` or `MAX`.
    pub(crate) is_extremum: bool,
    merit: Merit,
}

/// The reasons to choose an index, the strongest first. Of equal ones, the earliest is chosen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Merit {
    is_impossible: bool,
    finds_one_row: bool,
    is_unique: bool,
    /// Counts only in a program.
    narrows_primary_key: bool,
    equalities: usize,
    is_narrowed: bool,
    saves_sort: bool,
    saves_lookups: bool,
}

impl Plan {
    pub fn of(schema: &Schema, query: &Query) -> Plan {
        let first = match query.access {
            Some(Access::Index(index)) if is_usable(schema, query, index) => return Plan::on(schema, query, index),
            Some(Access::TableScan) => return Plan::table_scan(schema, query),
            _ => Plan::on(schema, query, PRIMARY),
        };
        if first.merit.finds_one_row {
            return first;
        }
        Plan::candidates(schema, query, PRIMARY + 1)
            .fold(first, |best, plan| if plan.merit > best.merit { plan } else { best })
    }

    /// What a server could reasonably choose, including the plan's own choice.
    pub fn alternatives(schema: &Schema, query: &Query) -> Vec<Access> {
        if matches!(query.action, Action::Insert(..)) {
            return Vec::new();
        }

        let chosen = Plan::of(schema, query).access();
        let useful =
            Plan::candidates(schema, query, PRIMARY).filter(|it| it.merit != Merit::default() || it.access() == chosen);
        useful.map(|plan| plan.access()).filter(|it| *it != Access::TableScan).chain([Access::TableScan]).collect()
    }

    pub fn access(&self) -> Access {
        if self.index == PRIMARY && self.merit == Merit::default() {
            Access::TableScan
        } else {
            Access::Index(self.index)
        }
    }

    /// Whether no row can match, so that it reads none.
    pub fn is_empty(&self) -> bool {
        self.ranges.is_empty()
    }

    pub fn is_full_scan(&self) -> bool {
        self.ranges.iter().any(Range::is_full_scan)
    }

    pub(crate) fn contains(&self, entry: &[Datum]) -> bool {
        self.ranges.iter().any(|range| range.locate(entry).is_eq())
    }

    /// Index condition pushdown: whether an entry satisfies the conditions that need no other column.
    pub(crate) fn admits(&self, schema: &Schema, query: &Query, entry: &[Datum]) -> bool {
        let table = &schema.tables[query.table];
        let width = if table.is_typed() { entry.len() } else { table.indexes()[self.index].columns.len() };
        let columns = || table.entry_columns(self.index).take(width);

        let mut row = Row { key: Datum::Null, value: Datum::Columns([].into()) };
        columns().zip(entry).for_each(|(column, value)| column.set(&mut row, value.clone()));

        let mut pushed =
            query.conjuncts().into_iter().filter(|it| it.reads_only(&|read| columns().any(|own| own == read)));
        pushed.all(|condition| condition.holds(&Scope::of(schema.engine, &row)) != Ok(false))
    }

    fn candidates(schema: &Schema, query: &Query, first: usize) -> impl Iterator<Item = Plan> {
        let indexes = first..schema.tables[query.table].indexes().len();
        indexes.filter(|index| is_usable(schema, query, *index)).map(|index| Plan::on(schema, query, index))
    }

    fn table_scan(schema: &Schema, query: &Query) -> Plan {
        let mut plan = Plan { ranges: vec![Range::default()], ..Plan::default() };
        // InnoDB's table is its primary key.
        let key = &schema.tables[query.table].indexes()[PRIMARY].columns;
        plan.arrange(schema, query, if schema.engine == Engine::InnoDb { key } else { &[] });
        Plan { merit: Merit::default(), ..plan }
    }

    fn on(schema: &Schema, query: &Query, index: usize) -> Plan {
        let table = &schema.tables[query.table];
        let own = &table.indexes()[index];
        let is_innodb = schema.engine == Engine::InnoDb;
        // InnoDB extends an index that is not unique with the primary key.
        let columns = match is_innodb && !own.is_unique {
            true => Cow::Owned(table.entry_columns(index).cloned().collect()),
            false => Cow::Borrowed(&own.columns[..]),
        };

        let searched = if table.is_typed() { &columns[..] } else { &own.columns };
        let mut plan = Plan { index, is_covering: is_covering(schema, query, index), ..Plan::default() };
        plan.narrow(&Analysis { engine: schema.engine, table, columns: searched }, query);
        plan.arrange(schema, query, &columns);
        plan.merit.saves_lookups = is_innodb && plan.is_covering && plan.is_full_scan();
        plan
    }

    fn narrow(&mut self, analysis: &Analysis, query: &Query) {
        let table = analysis.table;
        let mut merit = Merit { is_unique: true, is_narrowed: true, equalities: analysis.columns.len(), ..self.merit };
        for (mut range, is_possible) in analysis.ranges(&query.conditions) {
            range.is_unique = table.unique_values(self.index, &range.prefix).is_some();
            merit.is_unique &= range.is_unique;
            merit.is_narrowed &= !range.is_full_scan();
            merit.equalities = merit.equalities.min(range.prefix.len());
            if is_possible {
                range.add_to(&mut self.ranges);
            }
        }

        merit.is_impossible = table.is_typed() && self.is_empty();
        merit.finds_one_row = merit.is_unique && self.ranges.len() <= 1;
        merit.narrows_primary_key = !table.is_typed() && self.index == PRIMARY && merit.is_narrowed;
        merit.is_narrowed |= table.indexes()[self.index].predicate.is_some();
        self.merit = merit;
    }

    /// Decides the direction, the sort and the limit. The entries are in the order of these columns.
    fn arrange(&mut self, schema: &Schema, query: &Query, columns: &[Column]) {
        if query.projection.as_ref().is_some_and(Projection::is_summary) {
            self.limit = if query.limit == Some(0) { 0 } else { usize::MAX };
            return self.read_one_end(schema, query, columns);
        }

        self.limit = query.limit.map_or(usize::MAX, |limit| limit.saturating_add(query.offset));
        if query.order.is_empty() || self.merit.finds_one_row {
            return;
        }

        let direction = self.direction(schema, query, columns);
        let is_worthwhile =
            self.index == PRIMARY || self.merit.is_narrowed || self.is_covering || query.limit.is_some();
        self.needs_sort = direction.is_none();
        self.is_descending = direction == Some(true);
        self.merit.saves_sort = direction.is_some() && is_worthwhile;
        if self.is_descending {
            self.ranges.reverse();
        }
    }

    /// Whether the scan must descend to give the query's order. `None` if neither direction gives it.
    fn direction(&self, schema: &Schema, query: &Query, columns: &[Column]) -> Option<bool> {
        let table = &schema.tables[query.table];
        let is_fixed = |column: &Column| {
            let analysis = Analysis { engine: schema.engine, table, columns: std::slice::from_ref(column) };
            let ranges: Vec<_> = analysis.ranges(&query.conditions).collect();
            ranges.iter().all(|(range, _)| !range.prefix.is_empty() && range.prefix == ranges[0].0.prefix)
        };

        let mut remaining = columns.iter().filter(|column| !is_fixed(column));
        let mut direction = None;
        for order in &query.order {
            let Expression::Column(column) = &order.expression else { return None };
            if is_fixed(column) {
                continue;
            }

            let has_null_last = schema.engine == Engine::Postgres && table.is_typed();
            let is_nullable = table.definition(column).map_or(matches!(column, Column::Named(_)), |it| it.is_nullable);
            let misplaces_nulls = is_nullable && (order.nulls_first == order.is_descending) != has_null_last;
            if remaining.next() != Some(column)
                || *direction.get_or_insert(order.is_descending) != order.is_descending
                || misplaces_nulls
            {
                return None;
            }
        }
        direction.or(Some(false))
    }

    fn read_one_end(&mut self, schema: &Schema, query: &Query, columns: &[Column]) {
        let ([range], Some(projection)) = (&mut self.ranges[..], &query.projection) else { return };
        let Some(used @ [.., column]) = columns.get(..=range.prefix.len()) else { return };
        let definition = schema.tables[query.table].definition(column);
        let is_only = |function| {
            let wanted = Expression::Aggregate {
                function,
                argument: Box::new(Expression::Column(column.clone())),
                is_distinct: false,
            };
            let has =
                |is_wanted: &dyn Fn(&Expression) -> bool| projection.expressions().any(|it| it.contains(is_wanted));
            has(&|it| *it == wanted) && !has(&|it| matches!(it, Expression::Aggregate { .. }) && *it != wanted)
        };

        self.is_extremum = (is_only(Aggregate::Min) || is_only(Aggregate::Max))
            && projection.group_by.is_empty()
            && !definition.is_some_and(|it| matches!(it.kind, Type::Enum(_)))
            && query.conditions.iter().all(|it| it.reads_only(&|read| used.contains(read)));
        if self.is_extremum {
            self.is_descending = is_only(Aggregate::Max);
            self.limit = self.limit.min(1);
            self.merit.saves_sort = true;
            if definition.map_or(self.index != PRIMARY, |it| it.is_nullable) {
                range.lower.get_or_insert(Bound::NOT_NULL);
            }
        }
    }
}

/// A partial index serves a query that repeats its predicate.
fn is_usable(schema: &Schema, query: &Query, index: usize) -> bool {
    schema.tables[query.table].indexes().get(index).is_some_and(|index| {
        index.predicate.iter().flat_map(Expression::conjuncts).all(|part| query.conjuncts().contains(&part))
    })
}

fn is_covering(schema: &Schema, query: &Query, index: usize) -> bool {
    let Some(projection) = query.projection.as_ref().filter(|_| query.is_select() && index != PRIMARY) else {
        return false;
    };
    let table = &schema.tables[query.table];
    let is_stored = |column: &Column| match schema.engine {
        Engine::InnoDb => table.entry_columns(index).any(|own| own == column),
        Engine::Postgres => table.indexes()[index].columns.contains(column),
    };

    let order = query.order.iter().map(|order| &order.expression);
    projection.expressions().chain(&query.conditions).chain(order).all(|it| it.reads_only(&is_stored))
}
