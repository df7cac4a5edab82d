//! Reads the setup's DDL.
//!
//! A dump spreads a table over several statements, so they are collected in a [`Draft`] and resolved at the end.
//! `sqlparser` reads the types and expressions. The clauses around them are matched here, in both dialects at once.

mod alter;
mod build;
mod column;
mod constraint;
mod create;
mod omission;
mod types;

use std::cell::Cell;

use faultline_database::{Collation, Column, Engine, Schema};
use faultline_sql::Error;
use faultline_sql::answer::Note;
use faultline_text::{Text, say};

use crate::clock::Clock;
use crate::refusal::{At, Result};
use crate::syntax::{Lexeme, Name, Noun};
use column::ColumnDraft;
use constraint::Constraint;
use omission::Omission;
pub(crate) use types::{Class, Types};

/// The schema, and what only the reader needs to know about it.
pub(crate) struct Catalog {
    pub schema: Schema,
    pub types: Types,
    pub clock: Clock,
    /// By table and column.
    pub traits: Vec<Vec<Traits>>,
    omissions: Vec<Omission>,
    /// As in [`faultline_sql::Workload`].
    pub omitted_indexes: Vec<(String, Text)>,
    /// How many random UUIDs the statements so far have needed.
    pub uuids: Cell<u32>,
}

pub(crate) struct Traits {
    pub class: Class,
    /// Why its default cannot be evaluated. That matters only to a statement that uses the default.
    pub default_error: Option<Error>,
    /// Why its type or its collation is not modelled. Its class is then [`Class::Opaque`].
    type_error: Option<Error>,
    /// Whether its default is a random UUID.
    pub is_random: bool,
    pub sequence: Option<Sequence>,
}

#[derive(Clone)]
pub(crate) struct Sequence {
    pub name: String,
    start: i64,
    /// `GENERATED ALWAYS AS IDENTITY`
    pub is_mandatory: bool,
}

pub(crate) struct Draft {
    types: Types,
    clock: Clock,
    tables: Vec<TableDraft>,
    sequences: Vec<Sequence>,
    /// The database's default.
    collation: Option<Result<Collation>>,
    notes: Vec<Note>,
    /// Whether MySQL ignores a column's `REFERENCES`.
    pub has_ignored_reference: bool,
}

struct TableDraft {
    name: Name,
    columns: Vec<ColumnDraft>,
    constraints: Vec<Constraint>,
    /// How many of them it had when MySQL last built the table, which sorts its indexes.
    built_with: usize,
    collation: Option<Result<Collation>>,
    next_key: Option<i64>,
    /// Rows are inserted under the final definition, so its columns must not change once it may have some.
    may_have_rows: bool,
}

impl Draft {
    pub fn new(engine: Engine, dialect: Engine, clock: Clock) -> Draft {
        Draft {
            types: Types::new(engine, dialect),
            clock,
            tables: Vec::new(),
            sequences: Vec::new(),
            collation: None,
            notes: Vec::new(),
            has_ignored_reference: false,
        }
    }

    /// Records a statement that writes rows.
    pub fn fill(&mut self, statement: &[Lexeme]) {
        if let Some(table) = statement.iter().find_map(|lexeme| self.position(lexeme.word()?)) {
            self.tables[table].may_have_rows = true;
        }
    }

    pub(crate) fn may_have_rows(&self, table: &Name) -> Result<bool> {
        Ok(self.tables[self.find(table)?].may_have_rows)
    }

    fn position(&self, name: &str) -> Option<usize> {
        self.tables.iter().position(|table| table.name.is(name))
    }

    fn find(&self, name: &Name) -> Result<usize> {
        name.find(Noun::Table, self.tables.iter().map(|table| &*table.name.text))
    }
}

impl TableDraft {
    fn find(&self, name: &Name) -> Result<usize> {
        name.find(Noun::Column, self.columns.iter().map(|column| &*column.name.text))
    }
}

impl Catalog {
    pub fn table(&self, name: &Name) -> Result<usize> {
        name.find(Noun::Table, self.schema.tables.iter().map(|table| &*table.name))
    }

    pub fn column(&self, table: usize, name: &Name) -> Result<usize> {
        name.find(Noun::Column, self.schema.tables[table].columns.iter().map(|column| &*column.name))
    }

    /// A column whose values the model can compare and compute with.
    pub fn comparable(&self, table: usize, name: &Name) -> Result<Column> {
        let position = self.column(table, name)?;
        self.check_comparable(table, position).map_err(|error| error.at(name.line))?;
        Ok(self.schema.tables[table].columns[position].column())
    }

    pub fn check_comparable(&self, table: usize, position: usize) -> Result<()> {
        let Traits { class: Class::Opaque, type_error, .. } = &self.traits[table][position] else { return Ok(()) };
        let column = &self.schema.tables[table].columns[position].name;
        if let Some(cause) = type_error.as_ref().map(Error::text) {
            return Err(Error::new(say!(
                "`{column}` cannot be compared or computed with. {cause}",
                "`{column}` 不能比较或参与计算。{cause:#}"
            )));
        }
        Err(Error::new(say!(
            "The type of `{column}` can be stored and selected, but not indexed, compared or computed with. Declare it as a number or as text.",
            "`{column}` 的类型只能存储和查询，不能建索引、比较或参与计算。请把它声明为数值或字符串类型。"
        )))
    }

    pub fn index(&self, table: usize, name: &Name) -> Result<usize> {
        name.find(Noun::Index, self.schema.tables[table].indexes().iter().map(|index| &*index.name))
    }

    /// The table whose keys a sequence generates.
    pub fn owner(&self, sequence: &Name) -> Option<usize> {
        self.traits
            .iter()
            .position(|columns| columns.iter().flat_map(|it| &it.sequence).any(|own| sequence.is(&own.name)))
    }

    /// Whether the text was written for the other engine.
    pub fn is_translated(&self) -> bool {
        self.types.dialect != self.types.engine
    }
}

/// The name in an argument such as `'public."orders_id_seq"'`.
pub(crate) fn sequence_name(argument: &str, line: u32) -> Name {
    Name { text: argument.rsplit('.').next().unwrap_or(argument).replace('"', ""), line }
}
