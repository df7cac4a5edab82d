//! The variants in what the application does: where its transactions begin, how many connections run them, and how they end.

use crate::choices::{Choices, Rollback};
use crate::error::Error;
use crate::explain::words;
use crate::run::{Design, Trace};
use crate::schedule::Schedule;
use crate::search::Property;
use crate::workload::{Command, Piece, Session, Workload};
use faultline_database::{Begin, Isolation, Statement};
use faultline_text::{Text, say};
use std::ops::Range;

const AUTOCOMMIT_OFF: Text = Text::new(
    "autocommit is off, so that statements without BEGIN form transactions",
    "autocommit 已关闭，没有 BEGIN 的语句也处于事务中",
);
const AUTOCOMMIT_ON: Text = Text::new(
    "autocommit is on, so that each statement without BEGIN commits at once",
    "autocommit 已开启，没有 BEGIN 的语句会立即提交",
);

/// Whether the text suggests transactions that it does not begin.
fn suggests_transactions(workload: &Workload) -> bool {
    let is_ended = |session: &Session| outside_transactions(session).iter().any(|it| ends_at(session, it.end));
    workload.has_labels || workload.turns_off_autocommit || workload.sessions.iter().any(is_ended)
}

/// The stretches of a session that have a query, and that no `BEGIN` precedes.
fn outside_transactions(session: &Session) -> Vec<Range<usize>> {
    let commands = &session.commands;
    let mut stretches = Vec::new();
    let mut start = Some(0);
    for end in 0..=commands.len() {
        let begins = commands.get(end).is_none_or(|it| matches!(it.statement, Statement::Begin(_)));
        if !begins && !ends_at(session, end) {
            continue;
        }
        if let Some(start) = start.filter(|start| commands[*start..end].iter().any(|it| it.query().is_some())) {
            // A level must be set before the transaction begins.
            let settings = commands[start..end].iter().take_while(|it| it.statement == Statement::Ping).count();
            stretches.push(start + settings..end);
        }
        start = (!begins).then_some(end + 1);
    }
    stretches
}

fn ends_at(session: &Session, position: usize) -> bool {
    session.commands.get(position).is_some_and(|it| matches!(it.statement, Statement::Commit | Statement::Rollback))
}

/// Those that may be transactions. A session that writes `BEGIN` elsewhere has left it out on purpose.
fn assumed_transactions(workload: &Workload, session: &Session) -> Vec<Range<usize>> {
    let mut stretches = outside_transactions(session);
    stretches.retain(|it| ends_at(session, it.end) || workload.turns_off_autocommit || !session.has_begin());
    stretches
}

/// Whether the text makes more sense with transactions. One statement alone is a transaction either way.
fn means_transactions(workload: &Workload) -> bool {
    let is_more = |session: &Session, stretch: &Range<usize>| {
        let statements = session.commands[stretch.clone()].iter().filter(|it| it.statement != Statement::Ping);
        ends_at(session, stretch.end) || statements.count() > 1
    };
    suggests_transactions(workload)
        && workload.sessions.iter().any(|own| assumed_transactions(workload, own).iter().any(|it| is_more(own, it)))
}

pub(super) fn likeliest(workload: &Workload, choices: &Choices) -> Choices {
    Choices { assumes_begin: choices.assumes_begin.or(means_transactions(workload).then_some(true)), ..choices.clone() }
}

pub(super) fn autocommit(design: &Design, given: &Choices) -> Vec<Choices> {
    let workload = design.workload;
    // In a transaction, even one statement can be rolled back after others have come to wait for it.
    let may_roll_back = suggests_transactions(workload)
        && workload.sessions.len() > 2
        && workload.sessions.iter().any(|session| !assumed_transactions(workload, session).is_empty());
    if given.assumes_begin.is_some() || !(means_transactions(workload) || may_roll_back) {
        return Vec::new();
    }
    vec![Choices { assumes_begin: Some(design.choices.assumes_begin.is_none()), ..design.choices.clone() }]
}

pub(super) fn assume_begin(design: &mut Design) {
    let workload = design.workload;
    if design.choices.assumes_begin != Some(true) {
        return design.conditions.extend(means_transactions(workload).then_some(AUTOCOMMIT_ON));
    }

    let mut has_changed = false;
    for session in &mut design.sessions {
        for stretch in assumed_transactions(workload, session).into_iter().rev() {
            if !ends_at(session, stretch.end) {
                session.commands.insert(stretch.end, Command::added("COMMIT", Statement::Commit));
            }
            session.commands.insert(stretch.start, Command::added("BEGIN", Statement::Begin(Begin::default())));
            has_changed = true;
        }
    }
    design.conditions.extend(has_changed.then_some(AUTOCOMMIT_OFF));
}

fn writes(command: &Command) -> bool {
    command.statement.queries().iter().any(|query| !query.is_select())
}

/// Whether it has one session, which a search also runs against itself.
pub(crate) fn is_run_twice(design: &Design) -> bool {
    design.sessions.len() == 1 && design.choices.has_copy.is_none() && design.commands().any(writes)
}

pub(super) fn copies(design: &Design, _: &Choices) -> Vec<Choices> {
    Vec::from_iter(is_run_twice(design).then_some(Choices { has_copy: Some(true), ..design.choices.clone() }))
}

pub(super) fn copy(design: &mut Design) -> Result<(), Error> {
    if design.choices.has_copy != Some(true) {
        return Ok(());
    }
    let [only] = &design.sessions[..] else {
        return Err(Error::new(Text::new(
            "“copies=2” needs SQL with a single session. Remove the option.",
            "“copies=2”只适用于只有一个会话的 SQL。请删除该选项。",
        )));
    };

    design.sessions.push(Session { name: format!("{}-2", only.name), commands: only.commands.clone() });
    let name = words::name(design, 0);
    design.conditions.push(say!("two connections run {name} at once", "两个连接同时执行{name:#}"));
    Ok(())
}

/// The position of each `COMMIT` that ends a transaction.
fn commits(design: &Design, session: usize) -> Vec<usize> {
    let commands = &design.sessions[session].commands;
    let is_commit = |it: &usize| commands[*it].statement == Statement::Commit;
    (1..commands.len()).filter(is_commit).filter(|it| design.is_in_transaction(session, it - 1)).collect()
}

/// A rollback matters if its writes were read, or if two sessions can go on after it.
pub(super) fn rollbacks(design: &Design, given: &Choices) -> Vec<Choices> {
    if given.rollback.is_some() || design.sessions.len() == 1 {
        return Vec::new();
    }
    let mut levels = design.commands().filter_map(Command::chosen_level).chain([design.schema().isolation]);
    let always_matters = design.sessions.len() > 2 || levels.any(|level| level == Isolation::ReadUncommitted);

    let mut all = Vec::new();
    for (Session { commands, .. }, session) in design.sessions.iter().zip(0..) {
        for (position, commit) in commits(design, session.into()).into_iter().zip(0..=u8::MAX) {
            let mut transaction = (0..position).rev().take_while(|it| design.is_in_transaction(session.into(), *it));
            let goes_on = commands[position..].iter().any(|it| it.query().is_some());
            if (always_matters || goes_on) && transaction.any(|it| writes(&commands[it])) {
                all.push(Choices { rollback: Some(Rollback::Of { session, commit }), ..design.choices.clone() });
            }
        }
    }
    all
}

pub(super) fn roll_back(design: &mut Design) -> Result<(), Error> {
    let Some(choice @ Rollback::Of { session, commit }) = design.choices.rollback else { return Ok(()) };
    let session = usize::from(session);
    let all = if session < design.sessions.len() { commits(design, session) } else { Vec::new() };
    let &position = all.get(usize::from(commit)).ok_or_else(|| {
        Error::new(say!(
            "“rollback={choice}” names no transaction that commits. Correct it, or remove the option.",
            "“rollback={choice}”没有对应任何会提交的事务。请改正，或删除该选项。"
        ))
    })?;

    let command = &mut design.sessions[session].commands[position];
    command.statement = Statement::Rollback;
    command.sql = "ROLLBACK".to_owned();
    command.replay = vec![Piece::Text(command.sql.clone())];

    let name = words::name(design, session);
    let number = usize::from(commit) + 1;
    design.conditions.push(match all.len() {
        1 => say!("{name} rolls back instead of committing", "{name:#}最后回滚而不是提交"),
        _ => say!(
            "transaction {number} of {name} rolls back instead of committing",
            "{name:#}的第 {number} 个事务最后回滚而不是提交"
        ),
    });
    Ok(())
}

/// An assertion such as `balance = 130` counts on each transaction to commit once. It shows that by failing without
/// any concurrency, once one is copied or rolled back.
pub(super) fn is_meant_for(design: &Design, property: Property) -> bool {
    let Choices { has_copy, rollback, .. } = design.choices;
    let does_other_work = has_copy == Some(true) || matches!(rollback, Some(Rollback::Of { .. }));
    let fails_serially = || {
        let trace = Trace::of(design, &Schedule::default());
        trace.and_then(|trace| property.is_violated_by(design, &trace)).unwrap_or(false)
    };
    !(matches!(property, Property::Assertion(_)) && does_other_work && fails_serially())
}
