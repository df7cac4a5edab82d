//! Phrases for names, values and results.

use crate::run::{Design, Reply};
use faultline_database::{Datum, Engine, Error, Statement};
use faultline_text::{Text, counted, say};

/// The most rows or locks that a phrase lists.
const LISTED_MAX: usize = 4;

/// A user's text, which is the same in both languages.
pub(crate) fn verbatim(text: &str) -> Text {
    Text { en: text.to_owned().into(), zh: text.to_owned().into() }
}

/// "lines 3–5, 9". The numbers are sorted.
pub fn line_ranges(lines: &[u32]) -> Text {
    let mut ranges = Vec::new();
    for run in lines.chunk_by(|line, next| *next <= line + 1) {
        match run {
            [first, .., last] if first != last => ranges.push(format!("{first}–{last}")),
            _ => ranges.push(run[0].to_string()),
        }
    }

    let noun = if lines.first() == lines.last() { "line" } else { "lines" };
    let en = ranges.join(", ");
    let zh = ranges.join("、");
    say!("{noun} {en}", "第 {zh} 行")
}

pub(crate) fn name(design: &Design, session: usize) -> Text {
    session_name(design.name(session))
}

/// A bare number would read as a key: "1 waits for 2's lock on 3".
pub(super) fn session_name(name: &str) -> Text {
    let is_number = name.chars().all(|letter| letter.is_numeric() || "一二三四五六七八".contains(letter));
    let name = verbatim(name);
    if is_number { say!("Session {name}", "会话{name:#}") } else { name }
}

pub(super) fn names(design: &Design, sessions: &[usize]) -> Text {
    Text::list((0..design.sessions.len()).filter(|it| sessions.contains(it)).map(|it| name(design, it)))
}

/// A statement's first keyword.
pub(super) fn verb(sql: &str) -> String {
    sql.split(|letter: char| !letter.is_ascii_alphabetic())
        .find(|word| !word.is_empty())
        .unwrap_or(sql)
        .to_ascii_uppercase()
}

/// "Bob's SELECT".
pub(crate) fn statement(design: &Design, session: usize, command: usize) -> Text {
    let name = name(design, session);
    let verb = verb(&design.command(session, command).sql);
    say!("{name}'s {verb}", "{name:#}的 {verb}")
}

pub(super) fn literals(values: &[Datum]) -> String {
    values.iter().map(Datum::literal).collect::<Vec<_>>().join(", ")
}

/// `1` or `(1, 'a')`.
pub(super) fn tuple(values: &[Datum]) -> String {
    if values.len() == 1 { literals(values) } else { format!("({})", literals(values)) }
}

pub(crate) fn abridged(items: &[String]) -> Text {
    let listed = items[..items.len().min(LISTED_MAX)].join(", ");
    match items.len().saturating_sub(LISTED_MAX) {
        0 => verbatim(&listed),
        more => say!("{listed} and {more} more", "{listed} 等 {} 项", items.len()),
    }
}

pub(super) fn rows(rows: &[Vec<Datum>]) -> Text {
    if rows.is_empty() {
        Text::new("no rows", "0 行")
    } else {
        abridged(&rows.iter().map(|row| tuple(row)).collect::<Vec<_>>())
    }
}

/// "returns 10" or "affects 1 row".
pub(super) fn reply(statement: &Statement, reply: &Reply) -> Text {
    let values = rows(&reply.rows);
    let count = counted(reply.count as u64, "row");
    let affected = say!("affects {count}", "影响 {} 行", reply.count);
    match statement {
        Statement::Query(query) if !query.is_select() && query.projection.is_none() => affected,
        Statement::Compound(compound) if !compound.has_result() => affected,
        Statement::Advisory(_) if reply.rows == [[Datum::Null]] => Text::same("OK"),
        Statement::Query(_) | Statement::Compound(_) | Statement::Evaluate(_) | Statement::Advisory(_) => {
            say!("returns {values}", "返回 {values:#}")
        }
        _ => Text::same("OK"),
    }
}

/// "error 1213 (deadlock)".
pub(super) fn error(engine: Engine, error: &Error) -> Text {
    let summary = error.summary();
    error
        .code(engine)
        .map_or_else(|| summary.clone(), |code| say!("error {code} ({summary})", "错误 {code}（{summary:#}）"))
}
