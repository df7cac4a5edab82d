//! A fixed number of workers behind a queue.

use serde::Serialize;
use std::collections::VecDeque;

/// A zero-based worker index. Roles use it to identify a job's completion timer.
pub type Worker = u32;

/// Workers and their job queue. The owning role sets the timers and decides which jobs to reject.
#[derive(Clone, Debug, Serialize)]
pub struct Pool<Job> {
    /// Each worker's current job.
    serving: Vec<Option<Job>>,
    /// The queue, oldest first.
    pub waiting: VecDeque<Job>,
}

impl<Job: Clone> Pool<Job> {
    pub fn new(workers: u32) -> Pool<Job> {
        Pool { serving: vec![None; workers as usize], waiting: VecDeque::new() }
    }

    /// Assigns the job to an idle worker, or queues it if all are busy.
    pub fn offer(&mut self, job: Job) -> Option<Worker> {
        let Some(idle) = self.serving.iter().position(Option::is_none) else {
            self.waiting.push_back(job);
            return None;
        };
        self.serving[idle] = Some(job);
        Some(idle as Worker)
    }

    /// Frees a worker, and returns the job that it had.
    pub fn finish(&mut self, worker: Worker) -> Option<Job> {
        self.serving.get_mut(worker as usize)?.take()
    }

    /// Assigns the oldest queued job to an idle worker.
    pub fn start_next(&mut self) -> Option<(Worker, Job)> {
        let idle = self.serving.iter().position(Option::is_none)?;
        let job = self.waiting.pop_front()?;
        self.serving[idle] = Some(job.clone());
        Some((idle as Worker, job))
    }

    /// The jobs in service, with their workers.
    pub fn serving(&self) -> impl Iterator<Item = (Worker, &Job)> {
        (0..).zip(&self.serving).filter_map(|(worker, job)| Some((worker, job.as_ref()?)))
    }

    pub fn is_full(&self) -> bool {
        self.serving.iter().all(Option::is_some)
    }
}
