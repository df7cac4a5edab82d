//! Splits pasted text into statements and the remarks around them.
//!
//! This is the work of a database's client. `sqlparser` cannot do it, because prompts and printed results are not SQL.

mod boundary;
mod detect;
pub(crate) mod layout;
pub(crate) mod marker;
pub(crate) mod orm;
pub(crate) mod prose;
mod scanner;
pub(crate) mod transcript;

use faultline_database::{Engine, Isolation};
use faultline_text::direction::JOINERS;

use crate::refusal::Result;
use scanner::Scanner;

/// What begins a statement of a session.
const OPENERS: &str =
    "SELECT|INSERT|REPLACE|UPDATE|DELETE|WITH|BEGIN|START|COMMIT|ROLLBACK|ABORT|SAVEPOINT|RELEASE|SET";

pub(crate) struct Script {
    /// The engine for whose quoting and types the text was written. It may be checked on the other one.
    pub dialect: Engine,
    /// Whether its syntax shows that.
    pub has_evidence: bool,
    pub statements: Vec<Source>,
    pub remarks: Vec<Remark>,
}

#[derive(Clone)]
pub(crate) struct Line {
    /// In the file. A row of a table has a line for each of its cells.
    pub number: u32,
    pub text: String,
    /// The session that begins or goes on with it, if a column or a log's thread says so.
    pub session: Option<String>,
}

/// Anything but SQL and a client's output.
pub(crate) struct Remark {
    pub kind: Kind,
    pub place: Place,
    pub line: u32,
    /// Among the lines that were split. The cells of a row have one number, but different positions.
    pub position: usize,
    pub text: String,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Kind {
    /// Or a client's prompt.
    Comment,
    Prose,
    /// The name in [`Line::session`].
    Session,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Place {
    /// Before any SQL on its line, if that has any.
    Before,
    After,
}

/// One statement, with what follows it in a dump or a transcript.
#[derive(Default)]
pub(crate) struct Source {
    pub line: u32,
    /// The positions of its first and last lines, as in [`Remark::position`].
    pub first: usize,
    pub last: usize,
    pub is_terminated: bool,
    /// Without prompts and comments, except for optimizer hints. It keeps its line breaks.
    pub text: String,
    /// In upper case, with single spaces and only the closing quote of each quoted text.
    outline: String,
    /// The prefix of `\gset`, if that ends the statement.
    pub gset: Option<String>,
    /// The data of `COPY`, or the header and rows of a printed result.
    pub records: Vec<Record>,
}

#[derive(Clone)]
pub(crate) struct Record {
    pub line: u32,
    /// `None` is `NULL`. The output of `\G` is not read, and has no fields.
    pub fields: Vec<Option<String>>,
}

impl Script {
    /// `engine` decides the dialect of a text that shows no preference. `prose` has the positions of lines to take as remarks.
    pub fn split(numbered: &[Line], prose: &[usize], engine: Option<Engine>, logged: Option<Engine>) -> Result<Script> {
        let lines: Vec<&str> = numbered.iter().map(|line| &*line.text).collect();

        // The dialect decides where strings and comments end, and only the text outside them is evidence for a dialect.
        // So the text is scanned once for each.
        let scan = |dialect| {
            let mut scanner = Scanner::new(dialect);
            let outcome = scanner.scan(numbered, &lines, prose);
            let is_named = logged.or_else(|| detect::named(&scanner.remarks)) == Some(dialect);
            let evidence = detect::evidence(dialect, &scanner.statements, &lines) + usize::from(is_named);
            let rank = (evidence, dialect == engine.unwrap_or_else(|| detect::likelier(&scanner.statements)));
            let Scanner { statements, remarks, .. } = scanner;
            (rank, outcome.map(|()| Script { dialect, has_evidence: evidence > 0, statements, remarks }))
        };
        let (mysql_rank, mysql) = scan(Engine::InnoDb);
        let (postgres_rank, postgres) = scan(Engine::Postgres);
        if mysql_rank > postgres_rank { mysql } else { postgres }
    }

    /// The only level that the prose names, with its line, unless a statement sets or shows one.
    pub(crate) fn level_in_prose(&self) -> Option<(u32, Isolation)> {
        if self.statements.iter().any(|source| source.outline.contains("ISOLATION")) {
            return None;
        }
        detect::named_level(&self.remarks)
    }
}

impl Source {
    /// As a line of an exact text, with the rows that follow it.
    pub fn written(&self) -> String {
        let is_copy = begins(&self.outline, "COPY");
        let end = self.gset.as_ref().map_or(";".to_owned(), |prefix| format!(" \\gset {prefix}"));
        let mut text = format!("{}{end}", self.text.trim_end());
        let shows_setting = ["ISOLATION", "AUTOCOMMIT"].iter().any(|it| self.text.to_ascii_uppercase().contains(it));
        if is_copy || shows_setting || begins(&self.outline, "SELECT * FROM") {
            for record in &self.records {
                text += &format!(
                    "\n{}",
                    if is_copy { transcript::copied_row(record) } else { transcript::printed_row(record) }
                );
            }
        }
        if is_copy { text + "\n\\." } else { text }
    }
}

pub(crate) fn lines(text: &str) -> Vec<Line> {
    let text = text.trim_start_matches('\u{FEFF}').replace("\r\n", "\n").replace('\r', "\n");
    text.split('\n').zip(1..).map(|(text, number)| Line { number, text: text.to_owned(), session: None }).collect()
}

/// The inverse of [`lines`].
pub(crate) fn text(lines: &[Line]) -> String {
    lines.iter().flat_map(|line| [&line.text, "\n"]).collect()
}

/// Whether `text` begins with `phrase`, in any case, and no word continues past it.
fn begins(text: &str, phrase: &str) -> bool {
    text.split_at_checked(phrase.len()).is_some_and(|(start, rest)| {
        start.eq_ignore_ascii_case(phrase) && !(phrase.ends_with(is_in_word) && rest.starts_with(is_in_word))
    })
}

/// [`begins`] for alternatives that are separated by `|`.
pub(crate) fn begins_any(text: &str, phrases: &str) -> bool {
    phrases.split('|').any(|phrase| begins(text, phrase))
}

fn begins_transaction(statement: &str) -> bool {
    let sql = statement.trim().to_ascii_uppercase();
    let words = sql.split(|letter| !is_in_word(letter)).filter(|word| word.is_ascii() && !word.is_empty());
    match words.collect::<Vec<_>>()[..] {
        ["START", "TRANSACTION", ..] | ["BEGIN", "WORK" | "TRANSACTION" | "ISOLATION" | "READ", ..] => true,
        ["BEGIN", ..] => {
            let rest = sql.trim_start_matches("BEGIN").trim_start();
            rest.is_empty() || rest.starts_with(['(', '（', '#']) || begins_any(rest, "--|//|/*")
        }
        ["SET", "AUTOCOMMIT", ..] | ["SET", "SESSION" | "LOCAL", "AUTOCOMMIT", ..] => true,
        _ => false,
    }
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_' || JOINERS.contains(&letter)
}
