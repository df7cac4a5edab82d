//! Row locks, which are stored in the tuples.
//!
//! `FOR KEY SHARE` is compatible with an update that changes no key, so it alone can span several versions of a row.

use super::Postgres;
use crate::database::Session;
use crate::error::{Cause, Error};
use crate::query::{Locking, Wait};
use crate::statement::Mode;
use crate::storage::{Progress, Stamp};

/// The outcome of a request for a row lock.
pub(super) enum Grant {
    Granted,
    /// `SKIP LOCKED`, or a row that this statement has changed already.
    Skipped,
    /// A committed transaction has updated or deleted it.
    Superseded,
}

impl Postgres {
    /// Waits until no other transaction holds the row in a conflicting mode. So a share lock overtakes waiting writers.
    pub(super) fn request(&mut self, session: Session, tuple: usize, locking: Locking) -> Progress<Grant> {
        let grant = self.await_holders(session, tuple, locking)?;
        self.locks.cancel(session);

        if matches!(grant, Grant::Superseded) && self.transactions[session].snapshot.is_some() {
            return Err(Error::Serialization(Cause::ConcurrentWrite).into());
        }
        Ok(grant)
    }

    /// A waiter that follows an update waits for the next updater in any mode, and without joining the queue.
    pub(super) fn request_latest(&mut self, session: Session, tuple: usize, locking: Locking) -> Progress<Grant> {
        match self.heap[tuple].xmax.filter(|xmax| !xmax.is_of(session) && !self.locks.has_tuple_lock(session)) {
            Some(Stamp::Committed(_)) => Ok(Grant::Superseded),
            Some(Stamp::Open(updater, _)) => match locking.wait {
                Wait::Block => Err(self.locks.wait_for(session, updater, tuple, Some(locking.mode))),
                Wait::NoWait => Err(Error::LockNotAvailable.into()),
                Wait::SkipLocked => Ok(Grant::Skipped),
            },
            None => self.request(session, tuple, locking),
        }
    }

    /// Records a granted lock, also in the later versions.
    pub(super) fn hold(&mut self, session: Session, tuple: usize, mode: Mode) {
        self.assign_xid(session);
        let stamp = self.stamp(session);

        let mut version = Some(tuple);
        while let Some(tuple) = version.map(|position| &mut self.heap[position]) {
            if tuple.mode_of(session) < Some(mode) {
                let position = tuple.lockers.partition_point(|(other, _)| other.session() <= Some(session));
                tuple.lockers.insert(position, (stamp, mode));
            }
            version = tuple.next;
        }
    }

    fn await_holders(&mut self, session: Session, position: usize, Locking { mode, wait }: Locking) -> Progress<Grant> {
        let tuple = &self.heap[position];
        if tuple.xmax.is_some_and(|xmax| xmax.is_of(session)) {
            return Ok(Grant::Skipped);
        }

        match (self.oldest(tuple.rivals(session, mode)), wait) {
            (None, _) if tuple.is_superseded_for(mode) => Ok(Grant::Superseded),
            (None, _) => self.await_later_versions(session, position, mode),
            (Some(_), Wait::NoWait) => Err(Error::LockNotAvailable.into()),
            (Some(_), Wait::SkipLocked) => Ok(Grant::Skipped),
            (Some(holder), Wait::Block) => {
                // A holder that queued behind a waiter for its own lock would deadlock.
                if tuple.mode_of(session).is_none() {
                    self.locks.lock_tuple(session, position, mode)?;
                }
                Err(self.locks.wait_for(session, holder, position, Some(mode)))
            }
        }
    }

    /// The server waits here even with `NOWAIT` or `SKIP LOCKED`.
    fn await_later_versions(&mut self, session: Session, mut position: usize, mode: Mode) -> Progress<Grant> {
        while let Some(next) = self.heap[position].next {
            if self.heap[next].is_superseded_for(mode) {
                return Ok(Grant::Superseded);
            }
            if let Some(holder) = self.oldest(self.heap[next].rivals(session, mode)) {
                return Err(self.locks.wait_for(session, holder, next, Some(mode)));
            }
            position = next;
        }
        Ok(Grant::Granted)
    }

    /// A row's holders are awaited one at a time, in the order of their transaction IDs.
    fn oldest(&self, holders: impl Iterator<Item = Session>) -> Option<Session> {
        holders.min_by_key(|holder| self.transactions[*holder].xid)
    }
}
