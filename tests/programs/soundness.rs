//! Differential, metamorphic and mutation tests: the algorithms agree with each other, on programs that nobody chose.

use super::*;
use faultline_search::Request;
use faultline_search::default_search::Options;
use faultline_search::fault_injection;
use faultline_search::model_check;
use faultline_sim::fingerprint::mix;
use std::ops::Range;

/// A counter with a retrying client. Each safeguard is present in three of four programs.
pub fn generated(seed: u64) -> String {
    let draw = |index: u64, count: u64| mix(mix(seed) ^ index) % count;
    let either = |index, safe: &str, other: &str| if draw(index, 4) > 0 { safe } else { other }.to_owned();
    let count = either(0, "durable(0)", "volatile(0)");
    let seen = either(1, "durable(set())", "set()");
    let key = either(2, "'key'", "unique()");
    let call = either(3, "self.apply(key)", "self.apply(key, wait=False)");
    let gap = either(4, "pass", &format!("sleep(seconds({}))", 1 + draw(5, 3)));
    let start = 1 + draw(6, 9);
    let timeout = 4 + draw(7, 3);
    let backoff = 1 + draw(8, 3);
    let attempts = 1 + draw(9, 3);
    let property = match draw(10, 3) {
        0 => "@always\ndef correct():\n    return server.count <= 1",
        1 => "@always\ndef correct():\n    return server.count >= client.acknowledged",
        _ => "@eventually\ndef correct():\n    return not client.acknowledged or server.count == 1",
    };
    format!(
        "
class Client(Node):
    acknowledged = durable(0)
    def main(self):
        sleep(seconds({start}))
        for attempt in range({attempts}):
            try:
                server.add({key}, timeout=seconds({timeout}))
                self.acknowledged = 1
                return
            except Timeout:
                sleep(seconds({backoff}))
class Server(Node):
    count = {count}
    seen = {seen}
    def add(self, key):
        {call}
    def apply(self, key):
        if key not in self.seen:
            {gap}
            self.count += 1
            self.seen.add(key)
client, server = Client(), Server()
{property}
"
    )
}

/// The same with its calls on one ordered connection.
pub fn generated_ordered(seed: u64) -> String {
    format!("{}assume(ordered=[client])\n", generated(seed))
}

/// What each algorithm says about a program's first property with one fault.
struct Opinions {
    checker: Verdict,
    timed: Verdict,
    fault_injection: Verdict,
    untimed: Verdict,
}

/// The default search with one fault, and with these budgets for the timed runs and the model checker.
fn single_fault(link: &Link, steps_max: u64, work_max: u64) -> Verdict {
    let request = Request { steps_max, pairs: false, ..Request::of(link) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = work_max;
    let verdicts = Search::with(&request, options, KNOWN).expect("a search").run();
    assert_counterexamples_replay(&verdicts);
    headline(&verdicts)
}

fn checker_alone(link: &Link) -> Verdict {
    single_fault(link, 1, 20_000_000)
}

fn opinions(link: &Link) -> Opinions {
    let property = link.scenario.properties().next().expect("a property").id;
    let mut fault_injection = Verdict::NoViolationFound;
    let mut untimed = Verdict::NoViolationFound;
    let is_violated = |verdicts: Verdicts| verdicts.row(property).is_some_and(|row| row.verdict == Verdict::Violated);
    // A crash with its restart is one fault.
    for (faults, at_most) in [("crash=1,restart=1", 2), ("drop=1,duplicate=1", 1)] {
        let request = Request { at_most: Some(at_most), ..Request::of(link).with_faults(faults) };
        if is_violated(fault_injection::Search::new(request.parameters(KNOWN).expect("a request")).run()) {
            fault_injection = Verdict::Violated;
        }
        if is_violated(model_check::OrderSearch::new(request.model(KNOWN).expect("a request")).run()) {
            untimed = Verdict::Violated;
        }
    }
    let resets = Request { faults: Some("reset=1".to_owned()), ..Request::of(link) };
    if is_violated(fault_injection::Search::new(resets.parameters(KNOWN).expect("a request")).run()) {
        fault_injection = Verdict::Violated;
    }
    Opinions { checker: checker_alone(link), timed: single_fault(link, 400_000, 0), fault_injection, untimed }
}

/// The model checker refutes whatever another algorithm refutes, and settles the rest. Returns its verdict.
fn agreed_verdict(source: &str, query: &str) -> Verdict {
    let Opinions { checker, timed, fault_injection, untimed } = opinions(&link_of(source, query));
    let is_refuted = [timed, fault_injection, untimed].contains(&Verdict::Violated);
    let context = format!("{checker:?}, timed {timed:?}, injection {fault_injection:?}, untimed {untimed:?}: {source}");
    assert!(checker == Verdict::Violated || (checker == Verdict::Verified && !is_refuted), "{context}");
    assert!(timed == Verdict::Violated || fault_injection != Verdict::Violated, "{context}");
    checker
}

fn assert_algorithms_agree(seeds: Range<u64>) {
    let verdicts: Vec<_> = seeds.map(|seed| agreed_verdict(&generated(seed), "")).collect();
    assert!(verdicts.contains(&Verdict::Verified) && verdicts.contains(&Verdict::Violated));
}

/// Rewrites that keep a generated program's meaning.
fn rewrites(source: &str) -> [String; 5] {
    let bystander = "class Bystander(Node):\n    def main(self):\n        sleep(seconds(7))\nbystander = Bystander()\n";
    [
        rewritten(source, "seconds(", "ms(10 * 100) * ("),
        rewritten(&rewritten(source, "server", "a_backend"), "apply", "execute"),
        rewritten(source, "client, server = Client(), Server()", "server, client = Server(), Client()"),
        rewritten(source, "seconds(", "seconds(60 * "),
        format!("{source}{bystander}"),
    ]
}

fn assert_rewrites_keep_the_verdict(seeds: Range<u64>) {
    for source in seeds.map(generated) {
        let verdict = |source: &str| single_fault(&link_of(source, ""), 100_000, 20_000_000);
        let expected = verdict(&source);
        for rewrite in rewrites(&source).iter() {
            assert_eq!(verdict(rewrite), expected, "{rewrite}");
        }
    }
}

#[test]
fn the_algorithms_agree_on_generated_programs() {
    assert_algorithms_agree(0..12);
}

#[test]
fn the_algorithms_agree_on_generated_programs_with_an_ordered_connection() {
    let verdicts: Vec<_> = (0..16).map(|seed| agreed_verdict(&generated_ordered(seed), "")).collect();
    assert!(verdicts.contains(&Verdict::Verified) && verdicts.contains(&Verdict::Violated));
}

#[test]
fn a_harmless_rewrite_keeps_the_verdict() {
    assert_rewrites_keep_the_verdict(0..4);
}

/// An example, its fix, and a safeguard with its replacement. Each mutant violates a property with two faults or fewer.
const MUTANTS: [(&str, &str, &str, &str); 11] = [
    ("pay.py", "send-key=on", "order if SEND_KEY else unique()", "unique()"),
    ("pay.py", "send-key=on", "while True:", "for attempt in range(3):"),
    ("cache.py", "set-nx=on", "nx=SET_NX", "nx=False"),
    ("cache.py", "set-nx=on", "Redis(persist=True, appendfsync=\"always\")", "Redis()"),
    ("oversell.py", "for-update=on", "for_update=FOR_UPDATE", "for_update=False"),
    ("oversell.py", "for-update=on", "if left > 0:", "if True:"),
    ("lock.py", "fencing=on", "Redis(persist=True, appendfsync=\"always\")", "Redis()"),
    ("outbox.py", "outbox=on", "shipped = durable(set())", "shipped = set()"),
    ("outbox.py", "outbox=on", "except (Timeout, Failed):", "except Failed:"),
    ("consumer.py", "inbox=on", "                return\n", "                pass\n"),
    ("quorum.py", "overlap=on", "version = durable(0)", "version = 0"),
];

#[test]
fn the_algorithms_agree_on_many_generated_programs() {
    assert_algorithms_agree(12..200);
}

#[test]
fn harmless_rewrites_keep_many_verdicts() {
    assert_rewrites_keep_the_verdict(4..40);
}

#[test]
fn no_mutant_of_a_correct_example_passes() {
    for (file, query, safeguard, replacement) in MUTANTS {
        let mutant = rewritten(source_of(file), safeguard, replacement);
        let verdicts = verdicts_of(&mutant, query, faultline_search::STEPS_DEFAULT);
        assert!(verdicts.has_violation(), "{file} without “{safeguard}”: {verdicts:#?}");
    }
}

#[test]
fn the_model_checker_alone_refutes_the_broken_examples() {
    for file in ["pay.py", "cache.py", "oversell.py", "outbox.py", "consumer.py", "quorum.py"] {
        assert_eq!(checker_alone(&link_of(source_of(file), "")), Verdict::Violated, "{file}");
    }
}
