//! Proofs for any number of faults in the default search: their verdicts, their bounds, and why a design has none.

use super::*;

const STEPS: u64 = 100_000;

fn reason(source: &str) -> String {
    let verdicts = verdicts_of(source, "", STEPS);
    assert!(!verdicts.rows[0].any_faults);
    let note = verdicts.notes.iter().find_map(|note| note.en.strip_prefix("No proof for any number of faults: "));
    note.unwrap_or_else(|| panic!("{verdicts:#?}")).to_owned()
}

/// Whether the first property has that proof, but for races inside statements.
fn is_proved_but_for_races(source: &str) -> bool {
    let verdicts = verdicts_of(source, "", STEPS);
    let row = &verdicts.rows[0];
    let is_uncounted = verdicts.notes.iter().any(|note| note.en.ends_with("does not depend on the number of faults."));
    is_uncounted && !row.any_faults && row.exceptions.en == " (except for races inside SQL statements)"
}

const COUNTER: &str = "\
class Client(Node):
    def main(self):
        server.hit()
class Server(Node):
    hits = durable(0)
    def hit(self):
        self.hits += 1
client, server = Client(), Server()
@always
def counted():
    return server.hits >= 0
";

const STARTS: &str = "\
class Server(Node):
    starts = durable(0)
    def main(self):
        self.starts += 1
server = Server()
@always
def few():
    return server.starts <= 3
";

#[test]
fn an_invariant_is_verified_for_any_number_of_faults_and_liveness_is_not() {
    let verdicts = verdicts_of(source_of("commit.py"), "", STEPS);
    let row = verdicts.row("agreement").expect("a row");
    assert!(row.any_faults && row.detail.en.starts_with("verified for any number of faults: "), "{}", row.detail);
    assert!(!verdicts.row("nobody-in-doubt").expect("a row").any_faults);
}

#[test]
fn a_timestamp_costs_the_proof_only_if_an_index_is_searched_by_it() {
    let source = design("clock-poller.py");
    assert!(is_proved_but_for_races(&source));

    let indexed = rewritten(&source, "param(False)", "param(True)");
    assert!(reason(&indexed).starts_with("line 10 depends on the value of a clock"));
    assert!(is_proved_but_for_races(&rewritten(&indexed, "\"jobs(due)\"", "")));
}

#[test]
fn a_counter_that_duplicates_increase_is_named_at_its_line() {
    let reason = reason(COUNTER);
    assert!(reason.starts_with("server.hits keeps changing on line 7"), "{reason}");
    assert!(verdicts_of(&rewritten(COUNTER, "+= 1", "= 1"), "", STEPS).rows[0].any_faults);
}

#[test]
fn a_group_that_is_too_large_is_named_at_its_line() {
    let reason = reason(&rewritten(source_of("paxos.py"), "param(False)", "param(True)"));
    assert!(reason.contains("the 3 Acceptor nodes on line 39"), "{reason}");
}

#[test]
fn a_violation_with_three_faults_is_beyond_the_assumptions_only_if_they_are_stated() {
    let DefaultSearchReport { brief, .. } = report_within(STARTS, "", STEPS);
    let advises = brief.change().is_some_and(|it| it.en.contains("write assume(faults=2)"));
    assert!(brief.verdict == Verdict::Violated && brief.scope[0].en == "It takes 3 faults." && advises, "{brief:#?}");

    let verdicts = verdicts_of(STARTS, "assume.faults=1", STEPS);
    assert_eq!(headline(&verdicts), Verdict::Verified);

    let verdicts = verdicts_of(&format!("{STARTS}assume(faults=2)\n"), "", STEPS);
    assert!(headline(&verdicts) == Verdict::Verified && !verdicts.rows[0].any_faults);
    assert_eq!(verdicts.beyond[0].sentence.en, "“few” is violated with 3 faults.");
}

#[test]
fn a_proof_that_bounds_crashes_is_not_for_any_number_of_faults() {
    let verdicts = verdicts_of(&rewritten(STARTS, "<= 3", ">= 0"), "", STEPS);
    assert!(headline(&verdicts) == Verdict::Verified && !verdicts.rows[0].any_faults);
    assert!(verdicts.assumptions.is_some_and(|it| it.en.starts_with("Assumes up to 2 faults")));
}

#[test]
fn a_violation_in_a_state_that_exceeds_a_bound_withdraws_the_proof() {
    let verdicts = verdicts_of(&design("burst-at-the-bound.py"), "", STEPS);
    assert_eq!(headline(&verdicts), Verdict::Violated, "{verdicts:#?}");
}

#[test]
fn bounds_that_no_run_has_tested_are_not_claimed() {
    let verdicts = verdicts_of(&design("pool-beyond-bound.py"), "", STEPS);
    assert!(!verdicts.rows[0].any_faults);
    assert_eq!(verdicts.assumptions.expect("a sentence").en, "Assumes no faults.");
}

#[test]
fn the_reason_for_no_proof_names_a_queue_that_is_read_and_a_sequence() {
    assert!(reason(&design("queue-handover.py")).starts_with("a property reads "));
    let sequence = "\
class Api(Node):
    def create(self):
        db.next_id()
class Client(Node):
    is_done = False
    def main(self):
        api.create()
        self.is_done = True
client, api, db = Client(), Api(), Database()
@always
def known():
    return client.is_done in (False, True)
";
    assert!(reason(sequence).starts_with("next_id() on line 3"), "{}", reason(sequence));
}

#[test]
fn a_timestamp_that_mysql_only_stores_costs_no_proof() {
    let source = "\
class Worker(Node):
    def main(self):
        with db.transaction() as tx:
            tx.update('jobs', 1, {'state': 'done', 'at': now()}, where={'state': 'new'})
worker, db = Worker(), Database(jobs={1: {'state': 'new', 'at': None}}, engine='mysql')
assume(faults=1)
@always
def known():
    return db.jobs[1]['state'] in ('new', 'done')
";
    assert!(is_proved_but_for_races(source));

    let repeated = rewritten(source, ", where={'state': 'new'}", "");
    assert!(reason(&repeated).starts_with("a repeated update on line 4 changes only a timestamp"));
}

#[test]
fn a_stored_timestamp_costs_a_liveness_property_no_proof_unless_a_property_compares_it() {
    let source = "\
class Worker(Node):
    finished_at = durable(None)
    def main(self):
        sleep(seconds(1))
        self.finished_at = now()
worker = Worker()
@eventually
def finishes():
    return worker.finished_at is not None
";
    assert_eq!(headline(&verdicts_of(source, "", STEPS)), Verdict::Verified);

    let compared = rewritten(source, "is not None", "is not None and worker.finished_at < days(300)");
    assert_eq!(headline(&verdicts_of(&compared, "", STEPS)), Verdict::NoViolationFound);
}

#[test]
fn a_false_alarm_leaves_a_design_that_relies_on_timing_to_the_timed_checker() {
    let source = "\
class Worker(Node):
    is_working = False
    def main(self):
        sleep(seconds(10 * self.number))
        self.is_working = True
        sleep(seconds(1))
        self.is_working = False
workers = many(Worker, 2)
assume(reliable=[workers])
@always
def exclusive():
    return not all(worker.is_working for worker in workers)
";
    assert_eq!(headline(&verdicts_of(source, "", STEPS)), Verdict::Verified);
    assert!(reason(source).contains("may rely on timing, such as that of line 4"));
}

#[test]
fn the_assumed_number_of_faults_is_stated_only_where_a_verdict_needs_it() {
    let assumptions = |source: &str| verdicts_of(source, "", STEPS).assumptions.expect("a sentence").en;
    assert!(assumptions(&rewritten(COUNTER, "+= 1", "= 1")).starts_with("Assumes any number of faults; crashed"));
    assert!(assumptions(STARTS).starts_with("Assumes up to 2 faults; crashed"));
}

const OVERLAP: &str = "\
class Client(Node):
    def main(self):
        server.pay()
class Server(Node):
    charges = 0
    def pay(self):
        if self.charges == 0:
            sleep(ms(100))
            self.charges += 1
client, server = Client(), Server()
@always
def once():
    return server.charges <= 1
";

#[test]
fn a_bug_that_needs_overlapping_duplicates_withdraws_the_narrow_proof() {
    assert_eq!(headline(&verdicts_of(OVERLAP, "", STEPS)), Verdict::Violated);

    let without_faults = verdicts_of(OVERLAP, "assume.faults=0", STEPS);
    assert!(headline(&without_faults) == Verdict::Verified && !without_faults.rows[0].any_faults);
}

#[test]
fn a_running_search_names_its_proof() {
    let mut search = Search::new(&Request::of(&link_of(source_of("commit.py"), "")), KNOWN).expect("a search");
    let words = "“No two shards decide differently” is verified for any number";
    while !search.report().provisional.is_some_and(|result| result.en.contains(words)) {
        assert!(!search.advance(20_000));
    }
}
