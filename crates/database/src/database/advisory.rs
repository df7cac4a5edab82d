//! Locks on keys that the application chooses. They can outlast a transaction, so neither storage has them.

use super::Session;
use crate::expression::Scope;
use crate::overview::{Lock, LockKind};
use crate::projection::evaluate_all;
use crate::schema::Engine;
use crate::statement::{Advisory, Level, Mode};
use crate::storage::{Progress, Stop};
use crate::value::{Collation, Datum};

#[derive(Clone, Default)]
pub(super) struct AdvisoryLocks {
    /// Sorted. A lock that is taken twice must be released twice.
    held: Vec<Request>,
    queue: Vec<Request>,
    /// The sessions that have been granted a lock, and have yet to notice.
    pub woken: Vec<Session>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Request {
    key: Datum,
    session: Session,
    mode: Mode,
    /// For a lock of a transaction: the number of savepoints that it had.
    savepoints: Option<usize>,
}

encode_fields!(AdvisoryLocks { held, queue, woken });
encode_fields!(Request { key, session, mode, savepoints });

impl Request {
    fn conflicts_with(&self, other: &Request) -> bool {
        self.session != other.session && self.key == other.key && self.mode.conflicts_with(other.mode)
    }
}

/// `None` if an argument is null. MySQL's keys are names, in which case does not matter.
fn key_of(engine: Engine, arguments: Vec<Datum>) -> Option<Datum> {
    let normalized = |value: Datum| match (&value, engine) {
        (Datum::Null, _) => None,
        (_, Engine::InnoDb) => Some(Datum::Collated(value.to_string().into(), Collation::AccentSensitive)),
        (Datum::Collated(text, _), _) => Datum::number(text).or(Some(value)),
        _ => Some(value),
    };
    Some(Datum::key(&arguments.into_iter().map(normalized).collect::<Option<Vec<_>>>()?))
}

impl AdvisoryLocks {
    /// Calls the function, or finishes the call that has waited. PostgreSQL's `void` is null.
    pub fn run(&mut self, engine: Engine, session: Session, savepoints: usize, call: &Advisory) -> Progress<Datum> {
        let scope = Scope::new(engine);
        let is_mysql = engine == Engine::InnoDb;
        let (Advisory::Lock { key, mode, .. } | Advisory::Unlock { key, mode }) = call else {
            let count = self.held.iter().filter(|it| it.session == session).count();
            self.release(session, &|savepoints| savepoints.is_none());
            return Ok(if is_mysql { Datum::Int(count as i64) } else { Datum::Null });
        };
        let Some(key) = key_of(engine, evaluate_all(key, &scope)?) else {
            return if is_mysql { Err(Datum::Null.misfit().into()) } else { Ok(Datum::Null) };
        };

        let request = Request { key, session, mode: *mode, savepoints: None };
        let (is_done, is_null) = match *call {
            Advisory::Lock { level, waits, .. } => {
                let savepoints = (level == Level::Transaction).then_some(savepoints);
                (self.lock(Request { savepoints, ..request }, waits)?, waits && !is_mysql)
            }
            _ => {
                let is_free = self.held.iter().all(|it| it.key != request.key);
                (self.unlock(&request), is_free && is_mysql)
            }
        };
        Ok(if is_null { Datum::Null } else { scope.boolean(is_done) })
    }

    fn lock(&mut self, request: Request, waits: bool) -> Progress<bool> {
        let session = request.session;
        if self.woken.contains(&session) {
            self.woken.retain(|own| *own != session);
            return Ok(true);
        }

        // A holder goes ahead of those that wait for it.
        let own = || self.held.iter().filter(|it| it.session == session && it.key == request.key);
        let overtaken = self.queue.iter().position(|waiter| own().any(|it| it.conflicts_with(waiter)));
        let position = overtaken.unwrap_or(self.queue.len());
        if own().any(|it| it.mode == request.mode) || self.ahead(&request, position).next().is_none() {
            self.hold(request);
            return Ok(true);
        }
        if !waits {
            return Ok(false);
        }

        self.queue.insert(position, request);
        Err(Stop::Wait)
    }

    fn hold(&mut self, request: Request) {
        self.held.insert(self.held.partition_point(|other| *other < request), request);
    }

    fn unlock(&mut self, request: &Request) -> bool {
        let Some(position) = self.held.iter().position(|it| it == request) else { return false };
        self.held.remove(position);
        self.grant();
        true
    }

    /// Withdraws the session's request, and releases the locks whose number of savepoints is wanted.
    pub fn release(&mut self, session: Session, is_wanted: &dyn Fn(Option<usize>) -> bool) {
        self.held.retain(|it| it.session != session || !is_wanted(it.savepoints));
        self.queue.retain(|it| it.session != session);
        self.woken.retain(|own| *own != session);
        self.grant();
    }

    /// Hands the locks after a session's later savepoints to the last one that it keeps.
    pub fn keep_savepoints(&mut self, session: Session, kept: usize) {
        for lock in self.held.iter_mut().filter(|it| it.session == session) {
            lock.savepoints = lock.savepoints.min(Some(kept));
        }
    }

    fn grant(&mut self) {
        while let Some(position) = (0..self.queue.len()).find(|at| self.ahead(&self.queue[*at], *at).next().is_none()) {
            let request = self.queue.remove(position);
            self.woken.push(request.session);
            self.hold(request);
        }
    }

    /// Those that block a request at this position in the queue.
    fn ahead(&self, request: &Request, position: usize) -> impl Iterator<Item = Session> {
        self.held.iter().chain(&self.queue[..position]).filter(|it| it.conflicts_with(request)).map(|it| it.session)
    }

    /// The holders that a session waits for, or else the waiters ahead of it.
    pub fn blockers(&self, session: Session) -> Vec<Session> {
        let Some(position) = self.queue.iter().position(|it| it.session == session) else { return Vec::new() };
        let request = &self.queue[position];
        let mut blockers: Vec<Session> =
            self.ahead(request, if self.is_held(request) { 0 } else { position }).collect();
        blockers.dedup();
        blockers
    }

    /// Another holder of the key that also waits to upgrade. PostgreSQL finds that deadlock without a timeout.
    pub fn rival(&self, session: Session) -> Option<Session> {
        let own = self.queue.iter().find(|it| it.session == session)?;
        let blocks = |one: &Request, other: &Request| self.ahead(other, 0).any(|holder| holder == one.session);
        self.queue.iter().find(|it| it.key == own.key && blocks(it, own) && blocks(own, it)).map(|it| it.session)
    }

    pub fn holder(&self, is_wanted: &dyn Fn(Session) -> bool) -> Option<Session> {
        self.held.iter().map(|it| it.session).find(|session| is_wanted(*session))
    }

    fn is_held(&self, request: &Request) -> bool {
        self.ahead(request, 0).next().is_some()
    }

    /// PostgreSQL breaks a cycle without a victim if one of its sessions waits only for its turn. Returns whether one did.
    pub fn reorder(&mut self, cycle: &[Session]) -> bool {
        let Some(position) = self.queue.iter().position(|it| cycle.contains(&it.session) && !self.is_held(it)) else {
            return false;
        };
        let request = self.queue.remove(position);
        self.queue.insert(0, request);
        self.grant();
        true
    }

    pub fn overview(&self) -> Vec<(Datum, Lock)> {
        let lock = |it: &Request, is_waiting| {
            (
                it.key.clone(),
                Lock { session: it.session, mode: it.mode, kind: LockKind::Record, is_waiting, is_implicit: false },
            )
        };
        self.held.iter().map(|it| lock(it, false)).chain(self.queue.iter().map(|it| lock(it, true))).collect()
    }
}
