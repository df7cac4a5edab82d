//! Zones: sets of timings, as difference-bound matrices (Dill 1989).
//!
//! A fault can end at any instant, which shifts every timer that is set afterwards. A zone holds all these timings at
//! once, as bounds on the differences between the deadlines and the current time.

/// The variable of the current time. The deadlines follow it.
pub(super) const NOW: usize = 0;

/// Tight upper bounds on `x[row] - x[column]`, in microseconds. No deadline is in the past.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Zone {
    size: usize,
    bounds: Box<[i64]>,
}

/// Where a variable of a new zone comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Kept(usize),
    /// A deadline that is between this least and this most time away.
    After(i64, i64),
}

impl Zone {
    /// Without deadlines.
    pub fn new() -> Zone {
        Zone { size: 1, bounds: Box::new([0]) }
    }

    /// Including the current time.
    pub fn variables(&self) -> usize {
        self.size
    }

    pub fn bounds(&self) -> &[i64] {
        &self.bounds
    }

    fn bound(&self, row: usize, column: usize) -> i64 {
        self.bounds[row * self.size + column]
    }

    /// The least and the most that `later` can be after `earlier`.
    pub fn between(&self, earlier: usize, later: usize) -> (i64, i64) {
        (-self.bound(earlier, later), self.bound(later, earlier))
    }

    /// The most time that can pass before a deadline is missed; `None` without deadlines.
    pub fn slack(&self) -> Option<i64> {
        (1..self.size).map(|deadline| self.bound(deadline, NOW)).min()
    }

    /// The zone of these deadlines, after the current time.
    pub fn rearranged(&self, deadlines: &[Origin]) -> Zone {
        let size = deadlines.len() + 1;
        let origin = |index: usize| match index.checked_sub(1).map(|index| deadlines[index]) {
            None => (NOW, 0, 0),
            Some(Origin::Kept(variable)) => (variable, 0, 0),
            Some(Origin::After(least, most)) => (NOW, least, most),
        };

        let bound = |index: usize| {
            let (row, _, most) = origin(index / size);
            let (column, least, _) = origin(index % size);
            if index / size == index % size { 0 } else { self.bound(row, column) + most - least }
        };
        Zone { size, bounds: (0..size * size).map(bound).collect() }
    }

    /// Lets any time pass, up to the first deadline.
    pub fn wait(&mut self) {
        for column in 1..self.size {
            self.bounds[column] = (1..self.size).map(|row| self.bound(row, column)).min().unwrap_or(0);
        }
    }

    /// Lets exactly this time pass. It must not exceed any deadline.
    pub fn wait_for(&mut self, micros: i64) {
        for deadline in 1..self.size {
            self.bounds[deadline] += micros;
            self.bounds[deadline * self.size] -= micros;
        }
    }

    /// Keeps the timings in which `later` is exactly this long after `earlier`. Returns false if there are none.
    pub fn fix(&mut self, earlier: usize, later: usize, micros: i64) -> bool {
        self.limit(later, earlier, micros) && self.limit(earlier, later, -micros)
    }

    fn limit(&mut self, later: usize, earlier: usize, most: i64) -> bool {
        if most + self.bound(earlier, later) < 0 {
            return false;
        }
        for index in 0..self.bounds.len() {
            let through = self.bound(index / self.size, later) + most + self.bound(earlier, index % self.size);
            self.bounds[index] = self.bounds[index].min(through);
        }
        true
    }

    /// Whether it has all timings of a zone with the same variables.
    pub fn includes(&self, other: &Zone) -> bool {
        self.size == other.size && self.bounds.iter().zip(&other.bounds).all(|(own, other)| own >= other)
    }

    /// Whether it is a single timing.
    pub fn is_point(&self) -> bool {
        (1..self.size).all(|deadline| self.bound(deadline, NOW) == -self.bound(NOW, deadline))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A lease ends at 10. A paused node resumes before that, and then sleeps for 3.
    fn resumed() -> Zone {
        let mut zone = Zone::new().rearranged(&[Origin::After(10, 10)]);
        zone.wait();
        zone.rearranged(&[Origin::Kept(1), Origin::After(3, 3)])
    }

    #[test]
    fn a_timer_that_is_set_after_a_wait_can_fire_before_or_after_an_older_one() {
        assert_eq!(resumed().between(2, 1), (-3, 7));
        for (first, other, left) in [(1, 2, (0, 3)), (2, 1, (0, 7))] {
            let mut zone = resumed();
            zone.wait();
            assert!(zone.fix(NOW, first, 0));
            assert_eq!(zone.between(NOW, other), left);
        }
    }

    #[test]
    fn the_later_of_two_fixed_deadlines_cannot_come_first() {
        let mut zone = Zone::new().rearranged(&[Origin::After(1, 1), Origin::After(2, 2)]);
        assert!(zone.is_point() && zone.slack() == Some(1));
        zone.wait();
        assert!(!zone.clone().fix(NOW, 2, 0) && zone.fix(NOW, 1, 0));
        assert_eq!(zone.between(NOW, 2), (1, 1));
    }

    #[test]
    fn a_zone_includes_its_points() {
        let mut point = resumed();
        assert!(point.fix(NOW, 1, 4) && point.is_point());
        assert!(resumed().includes(&point) && !point.includes(&resumed()));
    }
}
