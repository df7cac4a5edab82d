//! Leases with the meta commands `mg`, `ms` and `md` of memcached 1.6.
//!
//! The first client to miss a key *wins* the right to fill it, with the CAS value as its lease token. A delete,
//! invalidation or write changes that value, so a stale fill is rejected.

use super::{Item, Memcached};
use crate::Word;
use faultline_protocol::prelude::*;

/// A meta command. Times are in seconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// `mg key v c`
    Get {
        key: Word,
        /// `N`: a miss leaves an empty item with this expiry time, and wins.
        vivify: Option<i64>,
        /// `R`: wins if the item has less than this left.
        recache: Option<i64>,
    },
    /// `ms key T`
    Set {
        key: Word,
        value: Word,
        expires: i64,
        /// `C`: only if the CAS value matches.
        unique: Option<u64>,
        /// `I`: with an older CAS value, store anyway and mark the item stale.
        or_stale: bool,
    },
    /// `md key`
    Delete { key: Word },
    /// `md key I`: the item stays, marked stale, and the next reader wins.
    Invalidate {
        key: Word,
        /// `T`: its new expiry time.
        expires: Option<i64>,
        /// `x`: an empty item takes its place. Memcached 1.6.18 does not know this flag yet.
        empties: bool,
    },
}

/// The response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Reply {
    /// `VA`, with `X` if it is stale.
    Value { value: Word, unique: u64, is_stale: bool, lease: Option<Lease> },
    /// `EN`
    Miss,
    /// `HD`
    Done,
    /// `EX`: the CAS value differs.
    Exists,
    /// `NF`
    NotFound,
}

/// The holder of an item's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Lease {
    /// `W`: this client.
    Won,
    /// `Z`: an earlier client.
    Taken,
}

impl Memcached {
    /// Executes a meta command at the given monotonic time.
    pub fn execute_meta(&mut self, command: &Command, now: LocalTime) -> Reply {
        let (Command::Get { key, .. }
        | Command::Set { key, .. }
        | Command::Delete { key }
        | Command::Invalidate { key, .. }) = command;
        match (command, self.find(key, now)) {
            (Command::Get { vivify: None, .. }, None) => Reply::Miss,
            (Command::Get { vivify: Some(expires), .. }, None) => {
                self.store(None, key, &Word::from(""), *expires, now);
                self.latest().read_with_lease(true)
            }
            (Command::Get { recache, .. }, Some(at)) => {
                let soon = recache.and_then(|seconds| self.gone_from(seconds, now));
                let ends_soon = self.touch(at).gone_from.zip(soon).is_some_and(|(end, soon)| end < soon);
                self.latest().read_with_lease(ends_soon)
            }
            (Command::Set { value, expires, unique: None, .. }, found) => {
                self.store(found, key, value, *expires, now);
                Reply::Done
            }
            (_, None) => Reply::NotFound,
            (Command::Set { value, expires, unique: Some(unique), or_stale, .. }, Some(at)) => {
                let Item { unique: current, gone_from, is_leased, .. } = self.items[at];
                let is_stale = *or_stale && *unique < current;
                if *unique != current && !is_stale {
                    return Reply::Exists;
                }
                self.store(Some(at), key, value, *expires, now);
                if is_stale {
                    let item = self.latest();
                    item.is_stale = true;
                    item.gone_from = gone_from;
                    item.is_leased = is_leased;
                }
                Reply::Done
            }
            (Command::Delete { .. }, found) => {
                self.delete(found);
                Reply::Done
            }
            (Command::Invalidate { expires, empties, .. }, Some(at)) => {
                let new_end = expires.map(|expires| self.gone_from(expires, now));
                self.last_unique += 1;
                let item = &mut self.items[at];
                if *empties {
                    item.value = Word::from("");
                    item.gone_from = None;
                }
                item.gone_from = new_end.unwrap_or(item.gone_from);
                item.unique = self.last_unique;
                item.is_stale = true;
                item.is_leased = false;
                Reply::Done
            }
        }
    }

    /// The item that was just stored or used.
    fn latest(&mut self) -> &mut Item {
        let last = self.items.len() - 1;
        &mut self.items[last]
    }
}

impl Item {
    /// The first reader of an item that is stale or due for a refresh wins the lease.
    fn read_with_lease(&mut self, is_due: bool) -> Reply {
        let lease = if self.is_leased { Some(Lease::Taken) } else { (is_due || self.is_stale).then_some(Lease::Won) };
        self.is_leased = lease.is_some();
        Reply::Value { value: self.value.clone(), unique: self.unique, is_stale: self.is_stale, lease }
    }
}
