//! `UPDATE` and `DELETE`, and the values that a statement stores.

use std::slice;

use faultline_database::{Action, Assignment, Datum, Engine, Expression, Initial, Projection, Query};
use faultline_sql::Error;
use faultline_text::say;
use sqlparser::ast::{self, AssignmentTarget, Delete, Expr, FromTable, OrderByExpr, SelectItem, Update};

use super::expression::without_aggregate;
use super::relation::from_item;
use super::{Resolver, absent};
use crate::refusal::{Result, Unsupported};
use crate::syntax::Name;

impl Resolver<'_> {
    pub(super) fn update(&mut self, tree: &Update) -> Result<Query> {
        let Update {
            update_token: _,
            optimizer_hints,
            table,
            on_cluster: None,
            assignments,
            from,
            selection,
            returning,
            output: None,
            or: None,
            order_by,
            limit,
            settings: None,
        } = tree
        else {
            return Err(Unsupported::Clause.into());
        };
        absent(&[optimizer_hints.len()])?;
        let table = from_item(slice::from_ref(table))?.filter(|_| from.is_none()).ok_or(Unsupported::Join)?;

        let mut query = self.scan(&table, selection.as_ref())?;
        query.action = Action::Update(self.assignments(query.table, assignments)?);
        self.restrict(&mut query, order_by, limit.as_ref())?;
        self.returning(query, returning.as_deref())
    }

    pub(super) fn delete(&mut self, tree: &Delete) -> Result<Query> {
        let Delete {
            delete_token: _,
            optimizer_hints,
            tables,
            from: FromTable::WithFromKeyword(from),
            on_cluster: None,
            using,
            selection,
            returning,
            output: None,
            order_by,
            limit,
            settings: None,
        } = tree
        else {
            return Err(Unsupported::Clause.into());
        };
        absent(&[optimizer_hints.len()])?;
        let table = from_item(from)?.filter(|_| using.is_none()).ok_or(Unsupported::Join)?;

        let mut query = self.scan(&table, selection.as_ref())?;
        for target in tables {
            self.qualified(&Name::last(target)?)?;
        }
        query.action = Action::Delete;
        self.restrict(&mut query, order_by, limit.as_ref())?;
        self.returning(query, returning.as_deref())
    }

    fn restrict(&mut self, query: &mut Query, order: &[OrderByExpr], limit: Option<&Expr>) -> Result<()> {
        if !order.is_empty() || limit.is_some() {
            self.require(Engine::InnoDb, "UPDATE / DELETE … ORDER BY / LIMIT", "SELECT … LIMIT 1 FOR UPDATE \\gset")?;
        }
        query.order = self.order(order, &[])?;
        for key in &query.order {
            without_aggregate(key.expression.clone())?;
        }
        query.limit = limit.map(|limit| self.count(limit)).transpose()?;
        Ok(())
    }

    pub(super) fn returning(&mut self, query: Query, items: Option<&[SelectItem]>) -> Result<Query> {
        let projection = items.map(|items| self.scalar_items(items)).transpose()?.map(Projection::of);
        Ok(Query { projection, ..query })
    }

    pub(super) fn assignments(&mut self, table: usize, trees: &[ast::Assignment]) -> Result<Vec<Assignment>> {
        let mut assignments = Vec::new();
        for (name, value) in pairs(trees)? {
            let position = self.target(table, name)?;
            let definition = &self.catalog.schema.tables[table].columns[position];
            self.check_writable(table, position, false)?;
            let is_repeated =
                assignments.iter().any(|it| matches!(it, Assignment::Set(column, _) if *column == definition.column()));
            if is_repeated && self.engine == Engine::Postgres {
                return Err(Name::last(name)?.repeated());
            }

            let value =
                if is_default(value) { self.default(table, position)? } else { self.stored(table, position, value)? };
            assignments.push(Assignment::Set(definition.column(), value));
        }
        Ok(assignments)
    }

    pub(super) fn stored(&mut self, table: usize, column: usize, value: &Expr) -> Result<Expression> {
        match self.literal_for(table, column, value) {
            Some(value) => Ok(Expression::Constant(value)),
            None => without_aggregate(self.copied(value)?),
        }
    }

    fn default(&self, table: usize, column: usize) -> Result<Expression> {
        self.check_default(table, column)?;
        match &self.catalog.schema.tables[table].columns[column].initial {
            Initial::Null => Ok(Expression::Constant(Datum::Null)),
            Initial::Default(value) => Ok(value.clone()),
            Initial::Generated | Initial::Computed(_) => Err(Unsupported::Expression.into()),
        }
    }

    pub(super) fn check_default(&self, table: usize, column: usize) -> Result<()> {
        let Some(cause) = self.catalog.traits[table][column].default_error.as_ref().map(Error::text) else {
            return Ok(());
        };
        let name = &self.catalog.schema.tables[table].columns[column].name;
        Err(Error::new(say!(
            "Give `{name}` a value here, because its default cannot be evaluated. {cause}",
            "无法计算 `{name}` 的默认值，请在这里给出它的值。{cause:#}"
        )))
    }

    pub(super) fn check_writable(&self, table: usize, column: usize, overrides: bool) -> Result<()> {
        let definition = &self.catalog.schema.tables[table].columns[column];
        let is_identity = self.catalog.traits[table][column].sequence.as_ref().is_some_and(|it| it.is_mandatory);
        if is_identity && !overrides || matches!(definition.initial, Initial::Computed(_)) {
            let name = &definition.name;
            return Err(Error::new(say!(
                "`{name}` is GENERATED ALWAYS, so a statement cannot set it. Leave it out.",
                "`{name}` 是 GENERATED ALWAYS 列，不能赋值。请去掉它。"
            )));
        }
        Ok(())
    }
}

/// The columns and values of a `SET` clause.
pub(super) fn pairs(assignments: &[ast::Assignment]) -> Result<Vec<(&ast::ObjectName, &Expr)>> {
    let mut pairs = Vec::new();
    for ast::Assignment { target, value } in assignments {
        match (target, value) {
            (AssignmentTarget::ColumnName(name), _) => pairs.push((name, value)),
            (AssignmentTarget::Tuple(names), Expr::Tuple(values)) if names.len() == values.len() => {
                pairs.extend(names.iter().zip(values))
            }
            (AssignmentTarget::Tuple(_), _) => return Err(Unsupported::Expression.into()),
        }
    }
    Ok(pairs)
}

pub(super) fn is_default(value: &Expr) -> bool {
    matches!(value, Expr::Identifier(word) if word.quote_style.is_none() && word.value.eq_ignore_ascii_case("DEFAULT"))
}
