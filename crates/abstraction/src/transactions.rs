//! [`Reduction::Rollbacks`] and [`Reduction::Waits`]: a database has only the transactions that can still commit.
//!
//! A transaction that will never commit a change affects the others only through its locks. Those can make a statement wait,
//! fail or skip a row. A wait is the same as a later arrival, and the database [guesses](faultline_database::Guesses) the other
//! two. Such a transaction is therefore rolled back as soon as its client gives up, and its late statements are dropped. Only a
//! `COMMIT` that changes something stays on its way. [`needs_late_rollbacks`] has the cases in which that argument fails.
//!
//! For the same reason, a statement that would wait may as well stay on its way. [`needs_waits`] has the exceptions.

use crate::design::{Design, Reduction};
use crate::local::{Input, LocalId, Locals};
use crate::message::{MessageId, Order};
use crate::moves::Inputs;
use crate::ordering;
use crate::site::{Contents, Sites};
use faultline_database::{
    Access, Action, Assignment, Column, Database, Engine, Event, Isolation, PRIMARY, Plan, Query, Schema, Statement,
    Wait,
};
use faultline_lang::{Body, Process, TurnReport};
use smallvec::{SmallVec, smallvec};

/// The queued requests with one client's transaction number, oldest first. A retry has the same number.
type Requests = SmallVec<[MessageId; 4]>;

/// The one of these two reductions that an event rules out.
pub fn unsound_reduction(design: &Design, process: &Process, report: &TurnReport) -> Option<Reduction> {
    let database = process.database()?;
    let events = &report.statements.events;
    if design.uses(Reduction::Rollbacks) && needs_late_rollbacks(database, events) {
        return Some(Reduction::Rollbacks);
    }
    (design.uses(Reduction::Waits) && needs_waits(database, events)).then_some(Reduction::Waits)
}

/// Whether a transaction that never commits could have a further effect on one of these statements.
fn needs_late_rollbacks(database: &Database, events: &[Event]) -> bool {
    let schema = database.schema();
    // A check of a foreign key and a cascade can wait in the middle of any write.
    if !schema.foreign_keys.is_empty() || is_affected_by_waits(schema.engine, schema.isolation) {
        return true;
    }

    events.iter().any(|event| match event {
        // A rollback does not undo `next_id()`.
        Event::Started(_, Statement::Ping) => true,
        Event::Started(_, Statement::Begin(begin)) => {
            begin.isolation.is_some_and(|isolation| is_affected_by_waits(schema.engine, isolation))
        }
        Event::Started(_, Statement::Query(query)) => {
            can_wait_between_rows(database, query) || can_lose_its_place(schema, query)
        }
        _ => false,
    })
}

/// At these levels, InnoDB's plain reads see uncommitted rows, or wait for them.
fn is_affected_by_waits(engine: Engine, isolation: Isolation) -> bool {
    engine == Engine::InnoDb && matches!(isolation, Isolation::ReadUncommitted | Isolation::Serializable)
}

/// Such a statement can see one row as it was before its wait, and another as it was after.
fn can_wait_between_rows(database: &Database, query: &Query) -> bool {
    can_wait_in_scan(query)
        && !Plan::of(database.schema(), query).finds_one_row()
        && ordering::has_several_rows(database, query.table)
}

/// After a wait, InnoDB goes on from the index record that it has waited for. It misses a row that has moved before that
/// record meanwhile, which neither an earlier nor a later arrival would. Even one row, or one unique value, can move so.
fn can_lose_its_place(schema: &Schema, query: &Query) -> bool {
    // In a secondary index any write can move a record, so the waiting statement is the one to look for.
    let waits_in_index = can_wait_in_scan(query) && uses_secondary_index(schema, query);
    schema.engine == Engine::InnoDb && (waits_in_index || changes_primary_key(query))
}

fn can_wait_in_scan(query: &Query) -> bool {
    query.locking().is_some_and(|locking| locking.wait == Wait::Block) && !matches!(query.action, Action::Insert(..))
}

fn uses_secondary_index(schema: &Schema, query: &Query) -> bool {
    matches!(Plan::of(schema, query).access(), Access::Index(index) if index != PRIMARY)
}

fn changes_primary_key(query: &Query) -> bool {
    query.assignments().iter().any(|assignment| match assignment {
        Assignment::Set(column, _) | Assignment::Add(column, _) => matches!(column, Column::Key | Column::KeyPart(..)),
        Assignment::Replace(_) | Assignment::Merge(_) => false,
    })
}

/// PostgreSQL takes a snapshot before it waits. At read committed, that matters only if another row can take over the key that
/// the statement has looked up. InnoDB has no such snapshot, and its cases are those of [`needs_late_rollbacks`].
fn needs_waits(database: &Database, events: &[Event]) -> bool {
    let schema = database.schema();
    if schema.engine != Engine::Postgres {
        return false;
    }
    if schema.isolation >= Isolation::RepeatableRead {
        return true;
    }

    events.iter().any(|event| match event {
        Event::Started(_, Statement::Begin(begin)) => begin.isolation >= Some(Isolation::RepeatableRead),
        Event::Started(session, Statement::Query(query)) => {
            let frees_key = changes_primary_key(query) || query.action == Action::Delete;
            let uses_index = uses_secondary_index(schema, query);
            (frees_key && database.transactions().any(|open| open == *session))
                || (uses_index && query.locking().is_some() && ordering::has_several_rows(database, query.table))
        }
        _ => false,
    })
}

impl Sites {
    /// Whether these inputs leave a statement waiting, which [`Reduction::Waits`] rules out.
    pub fn leaves_waiting(&mut self, local: LocalId, inputs: &[Input]) -> bool {
        let design = &self.locals.design;
        if !design.uses(Reduction::Waits) || !design.rolls_back_early(self.locals.states[local].node) {
            return false;
        }

        let after = self.locals.after(local, inputs);
        !self.locals.states[after].process.tasks().is_empty()
    }

    /// The [urgent](crate::urgent) step of a `Database` that ends a transaction, or its dependence on its client.
    pub fn end_of_transaction(&mut self, contents: &Contents) -> Option<Inputs> {
        // A crashed client's `COMMIT` must leave its connection before that closes.
        let transactions = self.transactions(contents);
        if let Some(inputs) = transactions.iter().find_map(|requests| self.late_commit(contents, requests[0])) {
            return Some(inputs);
        }
        if contents.resets != 0 {
            let inputs = smallvec![Input::Disconnect(contents.resets.trailing_zeros() as u8)];
            return self.is_unnoticed(contents, &inputs).then_some(inputs);
        }

        for requests in &transactions {
            if let Some(inputs) = self.rollback(requests)
                && self.is_unnoticed(contents, &inputs)
            {
                return Some(inputs);
            }
            if self.is_refused(contents, requests[0]) {
                return Some(smallvec![Input::Deliver(requests[0])]);
            }
        }
        None
    }

    /// The choices of a `Database` for its requests. Each transaction has a connection of its own, so only its own order counts.
    pub fn serve_transactions(&self, contents: &Contents, choices: &mut Vec<Inputs>) {
        let Locals { design, messages, .. } = &self.locals;
        for request in contents.queued.iter().copied().filter(|it| messages[*it].is_independent()) {
            choices.push(smallvec![Input::Deliver(request)]);
            if messages[request].order == Order::Free && messages[request].is_backlog {
                choices.push(smallvec![Input::Lose(request)]);
            } else if design.system.is_commit(&messages[request].message) {
                choices.push(smallvec![Input::Abort(request)]);
            }
        }

        for requests in self.transactions(contents) {
            let first = &messages[requests[0]];
            if first.order == Order::Statement && !first.is_awaited() {
                choices.push(smallvec![Input::Detach(requests[0])]);
            }
            if contents.resets >> first.from & 1 == 1 {
                continue;
            }

            choices.extend(self.rollback(&requests));
            if design.system.is_begin(&first.message, first.to) {
                // Nothing can tell that a transaction has begun before its first statement.
                choices
                    .extend(requests.get(1).map(|next| smallvec![Input::Deliver(requests[0]), Input::Deliver(*next)]));
                choices.push(smallvec![Input::Lose(requests[0]), Input::Disconnect(first.from)]);
            } else {
                choices.push(smallvec![Input::Deliver(requests[0])]);
            }
        }

        for client in design.nodes() {
            self.disconnect(contents, client, choices);
        }
    }

    fn transactions(&self, contents: &Contents) -> Vec<Requests> {
        let messages = &self.locals.messages;
        let mut all: Vec<Requests> = Vec::new();
        for id in contents.queued.iter().copied().filter(|it| messages[*it].transaction.is_some()) {
            match all.last_mut() {
                Some(last) if messages[last[0]].connection() == messages[id].connection() => last.push(id),
                _ => all.push(smallvec![id]),
            }
        }
        all
    }

    /// What becomes of a `COMMIT` that its client has given up on.
    fn late_commit(&mut self, contents: &Contents, request: MessageId) -> Option<Inputs> {
        let envelope = &self.locals.messages[request];
        if envelope.is_awaited() || !self.locals.design.system.is_commit(&envelope.message) {
            return None;
        }

        let arrival: Inputs = smallvec![Input::Deliver(request)];
        Some(if self.is_unnoticed(contents, &arrival) { arrival } else { smallvec![Input::Detach(request)] })
    }

    /// A `ROLLBACK`, with the loss of the requests before it.
    fn rollback(&self, requests: &[MessageId]) -> Option<Inputs> {
        let Locals { design, messages, .. } = &self.locals;
        let mut inputs = Inputs::new();
        for request in requests {
            let message = &messages[*request].message;
            if design.system.is_commit(message) {
                return None;
            }
            if design.system.is_rollback(message) {
                inputs.push(Input::Deliver(*request));
                return Some(inputs);
            }
            inputs.push(Input::Lose(*request));
        }
        None
    }

    /// Whether a statement fails because its transaction has ended. It would do so at any later time too.
    fn is_refused(&mut self, contents: &Contents, request: MessageId) -> bool {
        if !self.locals.messages[request].is_awaited() {
            return false;
        }

        // A statement that can fail in any other way makes a guess.
        let reaction = self.locals.react(contents.local, Input::Deliver(request));
        let [response] = reaction.sends[..] else { return false };
        let is_failure = matches!(self.locals.messages[response].message.body, Body::Failure { .. });
        is_failure && reaction.guesses == 0 && reaction.local == contents.local
    }

    /// Whether these inputs need no guess, and change no committed row.
    fn is_unnoticed(&mut self, contents: &Contents, inputs: &[Input]) -> bool {
        let mut local = contents.local;
        for input in inputs {
            let reaction = self.locals.react(local, *input);
            if reaction.guesses > 0 {
                return false;
            }
            local = reaction.local;
        }

        let before = &self.locals.states[contents.local];
        let after = &self.locals.states[local];
        before.disk == after.disk && before.view == after.view
    }
}
