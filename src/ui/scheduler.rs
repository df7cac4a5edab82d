//! A scheduler that spreads work over animation frames. [`Frame::next`] is its policy.
//!
//! During playback, a frame either shows the next event or runs queued work that changes the document, since both
//! together would not fit. During a drag, input goes first for a few frames, since tiles for a passed position would be
//! wasted.

use super::environment::now_ms;
use faultline_sim::sorted::SortedMap;
pub use faultline_state::frames::{Cost, Priority, WAIT_MS_MAX};
use faultline_state::frames::{Frame, Waiting};
use gloo::render::{AnimationFrame, request_animation_frame};
use std::cell::{Cell, RefCell};
use wasm_bindgen_futures::spawn_local;

/// A client of the scheduler. A new job replaces the slot's pending job of the same priority and cost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot(u32);

type Key = (Priority, Cost, Slot);

struct Job {
    since_ms: f64,
    /// Does one step of the job, and returns whether more remain.
    step: Box<dyn FnMut() -> bool>,
}

#[derive(Default)]
struct Queue {
    jobs: SortedMap<Key, Job>,
    requested: Option<AnimationFrame>,
    frame: Frame,
    /// The timestamp of the latest frame that ran jobs, and of the latest that [`claim_frame`] took.
    ran_at: f64,
    claimed_at: f64,
    /// Whether the latest frame was left to its claimant. The next one is not, so that jobs cannot starve.
    has_yielded: bool,
}

thread_local! {
    static QUEUE: RefCell<Queue> = RefCell::default();
    static SLOTS: Cell<u32> = const { Cell::new(0) };
}

/// Allocates a unique slot.
pub fn slot() -> Slot {
    SLOTS.set(SLOTS.get() + 1);
    Slot(SLOTS.get())
}

/// Calls `step` in the following frames until it returns false.
pub fn schedule(priority: Priority, cost: Cost, slot: Slot, step: impl FnMut() -> bool + 'static) {
    enqueue((priority, cost, slot), Box::new(step));
}

fn enqueue(key: Key, step: Box<dyn FnMut() -> bool>) {
    QUEUE.with_borrow_mut(|queue| {
        let since_ms = queue.jobs.get(&key).map_or_else(now_ms, |before| before.since_ms);
        queue.jobs.insert(key, Job { since_ms, step });
        queue.request_frame();
    });
}

/// Cancels the slot's pending jobs.
pub fn cancel(slot: Slot) {
    QUEUE.with_borrow_mut(|queue| queue.jobs.retain(|(.., owner), _| *owner != slot));
}

/// Takes the animation frame with this timestamp for a render that is not a job, unless a job has already changed the
/// document in it. Either fits into a frame, but not both.
pub fn claim_frame(timestamp: f64) -> bool {
    QUEUE.with_borrow_mut(|queue| {
        queue.claimed_at = timestamp;
        queue.ran_at != timestamp || !queue.frame.has_written()
    })
}

impl Queue {
    fn request_frame(&mut self) {
        if self.requested.is_none() && !self.jobs.is_empty() {
            self.requested = Some(request_animation_frame(|timestamp| {
                QUEUE.with_borrow_mut(|queue| queue.begin_frame(timestamp));
                run_jobs();
            }));
        }
    }

    fn begin_frame(&mut self, timestamp: f64) {
        self.has_yielded = self.claimed_at == timestamp && !self.has_yielded;
        if !self.has_yielded {
            self.frame = self.frame.following(now_ms());
            self.ran_at = timestamp;
        }
    }

    /// Removes the job that this frame should run next.
    fn take(&mut self) -> Option<(Key, Job)> {
        if self.has_yielded {
            return None;
        }
        let waiting = |(&(priority, cost, _), job): (&Key, &Job)| Waiting { priority, cost, since_ms: job.since_ms };
        let waiting: Vec<Waiting> = self.jobs.iter().map(waiting).collect();
        let (index, frame) = self.frame.next(&waiting, now_ms())?;
        self.frame = frame;
        let key = *self.jobs.get_indexed(index)?.0;
        self.jobs.remove(&key).map(|job| (key, job))
    }
}

/// Runs jobs until the frame's budget is spent.
fn run_jobs() {
    // Steps may schedule more jobs, so the queue is not borrowed while they run.
    while let Some((key, mut job)) = QUEUE.with_borrow_mut(Queue::take) {
        if (job.step)() {
            QUEUE.with_borrow_mut(|queue| {
                if !queue.jobs.contains_key(&key) {
                    queue.jobs.insert(key, job);
                }
            });
        } else if key.1 == Cost::Renders {
            // Yield so that Yew renders now; only then is the remaining time known.
            return spawn_local(async { run_jobs() });
        }
    }
    QUEUE.with_borrow_mut(|queue| {
        queue.requested = None;
        queue.request_frame();
    });
}
