//! An instance's thread pool and in-memory queues. A job takes the lock (if any), processes its step and writes it.

use super::super::message::{Action, Call, Message, Step, Timer};
use super::super::settings::{FAILING_ORDER, Failing, OnFailure, Settings, Strategy};
use super::super::tables::{self, Row};
use super::Instance;
use faultline_components::Word;
use faultline_components::broker::SUSPENDED;
use faultline_components::broker::partitioned::Partition;
use faultline_components::redis::{Command, Reply, message::Message as Redis, script::Script};
use faultline_components::store::{self, Query, Response};
use faultline_protocol::prelude::*;

/// The number of failures after which [`OnFailure::Skip`] skips a step.
const FAILURES_MAX: u8 = 3;
/// The Redis lock's TTL, Redisson's default.
const LOCK_LEASE_MS: i64 = 30_000;
/// The Redis command timeout, Jedis's default.
const REDIS_TIMEOUT: Span = Span::seconds(2);
/// The initial backoff cap when waiting for a lock or a predecessor, and how often it doubles.
const BACKOFF: Span = Span::millis(20);
const DOUBLINGS_MAX: u8 = 9;

#[derive(Clone, Serialize)]
pub struct Workers {
    #[serde(skip)]
    settings: Settings,
    /// The jobs of all queues, oldest first.
    jobs: Vec<Job>,
    /// The number of jobs enqueued so far.
    enqueued: u32,
}

/// A step that an instance has received and not finished.
#[derive(Clone, Copy, Serialize)]
pub struct Job {
    pub number: u32,
    pub step: Step,
    pub origin: Option<Origin>,
    /// The jobs of one queue run serially. Without one, any free thread takes it.
    queue: Option<u32>,
    pub phase: Phase,
    /// Whether only the write is left to do.
    is_prepared: bool,
    failures: u8,
    back_offs: u8,
}

/// A step's position in the broker's log, and the generation it was delivered in.
#[derive(Clone, Copy, Serialize)]
pub struct Origin {
    pub partition: Partition,
    pub offset: u32,
    pub generation: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
pub enum Phase {
    Queued,
    Locking,
    Working,
    Writing,
    /// Awaiting a retry, and blocking its queue.
    Suspended,
    /// Awaiting a retry, without blocking its queue.
    SetAside,
    Ended,
}

impl Job {
    pub fn has_thread(&self) -> bool {
        matches!(self.phase, Phase::Locking | Phase::Working | Phase::Writing)
    }

    pub(crate) fn is_running(&self) -> bool {
        matches!(self.phase, Phase::Working | Phase::Writing)
    }

    pub(crate) fn has_failed(&self) -> bool {
        self.failures > 0
    }

    /// Whether it has reached the failure limit.
    pub(crate) fn is_stuck(&self) -> bool {
        self.failures == FAILURES_MAX
    }

    fn blocks(&self, other: &Job) -> bool {
        self.queue.is_some() && self.queue == other.queue && (self.has_thread() || self.phase == Phase::Suspended)
    }

    fn token(&self, turn: &Turn<Instance>) -> Word {
        format!("{}:{}", turn.me().0, self.number).into()
    }

    fn lock(&mut self, settings: &Settings, turn: &mut Turn<Instance>) {
        self.phase = Phase::Locking;
        let key = self.step.key_text().into();
        let value = self.token(turn);
        let command = Command::Set { key, value, only_new: true, expires_ms: Some(LOCK_LEASE_MS) };
        turn.send(settings.redis(), Message::Redis(Redis::Request { number: self.number, command }));
        self.retry_after(REDIS_TIMEOUT, turn);
    }

    fn work(&mut self, settings: &Settings, turn: &mut Turn<Instance>) {
        if self.is_prepared {
            return self.write(settings, turn);
        }
        self.phase = Phase::Working;
        turn.set(Timer::Work { job: self.number, step: self.step }, settings.work_of(self.step.action));
    }

    fn write(&mut self, settings: &Settings, turn: &mut Turn<Instance>) {
        self.phase = Phase::Writing;
        let writes = tables::writes(settings.guard, self.step, self.origin.map_or(0, |origin| origin.generation));
        let call = Call { step: self.step, job: self.number };
        turn.send_connected(
            settings.store(),
            Message::Store(store::Message::Request { call, query: Query::Transact(writes) }),
        );
    }

    fn fail(&mut self, settings: &Settings, turn: &mut Turn<Instance>) {
        self.failures = FAILURES_MAX.min(self.failures + 1);
        let phase = match settings.on_failure {
            OnFailure::Skip if self.failures == FAILURES_MAX => {
                return self.release_thread(Phase::Ended, settings, turn);
            }
            OnFailure::Wait | OnFailure::Skip => Phase::Suspended,
            OnFailure::Requeue => Phase::SetAside,
        };
        self.release_thread(phase, settings, turn);
        self.retry_after(SUSPENDED, turn);
    }

    fn release_thread(&mut self, phase: Phase, settings: &Settings, turn: &mut Turn<Instance>) {
        self.phase = phase;
        if settings.strategy == Strategy::Lock {
            let command =
                Command::Eval(Script::DeleteIfMine { key: self.step.key_text().into(), token: self.token(turn) });
            turn.send(settings.redis(), Message::Redis(Redis::Request { number: self.number, command }));
        }
    }

    fn back_off(&mut self, turn: &mut Turn<Instance>) {
        let cap = BACKOFF.times(1 << self.back_offs);
        let name = [self.step.order, self.step.action.number(), self.back_offs.into()].map(u64::from);
        let jittered = Distribution::Uniform { from: Span::micros(cap.as_micros() / 2), to: cap };
        self.retry_after(jittered.sample(turn.draw("back-off", &name)), turn);
        self.back_offs = DOUBLINGS_MAX.min(self.back_offs + 1);
    }

    fn retry_after(&self, wait: Span, turn: &mut Turn<Instance>) {
        turn.set(Timer::Retry { job: self.number }, wait);
    }
}

fn find(jobs: &mut [Job], number: u32, phase: Phase) -> Option<&mut Job> {
    jobs.iter_mut().find(|job| (job.number, job.phase) == (number, phase))
}

impl Workers {
    pub fn new(settings: Settings) -> Workers {
        Workers { settings, jobs: Vec::new(), enqueued: 0 }
    }

    pub fn jobs(&self) -> &[Job] {
        &self.jobs
    }

    pub fn enqueue(&mut self, step: Step, origin: Option<Origin>) {
        // A different hash from the ring's or the partitioner's, or an instance's keys would share a few threads.
        let by_key = Some(step.key % self.settings.threads);
        let queue = match self.settings.strategy {
            Strategy::Any | Strategy::Hash | Strategy::Lock => None,
            Strategy::HashQueue => by_key,
            Strategy::Partitions | Strategy::LockedQueue if self.settings.fans_out => by_key,
            Strategy::Partitions | Strategy::LockedQueue => origin.map(|origin| origin.partition),
        };
        self.enqueued += 1;
        self.jobs.push(Job {
            number: self.enqueued,
            step,
            origin,
            queue,
            phase: Phase::Queued,
            is_prepared: false,
            failures: 0,
            back_offs: 0,
        });
    }

    /// Free threads take the oldest jobs that are not blocked.
    pub fn dispatch(&mut self, turn: &mut Turn<Instance>) {
        let busy = self.jobs.iter().filter(|job| job.has_thread()).count() as u32;
        for _ in busy..self.settings.threads {
            let is_runnable =
                |job: &Job| job.phase == Phase::Queued && !self.jobs.iter().any(|other| other.blocks(job));
            let Some(index) = self.jobs.iter().position(is_runnable) else { return };
            match self.settings.strategy {
                Strategy::Lock => self.jobs[index].lock(&self.settings, turn),
                _ => self.jobs[index].work(&self.settings, turn),
            }
        }
    }

    pub fn lock_answered(&mut self, number: u32, reply: &Reply, turn: &mut Turn<Instance>) {
        let Some(job) = find(&mut self.jobs, number, Phase::Locking) else { return };
        match reply {
            Reply::Ok => {
                turn.cancel(Timer::Retry { job: number });
                job.work(&self.settings, turn);
            }
            Reply::Nil => job.back_off(turn),
            _ => {}
        }
    }

    pub fn worked(&mut self, number: u32, turn: &mut Turn<Instance>) {
        let Some(job) = find(&mut self.jobs, number, Phase::Working) else { return };
        let is_poison = (job.step.order, job.step.action) == (FAILING_ORDER, Action::Update);
        match (self.settings.failing, job.failures) {
            (Failing::Once, 0) | (Failing::Always, _) if is_poison => job.fail(&self.settings, turn),
            _ => job.write(&self.settings, turn),
        }
    }

    pub fn written(&mut self, number: u32, response: &Response<Row>, turn: &mut Turn<Instance>) {
        let Some(job) = find(&mut self.jobs, number, Phase::Writing) else { return };
        match response {
            Response::RolledBack(found) if tables::is_early(job.step, *found) => {
                job.is_prepared = true;
                job.release_thread(Phase::SetAside, &self.settings, turn);
                job.back_off(turn);
            }
            _ => job.release_thread(Phase::Ended, &self.settings, turn),
        }
    }

    pub fn store_lost(&mut self, turn: &mut Turn<Instance>) {
        for job in self.jobs.iter_mut().filter(|job| job.phase == Phase::Writing) {
            job.fail(&self.settings, turn);
        }
    }

    pub fn retry(&mut self, number: u32, turn: &mut Turn<Instance>) {
        let Some(job) = self.jobs.iter_mut().find(|job| job.number == number) else { return };
        match job.phase {
            Phase::Locking => job.lock(&self.settings, turn),
            Phase::Suspended | Phase::SetAside => job.phase = Phase::Queued,
            _ => {}
        }
    }

    pub fn take_ended(&mut self) -> Vec<Job> {
        self.jobs.extract_if(.., |job| job.phase == Phase::Ended).collect()
    }

    /// Drops a partition's jobs that have no thread, and returns whether none is left.
    pub fn abandon(&mut self, partition: Partition) -> bool {
        let in_partition = |job: &Job| job.origin.is_some_and(|origin| origin.partition == partition);
        self.jobs.retain(|job| job.has_thread() || !in_partition(job));
        !self.jobs.iter().any(in_partition)
    }
}
