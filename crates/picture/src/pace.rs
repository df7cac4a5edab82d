//! Playback pacing. The playhead moves at a constant speed, and pauses at each key step so that its narration can be
//! read.

use super::text_metrics::is_han;
use faultline_scenario::run::Run;
use faultline_sim::trace::EventIndex;

#[doc(hidden)]
pub use crate::deprecated::pace::*;

/// The playhead's normal speed, in pixels along the axis.
pub const PX_PER_SECOND: f64 = 96.0;

/// The longest that the playhead takes from one key step to the next, in milliseconds.
const TRAVEL_MS_MAX: f64 = 2_000.0;

/// The playhead's speed over the distance between two key steps.
pub fn px_per_second(distance_px: f64) -> f64 {
    PX_PER_SECOND.max(distance_px * 1_000.0 / TRAVEL_MS_MAX)
}

/// How long a reader needs for a sentence, in milliseconds.
pub fn reading_ms(sentence: &str) -> f64 {
    let letters: f64 = sentence.chars().map(|letter| if is_han(letter) { 120.0 } else { 40.0 }).sum();
    (1_200.0 + letters).min(7_000.0)
}

/// How long playback pauses at a key step with this sentence, in milliseconds. A run with very many steps speeds up.
pub fn rest_ms(run: &Run, event: EventIndex, sentence: &str) -> f64 {
    /// How many steps get their full reading time.
    const UNHURRIED_STEPS: usize = 12;
    /// The sentence stays while the playhead moves on, so a long one needs no longer pause.
    const PAUSE_MS_MAX: f64 = 4_000.0;
    let earlier = run.story().steps.partition_point(|step| *step < event);
    reading_ms(sentence).min(PAUSE_MS_MAX) * UNHURRIED_STEPS as f64 / earlier.max(UNHURRIED_STEPS) as f64
}

/// The first event after `after` at which playback pauses.
pub fn next_rest(run: &Run, after: EventIndex) -> Option<EventIndex> {
    run.story().next_step(after)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scale;
    use crate::axis::Axis;
    use faultline_catalogue::CATALOGUE;
    use faultline_scenario::catalogue::Catalogue;
    use faultline_text::Language;

    /// How long a run plays up to its decisive event, in seconds, in the language that takes longer to read.
    fn seconds(run: &Run) -> f64 {
        let axis = Axis::of(run, Scale::Folded);
        let px = |event: EventIndex| axis.px(run.trace.event(event).at);
        let decisive = run.story().decisive;
        let mut at = 0;
        let mut ms = 0.0;
        while let Some(stop) = next_rest(run, at).filter(|stop| *stop <= decisive) {
            let distance = px(stop) - px(at);
            ms += distance / px_per_second(distance) * 1_000.0;
            if stop < decisive {
                let sentence = run.scene(stop).narration;
                let pause = |language| rest_ms(run, stop, sentence.in_language(language));
                ms += pause(Language::English).max(pause(Language::SimplifiedChinese));
            }
            at = stop;
        }
        ms / 1_000.0
    }

    #[test]
    fn a_typical_scenario_plays_in_under_forty_seconds() {
        let runs = faultline_testkit::runs(Catalogue(CATALOGUE));
        let mut lasting: Vec<f64> = runs.iter().map(|(_, run)| seconds(run)).collect();
        lasting.sort_by(f64::total_cmp);
        let [median, ninetieth] = [5, 9].map(|tenths| lasting[lasting.len() * tenths / 10]);
        let report = format!("median {median:.1} s, 90th percentile {ninetieth:.1} s");
        println!("{report}");
        assert!((10.0..40.0).contains(&median) && ninetieth < 60.0, "{report}");
    }

    #[test]
    fn periodic_events_are_narrated_with_their_period() {
        let entry = Catalogue(CATALOGUE).find("2pc-coordinator-dies").unwrap();
        let run = Run::of(entry.scenario());
        let mut sentences = (0..run.len()).map(|event| run.scene(event).narration);
        assert!(sentences.any(|said| said.en.ends_with("(every 1 s)") && said.zh.ends_with("（每 1 s 一次）")));
    }
}
