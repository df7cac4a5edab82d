//! Runs: determinism, endings and limits.

use crate::lease::Lease;
use crate::puppet::{A, B, Do::*, On::*, stage};
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::Run;
use faultline_sim::driver::Limits;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Ending, Step};

pub static CATALOGUE: Catalogue = Catalogue(&[&Lease]);

/// A scenario with these parameters and faults, in link syntax.
pub fn scenario(protocol: &'static dyn Protocol, parameters: &[(&str, &str)], faults: &[&str]) -> Scenario {
    let mut scenario = Scenario::of(protocol);
    for (key, value) in parameters {
        let parameter = protocol.parameters().iter().find(|parameter| parameter.key == *key).expect("a parameter");
        scenario.values.set(parameter.key, parameter.parse(value).expect("a value"));
    }
    let topology = protocol.topology(&scenario.values);
    let notation = Notation::new(protocol, &topology);
    let read = |fault: &&str| notation.fault(fault).unwrap_or_else(|bad| panic!("{fault}: {}", bad.sentence()));
    scenario.faults = faults.iter().map(read).collect();
    scenario
}

#[test]
fn every_lease_scenario_has_its_expected_verdicts() {
    for listed in CATALOGUE.scenarios() {
        let run = Run::of(listed.scenario());
        for expectation in listed.scenario_spec.expected.iter() {
            let result = run.verdicts.iter().find(|result| result.property.id == expectation.property);
            let verdict = &result.expect("a property").verdict;
            assert!(
                listed.agrees(expectation.property, verdict),
                "{}: {} {verdict:?}\n{}",
                listed.scenario_spec.id,
                expectation.property,
                faultline_scenario::transcript::transcript(&run, Some(listed.scenario_spec))
            );
        }
        for (index, fault) in run.scenario.faults.iter().enumerate() {
            assert!(run.trace.applied(index as u16), "{}: {fault:?} did not apply", listed.scenario_spec.id);
        }
    }
}

#[test]
fn a_run_is_a_pure_function_of_its_scenario() {
    let steps = |run: &Run| -> Vec<Step> { run.trace.steps.clone() };
    for listed in CATALOGUE.scenarios() {
        let once = Run::of(listed.scenario());
        let again = Run::of(listed.scenario());
        assert_eq!(once.digest, again.digest);
        assert_eq!(steps(&once), steps(&again));
        let other = Run::of(Scenario { seed: listed.scenario_spec.seed + 1, ..listed.scenario() });
        assert_ne!(once.digest, other.digest, "{} does not depend on its seed", listed.scenario_spec.id);
    }
}

#[test]
fn a_run_reports_why_it_ended() {
    let calm = Run::of(scenario(&Lease, &[], &[]));
    assert_eq!(calm.ending, Ending::Quiescent);
    let short = Run::of(Scenario { until: Span::millis(20), ..scenario(&Lease, &[], &[]) });
    assert_eq!(short.ending, Ending::Horizon);
    assert!(short.trace.end() <= Instant::START + Span::millis(20));
    // The shorter run is a prefix of the longer one.
    assert_eq!(short.trace.steps, calm.trace.steps[..short.trace.steps.len()]);
    let limits = Limits { events_max: 50, ..Limits::default() };
    let cut_short = Run::within(scenario(&Lease, &[("turns", "100")], &[]), limits);
    assert_eq!((cut_short.ending, cut_short.len()), (Ending::TooManyEvents, 50));
    let mut spinning =
        stage(&[vec![(Start, vec![Set("spin", Span::ZERO)]), (Fire("spin"), vec![Set("spin", Span::ZERO)])]]);
    spinning.limits.events_per_instant_max = 100;
    let spun = spinning.run();
    assert_eq!((spun.ending, spun.trace.events.len()), (Ending::TooManyAtOneInstant, 100));
}

#[test]
fn the_per_instant_limit_resets_when_time_advances() {
    let mut ticking = stage(&[
        vec![
            (Start, vec![Set("tick", Span::millis(1))]),
            (Fire("tick"), vec![Set("tick", Span::millis(1)), Send(B, "ping")]),
        ],
        vec![],
    ]);
    ticking.limits.events_per_instant_max = 10;
    let played = ticking.until(Span::seconds(1)).run();
    assert_eq!(played.ending, Ending::Horizon);
    assert_eq!(played.seen(A).len(), 1_001);
}
