//! The log of an ORM or a driver, in which a statement's values follow it. Its threads are its sessions, unless it has labels.

use std::collections::BTreeSet;

use faultline_text::say;

use super::{Line, begins_any, layout};
use crate::log::has_timestamp;
use crate::refusal::{At, Result};

/// What precedes a statement: in MyBatis, Hibernate, SQLAlchemy, PostgreSQL's log, TypeORM and Prisma, and Rails.
const STATEMENTS: [&str; 10] = [
    "Preparing: ",
    "Hibernate: ",
    "hibernate.SQL",
    "engine.Engine",
    "LOG:  execute ",
    "LOG:  statement: ",
    "query: ",
    "Query: ",
    "prisma:query ",
    "ms)  ",
];
/// What precedes its values.
const VALUES: [&str; 8] = [
    "Parameters:",
    "parameters: ",
    "PARAMETERS: ",
    "Params: ",
    "[generated in ",
    "[cached since ",
    "[no key ",
    "  [[\"",
];
/// Spring's messages, and the statements that they stand for.
const CONTROLS: [(&str, &str); 6] = [
    ("Creating new transaction", "BEGIN"),
    ("Registering transaction synchronization", "BEGIN"),
    ("Committing JDBC transaction", "COMMIT"),
    ("Committing JPA transaction", "COMMIT"),
    ("Rolling back JDBC transaction", "ROLLBACK"),
    ("Rolling back JPA transaction", "ROLLBACK"),
];
const VERBS: &str = "SELECT|INSERT|REPLACE|UPDATE|DELETE|WITH|BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET";

struct Logged {
    /// Its position among the lines.
    position: usize,
    thread: Option<String>,
    /// As SQL, each with its name if it has one.
    values: Vec<(String, String)>,
}

/// The lines with the log's prefixes taken off and its values filled in. Other texts are left as they are.
pub(super) fn filled(mut lines: Vec<Line>) -> Result<Vec<Line>> {
    if !lines.iter().any(|line| statement(&line.text).is_some()) {
        return Ok(lines);
    }

    let mut logged: Vec<Logged> = Vec::new();
    let mut open = BTreeSet::new();
    let mut continued: Option<usize> = None;
    for position in 0..lines.len() {
        let text = lines[position].text.clone();
        let thread = thread(&text);
        let control = CONTROLS.iter().find(|(words, _)| text.contains(words)).map(|(_, sql)| *sql);
        let control =
            control.filter(|sql| if *sql == "BEGIN" { open.insert(thread.clone()) } else { open.remove(&thread) });
        let (before, values) = values(&text);
        let is_log =
            has_timestamp(&text) || text.contains("<==") || CONTROLS.iter().any(|(words, _)| text.contains(words));

        if let Some(sql) = statement(before).or(control) {
            lines[position].text = sql.replace(" (implicit)", "");
            logged.push(Logged { position, thread, values: values.unwrap_or_default() });
            continued = Some(position);
        } else if let Some(values) = values {
            lines[position].text.clear();
            let owner = logged.iter_mut().rfind(|it| thread.is_none() || it.thread.is_none() || it.thread == thread);
            owner.into_iter().for_each(|owner| owner.values.extend(values.clone()));
            continued = None;
        } else if is_log {
            lines[position].text.clear();
            continued = None;
        } else if let Some(first) = continued.filter(|it| continues(&lines[*it].text, &text)) {
            lines[first].text += &format!(" {}", text.trim());
            lines[position].text.clear();
        } else {
            continued = None;
        }
    }

    let has_threads = BTreeSet::from_iter(logged.iter().map(|it| &it.thread)).len() > 1 && !layout::has_labels(&lines);
    for Logged { position, thread, values } in logged {
        let line = &mut lines[position];
        line.text = bound(&line.text, &values).map_err(|error| error.at(line.number))? + ";";
        line.session = thread.filter(|_| has_threads);
    }
    Ok(lines)
}

/// A formatted statement goes on in indented lines, or in lines that start with a clause.
fn continues(sql: &str, line: &str) -> bool {
    let is_clause = begins_any(line.trim_start(), "FROM|WHERE|AND|VALUES|ORDER BY|LIMIT|FOR UPDATE");
    !line.trim().is_empty() && !sql.trim_end().ends_with(';') && (line.starts_with([' ', '\t']) || is_clause)
}

fn statement(line: &str) -> Option<&str> {
    let (start, opener) = STATEMENTS.iter().find_map(|opener| Some((line.find(opener)?, opener)))?;
    let rest = &line[start + opener.len()..];
    let rest =
        if opener.ends_with("execute ") { rest.split_once(": ")?.1 } else { rest }.trim_start_matches([' ', ':', '-']);
    let is_plain_sql = line[..start].contains(['\'', '"', ';'])
        || line.trim_start().starts_with(['-', '#'])
        || begins_any(line.trim_start(), VERBS);
    (!is_plain_sql
        && (begins_any(rest, VERBS) || (rest.is_empty() && opener.to_ascii_lowercase().contains("hibernate"))))
    .then_some(rest)
}

/// The first name in brackets that has a digit, such as `[http-nio-8080-exec-1]` or a process ID.
fn thread(line: &str) -> Option<String> {
    let prefix = &line[..STATEMENTS
        .iter()
        .chain(&VALUES)
        .chain(&["binding "])
        .filter_map(|it| line.find(it))
        .min()
        .unwrap_or(line.len())];
    let mut names = prefix.split('[').skip(1).filter_map(|part| Some(part.split_once(']')?.0.trim()));
    let is_name = |name: &&str| name.chars().all(|letter| letter.is_alphanumeric() || "-_".contains(letter));
    names.find(|name| is_name(name) && name.contains(|letter: char| letter.is_ascii_digit())).map(str::to_owned)
}

/// The part of a line before its values, and those.
fn values(line: &str) -> (&str, Option<Vec<(String, String)>>) {
    // Hibernate has a line for each: `binding parameter [1] as [BIGINT] - [7]`, or `(1:BIGINT) <- [7]`.
    if let Some((before, rest)) = line.split_once("binding parameter ") {
        let (kind, value) = rest.split_once(" - [").or(rest.split_once(" <- [")).unwrap_or((rest, "null]"));
        return (before, Some(vec![(String::new(), typed(value.trim_end().trim_end_matches(']'), kind))]));
    }

    let Some((start, opener)) = VALUES.iter().find_map(|opener| Some((line.find(opener)?, *opener))) else {
        return (line, None);
    };
    let before = line[..start].trim_end().trim_end_matches("--");
    let list = line[start + opener.len()..].trim();
    let values = match opener {
        _ if line.trim_start().starts_with("--") || begins_any(line.trim_start(), VERBS) => return (line, None),
        "Parameters:" if !list.starts_with('$') => with_types(list),
        "  [[\"" => items(&format!("\"{list}"))
            .into_iter()
            .skip(1)
            .step_by(2)
            .map(|item| (String::new(), literal(&item)))
            .collect(),
        _ if opener.starts_with('[') => named(list.split_once("] ").map_or("", |(_, list)| list)),
        _ => named(list),
    };
    (before, Some(values))
}

/// MyBatis: `7(Long), Ann, Bob(String), null`.
fn with_types(list: &str) -> Vec<(String, String)> {
    let mut values = Vec::new();
    let mut pending = String::new();
    for part in list.split(", ").filter(|_| !list.is_empty()) {
        pending += part;
        let item = pending.strip_suffix(')').and_then(|item| item.rsplit_once('('));
        match item.filter(|(_, kind)| kind.starts_with(char::is_uppercase) && kind.chars().all(char::is_alphanumeric)) {
            Some((value, kind)) => values.push(typed(value, kind)),
            None if pending == "null" => values.push("NULL".to_owned()),
            None => {
                pending += ", ";
                continue;
            }
        }
        pending.clear();
    }
    values.into_iter().map(|value| (String::new(), value)).collect()
}

fn typed(value: &str, kind: &str) -> String {
    let kind = kind.to_ascii_uppercase();
    let is_bare = ["INT", "LONG", "SHORT", "BYTE", "DECIMAL", "NUMERIC", "DOUBLE", "FLOAT", "BOOLEAN"]
        .iter()
        .any(|it| kind.contains(it));
    if is_bare || (value == "null" && !kind.contains("STRING")) { literal(value) } else { quoted(value) }
}

/// `(7, 'a')`, `[7,"a"]`, `{'id': 7}` or `$1 = '7'`.
fn named(list: &str) -> Vec<(String, String)> {
    let value = |item: String| {
        let pair = item
            .split_once(" = ")
            .filter(|_| item.starts_with('$'))
            .or(item.split_once("': ").filter(|_| list.starts_with('{')));
        pair.map_or_else(
            || (String::new(), literal(&item)),
            |(name, value)| (name.trim_matches('\'').to_owned(), literal(value)),
        )
    };
    items(list).into_iter().map(value).collect()
}

/// The parts between the commas outside strings, without any brackets.
fn items(list: &str) -> Vec<String> {
    let mut items = vec![String::new()];
    let mut quote = None;
    for letter in list.chars() {
        match (quote, letter) {
            (None, ',') => items.push(String::new()),
            (None, '(' | ')' | '[' | ']' | '{' | '}') => {}
            _ => items.last_mut().into_iter().for_each(|item| item.push(letter)),
        }
        quote = match quote {
            None => Some(letter).filter(|letter| "'\"".contains(*letter)),
            Some(open) => Some(open).filter(|open| *open != letter),
        };
    }
    items.into_iter().map(|item| item.trim().to_owned()).filter(|item| !item.is_empty()).collect()
}

fn literal(item: &str) -> String {
    match item {
        "null" | "nil" | "None" | "NULL" => "NULL".to_owned(),
        _ if item.parse::<f64>().is_ok() || item.eq_ignore_ascii_case("true") || item.eq_ignore_ascii_case("false") => {
            item.to_owned()
        }
        _ if item.starts_with('\'') => item.to_owned(),
        _ => quoted(item.trim_matches('"')),
    }
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}

/// Replaces `?`, `%s`, `$1` and `%(name)s` outside strings. Without values, the placeholders stay and are refused later.
fn bound(sql: &str, values: &[(String, String)]) -> Result<String> {
    let mut text = String::new();
    let mut rest = sql.trim_end().trim_end_matches(';');
    let mut count = 0;
    while let Some(letter) = rest.chars().next() {
        let digits = rest.strip_prefix('$').map_or(0, |it| it.chars().take_while(char::is_ascii_digit).count());
        let name = rest.strip_prefix("%(").and_then(|it| it.split_once(")s")).map(|(name, _)| name);
        let (length, position) = match (letter, name) {
            _ if values.is_empty() || text.matches('\'').count() % 2 == 1 => (letter.len_utf8(), None),
            ('?', _) => (1, Some(count)),
            ('%', _) if rest.starts_with("%s") => (2, Some(count)),
            (_, Some(name)) => (name.len() + 4, Some(values.iter().take_while(|(own, _)| own != name).count())),
            ('$', _) if digits > 0 => (1 + digits, rest[1..=digits].parse::<usize>().ok().map(|it| it.wrapping_sub(1))),
            _ => (letter.len_utf8(), None),
        };

        count = count.max(position.map_or(0, |position| position.saturating_add(1)));
        text += position.and_then(|position| values.get(position)).map_or(&rest[..length], |(_, value)| value);
        rest = &rest[length..];
    }

    let given = values.len();
    if count == given {
        return Ok(text);
    }
    Err(faultline_sql::Error::new(say!(
        "The number of placeholders is {count}, but the log has {given} values for them. Paste the whole line of values, or write the values in the statement.",
        "这条语句有 {count} 个占位符，但日志给出了 {given} 个值。请粘贴完整的参数行，或把值直接写进语句。"
    )))
}
