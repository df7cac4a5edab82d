//! Finds a server's deadlock log in a text, and checks whether the model reproduces it.
//!
//! `extent` separates the log from the SQL around it, `unpack` restores the lines that the server wrote, and `innodb` or
//! `postgres` reads the last whole deadlock in them. `reproduce` then runs the model.

mod draft;
mod dump;
mod extent;
mod field;
mod innodb;
mod postgres;
mod reproduce;
mod rows;
mod sessions;
mod statement;
mod unpack;
mod zone;

pub(crate) use reproduce::{answer, beside_transcript};

use std::ops::Range;

use faultline_database::Engine;
use faultline_sql::Error;
use faultline_sql::log::Log;

use crate::paste;
use crate::refusal::{At, Result, invalid};
use crate::script::Line;

pub(crate) struct Found {
    pub log: Log,
    /// The lines of that one deadlock, as the server wrote them.
    pub report: Vec<Line>,
    /// The numbers of all lines of the log.
    pub numbers: Vec<u32>,
    /// The other lines.
    pub rest: Vec<Line>,
    /// Whether it is only PostgreSQL's error among the output of its sessions, which are read from the whole text.
    pub is_in_transcript: bool,
}

/// A deadlock, and the positions of its lines.
type Located = (Log, Range<usize>);

/// `None` if the text has no log, or only a part of PostgreSQL's error among the output of its sessions.
pub(crate) fn find(written: &[Line]) -> Result<Option<Found>> {
    let lines = &unpack::cleaned(written)[..];
    let engine = if lines.iter().any(|line| innodb::is_evidence(&line.text)) {
        Engine::InnoDb
    } else if lines.iter().any(|line| postgres::is_evidence(&line.text)) {
        Engine::Postgres
    } else {
        return Ok(None);
    };

    let (logged, rest) = extent::split(unpack::without_prefixes(lines, engine), engine);
    let rest = unpack::as_written(rest, lines, written);
    let mut numbers = Vec::from_iter(logged.iter().map(|line| line.number));
    // A final line break does not begin a line.
    numbers.pop_if(|number| lines.last().is_some_and(|last| last.number == *number && last.text.is_empty()));
    let logged = unpack::unpacked(logged);
    let located = match engine {
        Engine::InnoDb => innodb::read(&logged),
        Engine::Postgres => postgres::read(&logged),
    };

    // `psql` prints the error, without the statements, in the transcript of a session.
    let has_statements = located.as_ref().is_ok_and(|(log, _)| log.parties.iter().any(|it| it.statement.is_some()));
    let is_in_transcript = engine == Engine::Postgres && !has_statements && paste::has_sessions(lines);
    if is_in_transcript && located.is_err() {
        return Ok(None);
    }

    let (log, range) = located?;
    Ok(Some(Found { log, report: logged[range].to_vec(), numbers, rest, is_in_transcript }))
}

/// What to paste instead, for a text without sessions that only mentions a deadlock.
pub(crate) fn missing_log(written: &[Line]) -> Option<Error> {
    let lines = &unpack::cleaned(written)[..];
    let client_error = lines.iter().find(|line| line.text.contains("Deadlock found when trying to get lock"));
    let translated = lines.iter().find(|line| line.text.contains("ShareLock"));
    let error = match (client_error, translated) {
        (Some(line), _) => invalid(
            "Error 1213 does not name the locks. Run `SHOW ENGINE INNODB STATUS\\G` on the server, and paste its output. It keeps only the latest deadlock, unless `innodb_print_all_deadlocks` sends each to the error log. If it has none, or only an older one, suspect concurrent DDL such as ALTER TABLE: InnoDB does not record a deadlock on metadata locks.",
            "错误 1213 不包含锁的信息。请在服务器上执行 `SHOW ENGINE INNODB STATUS\\G`，并粘贴它的输出。它只保留最近一次死锁；开启 `innodb_print_all_deadlocks` 可以把每一次都写入错误日志。如果其中没有死锁，或只有更早的死锁，请排查并发的 DDL（例如 ALTER TABLE）：InnoDB 不记录元数据锁（MDL）死锁。",
        )
        .at(line.number),
        (None, Some(line)) => invalid(
            "This seems to be PostgreSQL's log in a language other than English or Chinese. Set `lc_messages = 'C'`, and paste the next deadlock.",
            "这似乎是 PostgreSQL 的日志，但不是英文或中文。请设置 `lc_messages = 'C'`，再粘贴下一次死锁的日志。",
        )
        .at(line.number),
        (None, None) => return None,
    };
    (!paste::has_sessions(lines)).then_some(error)
}

/// Whether a line starts with a date, as those of an error log do.
pub(crate) fn has_timestamp(line: &str) -> bool {
    starts_with_date(line.trim_start_matches('['))
}

fn starts_with_date(text: &str) -> bool {
    let shape = text.bytes().take(10).map(|byte| if byte.is_ascii_digit() { b'0' } else { byte });
    matches!(&Vec::from_iter(shape)[..], b"0000-00-00" | b"0000/00/00")
}

/// The date and the time with which a line starts, to the second, and its zone if that is UTC.
fn timestamp(line: &str) -> Option<String> {
    let line = line.trim_start_matches([' ', '[']);
    if !starts_with_date(line) {
        return None;
    }

    let (date, rest) = line.split_at(10);
    let rest = rest.trim_start_matches([' ', 'T']);
    let (time, rest) = rest.split_at(rest.find(|it: char| !it.is_ascii_digit() && it != ':').unwrap_or(rest.len()));
    let zone = rest.trim_start_matches(|it: char| it.is_ascii_digit() || it == '.');
    let utc = if zone.starts_with('Z') || zone.starts_with(" UTC") { " UTC" } else { "" };
    (7..=8).contains(&time.len()).then(|| format!("{date} {time}{utc}"))
}

/// What lies between two phrases, or after the first if the second is missing.
fn between<'t>(text: &'t str, before: &str, after: &str) -> Option<&'t str> {
    let (_, rest) = text.split_once(before)?;
    Some(rest.split_once(after).map_or(rest, |(inside, _)| inside))
}

/// The number that follows a phrase.
fn number_after(text: &str, before: &str) -> Option<u32> {
    let (_, rest) = text.split_once(before)?;
    rest.trim_start().split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}
