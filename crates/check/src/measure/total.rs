//! Amounts that may still be growing when a run ends, and the statistics of several.

use super::{Extent, nearest_rank};
use faultline_sim::trace::Ending;

/// An amount, and whether it was still growing when the run ended. It is then a lower bound.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Total {
    pub value: Option<u64>,
    pub goes_on: bool,
}

impl Total {
    /// A final total.
    pub fn of(value: u64) -> Total {
        Total { value: Some(value), goes_on: false }
    }

    pub fn sum(totals: impl IntoIterator<Item = Total>) -> Total {
        let mut sum = 0u64;
        let mut goes_on = false;
        for total in totals {
            sum = sum.saturating_add(total.value.unwrap_or(0));
            goes_on |= total.goes_on;
        }
        Total { value: Some(sum), goes_on }
    }

    /// It has no value if there are none.
    pub fn longest(totals: impl IntoIterator<Item = Total>) -> Total {
        let mut longest = Total::default();
        for total in totals {
            longest.value = longest.value.max(total.value);
            longest.goes_on |= total.goes_on;
        }
        longest
    }

    /// Rounded to the nearest. It has no value if there are none.
    pub fn mean(totals: &[Total]) -> Total {
        let sum = Total::sum(totals.iter().copied());
        let count = totals.len() as u64;
        Total { value: sum.value.and_then(|sum| sum.saturating_add(count / 2).checked_div(count)), ..sum }
    }

    /// The nearest-rank percentile. It is final unless the totals that are still growing could change it.
    pub fn percentile(totals: &[Total], hundredths: usize) -> Total {
        let rank = |value_of: fn(&Total) -> Option<u64>| {
            let mut values: Vec<u64> = totals.iter().filter_map(value_of).collect();
            values.sort_unstable();
            nearest_rank(&values, hundredths)
        };
        let least = rank(|total| total.value);
        let greatest = rank(|total| if total.goes_on { Some(u64::MAX) } else { total.value });
        Total { value: least, goes_on: least != greatest || least == Some(u64::MAX) }
    }

    pub(super) fn at_the_end(self, ending: Ending) -> (Option<u64>, Extent) {
        match (self.goes_on, ending) {
            (false, _) => (self.value, Extent::Over),
            (true, Ending::Quiescent) => (None, Extent::ForEver),
            (true, _) => (self.value, Extent::GoesOn),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open(value: u64) -> Total {
        Total { value: Some(value), goes_on: true }
    }

    #[test]
    fn an_open_wait_counts_in_every_statistic() {
        let waits = [Total::of(2), Total::of(4), open(30)];
        assert_eq!(Total::sum(waits), open(36));
        assert_eq!(Total::longest(waits), open(30));
        assert_eq!(Total::mean(&waits), open(12));
        assert_eq!(Total::percentile(&waits, 99), open(30));
    }

    #[test]
    fn a_percentile_is_final_if_no_open_wait_can_change_it() {
        assert_eq!(Total::percentile(&[Total::of(2), Total::of(4), open(30)], 50), Total::of(4));
        assert_eq!(Total::percentile(&[Total::of(2), Total::of(4), open(1)], 50), open(2));
        assert_eq!(Total::percentile(&[Total::of(2), open(u64::MAX), open(u64::MAX)], 50), open(u64::MAX));
        assert_eq!(Total::percentile(&[], 50), Total::default());
    }
}
