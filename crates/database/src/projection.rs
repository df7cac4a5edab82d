//! From the rows that a query has found to its result: groups, order, the select list and the offset.

use crate::error::Error;
use crate::expression::{Expression, Scope};
use crate::query::Query;
use crate::schema::{Engine, Schema, sorted};
use crate::statement::Output;
use crate::storage::Outcome;
use crate::value::{Datum, Row};
use std::cmp::Reverse;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Projection {
    pub items: Vec<Expression>,
    pub group_by: Vec<Expression>,
    pub having: Option<Expression>,
    pub is_distinct: bool,
}

/// An item of `ORDER BY`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    pub expression: Expression,
    pub is_descending: bool,
    pub nulls_first: bool,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum SortKey {
    First,
    Ascending(Datum),
    Descending(Reverse<Datum>),
    Last,
}

encode_fields!(Projection { items, group_by, having, is_distinct });
encode_fields!(Order { expression, is_descending, nulls_first });

impl Order {
    /// Null is the smallest value in MySQL, and the largest in PostgreSQL.
    pub fn new(engine: Engine, expression: Expression, is_descending: bool) -> Order {
        Order { expression, is_descending, nulls_first: is_descending == (engine == Engine::Postgres) }
    }

    fn key(&self, scope: &Scope) -> Result<SortKey, Error> {
        Ok(match self.expression.evaluate(scope)? {
            Datum::Null if self.nulls_first => SortKey::First,
            Datum::Null => SortKey::Last,
            value if self.is_descending => SortKey::Descending(Reverse(value)),
            value => SortKey::Ascending(value),
        })
    }
}

/// The positions of the scopes, in a stable order.
pub(crate) fn ordering(order: &[Order], scopes: &[Scope]) -> Result<Vec<usize>, Error> {
    let keys = scopes.iter().map(|scope| order.iter().map(|item| item.key(scope)).collect());
    let keys: Vec<Vec<SortKey>> = keys.collect::<Result<_, _>>()?;
    Ok(sorted(keys.iter().zip(0..)).into_iter().map(|(_, position)| position).collect())
}

pub(crate) fn evaluate_all(expressions: &[Expression], scope: &Scope) -> Result<Vec<Datum>, Error> {
    expressions.iter().map(|expression| expression.evaluate(scope)).collect()
}

impl Projection {
    pub fn of(items: Vec<Expression>) -> Projection {
        Projection { items, ..Projection::default() }
    }

    pub(crate) fn expressions(&self) -> impl Iterator<Item = &Expression> {
        self.items.iter().chain(&self.group_by).chain(&self.having)
    }

    pub(crate) fn expressions_mut(&mut self) -> impl Iterator<Item = &mut Expression> {
        self.items.iter_mut().chain(&mut self.group_by).chain(&mut self.having)
    }

    fn has_aggregate(&self) -> bool {
        self.expressions().any(|it| it.contains(&|part| matches!(part, Expression::Aggregate { .. })))
    }

    /// Whether the order and the limit apply to its results, rather than to the rows of the table.
    pub fn is_summary(&self) -> bool {
        self.is_distinct || self.having.is_some() || !self.group_by.is_empty() || self.has_aggregate()
    }

    fn groups(&self, engine: Engine, rows: Vec<Row>) -> Result<Vec<Vec<Row>>, Error> {
        if self.group_by.is_empty() {
            return Ok(if self.has_aggregate() { vec![rows] } else { rows.into_iter().map(|row| vec![row]).collect() });
        }

        let mut groups: Vec<(Vec<Datum>, Vec<Row>)> = Vec::new();
        for row in rows {
            let key = evaluate_all(&self.group_by, &Scope::of(engine, &row))?;
            match groups.iter_mut().find(|(own, _)| *own == key) {
                Some((_, members)) => members.push(row),
                None => groups.push((key, vec![row])),
            }
        }
        Ok(groups.into_iter().map(|(_, members)| members).collect())
    }

    pub(crate) fn apply(&self, engine: Engine, rows: Vec<Row>, order: &[Order]) -> Result<Vec<Vec<Datum>>, Error> {
        let groups = self.groups(engine, rows)?;
        let scopes: Vec<Scope> = groups.iter().map(|rows| Scope { rows, ..Scope::new(engine) }).collect();

        let mut results = Vec::new();
        for position in ordering(if self.is_summary() { order } else { &[] }, &scopes)? {
            let scope = &scopes[position];
            if self.having.as_ref().map_or(Ok(true), |condition| condition.holds(scope))? {
                let values = evaluate_all(&self.items, scope)?;
                if !(self.is_distinct && results.contains(&values)) {
                    results.push(values);
                }
            }
        }
        Ok(results)
    }
}

impl Query {
    /// The positions of the rows in the order of `ORDER BY`. Ties keep theirs.
    pub(crate) fn ordering(&self, schema: &Schema, rows: &[&Row]) -> Result<Vec<usize>, Error> {
        ordering(&self.order, &rows.iter().map(|row| Scope::of(schema.engine, row)).collect::<Vec<_>>())
    }

    pub(crate) fn sort(&self, schema: &Schema, rows: &mut Vec<Row>) -> Result<(), Error> {
        let positions = self.chosen_ordering(schema, &rows.iter().collect::<Vec<_>>())?;
        *rows = positions.into_iter().map(|position| rows[position].clone()).collect();
        Ok(())
    }

    pub(crate) fn output(&self, engine: Engine, Outcome { rows, count, .. }: Outcome) -> Result<Output, Error> {
        Ok(match &self.projection {
            Some(projection) => Output::Values(self.window(projection.apply(engine, rows, &self.order)?)),
            None if self.is_select() => Output::Rows(self.window(rows)),
            None => Output::Count(count),
        })
    }

    fn window<T>(&self, mut items: Vec<T>) -> Vec<T> {
        items.drain(..self.offset.min(items.len()));
        items.truncate(self.limit.unwrap_or(usize::MAX));
        items
    }
}
