//! Undoes what a collector, a client or a forum has done to a log's lines.

use faultline_database::Engine;

use super::{innodb, postgres};
use crate::paste::unquoted;
use crate::script::Line;
use crate::typography;

/// What begins a line of InnoDB's report.
const LINE_STARTS: [&str; 8] = [
    "*** ",
    "mysql tables in use",
    "LOCK WAIT ",
    "MySQL thread id",
    "MariaDB thread id",
    "RECORD LOCKS ",
    "TABLE LOCK ",
    "Record lock, ",
];
/// The words that can follow a lock's mode.
const MODE_WORDS: [&str; 11] =
    ["X", "S", "locks", "rec", "but", "not", "gap", "before", "insert", "intention", "waiting"];
/// No lock's line is this long.
const LOCK_BYTES_MAX: usize = 500;
/// Stands for the end of a quoted field, which also ends a statement.
const END_OF_FIELD: &str = "\nHINT:\n";

/// With ASCII for typographic characters, and without the mark that opens a quotation of the log.
pub(super) fn cleaned(lines: &[Line]) -> Vec<Line> {
    let mut cleaned = lines.to_vec();
    for line in cleaned.iter_mut().filter(|line| !line.text.is_ascii()) {
        line.text = typography::cleaned(line.text.trim_start_matches(['“', '「']));
    }
    cleaned
}

/// Undoes [`cleaned`] for lines that have since lost a prefix. The reader of SQL knows better where its strings end.
pub(super) fn as_written(mut lines: Vec<Line>, cleaned: &[Line], written: &[Line]) -> Vec<Line> {
    for line in &mut lines {
        let Ok(position) = written.binary_search_by_key(&line.number, |it| it.number) else { continue };
        let prefix = cleaned[position].text.chars().count().saturating_sub(line.text.chars().count());
        line.text = written[position].text.chars().skip(prefix).collect();
    }
    lines
}

/// Without the marks of a quotation, the service of Docker Compose, the prefix of syslog, or a listing's line numbers.
pub(super) fn without_prefixes(lines: &[Line], engine: Engine) -> Vec<Line> {
    let is_evidence = if engine == Engine::InnoDb { innodb::is_evidence } else { postgres::is_evidence };
    let mut lines = lines.to_vec();
    for strip in [unquoted, without_service, without_process] {
        if lines.iter().any(|line| strip(&line.text).len() < line.text.len() && is_evidence(strip(&line.text))) {
            for line in &mut lines {
                line.text = strip(&line.text).to_owned();
            }
        }
    }

    let mut follows_field = false;
    for line in &mut lines {
        // In CSV, the mark opens the next field.
        if !std::mem::replace(&mut follows_field, line.text.trim_end().ends_with("\","))
            && let Some(quoted) = line.text.strip_prefix('"')
            && !quoted.contains('"')
            && is_evidence(quoted)
        {
            line.text = quoted.to_owned();
        }
    }
    remove_line_numbers(&mut lines, is_evidence);
    lines
}

/// Only numbers that count along with the lines are the listing's: `4 lock struct(s)` keeps its own.
fn remove_line_numbers(lines: &mut [Line], is_evidence: fn(&str) -> bool) {
    let mut evidence = lines.iter().filter(|line| is_evidence(&line.text));
    let Some((offset, _)) = evidence.next().and_then(numbered) else { return };
    if !evidence.filter_map(numbered).any(|(other, _)| other == offset) {
        return;
    }

    for line in lines {
        if let Some((own, rest)) = numbered(line)
            && own == offset
        {
            line.text = rest.to_owned();
        }
    }
}

/// How far a line's leading number is from its position, and the text after that number.
fn numbered(line: &Line) -> Option<(i64, &str)> {
    let text = line.text.trim_start();
    let (number, rest) = text.split_once([' ', '\t']).unwrap_or((text, ""));
    let number: u32 = number.trim_end_matches(['.', ':']).parse().ok()?;
    Some((i64::from(number) - i64::from(line.number), rest))
}

/// `db-1  | `
fn without_service(line: &str) -> &str {
    match line.split_once('|') {
        Some((name, rest)) if name.ends_with(' ') && name.split_whitespace().count() == 1 => {
            rest.strip_prefix(' ').unwrap_or(rest)
        }
        _ => line,
    }
}

/// `Jan  4 10:00:00 db1 mysqld[812]: `. PostgreSQL adds a number such as `[5-2] `.
fn without_process(line: &str) -> &str {
    let Some((prefix, rest)) = line.split_once("]:") else { return line };
    if !["mysqld[", "mariadbd[", "postgres["].iter().any(|process| prefix.contains(process)) {
        return line;
    }

    let rest = rest.strip_prefix(' ').unwrap_or(rest);
    match rest.strip_prefix('[').and_then(|it| it.split_once("] ")) {
        Some((number, message)) if number.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-') => message,
        _ => rest,
    }
}

/// The parts of a line keep its number.
pub(super) fn unpacked(lines: Vec<Line>) -> Vec<Line> {
    let mut all: Vec<Line> = Vec::new();
    let mut csv: Option<CsvRecord> = None;
    for mut line in lines {
        let mut text = line.text.replace("#012", "\n").replace("#011", "\t");
        csv = csv.filter(|record| record.goes_on_with(&text)).or_else(|| CsvRecord::beginning(&line));
        if let Some(record) = &mut csv {
            line.number = record.number_of(&line);
            text = record.without_quotes(&text);
        } else if ["\\n*** ", "\\nProcess ", "\\n\\tProcess ", "\\n进程"].iter().any(|it| text.contains(it)) {
            text = unescaped(&text);
        } else if text.contains("*** ") && text.contains("RECORD LOCKS ") {
            text = with_line_breaks(&text);
        }

        let mut parts = text.split('\n').peekable();
        if let Some(last) = all.last_mut()
            && let Some(end) = parts.next_if(|end| is_wrapped(&last.text, end) || postgres::is_wrapped(&last.text, end))
        {
            last.text = format!("{} {}", last.text.trim_end(), end.trim());
        }
        for part in parts {
            all.push(Line { number: line.number, text: part.to_owned(), session: None });
        }
    }
    all
}

/// Whether an editor or a mail client has broken the line of a lock, and the next one continues it.
fn is_wrapped(line: &str, next: &str) -> bool {
    let is_lock = line.len() < LOCK_BYTES_MAX && (line.contains("RECORD LOCKS ") || line.contains("TABLE LOCK "));
    if !is_lock || next.trim().is_empty() || LINE_STARTS.iter().any(|start| next.contains(start)) {
        return false;
    }

    let has_mode = line.contains("lock_mode") || line.contains("lock mode");
    !has_mode || next.split_whitespace().all(|word| MODE_WORDS.contains(&word))
}

/// A deadlock in PostgreSQL's CSV log. A field can have several lines, and a forum can break a line between two fields.
struct CsvRecord {
    /// That of its first line, until the line that the server has ended first. The time and the first wait share it.
    number: Option<u32>,
    is_in_field: bool,
    ends_with_comma: bool,
}

impl CsvRecord {
    fn beginning(line: &Line) -> Option<CsvRecord> {
        let text = format!(",{}", line.text.trim());
        let is_first = text.contains(",40P01,\"")
            || text.trim_end_matches(',').ends_with(",40P01")
            || text.starts_with(",\"deadlock detected\",");
        is_first.then_some(CsvRecord { number: Some(line.number), is_in_field: false, ends_with_comma: false })
    }

    fn goes_on_with(&self, line: &str) -> bool {
        self.is_in_field || self.ends_with_comma && line.contains('"') || line.starts_with(',')
    }

    fn number_of(&mut self, line: &Line) -> u32 {
        self.number = self.number.filter(|_| !self.is_in_field);
        self.number.unwrap_or(line.number)
    }

    /// A field doubles its own quotes.
    fn without_quotes(&mut self, line: &str) -> String {
        self.ends_with_comma = line.trim_end().ends_with(',');
        let mut text = String::new();
        let mut letters = line.chars().peekable();
        while let Some(letter) = letters.next() {
            if letter != '"' || (self.is_in_field && letters.next_if_eq(&'"').is_some()) {
                text.push(letter);
            } else {
                text += if self.is_in_field { END_OF_FIELD } else { "\n" };
                self.is_in_field = !self.is_in_field;
            }
        }
        text
    }
}

/// A batch client, a JSON log or a printed error has a whole report on one line. Only the latter two quote it.
fn unescaped(line: &str) -> String {
    let start = line.split("\\n").next().unwrap_or_default();
    let is_quoted = (start.matches('"').count() - start.matches("\\\"").count()) % 2 == 1;

    let mut text = String::new();
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        match letter {
            '"' if is_quoted => text += END_OF_FIELD,
            '\\' => text.extend(escaped(&mut letters)),
            _ => text.push(letter),
        }
    }
    text
}

/// The character that an escape stands for, after its backslash.
fn escaped(letters: &mut std::str::Chars) -> Option<char> {
    match letters.next()? {
        'n' => Some('\n'),
        't' => Some('\t'),
        'r' => None,
        'u' => {
            let code = u32::from_str_radix(&String::from_iter(letters.take(4)), 16).ok();
            Some(code.and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER))
        }
        other => Some(other),
    }
}

/// A forum joins the lines of a report that is not marked as code.
fn with_line_breaks(line: &str) -> String {
    let mut text = line.replace("TRANSACTION: ", "TRANSACTION:\n");
    for start in LINE_STARTS {
        text = text.replace(&format!(" {start}"), &format!("\n{start}"));
    }

    let mut broken = String::new();
    for line in text.split('\n') {
        let statement = if innodb::precedes_statement(line) { statement_start(line) } else { None };
        let field = if line.starts_with("Record lock") { line.find(" 0: ") } else { None };
        let (first, second) = line.split_at(statement.or(field).unwrap_or(line.len()));
        broken.extend([first, "\n", second, "\n"]);
    }
    broken
}

/// The thread's state comes before it, and may be `update` too.
fn statement_start(line: &str) -> Option<usize> {
    let line = line.to_ascii_lowercase();
    let update = line.find(" set ").and_then(|set| line[..set].rfind(" update "));
    let others = [" insert ", " replace ", " delete ", " select "].map(|verb| line.find(verb));
    others.into_iter().chain([update]).flatten().min()
}
