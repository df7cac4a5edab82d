//! InnoDB's report of a deadlock, in `SHOW ENGINE INNODB STATUS` or in the error log of MySQL, MariaDB or Aurora.
//!
//! At its default verbosity, the error log of MySQL 8 leaves out every line with `***`, so none of them is required.

use std::ops::Range;

use faultline_database::Engine;
use faultline_sql::SESSIONS_MAX;
use faultline_sql::log::{Log, Party, RecordLock, Request};
use faultline_text::{Text, say};

use super::dump::{self, Dump};
use super::statement::{PrintedStatement, indentation};
use super::{Located, between, field, has_timestamp, number_after, timestamp};
use crate::limits;
use crate::paste::{is_fence, is_statement};
use crate::refusal::{At, Result, invalid};
use crate::script::Line;

const DEADLOCK_SECTION: &str = "LATEST DETECTED DEADLOCK";
/// These sections of the status print transactions too.
const OTHER_SECTIONS: [&str; 2] = ["LATEST FOREIGN KEY ERROR", "TRANSACTIONS"];
/// The most bytes of a statement that InnoDB prints.
const STATEMENT_BYTES_MAX: usize = 3_000;
/// Many versions also limit the thread's line and the statement together.
const THREAD_BYTES_MAX: usize = 1_023;

/// A transaction as it is printed.
#[derive(Default)]
struct Printed {
    line: u32,
    id: Option<String>,
    tables_in_use: Option<u32>,
    /// The line before its statement.
    thread: String,
    statement: PrintedStatement,
    /// Its own. The last is its request.
    locks: Vec<Dump>,
    table_request: Option<String>,
    /// MariaDB prints the granted locks on the record that it waits for, whoever holds them.
    conflicts: Option<Vec<Dump>>,
}

#[derive(Default)]
struct DeadlockReport {
    positions: Range<usize>,
    time: Option<String>,
    transactions: Vec<Printed>,
    /// What follows `WE ROLL BACK TRANSACTION`.
    victim: Option<String>,
    is_in_statement: bool,
    /// Whether the last line that was read is the heading of a transaction.
    is_announced: bool,
    unread_lines: Vec<u32>,
    /// Those since the last line that was read. They are not within the report unless it goes on.
    strange_lines: Vec<u32>,
    /// Of all its locks and their records.
    dump_count: usize,
}

pub(super) fn is_evidence(line: &str) -> bool {
    let is_comment = line.trim_start().starts_with("--") && !line.trim_start().starts_with("---");
    let phrases =
        [DEADLOCK_SECTION, "INNODB MONITOR OUTPUT", "RECORD LOCKS space id", "(1) TRANSACTION", "WE ROLL BACK"];
    let is_transaction = line.trim_start().starts_with("TRANSACTION ") && transaction_id(line).is_some();
    is_transaction || (!is_comment && phrases.iter().any(|phrase| line.contains(phrase)))
}

/// Whether a line continues a log, although it would not make a text one.
pub(super) fn is_report(line: &str) -> bool {
    line.contains("---TRANSACTION ") || line.contains("Record lock, heap no")
}

pub(super) fn precedes_statement(line: &str) -> bool {
    line.contains("MySQL thread id ") || line.contains("MariaDB thread id ")
}

fn transaction_id(line: &str) -> Option<&str> {
    let (before, _) = line.split_once(", ACTIVE")?;
    Some(before.rsplit_once("TRANSACTION ")?.1)
}

pub(super) fn read(lines: &[Line]) -> Result<Located> {
    let mut reports = reports(lines);
    // The status repeats its latest deadlock each time that it is printed.
    reports.dedup_by(|next, last| next.time == last.time && next.ids().eq(last.ids()));

    let count = reports.len();
    let mut logs = reports.into_iter().rev().map(|report| report.log(count));
    match logs.next() {
        None => Err(no_deadlock(lines)),
        Some(Ok(last)) => Ok(last),
        // The last one may be cut off while an earlier one is whole.
        Some(Err(error)) => logs.find_map(Result::ok).ok_or(error),
    }
}

fn no_deadlock(lines: &[Line]) -> faultline_sql::Error {
    if let Some(heading) = lines.iter().find(|line| line.text.contains(DEADLOCK_SECTION) || line.text.contains("*** ("))
    {
        return cut_off(&Text::new("the transactions", "各个事务")).at(heading.number);
    }
    invalid(
        "This output of InnoDB has no deadlock. Paste the section LATEST DETECTED DEADLOCK, which appears after the first one since the server started. If there has been an error 1213 since then, suspect concurrent DDL such as ALTER TABLE: InnoDB does not record a deadlock on metadata locks.",
        "这段 InnoDB 输出中没有死锁。请粘贴 LATEST DETECTED DEADLOCK 一节；服务器启动后发生过死锁才会有这一节。如果启动后确实出现过错误 1213，请排查并发的 DDL（例如 ALTER TABLE）：InnoDB 不记录元数据锁（MDL）死锁。",
    )
    .at(lines.first().map_or(1, |line| line.number))
}

fn reports(lines: &[Line]) -> Vec<DeadlockReport> {
    let mut reports = vec![DeadlockReport::default()];
    let mut is_elsewhere = false;
    for (position, line) in lines.iter().enumerate() {
        let text = line.text.trim();
        let is_heading = text.contains(DEADLOCK_SECTION) || text.contains("deadlock detected, dumping");
        let is_first = is_heading || text.contains("(1) TRANSACTION");
        is_elsewhere =
            !is_first && (is_elsewhere || OTHER_SECTIONS.contains(&text) || text.starts_with("---TRANSACTION"));
        if is_elsewhere {
            continue;
        }

        let Some(mut report) = reports.pop() else { break };
        if (is_first || transaction_id(text).is_some() && report.is_closed()) && !report.transactions.is_empty() {
            reports.push(std::mem::take(&mut report));
        }
        if is_heading || report.positions.is_empty() {
            report = DeadlockReport { positions: position..position, ..DeadlockReport::default() };
        }
        report.read(line, position, is_heading);
        reports.push(report);
    }

    reports.retain(|report| !report.transactions.is_empty());
    reports
}

impl DeadlockReport {
    fn ids(&self) -> impl Iterator<Item = &Option<String>> {
        self.transactions.iter().map(|printed| &printed.id)
    }

    /// Whether its last transaction waits for a lock that its first holds.
    fn is_closed(&self) -> bool {
        if self.victim.is_some() {
            return true;
        }

        let [first, .., last] = &self.transactions[..] else { return false };
        let [held, _, ..] = &first.locks[..] else { return false };
        let Some(wanted) = last.locks.last() else { return false };
        held.lock.shares_record_with(&wanted.lock) == Some(true)
    }

    fn read(&mut self, line: &Line, position: usize, is_heading: bool) {
        let text = line.text.trim();
        let has_begun = !self.transactions.is_empty();
        // A time before the report's own heading may be another message's.
        if !has_begun && (is_heading || !self.positions.is_empty() || text.contains("TRANSACTION")) {
            self.time = timestamp(text).or(self.time.take());
        }

        if text.is_empty()
            && self.is_in_statement
            && let Some(printed) = self.transactions.last_mut()
        {
            printed.statement.add(line.number, text);
        }
        if text.is_empty() || self.victim.is_some() {
            return;
        }
        if is_heading || self.understands(line) {
            self.unread_lines.append(&mut self.strange_lines);
            self.positions.end = position + 1;
        } else if has_begun {
            self.strange_lines.push(line.number);
        }
    }

    /// Takes in a line, and returns false if it is of no known kind.
    fn understands(&mut self, line: &Line) -> bool {
        let text = line.text.trim();
        let id = transaction_id(text);
        let is_lock = text.contains("RECORD LOCKS ") || text.contains("TABLE LOCK ");
        let is_heading = text.starts_with("*** ") || (text.contains("*** ") && has_timestamp(text));
        if self.is_in_statement {
            let is_report = is_heading || is_lock || has_timestamp(text) || id.is_some();
            self.is_in_statement = !is_report && !is_fence(text) && !is_omission(text);
        }

        // Whoever abridges a log may put the statement right below the heading.
        if std::mem::take(&mut self.is_announced) && is_statement(text) {
            self.transactions.push(Printed { line: line.number, ..Printed::default() });
            self.is_in_statement = true;
        }
        if let Some(id) = id {
            self.transactions.push(Printed { line: line.number, id: Some(id.to_owned()), ..Printed::default() });
            return true;
        }
        if let Some((_, victim)) = text.split_once("WE ROLL BACK TRANSACTION") {
            self.victim = Some(victim.to_owned());
            return true;
        }
        if text.contains("*** ") && !self.is_in_statement {
            return self.heading(line);
        }

        let Some(printed) = self.transactions.last_mut() else { return false };
        if self.is_in_statement {
            printed.statement.add(line.number, line.text.strip_prefix(indentation(&printed.thread)).unwrap_or(text));
        } else if precedes_statement(text) {
            printed.thread.clone_from(&line.text);
            self.is_in_statement = true;
        } else if text.contains("tables in use") {
            printed.tables_in_use = number_after(text, "tables in use");
        } else if !text.contains("lock struct(s)") && !text.ends_with("InnoDB:") {
            self.dump_count += usize::from(is_lock || text.starts_with("Record lock"));
            // Nothing is stored beyond the limit, because `log` then refuses the report.
            return self.dump_count > limits::LOGGED_RECORDS || printed.add_lock(text);
        }
        true
    }

    fn heading(&mut self, line: &Line) -> bool {
        // Whoever abridges a log may leave out all of a transaction but its request.
        let number = number_after(&line.text, "*** (").unwrap_or(0) as usize;
        self.is_announced = line.text.contains("TRANSACTION");
        if number == self.transactions.len() + 1 && !self.is_announced {
            self.transactions.push(Printed { line: line.number, ..Printed::default() });
        }

        if line.text.contains("CONFLICTING WITH")
            && let Some(printed) = self.transactions.last_mut()
        {
            printed.conflicts = Some(Vec::new());
        }
        ["TRANSACTION", "HOLDS THE LOCK", "WAITING FOR", "CONFLICTING WITH"].iter().any(|it| line.text.contains(it))
    }

    fn log(mut self, count: usize) -> Result<Located> {
        let line = self.transactions.last().map_or(1, |printed| printed.line);
        limits::enforce(self.transactions.len(), SESSIONS_MAX, "transactions in a deadlock", "一次死锁中的事务数")
            .map_err(|error| error.at(line))?;
        limits::enforce(
            self.dump_count,
            limits::LOGGED_RECORDS,
            "locks and records in a deadlock",
            "一次死锁中的锁和记录数",
        )
        .map_err(|error| error.at(line))?;
        if self.transactions.len() < 2 {
            return Err(cut_off(&Text::new("the second transaction", "第二个事务")).at(line));
        }

        let victim = self.victim();
        let mut parties = Vec::new();
        for (printed, number) in self.transactions.iter_mut().zip(1..) {
            parties.push(printed.party(number)?);
        }
        let has_conflicts = self.transactions.iter().any(|printed| printed.conflicts.is_some());
        add_conflicts(&mut parties, self.transactions);

        let lacks_first_locks = parties[0].holds.is_empty() && !parties[1].holds.is_empty();
        let is_abridged = lacks_first_locks && !has_conflicts && self.unread_lines.is_empty();
        let unread_lines = self.unread_lines;
        let mut log = Log {
            engine: Engine::InnoDb,
            time: self.time,
            parties,
            victim,
            is_abridged,
            count,
            unread_lines,
            zone: None,
        };
        field::name_records(&mut log, None);
        Ok((log, self.positions))
    }

    /// It is named by its number in brackets, or by its ID.
    fn victim(&self) -> Option<usize> {
        let name = self.victim.as_deref()?.trim_start();
        if name.starts_with('(') {
            let number = number_after(name, "(")? as usize;
            return number.checked_sub(1).filter(|position| *position < self.transactions.len());
        }

        let id = name.split(|letter: char| !letter.is_ascii_alphanumeric()).next();
        self.ids().position(|own| own.as_deref() == id)
    }
}

impl Printed {
    fn add_lock(&mut self, line: &str) -> bool {
        if line.contains("TABLE LOCK ") {
            if line.contains(" waiting") && self.conflicts.is_none() {
                let mode = between(line, "lock mode ", " ").unwrap_or_default();
                self.table_request = Some(format!("{mode} ({})", dump::table(line).1));
            }
            return true;
        }

        let locks = self.conflicts.as_mut().unwrap_or(&mut self.locks);
        if !line.contains("RECORD LOCKS ") {
            return locks.last_mut().is_some_and(|dump| dump.add(line));
        }
        let Some(dump) = Dump::begin(line, self.thread.contains("MariaDB")) else { return false };
        locks.push(dump);
        true
    }

    /// Takes its statement and its own locks.
    fn party(&mut self, number: usize) -> Result<Party> {
        let request = match self.table_request.take() {
            Some(lock) => Request::Table(lock),
            None => {
                let missing = say!("the lock that transaction {number} waits for", "事务 {number} 等待的锁");
                let dump =
                    self.locks.pop_if(|dump| dump.lock.is_waiting).ok_or_else(|| cut_off(&missing).at(self.line))?;
                self.id.get_or_insert(dump.owner);
                Request::Record(dump.lock)
            }
        };

        let statement = std::mem::take(&mut self.statement);
        let start = self.thread.find("MySQL thread").or(self.thread.find("MariaDB thread")).unwrap_or(0);
        let room = THREAD_BYTES_MAX.saturating_sub(self.thread[start..].trim_end().len() + 1);
        let fills_buffer = statement.fills(STATEMENT_BYTES_MAX) || statement.fills(room);
        Ok(Party {
            name: format!("T{number}"),
            // MariaDB prints an address for a transaction that has no ID.
            transaction: self.id.clone().filter(|id| !id.is_empty() && !id.starts_with('(')),
            statement: statement.finish(fills_buffer),
            tables_in_use: self.tables_in_use,
            holds: self.locks.drain(..).map(|dump| dump.lock).collect(),
            request,
        })
    }
}

/// Gives each party the locks that MariaDB lists under the request of the one before it.
fn add_conflicts(parties: &mut [Party], transactions: Vec<Printed>) {
    for (waiter, printed) in transactions.into_iter().enumerate() {
        let Some(request) = parties[waiter].record_request().cloned() else { continue };
        let blocker = &mut parties[(waiter + 1) % parties.len()];
        let id = blocker.transaction.as_deref().unwrap_or("0");

        for Dump { lock, owner, .. } in printed.conflicts.into_iter().flatten() {
            if owner == id && lock.blocks(&request) {
                blocker.holds.push(on_record_of(lock, &request));
            }
        }
    }
}

/// A lock's dump has all its records in the page, and only one of them is in the cycle.
fn on_record_of(mut lock: RecordLock, request: &RecordLock) -> RecordLock {
    if let [wanted] = &request.records[..] {
        lock.records.retain(|record| record.is_same(wanted));
    }
    lock
}

/// What stands for the lines that someone has left out: `...`, `[…]` or `<snip>`.
fn is_omission(line: &str) -> bool {
    let words = line.trim_matches(|letter: char| !letter.is_alphanumeric());
    words.eq_ignore_ascii_case("snip")
        || words == "省略"
        || (words.is_empty() && (line.contains("..") || line.contains('…')))
}

fn cut_off(missing: &Text) -> Text {
    say!(
        "This deadlock log is cut off or abridged: it lacks {missing}. Paste the whole report, without leaving out any line.",
        "这份死锁日志不完整，缺少{missing:#}。请粘贴完整的报告，不要省略任何一行。"
    )
}
