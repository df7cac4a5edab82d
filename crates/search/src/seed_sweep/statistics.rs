//! The statistics of a seed sweep: distributions of measures, and counts of verdicts.

use faultline_check::measure::{Unit, nearest_rank};
use faultline_text::Text;
use serde::{Deserialize, Serialize};

/// The most bars of a histogram.
const BARS_MAX: u64 = 24;

/// How a measured cost is distributed over the runs that have a value of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spread {
    /// As [`faultline_check::Measure`] has it.
    pub id: String,
    pub name: Text,
    pub unit: Unit,
    /// The runs with a value; those in which it was still growing at the end; and those with none because it is
    /// unbounded. It does not apply to the rest.
    pub count: u32,
    pub goes_on: u32,
    pub for_ever: u32,
    /// Whether the median would be the same if those runs were counted at their full length.
    pub is_median_final: bool,
    /// None if no run has a value.
    pub quantiles: Option<Quantiles>,
    /// The first seed whose run came to the median.
    pub median_seed: Option<u64>,
    /// From the least value to the greatest, none left out.
    pub bars: Vec<Bar>,
}

/// Nearest-rank quantiles.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quantiles {
    pub least: u64,
    pub lower_quartile: u64,
    pub median: u64,
    pub upper_quartile: u64,
    pub percentile_95: u64,
    pub percentile_99: u64,
    pub greatest: u64,
    /// Rounded to the nearest.
    pub mean: u64,
}

/// How many runs have a value from `from` to `to`, both included.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bar {
    pub from: u64,
    pub to: u64,
    pub count: u32,
}

/// A property's verdict counts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    /// The property's ID.
    pub id: String,
    pub title: Text,
    /// Whether it is a reachability property, which cannot be violated.
    pub only_possible: bool,
    pub holds: u32,
    pub violated: u32,
    pub not_yet: u32,
    pub not_seen: u32,
    /// The first seed under which it was violated.
    pub violated_first: Option<u64>,
    /// The first seed under which it was still pending at the end.
    pub not_yet_first: Option<u64>,
}

impl Spread {
    /// The median's prefix: “≥ ” if it is only a lower bound.
    pub fn bound(&self) -> &'static str {
        if self.is_median_final { "" } else { "≥ " }
    }

    /// Whether it is unbounded in most runs, and so has no median.
    pub fn is_for_ever(&self, runs: u32) -> bool {
        self.for_ever * 2 > runs
    }
}

impl Tally {
    /// In how many runs it was checked.
    pub fn runs(&self) -> u32 {
        self.holds + self.violated + self.not_yet + self.not_seen
    }

    /// The number of runs in which it was violated or still pending.
    pub fn broken(&self) -> u32 {
        self.violated + self.not_yet
    }

    /// The first seed under which it was violated or still pending.
    pub fn broken_first(&self) -> Option<u64> {
        self.violated_first.into_iter().chain(self.not_yet_first).min()
    }

    /// The violation rate as text: "2.3 %". Never rounded to 0 or 100.
    pub fn share_failed(&self) -> String {
        share(self.violated, self.runs())
    }
}

pub(super) fn share(some: u32, all: u32) -> String {
    let some = u64::from(some);
    let all = u64::from(all).max(1);
    let thousandths = (some * 1_000 + all / 2) / all;
    match thousandths {
        0 if some > 0 => "< 0.1 %".to_owned(),
        1_000 if some < all => "> 99.9 %".to_owned(),
        whole if whole % 10 == 0 => format!("{} %", whole / 10),
        _ => format!("{}.{} %", thousandths / 10, thousandths % 10),
    }
}

impl Quantiles {
    /// Of values in order.
    pub(super) fn of(values: &[u64]) -> Option<Quantiles> {
        let least = *values.first()?;
        let greatest = *values.last()?;
        let at = |hundredths| nearest_rank(values, hundredths).unwrap_or(greatest);
        let sum: u128 = values.iter().map(|value| u128::from(*value)).sum();
        let count = values.len() as u128;

        Some(Quantiles {
            least,
            lower_quartile: at(25),
            median: at(50),
            upper_quartile: at(75),
            percentile_95: at(95),
            percentile_99: at(99),
            greatest,
            mean: ((sum + count / 2) / count) as u64,
        })
    }
}

/// A histogram of values in order, in bars of the same width.
pub(super) fn bars(values: &[u64]) -> Vec<Bar> {
    let (Some(least), Some(greatest)) = (values.first(), values.last()) else { return Vec::new() };
    let width = (greatest - least) / BARS_MAX + 1;
    let mut bars: Vec<Bar> = (0..=(greatest - least) / width)
        .map(|index| Bar {
            from: least + index * width,
            to: (least + index * width).saturating_add(width - 1),
            count: 0,
        })
        .collect();

    for value in values {
        bars[((value - least) / width) as usize].count += 1;
    }
    bars
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_are_values_at_their_nearest_rank() {
        let hundred: Vec<u64> = (1..=100).collect();
        let quantiles = Quantiles::of(&hundred).expect("values");
        assert_eq!((quantiles.least, quantiles.lower_quartile, quantiles.median), (1, 25, 50));
        assert_eq!((quantiles.upper_quartile, quantiles.percentile_95), (75, 95));
        assert_eq!((quantiles.percentile_99, quantiles.greatest, quantiles.mean), (99, 100, 51));
        assert_eq!(Quantiles::of(&[7]).map(|one| (one.least, one.median, one.greatest)), Some((7, 7, 7)));
        assert_eq!(Quantiles::of(&[]), None);
    }

    #[test]
    fn bars_hold_every_value_once() {
        for values in [vec![5], vec![0, 1, 2, 2], (0..1_000).map(|n| n * n).collect(), vec![0, u64::MAX]] {
            let bars = bars(&values);
            assert!(
                bars.len() as u64 <= BARS_MAX + 1
                    && bars.iter().map(|bar| bar.count as usize).sum::<usize>() == values.len()
            );
            for bar in &bars {
                let inside = values.iter().filter(|value| (bar.from..=bar.to).contains(value)).count();
                assert_eq!(bar.count as usize, inside, "{bar:?}");
            }
        }
    }
}
