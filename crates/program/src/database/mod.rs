//! A program's `Database` in pictures and exports: SQL on its arrows, its locks and versions, and a script that replays it.
//!
//! The entry points are not inlined, so that a program without a database does not load them.

pub(crate) mod narration;
pub(crate) mod panel;
mod script;

pub use script::Replay;

use faultline_database::{Engine, Isolation, sql};
use faultline_lang::{Body, Message, Observed, Parameter, ParameterKind, System, excerpt};
use faultline_protocol::card::{MessageLabel, literal};
use faultline_text::direction::isolated;
use faultline_text::{Text, say};

/// The most characters of a label, and of its short form.
const LABEL_MAX: usize = 46;
const SHORT_MAX: usize = 16;
/// Of the rows that a query returns.
const RECORDS_MAX: usize = 120;

/// A request's SQL in full, and then ever shorter.
pub(crate) fn wordings(system: &System, message: &Message, to: u8) -> Option<Vec<String>> {
    let schema = system.nodes[usize::from(to)].schema.as_ref()?;
    Some(sql::wordings(schema, &system.statement(message, to)?))
}

/// The first wording of at most this many characters, or else the start of the last.
pub(crate) fn fitting(wordings: &[String], most: usize) -> String {
    let fitting = wordings.iter().find(|wording| wording.chars().count() <= most).or(wordings.last());
    let statement = fitting.map(|wording| excerpt(wording, most)).unwrap_or_default();
    statement.split('\'').map(|part| isolated(part.to_owned())).collect::<Vec<_>>().join("'")
}

pub(crate) fn request_label(system: &System, message: &Message, to: u8) -> Option<MessageLabel> {
    let wordings = wordings(system, message, to)?;
    Some(MessageLabel::new(literal(fitting(&wordings, LABEL_MAX)), literal(fitting(&wordings, SHORT_MAX))))
}

/// A response as a server words it, or `None` if it is a row's value.
pub(crate) fn response_label(system: &System, message: &Message) -> Option<Text> {
    let value = match &message.body {
        Body::Response { value, .. } => system.observe(value).into_iter().next()?,
        Body::Failure { .. } => return Some(literal(system.content(message, 0).split(':').next()?)),
        _ => return None,
    };
    match (system.module.name(message.method), value) {
        ("get" | "scan", value) if value.is_empty() => Some(Text::new("no rows", "没有结果")),
        ("scan", Observed::Entries(found)) => {
            let records: Option<Vec<String>> = found.iter().map(record).collect();
            Some(literal(excerpt(&records?.join(", "), RECORDS_MAX)))
        }
        ("get" | "next_id" | "count" | "sum" | "min" | "max" | "try_advisory_lock" | "advisory_unlock", _) => None,
        (_, Observed::Bool(has_matched)) => Some(rows(has_matched.into())),
        (_, Observed::Int(count)) => Some(rows(count as usize)),
        _ => None,
    }
}

/// "(id=1, state=ready)". `None` unless the row has columns of numbers and strings.
fn record((id, row): &(Observed, Observed)) -> Option<String> {
    let scalar = |value: &Observed| match value {
        Observed::Int(number) => Some(number.to_string()),
        Observed::Text(text) => Some(text.clone()),
        _ => None,
    };
    let Observed::Entries(columns) = row else { return None };
    let columns = columns.iter().map(|(name, value)| Some(format!(", {}={}", scalar(name)?, scalar(value)?)));
    Some(format!("(id={}{})", scalar(id)?, columns.collect::<Option<String>>()?))
}

fn rows(count: usize) -> Text {
    if count == 1 { Text::new("1 row", "1 行") } else { say!("{count} rows", "{count} 行") }
}

/// The SQL of one of `Database`'s methods, for menus of messages.
pub(crate) fn verb(method: &str) -> Option<&'static str> {
    Some(match method {
        "get" | "scan" | "count" | "sum" | "min" | "max" => "SELECT",
        "insert" | "put" | "upsert" => "INSERT",
        "update" | "add" | "update_where" => "UPDATE",
        "delete" | "delete_where" => "DELETE",
        "next_id" => "nextval",
        "begin" => "BEGIN",
        "commit" => "COMMIT",
        "rollback" => "ROLLBACK",
        "savepoint" => "SAVEPOINT",
        "release_savepoint" => "RELEASE",
        "rollback_to_savepoint" => "ROLLBACK TO",
        _ => return None,
    })
}

/// Whether a parameter chooses an engine or an isolation level.
pub(crate) fn is_setting(parameter: &Parameter) -> bool {
    let is_known = |word: &String| Engine::named(word).is_some() || Isolation::named(word).is_some();
    matches!(&parameter.kind, ParameterKind::Choice(words) if words.iter().all(is_known))
}
