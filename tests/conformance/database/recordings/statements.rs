//! Random statements on one table.

use super::schemas::{Column, Table};
use crate::conformance::sequence::Choices;
use crate::recording::Engine;

pub struct Statements<'a> {
    pub choices: &'a mut Choices,
    pub engine: Engine,
    pub table: &'static Table,
}

impl Statements<'_> {
    pub fn random(&mut self) -> String {
        match self.choices.below(16) {
            0..4 => self.select(),
            4 => self.aggregate(),
            5..9 => self.insert() + self.returning(),
            9..14 => self.update() + self.returning(),
            _ => self.delete() + self.returning(),
        }
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.choices.below(count) == 0
    }

    /// The column to search by, usually an indexed one.
    pub fn column(&mut self) -> Column {
        loop {
            let column = self.choices.one_of(self.table.columns);
            if column.index.is_some() || self.one_in(4) {
                return column;
            }
        }
    }

    pub fn comparison(&mut self, Column { name, values, absent, .. }: Column) -> String {
        let first = self.choices.below(values.len() as u64 - 1) as usize;
        let low = values[first];
        let high = self.choices.one_of(&values[first + 1..]);
        let value = self.choices.one_of(values);

        match self.choices.below(18) {
            0 | 1 => format!("{name} IN ({high}, {low}, {value})"),
            2 => format!("({name} = {high} OR {name} = {low})"),
            3 => format!("({name} < {low} OR {name} >= {high})"),
            4 => format!("{name} BETWEEN {low} AND {high}"),
            5..8 => format!("{name} {} {value}", self.choices.one_of(&["<", "<=", ">", ">=", "<>"])),
            8 | 9 if absent == Some("NULL") => format!("{name} IS {}", self.choices.one_of(&["NULL", "NOT NULL"])),
            8 | 9 if name == "name" => format!("name LIKE '{}%'", self.choices.one_of(&["b", "e", "E"])),
            _ => format!("{name} = {value}"),
        }
    }

    /// A second condition is on a column that starts no index, so that the planner has no choice.
    fn filter(&mut self, column: Column) -> String {
        let first = self.comparison(column);
        let other = self.table.columns.iter().find(|it| it.index.is_none() && it.name != column.name);
        match other.filter(|it| self.one_in(if self.table.key.contains(&it.name) { 2 } else { 6 })) {
            Some(other) => format!("WHERE {first} AND {}", self.comparison(*other)),
            None => format!("WHERE {first}"),
        }
    }

    fn forced_index(&self, column: Column) -> Option<&'static str> {
        let primary = self.table.columns[0].index.filter(|index| *index == "PRIMARY");
        column.index.or(primary).filter(|_| self.engine == Engine::MySql)
    }

    pub fn source(&self, column: Column) -> String {
        let hint = self.forced_index(column).map(|index| format!(" FORCE INDEX ({index})"));
        format!("{}{}", self.table.name, hint.unwrap_or_default())
    }

    /// A total order, so that a limit selects certain rows.
    fn order(&mut self, column: Column, limits: &[&str]) -> String {
        let first = if self.one_in(4) { "v" } else { column.name };
        let direction = self.choices.one_of(&["", " DESC"]);
        let is_unique = first == "name";
        let rest = self.table.key.iter().copied().filter(|name| *name != first && !is_unique);
        let terms: Vec<String> = [first].into_iter().chain(rest).map(|name| format!("{name}{direction}")).collect();
        format!(" ORDER BY {}{}", terms.join(", "), self.choices.one_of(limits))
    }

    fn write_order(&mut self, column: Column) -> String {
        let is_ordered = self.engine == Engine::MySql && self.one_in(6);
        if is_ordered { self.order(column, &["", " LIMIT 1", " LIMIT 2"]) } else { String::new() }
    }

    pub fn lock(&mut self) -> String {
        let strength = self.choices.one_of(match self.engine {
            Engine::Postgres => &["UPDATE", "NO KEY UPDATE", "SHARE", "KEY SHARE"][..],
            Engine::MySql => &["UPDATE", "SHARE"],
        });
        format!(" FOR {strength}{}", self.choices.one_of(&["", "", "", "", " NOWAIT", " SKIP LOCKED"]))
    }

    fn select(&mut self) -> String {
        let column = self.column();
        let list = self.choices.one_of(&["*", "*", "*", column.name]);
        let mut sql = format!("SELECT {list} FROM {} {}", self.source(column), self.filter(column));
        if self.one_in(3) {
            sql += &self.order(column, &["", "", " LIMIT 1", " LIMIT 2", " LIMIT 1 OFFSET 1"]);
        }
        if !self.one_in(4) {
            sql += &self.lock();
        }
        sql
    }

    fn aggregate(&mut self) -> String {
        let column = self.column();
        let list = self.choices.one_of(&["COUNT(*)", "COUNT(v), SUM(v)", "COALESCE(SUM(v), 0)", "MIN(?)", "MAX(?)"]);
        let mut sql = format!("SELECT {} FROM {}", list.replace('?', column.name), self.source(column));
        if !list.contains('?') || self.one_in(2) {
            sql = format!("{sql} {}", self.filter(column));
        }
        if self.engine == Engine::MySql {
            sql += self.choices.one_of(&["", " FOR UPDATE", " LOCK IN SHARE MODE"]);
        }
        sql
    }

    fn row(&mut self) -> String {
        let columns = self.table.columns.iter();
        let values = columns.map(|column| match column.absent {
            Some("DEFAULT") if !self.one_in(4) => "DEFAULT",
            Some("NULL") if self.one_in(6) => "NULL",
            _ if column.name == "id" => self.choices.one_of(&["1", "2", "3", "3", "4", "5", "7", "9"]),
            _ => self.choices.one_of(column.values),
        });
        format!("({})", values.collect::<Vec<_>>().join(", "))
    }

    fn insert(&mut self) -> String {
        let Table { name, unique, .. } = self.table;
        let rows: Vec<String> = (0..self.choices.one_of(&[1, 1, 1, 2, 2, 3])).map(|_| self.row()).collect();
        let into = format!("INTO {name} VALUES {}", rows.join(", "));

        match (self.engine, self.choices.below(7)) {
            (Engine::MySql, 0) => format!("INSERT IGNORE {into}"),
            (Engine::MySql, 1) => format!("REPLACE {into}"),
            (Engine::MySql, 2 | 3) => format!("INSERT {into} ON DUPLICATE KEY UPDATE v = v + VALUES(v)"),
            (Engine::Postgres, 0 | 1) => format!("INSERT {into} ON CONFLICT DO NOTHING"),
            (Engine::Postgres, 2..5) if !unique.is_empty() => {
                let target = self.choices.one_of(unique);
                let condition = if self.one_in(3) { format!(" WHERE {name}.v < excluded.v") } else { String::new() };
                format!("INSERT {into} ON CONFLICT ({target}) DO UPDATE SET v = {name}.v + excluded.v{condition}")
            }
            _ => format!("INSERT {into}"),
        }
    }

    fn assignment(&mut self) -> String {
        let Column { name, values, absent, .. } = self.column();
        match self.choices.below(10) {
            0..3 => format!("{name} = {}", self.choices.one_of(values)),
            3 if absent == Some("NULL") => format!("{name} = NULL"),
            3 | 4 if !values[0].starts_with('\'') => format!("{name} = {name} + 1"),
            5 => "v = CASE WHEN v > 1 THEN v * 1.5 ELSE v END".to_owned(),
            _ => format!("v = v {} 1", self.choices.one_of(&["+", "+", "-"])),
        }
    }

    fn update(&mut self) -> String {
        let column = self.column();
        let sql = format!("UPDATE {} SET {} {}", self.source(column), self.assignment(), self.filter(column));
        sql + &self.write_order(column)
    }

    fn delete(&mut self) -> String {
        let name = self.table.name;
        let column = self.column();
        let hint = self.forced_index(column).map(|index| format!(" /*+ INDEX({name} {index}) */")).unwrap_or_default();
        format!("DELETE{hint} FROM {name} {}{}", self.filter(column), self.write_order(column))
    }

    fn returning(&mut self) -> &'static str {
        if self.engine == Engine::Postgres && self.one_in(4) { " RETURNING *" } else { "" }
    }
}
