//! `assume(max_downtime=…)`.

use super::*;

/// A holder that must renew its lease within 10 s. `main` renews it every 2 s, and at once after a restart.
const LEASE: &str = "
class Holder(Node):
    def main(self):
        while True:
            watcher.renew(wait=False)
            sleep(seconds(2))
class Watcher(Node):
    is_renewed = False
    has_expired = False
    def main(self):
        while wait_until(lambda: self.is_renewed, timeout=seconds(10)):
            self.is_renewed = False
        self.has_expired = True
    def renew(self):
        self.is_renewed = True
holder, watcher = Holder(), Watcher()
assume(faults=1, reliable=watcher, max_pause=seconds(1), max_delay=seconds(1), max_downtime=seconds(5), clocks='synchronized')
@always
def never_expires():
    return not watcher.has_expired
";

#[test]
fn what_needs_a_longer_downtime_is_beyond_the_assumptions() {
    let source =
        rewritten(LEASE, "max_pause=seconds(1), max_delay=seconds(1)", "max_pause=seconds(5), max_delay=seconds(5)");
    let verdicts = verdicts_of(&source, "", STEPS);
    assert_eq!(headline(&verdicts), Verdict::Verified);
    assert!(verdicts.assumptions.is_some_and(|it| it.en.contains("a restart takes at most 5 s")));
    assert!(
        verdicts.beyond[0].sentence.en.contains("stays down too long (for example 10.001 s;"),
        "{:#?}",
        verdicts.beyond
    );
}

#[test]
fn each_search_tries_the_longest_downtime_and_no_longer_one() {
    for (limit, is_violated) in [("7s", false), ("9s", true), ("none", true)] {
        let query = format!("assume.max-downtime={limit}");
        assert_eq!(sampled(LEASE, &query, STEPS).has_violation(), is_violated, "{limit}");
        assert_eq!(checked(LEASE, &query), if is_violated { Verdict::Violated } else { Verdict::Verified }, "{limit}");
    }
}

#[test]
fn a_node_that_may_stay_down_has_no_limit() {
    assert!(sampled(LEASE, "assume.stops=1", STEPS).has_violation());
    assert_eq!(checked(LEASE, "assume.stops=1"), Verdict::Violated);

    // It either restarts in time or never, so no renewal follows the expiry.
    let late = rewritten(LEASE, "not watcher.has_expired", "not (watcher.has_expired and watcher.is_renewed)");
    assert!(!sampled(&late, "assume.stops=1", STEPS).has_violation());
    assert_eq!(checked(&late, "assume.stops=1"), Verdict::Verified);
}

#[test]
fn a_downtime_that_is_running_out_is_no_dead_end() {
    let source = "
class Job(Node):
    is_done = False
    def main(self):
        self.is_done = True
job = Job()
assume(faults=1, max_downtime=seconds(5))
@eventually
def finishes():
    return job.is_done
";
    assert_eq!(checked(source, ""), Verdict::Verified);
    assert_eq!(checked(source, "assume.stops=1"), Verdict::Violated);
}

#[test]
fn a_day_long_key_covers_the_retries_of_a_short_outage() {
    let source = design("bounded-outage.py");
    assert_eq!(checked(&source, ""), Verdict::Verified);
    assert_eq!(checked(&source, "assume.max-downtime=25h"), Verdict::Violated);
}
