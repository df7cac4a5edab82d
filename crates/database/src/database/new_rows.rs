//! An insert's rows, with their defaults, and the counters for generated keys. A rollback gives no key back.

use crate::error::Error;
use crate::expression::{Expression, Scope};
use crate::schema::{Column, Engine};
use crate::table::{Initial, Table};
use crate::value::{Datum, Row};

/// The next values of one table.
#[derive(Clone)]
pub(crate) struct Counters {
    pub key: i64,
    /// For a hidden key.
    row_number: i64,
}

encode_fields!(Counters { key, row_number });

fn after(value: &Datum) -> i64 {
    if let Datum::Int(number) = value { number.saturating_add(1) } else { i64::MIN }
}

fn take(counter: &mut i64) -> i64 {
    std::mem::replace(counter, counter.saturating_add(1))
}

impl Counters {
    pub fn new(engine: Engine, table: &Table, rows: &[Row]) -> Counters {
        let row_number = rows.iter().filter(|_| table.has_hidden_key()).map(|row| after(&row.key)).fold(1, i64::max);
        // `AUTO_INCREMENT` skips past a value that is written explicitly. A sequence does not.
        let keys = rows.iter().filter(|_| engine == Engine::InnoDb).filter_map(|row| table.generated_key(row));
        Counters { key: keys.map(|key| key.saturating_add(1)).fold(table.next_key, i64::max), row_number }
    }

    pub fn row(&mut self, engine: Engine, table: &Table, given: &[(Column, Expression)]) -> Result<Row, Error> {
        let is_mysql = engine == Engine::InnoDb;
        let scope = Scope { is_strict: true, ..Scope::new(engine) };

        let mut columns = Vec::new();
        for definition in &table.columns {
            let stored = |expression: &Expression| definition.kind.stored(engine, expression.evaluate(&scope)?);
            let own = given.iter().find(|(column, _)| *column == definition.column());
            let value = match (own.map(|(_, value)| stored(value)).transpose()?, &definition.initial) {
                // InnoDB replaces this when it reaches the row.
                (None | Some(Datum::Null), Initial::Generated) if is_mysql => Datum::Int(0),
                (Some(value), _) => value,
                (None, Initial::Default(expression)) => stored(expression)?,
                (None, Initial::Null) if is_mysql && !definition.is_nullable => {
                    return Err(Error::NoDefault(definition.name.to_string()));
                }
                (None, _) => Datum::Null,
            };
            columns.push((Datum::Text(definition.name.clone()), value));
        }

        let key = if table.has_hidden_key() { Datum::Int(take(&mut self.row_number)) } else { Datum::Null };
        let mut row = Row { key, value: Datum::Columns(columns.into()) };
        table.derive(engine, &mut row)?;
        Ok(row)
    }
}
