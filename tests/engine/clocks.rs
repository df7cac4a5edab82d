//! Clocks: the wall clock can jump, the monotonic clock can drift, and neither stops during a pause.

use crate::puppet::{A, B, Do::*, On::*, at, stage};
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use proptest::prelude::*;

fn ticking() -> Vec<(crate::puppet::On, Vec<crate::puppet::Do>)> {
    vec![(Start, vec![Set("tick", Span::millis(100))])]
}

#[test]
fn a_jump_moves_the_wall_clock_and_no_timer() {
    for by_micros in [3_600_000_000, -40_000] {
        let played = stage(&[ticking()]).fault(Fault::ClockJump { node: A, injection_point: at(20), by_micros }).run();
        assert_eq!(played.lines_of(A).last().expect("lines"), "100ms a fires tick.0*1");
        assert_eq!(played.clocks_at(A, "fire tick"), Some((100_000, 100_000 + by_micros)));
    }
}

#[test]
fn drift_reschedules_pending_timers() {
    for (error_ppm, fires) in [(250_000, "84ms"), (-200_000, "120ms")] {
        let played = stage(&[ticking()]).fault(Fault::ClockRate { node: A, injection_point: at(20), error_ppm }).run();
        assert_eq!(played.lines_of(A).last().expect("lines"), &format!("{fires} a fires tick.0*1"));
        assert_eq!(played.clocks_at(A, "fire tick"), Some((100_000, 100_000)));
    }
}

#[test]
fn drift_affects_later_timers_but_no_other_node() {
    let script =
        || vec![(Start, vec![Set("tick", Span::millis(10))]), (Fire("tick"), vec![Set("tock", Span::millis(10))])];
    let played = stage(&[script(), script()])
        .fault(Fault::ClockRate { node: A, injection_point: at(0), error_ppm: 250_000 })
        .run();
    assert_eq!(played.lines_of(A).last().expect("lines"), "16ms a fires tock.0*1");
    assert_eq!(played.lines_of(B).last().expect("lines"), "20ms b fires tock.0*1");
}

#[test]
fn neither_clock_stops_in_a_pause() {
    let played = stage(&[ticking()])
        .fault(Fault::ClockJump { node: A, injection_point: at(10), by_micros: 5_000 })
        .fault(Fault::Pause { node: A, injection_point: at(20), lasting: Span::millis(300) })
        .run();
    assert_eq!(played.clocks_at(A, "fire tick"), Some((320_000, 325_000)));
}

#[test]
fn clocks_advance_while_a_node_is_down() {
    let played = stage(&[vec![]])
        .fault(Fault::Crash { node: A, injection_point: at(10) })
        .fault(Fault::Restart { node: A, injection_point: at(30) })
        .run();
    assert_eq!(played.clocks_at(A, "start"), Some((30_000, 30_000)));
}

proptest! {
    /// A timer fires at the first instant at which the local clock reaches its deadline, under any drift.
    #[test]
    fn a_timer_fires_at_its_local_deadline(
        changes in proptest::collection::vec((0u64..150, -500_000i32..=500_000), 0..6),
        after in 0u64..200_000,
    ) {
        let script = vec![(Start, vec![Set("tick", Span::micros(after))])];
        let stage = changes.iter().fold(stage(&[script]), |stage, (millis, error_ppm)| {
            stage.fault(Fault::ClockRate { node: A, injection_point: at(*millis), error_ppm: *error_ppm })
        });
        let played = stage.run();
        let (local, _) = played.clocks_at(A, "fire tick").expect("it fires");
        prop_assert!(local >= after, "fired {} early", after - local);
        // One true microsecond earlier, the deadline had not been reached. At most two local microseconds are skipped.
        prop_assert!(local <= after + 1 + changes.len() as u64, "{local} of {after}");
    }
}
