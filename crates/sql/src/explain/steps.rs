//! A run as steps: what each statement returns, locks and waits for.

use super::locks::{self, Locks, NamedLock};
use super::words;
use crate::answer::{Status, Step};
use crate::run::{Design, Outcome, State, StatementReport, Trace, connection, index_name, position};
use faultline_database::{Begin, Database, Effects, Error, Event, IndexEntry, RowOrder, Statement};
use faultline_text::{Text, say};

/// Consecutive reports about one statement.
struct Stretch<'t> {
    /// The last of them.
    report: &'t StatementReport,
    /// Its first move, and the state before that.
    frame: usize,
    start: &'t State,
    before: &'t Database,
    after: &'t Database,
    is_continued: bool,
}

/// The steps, and the position of the first that a deadlock fails.
pub(super) fn of(design: &Design, trace: &Trace) -> (Vec<Step>, Option<usize>) {
    let stretches = stretches(trace);
    let mut purges = purges(trace).peekable();
    let mut steps = Vec::new();
    let mut deadlock = None;
    for stretch in &stretches {
        while let Some((frame, entries)) = purges.next_if(|(frame, _)| *frame <= stretch.frame) {
            steps.push(purge(design, stretch.report.session, entries, &trace.after(frame).database));
        }
        if deadlock.is_none() && is_victim(stretch.report) {
            deadlock = Some(steps.len());
        }
        steps.push(stretch.step(design));
    }

    let count = steps.first().map_or(0, |step| step.indexes.len());
    for index in (0..count).rev() {
        if steps.iter().all(|step| step.indexes[index].locks.is_empty()) {
            for step in &mut steps {
                step.indexes.remove(index);
            }
        }
    }
    (steps, deadlock)
}

/// Each move that purges, with the records that it removes.
fn purges(trace: &Trace) -> impl Iterator<Item = (usize, &[IndexEntry])> {
    trace.frames.iter().enumerate().filter_map(|(frame, (_, transition))| match transition.effects.events.first()? {
        Event::Purged(entries) => Some((frame, &entries[..])),
        _ => None,
    })
}

/// It is shown beside the statements of the session that goes on.
fn purge(design: &Design, session: usize, entries: &[IndexEntry], after: &Database) -> Step {
    let mut records = Vec::new();
    for IndexEntry { table, index, values } in entries {
        let index = index_name(&design.schema().tables[*table], *index);
        records.push(format!("{index} ({})", words::literals(values)));
    }
    let records = words::abridged(&records);

    Step {
        session,
        line: None,
        last_line: None,
        sql: Step::PURGE.to_owned(),
        is_continued: false,
        is_minor: false,
        is_stand_in: false,
        status: Status::Done,
        result: say!(
            "InnoDB removes deleted records, and their locks pass to the gaps: {records}",
            "InnoDB 清除已删除的记录，记录上的锁转为间隙锁：{records:#}"
        ),
        lock_summary: None,
        locks: Vec::new(),
        indexes: Locks::of(after).pictures(),
    }
}

fn is_victim(report: &StatementReport) -> bool {
    matches!(report.error(), Some(Error::Deadlock | Error::AdvisoryDeadlock))
}

fn stretches(trace: &Trace) -> Vec<Stretch<'_>> {
    let mut all: Vec<Stretch> = Vec::new();
    for (frame, (start, transition)) in trace.frames.iter().enumerate() {
        let victim = transition.reports.iter().rposition(is_victim);
        let end = &trace.after(frame).database;

        for (number, report) in transition.reports.iter().enumerate() {
            let (before, after) = match &transition.effects.deadlock {
                Some(deadlock) if Some(number) <= victim => (&start.database, &deadlock.before),
                Some(deadlock) => (&deadlock.before, end),
                None => (&start.database, end),
            };
            if let Some(last) = all.last_mut()
                && last.is_continued_by(report)
            {
                *last = Stretch { report, after, ..*last };
            } else {
                let is_continued = all.iter().any(|earlier| earlier.is_continued_by(report));
                all.push(Stretch { report, frame, start, before, after, is_continued });
            }
        }
    }
    all
}

impl Stretch<'_> {
    fn is_continued_by(&self, report: &StatementReport) -> bool {
        report.command.is_some() && self.report.session == report.session && self.report.command == report.command
    }

    fn step(&self, design: &Design) -> Step {
        let session = self.report.session;
        let command = self.report.command.map(|it| design.command(session, it));
        let written = command.filter(|it| !it.is_added());

        let uncommitted = self.before_autocommit(design);
        let before = Locks::of(self.before);
        let after = Locks::of(uncommitted.as_ref().unwrap_or(self.after));
        let taken = after.taken_since(&before, session);
        let is_blocked = matches!(self.report.outcome, Outcome::Waits(_) | Outcome::Finished(Err(_)));
        let notable: Vec<&NamedLock> =
            taken.iter().copied().filter(|it| !(is_blocked && it.lock.is_implicit)).collect();
        let lock_summary = locks::summary(&notable).map(|locks| match uncommitted {
            Some(_) => say!("{locks}, until the statement ends", "{locks:#}，语句结束即释放"),
            None => locks,
        });

        Step {
            session,
            line: written.map(|it| it.line),
            last_line: written.map(|it| it.last_line),
            sql: command.map_or("ROLLBACK", |it| &it.sql).to_owned(),
            is_continued: self.is_continued,
            is_minor: command.is_some_and(|it| it.is_independent()),
            is_stand_in: false,
            status: match self.report.outcome {
                Outcome::Waits(_) => Status::Waiting,
                Outcome::Interrupted => Status::Interrupted,
                Outcome::Finished(Ok(_)) => Status::Done,
                Outcome::Finished(Err(_)) => Status::Failed,
            },
            result: self.with_plan(self.result(design, &after)),
            lock_summary,
            locks: taken.iter().map(|it| it.lock.clone()).collect(),
            indexes: after.pictures(),
        }
    }

    fn with_plan(&self, result: Text) -> Text {
        match self.start.row_order(self.report.session) {
            RowOrder::Index => result,
            RowOrder::Bitmap => say!("with a bitmap scan, {result}", "使用位图扫描，{result:#}"),
            RowOrder::Sequential => say!("with a sequential scan, {result}", "使用顺序扫描，{result:#}"),
        }
    }

    /// A statement that commits by itself has released its locks when it finishes. This repeats it in a transaction.
    fn before_autocommit(&self, design: &Design) -> Option<Database> {
        let StatementReport { session, command: Some(position), outcome: Outcome::Finished(_) } = *self.report else {
            return None;
        };
        let command = design.command(session, position);
        if self.is_continued || design.is_in_transaction(session, position) || !command.locks() {
            return None;
        }

        let mut database = self.start.database.clone();
        database.set_stepped(false);
        let begin = Statement::Begin(Begin { isolation: command.isolation, ..Begin::default() });
        for statement in [begin, command.statement.bound(self.start.variables(session))] {
            database.execute(connection(session), statement, &mut Effects::default());
        }
        (self.start.database.runnable().is_empty() && !is_victim(self.report)).then_some(database)
    }

    fn result(&self, design: &Design, locks: &Locks) -> Text {
        let session = self.report.session;
        let command = self.report.command.map(|it| design.command(session, it));
        match (&self.report.outcome, command) {
            (Outcome::Interrupted, _) => Text::new("still running", "尚未执行完"),
            (Outcome::Waits(blockers), _) => match blockers[..] {
                [] => Text::new("waits", "等待"),
                [blocker] => locks.wait(session, blocker, &words::name(design, blocker)),
                _ => {
                    let names = words::names(design, blockers);
                    say!("waits for {names}", "等待{names:#}")
                }
            },
            (Outcome::Finished(Ok(_)), None) => {
                Text::new("the application gives up the transaction", "应用放弃这个事务")
            }
            (Outcome::Finished(Err(_)), None) => Text::new("the connection breaks", "连接断开"),
            (Outcome::Finished(Ok(_)), Some(command)) if command.is_added() => Text::new("implied", "自动补上"),
            (Outcome::Finished(Ok(reply)), Some(command)) => words::reply(&command.statement, reply),
            (Outcome::Finished(Err(error)), Some(_)) => {
                let error = words::error(design.schema().engine, error);
                let blockers: Vec<usize> = self.after.blockers(connection(session)).into_iter().map(position).collect();
                let names = words::names(design, &blockers);
                if blockers.is_empty() || !is_victim(self.report) {
                    error
                } else {
                    say!("waits for {names} → {error}", "等待{names:#} → {error:#}")
                }
            }
        }
    }
}
