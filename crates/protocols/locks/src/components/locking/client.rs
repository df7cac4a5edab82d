//! The client of any lock. In each round it acquires the lock, works, writes to the storage and releases the lock.
//!
//! A [`Recipe`] implements acquisition and release, and reports its [`Progress`]. Everything else is here, so that all
//! locks get the same workload. If the lock has no fencing token of its own, the client gets one from the [`counter`]
//! after acquiring the lock, and then rechecks ownership.

use super::message::{Message, Timer as TimerOf};
use super::operations::{ACQUIRE, RELEASE};
use super::recipe::{Load, Progress, Recipe};
use super::stage::{Holding, Stage, Timer, Until};
use super::{Hold, counter, resource};
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;

/// How many times a release or a write is sent before the client gives up (Redisson: `retryAttempts`, 3).
pub(crate) const ATTEMPTS_MAX: u32 = 3;

/// One event of a client that follows the recipe.
pub type Turn<'a, R> = RoleTurn<'a, Client<R>>;

/// A client that follows the recipe.
#[derive(Clone, Serialize)]
pub struct Client<R: Recipe> {
    #[serde(skip)]
    load: Load,
    recipe: R,
    stage: Stage,
    /// The current or last attempt.
    hold: Hold,
    /// Completed rounds.
    turns: u32,
    /// For display only: whether it has had to wait since it last held the lock, and whether its work hangs.
    #[serde(skip)]
    has_waited: bool,
    #[serde(skip)]
    is_hung: bool,
    /// For display only: whether the storage has rejected a write of its last hold.
    #[serde(skip)]
    is_rejected: bool,
    /// For display only: how often it has been refused during this wait.
    #[serde(skip)]
    refusals: u32,
}

impl<R: Recipe> Client<R> {
    pub fn recipe(&self) -> &R {
        &self.recipe
    }

    pub fn stage(&self) -> Stage {
        self.stage
    }

    pub fn hold(&self) -> Hold {
        self.hold
    }

    /// The hold that it is trying to acquire.
    pub fn wants(&self) -> Option<Hold> {
        let wants = matches!(self.stage, Stage::Asking | Stage::Waiting | Stage::Drawing(_) | Stage::LookingAgain(_));
        wants.then_some(self.hold)
    }

    /// The stage to display: a retry counts as waiting, so that polling does not change the client's card.
    pub(crate) fn displayed_stage(&self) -> Stage {
        if self.has_waited && self.stage == Stage::Asking { Stage::Waiting } else { self.stage }
    }

    pub(super) fn refusals(&self) -> u32 {
        self.refusals
    }

    pub(super) fn is_hung(&self) -> bool {
        self.is_hung
    }

    pub fn is_done(&self) -> bool {
        self.stage == Stage::Done || self.awaits_user()
    }

    /// Whether it is idle in a sandbox.
    pub(crate) fn awaits_user(&self) -> bool {
        self.recipe.is_sandbox() && self.stage == Stage::Thinking
    }

    /// The hold that it believes it has at this local time.
    pub fn belief(&self, now: LocalTime) -> Option<Hold> {
        match self.stage {
            Stage::Holding(holding) => {
                (!self.is_lease_expired(holding, now) && !self.recipe.doubts(now)).then_some(self.hold)
            }
            _ => None,
        }
    }

    /// The fencing token that its writes carry.
    pub fn fencing_token(&self) -> Option<u64> {
        match self.stage {
            Stage::Holding(holding) => holding.fencing_token,
            _ => None,
        }
    }

    /// Whether the client checks its lease and finds it expired.
    fn is_lease_expired(&self, holding: Holding, now: LocalTime) -> bool {
        self.load.heeds_lease && holding.until.is_some_and(|until| now >= until)
    }

    fn set(timer: Timer, after: Span, turn: &mut Turn<R>) {
        turn.set(TimerOf::Common(timer), after);
    }

    fn cancel(timer: Timer, turn: &mut Turn<R>) {
        turn.cancel(TimerOf::Common(timer));
    }

    // -- Acquiring ---------------------------------------------------------------------------------------------------

    fn acquire(&mut self, turn: &mut Turn<R>) {
        self.hold.number += 1;
        self.is_rejected = false;
        self.refusals = 0;
        self.stage = Stage::Asking;
        self.recipe.acquire(self.hold, turn);
    }

    fn retry(&mut self, turn: &mut Turn<R>) {
        self.stage = Stage::Asking;
        self.recipe.retry(&mut self.hold, turn);
    }

    fn on_progress(&mut self, progress: Progress, turn: &mut Turn<R>) {
        if matches!((progress, self.stage), (Progress::Refused | Progress::Queued(_), Stage::Asking)) {
            self.refusals += 1;
        }

        match (progress, self.stage) {
            (Progress::Granted(until), Stage::Asking) if self.load.counter.is_some() => {
                self.stage = Stage::Drawing(until);
                self.request_token(turn);
            }
            (Progress::Granted(until), Stage::Asking) => {
                self.enter_critical_section(until, self.recipe.fencing_token(), turn)
            }
            (Progress::Granted(until), Stage::LookingAgain(token)) => {
                self.enter_critical_section(until, Some(token), turn)
            }
            (Progress::Granted(until), Stage::Holding(holding)) => {
                self.stage = Stage::Holding(Holding { until, ..holding });
                self.schedule_expiry(until, turn);
            }
            (Progress::Refused, Stage::Asking | Stage::LookingAgain(_)) => self.poll(turn),
            (Progress::Queued(at_most), Stage::Asking) => self.wait(at_most, turn),
            (Progress::Free, Stage::Waiting) => {
                Self::cancel(Timer::Retry(self.hold.number), turn);
                self.retry(turn);
            }
            (Progress::GivenUp, _) => self.give_up(turn),
            (Progress::Suspended, Stage::Holding(_)) => self.stop_work(turn),
            (Progress::Resumed, Stage::Holding(_)) => self.start_work(turn),
            (Progress::Lost, Stage::Holding(_) | Stage::Releasing) if self.load.releases_lost => self.release(turn),
            (Progress::Lost, Stage::Asking | Stage::Waiting | Stage::Holding(_)) => {
                self.stop_work(turn);
                self.acquire(turn);
            }
            (Progress::Released | Progress::Lost, Stage::Releasing) => self.finish_round(turn),
            _ => {}
        }
    }

    fn request_token(&mut self, turn: &mut Turn<R>) {
        let Some(counter) = self.load.counter else { return };
        turn.send(counter, Message::Counter(counter::Message::Draw { hold: self.hold }));
        Self::set(Timer::Redraw(self.hold.number), self.load.timeout, turn);
    }

    fn on_token(&mut self, token: u64, turn: &mut Turn<R>) {
        let Stage::Drawing(until) = self.stage else { return };
        Self::cancel(Timer::Redraw(self.hold.number), turn);
        if self.load.looks_again {
            self.stage = Stage::LookingAgain(token);
            self.recipe.look_again(self.hold, turn);
        } else {
            self.enter_critical_section(until, Some(token), turn);
        }
    }

    /// Schedules a retry after the polling delay.
    fn poll(&mut self, turn: &mut Turn<R>) {
        let name = [u64::from(turn.me().0), u64::from(self.recipe.attempt(self.hold))];
        let delay = self.load.retry.sample(turn.draw("retry", &name));
        self.wait(Some(delay), turn);
    }

    fn wait(&mut self, at_most: Option<Span>, turn: &mut Turn<R>) {
        self.stage = Stage::Waiting;
        self.has_waited = true;
        if let Some(at_most) = at_most {
            Self::set(Timer::Retry(self.hold.number), at_most, turn);
        }
    }

    // -- Holding -----------------------------------------------------------------------------------------------------

    fn enter_critical_section(&mut self, until: Until, fencing_token: Option<u64>, turn: &mut Turn<R>) {
        self.stage = Stage::Holding(Holding { until, fencing_token, writes: 0 });
        self.has_waited = false;
        self.recipe.holds(self.hold, turn);
        self.start_work(turn);
        self.schedule_expiry(until, turn);
    }

    fn start_work(&mut self, turn: &mut Turn<R>) {
        let work = if self.recipe.is_sandbox() { Span::ZERO } else { self.load.work };
        Self::set(Timer::Work(self.hold.number), work, turn);
        self.recipe.works(self.hold, turn);
    }

    fn stop_work(&mut self, turn: &mut Turn<R>) {
        self.is_hung = false;
        Self::cancel(Timer::Work(self.hold.number), turn);
        Self::cancel(Timer::Resend(self.hold.number), turn);
        self.recipe.rests(self.hold, turn);
        Self::cancel(Timer::LeaseEnd(self.hold.number), turn);
    }

    fn schedule_expiry(&self, until: Until, turn: &mut Turn<R>) {
        if let Some(until) = until.filter(|_| self.load.heeds_lease) {
            Self::set(Timer::LeaseEnd(self.hold.number), until.since(turn.now()), turn);
        }
    }

    fn write(&mut self, turn: &mut Turn<R>) {
        let Stage::Holding(holding) = self.stage else { return };
        if self.is_lease_expired(holding, turn.now()) {
            return self.give_up(turn);
        }
        if !self.recipe.doubts(turn.now()) {
            let keeps_lock = self.recipe.is_sandbox() && self.recipe.is_renewed();
            if holding.writes >= ATTEMPTS_MAX && !keeps_lock {
                return self.release(turn);
            }
            self.stage = Stage::Holding(Holding { writes: holding.writes + 1, ..holding });
            let message = resource::Message::Write { hold: self.hold, token: holding.fencing_token };
            turn.send(self.load.resource, Message::Resource(message));
        }

        if self.recipe.is_sandbox() {
            // The next write doubles as the retry.
            Self::set(Timer::Work(self.hold.number), self.load.work.max(self.load.timeout), turn);
        } else {
            Self::set(Timer::Resend(self.hold.number), self.load.timeout, turn);
        }
    }

    /// Whether the worker thread has a write ahead of it.
    fn is_working(&self) -> bool {
        let Stage::Holding(holding) = self.stage else { return false };
        if self.recipe.is_sandbox() { !self.is_hung } else { holding.writes == 0 }
    }

    /// The lease expired before the work finished. Another client may hold the lock, so this one starts again.
    fn give_up(&mut self, turn: &mut Turn<R>) {
        self.stop_work(turn);
        self.recipe.give_up(&mut self.hold, turn);
        self.poll(turn);
    }

    fn release(&mut self, turn: &mut Turn<R>) {
        self.stop_work(turn);
        self.stage = Stage::Releasing;
        self.recipe.release(self.hold, turn);
    }

    fn finish_round(&mut self, turn: &mut Turn<R>) {
        self.turns += 1;
        if self.turns < self.load.turns || self.recipe.is_sandbox() {
            self.think(Span::ZERO, turn);
        } else {
            self.stage = Stage::Done;
            self.recipe.leave(self.hold, turn);
        }
    }

    fn think(&mut self, at_least: Span, turn: &mut Turn<R>) {
        self.stage = Stage::Thinking;
        if self.recipe.is_sandbox() {
            return;
        }

        let think_time = Distribution::Uniform { from: Span::ZERO, to: self.load.think };
        let name = [u64::from(turn.me().0), u64::from(self.turns)];
        let delay = at_least + think_time.sample(turn.draw("think", &name));
        Self::set(Timer::Want(self.turns + 1), delay, turn);
    }
}

/// An initial sequence number, derived from the clock so that it is unique across restarts.
pub(crate) fn first_number(now: LocalTime) -> u32 {
    u32::try_from(now.as_micros() / 1_000).unwrap_or(u32::MAX / 4).saturating_mul(4)
}

impl<R: Recipe> Role for Client<R> {
    type Message = Message<R>;
    type Timer = TimerOf<R>;
    type Durable = Diskless;
    type Setup = R::Settings;

    fn start(settings: &R::Settings, turn: &mut Turn<R>) -> Self {
        let mut client = Client {
            load: R::load(settings),
            recipe: R::start(settings, turn),
            stage: Stage::Thinking,
            hold: Hold { client: turn.me(), number: first_number(turn.now()) },
            turns: 0,
            has_waited: false,
            is_hung: false,
            is_rejected: false,
            refusals: 0,
        };
        client.think(client.load.begins_after, turn);
        client
    }

    fn receive(&mut self, from: NodeId, message: &Self::Message, turn: &mut Turn<R>) {
        match message {
            Message::Service(message) => {
                let progress = self.recipe.receive(from, message, self.hold, turn);
                self.on_progress(progress, turn);
            }
            Message::Counter(counter::Message::Token { hold, token }) if *hold == self.hold => {
                self.on_token(*token, turn)
            }
            Message::Resource(resource::Message::Accepted { .. }) if self.recipe.is_sandbox() => {}
            Message::Resource(resource::Message::Accepted { hold } | resource::Message::Refused { hold }) => {
                if *hold == self.hold && matches!(self.stage, Stage::Holding(_)) {
                    self.is_rejected = matches!(message, Message::Resource(resource::Message::Refused { .. }));
                    self.release(turn);
                }
            }
            Message::Counter(_) | Message::Resource(resource::Message::Write { .. }) => {}
        }
    }

    fn fire(&mut self, timer: &Self::Timer, turn: &mut Turn<R>) {
        match timer {
            TimerOf::Own(timer) => {
                let progress = self.recipe.fire(timer, self.hold, turn);
                self.on_progress(progress, turn);
            }
            TimerOf::Common(Timer::Want(_)) => self.acquire(turn),
            TimerOf::Common(Timer::Retry(_)) => self.retry(turn),
            TimerOf::Common(Timer::Redraw(_)) => self.request_token(turn),
            TimerOf::Common(Timer::Work(_) | Timer::Resend(_)) => self.write(turn),
            TimerOf::Common(Timer::LeaseEnd(_)) => self.give_up(turn),
        }
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<R>) {
        let progress = self.recipe.disconnected(peer, self.hold, turn);
        self.on_progress(progress, turn);
    }

    /// `hang`: the worker thread never finishes, but the process stays alive.
    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<R>) -> bool {
        match key {
            ACQUIRE if self.awaits_user() => self.acquire(turn),
            RELEASE if self.recipe.is_sandbox() && self.is_working() => self.release(turn),
            "hang" if self.is_working() => {
                self.is_hung = true;
                Self::cancel(Timer::Work(self.hold.number), turn);
            }
            _ => return false,
        }
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.is_rejected && self.awaits_user() {
            return NodeStatus::new("Write rejected", "写入被拒绝", StatusKind::Idle);
        }
        self.recipe.status(self.displayed_stage())
    }

    fn conditions(&self, _disk: &Diskless, _now: LocalTime) -> Vec<Condition> {
        let subject = Subject(self.hold.number);
        self.wants().map(|_| Condition { kind: ConditionKind::WaitsForLock, subject }).into_iter().collect()
    }
}
