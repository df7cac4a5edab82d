//! A SQL file with its names resolved, as the parser builds it.

use crate::answer::Note;
use crate::choices::Date;
use faultline_database::{Action, Advisory, Begin, Isolation, Query, Schema, Statement};
use faultline_text::Text;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workload {
    /// Its isolation level applies unless the options give one.
    pub schema: Schema,
    /// Those that are declared but not modelled, as `table.index`, and why.
    pub omitted_indexes: Vec<(String, Text)>,
    /// What fills the tables, in order.
    pub setup: Vec<Setup>,
    /// A dump may load children before their parents.
    pub setup_checks_foreign_keys: bool,
    /// The statements that create and fill the tables on a real server, without their `;`.
    pub setup_sql: Vec<String>,
    pub sessions: Vec<Session>,
    pub assertions: Vec<Assertion>,
    /// How many variables there are. Each session has its own copy of them, starting with the setup's values.
    pub variables: usize,
    /// Whether MySQL accepts a `REFERENCES` without creating a foreign key.
    pub has_ignored_reference: bool,
    /// Whether labels or columns name the sessions. Such texts often leave out `BEGIN`.
    pub has_labels: bool,
    /// Whether the setup has `SET autocommit = 0`, which may be meant for the sessions too.
    pub turns_off_autocommit: bool,
    /// The day that `NOW()` returns, if the text reads the clock.
    pub date: Option<Date>,
    /// The same text with its sessions in the same second as the setup, if both read the clock.
    pub in_same_second: Option<Box<Workload>>,
    pub notes: Vec<Note>,
    /// The notes that make a proof doubtful, because the sessions use values that are not modelled exactly.
    pub doubts: Vec<Note>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Setup {
    Run(Command),
    /// `setval` or `ALTER TABLE … AUTO_INCREMENT`.
    NextKey {
        table: usize,
        value: i64,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    pub name: String,
    pub commands: Vec<Command>,
}

/// A query that must return at least one row, and only true values, once every session has finished.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assertion {
    pub name: String,
    pub command: Command,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub line: u32,
    pub last_line: u32,
    /// For display: on one line, without comments or `;`.
    pub sql: String,
    /// For a real server.
    pub replay: Vec<Piece>,
    pub statement: Statement,
    /// The session's level from this command on, if it sets one.
    pub isolation: Option<Isolation>,
    pub captures: Vec<Capture>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    Text(String),
    /// Stands for the variable's value in the run.
    Variable(usize),
    /// The place for a MySQL optimizer hint, with the table's alias or name as the statement spells it.
    IndexHint(String),
}

/// Keeps a part of a statement's result in a variable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Capture {
    pub variable: usize,
    pub source: Source,
}

/// A number is a position in the select list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// `INTO` or `\gset`: at most one row. Without one, the variable keeps its value.
    OnlyRow(usize),
    /// `SET @x = (SELECT …)`: at most one row. Without one, the variable becomes null.
    Subquery(usize),
    /// `@x := …`
    LastRow(usize),
    /// For `LAST_INSERT_ID()`. The variable keeps its value unless a key is generated.
    GeneratedKey,
    /// The rows returned or matched.
    RowCount,
}

impl Session {
    pub(crate) fn has_begin(&self) -> bool {
        self.commands.iter().any(|it| matches!(it.statement, Statement::Begin(_)))
    }
}

impl Command {
    /// A command on one line that a server accepts as it is written.
    pub fn new(line: u32, sql: &str, statement: Statement) -> Command {
        let replay = vec![Piece::Text(sql.to_owned())];
        Command { line, last_line: line, sql: sql.to_owned(), replay, statement, isolation: None, captures: Vec::new() }
    }

    /// A command that is implied, and so has no line.
    pub(crate) fn added(sql: &str, statement: Statement) -> Command {
        Command::new(0, sql, statement)
    }

    pub(crate) fn is_added(&self) -> bool {
        self.line == 0
    }

    /// Whether it neither affects another session nor is affected by one.
    pub(crate) fn is_independent(&self) -> bool {
        matches!(self.statement, Statement::Begin(Begin { takes_snapshot: false, .. }) | Statement::Ping)
    }

    /// Whether it tries to take an advisory lock, and keeps no variable with which to react to a failure.
    pub(crate) fn is_unchecked_try_lock(&self) -> bool {
        matches!(self.statement, Statement::Advisory(Advisory::Lock { waits: false, .. }))
            && self.captures.iter().all(|it| matches!(it.source, Source::GeneratedKey | Source::RowCount))
    }

    /// The level that it sets for its transaction or its session.
    pub(crate) fn chosen_level(&self) -> Option<Isolation> {
        if let Statement::Begin(begin) = self.statement { begin.isolation } else { self.isolation }
    }

    /// Whether it writes, or has a locking clause.
    pub(crate) fn locks(&self) -> bool {
        self.statement.queries().iter().any(|query| query.locking().is_some())
    }

    pub(crate) fn inserted_table(&self) -> Option<usize> {
        self.query().filter(|it| matches!(it.action, Action::Insert(..))).map(|it| it.table)
    }

    /// Its query, or the main one if it has several.
    pub fn query(&self) -> Option<&Query> {
        self.statement.queries().first()
    }
}
