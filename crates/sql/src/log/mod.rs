//! A deadlock as a server has logged it.

mod answer;
mod words;

use crate::answer::Span;
use crate::explain::Locks;
use crate::run::position;
use faultline_database::{Deadlock, Engine};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Log {
    pub engine: Engine,
    /// Each waits for the next, and the last for the first.
    pub parties: Vec<Party>,
    pub victim: Option<usize>,
    /// MySQL 5.7 prints two transactions of any cycle, and no held lock of the first.
    pub is_abridged: bool,
    /// How many deadlocks the text has. This is the last that is whole.
    pub count: usize,
}

/// A transaction of the cycle.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Party {
    /// `T1`, or `P` and a process ID.
    pub name: String,
    /// The statement that waits, and the line on which it starts.
    pub statement: Option<(u32, String)>,
    /// Those that block another party. MySQL 8 also lists a request that another queues behind.
    pub holds: Vec<RecordLock>,
    pub request: Request,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    Record(RecordLock),
    /// PostgreSQL's wait for the transaction that has locked a row. Only the victim's has a place.
    Row(Option<Place>),
    Advisory(String),
    /// A lock that is not modelled, such as one on a table, in the log's words.
    Other(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// A table, or the unique index that an insert waits in.
    pub relation: String,
    pub tuple: String,
    pub is_index: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordLock {
    pub table: String,
    pub index: String,
    pub span: Span,
    pub is_exclusive: bool,
    pub is_waiting: bool,
    /// Empty if the log has no dump of them.
    pub records: Vec<LoggedRecord>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LoggedRecord {
    /// Its key as SQL, or `None` for the end of a page.
    pub key: Option<String>,
    pub is_deleted: bool,
    /// The bytes of each field. `None` is `NULL`.
    pub fields: Vec<Option<Vec<u8>>>,
}

impl Log {
    /// The party that this one waits for.
    pub fn blocker(&self, waiter: usize) -> &Party {
        &self.parties[(waiter + 1) % self.parties.len()]
    }

    /// The lock or the request that a party's request conflicts with, if the log shows it.
    pub fn obstacle(&self, waiter: usize) -> Option<&RecordLock> {
        let Request::Record(request) = &self.parties[waiter].request else { return None };
        self.blocker(waiter).holds.iter().find(|held| held.is_in_index_of(request))
    }

    /// Whether a deadlock of the model has a wait of the same kind, on the same index, for each party.
    pub(crate) fn is_like(&self, deadlock: &Deadlock) -> bool {
        let locks = Locks::of(&deadlock.before);
        let is_in_cycle = |session| deadlock.cycle.iter().any(|member| position(*member) == session);
        let mut waits =
            Vec::from_iter(locks.all.iter().map(|it| &it.lock).filter(|it| it.is_waiting && is_in_cycle(it.session)));

        // Those that say more choose first.
        let (vague, exact): (Vec<&Party>, Vec<&Party>) =
            self.parties.iter().partition(|it| it.request == Request::Row(None));
        let all_match = exact.into_iter().chain(vague).all(|party| {
            let found = waits.iter().position(|lock| match &party.request {
                Request::Record(logged) => {
                    let is_there = logged.table.eq_ignore_ascii_case(&lock.table)
                        && logged.index.eq_ignore_ascii_case(&lock.index);
                    is_there && (logged.span, logged.is_exclusive) == (lock.span, lock.is_exclusive)
                }
                Request::Row(Some(place)) if place.is_index => lock.is_implicit,
                Request::Row(Some(place)) => place.relation.eq_ignore_ascii_case(&lock.table),
                Request::Row(None) => !lock.table.is_empty(),
                Request::Advisory(_) => lock.table.is_empty(),
                Request::Other(_) => false,
            });
            found.map(|position| waits.remove(position)).is_some()
        });
        all_match && (self.is_abridged || waits.is_empty())
    }
}

impl RecordLock {
    fn is_in_index_of(&self, other: &RecordLock) -> bool {
        self.table == other.table && self.index == other.index
    }
}
