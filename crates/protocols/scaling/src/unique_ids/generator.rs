//! A generator that runs [`Snowflake`] and serves requests sequentially.

use super::id::Id;
use super::message::{Message, Reason, Timer};
use super::settings::{Mistake, Settings, Strategy};
use super::snowflake::{IdFields, Millisecond, Next, Snowflake};
use faultline_protocol::prelude::*;
use std::collections::VecDeque;

/// The generators' addresses, in two subnets.
pub const ADDRESSES: [[u8; 4]; 4] = [[10, 0, 1, 23], [10, 0, 2, 23], [10, 0, 1, 24], [10, 0, 2, 24]];
/// The worker ID baked into the container image.
const IMAGE_WORKER_ID: u32 = 7;
/// The persisted limit's lead in milliseconds: one write per second, and up to a second of downtime after a restart.
const LIMIT_AHEAD: u64 = 1_000;
/// Leaf's reporting schedule.
const FIRST_REPORT: Span = Span::seconds(1);
const REPORT_EVERY: Span = Span::seconds(3);

#[derive(Clone, Copy, Debug, Serialize, Named)]
#[about]
pub enum Record {
    /// An upper bound on the timestamps of all issued IDs.
    #[word("limit", "时间上限", "已生成 ID 的时间戳上限。")]
    Limit(Millisecond),
    /// The worker ID, cached in a local file.
    #[word("worker-file" = "worker ID file", "机器号文件", "缓存在本地文件里的机器号。")]
    Worker(u32),
}

#[derive(Clone, Default, Serialize)]
pub struct Disk {
    pub limit: Option<Millisecond>,
    worker: Option<u32>,
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match *record {
            Record::Limit(limit) => self.limit = Some(limit),
            Record::Worker(worker) => self.worker = Some(worker),
        }
    }
}

#[derive(Clone, Serialize)]
enum Stage {
    Registering,
    StartFailed,
    Running(Snowflake),
}

/// The condition that blocks the oldest request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Wait {
    /// Leaf's sleep after a small clock rollback.
    Sleep(Span),
    /// The next millisecond, after the sequence is exhausted.
    Millisecond,
    /// The fsync of a new limit.
    Limit(Millisecond),
}

#[derive(Clone, Serialize)]
pub struct Generator {
    #[serde(skip)]
    pub settings: Settings,
    stage: Stage,
    /// Pending requests, with their senders.
    queue: VecDeque<(NodeId, u32)>,
    pub wait: Option<Wait>,
    /// The last ID since it started.
    pub latest: Option<IdFields>,
    reported: Option<Millisecond>,
}

/// The configured worker ID of the generator at this index.
pub fn configured_worker(settings: &Settings, index: u8) -> u32 {
    match settings.mistake {
        Mistake::CopiedWorker => IMAGE_WORKER_ID,
        Mistake::AddressByte => ADDRESSES[usize::from(index)][3].into(),
        _ => u32::from(index) + 1,
    }
}

impl Generator {
    pub fn is_running(&self) -> bool {
        matches!(self.stage, Stage::Running(_))
    }

    pub(super) fn worker(&self) -> Option<u32> {
        if let Stage::Running(snowflake) = &self.stage { Some(snowflake.worker()) } else { None }
    }

    /// Without a limit on disk, every millisecond since the epoch looks unused.
    fn run_as(&mut self, worker: u32, disk: &Disk) {
        self.stage = Stage::Running(Snowflake::new(self.settings, worker, disk.limit.unwrap_or(Millisecond(0))));
    }

    fn registered(&mut self, worker: u32, reported: Option<Millisecond>, turn: &mut Turn<Self>) {
        if reported <= Some(Millisecond::of(turn.wall())) {
            self.run_as(worker, turn.disk());
            turn.set(Timer::Reporting, FIRST_REPORT);
            // Leaf does not sync this file.
            turn.write(Record::Worker(worker));
        } else if self.settings.enforces_check {
            self.stage = Stage::StartFailed;
        } else {
            self.start_from_file(turn.disk());
        }
    }

    /// Leaf's handler for any startup exception. It sends no reports afterwards.
    fn start_from_file(&mut self, disk: &Disk) {
        match disk.worker {
            Some(worker) => self.run_as(worker, disk),
            None => self.stage = Stage::StartFailed,
        }
    }

    fn report(&mut self, turn: &mut Turn<Self>) {
        let time = Millisecond::of(turn.wall());
        if Some(time) >= self.reported {
            self.reported = Some(time);
            turn.send_connected(self.settings.store(), Message::Report { time });
        }
        turn.set(Timer::Reporting, REPORT_EVERY);
    }

    fn serve(&mut self, turn: &mut Turn<Self>) {
        while let Some(&(client, request)) = self.queue.front()
            && self.wait.is_none()
            && let Some(response) = self.respond(request, turn)
        {
            self.queue.pop_front();
            turn.send(client, response);
        }
    }

    /// The response to a request; `None` if it must wait.
    fn respond(&mut self, request: u32, turn: &mut Turn<Self>) -> Option<Message> {
        let snowflake = match &mut self.stage {
            Stage::Registering => return None,
            Stage::StartFailed => return Some(Message::Refused { request, reason: Reason::StartFailed }),
            Stage::Running(snowflake) => snowflake,
        };
        let now = Millisecond::of(turn.wall());
        if self.settings.remembers && Some(now) > turn.disk().limit {
            let limit = Millisecond(now.0 + LIMIT_AHEAD);
            self.wait = Some(Wait::Limit(limit));
            turn.write(Record::Limit(limit));
            turn.fsync();
            return None;
        }
        // Keyed by the monotonic clock, so that a repeated wall-clock millisecond gets a fresh random value.
        let draw = turn.draw("sequence", &[turn.me().0.into(), turn.now().as_micros()]);
        let (wait, span) = match snowflake.next(now, draw) {
            Next::Id(parts) => {
                self.latest = Some(parts);
                return Some(Message::Issued { request, id: Id::Snowflake(parts.id()) });
            }
            Next::Refuse(by) => return Some(Message::Refused { request, reason: Reason::ClockBehind(by) }),
            Next::Sleep(span) => (Wait::Sleep(span), span),
            Next::Outwait(full) => (Wait::Millisecond, full.end().since(turn.wall())),
        };
        self.wait = Some(wait);
        turn.set(Timer::Clock, span);
        None
    }
}

impl Role for Generator {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    /// The settings and the generator's index.
    type Setup = (Settings, u8);

    fn start(&(settings, index): &(Settings, u8), turn: &mut Turn<Self>) -> Generator {
        let stage = Stage::Registering;
        let queue = VecDeque::new();
        let mut generator = Generator { settings, stage, queue, wait: None, latest: None, reported: None };
        match settings.strategy {
            Strategy::Leaf => {
                turn.send_connected(settings.store(), Message::Register { time: Millisecond::of(turn.wall()) })
            }
            _ => generator.run_as(configured_worker(&settings, index), turn.disk()),
        }
        generator
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match (message, &self.stage) {
            (&Message::Next { request }, _) => self.queue.push_back((from, request)),
            (&Message::Worker { worker, reported }, Stage::Registering) => self.registered(worker, reported, turn),
            _ => {}
        }
        self.serve(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if let Timer::Reporting = timer {
            return self.report(turn);
        }
        self.wait = None;
        self.serve(turn);
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        self.wait = None;
        self.serve(turn);
    }

    fn disconnected(&mut self, _peer: NodeId, turn: &mut Turn<Self>) {
        if let Stage::Registering = self.stage {
            self.start_from_file(turn.disk());
            self.serve(turn);
        }
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        match (&self.stage, self.wait) {
            (Stage::Registering, _) => NodeStatus::new("Registering", "注册中", StatusKind::Waiting),
            (Stage::StartFailed, _) => NodeStatus::new("Failed", "启动失败", StatusKind::Decided(Outcome::Abort)),
            (_, Some(Wait::Limit(_))) => NodeStatus::new("Syncing", "落盘中", StatusKind::Busy),
            (_, Some(_)) => NodeStatus::new("Waiting", "等待中", StatusKind::Waiting),
            (_, None) => NodeStatus::new("Ready", "就绪", StatusKind::Idle),
        }
    }
}
