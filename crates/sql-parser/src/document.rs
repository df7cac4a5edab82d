//! Groups a file's statements into the setup, sessions and assertions.

use std::collections::BTreeSet;

use faultline_database::{Engine, Statement};
use faultline_sql::workload::Command;
use faultline_sql::{ASSERTIONS_MAX, NO_DEADLOCK, SERIALIZABLE, SESSIONS_MAX};

use crate::refusal::{At, Result, invalid};
use crate::script::marker::Marker;
use crate::script::{Item, Record, Script};
use crate::syntax::{Lexeme, Lexemes, Name, lex, screen};
use crate::{block, limits};

const SYSTEM_TABLES: &str =
    "FROM performance_schema .|FROM information_schema .|FROM sys .|FROM pg_locks|FROM pg_stat_activity";

#[derive(Default)]
pub(crate) struct Document {
    pub setup: Vec<Entry>,
    pub sessions: Vec<Section>,
    pub assertions: Vec<Section>,
}

pub(crate) struct Section {
    pub name: Name,
    pub entries: Vec<Entry>,
}

/// A statement that has not been parsed yet.
pub(crate) struct Entry {
    pub line: u32,
    pub lexemes: Vec<Lexeme>,
    pub gset: Option<String>,
    pub records: Vec<Record>,
}

impl Document {
    pub fn of(script: Script) -> Result<Document> {
        let mut document = Document::default();
        let mut entries = &mut document.setup;
        for item in script.items {
            match item {
                Item::Statement(source) => {
                    let entry = Entry::new(&source.text, source.line, script.dialect)?;
                    entries.push(Entry { gset: source.gset, records: source.records, ..entry });
                }
                Item::Marker { line, marker } => {
                    entries = document.open(marker, line).map_err(|error| error.at(line))?
                }
            }
        }

        if document.sessions.is_empty() {
            let session = document.take_lone_statement().ok_or_else(|| invalid(
                "There is no session. After the tables and their rows, put a line such as `-- session Alice` before each connection's statements.",
                "没有找到会话。请在建表和插入数据之后，在每个连接的语句前加一行 `-- session 名称`。",
            ))?;
            document.sessions.push(session);
        }
        Ok(document)
    }

    /// The names and keywords of the sessions and the assertions, in lower case.
    pub fn words(&self) -> BTreeSet<String> {
        let entries = self.sessions.iter().chain(&self.assertions).flat_map(|section| &section.entries);
        entries.flat_map(|entry| &entry.lexemes).filter_map(Lexeme::word).map(str::to_lowercase).collect()
    }

    /// One statement after the rows asks which locks it takes. Several might belong to different connections.
    fn take_lone_statement(&mut self) -> Option<Section> {
        let start = self.setup.iter().position(Entry::may_begin_session)?;
        let mut statements = self.setup[start..].iter().filter(|entry| {
            !entry.is_inspection() && !entry.lexemes.begin("BEGIN|START TRANSACTION|SET TRANSACTION|COMMIT|ROLLBACK")
        });
        let only = statements.next().filter(|entry| block::is_query(&entry.lexemes))?;
        let name = Name { text: "A".to_owned(), line: only.line };
        statements.next().is_none().then(|| Section { name, entries: self.setup.split_off(start) })
    }

    /// A session's name may recur, as in a report that lists the statements in the order of execution.
    fn open(&mut self, marker: Marker, line: u32) -> Result<&mut Vec<Entry>> {
        let is_session = matches!(marker, Marker::Session(_));
        let (Marker::Session(text) | Marker::Assertion(text)) = marker;
        let name = Name { text, line };
        let sections = if is_session { &mut self.sessions } else { &mut self.assertions };
        let position = sections.iter().position(|section| name.is(&section.name.text)).unwrap_or(sections.len());

        if is_session {
            limits::enforce(position + 1, SESSIONS_MAX, "sessions", "会话数量")?;
        } else if position < sections.len() || name.is(NO_DEADLOCK) || name.is(SERIALIZABLE) {
            return Err(name.repeated());
        } else {
            limits::enforce(position + 1, ASSERTIONS_MAX, "assertions", "断言数量")?;
        }
        if position == sections.len() {
            sections.push(Section { name, entries: Vec::new() });
        }
        Ok(&mut sections[position].entries)
    }
}

impl Entry {
    pub fn new(text: &str, line: u32, dialect: Engine) -> Result<Entry> {
        let mut lexemes = lex(text, line, dialect)?;
        if lexemes.begin("TABLE") {
            lexemes.splice(..1, lex("SELECT * FROM", line, dialect)?);
        }
        screen::complexity(&lexemes)?;
        Ok(Entry { line, lexemes, gset: None, records: Vec::new() })
    }

    pub fn command(&self, statement: Statement) -> Command {
        let mut sql = self.lexemes.written().replace('\n', " ");
        if let Some(prefix) = &self.gset {
            sql = format!("{sql} \\gset {prefix}");
        }
        let last_line = self.lexemes.last().map_or(self.line, |lexeme| lexeme.line);
        Command { last_line, ..Command::new(self.line, sql.trim_end(), statement) }
    }

    /// A plain `SELECT` with a printed result gives the table's rows instead.
    fn may_begin_session(&self) -> bool {
        let lexemes = &self.lexemes;
        let reads = lexemes.begin("SELECT") && lexemes.include("FROM") && !self.is_inspection();
        lexemes.begin("BEGIN|START TRANSACTION|UPDATE|DELETE")
            || reads && (self.records.is_empty() || lexemes.include("FOR|LOCK IN"))
    }

    /// Whether it only shows the server's state, its settings or a plan.
    pub fn is_inspection(&self) -> bool {
        let lexemes = &self.lexemes;
        let count = |word| lexemes.iter().filter(|lexeme| lexeme.is(word)).count();
        let is_about_server = match count("FROM") {
            0 => {
                count("(") == 0 && lexemes.iter().any(|lexeme| lexeme.text.starts_with("@@"))
                    || lexemes.len() == 4 && lexemes.include("VERSION (|CONNECTION_ID (|DATABASE (|pg_backend_pid (")
            }
            _ => lexemes.include(SYSTEM_TABLES) && !lexemes.include("pg_terminate_backend|pg_cancel_backend"),
        };
        lexemes.begin("SHOW")
            || lexemes.begin("EXPLAIN") && !lexemes.include("ANALYZE|ANALYSE|INTO")
            || lexemes.begin("DESC|DESCRIBE") && lexemes.len() == 2
            || lexemes.begin("SELECT") && is_about_server && count("SELECT") == 1 && !lexemes.include("INTO|:=|JOIN")
    }
}
