//! Helpers for random command sequences: seeded choices, and a clock that avoids expiry boundaries.

use faultline_sim::random::draw;
use std::thread::sleep;
use std::time::{Duration, Instant};

/// A slower reply leaves the server's time too uncertain to compare.
const REPLY_MAX: Duration = Duration::from_millis(50);

/// Deterministic random choices for one sequence.
pub struct Choices {
    seed: u64,
    drawn: u64,
}

impl Choices {
    pub fn of(seed: u64) -> Choices {
        Choices { seed, drawn: 0 }
    }

    /// A number below `count`.
    pub fn below(&mut self, count: u64) -> u64 {
        self.drawn += 1;
        draw(self.seed, "conformance", &[self.drawn]) % count
    }

    pub fn one_of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.below(all.len() as u64) as usize]
    }
}

/// Real elapsed time, which also drives the model's clock.
#[derive(Clone, Copy)]
pub struct Clock {
    started: Instant,
}

impl Clock {
    pub fn start() -> Clock {
        Clock { started: Instant::now() }
    }

    pub fn micros(self) -> u64 {
        self.started.elapsed().as_micros() as u64
    }

    /// Waits until every expiry time, in microseconds, is at least `margin` away, and returns the current time.
    pub fn clear_of(self, expiries: &[u64], margin: Duration) -> u64 {
        let margin = margin.as_micros() as u64;
        loop {
            let now = self.micros();
            match expiries.iter().filter(|expiry| expiry.abs_diff(now) < margin).max() {
                Some(close) => sleep(Duration::from_micros(close + margin - now)),
                None => return now,
            }
        }
    }

    /// Whether the response to a request sent at `sent` arrived soon enough to be compared.
    pub fn is_certain(self, sent: u64) -> bool {
        self.micros() - sent <= REPLY_MAX.as_micros() as u64
    }
}

/// Asserts that most sequences finished. A sequence is abandoned when the machine stalls.
pub fn assert_most_finished(finished: usize, all: usize) {
    assert!(finished * 2 > all, "only {finished} of {all} sequences ran without a stall of this machine: try again");
}
