//! Which session runs next, and what ends a deadlock.

use super::connection::Phase;
use super::{Database, Deadlock, Effects, Event, IndexEntry, Session};
use crate::error::Error;
use crate::schema::Engine;
use crate::statement::Statement;
use crate::storage::{Pace, Stop};
use std::sync::Arc;

impl Database {
    /// In stepped mode, a statement pauses before each further lock, and no session goes on until it is advanced.
    pub fn set_stepped(&mut self, is_stepped: bool) {
        self.is_stepped = is_stepped;
    }

    /// Runs a statement, once the session's earlier ones have finished, and then all that it lets continue.
    pub fn execute(&mut self, session: Session, statement: Statement, effects: &mut Effects) {
        self.submit(session, statement);
        if self.connections[session].statements.len() == 1 {
            self.report_overtaking(session, effects);
            self.serve(session, effects);
        }
        self.settle(effects);
    }

    /// Queues a statement without starting it.
    pub fn submit(&mut self, session: Session, statement: Statement) {
        self.connect(session).statements.push(statement);
    }

    /// The sessions that can be advanced: those that have paused, those whose wait has ended, and those with a queued statement.
    pub fn runnable(&self) -> Vec<Session> {
        self.interrupted().chain(self.in_phase(Phase::Queued)).collect()
    }

    /// Lets a runnable session go on: for one step in stepped mode, and otherwise until it waits.
    pub fn advance(&mut self, session: Session, effects: &mut Effects) {
        if self.runnable().contains(&session) {
            self.report_overtaking(session, effects);
            if self.connections[session].phase != Phase::Queued {
                effects.events.push(Event::Resumed(session));
            }
            self.serve(session, effects);
            self.settle(effects);
        }
    }

    /// The sessions that have stopped between two steps of a statement, without waiting.
    pub fn paused(&self) -> impl Iterator<Item = Session> {
        self.in_phase(Phase::Paused)
    }

    /// The database after this many steps of a paused session, in time linear in the steps. Each must be *quiet*: it pauses
    /// again, wakes nobody, and gives up no lock or row that the session had before it. The error is the number that are.
    pub fn after_quiet_steps(&self, session: Session, steps: usize) -> Result<Database, usize> {
        if !self.paused().any(|it| it == session) {
            return Err(0);
        }

        let mut after = Database { is_stepped: true, ..self.clone() };
        for taken in 0..steps {
            let mut effects = Effects::default();
            after.serve(session, &mut effects);
            let is_quiet = effects.events == [Event::Paused(session)]
                && after.storage.retractions() == self.storage.retractions()
                && after.woken().eq(self.woken())
                && after.detected_cycle().is_none();
            if !is_quiet {
                return Err(taken);
            }
        }
        after.storage.normalize();
        Ok(after)
    }

    /// Cancels the session's statements, rolls back its transaction, and releases its advisory locks.
    pub fn close(&mut self, session: Session, effects: &mut Effects) {
        self.advisory.release(session, &|_| true);
        if let Some(connection) = self.connections.remove(session) {
            if connection.isolation.is_some() {
                self.storage.rollback(session);
            }
            effects.events.push(Event::Closed(session));
            effects
                .events
                .extend(connection.statements.into_iter().map(|it| Event::Finished(session, it, Err(Error::Aborted))));
        }
        self.settle(effects);
    }

    /// Closes the sessions that have nothing left but advisory locks, for clients that connect for one transaction.
    pub fn close_idle(&mut self, effects: &mut Effects) {
        while let Some(session) = self.advisory.holder(&|session| self.connections.get(session).is_none()) {
            self.close(session, effects);
        }
    }

    /// How many rows have deleted records that InnoDB's purge may remove.
    pub fn purgeable_rows(&self) -> usize {
        self.storage.purgeable().len()
    }

    /// Removes the deleted records of one of those rows, or else of all.
    pub fn purge(&mut self, row: Option<usize>, effects: &mut Effects) {
        let rows = self.storage.purgeable().into_iter().enumerate();
        let chosen = rows.filter(|(position, _)| row.is_none_or(|row| row == *position));
        let entries: Vec<IndexEntry> = chosen.flat_map(|(_, entries)| entries).collect();

        for entry in entries.iter() {
            self.storage.purge(entry);
        }
        effects.events.push(Event::Purged(entries));
        self.settle(effects);
    }

    /// What a PostgreSQL session does once in each wait, after `deadlock_timeout`. InnoDB looks for cycles by itself.
    pub fn check_deadlock(&mut self, session: Session, effects: &mut Effects) {
        if self.cycle(session).is_none() {
            return;
        }

        effects.events.push(Event::DeadlockTimeout(session));
        while let Some(cycle) = self.cycle(session) {
            if !self.advisory.reorder(&cycle) {
                self.resolve(cycle, Error::Deadlock, effects);
                break;
            }
        }
        self.settle(effects);
    }

    /// The sessions that this one waits for.
    pub fn blockers(&self, session: Session) -> Vec<Session> {
        let mut blockers = self.storage.blockers(session);
        blockers.extend(self.advisory.blockers(session));
        blockers
    }

    /// A cycle of waits that begins with this session. MySQL never detects one that has both row locks and `GET_LOCK`.
    pub fn cycle(&self, session: Session) -> Option<Vec<Session>> {
        find_cycle(session, &|waiter| self.blockers(waiter))
    }

    fn in_phase(&self, phase: Phase) -> impl Iterator<Item = Session> {
        self.connections
            .iter()
            .filter(move |(_, it)| it.phase == phase && !it.statements.is_empty())
            .map(|(session, _)| session)
    }

    fn woken(&self) -> impl Iterator<Item = Session> {
        self.storage.woken().into_iter().chain(self.advisory.woken.iter().copied())
    }

    /// The sessions in the middle of a statement that nothing blocks.
    fn interrupted(&self) -> impl Iterator<Item = Session> {
        self.paused().chain(self.woken())
    }

    fn report_overtaking(&self, session: Session, effects: &mut Effects) {
        let other = self.interrupted().next().filter(|first| *first != session);
        effects.events.extend(other.map(|other| Event::Overtakes(session, other)));
    }

    fn settle(&mut self, effects: &mut Effects) {
        loop {
            while let Some(mut cycle) = self.detected_cycle() {
                let victim = self.storage.victim(&cycle);
                cycle.rotate_left(victim);
                self.resolve(cycle, Error::Deadlock, effects);
            }

            let Some(session) = self.woken().next().filter(|_| !self.is_stepped) else { break };
            self.serve(session, effects);
        }
        self.storage.normalize();
    }

    fn detected_cycle(&self) -> Option<Vec<Session>> {
        let mut waiters = self.in_phase(Phase::Waiting).filter(|_| self.schema.engine == Engine::InnoDb);
        waiters.find_map(|session| find_cycle(session, &|waiter| self.storage.blockers(waiter)))
    }

    /// Fails the statement of the cycle's first session.
    fn resolve(&mut self, cycle: Vec<Session>, error: Error, effects: &mut Effects) {
        let victim = cycle[0];
        effects.deadlock = Some(Arc::new(Deadlock { cycle, before: self.clone() }));
        self.finish(victim, Err(error), effects);
        if !self.is_stepped {
            self.serve(victim, effects);
        }
    }

    /// Runs the session's statements, until one stops.
    fn serve(&mut self, session: Session, effects: &mut Effects) {
        while let Some(statement) = self.connections.get(session).and_then(|it| it.statements.first().cloned()) {
            let pace = Pace::new(self.is_stepped);
            let mut started = Ok(());
            match self.connections[session].phase {
                Phase::Queued => {
                    effects.events.push(Event::Started(session, statement.clone()));
                    started = self.start(session, &statement, &pace, effects);
                }
                Phase::Waiting if !matches!(statement, Statement::Advisory(_)) => self.storage.take_woken(session),
                Phase::Waiting | Phase::Paused => {}
            }

            match started.and_then(|()| self.proceed(session, &statement, pace, effects)) {
                Ok(output) => self.finish(session, Ok(output), effects),
                Err(Stop::Fail(error)) => self.finish(session, Err(error), effects),
                Err(Stop::Wait) => return self.wait(session, effects),
                Err(Stop::Pause) => {
                    self.connections[session].phase = Phase::Paused;
                    effects.events.push(Event::Paused(session));
                }
            }
            if self.is_stepped {
                return;
            }
        }
    }

    fn wait(&mut self, session: Session, effects: &mut Effects) {
        self.connections[session].phase = Phase::Waiting;
        effects.events.push(Event::Waits(session, self.blockers(session)));

        let (cycle, error) = match self.schema.engine {
            Engine::InnoDb => (find_cycle(session, &|waiter| self.advisory.blockers(waiter)), Error::AdvisoryDeadlock),
            Engine::Postgres => (self.advisory.rival(session).map(|rival| vec![session, rival]), Error::Deadlock),
        };
        if let Some(cycle) = cycle {
            self.resolve(cycle, error, effects);
        }
    }
}

fn find_cycle(session: Session, blockers: &dyn Fn(Session) -> Vec<Session>) -> Option<Vec<Session>> {
    let mut paths = vec![vec![session]];
    let mut next = 0;
    while let Some(path) = paths.get(next).cloned() {
        for blocker in blockers(*path.last()?) {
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
