//! The index that a query scans, and the ranges of it. A real planner estimates costs; this one follows a fixed rule.

mod analysis;
mod cost;
mod doubt;
mod order;
mod range;
mod rivals;

pub use doubt::Doubt;
pub(crate) use order::is_ordered_beyond;
pub(crate) use range::{Bound, Range};

use crate::expression::{Expression, Operator, Scope};
use crate::query::{Access, Action, Query};
use crate::schema::{Column, Engine, PRIMARY, Schema};
use crate::value::{Datum, Row};
use analysis::Analysis;
use std::borrow::Cow;

#[derive(Clone, Debug, Default)]
pub struct Plan {
    pub(crate) index: usize,
    /// Disjoint, in the order of the scan. There are none if the conditions contradict each other.
    pub(crate) ranges: Vec<Range>,
    /// For each later column of the index, the values that PostgreSQL accepts before it fetches the row.
    filters: Vec<Vec<Range>>,
    pub(crate) is_descending: bool,
    /// Whether the rows must be sorted before the limit applies.
    pub(crate) needs_sort: bool,
    /// The number of rows that the engine returns or changes at most.
    pub(crate) limit: usize,
    /// Whether it is a read, and a secondary index has every column that it uses.
    pub(crate) is_covering: bool,
    /// If it reads only these ends of its range.
    pub(crate) extrema: Option<Extrema>,
    merit: Merit,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extrema {
    Min,
    Max,
    Both,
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
        let mut plan = Plan::choose(schema, query);
        if is_contradictory(schema, query) {
            plan.ranges.clear();
        }
        plan
    }

    fn choose(schema: &Schema, query: &Query) -> Plan {
        let first = match query.access {
            Some(Access::Index(index)) if is_usable(schema, query, index) => {
                let plan = Plan::on(schema, query, index);
                // MySQL scans the table if a forced index is of no use.
                let is_useless = schema.engine == Engine::InnoDb && plan.merit == Merit::default();
                return if is_useless { Plan::table_scan(schema, query) } else { plan };
            }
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

    pub fn finds_one_row(&self) -> bool {
        self.merit.finds_one_row
    }

    /// A better plan has a greater one.
    pub(crate) fn merit(&self) -> impl Ord + use<> {
        self.merit
    }

    /// Whether no row can match, so that it reads none.
    pub fn is_empty(&self) -> bool {
        self.ranges.is_empty()
    }

    pub fn is_full_scan(&self) -> bool {
        self.ranges.iter().any(Range::is_full_scan)
    }

    pub(crate) fn contains(&self, entry: &[Datum]) -> bool {
        let mut by_column = std::iter::once(&self.ranges).chain(&self.filters).enumerate();
        by_column.all(|(column, ranges)| ranges.iter().any(|range| range.locate(&entry[column..]).is_eq()))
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
        plan.arrange(schema, query, &[]);
        Plan { merit: Merit::default(), ..plan }
    }

    fn on(schema: &Schema, query: &Query, index: usize) -> Plan {
        let table = &schema.tables[query.table];
        let own = &table.indexes()[index];
        let is_innodb = schema.engine == Engine::InnoDb;
        // InnoDB's entries end with the primary key. MySQL searches by that too, unless the index is unique.
        let columns = if is_innodb && index != PRIMARY {
            Cow::Owned(table.entry_columns(index).cloned().collect())
        } else {
            Cow::Borrowed(&own.columns[..])
        };

        let searched = if table.is_typed() && !own.is_unique { &columns[..] } else { &own.columns };
        let mut plan = Plan { index, is_covering: is_covering(schema, query, index), ..Plan::default() };
        plan.narrow(&Analysis { engine: schema.engine, table, columns: searched }, query);
        plan.arrange(schema, query, &columns);
        plan.merit.saves_lookups = is_innodb && plan.is_covering && plan.is_full_scan();
        if !is_innodb && table.is_typed() {
            plan.add_filters(schema, query);
        }
        plan
    }

    fn add_filters(&mut self, schema: &Schema, query: &Query) {
        let table = &schema.tables[query.table];
        for columns in table.indexes()[self.index].columns.chunks(1).skip(1) {
            let analysis = Analysis { engine: schema.engine, table, columns };
            let ranges: Vec<Range> = analysis
                .ranges(&query.conditions)
                .into_iter()
                .filter_map(|(range, is_possible)| is_possible.then_some(range))
                .collect();
            self.merit.saves_lookups |= !ranges.iter().any(Range::is_full_scan);
            self.filters.push(ranges);
        }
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

        if analysis.is_mysql() {
            analysis.refine(&mut self.ranges, &query.conditions);
            merit.is_narrowed &= !self.is_full_scan();
            // `k = 1 OR k IS NULL` is two lookups, the null last.
            if let [null, other] = &self.ranges[..]
                && null.is_null_variant_of(other)
                && query.is_select()
                && query.order.is_empty()
            {
                self.ranges.reverse();
            }
        }

        merit.is_impossible = table.is_typed() && self.is_empty();
        merit.finds_one_row = merit.is_unique && self.ranges.len() <= 1;
        merit.narrows_primary_key = !table.is_typed() && self.index == PRIMARY && merit.is_narrowed;
        merit.is_narrowed |= table.indexes()[self.index].predicate.is_some();
        self.merit = merit;
    }
}

/// MySQL substitutes an equality into the other conditions, whether or not its column has an index.
fn is_contradictory(schema: &Schema, query: &Query) -> bool {
    let conjuncts = query.conjuncts();
    let mut tests = conjuncts.iter().filter(|_| conjuncts.len() > 1).filter_map(|it| it.as_test());
    tests.any(|(column, operator, value)| {
        let analysis = Analysis::of_column(schema, query, column);
        let is_equality = analysis.is_mysql() && operator == Operator::Equal && !value.is_null();
        is_equality && analysis.ranges(&query.conditions).iter().all(|(_, is_possible)| !is_possible)
    })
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
