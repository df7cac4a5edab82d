//! A scoped thread pool that runs one fork-join job at a time.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, Builder, Scope, Thread};

/// Spins before yielding: about a millisecond, the cost of a wake-up on a busy machine.
const SPINS_MAX: u32 = 10_000;

/// A fork-join job: each thread calls it once, and it is done when all have returned.
pub(super) trait Work: Send + Sync {
    fn participate(&self, worker: WorkerId);
}

/// A thread's index in the pool. Starting on the same share of tasks each time keeps its cache warm.
#[derive(Clone, Copy)]
pub(super) struct WorkerId {
    number: usize,
    of: usize,
}

impl WorkerId {
    /// All task indices, starting with this thread's share.
    pub fn tasks(self, count: usize) -> impl Iterator<Item = usize> {
        let first = count * self.number / self.of;
        (first..count).chain(0..first)
    }
}

/// The slot through which jobs are published to the pool.
pub(super) struct WorkSlot<W> {
    /// The number of jobs published so far.
    turn: AtomicUsize,
    work: Mutex<Option<Arc<W>>>,
    /// Helper threads still running the current job.
    busy: AtomicUsize,
    closed: AtomicBool,
}

impl<W> WorkSlot<W> {
    pub fn new() -> WorkSlot<W> {
        WorkSlot { turn: 0.into(), work: Mutex::new(None), busy: 0.into(), closed: false.into() }
    }
}

/// The calling thread and its helper threads.
pub(super) struct Pool<'scope, 'env, W> {
    scope: &'scope Scope<'scope, 'env>,
    slot: &'env WorkSlot<W>,
    /// The target number of helpers; they are spawned lazily.
    wanted: usize,
    helpers: Vec<Thread>,
}

impl<'scope, 'env, W: Work> Pool<'scope, 'env, W> {
    /// `threads` includes the calling thread.
    pub fn new(scope: &'scope Scope<'scope, 'env>, slot: &'env WorkSlot<W>, threads: usize) -> Self {
        Pool { scope, slot, wanted: threads.saturating_sub(1), helpers: Vec::new() }
    }

    /// Spawns any missing helpers, and returns whether there is at least one.
    pub(crate) fn has_helpers(&mut self) -> bool {
        while self.helpers.len() < self.wanted {
            let slot = self.slot;
            let worker = WorkerId { number: self.helpers.len() + 1, of: self.wanted + 1 };
            match Builder::new().spawn_scoped(self.scope, move || help(slot, worker)) {
                Ok(helper) => self.helpers.push(helper.thread().clone()),
                // If no more threads can be spawned, continue with fewer.
                Err(_) => self.wanted = self.helpers.len(),
            }
        }
        !self.helpers.is_empty()
    }

    /// Runs a job on all threads and returns it when they have finished.
    ///
    /// # Panics
    /// If a helper panicked.
    pub fn run(&mut self, work: W) -> W {
        let work = Arc::new(work);
        *lock(&self.slot.work) = Some(work.clone());
        self.slot.busy.store(self.helpers.len(), Ordering::Relaxed);
        self.slot.turn.fetch_add(1, Ordering::Release);
        self.helpers.iter().for_each(Thread::unpark);
        work.participate(WorkerId { number: 0, of: self.wanted + 1 });
        wait_until(|| self.slot.busy.load(Ordering::Acquire) == 0, thread::yield_now);
        *lock(&self.slot.work) = None;
        Arc::into_inner(work).expect("all helpers have finished")
    }
}

impl<W> Drop for Pool<'_, '_, W> {
    fn drop(&mut self) {
        self.slot.closed.store(true, Ordering::Release);
        self.helpers.iter().for_each(Thread::unpark);
    }
}

/// A helper thread's main loop.
fn help<W: Work>(slot: &WorkSlot<W>, worker: WorkerId) {
    let mut turn = 0;
    loop {
        let is_closed = || slot.closed.load(Ordering::Acquire);
        wait_until(|| is_closed() || slot.turn.load(Ordering::Acquire) != turn, thread::park);
        if is_closed() {
            return;
        }

        turn += 1;
        let _guard = FinishGuard(&slot.busy);
        let work = lock(&slot.work).clone();
        if let Some(work) = work {
            work.participate(worker);
        }
    }
}

/// Marks a helper as finished, even if it panics.
struct FinishGuard<'a>(&'a AtomicUsize);

impl Drop for FinishGuard<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Release);
    }
}

/// Spins until the condition holds, calling `pause` once the spin budget is spent.
pub(super) fn wait_until(condition: impl Fn() -> bool, pause: impl Fn()) {
    let mut spins = 0;
    while !condition() {
        if spins < SPINS_MAX {
            spins += 1;
            std::hint::spin_loop();
        } else {
            pause();
        }
    }
}

/// Ignores poisoning: a panic ends the search anyway.
pub(super) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
