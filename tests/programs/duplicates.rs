//! `assume(duplicates=False)`.

use super::*;
use faultline_search::brief::NextStep;

const STEPS: u64 = 100_000;
const AT_MOST_ONCE: &str = "\nassume(duplicates=False)\n";

fn report(source: &str, query: &str) -> DefaultSearchReport {
    let request = Request { steps_max: STEPS, ..Request::of(&link_of(source, query)) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    search.run();
    search.report()
}

fn mentions_the_assumption(report: &DefaultSearchReport) -> bool {
    matches!(&report.brief.next, Some(NextStep::Change(it)) if it.en.contains("assume(duplicates=False)"))
}

#[test]
fn a_counterexample_that_needs_a_duplicate_says_so_and_the_assumption_removes_it() {
    let source = design("one-http-call.py");
    let duplicated = report(&source, "");
    assert!(headline(&duplicated.verdicts) == Verdict::Violated && mentions_the_assumption(&duplicated));

    let assuming = source + AT_MOST_ONCE;
    let DefaultSearchReport { verdicts, brief, .. } = report(&assuming, "");
    assert!(verdicts.rows[0].any_faults && brief.summary().en.contains("if a message is duplicated"), "{brief:#?}");
    assert!(verdicts.assumptions.is_some_and(|it| it.en.contains("Excludes “Duplicated messages”")));
    assert_eq!(checked(&assuming, ""), Verdict::Verified);
    assert_eq!(headline(&report(&assuming, "assume.also=message.duplicates").verdicts), Verdict::Violated);
}

#[test]
fn a_retry_still_charges_twice() {
    let retry = "try:\n                bank.charge(10)\n            except Timeout:\n                bank.charge(10)";
    let source = rewritten(&design("one-http-call.py"), "bank.charge(10)", retry) + AT_MOST_ONCE;
    let report = report(&source, "");
    assert!(headline(&report.verdicts) == Verdict::Violated && !mentions_the_assumption(&report));
    assert_eq!(checked(&source, ""), Verdict::Violated);
    assert!(!super::abstraction::proves(&source, 1_000_000));
}

#[test]
fn a_queue_still_delivers_again() {
    let source = design("unique-job.py") + AT_MOST_ONCE;
    let report = sampled(&source, "", 2_000_000);
    let found = report.answer.as_ref().expect("a counterexample");
    assert!(found.run.added.iter().all(|fault| !fault.starts_with("twice=")) && !mentions_the_assumption(&report));
}
