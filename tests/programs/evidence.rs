//! A pass shows what its properties saw, and does not count if they cannot have seen a bug.

use super::*;
use faultline_search::brief::Brief;

const STEPS: u64 = 30_000;

fn brief_of(source: &str, query: &str) -> Brief {
    let DefaultSearchReport { brief, verdicts, .. } = report_within(source, query, STEPS);
    assert_counterexamples_replay(&verdicts);
    brief
}

fn assert_says(source: &str, query: &str, verdict: Verdict, words: &str) {
    let brief = brief_of(source, query);
    let has_words = [&brief.result].into_iter().chain(brief.sentences()).any(|it| it.en.contains(words));
    assert!(brief.verdict == verdict && has_words, "{source}{query}\n{brief:#?}");
}

/// A client that calls a server once, with a field of the server, its handler and an invariant.
fn program(field: &str, handler: &str, invariant: &str) -> String {
    format!(
        "class Client(Node):
    def main(self):
        server.handle('ann')
class Server(Node):
    {field}
    def handle(self, user):
        {handler}
client, server = Client(), Server()
@always
def holds():
    return {invariant}
"
    )
}

#[test]
fn a_pass_says_what_was_seen() {
    let limited = program("used = durable(0)", "self.used = min(self.used + 1, 2)", "server.used <= 2");
    assert_says(&limited, "", Verdict::Verified, "server.used was between 0 and 2");

    let stored = program("plan = durable({})", "self.plan[user] = 'free'", "server.plan.get('ann') in (None, 'free')");
    assert_says(&stored, "", Verdict::Verified, "server.plan.get(\"ann\") was None or free");
    assert_says(&stored, "", Verdict::Verified, "\"ann\" was sometimes in server.plan");

    let listed = program("users = durable(set())", "self.users.add(user)", "all(server.users)");
    assert_says(&listed, "", Verdict::Verified, "len(server.users) was between 0 and 1");

    let filtered = program(
        "state = durable({})",
        "self.state[user] = 'paid' if user == 'bob' else 'new'",
        "all(it == 'new' for it in server.state.values() if it == 'paid')",
    );
    assert_says(&filtered, "", Verdict::Verified, "it was never \"paid\"");

    let reset = program("last = 0", "self.last = 1", "server.last <= 1");
    assert_says(&reset, "", Verdict::Verified, "a crash reset server.last");
}

#[test]
fn a_lookup_that_never_finds_anything_checks_nothing() {
    let words = "never finds 1 in db.accounts, which only ever has \"1\"";
    assert_says(&design("property-reads-wrong-key.py"), "", Verdict::NotChecked, words);

    for invariant in [
        "server.sold.get('sales:ann', 0) <= 1",
        "'sales:ann' not in server.sold or server.sold['sales:ann'] <= 1",
        "'ann' not in server.sold",
    ] {
        let source = program("sold = durable({})", "self.sold[f'sold:{user}'] = 1", invariant);
        assert_says(&source, "", Verdict::NotChecked, "which only ever has \"sold:ann\"");
    }
}

#[test]
fn a_prefix_and_an_intersection_are_lookups_too() {
    let fields = "sold = durable(set())\n    refunded = durable(set())";
    let handler = "self.sold.add(f'sold:{user}'); self.refunded.add(user)";
    for (invariant, words) in [
        ("not server.refunded & server.sold", "never finds \"ann\" in server.sold"),
        ("server.sold.isdisjoint(server.refunded)", "never finds \"ann\" in server.sold"),
        ("sum(key.startswith('sold-') for key in server.sold) <= 1", "in key, which is only ever \"sold:ann\""),
    ] {
        assert_says(&program(fields, handler, invariant), "", Verdict::NotChecked, words);
    }

    let right = program(fields, handler, "all(key.startswith('sold:') for key in server.sold)");
    assert_says(&right, "", Verdict::Verified, "\"sold:\" was in key at every lookup");
}

#[test]
fn a_property_may_forbid_what_a_broken_design_would_store() {
    for (handler, invariant) in [
        ("self.seen.add('refund' if user == 'bob' else 'charge')", "'refund' not in server.seen"),
        ("self.seen.add(1)", "2 not in server.seen"),
        ("self.seen.add(f'order-{len(user)}')", "'order-1' not in server.seen"),
        ("self.seen.add(f'session:{user}' if user != 'eve' else 'denied')", "'session:eve' not in server.seen"),
        (
            "self.seen.add('refund:1' if user == 'bob' else 'charge:1')",
            "not any(it.startswith('ref') for it in server.seen)",
        ),
    ] {
        assert_says(&program("seen = durable(set())", handler, invariant), "", Verdict::Verified, "was never found in");
    }
}

/// Only a restart lets the handler count a second time.
fn once_per_start(field: &str, count: &str, invariant: &str) -> String {
    program(
        &format!("{field}\n    is_done = False"),
        &format!("if not self.is_done: self.is_done = True; {count}"),
        invariant,
    )
}

#[test]
fn an_invariant_that_a_crash_keeps_true_checks_nothing() {
    assert_says(&design("counter-lost-with-crash.py"), "", Verdict::NotChecked, "erases what worker.mailed has");
    assert_says(&design("votes-twice-after-restart.py"), "", Verdict::NotChecked, "erases what voter.voted_for has");

    for (field, count, invariant) in [
        ("sent = 0", "self.sent = self.sent + 1", "server.sent <= 1"),
        ("sent = 0", "before = self.sent; self.sent = before + 1", "server.sent <= 1"),
        ("sent = 1", "self.sent -= 1", "server.sent >= 0"),
        ("sent = []", "self.sent.append(user)", "len(server.sent) <= 1"),
        ("sent = {}", "self.sent[user] = self.sent.get(user, 0) + 1", "sum(server.sent.values()) <= 1"),
    ] {
        assert_says(&once_per_start(field, count, invariant), "", Verdict::NotChecked, "erases what server.sent has");
    }
}

#[test]
fn a_flag_that_is_set_from_an_erased_record_checks_nothing() {
    for (initial, condition, record) in [
        ("False", "self.sent", "self.sent = True"),
        ("0", "self.sent > 0", "self.sent += 1"),
        ("set()", "user in self.sent", "self.sent.add(user)"),
        ("None", "self.sent == user", "self.sent = user"),
    ] {
        let source = |field: &str| {
            let handler = "if not self.is_done: self.is_done = True; self.mail(user)";
            let mail = format!("def mail(self, user):\n        if {condition}: self.twice = True\n        {record}");
            let fields = format!("sent = {field}\n    is_done = False\n    twice = durable(False)\n    {mail}");
            program(&fields, handler, "not server.twice")
        };
        assert_says(&source(initial), "", Verdict::NotChecked, "relies on server.sent, which a crash erases");
        assert_eq!(brief_of(&source(&format!("durable({initial})")), "").verdict, Verdict::Violated, "{record}");
    }

    let section = "if self.is_busy: self.overlaps = True\n        self.is_busy = True\n        self.is_busy = False";
    let exclusive = program("is_busy = False\n    overlaps = durable(False)", section, "not server.overlaps");
    assert_eq!(brief_of(&exclusive, "").verdict, Verdict::Verified);
}

/// One seat, which a client books, cancels and books again.
fn box_office(field: &str, book: &str, cancel: &str, sold: &str) -> String {
    let own = sold.replace("server.", "self.");
    format!(
        "class Client(Node):
    def main(self):
        server.book('ann')
        server.cancel('ann')
        server.book('bob')
        sleep(seconds(5))
        server.book('eve')
class Server(Node):
    {field}
    def book(self, user):
        if {own} < 1: {book}
    def cancel(self, user):
        if {own} > 0: {cancel}
client, server = Client(), Server()
assume(faults=1, reliable=client)
@always
def holds():
    return {sold} <= 1
"
    )
}

#[test]
fn a_cancellation_does_not_excuse_a_seat_that_a_crash_lets_be_booked_again() {
    for (initial, book, cancel, sold) in [
        ("set()", "self.sold.add(user)", "self.sold.discard(user)", "len(server.sold)"),
        ("{}", "self.sold[user] = 1", "self.sold.pop(user, None)", "len(server.sold)"),
        ("[]", "self.sold.append(user)", "self.sold.pop()", "len(server.sold)"),
        ("0", "self.sold += 1", "self.sold -= 1", "server.sold"),
    ] {
        let source = |field: String| box_office(&format!("sold = {field}"), book, cancel, sold);
        assert_says(&source(initial.to_owned()), "", Verdict::NotChecked, "erases what server.sold has");
        for declaration in ["durable", "volatile"] {
            assert_eq!(brief_of(&source(format!("{declaration}({initial})")), "").verdict, Verdict::Verified, "{book}");
        }
    }
}

#[test]
fn a_deleted_key_does_not_excuse_a_count_that_redis_loses() {
    let source = |options: &str| {
        format!(
            "class Client(Node):
    def main(self):
        redis.set('draft', 'x')
        redis.delete('draft')
        for user in ['ann', 'bob']:
            if redis.scard('winners') == 0:
                redis.sadd('winners', user)
            sleep(seconds(5))
client, redis = Client(), Redis({options})
assume(faults=1, reliable=client, max_delay=ms(100), max_pause=ms(100))
@always
def holds():
    return len(redis.data.get('winners', [])) <= 1
"
        )
    };
    assert_says(&source(""), "", Verdict::NotChecked, "erases what redis.data has");
    assert_eq!(brief_of(&source("persist=True, appendfsync='always'"), "").verdict, Verdict::Verified);
}

#[test]
fn what_a_restart_rightly_resets_is_accepted() {
    for (field, change, invariant) in [
        ("sent = volatile(0)", "self.sent += 1", "server.sent <= 1"),
        ("busy = 0", "self.busy += 1; sleep(ms(100)); self.busy -= 1", "server.busy <= 1"),
        ("busy = []", "self.busy.append(user); sleep(ms(100)); self.busy.pop()", "len(server.busy) <= 1"),
        ("seen = set()", "self.seen.add(user)", "len(server.seen) <= 1"),
        (
            "busy = 0\n    def enter(self): self.busy += 1\n    def leave(self): self.busy -= 1",
            "self.enter(); sleep(ms(100)); self.leave()",
            "server.busy <= 1",
        ),
        (
            "batch = []\n    def flush(self): self.batch.clear()",
            "self.batch.append(user); sleep(ms(100)); self.flush()",
            "len(server.batch) <= 1",
        ),
    ] {
        assert_eq!(brief_of(&once_per_start(field, change, invariant), "").verdict, Verdict::Verified, "{change}");
    }

    let permit = "self.busy += 1; sleep(ms(100)); self.busy -= 1";
    let in_flight = program("busy = 0", permit, "server.busy == 0").replace("@always", "@eventually");
    for source in [in_flight, design("lock-is-released.py")] {
        let verdicts = verdicts_of(&source, "assume.faults=1", STEPS);
        assert!(verdicts.warnings.is_empty() && !verdicts.has_violation(), "{source}{verdicts:#?}");
    }
}

#[test]
fn more_actions_than_the_default_are_no_excuse() {
    let source = design("attempt-limit.py");
    assert_says(&source, "limit=3", Verdict::Violated, "no fault, only 4 actions");
    assert_says(&source, "limit=5", Verdict::Violated, "no fault, only 6 actions");
    assert_says(&source, "limit=10", Verdict::Violated, "write assume(actions=3)");

    let verdicts = verdicts_of(&format!("{source}assume(actions=3)\n"), "limit=5", STEPS);
    assert!(!verdicts.has_violation() && verdicts.beyond[0].sentence.en.contains("with 6 actions"), "{verdicts:#?}");
}

const QUOTA: &str = "\
QUOTA = param(20, range(1, 1001))
FIXED = param(False)
class Api(Node):
    uploads = durable(0)
    @action
    def upload(self):
        if self.uploads < QUOTA or (self.uploads == QUOTA and not FIXED):
            self.uploads += 1
api = Api()
@always
def within_quota():
    return api.uploads <= QUOTA
";

#[test]
fn a_real_limit_is_reached_or_not_checked() {
    assert_says(QUOTA, "", Verdict::Violated, "only 21 actions");
    assert_says(QUOTA, "quota=2&fixed=on", Verdict::Verified, "api.uploads was between 0 and 2");
    assert_says(&design("attempt-limit.py"), "limit=100", Verdict::NotChecked, "still moving towards 100");
    assert_says(&design("retry-pile-up.py"), "", Verdict::NotChecked, "such as 2 instead of 50");
}

/// The property does not mention the limit.
const BATCH: &str = "\
SIZE = param(100, range(1, 1001))
FIXED = param(False)
class Api(Node):
    accepted = durable(0)
    buffered = durable(0)
    flushed = durable(0)
    @action
    def track(self):
        self.accepted += 1
        if self.buffered == SIZE:
            self.flushed += self.buffered
            self.buffered = 0
            if not FIXED:
                return
        self.buffered += 1
api = Api()
assume(reliable=api)
@always
def kept():
    return api.buffered + api.flushed == api.accepted
";

#[test]
fn a_limit_in_the_code_of_a_node_counts_too() {
    assert_says(BATCH, "", Verdict::NotChecked, "self.buffered was at");
    assert_says(BATCH, "size=20", Verdict::Violated, "only 21 actions");
    assert_says(BATCH, "size=2&fixed=on", Verdict::Verified, "actions");
}

#[test]
fn a_backoff_whose_counter_grows_is_told_to_cap_it() {
    let source = program("is_paid = durable(False)", "self.is_paid = True", "server.is_paid or not client.is_done")
        .replace(
            "    def main(self):\n        server.handle('ann')\n",
            "    is_done = durable(False)
    def main(self):
        attempt = 0
        while not self.is_done:
            try:
                server.handle('ann')
                self.is_done = True
            except (Timeout, Failed):
                time.sleep(min(2 ** attempt, 60))
                attempt += 1
",
        );
    let brief = report_within(&source, "", 4 * STEPS).brief;
    assert!(brief.scope[0].en.contains("max_downtime=seconds(1)"), "{brief:#?}");
    assert!(brief.change().is_some_and(|it| it.en.contains("attempt = min(attempt + 1, 6)")), "{brief:#?}");
    assert_eq!(
        brief_of(&source.replace("attempt += 1", "attempt = min(attempt + 1, 6)"), "").verdict,
        Verdict::Verified
    );
}

#[test]
fn a_proof_without_faults_says_that_it_has_no_late_messages() {
    assert_says(&design("cache-race-without-faults.py"), "", Verdict::Verified, "faults=0 also excludes races");
}

#[test]
fn a_search_that_has_not_tried_every_single_fault_has_not_checked() {
    let DefaultSearchReport { brief, .. } = report_within(&design("webhook-comes-first.py"), "fixed=on", 2_000);
    assert!(brief.verdict == Verdict::NotChecked && brief.summary().en.contains("every single fault"), "{brief:#?}");
}

#[test]
fn a_path_that_no_run_follows_has_its_values_its_lines_and_its_reason() {
    let brief = brief_of(&design("ntp-last-write-wins.py"), "");
    let path = brief.path.as_ref().expect("a path").paragraph().en;
    assert!(path.contains("save(second) from line 9") && path.contains("line 24 is false: db.notes"), "{path}");
    assert!(brief.change().is_some_and(|it| it.en.contains("clock readings")), "{brief:#?}");
}
