//! Parts of a schema that are not modelled. They are left out, and refused only in a statement that they could affect.

use faultline_database::{Action, Column, Plan, Query, Schema};
use faultline_sql::Error;
use faultline_text::say;

use super::Catalog;
use crate::refusal::Result;
use crate::syntax::Name;

/// An index, a check or a foreign key.
pub(super) struct Omission {
    pub table: usize,
    pub columns: Vec<Column>,
    pub role: Role,
    pub error: Error,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Role {
    /// A write of an index that nothing searches or checks never waits in it.
    Index,
    UniqueIndex,
    PrimaryKey,
    Constraint,
}

impl Omission {
    fn affects(&self, schema: &Schema, query: &Query) -> bool {
        let is_insert = matches!(query.action, Action::Insert(..));
        let is_checked = is_insert || self.columns.iter().any(|column| query.may_change(schema, column));
        let is_usable = self.columns.first().is_some_and(|column| query.searches(column));
        let is_searched = is_usable && !Plan::of(schema, query).finds_one_row();

        query.table == self.table
            && match self.role {
                Role::Index => is_searched,
                Role::UniqueIndex => is_searched || is_checked,
                Role::PrimaryKey => true,
                Role::Constraint => is_checked,
            }
    }
}

impl Catalog {
    /// `words` has the names of its columns, and perhaps others.
    pub(super) fn omit(&mut self, table: usize, words: &[Name], role: Role, error: Error) {
        let definitions = &self.schema.tables[table].columns;
        let columns = words.iter().filter_map(|word| Some(definitions[self.column(table, word).ok()?].column()));
        self.omissions.push(Omission { table, columns: columns.collect(), role, error });
    }

    pub fn check_omissions(&self, queries: &[Query]) -> Result<()> {
        let is_needed = |it: &&Omission| queries.iter().any(|query| it.affects(&self.schema, query));
        let Some(omission) = self.omissions.iter().find(is_needed) else { return Ok(()) };

        let table = &self.schema.tables[omission.table].name;
        let cause = omission.error.text();
        Err(Error::new(say!(
            "This statement depends on a part of `{table}` that is not modelled. {cause}",
            "这条语句依赖 `{table}` 中未建模的部分。{cause:#}"
        )))
    }
}
