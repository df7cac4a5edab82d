//! Measures, computed incrementally so that they work for a trace and for a million-request load test.

use super::closed_forms::{Formula, Quantity, expected};
use super::message::{Key, Message, Read, Reply, Timer};
use super::settings::Settings;
use faultline_check::chart::{self, Chart, Charting, Figure, Seen};
use faultline_check::measure::{Extent, Measure, Unit};
use faultline_components::load::{Rate, Traffic};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Trace;
use std::collections::BTreeMap;

/// The window over which the peak rate is measured.
const PEAK_PERIOD: Span = Span::millis(100);

pub(super) struct Tally {
    pub traffic: Traffic,
    pub loads: Rate,
    /// Counts only each read's first lookup.
    pub hits: Rate,
    pub misses: Rate,
    /// Reads in flight, by number: the start time and the latest attempt.
    open: BTreeMap<u32, (Instant, Read)>,
    stale: u64,
    /// Reads of nonexistent IDs that reached an instance, and those that its filter stopped.
    absent: u64,
    filtered: u64,
    /// The current window with its count of loads, and the highest such count.
    period: (u64, u64),
    peak: u64,
    expiries: Expiries,
}

/// The number of times that the key expired, in a run that loads only one row.
#[derive(Default)]
struct Expiries {
    count: u64,
    key: Option<Key>,
    is_of_several: bool,
    is_unfilled: bool,
    /// Loads count toward the same expiry until half the TTL of its first fill has passed.
    next_from: Instant,
}

impl Expiries {
    fn load(&mut self, key: Key, at: Instant) {
        self.is_of_several |= *self.key.get_or_insert(key) != key;
        if !self.is_unfilled && at >= self.next_from {
            self.count += 1;
            self.is_unfilled = true;
        }
    }

    fn fill(&mut self, ttl: Span, at: Instant) {
        if std::mem::take(&mut self.is_unfilled) {
            self.next_from = at + Span::micros(ttl.as_micros() / 2);
        }
    }
}

impl Tally {
    /// `period` is the minimum distance between chart points.
    pub fn new(period: Span) -> Tally {
        Tally {
            traffic: Traffic::new(period),
            loads: Rate::new(period),
            hits: Rate::new(period),
            misses: Rate::new(period),
            open: BTreeMap::new(),
            stale: 0,
            absent: 0,
            filtered: 0,
            period: (0, 0),
            peak: 0,
            expiries: Expiries::default(),
        }
    }

    fn sent(&mut self, message: Message, at: Instant) {
        match message {
            Message::Read(read) => {
                let (_, attempt) = self.open.entry(read.number).or_insert_with(|| {
                    self.traffic.asked(at);
                    (at, read)
                });
                *attempt = read;
            }
            Message::Hit { again: false, left, .. } => {
                self.hits.count(at);
                self.stale += u64::from(left == Span::ZERO);
            }
            Message::Miss { again: false, .. } => self.misses.count(at),
            Message::Load(read) => {
                self.loads.count(at);
                self.expiries.load(read.key, at);
                let period = at.as_micros() / PEAK_PERIOD.as_micros();
                self.period = (period, if self.period.0 == period { self.period.1 + 1 } else { 1 });
                self.peak = self.peak.max(self.period.1);
            }
            Message::Response { read, reply: Reply::Filtered } => self.filtered += u64::from(!read.exists),
            Message::Fill { ttl, .. } => self.expiries.fill(ttl, at),
            _ => {}
        }
    }

    /// An attempt ends at the client with a response, or with `None` on a timeout.
    fn ended(&mut self, read: Read, reply: Option<Reply>, at: Instant) {
        let Some(&(since, _)) = self.open.get(&read.number).filter(|(_, attempt)| *attempt == read) else { return };
        match reply {
            Some(reply) if reply.is_response() => self.traffic.answered(at, at.since(since)),
            None | Some(Reply::Error) if read.retries > 0 => return,
            _ => self.traffic.failed(at),
        }
        self.open.remove(&read.number);
    }

    fn lines(&self) -> [(&'static str, Text, Unit, Option<u64>); 6] {
        let Tally { absent, filtered, .. } = *self;
        let tenths = |amount: u64, of: u64| (10 * amount + of / 2).checked_div(of);
        let loads = self.loads.total();
        let hits = self.hits.total();
        let is_of_one_row = !self.expiries.is_of_several && absent == 0;
        let per_expiry = tenths(loads, self.expiries.count).filter(|_| is_of_one_row);
        let hit_ratio = tenths(100 * hits, hits + self.misses.total());
        let passed = tenths(100 * absent.saturating_sub(filtered), absent).filter(|_| filtered > 0);
        let peak = self.peak * 1_000_000 / PEAK_PERIOD.as_micros();
        [
            ("loads", Text::new("Database queries", "回源次数"), Unit::Count, Some(loads)),
            ("loads-peak", Text::new("Peak queries per second", "回源 QPS 峰值"), Unit::Count, Some(peak)),
            ("loads-per-expiry", Text::new("Queries per expiry", "每次过期的回源次数"), Unit::Tenths, per_expiry),
            ("hits", Text::new("Hit ratio (%)", "命中率（%）"), Unit::Tenths, hit_ratio),
            ("stale", Text::new("Stale values served", "返回旧值的次数"), Unit::Count, Some(self.stale)),
            ("passed", Text::new("False positive rate (%)", "过滤器误判率（%）"), Unit::Tenths, passed),
        ]
    }
}

impl Charting for Tally {
    fn see(&mut self, seen: &Seen) {
        let at = seen.at;
        if seen.kind.is_event() {
            self.traffic.pass(at);
            for rate in [&mut self.loads, &mut self.hits, &mut self.misses] {
                rate.pass(at);
            }
        }
        let message = seen.message.and_then(|message| message.payload.get::<Message>());
        match (seen.kind, message, seen.timer.and_then(|timer| timer.get())) {
            (StepKind::Send(_), Some(message), _) => self.sent(*message, at),
            (StepKind::Deliver(_), Some(&Message::Response { read, reply }), _) => self.ended(read, Some(reply), at),
            (StepKind::Deliver(_), Some(Message::Read(read)), _) => self.absent += u64::from(!read.exists),
            (StepKind::Fire(_), _, Some(&Timer::Timeout(read))) => self.ended(read, None, at),
            _ => {}
        }
    }

    fn settled(&self) -> u32 {
        self.traffic.settled()
    }

    fn charts(&self) -> Vec<Chart> {
        self.traffic.charts().into()
    }

    fn figures(&self) -> Vec<Figure> {
        let own = self.lines().map(|(id, name, unit, value)| Figure { id: id.to_owned(), name, unit, value });
        own.into_iter().chain(self.traffic.figures()).collect()
    }
}

pub(super) fn measures(trace: &Trace) -> Vec<Measure> {
    let mut tally = Tally::new(PEAK_PERIOD);
    chart::read(trace, &mut tally);
    let measure = |Figure { id, name, unit, value }| Measure { id, name, unit, value, extent: Extent::Over };
    tally.figures().into_iter().map(measure).collect()
}

pub(super) fn by_formula(Formula { name, tenths, .. }: Formula) -> Measure {
    Measure { id: "formula".to_owned(), name, unit: Unit::Tenths, value: Some(tenths), extent: Extent::Over }
}

pub(super) fn answering(settings: &Settings) -> &'static [&'static str] {
    match expected(settings).map(|formula| formula.quantity) {
        Some(Quantity::LoadsPerExpiry) => &["loads-per-expiry", "formula"],
        Some(Quantity::Hits) => &["hits", "formula"],
        Some(Quantity::Passed) => &["passed", "formula"],
        None => &["loads", "failed"],
    }
}
