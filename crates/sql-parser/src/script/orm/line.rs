//! What one line of a log says, and the bracketed fields of its prefix.

use super::values::{self, Value};
use crate::log::has_timestamp;
use crate::script::begins_any;

pub(super) enum Content<'a> {
    /// Whatever follows a statement's prefix, with any values on the same line.
    Statement(&'a str, Vec<Value>),
    /// Those of the thread's latest statement.
    Values(Vec<Value>),
    Event(Event),
    /// A message that is known to change nothing in the database.
    Noise,
    /// A dated line that is none of these.
    Unknown,
    /// SQL, a comment or a label that the user has typed, or the rest of a statement.
    Typed,
}

/// What Spring and MyBatis log in place of a statement.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Event {
    Begin,
    /// MyBatis takes part in a transaction, whose beginning Spring may not have logged.
    Join,
    Commit,
    /// JPA logs its commit first, and then writes the changed entities.
    Flush,
    Rollback,
    /// The transaction is over. It was rolled back unless a commit was logged.
    Close,
}

#[derive(Clone, Copy)]
enum Kind {
    Statement,
    Values,
    Event(Event),
    Noise,
}

/// What precedes a statement: in MyBatis, Hibernate, SQLAlchemy, PostgreSQL's log, TypeORM and Prisma, and Rails.
const STATEMENTS: [&str; 12] = [
    "Preparing: ",
    "Hibernate:",
    "hibernate.SQL",
    "engine.Engine",
    "LOG:  execute ",
    "LOG:  statement: ",
    "ms  execute ",
    "ms  statement: ",
    "query: ",
    "Query: ",
    "prisma:query ",
    "ms)  ",
];
/// What precedes values on a line of their own, and after a statement.
const VALUES: [&str; 8] = [
    "binding parameter ",
    "Parameters:",
    "parameters: ",
    "Params: ",
    "[generated in ",
    "[cached since ",
    "[no key ",
    "[raw sql]",
];
const TRAILING_VALUES: [&str; 2] = ["-- PARAMETERS: ", "  [[\""];

const EVENTS: [(&str, Event); 10] = [
    ("Creating new transaction", Event::Begin),
    ("Registering transaction synchronization", Event::Join),
    ("Committing JDBC transaction", Event::Commit),
    ("Transaction synchronization committing", Event::Commit),
    ("Committing JPA transaction", Event::Flush),
    ("Rolling back JDBC transaction", Event::Rollback),
    ("Rolling back JPA transaction", Event::Rollback),
    ("Transaction synchronization closing", Event::Close),
    ("Closing JPA EntityManager", Event::Close),
    ("Not closing pre-bound JPA", Event::Close),
];

const NOISE: &[&str] = &[
    // MyBatis
    "<==",
    "Creating a new SqlSession",
    "was not registered for synchronization",
    "be managed by Spring",
    "Releasing transactional SqlSession",
    "Fetched SqlSession",
    "Closing non transactional SqlSession",
    "Transaction synchronization deregistering",
    "Logging initialized using",
    // Spring
    "Acquired Connection",
    "Switching JDBC Connection",
    "Initiating transaction",
    "Releasing JDBC Connection",
    "Fetching JDBC Connection",
    "Participating in existing transaction",
    "Getting transaction for",
    "Completing transaction for",
    "Opened new EntityManager",
    "Found thread-bound EntityManager",
    "Exposing JPA transaction",
    // Hibernate
    "extracted value",
    "BasicExtractor",
    // PostgreSQL
    "LOG:  connection ",
    "LOG:  disconnection: ",
    "LOG:  checkpoint ",
    "ERROR:  ",
    "DETAIL:  ",
    "HINT:  ",
    "CONTEXT:  ",
    "STATEMENT:  ",
    // Rails
    "↳ ",
    "  CACHE ",
    // Prisma
    "Duration: ",
];

const VERBS: &str = "SELECT|INSERT|REPLACE|UPDATE|DELETE|WITH|BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET";
const LEVELS: [&str; 6] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR"];

pub(super) struct LogLine<'a> {
    /// One of these is its thread.
    pub fields: Vec<&'a str>,
    pub content: Content<'a>,
}

impl<'a> LogLine<'a> {
    pub fn of(text: &'a str) -> LogLine<'a> {
        let Some((start, phrase, kind)) = first_phrase(text).filter(|(start, ..)| !is_typed(&text[..*start])) else {
            let content = if !has_timestamp(text) {
                Content::Typed
            } else if text.contains("LOG:  duration: ") && text.trim_end().ends_with(" ms") {
                Content::Noise
            } else {
                Content::Unknown
            };
            return LogLine { fields: Vec::new(), content };
        };

        let rest = &text[start + phrase.len()..];
        let content = match kind {
            Kind::Statement => statement(phrase, rest),
            Kind::Values => Content::Values(values::read(phrase, rest)),
            Kind::Event(event) => Content::Event(event),
            // PostgreSQL gives a statement's values as a detail.
            Kind::Noise => leading_values(rest).map_or(Content::Noise, Content::Values),
        };
        LogLine { fields: fields(&text[..start + phrase.len()]), content }
    }
}

/// Whether a line can only be from a log, so that the rest of its text is read as one.
pub(crate) fn is_from_log(text: &str) -> bool {
    let Content::Statement(sql, _) = LogLine::of(text).content else { return false };
    begins_any(sql, VERBS) || has_timestamp(text) || text.contains("LOG:  ") || text.contains("Hibernate:")
}

/// Whether it is a statement in the server's own log.
pub(crate) fn is_from_postgres(text: &str) -> bool {
    text.contains("LOG:  ") && is_from_log(text)
}

/// The earliest one decides, because a statement or a value may contain any other.
fn first_phrase(text: &str) -> Option<(usize, &'static str, Kind)> {
    let statements = STATEMENTS.iter().map(|phrase| (*phrase, Kind::Statement));
    let values = VALUES.iter().map(|phrase| (*phrase, Kind::Values));
    let noise = NOISE.iter().map(|phrase| (*phrase, Kind::Noise));
    let events = EVENTS.iter().map(|(phrase, event)| (*phrase, Kind::Event(*event)));

    let mut found = Vec::new();
    for (phrase, kind) in statements.chain(values).chain(noise).chain(events) {
        if let Some(start) = text.find(phrase) {
            found.push((start, phrase, kind));
        }
    }
    found.into_iter().min_by_key(|(start, ..)| *start)
}

/// Whether the text before a phrase shows that the phrase is in SQL or in a comment.
fn is_typed(before: &str) -> bool {
    let before = before.trim_start();
    before.contains(['\'', '"', ';']) || before.starts_with(['-', '#']) || begins_any(before, VERBS)
}

fn statement<'a>(phrase: &str, rest: &'a str) -> Content<'a> {
    let rest = match phrase {
        // The name of a prepared statement comes first.
        _ if phrase.ends_with("execute ") => rest.split_once(": ").map_or(rest, |(_, sql)| sql),
        // These are the names of loggers, which a separator follows.
        "hibernate.SQL" | "engine.Engine" => {
            let rest = rest.trim_start();
            rest.strip_prefix(':').or(rest.strip_prefix("- ")).unwrap_or(rest)
        }
        _ => rest,
    };
    let rest = rest.trim_start();
    if let Some(values) = leading_values(rest) {
        return Content::Values(values);
    }

    for opener in TRAILING_VALUES {
        if let Some((sql, list)) = rest.split_once(opener) {
            return Content::Statement(sql, values::read(opener, list));
        }
    }
    Content::Statement(if rest.trim_end() == "BEGIN (implicit)" { "BEGIN" } else { rest }, Vec::new())
}

fn leading_values(text: &str) -> Option<Vec<Value>> {
    VALUES.iter().find_map(|opener| Some(values::read(opener, text.strip_prefix(opener)?)))
}

/// The texts in brackets, other than a time or a level.
fn fields(prefix: &str) -> Vec<&str> {
    // Spring Boot has the trace's ID before these dashes, and the thread after them.
    let prefix = prefix.split_once(" --- ").map_or(prefix, |(_, rest)| rest);
    let mut fields = Vec::new();
    for part in prefix.split('[').skip(1) {
        let Some((field, _)) = part.split_once(']') else { continue };
        let field = field.trim();
        let is_time = has_timestamp(field) || (field.contains(':') && !field.contains(char::is_alphabetic));
        if !is_time && !LEVELS.contains(&field) && !field.is_empty() && field != "raw sql" {
            fields.push(field);
        }
    }

    // PostgreSQL has the process first. Whatever follows it may change from line to line.
    if prefix.contains("LOG:  ") || prefix.contains("DETAIL:  ") {
        fields.truncate(1);
        fields = fields.iter().filter_map(|process| process.split('-').next()).collect();
    }
    fields
}
