//! Turns `sqlparser`'s trees into the engines' statements and expressions.
//!
//! Patterns name every field of a node, so that a clause is either modelled or refused, also after an upgrade of `sqlparser`.

mod advisory;
mod expression;
mod from;
mod function;
mod insert;
mod literal;
mod overflow;
mod relation;
mod select;
mod subquery;
mod time;
mod write;

use std::ops::Range;

use faultline_database::{Access, Block, Compound, Engine, Expression, Statement, Subquery};
use sqlparser::ast;

use crate::refusal::{At, Result, Unsupported, foreign};
use crate::schema::Catalog;
use crate::syntax::{Extensions, LockingClause};
use crate::variables::Variables;
pub(crate) use function::is_random_uuid;
use relation::Relation;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Place {
    Schema,
    Setup,
    Session,
    Assertion,
}

pub(crate) struct Resolver<'a> {
    catalog: &'a Catalog,
    variables: &'a mut Variables,
    engine: Engine,
    place: Place,
    lockings: &'a [LockingClause],
    /// The position of the `SELECT` of `WITH`.
    with_query: Option<usize>,
    /// Those in scope, the innermost last.
    relations: Vec<Relation>,
    /// The number of blocks around the current expression, and of subqueries so far.
    depth: usize,
    blocks: usize,
    /// For each slot, the table and the column that its values come from, if there is one.
    slots: Vec<Option<(usize, usize)>>,
    /// The name of the row that an upsert proposes, within its update.
    proposed: Option<String>,
    /// The names that stand for the values of the row that an insert selects.
    bindings: Vec<(String, Expression)>,
    /// Of the current expression.
    height: usize,
    terms: usize,
    /// Of the current block.
    subqueries: Vec<Subquery>,
    /// The names of its result's columns. One that has none is empty.
    labels: Vec<String>,
}

pub(crate) struct Resolved {
    pub statement: Statement,
    /// The alias or the name of its first table, unless it is an insert.
    pub name: Option<String>,
    pub labels: Vec<String>,
}

impl<'a> Resolver<'a> {
    pub fn new(catalog: &'a Catalog, variables: &'a mut Variables, place: Place) -> Resolver<'a> {
        Resolver {
            catalog,
            variables,
            engine: catalog.schema.engine,
            place,
            lockings: &[],
            with_query: None,
            relations: Vec::new(),
            depth: 0,
            blocks: 0,
            slots: Vec::new(),
            proposed: None,
            bindings: Vec::new(),
            height: 0,
            terms: 0,
            subqueries: Vec::new(),
            labels: Vec::new(),
        }
    }

    pub fn statement(mut self, tree: &ast::Statement, extensions: &'a Extensions) -> Result<Resolved> {
        self.lockings = &extensions.lockings;
        self.with_query = extensions.with_query();
        if let Some(call) = self.advisory_statement(tree)? {
            return Ok(Resolved { statement: Statement::Advisory(call), name: None, labels: self.labels });
        }

        let (mut block, insert) = match tree {
            ast::Statement::Query(query) => {
                let selected = self.select(query)?;
                self.labels = selected.labels;
                (selected.block, None)
            }
            ast::Statement::Insert(insert) => self.insert(insert).map(|(block, insert)| (block, Some(insert)))?,
            ast::Statement::Update(update) => (self.update(update)?, None),
            ast::Statement::Delete(delete) => (self.delete(delete)?, None),
            _ => return Err(Unsupported::Clause.into()),
        };
        block.subqueries.append(&mut self.subqueries);

        if let Some((table, index)) = &extensions.hint {
            if insert.is_some() || block.sources.is_empty() {
                return Err(Unsupported::Hint.at(table.line));
            }
            let query = self.named_source(&mut block, table)?;
            query.access = Some(Access::Index(self.catalog.index(query.table, index)?));
        }
        self.check_own_table(&block, insert.as_ref())?;

        let name = if insert.is_none() { block.sources.first().map(|source| source.name.clone()) } else { None };
        let statement = Compound::statement(&self.catalog.schema, block, insert, self.slots.len());
        Ok(Resolved { statement, name, labels: self.labels })
    }

    fn new_slots(&mut self, origins: impl IntoIterator<Item = Option<(usize, usize)>>) -> Range<usize> {
        let start = self.slots.len();
        self.slots.extend(origins);
        start..self.slots.len()
    }

    /// Gives a block's select list or `RETURNING` its slots.
    fn add_results(&mut self, block: &mut Block) {
        let items = block.projection.iter().flat_map(|projection| &projection.items);
        let origin = |item: &Expression| if let Expression::Column(column) = item { self.origin(column) } else { None };
        let origins: Vec<_> = items.map(origin).collect();
        block.results = self.new_slots(origins);
    }

    /// Refuses syntax that only one engine has on the other.
    fn require(&self, engine: Engine, syntax: &str, replacement: &str) -> Result<()> {
        if self.engine == engine { Ok(()) } else { Err(foreign(self.engine, syntax, replacement)) }
    }
}

/// Refuses a node unless these lists of unmodelled clauses are empty.
fn absent(lengths: &[usize]) -> Result<()> {
    if lengths.iter().all(|length| *length == 0) { Ok(()) } else { Err(Unsupported::Clause.into()) }
}
