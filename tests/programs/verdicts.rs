//! Designs whose verdicts are known from reading them.

use super::*;
use faultline_search::STEPS_DEFAULT;

const STEPS: u64 = 100_000;

#[test]
fn a_computed_duration_counts_like_a_literal() {
    let computed = design("computed-duration.py");
    for source in
        [rewritten(&computed, "5 * 60", "300"), rewritten(&computed, "seconds(5 * 60)", "ms(300) * 1000"), computed]
    {
        assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::Violated, "{source}");
    }
}

#[test]
fn a_polling_loop_does_not_shorten_the_time_range() {
    for query in ["poll=on", "poll=off"] {
        assert_eq!(headline(&verdicts_of(&design("long-job.py"), query, STEPS)), Verdict::Violated, "{query}");
    }
}

#[test]
fn a_liveness_property_that_flips_forever_is_violated() {
    assert_eq!(headline(&verdicts_of(&design("fighting-controllers.py"), "", STEPS)), Verdict::Violated);
}

#[test]
fn a_node_that_never_restarts_is_beyond_the_assumptions() {
    let verdicts = verdicts_of(&design("restart-never-fires.py"), "", STEPS);
    assert_eq!(headline(&verdicts), Verdict::Verified);
    let sentences: Vec<_> = verdicts.beyond.iter().map(|beyond| &*beyond.sentence.en).collect();
    assert_eq!(sentences, ["“The job is done” is violated if Worker never restarts."]);
}

#[test]
fn a_reachability_property_that_no_run_reaches_is_a_failure() {
    let verdicts = verdicts_of(&design("never-reached.py"), "", STEPS);
    assert_eq!(verdicts.row("requests").map(|row| row.verdict), Some(Verdict::Violated));
}

#[test]
fn a_design_that_searches_an_index_by_the_clock_is_never_called_verified() {
    assert_eq!(headline(&verdicts_of(&design("clock-poller.py"), "compares=on", STEPS)), Verdict::NoViolationFound);
}

#[test]
fn a_pending_property_of_a_run_that_never_repeats_does_not_pass() {
    let source = design("counting-poller.py");
    assert_eq!(headline(&verdicts_of(&source, "count=on", 10_000)), Verdict::NotChecked);
    assert_eq!(headline(&verdicts_of(&source, "count=off", 10_000)), Verdict::Violated);
}

#[test]
fn a_property_that_stays_pending_after_a_fault_names_that_fault() {
    let source = "
class Client(Node):
    attempts = 0
    def main(self):
        server.finish(wait=False)
        while True:
            self.attempts += 1
            sleep(seconds(1))
class Server(Node):
    done = durable(False)
    def finish(self): self.done = True
client, server = Client(), Server()
assume(faults=1, reliable=[client, server], max_delay=ms(100))
@eventually
def finishes():
    return server.done
";
    let verdicts = verdicts_of(source, "", 10_000);
    assert_eq!(headline(&verdicts), Verdict::NotChecked);
    assert!(verdicts.notes[0].en.contains("stayed pending after drop=client:finish:server."), "{verdicts:#?}");
}

#[test]
fn a_limit_of_the_interpreter_is_not_a_violation() {
    let source = "
class Node1(Node):
    def main(self):
        for task in range(100):
            self.work(wait=False)
    def work(self):
        sleep(seconds(1))
node = Node1()
@always
def trivial():
    return True
";
    let verdicts = verdicts_of(source, "", 10_000);
    assert!(verdicts.rows.iter().all(|row| row.verdict == Verdict::NotChecked), "{verdicts:#?}");
}

#[test]
fn a_loop_that_spins_is_a_violation() {
    let source = "
class Node1(Node):
    def main(self):
        while True:
            pass
node = Node1()
@always
def trivial():
    return True
";
    assert_eq!(verdicts_of(source, "", 10_000).row("no-errors").map(|row| row.verdict), Some(Verdict::Violated));
}

#[test]
fn a_program_without_properties_is_not_checked() {
    let verdicts = verdicts_of("class Idle(Node): pass\nidle = Idle()\n", "", 10_000);
    assert!(!verdicts.is_complete() && verdicts.rows.iter().any(|row| row.verdict == Verdict::NotChecked));
}

mod release {
    use super::*;

    /// Nothing is violated or left unchecked, the plan finishes, and the proof covers this many faults.
    fn assert_passes(source: &str, query: &str, verified_faults: Option<u8>) {
        let verdicts = verdicts_of(source, query, STEPS_DEFAULT);
        assert!(verdicts.is_complete() && !verdicts.has_violation(), "{query}: {verdicts:#?}");
        assert_eq!(verdicts.rows[0].verified_faults, verified_faults, "{query}");
    }

    #[test]
    #[ignore = "release"]
    fn small_designs_are_verified_with_two_faults() {
        assert_passes(&design("orders.py"), "save-first=on", Some(2));
        assert_passes(&design("task-limit.py"), "conditional=on", Some(2));
        assert_passes(source_of("cache.py"), "set-nx=on", Some(2));
        assert_passes(source_of("oversell.py"), "for-update=on", Some(2));
        assert_passes(source_of("quorum.py"), "overlap=on", Some(2));
    }

    #[test]
    #[ignore = "release"]
    fn designs_that_retry_or_redeliver_forever_pass_completely() {
        assert_passes(source_of("outbox.py"), "outbox=on", Some(1));
        assert_passes(&design("sqs-cured.py"), "", Some(1));
        assert_passes(&design("outbox-gap-cured.py"), "", Some(1));
    }
}

#[test]
fn designs_fail_without_their_fixes() {
    for (file, query) in
        [("task-limit.py", "conditional=off"), ("sqs-cured.py", "dedupe=off"), ("outbox-gap-cured.py", "mark=off")]
    {
        assert_eq!(headline(&verdicts_of(&design(file), query, STEPS_DEFAULT)), Verdict::Violated, "{query}");
    }
}
