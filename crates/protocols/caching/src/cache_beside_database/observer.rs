//! The global view that properties and measures use: which cached values are stale, and how stale a response is.

use super::cache::Cache;
use super::database::Database;
use super::message::{Call, Commit, FIRST_PRICE, Message};
use super::reader::Reader;
use faultline_protocol::prelude::*;
use faultline_sim::clock::Clock;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::trace::Trace;

/// A node's clocks at an instant, even if the trace continues past it.
pub fn clock(trace: &Trace, node: NodeId, at: Instant) -> Clock {
    let last = trace.clocks.iter().rev().find(|(since, changed, _)| *changed == node && *since <= at);
    last.map_or_else(Clock::default, |(.., clock)| clock.clone())
}

pub fn now(view: &View, node: NodeId) -> LocalTime {
    clock(view.trace, node, view.step.at).monotonic(view.step.at)
}

/// The primary's durable log. The primary precedes its replica in node order.
fn log<'a>(view: &View<'a>) -> &'a [Commit] {
    view.nodes().find_map(|node| view.node::<Database>(node)).map_or(&[], |(_, log)| &log.0)
}

/// The primary's committed price.
pub fn price(view: &View) -> u32 {
    log(view).last().map_or(FIRST_PRICE, |commit| commit.row.price)
}

/// The log position at which this price was committed, or `None` if it never was.
pub fn position(view: &View, price: u32) -> Option<u32> {
    let commit = log(view).iter().rev().find(|commit| commit.row.price == price);
    commit.map(|commit| commit.position).or((price == FIRST_PRICE).then_some(0))
}

/// A cached price that readers would be served and that differs from the primary's.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
pub struct StaleEntry {
    /// A cache server, or a reader with a local cache.
    pub node: NodeId,
    pub price: u32,
    /// When it expires by that node's clock, in microseconds.
    pub expires: Option<u64>,
}

/// Local caches come first. A cache server counts while a reader uses it. If no reader is up, the first server counts.
pub fn stale_entries(view: &View) -> Vec<StaleEntry> {
    let readers = || view.all::<Reader>().filter_map(|(node, reader)| Some((node, reader?)));
    let local =
        readers().filter_map(|(node, reader)| Some(StaleEntry { node, price: reader.local?.price, expires: None }));
    let shared = view.all::<Cache>().filter_map(|(node, cache)| {
        let cache = cache?;
        let now = now(view, node);
        let is_used = match readers().next() {
            Some(_) => readers().any(|(_, reader)| reader.cache == node),
            None => node == cache.settings.cache(),
        };
        let key = cache.settings.read_key();
        let price = cache.row(key, now).filter(|_| is_used)?.price;
        Some(StaleEntry {
            node,
            price,
            expires: cache.memory.left(key.name(), now).map(|left| now.after(left).as_micros()),
        })
    });
    let current = price(view);
    local.chain(shared).filter(|entry| entry.price != current).collect()
}

/// A response, as recorded by [`Times`].
pub struct Served {
    pub price: u32,
    pub asked: Instant,
    /// When the primary overwrote this price, if it has.
    pub replaced: Option<Instant>,
}

/// The times of commits and reads. It must observe every step of a run.
#[derive(Clone, Serialize)]
pub struct Times {
    /// In log order.
    commits: Vec<Instant>,
    asked: SortedMap<(NodeId, Call), Instant>,
    answered: SortedSet<(NodeId, Call)>,
    /// The longest time that a price has been in flight to the cache or a user, since its read began or it committed.
    pub slowest: Span,
}

impl Times {
    pub fn new() -> Times {
        Times { commits: Vec::new(), asked: SortedMap::new(), answered: SortedSet::new(), slowest: Span::ZERO }
    }

    /// Returns this step's responses.
    pub fn observe(&mut self, view: &View) -> Vec<Served> {
        let node = view.step.node;
        let at = view.step.at;
        self.commits.resize(log(view).len(), at);
        if let Some(since) = self.in_flight_since(view) {
            self.slowest = self.slowest.max(at.since(since));
        }
        let Some((Some(reader), _)) = view.node::<Reader>(node) else { return Vec::new() };
        for read in &reader.pending {
            self.asked.entry((node, read.request.call)).or_insert(at);
        }
        let mut served = Vec::new();
        for &(request, price) in &reader.answered {
            if self.answered.insert((node, request.call)) {
                let asked = self.asked.get(&(node, request.call)).copied().unwrap_or(at);
                self.slowest = self.slowest.max(at.since(asked));
                let replaced = position(view, price).and_then(|position| self.commits.get(position as usize));
                served.push(Served { price, asked, replaced: replaced.copied() });
            }
        }
        served
    }

    fn in_flight_since(&self, view: &View) -> Option<Instant> {
        let message = view.delivered()?;
        match *message.payload.get()? {
            Message::Fill { call, .. } => self.asked.get(&(message.name.from, call)).copied(),
            Message::Set { row, .. } | Message::Replicate { row: Some(row), .. } => {
                let commit = position(view, row.price).and_then(|position| position.checked_sub(1));
                Some(commit.and_then(|commit| self.commits.get(commit as usize).copied()).unwrap_or(Instant::START))
            }
            _ => None,
        }
    }
}
