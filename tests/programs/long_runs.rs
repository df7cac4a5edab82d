//! Runs that never repeat a state: loops that drift apart, and liveness failures with a growing counter.

use super::*;
use faultline_search::STEPS_DEFAULT;

const STEPS: u64 = 200_000;

/// A dropped request leaves the client polling. `waiting` is its loop.
fn polling(waiting: &str) -> String {
    format!(
        "\
class Client(Node):
    polls = 0
    is_over = False
    def poll(self):
        self.polls += 1
        sleep(seconds(1))
        return self.is_over
    def done(self):
        self.is_over = True
    def main(self):
        server.start(wait=False)
        start = now()
        {waiting}
        self.is_over = True
class Server(Node):
    def start(self):
        client.done(wait=False)
client, server = Client(), Server()
assume(faults=1, reliable=[client, server], max_delay=ms(100))
@eventually
def ends():
    return client.is_over
"
    )
}

#[test]
fn loops_that_drift_apart_violate_an_invariant_after_days() {
    let verdicts = verdicts_of(&design("staggered-loops.py"), "assume.faults=0", STEPS_DEFAULT);
    let found = verdicts.rows[0].counterexample.as_ref().expect("a counterexample");
    assert!(found.added.is_empty() && found.instant.as_micros() > 3 * 86_400_000_000, "{found:?}");
}

#[test]
fn a_counter_without_its_ttl_is_a_violation_with_evidence() {
    let row = verdicts_of(&design("rate-limit.py"), "", STEPS_DEFAULT).rows.remove(0);
    assert_eq!(row.verdict, Verdict::Violated);
    assert!(row.threshold.is_some_and(|it| it.en.starts_with("Evidence: the same events repeat")));

    assert!(!verdicts_of(&design("rate-limit.py"), "fix=on", STEPS).has_violation());
}

#[test]
fn a_stuck_run_that_reaches_the_step_limit_counts_and_leaves_no_trace() {
    let link = Link::read("1/database-unpaid-orders-sorted-set", KNOWN).expect("a link");
    let verdicts = Search::new(&Request::of(&link), KNOWN).expect("a search").run();
    assert_eq!(headline(&verdicts), Verdict::Violated);
    assert_eq!(link.scenario.protocol.source().and_then(|source| source.limit(&link.scenario.values)), None);
}

#[test]
fn a_client_that_polls_forever_is_a_violation() {
    let source = polling("while not self.poll(): pass");
    assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::Violated);
}

#[test]
fn a_client_that_gives_up_after_a_long_time_raises_no_alarm() {
    for waiting in [
        "while not self.poll() and self.polls < 3000: pass",
        "while not self.poll() and self.polls < 100 * 1000: pass",
        "while not self.poll() and self.polls % 50000 != 0: pass",
        "while not self.poll() and now() - start < hours(12): pass",
        "for _ in range(90000):\n            if self.poll(): break",
        "for _ in range(50):\n            for _ in range(50):\n                if self.poll(): return",
        "left = 30 * 1000\n        while left and not self.poll(): left -= 1",
    ] {
        let source = polling(waiting);
        assert!(!verdicts_of(&source, "", STEPS).has_violation(), "{waiting}");
    }
}

#[test]
fn a_property_that_waits_for_a_large_count_raises_no_alarm() {
    let source = polling("while not self.poll(): pass");
    let source = rewritten(&source, "return client.is_over", "return client.is_over or client.polls >= 40000");
    assert!(!verdicts_of(&source, "", STEPS).has_violation());
}
