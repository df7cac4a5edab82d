//! A cache server with TTLs, LRU eviction and per-key locks. It restarts empty.

use super::message::{HOT_KEY, Item, Key, Message, Read, Timer};
use super::meter::Meter;
use super::operations::EXPIRE;
use super::settings::{BACKLOG_MAX, Settings, Strategy};
use faultline_components::load::Pool;
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, Serialize)]
pub struct Cached {
    pub item: Item,
    pub expires: LocalTime,
    /// Its rank in the LRU order.
    used: u64,
}

/// The mutex that guards the load of a key.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Lock {
    pub holder: NodeId,
    token: Read,
    pub(super) expires: Option<LocalTime>,
}

impl Lock {
    pub fn is_held(&self, now: LocalTime) -> bool {
        self.expires.is_none_or(|expires| now < expires)
    }
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Lookup {
    from: NodeId,
    read: Read,
    again: bool,
}

#[derive(Clone, Serialize)]
pub struct Cache {
    #[serde(skip)]
    pub settings: Settings,
    pub entries: BTreeMap<Key, Cached>,
    /// The least recently used first.
    by_use: BTreeMap<u64, Key>,
    by_expiry: BTreeSet<(LocalTime, Key)>,
    pub locks: BTreeMap<Key, Lock>,
    /// The lookup queue, used only if the server's throughput is limited.
    lookups: Pool<Lookup>,
    #[serde(skip)]
    pub(super) meter: Meter,
    #[serde(skip)]
    pub(super) hits: u32,
}

impl Cache {
    /// The most recently used first.
    pub fn recent(&self) -> impl Iterator<Item = (Key, &Cached)> {
        self.by_use.values().rev().filter_map(|key| Some((*key, self.entries.get(key)?)))
    }

    pub fn waiting(&self) -> usize {
        self.lookups.waiting.len()
    }

    /// How many entries have expired and are still stored.
    pub(super) fn expired(&self, now: LocalTime) -> u32 {
        self.by_expiry.iter().take_while(|(expires, _)| *expires <= now).count() as u32
    }

    pub(super) fn first_expiry(&self) -> Option<LocalTime> {
        self.by_expiry.first().map(|(expires, _)| *expires)
    }

    /// Under stale-while-revalidate the expiry is only logical, so the server never drops an entry.
    pub fn is_gone(&self, expires: LocalTime, now: LocalTime) -> bool {
        expires <= now && self.settings.strategy != Strategy::ServeStale
    }

    fn remove(&mut self, key: Key) -> Option<Cached> {
        let cached = self.entries.remove(&key)?;
        self.by_use.remove(&cached.used);
        self.by_expiry.remove(&(cached.expires, key));
        Some(cached)
    }

    fn insert(&mut self, key: Key, item: Item, expires: LocalTime) {
        let used = self.by_use.last_key_value().map_or(0, |(last, _)| last + 1);
        self.entries.insert(key, Cached { item, expires, used });
        self.by_use.insert(used, key);
        self.by_expiry.insert((expires, key));
    }

    /// The entry to evict: an expired one, or else the least recently used.
    pub fn victim(&self, now: LocalTime) -> Option<Key> {
        let expired = self.by_expiry.first().filter(|(expires, _)| self.is_gone(*expires, now)).map(|(_, key)| *key);
        expired.or_else(|| self.by_use.values().next().copied().filter(|_| self.settings.evicts))
    }

    /// Whether storing the key needs an eviction.
    pub fn is_full_for(&self, key: Key) -> bool {
        !self.entries.contains_key(&key) && self.entries.len() >= self.settings.size as usize
    }

    fn fill(&mut self, key: Key, item: Item, ttl: Span, now: LocalTime) {
        let replaced = if self.is_full_for(key) { self.victim(now) } else { Some(key) };
        if let Some(replaced) = replaced {
            self.remove(replaced);
            self.insert(key, item, now.after(ttl));
        }
    }

    fn get(&mut self, lookup: Lookup, turn: &mut Turn<Cache>) {
        self.meter.record(turn.now(), self.settings.cache_capacity(), self.waiting());
        match self.settings.cache_capacity() {
            None => self.look_up(lookup, turn),
            Some(_) if self.waiting() >= BACKLOG_MAX => {
                turn.send_connected(lookup.from, Message::Overloaded(lookup.read));
            }
            Some(capacity) => {
                if let Some(worker) = self.lookups.offer(lookup) {
                    turn.set(Timer::Work(worker), capacity.time);
                }
            }
        }
    }

    fn look_up(&mut self, Lookup { from, read, again }: Lookup, turn: &mut Turn<Cache>) {
        let now = turn.now();
        let response = match self.remove(read.key).filter(|cached| !self.is_gone(cached.expires, now)) {
            Some(Cached { item, expires, .. }) => {
                self.insert(read.key, item, expires);
                self.hits += 1;
                Message::Hit { read, again, item, left: expires.since(now) }
            }
            None => Message::Miss { read, again },
        };
        turn.send_connected(from, response);
    }

    /// Redis's `SET … NX PX`.
    fn lock(&mut self, holder: NodeId, token: Read, turn: &mut Turn<Cache>) {
        let now = turn.now();
        let ttl = self.settings.lock_ttl;
        if self.locks.get(&token.key).is_some_and(|lock| lock.is_held(now)) {
            return turn.send_connected(holder, Message::Busy(token));
        }
        self.locks.insert(token.key, Lock { holder, token, expires: (ttl > Span::ZERO).then(|| now.after(ttl)) });
        turn.send_connected(holder, Message::Locked(token));
    }

    /// Preloads this server's lowest keys, as many as fit, with the lowest as the most recently used.
    fn warm_up(&mut self, turn: &Turn<Cache>) {
        let settings = self.settings;
        let own = (1..=settings.keys).filter(|key| settings.belongs(*key, turn.me()));
        for key in own.take(settings.size as usize).collect::<Vec<_>>().into_iter().rev() {
            let left = settings.jittered(settings.warm, turn.draw("warm", &[key.into()]));
            self.insert(key, Item { is_row: true, took: settings.load_time, loaded_by: 0 }, turn.now().after(left));
        }
    }
}

impl Role for Cache {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Cache>) -> Cache {
        let mut cache = Cache {
            settings: *settings,
            entries: BTreeMap::new(),
            by_use: BTreeMap::new(),
            by_expiry: BTreeSet::new(),
            locks: BTreeMap::new(),
            lookups: Pool::new(1),
            meter: Meter::default(),
            hits: 0,
        };
        if turn.now() == LocalTime::default() && settings.warm > Span::ZERO {
            cache.warm_up(turn);
        }
        cache
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Cache>) {
        match *message {
            Message::Get { read, again } => self.get(Lookup { from, read, again }, turn),
            Message::Fill { read, item, ttl } => self.fill(read.key, item, ttl, turn.now()),
            Message::Lock(token) => self.lock(from, token, turn),
            Message::Unlock(token) if self.locks.get(&token.key).is_some_and(|lock| lock.token == token) => {
                self.locks.remove(&token.key);
            }
            Message::Inserted(key) => {
                self.remove(key);
                turn.send_connected(from, Message::Noted(key));
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Cache>) {
        let (Timer::Work(worker), Some(capacity)) = (*timer, self.settings.cache_capacity()) else { return };
        if let Some(lookup) = self.lookups.finish(worker) {
            self.look_up(lookup, turn);
        }
        if let Some((worker, _)) = self.lookups.start_next() {
            turn.set(Timer::Work(worker), capacity.time);
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Cache>) -> bool {
        let now = turn.now();
        let fresh = self.entries.get(&HOT_KEY).filter(|cached| now < cached.expires);
        let Some(&Cached { item, .. }) = fresh.filter(|_| key == EXPIRE && self.settings.is_sandbox) else {
            return false;
        };

        self.fill(HOT_KEY, item, Span::ZERO, now);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.waiting(), self.entries.len()) {
            (0, 0) => NodeStatus::new("Empty", "空", StatusKind::Idle),
            (0, _) => NodeStatus::new("Up", "正常", StatusKind::Idle),
            _ => NodeStatus::new("Queueing", "排队中", StatusKind::Waiting),
        }
    }
}
