//! The state of a database and its sessions, and the moves that change it.

use super::client::{Client, Phase};
use super::{Design, Reply, Transaction, connection, position};
use crate::error::Error;
use crate::schedule::Move;
use faultline_database::{self as database, Database, Datum, Effects, Engine, Event, Plan, RowOrder};
use std::sync::Arc;

/// Purge can stop between rows. Beyond this many, it is tried only on all of them together.
pub(crate) const PURGED_ROWS_MAX: usize = 3;

#[derive(Clone)]
pub(crate) struct State {
    pub database: Database,
    clients: Vec<Arc<Client>>,
    /// In the order of their commits.
    pub committed: Vec<Transaction>,
    faults_left: usize,
    pub has_ignored_error: bool,
}

/// What a move has done.
#[derive(Default)]
pub(crate) struct Transition {
    pub effects: Effects,
    pub reports: Vec<StatementReport>,
}

/// How far a session's statement has got.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StatementReport {
    pub session: usize,
    /// A position among the session's commands. `None` for the rollback after an error or a broken connection.
    pub command: Option<usize>,
    pub outcome: Outcome,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// For these sessions.
    Waits(Vec<usize>),
    Interrupted,
    Finished(Result<Reply, database::Error>),
}

impl StatementReport {
    pub(crate) fn error(&self) -> Option<&database::Error> {
        if let Outcome::Finished(Err(error)) = &self.outcome { Some(error) } else { None }
    }
}

impl State {
    pub fn new(design: &Design) -> State {
        State {
            database: design.database.clone(),
            clients: (0..design.sessions.len()).map(|session| Arc::new(Client::new(design, session))).collect(),
            committed: Vec::new(),
            faults_left: design.faults,
            has_ignored_error: false,
        }
    }

    pub fn variables(&self, session: usize) -> &[Datum] {
        &self.clients[session].variables
    }

    pub fn is_finished(&self) -> bool {
        self.clients.iter().all(|client| matches!(client.phase, Phase::Finished))
    }

    /// How many transactions have run a query and not ended.
    pub(crate) fn open_transactions(&self) -> usize {
        self.clients.iter().filter(|client| !client.uncommitted.is_empty()).count()
    }

    /// Whether it has sent a statement that has not finished.
    pub fn is_running(&self, session: usize) -> bool {
        self.clients.get(session).is_some_and(|client| matches!(client.phase, Phase::Running))
    }

    /// The sessions that have stopped between two steps of a statement, without waiting.
    pub(crate) fn paused_sessions(&self) -> Vec<usize> {
        self.database.paused().map(position).collect()
    }

    /// Whether at most one session has a statement to come, or a transaction.
    pub(crate) fn is_serial(&self) -> bool {
        let is_active = |client: &&Arc<Client>| {
            !matches!(client.phase, Phase::Finished)
                || self.database.transactions().any(|it| position(it) == client.session)
        };
        self.clients.iter().filter(is_active).count() <= 1
    }

    /// Whether the sessions wait for each other in a cycle that the server does not detect.
    pub fn is_stuck(&self) -> bool {
        !self.is_finished() && self.default_move().is_none()
    }

    /// The move that gets on with a run without a further race or fault.
    pub(crate) fn default_move(&self) -> Option<Move> {
        let sessions = 0..self.clients.len();
        let runnable = self.database.runnable().first().map(|it| Move::Step(position(*it)));
        let mut others = sessions.clone().map(Move::DeadlockTimeout).chain(sessions.map(Move::Statement));
        runnable.or_else(|| others.find(|it| self.session_allows(*it)))
    }

    /// The order in which PostgreSQL will read the rows of a session's next statement.
    pub fn row_order(&self, session: usize) -> RowOrder {
        self.clients[session].row_order
    }

    /// A session whose statement has been planned, and so comes next.
    pub(crate) fn planned_session(&self) -> Option<usize> {
        self.clients.iter().position(|client| client.row_order != RowOrder::Index)
    }

    /// The command that a session is running or will send next, unless it must recover from an error first.
    pub(crate) fn current_command(&self, session: usize) -> Option<usize> {
        let client = &self.clients[session];
        matches!(client.phase, Phase::Ready | Phase::Running).then_some(client.position)
    }

    pub fn allows(&self, design: &Design, next: Move) -> bool {
        match next {
            Move::Purge => !self.is_finished() && self.database.purgeable_rows() > 0,
            Move::PurgeRow(row) => {
                let rows = self.database.purgeable_rows();
                !self.is_finished() && row < rows && (2..=PURGED_ROWS_MAX).contains(&rows)
            }
            Move::BitmapScan(session) | Move::SequentialScan(session) => self.may_use_heap_order(design, session),
            _ => self.session_allows(next),
        }
    }

    fn may_use_heap_order(&self, design: &Design, session: usize) -> bool {
        let is_ready =
            |client: &&Arc<Client>| matches!(client.phase, Phase::Ready) && client.row_order == RowOrder::Index;
        let Some(client) = self.clients.get(session).filter(is_ready) else { return false };
        let statement = design.command(session, client.position).statement.bound(&client.variables);
        Plan::may_use_heap_order(design.schema(), &statement)
    }

    fn session_allows(&self, next: Move) -> bool {
        let Some(client) = next.session().and_then(|session| self.clients.get(session)) else { return false };
        let own = connection(client.session);
        let is_running = self.is_running(client.session);
        match next {
            Move::Statement(_) => client.can_send(),
            Move::Step(_) => client.can_send() || (is_running && self.database.runnable().contains(&own)),
            Move::DeadlockTimeout(_) => {
                is_running && self.database.schema().engine == Engine::Postgres && self.database.cycle(own).is_some()
            }
            Move::Disconnect(_) => self.faults_left > 0 && !matches!(client.phase, Phase::Finished),
            Move::IgnoreError(_) => matches!(client.phase, Phase::Failed { may_ignore: true, .. }),
            Move::BitmapScan(_) | Move::SequentialScan(_) | Move::Purge | Move::PurgeRow(_) => false,
        }
    }

    /// The state must allow the move. It fails if a statement needs something that is not modelled.
    pub fn apply(&mut self, design: &Design, next: Move) -> Result<Transition, Error> {
        let mut effects = Effects::default();
        let mut reports = Vec::new();
        match next {
            Move::Statement(session) => {
                self.database.set_stepped(false);
                self.proceed(design, session, &mut effects);
                self.expire_deadlock_timeouts(&mut effects);
            }
            Move::Step(session) => {
                self.database.set_stepped(true);
                self.proceed(design, session, &mut effects);
            }
            Move::DeadlockTimeout(session) => self.database.check_deadlock(connection(session), &mut effects),
            Move::Disconnect(session) => {
                self.faults_left -= 1;
                Arc::make_mut(&mut self.clients[session]).disconnect(design);
                self.database.close(connection(session), &mut effects);
                reports.push(StatementReport {
                    session,
                    command: None,
                    outcome: Outcome::Finished(Err(database::Error::Aborted)),
                });
            }
            Move::IgnoreError(session) => {
                let client = Arc::make_mut(&mut self.clients[session]);
                client.go_to(design, client.position + 1);
                self.has_ignored_error = true;
            }
            Move::BitmapScan(session) => Arc::make_mut(&mut self.clients[session]).row_order = RowOrder::Bitmap,
            Move::SequentialScan(session) => Arc::make_mut(&mut self.clients[session]).row_order = RowOrder::Sequential,
            Move::Purge => self.database.purge(None, &mut effects),
            Move::PurgeRow(row) => self.database.purge(Some(row), &mut effects),
        }

        for event in &effects.events {
            reports.extend(self.deliver(design, event)?);
        }
        Ok(Transition { effects, reports })
    }

    /// The same as this many of [`Move::Step`], if they are quiet. See [`Database::after_quiet_steps`].
    pub fn after_quiet_steps(&self, session: usize, steps: usize) -> Result<State, usize> {
        let database = self.database.after_quiet_steps(connection(session), steps)?;
        Ok(State { database, clients: self.clients.clone(), committed: self.committed.clone(), ..*self })
    }

    /// With `with_results`, it also tells apart states whose sessions have seen different results.
    pub fn encoding(&self, with_results: bool) -> Vec<u8> {
        let mut out = self.database.encoding();
        out.bytes.extend([self.faults_left as u8, self.has_ignored_error.into()]);
        for client in &self.clients {
            client.encode(&mut out);
        }

        if with_results && !self.has_ignored_error {
            // A sum, because the order of the commits does not matter.
            let uncommitted = self.clients.iter().flat_map(|client| &client.uncommitted);
            let all = self.committed.iter().flat_map(|it| it.iter()).chain(uncommitted);
            out.bytes.extend(all.map(|it| it.digest).fold(0, u64::wrapping_add).to_le_bytes());
        }
        out.bytes
    }

    /// An estimate from a state's encoding, for one that shares no rows with the state before it.
    pub(crate) fn bytes_in_memory(encoding: &[u8]) -> usize {
        encoding.len() * 13
    }

    fn proceed(&mut self, design: &Design, session: usize, effects: &mut Effects) {
        if self.is_running(session) {
            return self.database.advance(connection(session), effects);
        }

        let client = Arc::make_mut(&mut self.clients[session]);
        let mut statement = client.send(design);
        if client.row_order != RowOrder::Index {
            statement.set_row_order(std::mem::take(&mut client.row_order));
        }
        if let Some(isolation) = design.command(session, client.position).isolation {
            self.database.set_isolation(connection(session), isolation);
        }
        self.database.execute(connection(session), statement, effects);
    }

    /// When statements are typed, only the wait that closes a cycle still has PostgreSQL's deadlock check ahead of it.
    fn expire_deadlock_timeouts(&mut self, effects: &mut Effects) {
        if self.database.schema().engine != Engine::Postgres {
            return;
        }

        // A check can add events.
        let mut next = 0;
        while let Some(event) = effects.events.get(next) {
            if let Event::Waits(waiter, _) = *event {
                self.database.check_deadlock(waiter, effects);
            }
            next += 1;
        }
    }

    fn deliver(&mut self, design: &Design, event: &Event) -> Result<Option<StatementReport>, Error> {
        let (Event::Generated(own, ..) | Event::Waits(own, _) | Event::Paused(own) | Event::Finished(own, ..)) = event
        else {
            return Ok(None);
        };
        let session = position(*own);
        let client = &mut self.clients[session];
        let command = match client.phase {
            Phase::Running => Some(client.position),
            Phase::RollingBack => None,
            _ => return Ok(None),
        };

        let outcome = match event {
            Event::Generated(_, _, key) => {
                Arc::make_mut(client).generated.push(*key);
                return Ok(None);
            }
            Event::Finished(_, statement, Ok(output)) => {
                let reply = Reply::of(output, client.generated.clone());
                self.committed.extend(Arc::make_mut(client).succeed(design, statement, &reply)?);
                Outcome::Finished(Ok(reply))
            }
            Event::Finished(_, _, Err(error)) => {
                Arc::make_mut(client).fail(design, error)?;
                Outcome::Finished(Err(error.clone()))
            }
            Event::Waits(_, blockers) => Outcome::Waits(blockers.iter().copied().map(position).collect()),
            _ => Outcome::Interrupted,
        };
        Ok(Some(StatementReport { session, command, outcome }))
    }
}
