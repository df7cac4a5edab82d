//! A connection can be reset, also between reliable nodes.

use super::connections::{STEPS, assert_found_by_all};
use super::*;
use crate::command::cli;
use faultline_search::Request;
use faultline_search::fault_injection;
use faultline_sim::fault::Fault;

const CALLER: &str = "\
class Client(Node):
    outcome = None
    is_late = False
    def main(self):
        self.tick(wait=False)
        try:
            redis.incr('n', timeout=seconds(10))
            self.outcome = 'done'
        except Timeout:
            self.outcome = 'late' if self.is_late else 'early'
    def tick(self):
        sleep(seconds(5))
        self.is_late = True
client, redis = Client(), Redis()
assume(reliable=[client, redis], max_delay=seconds(1))
@always
def never_fails_early():
    return client.outcome != 'early'
@always
def failure_has_no_effect():
    return client.outcome != 'early' or 'n' not in redis.data
";

#[test]
fn a_reset_frees_the_advisory_lock_of_a_reliable_leader() {
    let source = design("reset-leader.py");
    assert_eq!(violated(&run_of(&source, "reset=worker1/db@1s")), ["one-leader"]);
    assert_found_by_all(&source, "");
    assert!(!super::abstraction::proves(&source, 1_000_000));

    let verdicts = verdicts_of(&source, "", STEPS);
    let found = verdicts.rows[0].counterexample.as_ref().expect("a counterexample");
    let faults = Link::read(&found.link, KNOWN).expect("a link").scenario.faults;
    assert!(matches!(faults[..], [Fault::Reset { .. }]), "{}", found.link);
}

#[test]
fn a_pending_call_fails_at_once_and_may_have_been_executed() {
    assert_eq!(violated(&run_of(CALLER, "reset=client/redis@0.5ms")), ["never-fails-early"]);
    assert_eq!(violated(&run_of(CALLER, "reset=redis/client@1.5ms")), ["never-fails-early", "failure-has-no-effect"]);
    assert_eq!(violated(&run_of(CALLER, "reset=client/redis@1s")), [""; 0]);
    assert_found_by_all(CALLER, "");
}

#[test]
fn a_transaction_that_is_reset_cannot_commit_the_rest() {
    let source = "\
class Client(Node):
    is_refused = False
    def main(self):
        try:
            with db.transaction() as tx:
                try:
                    tx.put('t', 1, 1)
                except Timeout:
                    pass
                sleep(seconds(1))
                tx.put('t', 2, 1)
        except Failed:
            self.is_refused = True
client, db = Client(), Database(t={})
assume(faults=1, reliable=[client, db], max_delay=seconds(1))
@always
def atomic():
    return len(db.t) != 1
@sometimes
def is_refused():
    return client.is_refused
";
    let verdicts = verdicts_of(source, "", STEPS);
    assert_eq!(headline(&verdicts), Verdict::Verified);
    assert!(!verdicts.has_violation(), "{verdicts:#?}");
    assert_eq!(checked(source, ""), Verdict::Verified);
}

/// The lock's connection is idle while the client keeps its others busy.
#[test]
fn a_reset_can_free_a_lock_and_spare_the_work_that_it_guards() {
    let source = "\
class Worker(Node):
    is_done = False
    def main(self):
        try:
            with db.transaction() as lock:
                lock.advisory_lock('n')
                with db.transaction(autonomous=True) as tx:
                    tx.put('t', 'n', tx.get('t', 'n') + 1)
                self.is_done = True
        except (Timeout, Failed):
            pass
workers, db = many(Worker, 2), Database(t={'n': 0})
assume(faults=1, reliable=[workers, db], max_delay=ms(100))
@always
def loses_no_update():
    return db.t['n'] >= sum(worker.is_done for worker in workers)
";
    assert_eq!(violated(&run_of(source, "reset=worker1/db@3.5ms~1")), ["loses-no-update"]);
    assert_eq!(violated(&run_of(source, "reset=worker1/db@3.5ms")), [""; 0]);
    assert_found_by_all(source, "");
    assert!(!super::abstraction::proves(source, 1_000_000));

    let locked = rewritten(source, "tx.get('t', 'n')", "tx.get('t', 'n', for_update=True)");
    assert_eq!(headline(&verdicts_of(&locked, "", STEPS)), Verdict::Verified);
}

#[test]
fn a_reset_leaves_the_deliveries_of_a_queue_alone() {
    let source = "\
class Worker(Node):
    count = 0
    def main(self):
        queue.publish('m')
    def consume(self, message):
        self.count += 1
        sleep(seconds(1))
worker = Worker()
queue = Queue(to=worker)
@always
def consumed_once():
    return worker.count <= 1
";
    let run = run_of(source, "reset=worker/queue@500ms&until=20s");
    assert!(run.trace.applied(0) && violated(&run).is_empty());
}

#[test]
fn the_pictures_name_a_reset() {
    for picture in ["steps", "timeline"] {
        let link = link_of(&design("reset-leader.py"), &format!("reset=worker1/db@1s&picture={picture}"));
        let (_, svg) = cli(&["export", &link.to_string(), "--as", "svg"]);
        assert!(svg.contains(">Connection reset"), "{picture}");
    }
}

#[test]
fn a_fault_budget_can_name_resets() {
    let link = link_of(&design("reset-leader.py"), "");
    for (faults, is_found) in [("reset=1", true), ("reset:worker1=1", true), ("drop=1", false)] {
        let request = Request::of(&link).with_faults(faults);
        let verdicts = fault_injection::Search::new(request.parameters(KNOWN).expect("a request")).run();
        let verdict = verdicts.row("one-leader").expect("a row").verdict;
        assert_eq!(verdict == Verdict::Violated, is_found, "{faults}");
    }
}

#[test]
fn a_program_can_have_a_parameter_of_that_name() {
    let source = format!("RESET = param(False)\n{CALLER}");
    let link = link_of(&source, "reset=on&reset=client/redis@0.5ms").to_string();
    assert!(link.contains("reset=on&") && link.contains("reset=client/redis@"), "{link}");
    assert_eq!(violated(&ShownRun::of(Link::read(&link, KNOWN).expect("a link").scenario)), ["never-fails-early"]);
}
