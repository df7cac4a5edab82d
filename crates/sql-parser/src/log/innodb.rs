//! InnoDB's report of a deadlock, in `SHOW ENGINE INNODB STATUS` or in the error log.
//!
//! At its default verbosity, the error log of MySQL 8 leaves out every line with `***`, so none of them is required.

use faultline_database::Engine;
use faultline_sql::SESSIONS_MAX;
use faultline_sql::answer::Span;
use faultline_sql::log::{Log, LoggedRecord, Party, RecordLock, Request};
use faultline_text::{Text, say};

use super::{between, field, has_timestamp};
use crate::limits;
use crate::refusal::{At, Result, invalid};
use crate::script::Line;

/// A transaction as it is printed.
#[derive(Default)]
struct Printed {
    line: u32,
    statement: Option<(u32, String)>,
    locks: Vec<Request>,
}

#[derive(Default)]
struct Report {
    transactions: Vec<Printed>,
    victim: Option<usize>,
    /// MariaDB follows a request with the locks that it conflicts with, which are left out.
    is_in_conflicts: bool,
}

pub(super) fn is_evidence(line: &str) -> bool {
    let is_comment = line.trim_start().starts_with("--") && !line.contains("---TRANSACTION");
    let phrases = [
        "LATEST DETECTED DEADLOCK",
        "INNODB MONITOR OUTPUT",
        "RECORD LOCKS space id",
        "*** (1) TRANSACTION",
        "WE ROLL BACK",
    ];
    let is_transaction = line.trim_start().starts_with("TRANSACTION ") && line.contains(", ACTIVE");
    is_transaction || (!is_comment && phrases.iter().any(|phrase| line.contains(phrase)))
}

pub(super) fn read(lines: &[Line]) -> Result<Log> {
    let reports = reports(lines);
    let count = reports.len();
    let mut logs = reports.into_iter().rev().map(|report| report.log(count));
    let last = logs.next().ok_or_else(|| {
        if let Some(heading) = lines.iter().find(|line| line.text.contains("LATEST DETECTED") || line.text.contains("***")) {
            return cut_off(&Text::new("the transactions", "各个事务")).at(heading.number);
        }
        invalid(
            "This output of InnoDB has no deadlock. Paste the section LATEST DETECTED DEADLOCK, which appears after the first one since the server started.",
            "这段 InnoDB 输出中没有死锁。请粘贴 LATEST DETECTED DEADLOCK 一节；服务器启动后发生过死锁才会有这一节。",
        )
        .at(lines.first().map_or(1, |line| line.number))
    })?;
    last.or_else(|error| logs.find_map(Result::ok).ok_or(error))
}

fn reports(lines: &[Line]) -> Vec<Report> {
    let mut reports: Vec<Report> = Vec::new();
    let mut report = Report::default();
    let mut is_in_statement = false;
    let mut is_in_status = false;
    for Line { number, text, .. } in lines {
        let line = text.trim();
        let id = between(line, "TRANSACTION ", ", ACTIVE").filter(|_| line.contains(", ACTIVE"));
        // The status goes on to list the transactions that are open now.
        is_in_status = (is_in_status || line == "TRANSACTIONS" || line.starts_with("---TRANSACTION"))
            && !line.contains("DEADLOCK")
            && !line.contains("deadlock detected");
        if is_in_status {
            continue;
        }

        let is_first = line.contains("*** (1) TRANSACTION") || (id.is_some() && report.is_closed());
        if is_first && !report.transactions.is_empty() {
            reports.push(std::mem::take(&mut report));
        }
        let is_report = line.contains("*** ") || line.starts_with("RECORD LOCKS") || line.starts_with("TABLE LOCK");
        is_in_statement &= !is_report && !has_timestamp(line) && id.is_none();

        match (id, report.transactions.last_mut()) {
            (Some(_), _) => report.transactions.push(Printed { line: *number, ..Printed::default() }),
            (None, Some(printed)) if is_in_statement && !line.is_empty() => match &mut printed.statement {
                Some((_, sql)) => *sql += &format!("\n{text}"),
                None => printed.statement = Some((*number, line.to_owned())),
            },
            (None, Some(_)) if line.contains(" thread id ") => is_in_statement = true,
            (None, _) => report.add(line),
        }
    }
    reports.extend((!report.transactions.is_empty()).then_some(report));
    reports
}

impl Report {
    /// Whether its last transaction waits for a lock that its first holds.
    fn is_closed(&self) -> bool {
        let [first, .., last] = &self.transactions[..] else { return false };
        let (Some(Request::Record(held)), Some(Request::Record(wanted))) = (first.locks.first(), last.locks.last())
        else {
            return self.victim.is_some();
        };
        let is_met = held.index == wanted.index && wanted.records.iter().all(|record| held.records.contains(record));
        self.victim.is_some() || (first.locks.len() > 1 && is_met && !wanted.records.is_empty())
    }

    fn add(&mut self, line: &str) {
        let Some(printed) = self.transactions.last_mut() else { return };
        if let Some(number) = between(line, "WE ROLL BACK TRANSACTION (", ")") {
            self.victim = number.parse::<usize>().ok().and_then(|number| number.checked_sub(1));
        } else if line.contains("*** ") || self.is_in_conflicts {
            self.is_in_conflicts = !line.contains("*** ") || line.contains("CONFLICTING WITH");
        } else if line.starts_with("TABLE LOCK") && line.ends_with("waiting") {
            let mode = between(line, "lock mode ", " ").unwrap_or_default();
            printed.locks.push(Request::Other(format!("{mode} ({})", table(line, "TABLE LOCK table "))));
        } else if let Some(lock) = record_lock(line) {
            printed.locks.push(Request::Record(lock));
        } else if let Some(Request::Record(lock)) = printed.locks.last_mut() {
            add_dump(lock, line);
        }
    }

    fn log(self, count: usize) -> Result<Log> {
        let line = self.transactions.last().map_or(1, |printed| printed.line);
        limits::enforce(self.transactions.len(), SESSIONS_MAX, "transactions in a deadlock", "一次死锁中的事务数")
            .map_err(|it| it.at(line))?;
        if self.transactions.len() < 2 {
            return Err(cut_off(&Text::new("the second transaction", "第二个事务")).at(line));
        }

        let mut parties = Vec::new();
        for (mut printed, number) in self.transactions.into_iter().zip(1..) {
            let request = printed.locks.pop().filter(|lock| !matches!(lock, Request::Record(lock) if !lock.is_waiting));
            let missing = say!("the lock that transaction {number} waits for", "事务 {number} 等待的锁");
            let mut request = request.ok_or_else(|| cut_off(&missing).at(printed.line))?;

            let own = printed
                .locks
                .into_iter()
                .filter_map(|lock| if let Request::Record(lock) = lock { Some(lock) } else { None });
            let mut holds = Vec::from_iter(own);
            holds.iter_mut().for_each(field::name_records);
            if let Request::Record(lock) = &mut request {
                field::name_records(lock);
            }
            parties.push(Party { name: format!("T{number}"), statement: printed.statement, holds, request });
        }

        let is_abridged = parties[0].holds.is_empty() && !parties[1].holds.is_empty();
        let victim = self.victim.filter(|victim| *victim < parties.len());
        Ok(Log { engine: Engine::InnoDb, parties, victim, is_abridged, count })
    }
}

fn cut_off(missing: &Text) -> Text {
    say!(
        "This deadlock log is cut off: it lacks {missing}. Paste it down to WE ROLL BACK TRANSACTION.",
        "这份死锁日志不完整，缺少{missing:#}。请一直粘贴到 WE ROLL BACK TRANSACTION 为止。"
    )
}

/// The name after a phrase, without its database and its quotes.
fn table(line: &str, before: &str) -> String {
    let name = between(line, before, " trx id").unwrap_or_default().split(" /*").next().unwrap_or_default();
    name.rsplit(['.', '/']).next().unwrap_or(name).trim().trim_matches(['`', '"']).to_owned()
}

fn record_lock(line: &str) -> Option<RecordLock> {
    let index = between(line.strip_prefix("RECORD LOCKS")?, " index ", " of ")?.trim().trim_matches(['`', '"']);
    let mode = between(line, "lock_mode ", "\n").or(between(line, "lock mode ", "\n"))?;
    let spans =
        [("insert intention", Span::InsertIntention), ("gap before rec", Span::Gap), ("rec but not gap", Span::Record)];
    Some(RecordLock {
        table: table(line, " table "),
        index: index.to_owned(),
        span: spans.iter().find(|(words, _)| mode.contains(words)).map_or(Span::NextKey, |(_, span)| *span),
        is_exclusive: mode.starts_with('X'),
        is_waiting: mode.contains("waiting"),
        records: Vec::new(),
    })
}

/// `Record lock, heap no 3 …` starts a record, and ` 0: len 4; hex 80000014; …` is a field.
fn add_dump(lock: &mut RecordLock, line: &str) {
    const DELETE_MARK: u8 = 32;

    if line.starts_with("Record lock") {
        let bits = between(line, "info bits ", " ").and_then(|bits| bits.parse::<u8>().ok());
        lock.records.push(LoggedRecord { is_deleted: bits.unwrap_or(0) & DELETE_MARK != 0, ..LoggedRecord::default() });
    }
    let is_field = line.split_once(':').is_some_and(|(number, _)| number.parse::<u16>().is_ok());
    if let Some(record) = lock.records.last_mut().filter(|_| is_field) {
        let digits = between(line, "; hex ", ";");
        let byte = |digits: &str, at: usize| u8::from_str_radix(digits.get(at..at + 2)?, 16).ok();
        record.fields.push(digits.and_then(|digits| (0..digits.len()).step_by(2).map(|at| byte(digits, at)).collect()));
    }
}
