//! The cache: a memcached, whose own meta commands make the leases.
//!
//! What is built around one elsewhere is here too. Comparing versions is one step, as a script makes it in Redis; the
//! replica and the invalidations for readers' own copies are Redis's as well.

use super::is_first_start;
use super::message::{Call, Key, Message, Row};
use super::settings::{Local, Mistake, SecondCache, Settings};
use super::way::Way;
use faultline_components::memcached::Memcached;
use faultline_components::memcached::meta::{Command, Lease, Reply};
use faultline_components::{NoTimer, Word};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// The intervention that lets the readers' key go.
pub const EVICT: &str = "evict";
/// The intervention that sends all clients to a server.
pub const TAKE_OVER: &str = "take-over";

/// One token for a key in so many seconds, as at Facebook.
const LEASE_SECONDS: i64 = 10;
/// Room for every [`Key`].
const ITEMS_MAX: u32 = 3;

/// One cache server.
#[derive(Clone, Serialize)]
pub struct Cache {
    #[serde(skip)]
    pub(super) settings: Settings,
    pub(super) memory: Memcached,
    /// The readers that may keep a copy.
    tracked: SortedSet<NodeId>,
}

impl Key {
    /// As the cache spells it.
    pub fn name(self) -> &'static str {
        match self {
            Key::Product => "product",
            Key::List => "list",
            Key::Marker => "marker",
        }
    }
}

fn encoded(Row { price, version }: Row) -> Word {
    format!("{price} {version}").into()
}

/// None of the empty item that stands for a lease.
fn decoded(value: &str) -> Option<Row> {
    let (price, version) = value.split_once(' ')?;
    Some(Row { price: price.parse().ok()?, version: version.parse().ok()? })
}

impl Cache {
    /// What a reader would hit under a key.
    pub fn row(&self, key: Key, now: LocalTime) -> Option<Row> {
        decoded(self.memory.peek(key.name(), now)?)
    }

    /// Whether a lease is out for a key.
    pub fn is_leased(&self, key: Key, now: LocalTime) -> bool {
        self.memory.peek(key.name(), now).is_some_and(|value| value.is_empty())
    }

    /// `mg key v c`, with `N10` for a lease.
    fn get(&mut self, from: NodeId, call: Call, now: LocalTime) -> Message {
        if self.settings.local != Local::Off {
            self.tracked.insert(from);
        }
        let is_marked = self.memory.peek(Key::Marker.name(), now).is_some();
        let vivify = (self.settings.way == Way::Lease).then_some(LEASE_SECONDS);
        let get = Command::Get { key: self.settings.read_key().name().into(), vivify, recache: None };
        let Reply::Value { value, unique, lease, .. } = self.memory.execute_meta(&get, now) else {
            return Message::Miss { call, token: None, is_marked };
        };
        match (decoded(&value), lease) {
            (Some(row), _) => Message::Hit { row, call },
            (None, Some(Lease::Won)) => Message::Miss { call, token: Some(unique), is_marked },
            (None, _) => Message::Wait { call, is_marked },
        }
    }

    /// `ms key T60`, with `C` and the token of a lease. Says whether it was stored.
    fn store(&mut self, key: Key, value: Word, token: Option<u64>, seconds: u64, now: LocalTime) -> bool {
        let (key, expires) = (key.name().into(), seconds as i64);
        self.memory.execute_meta(&Command::Set { key, value, expires, unique: token, or_stale: false }, now)
            == Reply::Done
    }

    /// `md key`: it takes a lease with it.
    fn delete(&mut self, key: Key, now: LocalTime) {
        if !(self.settings.mistake == Mistake::TokenKept && self.is_leased(key, now)) {
            self.memory.execute_meta(&Command::Delete { key: key.name().into() }, now);
        }
    }

    /// A fill or a set. Says whether it was stored.
    fn offer(&mut self, key: Key, row: Row, token: Option<u64>, seconds: u64, now: LocalTime) -> bool {
        let is_newer = self.row(key, now).is_none_or(|held| row.version > held.version);
        (is_newer || !self.settings.way.has_versions()) && self.store(key, encoded(row), token, seconds, now)
    }

    fn reply_to_offer(&mut self, to: NodeId, call: Call, key: Key, is_stored: bool, turn: &mut Turn<Cache>) {
        turn.send(to, if is_stored { Message::Stored { call } } else { Message::Refused { call } });
        if is_stored {
            self.spread(key, turn);
        }
    }

    /// Tells of a change, after the one who made it has its reply.
    fn spread(&mut self, key: Key, turn: &mut Turn<Cache>) {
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
                cache.store(key, encoded(settings.first_row()), None, settings.ttl_seconds(), turn.now());
            }
        }
        cache
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Cache>) {
        let (now, ttl) = (turn.now(), self.settings.ttl_seconds());
        match *message {
            Message::Get { call } => turn.send(from, self.get(from, call, now)),
            Message::Fill { row, call, token } => {
                let (key, ttl) =
                    (self.settings.read_key(), if self.settings.mistake == Mistake::NoTtl { 0 } else { ttl });
                let is_stored = self.offer(key, row, token, ttl, now);
                self.reply_to_offer(from, call, key, is_stored, turn);
            }
            Message::Set { row, call } => {
                let is_stored = self.offer(Key::Product, row, None, ttl, now);
                self.reply_to_offer(from, call, Key::Product, is_stored, turn);
            }
            Message::Delete { call } => {
                self.delete(Key::Product, now);
                turn.send(from, Message::Deleted { call });
                self.spread(Key::Product, turn);
            }
            Message::Mark { call } => {
                self.store(Key::Marker, "set".into(), None, ttl, now);
                turn.send(from, Message::Stored { call });
            }
            Message::Unmark => self.delete(Key::Marker, now),
            Message::Replicate { key, row } => {
                match row {
                    Some(row) => drop(self.store(key, encoded(row), None, ttl, now)),
                    None => self.delete(key, now),
                }
                self.spread(key, turn);
            }
            _ => {}
        }
    }

    fn intervene(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Cache>) -> bool {
        let read_key = self.settings.read_key();
        match key {
            EVICT if self.memory.peek(read_key.name(), turn.now()).is_some() => {
                self.memory.evict(read_key.name());
                self.spread(read_key, turn);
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

    fn face(&self, _disk: &Diskless) -> Face {
        match self.memory.kept(self.settings.read_key().name()).map(|value| decoded(value)) {
            Some(Some(_)) => Face::new("Up", "正常", Mood::Idle),
            Some(None) => Face::new("Leased", "已发租约", Mood::Waiting),
            None => Face::new("Empty", "空", Mood::Idle),
        }
    }
}
