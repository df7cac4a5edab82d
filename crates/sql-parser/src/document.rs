//! Groups a file's statements into the setup, sessions and assertions.

use std::collections::BTreeSet;

use faultline_database::{Engine, Statement};
use faultline_sql::reading;
use faultline_sql::workload::Command;
use faultline_sql::{ASSERTIONS_MAX, NO_DEADLOCK, SERIALIZABLE, SESSIONS_MAX};

use crate::limits;
use crate::refusal::Result;
use crate::script::{Record, Source};
use crate::syntax::{Lexeme, Lexemes, Name, lex, screen};

const SYSTEM_TABLES: &str =
    "FROM performance_schema .|FROM information_schema .|FROM sys .|FROM pg_locks|FROM pg_stat_activity";

#[derive(Clone, Default)]
pub(crate) struct Document {
    /// Whether `-- session` comments name its sessions.
    pub has_markers: bool,
    pub setup: Vec<Entry>,
    pub sessions: Vec<Section>,
    pub assertions: Vec<Section>,
}

#[derive(Clone)]
pub(crate) struct Section {
    pub name: Name,
    pub entries: Vec<Entry>,
}

/// A statement that has not been parsed yet.
#[derive(Clone)]
pub(crate) struct Entry {
    pub line: u32,
    pub lexemes: Vec<Lexeme>,
    pub gset: Option<String>,
    pub records: Vec<Record>,
}

impl Document {
    /// The names and keywords of the sessions and the assertions, in lower case.
    pub fn words(&self) -> BTreeSet<String> {
        let entries = self.sessions.iter().chain(&self.assertions).flat_map(|section| &section.entries);
        entries.flat_map(|entry| &entry.lexemes).filter_map(Lexeme::word).map(str::to_lowercase).collect()
    }

    /// A session's name may recur, as in a report that lists the statements in the order of execution.
    pub fn open(&mut self, section: &reading::Section, line: u32) -> Result<&mut Vec<Entry>> {
        let (text, is_session) = match section {
            reading::Section::Setup => return Ok(&mut self.setup),
            reading::Section::Session(name) => (name.clone(), true),
            reading::Section::Assertion(name) => (name.clone(), false),
        };
        let name = Name { text, line };
        let sections = if is_session { &mut self.sessions } else { &mut self.assertions };
        let position = sections.iter().position(|section| name.is(&section.name.text)).unwrap_or(sections.len());

        if is_session {
            limits::enforce(position + 1, SESSIONS_MAX, "sessions", "会话数量")?;
        } else if sections.get(position).is_some_and(|it| it.name.line != line)
            || name.is(NO_DEADLOCK)
            || name.is(SERIALIZABLE)
        {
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

    pub fn of(source: &Source, dialect: Engine) -> Result<Entry> {
        let entry = Entry::new(&source.text, source.line, dialect)?;
        Ok(Entry { gset: source.gset.clone(), records: source.records.clone(), ..entry })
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
    pub(crate) fn may_begin_session(&self) -> bool {
        let lexemes = &self.lexemes;
        let reads = lexemes.begin("SELECT") && lexemes.include("FROM") && !self.is_inspection();
        lexemes.begin("BEGIN|START TRANSACTION|UPDATE|DELETE")
            || reads && (self.records.is_empty() || lexemes.include("FOR|LOCK IN"))
    }

    /// Whether it only shows the server's state, its settings or a plan.
    pub(crate) fn is_inspection(&self) -> bool {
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
