//! Charts of load, latency, fairness and remapped keys, folded step by step so that long runs need no trace.

mod output;

use super::message::{Message, Timer};
use super::seen::Seen as View;
use super::settings::Settings;
use faultline_check::chart::{Chart, Charting, Figure, Histogram, Line, PANES, Seen, Window, killing};
use faultline_components::balancing::Index;
use faultline_protocol::Reading;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::collections::VecDeque;

/// The minimum expected requests per window, in total and per provider.
const REQUESTS_IN_WINDOW: u64 = 10;
const REQUESTS_PER_PROVIDER: u64 = 2;

pub(super) fn charting(reading: &Reading) -> Box<dyn Charting> {
    let settings = Settings::of(reading.values);
    let every = settings.every;
    let indices = settings.provider_indices().len();
    let requests = REQUESTS_IN_WINDOW.max(REQUESTS_PER_PROVIDER * indices as u64);
    let window = Window::of(every.times(requests), every.times(settings.requests.into()));
    Box::new(Load {
        names: reading.topology.clone(),
        killing: killing(reading.faults),
        providers: vec![Provider::default(); indices],
        window,
        panes: VecDeque::from([Pane::of(indices)]),
        settings,
        sent_at: SortedMap::new(),
        awaited: SortedMap::new(),
        recent: Histogram::default(),
        latencies: Histogram::default(),
        routes: SortedMap::new(),
        moves: Line::new(),
        forced: Line::new(),
        moved: SortedMap::new(),
        last_number: 0,
        requests: 0,
        succeeded: 0,
        failed: 0,
        calls: 0,
        at_once_max: 0,
    })
}

/// Per-provider counters.
#[derive(Clone, Default)]
struct Provider {
    /// Calls sent to it, calls the balancers still await, and calls it is serving or queueing.
    calls: Line,
    in_flight: Line,
    concurrency: u64,
    /// The queue length.
    waiting: Line,
}

/// One slice of the sliding window.
struct Pane {
    latencies: Histogram,
    calls: Vec<u64>,
    /// Bit set of the providers available at any pick.
    available: u32,
}

impl Pane {
    fn of(indices: usize) -> Pane {
        Pane { latencies: Histogram::default(), calls: vec![0; indices], available: 0 }
    }
}

/// A key's provider, and the bit set of providers available at the time.
#[derive(Clone, Copy)]
struct Route {
    place: Index,
    open: u32,
}

struct Load {
    settings: Settings,
    names: Topology,
    killing: Vec<bool>,
    /// The send time of each pending request.
    sent_at: SortedMap<u32, Instant>,
    /// The provider and attempt of each outstanding call, by balancer and request.
    awaited: SortedMap<(NodeId, u32), (Index, u32)>,
    providers: Vec<Provider>,
    window: Window,
    panes: VecDeque<Pane>,
    /// Latencies within the window, and over the whole run.
    recent: Histogram,
    latencies: Histogram,
    /// The route of each key's last first attempt, per balancer, and the keys remapped so far.
    routes: SortedMap<(NodeId, u32), Route>,
    moved: SortedMap<(NodeId, u32), ()>,
    /// All remappings, and those forced by a membership change.
    moves: Line,
    forced: Line,
    last_number: u32,
    requests: u32,
    succeeded: u32,
    failed: u32,
    calls: u64,
    at_once_max: u64,
}

impl Charting for Load {
    fn see(&mut self, seen: &Seen) {
        self.pass(seen.at);
        let message = seen.message.and_then(|message| Some((message, message.payload.get::<Message>()?)));
        match (seen.kind, message) {
            (StepKind::Send(_), Some((message, payload))) => self.sent(message.from, message.to, payload, seen.at),
            (StepKind::Deliver(_), Some((message, payload))) => {
                self.delivered(message.from, message.to, payload, seen.at);
            }
            (StepKind::Fire(_), _) => {
                if let Some(Timer::Unanswered(number)) = seen.timer.and_then(|timer| timer.get()) {
                    self.end_call(seen.node, *number, None, seen.at);
                }
            }
            (StepKind::Disconnected(peer), _) => self.abandon_calls(seen.node, Some(peer), seen.at),
            (StepKind::Inject(fault), _) if self.killing.get(usize::from(fault)) == Some(&true) => {
                self.abandon_calls(seen.node, None, seen.at);
                if let Some(provider) = self.provider(seen.node) {
                    provider.concurrency = 0;
                    provider.waiting.set(seen.at, 0);
                }
            }
            _ => {}
        }
    }

    fn settled(&self) -> u32 {
        self.succeeded + self.failed
    }

    fn charts(&self) -> Vec<Chart> {
        self.to_charts()
    }

    fn figures(&self) -> Vec<Figure> {
        self.to_figures()
    }
}

impl Load {
    fn provider(&mut self, node: NodeId) -> Option<&mut Provider> {
        let index = self.settings.provider_index(node)?;
        self.providers.get_mut(usize::from(index))
    }

    fn sent(&mut self, from: NodeId, to: NodeId, message: &Message, at: Instant) {
        match message {
            // A request resent to another balancer counts once.
            Message::Request { number, .. } if *number > self.last_number => {
                self.last_number = *number;
                self.requests += 1;
                self.sent_at.insert(*number, at);
            }
            Message::Call { number, attempt, key, seen } => {
                let Some(place) = self.settings.provider_index(to) else { return };
                self.end_call(from, *number, None, at);
                self.awaited.insert((from, *number), (place, *attempt));
                self.calls += 1;
                let provider = &mut self.providers[usize::from(place)];
                provider.calls.set(at, provider.calls.value() + 1);
                provider.in_flight.set(at, provider.in_flight.value() + 1);
                let open = self.picked(place, seen);
                // A retry always changes provider, so it is not a remapping.
                if *attempt == 1 {
                    self.record_route((from, *key), Route { place, open }, at);
                }
            }
            Message::Reply { .. } | Message::Refusal { .. } => {
                let workers = self.settings.workers.into();
                if let Some(provider) = self.provider(from) {
                    provider.concurrency = provider.concurrency.saturating_sub(1);
                    provider.waiting.set(at, provider.concurrency.saturating_sub(workers));
                }
            }
            _ => {}
        }
    }

    fn delivered(&mut self, from: NodeId, to: NodeId, message: &Message, at: Instant) {
        match message {
            Message::Call { .. } => {
                let workers = self.settings.workers.into();
                let Some(provider) = self.provider(to) else { return };
                provider.concurrency += 1;
                let concurrency = provider.concurrency;
                provider.waiting.set(at, concurrency.saturating_sub(workers));
                self.at_once_max = self.at_once_max.max(concurrency);
            }
            Message::Reply { number, attempt } | Message::Refusal { number, attempt } => {
                let call = self.settings.provider_index(from).map(|index| (index, *attempt));
                self.end_call(to, *number, call, at);
            }
            Message::Response { number } => {
                if let Some(sent_at) = self.sent_at.remove(number) {
                    let latency = at.since(sent_at).as_micros();
                    self.succeeded += 1;
                    self.latencies.add(latency);
                    self.recent.add(latency);
                    if let Some(pane) = self.panes.back_mut() {
                        pane.latencies.add(latency);
                    }
                }
            }
            Message::Failure { number } => self.failed += u32::from(self.sent_at.remove(number).is_some()),
            _ => {}
        }
    }

    /// Ends a request's outstanding call: the given one, or any.
    fn end_call(&mut self, balancer: NodeId, number: u32, call: Option<(Index, u32)>, at: Instant) {
        let awaited = self.awaited.get(&(balancer, number)).copied();
        let Some((index, _)) = awaited.filter(|awaited| call.is_none_or(|call| call == *awaited)) else { return };
        self.awaited.remove(&(balancer, number));
        let in_flight = &mut self.providers[usize::from(index)].in_flight;
        in_flight.set(at, in_flight.value().saturating_sub(1));
    }

    /// Ends a balancer's calls to `peer`, or all of them if the balancer crashed.
    fn abandon_calls(&mut self, balancer: NodeId, peer: Option<NodeId>, at: Instant) {
        let index = peer.map(|peer| self.settings.provider_index(peer));
        let all = self
            .awaited
            .iter()
            .filter(|((by, _), (of, _))| *by == balancer && index.is_none_or(|index| index == Some(*of)));
        let numbers: Vec<u32> = all.map(|((_, number), _)| *number).collect();
        for number in numbers {
            self.end_call(balancer, number, None, at);
        }
    }

    /// Records a pick, and returns the bit set of available providers.
    fn picked(&mut self, index: Index, seen: &View) -> u32 {
        let set = (0..).zip(&seen.providers).filter(|(_, provider)| provider.available);
        let open = set.fold(0, |set, (index, _): (u32, _)| set | 1 << index);
        if let Some(pane) = self.panes.back_mut() {
            pane.calls[usize::from(index)] += 1;
            pane.available |= open;
        }
        open
    }

    /// Records a key's route. A move is forced if the old provider left or the new one joined.
    fn record_route(&mut self, key: (NodeId, u32), route: Route, at: Instant) {
        let Some(before) = self.routes.insert(key, route).filter(|before| before.place != route.place) else { return };
        self.moves.set(at, self.moves.value() + 1);
        self.moved.insert(key, ());
        if route.open & 1 << before.place == 0 || before.open & 1 << route.place == 0 {
            self.forced.set(at, self.forced.value() + 1);
        }
    }

    /// Jain's index in thousandths: (Σx)² / (n · Σx²). `None` with fewer calls than providers.
    fn fairness(&self, calls: &[u64], among: u32) -> Option<u64> {
        if calls.iter().sum::<u64>() < u64::from(among.count_ones()) {
            return None;
        }
        let share = |(position, calls): (Index, &u64)| {
            u128::from(*calls) * 1_000_000 / u128::from(self.settings.weight(position).max(1))
        };
        let shares = || (0..).zip(calls).filter(|(position, _)| among & 1 << position != 0).map(share);
        let sum = shares().sum::<u128>();
        let squares = shares().map(|share| share * share).sum::<u128>();
        let numerator = 1_000 * sum * sum;
        let denominator = shares().count() as u128 * squares;
        (numerator + denominator / 2).checked_div(denominator).map(|index| index as u64)
    }

    /// Takes a sample at the end of every completed pane.
    fn pass(&mut self, now: Instant) {
        while self.window.has_passed(now) {
            let mut calls = vec![0; self.providers.len()];
            let mut available = 0;
            for pane in &self.panes {
                calls.iter_mut().zip(&pane.calls).for_each(|(sum, calls)| *sum += calls);
                available |= pane.available;
            }
            let [low, high, highest] = [50, 95, 99].map(|hundredths| self.recent.percentile(hundredths));
            self.window.pass(vec![low, high, highest, self.fairness(&calls, available)], now);
            if self.panes.len() == PANES
                && let Some(expired) = self.panes.pop_front()
            {
                self.recent.subtract(&expired.latencies);
            }
            self.panes.push_back(Pane::of(self.providers.len()));
        }
    }
}

/// A load test's time limit: the arrival period, plus every attempt of the last request and a margin.
pub(super) fn time_limit(every: Span, settings: &Settings) -> Span {
    let arrival_period = every.times(settings.requests.into());
    arrival_period
        + Span::micros(arrival_period.as_micros() / 4)
        + settings.timeout.times(settings.tries.into())
        + Span::seconds(60)
}

#[cfg(test)]
mod tests;
