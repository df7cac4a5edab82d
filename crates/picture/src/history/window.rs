//! The visible window of a complete history. It bounds a picture to a few hundred marks.

use super::{PITCH_MIN, Room, STEPS_MAX};
use faultline_sim::show::{Explained, History};
use std::ops::RangeInclusive;

/// A step width at which labels are legible, in pixels.
const STEP: f64 = 18.0;
/// The steps shown before and after the conflicting operations.
const CONTEXT: u32 = 3;
/// Up to this many lanes, there is room for a large font.
const FEW_LANES: usize = 5;
const LARGE_PITCH: f64 = 64.0;

/// A range of steps (invocations and responses).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    last: u32,
    length: u32,
    /// The number of steps in the whole history.
    total: u32,
}

impl Window {
    /// The initial window for a width: around the violation, or else at the start.
    pub fn opening(history: &History, width: f64) -> Window {
        let total = history.steps().max(1);
        let fitting = (width / STEP) as u32;
        let window = |length: u32| Window { last: 0, length: length.clamp(1, total.min(STEPS_MAX)), total };
        let Explained::Not(not) = &history.explained else { return window(fitting).around(0) };
        let few =
            not.excluded_by.iter().chain([&not.operation]).filter_map(|index| history.operations.get(*index as usize));
        let end = few.clone().next_back().and_then(|wrong| wrong.answered).unwrap_or(total);
        // Operations too far back for one picture appear only in the list below it.
        let reach = (3 * fitting).min(STEPS_MAX - 2 * CONTEXT);
        let span =
            few.map(|operation| end.saturating_sub(operation.called)).filter(|span| *span <= reach).max().unwrap_or(0);
        window(fitting.max(span + 2 * CONTEXT)).around(end - span / 2)
    }

    /// A window of the same length, centred on a step and clamped to the history.
    pub fn around(self, step: u32) -> Window {
        Window { last: step.saturating_add(self.length / 2).clamp(self.length, self.total), ..self }
    }

    /// The step at its centre.
    pub fn middle(self) -> u32 {
        self.last - self.length / 2
    }

    /// Its steps, counted from 1.
    pub fn steps(self) -> RangeInclusive<u32> {
        self.last - self.length + 1..=self.last
    }

    /// Whether it covers the whole history.
    pub fn is_whole(self) -> bool {
        self.length == self.total
    }

    /// The room in which it is drawn.
    pub fn room(self, history: &History, width: f64) -> Room {
        let is_roomy = history.clients.len() <= FEW_LANES && width >= 2.0 * STEP * f64::from(self.length);
        Room { width, pitch: if is_roomy { LARGE_PITCH } else { PITCH_MIN }, steps: self.length, last: Some(self.last) }
    }
}
