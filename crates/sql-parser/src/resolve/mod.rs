//! Turns `sqlparser`'s trees into the engines' statements and expressions.
//!
//! Patterns name every field of a node, so that a clause is either modelled or refused, also after an upgrade of `sqlparser`.

mod advisory;
mod expression;
mod function;
mod insert;
mod literal;
mod overflow;
mod relation;
mod select;
mod write;

use faultline_database::{Datum, Engine, Statement};
use sqlparser::ast;

use crate::refusal::{Result, Unsupported, foreign};
use crate::schema::Catalog;
use crate::syntax::Extensions;
use crate::variables::Variables;
pub(crate) use function::CLOCKS;

/// 2030-01-01 12:00:00 UTC, in seconds.
const SETUP_TIME: i64 = 1_893_499_200;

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
    relation: Option<Relation>,
    /// The name of the row that an upsert proposes, within its update.
    proposed: Option<String>,
    /// The name and the current value of `generate_series`.
    series: Option<(String, i64)>,
    /// Of the current expression.
    height: usize,
    terms: usize,
    /// What must run first, each with the variable for its value.
    subqueries: Vec<(Statement, usize)>,
    /// The names of the result's columns. One that has none is empty.
    labels: Vec<String>,
}

/// The table whose columns are in scope.
pub(crate) struct Relation {
    table: usize,
    /// Its alias, if it has one.
    pub name: String,
}

pub(crate) struct Resolved {
    pub statement: Statement,
    pub relation: Option<Relation>,
    pub subqueries: Vec<(Statement, usize)>,
    pub labels: Vec<String>,
}

impl Place {
    /// Sessions run later than the setup, so that refreshing a timestamp changes the row and its index entries.
    fn unix_time(self) -> i64 {
        SETUP_TIME + i64::from(matches!(self, Place::Session | Place::Assertion))
    }

    pub fn now(self) -> Datum {
        Datum::Timestamp(self.unix_time() * 1_000_000)
    }
}

impl<'a> Resolver<'a> {
    pub fn new(catalog: &'a Catalog, variables: &'a mut Variables, place: Place) -> Resolver<'a> {
        Resolver {
            catalog,
            variables,
            engine: catalog.schema.engine,
            place,
            relation: None,
            proposed: None,
            series: None,
            height: 0,
            terms: 0,
            subqueries: Vec::new(),
            labels: Vec::new(),
        }
    }

    pub fn statement(mut self, tree: &ast::Statement, extensions: &Extensions) -> Result<Resolved> {
        let mut statement = match tree {
            ast::Statement::Query(query) => self.select(query, extensions.locking.as_ref())?,
            ast::Statement::Insert(insert) => Statement::Query(self.insert(insert)?.into()),
            ast::Statement::Update(update) => Statement::Query(self.update(update)?.into()),
            ast::Statement::Delete(delete) => Statement::Query(self.delete(delete)?.into()),
            _ => return Err(Unsupported::Clause.into()),
        };
        if let Some((table, index)) = &extensions.hint {
            self.apply_hint(&mut statement, table, index)?;
        }
        Ok(Resolved { statement, relation: self.relation, subqueries: self.subqueries, labels: self.labels })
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
