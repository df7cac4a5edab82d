//! A sliding window over virtual time.

use super::Point;
use faultline_sim::time::{Instant, Span};

/// Panes per window; the window slides by one pane at a time.
pub const PANES: usize = 10;

/// Above this, the series is downsampled by half.
const POINTS_MAX: usize = 400;

/// Pane boundaries, and each series' value at them.
#[derive(Clone, Debug)]
pub struct Window {
    pane: Span,
    /// The end of the pane that is open.
    ends: Instant,
    /// One value per series at each pane boundary.
    points: Vec<(Instant, Vec<Option<u64>>)>,
    /// The downsampling stride, in panes.
    stride: u32,
    passed: u32,
}

impl Window {
    /// A window of a round length (1, 2 or 5 × 10ⁿ), at least `least` and a twentieth of the expected run length.
    pub fn of(least: Span, expected: Span) -> Window {
        let least = least.as_micros().max(expected.as_micros() / 20).max(PANES as u64);
        let mut unit = PANES as u64;
        let length = loop {
            if let Some(factor) = [1, 2, 5].into_iter().find(|factor| unit * factor >= least) {
                break unit * factor;
            }
            unit = unit.saturating_mul(10);
        };

        let pane = Span::micros(length / PANES as u64);
        Window { pane, ends: Instant::START + pane, points: Vec::new(), stride: 1, passed: 0 }
    }

    pub fn length(&self) -> Span {
        self.pane.times(PANES as u64)
    }

    /// Whether the open pane has ended by `now`. If so, the caller reports its values with [`Window::pass`].
    pub fn has_passed(&self, now: Instant) -> bool {
        now >= self.ends
    }

    /// Closes a pane with the values measured over the window. If all are empty, skips the idle panes up to `now`.
    pub fn pass(&mut self, measured: Vec<Option<u64>>, now: Instant) {
        let nothing = measured.iter().all(Option::is_none);
        let was_nothing = self.points.last().is_none_or(|(_, before)| before.iter().all(Option::is_none));

        self.passed += 1;
        if self.passed.is_multiple_of(self.stride) || nothing {
            if !(nothing && was_nothing) {
                self.points.push((self.ends, measured));
            }
            if self.points.len() > POINTS_MAX {
                let mut index = 0;
                self.points.retain(|_| {
                    index += 1;
                    index % 2 == 0
                });
                self.stride = self.stride.saturating_mul(2);
            }
        }

        let panes = if nothing { now.since(self.ends).as_micros() / self.pane.as_micros() } else { 0 };
        self.ends = self.ends + self.pane.times(panes + 1);
    }

    /// The points of one line.
    pub fn points(&self, line: usize) -> Vec<Point> {
        let point = |(at, values): &(Instant, Vec<Option<u64>>)| Some(Point { at: *at, value: *values.get(line)? });
        let mut points: Vec<Point> = self.points.iter().filter_map(point).collect();
        points.dedup_by(|later, earlier| later.value.is_none() && earlier.value.is_none());
        points
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn window_length_is_rounded() {
        let length = |least, expected| Window::of(Span::millis(least), Span::millis(expected)).length();
        assert_eq!(length(100, 120), Span::millis(100));
        assert_eq!(length(100, 10_000_000), Span::seconds(500));
        assert_eq!(length(101, 0), Span::millis(200));
        assert_eq!(length(0, 0), Span::micros(10));
    }

    #[test]
    fn an_idle_period_is_a_single_gap() {
        let mut window = Window::of(Span::millis(100), Span::ZERO);
        let end = Instant::START + Span::seconds(1_000_000);
        let mut passed = 0;
        while window.has_passed(end) {
            window.pass(vec![(passed < 3).then_some(passed)], end);
            passed += 1;
        }
        assert_eq!(passed, 4);
        let points = window.points(0);
        let values: Vec<_> = points.iter().map(|point| (point.at.as_micros(), point.value)).collect();
        assert_eq!(values, [(10_000, Some(0)), (20_000, Some(1)), (30_000, Some(2)), (40_000, None)]);
    }

    #[test]
    fn a_long_run_is_downsampled() {
        let mut window = Window::of(Span::millis(100), Span::ZERO);
        for _ in 0..100_000 {
            window.pass(vec![Some(1)], Instant::START);
        }
        assert!((100..=POINTS_MAX).contains(&window.points(0).len()));
    }
}
