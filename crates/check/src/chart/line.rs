//! A step series, downsampled to a bounded number of points.

use super::Point;
use faultline_sim::time::Instant;

/// Above this, the series is downsampled by half.
const POINTS_MAX: usize = 400;

/// Keeps every change until there are too many; then each point is the maximum of a bucket of changes, so peaks
/// survive. The last value is always exact.
#[derive(Clone, Debug)]
pub struct Line {
    points: Vec<(Instant, u64)>,
    /// Changes per bucket.
    stride: u32,
    /// The open bucket's maximum and size.
    open: Option<((Instant, u64), u32)>,
    /// The last change: another one at the same instant replaces it.
    last: (Instant, u64),
}

impl Line {
    /// A line that starts at zero.
    pub fn new() -> Line {
        Line { points: Vec::new(), stride: 1, open: None, last: (Instant::START, 0) }
    }

    /// Sets the value from this instant on. Instants must not decrease.
    pub fn set(&mut self, at: Instant, value: u64) {
        if at > self.last.0 && value != self.last.1 {
            self.keep(self.last);
            self.last = (at, value);
        } else if at == self.last.0 {
            self.last.1 = value;
        }
    }

    pub fn value(&self) -> u64 {
        self.last.1
    }

    /// The greatest value so far.
    pub fn greatest(&self) -> u64 {
        let open = self.open.map(|(greatest, _)| greatest);
        let all = self.points.iter().copied().chain(open).chain([self.last]);
        all.map(|(_, value)| value).max().unwrap_or(0)
    }

    fn keep(&mut self, change: (Instant, u64)) {
        let (greatest, count) = match self.open.take() {
            Some((greatest, count)) if greatest.1 > change.1 => (greatest, count + 1),
            Some((_, count)) => (change, count + 1),
            None => (change, 1),
        };
        if count < self.stride {
            self.open = Some((greatest, count));
            return;
        }

        self.points.push(greatest);
        if self.points.len() > POINTS_MAX {
            let pairs = self.points.chunks(2).map(|pair| match pair {
                [one, other] if one.1 > other.1 => *one,
                [.., other] => *other,
                [] => self.last,
            });
            self.points = pairs.collect();
            self.stride = self.stride.saturating_mul(2);
        }
    }

    /// The points so far, including the last value.
    pub fn points(&self) -> Vec<Point> {
        let open = self.open.map(|(greatest, _)| greatest);
        let all = self.points.iter().copied().chain(open).chain([self.last]);
        let mut points: Vec<Point> = Vec::new();
        for (at, value) in all {
            // Skip changes that were reverted within the same instant.
            if points.last().is_none_or(|before| before.value != Some(value)) {
                points.push(Point { at, value: Some(value) });
            }
        }
        points
    }
}

impl Default for Line {
    fn default() -> Line {
        Line::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(micros: u64) -> Instant {
        Instant::from_micros(micros)
    }

    fn drawn(line: &Line) -> Vec<(u64, u64)> {
        line.points().iter().map(|point| (point.at.as_micros(), point.value.unwrap())).collect()
    }

    #[test]
    fn short_series_are_exact() {
        let mut line = Line::new();
        for (micros, value) in [(5, 1), (9, 2), (9, 1), (12, 3), (20, 0)] {
            line.set(at(micros), value);
        }
        assert_eq!(drawn(&line), [(0, 0), (5, 1), (12, 3), (20, 0)], "what changed back at once did not change");
        assert_eq!(line.value(), 0);
    }

    #[test]
    fn downsampling_keeps_the_peak_and_the_last_value() {
        let mut line = Line::new();
        for micros in 1..=1_000_000 {
            let value = if micros == 777_777 { 9_999 } else { micros * micros / 1_000 % 5_000 };
            line.set(at(micros), value);
        }
        let points = drawn(&line);
        assert!((100..=POINTS_MAX + 2).contains(&points.len()), "{} points", points.len());
        assert!(points.contains(&(777_777, 9_999)), "the greatest is lost");
        assert_eq!(points.last(), Some(&(1_000_000, 0)));
        assert!(points.is_sorted());
    }
}
