//! What is unspecified is a choice: every search makes it, or gives no proof.

use super::abstraction::proves;
use super::*;
use faultline_scenario::untriggered::untriggered;
use faultline_search::STEPS_DEFAULT;

/// A design, its settings, the choice that breaks it, and how many faults that takes. Each is correct with `fix=on`.
const CASES: [(&str, &str, &str, usize); 18] = [
    ("set-order.py", "", "set-order", 0),
    ("set-after-crash.py", "", "set-order", 2),
    ("row-order.py", "", "row-order", 0),
    ("row-order.py", "read=first", "row-order", 0),
    ("row-order.py", "read=tied", "row-order", 0),
    ("row-order.py", "read=locked", "row-order", 0),
    ("row-order.py", "engine=mysql&read=first", "row-order", 0),
    ("bulk-update.py", "", "row-order", 0),
    ("id-order.py", "", "id-order", 0),
    ("id-order.py", "compared=max", "id-order", 0),
    ("id-order.py", "compared=where", "id-order", 0),
    ("id-order.py", "compared=order-by", "id-order", 0),
    ("task-start.py", "", "task-start", 0),
    ("task-start.py", "thinks=on", "task-start", 0),
    ("consumer.py", "", "consumer", 0),
    ("changed-rows.py", "", "row-count", 0),
    ("letter-case.py", "", "letter-case", 0),
    ("resend.py", "", "resend", 1),
];

const STEPS: u64 = 8_000;

fn case(file: &str) -> String {
    std::fs::read_to_string(format!("{}/tests/programs/choices/{file}", env!("CARGO_MANIFEST_DIR"))).expect("a design")
}

/// A node whose `main` has this body, with an invariant about `node.out`.
fn program(body: &str, invariant: &str) -> String {
    let body = body.replace('\n', "\n        ");
    format!(
        "class One(Node):\n    out = None\n    def main(self):\n        {body}\nnode = One()\nassume(faults=0)\n\
         @always\ndef holds():\n    return {invariant}\n"
    )
}

#[test]
fn the_timed_runs_find_each_choice_and_write_it_in_the_link() {
    for (file, query, kind, faults) in CASES {
        assert!(violated(&run_of(&case(file), query)).is_empty(), "{file}?{query}");

        let verdicts = sampled(&case(file), query, STEPS).verdicts;
        let found = verdicts.rows[0].counterexample.as_ref().unwrap_or_else(|| panic!("{file}?{query}"));
        let (choices, others): (Vec<_>, Vec<_>) = found.added.iter().partition(|it| it.starts_with("unspecified="));
        assert!(matches!(&choices[..], [choice] if choice.contains(kind)), "{file}?{query}: {:?}", found.added);
        assert_eq!(others.len(), faults, "{file}?{query}: {:?}", found.added);
    }
}

#[test]
fn each_prover_refutes_the_choice_or_gives_no_proof() {
    for (file, query, kind, _) in CASES {
        let expected = match (kind, query) {
            ("id-order", _) => Verdict::NoViolationFound,
            // Its proof names such tasks as an exception.
            (_, "thinks=on") => continue,
            _ => Verdict::Violated,
        };
        assert_eq!(checked(&case(file), query), expected, "{file}?{query}");
        if file != "consumer.py" {
            assert_eq!(super::abstraction::proved(&link_of(&case(file), query), 1, 200_000), 0, "{file}?{query}");
        }
    }
}

#[test]
fn a_design_that_does_not_depend_on_the_choice_is_verified() {
    for (file, query, ..) in CASES {
        assert_eq!(checked(&case(file), &format!("{query}&fix=on")), Verdict::Verified, "{file}?{query}");
    }
}

#[test]
fn a_task_that_starts_much_later_is_a_pause() {
    let source = case("task-start.py");
    let reason = |query: &str| {
        let verdicts = verdicts_of(&source, &format!("thinks=on&{query}"), 4 * STEPS);
        (headline(&verdicts), verdicts.rows[0].counterexample.as_ref().map(|found| found.added.clone()))
    };
    assert!(
        matches!(reason(""), (Verdict::Violated, Some(added)) if added[0].starts_with("unspecified=api:task-start+2"))
    );
    assert_eq!(reason("assume.faults=0"), (Verdict::Verified, None));
    assert_eq!(reason("assume.reliable=api"), (Verdict::Verified, None));
    assert_eq!(reason("assume.max-pause=1s"), (Verdict::Verified, None));
}

#[test]
fn every_use_of_a_sets_order_is_a_choice() {
    for expression in [
        "list(items)[0]",
        "next(iter(items))",
        "[*items][0]",
        "items.pop()",
        "','.join(items)[0]",
        "str(items)[2]",
        "max(items, key=len)",
        "list({item: 1 for item in items})[0]",
        "[item for _, item in enumerate(items)][0]",
    ] {
        let source = program(&format!("items = {{'a', 'b', 'c'}}\nself.out = {expression}"), "node.out != 'c'");
        assert!(violated(&run_of(&source, "")).is_empty(), "{expression}");
        assert_eq!(checked(&source, ""), Verdict::Violated, "{expression}");
        assert!(!proves(&source, 100_000), "{expression}");
    }
}

#[test]
fn a_set_keeps_its_order_until_it_changes_and_some_functions_ignore_it() {
    let large = "set(range(9))";
    for (items, expression) in [
        ("{1, 2, 3}", "all(one == other for one, other in zip(items, items))"),
        ("{1, 2, 3}", "list(items) == [item for item in items]"),
        (large, "sorted(items)[0] == min(items) == 0 and max(items) == 8 and sum(items) == 36"),
        (large, "len(set(items) | items) == 9"),
    ] {
        let source = program(&format!("items = {items}\nself.out = {expression}"), "node.out is not False");
        assert_eq!(checked(&source, ""), Verdict::Verified, "{expression}");
        assert!(proves(&source, 100_000), "{expression}");
    }
}

#[test]
fn a_choice_that_no_prover_covers_is_named() {
    for (body, reason) in [
        ("self.out = len([item for item in set(range(9))])", "line 4 has too many possible orders. Write sorted(…)."),
        ("self.out = len(sorted([unique(), unique()]))", "line 4 depends on the order of two unique() values"),
    ] {
        let verdicts = verdicts_of(&program(body, "node.out != 0"), "", STEPS);
        assert_eq!(headline(&verdicts), Verdict::NoViolationFound, "{body}");
        assert!(verdicts.notes.iter().any(|note| note.en.contains(reason)), "{verdicts:#?}");
    }
}

#[test]
fn the_top_level_cannot_fix_the_order_of_a_set() {
    let source = format!("ORDER = list({{'a', 'b'}})\n{}", program("self.out = ORDER[0]", "node.out != 'b'"));
    let verdicts = verdicts_of(&source, "", STEPS);
    assert_eq!(headline(&verdicts), Verdict::NoViolationFound);
    assert!(verdicts.notes.iter().any(|note| note.en.contains("line 1 reads a set at the top level")), "{verdicts:#?}");
    assert_eq!(headline(&verdicts_of(&source.replace("list(", "sorted("), "", STEPS)), Verdict::Verified);
}

#[test]
fn no_text_equals_a_unique_value_and_its_rank_is_never_shown() {
    let source = program("self.out = unique()", "node.out not in ('node-1', f'{node.name}-1')");
    let run = run_of(&source, "");
    assert!(violated(&run).is_empty());
    assert_eq!(headline(&verdicts_of(&source, "", STEPS)), Verdict::Verified);

    let verdicts = verdicts_of(&case("id-order.py"), "compared=where", STEPS);
    let run = ShownRun::of(
        Link::read(&verdicts.rows[0].counterexample.as_ref().expect("one").link, KNOWN).expect("a link").scenario,
    );
    let shown = format!("{:?}", run.outline().rows);
    assert!(shown.contains("writer-2") && !shown.contains("\\u{10fe"), "{shown}");
}

#[test]
fn a_redis_key_can_have_a_unique_value_or_chinese() {
    let body = "key = f'库存:{unique().upper()}'\nredis.set(key, 'x')\nself.out = redis.get(key)";
    let source = format!("redis = Redis()\n{}", program(body, "node.out != 'x'"));
    assert_eq!(violated(&run_of(&source, "")), ["holds"]);
}

#[test]
fn a_queue_does_not_pass_over_a_consumer_forever() {
    let source = "
class Api(Node):
    def main(self):
        queue.publish('job')
class Worker(Node):
    done = False
    def consume(self, job):
        if self.number == 1:
            raise Failed('wrong version')
        self.done = True
api, workers = Api(), many(Worker, 2)
queue = Queue(to=workers)
assume(faults=0)
@eventually
def handled():
    return workers[1].done
";
    assert_eq!(headline(&verdicts_of(source, "", STEPS_DEFAULT)), Verdict::Verified);
}

#[test]
fn an_option_that_the_run_does_not_have_never_triggers() {
    let source = case("set-order.py");
    for (choice, is_taken) in
        [("set-order~1", true), ("set-order~2", false), ("set-order*2~1", false), ("consumer~1", false)]
    {
        let run = run_of(&source, &format!("unspecified=one:{choice}"));
        assert_eq!(untriggered(&run).count(), usize::from(!is_taken), "{choice}");
        assert_eq!(violated(&run).len(), usize::from(is_taken), "{choice}");
    }
}

#[test]
fn a_verdict_names_how_late_a_task_may_start_even_if_no_pause_is_assumed() {
    let source = "
class App(Node):
    ready = False
    bad = False
    def init(self):
        self.ready = True
    def main(self):
        self.init(wait=False)
        sleep(ms(150))
        self.bad = not self.ready
app = App()
@always
def ok():
    return not app.bad
";
    for (query, reason) in [
        ("assume.faults=0", "with 1 fault (a background task that starts over 100 ms late)"),
        ("assume.reliable=app", "if App starts a background task"),
    ] {
        let scope = report_within(source, query, STEPS).brief.scope;
        assert!(scope[0].en.contains("except for background tasks that start over 100 ms late."), "{scope:?}");
        assert!(scope[1].en.contains(reason), "{scope:?}");
    }
}

#[test]
fn a_set_that_changes_its_order_at_a_wait_is_explained() {
    let body = "items = {'a', 'b'}\nfirst = list(items)\nsleep(ms(1))\nself.out = first == list(items)";
    let verdicts = verdicts_of(&program(body, "node.out is not False"), "", STEPS);
    assert!(format!("{verdicts:?}").contains("chooses it again after each wait"), "{verdicts:#?}");
}

#[test]
fn a_program_with_a_redis_is_told_that_numbers_come_back_as_text() {
    let run = run_of(&format!("redis = Redis()\n{}", program("redis.set('n', 1)", "True")), "");
    assert!(run.scenario.protocol.not_modelled().iter().any(|it| it.en.contains("decode_responses=True")));
}
