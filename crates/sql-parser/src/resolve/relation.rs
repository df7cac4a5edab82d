//! A statement's table, its index hints, and references to its columns.

use std::sync::Arc;

use faultline_database::{Access, Action, Datum, Engine, Expression, Query, Statement};
use faultline_text::say;
use sqlparser::ast::{
    Expr, Ident, ObjectName, TableAlias, TableFactor, TableIndexDirective, TableIndexHintType, TableIndexHints,
    TableWithJoins,
};

use super::function::plain_arguments;
use super::{Relation, Resolver, absent};
use crate::refusal::{At, Result, Unsupported};
use crate::syntax::{Name, Noun};

/// The only item of a `FROM` clause.
pub(super) struct FromItem<'t> {
    pub name: Name,
    /// Of a function.
    pub arguments: Option<Vec<&'t Expr>>,
    /// For a function, the name of its column.
    pub alias: Option<&'t Ident>,
    hints: &'t [TableIndexDirective],
}

/// `None` without a table, or with `DUAL`.
pub(super) fn from_item(from: &[TableWithJoins]) -> Result<Option<FromItem<'_>>> {
    let relation = match from {
        [] => return Ok(None),
        [TableWithJoins { relation, joins }] if joins.is_empty() => relation,
        _ => return Err(Unsupported::Join.into()),
    };
    // `ONLY` has no effect, because no table has children.
    let TableFactor::Table {
        name,
        alias,
        args,
        with_hints,
        version: None,
        with_ordinality: false,
        partitions,
        json_path: None,
        sample: None,
        index_directives,
        inheritance: _,
    } = relation
    else {
        let is_derived = matches!(relation, TableFactor::Derived { .. });
        return Err(if is_derived { Unsupported::Subquery } else { Unsupported::Clause }.into());
    };
    absent(&[with_hints.len(), partitions.len()])?;

    let alias = match alias {
        None => None,
        Some(TableAlias { explicit: _, name, columns, at: None }) if columns.len() <= args.iter().len() => {
            Some(columns.first().map_or(name, |column| &column.name))
        }
        Some(_) => return Err(Unsupported::Clause.into()),
    };
    let name = Name::last(name)?;
    let arguments = args.as_ref().map(|call| plain_arguments(&call.args)).transpose()?;
    Ok((!name.is("dual")).then_some(FromItem { name, arguments, alias, hints: index_directives }))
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

impl Resolver<'_> {
    /// Brings a table's columns into scope.
    pub fn enter(&mut self, table: usize, alias: Option<&Ident>) {
        let name = alias.map_or(&self.catalog.schema.tables[table].name, |alias| &alias.value).clone();
        self.relation = Some(Relation { table, name });
    }

    /// Enters a table, and starts a query on the rows that satisfy `filter`.
    pub(super) fn scan(&mut self, from: &FromItem, filter: Option<&Expr>) -> Result<Query> {
        if from.arguments.is_some() {
            return Err(Unsupported::Clause.at(from.name.line));
        }
        let table = self.catalog.table(&from.name)?;
        self.enter(table, from.alias);

        let access = match from.hints {
            [] => None,
            [
                TableIndexDirective::MySql(TableIndexHints {
                    hint_type: TableIndexHintType::Force | TableIndexHintType::Use,
                    index_type: _,
                    for_clause: None,
                    index_names,
                }),
            ] => match &index_names[..] {
                [] => Some(Access::TableScan),
                [name] => Some(Access::Index(self.catalog.index(table, &Name::of(name))?)),
                _ => return Err(Unsupported::Hint.at(from.name.line)),
            },
            _ => return Err(Unsupported::Hint.at(from.name.line)),
        };
        let conditions = self.scalars(filter)?;
        Ok(Query { conditions, access, ..Query::new(table, Action::Select(None)) })
    }

    pub(super) fn apply_hint(&self, statement: &mut Statement, table: &Name, index: &Name) -> Result<()> {
        match statement {
            Statement::Query(query) if !matches!(query.action, Action::Insert(..)) => {
                Arc::make_mut(query).access = Some(Access::Index(self.catalog.index(self.qualified(table)?, index)?));
                Ok(())
            }
            _ => Err(Unsupported::Hint.at(table.line)),
        }
    }

    /// The table in scope, which must have this name.
    pub(super) fn qualified(&self, qualifier: &Name) -> Result<usize> {
        let relations = self.relation.as_slice();
        Ok(relations[qualifier.find(Noun::Table, relations.iter().map(|relation| &*relation.name))?].table)
    }

    /// The position of a column that a statement sets.
    pub(super) fn target(&self, table: usize, name: &ObjectName) -> Result<usize> {
        if let Some(qualifier) = name.0.iter().nth_back(1).and_then(|part| part.as_ident()) {
            self.qualified(&Name::of(qualifier))?;
        }
        self.catalog.column(table, &Name::last(name)?)
    }

    /// `is_copied` if its value is only returned, stored or tested for null, which every type allows.
    pub(super) fn column(&self, qualifier: Option<&Name>, name: &Name, is_copied: bool) -> Result<Expression> {
        if let Some((_, value)) = self.series.as_ref().filter(|(own, _)| name.is(own)) {
            return Ok(Expression::Constant(Datum::Int(*value)));
        }

        let is_proposed = qualifier.zip(self.proposed.as_ref()).is_some_and(|(qualifier, row)| qualifier.is(row));
        let table = match (qualifier, &self.relation) {
            (Some(qualifier), _) if !is_proposed => self.qualified(qualifier)?,
            (None, Some(relation)) if self.proposed.is_some() && self.engine == Engine::Postgres => {
                let [table, column] = [&relation.name, &name.text];
                let message = say!(
                    "`{column}` is ambiguous here. Write `{table}.{column}` or `excluded.{column}`.",
                    "`{column}` 在这里有歧义。请写 `{table}.{column}` 或 `excluded.{column}`。"
                );
                return Err(message.at(name.line));
            }
            (_, Some(relation)) => relation.table,
            (_, None) => return Err(name.unknown(Noun::Column, &[])),
        };
        let column = if is_copied {
            self.catalog.schema.tables[table].columns[self.catalog.column(table, name)?].column()
        } else {
            self.catalog.comparable(table, name)?
        };
        Ok(if is_proposed { Expression::Proposed(column) } else { Expression::Column(column) })
    }

    /// The table and the position of the column that an expression names.
    pub(super) fn named_column(&self, expression: &Expr) -> Option<(usize, usize)> {
        let table = self.relation.as_ref()?.table;
        Some((table, self.catalog.column(table, &reference(expression)?.1).ok()?))
    }
}
