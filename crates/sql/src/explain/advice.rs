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
//! confirmed. For any violation that needs another index, it is to keep the server to the assumed ones.

use super::cause::{self, Cause};
use super::deadlock::Cycle;
use super::words;
use crate::answer::{Advice, Finding, Run, Verdict};
use crate::options::{Budget, level_title, level_word};
use crate::run::{Design, Trace, committed_rows, index_name};
use crate::search::{Conclusion, Property};
use crate::variants::{Variants, decisive_searches};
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
    Advice::new(text)
}

/// What usually helps against a cause. No search has tried it.
pub(crate) fn usual(cause: &Cause) -> Advice {
    let remedy = cause.remedy();
    let text = say!("Not confirmed, but the usual remedy is this: {remedy}", "常见的解决办法（未经验证）：{remedy:#}");
    Advice { sql: Vec::from_iter(cause.composite_index()), ..Advice::new(text) }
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
    Some(Advice { is_confirmed: true, isolation: Some(level_word(level).to_owned()), ..Advice::new(text) })
}

/// For a run that needs another index. `is_confirmed` if the property holds with the assumed ones.
pub(crate) fn assumed_indexes(design: &Design, is_confirmed: bool) -> Option<Advice> {
    design.choices.other_indexes().first()?;
    let schema = design.schema();

    let mut hints = Vec::new();
    // A copy of a session has the same statements.
    for search in decisive_searches(design).filter(|it| it.session < design.workload.sessions.len()) {
        let table = &schema.tables[search.table];
        let index = design.spelt(index_name(table, search.assumed));
        let command = design.command(search.session, search.command);
        // MySQL's DELETE of one table takes no FORCE INDEX.
        let is_delete = matches!(&command.statement, Statement::Query(query) if query.action == Action::Delete);
        let name = design.spelt(&table.name);
        let statement = words::statement(design, search.session, search.command);
        hints.push(if schema.engine == Engine::InnoDb && !is_delete {
            say!(
                "FORCE INDEX ({index}) to {name} in {statement}",
                "在{statement:#}中给 {name} 加上 FORCE INDEX ({index})"
            )
        } else {
            say!("/*+ INDEX({name} {index}) */ to {statement}", "给{statement:#}加上 /*+ INDEX({name} {index}) */")
        });
    }

    let hints = Text::list(hints);
    let how = match schema.engine {
        Engine::InnoDb => say!("To rule out the other indexes, add {hints}.", "要排除其他索引，请{hints:#}。"),
        Engine::Postgres => say!(
            "PostgreSQL takes no index hints, so only dropping an index rules it out. If EXPLAIN always shows the assumed ones, tell the model: add {hints}.",
            "PostgreSQL 不支持索引提示，只有删除索引才能排除它。如果 EXPLAIN 始终显示假定的索引，可以这样告诉模型：{hints:#}。"
        ),
    };
    let result = if is_confirmed {
        Text::new(
            "With those indexes, no interleaving has this violation.",
            "使用这些索引时，任何交错顺序都不会违反该性质。",
        )
    } else {
        Text::new("No search has confirmed that this is enough.", "尚未经搜索验证这样是否足够。")
    };
    Some(Advice { is_confirmed, ..Advice::new(say!("{how} {result}", "{how:#}{result:#}")) })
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
    let advice = Advice { is_confirmed: true, sql, places: places(design, &is_near), ..Advice::new(text) };
    matches!(searched.results.conclusions[..], [Conclusion::Holds]).then_some(advice)
}

/// Puts the locks after the `BEGIN` of each transaction that uses one of those tables.
fn lock_first(design: &Design, locks: &[Command], is_near: &dyn Fn(usize) -> bool) -> Vec<Session> {
    let mut sessions = design.sessions.clone();
    for (session, own) in sessions.iter_mut().enumerate() {
        for begin in begins(design, session, is_near).into_iter().rev() {
            own.commands.splice(begin + 1..begin + 1, locks.iter().cloned());
        }
    }
    sessions
}

/// The same places in the workload, which lacks the commands that a design adds.
fn places(design: &Design, is_near: &dyn Fn(usize) -> bool) -> Vec<(usize, usize)> {
    let mut places = Vec::new();
    for (session, own) in design.sessions.iter().enumerate().take(design.workload.sessions.len()) {
        for begin in begins(design, session, is_near) {
            // A level must be set before the first query.
            let opening = own.commands[begin..].iter().take_while(|it| it.is_independent()).count().max(1);
            places.push((session, own.commands[..begin + opening].iter().filter(|it| !it.is_added()).count()));
        }
    }
    places
}

/// The position of the `BEGIN` of each of a session's transactions that uses one of those tables.
fn begins(design: &Design, session: usize, is_near: &dyn Fn(usize) -> bool) -> Vec<usize> {
    let commands = &design.sessions[session].commands;
    let uses_table = |begin: &usize| {
        let transaction = (*begin..commands.len()).take_while(|it| design.is_in_transaction(session, *it));
        transaction.flat_map(|it| commands[it].statement.queries()).any(|query| is_near(query.table))
    };
    (0..commands.len()).filter(|it| matches!(commands[*it].statement, Statement::Begin(_))).filter(uses_table).collect()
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

    let tests = Vec::from_iter(
        columns
            .iter()
            .zip(key)
            .map(|(column, value)| format!("{} = {}", design.spelt(&column.to_string()), value.literal())),
    );
    let sql = format!("SELECT 1 FROM {} WHERE {} FOR UPDATE", design.spelt(&definition.name), tests.join(" AND "));
    let query = Query::lookup(table, Action::Select(Some(Locking::blocking(Mode::Exclusive))), columns, key);
    Some(Command::added(&sql, Statement::Query(Query { projection: Some(Projection::default()), ..query }.into())))
}
