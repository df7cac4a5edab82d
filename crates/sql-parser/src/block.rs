//! The commands of the setup, a session or an assertion, and the variables that pass between them.

use faultline_database::{Action, Query};
use faultline_sql::Error;
use faultline_sql::workload::{Capture, Command, Source};
use faultline_text::say;
use sqlparser::ast;
use sqlparser::parser::Parser;

use crate::document::Entry;
use crate::refusal::{At, Result, Unsupported, invalid};
use crate::resolve::{Place, Resolver};
use crate::schema::Catalog;
use crate::syntax::{Cursor, Extensions, LAST_INSERT_ID, Lexeme, Lexemes, ROW_COUNT, screen};
use crate::variables::Variables;
use crate::{limits, replay};

pub(crate) const WRITES: &str = "INSERT|REPLACE|UPDATE|DELETE";

pub(crate) struct Block<'a> {
    pub catalog: &'a Catalog,
    pub variables: Variables,
    pub commands: Vec<Command>,
    place: Place,
    inserted_rows: usize,
}

/// Whether [`Block::query`] reads this kind of statement.
pub(crate) fn is_query(lexemes: &[Lexeme]) -> bool {
    let second = lexemes.get(1);
    lexemes.begin(WRITES)
        || lexemes.begin("SELECT|WITH")
        || lexemes.begin("SET") && second.and_then(Lexeme::variable).is_some()
        || lexemes.begin("DO") && second.and_then(Lexeme::word).is_some()
}

impl<'a> Block<'a> {
    pub fn new(catalog: &'a Catalog, variables: Variables, place: Place) -> Block<'a> {
        Block { catalog, variables, commands: Vec::new(), place, inserted_rows: 0 }
    }

    pub fn query(&mut self, entry: &Entry) -> Result<Command> {
        let engine = self.catalog.schema.engine;
        // A `.log` file opens despite such bytes, and then different values may have become the same.
        if let Some(lexeme) = entry.lexemes.iter().find(|it| it.text.contains(char::REPLACEMENT_CHARACTER)) {
            let error = invalid(
                "This line had bytes that are not UTF-8. Save the file as UTF-8, and write a binary value as x'…'.",
                "这一行含有不是 UTF-8 的字节。请把文件另存为 UTF-8，二进制值请写成 x'…'。",
            );
            return Err(error.at(lexeme.line));
        }
        screen::clauses(&entry.lexemes, engine)?;
        let extensions = Extensions::extract(&entry.lexemes, engine)?;
        // The replay script has a translation of the setup, but sends the other statements as they are.
        let grammar = if self.place == Place::Setup { self.catalog.types.dialect } else { engine };
        let tree = parse(&mut Cursor::new(&extensions.standard, grammar))?;

        self.capture_status(&extensions.standard)?;
        let resolved = Resolver::new(self.catalog, &mut self.variables, self.place).statement(&tree, &extensions)?;
        let replay = replay::pieces(self.catalog, &self.variables, &extensions, &resolved);
        let captures = self.captures(entry, extensions.targets.clone(), &resolved.labels)?;
        if self.place == Place::Session {
            self.catalog.check_omissions(resolved.statement.queries())?;
        }

        let command = Command { replay, captures, ..entry.command(resolved.statement) };
        if let Some(Query { action: Action::Insert(rows, _), .. }) = command.query() {
            self.inserted_rows += rows.len();
            limits::rows(self.inserted_rows)?;
        }
        Ok(command)
    }

    fn captures(
        &mut self,
        entry: &Entry,
        mut targets: Vec<(String, Source)>,
        labels: &[String],
    ) -> Result<Vec<Capture>> {
        let columns = labels.len();
        let count = targets.len();
        let takes_row =
            entry.lexemes.begin("SET") || targets.iter().any(|(_, source)| !matches!(source, Source::LastRow(_)));
        if takes_row && count != columns {
            return Err(Error::new(say!(
                "The number of variables is {count}, but that of the values is {columns}. Give one variable for each value.",
                "这里有 {count} 个变量，但有 {columns} 个值。请为每个值给出一个变量。"
            )));
        }
        if !targets.is_empty() && !takes_row && entry.lexemes.include("* ,") {
            return Err(Unsupported::Assignment.into());
        }

        if let Some(prefix) = &entry.gset {
            if labels.is_empty() || labels.iter().any(String::is_empty) {
                return Err(invalid(
                    "\\gset needs a name for each value. Add one with AS.",
                    "\\gset 要求每个值都有名称。请用 AS 命名。",
                ));
            }
            let names = labels.iter().map(|label| format!("{prefix}{label}").to_lowercase());
            targets.extend(names.zip((0..).map(Source::OnlyRow)));
        }
        Ok(targets
            .iter()
            .map(|(name, source)| Capture { variable: self.variables.define(name), source: *source })
            .collect())
    }

    /// Makes earlier commands keep what `LAST_INSERT_ID()` and `ROW_COUNT()` return. Keeping it always would add states.
    fn capture_status(&mut self, lexemes: &[Lexeme]) -> Result<()> {
        let last = self.commands.len().saturating_sub(1);
        for (name, source, start) in [(LAST_INSERT_ID, Source::GeneratedKey, 0), (ROW_COUNT, Source::RowCount, last)] {
            if !lexemes.iter().any(|lexeme| lexeme.variable() == Some(name)) {
                continue;
            }

            let capture = Capture { variable: self.variables.define(name), source };
            let mut writes = self.commands[start..]
                .iter_mut()
                .filter(|it| it.query().is_some_and(|query| !query.is_select()))
                .peekable();
            if writes.peek().is_none() {
                return Err(Error::new(say!(
                    "{name} has no value here. Use it right after the write that sets it.",
                    "{name} 在这里没有值。请紧接在相应的写语句之后使用。"
                )));
            }
            writes.filter(|it| !it.captures.contains(&capture)).for_each(|it| it.captures.push(capture));
        }
        Ok(())
    }
}

/// `Parser::parse_statement` would link the grammar of every other statement too.
fn parse(cursor: &mut Cursor) -> Result<ast::Statement> {
    let tree = if cursor.eat("INSERT") {
        cursor.parse(|parser| parser.parse_insert(parser.get_current_token().clone()))
    } else if cursor.eat("REPLACE") {
        cursor.parse(|parser| parser.parse_replace(parser.get_current_token().clone()))
    } else if cursor.eat("UPDATE") {
        cursor.parse(|parser| parser.parse_update(parser.get_current_token().clone()))
    } else if cursor.eat("DELETE") {
        cursor.parse(|parser| parser.parse_delete(parser.get_current_token().clone()))
    } else {
        cursor.parse(Parser::parse_query).map(ast::Statement::Query)
    }?;
    cursor.finish()?;
    Ok(tree)
}
