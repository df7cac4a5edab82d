//! Whether a deadlock of the model is the one in a log.

use super::{KeyPart, Log, Purpose, RecordLock, Request};
use crate::explain::Locks;
use crate::explain::locks::NamedLock;
use crate::run::position;
use faultline_database::{Datum, Deadlock};

/// How closely a deadlock must follow a log.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Likeness {
    /// The same waits on the same indexes.
    Indexes,
    /// Also on the same records, as far as the log has them. Only this is a reproduction.
    Records,
}

/// The deadlock that a search looks for.
#[derive(Clone, Copy)]
pub(crate) struct Sought<'a> {
    pub log: &'a Log,
    pub likeness: Likeness,
}

/// A request, and the lock that it waits for.
type Conflict<'a> = (&'a NamedLock, &'a NamedLock);

impl Sought<'_> {
    pub fn is(self, deadlock: &Deadlock) -> bool {
        let locks = Locks::of(&deadlock.before);
        let cycle = &deadlock.cycle;
        let mut conflicts = Vec::new();
        for (index, waiter) in cycle.iter().enumerate() {
            let blocker = cycle[(index + 1) % cycle.len()];
            let Some(conflict) = locks.conflict(position(*waiter), position(blocker)) else { return false };
            conflicts.push(conflict);
        }

        // An abridged log has two neighbours of a cycle of any length.
        let count = self.log.parties.len();
        if conflicts.len() < count || (conflicts.len() > count && !self.log.is_abridged) {
            return false;
        }
        for _ in 0..conflicts.len() {
            if (0..count).all(|party| self.is_wait(party, conflicts[party])) {
                return true;
            }
            conflicts.rotate_left(1);
        }
        false
    }

    fn is_wait(self, party: usize, (request, obstacle): Conflict) -> bool {
        let lock = &request.lock;
        match &self.log.parties[party].request {
            Request::Record(logged) => {
                let is_same_obstacle = self.log.obstacle(party).is_none_or(|held| {
                    (held.is_exclusive, held.is_waiting) == (obstacle.lock.is_exclusive, obstacle.lock.is_waiting)
                });
                is_same_request(logged, request)
                    && is_same_obstacle
                    && (self.likeness == Likeness::Indexes || is_on_same_record(logged, request))
            }
            Request::Row(Some(place)) if place.purpose == Purpose::UniqueKey => lock.is_implicit,
            Request::Row(Some(place)) => place.relation.eq_ignore_ascii_case(&lock.table),
            Request::Row(None) | Request::Queue(_) => !lock.table.is_empty(),
            Request::Advisory(_) => lock.table.is_empty(),
            Request::Table(_) | Request::Other(_) => false,
        }
    }
}

fn is_same_request(logged: &RecordLock, NamedLock { lock, .. }: &NamedLock) -> bool {
    logged.table.eq_ignore_ascii_case(&lock.table)
        && logged.index.eq_ignore_ascii_case(&lock.index)
        && (logged.span, logged.is_exclusive) == (lock.span, lock.is_exclusive)
}

/// The end of a page has no values, and can be any gap of the model.
fn is_on_same_record(logged: &RecordLock, request: &NamedLock) -> bool {
    let Some(record) = logged.records.first() else { return true };
    record.values.iter().enumerate().all(|(field, part)| match (part, request.entry.get(field)) {
        (KeyPart::Value(value), own) => own == Some(value),
        (KeyPart::Start(start), Some(Datum::Collated(text, _))) => text.starts_with(start),
        (KeyPart::Start(_), _) => false,
        (KeyPart::Unknown, _) => true,
    })
}
