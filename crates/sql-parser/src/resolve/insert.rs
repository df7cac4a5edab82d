//! `INSERT`, `REPLACE` and upserts.

use std::iter::successors;

use faultline_database::{Action, Engine, Expression, Index, NewRow, OnConflict, Query};
use faultline_sql::Error;
use faultline_text::say;
use sqlparser::ast::{
    self, ConflictTarget, DoUpdate, Expr, Insert, InsertAliases, InsertOverriding, ObjectName, OnConflictAction,
    OnInsert, SetExpr, TableObject, Values,
};

use super::function::Call;
use super::literal::string;
use super::select::{Core, Outer, labelled};
use super::write::{is_default, pairs};
use super::{Resolver, absent};
use crate::limits;
use crate::refusal::{At, Result, Unsupported, invalid};
use crate::schema::sequence_name;
use crate::syntax::Name;

const SERIES: &str = "generate_series";

/// Where the values of a row go.
struct Destination {
    table: usize,
    /// Empty if the statement lists none.
    columns: Vec<usize>,
    /// `OVERRIDING SYSTEM VALUE`
    overrides: bool,
}

impl Resolver<'_> {
    pub(super) fn insert(&mut self, tree: &Insert) -> Result<Query> {
        let Insert {
            insert_token: _,
            optimizer_hints,
            or: None,
            ignore,
            into: _,
            table: TableObject::TableName(name),
            table_alias,
            columns,
            by_name: false,
            overwrite: false,
            source,
            assignments,
            partitioned: None,
            after_columns,
            overriding: overriding @ (None | Some(InsertOverriding::System)),
            has_table_keyword: false,
            on,
            returning,
            output: None,
            replace_into,
            priority: None,
            insert_alias,
            settings: None,
            format_clause: None,
            multi_table_insert_type: None,
            multi_table_into_clauses,
            multi_table_when_clauses,
            multi_table_else_clause: None,
        } = tree
        else {
            return Err(Unsupported::Clause.into());
        };
        absent(&[
            optimizer_hints.len(),
            after_columns.len(),
            multi_table_into_clauses.len(),
            multi_table_when_clauses.len(),
        ])?;
        let table = self.catalog.table(&Name::last(name)?)?;
        self.enter(table, table_alias.as_ref().map(|it| &it.alias));

        let (names, values): (Vec<_>, Vec<_>) = pairs(assignments)?.into_iter().unzip();
        let destination = Destination {
            table,
            columns: self.targets(table, columns.iter().chain(names))?,
            overrides: overriding.is_some(),
        };
        let rows = match source {
            Some(source) => self.rows(&destination, source)?,
            None => vec![self.row(&destination, &values)?],
        };

        let on_conflict = match (on, ignore, replace_into) {
            (None, false, false) => OnConflict::Fail,
            (None, true, false) => OnConflict::Ignore { target: None },
            (None, false, true) => OnConflict::Replace,
            (Some(clause), false, false) => self.upsert(table, clause, insert_alias.as_ref())?,
            _ => return Err(Unsupported::Modifier.into()),
        };
        self.returning(Query::new(table, Action::Insert(rows, on_conflict)), returning.as_deref())
    }

    fn targets<'t>(&self, table: usize, names: impl Iterator<Item = &'t ObjectName>) -> Result<Vec<usize>> {
        let mut columns = Vec::new();
        for name in names {
            let column = self.target(table, name)?;
            if columns.contains(&column) {
                return Err(Name::last(name)?.repeated());
            }
            columns.push(column);
        }
        Ok(columns)
    }

    fn rows(&mut self, destination: &Destination, source: &ast::Query) -> Result<Vec<NewRow>> {
        let outer = Outer::of(source).ok().filter(Outer::is_bare).ok_or(Unsupported::InsertSelect)?;
        let rows = match outer.body {
            SetExpr::Values(Values { explicit_row: _, value_keyword: _, rows }) => rows,
            SetExpr::Query(parenthesised) => return self.rows(destination, parenthesised),
            body => return self.selected_rows(destination, body),
        };

        limits::rows(rows.len())?;
        let rows = rows.iter().map(|row| {
            let line = row.opening_token.0.span.start.line as u32;
            self.row(destination, &Vec::from_iter(&row.content)).map_err(|error| error.at(line))
        });
        rows.collect()
    }

    /// The rows of a `SELECT` that reads no table.
    fn selected_rows(&mut self, destination: &Destination, body: &SetExpr) -> Result<Vec<NewRow>> {
        let core = Core::of(body).ok().filter(Core::is_bare).ok_or(Unsupported::InsertSelect)?;
        let values: Option<Vec<&Expr>> = core.items.iter().map(|item| Some(labelled(item)?.0)).collect();
        let mut values = values.ok_or(Unsupported::InsertSelect)?;
        let call = values.iter().position(|value| Call::of(value).is_ok_and(|call| call.name == SERIES));
        let (name, arguments) = match (core.from, call) {
            (None, None) => return Ok(vec![self.row(destination, &values)?]),
            (Some(from), None) if from.name.is(SERIES) => {
                (from.alias.map_or(SERIES, |alias| &alias.value), from.arguments.unwrap_or_default())
            }
            (None, Some(call)) => (SERIES, Call::of(values[call])?.arguments),
            _ => return Err(Unsupported::InsertSelect.into()),
        };
        let (first, last, step) = match arguments[..] {
            [first, last] => (first, last, 1),
            [first, last, step] if self.integer(step)? > 0 => (first, last, self.integer(step)?),
            _ => return Err(Unsupported::InsertSelect.into()),
        };

        // A call in the select list stands for the series' column.
        let column = Expr::Identifier(name.into());
        if let Some(call) = call {
            values[call] = &column;
        }

        let mut rows = Vec::new();
        let series = successors(Some(self.integer(first)?), |value| value.checked_add(step));
        let last = self.integer(last)?;
        for value in series.take_while(|value| *value <= last) {
            self.series = Some((name.to_owned(), value));
            rows.push(self.row(destination, &values)?);
            limits::rows(rows.len())?;
        }
        self.series = None;
        Ok(rows)
    }

    fn row(&mut self, destination: &Destination, values: &[&Expr]) -> Result<NewRow> {
        let Destination { table, ref columns, overrides } = *destination;
        let definitions = &self.catalog.schema.tables[table].columns;
        let given = values.len();
        let expected = match columns.len() {
            // PostgreSQL gives the remaining columns their defaults.
            0 if given == 0 || self.engine == Engine::Postgres || self.catalog.is_translated() => {
                given.min(definitions.len())
            }
            0 => definitions.len(),
            listed => listed,
        };
        if given != expected {
            return Err(Error::new(say!(
                "The number of values is {given}, but that of the columns is {expected}. Give one value for each column.",
                "这一行有 {given} 个值，但有 {expected} 列。请为每一列给出一个值。"
            )));
        }

        let mut row = Vec::new();
        for (column, definition) in definitions.iter().enumerate() {
            let position =
                if columns.is_empty() { Some(column) } else { columns.iter().position(|own| *own == column) };
            match position.and_then(|position| values.get(position)) {
                Some(value) if !is_default(value) && !self.asks_for_key(table, column, value) => {
                    self.check_writable(table, column, overrides)?;
                    row.push((definition.column(), self.inserted(table, column, value)?));
                }
                _ => self.check_default(table, column)?,
            }
        }
        Ok(NewRow::Values(row))
    }

    /// A value of a new row, which cannot refer to columns.
    pub fn inserted(&mut self, table: usize, column: usize, value: &Expr) -> Result<Expression> {
        let relation = self.relation.take();
        let value = self.stored(table, column, value);
        self.relation = relation;
        value
    }

    /// Whether a value is `nextval` of the column's own sequence, or MySQL's `NULL` for the next key.
    fn asks_for_key(&self, table: usize, column: usize, value: &Expr) -> bool {
        let Some(sequence) = &self.catalog.traits[table][column].sequence else { return false };
        if let Expr::Value(value) = value {
            return self.catalog.is_translated() && matches!(value.value, ast::Value::Null);
        }
        Call::of(value).is_ok_and(|call| {
            let name = match call.arguments[..] {
                [Expr::Cast { expr, .. }] => string(expr),
                [argument] => string(argument),
                _ => None,
            };
            call.name == "nextval" && name.is_some_and(|name| sequence_name(name, call.line).is(&sequence.name))
        })
    }

    fn upsert(&mut self, table: usize, clause: &OnInsert, alias: Option<&InsertAliases>) -> Result<OnConflict> {
        let (target, assignments, condition) = match clause {
            OnInsert::DuplicateKeyUpdate(assignments) => (None, assignments, &None),
            OnInsert::OnConflict(ast::OnConflict { conflict_target, action }) => {
                let target = conflict_target.as_ref().map(|target| self.arbiter(table, target)).transpose()?;
                match action {
                    OnConflictAction::DoNothing => return Ok(OnConflict::Ignore { target }),
                    OnConflictAction::DoUpdate(DoUpdate { assignments, selection }) => {
                        (Some(target.ok_or_else(no_arbiter)?), assignments, selection)
                    }
                }
            }
            _ => return Err(Unsupported::Clause.into()),
        };

        self.proposed = Some(match alias {
            Some(InsertAliases { row_alias, col_aliases }) => {
                absent(&[col_aliases.as_ref().map_or(0, Vec::len)])?;
                Name::last(row_alias)?.text
            }
            None => "excluded".to_owned(),
        });
        let assignments = self.assignments(table, assignments)?;
        let condition = self.scalars(condition)?.pop();
        self.proposed = None;
        Ok(OnConflict::Update { target, assignments, condition })
    }

    /// The unique index that `ON CONFLICT` names.
    fn arbiter(&mut self, table: usize, target: &ConflictTarget) -> Result<usize> {
        let indexes = self.catalog.schema.tables[table].indexes();
        let position = match target {
            ConflictTarget::OnConstraint(name) => {
                Some(self.catalog.index(table, &Name::last(name)?)?).filter(|index| indexes[*index].is_unique)
            }
            ConflictTarget::Columns { columns, predicate } => {
                let columns = self.catalog.key_columns(table, &Vec::from_iter(columns.iter().map(Name::of)))?;
                let predicate = self.scalars(predicate)?.pop();
                let has_columns = |index: &Index| {
                    index.columns.len() == columns.len() && columns.iter().all(|it| index.columns.contains(it))
                };
                indexes.iter().position(|index| {
                    index.is_unique && has_columns(index) && (index.predicate.is_none() || index.predicate == predicate)
                })
            }
        };
        position.ok_or_else(no_arbiter)
    }
}

fn no_arbiter() -> Error {
    invalid(
        "ON CONFLICT does not name a unique key. List the columns of one, and repeat the WHERE clause of a partial index.",
        "ON CONFLICT 没有指定唯一键。请列出某个唯一键的全部列；部分索引还须带上相同的 WHERE 条件。",
    )
}
