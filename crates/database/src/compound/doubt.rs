//! Where a statement depends on an order of rows that PostgreSQL does not promise, and that no search tries.
//!
//! A search tries the orders of a scan. But the model groups rows in the order in which it meets them, and joins them in a
//! nested loop that runs each subquery once. A server may use a hash table instead, or run the subquery for each outer row.

use super::{Block, Rows, Source, SubqueryKind};
use crate::assignment::Assignment;
use crate::expression::{Expression, Function, Operator};
use crate::plan::Plan;
use crate::projection::{Order, Projection};
use crate::query::Query;
use crate::schema::{Engine, Schema};
use crate::statement::Statement;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderDoubt {
    /// It locks or inserts groups or joined rows in the order in which they come.
    Locks,
    /// It keeps only some of them.
    Subset,
    /// A locking subquery with a limit may run again, and return further rows.
    Rescan,
    /// An update takes its values from any one of the rows that are joined to its row.
    Match,
}

impl Statement {
    /// A doubt about its results comes before one about its locks.
    pub fn order_doubt(&self, schema: &Schema) -> Option<OrderDoubt> {
        match self {
            _ if schema.engine != Engine::Postgres => None,
            Statement::Query(query) => {
                let is_cut = query.limit.is_some() || query.offset > 0;
                (is_cut && self.returns_open_order(schema)).then_some(OrderDoubt::Subset)
            }
            Statement::Compound(compound) => {
                let block = &compound.block;
                let inserts = compound.insert.as_ref().is_some_and(|insert| can_wait(schema, insert));
                let is_doubtful = (inserts && self.returns_open_order(schema)) || block.locks_in_open_order(schema);
                block.result_doubt(schema, false).or(is_doubtful.then_some(OrderDoubt::Locks))
            }
            _ => None,
        }
    }

    /// Whether PostgreSQL may return its rows in an order that no search tries.
    pub fn returns_open_order(&self, schema: &Schema) -> bool {
        match self {
            _ if schema.engine != Engine::Postgres => false,
            Statement::Query(query) => {
                query.projection.as_ref().is_some_and(|it| has_unsorted_groups(it, &query.order, &query.conditions))
            }
            Statement::Compound(compound) => !compound.block.has_one_row(schema) && compound.block.is_open(schema),
            _ => false,
        }
    }
}

/// An insert waits only at a unique key that it does not generate, or at a parent row.
fn can_wait(schema: &Schema, insert: &Query) -> bool {
    let table = &schema.tables[insert.table];
    let generated = table.generated().map(|it| it.column());
    let mut indexes = table.indexes().iter().skip(table.has_hidden_key().into());
    indexes.any(|index| index.is_unique && index.columns.iter().all(|it| Some(it) != generated.as_ref()))
        || schema.foreign_keys.iter().any(|key| key.child.table == insert.table)
}

/// Whether two groups, or two distinct rows, can be equal in all that they are sorted by.
fn has_unsorted_groups(projection: &Projection, order: &[Order], conditions: &[Expression]) -> bool {
    let keys = if projection.is_distinct { &projection.items } else { &projection.group_by };
    keys.iter().any(|key| order.iter().all(|it| it.expression != *key) && !is_fixed(key, conditions))
}

fn is_fixed(key: &Expression, conditions: &[Expression]) -> bool {
    key.reads_only(&|_| false) || equated(key, conditions).any(|value| value.reads_only(&|_| false))
}

/// What the conditions say that an expression equals.
fn equated<'e>(key: &'e Expression, conditions: &'e [Expression]) -> impl Iterator<Item = &'e Expression> {
    conditions.iter().flat_map(Expression::conjuncts).filter_map(move |condition| match condition {
        Expression::Call(Function::Compare(Operator::Equal), sides) if sides.contains(key) => {
            sides.iter().find(|side| *side != key)
        }
        _ => None,
    })
}

impl Source {
    /// Whether it is a table, and the slots that satisfy a test include one of its unique keys.
    fn has_unique_key(&self, schema: &Schema, is_known: impl Fn(usize) -> bool) -> bool {
        let Some(query) = self.table() else { return false };
        let table = &schema.tables[query.table];
        let mut known = Vec::new();
        for (definition, slot) in table.columns.iter().zip(self.slots.clone()) {
            if is_known(slot) {
                known.push(definition.column());
            }
        }
        table.indexes().iter().any(|index| index.is_unique && index.columns.iter().all(|it| known.contains(it)))
    }
}

impl Block {
    /// Of this block or one within it. Which row `EXISTS` finds does not matter.
    fn result_doubt(&self, schema: &Schema, is_exists: bool) -> Option<OrderDoubt> {
        if self.may_rescan(schema) {
            return Some(OrderDoubt::Rescan);
        }
        if !is_exists && (self.limit.is_some() || self.offset > 0) && self.is_open(schema) {
            return Some(OrderDoubt::Subset);
        }
        if self.updates_from_any_match(schema) {
            return Some(OrderDoubt::Match);
        }

        let derived = self.derived_blocks().find_map(|block| block.result_doubt(schema, false));
        let mut subqueries = self.subqueries.iter();
        derived.or_else(|| subqueries.find_map(|it| it.block.result_doubt(schema, it.kind == SubqueryKind::Exists)))
    }

    fn locks_in_open_order(&self, schema: &Schema) -> bool {
        let mut locked = self.sources.iter().filter_map(Source::table).filter(|query| query.locking().is_some());
        // A subquery that has locked the rows already has decided their order.
        let takes_locks = locked.any(|query| !self.derived_blocks().any(|block| block.locks_table(query.table)));
        (takes_locks && self.is_open(schema)) || self.inner_blocks().any(|block| block.locks_in_open_order(schema))
    }

    fn locks_table(&self, table: usize) -> bool {
        let mut own = self.sources.iter().filter_map(Source::table);
        own.any(|query| query.table == table && query.locking().is_some())
            || self.derived_blocks().any(|block| block.locks_table(table))
    }

    /// Whether its results, before its limit, may come in an order that no search tries.
    fn is_open(&self, schema: &Schema) -> bool {
        if let Some(projection) = self.projection.as_ref().filter(|it| it.is_summary()) {
            return has_unsorted_groups(projection, &self.order, &self.conditions);
        }

        match self.ordered_sources()[..] {
            [only] => self.passes_on_open_order(schema, only),
            [outer, inner] if self.finds_one_row(schema, outer, Some(inner)) => {
                self.passes_on_open_order(schema, inner)
            }
            [outer, inner] => {
                let is_chosen = self.join_order.is_fixed && outer.table().is_some() && inner.table().is_some();
                let follows = |source, other: &Source| {
                    (other.is_semi || self.finds_one_row(schema, other, None))
                        && (self.sorts_fully(schema, source) || (is_chosen && source == outer))
                };
                let sorts_both = self.sorts_fully(schema, outer) && self.sorts_fully(schema, inner);
                !follows(outer, inner) && !follows(inner, outer) && !sorts_both
            }
            _ => false,
        }
    }

    fn passes_on_open_order(&self, schema: &Schema, source: &Source) -> bool {
        let Rows::Derived(block) = &source.rows else { return false };
        !source.is_semi && !self.sorts_fully(schema, source) && !block.has_one_row(schema) && block.is_open(schema)
    }

    /// Whether `ORDER BY` has a unique key of a source. Of a subquery that does not group, any column is taken for one.
    fn sorts_fully(&self, schema: &Schema, source: &Source) -> bool {
        let is_sorted = |slot: usize| {
            let column = Expression::slot(slot);
            self.order.iter().any(|it| {
                it.expression == column || equated(&column, &self.conditions).any(|own| *own == it.expression)
            })
        };

        match &source.rows {
            Rows::Table(_) => source.has_unique_key(schema, is_sorted),
            Rows::Derived(block) if block.is_summary() => block.is_identified_by(is_sorted),
            Rows::Derived(_) => source.slots.clone().any(is_sorted),
        }
    }

    /// Whether the results of a summary differ in the slots that satisfy a test.
    fn is_identified_by(&self, is_known: impl Fn(usize) -> bool) -> bool {
        let Some(projection) = self.projection.as_ref().filter(|it| it.is_summary()) else { return false };
        let keys = if projection.is_distinct { &projection.items } else { &projection.group_by };
        keys.iter().all(|key| {
            let mut results = projection.items.iter().zip(self.results.clone());
            is_fixed(key, &self.conditions) || results.any(|(item, slot)| item == key && is_known(slot))
        })
    }

    fn has_one_row(&self, schema: &Schema) -> bool {
        self.limit.is_some_and(|limit| limit <= 1)
            || self.is_identified_by(|_| false)
            || match self.ordered_sources()[..] {
                [outer, inner] => {
                    self.finds_one_row(schema, outer, Some(inner))
                        && (inner.is_semi || self.finds_one_row(schema, inner, None))
                }
                [only] => self.finds_one_row(schema, only, None),
                _ => true,
            }
    }

    /// Whether the conditions allow only one row of a source, given the row of the other unless that is read `later`.
    fn finds_one_row(&self, schema: &Schema, source: &Source, later: Option<&Source>) -> bool {
        let Rows::Derived(block) = &source.rows else {
            return Plan::of(schema, &self.sample(schema, source, later)).finds_one_row();
        };
        let is_joined = |slot| later.is_none() && equated(&Expression::slot(slot), &self.conditions).next().is_some();
        block.has_one_row(schema) || block.is_identified_by(is_joined) || block.selects_key(schema, is_joined)
    }

    /// Whether it reads one table, and the slots that satisfy a test have a unique key of that.
    fn selects_key(&self, schema: &Schema, is_known: impl Fn(usize) -> bool) -> bool {
        let ([source], Some(projection)) = (&self.sources[..], &self.projection) else { return false };
        source.has_unique_key(schema, |column| {
            let mut results = projection.items.iter().zip(self.results.clone());
            results.any(|(item, slot)| *item == Expression::slot(column) && is_known(slot))
        })
    }

    /// A nested loop with the subquery inside runs it for each row of the other source.
    fn may_rescan(&self, schema: &Schema) -> bool {
        let [first, second] = &self.sources[..] else { return false };
        [(first, second), (second, first)].into_iter().any(|(source, other)| {
            matches!(&source.rows, Rows::Derived(block) if block.locks_again() && block.has_limit())
                && !self.finds_one_row(schema, other, Some(source))
        })
    }

    fn locks_again(&self) -> bool {
        !self.is_with_query && (self.locks() || self.derived_blocks().any(Block::locks_again))
    }

    fn has_limit(&self) -> bool {
        self.limit.is_some() || self.derived_blocks().any(Block::has_limit)
    }

    fn updates_from_any_match(&self, schema: &Schema) -> bool {
        let [target, other] = &self.sources[..] else { return false };
        let mut assignments = target.table().into_iter().flat_map(Query::assignments);
        assignments.any(|it| matches!(it, Assignment::Set(_, value) if value.reads_slots(&other.slots)))
            && !self.finds_one_row(schema, other, None)
    }
}
