//! What to try against a deadlock. A change is confirmed only if a complete search of it, in every
//! variant, finds no deadlock.
//!
//! Two changes are searched:
//!
//! - the nearest isolation level, which is reported with any property that is violated there;
//! - locking the cycle's rows in one order, right after `BEGIN`, if the statements name those rows by their primary
//!   keys.
//!
//! Otherwise, and for a log or a draft with stand-ins, the advice is the usual remedy for the cause, marked as not
//! confirmed.

use super::cause::{self, Cause};
use super::deadlock::Cycle;
use crate::answer::{Advice, Finding, Run, Verdict};
use crate::options::{Budget, level_title, level_word};
use crate::run::{Design, Trace, committed_rows};
use crate::search::{Conclusion, Property};
use crate::variants::Variants;
use crate::workload::{Command, Session};
use faultline_check::search::Watch;
use faultline_database::{
    Action, Column, Datum, Engine, Expression, Isolation, Locking, Mode, NewRow, Operator, PRIMARY, Projection, Query,
    Statement,
};
use faultline_text::{Text, say};
use std::collections::BTreeSet;

pub(crate) fn retry(engine: Engine) -> Advice {
    let code = faultline_database::Error::Deadlock.code(engine).unwrap_or_default();
    let text = say!(
        "The victim gets error {code} and is rolled back, so the application must retry its whole transaction.",
        "被选中的事务会收到错误 {code} 并回滚，应用必须重试整个事务。"
    );
    Advice { text, isolation: None, sql: Vec::new() }
}

/// What usually helps against a cause. No search has tried it.
pub(crate) fn usual(cause: &Cause) -> Advice {
    let remedy = cause.remedy();
    let text = say!("Not confirmed, but the usual remedy is this: {remedy}", "常见的解决办法（未经验证）：{remedy:#}");
    Advice { text, isolation: None, sql: Vec::from_iter(cause.composite_index()) }
}

pub(crate) fn usual_for_run(design: &Design, trace: &Trace, run: &Run) -> Option<Advice> {
    cause::of(design, run, &Cycle::of(design, trace)?.conflicts()).as_ref().map(usual)
}

/// The nearest level without a deadlock, if there is one. `failing` has the levels at which a serialization failure can occur.
pub(crate) fn other_level(current: Isolation, findings: &[Finding], failing: &[Isolation]) -> Option<Advice> {
    let (deadlock, others) = findings.split_first()?;
    let safe = deadlock
        .other_levels
        .iter()
        .filter(|it| it.verdict == Verdict::Verified && it.isolation != Isolation::ReadUncommitted);
    let level = safe.map(|it| it.isolation).min_by_key(|level| (*level as u8).abs_diff(current as u8))?;

    let is_broken =
        |it: &&Finding| it.other_levels.iter().any(|it| it.isolation == level && it.verdict == Verdict::Violated);
    let title = level_title(level);
    let name = title.en.to_lowercase();
    let price = match others.iter().find(is_broken) {
        Some(Finding { property, .. }) => {
            say!(" But “{property}” is violated there.", "但该级别下“{property}”不成立。")
        }
        None if failing.contains(&level) => Text::new(
            " But a transaction can then get a serialization failure (40001), and must be retried.",
            "但事务可能遇到串行化失败（40001），需要重试。",
        ),
        None => Text::NONE,
    };
    let text =
        say!("At {name}, no interleaving deadlocks.{price}", "在{title:#}级别下，任何交错顺序都不会死锁。{price:#}");
    Some(Advice { text, isolation: Some(level_word(level).to_owned()), sql: Vec::new() })
}

/// Every transaction that could lock one of the cycle's rows first locks them all, in one order.
/// The trace is a run of the design, and the change must work in all the variants.
pub(crate) fn lock_order(
    design: &Design,
    trace: &Trace,
    variants: &Variants,
    budget: Budget,
    watch: &mut Watch,
) -> Option<Advice> {
    let cycle = Cycle::of(design, trace)?;
    let mut rows = BTreeSet::new();
    for (request, obstacle) in cycle.conflicts() {
        let Some(row) = &request.row else { continue };
        // Otherwise the application does not know the key in advance, and the change would suit only these rows.
        if [request, obstacle].iter().any(|it| !names_row(design, it.lock.session, row)) {
            return None;
        }
        rows.insert(row.clone());
    }
    let locks = Vec::from_iter(rows.iter().filter_map(|(table, key)| lock(design, *table, key)));
    if locks.is_empty() {
        return None;
    }

    let schema = design.schema();
    let is_near = |table: usize| {
        let ends = schema.foreign_keys.iter().filter(|key| key.child.table == table).map(|key| key.parent.table);
        ends.chain([table]).any(|table| rows.iter().any(|(own, _)| *own == table))
    };
    let mut changed = variants.clone();
    for design in &mut changed.designs {
        design.sessions = lock_first(design, &locks, &is_near);
        design.logged = None;
    }

    let searched = changed.search(&[Property::NoDeadlock], budget, watch).ok()?;
    let price = if searched.has_serialization_failure {
        Text::new(
            ", though a serialization failure (40001) still needs a retry",
            "（但遇到串行化失败 40001 时仍需重试）",
        )
    } else {
        Text::NONE
    };
    let text = say!(
        "No interleaving deadlocks if each transaction first takes its locks in one order{price}. Right after BEGIN, run:",
        "如果每个事务先按同一顺序加锁，任何交错顺序都不会死锁{price:#}。请在 BEGIN 之后立即执行："
    );
    let sql = locks.into_iter().map(|command| command.sql + ";").collect();
    matches!(searched.results.conclusions[..], [Conclusion::Holds]).then_some(Advice { text, isolation: None, sql })
}

/// Puts the locks after the `BEGIN` of each transaction that uses one of those tables.
fn lock_first(design: &Design, locks: &[Command], is_near: &dyn Fn(usize) -> bool) -> Vec<Session> {
    let mut sessions = design.sessions.clone();
    for (session, own) in sessions.iter_mut().enumerate() {
        let commands = &design.sessions[session].commands;
        for begin in (0..commands.len()).rev().filter(|it| matches!(commands[*it].statement, Statement::Begin(_))) {
            let transaction = (begin..commands.len()).take_while(|it| design.is_in_transaction(session, *it));
            if transaction.flat_map(|it| commands[it].statement.queries()).any(|query| is_near(query.table)) {
                own.commands.splice(begin + 1..begin + 1, locks.iter().cloned());
            }
        }
    }
    sessions
}

/// Whether a session's statements have a row's primary key, to find that row or to refer to it.
fn names_row(design: &Design, session: usize, (table, key): &(usize, Vec<Datum>)) -> bool {
    let schema = design.schema();
    let primary = &schema.tables[*table].indexes()[PRIMARY].columns;
    let mut places: Vec<(usize, &[Column])> = vec![(*table, primary)];
    for foreign in &schema.foreign_keys {
        if foreign.parent.table == *table && foreign.parent.columns == *primary {
            places.push((foreign.child.table, &foreign.child.columns));
        }
    }

    for query in design.sessions[session].commands.iter().flat_map(|command| command.statement.queries()) {
        for (_, columns) in places.iter().filter(|(table, _)| *table == query.table) {
            if columns.iter().zip(key).all(|(column, value)| gives(query, column, value)) {
                return true;
            }
        }
    }
    false
}

/// Whether a query looks for this value of a column, or inserts it.
fn gives(query: &Query, column: &Column, value: &Datum) -> bool {
    let Action::Insert(rows, _) = &query.action else {
        return query.tests().contains(&(column, Operator::Equal, value));
    };
    let pair = (column.clone(), Expression::Constant(value.clone()));
    rows.iter().any(|row| matches!(row, NewRow::Values(values) if values.contains(&pair)))
}

/// `None` unless the row has a primary key and exists from the start.
fn lock(design: &Design, table: usize, key: &[Datum]) -> Option<Command> {
    let definition = &design.schema().tables[table];
    let columns = &definition.indexes()[PRIMARY].columns;
    let has_key = |values: &Vec<Datum>| definition.row(values).key == Datum::key(key);
    if definition.has_hidden_key() || !committed_rows(&design.database, table).iter().any(has_key) {
        return None;
    }

    let tests =
        Vec::from_iter(columns.iter().zip(key).map(|(column, value)| format!("{column} = {}", value.literal())));
    let sql = format!("SELECT 1 FROM {} WHERE {} FOR UPDATE", definition.name, tests.join(" AND "));
    let query = Query::lookup(table, Action::Select(Some(Locking::blocking(Mode::Exclusive))), columns, key);
    Some(Command::added(&sql, Statement::Query(Query { projection: Some(Projection::default()), ..query }.into())))
}
