//! Warm-up: a newly started provider gets less traffic while its caches fill and the JIT compiles its code.

use super::rounding::Float;
use faultline_sim::time::Span;

/// The default warm-up period (Dubbo: `warmup`, 10 minutes).
#[cfg(test)]
pub(crate) const WARM_UP: Span = Span::seconds(600);

/// A provider's weight at this uptime: a linear ramp from 1 to its full weight.
///
/// Source: Dubbo, `AbstractLoadBalance.calculateWarmupWeight`, which computes in `float` and in whole milliseconds.
pub fn weight(uptime: Span, warm_up: Span, weight: u32) -> u32 {
    let uptime = uptime.as_micros() / 1_000;
    let warm_up = warm_up.as_micros() / 1_000;
    if uptime >= warm_up {
        return weight;
    }
    let milliseconds_per_unit = Float::of(warm_up).over(Float::of(weight.into()));
    let warm = Float::of(uptime).over(milliseconds_per_unit).floor();
    warm.clamp(1, u64::from(weight.max(1))) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Dubbo: weight ⌊uptime / (warm-up / weight)⌋, at least 1, at most the weight.
    #[test]
    fn weight_ramps_up_linearly() {
        let after = |seconds| weight(Span::seconds(seconds), WARM_UP, 100);
        assert_eq!([0, 5, 6, 12, 300, 594, 599, 600, 9_000].map(after), [1, 1, 1, 2, 50, 99, 99, 100, 100]);
        assert_eq!(weight(Span::ZERO, Span::ZERO, 7), 7);
    }
}
