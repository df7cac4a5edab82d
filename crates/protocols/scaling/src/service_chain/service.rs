//! A thread-per-request service. A worker accepts a call, calls the next layer, and blocks until it can respond.

use super::guards::{Breaker, Budget};
use super::message::{Call, CallId, Deadline, Message, Origin, Response, Timer};
use super::settings::{Breakers, Mistake, ROUND_TRIP, Retries, SecondPath, Settings};
use super::timer_queue::TimerQueue;
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;
use faultline_sim::role::Turn as RoleTurn;
use std::collections::VecDeque;

type Turn<'a> = RoleTurn<'a, Service>;

/// An accepted call that has no response yet.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Job {
    pub origin: Origin,
    deadline: Option<LocalTime>,
    /// Attempts so far to call the next layer.
    pub tries: u32,
}

impl Job {
    /// Whether a call sent at that time would miss the deadline.
    fn is_late(&self, at: LocalTime) -> bool {
        self.deadline.is_some_and(|deadline| deadline.since(at) <= ROUND_TRIP)
    }
}

/// Workers that are only counted: there may be thousands, and all they do is wait.
#[derive(Clone, Default, Serialize)]
struct Workers {
    busy: u32,
    waiting: VecDeque<Job>,
}

/// A service's state. In each pair, the second element is for the second path, if that branches off here.
#[derive(Clone, Serialize)]
pub struct Service {
    #[serde(skip)]
    pub settings: Settings,
    me: NodeId,
    next_serial: u64,
    /// Calls since it started.
    pub received: u32,
    /// For the state card only.
    #[serde(skip)]
    pub(super) retries: u32,
    pools: [Workers; 2],
    budgets: [Budget; 2],
    pub breakers: [Breaker; 2],
    /// Jobs by their pending attempt, and by the failed attempt after which they back off.
    calling: TimerQueue<Job>,
    backing_off: TimerQueue<Job>,
}

impl Role for Service {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn) -> Self {
        Service {
            settings: *settings,
            me: turn.me(),
            // A response to a call from before a crash must not match a new call.
            next_serial: turn.now().as_micros() << 20,
            received: 0,
            retries: 0,
            pools: Default::default(),
            budgets: Default::default(),
            breakers: [Breaker::NEW; 2],
            calling: TimerQueue::new(),
            backing_off: TimerQueue::new(),
        }
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn) {
        if let Message::Call(call) = message {
            self.accept(from, call, turn);
        } else if let Some((request_id, response)) = message.response() {
            self.complete_attempt(request_id, response, turn);
        }
        self.dispatch(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn) {
        match *timer {
            Timer::TimeOut(request_id) => self.complete_attempt(request_id, Response::Error, turn),
            Timer::BackOff(request_id) => {
                if let Some(job) = self.backing_off.remove(request_id) {
                    self.call(job, turn);
                }
            }
            Timer::Request(_) | Timer::Done(_) | Timer::WellAgain => {}
        }
        self.dispatch(turn);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.busy(), self.waiting()) {
            _ if !self.breakers.iter().all(Breaker::is_closed) => {
                NodeStatus::new("Breaker open", "已熔断", StatusKind::Holding)
            }
            (0, _) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            (_, 0) => NodeStatus::new("Busy", "处理中", StatusKind::Busy),
            (_, waiting) => {
                NodeStatus { word: say!("{waiting} queued", "{waiting} 个排队中"), kind: StatusKind::Waiting }
            }
        }
    }
}

impl Service {
    fn accept(&mut self, caller: NodeId, call: &Call, turn: &mut Turn) {
        self.received = self.received.saturating_add(1);
        let origin = Origin { caller, request_id: call.request_id };
        let random = turn.draw("error", &[self.me.0.into(), call.request_id.click.into(), call.request_id.serial]);
        if one_of(random, 1_000) < u64::from(self.settings.errors) {
            return origin.respond(Response::Error, turn);
        }
        let size = self.pool_size();
        let pool = &mut self.pools[self.pool_of(call.request_id.click)];
        if pool.busy >= size && pool.waiting.len() >= self.settings.queue as usize {
            return origin.respond(Response::Overloaded, turn);
        }
        pool.waiting.push_back(Job { origin, deadline: call.deadline.map(|deadline| deadline.here(turn)), tries: 0 });
    }

    /// Assigns queued jobs to idle workers, and arms the timers.
    fn dispatch(&mut self, turn: &mut Turn) {
        for pool in 0..self.pools.len() {
            while self.pools[pool].busy < self.pool_size() {
                let Some(job) = self.pools[pool].waiting.pop_front() else { break };
                self.pools[pool].busy += 1;
                self.call(job, turn);
            }
        }
        self.calling.arm(turn);
        self.backing_off.arm(turn);
    }

    /// Makes the job's next attempt.
    fn call(&mut self, mut job: Job, turn: &mut Turn) {
        let settings = self.settings;
        let now = turn.now();
        let click = job.origin.request_id.click;
        if job.is_late(now) {
            return self.finish(job, Response::Late, turn);
        }
        let request_id = CallId { click, serial: self.next_serial };
        if !self.breakers[self.breaker_of(click)].admits(request_id, now, settings.mistake == Mistake::CountRefusals) {
            return self.finish(job, Response::BreakerOpen, turn);
        }
        if job.tries == 0 {
            self.budgets[self.branch(click)].earn(settings.budget);
        } else {
            self.retries = self.retries.saturating_add(1);
        }
        self.next_serial += 1;
        job.tries = job.tries.saturating_add(1);
        let callee = settings.callee(self.me, click);
        let timeout = settings.timeout_for(callee);
        let wait = job.deadline.map_or(timeout, |deadline| timeout.min(deadline.since(now)));
        let deadline = Deadline::of(wait, &settings, turn);
        turn.send(callee, Message::Call(Call { request_id, attempt: job.tries, deadline, parent: Some(job.origin) }));
        self.calling.add(Timer::TimeOut, request_id, now.after(wait), job);
    }

    /// Handles an attempt's response or timeout. A late response is discarded.
    fn complete_attempt(&mut self, request_id: CallId, response: Response, turn: &mut Turn) {
        let Some(job) = self.calling.remove(request_id) else { return };
        let settings = self.settings;
        let now = turn.now();
        if settings.breakers != Breakers::Off {
            self.breakers[self.breaker_of(request_id.click)].record(request_id, response != Response::Reply, now);
        }
        if !settings.is_retried(response) || job.tries >= settings.tries_at(self.me) {
            return self.finish(job, response, turn);
        }
        let mut pause = settings.back_off_after(job.tries);
        if settings.jitter {
            let draw = turn.draw("jitter", &[self.me.0.into(), request_id.serial]);
            pause = Distribution::Uniform { from: Span::ZERO, to: pause }.sample(draw);
        }
        if job.is_late(now.after(pause)) {
            self.finish(job, Response::Late, turn);
        } else if settings.retries == Retries::Budget && !self.budgets[self.branch(request_id.click)].spend() {
            self.finish(job, response, turn);
        } else if pause == Span::ZERO {
            self.call(job, turn);
        } else {
            self.backing_off.add(Timer::BackOff, request_id, now.after(pause), job);
        }
    }

    fn finish(&mut self, job: Job, response: Response, turn: &mut Turn) {
        self.pools[self.pool_of(job.origin.request_id.click)].busy -= 1;
        job.origin.respond(response, turn);
    }

    fn branch(&self, click: u32) -> usize {
        usize::from(self.settings.forks_at(self.me) && self.settings.takes_second_path(click))
    }

    fn pool_of(&self, click: u32) -> usize {
        if self.settings.pool_per_callee { self.branch(click) } else { 0 }
    }

    fn pool_size(&self) -> u32 {
        let is_split = self.settings.pool_per_callee && self.settings.forks_at(self.me);
        if is_split { self.settings.workers / 2 } else { self.settings.workers }
    }

    fn breaker_of(&self, click: u32) -> usize {
        let is_shared = self.settings.second_path == SecondPath::Shard && self.settings.breakers != Breakers::PerShard;
        if is_shared { 0 } else { self.branch(click) }
    }
}

/// Accessors for monitors, cards and narration.
impl Service {
    /// Workers that have a job.
    pub fn busy(&self) -> u32 {
        self.pools.iter().map(|pool| pool.busy).sum()
    }

    /// Jobs that have no worker.
    pub fn waiting(&self) -> u32 {
        self.pools.iter().map(|pool| pool.waiting.len() as u32).sum()
    }

    /// The job that is waiting for this attempt.
    pub fn awaiting(&self, request_id: CallId) -> Option<&Job> {
        self.calling.get(request_id)
    }

    /// Whether a job is backing off after this attempt.
    pub(crate) fn backs_off(&self, request_id: CallId) -> bool {
        self.backing_off.get(request_id).is_some()
    }

    /// The breaker that this request's calls must pass.
    pub(crate) fn breaker(&self, click: u32) -> &Breaker {
        &self.breakers[self.breaker_of(click)]
    }

    /// Whether a breaker blocks its calls to that node. Requests 1 and 2 represent the two paths.
    pub(crate) fn shuns(&self, node: NodeId) -> bool {
        [1, 2].into_iter().any(|click| self.settings.callee(self.me, click) == node && !self.breaker(click).is_closed())
    }
}
