//! The ticks of a chart's time axis.

use super::plot::percent;
use faultline_picture::axis::Axis;
use faultline_scenario::words::span;
use faultline_sim::time::{Instant, Span};
use yew::prelude::*;

/// The maximum number of ticks, including the start and the end.
const TICKS: u32 = 5;
/// The minimum gap between ticks, as a fraction of the width.
const GAP_MIN: f64 = 0.12;

#[derive(Clone, PartialEq)]
pub struct Tick {
    /// The position as a fraction of the width.
    pub share: f64,
    at: Instant,
}

/// Ticks on a run's folded axis, at event times.
pub fn along(axis: &Axis) -> Vec<Tick> {
    let length = axis.length().max(1.0);
    let at = |share: f64| axis.nearest(length * share);
    spread(at, |at| axis.px(at) / length)
}

/// Evenly spaced ticks on a linear axis.
pub fn evenly(lasted: Span) -> Vec<Tick> {
    let micros = lasted.as_micros();
    let at = |share: f64| Instant::from_micros((micros as f64 * share).round() as u64);
    spread(at, |at| at.as_micros() as f64 / micros.max(1) as f64)
}

fn spread(at: impl Fn(f64) -> Instant, place: impl Fn(Instant) -> f64) -> Vec<Tick> {
    let mut ticks: Vec<Tick> = Vec::new();
    let end = at(1.0);
    for number in 0..TICKS {
        let at = at(f64::from(number) / f64::from(TICKS - 1));
        let share = place(at);
        let is_free = ticks.last().is_none_or(|before| share - before.share >= GAP_MIN);
        let clears_the_end = at == end || place(end) - share >= GAP_MIN;
        if is_free && clears_the_end {
            ticks.push(Tick { share, at });
        }
    }
    ticks
}

impl Tick {
    /// Rounded to three significant digits; the playhead's exact time is shown elsewhere.
    pub fn written(&self) -> Html {
        let micros = self.at.as_micros();
        let unit = 10_u64.pow(micros.max(1).ilog10().saturating_sub(2));
        let description = match (micros + unit / 2) / unit * unit {
            // Stay in seconds, so that adjacent ticks do not switch to minutes.
            long if long.is_multiple_of(1_000_000) && long > 0 => format!("{} s", long / 1_000_000),
            short => span(Span::micros(short)),
        };
        let anchor = match self.share {
            share if share < 0.05 => "start",
            share if share > 0.95 => "end",
            _ => "middle",
        };
        html! { <text x={percent(self.share)} y="14" text-anchor={anchor}>{ description }</text> }
    }
}
