//! The distribution of IDs over shards by `id mod n`, measured and in closed form.

use super::id::Id;
use super::settings::{Settings, Strategy};
use super::snowflake::SEQUENCES;
use faultline_protocol::prelude::*;
use std::iter::successors;

/// From this mean per shard, a uniform distribution almost never gives one shard twice the mean.
pub const CHECKED_FROM_MEAN: u32 = 25;

/// How many IDs each shard has.
#[derive(Clone, Serialize)]
pub struct Spread {
    pub counts: Vec<u32>,
    pub total: u32,
    /// The fullest shard's count.
    pub most: u32,
}

impl Spread {
    pub fn new(shards: u32) -> Spread {
        Spread { counts: vec![0; shards as usize], total: 0, most: 0 }
    }

    pub fn add(&mut self, id: Id) {
        let shard = id.shard(self.counts.len() as u32);
        let count = &mut self.counts[shard as usize];
        *count += 1;
        self.total += 1;
        self.most = self.most.max(*count);
    }

    /// The fullest shard's share in per cent.
    pub fn fullest(&self) -> Option<u64> {
        (100 * u64::from(self.most) + u64::from(self.total) / 2).checked_div(self.total.into())
    }

    /// Whether there are enough IDs to tell, and one shard has more than twice the mean.
    pub fn is_skewed(&self) -> bool {
        let shards = self.counts.len() as u32;
        self.total >= CHECKED_FROM_MEAN * shards && self.most * shards > 2 * self.total
    }
}

/// Shard 0's expected share in per cent, for Twitter's rules, Poisson arrivals and a power-of-two shard count.
///
/// The sequence alone then selects the shard. Of the k IDs in one millisecond, ⌈k / n⌉ go to shard 0, and k is Poisson
/// with mean λ. The share is E⌈k / n⌉ / λ, or (1 − exp(−λ)) / λ at low rates.
pub fn expected_fullest(settings: &Settings) -> Option<u64> {
    let Settings { strategy, is_poisson, shards, sequences, every, .. } = *settings;
    // Far above 100 IDs per millisecond, the sequence overflows.
    let applies = strategy == Strategy::Snowflake && is_poisson && sequences == SEQUENCES && every >= Span::micros(10);
    if !applies || !shards.is_power_of_two() || !settings.fills_shards() {
        return None;
    }
    // λ is 1,000 / gap. Weights are relative to that of the likeliest k, so that none overflows.
    let gap = u128::from(every.as_micros()) * u128::from(settings.generators);
    let likeliest = ((1_000 / gap).max(1), 1 << 60);
    let upwards =
        successors(Some(likeliest), |(count, weight)| Some((count + 1, weight * 1_000 / (gap * (count + 1)))));
    let downwards =
        successors(Some(likeliest), |(count, weight)| (*count > 1).then(|| (count - 1, weight * gap * count / 1_000)));
    let mut on_first = 0;
    let mut on_all = 0;
    for (count, weight) in upwards.take_while(|(_, weight)| *weight > 0).chain(downwards.skip(1)) {
        on_first += weight * count.div_ceil(shards.into());
        on_all += weight * count;
    }
    Some(((100 * on_first + on_all / 2) / on_all) as u64)
}
