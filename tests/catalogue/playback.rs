//! How long scenarios take to play, and how their periodic intervals are shortened.

use crate::catalogue::KNOWN;
use faultline_figure::ShownRun;
use faultline_picture::pace::{next_rest, px_per_second, rest_ms};
use faultline_picture::{Axis, Repeat, Scale};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::EventIndex;
use faultline_text::Language;

/// How long a run plays up to its decisive event, in seconds, in the language that takes longer to read.
fn seconds(run: &ShownRun) -> f64 {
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
    let runs = crate::catalogue::runs();
    let mut lasting: Vec<f64> = runs.iter().map(|(_, run)| seconds(run)).collect();
    lasting.sort_by(f64::total_cmp);
    let [median, ninetieth] = [5, 9].map(|tenths| lasting[lasting.len() * tenths / 10]);
    let report = format!("median {median:.1} s, 90th percentile {ninetieth:.1} s");
    println!("{report}");
    assert!((10.0..40.0).contains(&median) && ninetieth < 60.0, "{report}");
}

#[test]
fn periodic_events_are_narrated_with_their_period() {
    let entry = KNOWN.find("2pc-coordinator-dies").unwrap();
    let run = ShownRun::of(entry.scenario());
    let mut sentences = (0..run.len()).map(|event| run.scene(event).narration);
    assert!(sentences.any(|said| said.en.ends_with("(every 1 s)") && said.zh.ends_with("（每 1 s 一次）")));
}

/// A participant polls for the decision every second, until the coordinator's 60 s timeout.
#[test]
fn a_periodic_interval_in_the_middle_of_a_run_folds() {
    let run = crate::catalogue::run("1/2pc-all-yes?crash=p1@2.5ms&until=61s");
    assert_eq!(Repeat::of(&run.trace, run.ending), None);
    let repeat = Repeat::between(&run).expect("a minute of polling");
    assert_eq!(repeat.period, Span::seconds(1));
    assert!(repeat.from < Instant::START + Span::seconds(4), "{repeat:?}");
    assert!(repeat.to > Instant::START + Span::seconds(59) && repeat.to <= run.trace.end(), "{repeat:?}");
}
