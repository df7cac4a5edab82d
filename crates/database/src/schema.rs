//! A database's engine, its default isolation level, and its tables.

use crate::encoding::{Encode, Encoding};
use crate::foreign_key::ForeignKey;
use crate::table::Table;
use crate::value::{Collation, Datum, Row};
use std::fmt;
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Engine {
    Postgres,
    InnoDb,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Isolation {
    /// PostgreSQL accepts it, and runs it as read committed.
    ReadUncommitted,
    ReadCommitted,
    RepeatableRead,
    Serializable,
}

encode_as_number!(Isolation);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schema {
    pub engine: Engine,
    /// Of transactions that choose none, and of single statements.
    pub isolation: Isolation,
    pub tables: Vec<Table>,
    /// In the order of their declarations.
    pub foreign_keys: Vec<ForeignKey>,
}

/// A table with column definitions has only named ones, apart from a hidden key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Column {
    /// The primary key.
    Key,
    /// An item of a key that is a tuple, with its name.
    KeyPart(usize, Arc<str>),
    Named(Datum),
    /// A value of a [`Compound`](crate::Compound) statement. A joined row has all of them as its key.
    Slot(usize),
}

/// A row's values in [`Table::entry_columns`].
pub(crate) type Entry = Arc<[Datum]>;

/// The position of the primary key among a table's indexes.
pub const PRIMARY: usize = 0;

/// An insertion sort: tables are small and mostly in order, and the standard sort is several kilobytes for each type.
pub(crate) fn sorted<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut sorted = Vec::new();
    for item in items {
        sorted.insert(sorted.partition_point(|other| *other <= item), item);
    }
    sorted
}

/// Whether a user's spelling means this name: case does not matter, and `-` or `_` can stand for a space.
fn is_spelling(word: &str, name: &str) -> bool {
    let letter = |byte: u8| if matches!(byte, b'-' | b'_') { b' ' } else { byte.to_ascii_uppercase() };
    word.bytes().map(letter).eq(name.bytes())
}

impl Engine {
    pub fn named(word: &str) -> Option<Engine> {
        let names = [
            ("POSTGRESQL", Engine::Postgres),
            ("POSTGRES", Engine::Postgres),
            ("MYSQL", Engine::InnoDb),
            ("INNODB", Engine::InnoDb),
        ];
        names.into_iter().find(|(name, _)| is_spelling(word, name)).map(|(_, engine)| engine)
    }

    /// The name of its server.
    pub fn name(self) -> &'static str {
        match self {
            Engine::Postgres => "PostgreSQL",
            Engine::InnoDb => "MySQL",
        }
    }

    pub fn default_collation(self) -> Collation {
        match self {
            Engine::Postgres => Collation::English,
            Engine::InnoDb => Collation::Insensitive,
        }
    }

    /// A string literal of SQL.
    pub fn text(self, text: &str) -> Datum {
        Datum::Collated(text.into(), self.default_collation())
    }

    pub fn default_isolation(self) -> Isolation {
        match self {
            Engine::Postgres => Isolation::ReadCommitted,
            Engine::InnoDb => Isolation::RepeatableRead,
        }
    }
}

impl Isolation {
    pub fn named(word: &str) -> Option<Isolation> {
        use Isolation::*;
        [ReadUncommitted, ReadCommitted, RepeatableRead, Serializable]
            .into_iter()
            .find(|it| is_spelling(word, it.name()))
    }

    /// As in SQL.
    pub fn name(self) -> &'static str {
        match self {
            Isolation::ReadUncommitted => "READ UNCOMMITTED",
            Isolation::ReadCommitted => "READ COMMITTED",
            Isolation::RepeatableRead => "REPEATABLE READ",
            Isolation::Serializable => "SERIALIZABLE",
        }
    }
}

impl Column {
    /// What SQL calls the key.
    pub const KEY: &str = "id";
    /// The only column of a row without named columns.
    pub const VALUE: &str = "value";

    pub fn named(name: &str) -> Column {
        Column::Named(Datum::text(name))
    }

    /// Its value in a row, which is null if the row lacks it.
    pub fn of<'r>(&self, row: &'r Row) -> &'r Datum {
        match (self, &row.value) {
            (Column::Key, _) => &row.key,
            (Column::KeyPart(position, _) | Column::Slot(position), _) => {
                row.key.parts().get(*position).unwrap_or(&Datum::Null)
            }
            (Column::Named(name), Datum::Columns(columns)) => {
                columns.iter().find(|(own, _)| own == name).map_or(&Datum::Null, |(_, value)| value)
            }
            (column, value) if column.is_value() => value,
            _ => &Datum::Null,
        }
    }

    pub(crate) fn set(&self, row: &mut Row, value: Datum) {
        match (self, &row.value) {
            (Column::Key, _) => row.key = value,
            (Column::KeyPart(position, _) | Column::Slot(position), _) => {
                let mut parts = row.key.parts().to_vec();
                parts.resize(parts.len().max(position + 1), Datum::Null);
                parts[*position] = value;
                row.key = Datum::tuple(parts);
            }
            (Column::Named(name), Datum::Columns(_)) => row.value = row.value.merged(&[(name.clone(), value)]),
            (Column::Named(_), _) => row.value = value,
        }
    }

    pub(crate) fn is_value(&self) -> bool {
        matches!(self, Column::Named(Datum::Text(name)) if **name == *Column::VALUE)
    }
}

impl fmt::Display for Column {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Column::Key => out.write_str(Column::KEY),
            Column::Named(name) => name.fmt(out),
            Column::KeyPart(_, name) => out.write_str(name),
            Column::Slot(_) => out.write_str("?"),
        }
    }
}

impl Encode for Column {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Column::Key => out.variant(0, &[]),
            Column::Named(name) => out.variant(1, &[name]),
            Column::KeyPart(position, _) => out.variant(2, &[position]),
            Column::Slot(slot) => out.variant(3, &[slot]),
        }
    }
}
