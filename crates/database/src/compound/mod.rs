//! Statements with a join, a subquery or `INSERT … SELECT`. They run as nested loops of queries on single tables.
//!
//! Every column of every source has a *slot*, as has every subquery and every item of a select list. Expressions refer to
//! slots, and a query on one table gets the current values of the others' slots as constants.

mod doubt;
mod insert;
mod journal;
mod loops;
mod plan;

pub use doubt::OrderDoubt;
pub(crate) use journal::{Execution, Journal};
pub(crate) use plan::sampled;

use crate::assignment::Assignment;
use crate::encoding::{Encode, Encoding};
use crate::expression::Expression;
use crate::projection::{Order, Projection};
use crate::query::{Action, Query, RowOrder};
use crate::schema::{Column, Schema};
use crate::statement::Statement;
use crate::value::Datum;
use std::ops::Range;
use std::sync::Arc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Compound {
    block: Block,
    /// It inserts its rows once for each result of the block.
    insert: Option<Query>,
    slots: usize,
    /// The queries on single tables, with sample values in place of the other tables' columns. The first is the main one.
    parts: Vec<Query>,
    row_order: RowOrder,
    /// Set once it has finished, so that running it again makes the same choices.
    choices: Choices,
}

/// A `SELECT`, `UPDATE` or `DELETE`, or a `SELECT` within a statement.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// At most two, as they are written.
    pub sources: Vec<Source>,
    pub join_order: JoinOrder,
    pub subqueries: Vec<Subquery>,
    pub conditions: Vec<Expression>,
    pub order: Vec<Order>,
    pub limit: Option<usize>,
    pub offset: usize,
    /// The select list, or `RETURNING`.
    pub projection: Option<Projection>,
    /// Those of the projection's items.
    pub results: Range<usize>,
    /// Whether it is the query of `WITH`. If that locks rows, PostgreSQL runs it only once.
    pub is_with_query: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JoinOrder {
    /// Whether the second source is the outer loop.
    pub is_reversed: bool,
    /// Whether the statement or the user has chosen it.
    pub is_fixed: bool,
}

/// An item of `FROM`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    /// Its alias, if it has one.
    pub name: String,
    pub rows: Rows,
    /// A table has one for each column, and then one for its key.
    pub slots: Range<usize>,
    /// Whether it comes from `IN` or `EXISTS`, and so only filters the other source.
    pub is_semi: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Rows {
    /// The table, its index if one is forced, and what the statement does with its rows.
    Table(Query),
    Derived(Block),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subquery {
    pub block: Block,
    pub kind: SubqueryKind,
    pub slot: usize,
    /// Whether it refers to a column of an enclosing block.
    pub is_correlated: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SubqueryKind {
    Scalar,
    Exists,
    /// The values for `IN`.
    List,
}

/// What a run of a statement has chosen, where SQL allows several results.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Choices {
    generated: Vec<i64>,
    /// The keys that `SKIP LOCKED`, or `LIMIT` without `ORDER BY`, has taken from the source with this first slot.
    subsets: Vec<(usize, Vec<Datum>)>,
}

impl Compound {
    /// The statement for a block, or for an insert of its results. It is a plain query if it needs only one.
    pub fn statement(schema: &Schema, mut block: Block, insert: Option<Query>, slots: usize) -> Statement {
        let is_simple = block.subqueries.is_empty() && !block.sources.iter().any(|it| it.table().is_none());
        match (&block.sources[..], insert) {
            ([source], None) if is_simple => Statement::Query(block.on_table(schema, source, &[]).into()),
            ([], insert) if is_simple && block.conditions.is_empty() && block.limit.is_none() => match insert {
                Some(insert) if block.results.is_empty() => Statement::Query(insert.into()),
                Some(insert) => Compound::planned(schema, block, Some(insert), slots),
                None => Statement::Evaluate(block.projection.unwrap_or_default().items),
            },
            (_, insert) => {
                block.plan(schema);
                Compound::planned(schema, block, insert, slots)
            }
        }
    }

    fn planned(schema: &Schema, block: Block, insert: Option<Query>, slots: usize) -> Statement {
        let mut parts = Vec::from_iter(insert.clone());
        block.collect_parts(schema, &mut parts);
        if let Some(write) = parts.iter().position(|part| !part.is_select()) {
            parts[..=write].rotate_right(1);
        }

        let choices = Choices::default();
        Statement::Compound(Arc::new(Compound { block, insert, slots, parts, row_order: RowOrder::Index, choices }))
    }

    pub fn block(&self) -> &Block {
        &self.block
    }

    pub fn parts(&self) -> &[Query] {
        &self.parts
    }

    pub fn is_select(&self) -> bool {
        self.parts.iter().all(Query::is_select)
    }

    /// Whether it returns rows, rather than a count.
    pub fn has_result(&self) -> bool {
        self.insert.as_ref().map_or(&self.block.projection, |insert| &insert.projection).is_some()
    }

    /// The same statement, after a change of its join order or of an index.
    pub fn with_block(&self, schema: &Schema, block: Block) -> Statement {
        Compound::planned(schema, block, self.insert.clone(), self.slots)
    }

    pub(crate) fn set_row_order(&mut self, order: RowOrder) {
        self.row_order = order;
        self.parts.iter_mut().for_each(|part| part.row_order = order);
    }

    pub(crate) fn expressions_mut(&mut self) -> Vec<&mut Expression> {
        let mut all = self.block.expressions_mut();
        all.extend(self.insert.iter_mut().chain(&mut self.parts).flat_map(Query::expressions_mut));
        all
    }
}

impl Source {
    pub fn table(&self) -> Option<&Query> {
        if let Rows::Table(query) = &self.rows { Some(query) } else { None }
    }

    fn is_written(&self) -> bool {
        self.table().is_some_and(|query| !query.is_select())
    }
}

impl Block {
    /// The sources, the outer loop first.
    pub(crate) fn ordered_sources(&self) -> Vec<&Source> {
        let mut sources = Vec::from_iter(&self.sources);
        if self.join_order.is_reversed {
            sources.reverse();
        }
        sources
    }

    pub fn is_summary(&self) -> bool {
        self.projection.as_ref().is_some_and(Projection::is_summary)
    }

    /// Whether it has a locking clause of its own, or writes.
    pub fn locks(&self) -> bool {
        self.sources.iter().filter_map(Source::table).any(|query| query.locking().is_some())
    }

    /// Whether it, or a block within it, reads one of these slots.
    pub fn reads(&self, slots: &Range<usize>) -> bool {
        self.expressions().any(|it| it.reads_slots(slots)) || self.inner_blocks().any(|block| block.reads(slots))
    }

    /// The tables that it and the blocks within it name.
    pub fn tables(&self) -> Vec<usize> {
        let own = self.sources.iter().filter_map(Source::table).map(|query| query.table);
        own.chain(self.inner_blocks().flat_map(Block::tables)).collect()
    }

    /// Those of its subqueries, also in `FROM`.
    pub fn inner_blocks(&self) -> impl Iterator<Item = &Block> {
        self.derived_blocks().chain(self.subqueries.iter().map(|subquery| &subquery.block))
    }

    fn derived_blocks(&self) -> impl Iterator<Item = &Block> {
        self.sources.iter().filter_map(|source| match &source.rows {
            Rows::Derived(block) => Some(block),
            Rows::Table(_) => None,
        })
    }

    /// Without those of the blocks within it.
    fn expressions(&self) -> impl Iterator<Item = &Expression> {
        let assignments = self.sources.iter().filter_map(Source::table).flat_map(Query::assignments);
        let assigned = assignments.filter_map(|it| if let Assignment::Set(_, value) = it { Some(value) } else { None });
        let order = self.order.iter().map(|order| &order.expression);
        self.conditions
            .iter()
            .chain(order)
            .chain(self.projection.iter().flat_map(Projection::expressions))
            .chain(assigned)
    }

    fn expressions_mut(&mut self) -> Vec<&mut Expression> {
        let mut all = Vec::from_iter(&mut self.conditions);
        all.extend(self.order.iter_mut().map(|order| &mut order.expression));
        all.extend(self.projection.iter_mut().flat_map(Projection::expressions_mut));
        all.extend(self.subqueries.iter_mut().flat_map(|subquery| subquery.block.expressions_mut()));
        all.extend(self.sources.iter_mut().flat_map(|source| match &mut source.rows {
            Rows::Table(query) => query.expressions_mut(),
            Rows::Derived(block) => block.expressions_mut(),
        }));
        all
    }

    /// The whole block as a query on its only source.
    fn on_table(&self, schema: &Schema, source: &Source, values: &[Datum]) -> Query {
        let Block { conditions, order, limit, offset, projection, .. } = self.clone();
        let own = source.table().cloned().unwrap_or_else(|| Query::new(0, Action::Select(None)));
        localised(Query { conditions, order, limit, offset, projection, ..own }, schema, source, values)
    }
}

/// With the source's slots as the columns of its table, and the slots that have a value as constants.
fn localised(mut query: Query, schema: &Schema, source: &Source, values: &[Datum]) -> Query {
    let columns = &schema.tables[query.table].columns;
    for expression in query.expressions_mut() {
        expression.replace_slots(&|slot| {
            if source.slots.contains(&slot) {
                Some(Expression::Column(columns.get(slot - source.slots.start).map_or(Column::Key, |it| it.column())))
            } else {
                values.get(slot).cloned().map(Expression::Constant)
            }
        });
    }
    query
}

impl Expression {
    pub fn slot(slot: usize) -> Expression {
        Expression::Column(Column::Slot(slot))
    }

    pub(crate) fn reads_slots(&self, slots: &Range<usize>) -> bool {
        self.contains(&|part| matches!(part, Expression::Column(Column::Slot(slot)) if slots.contains(slot)))
    }

    /// The slot of a list after `IN` becomes its values.
    fn replace_slots(&mut self, replacement: &dyn Fn(usize) -> Option<Expression>) {
        match self {
            Expression::Column(Column::Slot(slot)) => *self = replacement(*slot).unwrap_or(Expression::slot(*slot)),
            Expression::Call(_, arguments) => {
                let has_list = matches!(arguments[..], [_, Expression::Column(Column::Slot(_))]);
                for argument in arguments.iter_mut() {
                    argument.replace_slots(replacement);
                }
                if has_list && let [_, Expression::Constant(list @ Datum::Opaque(_))] = &arguments[..] {
                    let values = list.parts().to_vec();
                    arguments.splice(1.., values.into_iter().map(Expression::Constant));
                }
            }
            Expression::Cast(argument, _) | Expression::Aggregate { argument, .. } => {
                argument.replace_slots(replacement)
            }
            _ => {}
        }
    }

    fn with_values(&self, values: &[Datum]) -> Expression {
        let mut bound = self.clone();
        bound.replace_slots(&|slot| values.get(slot).cloned().map(Expression::Constant));
        bound
    }
}

/// The parts have every value that can differ between two sendings of a statement.
impl Encode for Compound {
    fn encode(&self, out: &mut Encoding) {
        self.parts.encode(out);
    }
}
