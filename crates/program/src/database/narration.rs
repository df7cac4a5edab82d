//! What a `Database` has done in one event, as clauses.

use super::{fitting, rows};
use crate::node::ProgramNode;
use faultline_database::{Advisory, Cause, Error, Event, Output, Row, Session, Statement, sql};
use faultline_lang::{client, excerpt};
use faultline_protocol::card::literal;
use faultline_text::{Text, say};

const SQL_MAX: usize = 72;
const ROWS_MAX: usize = 48;
/// The most statements that a sentence is about.
const CLAUSES_MAX: usize = 2;

/// A clause for each wait that begins or ends, and for a deadlock. It follows the database's name.
pub(crate) fn locking(node: &ProgramNode, name: &dyn Fn(u8) -> Text) -> Vec<Text> {
    let Some(effects) = node.report.as_ref().map(|report| &report.statements) else { return Vec::new() };
    let victim = effects.deadlock.as_ref().map(|deadlock| name(client(deadlock.cycle[0])));
    let deadlock = victim.map(|victim| say!("finds a deadlock and rolls back {victim}", "发现死锁并回滚{victim:#}"));
    let waits = lasting(&effects.events).filter_map(|event| {
        let Event::Waits(waiter, blockers) = event else { return None };
        let waiter = name(client(*waiter));
        let blockers = Text::list(blockers.iter().map(|it| name(client(*it))));
        Some(say!("makes {waiter} wait for {blockers}", "让{waiter:#}等待{blockers:#}"))
    });
    deadlock.into_iter().chain(waits).chain(preemptions(node, name)).collect()
}

/// A clause for each statement that the latest event has preempted.
fn preemptions(node: &ProgramNode, name: &dyn Fn(u8) -> Text) -> Vec<Text> {
    let Some(report) = &node.report else { return Vec::new() };
    let sessions = report.timers.iter().filter_map(|(timer, _)| node.process.task_of(*timer)?.preempted());
    let clause = |session| {
        let who = name(client(session));
        if report.statements.events.contains(&Event::Paused(session)) {
            say!("preempts {who}’s statement before its next lock", "在{who:#}的语句加下一把锁之前暂停它")
        } else {
            say!("preempts {who}’s statement", "暂停{who:#}的语句")
        }
    };
    sessions.map(clause).collect()
}

/// The events, without the waits that have ended within them.
fn lasting(events: &[Event]) -> impl Iterator<Item = &Event> {
    let is_about = |event: &Event, session: &Session| matches!(event, Event::Waits(own, _) | Event::Finished(own, ..) if own == session);
    let lasts = move |(position, event): &(usize, &Event)| !matches!(event, Event::Waits(session, _) if events[position + 1..].iter().any(|later| is_about(later, session)));
    events.iter().enumerate().filter(lasts).map(|(_, event)| event)
}

/// A sentence about the statements of the node's latest event.
pub(crate) fn sentence(node: &ProgramNode, name: &dyn Fn(u8) -> Text) -> Option<Text> {
    let events = &node.report.as_ref()?.statements.events;
    let schema = node.process.database()?.schema();
    let sql = |statement: &Statement| fitting(&sql::wordings(schema, statement), SQL_MAX);
    let started = |session: &Session| {
        events.iter().find_map(|it| {
            if let Event::Started(own, statement) = it { (own == session).then_some(statement) } else { None }
        })
    };
    let clause = |event: &Event| match event {
        Event::Closed(session) => {
            let who = name(client(*session));
            Some(say!("{who} rolls back", "{who:#}回滚"))
        }
        Event::Waits(session, blockers) => {
            let who = name(client(*session));
            let blockers = Text::list(blockers.iter().map(|it| name(client(*it))));
            Some(match started(session).map(sql) {
                Some(sql) => {
                    say!("{who} runs {sql} and waits for {blockers}", "{who:#}执行 {sql}，等待{blockers:#}的锁")
                }
                None => say!("{who} now waits for {blockers}", "{who:#}转而等待{blockers:#}"),
            })
        }
        Event::Finished(session, statement, result) => {
            let who = name(client(*session));
            let is_granted =
                matches!((statement, result), (Statement::Advisory(Advisory::Lock { waits: true, .. }), Ok(_)));
            let outcome = outcome(if is_granted { &Ok(Output::Done) } else { result });
            Some(match (statement, result, started(session)) {
                (Statement::Begin(_), ..) => say!("{who} begins a transaction", "{who:#}开启事务"),
                (Statement::Commit, Ok(Output::Done), _) => say!("{who} commits", "{who:#}提交"),
                (.., None) => say!("{who}’s wait ends with {outcome}", "{who:#}结束等待，结果是{outcome:#}"),
                (..) => {
                    let sql = sql(statement);
                    say!("{who} runs {sql}: {outcome}", "{who:#}执行 {sql}：{outcome:#}")
                }
            })
        }
        Event::Started(..)
        | Event::DeadlockTimeout(_)
        | Event::Paused(_)
        | Event::Resumed(_)
        | Event::Overtakes(..)
        | Event::Generated(..)
        | Event::Unchanged { .. }
        | Event::Purged(_) => None,
    };
    lasting(events).filter_map(clause).take(CLAUSES_MAX).reduce(|all, next| say!("{all}; {next}", "{all:#}；{next:#}"))
}

fn outcome(result: &Result<Output, Error>) -> Text {
    match result {
        Ok(Output::Done) => Text::same("OK"),
        Ok(Output::Rows(found)) => match &found[..] {
            [] => Text::new("no rows", "空结果"),
            [Row { value, .. }] => literal(excerpt(&sql::row(value), ROWS_MAX)),
            _ => rows(found.len()),
        },
        Ok(Output::Values(found)) => match &found.concat()[..] {
            [value] => literal(excerpt(&value.to_string(), ROWS_MAX)),
            _ => rows(found.len()),
        },
        Ok(Output::Count(count)) => rows(*count),
        Ok(Output::RolledBack) => {
            Text::new("a rollback, because the transaction was aborted", "回滚（事务此前已失败）")
        }
        Err(Error::DuplicateKey(..)) => Text::new("a duplicate key error", "唯一键冲突"),
        Err(Error::Deadlock | Error::AdvisoryDeadlock) => Text::new("a deadlock error", "死锁错误"),
        Err(Error::Serialization(Cause::ConcurrentWrite)) => {
            Text::new("a serialization failure, because the row has changed", "串行化失败（该行已被修改）")
        }
        Err(Error::Serialization(Cause::Dependencies)) => {
            Text::new("a serialization failure, because of read/write dependencies", "串行化失败（存在读写依赖）")
        }
        Err(Error::Aborted) => Text::new("an error, because the transaction was aborted", "报错（事务此前已失败）"),
        Err(Error::LockNotAvailable) => Text::new("an error, because the row is locked", "报错（该行已被锁定）"),
        Err(Error::MissingParent(_) | Error::Referenced(_) | Error::Restricted(_)) => {
            Text::new("a foreign key violation", "违反外键约束")
        }
        Err(_) => Text::new("an error", "报错"),
    }
}
