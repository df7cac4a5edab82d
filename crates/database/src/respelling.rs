//! A program's strings compare by their bytes, whereas MySQL's default collation ignores case and accents. A query behaves as with
//! that collation once its strings are spelt as those of the rows that they would equal.

use crate::assignment::Assignment;
use crate::database::Database;
use crate::expression::{Expression, Function, Operator};
use crate::query::{Action, NewRow, OnConflict, Query};
use crate::schema::{Column, Schema};
use crate::value::{Collation, Datum, Row};

impl Database {
    /// The query as MySQL's default collation reads it, if that differs.
    pub fn respelt(&self, query: &Query) -> Option<Query> {
        let schema = self.schema();
        let rows = self.versions(query.table);
        let mut respelt = query.clone();

        // The parts of a composite key must take their spelling from one row.
        let equalities = query.conditions.iter().filter_map(Expression::as_test).filter(|it| it.1 == Operator::Equal);
        let is_found = |row: &&Row| equalities.clone().all(|(column, _, value)| is_alike(column.of(row), value));
        let found: Vec<&Row> = rows.iter().filter(is_found).collect();
        for condition in &mut respelt.conditions {
            respell(condition, &found);
        }

        let mut written = Vec::new();
        if let Action::Insert(new_rows, _) = &mut respelt.action
            && let [NewRow::Whole(new)] = &mut new_rows[..]
        {
            let proposed = new.clone();
            for (column, value) in collisions(schema, query.table, &proposed, &rows.iter().collect::<Vec<_>>()) {
                column.set(new, value);
            }
            written.extend(rows.iter().filter(|row| row.key == new.key));
        } else {
            written.extend(found.into_iter().filter(|row| respelt.matches(schema, row) == Ok(true)));
        }

        // A row can change the case of its own value.
        if let Action::Update(assignments) | Action::Insert(_, OnConflict::Update { assignments, .. }) =
            &mut respelt.action
        {
            for old in written {
                let Ok(new) = query.updated(schema, old, None) else { continue };
                let others: Vec<&Row> = rows.iter().filter(|row| row.key != old.key).collect();
                for (column, value) in collisions(schema, query.table, &new, &others) {
                    assignments.push(Assignment::Set(column.clone(), Expression::Constant(value)));
                }
            }
        }
        (respelt != *query).then_some(respelt)
    }
}

fn is_alike(one: &Datum, other: &Datum) -> bool {
    let collated = |datum: &Datum| match datum.plain() {
        Datum::Text(text) => Datum::Collated(text.clone(), Collation::Insensitive),
        plain => plain.clone(),
    };
    one == other || one.parts().iter().map(collated).eq(other.parts().iter().map(collated))
}

/// Gives each constant that is tested for equality with a column the spelling of these rows, unless one has its own.
fn respell(condition: &mut Expression, rows: &[&Row]) {
    let Expression::Call(function, arguments) = condition else { return };
    let is_equality = matches!(function, Function::In | Function::Compare(Operator::Equal | Operator::NotEqual));
    let ([Expression::Column(column), constants @ ..], true) = (&mut arguments[..], is_equality) else {
        return arguments.iter_mut().for_each(|argument| respell(argument, rows));
    };

    for constant in constants {
        let mut stored = rows.iter().map(|row| column.of(row));
        if let Expression::Constant(value) = constant
            && stored.clone().all(|own| own != value)
            && let Some(own) = stored.find(|own| is_alike(own, value))
        {
            *value = own.clone();
        }
    }
}

/// The values that make a new row a duplicate, in each unique index in which only their spelling differs.
fn collisions<'s>(schema: &'s Schema, table: usize, new: &Row, rows: &[&Row]) -> Vec<(&'s Column, Datum)> {
    let mut values = Vec::new();
    for index in schema.tables[table].indexes().iter().filter(|index| index.is_unique) {
        let find = |is_same: fn(&Datum, &Datum) -> bool| {
            rows.iter()
                .find(|row| index.columns.iter().all(|it| !it.of(new).is_null() && is_same(it.of(row), it.of(new))))
        };
        if let (None, Some(row)) = (find(Datum::eq), find(is_alike)) {
            values.extend(index.columns.iter().map(|column| (column, column.of(row).clone())));
        }
    }
    values
}
