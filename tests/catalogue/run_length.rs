//! How far the runs of the commit protocols are extended.

use crate::catalogue::{KNOWN, scenario};
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_scenario::side_by_side::carry;
use faultline_scenario::window::{long_enough, outlook};
use faultline_sim::time::Span;

fn verdict(run: &ShownRun, property: &str) -> Verdict {
    run.verdicts.iter().find(|result| result.property.id == property).expect("a property").verdict.clone()
}

/// A coordinator that lacks a vote aborts on its timeout, so no participant blocks forever.
#[test]
fn a_run_with_a_missing_vote_extends_to_the_vote_timeout() {
    let short = scenario("1/2pc-all-yes?crash=p1@2.5ms");
    assert_eq!(short.until, Span::seconds(5), "opening a link does not extend its run");
    let run = ShownRun::of(short.clone());
    assert!(matches!(verdict(&run, "nobody-stays-in-doubt"), Verdict::NotYet { .. }));
    let note = outlook(&run).expect("the run stops at its horizon");
    assert!(note.en.starts_with("Simulated for 5 s. Next: ") && note.en.ends_with(" at 60 s."), "{note}");
    let whole = ShownRun::of(long_enough(short));
    assert_eq!(verdict(&whole, "nobody-stays-in-doubt"), Verdict::Holds);
}

/// A prepared participant decides on its own after its timeout of 6 s.
#[test]
fn three_phase_commit_extends_to_the_participant_timeout() {
    let run = ShownRun::of(scenario("1/2pc-coordinator-dies"));
    let protocol = KNOWN.protocol("3pc").expect("a protocol");
    let other = ShownRun::of(carry(&run, protocol).scenario);
    assert!(other.scenario.until > Span::seconds(6), "{}", other.scenario.until);
    assert_eq!(verdict(&other, "nobody-stays-in-doubt"), Verdict::Holds);
}

/// With the coordinator down permanently, the prepared participants block forever.
#[test]
fn a_cyclic_run_is_reported_and_not_extended() {
    let blocked = scenario("1/2pc-coordinator-dies");
    assert!(long_enough(blocked.clone()) == blocked);
    let note = outlook(&ShownRun::of(blocked)).expect("the run stops at its horizon");
    assert!(note.en.contains("Nothing changes after that"), "{note}");
    assert_eq!(outlook(&ShownRun::of(scenario("1/2pc-all-yes"))), None, "the run is quiescent");
}
