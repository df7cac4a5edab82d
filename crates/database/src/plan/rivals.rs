//! The indexes that a server's statistics may favour over that of the fixed rule.

use super::{Merit, Plan};
use crate::compound::sampled;
use crate::expression::{Expression, Function};
use crate::query::{Action, Query};
use crate::schema::{PRIMARY, Schema};

impl Plan {
    /// There are none if the query forces an index, or finds its row by a unique key.
    pub fn rivals(schema: &Schema, query: &Query) -> Vec<usize> {
        if query.access.is_some() || matches!(query.action, Action::Insert(..)) || Plan::of(schema, query).is_empty() {
            return Vec::new();
        }

        let query = with_samples(schema, query);
        let chosen = Plan::choose(schema, &query);
        if chosen.merit.finds_one_row {
            return Vec::new();
        }
        let rivals = Plan::candidates(schema, &query, PRIMARY).filter(|other| is_rival(other, &chosen));
        rivals.map(|rival| rival.index).collect()
    }

    /// The index of the fixed rule, whatever the values of the query's variables are.
    pub fn usual_index(schema: &Schema, query: &Query) -> usize {
        Plan::choose(schema, &with_samples(schema, query)).index
    }
}

/// It narrows the search or saves a sort, or the chosen index is scanned whole too.
fn is_rival(other: &Plan, chosen: &Plan) -> bool {
    let saves_sort = other.merit.saves_sort && !chosen.merit.saves_sort;
    let is_as_good = other.merit != Merit::default() && !chosen.merit.is_narrowed;
    // If only the samples contradict each other, a run's values decide what the rule chooses.
    let is_other = other.index != chosen.index || chosen.is_empty();
    is_other && (other.merit.is_narrowed || saves_sort || is_as_good)
}

fn with_samples(schema: &Schema, query: &Query) -> Query {
    let conditions = query.conditions.iter().map(|it| with_sample(it, schema, query.table)).collect();
    Query { conditions, ..query.clone() }
}

fn with_sample(condition: &Expression, schema: &Schema, table: usize) -> Expression {
    match condition {
        Expression::Call(function @ (Function::And | Function::Or), parts) => {
            Expression::Call(*function, parts.iter().map(|part| with_sample(part, schema, table)).collect())
        }
        _ => sampled(condition, schema, table).unwrap_or_else(|| condition.clone()),
    }
}
