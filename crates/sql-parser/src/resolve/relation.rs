//! The tables in scope, and references to their columns.

use faultline_database::{Column, Definition, Engine, Expression};
use faultline_text::say;
use sqlparser::ast::{Expr, Ident, ObjectName};

use super::Resolver;
use crate::refusal::{At, Result};
use crate::syntax::{Name, Noun};

/// A table, or a subquery in `FROM`.
pub(super) struct Relation {
    /// Its alias, if it has one.
    pub name: String,
    pub table: Option<usize>,
    pub labels: Vec<String>,
    /// `None` where columns keep their names: in a table's definition, and in the table that an insert writes.
    pub first_slot: Option<usize>,
    /// The columns of `USING`, which are the other table's unless they are qualified.
    pub shared: Vec<usize>,
    /// The number of blocks around it.
    pub depth: usize,
}

/// The qualifier and the name, if the expression is only an identifier.
pub(super) fn reference(expression: &Expr) -> Option<(Option<Name>, Name)> {
    match expression {
        Expr::Identifier(name) => Some((None, Name::of(name))),
        Expr::CompoundIdentifier(parts) => {
            parts.last_chunk().map(|[table, name]| (Some(Name::of(table)), Name::of(name)))
        }
        Expr::Nested(inner) => reference(inner),
        _ => None,
    }
}

pub(super) fn qualifier(name: &ObjectName) -> Option<Name> {
    name.0.iter().nth_back(1).and_then(|part| part.as_ident()).map(Name::of)
}

impl Relation {
    pub fn position(&self, name: &Name) -> Result<usize> {
        name.find(Noun::Column, self.labels.iter().map(String::as_str))
    }

    fn has(&self, name: &Name) -> bool {
        self.labels.iter().enumerate().any(|(position, label)| name.is(label) && !self.shared.contains(&position))
    }
}

impl Resolver<'_> {
    /// Brings a table's columns into scope by their names.
    pub fn enter(&mut self, table: usize, alias: Option<&Ident>) {
        self.relations.push(self.table_relation(table, alias));
    }

    pub(super) fn table_relation(&self, table: usize, alias: Option<&Ident>) -> Relation {
        let definition = &self.catalog.schema.tables[table];
        Relation {
            name: alias.map_or(&definition.name, |alias| &alias.value).clone(),
            table: Some(table),
            labels: definition.columns.iter().map(|column| column.name.to_string()).collect(),
            first_slot: None,
            shared: Vec::new(),
            depth: self.depth,
        }
    }

    /// The innermost relation with this name.
    pub(super) fn qualified(&self, qualifier: &Name) -> Result<&Relation> {
        let outer = qualifier.find(Noun::Table, self.relations.iter().rev().map(|relation| &*relation.name))?;
        Ok(&self.relations[self.relations.len() - 1 - outer])
    }

    /// The relation that has a column, and the column's position in it.
    pub(super) fn locate(&self, qualifier: Option<&Name>, name: &Name) -> Result<(&Relation, usize)> {
        let relation = match qualifier {
            Some(qualifier) if !self.is_proposed(qualifier) => self.qualified(qualifier)?,
            _ => {
                let mut owners = self.relations.iter().rev().filter(|relation| relation.has(name));
                match (owners.next(), owners.next()) {
                    (Some(one), Some(other)) if one.depth == other.depth => {
                        return Err(ambiguous(name, &other.name, &one.name));
                    }
                    (owner, _) => owner.or(self.relations.last()).ok_or_else(|| name.unknown(Noun::Column, &[]))?,
                }
            }
        };
        Ok((relation, relation.position(name)?))
    }

    /// `is_copied` if its value is only returned, stored or tested for null, which every type allows.
    pub(super) fn column(&self, qualifier: Option<&Name>, name: &Name, is_copied: bool) -> Result<Expression> {
        if let Some((_, value)) = self.bindings.iter().find(|(own, _)| name.is(own)) {
            return Ok(value.clone());
        }

        let (relation, position) = self.locate(qualifier, name)?;
        if let (None, Some(proposed), Engine::Postgres) = (qualifier, &self.proposed, self.engine) {
            return Err(ambiguous(name, &relation.name, proposed));
        }

        let column = self.column_at(relation, position);
        if !is_copied {
            self.check_comparable(&column).map_err(|error| error.at(name.line))?;
        }
        let is_proposed = qualifier.is_some_and(|qualifier| self.is_proposed(qualifier));
        Ok(if is_proposed { Expression::Proposed(column) } else { Expression::Column(column) })
    }

    pub(super) fn column_at(&self, relation: &Relation, position: usize) -> Column {
        relation.first_slot.map_or_else(|| Column::named(&relation.labels[position]), |it| Column::Slot(it + position))
    }

    /// The table and the position of the column that an expression names.
    pub(super) fn named_column(&self, expression: &Expr) -> Option<(usize, usize)> {
        let (qualifier, name) = reference(expression)?;
        let (relation, position) = self.locate(qualifier.as_ref(), &name).ok()?;
        self.origin(&self.column_at(relation, position))
    }

    pub(super) fn origin(&self, column: &Column) -> Option<(usize, usize)> {
        if let Column::Slot(slot) = column {
            return self.slots[*slot];
        }
        let table = self.relations.iter().rfind(|relation| relation.first_slot.is_none())?.table?;
        Some((table, self.catalog.schema.tables[table].columns.iter().position(|it| it.column() == *column)?))
    }

    pub(super) fn definition(&self, column: &Column) -> Option<&Definition> {
        self.origin(column).map(|(table, position)| &self.catalog.schema.tables[table].columns[position])
    }

    pub(super) fn check_comparable(&self, column: &Column) -> Result<()> {
        self.origin(column).map_or(Ok(()), |(table, position)| self.catalog.check_comparable(table, position))
    }

    fn is_proposed(&self, qualifier: &Name) -> bool {
        self.proposed.as_ref().is_some_and(|row| qualifier.is(row))
    }
}

fn ambiguous(name: &Name, one: &str, other: &str) -> faultline_sql::Error {
    let column = &name.text;
    say!(
        "`{column}` is ambiguous here. Write `{one}.{column}` or `{other}.{column}`.",
        "`{column}` 在这里有歧义。请写 `{one}.{column}` 或 `{other}.{column}`。"
    )
    .at(name.line)
}
