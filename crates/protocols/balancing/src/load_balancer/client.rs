//! The client role: one node for all clients. It samples arrival times and keys, and spreads requests over the
//! balancers by round robin.

use super::message::{Arrival, Message};
use super::settings::{Popularity, Settings};
use faultline_components::numbering::Numbering;
use faultline_protocol::prelude::*;
use faultline_sim::random::{Zipf, one_of};
use faultline_sim::role::Turn as RoleTurn;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::sync::Arc;

const NUMBERING: Numbering = Numbering::per_millisecond(100);

type Turn<'a> = RoleTurn<'a, Client>;

/// The clients' configuration.
#[derive(Clone)]
pub struct Setup {
    pub settings: Settings,
    /// The Zipf distribution of requests over clients.
    pub zipf: Arc<Zipf>,
}

/// A request without a response.
#[derive(Clone, Copy, Debug, Serialize)]
struct Awaited {
    key: u32,
    balancer: NodeId,
}

/// The clients' volatile state.
#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    setup: Setup,
    /// The next request's number.
    next: u32,
    awaited: SortedMap<u32, Awaited>,
    /// Requests that no provider served.
    failed: SortedSet<u32>,
    /// Whether it has restarted and lost its request state.
    lost_its_memory: bool,
    /// The first request's number since the last start.
    #[serde(skip)]
    first: u32,
    /// A multiple of the configured arrival rate. It is 1 outside sandboxes.
    #[serde(skip)]
    pub(super) rate: u32,
}

impl Client {
    /// The first request without a response: failed, in flight or not yet sent. Unknown after a crash.
    pub fn unanswered(&self) -> Option<u32> {
        let unsent = (self.next <= self.setup.settings.requests || self.lost_its_memory).then_some(self.next);
        let unsent = unsent.filter(|_| !self.setup.settings.is_sandbox);
        let awaited = self.awaited.keys().next().copied();
        [self.failed.first().copied(), awaited, unsent].into_iter().flatten().min()
    }

    /// The first request that the balancer failed; it is not retried.
    pub(crate) fn first_failed(&self) -> Option<u32> {
        self.failed.first().copied()
    }

    /// How many requests have succeeded, and how many have failed.
    pub(super) fn outcomes(&self) -> (u32, u32) {
        let failed = self.failed.len() as u32;
        ((self.next - self.first).saturating_sub(self.awaited.len() as u32 + failed), failed)
    }

    pub(super) fn settings(&self) -> &Settings {
        &self.setup.settings
    }

    /// Whether a lost connection fails its requests. In a sandbox, retries to the only balancer would pile up.
    pub(super) fn fails_fast(&self) -> bool {
        self.setup.settings.is_sandbox && self.setup.settings.balancers == 1
    }

    fn key(&self, number: u32, turn: &Turn) -> u32 {
        let settings = &self.setup.settings;
        let draw = turn.draw("key", &[u64::from(number)]);
        match settings.popularity {
            Popularity::Uniform => one_of(draw, u64::from(settings.keys)) as u32,
            Popularity::Zipf => self.setup.zipf.rank(draw),
            // Half of all requests are for the hot key.
            Popularity::OneHot if draw < u64::MAX / 2 => 0,
            Popularity::OneHot => one_of(draw << 1, u64::from(settings.keys)) as u32,
        }
    }

    fn send_request(&mut self, number: u32, key: u32, balancer: NodeId, turn: &mut Turn) {
        self.awaited.insert(number, Awaited { key, balancer });
        turn.send_connected(balancer, Message::Request { number, key });
    }

    fn schedule_next(&self, turn: &mut Turn) {
        let settings = &self.setup.settings;
        let continues = if settings.is_sandbox { self.rate > 0 } else { self.next <= settings.requests };
        if continues {
            let gap = settings.arrivals().sample(turn.draw("arrival", &[u64::from(self.next)]));
            turn.set(Arrival(self.next), Span::micros(gap.as_micros() / u64::from(self.rate)));
        }
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Arrival;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn) -> Self {
        let is_sandbox = setup.settings.is_sandbox;
        let lost_its_memory = turn.now() > LocalTime::default() && !is_sandbox;
        // A sandbox's clients continue after a restart, and take new request numbers from the clock.
        let first = if is_sandbox { 1 + NUMBERING.skipped(turn.now()) } else { 1 };
        let rate = u32::from(!setup.settings.is_ring_sandbox());

        let awaited = SortedMap::new();
        let failed = SortedSet::new();
        let client = Client { setup: setup.clone(), next: first, awaited, failed, lost_its_memory, first, rate };
        if !lost_its_memory {
            client.schedule_next(turn);
        }
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, _turn: &mut Turn) {
        match message {
            Message::Response { number } => {
                self.awaited.remove(number);
                self.failed.remove(number);
            }
            Message::Failure { number } if self.awaited.remove(number).is_some() => {
                self.failed.insert(*number);
            }
            _ => {}
        }
    }

    fn fire(&mut self, Arrival(number): &Arrival, turn: &mut Turn) {
        if self.setup.settings.is_sandbox
            && let Some(wait) = NUMBERING.wait(*number, turn.now())
        {
            turn.set(Arrival(*number), wait);
            return;
        }

        let key = self.key(*number, turn);
        let balancer = self.setup.settings.balancer((*number - 1) % self.setup.settings.balancers);
        self.next = *number + 1;
        self.send_request(*number, key, balancer, turn);
        self.schedule_next(turn);
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn) -> bool {
        let arrival = Arrival(self.next);
        match (key, arguments) {
            ("send", _) if self.setup.settings.is_sandbox => {
                turn.cancel(arrival);
                self.fire(&arrival, turn);
            }
            ("rate", &[rate]) if self.setup.settings.has_endless_traffic() && rate != self.rate => {
                self.rate = rate;
                turn.cancel(arrival);
                self.schedule_next(turn);
            }
            _ => return false,
        }
        true
    }

    /// Resends a lost balancer's requests to the next one.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn) {
        let to_resend: Vec<(u32, u32)> = self
            .awaited
            .iter()
            .filter(|(_, awaited)| awaited.balancer == peer)
            .map(|(number, awaited)| (*number, awaited.key))
            .collect();
        let next = self.setup.settings.balancer_after(peer);
        for (number, key) in to_resend {
            if self.fails_fast() {
                self.awaited.remove(&number);
                self.failed.insert(number);
            } else {
                self.send_request(number, key, next, turn);
            }
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.lost_its_memory {
            return NodeStatus { word: Text::new("Restarted", "已重启"), kind: StatusKind::Idle };
        }
        if self.awaited.is_empty() {
            NodeStatus { word: Text::new("Idle", "空闲"), kind: StatusKind::Idle }
        } else {
            NodeStatus { word: Text::new("Waiting", "等待中"), kind: StatusKind::Waiting }
        }
    }
}
