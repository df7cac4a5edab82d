//! Time-bucketed counters in bounded memory.

use faultline_check::chart::{Point, Series};
use faultline_protocol::prelude::*;

/// Beyond this many periods, adjacent pairs are merged.
const PERIODS_MAX: u64 = 200;

/// A horizontal line across the span of another series.
pub fn level(name: Text, value: u64, beside: &Series) -> Series {
    let points = beside.points.iter().map(|point| Point { at: point.at, value: Some(value) }).collect();
    Series { name, node: None, points }
}

/// Merging of adjacent periods.
pub trait Merge: Clone + Default {
    fn merge(&mut self, later: &Self);
}

/// A value for each period since the run's start.
#[derive(Clone, Debug)]
pub struct Periods<T> {
    length: Span,
    /// The completed periods, then the current one.
    all: Vec<T>,
    /// The end of the current period.
    end: Instant,
}

impl<T: Merge> Periods<T> {
    pub fn new(length: Span) -> Periods<T> {
        let length = length.max(Span::micros(1));
        Periods { length, all: vec![T::default()], end: Instant::START + length }
    }

    /// The period that contains `instant`. Instants must not decrease.
    pub fn at(&mut self, instant: Instant) -> &mut T {
        if instant >= self.end {
            self.advance_to(instant);
        }
        let current = self.all.len() - 1;
        &mut self.all[current]
    }

    /// Advances to the period that contains `instant`.
    #[cold]
    fn advance_to(&mut self, instant: Instant) {
        while instant.as_micros() / self.length.as_micros() >= PERIODS_MAX {
            let merged = |pair: &[T]| {
                let mut both = pair[0].clone();
                pair[1..].iter().for_each(|later| both.merge(later));
                both
            };
            self.all = self.all.chunks(2).map(merged).collect();
            self.length = self.length.times(2);
        }
        let count = instant.as_micros() / self.length.as_micros() + 1;
        self.all.resize(count as usize, T::default());
        self.end = Instant::START + self.length.times(count);
    }

    /// A series with one point at the end of each completed period.
    pub fn series(&self, name: Text, value: impl Fn(&T) -> Option<u64>) -> Series {
        let completed = self.all.split_last().map_or(&[][..], |(_, completed)| completed);
        let point = |(number, period)| Point { at: Instant::START + self.length.times(number), value: value(period) };
        Series { name, node: None, points: (1..).zip(completed).map(point).collect() }
    }

    /// Converts a count per period to a rate per second.
    pub fn per_second(&self, count: u64) -> u64 {
        (count * 1_000_000 + self.length.as_micros() / 2) / self.length.as_micros()
    }
}

impl Merge for u64 {
    fn merge(&mut self, later: &u64) {
        *self += later;
    }
}

/// An event rate per second, by period.
#[derive(Clone, Debug)]
pub struct Rate {
    counts: Periods<u64>,
    total: u64,
}

impl Rate {
    /// Counts in periods of this length, or in longer ones once the run has more than 200 of them.
    pub fn new(period: Span) -> Rate {
        Rate { counts: Periods::new(period), total: 0 }
    }

    /// Advances time without counting an event.
    pub fn pass(&mut self, now: Instant) {
        self.counts.at(now);
    }

    pub fn count(&mut self, at: Instant) {
        *self.counts.at(at) += 1;
        self.total += 1;
    }

    pub fn total(&self) -> u64 {
        self.total
    }

    /// The rate in the busiest period.
    pub fn peak(&self) -> u64 {
        self.counts.per_second(self.counts.all.iter().copied().max().unwrap_or(0))
    }

    pub fn series(&self, name: Text) -> Series {
        self.counts.series(name, |count| Some(self.counts.per_second(*count)))
    }
}
