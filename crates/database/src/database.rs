//! Sessions: one statement at a time, autocommit, savepoints, and the state of a transaction after an error.

use crate::datum::{Datum, Row};
use crate::encoding::{Encode, Encoding};
use crate::innodb::InnoDb;
use crate::overview::{Overview, TransactionOverview};
use crate::postgres::Postgres;
use crate::schema::{Column, Engine, Isolation, Schema};
use crate::statement::{Error, Output, Statement};
use crate::storage::{BySession, Progress, Stop, Storage};
use std::fmt;
use std::sync::Arc;

/// A connection. Its client chooses the number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Session(pub u32);

pub struct Database {
    schema: Arc<Schema>,
    storage: Box<dyn Storage>,
    /// Those with a transaction or a statement.
    connections: BySession<Connection>,
}

#[derive(Clone, Default)]
struct Connection {
    /// Whether it is between `BEGIN` and `COMMIT` or `ROLLBACK`, even if the server has ended the transaction.
    has_begun: bool,
    /// The level of its transaction in the storage, if it has one.
    isolation: Option<Isolation>,
    state: State,
    savepoints: Vec<u32>,
    /// The first has started, and waits.
    statements: Vec<Statement>,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum State {
    #[default]
    Autocommit,
    InTransaction,
    /// PostgreSQL refuses everything but a rollback.
    Aborted,
}

encode_as_number!(State);
encode_fields!(Connection { has_begun, isolation, state, savepoints, statements });

/// What a call has done.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    pub events: Vec<Event>,
    /// What has been committed, in order.
    pub changes: Vec<Change>,
    /// The last deadlock that it has resolved.
    pub deadlock: Option<Arc<Deadlock>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Started(Session, Statement),
    /// The statement starts to wait for these sessions. It may do so several times.
    Waits(Session, Vec<Session>),
    Finished(Session, Statement, Result<Output, Error>),
    /// The session has ended. Its unfinished statements follow, as failures.
    Closed(Session),
    /// PostgreSQL's deadlock check has found a cycle.
    DeadlockTimeout(Session),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub table: usize,
    pub key: Datum,
    /// `None` if the row is deleted.
    pub value: Option<Datum>,
}

#[derive(Debug)]
pub struct Deadlock {
    /// Each waits for the next, and the last for the first, which is the victim.
    pub cycle: Vec<Session>,
    /// The database just before the victim's rollback.
    pub before: Database,
}

impl Database {
    /// `rows` has those of each table. They must satisfy its unique indexes: see [`Table::has_duplicate`](crate::Table::has_duplicate).
    pub fn new(schema: Arc<Schema>, rows: &[Vec<Row>]) -> Database {
        let storage: Box<dyn Storage> = match schema.engine {
            Engine::Postgres => Box::new(Postgres::new(schema.clone(), rows)),
            Engine::InnoDb => Box::new(InnoDb::new(schema.clone(), rows)),
        };
        Database { schema, storage, connections: BySession::new() }
    }

    pub fn schema(&self) -> &Schema {
        &self.schema
    }

    /// The sessions that have sent `BEGIN`, and no `COMMIT` or `ROLLBACK` since.
    pub fn transactions(&self) -> impl Iterator<Item = Session> {
        self.connections.iter().filter(|(_, connection)| connection.has_begun).map(|(session, _)| session)
    }

    /// Every version of every row of a table, committed or not.
    pub fn versions(&self, table: usize) -> Vec<Row> {
        self.storage.versions(table)
    }

    /// Runs a statement, once the session's earlier ones have finished, and then all that it lets continue.
    pub fn execute(&mut self, session: Session, statement: Statement, effects: &mut Effects) {
        if self.connections.get(session).is_none() {
            self.connections.insert(session, Connection::default());
        }
        let statements = &mut self.connections[session].statements;
        statements.push(statement);
        if statements.len() == 1 {
            self.serve(session, effects);
        }
        self.settle(effects);
    }

    /// Cancels the session's statements, and rolls back its transaction.
    pub fn close(&mut self, session: Session, effects: &mut Effects) {
        let Some(connection) = self.connections.remove(session) else { return };
        if connection.isolation.is_some() {
            self.storage.rollback(session);
        }
        effects.events.push(Event::Closed(session));
        effects
            .events
            .extend(connection.statements.into_iter().map(|it| Event::Finished(session, it, Err(Error::Aborted))));
        self.settle(effects);
    }

    /// What a PostgreSQL session does once in each wait, after `deadlock_timeout`. InnoDB looks for cycles by itself.
    pub fn check_deadlock(&mut self, session: Session, effects: &mut Effects) {
        if let Some(cycle) = self.cycle(session) {
            effects.events.push(Event::DeadlockTimeout(session));
            self.resolve(cycle, effects);
            self.settle(effects);
        }
    }

    pub fn encoding(&self) -> Encoding {
        let mut out = Encoding { bytes: Vec::with_capacity(256), ..Encoding::default() };
        self.connections.encode(&mut out);
        self.storage.encode(&mut out);
        out
    }

    pub fn overview(&self) -> Overview {
        let transaction = |(session, connection): (Session, &Connection)| TransactionOverview {
            session,
            isolation: connection.isolation,
            is_aborted: connection.state == State::Aborted || connection.isolation.is_none(),
            waits_for: self.storage.blockers(session),
        };
        Overview {
            indexes: (0..self.schema.tables.len()).flat_map(|table| self.storage.overview(table)).collect(),
            transactions: self.connections.iter().map(transaction).collect(),
        }
    }

    fn settle(&mut self, effects: &mut Effects) {
        loop {
            while let Some(cycle) = self.detected_cycle() {
                self.resolve(cycle, effects);
            }
            let Some(session) = self.storage.next_woken() else { return self.storage.normalize() };
            let Statement::Query(query) = self.connections[session].statements[0].clone() else { continue };
            let progress = self.storage.run(session, &query);
            if self.conclude(session, progress, effects) {
                self.serve(session, effects);
            }
        }
    }

    fn detected_cycle(&self) -> Option<Vec<Session>> {
        let mut sessions = self.connections.iter().filter(|_| self.schema.engine == Engine::InnoDb);
        sessions.find_map(|(session, _)| self.cycle(session))
    }

    /// A cycle of waits that begins with this session.
    fn cycle(&self, session: Session) -> Option<Vec<Session>> {
        let mut paths = vec![vec![session]];
        let mut next = 0;
        while let Some(path) = paths.get(next).cloned() {
            for blocker in self.storage.blockers(*path.last()?) {
                if blocker == session {
                    return Some(path);
                }
                if paths.iter().all(|known| known.last() != Some(&blocker)) {
                    paths.push([&path[..], &[blocker]].concat());
                }
            }
            next += 1;
        }
        None
    }

    fn resolve(&mut self, mut cycle: Vec<Session>, effects: &mut Effects) {
        let position = self.storage.victim(&cycle);
        cycle.rotate_left(position);
        let victim = cycle[0];
        effects.deadlock = Some(Arc::new(Deadlock { cycle, before: self.clone() }));
        self.conclude(victim, Err(Stop::Fail(Error::Deadlock)), effects);
        self.serve(victim, effects);
    }

    /// Starts the session's statements, until one waits.
    fn serve(&mut self, session: Session, effects: &mut Effects) {
        while let Some(statement) = self.connections[session].statements.first().cloned() {
            effects.events.push(Event::Started(session, statement.clone()));
            let progress = self.start(session, &statement, effects);
            if !self.conclude(session, progress, effects) {
                return;
            }
        }
        if !self.connections[session].has_begun {
            self.connections.remove(session);
        }
    }

    fn start(&mut self, session: Session, statement: &Statement, effects: &mut Effects) -> Progress<Output> {
        let storage = &mut self.storage;
        let connection = &mut self.connections[session];
        let savepoint = |name| connection.savepoints.iter().rposition(|own| own == name).ok_or(Error::NoSavepoint);
        match (statement, connection.state) {
            (Statement::Commit | Statement::Rollback, state) => {
                let is_open = connection.isolation.take().is_some();
                connection.has_begun = false;
                connection.state = State::Autocommit;
                connection.savepoints.clear();
                match (statement, state) {
                    (Statement::Commit, State::InTransaction) => storage.commit(session, &mut effects.changes)?,
                    _ if is_open => storage.rollback(session),
                    _ => {}
                }
                if (statement, state) == (&Statement::Commit, State::Aborted) {
                    return Ok(Output::RolledBack);
                }
            }
            (Statement::RollbackTo(name), _) => {
                let position = savepoint(name)?;
                storage.rollback_to(session, position + 1);
                storage.release(session, position);
                connection.savepoints.truncate(position);
                connection.state = State::InTransaction;
            }
            (_, State::Aborted) => return Err(Error::Aborted.into()),
            (Statement::Begin(isolation), State::Autocommit) => {
                let isolation = isolation.unwrap_or(self.schema.isolation);
                connection.has_begun = true;
                connection.isolation = Some(isolation);
                connection.state = State::InTransaction;
                storage.begin(session, isolation, false);
            }
            (Statement::Savepoint(name), State::InTransaction) => {
                connection.savepoints.push(*name);
                storage.savepoint(session);
            }
            (Statement::Release(name), _) => {
                let position = savepoint(name)?;
                storage.release(session, position);
                connection.savepoints.truncate(position);
            }
            (Statement::Begin(_) | Statement::Savepoint(_) | Statement::Ping, _) => {}
            (Statement::Query(query), state) => {
                if query.conditions.iter().any(|it| it.operator.is_ordering() || it.column != Column::Key) {
                    storage.versions(query.table).iter().try_for_each(|row| query.check_types(row))?;
                }
                if state == State::Autocommit {
                    connection.isolation = Some(self.schema.isolation);
                    storage.begin(session, self.schema.isolation, true);
                }
                return storage.run(session, query);
            }
        }
        Ok(Output::Done)
    }

    /// Reports how far the session's statement has got. Returns whether it has finished.
    fn conclude(&mut self, session: Session, progress: Progress<Output>, effects: &mut Effects) -> bool {
        let connection = &mut self.connections[session];
        let result = match progress {
            Err(Stop::Wait) => {
                effects.events.push(Event::Waits(session, self.storage.blockers(session)));
                return false;
            }
            Err(Stop::Fail(error)) => {
                self.fail(session, &error);
                Err(error)
            }
            Ok(output) if connection.state == State::Autocommit && connection.isolation.take().is_some() => {
                self.storage.commit(session, &mut effects.changes).map(|()| output)
            }
            Ok(output) => Ok(output),
        };
        effects.events.push(Event::Finished(session, self.connections[session].statements.remove(0), result));
        true
    }

    /// Any error aborts a PostgreSQL transaction, back to its last savepoint. InnoDB ends one only for a deadlock.
    fn fail(&mut self, session: Session, error: &Error) {
        let connection = &mut self.connections[session];
        match (self.schema.engine, connection.state) {
            (_, State::Aborted) => return,
            (Engine::InnoDb, State::InTransaction) if *error != Error::Deadlock => return,
            (Engine::InnoDb, _) => {
                connection.state = State::Autocommit;
                connection.savepoints.clear();
            }
            (Engine::Postgres, State::InTransaction) => connection.state = State::Aborted,
            (Engine::Postgres, State::Autocommit) => {}
        }
        if !connection.savepoints.is_empty() {
            self.storage.rollback_to(session, connection.savepoints.len());
        } else if connection.isolation.take().is_some() {
            self.storage.rollback(session);
        }
    }
}

impl Clone for Database {
    fn clone(&self) -> Database {
        Database { schema: self.schema.clone(), storage: self.storage.cloned(), connections: self.connections.clone() }
    }
}

impl fmt::Debug for Database {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.schema.engine.name())
    }
}

impl Encode for Session {
    fn encode(&self, out: &mut Encoding) {
        self.0.encode(out);
    }
}
