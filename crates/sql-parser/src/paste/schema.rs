//! Guesses the tables that a text uses without defining them.
//!
//! A table has the columns that its statements name. Its key is `id`, or else what the first statement searches by. Every
//! other column that is searched by has an index, and every value that is searched for has a row, unless it is inserted too.

use sqlparser::tokenizer::Token;

use super::columns;
use crate::clock::CLOCKS;
use crate::document::Entry;
use crate::syntax::{Lexeme, Lexemes};

const BEFORE_TABLE: &str = "FROM|JOIN|UPDATE|INTO";
/// These end in such a word, but no table follows.
const NO_TABLE: &str = "FOR UPDATE|KEY UPDATE|DO UPDATE|DISTINCT FROM";
const COMPARISONS: &str = "=|<|>|<=|>=|<>|!=|IN|LIKE|BETWEEN";
/// What can follow a table, and is no alias.
const AFTER_TABLE: &str = "SELECT|FROM|JOIN|INNER|STRAIGHT_JOIN|SET|VALUES|VALUE|WHERE|ON|USING|ORDER|GROUP|HAVING|LIMIT|OFFSET|\
    FOR|LOCK|RETURNING|FORCE|USE";
const ROWS_MAX: usize = 20;

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Type {
    Integer,
    Decimal,
    Boolean,
    Text,
    Time,
}

/// Values as they are written, each with its column.
type Row = Vec<(usize, String)>;

#[derive(Default)]
struct Table {
    name: String,
    aliases: Vec<String>,
    columns: Vec<(String, Type)>,
    /// What each `WHERE` asks for.
    searched: Vec<Row>,
    inserted: Vec<Row>,
}

/// `None` if every table is defined.
pub(super) fn draft(entries: &[Entry]) -> Option<String> {
    let definitions = entries.iter().filter(|entry| entry.lexemes.begin("CREATE"));
    let defined =
        Vec::from_iter(definitions.flat_map(|it| it.lexemes.iter().take_while(|it| !it.is("("))).map(Lexeme::value));
    let queries =
        entries.iter().filter(|it| it.lexemes.begin("SELECT|INSERT|REPLACE|UPDATE|DELETE") && !it.is_inspection());

    // An insert without names gets the columns that the other statements have named.
    let (positional, named): (Vec<&Entry>, Vec<&Entry>) = queries.partition(|it| lacks_names(&it.lexemes));
    let mut tables = Vec::new();
    for entry in named.into_iter().chain(positional) {
        read(&entry.lexemes, &mut tables);
    }

    tables.retain(|table| !defined.iter().any(|name| name.eq_ignore_ascii_case(plain(&table.name))));
    (!tables.is_empty()).then(|| tables.iter_mut().map(Table::sql).collect())
}

fn lacks_names(lexemes: &[Lexeme]) -> bool {
    values_keyword(lexemes).is_some_and(|position| !lexemes[position - 1].is(")"))
}

/// The position of the word before an insert's rows. A table or a column can have that name too.
fn values_keyword(lexemes: &[Lexeme]) -> Option<usize> {
    let is_keyword = |position: &usize| {
        let precedes_row = lexemes[*position].depth == 0 && lexemes[*position..].begin("VALUES (|VALUE (");
        precedes_row && !lexemes[position - 1].is_any("INTO|.|=")
    };
    (1..lexemes.len()).find(is_keyword).filter(|_| lexemes.begin("INSERT|REPLACE"))
}

fn read(lexemes: &[Lexeme], tables: &mut Vec<Table>) {
    let is = |position: usize, words| lexemes.get(position).is_some_and(|it| it.is_any(words));
    let mut own: Vec<usize> = Vec::new();
    let mut listed = Vec::new();
    let mut search = Row::new();
    let mut columns = columns::positions(lexemes);

    for position in 1..lexemes.len() {
        if is(position - 1, BEFORE_TABLE)
            && lexemes[position].word().is_some()
            && !(position > 1 && lexemes[position - 2..].begin(NO_TABLE))
        {
            let name = if is(position + 1, ".") { position + 2 } else { position };
            let alias = name + 1 + usize::from(is(name + 1, "AS"));
            let Some(written) = lexemes.get(name) else { continue };
            let table = position_of(tables, |it| plain(&it.name).eq_ignore_ascii_case(written.value()), Table::default);
            tables[table].name.clone_from(&written.text);
            let alias = lexemes.get(alias).filter(|it| !it.is_any(AFTER_TABLE)).and_then(Lexeme::word);
            tables[table].aliases.extend(alias.map(str::to_owned));
            columns.retain(|column| *column != name);
            own.push(table);
        }
    }
    let Some(&main) = own.first() else { return };

    let condition = lexemes.locate("WHERE").unwrap_or(lexemes.len());
    let values = values_keyword(lexemes);
    for position in columns {
        let qualifier = lexemes[position.saturating_sub(2)].value();
        let is_qualified = |it: &&usize| {
            plain(&tables[**it].name) == qualifier || tables[**it].aliases.iter().any(|it| it == qualifier)
        };
        let table = *own.iter().find(|it| is(position - 1, ".") && is_qualified(it)).unwrap_or(&main);
        let column = tables[table].column(&lexemes[position].text);
        if values.is_some_and(|values| position < values) {
            listed.push(column);
        } else if is(position + 1, COMPARISONS) {
            let is_list = is(position + 1, "IN");
            let operands = lexemes.iter().skip(position + 2 + usize::from(is_list));
            let mut literals = operands
                .take_while(|it| !it.is_any(")|AND|OR|WHERE") && (is_list || !it.is(",")))
                .filter(|it| is_literal(it));
            for literal in literals.clone() {
                tables[table].widen(column, literal);
            }
            if position > condition && table == main && is_list {
                tables[main].searched.extend(literals.map(|it| vec![(column, it.text.clone())]));
            } else if position > condition && table == main {
                search.extend(literals.next().map(|it| (column, it.text.clone())));
            }
        }
    }

    let table = &mut tables[main];
    table.searched.extend((!search.is_empty()).then_some(search));
    let tuples = values.map_or(&[][..], |values| &lexemes[values + 1..]);
    let tuples = &tuples[..tuples.locate("ON|RETURNING").unwrap_or(tuples.len())];
    for tuple in tuples.split(|it| it.depth == 0).filter(|it| !it.is_empty()) {
        let mut row = Row::new();
        for (place, value) in tuple.split(|it| it.is(",") && it.depth == 1).enumerate() {
            let column = listed.get(place).copied().unwrap_or_else(|| table.column_at(place));
            if let Some(literal) = value.iter().find(|it| is_literal(it)) {
                table.widen(column, literal);
                row.push((column, literal.text.clone()));
            }
        }
        table.inserted.push(row);
    }
}

impl Table {
    fn column(&mut self, name: &str) -> usize {
        position_of(
            &mut self.columns,
            |it| plain(&it.0).eq_ignore_ascii_case(plain(name)),
            || (name.to_owned(), Type::Integer),
        )
    }

    fn id(&self) -> Option<usize> {
        self.columns.iter().position(|it| plain(&it.0).eq_ignore_ascii_case("id"))
    }

    /// The columns in the order of their definition.
    fn order(&self) -> Vec<usize> {
        let first = self.id().or(self.searched.first().and_then(|row| Some(row.first()?.0)));
        first.into_iter().chain((0..self.columns.len()).filter(|it| Some(*it) != first)).collect()
    }

    fn column_at(&mut self, place: usize) -> usize {
        let name = if place == 0 { "id".to_owned() } else { format!("column{}", place + 1) };
        self.order().get(place).copied().unwrap_or_else(|| self.column(&name))
    }

    fn widen(&mut self, column: usize, literal: &Lexeme) {
        let kind = match literal.string() {
            Some(text) if crate::log::has_timestamp(text) => Type::Time,
            Some(_) => Type::Text,
            None if literal.is_any("TRUE|FALSE") => Type::Boolean,
            None if literal.word().is_some() => Type::Time,
            None if literal.text.contains('.') => Type::Decimal,
            None => Type::Integer,
        };
        if kind > self.columns[column].1 {
            self.columns[column].1 = kind;
        }
    }

    fn sql(&mut self) -> String {
        let searched_by = |row: &Row| Vec::from_iter(row.iter().map(|(column, _)| *column));
        let mut key = self
            .id()
            .map(|id| vec![id])
            .or(self.searched.first().map(searched_by))
            .unwrap_or_else(|| vec![self.column_at(0)]);
        key.dedup();
        let value = |row: &Row, column: usize| row.iter().find(|it| it.0 == column).map(|it| it.1.clone());
        let names = |columns: &[usize]| Vec::from_iter(columns.iter().map(|it| &*self.columns[*it].0)).join(", ");
        let name = &self.name;

        let mut definitions = Vec::new();
        for column in self.order() {
            let (column_name, kind) = &self.columns[column];
            let is_generated = key == [column] && self.inserted.iter().any(|row| value(row, column).is_none());
            definitions.push(format!("{column_name} {}", if is_generated { "SERIAL" } else { kind.sql().0 }));
        }
        let mut sql = format!("CREATE TABLE {name} ({}, PRIMARY KEY ({}));\n", definitions.join(", "), names(&key));

        let mut indexed = vec![key[0]];
        let mut rows: Vec<Vec<String>> = Vec::new();
        for row in &self.searched {
            if row.iter().all(|it| !indexed.contains(&it.0)) {
                indexed.push(row[0].0);
                let column = names(&[row[0].0]);
                let index =
                    format!("{}_{}", plain(name), plain(&column)).replace(|it: char| !it.is_alphanumeric(), "_");
                let prefix = if index.starts_with(char::is_numeric) { "_" } else { "" };
                sql += &format!("CREATE INDEX {prefix}{index} ON {name} ({column});\n");
            }

            let is_inserted = self.inserted.iter().any(|inserted| row.iter().all(|it| inserted.contains(it)));
            let filler = |column: usize| match self.columns[column].1 {
                Type::Text if key.contains(&column) => format!("'{}'", rows.len() + 1001),
                _ if key.contains(&column) => (rows.len() + 1001).to_string(),
                kind => kind.sql().1.to_owned(),
            };
            let values = Vec::from_iter((0..self.columns.len()).map(|it| value(row, it).unwrap_or_else(|| filler(it))));
            let exists = |old: &Vec<String>| {
                key.iter().all(|it| old[*it] == values[*it]) || row.iter().all(|it| old[it.0] == it.1)
            };
            if !is_inserted && !rows.iter().any(exists) && rows.len() < ROWS_MAX {
                rows.push(values);
            }
        }

        for row in rows {
            let values = Vec::from_iter(self.order().into_iter().map(|column| &*row[column]));
            sql += &format!("INSERT INTO {name} VALUES ({});\n", values.join(", "));
        }
        sql
    }
}

impl Type {
    /// Its name on both engines, and a value.
    fn sql(self) -> (&'static str, &'static str) {
        match self {
            Type::Integer => ("BIGINT", "100"),
            Type::Decimal => ("DECIMAL(20, 4)", "100"),
            Type::Boolean => ("BOOLEAN", "FALSE"),
            Type::Text => ("VARCHAR(255)", "'a'"),
            Type::Time => ("TIMESTAMP", "'2020-01-01 00:00:00'"),
        }
    }
}

fn is_literal(lexeme: &Lexeme) -> bool {
    matches!(lexeme.token, Token::Number(..) | Token::SingleQuotedString(_))
        || lexeme.is_any("TRUE|FALSE")
        || lexeme.is_any(CLOCKS)
}

fn plain(name: &str) -> &str {
    name.trim_matches(['`', '"'])
}

/// Adds the item if there is none.
fn position_of<T>(items: &mut Vec<T>, is_it: impl Fn(&T) -> bool, new: impl Fn() -> T) -> usize {
    items.iter().position(is_it).unwrap_or_else(|| {
        items.push(new());
        items.len() - 1
    })
}
