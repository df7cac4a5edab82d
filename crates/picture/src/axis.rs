//! The folded time axis, which makes a 1 ms message and a 30 s lease readable on one screen.
//!
//! Its *stations* are the instants at which something is drawn. Neighbours are `32 px × log2(1 + gap / u)` apart,
//! clamped, where `u` is the protocol's base latency. Each distance depends on one gap only, so an insertion moves
//! nothing before it.
//!
//! If the faults and the failure do not fit into one view, the stretches between them become axis breaks.

mod framing;

use super::repeat::Repeat;
use faultline_figure::ShownRun;
use faultline_sim::sorted::sort_by;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Ending, MessageIndex};
use std::ops::Range;

/// The length of one base latency.
const UNIT_PX: f64 = 32.0;
/// The minimum distance between stations. It is smaller in a run with a story, which has few of them.
pub(crate) const GAP_PX_MIN: f64 = 12.0;
const STORY_GAP_PX_MIN: f64 = 4.0;
/// With more bands than this, their ends are not stations.
const BANDS_MAX: usize = 96;
/// The maximum distance between stations.
pub(crate) const GAP_PX_MAX: f64 = 64.0;

/// A gap of this many base latencies gets an axis break.
const CUT_UNITS: u64 = 10;

/// The mapping from time to pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Scale {
    /// Logarithmic between neighbours, clamped.
    #[default]
    Folded,
    /// Linear: one base latency is 32 px.
    True,
}

/// An axis break: a compressed interval, drawn as two slashes with its duration.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Gap {
    /// Where it begins and ends, in pixels along the axis.
    pub from_px: f64,
    pub to_px: f64,
    /// Its duration.
    pub lasting: Span,
}

/// The position of every instant of a run, in pixels from its start.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    scale: Scale,
    unit_micros: u64,
    gap_px_min: f64,
    is_shared: bool,
    /// The stations in ascending order, and their positions.
    instants: Vec<Instant>,
    pixels: Vec<f64>,
    /// A periodic interval that is collapsed, in a run without a story.
    repeat: Option<Repeat>,
    /// The stretches that a resting frame leaves out, each between two neighbouring stations.
    elided: Vec<Range<Instant>>,
}

impl Axis {
    /// An axis through ascending instants, ignoring duplicates. It always includes the start of the run.
    pub fn through(instants: impl IntoIterator<Item = Instant>, unit: Span, scale: Scale) -> Axis {
        Axis::spaced(&mut instants.into_iter(), unit, scale, GAP_PX_MIN)
    }

    fn spaced(instants: &mut dyn Iterator<Item = Instant>, unit: Span, scale: Scale, gap_px_min: f64) -> Axis {
        let mut axis = Axis {
            scale,
            gap_px_min,
            is_shared: false,
            unit_micros: unit.as_micros().max(1),
            instants: vec![Instant::START],
            pixels: vec![0.0],
            repeat: None,
            elided: Vec::new(),
        };
        for instant in instants {
            axis.push(instant);
        }
        axis
    }

    /// The axis of one run. On the folded scale, a periodic tail is collapsed.
    pub fn of(run: &ShownRun, scale: Scale) -> Axis {
        Axis::shared(&[run], scale)
    }

    /// One axis with the stations of several runs, for comparing them.
    pub fn shared(runs: &[&ShownRun], scale: Scale) -> Axis {
        let unit = runs.iter().map(|run| run.topology.base_latency).min().unwrap_or(Span::millis(1));
        // A periodic tail is collapsed only for a single run: another one may have events there.
        let repeat = match (scale, runs) {
            (Scale::Folded, [run]) if !run.story().is_detailed => {
                Repeat::of(&run.trace, run.ending).or_else(|| Repeat::between(run))
            }
            _ => None,
        };
        let mut instants = Vec::new();
        for run in runs {
            instants.extend(instants_of(run, scale));
        }
        sort_by(&mut instants, Instant::cmp);
        let mut kept =
            instants.into_iter().filter(|at| repeat.is_none_or(|folded| *at <= folded.from || *at >= folded.to));
        let has_stories = runs.iter().all(|run| run.story().is_detailed);
        let mut axis = Axis::spaced(&mut kept, unit, scale, if has_stories { STORY_GAP_PX_MIN } else { GAP_PX_MIN });
        axis.is_shared = runs.len() > 1;
        if let Some(repeat) = repeat
            && let [run] = runs
        {
            if axis.end() == repeat.from {
                axis.instants.push(run.scenario.until.max_instant(run.trace.end()));
                axis.pixels.push(axis.length() + GAP_PX_MAX);
            }
            axis.repeat = Some(repeat);
        }
        axis
    }

    /// This axis, extended by another run's later stations. Existing ones don't move.
    pub fn extended(&self, run: &ShownRun) -> Axis {
        let mut axis = self.clone();
        if axis.repeat.is_none() {
            for instant in instants_of(run, self.scale) {
                axis.push(instant);
            }
        }
        axis
    }

    fn push(&mut self, instant: Instant) {
        let last = self.end();
        let px = self.length();
        if instant > last {
            self.instants.push(instant);
            self.pixels.push(px + self.distance(instant.since(last)));
        }
    }

    /// The distance between stations that are `gap` apart in time.
    fn distance(&self, gap: Span) -> f64 {
        let units = gap.as_micros() as f64 / self.unit_micros as f64;
        match self.scale {
            Scale::Folded => (UNIT_PX * (1.0 + units).log2()).clamp(self.gap_px_min, GAP_PX_MAX),
            Scale::True => UNIT_PX * units,
        }
    }

    /// The position of an instant: interpolated linearly between stations, and clamped at the end.
    pub fn px(&self, instant: Instant) -> f64 {
        let after = self.instants.partition_point(|station| *station <= instant);
        match (after.checked_sub(1), self.instants.get(after)) {
            (Some(before), Some(next)) => {
                let whole = next.since(self.instants[before]).as_micros() as f64;
                let part = instant.since(self.instants[before]).as_micros() as f64;
                self.pixels[before] + (self.pixels[after] - self.pixels[before]) * part / whole
            }
            (Some(before), None) => self.pixels[before],
            (None, _) => 0.0,
        }
    }

    /// The instant at a position, rounded to the microsecond and clamped to the axis.
    pub fn instant(&self, px: f64) -> Instant {
        let after = self.pixels.partition_point(|station| *station <= px);
        match (after.checked_sub(1), self.pixels.get(after)) {
            (Some(before), Some(next_px)) => {
                let from = self.instants[before];
                let whole = self.instants[after].since(from).as_micros() as f64;
                let part = (px - self.pixels[before]) / (next_px - self.pixels[before]);
                from + Span::micros((whole * part).round() as u64)
            }
            (Some(before), None) => self.instants[before],
            (None, _) => self.instants[0],
        }
    }

    /// The station nearest to a position. Scrubbing snaps to it.
    pub fn nearest(&self, px: f64) -> Instant {
        let after = self.pixels.partition_point(|station| *station < px).min(self.pixels.len() - 1);
        let before = after.saturating_sub(1);
        let nearer_before = (px - self.pixels[before]).abs() <= (self.pixels[after] - px).abs();
        self.instants[if nearer_before { before } else { after }]
    }

    /// The stations in a pixel range, with their positions.
    pub fn stations(&self, from_px: f64, to_px: f64) -> impl Iterator<Item = (Instant, f64)> + '_ {
        let first = self.pixels.partition_point(|station| *station < from_px);
        self.instants[first..]
            .iter()
            .copied()
            .zip(self.pixels[first..].iter().copied())
            .take_while(move |s| s.1 <= to_px)
    }

    /// The axis breaks in a pixel range, excluding the periodic interval.
    pub fn gaps(&self, from_px: f64, to_px: f64) -> impl Iterator<Item = Gap> + '_ {
        let first = self.pixels.partition_point(|station| *station < from_px).max(1);
        let folded = self.repeat.map(|repeat| repeat.from);
        (first..self.pixels.len())
            .filter(move |next| Some(self.instants[*next - 1]) != folded)
            .take_while(move |next| self.pixels[*next - 1] <= to_px)
            .map(|next| Gap {
                from_px: self.pixels[next - 1],
                to_px: self.pixels[next],
                lasting: self.instants[next].since(self.instants[next - 1]),
            })
            .filter(|gap| {
                let is_long = self.scale == Scale::Folded && gap.lasting.as_micros() >= CUT_UNITS * self.unit_micros;
                is_long || self.elision_at(self.instant(gap.from_px)).is_some()
            })
    }

    /// The stretch around an instant that is left out, if there is one.
    pub fn elision_at(&self, instant: Instant) -> Option<&Range<Instant>> {
        self.elided.iter().find(|stretch| stretch.contains(&instant))
    }

    /// Whether a message has no arrow of its own: the story folds it, or it is sent in a stretch that is left out. One that
    /// spans the whole stretch is drawn.
    pub fn folds(&self, run: &ShownRun, index: MessageIndex) -> bool {
        let message = run.trace.message(index);
        let at = |step: &u32| run.trace.steps[*step as usize].at;
        if run.story().is_folded(index) {
            return true;
        }

        let sent = at(&message.sent);
        let Some(stretch) = self.elision_at(sent) else { return false };
        sent > stretch.start || message.ends.last().is_some_and(|end| at(end) < stretch.end)
    }

    /// The collapsed periodic interval, if any, with its start and end in pixels.
    pub fn repeat(&self) -> Option<(Repeat, f64, f64)> {
        self.repeat.map(|repeat| (repeat, self.px(repeat.from), self.px(repeat.to)))
    }

    /// The last instant on the axis.
    pub fn end(&self) -> Instant {
        self.instants[self.instants.len() - 1]
    }

    /// The whole length in pixels.
    pub fn length(&self) -> f64 {
        self.pixels[self.pixels.len() - 1]
    }

    /// Whether several runs are compared on it. Their pictures then have the same zoom, whatever their stories are.
    pub fn is_shared(&self) -> bool {
        self.is_shared
    }

    pub fn scale(&self) -> Scale {
        self.scale
    }
}

/// A run's stations in ascending order, with its horizon if it was still going on there.
fn instants_of(run: &ShownRun, scale: Scale) -> Vec<Instant> {
    let trace = &run.trace;
    let story = run.story();
    let at = |step: &u32| trace.steps[*step as usize].at;
    let mut instants: Vec<Instant> = Vec::new();
    if story.is_detailed && scale == Scale::Folded {
        for (message, arrow) in trace.messages.iter().zip(&story.arrows) {
            if !arrow.is_folded {
                instants.extend(message.ends.iter().chain([&message.sent]).map(at));
            }
        }
        if story.bands.len() <= BANDS_MAX {
            for band in &story.bands {
                instants.extend(band.to);
                instants.push(band.from);
            }
        }
        instants.extend(trace.injected.iter().flatten().map(at));
        instants.extend(story.steps.iter().map(|step| trace.event(*step).at));
        instants.push(trace.end());
        sort_by(&mut instants, Instant::cmp);
    } else {
        instants.extend(trace.events.iter().map(at));
    }

    if run.ending == Ending::Horizon {
        instants.push(run.scenario.until.max_instant(trace.end()));
    }
    instants
}

/// A span from the start as an instant.
trait Horizon {
    fn max_instant(self, other: Instant) -> Instant;
}

impl Horizon for Span {
    fn max_instant(self, other: Instant) -> Instant {
        (Instant::START + self).max(other)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn axis(millis: &[u64]) -> Axis {
        Axis::through(millis.iter().map(|at| Instant::START + Span::millis(*at)), Span::millis(5), Scale::Folded)
    }

    fn at(millis: u64) -> Instant {
        Instant::START + Span::millis(millis)
    }

    #[test]
    fn station_spacing_is_logarithmic_and_clamped() {
        let axis = axis(&[5, 20, 20, 21, 30_021]);
        assert_eq!(axis.px(at(0)), 0.0);
        assert_eq!(axis.px(at(5)), 32.0, "one base latency is 32 px");
        assert_eq!(axis.px(at(20)), 32.0 + 64.0, "three base latencies are 32 px × log2(4)");
        assert_eq!(axis.px(at(21)), 96.0 + 12.0, "never nearer than 12 px");
        assert_eq!(axis.px(at(30_021)), 108.0 + 64.0, "never farther than 64 px");
    }

    #[test]
    fn an_axis_break_has_its_duration() {
        let axis = axis(&[5, 30_005, 30_010]);
        let gaps: Vec<Gap> = axis.gaps(0.0, axis.length()).collect();
        assert_eq!(gaps, [Gap { from_px: 32.0, to_px: 96.0, lasting: Span::seconds(30) }]);
        assert_eq!(axis.gaps(97.0, axis.length()).count(), 0);
    }

    #[test]
    fn the_true_scale_is_proportional() {
        let axis = Axis::through([at(5), at(30_000)], Span::millis(5), Scale::True);
        assert_eq!(axis.px(at(5)), 32.0);
        assert_eq!(axis.px(at(30_000)), 192_000.0);
        assert_eq!(axis.gaps(0.0, axis.length()).count(), 0, "nothing is cut in true scale");
    }

    #[test]
    fn scrubbing_snaps_to_the_nearest_station() {
        let axis = axis(&[5, 20]);
        assert_eq!(axis.nearest(-5.0), at(0));
        assert_eq!(axis.nearest(30.0), at(5));
        assert_eq!(axis.nearest(70.0), at(20));
        assert_eq!(axis.nearest(1e9), at(20));
    }

    proptest! {
        #[test]
        fn an_insertion_moves_nothing_before_it(
            mut millis in prop::collection::vec(0u64..100_000, 1..60),
            inserted in 0u64..100_000,
        ) {
            millis.sort_unstable();
            let before = axis(&millis);
            let mut with = millis.clone();
            with.push(inserted);
            with.sort_unstable();
            let after = axis(&with);
            for millis in millis.iter().filter(|millis| **millis <= inserted) {
                prop_assert_eq!(before.px(at(*millis)), after.px(at(*millis)));
            }
        }

        #[test]
        fn pixels_and_instants_are_each_others_inverse(
            mut millis in prop::collection::vec(0u64..100_000, 1..60),
            micros in 0u64..100_000_000,
        ) {
            millis.sort_unstable();
            let axis = axis(&millis);
            let instant = Instant::from_micros(micros).min(axis.end());
            let back = axis.instant(axis.px(instant));
            prop_assert!(back.as_micros().abs_diff(instant.as_micros()) <= 1, "{instant} came back as {back}");
        }
    }

    #[test]
    fn a_hundred_thousand_instants_are_quickly_found() {
        let axis = axis(&(1..=100_000).collect::<Vec<_>>());
        assert_eq!(axis.instant(axis.px(at(77_777))), at(77_777));
        assert_eq!(axis.stations(axis.px(at(500)), axis.px(at(509))).count(), 10);
    }
}
