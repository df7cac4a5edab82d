//! PostgreSQL's `deadlock detected`, in the server's log or as a client receives it.

use faultline_database::Engine;
use faultline_sql::SESSIONS_MAX;
use faultline_sql::log::{Log, Party, Place, Request};

use super::{between, has_timestamp};
use crate::limits;
use crate::refusal::{At, Result, invalid};
use crate::script::Line;

/// The fields that follow the statements.
const FIELDS: [&str; 8] = ["HINT:", "CONTEXT:", "STATEMENT:", "QUERY:", "LOG:", "ERROR:", "Hint:", "Where:"];

pub(super) fn is_evidence(line: &str) -> bool {
    let is_error = line.contains("deadlock detected") && !line.contains('\'') && !line.trim_end().ends_with(';');
    !line.trim_start().starts_with("--")
        && (is_error || (line.contains("; blocked by process ") && line.contains(" waits for ")))
}

/// Each process with the lock that it waits for and the process that blocks it.
fn waits(line: &str) -> impl Iterator<Item = (&str, &str, &str)> {
    line.split("Process ").skip(1).filter_map(|part| {
        let (process, rest) = part.split_once(" waits for ")?;
        let (lock, rest) = rest.split_once("; blocked by process ")?;
        Some((process, lock, rest.split(|letter: char| !letter.is_ascii_digit()).next()?))
    })
}

pub(super) fn read(lines: &[Line]) -> Result<Log> {
    let is_start = |at: &usize| lines[*at].text.contains("deadlock detected");
    let mut starts = Vec::from_iter((0..lines.len()).filter(is_start));
    let count = starts.len().max(1);
    // A driver may print the detail before the message.
    if starts.first() != Some(&0) {
        starts.insert(0, 0);
    }

    let ends = starts.iter().skip(1).copied().chain([lines.len()]);
    let reports = Vec::from_iter(starts.iter().zip(ends).map(|(start, end)| &lines[*start..end]));
    let logs = Vec::from_iter(reports.iter().rev().map(|report| log(report, count)));
    // An application's log repeats the error without its details.
    logs.iter().find(|log| log.is_ok()).unwrap_or(&logs[0]).clone()
}

fn log(lines: &[Line], count: usize) -> Result<Log> {
    let line = lines.first().map_or(1, |line| line.number);
    let waits = Vec::from_iter(lines.iter().flat_map(|line| waits(&line.text)));
    let length = waits.iter().position(|(.., blocker)| *blocker == waits[0].0).filter(|last| *last > 0).ok_or_else(|| {
        invalid(
            "This deadlock error is cut off: it lacks the whole cycle of `Process … waits for …`. Paste its DETAIL too, from the server's log if you can.",
            "这条死锁错误不完整，缺少由 `Process … waits for …` 组成的完整的环。请连同 DETAIL 一起粘贴，最好取自服务器日志。",
        )
        .at(line)
    })? + 1;
    limits::enforce(length, SESSIONS_MAX, "transactions in a deadlock", "一次死锁中的事务数")
        .map_err(|error| error.at(line))?;

    // The process that finds the cycle is its victim, and is listed first.
    let party = |(position, (process, lock, _)): (usize, &(&str, &str, &str))| {
        let request = match lock.split_once(" on ") {
            Some((_, object))
                if object.starts_with("transaction")
                    || object.starts_with("tuple")
                    || object.starts_with("speculative") =>
            {
                Request::Row(place(lines).filter(|_| position == 0))
            }
            Some((_, object)) if object.starts_with("advisory lock ") => {
                Request::Advisory(object["advisory lock ".len()..].to_owned())
            }
            _ => Request::Other((*lock).to_owned()),
        };
        Party { name: format!("P{process}"), statement: statement(lines, process), holds: Vec::new(), request }
    };
    let parties = waits[..length].iter().enumerate().map(party).collect();
    Ok(Log { engine: Engine::Postgres, parties, victim: Some(0), is_abridged: false, count })
}

fn statement(lines: &[Line], process: &str) -> Option<(u32, String)> {
    let label = format!("Process {process}: ");
    let start = lines.iter().position(|line| line.text.contains(&label))?;
    let is_part = |line: &&Line| {
        let text = line.text.trim();
        !text.starts_with("Process ") && !has_timestamp(text) && !FIELDS.iter().any(|field| text.contains(field))
    };

    let first = lines[start].text.split_once(&label)?.1;
    let later = lines[start + 1..].iter().take_while(is_part).map(|line| line.text.trim());
    let sql = Vec::from_iter([first].into_iter().chain(later)).join("\n");
    // A log in CSV or JSON goes on with its other fields.
    let sql = sql.split("\",\"").next().unwrap_or_default().trim().trim_end_matches(';');
    (!sql.is_empty() && !sql.starts_with('<')).then(|| (lines[start].number, sql.to_owned()))
}

/// `while updating tuple (0,2) in relation "account"`
fn place(lines: &[Line]) -> Option<Place> {
    let context =
        lines.iter().map(|line| &line.text).find(|text| text.contains("while ") && text.contains(" in relation "))?;
    let (action, relation) = between(context, "while ", "\n")?.split_once(" in relation ")?;
    Some(Place {
        relation: relation.trim_start_matches('"').split('"').next()?.to_owned(),
        tuple: format!("({})", between(action, "(", ")")?),
        is_index: action.contains("index tuple"),
    })
}
