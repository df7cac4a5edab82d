//! A service instance. A read checks the Bloom filter, then the cache, and after a miss waits for a *flight*:
//!
//! ```text
//! none, early refresh   a flight of its own     load, fill
//! singleflight          the process's flight    load, fill
//! lock, serve stale     the process's flight    lock, double-check, load, fill, unlock
//!                                               or, if the lock is taken: sleep, check again, lock …
//! ```
//!
//! Early refresh and stale-while-revalidate also start background flights after a hit.

use super::bloom::Bloom;
use super::message::{Found, HOT_KEY, Item, Key, Message, Read, Reply, Timer};
use super::settings::{HotKey, Mistake, Settings, Strategy};
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The retry delay when the lock is taken.
pub const SLEEP: Span = Span::millis(50);

/// The TTL of the hot key in the in-process cache.
const LOCAL_TTL: Span = Span::seconds(1);

const GUESSED_DELTA: Span = Span::millis(1);

/// The number of values of the coarse random generator: 0, 0.01 … 0.99.
const COARSE_VALUES: u64 = 100;

/// One attempt to load a key into the cache, identified by the read that started it.
#[derive(Clone, Debug, Serialize)]
pub struct Flight {
    /// The cache server for the lock and the fill, or `None` if it is unreachable.
    server: Option<NodeId>,
    /// The waiting reads with their deadlines, oldest first.
    waiters: VecDeque<(LocalTime, Read)>,
    has_lock: bool,
    loading_since: Option<LocalTime>,
}

#[derive(Clone, Serialize)]
pub struct Instance {
    #[serde(skip)]
    pub settings: Settings,
    pub filter: Option<Arc<Bloom>>,
    /// When the hot key expires from the in-process cache.
    local_until: Option<LocalTime>,
    /// The reads and flights that await each cache server's response.
    asked: BTreeMap<NodeId, BTreeSet<Read>>,
    flights: BTreeMap<Read, Flight>,
    /// The flight that further reads of a key join.
    shared: BTreeMap<Key, Read>,
    /// The rate limiter's sliding window: the start times of the loads within one query time.
    recent_loads: VecDeque<LocalTime>,
    /// Totals for the card: reads, those that the filter stopped, and queries.
    #[serde(skip)]
    pub(super) reads: u32,
    #[serde(skip)]
    pub(super) filtered: u32,
    #[serde(skip)]
    pub(super) loads: u32,
}

fn respond(read: Read, reply: Reply, turn: &mut Turn<Instance>) {
    turn.send_connected(Settings::CLIENTS, Message::Response { read, reply });
}

fn reads_of(key: Key) -> RangeInclusive<Read> {
    Read { key, number: 0, retries: 0, exists: false }..=Read { key, number: u32::MAX, retries: u8::MAX, exists: true }
}

impl Instance {
    /// Whether the flight's query has timed out. It is checked lazily, so it needs no timer.
    pub fn has_given_up(&self, id: Read, now: LocalTime) -> bool {
        let since = self.flights.get(&id).and_then(|flight| flight.loading_since);
        since.is_some_and(|since| now.since(since) > self.settings.timeout)
    }

    /// The number of queries in flight for the key.
    pub fn loads_of(&self, key: Key, now: LocalTime) -> usize {
        let loading = self.flights.range(reads_of(key)).filter(|(_, flight)| flight.loading_since.is_some());
        loading.filter(|(id, _)| !self.has_given_up(**id, now)).count()
    }

    /// The numbers of the reads that wait for a load at this instant.
    pub(super) fn waiting_reads(&self, now: LocalTime) -> Vec<u32> {
        let waiters = self.flights.values().flat_map(|flight| &flight.waiters);
        waiters.filter(|(until, _)| now < *until).map(|(_, read)| read.number).collect()
    }

    pub(super) fn waiters(&self, now: LocalTime) -> usize {
        self.flights.values().flat_map(|flight| &flight.waiters).filter(|(until, _)| now < *until).count()
    }

    pub(super) fn has_lock(&self) -> bool {
        self.flights.values().any(|flight| flight.has_lock)
    }

    fn read(&mut self, read: Read, turn: &mut Turn<Instance>) {
        self.reads += 1;
        if self.filter.as_ref().is_some_and(|filter| !filter.may_have(read.key)) {
            self.filtered += 1;
            respond(read, Reply::Filtered, turn);
        } else if read.key == HOT_KEY && self.local_until.is_some_and(|until| turn.now() < until) {
            respond(read, Reply::Value, turn);
        } else {
            self.send_to_cache(self.settings.home(read), read, Message::Get { read, again: false }, turn);
        }
    }

    fn send_to_cache(&mut self, server: NodeId, read: Read, message: Message, turn: &mut Turn<Instance>) {
        self.asked.entry(server).or_default().insert(read);
        turn.send_connected(server, message);
    }

    fn hit(&mut self, server: NodeId, read: Read, item: Item, left: Span, turn: &mut Turn<Instance>) {
        respond(read, item.reply(), turn);
        if read.key == HOT_KEY && item.is_row && self.settings.hot_key == HotKey::Local {
            self.local_until = Some(turn.now().after(LOCAL_TTL));
        }
        let refreshes = match self.settings.strategy {
            Strategy::EarlyRefresh => self.lead_time(read, item, turn).is_none_or(|lead_time| lead_time >= left),
            Strategy::ServeStale => left == Span::ZERO,
            Strategy::None | Strategy::Singleflight | Strategy::Lock => false,
        };
        if refreshes && self.joinable(read.key, turn.now()).is_none() {
            self.begin(read, Some(server), VecDeque::new(), turn);
        }
    }

    /// −δ · β · ln(random): how long before the expiry this read would refresh, or `None` for infinity.
    fn lead_time(&self, read: Read, item: Item, turn: &Turn<Instance>) -> Option<Span> {
        let Settings { mistake, beta, .. } = self.settings;
        let delta = if mistake == Mistake::GuessedDelta { GUESSED_DELTA } else { item.took };
        let sampler = if mistake == Mistake::OneThrow { item.loaded_by } else { read.number };
        let mean = Span::micros(delta.as_micros() * u64::from(beta) / 100);
        let mut draw = turn.draw("refresh", &[read.key.into(), sampler.into()]);
        if mistake == Mistake::ZeroThrow {
            match one_of(draw, COARSE_VALUES) {
                0 => return None,
                // The distribution takes the logarithm of the random value's complement.
                value => draw = !(u64::MAX / COARSE_VALUES * value),
            }
        }
        Some(Distribution::Exponential { mean }.sample(draw))
    }

    fn joinable(&mut self, key: Key, now: LocalTime) -> Option<&mut Flight> {
        let id = self.shared.get(&key).filter(|id| !self.has_given_up(**id, now))?;
        self.flights.get_mut(id)
    }

    fn miss(&mut self, server: Option<NodeId>, read: Read, turn: &mut Turn<Instance>) {
        let waiter = (turn.now().after(self.settings.timeout), read);
        match self.joinable(read.key, turn.now()) {
            Some(flight) => flight.waiters.push_back(waiter),
            None => self.begin(read, server, [waiter].into(), turn),
        }
    }

    fn begin(
        &mut self,
        id: Read,
        server: Option<NodeId>,
        waiters: VecDeque<(LocalTime, Read)>,
        turn: &mut Turn<Instance>,
    ) {
        self.flights.insert(id, Flight { server, waiters, has_lock: false, loading_since: None });
        if self.settings.strategy.shares() {
            self.shared.insert(id.key, id);
        }
        match server {
            Some(server) if self.settings.strategy.locks() => self.send_to_cache(server, id, Message::Lock(id), turn),
            _ => self.load(id, turn),
        }
    }

    fn locked(&mut self, server: NodeId, id: Read, turn: &mut Turn<Instance>) {
        let Some(flight) = self.flights.get_mut(&id) else { return };
        flight.has_lock = true;
        match self.settings.mistake {
            Mistake::NoSecondLook => self.load(id, turn),
            // Double-check: the previous holder may have filled the cache since the miss.
            _ => self.send_to_cache(server, id, Message::Get { read: id, again: true }, turn),
        }
    }

    fn busy(&mut self, id: Read, turn: &mut Turn<Instance>) {
        let Some(Flight { waiters, .. }) = self.flights.get_mut(&id) else { return };
        while waiters.front().is_some_and(|(until, _)| *until <= turn.now()) {
            waiters.pop_front();
        }
        if waiters.is_empty() { self.end(id, Reply::Error, turn) } else { turn.set(Timer::Sleep(id), SLEEP) }
    }

    fn double_checked(&mut self, server: NodeId, id: Read, found: Option<(Item, Span)>, turn: &mut Turn<Instance>) {
        let Some(&Flight { has_lock, .. }) = self.flights.get(&id) else { return };
        match found {
            Some((item, left)) if left > Span::ZERO || !has_lock => self.end(id, item.reply(), turn),
            _ if has_lock => self.load(id, turn),
            _ => self.send_to_cache(server, id, Message::Lock(id), turn),
        }
    }

    /// Admits a load if it fits in this instance's share of the database's capacity.
    fn admits(&mut self, now: LocalTime) -> bool {
        let Settings { connections, instances, load_time, .. } = self.settings;
        while self.recent_loads.front().is_some_and(|began| now.since(*began) >= load_time) {
            self.recent_loads.pop_front();
        }
        let has_room = self.recent_loads.len() < (connections / u32::from(instances)) as usize;
        self.recent_loads.extend(has_room.then_some(now));
        has_room
    }

    fn load(&mut self, id: Read, turn: &mut Turn<Instance>) {
        if self.settings.limits_loads && !self.admits(turn.now()) {
            return self.end(id, Reply::Refused, turn);
        }
        let Some(flight) = self.flights.get_mut(&id) else { return };
        flight.loading_since = Some(turn.now());
        self.loads += 1;
        turn.send_connected(self.settings.database(), Message::Load(id));
    }

    fn loaded(&mut self, id: Read, found: Found, turn: &mut Turn<Instance>) {
        let settings = self.settings;
        let now = turn.now();
        let found = if self.has_given_up(id, now) { Found::Failed } else { found };
        let Some(flight) = self.flights.get_mut(&id) else { return };
        let (reply, ttl) = match found {
            Found::Row => (Reply::Value, settings.jittered(settings.ttl, turn.draw("jitter", &[id.number.into()]))),
            Found::NoRow => (Reply::NotFound, settings.empty_ttl),
            Found::Failed if settings.mistake == Mistake::ErrorCached => (Reply::Error, settings.ttl),
            Found::Failed => (Reply::Error, Span::ZERO),
        };
        if let (Some(server), Some(since)) = (flight.server.filter(|_| ttl > Span::ZERO), flight.loading_since) {
            let item = Item { is_row: found == Found::Row, took: now.since(since), loaded_by: id.number };
            turn.send_connected(server, Message::Fill { read: id, item, ttl });
        }
        let retries_alone = found == Found::Failed && settings.mistake == Mistake::RetryAlone;
        let has_joiners = flight.waiters.len() > 1;
        let alone = if retries_alone && has_joiners { flight.waiters.split_off(1) } else { VecDeque::new() };
        let server = flight.server;
        self.end(id, reply, turn);
        for waiter @ (_, read) in alone {
            self.begin(read, server, [waiter].into(), turn);
        }
    }

    /// Ends the flight and sends the same response to every read that is still waiting.
    fn end(&mut self, id: Read, reply: Reply, turn: &mut Turn<Instance>) {
        let Some(flight) = self.flights.remove(&id) else { return };
        if self.shared.get(&id.key) == Some(&id) {
            self.shared.remove(&id.key);
        }
        if let Some(server) = flight.server.filter(|_| flight.has_lock) {
            turn.send_connected(server, Message::Unlock(id));
        }
        let now = turn.now();
        for (_, read) in flight.waiters.into_iter().filter(|(until, _)| now < *until) {
            respond(read, reply, turn);
        }
    }

    /// A read tries its fallback server, if any. Otherwise it bypasses the cache and the lock, as a flight does.
    fn unreachable(&mut self, server: NodeId, read: Read, turn: &mut Turn<Instance>) {
        if let Some(flight) = self.flights.get_mut(&read) {
            flight.server = None;
            return self.load(read, turn);
        }
        match self.settings.second_home(read).filter(|second| *second != server) {
            Some(second) => self.send_to_cache(second, read, Message::Get { read, again: false }, turn),
            None => self.miss(None, read, turn),
        }
    }

    fn on_cache_response(&mut self, server: NodeId, message: Message, turn: &mut Turn<Instance>) {
        match message {
            Message::Hit { read, again: false, item, left } => self.hit(server, read, item, left, turn),
            Message::Hit { read, item, left, .. } => self.double_checked(server, read, Some((item, left)), turn),
            Message::Miss { read, again: false } => self.miss(Some(server), read, turn),
            Message::Miss { read, .. } => self.double_checked(server, read, None, turn),
            Message::Locked(id) => self.locked(server, id, turn),
            Message::Busy(id) => self.busy(id, turn),
            Message::Overloaded(read) => self.unreachable(server, read, turn),
            _ => {}
        }
    }
}

impl Role for Instance {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = (Settings, Option<Arc<Bloom>>);

    fn start((settings, filter): &Self::Setup, turn: &mut Turn<Instance>) -> Instance {
        Instance {
            settings: *settings,
            // After a restart, the initial filter could be missing a newer row.
            filter: filter.clone().filter(|_| turn.now() == LocalTime::default()),
            local_until: None,
            asked: BTreeMap::new(),
            flights: BTreeMap::new(),
            shared: BTreeMap::new(),
            recent_loads: VecDeque::new(),
            reads: 0,
            filtered: 0,
            loads: 0,
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Instance>) {
        match *message {
            Message::Read(read) => self.read(read, turn),
            Message::Loaded { read, found } => self.loaded(read, found, turn),
            Message::Inserted(key) => {
                if let Some(filter) = &mut self.filter {
                    Arc::make_mut(filter).add(key);
                }
                turn.send_connected(from, Message::Noted(key));
            }
            Message::Hit { read, .. }
            | Message::Miss { read, .. }
            | Message::Locked(read)
            | Message::Busy(read)
            | Message::Overloaded(read)
                if self.asked.get_mut(&from).is_some_and(|asked| asked.remove(&read)) =>
            {
                self.on_cache_response(from, *message, turn);
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Instance>) {
        let Timer::Sleep(id) = *timer else { return };
        let Some(server) = self.flights.get(&id).and_then(|flight| flight.server) else { return };
        let checks_cache = self.settings.mistake != Mistake::NoSecondLook;
        self.send_to_cache(
            server,
            id,
            if checks_cache { Message::Get { read: id, again: true } } else { Message::Lock(id) },
            turn,
        );
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Instance>) {
        for read in self.asked.remove(&peer).unwrap_or_default() {
            self.unreachable(peer, read, turn);
        }
        if peer == self.settings.database() {
            let loading = self.flights.iter().filter(|(_, flight)| flight.loading_since.is_some());
            for id in loading.map(|(id, _)| *id).collect::<Vec<_>>() {
                self.loaded(id, Found::Failed, turn);
            }
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.flights.values().next() {
            None => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            Some(Flight { has_lock: true, .. }) => NodeStatus::new("Loading", "回源中", StatusKind::Holding),
            Some(Flight { loading_since: Some(_), .. }) => NodeStatus::new("Loading", "回源中", StatusKind::Busy),
            Some(_) => NodeStatus::new("Waiting", "等锁", StatusKind::Waiting),
        }
    }
}
