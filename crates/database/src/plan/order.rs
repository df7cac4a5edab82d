//! What the order of an index saves: a sort, or all but one end of a range.

use super::analysis::Analysis;
use super::{Bound, Extrema, Plan};
use crate::expression::{Aggregate, Expression, Function, Operator};
use crate::projection::Projection;
use crate::query::Query;
use crate::schema::{Column, Engine, PRIMARY, Schema};
use crate::value::Type;

impl Plan {
    /// Decides the direction, the sort and the limit. The entries are in the order of these columns.
    pub(super) fn arrange(&mut self, schema: &Schema, query: &Query, columns: &[Column]) {
        if let Some(projection) = query.projection.as_ref().filter(|it| it.is_summary()) {
            if query.limit != Some(0) {
                self.limit = usize::MAX;
                self.read_ends(schema, query, projection, columns);
            }
            return;
        }

        self.limit = query.limit.map_or(usize::MAX, |limit| limit.saturating_add(query.offset));
        if query.order.is_empty() || self.merit.finds_one_row {
            return;
        }

        // MySQL sorts the rows of a write that has neither a range nor a limit.
        let is_ordered = is_ordered_beyond(schema, query, &[]);
        let is_partial = self.merit.is_narrowed || query.limit.is_some();
        let can_scan = is_partial || query.is_select() || !is_ordered;
        let direction = direction(schema, query, columns).filter(|_| can_scan);
        self.needs_sort = direction.is_none();
        self.is_descending = direction == Some(true);

        let is_worthwhile = self.index == PRIMARY || is_partial || self.is_covering || query.access.is_some();
        self.merit.saves_sort = direction.is_some() && is_worthwhile && is_ordered;
        if self.is_descending {
            self.ranges.reverse();
        }
    }

    fn read_ends(&mut self, schema: &Schema, query: &Query, projection: &Projection, columns: &[Column]) {
        let [range] = &mut self.ranges[..] else { return };
        let mut candidates = columns.iter().take(range.prefix.len() + 1).enumerate();
        let Some((position, extrema)) = candidates.find_map(|(at, it)| Some((at, extrema(projection, it)?))) else {
            return;
        };

        let is_innodb = schema.engine == Engine::InnoDb;
        let definition = schema.tables[query.table].definition(&columns[position]);
        let used = &columns[..range.prefix.len().max(position + 1)];
        let is_answered = |it: &Expression| it.reads_only(&|read| used.contains(read)) && (!is_innodb || is_bound(it));
        if definition.is_some_and(|it| matches!(it.kind, Type::Enum(_)))
            || !query.conjuncts().into_iter().all(is_answered)
            || (is_innodb && range.is_full_scan() && !query.conditions.is_empty())
            || (extrema == Extrema::Both && !is_innodb)
        {
            return;
        }

        self.extrema = Some(extrema);
        self.is_descending = extrema == Extrema::Max;
        self.limit = if extrema == Extrema::Both { 2 } else { 1 };
        self.merit.saves_sort = true;
        if position == range.prefix.len() && definition.map_or(self.index != PRIMARY, |it| it.is_nullable) {
            range.lower.get_or_insert(Bound::NOT_NULL);
        }
    }
}

/// Whether a query's `ORDER BY` uses a column that is neither one of these nor fixed by its conditions.
pub(crate) fn is_ordered_beyond(schema: &Schema, query: &Query, columns: &[Column]) -> bool {
    !query
        .order
        .iter()
        .all(|order| order.expression.reads_only(&|column| columns.contains(column) || is_fixed(schema, query, column)))
}

fn is_fixed(schema: &Schema, query: &Query, column: &Column) -> bool {
    let ranges = Analysis::of_column(schema, query, column).ranges(&query.conditions);
    ranges.iter().all(|(range, _)| !range.prefix.is_empty() && range.prefix == ranges[0].0.prefix)
}

/// Whether the scan must descend to give the query's order. `None` if neither direction gives it.
fn direction(schema: &Schema, query: &Query, columns: &[Column]) -> Option<bool> {
    let table = &schema.tables[query.table];
    let mut remaining = columns.iter().filter(|column| !is_fixed(schema, query, column));
    let mut direction = None;
    for order in &query.order {
        let Expression::Column(column) = &order.expression else { return None };
        if is_fixed(schema, query, column) {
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

/// Those of a column, if a select list has no other aggregate and no groups.
fn extrema(projection: &Projection, column: &Column) -> Option<Extrema> {
    let argument = Box::new(Expression::Column(column.clone()));
    let both = [Aggregate::Min, Aggregate::Max].map(|function| Expression::Aggregate {
        function,
        argument: argument.clone(),
        is_distinct: false,
    });
    let has = |is_wanted: &dyn Fn(&Expression) -> bool| projection.expressions().any(|it| it.contains(is_wanted));
    if !projection.group_by.is_empty() || has(&|it| matches!(it, Expression::Aggregate { .. }) && !both.contains(it)) {
        return None;
    }

    match both.map(|wanted| has(&|it| *it == wanted)) {
        [true, true] => Some(Extrema::Both),
        [true, false] => Some(Extrema::Min),
        [false, true] => Some(Extrema::Max),
        [false, false] => None,
    }
}

/// Whether a condition only bounds one column, so that the first entry of its range satisfies it.
fn is_bound(condition: &Expression) -> bool {
    let Expression::Call(function, arguments) = condition else { return false };
    match (function, &arguments[..]) {
        (Function::Compare(Operator::NotEqual), _) => false,
        (Function::IsNull, [Expression::Column(_)]) => true,
        (Function::Compare(_) | Function::In, [Expression::Column(_), value] | [value, Expression::Column(_)]) => {
            value.reads_only(&|_| false)
        }
        _ => false,
    }
}
