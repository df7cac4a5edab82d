//! The steps of a user's program.

use crate::run_of;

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
        "refund(key=1) → 10 [shop: paid = 10; seen = {1}]",
        "lost in the crash: seen = {1}",
        "paid = 20",
        "shop applies both. shop finds that key (1) is not in seen (empty).",
        "✗ Violates",
    ];
    assert_tells(REFUNDS, CRASH, &phrases);
}

#[test]
fn the_cause_has_only_the_faults_that_the_failure_needs() {
    let query = format!("jump=client@500ms+1h&{CRASH}");
    assert_tells(REFUNDS, &query, &["Trigger: shop crashes and forgets “seen” (step"]);
}

#[test]
fn a_value_that_changes_before_its_comparison_is_left_out() {
    let source = REFUNDS.replace("if key in", "key += 1\n        self.seen.add(0)\n        if key in");
    assert_tells(&source, CRASH, &["shop finds that key is not in seen."]);
}

#[test]
fn a_counter_that_explains_nothing_has_no_tag_beside_a_field_that_does() {
    let source = REFUNDS.replace("seen = set()", "calls = durable(0)\n    seen = set()");
    let source = source.replace("self.paid += 10", "self.paid += 10\n        self.calls += 1");
    assert_tells(&source, CRASH, &["[shop: paid = 10; seen = {1}]"]);
}

#[test]
fn the_docstring_of_the_violating_handler_is_quoted() {
    let source = REFUNDS.replace("if key in", "\"\"\"Pays once per key.\"\"\"\n        if key in");
    assert_tells(&source, CRASH, &["refund() is documented as “Pays once per key”."]);
}

#[test]
fn a_liveness_failure_names_the_field_that_is_stuck() {
    let source = REFUNDS.replace("@always", "@eventually").replace("<= 10", "== 10");
    assert_tells(&source, CRASH, &["shop.paid ends up 20 (without faults: 10)"]);
}

#[test]
fn a_timeout_says_whether_its_request_arrived() {
    assert_tells(REFUNDS, "drop=client:refund:shop", &["refund times out after 1 s", "shop never got the request"]);
    assert_tells(REFUNDS, "drop=shop:refund-reply:client", &["refund times out after 1 s", "shop got the request"]);
}

#[test]
fn a_timer_that_a_scheduling_choice_holds_back_is_named() {
    assert_tells(
        LEASE,
        "first=timer:late:sleep@1s&first=late:acquire:server@3500ms&first=server:acquire-reply:late@3501ms",
        &["A timer of early is delayed"],
    );
}

#[test]
fn none_is_an_acknowledgement_only_from_a_method_without_a_result() {
    let run = run_of(REFUNDS, "until=10s");
    let labels: Vec<&str> = run.story().arrows.iter().map(|arrow| &*arrow.label.long.en).collect();
    assert_eq!(labels, ["open()", "OK", "refund(1)", "10", "refund(1)", "None"]);
}
