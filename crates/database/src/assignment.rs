//! What an update makes of a row.

use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::expression::{Expression, Scope};
use crate::query::{Action, OnConflict, Query};
use crate::schema::{Column, Engine, Schema};
use crate::table::Initial;
use crate::value::{Datum, Row};
use faultline_text::say;

/// SQL has only `Set`. The others are for a program's rows, which have no fixed columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assignment {
    Set(Column, Expression),
    Replace(Datum),
    /// Sets these columns, if they and the row are [`Datum::Columns`]. Otherwise it replaces the row.
    Merge(Datum),
    /// Also appends to a string or a list.
    Add(Column, Datum),
}

impl Query {
    /// The row after the assignments, whose key may have changed. `NOT NULL` and `CHECK` hold for it.
    /// `proposed` is the row that an upsert could not insert.
    pub fn updated(&self, schema: &Schema, old: &Row, proposed: Option<&Row>) -> Result<Row, Error> {
        let engine = schema.engine;
        let table = &schema.tables[self.table];
        let mut row = old.clone();
        for assignment in self.assignments() {
            match (assignment, &row.value) {
                (Assignment::Set(column, expression), _) => {
                    // In MySQL, an assignment sees the earlier ones.
                    let seen = if engine == Engine::InnoDb { &row } else { old };
                    let value = expression.evaluate(&Scope { proposed, is_strict: true, ..Scope::of(engine, seen) })?;
                    column.set(&mut row, table.stored(engine, column, value)?);
                }
                (Assignment::Merge(Datum::Columns(changes)), Datum::Columns(_)) => {
                    row.value = row.value.merged(changes)
                }
                (Assignment::Merge(value) | Assignment::Replace(value), _) => row.value = value.clone(),
                (Assignment::Add(column, amount), _) => add(&mut row, column, amount)?,
            }
        }

        for definition in &table.columns {
            if let Some(value) = &definition.on_update
                && !row.is_identical(old)
                && !self.assigns(&definition.column())
            {
                definition.column().set(&mut row, definition.kind.stored(engine, value.clone())?);
            }
        }

        table.derive(engine, &mut row)?;
        table.check(engine, &row)?;
        Ok(row)
    }

    /// Whether an upsert's `WHERE` lets it update this row.
    pub(crate) fn may_update(&self, schema: &Schema, old: &Row, proposed: &Row) -> Result<bool, Error> {
        let Action::Insert(_, OnConflict::Update { condition: Some(condition), .. }) = &self.action else {
            return Ok(true);
        };
        condition.holds(&Scope { proposed: Some(proposed), ..Scope::of(schema.engine, old) })
    }

    /// Whether an update can change a column, directly or through the column's definition.
    pub fn may_change(&self, schema: &Schema, column: &Column) -> bool {
        let follows =
            schema.tables[self.table].definition(column).is_some_and(|definition| match &definition.initial {
                Initial::Computed(expression) => !expression.reads_only(&|source| !self.assigns(source)),
                _ => definition.on_update.is_some() && !self.assignments().is_empty(),
            });
        follows || self.assigns(column)
    }

    fn assigns(&self, column: &Column) -> bool {
        self.assignments().iter().any(|assignment| match (assignment, column) {
            (Assignment::Set(Column::Key, _), Column::KeyPart(..)) => true,
            (Assignment::Set(own, _) | Assignment::Add(own, _), _) => own == column,
            (_, Column::Key | Column::KeyPart(..)) => false,
            (Assignment::Merge(Datum::Columns(changes)), Column::Named(name)) => {
                changes.iter().any(|(own, _)| own == name)
            }
            _ => true,
        })
    }
}

fn add(row: &mut Row, column: &Column, amount: &Datum) -> Result<(), Error> {
    let old = column.of(row);
    let sum = old.plus(amount).ok_or_else(|| {
        Error::invalid(say!(
            "Cannot add {amount} to “{column}”, which is {old} in this row. Check the column's name and type.",
            "无法给“{column}”加上 {amount}：这一行中它的值是 {old}。请检查列名和类型。"
        ))
    })?;

    column.set(row, sum);
    Ok(())
}

impl Assignment {
    pub(crate) fn expression_mut(&mut self) -> Option<&mut Expression> {
        if let Assignment::Set(_, expression) = self { Some(expression) } else { None }
    }
}

impl Encode for Assignment {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Assignment::Replace(value) => out.variant(0, &[value]),
            Assignment::Merge(value) => out.variant(1, &[value]),
            Assignment::Add(column, amount) => out.variant(2, &[column, amount]),
            Assignment::Set(column, value) => out.variant(3, &[column, value]),
        }
    }
}
