//! A table as SQL declares it. A program's tables have no columns or types, so they are inferred from its rows.

use crate::datum::{Datum, Row, joined};
use crate::plan::Plan;
use crate::schema::{Column, Engine, PRIMARY, Table};
use crate::sql::{Clauses, Spelling, columns_of};
use crate::statement::{Action, Assignment, Query};

/// The reserved words of either server.
const RESERVED: &str = include_str!("reserved.txt");
/// The least length of a `VARCHAR`.
const LENGTH_MIN: usize = 64;

pub(super) struct Layout<'a> {
    engine: Engine,
    table: &'a Table,
    /// The key comes first.
    columns: Vec<(Column, Type)>,
    /// Of any value, as text.
    longest: usize,
}

/// Values of different types get the later one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Type {
    Unknown,
    Boolean,
    /// Also times, in microseconds.
    Integer,
    Text,
}

impl<'a> Layout<'a> {
    pub fn of(engine: Engine, table: &'a Table, rows: &[Row], queries: &[&Query]) -> Layout<'a> {
        let mut layout = Layout { engine, table, columns: vec![(Column::Key, Type::Unknown)], longest: LENGTH_MIN };
        let inserted =
            queries.iter().filter_map(|it| if let Action::Insert(row, _) = &it.action { Some(row) } else { None });
        for Row { key, value } in rows.iter().chain(inserted) {
            layout.observe(&Column::Key, key);
            layout.observe_row(value);
        }
        for query in queries {
            query.conditions.iter().for_each(|condition| layout.observe(&condition.column, &condition.value));
            for assignment in query.assignments() {
                match assignment {
                    Assignment::Merge(value) | Assignment::Replace(value) => layout.observe_row(value),
                    Assignment::Add(column, amount) => layout.observe(column, amount),
                }
            }
        }
        table.indexes().iter().flat_map(|index| &index.columns).for_each(|column| layout.observe(column, &Datum::Null));
        // A read from an index that has every column would not visit the row, or lock it.
        if table.indexes()[1..].iter().any(|index| index.columns.len() + 1 >= layout.columns.len()) {
            layout.observe(&layout.unused("other"), &Datum::Null);
        }
        layout
    }

    fn observe_row(&mut self, value: &Datum) {
        columns_of(value).iter().for_each(|(column, value)| self.observe(column, value));
    }

    fn observe(&mut self, column: &Column, value: &Datum) {
        let own = match value.plain() {
            Datum::Null => Type::Unknown,
            Datum::Bool(_) => Type::Boolean,
            Datum::Int(_) | Datum::Duration(_) | Datum::Time(_) => Type::Integer,
            _ => Type::Text,
        };
        self.longest = self.longest.max(value.to_string().len());
        match self.columns.iter_mut().find(|(known, _)| known == column) {
            Some((_, known)) => *known = own.max(*known),
            None => self.columns.push((column.clone(), own)),
        }
    }

    /// A column of this name, or of a longer one if the rows have that.
    fn unused(&self, name: &str) -> Column {
        let mut name = name.to_owned();
        while self.columns[1..].iter().any(|(column, _)| column.to_string().eq_ignore_ascii_case(&name)) {
            name.insert_str(0, "row_");
        }
        Column::named(&name)
    }

    fn type_of(&self, column: &Column) -> Type {
        self.columns.iter().find(|(own, _)| own == column).map_or(Type::Unknown, |(_, own)| *own)
    }

    fn identifier(&self, name: &str) -> String {
        let is_plain = name.starts_with(|first: char| first.is_ascii_lowercase())
            && name.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))
            && !RESERVED.split_whitespace().any(|word| word == name);
        let name = name.replace(char::is_control, " ");
        let quote = if self.engine == Engine::Postgres { "\"" } else { "`" };
        if is_plain { name } else { format!("{quote}{}{quote}", name.replace(quote, &quote.repeat(2))) }
    }

    fn index_name(&self, index: usize) -> String {
        if index == PRIMARY {
            "PRIMARY".to_owned()
        } else {
            self.identifier(&format!("{}_{index}_idx", self.table.name))
        }
    }

    /// The statements that create the table and fill it.
    pub fn setup(&self, rows: &[Row]) -> Vec<String> {
        let definition = |(column, own): &(Column, Type)| {
            // Both collations compare bytes, as the model does.
            let own = match (own, self.engine) {
                (Type::Boolean, _) => "BOOLEAN".to_owned(),
                (Type::Unknown | Type::Integer, _) => "BIGINT".to_owned(),
                (Type::Text, Engine::Postgres) => "TEXT COLLATE \"C\"".to_owned(),
                (Type::Text, Engine::InnoDb) => format!("VARCHAR({}) COLLATE utf8mb4_0900_bin", self.longest),
            };
            format!("{} {own}{}", self.column(column), if *column == Column::Key { " PRIMARY KEY" } else { "" })
        };
        let table = self.table();
        let mut statements = vec![format!("CREATE TABLE {table} ({})", joined(self.columns.iter().map(definition)))];
        for (number, index) in self.table.indexes().iter().enumerate().skip(1) {
            let unique = if index.is_unique { " UNIQUE" } else { "" };
            let columns = joined(index.columns.iter().map(|it| self.column(it)));
            statements.push(format!("CREATE{unique} INDEX {} ON {table} ({columns})", self.index_name(number)));
        }
        statements.extend((!rows.is_empty()).then(|| format!("INSERT INTO {table} VALUES {}", self.rows(rows))));
        statements
    }

    /// `(1, 'a'), (2, 'b')`
    pub fn rows(&self, rows: &[Row]) -> String {
        let values = |row: &Row| joined(self.columns.iter().map(|(column, _)| self.literal(column, column.of(row))));
        joined(rows.iter().map(|row| format!("({})", values(row))))
    }

    /// A query that uses the index and has the order that the model's has.
    pub fn query(&self, query: &Query) -> String {
        let mut clauses = Clauses::of(self.engine, query, self);
        let index = Plan::of(self.table, query).index;
        if let Action::Select { limit, .. } = query.action {
            let mut order: Vec<String> = self.table.indexes()[index].columns.iter().map(|it| self.column(it)).collect();
            // With the bare key, a limit would make PostgreSQL prefer the primary key.
            let key = self.column(&Column::Key);
            let is_hidden = self.engine == Engine::Postgres && limit.is_some();
            order.extend((index != PRIMARY).then(|| if is_hidden { format!("COALESCE({key})") } else { key }));
            clauses.filter += &format!(" ORDER BY {}", order.join(", "));
        }
        match (&query.action, self.engine) {
            (_, Engine::Postgres) | (Action::Insert(..), _) => {}
            // A DELETE of one table takes no FORCE INDEX.
            (Action::Delete, _) => {
                return clauses.text(&format!(" /*+ INDEX({} {}) */", self.table(), self.index_name(index)));
            }
            _ => clauses.table += &format!(" FORCE INDEX ({})", self.index_name(index)),
        }
        clauses.text("")
    }
}

impl Spelling for Layout<'_> {
    fn table(&self) -> String {
        self.identifier(&self.table.name)
    }

    fn column(&self, column: &Column) -> String {
        self.identifier(&if *column == Column::Key { self.unused(Column::KEY) } else { column.clone() }.to_string())
    }

    fn literal(&self, column: &Column, value: &Datum) -> String {
        match self.type_of(column) {
            _ if value.is_null() => value.to_string(),
            Type::Unknown | Type::Boolean => value.to_string(),
            Type::Integer => value.rank().1.to_string(),
            Type::Text => {
                let text = value.to_string().replace('\0', "\u{fffd}");
                let escaped = text.replace('\\', "\\\\").replace('\n', "\\n").replace('\r', "\\r");
                let prefix = if self.engine == Engine::Postgres && escaped != text { "E" } else { "" };
                format!("{prefix}'{}'", escaped.replace('\'', "''"))
            }
        }
    }

    fn replacement(&self, value: &Datum) -> Vec<(Column, Datum)> {
        let row = Row { key: Datum::Null, value: value.clone() };
        self.columns[1..].iter().map(|(column, _)| (column.clone(), column.of(&row).clone())).collect()
    }
}
