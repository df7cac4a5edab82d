//! Which lines of a text are its log.

use faultline_database::Engine;

use super::{has_timestamp, innodb, postgres};
use crate::paste::{inline, is_fence};
use crate::script::{Line, begins_any, layout, marker, transcript};

/// What a log prints before its deadlock, and no SQL file has.
const OPENERS: [&str; 3] = ["Type: InnoDB", "SHOW ENGINE INNODB", "show engine innodb"];
const STATEMENTS: &str = "INSERT INTO|SET GLOBAL|BEGIN|START TRANSACTION|UPDATE|DELETE FROM|-- ";

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    /// Only a deadlock log has it.
    Evidence,
    /// A log may begin with it.
    Opener,
    /// It begins a table's definition, which ends a log even if another follows.
    Definition,
    /// It ends a log after the last evidence.
    Sql,
    Other,
}

/// The log's lines, and the others.
pub(super) fn split(lines: Vec<Line>, engine: Engine) -> (Vec<Line>, Vec<Line>) {
    let kinds = kinds(&lines, engine);
    let last = kinds.iter().rposition(|kind| *kind == Kind::Evidence).unwrap_or(0);

    let mut is_logged = vec![false; lines.len()];
    let mut is_in_log = false;
    let mut opener = None;
    for (position, kind) in kinds.iter().enumerate() {
        match kind {
            Kind::Evidence => {
                is_logged[opener.take().unwrap_or(position)..position].fill(true);
                is_in_log = true;
            }
            Kind::Opener if !is_in_log => opener = opener.or(Some(position)),
            Kind::Sql if is_in_log && position < last => {}
            Kind::Definition | Kind::Sql => {
                is_in_log = false;
                opener = None;
            }
            Kind::Opener | Kind::Other => {}
        }
        is_logged[position] = is_in_log;
    }

    let mut logged = Vec::new();
    let mut rest = Vec::new();
    for (line, is_logged) in lines.into_iter().zip(is_logged) {
        if is_logged { logged.push(line) } else { rest.push(line) }
    }
    (logged, rest)
}

fn kinds(lines: &[Line], engine: Engine) -> Vec<Kind> {
    let mut kinds = Vec::new();
    let mut is_in_statement = false;
    for (position, line) in lines.iter().enumerate() {
        let kind = kind(line, engine);
        // Any table has such a border, so only the status's header shows that it is the log's.
        if is_status_row(&line.text) && position > 0 && lines[position - 1].text.starts_with("+-") {
            kinds[position - 1] = Kind::Opener;
        }

        is_in_statement &= !line.text.trim().is_empty() && kind != Kind::Opener && !is_fence(&line.text);

        // PostgreSQL indents the later lines of a statement.
        let is_quoted = is_in_statement || line.text.starts_with('\t');
        kinds.push(if is_quoted && matches!(kind, Kind::Definition | Kind::Sql) { Kind::Other } else { kind });

        is_in_statement &= kind != Kind::Evidence;
        is_in_statement |= match engine {
            Engine::InnoDb => innodb::precedes_statement(&line.text) && !has_own_statement(&line.text),
            Engine::Postgres => line.text.trim_end().ends_with(':') && postgres::statement_label(&line.text).is_some(),
        };
    }
    kinds
}

/// Whether a client or a forum has joined the statement, and what follows it, to the line of its thread.
fn has_own_statement(line: &str) -> bool {
    line.rsplit_once(" thread id ").is_some_and(|(_, rest)| rest.contains("\\n") || rest.contains("*** "))
}

fn kind(line: &Line, engine: Engine) -> Kind {
    let is_evidence = match engine {
        Engine::InnoDb => innodb::is_evidence(&line.text) || innodb::is_report(&line.text),
        Engine::Postgres => postgres::is_evidence(&line.text) || postgres::is_report(&line.text),
    };
    let text = &line.text[transcript::prompt(&line.text).map_or(0, |prompt| prompt.length)..];

    if is_evidence {
        Kind::Evidence
    } else if is_opener(&line.text) || is_status_row(&line.text) {
        Kind::Opener
    } else if begins_any(text.trim_start(), "CREATE TABLE|ALTER TABLE|SHOW CREATE")
        || transcript::shown_definition(text).is_some()
        || inline::has_table(text)
    {
        Kind::Definition
    } else if begins_any(text, STATEMENTS)
        || begins_any(text.trim_start(), "CREATE")
        || is_fence(text)
        || matches!(marker::read(text), Ok(Some(_)))
        || layout::begins_session(line)
    {
        Kind::Sql
    } else {
        Kind::Other
    }
}

fn is_opener(line: &str) -> bool {
    let is_rule = line.len() >= 8 && line.trim().chars().all(|letter| "-=".contains(letter));
    is_rule || line.starts_with("***") || has_timestamp(line) || OPENERS.iter().any(|opener| line.contains(opener))
}

/// Without `\G`, the client prints the status as a table with these cells.
fn is_status_row(line: &str) -> bool {
    let cells = line.split(['|', '\t', ' ']).filter(|cell| !cell.is_empty());
    cells.clone().eq(["Type", "Name", "Status"]) || (cells.eq(["InnoDB"]) && line.contains(['|', '\t']))
}
