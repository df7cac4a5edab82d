//! The sampler's random values. They use integers only, so every platform takes the same samples.

use faultline_sim::fingerprint::mix;
use faultline_sim::random::one_of;
use faultline_sim::time::Span;

/// The increment of SplitMix64.
const GOLDEN_GAMMA: u64 = 0x9E37_79B9_7F4A_7C15;

pub(super) struct Random(u64);

impl Random {
    pub fn new(seed: u64) -> Random {
        Random(mix(seed))
    }

    /// A number in `0..bound`, or 0 if that is empty.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(GOLDEN_GAMMA);
        one_of(mix(self.0), bound)
    }

    pub fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    pub fn index(&mut self, count: usize) -> usize {
        self.below(count as u64) as usize
    }

    pub fn among<T: Copy>(&mut self, choices: &[T]) -> Option<T> {
        choices.get(self.index(choices.len())).copied()
    }

    /// A span in `least..=most`.
    pub fn uniform(&mut self, least: Span, most: Span) -> Span {
        least + Span::micros(self.below(most.as_micros().saturating_sub(least.as_micros()) + 1))
    }

    /// The same, with every order of magnitude about equally likely.
    pub(crate) fn logarithmic(&mut self, least: Span, most: Span) -> Span {
        let least = least.as_micros().max(1);
        let doublings = (most.as_micros() / least).max(1).ilog2();
        let low = least << self.below(u64::from(doublings) + 1);
        self.uniform(Span::micros(low), Span::micros(low.saturating_mul(2)).min(most))
    }

    pub fn signed(&mut self, magnitude: u64) -> i64 {
        if self.one_in(2) { magnitude as i64 } else { -(magnitude as i64) }
    }
}
