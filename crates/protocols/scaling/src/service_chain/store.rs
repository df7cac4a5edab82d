//! The database, which is the bottleneck: one worker behind a FIFO queue. Without deadlines it can't see timeouts.

use super::message::{Message, Origin, Response, Timer};
use super::operations::{BEGIN_STALL, END_STALL};
use super::settings::Settings;
use faultline_components::load::Pool;
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;

type Turn<'a> = RoleTurn<'a, Store>;

/// The custom fault that makes it queue calls but execute none, for a number of milliseconds.
pub const STALL: &str = "stall";
/// The custom fault that makes it fail every new call, for a number of milliseconds.
pub const FAIL: &str = "fail";

/// An injected fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum StoreFault {
    Stalled,
    Failing,
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Query {
    origin: Origin,
    deadline: Option<LocalTime>,
}

#[derive(Clone, Serialize)]
pub struct Store {
    #[serde(skip)]
    settings: Settings,
    pool: Pool<Query>,
    /// The injected fault.
    pub fault: Option<StoreFault>,
    /// Calls since it started.
    pub received: u32,
    /// For the state card only.
    #[serde(skip)]
    pub(super) executed: u32,
}

impl Role for Store {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, _turn: &mut Turn) -> Self {
        Store { settings: *settings, pool: Pool::new(1), fault: None, received: 0, executed: 0 }
    }

    fn receive(&mut self, caller: NodeId, message: &Message, turn: &mut Turn) {
        let Message::Call(call) = message else { return };
        self.received = self.received.saturating_add(1);
        let origin = Origin { caller, request_id: call.request_id };
        if self.fault == Some(StoreFault::Failing) {
            return origin.respond(Response::Error, turn);
        }
        if (self.is_busy() || self.fault.is_some()) && self.waiting() >= self.settings.queue {
            return origin.respond(Response::Overloaded, turn);
        }
        self.pool.waiting.push_back(Query { origin, deadline: call.deadline.map(|deadline| deadline.here(turn)) });
        self.begin_next(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn) {
        match timer {
            Timer::Done(origin) => {
                self.pool.finish(0);
                self.executed = self.executed.saturating_add(1);
                origin.respond(Response::Reply, turn);
            }
            Timer::WellAgain => self.fault = None,
            Timer::Request(_) | Timer::TimeOut(_) | Timer::BackOff(_) => {}
        }
        self.begin_next(turn);
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn) -> bool {
        let (fault, millis) = match (key, arguments) {
            (STALL, &[millis]) => (StoreFault::Stalled, millis),
            (FAIL, &[millis]) => (StoreFault::Failing, millis),
            _ => return self.settings.is_sandbox && self.operate(key, turn),
        };
        self.fault = Some(fault);
        turn.set(Timer::WellAgain, Span::millis(millis.into()));
        self.begin_next(turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.fault {
            Some(StoreFault::Stalled) => NodeStatus::new("Stalled", "卡顿", StatusKind::Waiting),
            Some(StoreFault::Failing) => NodeStatus::new("Failing", "报错中", StatusKind::Waiting),
            None if self.is_busy() => NodeStatus::new("Busy", "处理中", StatusKind::Busy),
            None => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        }
    }
}

impl Store {
    /// A sandbox's stall has no timer, because playback would skip to its end.
    fn operate(&mut self, key: &str, turn: &mut Turn) -> bool {
        self.fault = match (key, self.fault) {
            (BEGIN_STALL, None) => Some(StoreFault::Stalled),
            (END_STALL, Some(StoreFault::Stalled)) => None,
            _ => return false,
        };
        self.begin_next(turn);
        true
    }

    /// Starts the oldest call whose deadline leaves the mean service time, and rejects older ones.
    fn begin_next(&mut self, turn: &mut Turn) {
        if self.fault == Some(StoreFault::Stalled) {
            return;
        }
        let mean = self.settings.service_time();
        while let Some((worker, Query { origin, deadline })) = self.pool.start_next() {
            if deadline.is_some_and(|deadline| deadline.since(turn.now()) < mean) {
                self.pool.finish(worker);
                origin.respond(Response::Late, turn);
            } else {
                let draw = turn.draw("service", &[origin.request_id.click.into(), origin.request_id.serial]);
                turn.set(Timer::Done(origin), self.settings.around(mean).sample(draw));
            }
        }
    }

    pub fn is_busy(&self) -> bool {
        self.pool.is_full()
    }

    /// The numbers of the requests whose calls are in service, and in its queue.
    pub(super) fn requests(&self) -> [Vec<u32>; 2] {
        let serving = self.pool.serving().map(|(_, query)| query.origin.request_id.click);
        [serving.collect(), self.pool.waiting.iter().map(|query| query.origin.request_id.click).collect()]
    }

    /// Calls in its queue.
    pub fn waiting(&self) -> u32 {
        self.pool.waiting.len() as u32
    }
}
