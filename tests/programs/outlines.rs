//! The steps of a user's program.

use crate::programs::run_of;
use faultline_sim::show::Panel;

const REFUNDS: &str = "
class Shop(Node):
    seen = set()
    paid = durable(0)

    def open(self):
        return

    def refund(self, key):
        if key in self.seen:
            return None
        self.seen.add(key)
        self.paid += 10
        return self.paid

class Client(Node):
    def main(self):
        shop.open()
        shop.refund(1)
        sleep(seconds(5))
        shop.refund(1)

client, shop = Client(), Shop()

@always
def refunded_once():
    return shop.paid <= 10
";

const LEASE: &str = "
class Server(Node):
    expires = None

    def acquire(self):
        if self.expires is not None and now() < self.expires:
            return False
        self.expires = now() + seconds(3)
        return True

class Early(Node):
    holds = False

    def main(self):
        self.holds = server.acquire()
        sleep(seconds(2))
        self.holds = False

class Late(Node):
    holds = False

    def main(self):
        sleep(ms(3500))
        self.holds = server.acquire()

early, late, server = Early(), Late(), Server()

@always
def one_holder():
    return not (early.holds and late.holds)
";

const CRASH: &str = "crash=shop@1s&restart=shop@2s&until=10s";

/// Each phrase is in a later row or note than the one before it.
#[track_caller]
fn assert_tells(source: &str, query: &str, phrases: &[&str]) {
    let run = run_of(source, query);
    let texts = run.outline().rows.iter().flat_map(|row| [Some(&row.sentence), row.note.as_ref()]).flatten();
    let texts: Vec<String> = texts.map(ToString::to_string).collect();

    let mut rest = texts.iter();
    for phrase in phrases {
        assert!(rest.any(|text| text.contains(phrase)), "“{phrase}” is not in its place: {texts:#?}");
    }
}

#[test]
fn rows_name_the_field_that_the_property_reads_and_what_a_restart_loses() {
    let phrases = [
        "refund(key=1) → paid = 10 [Shop: paid = 10; seen: [1]]",
        "Shop kept “seen” only in memory, so it has forgotten 1.",
        "paid = 20",
        "applies it a second time. Shop accepts it, because key 1 had not been marked as seen.",
        "✗ Violates",
    ];
    assert_tells(REFUNDS, CRASH, &phrases);
}

#[test]
fn a_condition_has_the_values_at_the_moment_of_its_comparison() {
    let source = REFUNDS.replace("if key in", "key += 1\n        self.seen.add(0)\n        if key in");
    assert_tells(&source, CRASH, &["because key 2 had not been marked as seen."]);
}

#[test]
fn a_counter_that_explains_nothing_has_no_tag_beside_a_field_that_does() {
    let source = REFUNDS.replace("seen = set()", "calls = durable(0)\n    seen = set()");
    let source = source.replace("self.paid += 10", "self.paid += 10\n        self.calls += 1");
    assert_tells(&source, CRASH, &["[Shop: paid = 10; seen: [1]]"]);
}

#[test]
fn a_call_that_the_failure_does_not_depend_on_has_no_row() {
    let logger = "class Logger(Node):\n    def main(self):\n        sleep(seconds(3))\n        shop.open()\n\nlogger = Logger()\n";
    let run = run_of(&format!("{REFUNDS}{logger}"), CRASH);
    let columns: Vec<&str> = run.outline().columns.iter().map(|column| &*column.name.en).collect();
    assert_eq!(columns, ["Client", "Shop"]);
}

#[test]
fn a_condition_that_makes_no_difference_has_no_note() {
    let run =
        run_of(&REFUNDS.replace("return None", "self.seen.add(0)\n        else:\n            self.seen.add(2)"), CRASH);
    let mut notes = run.outline().rows.iter().flat_map(|row| &row.note);
    assert!(!crate::programs::violated(&run).is_empty() && notes.all(|note| !note.en.contains("because")));
}

#[test]
fn the_verdict_negates_the_title_of_the_property() {
    let source =
        REFUNDS.replace("return shop.paid", "\"\"\"An order is refunded at most once\"\"\"\n    return shop.paid");
    assert_tells(&source, CRASH, &["✗ An order is refunded more than once. Shop has paid 20 (expected at most 10)"]);
}

#[test]
fn a_liveness_failure_names_the_field_that_is_stuck() {
    let source = REFUNDS.replace("@always", "@eventually").replace("<= 10", "== 10");
    assert_tells(&source, CRASH, &["In the end, Shop has paid 20 instead of 10"]);
}

#[test]
fn a_timeout_says_whether_its_request_arrived() {
    assert_tells(REFUNDS, "drop=client:refund:shop", &["refund(key=1) (dropped)", "refund() times out after 1 s"]);
    assert_tells(
        REFUNDS,
        "drop=shop:refund-reply:client",
        &["refund() times out after 1 s", "Shop has already processed refund()"],
    );
}

#[test]
fn a_timer_that_a_scheduling_choice_holds_back_is_named() {
    assert_tells(
        LEASE,
        "first=timer:late:sleep@1s&first=late:acquire:server@3500ms&first=server:acquire-reply:late@3501ms",
        &["A timer of Early is delayed"],
    );
}

#[test]
fn none_is_an_acknowledgement_only_from_a_method_without_a_result() {
    let run = run_of(REFUNDS, "until=10s");
    let labels: Vec<&str> = run.story().arrows.iter().map(|arrow| &*arrow.label.long.en).collect();
    assert_eq!(labels, ["open()", "OK", "refund(1)", "10", "refund(1)", "None"]);
}

#[test]
fn a_fix_is_named_only_if_its_author_offers_it_and_it_prevents_the_failure() {
    let fix = |comment: &str, condition: &str| {
        let source = format!("CHECK = param(False)  # {comment}{}", REFUNDS.replace("key in self.seen", condition));
        run_of(&source, CRASH).outline().rows.iter().find_map(|row| Some(row.fix.as_ref()?.to_string()))
    };
    let working = "key in self.seen or (CHECK and self.paid > 0)";

    assert_eq!(
        fix("Fix: check the ledger", working).as_deref(),
        Some("Prevents this counterexample: check the ledger")
    );
    assert_eq!(fix("Fix: check the ledger", "key in self.seen or (CHECK and self.paid > 10)"), None);
    assert_eq!(fix("Only one refund", working), None);
}

#[test]
fn a_switch_that_only_avoids_the_fault_is_no_fix() {
    let source = REFUNDS
        .replace("shop.open()", "FIX or shop.open()")
        .replace("@always", "@eventually")
        .replace("<= 10", "== 10");
    let run = run_of(&format!("FIX = param(False)  # Skip a call{source}"), "drop=client:open:shop");
    assert!(run.outline().rows.iter().any(|row| row.label.en.starts_with("Violates")));
    assert!(run.outline().rows.iter().all(|row| row.fix.is_none()));
}

#[test]
fn what_a_program_prints_is_the_note_of_its_step() {
    let source = REFUNDS.replace("return self.paid", "print(f\"Paid {self.paid} so far\")\n        return self.paid");
    assert_tells(&source, CRASH, &["refund(key=1)", "Paid 10 so far", "Crashed", "refund(key=1)", "Paid 20 so far"]);
}

#[test]
fn a_comparison_of_times_has_the_values_that_the_node_saw() {
    let source = LEASE.replace("ms(3500)", "ms(1500)");
    assert_tells(&source, "jump=server@1s+10s", &["because its clock read 11.5 s, after the expiry time (3 s)."]);
}

#[test]
fn redis_calls_read_as_commands() {
    let source = "
class Client(Node):
    def main(self):
        redis.set('lock', 'a', nx=True, px=seconds(2))
        redis.set('lock', 'b', nx=True)
        sleep(seconds(3))
        redis.get('lock')
        redis.incr('count', 5)
        redis.delete('count')

client, redis = Client(), Redis()
";
    let phrases = [
        "SET lock a NX, TTL 2 s → OK",
        "SET lock b NX → nil",
        "“lock” expires",
        "GET lock → nil",
        "INCRBY count 5 → 5",
        "DEL count → 1",
    ];
    assert_tells(source, "until=10s", &phrases);
}

/// The interpreter reuses the result of the first poll for the others.
#[test]
fn an_event_that_repeats_the_last_one_exactly_still_runs_its_lines() {
    let source = "
class Poller(Node):
    def main(self):
        while True:
            sleep(seconds(1))
            print('poll')

poller = Poller()
";
    let run = run_of(source, "until=4500ms");
    let prints = |panel: &Panel| matches!(panel, Panel::Program(marks) if marks.printed == ["poll"]);
    assert_eq!(run.scenes().filter(|scene| scene.panels.iter().any(prints)).count(), 4);
}

#[test]
fn a_timeout_says_what_the_caller_does_about_it() {
    let retry = "try:\n            shop.refund(1)\n        except Timeout:\n            shop.refund(2)";
    let source = REFUNDS.replacen("shop.refund(1)", retry, 1);
    assert_tells(&source, "drop=shop:refund-reply:client", &["but Client sees only a timeout, and calls refund()"]);
}

#[test]
fn the_next_attempt_of_a_loop_is_not_giving_up() {
    let attempts = "for key in [1, 2]:\n            try:\n                shop.refund(key)\n            except Timeout:\n                continue";
    let source = REFUNDS.replacen("shop.refund(1)", attempts, 1);
    assert_tells(&source, "drop=shop:refund-reply:client", &["but Client sees only a timeout."]);
}

/// Each of these steps is there only because the nearest passing run does not take it.
#[test]
fn a_counterexample_shows_both_sides_of_a_race_and_every_rollback() {
    let count = |source: &str, query: &str, phrase: &str| {
        run_of(source, query).outline().rows.iter().filter(|row| row.sentence.en.contains(phrase)).count()
    };

    let late_publish = "delay=api:publish:queue+1s";
    for phrase in ["publish() times out", "API to PostgreSQL: ROLLBACK"] {
        assert_eq!(count(include_str!("designs/enqueue-before-commit.py"), late_publish, phrase), 1, "{phrase}");
    }

    let expiry = "fix=lock&jump=cache@before:web:set*2+5min";
    for phrase in ["SET lock:o1 1 NX", "SELECT * FROM orders"] {
        assert_eq!(count(include_str!("designs/webhook-checkout.py"), expiry, phrase), 2, "{phrase}");
    }

    let pause = "pause=daemon1@before:db:scan-reply+4ms";
    assert_eq!(count(include_str!("designs/job-claim.py"), pause, "Daemon 1 to MySQL: BEGIN; SELECT GET_LOCK"), 1);
}
