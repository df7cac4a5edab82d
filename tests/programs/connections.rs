//! What happens when a connection closes or its server pauses, in timed runs and in both provers.

use super::*;

pub(super) const STEPS: u64 = 100_000;

pub(super) fn assert_found_by_all(source: &str, query: &str) {
    assert_eq!(headline(&sampled(source, query, STEPS).verdicts), Verdict::Violated, "timed runs: {query}");
    assert_eq!(checked(source, query), Verdict::Violated, "the model checker: {query}");
}

#[test]
fn a_partition_ends_an_idle_session_and_releases_its_locks() {
    let source = design("advisory-lock-lost.py");
    assert_found_by_all(&source, "assume.faults=1");
    assert!(!super::abstraction::proves(&source, 1_000_000));

    for cut in ["partition=worker1/db@1s+9min", "partition=worker1/db@1s+31s"] {
        assert_eq!(violated(&run_of(&source, &format!("{cut}&until=11min"))), ["one-leader"]);
    }
    assert_eq!(violated(&run_of(&source, "partition=worker1/db@1s+29s&until=11min")), [""; 0]);
}

#[test]
fn only_a_reset_ends_a_session_if_partitions_are_shorter_than_its_timeout() {
    let verdicts = verdicts_of(&design("advisory-lock-lost.py"), "assume.faults=1&assume.max-delay=20s", STEPS);
    let found = verdicts.rows[0].counterexample.as_ref().expect("a counterexample");
    assert!(found.link.contains("reset=") && !found.link.contains("partition="), "{}", found.link);
}

#[test]
fn an_ordered_connection_does_not_order_the_writes_of_a_crashed_process() {
    let source = design("crashed-client.py");
    for store in ["db", "redis"] {
        assert_found_by_all(&source, &format!("ordered=on&store={store}"));
    }
    assert!(!super::abstraction::proves(
        &rewritten(&source, "ORDERED = param(False)", "ORDERED = param(True)"),
        1_000_000
    ));
}

#[test]
fn an_ordered_connection_does_not_order_a_write_from_before_a_reconnect() {
    let source = "\
class Client(Node):
    is_undone = False
    def main(self):
        try:
            redis.set('k', 1)
        except Timeout:
            while not self.is_undone:
                try:
                    redis.delete('k')
                    self.is_undone = True
                except Timeout:
                    sleep(seconds(20))
client, redis = Client(), Redis()
assume(reliable=[client, redis], ordered=[client])
@always
def stays_undone():
    return not (client.is_undone and 'k' in redis.data)
";
    let faults = "delay=client:set:redis+2min&partition=client/redis@500ms+40s";
    assert_eq!(violated(&run_of(source, &format!("{faults}&until=3min"))), ["stays-undone"]);
    assert_eq!(checked(source, ""), Verdict::Violated);
    assert!(!super::abstraction::proves(source, 1_000_000));
    assert_eq!(headline(&verdicts_of(source, "assume.faults=1", STEPS)), Verdict::Verified);
}

#[test]
fn a_server_that_resumes_serves_its_connections_in_any_order() {
    let source = design("paused-server.py");
    assert_found_by_all(&source, "");
    assert!(!super::abstraction::proves(&source, 1_000_000));

    let ordered = rewritten(&source, "faults=1", "faults=1, ordered=[booking]");
    assert_eq!(checked(&ordered, ""), Verdict::Verified);

    // What that proof leaves out: after a reset, the next connection overtakes a statement that is still running.
    let found = verdicts_of(&ordered, "", STEPS).rows.remove(0).counterexample.expect("a counterexample");
    assert!(found.link.contains("reset=") && found.link.contains("preempt-statement"), "{}", found.link);
}

#[test]
fn a_commit_that_waits_at_a_paused_server_lands_after_a_later_read() {
    let source = "\
class Client(Node):
    saw_nothing = False
    def main(self):
        try:
            with db.transaction() as tx:
                tx.put('t', 1, 1)
        except Timeout:
            self.saw_nothing = db.get('t', 1) is None
client, db = Client(), Database(t={})
assume(faults=1, reliable=[client], max_delay=seconds(2))
@always
def stays_absent():
    return not (client.saw_nothing and db.t)
";
    assert_found_by_all(source, "");
}

#[test]
fn a_request_that_waits_at_a_paused_server_outlives_its_client() {
    let source = rewritten(&design("crashed-client.py"), "assume(", "assume(max_delay=ms(100), ");
    for query in ["ordered=off", "ordered=on"] {
        assert_ne!(checked(&source, query), Verdict::Verified, "{query}");
    }
}

#[test]
fn a_link_that_names_earlier_rules_opens_in_the_current_ones() {
    let source = design("advisory-lock-lost.py");
    for retired in ["client.connections=ordered&connection.model=1", "client.connections=pooled&connection.model=2"] {
        let link = link_of(&source, &format!("{retired}&partition=worker1/db@1s+9min&until=11min&model=1"));
        assert!(link.warning().is_some_and(|it| it.en.contains("made with version 1")), "{retired}");
        assert!(!link.to_string().contains("connection"), "{link}");
        assert_eq!(violated(&ShownRun::of(link.scenario)), ["one-leader"]);
    }
}

/// The two requests wait behind a `ROLLBACK`, so no timed run can swap them, unless it also preempts one.
#[test]
fn a_path_that_no_timed_run_reproduces_is_shown_and_not_checked() {
    let source = "\
class Booking(Node):
    has_failed = False
    def main(self):
        has_read = False
        try:
            with db.transaction() as tx:
                tx.get('seats', 1)
                has_read = True
        except Timeout:
            if has_read:
                return
            try:
                db.put('seats', 1, 'ann')
            except Timeout:
                db.delete('seats', 1)
                self.has_failed = True
booking, db = Booking(), Database(seats={})
assume(faults=1, reliable=[booking], max_delay=seconds(2))
@always
def failed_booking_holds_no_seat():
    return not (booking.has_failed and db.seats)
";
    assert_eq!(headline(&verdicts_of(source, "", STEPS)), Verdict::Violated);

    let link = link_of(source, "");
    let request = Request { steps_max: STEPS, ..Request::of(&link).with_faults("pause=1") };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    let verdicts = search.run();
    assert_eq!(headline(&verdicts), Verdict::NotChecked);

    let path = search.report().brief.path.expect("a path").paragraph();
    let position = |step: &str| path.en.rfind(step).unwrap_or_else(|| panic!("no {step} in {path}"));
    assert!(
        position("PostgreSQL resumes") < position("“delete” from")
            && position("“delete” from") < position("“put” from")
    );
    assert!(verdicts.notes.contains(&path));
}
