//! The order of a join, and the conditions that each source is searched by. Like the choice of an index, it is a fixed rule.
//!
//! The outer table is one that the conditions narrow to a single row; otherwise the one that lets the other be looked
//! up by an index; otherwise the one with the better index.

use super::{Block, Rows, Source, Subquery, SubqueryKind, localised};
use crate::expression::{Expression, Function, Operator};
use crate::plan::Plan;
use crate::projection::Projection;
use crate::query::Query;
use crate::schema::{Column, Engine, Schema};
use crate::value::Datum;

/// When a subquery runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timing {
    /// Before the block reads a row.
    First,
    /// For each joined row, to decide whether it matches.
    Filter,
    /// For each row that matches, which is locked by then.
    Result,
}

impl Block {
    pub(super) fn plan(&mut self, schema: &Schema) {
        self.subqueries.iter_mut().for_each(|subquery| subquery.block.plan(schema));
        for source in &mut self.sources {
            if let Rows::Derived(block) = &mut source.rows {
                block.plan(schema);
            }
        }

        self.conditions = self.conditions.iter().flat_map(Expression::conjuncts).cloned().collect();
        let [first, second] = &self.sources[..] else { return };
        self.conditions.extend(propagated(&self.conditions));
        if first.table().is_none() || second.table().is_none() {
            self.join_order.is_fixed = true;
            self.join_order.is_reversed = first.table().is_some();
        } else if !self.join_order.is_fixed {
            self.join_order.is_reversed = self.merit(schema, second, first) > self.merit(schema, first, second);
        }
    }

    /// A single row comes first, then an order whose inner loop has an index for the join, then the narrower outer loop.
    fn merit(&self, schema: &Schema, outer: &Source, inner: &Source) -> impl Ord + use<> {
        let plan = Plan::of(schema, &self.sample(schema, outer, Some(inner)));
        (plan.finds_one_row(), self.looks_up(schema, outer, inner), plan.merit(), outer.is_semi)
    }

    /// Whether the outer row narrows the search of the inner source.
    pub(super) fn looks_up(&self, schema: &Schema, outer: &Source, inner: &Source) -> bool {
        let merit = |unknown| Plan::of(schema, &self.sample(schema, inner, unknown)).merit();
        merit(None) > merit(Some(outer))
    }

    /// Whether a server may read the tables in another order, or evaluate a list row by row, and so take other locks.
    pub fn has_doubtful_order(&self, schema: &Schema) -> bool {
        let has_rival = match self.ordered_sources()[..] {
            [outer, inner] if !self.join_order.is_fixed => {
                !Plan::of(schema, &self.sample(schema, outer, Some(inner))).finds_one_row()
            }
            _ => false,
        };
        let has_list = self.subqueries.iter().any(|subquery| subquery.kind == SubqueryKind::List);
        has_rival
            || (has_list && schema.engine == Engine::InnoDb)
            || self.inner_blocks().any(|block| block.has_doubtful_order(schema))
    }

    /// The sources that are tables, the outer loop first, each with a query that is planned as its own are.
    pub fn scans(&self, schema: &Schema) -> Vec<(&Source, Query)> {
        let sources = self.ordered_sources();
        let tables = sources.iter().enumerate().filter(|(_, source)| source.table().is_some());
        tables.map(|(level, source)| (*source, self.sample(schema, source, sources.get(level + 1).copied()))).collect()
    }

    pub(super) fn collect_parts(&self, schema: &Schema, parts: &mut Vec<Query>) {
        parts.extend(self.scans(schema).into_iter().map(|(_, query)| query));
        self.inner_blocks().for_each(|block| block.collect_parts(schema, parts));
    }

    pub(super) fn timing(&self, subquery: &Subquery) -> Timing {
        let slot = subquery.slot..subquery.slot + 1;
        let is_condition = self.conditions.iter().any(|condition| condition.reads_slots(&slot));
        let needs_row = self.sources.iter().any(|source| subquery.block.reads(&source.slots));
        match (is_condition, needs_row) {
            (true, true) => Timing::Filter,
            (false, true) => Timing::Result,
            (false, false) if self.locks() && !self.is_summary() => Timing::Result,
            (_, false) => Timing::First,
        }
    }

    /// The conditions that need neither the source that is read later, nor a subquery that runs for each row.
    pub(super) fn conditions_before(&self, later: Option<&Source>) -> impl Iterator<Item = &Expression> {
        let filters = self.subqueries.iter().filter(|subquery| self.timing(subquery) == Timing::Filter);
        let unknown: Vec<_> = filters.map(|it| it.slot..it.slot + 1).chain(later.map(|it| it.slots.clone())).collect();
        self.conditions.iter().filter(move |condition| !unknown.iter().any(|slots| condition.reads_slots(slots)))
    }

    /// Whether the block's order can be had by reading this source in order.
    pub(super) fn is_ordered_by(&self, source: &Source) -> bool {
        let is_own = |column: &Column| matches!(column, Column::Slot(slot) if source.slots.contains(slot));
        source.table().is_some() && !self.is_summary() && self.order.iter().all(|it| it.expression.reads_only(&is_own))
    }

    /// The search of a source, still with slots. Its select list has the columns that are used, for a covering index.
    pub(super) fn search(&self, source: &Source, table: &Query, later: Option<&Source>) -> Query {
        let is_outermost = later.is_some() || self.sources.len() == 1;
        let conditions = self.conditions_before(later).filter(|it| is_outermost || it.reads_slots(&source.slots));
        let used = source.slots.clone().filter(|slot| self.reads(&(*slot..slot + 1))).map(Expression::slot);

        let mut query = Query { conditions: conditions.cloned().collect(), ..table.clone() };
        query.projection = query.is_select().then(|| Projection::of(used.collect()));
        if is_outermost && self.is_ordered_by(source) {
            query.order = self.order.clone();
            query.limit = self.limit;
        }
        query
    }

    pub(super) fn sample(&self, schema: &Schema, source: &Source, later: Option<&Source>) -> Query {
        let is_whole = self.sources.len() == 1 && self.subqueries.iter().all(|it| self.timing(it) == Timing::First);
        let mut query = match source.table() {
            Some(table) if !is_whole => localised(self.search(source, table, later), schema, source, &[]),
            _ => self.on_table(schema, source, &[]),
        };
        query.conditions = query.conditions.iter().filter_map(|it| sampled(it, schema, query.table)).collect();
        query
    }
}

/// `b.x = 5`, from `a.x = 5` and `a.x = b.x`. Both servers infer it.
fn propagated(conditions: &[Expression]) -> Vec<Expression> {
    let equalities = conditions.iter().filter_map(|condition| match condition {
        Expression::Call(Function::Compare(Operator::Equal), sides) => sides.first().zip(sides.last()),
        _ => None,
    });
    let pairs: Vec<_> = equalities.flat_map(|(left, right)| [(left, right), (right, left)]).collect();
    let is_column = |side: &Expression| matches!(side, Expression::Column(_));
    let is_value = |side: &Expression| matches!(side, Expression::Constant(_) | Expression::Variable(_));

    let mut inferred = Vec::new();
    for (column, other) in pairs.iter().filter(|(left, right)| is_column(left) && is_column(right)) {
        let values = pairs.iter().filter(|(own, value)| own == column && is_value(value));
        inferred
            .extend(values.map(|(_, value)| Expression::compare((*other).clone(), Operator::Equal, (*value).clone())));
    }
    inferred
}

/// A condition with values of its column's type in place of what only a run knows. `None` if it is of no use to a plan.
pub(crate) fn sampled(condition: &Expression, schema: &Schema, table: usize) -> Option<Expression> {
    let is_unknown = |part: &Expression| matches!(part, Expression::Column(Column::Slot(_)) | Expression::Variable(_));
    if !condition.contains(&is_unknown) {
        return Some(condition.clone());
    }

    let Expression::Call(function @ (Function::Compare(_) | Function::In), arguments) = condition else { return None };
    let kind = arguments.iter().find_map(|argument| match argument {
        Expression::Column(column) => Some(&schema.tables[table].definition(column)?.kind),
        _ => None,
    })?;
    let samples: Vec<Datum> = (1..=1 + usize::from(*function == Function::In)).map(|it| kind.sample(it)).collect();
    let is_foreign = |argument: &Expression| argument.reads_only(&|column| matches!(column, Column::Slot(_)));

    let arguments = arguments.iter().flat_map(|argument| {
        if argument.contains(&is_unknown) && is_foreign(argument) {
            samples.iter().cloned().map(Expression::Constant).collect()
        } else {
            vec![argument.clone()]
        }
    });
    Some(Expression::Call(*function, arguments.collect())).filter(|it| !it.contains(&is_unknown))
}
