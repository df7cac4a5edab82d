//! A database with its sessions, and what it reports.

mod advisory;
mod connection;
mod hidden;
mod new_rows;
mod scheduler;

use crate::encoding::{Encode, Encoding};
use crate::error::Error;
use crate::guess::Guesses;
use crate::innodb::InnoDb;
use crate::overview::{Overview, TransactionOverview};
use crate::postgres::Postgres;
use crate::schema::{Engine, Isolation, PRIMARY, Schema};
use crate::statement::{Output, Statement};
use crate::storage::{BySession, Storage};
use crate::value::{Datum, Row};
use advisory::AdvisoryLocks;
use connection::{Connection, State};
pub(crate) use new_rows::Counters;
use std::fmt;
use std::sync::Arc;

/// A connection. Its client chooses the number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Session(pub u32);

pub struct Database {
    schema: Arc<Schema>,
    storage: Box<dyn Storage>,
    /// Those with a transaction, a statement or a setting.
    connections: BySession<Connection>,
    advisory: AdvisoryLocks,
    /// Of each table, unless none has column definitions.
    counters: Vec<Counters>,
    is_stepped: bool,
    /// Set by a proof, for one event. They are no part of its state.
    pub guesses: Option<Guesses>,
}

/// What a call has done.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    pub events: Vec<Event>,
    /// What has been committed, in order.
    pub changes: Vec<CommittedChange>,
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
    /// In stepped mode, the statement has stopped before its next lock.
    Paused(Session),
    /// The caller has advanced a statement that had paused or waited.
    Resumed(Session),
    /// The first runs while the second is in the middle of a statement and could go on. Typing cannot reproduce that.
    Overtakes(Session, Session),
    /// An insert's table, and a generated key: only the first in MySQL, and each in PostgreSQL.
    Generated(Session, usize, i64),
    /// InnoDB has skipped this many rows, which the statement that finishes next would not change.
    Unchanged {
        rows: usize,
        is_in_transaction: bool,
    },
    /// InnoDB's purge has removed these deleted records.
    Purged(Vec<IndexEntry>),
}

/// A record of an index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexEntry {
    pub table: usize,
    pub index: usize,
    pub values: Vec<Datum>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommittedChange {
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

        let is_typed = schema.tables.iter().any(|table| table.is_typed());
        let tables = schema.tables.iter().zip(rows).filter(|_| is_typed);
        let counters = tables.map(|(table, rows)| Counters::new(schema.engine, table, rows)).collect();
        Database {
            schema,
            storage,
            connections: BySession::new(),
            advisory: AdvisoryLocks::default(),
            counters,
            is_stepped: false,
            guesses: None,
        }
    }

    pub fn schema(&self) -> &Schema {
        &self.schema
    }

    /// The sessions that have sent `BEGIN`, and no `COMMIT` or `ROLLBACK` since.
    pub fn transactions(&self) -> impl Iterator<Item = Session> {
        self.connections.iter().filter(|(_, connection)| connection.has_begun).map(|(session, _)| session)
    }

    /// The sessions whose statement waits for a lock.
    pub fn blocked(&self) -> impl Iterator<Item = Session> {
        self.connections.iter().map(|(session, _)| session).filter(|session| !self.blockers(*session).is_empty())
    }

    /// Every version of every row of a table, committed or not.
    pub fn versions(&self, table: usize) -> Vec<Row> {
        self.storage.versions(table)
    }

    /// A table's committed rows, in the order of their keys.
    pub fn committed(&self, table: usize) -> Vec<Row> {
        let records = self.storage.overview(table).swap_remove(PRIMARY).records;
        records.into_iter().filter_map(|it| Some(Row { key: Datum::key(&it.entry), value: it.committed? })).collect()
    }

    /// The key that a table with column definitions will generate next.
    pub fn next_key(&self, table: usize) -> i64 {
        self.counters[table].key
    }

    pub fn set_next_key(&mut self, table: usize, key: i64) {
        self.counters[table].key = key;
    }

    /// Sets the level of a session's later transactions.
    pub fn set_isolation(&mut self, session: Session, isolation: Isolation) {
        self.connect(session).default_isolation = Some(isolation);
    }

    pub fn encoding(&self) -> Encoding {
        let mut out = Encoding { bytes: Vec::with_capacity(256), ..Encoding::default() };
        self.connections.encode(&mut out);
        self.storage.encode(&mut out);
        self.advisory.encode(&mut out);
        self.counters.encode(&mut out);
        out
    }

    pub fn overview(&self) -> Overview {
        let transaction = |(session, connection): (Session, &Connection)| TransactionOverview {
            session,
            isolation: connection.isolation,
            is_aborted: connection.state == State::Aborted || connection.isolation.is_none(),
            table_locks: Vec::new(),
            pending_entry: None,
            waits_for: self.blockers(session),
        };
        Overview {
            indexes: (0..self.schema.tables.len()).flat_map(|table| self.storage.overview(table)).collect(),
            transactions: self
                .connections
                .iter()
                .filter(|(_, it)| it.has_begun || it.isolation.is_some())
                .map(|it| self.storage.describe(transaction(it)))
                .collect(),
            advisory: self.advisory.overview(),
        }
    }

    fn connect(&mut self, session: Session) -> &mut Connection {
        if self.connections.get(session).is_none() {
            self.connections.insert(session, Connection::default());
        }
        &mut self.connections[session]
    }
}

impl Clone for Database {
    fn clone(&self) -> Database {
        Database {
            schema: self.schema.clone(),
            storage: self.storage.cloned(),
            connections: self.connections.clone(),
            advisory: self.advisory.clone(),
            counters: self.counters.clone(),
            is_stepped: self.is_stepped,
            guesses: self.guesses,
        }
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
