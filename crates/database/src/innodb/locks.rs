//! Record, gap and next-key locks, and the queue of their waiters.
//!
//! As in InnoDB, one structure holds a transaction's locks of one mode and kind in one index. The number of structures
//! decides a deadlock's victim, and their order decides which transaction a request waits for.

use crate::database::Session;
use crate::overview::{Lock, LockKind};
use crate::schema::Entry;
use crate::statement::Mode;
use crate::storage::Stop;

#[derive(Clone, Default)]
pub(super) struct Locks {
    /// The granted ones, the latest first.
    structures: Vec<Structure>,
    /// In the order in which they started to wait.
    waiters: Vec<Waiter>,
    /// Intention locks on tables. They never conflict with each other, but each is a structure.
    tables: Vec<(Session, (usize, Mode))>,
    woken: Vec<Session>,
}

/// A record, or the end of an index.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Position {
    pub table: usize,
    pub index: usize,
    pub entry: Option<Entry>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Request {
    pub session: Session,
    pub mode: Mode,
    pub kind: LockKind,
}

#[derive(Clone)]
struct Structure {
    request: Request,
    table: usize,
    index: usize,
    /// Sorted.
    entries: Vec<Option<Entry>>,
}

#[derive(Clone)]
struct Waiter {
    request: Request,
    position: Position,
    blocker: Session,
}

/// The answer to a request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Grant {
    New,
    AlreadyHeld,
    BlockedBy(Session),
}

encode_fields!(Locks { structures, waiters, tables, woken });
encode_fields!(Position { table, index, entry });
encode_fields!(Request { session, mode, kind });
encode_fields!(Structure { request, table, index, entries });
encode_fields!(Waiter { request, position, blocker });

impl Request {
    /// Gap locks never wait, and only inserts wait for them.
    fn must_wait_for(self, other: Request, position: &Position) -> bool {
        use LockKind::*;
        let kinds_conflict = match self.kind {
            InsertIntention => matches!(other.kind, Gap | NextKey),
            Record | NextKey => position.entry.is_some() && matches!(other.kind, Record | NextKey),
            Gap => false,
        };
        self.session != other.session && self.mode.conflicts_with(other.mode) && kinds_conflict
    }

    pub fn of_kind(self, kind: LockKind) -> Request {
        Request { kind, ..self }
    }
}

impl Structure {
    fn is_in(&self, position: &Position) -> bool {
        (self.table, self.index) == (position.table, position.index)
    }

    fn covers(&self, position: &Position) -> bool {
        self.is_in(position) && self.entries.binary_search(&position.entry).is_ok()
    }
}

impl Locks {
    fn granted(&self, position: &Position) -> impl DoubleEndedIterator<Item = Request> {
        self.structures.iter().filter(|structure| structure.covers(position)).map(|structure| structure.request)
    }

    fn waiting(&self, position: &Position) -> impl Iterator<Item = Request> {
        self.waiters.iter().filter(|waiter| waiter.position == *position).map(|waiter| waiter.request)
    }

    /// Whether a request would add nothing. An insert intention lock must be asked for each time.
    pub fn holds(&self, Request { session, mode, kind }: Request, position: &Position) -> bool {
        let has = |part| {
            self.granted(position)
                .any(|it| it.session == session && it.mode >= mode && [part, LockKind::NextKey].contains(&it.kind))
        };
        match kind {
            LockKind::Record | LockKind::Gap => has(kind),
            LockKind::NextKey => has(LockKind::Record) && has(LockKind::Gap),
            LockKind::InsertIntention => false,
        }
    }

    pub(crate) fn lock_table(&mut self, session: Session, table: usize, mode: Mode) {
        if !self.tables.iter().any(|(own, held)| *own == session && held.0 == table && held.1 >= mode) {
            let lock = (session, (table, mode));
            self.tables.insert(self.tables.partition_point(|other| *other < lock), lock);
        }
    }

    /// Grants a lock, unless it must wait. A write asks for an implicit one, which its record will show.
    pub fn request(&mut self, request: Request, position: &Position, is_implicit: bool) -> Grant {
        if self.holds(request, position) {
            return Grant::AlreadyHeld;
        }
        if request.kind == LockKind::NextKey && self.holds(request.of_kind(LockKind::Record), position) {
            self.ensure(request.of_kind(LockKind::Gap), position);
            return Grant::AlreadyHeld;
        }
        if let Some(blocker) = self.first_conflict(request, position) {
            return Grant::BlockedBy(blocker);
        }
        if !is_implicit || self.waiting(position).any(|overtaken| request.must_wait_for(overtaken, position)) {
            self.add(request, position);
        }
        Grant::New
    }

    /// A request queues behind waiters too. Only a holder's exclusive one overtakes the exclusive ones that wait for it.
    fn first_conflict(&self, request: Request, position: &Position) -> Option<Session> {
        let can_overtake = |waiting: Request| {
            request.kind != LockKind::InsertIntention
                && [request.mode, waiting.mode] == [Mode::Exclusive; 2]
                && self
                    .granted(position)
                    .any(|own| own.session == request.session && waiting.must_wait_for(own, position))
        };
        let mut ahead = self.granted(position).chain(self.waiting(position).filter(|it| !can_overtake(*it)));
        ahead.find(|other| request.must_wait_for(*other, position)).map(|other| other.session)
    }

    pub fn wait(&mut self, request: Request, position: &Position, blocker: Session) -> Stop {
        self.waiters.push(Waiter { request, position: position.clone(), blocker });
        Stop::Wait
    }

    /// Grants a lock that cannot conflict, unless the session holds it.
    pub fn ensure(&mut self, request: Request, position: &Position) {
        if !self.holds(request, position) {
            self.add(request, position);
        }
    }

    fn add(&mut self, mut request: Request, position: &Position) {
        // The end of an index is only a gap, so it has one kind of lock.
        if position.entry.is_none() && request.kind == LockKind::Gap {
            request.kind = LockKind::NextKey;
        }
        match self.structures.iter_mut().find(|it| it.request == request && it.is_in(position)) {
            Some(Structure { entries, .. }) => {
                if let Err(offset) = entries.binary_search(&position.entry) {
                    entries.insert(offset, position.entry.clone());
                }
            }
            None => self.add_structure(request, position),
        }
    }

    fn add_structure(&mut self, request: Request, Position { table, index, entry }: &Position) {
        self.structures.insert(0, Structure { request, table: *table, index: *index, entries: vec![entry.clone()] });
    }

    /// Releases one lock early. Its structure stays.
    pub fn release(&mut self, request: Request, position: &Position) {
        for structure in self.structures.iter_mut().filter(|it| it.request == request && it.is_in(position)) {
            structure.entries.retain(|entry| *entry != position.entry);
        }
        self.grant_waiters(request.session, Some(position));
    }

    pub(crate) fn release_all(&mut self, session: Session) {
        self.structures.retain(|structure| structure.request.session != session);
        self.tables.retain(|(own, _)| *own != session);
        self.take_woken(session);
        self.grant_waiters(session, None);
    }

    /// Withdraws the request that a session waits with.
    pub fn cancel(&mut self, session: Session) {
        if let Some(since) = self.waiting_since(session) {
            let Waiter { position, .. } = self.waiters.remove(since);
            self.grant_waiters(session, Some(&position));
        }
    }

    /// Grants what a session has blocked, or finds it another blocker. Those that most others wait for come first.
    fn grant_waiters(&mut self, blocker: Session, position: Option<&Position>) {
        let is_affected =
            |it: &&Waiter| it.blocker == blocker && position.is_none_or(|position| it.position == *position);
        let mut affected: Vec<Session> = self.waiters.iter().filter(is_affected).map(|it| it.request.session).collect();
        while let Some(next) = (0..affected.len()).rev().max_by_key(|at| self.dependents(affected[*at])) {
            let Some(since) = self.waiting_since(affected.remove(next)) else { continue };
            let Waiter { request, position, .. } = self.waiters[since].clone();
            let oldest = self.granted(&position).rfind(|other| request.must_wait_for(*other, &position));
            match oldest {
                Some(other) => self.waiters[since].blocker = other.session,
                None => {
                    self.waiters.remove(since);
                    self.add_structure(request, &position);
                    self.woken.push(request.session);
                }
            }
        }
    }

    /// How many sessions wait for this one, directly or not.
    fn dependents(&self, session: Session) -> usize {
        let chain = |waiter: &Waiter| {
            std::iter::successors(Some(waiter.blocker), |it| self.blocker(*it)).take(self.waiters.len())
        };
        self.waiters.iter().filter(|waiter| chain(waiter).any(|blocker| blocker == session)).count()
    }

    /// A new record splits the gap before `next`, and both halves keep its locks.
    pub(crate) fn split_gap(&mut self, new: &Position, next: &Position) {
        let is_on_gap = |request: &Request| matches!(request.kind, LockKind::Gap | LockKind::NextKey);
        for request in self.granted(next).filter(is_on_gap).collect::<Vec<_>>() {
            self.add(request.of_kind(LockKind::Gap), new);
        }
    }

    /// A record is removed. Its locks, granted or not, become gap locks on `next`, and its waiters try again.
    pub(crate) fn merge_gaps(&mut self, removed: &Position, next: &Position, inherits: &dyn Fn(Session) -> bool) {
        let is_inherited = |request: &Request| request.kind != LockKind::InsertIntention && inherits(request.session);
        for request in self.granted(removed).chain(self.waiting(removed)).filter(is_inherited).collect::<Vec<_>>() {
            self.add(request.of_kind(LockKind::Gap), next);
        }
        for request in self.waiting(removed).collect::<Vec<_>>() {
            self.add_structure(request, removed);
            self.woken.push(request.session);
        }
        self.waiters.retain(|waiter| waiter.position != *removed);
        for structure in self.structures.iter_mut().filter(|structure| structure.is_in(removed)) {
            structure.entries.retain(|entry| *entry != removed.entry);
        }
    }

    pub fn woken(&self) -> &[Session] {
        &self.woken
    }

    pub(crate) fn take_woken(&mut self, session: Session) {
        self.woken.retain(|own| *own != session);
    }

    pub fn blocker(&self, session: Session) -> Option<Session> {
        Some(self.waiters[self.waiting_since(session)?].blocker)
    }

    /// A waiter's position among all waiters.
    pub fn waiting_since(&self, session: Session) -> Option<usize> {
        self.waiters.iter().position(|waiter| waiter.request.session == session)
    }

    /// The number of a session's structures.
    pub fn count(&self, session: Session) -> usize {
        let granted = self.structures.iter().filter(|structure| structure.request.session == session).count();
        granted + self.on_tables(session).count() + self.waiting_since(session).iter().len()
    }

    pub(crate) fn on_tables(&self, session: Session) -> impl Iterator<Item = (usize, Mode)> {
        self.tables.iter().filter(move |(own, _)| *own == session).map(|(_, lock)| *lock)
    }

    pub(crate) fn waits_to_insert(&self, session: Session) -> bool {
        self.waiters.iter().any(|it| (it.request.session, it.request.kind) == (session, LockKind::InsertIntention))
    }

    /// What `performance_schema.data_locks` lists for a record, and its implicit lock unless that is among them.
    pub fn at(&self, position: &Position, implicit: Option<Request>) -> Vec<Lock> {
        let lock =
            |Request { session, mode, kind }| Lock { session, mode, kind, is_waiting: false, is_implicit: false };
        let waiting = self.waiting(position).map(|it| Lock { is_waiting: true, ..lock(it) });
        let implicit =
            implicit.filter(|it| !self.holds(*it, position)).map(|it| Lock { is_implicit: true, ..lock(it) });
        self.granted(position).map(lock).chain(waiting).chain(implicit).collect()
    }
}
