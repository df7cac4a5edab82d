//! The answer for a property that may hold only because of an omission in the file, or an assumed plan.

use super::{assumptions, split, words};
use crate::run::{Design, Outcome, Trace};
use crate::search::Property;
use crate::workload::{Command, Session};
use faultline_database::{Action, Engine};
use faultline_text::{Text, say};

pub(super) fn sentence(design: &Design, property: Property, alone: &[Trace]) -> Option<Text> {
    match (property, split::warning(design).map(|note| note.text)) {
        (Property::Serializable, Some(text)) => {
            Some(say!("Only as separate transactions: {text}", "仅就各个独立的事务而言是：{text:#}"))
        }
        (Property::NoDeadlock, None) if design.sessions.len() > 1 => autocommit(design)
            .or_else(|| assumed_commit(design))
            .or_else(|| failure(design, alone))
            .or_else(|| missing_row(design, alone))
            .or_else(|| ignored_reference(design))
            .or_else(|| index_merge(design, alone)),
        _ => None,
    }
}

fn autocommit(design: &Design) -> Option<Text> {
    let session = design.sessions.iter().find(|session| {
        let locking = session.commands.iter().filter_map(Command::query).filter(|it| it.locking().is_some());
        !session.has_begin() && locking.count() > 1
    })?;
    let name = words::session_name(&session.name);
    Some(say!(
        "Not as written, but {name} has no BEGIN, so each statement releases its locks at once. Add BEGIN if they are one transaction.",
        "按目前的写法不会，但{name:#}没有 BEGIN，每条语句执行完就释放锁。如果它们属于同一个事务，请加上 BEGIN。"
    ))
}

/// InnoDB's duplicate-key deadlock needs one insert that rolls back, and two that wait for it.
fn assumed_commit(design: &Design) -> Option<Text> {
    let inserts = |session: &&Session| {
        session.commands.iter().filter_map(Command::query).any(|it| matches!(it.action, Action::Insert(..)))
    };
    let mut inserting = design.sessions.iter().filter(inserts);
    if design.schema().engine != Engine::InnoDb || design.faults > 0 || inserting.clone().count() < 3 {
        return None;
    }

    let name = words::session_name(&inserting.find(|it| it.has_assumed_commit())?.name);
    Some(say!(
        "Not if the open transactions commit. A rollback can deadlock inserts of the same key: end {name} with ROLLBACK to check that.",
        "如果未结束的事务都提交，就不会。但回滚可能让插入同一个键的事务死锁：在{name:#}的末尾加上 ROLLBACK 即可检查。"
    ))
}

/// An error that needs no concurrency can keep the rest of its transaction from ever running.
fn failure(design: &Design, alone: &[Trace]) -> Option<Text> {
    let (line, error) = outcomes(design, alone).find_map(|(command, outcome)| match outcome {
        Outcome::Finished(Err(error)) => Some((command.line, words::error(design.schema().engine, error))),
        _ => None,
    })?;
    Some(say!(
        "Not as written, but line {line} gets {error} even when its session runs alone. If it should succeed, correct it or the rows.",
        "按目前的写法不会，但即使单独执行会话，第 {line} 行也会遇到{error:#}。如果它本应成功，请修改语句或数据。"
    ))
}

/// Deadlock reports often come without their rows. Where a session inserts, finding nothing is usually the point.
fn missing_row(design: &Design, alone: &[Trace]) -> Option<Text> {
    let has_insert = |table| {
        design
            .commands()
            .filter_map(Command::query)
            .any(|it| it.table == table && matches!(it.action, Action::Insert(..)))
    };
    let (Command { line, .. }, _) = outcomes(design, alone).find(|(command, outcome)| {
        matches!(outcome, Outcome::Finished(Ok(reply)) if reply.count == 0)
            && command.query().is_some_and(|it| it.locking().is_some() && !has_insert(it.table))
    })?;
    Some(say!(
        "Not with these rows, but line {line} matches none of them when its session runs alone. If it should, add that row to the setup.",
        "按目前的数据不会，但单独执行会话时，第 {line} 行的语句匹配不到任何记录。如果本应匹配，请补上初始数据。"
    ))
}

/// Those of the commands that are in the file.
fn outcomes<'a>(design: &'a Design, traces: &'a [Trace]) -> impl Iterator<Item = (&'a Command, &'a Outcome)> {
    traces
        .iter()
        .flat_map(Trace::reports)
        .filter_map(|(_, report)| Some((design.command(report.session, report.command?), &report.outcome)))
        .filter(|(command, _)| !command.is_added())
}

fn ignored_reference(design: &Design) -> Option<Text> {
    let line = design.workload.ignored_reference?;
    Some(say!(
        "Not as written, but MySQL 8.4 ignores the REFERENCES on line {line}, and a foreign key takes more locks. Write FOREIGN KEY (…) REFERENCES …, or choose PostgreSQL.",
        "按目前的写法不会，但 MySQL 8.4 会忽略第 {line} 行的 REFERENCES，而真正的外键会加更多的锁。请写 FOREIGN KEY (…) REFERENCES …，或切换到 PostgreSQL。"
    ))
}

fn index_merge(design: &Design, alone: &[Trace]) -> Option<Text> {
    (!assumptions::index_merges(design, alone).is_empty()).then_some(Text::new(
        "Not with the assumed indexes, but MySQL may choose an index merge, which can deadlock and is not modelled. Look for index_merge in EXPLAIN.",
        "按假定的索引不会，但 MySQL 可能选择索引合并；它可能导致死锁，而且没有建模。请检查 EXPLAIN 中是否有 index_merge。",
    ))
}
