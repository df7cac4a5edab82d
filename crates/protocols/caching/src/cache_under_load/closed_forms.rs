//! Closed-form predictions for long runs without faults, in fixed-point arithmetic.

use super::settings::{HotKey, LATENCY, Mistake, Popularity, Settings, Strategy};
use faultline_protocol::prelude::*;

/// The fixed-point representation of 1.
pub const ONE: u128 = 1 << 60;

/// Raises a fixed-point fraction to an integer power.
pub fn power(mut share: u128, mut exponent: u64) -> u128 {
    let mut product = ONE;
    while exponent > 0 {
        if exponent % 2 == 1 {
            product = product * share / ONE;
        }
        share = share * share / ONE;
        exponent /= 2;
    }
    product
}

/// The quantity that a formula predicts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    LoadsPerExpiry,
    /// The hit ratio, in percent.
    Hits,
    /// The Bloom filter's false positive rate, in percent.
    Passed,
}

/// A formula's value for one run's parameters.
#[derive(Clone, Debug)]
pub struct Formula {
    pub quantity: Quantity,
    pub name: Text,
    pub tenths: u64,
}

/// The formula whose assumptions these settings meet, if any.
pub fn expected(settings: &Settings) -> Option<Formula> {
    // The formulas assume a steady load.
    if settings.is_sandbox {
        return None;
    }
    if settings.mistake != Mistake::None || settings.limits_loads || settings.hot_key != HotKey::OneServer {
        return None;
    }
    let percent = |quantity, name, share| Formula { quantity, name, tenths: tenths(100 * share) };
    if let Some(filter) = settings.empty_filter().filter(|_| settings.absent > 0 && settings.has_random_ids) {
        let name = Text::new("Predicted: (1 − e^(−kn/m))^k (%)", "理论值 (1 − e^(−kn/m))^k（%）");
        return Some(percent(Quantity::Passed, name, filter.false_positives(settings.keys)));
    }
    let reads_in = |time: Span| u128::from(settings.rate) * u128::from(time.as_micros()) * ONE / 1_000_000;
    // From a miss at the cache to the fill there are four hops.
    let delta = settings.load_time + LATENCY.times(4);
    let per_load = reads_in(delta);
    let per_ttl = reads_in(settings.ttl);
    if settings.has_one_key() && settings.strategy == Strategy::None && settings.is_random && per_load < ONE / 10 {
        let name = Text::new("Predicted: λT/(1 + λT) (%)", "理论值 λT/(1 + λT)（%）");
        return Some(percent(Quantity::Hits, name, ONE - ONE * ONE / (ONE + per_ttl)));
    }
    if settings.has_one_key() {
        let is_plain = per_load >= ONE && settings.ttl >= delta.times(10) && settings.timeout > delta;
        let (name, loads) = loads_per_expiry(settings, per_load, delta).filter(|_| is_plain)?;
        return Some(Formula { quantity: Quantity::LoadsPerExpiry, name, tenths: tenths(loads) });
    }
    let Settings { keys, size, .. } = *settings;
    let is_lru = settings.evicts && settings.servers == 1 && size < keys && per_ttl >= 100 * u128::from(size) * ONE;
    (is_lru && settings.popularity == Popularity::Zipf && settings.absent == 0).then(|| {
        let name = Text::new("Predicted LRU hit ratio (%)", "LRU 命中率理论值（%）");
        percent(Quantity::Hits, name, lru_hits(keys, size))
    })
}

fn tenths(amount: u128) -> u64 {
    ((10 * amount + ONE / 2) / ONE) as u64
}

fn loads_per_expiry(settings: &Settings, reads_per_load: u128, delta: Span) -> Option<(Text, u128)> {
    match settings.strategy {
        Strategy::None => Some((Text::new("Predicted: 1 + λδ", "理论值 1 + λδ"), ONE + reads_per_load)),
        Strategy::Singleflight => {
            let processes = u128::from(settings.instances) * ONE;
            (processes <= reads_per_load)
                .then(|| (Text::new("Predicted: one per process", "理论值：每个进程一次"), processes))
        }
        Strategy::Lock | Strategy::ServeStale => {
            let lasts = settings.lock_ttl == Span::ZERO || settings.lock_ttl > delta;
            lasts.then(|| (Text::new("Predicted: one in total", "理论值：总共一次"), ONE))
        }
        // If the first expiry comes too soon for an early refresh, its stampede skews the mean.
        Strategy::EarlyRefresh if settings.warm < delta.times(4) => None,
        Strategy::EarlyRefresh => {
            // e^(−x) ≈ (1 − x/n)^n for large n.
            const STEPS: u64 = 1 << 24;
            let step = ONE * 100 / u128::from(settings.beta) / u128::from(STEPS);
            Some((Text::new("Predicted: e^(1/β)", "理论值 e^(1/β)"), ONE * ONE / power(ONE - step, STEPS)))
        }
    }
}

/// Che's approximation of the hit ratio of an LRU cache under a Zipf distribution (Che, Tung, Wang 2002): the cache
/// holds the keys of the last T reads, where T is the number of reads that fills it.
pub fn lru_hits(keys: u32, size: u32) -> u128 {
    // Neighbouring ranks are grouped, as a count and the weight of each.
    let mut groups = Vec::new();
    let mut first = 1;
    while first <= keys {
        let last = (first + first / 32).min(keys);
        groups.push((u128::from(last - first + 1), 2 * ONE / u128::from(first + last)));
        first = last + 1;
    }
    let total: u128 = groups.iter().map(|(count, weight)| count * weight).sum();
    let cached = |reads| {
        groups.iter().map(move |(count, weight)| {
            let share = weight * ONE / total;
            (share, count * (ONE - power(ONE - share, reads)))
        })
    };
    let fits = |reads| cached(reads).map(|(_, keys)| keys).sum::<u128>() <= u128::from(size) * ONE;
    let reads = (0..26).rev().fold(0, |reads, bit| if fits(reads | 1 << bit) { reads | 1 << bit } else { reads });
    cached(reads).map(|(share, keys)| share * keys / ONE).sum()
}
