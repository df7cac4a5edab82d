//! PostgreSQL's `deadlock detected`, in the server's log or as a client receives it, in English or Chinese.

use faultline_database::Engine;
use faultline_sql::SESSIONS_MAX;
use faultline_sql::log::{Log, LoggedStatement, Party, Place, Purpose, Request};

use super::statement::{PrintedStatement, indentation};
use super::{Located, between, has_timestamp, timestamp};
use crate::limits;
use crate::paste::is_fence;
use crate::refusal::{At, Result, invalid};
use crate::script::Line;
use crate::script::prose::is_sentence;

const MESSAGES: [&str; 2] = ["deadlock detected", "检测到死锁"];
/// The fields that follow the statements.
const FIELDS: [&str; 10] =
    ["HINT:", "CONTEXT:", "STATEMENT:", "QUERY:", "Hint:", "Where:", "提示:", "上下文:", "语句:", "查询:"];
/// These begin the next message.
const SEVERITIES: [&str; 8] =
    ["LOG:  ", "ERROR:  ", "WARNING:  ", "FATAL:  ", "日志:  ", "错误:  ", "警告:  ", "致命错误:  "];
/// How many lines before its first wait a report may have its time.
const HEADING_LINES_MAX: usize = 200;
/// The default of `track_activity_query_size`, which includes a final NUL. Other values are usually multiples of it.
const ACTIVITY_BYTES: usize = 1_024;

/// "Process 301 waits for ShareLock on transaction 802; blocked by process 302."
struct Wait<'l> {
    /// That of its line.
    position: usize,
    process: &'l str,
    mode: &'l str,
    object: &'l str,
    blocker: &'l str,
}

pub(super) fn is_evidence(line: &str) -> bool {
    let is_sql = line.contains('\'') || line.trim_end().ends_with(';');
    let is_error = !is_sql && (line.contains(MESSAGES[0]) || line.trim_end().ends_with(":  检测到死锁"));
    !line.trim_start().starts_with("--") && (is_error || !waits(line, 0).is_empty())
}

/// Whether a line continues a log, although it would not make a text one.
pub(super) fn is_report(line: &str) -> bool {
    statement_label(line).is_some() || line.contains("See server log for query details")
}

/// Whether an editor or a mail client has broken a wait, and the next line has its end.
pub(super) fn is_wrapped(line: &str, next: &str) -> bool {
    let count = |text: &str| waits(text, 0).len();
    let may_be = line.len() < ACTIVITY_BYTES && line.contains("Process");
    may_be && count(&format!("{} {}", line.trim_end(), next.trim())) > count(line) + count(next)
}

/// The process and the text after `Process 301:`.
pub(super) fn statement_label(line: &str) -> Option<(&str, &str)> {
    let (_, rest) = line.split_once("Process ").or(line.split_once("进程 "))?;
    let (process, sql) = rest.split_once(':')?;
    is_number(process).then_some((process, sql))
}

fn is_number(text: &str) -> bool {
    text.parse::<u32>().is_ok()
}

fn leading_number(text: &str) -> &str {
    text.split(|letter: char| !letter.is_ascii_digit()).next().unwrap_or_default()
}

fn waits(line: &str, position: usize) -> Vec<Wait<'_>> {
    let english = line.split("Process ").skip(1).filter_map(|part| english_wait(part, position));
    let chinese = line.split_inclusive("阻塞").filter_map(|part| chinese_wait(part, position));
    english.chain(chinese).filter(|wait| is_number(wait.process) && is_number(wait.blocker)).collect()
}

fn english_wait(text: &str, position: usize) -> Option<Wait<'_>> {
    let (process, rest) = text.split_once(" waits for ")?;
    let (lock, rest) = rest.split_once("; blocked by process ")?;
    let (mode, object) = lock.split_once(" on ")?;
    Some(Wait { position, process, mode, object, blocker: leading_number(rest) })
}

/// "进程301等待在事务 802上的ShareLock; 由进程302阻塞"
fn chinese_wait(text: &str, position: usize) -> Option<Wait<'_>> {
    let (before, rest) = text.split_once("等待在")?;
    let (lock, rest) = rest.split_once("; 由进程")?;
    let (object, mode) = lock.rsplit_once("上的")?;
    Some(Wait { position, process: before.rsplit_once("进程")?.1, mode, object, blocker: leading_number(rest) })
}

pub(super) fn read(lines: &[Line]) -> Result<Located> {
    let all = Vec::from_iter(lines.iter().enumerate().flat_map(|(position, line)| waits(&line.text, position)));
    let mut cycles = cycles(&all);
    // An application's log may repeat the error, and only the server's has the statements.
    let last = *cycles.last().ok_or_else(|| cut_off(lines))?;
    let copies = cycles.iter().rev().take_while(|cycle| is_same(cycle, last));
    let fullest = copies.max_by_key(|cycle| printed(details(lines, cycle), cycle[0].process).is_some());
    let cycle = fullest.copied().unwrap_or(last);
    cycles.dedup_by(|next, earlier| is_same(next, earlier));

    let first = cycle[0].position;
    limits::enforce(cycle.len(), SESSIONS_MAX, "transactions in a deadlock", "一次死锁中的事务数")
        .map_err(|error| error.at(lines[first].number))?;

    let details = details(lines, cycle);
    let mut parties = Vec::new();
    for (index, (wait, statement)) in cycle.iter().zip(statements(details, cycle)).enumerate() {
        // The process that finds the cycle is its victim, and is listed first.
        let place = if index == 0 { place(details) } else { None };
        // A transaction's ID is printed only in the wait of the process that it blocks.
        let waiter = &cycle[(index + cycle.len() - 1) % cycle.len()];
        parties.push(Party {
            name: format!("P{}", wait.process),
            transaction: waiter.transaction().map(str::to_owned),
            statement,
            tables_in_use: None,
            holds: Vec::new(),
            request: wait.request(place),
        });
    }

    let start = heading(lines, first);
    let time = lines[start..=first].iter().find_map(|line| timestamp(&line.text));
    let count = cycles.len();
    let log = Log {
        engine: Engine::Postgres,
        time,
        parties,
        victim: Some(0),
        is_abridged: false,
        count,
        unread_lines: Vec::new(),
        zone: None,
    };
    Ok((log, start..first + details.len()))
}

fn cut_off(lines: &[Line]) -> faultline_sql::Error {
    let error = lines.iter().rfind(|line| MESSAGES.iter().any(|it| line.text.contains(it))).or(lines.first());
    invalid(
        "This deadlock error is cut off: it lacks the whole cycle of `Process … waits for …`. Paste its DETAIL too, from the server's log if you can.",
        "这条死锁错误不完整，缺少由 `Process … waits for …` 组成的完整的环。请连同 DETAIL 一起粘贴，最好取自服务器日志。",
    )
    .at(error.map_or(1, |line| line.number))
}

/// The runs of waits in which each is for the next process, and the last for the first.
fn cycles<'w>(waits: &'w [Wait<'w>]) -> Vec<&'w [Wait<'w>]> {
    let mut cycles = Vec::new();
    let mut start = 0;
    for (index, wait) in waits.iter().enumerate() {
        if index > start && waits[index - 1].blocker != wait.process {
            start = index;
        }
        if index > start && wait.blocker == waits[start].process {
            cycles.push(&waits[start..=index]);
            start = index + 1;
        }
    }
    cycles
}

fn is_same(one: &[Wait], other: &[Wait]) -> bool {
    one.iter().map(|it| (it.process, it.object)).eq(other.iter().map(|it| (it.process, it.object)))
}

/// Where a report begins. In a structured log, other fields precede its first wait on the same line of the file.
fn heading(lines: &[Line], first: usize) -> usize {
    let same_line =
        lines[..first].iter().rev().take(HEADING_LINES_MAX).take_while(|it| it.number == lines[first].number);
    first - same_line.count()
}

/// The lines from a cycle's first wait up to the next message.
fn details<'l>(lines: &'l [Line], cycle: &[Wait]) -> &'l [Line] {
    let first = cycle[0].position;
    let after = cycle[cycle.len() - 1].position + 1;
    let ends = |line: &Line| ends_report(line, &lines[first]);
    let end = lines[after..].iter().position(ends).map_or(lines.len(), |count| after + count);
    &lines[first..end]
}

fn ends_report(line: &Line, first: &Line) -> bool {
    has_label(line, first, &SEVERITIES) || is_fence(&line.text) || !waits(&line.text, 0).is_empty()
}

/// Whether a line is a later one of a field, which the text format indents further than the report's first line.
fn is_continued(line: &Line, first: &Line) -> bool {
    line.text.strip_prefix(indentation(&first.text)).is_some_and(|rest| rest.starts_with('\t'))
}

/// Whether the server has written one of these labels in a line. In a statement, it is only text.
fn has_label(line: &Line, first: &Line, labels: &[&str]) -> bool {
    let own = line.text.split('\'').next().unwrap_or_default();
    let own = statement_label(own).map_or(own, |(_, sql)| &own[..own.len() - sql.len()]);
    !is_continued(line, first) && labels.iter().any(|label| own.contains(label))
}

impl Wait<'_> {
    /// The ID of the blocker's transaction, if that is what it waits for.
    fn transaction(&self) -> Option<&str> {
        let id = self.object.strip_prefix("transaction ").or(self.object.strip_prefix("事务 "))?;
        is_number(id).then_some(id)
    }

    fn request(&self, place: Option<Place>) -> Request {
        let object = self.object;
        if self.transaction().is_some() || object.starts_with("speculative") || object.contains("推测记号") {
            return Request::Row(place);
        }
        if object.starts_with("tuple ") || object.contains("元组(") {
            return Request::Queue(format!("({})", between(object, "(", ")").unwrap_or_default()));
        }
        if let Some(key) = object.strip_prefix("advisory lock ").or(object.strip_prefix("建议锁 ")) {
            return Request::Advisory(key.to_owned());
        }

        let lock = format!("{} on {object}", self.mode);
        let is_chinese_table = object.split_once("的关系").is_some_and(|(_, relation)| is_number(relation));
        if object.starts_with("relation ") || is_chinese_table { Request::Table(lock) } else { Request::Other(lock) }
    }
}

/// Those in `DETAIL` come from a buffer of a fixed size. The victim's is also in a field of its own, which is whole.
fn statements(details: &[Line], cycle: &[Wait]) -> Vec<Option<LoggedStatement>> {
    let mut all = Vec::from_iter(cycle.iter().map(|wait| printed(details, wait.process)));
    let mut statements = Vec::new();
    let mut limit = None;
    if let Some(Some(victim)) = all.first()
        && let Some(whole) = repeated(details, victim)
    {
        limit = (whole.sql.len() > victim.sql.len()).then_some(victim.bytes);
        statements.push(whole.finish(false));
        all.remove(0);
    }

    for statement in all {
        statements.push(statement.and_then(|statement| {
            let multiple = ((statement.bytes + ACTIVITY_BYTES / 2) / ACTIVITY_BYTES).max(1) * ACTIVITY_BYTES;
            // The victim's may have been cut before a long character.
            let is_as_long = limit.is_some_and(|limit| statement.bytes + 3 >= limit);
            let fills_buffer = is_as_long || statement.fills(multiple - 1);
            statement.finish(fills_buffer)
        }));
    }
    statements
}

/// The statement after `Process 301:`.
fn printed(details: &[Line], process: &str) -> Option<PrintedStatement> {
    let start = details.iter().position(|line| statement_label(&line.text).is_some_and(|(own, _)| own == process))?;
    let later = &details[start + 1..];
    let (_, first) = statement_label(&details[start].text)?;

    // Without a field after it, the statement ends where a forum's prose begins.
    let end = later.iter().position(|line| ends_statement(line, &details[0]));
    let is_prose = |line: &Line| line.text.is_empty() || !is_continued(line, &details[0]) && is_sentence(&line.text);
    let end = end.or(later.iter().position(is_prose));
    let mut statement = PrintedStatement::default();
    statement.add(details[start].number, first.strip_prefix(' ').unwrap_or(first));
    for line in &later[..end.unwrap_or(later.len())] {
        statement.add(line.number, line.text.strip_prefix(indentation(&details[start].text)).unwrap_or(&line.text));
    }

    // The server writes `<insufficient privilege>` and the like in place of a statement.
    (!statement.sql.is_empty() && !statement.sql.starts_with('<')).then_some(statement)
}

/// The last field that begins with a statement: `STATEMENT:`, or its unlabelled counterpart in CSV and JSON.
fn repeated(details: &[Line], start: &PrintedStatement) -> Option<PrintedStatement> {
    let opening = start.sql.lines().next()?;
    let fields = details.iter().position(|line| has_label(line, &details[0], &FIELDS))?;
    let position = fields + details[fields..].iter().rposition(|line| line.text.contains(opening))?;
    let line = &details[position];
    let is_labelled = has_label(line, &details[0], &FIELDS);

    let mut whole = PrintedStatement::default();
    whole.add(line.number, &line.text[line.text.find(opening)?..]);
    for line in &details[position + 1..] {
        if ends_statement(line, &details[0]) || (is_labelled && !is_continued(line, &details[0])) {
            break;
        }
        whole.add(line.number, &line.text);
    }
    // A quotation of the log may end here.
    whole.sql.strip_prefix(&start.sql).is_some_and(|rest| rest != "\"").then_some(whole)
}

fn ends_statement(line: &Line, first: &Line) -> bool {
    let is_message = !is_continued(line, first) && has_timestamp(line.text.trim());
    statement_label(&line.text).is_some() || is_message || has_label(line, first, &FIELDS)
}

/// `while updating tuple (0,2) in relation "account"`, or `当更新关系"account"的元组(0, 2)时`.
fn place(details: &[Line]) -> Option<Place> {
    let position =
        details.iter().position(|line| statement_label(&line.text).is_none() && context(&line.text).is_some())?;
    let (action, relation) = context(&details[position].text)?;

    // A foreign key runs a statement of its own, which the next line quotes.
    let inner = String::from_iter(details[position..].iter().take(2).map(|line| &*line.text));
    let is_foreign_key = inner.contains(" ONLY ") && inner.contains("OPERATOR(pg_catalog.=)");
    let purpose = if ["exclusion", "排它性"].iter().any(|word| action.contains(word)) {
        Purpose::ExclusionConstraint
    } else if ["index tuple", "uniqueness", "索引元组", "唯一性"].iter().any(|word| action.contains(word)) {
        Purpose::UniqueKey
    } else if is_foreign_key && inner.contains("WHERE $1 ") {
        Purpose::ChildCheck
    } else if is_foreign_key {
        Purpose::ParentCheck
    } else {
        Purpose::Statement
    };

    let tuple = format!("({})", between(&action, "(", ")")?.replace(' ', ""));
    Some(Place { relation: relation.to_owned(), tuple, purpose })
}

/// What the server was doing, and in which relation.
fn context(line: &str) -> Option<(String, &str)> {
    const QUOTING: [char; 3] = ['"', '\\', ' '];

    if let Some((before, rest)) = line.split_once(" in relation ")
        && let Some((_, action)) = before.rsplit_once("while ")
    {
        let relation = rest.trim_start_matches(QUOTING).split(['"', '\\']).next()?;
        return Some((action.to_owned(), relation));
    }

    let (_, rest) = line.split_once("关系")?;
    // A line with 阻塞 is a wait, which may name a tuple of a relation too.
    if !line.contains("元组") || !line.contains('时') || line.contains("阻塞") {
        return None;
    }
    let (relation, action) = rest.trim_start_matches(QUOTING).split_once('"')?;
    Some((action.to_owned(), relation))
}
