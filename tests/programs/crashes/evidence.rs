//! An `@eventually` property that a crash satisfies by erasing its evidence is not checked.

use super::*;

/// A worker that accepts a job and finishes it later.
fn worker(property: &str) -> String {
    format!(
        "
class Client(Node):
    is_over = False
    def main(self):
        try:
            worker.accept()
        except Timeout:
            pass
        sleep(seconds(20))
        self.is_over = True
class Worker(Node):
    accepted = 0
    pending = set()
    finished = durable(0)
    def accept(self):
        self.accepted = 1
        self.pending.add(1)
        self.finish(wait=False)
    def finish(self):
        sleep(seconds(5))
        self.finished = 1
        self.pending.clear()
client, worker = Client(), Worker()
assume(faults=1, reliable=client)
@eventually
def done():
    return {property}
"
    )
}

/// The timed runs and the model checker each find the erasure. Each has a copy of the program, and so its own observations.
fn assert_is_not_checked(source: &str, field: &str) {
    assert_eq!(checked(&format!("{source}# checked"), ""), Verdict::NotChecked, "{source}");

    let verdicts = sampled(source, "", STEPS).verdicts;
    assert_eq!(headline(&verdicts), Verdict::NotChecked, "{source}");
    let names_field = |warning: &program::Warning| warning.message.en.contains(&format!("erasing {field},"));
    assert!(verdicts.warnings.iter().any(names_field), "{:?}", verdicts.warnings);
}

#[test]
fn a_confirmed_order_that_only_memory_records_is_not_checked() {
    let source = design("volatile-evidence.py");
    assert_is_not_checked(&rewritten(&source, "client, api = ", "assume(faults=1)\nclient, api = "), "api.confirmed");

    // The rewrite that the warning gives shows the bug.
    let durable = rewritten(&source, "confirmed = set()", "confirmed = durable(set())");
    assert_eq!(headline(&verdicts_of(&durable, "", STEPS)), Verdict::Violated);
}

#[test]
fn the_warning_names_the_field_that_was_erased() {
    assert_is_not_checked(&worker("not worker.pending"), "worker.pending");
    assert_is_not_checked(&worker("worker.finished >= worker.accepted"), "worker.accepted");
    // It becomes true only long after the crash.
    assert_is_not_checked(&worker("client.is_over and worker.finished >= worker.accepted"), "worker.accepted");
}

#[test]
fn the_keys_of_a_redis_are_evidence_too() {
    let source = |options: &str| {
        format!(
            "
class Client(Node):
    def main(self):
        redis.set('job', 1, wait=False)
        while True:
            sleep(seconds(5))
            redis.delete('job', wait=False)
client, redis = Client(), Redis({options})
assume(faults=1, reliable=client, ordered=client, max_delay=seconds(1), max_pause=seconds(1))
@eventually
def drained():
    return 'job' not in redis.data
"
        )
    };
    assert_is_not_checked(&source(""), "redis.data");
    assert_is_not_checked(&source("persist=True"), "redis.data");
    assert_eq!(checked(&source("persist=True, appendfsync='always'"), ""), Verdict::Verified);
}

#[test]
fn a_crash_beyond_the_assumptions_erases_nothing() {
    let source = worker("not worker.pending");
    assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::NotChecked);
    for query in ["assume.reliable=client,worker", "assume.faults=0"] {
        assert_eq!(headline(&verdicts_of(&source, query, STEPS)), Verdict::Verified, "{query}");
    }
}

#[test]
fn a_violation_is_still_found() {
    let source = worker("not worker.pending and worker.finished == 1");
    assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::Violated);

    // Only a duplicate leaves the job pending, and a crash would erase that.
    let twice = rewritten(&worker("not worker.pending"), "self.pending.add(1)", "self.pending.add(1 + self.finished)");
    let twice = rewritten(&twice, "self.pending.clear()", "self.pending.discard(1)");
    assert_eq!(checked(&twice, ""), Verdict::Violated);
}

#[test]
fn a_crash_may_remove_a_stale_copy() {
    let source = design("stale-entry.py");
    assert_eq!(checked(&format!("{source}# checked"), ""), Verdict::Verified);
    assert_eq!(headline(&sampled(&source, "", STEPS).verdicts), Verdict::NoViolationFound);
}
