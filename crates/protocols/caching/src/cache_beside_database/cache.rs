//! The cache server: memcached, with leases implemented by its meta commands.
//!
//! Three features are borrowed from Redis: an atomic version check (as in a Lua script), asynchronous replication, and
//! invalidation messages for client-side caches.

use super::is_first_start;
use super::message::{Call, Key, Message, Row};
use super::settings::{Local, Mistake, SecondCache, Settings};
use super::strategy::Strategy;
use faultline_components::memcached::Memcached;
use faultline_components::memcached::meta::{Command, Lease, Reply};
use faultline_components::{NoTimer, Word};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// The custom fault that evicts the readers' key.
pub const EVICT: &str = "evict";
/// The custom fault that fails over to a cache server.
pub const TAKE_OVER: &str = "take-over";

/// Facebook issues one lease per key every 10 seconds.
const LEASE_SECONDS: i64 = 10;
/// Room for every [`Key`].
const ITEMS_MAX: u32 = 3;

#[derive(Clone, Serialize)]
pub struct Cache {
    #[serde(skip)]
    pub(super) settings: Settings,
    pub(super) memory: Memcached,
    /// Readers that may have the key in their local cache.
    tracked: SortedSet<NodeId>,
}

impl Key {
    pub fn name(self) -> &'static str {
        match self {
            Key::Product => "product",
            Key::List => "list",
            Key::Marker => "marker",
        }
    }
}

fn encode(Row { price, version }: Row) -> Word {
    format!("{price} {version}").into()
}

/// Returns `None` for the empty item that represents a lease.
fn decode(value: &str) -> Option<Row> {
    let (price, version) = value.split_once(' ')?;
    Some(Row { price: price.parse().ok()?, version: version.parse().ok()? })
}

impl Cache {
    /// The cached row, unless it has expired.
    pub fn row(&self, key: Key, now: LocalTime) -> Option<Row> {
        decode(self.memory.peek(key.name(), now)?)
    }

    /// Whether the key has an outstanding lease.
    pub fn is_leased(&self, key: Key, now: LocalTime) -> bool {
        self.memory.peek(key.name(), now).is_some_and(|value| value.is_empty())
    }

    /// `mg key v c`, with `N10` for a lease.
    fn get(&mut self, from: NodeId, call: Call, now: LocalTime) -> Message {
        if self.settings.local != Local::Off {
            self.tracked.insert(from);
        }
        let is_marked = self.memory.peek(Key::Marker.name(), now).is_some();
        let vivify = (self.settings.strategy == Strategy::Lease).then_some(LEASE_SECONDS);
        let get = Command::Get { key: self.settings.read_key().name().into(), vivify, recache: None };
        let Reply::Value { value, unique, lease, .. } = self.memory.execute_meta(&get, now) else {
            return Message::Miss { call, token: None, is_marked };
        };
        match (decode(&value), lease) {
            (Some(row), _) => Message::Hit { row, call },
            (None, Some(Lease::Won)) => Message::Miss { call, token: Some(unique), is_marked },
            (None, _) => Message::Wait { call, is_marked },
        }
    }

    /// `ms key T60`, with `C` and the lease token if there is one. Returns whether the value was stored.
    fn store(&mut self, key: Key, value: Word, token: Option<u64>, seconds: u64, now: LocalTime) -> bool {
        let key = key.name().into();
        let expires = seconds as i64;
        self.memory.execute_meta(&Command::Set { key, value, expires, unique: token, or_stale: false }, now)
            == Reply::Done
    }

    /// `md key`, which also revokes the lease.
    fn delete(&mut self, key: Key, now: LocalTime) {
        if !(self.settings.mistake == Mistake::TokenKept && self.is_leased(key, now)) {
            self.memory.execute_meta(&Command::Delete { key: key.name().into() }, now);
        }
    }

    /// Handles a fill or a set. Returns whether the row was stored.
    fn try_store(&mut self, key: Key, row: Row, token: Option<u64>, seconds: u64, now: LocalTime) -> bool {
        let is_newer = self.row(key, now).is_none_or(|held| row.version > held.version);
        (is_newer || !self.settings.strategy.has_versions()) && self.store(key, encode(row), token, seconds, now)
    }

    fn respond_to_store(&mut self, to: NodeId, call: Call, key: Key, is_stored: bool, turn: &mut Turn<Cache>) {
        turn.send(to, if is_stored { Message::Stored { call } } else { Message::Refused { call } });
        if is_stored {
            self.propagate(key, turn);
        }
    }

    /// Notifies client-side caches and the replica, after the change has been acknowledged.
    fn propagate(&mut self, key: Key, turn: &mut Turn<Cache>) {
        if key == self.settings.read_key() {
            for reader in std::mem::take(&mut self.tracked).iter() {
                turn.send(*reader, Message::Invalidate);
            }
        }
        if self.settings.second_cache == SecondCache::Replica && turn.me() == self.settings.cache() {
            turn.send_connected(NodeId(turn.me().0 + 1), Message::Replicate { key, row: self.row(key, turn.now()) });
        }
    }
}

impl Role for Cache {
    type Message = Message;
    type Timer = NoTimer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Cache>) -> Cache {
        let memory = Memcached::started(turn.now(), turn.wall(), ITEMS_MAX);
        let mut cache = Cache { settings: *settings, memory, tracked: SortedSet::new() };
        let is_spare = turn.me() != settings.cache() && settings.second_cache != SecondCache::Replica;
        if settings.is_cached && !is_spare && is_first_start(turn) {
            for key in [Key::Product, settings.read_key()] {
                cache.store(key, encode(settings.first_row()), None, settings.ttl_seconds(), turn.now());
            }
        }
        cache
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Cache>) {
        let now = turn.now();
        let ttl = self.settings.ttl_seconds();
        match *message {
            Message::Get { call } => turn.send(from, self.get(from, call, now)),
            Message::Fill { row, call, token } => {
                let key = self.settings.read_key();
                let ttl = if self.settings.mistake == Mistake::NoTtl { 0 } else { ttl };
                let is_stored = self.try_store(key, row, token, ttl, now);
                self.respond_to_store(from, call, key, is_stored, turn);
            }
            Message::Set { row, call } => {
                let is_stored = self.try_store(Key::Product, row, None, ttl, now);
                self.respond_to_store(from, call, Key::Product, is_stored, turn);
            }
            Message::Delete { call } => {
                self.delete(Key::Product, now);
                turn.send(from, Message::Deleted { call });
                self.propagate(Key::Product, turn);
            }
            Message::Mark { call } => {
                self.store(Key::Marker, "set".into(), None, ttl, now);
                turn.send(from, Message::Stored { call });
            }
            Message::Unmark => self.delete(Key::Marker, now),
            Message::Replicate { key, row } => {
                match row {
                    Some(row) => drop(self.store(key, encode(row), None, ttl, now)),
                    None => self.delete(key, now),
                }
                self.propagate(key, turn);
            }
            _ => {}
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Cache>) -> bool {
        let read_key = self.settings.read_key();
        match key {
            EVICT if self.memory.peek(read_key.name(), turn.now()).is_some() => {
                self.memory.evict(read_key.name());
                self.propagate(read_key, turn);
            }
            TAKE_OVER => {
                if self.settings.second_cache == SecondCache::Flushed {
                    for key in [Key::Product, Key::List, Key::Marker] {
                        self.memory.evict(key.name());
                    }
                }
                self.settings.clients().for_each(|client| turn.send(client, Message::Switch));
            }
            _ => return false,
        }
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.memory.kept(self.settings.read_key().name()).map(|value| decode(value)) {
            Some(Some(_)) => NodeStatus::new("Up", "正常", StatusKind::Idle),
            Some(None) => NodeStatus::new("Leased", "已发租约", StatusKind::Waiting),
            None => NodeStatus::new("Empty", "空", StatusKind::Idle),
        }
    }
}
