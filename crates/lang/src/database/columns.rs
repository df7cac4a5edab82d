//! The columns that a program's names stand for, and its conditions and changes on them.

use super::spelling::{OR, split_condition, split_membership};
use super::values::{collection_tag, items};
use crate::runtime::exception::Outcome;
use faultline_database::{Assignment, Column, Datum, Expression, Function, Operator, PRIMARY, Row, Table};

/// A table declares only its keys, so its rows tell which other columns it has.
pub(super) struct Columns<'a> {
    pub table: &'a Table,
    pub rows: &'a dyn Fn() -> Vec<Row>,
}

/// Unlike [`Column::of`], it tells a column that is `None` from a missing one.
pub(super) fn has_column(row: &Row, name: &Datum) -> bool {
    matches!(&row.value, Datum::Columns(columns) if columns.iter().any(|(own, _)| own == name))
}

impl Columns<'_> {
    fn key(&self) -> &[Column] {
        &self.table.indexes()[PRIMARY].columns
    }

    fn is_stored(&self, name: &Datum) -> bool {
        (self.rows)().iter().any(|row| has_column(row, name))
    }

    /// `id` is the key, unless the rows have a column of that name or the key is composite.
    pub fn named(&self, name: &str) -> Column {
        let named = Column::named(name);
        let is_meant = |column: &&Column| match column {
            Column::KeyPart(_, own) => **own == *name,
            _ => name == Column::KEY && (self.rows)().iter().all(|row| named.of(row).is_null()),
        };
        self.key().iter().find(is_meant).cloned().unwrap_or(named)
    }

    /// The column that a change of this name writes.
    pub fn written(&self, name: &Datum) -> Column {
        let column = if let Datum::Text(text) = name { Some(self.named(text)) } else { None };
        column.filter(|it| *it != Column::Key || !self.is_stored(name)).unwrap_or_else(|| Column::Named(name.clone()))
    }

    /// The conditions that find a key.
    pub fn lookup(&self, key: &Datum) -> Outcome<Vec<Expression>> {
        let row = Row { key: key.clone(), value: Datum::Null };
        self.check(&row)?;
        Ok(self.key().iter().map(|it| Expression::test(it.clone(), Operator::Equal, it.of(&row).clone())).collect())
    }

    /// Refuses a row that does not fit a composite key.
    pub fn check(&self, row: &Row) -> Outcome<()> {
        let key = &row.key;
        let count = self.key().len();
        let is_repeated = |column: &Column| has_column(row, &Datum::text(&column.to_string()));
        if count > 1
            && (key.parts().len() != count || key.parts().contains(&Datum::Null) || self.key().iter().any(is_repeated))
        {
            let table = &self.table.name;
            mistake!(
                "A key of “{table}” is a tuple of {count} values other than None, and the row has only the other columns. Check the row {key}.",
                "“{table}”的主键是由 {count} 个非 None 值组成的元组，行中只写其余的列。请检查 {key} 这一行。"
            );
        }
        Ok(())
    }

    /// Of a `where` argument.
    pub fn conditions(&self, filter: &Datum) -> Outcome<Vec<Expression>> {
        match filter {
            Datum::Columns(columns) => columns.iter().map(|(name, value)| self.condition(name, value)).collect(),
            whole => Ok(vec![self.condition(&Datum::text(Column::VALUE), whole)?]),
        }
    }

    fn condition(&self, name: &Datum, value: &Datum) -> Outcome<Expression> {
        let Datum::Text(text) = name else {
            return Ok(Expression::test(Column::Named(name.clone()), Operator::Equal, value.clone()));
        };

        let is_collection = collection_tag(value).is_some() || matches!(value, Datum::Columns(_));
        if is_collection && !self.is_stored(name) {
            if text.eq_ignore_ascii_case(OR) {
                let alternatives =
                    items(value)?.iter().map(|it| Ok(Expression::Call(Function::And, self.conditions(it)?)));
                return Ok(Expression::Call(Function::Or, alternatives.collect::<Outcome<_>>()?));
            }
            if let Some((column, is_negated)) = split_membership(text) {
                let list = items(value)?.iter().cloned().map(Expression::Constant);
                let test = Expression::Call(
                    Function::In,
                    [Expression::Column(self.named(column))].into_iter().chain(list).collect(),
                );
                return Ok(if is_negated { test.negated() } else { test });
            }
        }

        let (column, operator) = split_condition(text);
        if value.is_null() && operator.is_ordering() {
            mistake!(
                "Nothing is less or greater than None. Check the value for “{column}”.",
                "None 不能比较大小。请检查“{column}”的条件值。"
            );
        }
        Ok(Expression::test(self.named(column), operator, value.clone()))
    }

    /// Of a `changes` argument, for the rows that these conditions find.
    pub fn changes(&self, changes: Datum, conditions: &[Expression]) -> Vec<Assignment> {
        let Datum::Columns(columns) = &changes else { return vec![Assignment::Merge(changes)] };
        // An ID is only stored if it repeats the key, or is in a record that replaces a row without columns.
        let moves_row = |id: &Datum| {
            !conditions.contains(&Expression::test(Column::Key, Operator::Equal, id.clone()))
                && (columns.len() == 1 || (self.rows)().iter().any(|row| matches!(row.value, Datum::Columns(_))))
        };

        let mut assignments = Vec::new();
        let mut others = Vec::new();
        for (name, value) in columns.iter() {
            let column = self.written(name);
            if matches!(column, Column::KeyPart(..)) || (column == Column::Key && moves_row(value)) {
                assignments.push(Assignment::Set(column, Expression::Constant(value.clone())));
            } else {
                others.push((name.clone(), value.clone()));
            }
        }

        if assignments.is_empty() || !others.is_empty() {
            assignments.push(Assignment::Merge(Datum::Columns(others.into())));
        }
        assignments
    }
}
