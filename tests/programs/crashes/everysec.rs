//! A persistent Redis can lose its last second at a power loss.

use super::*;

const ALWAYS: &str = "persist=True, appendfsync='always'";

/// A client that trusts its write after a wait.
fn trusting(wait: &str) -> String {
    format!(
        "
class Client(Node):
    is_sure = False
    def main(self):
        redis.set('k', 1)
        {wait}
        self.is_sure = True
client, redis = Client(), Redis(persist=True)
assume(faults=1, reliable=client)
@always
def kept():
    return 'k' in redis.data or not client.is_sure
"
    )
}

#[test]
fn only_a_power_loss_within_a_second_loses_a_write() {
    let source = trusting("pass");
    assert_eq!(violated(&run_of(&source, "power=redis@1s")), ["kept"]);
    for fault in ["power=redis@1002ms", "crash=redis@5ms", "power=redis@5ms~1"] {
        assert_eq!(violated(&run_of(&source, fault)), [""; 0], "{fault}");
    }

    assert_is_broken(&source);
    assert_is_correct(&rewritten(&source, "persist=True", ALWAYS));
    assert_is_correct(&rewritten(&source, "reliable=client", "reliable=[client, redis]"));
}

#[test]
fn the_model_checker_knows_how_long_a_write_is_at_risk() {
    let reread = |wait| trusting(&format!("sleep({wait})\n        if not redis.exists('k'):\n            return"));
    assert_is_broken(&reread("ms(700)"));
    assert_eq!(checked(&reread("seconds(3)"), ""), Verdict::Verified);
}

#[test]
fn a_power_loss_can_keep_a_write_and_lose_the_next() {
    let source = rewritten(&trusting("redis.set('other', 1)"), "'k' in redis.data or", "len(redis.data) != 1 or");
    assert_eq!(checked(&source, ""), Verdict::Violated);
    assert!(!proves(&source, WORK));
}

#[test]
fn a_counter_repeats_a_number_unless_every_write_is_synced() {
    let source = design("everysec-counter.py");
    let verdicts = verdicts_of(&source, "", 200_000);
    assert!(verdicts.rows[0].counterexample.as_ref().is_some_and(|found| found.link.contains("power=redis")));
    assert!(proves(&rewritten(&source, "persist=True", ALWAYS), WORK));
}

#[test]
fn a_promoted_replica_keeps_its_role() {
    let source = rewritten(&trusting("pass"), "assume(", "replica = Redis(persist=True, replica_of=redis)\nassume(");
    let source = source + "@eventually\ndef promoted():\n    return replica.role == 'primary' and not replica.data\n";
    let run = run_of(&source, "do=replica@10ms:failover&power=replica@20ms&restart=replica@30ms");
    assert_eq!((run.verdicts[1].property.id, run.verdicts[1].verdict.word()), ("promoted", "holds"));
}

#[test]
fn another_policy_is_an_input_error() {
    let source = rewritten(&trusting("pass"), "persist=True", "persist=True, appendfsync='no'");
    assert!(program::compile(&source).is_err_and(|error| error.message.en.contains("\"everysec\" or \"always\"")));
}

/// A client that writes twice and reads, with waits on either side of a second.
fn forgetful(draws: &mut Draws) -> String {
    let mut wait = || draws.among(&["pass", "sleep(ms(400))", "sleep(ms(700))", "sleep(seconds(3))"]);
    let (first, second) = (wait(), wait());
    let write = draws.among(&["redis.incr('n')", "redis.set('n', 2, ex=5)", "redis.delete('n')"]);
    let program = format!(
        "
class Client(Node):
    written = 0
    read = 0
    def main(self):
        try:
            redis.incr('n', timeout=seconds(2))
            self.written = 1
            {first}
            {write}
            self.written = 2
            {second}
            self.read = 1 + (redis.get('n') is None)
        except Timeout:
            pass
client, redis = Client(), Redis(persist=True)
assume(reliable=client, clocks='synchronized')"
    );
    with_outcomes(&program, "always", "client.written, client.read, redis.data.get('n', 0)")
}

fn assert_both_provers_cover(seeds: std::ops::Range<u64>, pairs: bool) {
    assert_the_checker_reaches_every_outcome(forgetful, seeds.clone(), pairs);
    for source in seeds.map(|seed| forgetful(&mut Draws(seed))) {
        assert!(assert_covers_the_full_search(&source, 1_000_000, 200), "{source}");
    }
}

#[test]
fn both_provers_reach_the_states_of_random_programs() {
    assert_both_provers_cover(0..3, false);
}

mod release {
    #[test]
    #[ignore = "release"]
    fn both_provers_reach_the_states_of_many_random_programs() {
        super::assert_both_provers_cover(3..30, false);
        super::assert_both_provers_cover(30..45, true);
    }
}
