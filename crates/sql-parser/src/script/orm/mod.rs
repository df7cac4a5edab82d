//! The log of an ORM, a driver or a server. Its threads are its sessions, unless it has labels.
//!
//! Each line is read, or is known to be noise, or is an error. A statement that is dropped, or given to the wrong
//! connection, would let a deadlock pass as verified.
//!
//! A line's thread or server process is the first field in brackets in which two lines differ. A statement without it
//! is an error.

mod line;
mod values;

use std::collections::BTreeMap;

use faultline_sql::Error;
use faultline_sql::reading::Section;

use super::{Line, begins_any, begins_transaction, layout, marker};
use crate::refusal::{At, Result, invalid};
use line::is_from_log;
pub(crate) use line::is_from_postgres;
use line::{Content, Event, LogLine};
use values::Value;

struct Log {
    lines: Vec<Line>,
    /// The numbers of the lines that are noise.
    skipped: Vec<u32>,
}

/// A line of the result: the user's own, or a statement of the log.
struct Entry {
    line: Line,
    /// `None` for the user's own.
    values: Option<Vec<Value>>,
}

#[derive(Default)]
struct Thread {
    transaction: Transaction,
    /// The index of its latest statement's entry.
    latest: Option<usize>,
}

/// As far as the log's events tell.
#[derive(Clone, Copy, Default, PartialEq)]
enum Transaction {
    #[default]
    None,
    /// There have been statements since the last event, but no beginning.
    Unknown,
    Open,
    /// It commits after the statements that follow. This is the line that has said so.
    Flushing(u32),
}

/// What an indented line belongs to.
#[derive(Clone, Copy)]
enum Above {
    Nothing,
    Noise,
    Statement(usize),
}

struct Reader<'a> {
    entries: Vec<Entry>,
    skipped: Vec<u32>,
    threads: BTreeMap<Option<&'a str>, Thread>,
    /// Which field of a line is its thread. `None` if all statements have the same fields.
    thread_field: Option<usize>,
    has_labels: bool,
    /// Whether a typed `BEGIN` or the setting `autocommit` begins the current session's transactions.
    has_unlogged_begin: bool,
    above: Above,
    is_in_assertions: bool,
}

/// The lines with the log's prefixes taken off and its values filled in. Other texts are left as they are.
pub(crate) fn filled(lines: Vec<Line>) -> Result<Vec<Line>> {
    Ok(Log::read(&lines)?.map_or(lines, |log| log.lines))
}

/// The numbers of the lines that are noise. `None` unless the text is a log.
pub(crate) fn skipped_lines(lines: &[Line]) -> Option<Vec<u32>> {
    Some(Log::read(lines).ok()??.skipped)
}

impl Log {
    /// `None` if no line is from a log.
    fn read(lines: &[Line]) -> Result<Option<Log>> {
        let texts: Vec<String> = lines.iter().map(|line| without_colours(&line.text)).collect();
        if !texts.iter().any(|text| is_from_log(text)) {
            return Ok(None);
        }

        let read: Vec<LogLine> = texts.iter().map(|text| LogLine::of(text)).collect();
        let mut typed = lines.iter().zip(&read).filter(|(_, it)| matches!(it.content, Content::Typed));
        let mut reader = Reader {
            entries: Vec::new(),
            skipped: Vec::new(),
            threads: BTreeMap::new(),
            thread_field: thread_field(&read),
            has_labels: typed.any(|(line, _)| layout::begins_session(line)),
            has_unlogged_begin: false,
            above: Above::Nothing,
            is_in_assertions: false,
        };
        for (line, read) in lines.iter().zip(read) {
            reader.read(line, read).map_err(|error| error.at(line.number))?;
        }
        reader.finish().map(Some)
    }
}

/// Rails and Spring Boot colour their output with escape sequences.
fn without_colours(text: &str) -> String {
    let mut parts = text.split("\u{1b}[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        plain += part.split_once('m').map_or(part, |(_, rest)| rest);
    }
    plain
}

/// A line up to its `--`. It continues `earlier`, which may have left a string open.
fn without_comment<'l>(line: &'l str, earlier: &str) -> &'l str {
    // Most lines have none, and so need not count the quotes of a long statement again.
    if !line.contains("--") {
        return line;
    }

    let mut is_quoted = earlier.matches('\'').count() % 2 == 1;
    for (index, letter) in line.char_indices() {
        is_quoted ^= letter == '\'';
        if !is_quoted && line[index..].starts_with("--") {
            return &line[..index];
        }
    }
    line
}

/// The first field in which two statements differ. An application's name may come before it.
fn thread_field(lines: &[LogLine]) -> Option<usize> {
    let mut statements = lines.iter().filter(|line| matches!(line.content, Content::Statement(..) | Content::Event(_)));
    let first = &statements.find(|line| !line.fields.is_empty())?.fields;
    statements.filter_map(|line| first.iter().zip(&line.fields).position(|(one, other)| one != other)).min()
}

impl<'a> Reader<'a> {
    fn threads_are_sessions(&self) -> bool {
        self.thread_field.is_some() && !self.has_labels
    }

    fn read(&mut self, line: &Line, read: LogLine<'a>) -> Result<()> {
        let thread = self.thread_field.and_then(|field| read.fields.get(field).copied());
        let needs_thread = matches!(read.content, Content::Statement(..) | Content::Values(_) | Content::Event(_));
        if needs_thread && thread.is_none() && self.threads_are_sessions() {
            return Err(no_session());
        }

        let above = std::mem::replace(&mut self.above, Above::Nothing);
        match read.content {
            Content::Statement(sql, values) => {
                let entry = self.add(line.number, thread, "", values);
                self.append(entry, sql);

                self.threads.entry(thread).or_default().latest = Some(entry);
                self.follow_transaction(thread, sql)?;
            }
            Content::Values(values) => self.bind(thread, values)?,
            Content::Event(event) => self.event(line, thread, event)?,
            Content::Noise => self.skip(line),
            Content::Unknown => {
                return Err(invalid(
                    "This line of the log is not recognised. If it does nothing in the database, delete it or begin it with `--`. Otherwise, replace it with its statement.",
                    "无法识别日志中的这一行。如果它与数据库无关，请删除它或在行首加上 `--`；否则请把它改写成对应的语句。",
                ));
            }
            Content::Typed => self.typed(line, above)?,
        }
        Ok(())
    }

    /// Without its `BEGIN`, a transaction would pass for single statements, which hold no lock for long enough to deadlock.
    fn follow_transaction(&mut self, thread: Option<&'a str>, sql: &str) -> Result<()> {
        let transaction = &mut self.threads.entry(thread).or_default().transaction;
        for statement in sql.split(';').map(str::trim).filter(|it| !it.is_empty()) {
            let ends = begins_any(statement, "COMMIT|ROLLBACK") && !statement.to_ascii_uppercase().contains(" TO ");
            self.has_unlogged_begin |=
                statement.to_ascii_uppercase().starts_with("SET") && begins_transaction(statement);
            *transaction = match *transaction {
                Transaction::Unknown if ends && !self.has_unlogged_begin => {
                    return Err(invalid(
                        "This ends a transaction whose BEGIN is not in the log; some drivers do not log it. Add a line `BEGIN;` before its first statement, under `-- session NAME`.",
                        "这里结束了一个事务，但日志中没有它的 BEGIN（有些驱动不会记录）。请在 `-- session 名称` 之下、该事务的第一条语句之前加一行 `BEGIN;`。",
                    ));
                }
                _ if ends => Transaction::None,
                _ if begins_transaction(statement) => Transaction::Open,
                Transaction::None if !begins_any(statement, "SET") => Transaction::Unknown,
                unchanged => unchanged,
            };
        }
        Ok(())
    }

    fn skip(&mut self, line: &Line) {
        self.skipped.push(line.number);
        self.above = Above::Noise;
    }

    fn add(&mut self, number: u32, thread: Option<&str>, sql: &str, values: Vec<Value>) -> usize {
        let session = if self.threads_are_sessions() { thread.map(str::to_owned) } else { None };
        self.entries.push(Entry { line: Line { number, text: sql.to_owned(), session }, values: Some(values) });
        self.entries.len() - 1
    }

    /// Adds a line to a statement. A comment at its end would swallow the next one.
    fn append(&mut self, entry: usize, line: &str) {
        let sql = &mut self.entries[entry].line.text;
        let addition = without_comment(line, sql).trim();
        if !sql.is_empty() {
            sql.push(' ');
        }
        sql.push_str(addition);
        self.above = Above::Statement(entry);
    }

    fn latest_entry(&self, thread: Option<&'a str>) -> Option<usize> {
        self.threads.get(&thread)?.latest
    }

    fn bind(&mut self, thread: Option<&'a str>, values: Vec<Value>) -> Result<()> {
        // Hibernate can print a statement without a prefix, and its values with one.
        let latest = self.latest_entry(thread).max(self.latest_entry(None));
        match latest.and_then(|entry| self.entries[entry].values.as_mut()) {
            Some(bound) => bound.extend(values),
            None if values.is_empty() => {}
            None => {
                return Err(invalid(
                    "These values have no statement before them. Paste that line too, or delete this one.",
                    "这些参数之前没有对应的语句。请把那一行也粘贴进来，或删除这一行。",
                ));
            }
        }
        Ok(())
    }

    fn event(&mut self, line: &Line, thread: Option<&'a str>, event: Event) -> Result<()> {
        let before = self.threads.entry(thread).or_default().transaction;
        if event == Event::Begin && line.text.contains(",ISOLATION_") && !line.text.contains(",ISOLATION_DEFAULT") {
            return Err(invalid(
                "This transaction has its own isolation level. Write its BEGIN with that level under `-- session NAME`, or delete the level from this line and choose it for all sessions.",
                "这个事务指定了自己的隔离级别。请在 `-- session 名称` 之下写出带该级别的 BEGIN；或者从这一行删去级别，改为给所有会话选择该级别。",
            ));
        }

        let (statements, after): (&[&str], _) = match (event, before) {
            (Event::Begin, Transaction::Open) if !self.has_labels => {
                return Err(invalid(
                    "This thread begins a transaction before the log has ended its last one. Paste the line with that commit or rollback too.",
                    "这个线程开始了新事务，但日志中没有它上一个事务的结束。请把提交或回滚的那一行也粘贴进来。",
                ));
            }
            (Event::Commit | Event::Flush | Event::Rollback, Transaction::Unknown) if self.threads_are_sessions() => {
                return Err(invalid(
                    "This thread ends a transaction whose beginning is not in the log. Paste the log from the line that creates it.",
                    "这个线程结束了一个事务，但日志中没有它的开始。请从创建该事务的那一行开始粘贴。",
                ));
            }
            (Event::Join, Transaction::Open) | (Event::Close, Transaction::Unknown) => (&[], before),
            (Event::Begin | Event::Join, Transaction::Flushing(_)) => (&["COMMIT", "BEGIN"], Transaction::Open),
            (Event::Begin | Event::Join, _) => (&["BEGIN"], Transaction::Open),
            // Spring and MyBatis both report the same end.
            (_, Transaction::None) => (&[], before),
            (Event::Flush, _) => (&[], Transaction::Flushing(line.number)),
            (Event::Commit, _) | (Event::Close, Transaction::Flushing(_)) => (&["COMMIT"], Transaction::None),
            (Event::Rollback | Event::Close, _) => (&["ROLLBACK"], Transaction::None),
        };

        for sql in statements {
            self.add(line.number, thread, sql, Vec::new());
        }
        self.threads.entry(thread).or_default().transaction = after;
        Ok(())
    }

    fn typed(&mut self, line: &Line, above: Above) -> Result<()> {
        let text = line.text.trim();
        match above {
            Above::Noise if line.text.starts_with('\t') => {
                self.skip(line);
                return Ok(());
            }
            Above::Statement(entry) if continues(&self.entries[entry].line.text, &line.text) => {
                self.append(entry, text);
                return Ok(());
            }
            _ => {}
        }

        self.is_in_assertions |= matches!(marker::read(text), Ok(Some(Section::Assertion(_))));
        let is_remark = text.is_empty() || text.starts_with(['#', '`']) || begins_any(text, "--|//");
        if !is_remark && self.threads_are_sessions() && !self.threads.is_empty() && !self.is_in_assertions {
            return Err(no_session());
        }

        if layout::begins_session(line) {
            self.has_unlogged_begin = false;
        }
        self.has_unlogged_begin |= text.split(';').any(begins_transaction);

        // What follows may be another session's.
        if !text.is_empty() && (self.has_labels || self.is_in_assertions) {
            self.commit_flushed();
        }
        self.entries.push(Entry { line: line.clone(), values: None });
        Ok(())
    }

    fn commit_flushed(&mut self) {
        let mut flushed = Vec::new();
        for (name, thread) in &mut self.threads {
            if let Transaction::Flushing(number) = thread.transaction {
                flushed.push((number, *name));
                thread.transaction = Transaction::None;
            }
        }
        for (number, thread) in flushed {
            self.add(number, thread, "COMMIT", Vec::new());
        }
    }

    fn finish(mut self) -> Result<Log> {
        self.commit_flushed();

        let mut lines = Vec::new();
        for Entry { mut line, values } in self.entries {
            if let Some(values) = values {
                line.text = values::bound(&line.text, &values).map_err(|error| error.at(line.number))? + ";";
            }
            lines.push(line);
        }
        Ok(Log { lines, skipped: self.skipped })
    }
}

fn no_session() -> Error {
    invalid(
        "This line names no thread, unlike the others in the log, so its session is unknown. If it is not SQL, delete it. Otherwise, put `-- session NAME` before each session's lines.",
        "日志的其他行都标明了线程，这一行却没有，因此无法确定它属于哪个会话。如果它不是 SQL，请删除；否则请在每个会话的日志之前写 `-- session 名称`。",
    )
}

/// A formatted statement goes on in indented lines, or in lines that start with a clause. PostgreSQL indents with a tab.
fn continues(sql: &str, line: &str) -> bool {
    let is_clause = begins_any(line, "FROM|WHERE|AND|VALUES|GROUP BY|HAVING|ORDER BY|LIMIT|FOR UPDATE|FOR SHARE");
    let is_open = !sql.ends_with(';') && (line.starts_with(' ') || is_clause);
    line.starts_with('\t') || (is_open && !line.trim().is_empty())
}
