//! Mutation testing, and the thresholds of counterexamples.

use super::*;
use faultline_search::mutation::{Mutation, MutationReport};

fn mutated(source: &str, query: &str) -> MutationReport {
    let mut mutation =
        Mutation::new(&Request { steps_max: 300_000, ..Request::of(&link_of(source, query)) }, KNOWN).unwrap();
    while !mutation.advance(10_000) {}
    mutation.report().clone()
}

#[test]
fn the_safeguards_of_a_fixed_design_are_told_apart() {
    let report = mutated(source_of("oversell.py"), "for-update=on");
    let outcomes: Vec<_> = report.safeguards.iter().map(|it| (&*it.change.en, it.outcome.word())).collect();
    let needed =
        ["with FOR_UPDATE off", "without the transaction", "without for_update", "with the condition always true"];
    assert_eq!(outcomes, needed.map(|change| (change, "needed")));
    let rows = report.safeguards.iter().filter_map(|it| it.outcome.row().cloned()).collect();
    assert_counterexamples_replay(&Verdicts { rows, ..Verdicts::default() });

    let report = mutated(source_of("cache.py"), "set-nx=on");
    let outcome = |code: &str| report.safeguards.iter().find(|it| it.code.contains(code)).map(|it| it.outcome.word());
    assert_eq!([outcome("nx=SET_NX"), outcome("is None")], [Some("needed"), Some("no-difference")]);
}

#[test]
fn only_a_proof_shows_that_a_safeguard_makes_no_difference() {
    let request =
        Request { steps_max: 100_000, ..Request::of(&link_of(&design("snowflake.py"), "fix=on&assume.faults=1")) };
    let mut mutation = Mutation::new(&request, KNOWN).unwrap();
    while !mutation.advance(10_000) {}

    // The design reads a clock, so no variant has a proof.
    let outcomes: Vec<_> = mutation.report().safeguards.iter().map(|it| it.outcome.word()).collect();
    assert!(outcomes.contains(&"no-violation-found") && !outcomes.contains(&"no-difference"), "{outcomes:?}");
}

#[test]
fn a_broken_design_is_not_weakened() {
    let report = mutated(source_of("oversell.py"), "");
    assert!(report.safeguards.is_empty() && report.original.is_some_and(|original| original.has_violation()));
}

#[test]
fn a_fault_is_shortened_to_its_threshold() {
    let source = "
class Client(Node):
    has_given_up = durable(False)
    def main(self):
        try:
            server.ping(timeout=ms(2002))
        except Timeout:
            self.has_given_up = True
class Server(Node):
    def ping(self): pass
client, server = Client(), Server()
@always
def is_patient():
    return not client.has_given_up
";
    let request = Request::of(&link_of(source, "")).with_faults("delay=1");
    let verdicts = Search::new(&request, KNOWN).unwrap().run();
    assert_counterexamples_replay(&verdicts);
    assert_eq!(verdicts.rows[0].threshold.as_ref().map(|it| &*it.en), Some("Threshold: any delay over 2 s."));
}
