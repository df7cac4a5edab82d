//! The queries for which a server may choose a plan that is not modelled, and takes other locks.
//!
//! One is a wrong order in MySQL 8.4.2. For `SELECT … WHERE k IN (…) ORDER BY k DESC, id DESC LIMIT n` with more than
//! `n` values, it reads each value forwards. The model does so only on a unique index. On another, the server takes
//! other locks, and can return the lowest `id` instead of the highest.

use super::Plan;
use crate::expression::{Expression, Function};
use crate::query::{Access, Action, Query};
use crate::schema::{Engine, PRIMARY, Schema};
use crate::statement::Statement;

/// What a server may do instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// MySQL reads several indexes at once.
    IndexMerge,
    /// MySQL's skip scan or loose index scan reads only parts of a covering index.
    SkipScan,
    /// MySQL 8.4.2 reads each value of `IN` forwards, despite `ORDER BY … DESC LIMIT`.
    DescendingList,
}

impl Plan {
    pub fn doubt(schema: &Schema, query: &Query) -> Option<Doubt> {
        let plan = Plan::of(schema, query);
        if plan.is_empty() || plan.merit.finds_one_row {
            return None;
        }

        let is_mysql = schema.engine == Engine::InnoDb;
        let has_many_values = plan.ranges.len() > plan.limit && plan.merit.equalities > 0;
        if is_mysql && plan.is_descending && has_many_values && !plan.merit.is_unique {
            return Some(Doubt::DescendingList);
        }
        if is_mysql && plan.is_covering && may_skip(query, &plan) {
            return Some(Doubt::SkipScan);
        }

        query.access.is_none().then_some(())?;
        if is_mysql && may_merge(schema, query, &plan) {
            return Some(Doubt::IndexMerge);
        }
        let through = |index| Query { access: Some(Access::Index(index)), ..query.clone() };
        Plan::rivals(schema, query).into_iter().find_map(|rival| Plan::doubt(schema, &through(rival)))
    }

    /// Whether PostgreSQL may as well find the rows in heap order, and that can change what it locks or returns.
    pub fn may_use_heap_order(schema: &Schema, statement: &Statement) -> bool {
        let queries = statement.queries();
        let depends_on_order = queries.iter().any(|query| query.locking().is_some() || query.limit.is_some());
        let is_free = |query: &Query| {
            let plan = Plan::of(schema, query);
            let is_open =
                query.access.is_none() && query.order.is_empty() && !matches!(query.action, Action::Insert(..));
            is_open && plan.access() != Access::TableScan && plan.scanned_index().is_some()
        };
        schema.engine == Engine::Postgres && depends_on_order && queries.iter().any(is_free)
    }

    /// The index in whose order it may find several rows. In PostgreSQL, a table has no such order.
    pub fn scanned_index(&self) -> Option<usize> {
        (!self.is_empty() && !self.merit.finds_one_row).then_some(self.index)
    }
}

fn may_skip(query: &Query, plan: &Plan) -> bool {
    let groups = query.projection.as_ref().is_some_and(|it| it.is_distinct || !it.group_by.is_empty());
    groups || (plan.is_full_scan() && !query.conditions.is_empty())
}

fn may_merge(schema: &Schema, query: &Query, plan: &Plan) -> bool {
    if plan.is_full_scan() {
        query.conjuncts().into_iter().any(|condition| is_union(schema, query, condition))
    } else {
        !plan.merit.is_unique && is_intersection(schema, query, plan)
    }
}

/// Equalities give every column of two secondary indexes, and one has a column that the chosen index lacks.
fn is_intersection(schema: &Schema, query: &Query, chosen: &Plan) -> bool {
    let columns = |plan: &Plan| &schema.tables[query.table].indexes()[plan.index].columns;
    let lookups: Vec<Plan> = Plan::candidates(schema, query, PRIMARY + 1)
        .filter(|plan| plan.ranges.len() == 1 && plan.merit.equalities >= columns(plan).len())
        .collect();
    lookups.len() > 1 && lookups.iter().flat_map(columns).any(|column| !columns(chosen).contains(column))
}

/// Each alternative of an `OR` has an index.
fn is_union(schema: &Schema, query: &Query, condition: &Expression) -> bool {
    let Expression::Call(Function::Or, alternatives) = condition else { return false };
    alternatives.iter().all(|alternative| {
        let alone = Query { conditions: vec![alternative.clone()], ..Query::new(query.table, query.action.clone()) };
        !Plan::of(schema, &alone).is_full_scan()
    })
}
