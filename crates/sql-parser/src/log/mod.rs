//! Finds a server's deadlock log in a text, and checks whether the model reproduces it.

mod draft;
mod field;
mod innodb;
mod postgres;
mod reproduce;
mod rows;

pub(crate) use reproduce::answer;

use faultline_sql::log::Log;

use crate::refusal::Result;
use crate::script::marker;
use crate::script::{Line, begins_any, lines, transcript};

/// What a log prints before its deadlock, and no SQL file has.
const OPENERS: [&str; 5] =
    ["LATEST DETECTED DEADLOCK", "INNODB MONITOR OUTPUT", "deadlock detected", "Type: InnoDB", "*** (1) TRANSACTION"];

pub(crate) struct Found {
    pub log: Log,
    /// The text with the log's lines blank.
    pub rest: String,
}

/// `None` if the text has no log, or only PostgreSQL's error among the output of its sessions.
pub(crate) fn find(source: &str) -> Result<Option<Found>> {
    let mut all = lines(source);
    let has_services = all.iter().any(|line| {
        let rest = without_service(&line.text);
        rest.len() < line.text.len() && (innodb::is_evidence(rest) || postgres::is_evidence(rest))
    });
    for line in all.iter_mut().filter(|_| has_services) {
        line.text = without_service(&line.text).to_owned();
    }

    let is_innodb = all.iter().any(|line| innodb::is_evidence(&line.text));
    let is_evidence = if is_innodb { innodb::is_evidence } else { postgres::is_evidence };
    let Some(first) = all.iter().position(|line| is_evidence(&line.text)) else { return Ok(None) };

    let start = (0..first)
        .find(|at| begins_log(&all[*at].text) && !all[at + 1..first].iter().any(resumes_sql))
        .unwrap_or(first);
    let last = all.iter().rposition(|line| is_evidence(&line.text)).unwrap_or(first);
    let is_statement = |at: usize| all[at - 1].text.contains(" thread id ");
    let end = (last + 1..all.len()).find(|at| resumes_sql(&all[*at]) && !is_statement(*at)).unwrap_or(all.len());

    let kept = all.iter().enumerate().map(|(at, line)| if (start..end).contains(&at) { "" } else { &line.text });
    let rest = Vec::from_iter(kept).join("\n");
    let logged = unescaped(&all[start..end]);
    if is_innodb {
        return innodb::read(&logged).map(|log| Some(Found { log, rest }));
    }

    // `psql` prints the error, without the statements, in the transcript of a session.
    let log = postgres::read(&logged);
    let has_statements = log.as_ref().is_ok_and(|log| log.parties.iter().any(|party| party.statement.is_some()));
    if !has_statements && crate::script::layout::has_labels(&all) {
        return Ok(None);
    }
    log.map(|log| Some(Found { log, rest }))
}

fn begins_log(line: &str) -> bool {
    let is_rule = line.len() >= 8 && line.trim().chars().all(|letter| "-=".contains(letter));
    let is_heading = line.starts_with("***") || line.to_ascii_uppercase().contains("SHOW ENGINE INNODB");
    is_rule || is_heading || has_timestamp(line) || OPENERS.iter().any(|opener| line.contains(opener))
}

fn resumes_sql(line: &Line) -> bool {
    let text = &line.text[transcript::prompt(&line.text).map_or(0, |prompt| prompt.length)..];
    let is_definition =
        begins_any(text.trim_start(), "CREATE|ALTER TABLE|SHOW CREATE") || transcript::shown_definition(text).is_some();
    let is_marker = matches!(marker::read(text), Ok(Some(_)));
    // PostgreSQL indents the later lines of a statement.
    !line.text.starts_with('\t') && (is_definition || is_marker || begins_any(text, "INSERT INTO|SET GLOBAL|-- "))
}

/// Whether a line starts with a date, as those of an error log do.
pub(crate) fn has_timestamp(line: &str) -> bool {
    let shape =
        line.trim_start_matches('[').bytes().take(10).map(|byte| if byte.is_ascii_digit() { b'0' } else { byte });
    matches!(&Vec::from_iter(shape)[..], b"0000-00-00" | b"0000/00/00")
}

/// Docker Compose starts each line with `db-1  | `.
fn without_service(line: &str) -> &str {
    let is_service = |name: &str| name.ends_with(' ') && name.split_whitespace().count() == 1;
    line.split_once('|')
        .filter(|(name, _)| is_service(name))
        .map_or(line, |(_, rest)| rest.strip_prefix(' ').unwrap_or(rest))
}

/// A batch client or a JSON log prints a whole report on one line.
fn unescaped(lines: &[Line]) -> Vec<Line> {
    let split = |line: &Line| {
        let is_packed = line.text.contains("\\n*** ") || line.text.contains("\\nProcess ");
        let text = if is_packed { line.text.replace("\\n", "\n").replace("\\\"", "\"") } else { line.text.clone() };
        Vec::from_iter(text.split('\n').map(|text| Line { text: text.replace('\u{a0}', " "), ..line.clone() }))
    };
    lines.iter().flat_map(split).collect()
}

/// What lies between two phrases, or after the first if the second is missing.
fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    let (_, rest) = text.split_once(before)?;
    Some(rest.split_once(after).map_or(rest, |(inside, _)| inside))
}
