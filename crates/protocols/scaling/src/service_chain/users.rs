//! The open-loop load generator: all users in one node. Each sends one request and never retries.

use super::message::{Call, CallId, Deadline, Message, Response, Timer};
use super::operations::{BURST, BURST_SIZE, REQUEST, TRAFFIC};
use super::settings::{FIRST_SERVICE, LATENCY, Settings};
use super::timer_queue::TimerQueue;
use crate::numbering::skipped_numbers;
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;

type Turn<'a> = RoleTurn<'a, Users>;

/// Leaves time to inject a fault before the first request.
const FIRST_REQUEST: Span = Span::millis(10);

/// The number of recent requests that define an outage.
const OUTAGE_WINDOW: usize = 5;

#[derive(Clone, Serialize)]
pub struct Users {
    #[serde(skip)]
    pub settings: Settings,
    /// The start time of each pending request.
    awaited: TimerQueue<LocalTime>,
    /// The number of requests.
    pub requests: u32,
    pub answered: u32,
    /// The latest failed request.
    pub failed: Option<u32>,
    /// The completed requests that were sent last, in that order, each with whether it failed. A timeout comes long after
    /// its request, so the order of completion would show an outage that is over.
    latest: [(u32, bool); OUTAGE_WINDOW],
    /// Whether the request that completed last has failed.
    has_just_failed: bool,
    /// These two are for the state card only.
    #[serde(skip)]
    pub(super) failed_count: u32,
    #[serde(skip)]
    pub(super) had_outage: bool,
    /// After a restart in a sandbox, request numbers begin above this.
    #[serde(skip)]
    pub(super) skipped: u32,
    /// In a sandbox, the number of the last request of the current traffic.
    #[serde(skip)]
    traffic_ends: u32,
}

impl Role for Users {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn) -> Self {
        // The load doesn't start again after a crash.
        if turn.now() == LocalTime::default() && !settings.is_sandbox {
            turn.set(Timer::Request(1), FIRST_REQUEST);
        }
        Users {
            settings: *settings,
            awaited: TimerQueue::new(),
            requests: 0,
            answered: 0,
            failed: None,
            latest: [(0, false); OUTAGE_WINDOW],
            has_just_failed: false,
            failed_count: 0,
            had_outage: false,
            traffic_ends: 0,
            skipped: if settings.is_sandbox { skipped_numbers(turn.now(), LATENCY) } else { 0 },
        }
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn) {
        if let Some((request_id, response)) = message.response() {
            self.complete(request_id, response == Response::Reply);
        }
        self.awaited.arm(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn) {
        match *timer {
            Timer::Request(click) => self.send_request(click, turn),
            Timer::TimeOut(request_id) => self.complete(request_id, false),
            Timer::BackOff(_) | Timer::Done(_) | Timer::WellAgain => {}
        }
        self.awaited.arm(turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn) -> bool {
        let count = match key {
            _ if !self.settings.is_sandbox || self.skipped + self.requests < self.traffic_ends => return false,
            REQUEST => 1,
            BURST => BURST_SIZE,
            TRAFFIC => {
                self.traffic_ends = self.skipped + self.requests + self.settings.requests;
                1
            }
            _ => return false,
        };

        for _ in 0..count {
            self.send_request(self.skipped + self.requests + 1, turn);
        }
        self.awaited.arm(turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match (self.awaited.is_empty(), self.has_just_failed) {
            (false, _) => NodeStatus::new("Waiting", "等待中", StatusKind::Waiting),
            (true, true) => NodeStatus::new("Failed", "失败", StatusKind::Idle),
            (true, false) if self.answered > 0 => NodeStatus::new("Done", "已完成", StatusKind::Idle),
            (true, false) => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        }
    }
}

impl Users {
    fn send_request(&mut self, click: u32, turn: &mut Turn) {
        let settings = self.settings;
        self.requests = click - self.skipped;
        let request_id = CallId { click, serial: 0 };
        let deadline = Deadline::of(settings.user_timeout, &settings, turn);
        turn.send(FIRST_SERVICE, Message::Call(Call { request_id, attempt: 1, deadline, parent: None }));
        self.awaited.add(Timer::TimeOut, request_id, turn.now().after(settings.user_timeout), turn.now());
        if click < if settings.is_sandbox { self.traffic_ends } else { settings.requests } {
            let gap = settings.around(settings.think_time()).sample(turn.draw("click", &[click.into()]));
            turn.set(Timer::Request(click + 1), gap);
        }
    }

    fn complete(&mut self, request_id: CallId, is_answered: bool) {
        if self.awaited.remove(request_id).is_none() {
            return;
        }

        self.has_just_failed = !is_answered;
        let older = self.latest.partition_point(|(click, _)| *click < request_id.click);
        if older > 0 {
            self.latest[0] = (request_id.click, !is_answered);
            self.latest[..older].rotate_left(1);
        }

        if is_answered {
            self.answered += 1;
        } else {
            self.failed = Some(request_id.click);
            self.failed_count += 1;
            self.had_outage |= self.is_in_outage();
        }
    }

    /// Whether most of the latest requests have failed.
    pub(super) fn is_in_outage(&self) -> bool {
        2 * self.latest.iter().filter(|(_, has_failed)| *has_failed).count() > OUTAGE_WINDOW
    }

    /// The start time of a request that is still pending.
    pub fn waiting_since(&self, request_id: CallId) -> Option<LocalTime> {
        self.awaited.get(request_id).copied()
    }
}
