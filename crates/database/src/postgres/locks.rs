//! Waits for row locks. A waiter first takes the tuple lock, which makes later ones queue behind it, and then waits for
//! the transaction that holds the row.

use crate::database::Session;
use crate::encoding::{Encode, Encoding};
use crate::statement::Mode;
use crate::storage::{Progress, Stop};

#[derive(Clone, Default)]
pub(super) struct Locks {
    /// In the order of their requests. A session has at most one.
    tuple_locks: Vec<TupleLock>,
    /// In the order in which they started to wait.
    waiters: Vec<Waiter>,
}

#[derive(Clone)]
struct TupleLock {
    session: Session,
    tuple: usize,
    mode: Mode,
    is_granted: bool,
}

#[derive(Clone)]
struct Waiter {
    session: Session,
    /// The row that it is after.
    tuple: usize,
    /// A uniqueness check asks for no lock.
    mode: Option<Mode>,
    on: Awaited,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Awaited {
    TupleLock,
    Transaction(Session),
    /// That transaction has ended, or rolled back to a savepoint.
    Nothing,
}

encode_fields!(Locks { tuple_locks, waiters });
encode_fields!(TupleLock { session, tuple, mode, is_granted });
encode_fields!(Waiter { session, tuple, mode, on });

impl Locks {
    /// Takes the tuple lock, unless the session has it.
    pub(crate) fn lock_tuple(&mut self, session: Session, tuple: usize, mode: Mode) -> Progress<()> {
        if !self.has_tuple_lock(session) {
            self.tuple_locks.push(TupleLock { session, tuple, mode, is_granted: false });
        }
        if !self.ahead_of(session).is_empty() {
            self.waiters.push(Waiter { session, tuple, mode: Some(mode), on: Awaited::TupleLock });
            return Err(Stop::Wait);
        }
        self.tuple_locks.iter_mut().filter(|lock| lock.session == session).for_each(|lock| lock.is_granted = true);
        Ok(())
    }

    pub(crate) fn has_tuple_lock(&self, session: Session) -> bool {
        self.tuple_locks.iter().any(|lock| lock.session == session)
    }

    pub fn wait_for(&mut self, session: Session, holder: Session, tuple: usize, mode: Option<Mode>) -> Stop {
        self.waiters.push(Waiter { session, tuple, mode, on: Awaited::Transaction(holder) });
        Stop::Wait
    }

    /// Ends the session's wait, and releases its tuple lock.
    pub fn cancel(&mut self, session: Session) {
        self.tuple_locks.retain(|lock| lock.session != session);
        self.end_wait(session);
    }

    /// Wakes the sessions that wait for this one's transaction.
    pub fn wake(&mut self, holder: Session) {
        for waiter in self.waiters.iter_mut().filter(|waiter| waiter.on == Awaited::Transaction(holder)) {
            waiter.on = Awaited::Nothing;
        }
    }

    pub fn woken(&self) -> Vec<Session> {
        self.waiters.iter().map(|waiter| waiter.session).filter(|session| self.blockers(*session).is_empty()).collect()
    }

    pub(crate) fn end_wait(&mut self, session: Session) {
        self.waiters.retain(|waiter| waiter.session != session);
    }

    pub fn blockers(&self, session: Session) -> Vec<Session> {
        match self.waiters.iter().find(|waiter| waiter.session == session).map(|waiter| waiter.on) {
            Some(Awaited::Transaction(holder)) => vec![holder],
            Some(Awaited::TupleLock) => self.ahead_of(session),
            Some(Awaited::Nothing) | None => Vec::new(),
        }
    }

    /// The row that a session waits for.
    pub fn wanted(&self, session: Session) -> Option<(usize, Option<Mode>)> {
        self.waiters.iter().find(|waiter| waiter.session == session).map(|waiter| (waiter.tuple, waiter.mode))
    }

    /// The positions in the heap that it refers to.
    pub fn tuples(&mut self) -> impl Iterator<Item = &mut usize> {
        self.tuple_locks.iter_mut().map(|it| &mut it.tuple).chain(self.waiters.iter_mut().map(|it| &mut it.tuple))
    }

    /// The sessions whose tuple locks, granted or requested earlier, conflict with this one's request.
    fn ahead_of(&self, session: Session) -> Vec<Session> {
        let request = self.tuple_locks.iter().position(|lock| lock.session == session && !lock.is_granted);
        let Some((earlier, [own, ..])) = request.map(|position| self.tuple_locks.split_at(position)) else {
            return Vec::new();
        };
        let conflicts = |other: &&TupleLock| other.tuple == own.tuple && other.mode.conflicts_with(own.mode);
        earlier.iter().filter(conflicts).map(|other| other.session).collect()
    }
}

impl Encode for Awaited {
    fn encode(&self, out: &mut Encoding) {
        match self {
            Awaited::TupleLock => out.variant(0, &[]),
            Awaited::Transaction(holder) => out.variant(1, &[holder]),
            Awaited::Nothing => out.variant(2, &[]),
        }
    }
}
