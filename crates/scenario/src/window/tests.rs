use super::*;
use crate::fixture::scenario;

#[test]
fn a_run_extends_to_the_end_of_its_faults() {
    let longer = long_enough(scenario("1/errand?until=10s&pause=w1@1s+90s"));
    assert!(longer.until >= Span::seconds(91), "{}", longer.until);
    let note = outlook(&Run::of(scenario("1/errand?until=10s&pause=w1@1s+90s"))).expect("the run stops at its horizon");
    assert!(note.en.starts_with("Simulated for 10 s. Next: "), "{note}");
}

#[test]
fn a_run_extends_until_its_verdict_is_known() {
    let short = scenario("1/errand?until=1ms");
    assert_eq!(Run::of(short.clone()).verdicts[0].verdict, Verdict::NotSeen);
    assert_eq!(Run::of(long_enough(short)).verdicts[0].verdict, Verdict::Holds);
}

#[test]
fn a_quiescent_run_is_not_extended_and_has_no_note() {
    let quiescent = scenario("1/errand?until=1s");
    assert_eq!(long_enough(quiescent.clone()), quiescent);
    assert_eq!(outlook(&Run::of(quiescent)), None);
}
