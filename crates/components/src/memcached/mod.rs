//! A memcached model: an in-memory cache with TTLs, CAS values and LRU eviction.
//!
//! The clock counts whole seconds from startup, so an item may expire up to a second early. An expiry time above 30
//! days is a Unix timestamp. Any item may be evicted, and a restart loses all data.
//!
//! [`Memcached`] is the state machine, [`meta`] adds leases, and [`server::Server`] is the role. `tests/conformance`
//! compares its responses with a real memcached. Sources: memcached's `doc/protocol.txt` and `doc/new_lru.txt`.

pub mod message;
pub mod meta;
pub mod server;
pub mod terms;
#[cfg(test)]
mod tests;

use super::Word;
use faultline_protocol::prelude::*;

/// The largest expiry time that is relative, in seconds: 30 days. A larger one is a Unix time.
pub const RELATIVE_SECONDS_MAX: i64 = 30 * 24 * 60 * 60;
/// The Unix time, in seconds, at which every run starts: midnight of 1 January 2026, UTC.
pub const RUN_START_UNIX_SECONDS: i64 = 1_767_225_600;

/// A command. Expiry times are in seconds: 0 means never, and a negative one expires immediately.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Command {
    /// Stores unconditionally.
    Set {
        key: Word,
        value: Word,
        expires: i64,
    },
    /// Stores only if the key does not exist.
    Add {
        key: Word,
        value: Word,
        expires: i64,
    },
    /// Stores only if the CAS value matches.
    Cas {
        key: Word,
        value: Word,
        expires: i64,
        unique: u64,
    },
    Get {
        key: Word,
    },
    /// Like `get`, but also returns the CAS value.
    Gets {
        key: Word,
    },
    Delete {
        key: Word,
    },
    /// Deletes only if the CAS value matches: `md` with the flag `C`.
    DeleteUnique {
        key: Word,
        unique: u64,
    },
}

impl Command {
    pub fn key(&self) -> &Word {
        match self {
            Command::Set { key, .. }
            | Command::Add { key, .. }
            | Command::Cas { key, .. }
            | Command::Get { key }
            | Command::Gets { key }
            | Command::Delete { key }
            | Command::DeleteUnique { key, .. } => key,
        }
    }
}

/// The response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Reply {
    Stored,
    /// `add`: the key exists.
    NotStored,
    /// `cas`, `md`: the CAS value differs.
    Exists,
    NotFound,
    Deleted,
    Value(Word),
    ValueWithUnique(Word, u64),
    /// `get`, `gets`: a cache miss (a bare `END`).
    Miss,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Item {
    key: Word,
    value: Word,
    /// The tick at which it expires, if any.
    gone_from: Option<LocalTime>,
    unique: u64,
    /// Invalidated, and still served with a mark that says so.
    is_stale: bool,
    /// A client holds the lease to fill it.
    is_leased: bool,
}

/// The server's state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Memcached {
    /// The monotonic startup time, from which ticks are counted.
    started: LocalTime,
    /// The wall-clock startup time, for absolute expiry times.
    started_wall: WallTime,
    /// The least recently used first.
    items: Vec<Item>,
    items_max: u32,
    last_unique: u64,
}

impl Memcached {
    /// An empty cache with a capacity of `items_max`, at least one.
    pub fn started(now: LocalTime, wall: WallTime, items_max: u32) -> Memcached {
        let items_max = items_max.max(1);
        Memcached { started: now, started_wall: wall, items: Vec::new(), items_max, last_unique: 0 }
    }

    /// Executes a command at the given monotonic time.
    pub fn execute(&mut self, command: &Command, now: LocalTime) -> Reply {
        let found = self.find(command.key(), now);
        match command {
            Command::Set { key, value, expires } => self.store(found, key, value, *expires, now),
            Command::Add { key, value, expires } => match found {
                Some(at) => {
                    self.touch(at);
                    Reply::NotStored
                }
                None => self.store(None, key, value, *expires, now),
            },
            Command::Cas { key, value, expires, unique } => match found {
                None => Reply::NotFound,
                Some(at) if self.items[at].unique != *unique => Reply::Exists,
                found => self.store(found, key, value, *expires, now),
            },
            Command::Get { .. } => found.map_or(Reply::Miss, |at| Reply::Value(self.touch(at).value.clone())),
            Command::Gets { .. } => found.map_or(Reply::Miss, |at| {
                let item = self.touch(at);
                Reply::ValueWithUnique(item.value.clone(), item.unique)
            }),
            Command::Delete { .. } => self.delete(found),
            Command::DeleteUnique { unique, .. } => match found {
                Some(at) if self.items[at].unique != *unique => Reply::Exists,
                found => self.delete(found),
            },
        }
    }

    /// Whether no items are stored, including expired ones.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Reads a value without updating the LRU order.
    pub fn peek(&self, key: &str, now: LocalTime) -> Option<&Word> {
        self.items.iter().find(|item| &*item.key == key && item.is_live(now)).map(|item| &item.value)
    }

    /// Reads a value even if it has expired but is not yet reclaimed.
    pub fn kept(&self, key: &str) -> Option<&Word> {
        self.items.iter().find(|item| &*item.key == key).map(|item| &item.value)
    }

    /// The remaining TTL; `None` if the key is missing or never expires.
    pub fn left(&self, key: &str, now: LocalTime) -> Option<Span> {
        let item = self.items.iter().find(|item| &*item.key == key && item.is_live(now))?;
        item.gone_from.map(|gone_from| gone_from.since(now))
    }

    /// Evicts a key and returns whether it existed.
    pub fn evict(&mut self, key: &str) -> bool {
        let before = self.items.len();
        self.items.retain(|item| &*item.key != key);
        self.items.len() < before
    }

    /// Finds an item, lazily removing it if expired.
    fn find(&mut self, key: &str, now: LocalTime) -> Option<usize> {
        let at = self.items.iter().position(|item| &*item.key == key)?;
        if self.items[at].is_live(now) {
            return Some(at);
        }
        self.items.remove(at);
        None
    }

    /// Makes an item the most recently used.
    fn touch(&mut self, at: usize) -> &Item {
        self.items[at..].rotate_left(1);
        &self.items[self.items.len() - 1]
    }

    fn store(&mut self, over: Option<usize>, key: &Word, value: &Word, expires: i64, now: LocalTime) -> Reply {
        if let Some(at) = over {
            self.items.remove(at);
        } else if self.items.len() >= self.items_max as usize {
            let expired = self.items.iter().position(|item| !item.is_live(now));
            self.items.remove(expired.unwrap_or(0));
        }
        self.last_unique += 1;
        let gone_from = self.gone_from(expires, now);
        let key = key.clone();
        let value = value.clone();
        let unique = self.last_unique;
        self.items.push(Item { key, value, gone_from, unique, is_stale: false, is_leased: false });
        Reply::Stored
    }

    fn delete(&mut self, found: Option<usize>) -> Reply {
        match found {
            Some(at) => {
                self.items.remove(at);
                Reply::Deleted
            }
            None => Reply::NotFound,
        }
    }

    /// Converts an expiry time to a tick.
    fn gone_from(&self, expires: i64, now: LocalTime) -> Option<LocalTime> {
        let ticks_now = (now.since(self.started).as_micros() / Span::seconds(1).as_micros()) as i64;
        let ticks = match expires {
            0 => return None,
            ..0 => ticks_now,
            1..=RELATIVE_SECONDS_MAX => ticks_now + expires,
            // A Unix timestamp, relative to the wall clock at startup.
            _ => expires - RUN_START_UNIX_SECONDS - self.started_wall.as_micros().div_euclid(1_000_000),
        };
        Some(self.started.after(Span::seconds(u64::try_from(ticks).unwrap_or(0).min(u64::from(u32::MAX)))))
    }
}

impl Item {
    fn is_live(&self, now: LocalTime) -> bool {
        self.gone_from.is_none_or(|gone_from| now < gone_from)
    }
}
