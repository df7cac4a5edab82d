//! Playback pacing. The playhead moves at a constant speed, and pauses at each key step so that its narration can be
//! read.

use super::text_metrics::is_han;
use faultline_figure::ShownRun;
use faultline_sim::trace::EventIndex;

/// The playhead's normal speed, in pixels along the axis.
pub const PX_PER_SECOND: f64 = 96.0;

/// The longest that the playhead takes from one key step to the next, in milliseconds.
const TRAVEL_MS_MAX: f64 = 2_000.0;

/// The playhead's speed over the distance between two key steps.
pub fn px_per_second(distance_px: f64) -> f64 {
    PX_PER_SECOND.max(distance_px * 1_000.0 / TRAVEL_MS_MAX)
}

/// How long a reader needs for a sentence, in milliseconds.
pub(crate) fn reading_ms(sentence: &str) -> f64 {
    let letters: f64 = sentence.chars().map(|letter| if is_han(letter) { 120.0 } else { 40.0 }).sum();
    (1_200.0 + letters).min(7_000.0)
}

/// How long playback pauses at a key step with this sentence, in milliseconds. A run with very many steps speeds up.
pub fn rest_ms(run: &ShownRun, event: EventIndex, sentence: &str) -> f64 {
    /// How many steps get their full reading time.
    const UNHURRIED_STEPS: usize = 12;
    /// The sentence stays while the playhead moves on, so a long one needs no longer pause.
    const PAUSE_MS_MAX: f64 = 4_000.0;
    let earlier = run.story().steps.partition_point(|step| *step < event);
    reading_ms(sentence).min(PAUSE_MS_MAX) * UNHURRIED_STEPS as f64 / earlier.max(UNHURRIED_STEPS) as f64
}

/// The first event after `after` at which playback pauses.
pub fn next_rest(run: &ShownRun, after: EventIndex) -> Option<EventIndex> {
    run.story().next_step(after)
}
