//! The queries for which MySQL may choose an index merge, which the model does not have.

use super::Plan;
use crate::expression::{Expression, Function};
use crate::query::Query;
use crate::schema::{Engine, PRIMARY, Schema};

impl Plan {
    /// Whether a server may read several indexes at once, and so lock their entries in another order.
    pub fn may_merge_indexes(schema: &Schema, query: &Query) -> bool {
        if schema.engine != Engine::InnoDb || query.access.is_some() {
            return false;
        }

        let plan = Plan::of(schema, query);
        if plan.is_full_scan() {
            query.conjuncts().into_iter().any(|condition| is_union(schema, query, condition))
        } else {
            !plan.is_empty() && !plan.merit.is_unique && is_intersection(schema, query, &plan)
        }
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
