//! A table: its columns, its indexes and its constraints.

use crate::error::Error;
use crate::expression::{Expression, Scope};
use crate::schema::{Column, Engine, Entry, PRIMARY, sorted};
use crate::value::{Datum, Row, Type, joined};
use std::sync::Arc;

/// With column definitions, a row's value is [`Datum::Columns`] with all of them in order, and its key repeats those of the
/// primary key. If none is set, the key is a hidden row number.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub name: String,
    /// A program's table has none.
    pub columns: Vec<Definition>,
    /// Each `CHECK` with its name.
    pub checks: Vec<(String, Expression)>,
    /// The first generated key. MySQL starts above the initial rows in any case.
    pub next_key: i64,
    /// The primary key is the first. Both engines maintain them in this order.
    indexes: Vec<Index>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Definition {
    pub name: Arc<str>,
    pub kind: Type,
    pub is_nullable: bool,
    pub initial: Initial,
    /// The value of MySQL's `ON UPDATE CURRENT_TIMESTAMP`.
    pub on_update: Option<Datum>,
}

/// What a column holds if an insert omits it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Initial {
    Null,
    Default(Expression),
    /// `AUTO_INCREMENT`, `SERIAL` or an identity. A table has at most one.
    Generated,
    /// `GENERATED ALWAYS AS (…)`, which every write computes again.
    Computed(Expression),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Index {
    /// Empty in a program.
    pub name: String,
    pub columns: Vec<Column>,
    pub is_unique: bool,
    /// The `WHERE` of a partial index in PostgreSQL.
    pub predicate: Option<Expression>,
}

impl Definition {
    pub fn new(name: &str, kind: Type) -> Definition {
        Definition { name: name.into(), kind, is_nullable: true, initial: Initial::Null, on_update: None }
    }

    pub fn column(&self) -> Column {
        Column::Named(Datum::Text(self.name.clone()))
    }
}

impl Index {
    pub fn new(name: &str, columns: Vec<Column>, is_unique: bool) -> Index {
        Index { name: name.to_owned(), columns, is_unique, predicate: None }
    }

    /// Whether it has an entry for this row.
    pub(crate) fn includes(&self, row: &Row) -> bool {
        self.predicate.as_ref().is_none_or(|it| it.holds(&Scope::of(Engine::Postgres, row)) == Ok(true))
    }
}

impl Table {
    pub fn new(name: &str) -> Table {
        let indexes = vec![Index::new("", vec![Column::Key], true)];
        Table { name: name.to_owned(), columns: Vec::new(), checks: Vec::new(), next_key: 1, indexes }
    }

    pub fn set_primary_key(&mut self, name: &str, columns: Vec<Column>) {
        self.indexes[PRIMARY] = Index::new(name, columns, true);
    }

    /// A unique index moves the others, so take positions only after the last has been added.
    pub fn add_index(&mut self, index: Index) {
        let position = self.indexes.iter().take_while(|other| other.is_unique || !index.is_unique).count();
        self.indexes.insert(position, index);
    }

    /// Adds an index after all the others, as `CREATE INDEX` does.
    pub fn append_index(&mut self, index: Index) {
        self.indexes.push(index);
    }

    pub fn indexes(&self) -> &[Index] {
        &self.indexes
    }

    /// The first index that starts with these columns, and has every row.
    pub fn index_on(&self, columns: &[Column]) -> Option<usize> {
        self.indexes.iter().position(|index| index.columns.starts_with(columns) && index.predicate.is_none())
    }

    /// Whether it has column definitions, as a table from SQL does.
    pub fn is_typed(&self) -> bool {
        !self.columns.is_empty()
    }

    /// InnoDB clusters such a table by its row numbers. In PostgreSQL, its first index does not exist.
    pub fn has_hidden_key(&self) -> bool {
        self.is_typed() && self.indexes[PRIMARY].columns == [Column::Key]
    }

    pub fn definition(&self, column: &Column) -> Option<&Definition> {
        let Column::Named(Datum::Text(name)) = column else { return None };
        self.columns.iter().find(|definition| definition.name == *name)
    }

    /// Its `AUTO_INCREMENT`, `SERIAL` or identity column.
    pub(crate) fn generated(&self) -> Option<&Definition> {
        self.columns.iter().find(|definition| definition.initial == Initial::Generated)
    }

    /// The row with these values in its columns. A hidden key is null.
    pub fn row(&self, values: &[Datum]) -> Row {
        let columns = self.columns.iter().zip(values).map(|(it, value)| (Datum::Text(it.name.clone()), value.clone()));
        let row = Row { key: Datum::Null, value: Datum::Columns(columns.collect()) };
        Row { key: Datum::key(&self.entry(PRIMARY, &row)), ..row }
    }

    /// A row's value in that column.
    pub(crate) fn generated_key(&self, row: &Row) -> Option<i64> {
        if let Datum::Int(key) = self.generated()?.column().of(row) { Some(*key) } else { None }
    }

    /// `orders` for the primary key, and otherwise `orders(user)`.
    pub fn index_name(&self, index: usize) -> String {
        match self.indexes.get(index).filter(|_| index != PRIMARY) {
            Some(index) => format!("{}({})", self.name, joined(&index.columns)),
            None => self.name.clone(),
        }
    }

    /// Whether two of these rows have the same values in a unique index.
    pub fn has_duplicate(&self, rows: &[Row]) -> bool {
        (0..self.indexes.len()).any(|index| {
            let entries = self.entries(index, rows);
            entries
                .windows(2)
                .any(|pair| self.unique_values(index, &pair[0].0).is_some_and(|it| pair[1].0.starts_with(it)))
        })
    }

    /// The columns of an index's entries: its own, and then those of the primary key that it lacks.
    pub fn entry_columns(&self, index: usize) -> impl Iterator<Item = &Column> {
        let own = &self.indexes[index].columns;
        own.iter().chain(self.indexes[PRIMARY].columns.iter().filter(|column| !own.contains(column)))
    }

    /// The rows' entries in order, each with the position of its row.
    pub(crate) fn entries(&self, index: usize, rows: &[Row]) -> Vec<(Entry, usize)> {
        let included = rows.iter().zip(0..).filter(|(row, _)| self.indexes[index].includes(row));
        sorted(included.map(|(row, position)| (self.entry(index, row), position)))
    }

    pub(crate) fn entry(&self, index: usize, row: &Row) -> Entry {
        self.entry_columns(index).map(|column| column.of(row).clone()).collect()
    }

    /// The entry of the primary key that an entry points to. [`Datum::key`] makes a row's key of it.
    pub fn primary_entry(&self, index: usize, entry: &Arc<[Datum]>) -> Arc<[Datum]> {
        if index == PRIMARY {
            return entry.clone();
        }
        let value = |column| {
            self.entry_columns(index).position(|own| own == column).map_or(Datum::Null, |at| entry[at].clone())
        };
        self.indexes[PRIMARY].columns.iter().map(value).collect()
    }

    /// The values of an entry that no other row may have. There are none if the index is not unique, or if one is null.
    pub(crate) fn unique_values<'e>(&self, index: usize, entry: &'e [Datum]) -> Option<&'e [Datum]> {
        let values = entry.get(..self.indexes[index].columns.len())?;
        (index == PRIMARY || (self.indexes[index].is_unique && !values.iter().any(Datum::is_null))).then_some(values)
    }

    /// A value as a column stores it.
    pub(crate) fn stored(&self, engine: Engine, column: &Column, value: Datum) -> Result<Datum, Error> {
        match self.definition(column) {
            Some(definition) => definition.kind.stored(engine, value),
            None => Ok(value),
        }
    }

    /// Sets what follows from a row's other columns: the computed ones, and its key.
    pub(crate) fn derive(&self, engine: Engine, row: &mut Row) -> Result<(), Error> {
        for definition in &self.columns {
            if let Initial::Computed(expression) = &definition.initial {
                let value = expression.evaluate(&Scope::of(engine, row))?;
                definition.column().set(row, definition.kind.stored(engine, value)?);
            }
        }

        if self.is_typed() {
            row.key = Datum::key(&self.entry(PRIMARY, row));
        }
        Ok(())
    }

    /// `NOT NULL` and `CHECK`. An engine calls it just before it inserts a row.
    pub(crate) fn check(&self, engine: Engine, row: &Row) -> Result<(), Error> {
        if let Some(definition) = self.columns.iter().find(|it| !it.is_nullable && it.column().of(row).is_null()) {
            return Err(Error::NotNull(definition.name.to_string()));
        }

        for (name, condition) in &self.checks {
            if condition.truth(&Scope::of(engine, row))? == Some(false) {
                return Err(Error::Check(name.clone()));
            }
        }
        Ok(())
    }
}
