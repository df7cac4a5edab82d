//! One session: autocommit, savepoints, and the state of a transaction after an error.

use super::{Database, Effects, Event, Session};
use crate::compound::Execution;
use crate::compound::Journal;
use crate::encoding::Rare;
use crate::error::Error;
use crate::expression::Scope;
use crate::projection::evaluate_all;
use crate::query::{Action, NewRow, OnConflict, Query};
use crate::schema::{Engine, Isolation};
use crate::statement::{Advisory, Begin, Mode, Output, Statement};
use crate::storage::{Pace, Progress, Task};
use crate::value::Row;
use faultline_text::say;
use std::cell::Cell;
use std::sync::Arc;

#[derive(Clone, Default)]
pub(super) struct Connection {
    /// Whether it is between `BEGIN` and `COMMIT` or `ROLLBACK`, even if the server has ended the transaction.
    pub has_begun: bool,
    /// The level of its transaction in the storage, if it has one.
    pub isolation: Option<Isolation>,
    /// Overrides the schema's.
    pub default_isolation: Option<Isolation>,
    is_read_only: bool,
    pub state: State,
    savepoints: Vec<u32>,
    pub statements: Vec<Statement>,
    /// Of the first statement, as are the rows to insert.
    pub phase: Phase,
    pub rows: Vec<Row>,
    journal: Rare<Journal>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum State {
    #[default]
    Autocommit,
    InTransaction,
    /// PostgreSQL refuses everything but a rollback.
    Aborted,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Phase {
    #[default]
    Queued,
    Paused,
    Waiting,
}

encode_as_number!(State, Phase);
encode_fields!(Connection {
    has_begun,
    isolation,
    default_isolation,
    is_read_only,
    state,
    savepoints,
    statements,
    phase,
    rows,
    journal
});

impl Database {
    /// The part of a statement that happens once, and never waits.
    pub(super) fn start(
        &mut self,
        session: Session,
        statement: &Statement,
        pace: &Pace,
        effects: &mut Effects,
    ) -> Progress<()> {
        let engine = self.schema.engine;
        match (statement, self.connections[session].state) {
            (Statement::Commit | Statement::Rollback, _) => {}
            (Statement::RollbackTo(name) | Statement::Restore(name), _) => {
                let position = self.savepoint(session, *name)?;
                self.rollback_to(session, position + 1);
                self.keep_savepoints(session, position + usize::from(matches!(statement, Statement::Restore(_))));
                self.connections[session].state = State::InTransaction;
            }
            (_, State::Aborted) => return Err(Error::Aborted.into()),
            (Statement::Begin(begin), state) if state == State::Autocommit || engine == Engine::InnoDb => {
                self.commit(session, effects)?;
                self.connections[session].has_begun = true;
                self.connections[session].state = State::InTransaction;
                self.begin(session, *begin);
            }
            (Statement::Savepoint(name), State::InTransaction) => {
                self.connections[session].savepoints.push(*name);
                self.storage.savepoint(session);
            }
            (Statement::Release(name), _) => self.keep_savepoints(session, self.savepoint(session, *name)?),
            (Statement::Begin(_) | Statement::Savepoint(_) | Statement::Ping, _) => {}
            (Statement::Evaluate(_) | Statement::Advisory(_), _) => {
                self.begin(session, Begin::default());
                if engine == Engine::Postgres && self.connections[session].isolation >= Some(Isolation::RepeatableRead)
                {
                    pace.step()?;
                    self.storage.take_snapshot(session);
                }
            }
            (Statement::Compound(compound), _) => {
                compound.parts().iter().try_for_each(|part| self.check_read_only(session, part))?;
                self.begin(session, Begin::default());
            }
            (Statement::Query(query), _) => {
                self.check_read_only(session, query)?;
                self.prepare(session, query)?;
                self.begin(session, Begin::default());
            }
        }
        Ok(self.meet_hidden_transaction(session, statement)?)
    }

    /// The rest of a statement, which is repeated after each stop.
    pub(super) fn proceed(
        &mut self,
        session: Session,
        statement: &Statement,
        pace: Pace,
        effects: &mut Effects,
    ) -> Progress<Output> {
        let engine = self.schema.engine;
        if matches!(statement, Statement::Advisory(Advisory::Lock { waits: false, .. })) && self.has_hidden_conflict() {
            return Ok(Output::Values(vec![vec![Scope::new(engine).boolean(false)]]));
        }

        let connection = &mut self.connections[session];
        match (statement, connection.state) {
            (Statement::Commit, State::InTransaction) => {
                self.storage.check_deferred(session, &pace)?;
                self.commit(session, effects)?;
                Ok(Output::Done)
            }
            (Statement::Commit, State::Aborted) => Ok(Output::RolledBack),
            (Statement::Evaluate(items), _) => Ok(Output::Values(vec![evaluate_all(items, &Scope::new(engine))?])),
            (Statement::Advisory(call), _) => {
                pace.step()?;
                Ok(Output::Values(vec![vec![self.advisory.run(engine, session, connection.savepoints.len(), call)?]]))
            }
            (Statement::Query(query), _) => {
                let next_key = self.counters.get_mut(query.table).map(|it| Cell::from_mut(&mut it.key));
                let guesses = self.guesses.as_mut().map(Cell::from_mut);
                let rows = &connection.rows;
                let task = Task { session, query, rows, next_key, found: None, leads_update: false, pace, guesses };
                let outcome = self.storage.run(&task)?;
                effects.events.extend(outcome.generated.iter().map(|&key| Event::Generated(session, query.table, key)));
                if outcome.unchanged > 0 {
                    let is_in_transaction = connection.has_begun;
                    effects.events.push(Event::Unchanged { rows: outcome.unchanged, is_in_transaction });
                }
                Ok(query.output(engine, outcome)?)
            }
            (Statement::Compound(compound), _) => {
                let execution = Execution {
                    schema: &self.schema,
                    storage: &mut *self.storage,
                    counters: &mut self.counters,
                    journal: connection.journal.0.get_or_insert_default(),
                    session,
                    isolation: connection.isolation.unwrap_or(self.schema.isolation),
                    pace,
                };
                let (output, generated, finished) = execution.run(compound)?;
                let table = compound.parts().first().map_or(0, |main| main.table);
                effects.events.extend(generated.into_iter().map(|key| Event::Generated(session, table, key)));
                connection.statements[0] = Statement::Compound(Arc::new(finished));
                Ok(output)
            }
            _ => Ok(Output::Done),
        }
    }

    /// Ends the session's first statement.
    pub(super) fn finish(&mut self, session: Session, mut result: Result<Output, Error>, effects: &mut Effects) {
        let connection = &mut self.connections[session];
        let statement = connection.statements.remove(0);
        connection.phase = Phase::Queued;
        connection.rows.clear();
        connection.journal = Rare(None);

        match (&statement, &result) {
            (Statement::Commit | Statement::Rollback, _) => {
                connection.has_begun = false;
                connection.state = State::Autocommit;
                self.rollback(session);
            }
            (_, Err(error)) => self.fail(session, error),
            _ if connection.state == State::Autocommit => result = self.commit(session, effects).and(result),
            _ => {}
        }

        let result = result.map_err(|error| unless_ignored(self.schema.engine, &statement, error));
        effects.events.push(Event::Finished(session, statement, result));

        let connection = &self.connections[session];
        if !connection.has_begun && connection.statements.is_empty() && connection.default_isolation.is_none() {
            self.connections.remove(session);
        }
    }

    fn check_read_only(&self, session: Session, query: &Query) -> Result<(), Error> {
        let needs_writing =
            query.locking().is_some_and(|it| self.schema.engine == Engine::Postgres || it.mode == Mode::Exclusive);
        if needs_writing && self.connections[session].is_read_only { Err(Error::ReadOnly) } else { Ok(()) }
    }

    /// Refuses a query that cannot run, and builds an insert's rows.
    fn prepare(&mut self, session: Session, query: &Query) -> Result<(), Error> {
        let engine = self.schema.engine;
        let table = &self.schema.tables[query.table];
        let connection = &mut self.connections[session];
        if !table.is_typed() {
            query.check_types(&|| self.storage.versions(query.table))?;
        }

        let Action::Insert(rows, _) = &query.action else { return Ok(()) };
        for row in rows {
            connection.rows.push(match row {
                NewRow::Whole(row) => row.clone(),
                NewRow::Values(values) => self.counters[query.table].row(engine, table, values)?,
            });
        }
        Ok(())
    }

    /// Starts a transaction in the storage, unless the session has one.
    fn begin(&mut self, session: Session, begin: Begin) {
        let connection = &mut self.connections[session];
        if connection.isolation.is_some() {
            return;
        }

        let isolation = begin.isolation.or(connection.default_isolation).unwrap_or(self.schema.isolation);
        connection.isolation = Some(isolation);
        connection.is_read_only = begin.is_read_only;
        self.storage.begin(session, isolation, connection.state == State::Autocommit, begin.is_read_only);
        if begin.takes_snapshot {
            self.storage.take_snapshot(session);
        }
    }

    fn commit(&mut self, session: Session, effects: &mut Effects) -> Result<(), Error> {
        if self.end_transaction(session) { self.storage.commit(session, &mut effects.changes) } else { Ok(()) }
    }

    fn rollback(&mut self, session: Session) {
        if self.end_transaction(session) {
            self.storage.rollback(session);
        }
    }

    /// Returns whether the storage has a transaction to end too.
    fn end_transaction(&mut self, session: Session) -> bool {
        self.advisory.release(session, &|savepoints| savepoints.is_some());
        let connection = &mut self.connections[session];
        connection.savepoints.clear();
        connection.is_read_only = false;
        connection.isolation.take().is_some()
    }

    fn savepoint(&self, session: Session, name: u32) -> Result<usize, Error> {
        self.connections[session].savepoints.iter().rposition(|own| *own == name).ok_or(Error::NoSavepoint)
    }

    fn keep_savepoints(&mut self, session: Session, kept: usize) {
        self.storage.release(session, kept);
        self.advisory.keep_savepoints(session, kept);
        self.connections[session].savepoints.truncate(kept);
    }

    fn rollback_to(&mut self, session: Session, kept: usize) {
        self.storage.rollback_to(session, kept);
        self.advisory.release(session, &|savepoints| savepoints >= Some(kept));
    }

    /// Any error aborts a PostgreSQL transaction, back to its last savepoint. InnoDB ends one only for a deadlock.
    fn fail(&mut self, session: Session, error: &Error) {
        let connection = &mut self.connections[session];
        match (self.schema.engine, connection.state) {
            (_, State::Aborted) => {}
            (Engine::InnoDb, State::InTransaction) if *error != Error::Deadlock => {
                self.advisory.release(session, &|_| false)
            }
            (Engine::Postgres, State::InTransaction) => {
                connection.state = State::Aborted;
                match connection.savepoints.len() {
                    0 => self.rollback(session),
                    kept => self.rollback_to(session, kept),
                }
            }
            _ => {
                connection.state = State::Autocommit;
                self.rollback(session);
            }
        }
    }
}

/// `INSERT IGNORE` would store another value instead of failing.
fn unless_ignored(engine: Engine, statement: &Statement, error: Error) -> Error {
    let ignores =
        statement.queries().iter().any(|it| matches!(it.action, Action::Insert(_, OnConflict::Ignore { .. })));
    let is_adjusted = matches!(
        error,
        Error::NotNull(_) | Error::NoDefault(_) | Error::OutOfRange | Error::TooLong | Error::DivisionByZero
    );
    if !(engine == Engine::InnoDb && ignores && is_adjusted) {
        return error;
    }

    let why = error.summary();
    Error::invalid(say!(
        "INSERT IGNORE would adjust an invalid value ({why}), which is not modelled. Write a valid one.",
        "INSERT IGNORE 会自动修正无效的值（{why:#}），模型不包含这种行为。请写有效的值。"
    ))
}
