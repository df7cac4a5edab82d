//! The balancer role: picks a provider for each request from its own view, and retries on failure.

use super::layout::CLIENT;
use super::message::{Message, Timer};
use super::picks::Picks;
use super::ring_sandbox::{Move, moves};
use super::seen::Seen;
use super::settings::{FAILURES_OF_AN_OUTLIER, Mistake, PassiveChecks, Settings, WINDOW};
use faultline_components::balancing::{Algorithm, Balancer as _, Fleet, Index, Picker, Provider, Request, warm_up};
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;
use faultline_sim::sorted::SortedMap;
use std::sync::Arc;

type Turn<'a> = RoleTurn<'a, Balancer>;

/// The state of a request in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Attempts {
    number: u32,
    key: u32,
    /// The attempt number, from 1.
    attempt: u32,
    /// Bit set of the providers that failed this request; retries skip them.
    tried: u32,
}

/// An outstanding call to a provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Awaited {
    pub provider: Index,
    effort: Attempts,
    sent: LocalTime,
}

impl Awaited {
    /// Whether this is the last of the allowed attempts.
    pub fn is_last_of(&self, tries: u32) -> bool {
        self.effort.attempt >= tries
    }
}

/// A balancer's view of a provider's health.
#[derive(Clone, Copy, Debug, Serialize)]
struct Health {
    member: bool,
    /// Whether it has responded since the last check.
    heard: bool,
    /// Consecutive failed and passed checks.
    missed: u32,
    passed: u32,
    /// Marked down by health checks, until enough of them pass.
    dead: bool,
    /// Marked down by a passive check, until the fail timeout expires.
    suspended: bool,
    /// Consecutive failed requests, and ejections so far. Used only by outlier detection.
    failures: u32,
    ejections: u32,
    /// The start time derived from its reported uptime; `None` if it started before the run.
    started: Option<LocalTime>,
}

/// A change of the available providers.
#[derive(Clone)]
pub(super) struct Change {
    pub cause: RingChange,
    pub at: LocalTime,
    was_available: Vec<bool>,
}

/// The balancer's volatile state.
#[derive(Clone, Serialize)]
pub struct Balancer {
    #[serde(skip)]
    settings: Settings,
    fleet: Fleet,
    picker: Picker,
    health: Vec<Health>,
    awaited: SortedMap<u32, Awaited>,
    /// In-flight counts at the last health check. Used only by the stale-counts mistake.
    counted: Vec<u32>,
    /// The latest, for display.
    #[serde(skip)]
    change: Option<Change>,
    #[serde(skip)]
    picks: Picks,
    /// The keys that the last change moved. Only a ring sandbox computes them.
    #[serde(skip)]
    moves: Option<Arc<[Move]>>,
    /// The providers' addresses depend on it.
    #[serde(skip)]
    pub(super) seed: u64,
}

impl Balancer {
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    pub fn fleet(&self) -> &Fleet {
        &self.fleet
    }

    pub fn picker(&self) -> &Picker {
        &self.picker
    }

    /// The fleet before the last membership change, if any.
    pub fn earlier_fleet(&self) -> Option<Fleet> {
        let mut fleet = self.fleet.clone();
        for (index, available) in fleet.indices().zip(&self.change.as_ref()?.was_available) {
            fleet.set_available(index, *available);
        }
        Some(fleet)
    }

    pub(super) fn change(&self) -> Option<&Change> {
        self.change.as_ref()
    }

    /// Outstanding calls, by request number.
    pub fn awaited(&self) -> impl Iterator<Item = (u32, Awaited)> {
        self.awaited.iter().map(|(number, awaited)| (*number, *awaited))
    }

    /// Whether the provider is registered and considered healthy.
    pub fn believes_well(&self, index: Index) -> bool {
        let health = self.health.get(usize::from(index));
        health.is_some_and(|health| health.member && !health.dead && !health.suspended)
    }

    /// Whether the provider is registered but marked down.
    pub(super) fn has_marked_down(&self, index: Index) -> bool {
        self.health.get(usize::from(index)).is_some_and(|health| health.member) && !self.believes_well(index)
    }

    pub(super) fn picks(&self) -> &Picks {
        &self.picks
    }

    pub(super) fn moves(&self) -> Option<&[Move]> {
        self.moves.as_deref()
    }

    /// The in-flight counts that the algorithm sees.
    pub(super) fn counts(&self) -> Vec<u32> {
        match self.settings.mistake {
            Mistake::StaleCounts => self.counted.clone(),
            _ => self.fleet.providers().iter().map(|provider| provider.in_flight).collect(),
        }
    }

    // -- Requests ----------------------------------------------------------------------------------------------------

    /// The healthy providers not yet tried for a request; backups only if there is no other.
    fn candidates(&self, tried: u32, is_healthy: impl Fn(Index) -> bool) -> Vec<bool> {
        let is_eligible = |index: Index| is_healthy(index) && tried & 1 << index == 0;
        let is_backup = |index: Index| self.settings.is_backup(index);
        let has_others = self.fleet.indices().any(|index| is_eligible(index) && !is_backup(index));
        self.fleet.indices().map(|index| is_eligible(index) && is_backup(index) != has_others).collect()
    }

    fn dispatch(&mut self, effort: Attempts, turn: &mut Turn) {
        self.warm_up(turn.now());
        let Attempts { number, key, attempt, tried } = effort;
        let me = u64::from(turn.me().0);
        let address = self.settings.key_address(key);
        let draw = |ordinal| turn.draw("pick", &[me, u64::from(number), u64::from(attempt), ordinal]);
        let request = Request { key: address.as_bytes(), draw: &draw };
        if tried != 0 {
            self.select_candidates(tried);
        }
        let picked = match self.settings.mistake {
            Mistake::StaleCounts => self.picker.pick(&request, &self.fleet.with_in_flight(&self.counted)),
            _ => self.picker.pick(&request, &self.fleet),
        };
        if tried != 0 {
            self.select_candidates(0);
        }
        let Some(provider) = picked else {
            turn.send_connected(CLIENT, Message::Failure { number });
            return;
        };
        let open = self.candidates(tried, |index| self.believes_well(index));
        let seen = Arc::new(Seen::of(&self.fleet, provider, &open));
        self.fleet.sent(provider);
        self.picks.record(key, attempt, provider, &self.settings);
        self.awaited.insert(number, Awaited { provider, effort, sent: turn.now() });
        turn.send_connected(self.settings.provider(provider), Message::Call { number, attempt, key, seen });
        turn.set(Timer::Unanswered(number), self.settings.timeout);
    }

    fn on_reply(&mut self, number: u32, provider: Index, attempt: u32, turn: &mut Turn) {
        if let Some(awaited) = self.take_call(number, provider, attempt) {
            turn.cancel(Timer::Unanswered(number));
            self.fleet.answered(provider, turn.now().since(awaited.sent));
            self.health[usize::from(provider)].failures = 0;
            turn.send_connected(CLIENT, Message::Response { number });
        } else if self.settings.is_ring_sandbox() && self.has_marked_down(provider) {
            self.set_member(provider, true, turn.now());
        }
    }

    /// Handles a failed attempt: retries elsewhere, and may mark the provider down.
    fn failed(&mut self, number: u32, provider: Index, attempt: u32, turn: &mut Turn) {
        let Some(Awaited { effort, .. }) = self.take_call(number, provider, attempt) else { return };
        turn.cancel(Timer::Unanswered(number));
        if self.settings.mistake != Mistake::NeverUncounts {
            self.fleet.given_up(provider);
        }
        self.picker.failed(provider, &self.fleet);
        self.passive_check(provider, turn);
        if attempt < self.settings.tries {
            self.dispatch(Attempts { attempt: attempt + 1, tried: effort.tried | 1 << provider, ..effort }, turn);
        } else {
            turn.send_connected(CLIENT, Message::Failure { number });
        }
    }

    /// The outstanding call, if it matches: a response to an earlier attempt is ignored.
    fn take_call(&mut self, number: u32, provider: Index, attempt: u32) -> Option<Awaited> {
        let awaited = *self.awaited.get(&number)?;
        if (awaited.provider, awaited.effort.attempt) != (provider, attempt) {
            return None;
        }
        self.awaited.remove(&number)
    }

    // -- Health ------------------------------------------------------------------------------------------------------

    /// Applies the passive health check to a failed request.
    fn passive_check(&mut self, provider: Index, turn: &mut Turn) {
        let members = self.health.iter().filter(|health| health.member).count() as u32;
        let ejected = self.health.iter().filter(|health| health.suspended).count() as u32;
        let health = &mut self.health[usize::from(provider)];
        let duration = match self.settings.passive {
            PassiveChecks::Off => return,
            // nginx never marks its only server down.
            PassiveChecks::FirstFailure if members < 2 => return,
            PassiveChecks::FirstFailure => self.settings.fail_timeout,
            PassiveChecks::Outliers => {
                health.failures += 1;
                if health.suspended || health.failures < FAILURES_OF_AN_OUTLIER {
                    return;
                }
                health.failures = 0;
                if 100 * (ejected + 1) > self.settings.ejected_percent * members {
                    return;
                }
                health.ejections += 1;
                self.settings.fail_timeout.times(health.ejections.into())
            }
        };
        health.suspended = true;
        // Playback would skip an idle fail timeout, so a ring sandbox waits for a probe, a late reply or a registration.
        if !self.settings.is_ring_sandbox() {
            turn.set(Timer::TryAgain(u32::from(provider) + 1), duration);
        }
        self.refresh_availability(RingChange::Health, turn.now());
    }

    /// Marks as available only the candidates for a request that has already tried `tried`.
    fn select_candidates(&mut self, tried: u32) {
        let ignores_health = self.settings.mistake == Mistake::IgnoresHealth;
        let is_healthy =
            |index| self.believes_well(index) || (ignores_health && self.health[usize::from(index)].member);
        for (index, open) in (0..).zip(self.candidates(tried, is_healthy)) {
            self.fleet.set_available(index, open);
        }
        if self.settings.scales_ring() {
            self.picker = self.settings.picker_for(&self.fleet);
        }
    }

    /// Updates the fleet's availability from the health state.
    fn refresh_availability(&mut self, cause: RingChange, at: LocalTime) {
        let before = self.availability();
        self.select_candidates(0);
        if before != self.availability() {
            self.change = Some(Change { cause, at, was_available: before });
            if self.settings.is_ring_sandbox() {
                self.moves = self.earlier_fleet().map(|earlier| moves(&self.settings, &earlier, &self.fleet).into());
            }
        }
    }

    fn availability(&self) -> Vec<bool> {
        self.fleet.providers().iter().map(|provider| provider.available).collect()
    }

    fn warm_up(&mut self, now: LocalTime) {
        if self.settings.warm_up > Span::ZERO {
            for (index, health) in (0..).zip(&self.health) {
                let uptime = health.started.map_or(self.settings.warm_up, |started| now.since(started));
                let weight = warm_up::weight(uptime, self.settings.warm_up, self.settings.weight(index));
                self.fleet.set_weight(index, weight);
            }
        }
    }

    fn snapshot_counts(&mut self) {
        if self.settings.mistake == Mistake::StaleCounts {
            self.counted = self.fleet.providers().iter().map(|provider| provider.in_flight).collect();
        }
    }

    /// A sandbox has no periodic checks. One round after a restart finds the providers that have joined or left.
    fn start_checks(&self, turn: &mut Turn) {
        if !self.settings.is_sandbox {
            turn.set(Timer::NextCheck, self.settings.check_every);
        } else if turn.now() > LocalTime::default() {
            for index in self.settings.provider_indices() {
                turn.send_connected(self.settings.provider(index), Message::Check);
            }
        }
    }

    /// A ring sandbox has no fail timeout, so each new request triggers a check of the suspended providers.
    fn probe_suspended(&self, turn: &mut Turn) {
        if self.settings.is_ring_sandbox() {
            for index in self.settings.provider_indices().filter(|index| self.has_marked_down(*index)) {
                turn.send(self.settings.provider(index), Message::Check);
            }
        }
    }

    fn check_all(&mut self, turn: &mut Turn) {
        self.snapshot_counts();
        for (index, health) in (0..).zip(&mut self.health).filter(|(_, health)| health.member) {
            if !std::mem::take(&mut health.heard) {
                health.missed += 1;
                health.passed = 0;
                health.dead |= health.missed >= self.settings.fall;
            }
            turn.send(self.settings.provider(index), Message::Check);
        }
        self.refresh_availability(RingChange::Health, turn.now());
        turn.set(Timer::NextCheck, self.settings.check_every);
    }

    fn check_passed(&mut self, index: Index, up_for: Span, now: LocalTime) {
        let Some(health) = self.health.get_mut(usize::from(index)) else { return };
        health.heard = true;
        health.missed = 0;
        health.passed += 1;
        health.dead &= health.passed < self.settings.rise;
        if self.settings.passive == PassiveChecks::Outliers || self.settings.is_ring_sandbox() {
            // As in Envoy, passing a check ends an ejection.
            health.suspended = false;
            health.failures = 0;
        }
        health.started = now.as_micros().checked_sub(up_for.as_micros()).map(LocalTime::from_micros);
        self.refresh_availability(RingChange::Health, now);
    }

    fn set_member(&mut self, index: Index, member: bool, now: LocalTime) {
        let cause = if member && self.has_marked_down(index) { RingChange::Health } else { RingChange::Registration };
        if let Some(health) = self.health.get_mut(usize::from(index)) {
            *health = Health { member, ..HEALTHY };
            self.refresh_availability(cause, now);
        }
    }
}

/// The initial state of a healthy provider.
const HEALTHY: Health = Health {
    member: true,
    heard: true,
    missed: 0,
    passed: 0,
    dead: false,
    suspended: false,
    failures: 0,
    ejections: 0,
    started: None,
};

impl Role for Balancer {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn) -> Self {
        let indices = settings.provider_indices();
        let fleet = indices
            .clone()
            .map(|index| Provider::new(settings.provider_address(index, turn.seed()), settings.weight(index)));
        let health = indices.map(|index| Health { member: settings.is_member_at_first(index), ..HEALTHY });
        let mut balancer = Balancer {
            settings: *settings,
            fleet: Fleet::of(fleet.collect()),
            picker: settings.picker(),
            health: health.collect(),
            awaited: SortedMap::new(),
            counted: Vec::new(),
            change: None,
            picks: Picks::default(),
            moves: None,
            seed: turn.seed(),
        };
        balancer.refresh_availability(RingChange::Registration, turn.now());
        balancer.snapshot_counts();
        // A provider that never joined does not count as removed.
        balancer.change = None;
        balancer.moves = None;
        balancer.start_checks(turn);
        if settings.algorithm == Algorithm::ShortestResponse {
            turn.set(Timer::NewWindow, WINDOW);
        }
        balancer
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn) {
        let provider = self.settings.provider_index(from);
        match (message, provider) {
            // A duplicate of a request that is still in flight.
            (Message::Request { number, .. }, None)
                if self.settings.is_sandbox && self.awaited.contains_key(number) => {}
            (Message::Request { number, key }, None) => {
                self.dispatch(Attempts { number: *number, key: *key, attempt: 1, tried: 0 }, turn);
                self.probe_suspended(turn);
            }
            (Message::Reply { number, attempt }, Some(provider)) => self.on_reply(*number, provider, *attempt, turn),
            (Message::Refusal { number, attempt }, Some(provider)) => self.failed(*number, provider, *attempt, turn),
            (Message::Healthy { up_for }, Some(provider)) => self.check_passed(provider, *up_for, turn.now()),
            // A sandbox's standby has restarted, and asks whether it was registered.
            (Message::Check, Some(provider)) if self.health[usize::from(provider)].member => {
                turn.send_connected(from, Message::Join);
            }
            (Message::Join, Some(provider)) => self.set_member(provider, true, turn.now()),
            (Message::Leave, Some(provider)) => self.set_member(provider, false, turn.now()),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn) {
        match timer {
            Timer::Unanswered(number) => {
                if let Some(awaited) = self.awaited.get(number).copied() {
                    self.failed(*number, awaited.provider, awaited.effort.attempt, turn);
                }
            }
            Timer::NextCheck => self.check_all(turn),
            Timer::TryAgain(index) => {
                if let Some(health) = self.health.get_mut(*index as usize - 1) {
                    health.suspended = false;
                }
                self.refresh_availability(RingChange::Health, turn.now());
            }
            Timer::NewWindow => {
                self.fleet.clear_averages();
                turn.set(Timer::NewWindow, WINDOW);
            }
        }
    }

    /// A lost connection fails every outstanding call to that provider.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn) {
        let Some(provider) = self.settings.provider_index(peer) else { return };
        let lost: Vec<(u32, u32)> = self
            .awaited
            .iter()
            .filter(|(_, awaited)| awaited.provider == provider)
            .map(|(number, awaited)| (*number, awaited.effort.attempt))
            .collect();
        for (number, attempt) in lost {
            self.failed(number, provider, attempt, turn);
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.fleet.available().next().is_none() {
            return NodeStatus { word: Text::new("No upstream", "无可用节点"), kind: StatusKind::Waiting };
        }
        if self.awaited.is_empty() {
            NodeStatus { word: Text::new("Ready", "就绪"), kind: StatusKind::Idle }
        } else {
            NodeStatus { word: Text::new("Forwarding", "请求处理中"), kind: StatusKind::Busy }
        }
    }
}
