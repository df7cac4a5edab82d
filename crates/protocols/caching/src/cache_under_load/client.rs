//! An open-loop load generator: all clients in one node. Arrivals do not depend on earlier responses.

use super::message::{HOT_KEY, Key, Message, Read, Reply, Timer};
use super::operations::{BURST, READ};
use super::settings::{Popularity, Settings};
use faultline_components::load::arrivals;
use faultline_protocol::prelude::*;
use faultline_sim::random::{Zipf, one_of};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

/// How long an instance is avoided after a connection failure.
const AVOIDED_FOR: Span = Span::seconds(1);
/// The same in a sandbox, where a second lasts for hundreds of clicks.
const AVOIDED_IN_SANDBOX_FOR: Span = Span::millis(5);
/// A sandbox numbers its reads from the clock, to avoid those from before a crash. This keeps percentages within `u32`.
const FIRST_NUMBER_MAX: u64 = 40_000_000;

/// The size of the range of random IDs.
const RANDOM_IDS: u64 = 1_000_000_000;

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    pub settings: Settings,
    #[serde(skip)]
    zipf: Arc<Zipf>,
    /// Attempts in flight.
    awaited: BTreeSet<Read>,
    /// In deadline order. The first is in flight and owns the timer.
    deadlines: VecDeque<(LocalTime, Read)>,
    avoided: BTreeMap<NodeId, LocalTime>,
    /// The highest key that is known to exist.
    known: Key,
    /// The highest numbers of a successful read and of a read with a failed attempt.
    pub last_answered: u32,
    pub last_failed: Option<u32>,
    /// The first read that got “not found” for a row that was known to exist.
    pub denied: Option<Read>,
    #[serde(skip)]
    pub(super) tally: Tally,
    /// In a sandbox: the number of the latest read, and how many of its burst are still to come.
    #[serde(skip)]
    last_number: u32,
    #[serde(skip)]
    pub(super) unsent: u32,
}

/// The number of reads, and how their attempts ended. Kept only for the card.
#[derive(Clone, Copy, Default)]
pub(super) struct Tally {
    pub reads: u32,
    pub answered: u32,
    pub timed_out: u32,
    pub failed: u32,
}

impl Client {
    pub fn awaits(&self, read: Read) -> bool {
        self.awaited.contains(&read)
    }

    /// The last read that failed, unless a tenth of all reads have succeeded since.
    pub(super) fn unrecovered(&self) -> Option<u32> {
        self.last_failed.filter(|failed| self.last_answered < failed + self.settings.requests.div_ceil(10))
    }

    fn key(&self, number: u32, turn: &Turn<Client>) -> Key {
        let Settings { keys, absent, .. } = self.settings;
        let draw = turn.draw("key", &[number.into()]);
        let absent_among = |reads: u32| reads * absent / 100;
        if absent_among(number) > absent_among(number - 1) {
            let beyond = if self.settings.has_random_ids { 1 + one_of(draw, RANDOM_IDS) as u32 } else { 0 };
            return self.settings.next_key() + beyond;
        }
        let earlier = number - 1 - absent_among(number);
        match self.settings.popularity {
            Popularity::InTurn => 1 + earlier % keys,
            Popularity::Zipf => 1 + self.zipf.rank(draw),
            Popularity::OneHot if earlier.is_multiple_of(5) || keys == 1 => HOT_KEY,
            Popularity::OneHot => 2 + (earlier - earlier / 5 - 1) % (keys - 1),
            // The window of newest rows advances every sixth read.
            Popularity::Newest => 1 + (earlier / 6 + earlier % 3) % keys,
        }
    }

    fn schedule_arrival(&self, number: u32, turn: &mut Turn<Client>) {
        let is_done = if self.settings.is_sandbox { self.unsent == 0 } else { number > self.settings.requests };
        if is_done {
            return;
        }
        let gap = if self.settings.is_random {
            arrivals(self.settings.rate).sample(turn.draw("arrival", &[number.into()]))
        } else {
            self.settings.gap()
        };
        turn.set(Timer::Arrival(number), gap);
    }

    fn send_read(&mut self, key: Key, number: u32, retries: u8, turn: &mut Turn<Client>) {
        let settings = &self.settings;
        let now = turn.now();
        let read = Read { key, number, retries, exists: key <= self.known };
        let first = number - 1 + u32::from(settings.retries - retries);
        let mut rotation = (0..settings.instances).map(|further| settings.instance(first + u32::from(further)));
        let instance = rotation.find(|instance| self.avoided.get(instance).is_none_or(|until| *until <= now));
        turn.send_connected(instance.unwrap_or(settings.instance(first)), Message::Read(read));
        if self.deadlines.is_empty() {
            turn.set(Timer::Timeout(read), settings.timeout);
        }
        self.deadlines.push_back((now.after(settings.timeout), read));
        self.awaited.insert(read);
    }

    /// Ends an attempt with a response, or with `None` on a timeout.
    fn end(&mut self, read: Read, reply: Option<Reply>, turn: &mut Turn<Client>) {
        if !self.awaited.remove(&read) {
            return;
        }
        if self.deadlines.front().is_some_and(|(_, first)| *first == read) {
            turn.cancel(Timer::Timeout(read));
            while self.deadlines.front().is_some_and(|(_, first)| !self.awaits(*first)) {
                self.deadlines.pop_front();
            }
            if let Some((deadline, next)) = self.deadlines.front() {
                turn.set(Timer::Timeout(*next), deadline.since(turn.now()));
            }
        }
        if read.exists && matches!(reply, Some(Reply::NotFound | Reply::Filtered)) {
            self.denied.get_or_insert(read);
        }
        if reply.is_some_and(Reply::is_response) {
            self.tally.answered += 1;
            self.last_answered = self.last_answered.max(read.number);
            return;
        }
        match reply {
            Some(_) => self.tally.failed += 1,
            None => self.tally.timed_out += 1,
        }
        self.last_failed = self.last_failed.max(Some(read.number));
        if reply != Some(Reply::Refused) && read.retries > 0 {
            self.send_read(read.key, read.number, read.retries - 1, turn);
        }
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = (Settings, Arc<Zipf>);

    fn start((settings, zipf): &Self::Setup, turn: &mut Turn<Client>) -> Client {
        let client = Client {
            settings: *settings,
            zipf: zipf.clone(),
            awaited: BTreeSet::new(),
            deadlines: VecDeque::new(),
            avoided: BTreeMap::new(),
            known: settings.keys,
            last_answered: 0,
            last_failed: None,
            denied: None,
            tally: Tally::default(),
            last_number: (turn.now().as_micros() % FIRST_NUMBER_MAX) as u32,
            unsent: 0,
        };
        // Starting again after a crash would reuse read numbers.
        if turn.now() == LocalTime::default() {
            client.schedule_arrival(1, turn);
        }
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        match *message {
            Message::Response { read, reply } => self.end(read, Some(reply), turn),
            Message::Announce(key) => self.known = key,
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Client>) {
        match *timer {
            Timer::Arrival(number) => {
                self.last_number = number;
                self.unsent = self.unsent.saturating_sub(1);
                self.tally.reads += 1;
                self.send_read(self.key(number, turn), number, self.settings.retries, turn);
                self.schedule_arrival(number + 1, turn);
            }
            Timer::Timeout(read) => self.end(read, None, turn),
            Timer::Sleep(_) | Timer::Work(_) => {}
        }
    }

    /// Requests in flight to that instance are left to time out.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Client>) {
        let lasting = if self.settings.is_sandbox { AVOIDED_IN_SANDBOX_FOR } else { AVOIDED_FOR };
        self.avoided.insert(peer, turn.now().after(lasting));
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Client>) -> bool {
        self.unsent = match key {
            _ if !self.settings.is_sandbox || self.unsent > 0 => return false,
            READ => 1,
            BURST => self.settings.requests,
            _ => return false,
        };
        self.fire(&Timer::Arrival(self.last_number + 1), turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.awaited.len() {
            0 => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            reads => {
                NodeStatus { word: say!("{reads} waiting", "{reads} 个请求等待中"), kind: StatusKind::Waiting }
            }
        }
    }
}
