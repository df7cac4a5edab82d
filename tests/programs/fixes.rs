//! Realistic designs: a fix is verified or told what is missing, and its broken twin never is.

use super::abstraction::proved;
use super::*;
use faultline_check::PropertyKind;
use faultline_search::brief::NextStep;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/fixes");

fn tuning(file: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/tuning/{file}")).expect("a design")
}

#[test]
fn designs_with_transactions_tokens_and_leases_are_proved_and_their_twins_are_not() {
    for source in [
        design("outbox-claim.py"),
        design("tcc-late-try.py"),
        tuning("job-requeued-while-starting.py"),
        tuning("webhook-credits-twice.py"),
    ] {
        assert_eq!(proved(&link_of(&source, "fix=on"), 1, 3_000_000), 1, "{source}");
        assert_eq!(proved(&link_of(&source, ""), 1, 500_000), 0, "{source}");
    }
}

#[test]
fn no_invariant_that_a_twin_violates_is_proved() {
    for half in ["tuning", "held-out"] {
        for file in std::fs::read_dir(format!("{FOLDER}/{half}")).expect("a folder") {
            let source = std::fs::read_to_string(file.expect("a file").path()).expect("text");
            let verdicts = verdicts_of(&source, "", 30_000);
            assert!(verdicts.has_violation(), "{source}");

            let link = link_of(&source, "");
            for (index, property) in link.scenario.protocol.properties().iter().enumerate() {
                let is_violated = verdicts.row(property.id).is_some_and(|row| row.verdict == Verdict::Violated);
                if is_violated && property.kind == PropertyKind::Always {
                    assert_eq!(proved(&link, 1 << index, 300_000), 0, "{source}");
                }
            }
        }
    }
}

#[test]
fn a_lease_that_needs_its_timing_is_told_so() {
    let DefaultSearchReport { verdicts, .. } = report_within(&tuning("lease-unlock-after-expiry.py"), "fix=on", 30_000);
    assert!(!verdicts.rows[0].any_faults);
    assert!(
        verdicts.notes.iter().any(|it| it.en.contains("may rely on timing, such as that of line 20")),
        "{verdicts:#?}"
    );
}

const RETRIED: &str = "\
class Client(Node):
    done = durable(False)
    def main(self):
        while not self.done:
            try:
                db.put('rows', 1, 'new')
                self.done = True
            except (Timeout, Failed):
                sleep(seconds(1))
clients, db = many(Client, 2), Database(rows={})
@always
def stored():
    return 1 in db.rows or not any(client.done for client in clients)
@eventually
def finishes():
    return all(client.done for client in clients)
";

#[test]
fn the_first_line_says_that_only_liveness_lacks_a_proof() {
    let source = format!("{RETRIED}assume(faults=4)\n");
    let DefaultSearchReport { brief, .. } = report_within(&source, "", 100_000);
    assert_eq!(brief.verdict, Verdict::NoViolationFound);
    assert!(brief.summary().en.starts_with("The invariants are verified, but liveness was only sampled"), "{brief:#?}");
    assert!(brief.scope[0].en.starts_with("The proof covers this workload with up to 4 faults"), "{brief:#?}");

    // The advice works.
    let Some(NextStep::Change(advice)) = &brief.next else { panic!("{brief:#?}") };
    let (_, faults) = advice.en.split_once("With assume(faults=").expect("a number of faults");
    let fewer = format!("{RETRIED}assume(faults={})\n", &faults[..1]);
    assert_eq!(report_within(&fewer, "", 100_000).brief.verdict, Verdict::Verified);
}

/// Half a million steps take about a second.
#[test]
fn the_first_answer_for_a_fix_does_not_wait_for_the_other_stages() {
    for (file, expected) in [
        ("job-requeued-while-starting.py", "Verified only with assume(faults=1"),
        ("lease-unlock-after-expiry.py", "No proof: the design compares clock readings"),
    ] {
        let mut search = Search::new(&Request::of(&link_of(&tuning(file), "fix=on")), KNOWN).expect("a search");
        let says_it =
            |_| !search.advance(10_000) && search.provisional_result().is_some_and(|it| it.en.contains(expected));
        assert!((0..50).any(says_it), "{file}: {}", search.report().summary.en);
    }
}

#[test]
fn a_narrower_proof_is_reported_before_the_search_ends_and_its_assumptions_give_it_again() {
    let source = tuning("webhook-credits-twice.py");
    let request = Request { steps_max: 100_000, ..Request::of(&link_of(&source, "fix=on")) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    while !search.provisional_result().is_some_and(|it| it.en.starts_with("Verified only with")) {
        assert!(!search.advance(1_000), "{:#?}", search.report().brief);
    }
    assert_eq!(search.report().provisional, search.provisional_result());

    search.run();
    let DefaultSearchReport { brief, .. } = search.report();
    let (_, rest) = brief.scope[0].en.split_once("only with assume(").expect("narrower assumptions");
    let (arguments, _) = rest.split_once("))").expect("their end");
    let arguments = format!("{arguments})");

    let narrower = source.replace("assume(", &format!("assume({arguments}, "));
    assert_eq!(report_within(&narrower, "fix=on", 100_000).brief.verdict, Verdict::Verified, "{arguments}");

    // Its only failure beyond the assumptions is a partition that never heals.
    assert!(brief.scope.iter().all(|sentence| !sentence.en.contains("if stripe pauses")), "{brief:#?}");
}
