//! The sentence that explains a run that is not serializable. It names an anomaly only if the run shows its definition.

use super::{split, words};
use crate::run::{Design, Executed, OBSERVER, Reply, Trace, Transaction, committed_rows, execute_alone};
use crate::search::optimistic::rejected_write;
use crate::search::serial::{Difference, difference, same_rows, stale_read};
use faultline_database::{Action, Assignment, Column, Datum, Expression, Isolation, Query, Statement};
use faultline_text::{Text, say};
use std::sync::Arc;

/// The sentence, and the statement that it is about.
pub(super) fn sentence(design: &Design, trace: &Trace) -> Option<(Text, Option<Arc<Executed>>)> {
    if let Some(write) = rejected_write(design, &trace.last) {
        let subject = words::statement(design, write.session, write.command);
        let sentence = say!(
            "Not strictly, but the check in the WHERE works in this run: {subject} matches no row after a concurrent change. No update is lost, provided that the application checks the row count and retries.",
            "严格来说不是，但这次运行中 WHERE 里的检查生效了：数据被并发修改后，{subject:#}没有匹配到任何行。只要应用检查影响行数并重试，就不会丢失更新。"
        );
        return Some((sentence, Some(write)));
    }
    if let Some(stale) = stale_read(design, &trace.last) {
        return Some((split::violation(design, &stale), Some(stale.premise.write)));
    }

    let (executed, serial) = match difference(design, &trace.last, &trace.last.committed)? {
        Difference::Table(table, serial) => return Some((final_rows(design, trace, table, &serial), None)),
        Difference::Result(executed, serial) => (executed, serial),
    };

    let run = Anomaly { design, trace, executed: &executed };
    let named = run
        .dirty_read()
        .or_else(|| run.lost_update(serial.as_ref().ok()?))
        .or_else(|| run.changed_read())
        .or_else(|| run.write_skew());
    let sentence = named.unwrap_or_else(|| {
        let subject = run.subject();
        let seen = words::reply(&executed.statement, &executed.reply);
        let serial = serial.map(|reply| words::reply(&executed.statement, &reply)).unwrap_or_else(|error| {
            let error = words::error(design.schema().engine, &error);
            say!("leads to {error}", "导致{error:#}")
        });
        say!(
            "No: {subject} {seen}, but with one transaction at a time, in commit order, it {serial}; no other order fits either.",
            "不是：{subject:#}{seen:#}，而按提交顺序串行执行时会{serial:#}；其他串行顺序也无法解释这次运行。"
        )
    });
    Some((sentence, Some(executed)))
}

fn final_rows(design: &Design, trace: &Trace, table: usize, serial: &[Vec<Datum>]) -> Text {
    let actual = committed_rows(&trace.last.database, table);
    let only_actual = without(&actual, serial);
    let only_serial = without(serial, &actual);
    let [ours, theirs] = if only_actual.is_empty() || only_serial.is_empty() {
        [words::rows(&actual), words::rows(serial)]
    } else {
        [words::rows(&only_actual), words::rows(&only_serial)]
    };

    let table = words::verbatim(&design.schema().tables[table].name);
    say!(
        "No: {table} ends with {ours}, but with one transaction at a time, in commit order, it has {theirs}; no other order fits either.",
        "不是：{table:#}中最终有 {ours:#}，而按提交顺序串行执行会得到 {theirs:#}；其他串行顺序也无法解释这次运行。"
    )
}

fn without(rows: &[Vec<Datum>], others: &[Vec<Datum>]) -> Vec<Vec<Datum>> {
    rows.iter().filter(|row| !others.contains(row)).cloned().collect()
}

struct Anomaly<'a> {
    design: &'a Design<'a>,
    trace: &'a Trace,
    /// The first statement whose result the order of the commits does not explain.
    executed: &'a Arc<Executed>,
}

fn query(executed: &Executed) -> Option<&Query> {
    if let Statement::Query(query) = &executed.statement { Some(query) } else { None }
}

fn writes(executed: &Arc<Executed>) -> bool {
    executed.reply.count > 0 && query(executed).is_some_and(|it| !it.is_select())
}

/// What a statement has assigned to a column of the one row that `read` selects.
fn assigned<'e>(executed: &'e Executed, read: &Query, column: &Column) -> Option<&'e Expression> {
    let update = query(executed)
        .filter(|it| executed.reply.count == 1 && it.table == read.table && it.conditions == read.conditions)?;
    update.assignments().iter().find_map(|assignment| match assignment {
        Assignment::Set(own, value) if own == column => Some(value),
        _ => None,
    })
}

impl Anomaly<'_> {
    fn subject(&self) -> Text {
        words::statement(self.design, self.executed.session, self.executed.command)
    }

    /// The statement's transaction, unless it uses savepoints, which could have undone any of its writes.
    fn transaction(&self) -> Option<&Transaction> {
        let own = self.trace.last.committed.iter().find(|it| it.iter().any(|it| Arc::ptr_eq(it, self.executed)));
        own.filter(|it| it.iter().all(|it| query(it).is_some()))
    }

    fn plain_read(&self) -> Option<&Query> {
        query(self.executed).filter(|it| it.action == Action::Select(None))
    }

    /// The read has returned what no committed state up to then would give.
    fn dirty_read(&self) -> Option<Text> {
        let Executed { session, command, statement, reply, .. } = &**self.executed;
        self.plain_read()?;
        if self.transaction()?.iter().any(|it| it.command < *command && writes(it)) {
            return None;
        }

        let reports: Vec<_> = self.trace.reports().collect();
        let end = reports.iter().rposition(|(_, it)| (it.session, it.command) == (*session, Some(*command)))?;
        for (state, _) in &reports[..=end] {
            let mut database = state.database.clone();
            database.set_isolation(OBSERVER, Isolation::ReadCommitted);
            let clean = execute_alone(&mut database, statement.clone()).ok()?;
            if same_rows(&clean.rows, &reply.rows) {
                return None;
            }
        }

        let subject = self.subject();
        let seen = words::reply(statement, reply);
        Some(say!(
            "No, a dirty read: {subject} {seen} because it sees an uncommitted write.",
            "不是，出现了脏读：{subject:#}读到未提交的修改，{seen:#}。"
        ))
    }

    /// Between a read and a write that ignores the stored value, another transaction has changed that value.
    fn lost_update(&self, serial: &Reply) -> Option<Text> {
        let read = self.plain_read()?;
        let own = self.transaction()?;
        let ([seen], [current]) = (&self.executed.reply.rows[..], &serial.rows[..]) else { return None };
        let values = read.projection.as_ref()?.items.iter().zip(seen.iter().zip(current));

        values.filter(|(_, (seen, current))| seen != current).find_map(|(item, (seen, current))| {
            let Expression::Column(column) = item else { return None };
            let next = own.iter().find(|it| it.command > self.executed.command && query(it).is_some_and(|it| it.table == read.table))?;
            assigned(next, read, column).filter(|value| !value.contains(&|part| part == item))?;
            let earlier = self.trace.last.committed.iter().take_while(|it| !Arc::ptr_eq(it, own));
            let last_write = earlier.flat_map(|it| it.iter()).filter(|it| assigned(it, read, column).is_some()).last()?;

            let name = words::name(self.design, self.executed.session);
            let other = words::name(self.design, last_write.session);
            let [seen, current] = [seen, current].map(Datum::literal);
            Some(say!(
                "No, a lost update: {name} reads {column} = {seen}, {other} changes it to {current}, and {name} overwrites that.",
                "不是，出现了丢失更新：{name:#}读到 {column} = {seen}，{other:#}把它改成 {current}，随后被{name:#}覆盖。"
            ))
        })
    }

    /// The same read has another result later, without a write of its own in between.
    fn changed_read(&self) -> Option<Text> {
        let read = self.plain_read()?;
        let first = &self.executed.reply.rows;
        let mut later =
            self.transaction()?.iter().filter(|it| it.command > self.executed.command).take_while(|it| !writes(it));
        let second = &later.find(|it| query(it) == Some(read) && !same_rows(&it.reply.rows, first))?.reply.rows;

        let key = &self.design.schema().tables[read.table].indexes().first()?.columns;
        let has_other_column = |part: &Expression| matches!(part, Expression::Column(column) if !key.contains(column));
        let is_by_key = !read.conditions.iter().any(|it| it.contains(&has_other_column));
        let kind = match (first.len(), second.len()) {
            _ if read.projection.as_ref()?.is_summary() || read.limit.is_some() => Text::NONE,
            (before, after) if before < after => Text::new(", a phantom read", "，出现了幻读"),
            (1, 1) if is_by_key => Text::new(", a non-repeatable read", "，出现了不可重复读"),
            _ => Text::NONE,
        };

        let subject = self.subject();
        let [first, second] = [first, second].map(|rows| words::rows(rows));
        Some(say!(
            "No{kind}: {subject} first returns {first}, and then {second} in the same transaction.",
            "不是{kind:#}：在同一个事务中，{subject:#}先返回 {first:#}，后返回 {second:#}。"
        ))
    }

    /// Each of two transactions ran as if it were first, the other's writes change its reads, and no row is written twice.
    fn write_skew(&self) -> Option<Text> {
        let run = &self.trace.last;
        let [one, other] = &run.committed[..] else { return None };

        let changes: Vec<_> =
            self.trace.frames.iter().flat_map(|(_, it)| &it.effects.changes).map(|it| (it.table, &it.key)).collect();
        let are_disjoint = (0..changes.len()).all(|at| !changes[..at].contains(&changes[at]));
        if !are_disjoint || !self.misses_write(one, other) || !self.misses_write(other, one) {
            return None;
        }

        let names = words::names(self.design, &[one[0].session, other[0].session]);
        Some(say!(
            "No, write skew: {names} write different rows, and each one's read misses the other's write.",
            "不是，出现了写偏斜：{names:#}写的是不同的行，但各自读取时都没有看到对方的写入。"
        ))
    }

    /// Whether a read of `second` would have had another result if `first` had run before it.
    fn misses_write(&self, first: &Transaction, second: &Transaction) -> bool {
        let order = [first.clone(), second.clone()];
        let Some(Difference::Result(read, _)) = difference(self.design, &self.trace.last, &order) else { return false };
        read.session == second[0].session && query(&read).is_some_and(Query::is_select)
    }
}
