//! The provider role: a worker pool behind a queue. It passes health checks while its process runs, however long its
//! queue is.

use super::message::{Finished, Message};
use super::settings::{LONG_UP, Settings};
use faultline_protocol::prelude::*;
use faultline_sim::role::Turn as RoleTurn;

type Turn<'a> = RoleTurn<'a, Provider>;

/// A provider's configuration: the settings and its index in the fleet.
pub type Setup = (Settings, u16);

/// A call in service or in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Job {
    /// The job number since the last start, from 1.
    job: u32,
    balancer: NodeId,
    number: u32,
    attempt: u32,
}

/// The provider's volatile state.
#[derive(Clone, Serialize)]
pub struct Provider {
    #[serde(skip)]
    setup: Setup,
    /// The start time; `None` if it started long before the run.
    started: Option<LocalTime>,
    /// Jobs so far.
    jobs: u32,
    /// One job per busy worker.
    serving: Vec<Job>,
    /// The FIFO queue.
    waiting: Vec<Job>,
    member: bool,
    /// For the state card only.
    #[serde(skip)]
    pub(super) waiting_max: u32,
}

impl Provider {
    pub fn is_member(&self) -> bool {
        self.member
    }

    /// The number of calls received since the last start.
    pub fn calls(&self) -> u32 {
        self.jobs
    }

    /// The number of busy workers, and the queue length.
    pub fn load(&self) -> (u32, u32) {
        (self.serving.len() as u32, self.waiting.len() as u32)
    }

    /// The numbers of the requests in service, and of those in the queue.
    pub(super) fn requests(&self) -> [Vec<u32>; 2] {
        [&self.serving, &self.waiting].map(|jobs| jobs.iter().map(|job| job.number).collect())
    }

    fn serve(&mut self, job: Job, turn: &mut Turn) {
        let (settings, index) = self.setup;
        // Seeded by the request alone, so that every algorithm gets the same workload.
        let service_time = settings.service().sample(turn.draw("service", &[u64::from(job.number)]));
        self.serving.push(job);
        turn.set(Finished(job.job), service_time.times(settings.slowness(index)));
    }

    fn notify_balancers(&self, message: &Message, turn: &mut Turn) {
        for balancer in self.setup.0.balancer_nodes() {
            turn.send_connected(balancer, message.clone());
        }
    }
}

impl Role for Provider {
    type Message = Message;
    type Timer = Finished;
    type Durable = Diskless;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn) -> Self {
        let (settings, index) = *setup;
        let member = settings.is_member_at_first(index);
        let serving = Vec::new();
        let waiting = Vec::new();
        let started = (turn.now() > LocalTime::default()).then_some(turn.now());
        let provider = Provider { setup: *setup, started, jobs: 0, serving, waiting, member, waiting_max: 0 };

        // A sandbox has no periodic health checks that would notice the restart.
        if settings.is_sandbox && started.is_some() {
            // A standby has no disk, so only the balancers know whether it had joined.
            let message = if member { Message::Join } else { Message::Check };
            provider.notify_balancers(&message, turn);
        }
        provider
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn) {
        let (settings, index) = self.setup;
        match message {
            Message::Call { number, attempt, .. } => {
                let number = *number;
                let attempt = *attempt;
                self.jobs += 1;
                let job = Job { job: self.jobs, balancer: from, number, attempt };
                if (self.serving.len() as u32) < settings.workers {
                    self.serve(job, turn);
                } else if (self.waiting.len() as u32) < settings.queue {
                    self.waiting.push(job);
                    self.waiting_max = self.waiting_max.max(self.waiting.len() as u32);
                } else {
                    turn.send_connected(from, Message::Refusal { number, attempt });
                }
            }
            // It was registered before it restarted.
            Message::Join if !self.member => {
                self.member = true;
                self.notify_balancers(&Message::Join, turn);
            }
            // The balancer may have restarted, and then knows only the initial pool.
            Message::Check if settings.is_sandbox && self.member != settings.is_member_at_first(index) => {
                turn.send_connected(from, if self.member { Message::Join } else { Message::Leave });
            }
            Message::Check => {
                let up_for = self.started.map_or(LONG_UP, |started| turn.now().since(started));
                turn.send(from, Message::Healthy { up_for });
            }
            _ => {}
        }
    }

    fn fire(&mut self, Finished(job): &Finished, turn: &mut Turn) {
        let Some(index) = self.serving.iter().position(|serving| serving.job == *job) else { return };
        let Job { balancer, number, attempt, .. } = self.serving.remove(index);
        turn.send_connected(balancer, Message::Reply { number, attempt });
        if !self.waiting.is_empty() {
            let next = self.waiting.remove(0);
            self.serve(next, turn);
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn) -> bool {
        let (message, member) = match key {
            "join" => (Message::Join, true),
            "leave" => (Message::Leave, false),
            _ => return false,
        };
        let changes = std::mem::replace(&mut self.member, member) != member;
        if changes {
            self.notify_balancers(&message, turn);
        }
        changes
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        let (settings, index) = self.setup;
        let factor = settings.slowness(index);
        match (self.load(), self.member) {
            ((0, _), false) => NodeStatus { word: Text::new("Offline", "未注册"), kind: StatusKind::Idle },
            _ if factor > 1 && settings.is_sandbox => {
                NodeStatus { word: say!("{factor}× slower", "慢 {factor} 倍"), kind: StatusKind::Waiting }
            }
            ((0, _), true) => NodeStatus { word: Text::new("Idle", "空闲"), kind: StatusKind::Idle },
            ((_, 0), _) => NodeStatus { word: Text::new("Serving", "处理中"), kind: StatusKind::Busy },
            _ => NodeStatus { word: Text::new("Saturated", "有请求排队"), kind: StatusKind::Waiting },
        }
    }
}
