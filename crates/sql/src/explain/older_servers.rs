//! The deadlocks that MySQL 8.4 avoids and older servers do not: on a lock upgrade, and on the `AUTO-INC` table lock.

use super::locks::{Locks, NamedLock};
use super::words;
use crate::run::{Design, State};
use crate::schedule::Move;
use faultline_database::{Engine, Initial, Statement};
use faultline_text::{Text, say};

/// It tries each statement that could close such a cycle against each other session.
pub(super) fn deadlock(design: &Design) -> Option<Text> {
    if design.schema().engine != Engine::InnoDb || design.logged.is_some() {
        return None;
    }

    for holder in 0..design.sessions.len() {
        let others = || (0..design.sessions.len()).filter(|it| *it != holder);
        let mut state = State::new(design);
        while let Some(next) = after_statement(design, &state, holder) {
            if upgrade(&Locks::of(&state.database), &Locks::of(&next.database), holder).is_some()
                && let Some(waiter) = others().find(|it| is_passed(design, &state, holder, *it))
            {
                return Some(about_upgrade(design, holder, waiter));
            }
            if let Some(table) = auto_increment_table(design, &state, holder)
                && let Some(waiter) = others().find(|it| waits_in_bulk_insert(design, &state, holder, *it, table))
            {
                return Some(about_auto_increment(design, holder, waiter, table));
            }
            state = next;
        }
    }
    None
}

/// `None` if the session has ended, or waits.
fn after_statement(design: &Design, state: &State, session: usize) -> Option<State> {
    let next = Move::Statement(session);
    let mut state = state.allows(design, next).then(|| state.clone())?;
    state.apply(design, next).ok()?;
    Some(state)
}

/// The exclusive lock that a session has got on a record on which it had a shared one.
fn upgrade<'l>(before: &Locks, after: &'l Locks, session: usize) -> Option<&'l NamedLock> {
    let shared = Vec::from_iter(before.of_session(session).filter(|it| it.row.is_some() && !it.lock.is_exclusive));
    if shared.is_empty() {
        return None;
    }

    let taken = after.taken_since(before, session).into_iter();
    let mut exclusive = taken.filter(|it| it.row.is_some() && it.lock.is_exclusive && !it.lock.is_waiting);
    exclusive.find(|new| shared.iter().any(|old| old.is_beside(new)))
}

/// Whether the other session can come to wait for the record that the holder's next statement upgrades.
fn is_passed(design: &Design, state: &State, holder: usize, waiter: usize) -> bool {
    let mut state = state.clone();
    while let Some(next) = after_statement(design, &state, waiter) {
        state = next;
    }

    let before = Locks::of(&state.database);
    let Some((request, _)) = before.conflict(waiter, holder) else { return false };
    let Some(next) = after_statement(design, &state, holder) else { return false };
    let after = Locks::of(&next.database);
    request.row.is_some() && upgrade(&before, &after, holder).is_some_and(|lock| lock.is_beside(request))
}

/// The table with `AUTO_INCREMENT` into which a session's next statement inserts.
fn auto_increment_table(design: &Design, state: &State, session: usize) -> Option<usize> {
    let table = design.command(session, state.current_command(session)?).inserted_table()?;
    design.schema().tables[table].columns.iter().any(|it| it.initial == Initial::Generated).then_some(table)
}

/// With `innodb_autoinc_lock_mode = 1`, an `INSERT … SELECT` holds the table's `AUTO-INC` lock from its first row to its end.
fn waits_in_bulk_insert(design: &Design, state: &State, holder: usize, waiter: usize, table: usize) -> bool {
    let mut state = state.clone();
    while let Some(next) = after_statement(design, &state, waiter) {
        if Locks::of(&next.database).conflict(waiter, holder).is_some() {
            let Some(command) = state.current_command(waiter).map(|it| design.command(waiter, it)) else { break };
            let is_bulk = matches!(&command.statement, Statement::Compound(it) if !it.block().sources.is_empty());
            let has_inserted = next.database.versions(table).len() > state.database.versions(table).len();
            return is_bulk && command.inserted_table() == Some(table) && has_inserted;
        }
        state = next;
    }
    false
}

fn about_auto_increment(design: &Design, holder: usize, waiter: usize, table: usize) -> Text {
    let holder = words::name(design, holder);
    let waiter = words::name(design, waiter);
    let table = words::verbatim(&design.schema().tables[table].name);
    say!(
        "Older servers, such as MySQL 5.7, do deadlock here: {waiter}'s INSERT … SELECT holds the AUTO-INC lock on {table} while it waits for {holder}, whose INSERT needs that lock. MySQL 8.4 takes no such lock with its default, innodb_autoinc_lock_mode = 2.",
        "但 MySQL 5.7 等旧版本在这里会死锁：{waiter:#}的 INSERT … SELECT 持有{table:#}的自增锁（AUTO-INC）并等待{holder:#}，而后者的 INSERT 需要这个锁。MySQL 8.4 默认 innodb_autoinc_lock_mode = 2，不加这种锁。"
    )
}

fn about_upgrade(design: &Design, holder: usize, waiter: usize) -> Text {
    let holder = words::name(design, holder);
    let waiter = words::name(design, waiter);
    say!(
        "Older servers, such as MySQL 5.7, do deadlock here: {holder} upgrades a shared lock while {waiter} waits for it, which MySQL 8.4 allows.",
        "但 MySQL 5.7 等旧版本在这里会死锁：{waiter:#}等待一个共享锁时，{holder:#}要把它升级为排他锁，而 MySQL 8.4 允许这样做。"
    )
}
