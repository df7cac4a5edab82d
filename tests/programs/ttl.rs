//! The timed model checker treats a Redis TTL as a deadline.

use super::*;
use crate::programs::sampling::SEED;
use faultline_search::default_search::Options;
use faultline_sim::fingerprint::mix;

/// The holder works for 4 s of a 10 s lease, so a pause or a delay of 6 s lets the other worker in.
const LEASE: &str = "
class Worker(Node):
    is_working = False
    def main(self):
        sleep(ms(700) * self.number)
        while not redis.set('lock', self.number, nx=True, px=seconds(10), timeout=seconds(20)):
            sleep(seconds(2))
        self.is_working = True
        sleep(seconds(4))
        self.is_working = False
workers, redis = many(Worker, 2), Redis(persist=True, appendfsync='always')
assume(faults=1, max_pause=seconds(5), max_delay=seconds(5), clocks='synchronized')
@always
def exclusive():
    return not all(worker.is_working for worker in workers)
";

/// The verdicts of the model checker alone.
fn checked(source: &str, query: &str) -> Verdicts {
    let request = Request { steps_max: 1, keeps_going: true, ..Request::of(&link_of(source, query)) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = 40_000_000;
    let verdicts = Search::with(&request, options, KNOWN).expect("a search").run();
    assert_counterexamples_replay(&verdicts);
    verdicts
}

#[track_caller]
fn assert_verdict(source: &str, expected: Verdict) {
    let verdicts = checked(source, "");
    assert_eq!(headline(&verdicts), expected, "{}{source}", verdicts.rows[0].detail);
}

fn verified_faults(source: &str, query: &str) -> Option<u8> {
    checked(source, query).rows[0].verified_faults
}

/// A client sets a key for 10 s, takes these steps, and then checks a claim.
fn after_set(steps: &str, claim: &str) -> String {
    let steps = steps.replace("; ", "\n        ");
    format!(
        "
class Client(Node):
    holds = True
    def main(self):
        redis.set('k', 1, px=seconds(10))
        {steps}
        self.holds = {claim}
client, redis = Client(), Redis(persist=True, appendfsync='always', resends=False)
assume(faults=1, reliable=[client], clocks='synchronized')
@always
def claim():
    return client.holds
"
    )
}

#[test]
fn a_lease_is_verified_only_if_it_outlasts_pauses_and_delays() {
    assert_verdict(LEASE, Verdict::Verified);
    assert_verdict(&rewritten(LEASE, "max_pause=seconds(5)", "max_pause=seconds(8)"), Verdict::Violated);
    assert_verdict(&rewritten(LEASE, "max_delay=seconds(5)", "max_delay=seconds(8)"), Verdict::Violated);
}

#[test]
fn a_lease_needs_persistence_and_a_clock_that_does_not_jump() {
    assert_verdict(&rewritten(LEASE, "persist=True", "persist=False"), Verdict::Violated);
    assert_verdict(&rewritten(LEASE, "clocks='synchronized'", "reliable=[redis]"), Verdict::Verified);
    assert_eq!(verified_faults(LEASE, "assume.clocks=bounded-drift"), Some(0));
}

#[test]
fn a_key_expires_while_redis_is_paused_or_down() {
    let source = after_set("sleep(seconds(11))", "redis.get('k', timeout=seconds(60)) is None");
    assert_verdict(&rewritten(&source, "faults=1", "faults=2"), Verdict::Verified);
    // A clock that jumps back prolongs the key.
    assert_eq!(verified_faults(&source, "assume.clocks=bounded-drift"), Some(0));
}

#[test]
fn a_design_that_tolerates_any_expiry_is_verified_with_clock_jumps() {
    let source = after_set("sleep(seconds(3))", "redis.incr('k') in (1, 2)");
    assert_verdict(&rewritten(&source, "'synchronized'", "'unreliable'"), Verdict::Verified);
}

#[test]
fn only_a_command_that_sets_a_ttl_restarts_it() {
    let commands = [
        ("pexpire('k', seconds(10))", "is not None"),
        ("set('k', 1, px=seconds(10))", "is not None"),
        ("expire_if('k', 1, seconds(10))", "is not None"),
        ("set('k', 1)", "is not None"),
        ("set('k', 1, nx=True, px=seconds(10))", "is None"),
        ("set('other', 1, px=seconds(10))", "is None"),
        ("incr('k', px=seconds(10))", "is None"),
        ("pexpire('k', seconds(0))", "is None"),
    ];
    for (command, expected) in commands {
        let steps = format!("sleep(seconds(6)); redis.{command}; sleep(seconds(6))");
        assert_verdict(&after_set(&steps, &format!("redis.get('k') {expected}")), Verdict::Verified);
    }
}

#[test]
fn a_property_can_see_an_expired_key_after_a_pause_has_ended() {
    // Without a disk, Redis sets its timer after it has responded. A pause of 7 s in between moves the sweep from 8 s to 15 s.
    let source = "
class Client(Node):
    is_answered = False
    is_overdue = False
    def main(self):
        redis.set('k', 1, px=seconds(10))
        self.set_another(wait=False)
        sleep(seconds(6))
        if not self.is_answered:
            sleep(seconds(3))
            if self.is_answered:
                sleep(seconds(3))
                self.is_overdue = True
    def set_another(self):
        self.is_answered = redis.set('other', 1, px=seconds(8), timeout=seconds(20))
client, redis = Client(), Redis()
assume(faults=1, reliable=[client], clocks='synchronized')
@always
def is_gone():
    return not (client.is_overdue and 'k' in redis.data)
";
    assert_verdict(source, Verdict::Violated);
    assert_ne!(
        verified_faults(&rewritten(source, "Redis()", "Redis(persist=True, appendfsync='always')"), ""),
        Some(1)
    );
}

#[test]
fn a_pause_after_a_sweep_delays_the_next_one() {
    let source = "
class Client(Node):
    is_answered = False
    is_overdue = False
    def main(self):
        redis.set('k', 1, px=seconds(10))
        redis.set('other', 1, px=seconds(2))
        sleep(seconds(3))
        self.ask(wait=False)
        sleep(seconds(3))
        if not self.is_answered:
            sleep(ms(300))
            if self.is_answered:
                sleep(seconds(6))
                self.is_overdue = True
    def ask(self):
        redis.get('x', timeout=seconds(20))
        self.is_answered = True
client, redis = Client(), Redis(persist=True, appendfsync='always')
assume(faults=1, reliable=[client], clocks='synchronized')
@always
def is_gone():
    return not (client.is_overdue and 'k' in redis.data)
";
    assert_ne!(verified_faults(source, ""), Some(1));
}

#[test]
fn a_lock_whose_holder_crashes_is_freed_only_by_its_ttl() {
    let source = "
class Worker(Node):
    is_done = durable(False)
    def main(self):
        while not self.is_done:
            try:
                self.is_done = redis.set('lock', 1, nx=True, px=seconds(10))
            except Timeout:
                pass
            sleep(seconds(3))
worker, redis = Worker(), Redis()
assume(faults=1)
@eventually
def done():
    return worker.is_done
";
    assert_verdict(source, Verdict::Verified);
    assert_verdict(&rewritten(source, ", px=seconds(10)", ""), Verdict::Violated);
}

#[test]
fn a_pause_after_the_last_send_delays_a_timer() {
    let source = "
class Holder(Node):
    is_holding = False
    def main(self):
        if not peer.admit():
            return
        self.is_holding = True
        peer.begin(wait=False)
        sleep(seconds(10))
        self.is_holding = False
    def ask(self):
        return self.is_holding
class Peer(Node):
    is_early = True
    is_stale = False
    def main(self):
        sleep(seconds(1))
        self.is_early = False
    def admit(self):
        return self.is_early
    def begin(self):
        if self.is_early:
            sleep(seconds(12))
            if holder.ask():
                sleep(ms(2400))
                if holder.ask():
                    sleep(ms(300))
                    self.is_stale = not holder.ask()
holder, peer = Holder(), Peer()
assume(faults=1, reliable=[peer], clocks='synchronized')
@always
def released():
    return not peer.is_stale
";
    assert_ne!(verified_faults(source, ""), Some(1));
}

#[test]
fn an_expiry_time_that_is_read_or_replicated_gives_no_proof() {
    let plain = after_set("sleep(seconds(3))", "True");
    let sources = [
        after_set("sleep(seconds(3))", "redis.pttl('k') != 10_000"),
        after_set("for key in range(8):;     redis.set(key, 1, px=seconds(10))", "True"),
        rewritten(&plain, "return client.holds", "return len(redis.expires) < 2"),
        rewritten(&plain, "assume(", "replica = Redis(replica_of=redis)\nassume("),
    ];
    assert_eq!(verified_faults(&plain, ""), Some(1));
    for source in sources {
        assert_eq!(verified_faults(&source, ""), None, "{source}");
    }
}

/// Two clients use keys with TTLs. Each program says that one combination of what they and an observer see never occurs.
fn generated(mut seed: u64, faults: u8) -> Vec<String> {
    let mut among = |choices: &[&'static str]| {
        seed = mix(seed);
        choices[seed as usize % choices.len()]
    };
    let command = among(&[
        "set('k', 2, nx=True, px=seconds(4))",
        "pexpire('k', seconds(6))",
        "incr('k', px=seconds(2)) > 1",
        "set('other', 1, px=seconds(2))",
        "delete_if('k', 1)",
    ]);
    let [first, second] = [(); 2].map(|()| among(&["3", "5", "6", "7", "9"]));
    let persist = among(&["True", "False"]);
    let pause = among(&["ms(500)", "seconds(2)", "None"]);
    let clocks = among(&["synchronized", "synchronized", "unreliable"]);

    let program = |outcome: u8| {
        format!(
            "
class Owner(Node):
    saw = None
    def main(self):
        redis.set('k', 1, px=seconds(6), timeout=seconds(4))
        sleep(seconds({first}))
        self.saw = int(redis.get('k') is None)
class Rival(Node):
    saw = None
    def main(self):
        sleep(seconds({second}))
        result = redis.{command}
        sleep(seconds(3))
        self.saw = int(result)
owner, rival, redis = Owner(), Rival(), Redis(persist={persist}, appendfsync='always')
assume(faults={faults}, reliable=[owner, rival], max_pause={pause}, max_delay=ms(500), clocks='{clocks}')
@always
def never():
    return (owner.saw, rival.saw, int('k' in redis.data)) != {:?}
",
            (outcome / 4, outcome / 2 % 2, outcome % 2)
        )
    };
    (0..8).map(program).collect()
}

#[test]
fn no_sample_refutes_the_proof_of_a_generated_program_with_ttls() {
    let sources = (0..16).flat_map(|seed| generated(seed, 1 + u8::from(seed % 4 == 0)));
    let proved: Vec<_> = sources.filter(|source| headline(&checked(source, "")) == Verdict::Verified).collect();
    assert!(proved.len() >= 32, "{}", proved.len());

    for source in proved {
        let request = Request { steps_max: 30_000, ..Request::of(&link_of(&source, "")) };
        let sampled = Search::new(&request, KNOWN).expect("a search").sample_only(SEED);
        let is_excepted = |fault: &String| fault.contains("slow=") || fault.contains("stall-disk");
        let found = sampled.rows[0].counterexample.as_ref();
        assert!(found.is_none_or(|found| found.added.iter().any(is_excepted)), "{found:#?}{source}");
    }
}
