//! A Bloom filter. It has false positives but no false negatives, and does not support deletion.

use super::closed_forms::{ONE, power};
use super::message::Key;
use faultline_sim::fingerprint::mix;
use faultline_sim::random::one_of;
use serde::Serialize;

/// The fractional bits of a fixed-point logarithm.
const FRACTION: u32 = 40;
const LN_2: u128 = 762_123_384_786;

#[derive(Clone, Debug, Serialize)]
pub struct Bloom {
    words: Vec<u64>,
    pub bits: u64,
    pub hashes: u32,
}

impl Bloom {
    /// The smallest filter for `items` keys with a false positive rate p, in millionths. It has −log₂ p hash functions
    /// and −log₂ p / ln 2 bits per item.
    pub fn new(items: u32, millionths: u32) -> Bloom {
        let log = log2(1_000_000).saturating_sub(log2(millionths));
        let bits = (u128::from(items) * log).div_ceil(LN_2).max(1) as u64;
        let hashes = ((log + (1 << (FRACTION - 1))) >> FRACTION) as u32;
        Bloom { words: vec![0; bits.div_ceil(64) as usize], bits, hashes }
    }

    /// The key's bits, each as a word index and a mask.
    fn positions(&self, key: Key) -> impl Iterator<Item = (usize, u64)> + use<> {
        let bits = self.bits;
        let bit = move |hash| one_of(mix(u64::from(key) << 32 | u64::from(hash)), bits);
        (0..self.hashes).map(bit).map(|bit| ((bit / 64) as usize, 1 << (bit % 64)))
    }

    pub fn add(&mut self, key: Key) {
        self.positions(key).for_each(|(word, mask)| self.words[word] |= mask);
    }

    pub fn may_have(&self, key: Key) -> bool {
        self.positions(key).all(|(word, mask)| self.words[word] & mask != 0)
    }

    /// The expected false positive rate with `items` keys, (1 − (1 − 1/m)^(kn))^k, as a fraction of [`ONE`].
    pub fn false_positives(&self, items: u32) -> u128 {
        let hashes = u64::from(self.hashes);
        let clear = power(ONE - ONE / u128::from(self.bits), hashes * u64::from(items));
        power(ONE - clear, hashes)
    }
}

/// Computed bit by bit: squaring a number doubles its logarithm.
fn log2(number: u32) -> u128 {
    let whole = number.max(1).ilog2();
    let mut log = u128::from(whole);
    let mut rest = (u128::from(number) * ONE) >> whole;
    for _ in 0..FRACTION {
        rest = rest * rest / ONE;
        let bit = u128::from(rest >= 2 * ONE);
        log = log << 1 | bit;
        rest >>= bit;
    }
    log
}
