//! An exit code means the same in every command, and nothing passes unchecked.

use crate::command::{cli, streams};
use faultline_cli::{BAD_INPUT, FINE, INCOMPLETE, VIOLATED};
use std::fs;

/// It charges twice if a response is lost.
const RETRY: &str = "class Shop(Node):
    def main(self):
        for attempt in range(2):
            try:
                return bank.charge()
            except Timeout:
                pass
class Bank(Node):
    charges = durable(0)
    def charge(self):
        self.charges += 1
shop, bank = Shop(), Bank()
@always
def charged_once():
    return bank.charges <= 1
";

fn file(name: &str, contents: &str) -> String {
    let path = format!("{}/exit-{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, contents).unwrap();
    path
}

/// Runs a command in which `FILE` stands for a path, and returns all output.
#[track_caller]
fn assert_exits(expected: i32, line: &str, path: &str) -> String {
    let words: Vec<&str> = line.split(' ').map(|word| if word == "FILE" { path } else { word }).collect();
    let (code, output) = cli(&words);
    assert_eq!(code, expected, "{line} {path}\n{output}");
    output
}

#[test]
fn a_program_that_checks_nothing_is_bad_input_in_every_search() {
    for (name, source, problem) in [
        ("undecorated", RETRY.replace("@always\n", ""), "no @always or @eventually property"),
        ("misspelled", RETRY.replace("main", "mian"), "runs nothing"),
        ("renamed", RETRY.replace("main", "run"), "runs nothing"),
        ("tuple", RETRY.replace("<= 1", "<= 1, 'charged twice'"), "counts as true"),
        (
            "variable",
            RETRY.replace("return bank.charges <= 1", "it = bank.charges <= 1, 'twice'\n    return it"),
            "counts as true",
        ),
    ] {
        let program = file(&format!("{name}.py"), &source) + "?assume.faults=0";
        for line in [
            "explore FILE --steps 300",
            "explore FILE --faults none --steps 300",
            "check FILE --timers patient",
            "sweep FILE --vary latency=1ms --steps 300",
            "mutate FILE --steps 300",
            "sample FILE --seeds 1",
            "export FILE --search --steps 300 --as svg",
        ] {
            let output = assert_exits(BAD_INPUT, line, &program);
            assert!(output.contains(problem), "{name}, {line}: {output}");
        }
        // A single run needs no property.
        assert_exits(if name == "undecorated" { FINE } else { BAD_INPUT }, "run FILE", &program);

        let document = file(&format!("{name}.md"), &format!("# Retries\n\n```python faultline\n{source}```\n"));
        let output = assert_exits(BAD_INPUT, "explore FILE --steps 300 --github", &document);
        assert!(output.contains(problem) && output.contains("::error file="), "{name}: {output}");
    }
}

#[test]
fn a_violation_counts_although_another_property_checks_nothing() {
    let program = file("both.py", &format!("{RETRY}@always\ndef small():\n    return bank.charges < 9, 'large'\n"));
    assert_exits(VIOLATED, "explore FILE --steps 2000", &program);
}

#[test]
fn a_program_whose_only_entry_point_is_an_action_runs() {
    let program = file("action.py", &RETRY.replace("    def main", "    @action\n    def pay"));
    assert_exits(VIOLATED, "explore FILE --steps 2000", &program);
}

#[test]
fn any_other_warning_leaves_a_program_not_checked() {
    let source = RETRY.replace("shop, bank =", "    def refund(self):\n        self.charges -= 1\nshop, bank =");
    let program = file("unused.py", &source) + "?assume.faults=0";
    for line in ["explore FILE --steps 300", "sweep FILE --vary latency=1ms --steps 300", "sample FILE --seeds 1"] {
        assert_exits(INCOMPLETE, line, &program);
    }
}

#[test]
fn an_exhaustive_search_that_stops_at_a_limit_does_not_pass() {
    let safety = "1/2pc?participants=2&until=1s --property agreement";
    assert_exits(INCOMPLETE, &format!("explore {safety} --faults crash=2,drop=2 --steps 100"), "");
    for (limit, option) in [("--states 10", "--states"), ("--depth 3", "--depth")] {
        let output = assert_exits(INCOMPLETE, &format!("check {safety} --timers patient {limit}"), "");
        assert!(output.ends_with(&format!("a larger {option}.\n")), "{output}");
    }
    let output = assert_exits(INCOMPLETE, "check raft --faults none --memory-mb 1", "");
    assert!(output.contains("stopped at the memory limit"), "{output}");
}

#[test]
fn check_injects_the_assumed_faults_unless_told_otherwise() {
    let three_phase = "check 3pc --set participants=2 --property agreement";
    let output = assert_exits(VIOLATED, three_phase, "");
    assert!(output.contains("Injected: "), "{output}");
    let untimed = "check 1/3pc?participants=2&assume.faults=1 --property agreement --timers patient";
    let output = assert_exits(VIOLATED, untimed, "");
    assert!(output.contains("crash=1, restart=1") && output.contains("Assumes up to 1 fault"), "{output}");
    let output = assert_exits(FINE, &format!("{three_phase} --faults none"), "");
    assert!(output.contains("Not checked: faults of any kind"), "{output}");
}

#[test]
fn check_injects_nothing_beyond_the_assumptions() {
    // Two-phase commit blocks only while its coordinator is down, and that is assumed to restart.
    let blocking = "check 1/2pc?participants=1&assume.faults=1 --timers patient --property nobody-stays-in-doubt";
    let output = assert_exits(FINE, blocking, "");
    assert!(output.contains("Not checked: delayed messages, pauses"), "{output}");
    assert_exits(VIOLATED, &format!("{blocking} --faults crash=1"), "");

    // Only a crash loses the charge.
    let source = RETRY
        .replace("durable(0)", "0")
        .replace("return bank.charge()", "self.is_paid = bank.charge() is None\n                return");
    let source = source
        .replace("    def main", "    is_paid = False\n    def main")
        .replace("bank.charges <= 1", "bank.charges > 0 or not shop.is_paid");
    let program = file("volatile.py", &source);
    assert_exits(VIOLATED, "check FILE --timers patient", &format!("{program}?assume.faults=1"));
    assert_exits(FINE, "check FILE --timers patient", &format!("{program}?assume.faults=1&assume.reliable=bank"));
}

#[test]
fn a_restart_does_not_turn_the_first_start_of_another_node_into_a_restart() {
    // The gateway has no state. Redis loads the stock only at its first start.
    assert_exits(
        INCOMPLETE,
        "check peak-shaving --faults crash:g=1,restart=1 --property counts-agree --states 200",
        "",
    );
}

#[test]
fn a_liveness_counterexample_restarts_what_it_crashes() {
    let line = "check 1/cache-beside-database?assume.faults=1 --timers patient --property cache-agrees";
    let output = assert_exits(VIOLATED, line, "");
    assert!(output.contains("crash=db@") && output.contains("restart=db@"), "{output}");
}

#[test]
fn an_anomaly_that_is_never_reached_is_no_failure() {
    let output = assert_exits(FINE, "check redis-lock --faults none", "");
    assert!(output.lines().any(|line| line.starts_with("○ Herd effect") && line.ends_with("not reached")), "{output}");
}

#[test]
fn sql_without_the_rows_of_a_deadlock_is_not_checked() {
    let update = |id| format!("UPDATE account SET balance = 0 WHERE id = {id};\n");
    let session =
        |name, first, second| format!("-- session {name}\nBEGIN;\n{}{}COMMIT;\n", update(first), update(second));
    let table = "CREATE TABLE account (id INT PRIMARY KEY, balance INT);\nINSERT INTO account VALUES (1, 9), (2, 9);\n";
    let opposite = [table, &session("A", 1, 2), &session("B", 2, 1)].concat();
    assert_exits(VIOLATED, "explore FILE", &file("begins.sql", &opposite));

    let path = file("no-rows.sql", &opposite.replace("(1, 9), (2, 9)", "(3, 9)"));
    for line in ["explore FILE", "check FILE", "sweep FILE"] {
        assert_exits(INCOMPLETE, line, &path);
    }
    let (_, out, _) = streams(&["explore", &path]);
    assert!(out.contains("\n! ") && out.contains("matches no row"), "{out}");
}
