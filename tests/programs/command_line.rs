//! Program files on the command line.

use super::*;
use crate::command;
use std::fs;

/// Saves a file, and runs a command in which `FILE` stands for it. Returns the exit code and all output.
fn run(name: &str, content: &[u8], command: &str) -> (i32, String) {
    let file = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&file, content).expect("a temporary file");
    let arguments: Vec<String> = command.split(' ').map(|word| word.replace("FILE", &file)).collect();
    command::cli(&arguments.iter().map(String::as_str).collect::<Vec<_>>())
}

#[test]
fn a_file_survives_the_way_to_a_link_and_back() {
    let saved = format!("\u{feff}{}", source_of("pay.py").replace('\n', "\r\n"));
    let (_, link) = run("windows.py", saved.as_bytes(), "link FILE");
    assert_eq!(run("unused.py", b"", &format!("source {}", link.trim())), (0, source_of("pay.py").to_owned()));
}

#[test]
fn an_error_names_its_file_line_and_column() {
    let source = "class A(Node):\n    def main(self):\n        self.chrage()\n    def charge(self): pass\na = A()\n";
    let (code, output) = run("typo.py", source.as_bytes(), "run FILE");
    assert_eq!(code, 2);
    assert!(output.contains("typo.py:3:14: A has no method “chrage”. Did you mean “charge”?"), "{output}");
}

#[test]
fn a_counterexample_shows_the_programs_lines() {
    let (code, output) = run("explore.py", source_of("pay.py").as_bytes(), "explore FILE");
    assert_eq!(code, 1);
    assert!(output.contains("| self.charges.setdefault(key, amount)"), "{output}");
}

/// The shards retry forever, each time with a new call number.
#[test]
fn model_checking_ends_although_a_program_retries_forever() {
    let check = |options: &str| {
        let command = format!("check FILE?shards=2 --faults crash=1 --property agreement --json{options}");
        let (code, output) = run("commit.py", source_of("commit.py").as_bytes(), &command);
        assert_eq!(code, 0, "{output}");
        serde_json::from_str::<serde_json::Value>(&output).expect("JSON")["distinct"].as_u64().expect("a count")
    };
    assert_eq!(check(""), check(" --partial-order"));
}

#[test]
fn a_programs_text_stays_text_in_exports() {
    let source = r#""""<b>question</b>"""
class A(Node):
    value = "<b>field</b>\x01"
    def main(self):
        b.echo("]]><b>argument</b>")
class B(Node):
    def echo(self, text):
        raise Failed("\"><b>failure</b>")
a, b = A(), B()
@always
def holds():
    """<b>property</b>"""
    return not a.value
"#;
    for format in ["svg", "small-svg", "animated-svg", "mermaid"] {
        let (code, output) = run("markup.py", source.as_bytes(), &format!("export FILE --as {format}"));
        assert_eq!(code, 0, "{output}");
        assert!(
            output.contains("question")
                && !output.contains("<b>")
                && !output.contains("]]>")
                && !output.contains('\x01'),
            "{format}: {output}"
        );
    }
}

#[test]
fn chosen_faults_check_liveness_and_races_behind_a_sleep() {
    for (file, command) in [
        ("orders.py", "explore --faults crash=1,restart=1 FILE"),
        ("long-job.py", "explore --faults crash=1,restart=1 FILE"),
        ("sleep-hides-race.py", "check --faults crash=1,restart=1,drop=1 FILE"),
        ("sleep-hides-race.py", "check FILE"),
        ("fighting-controllers.py", "check FILE"),
    ] {
        let (code, output) = run(file, design(file).as_bytes(), command);
        assert!(code == 1 && output.contains('✗'), "{file}: {output}");
    }
}

#[test]
fn explicit_options_say_what_they_leave_out() {
    let (code, output) = run("race.py", design("sleep-hides-race.py").as_bytes(), "check --faults drop=1 FILE");
    assert!(code == 0 && output.contains("Not checked") && !output.contains("✓ The coupon"), "{output}");
}

#[test]
fn a_search_that_stops_at_a_limit_has_a_short_report_and_no_violation() {
    let command = "check --timers patient --states 2000 FILE";
    let (code, output) = run("counting.py", design("counting-poller.py").as_bytes(), command);
    assert!(code == 3 && output.lines().count() < 40, "{output}");
}

#[test]
fn a_sweep_takes_its_axis_from_the_programs_timeouts_and_a_sample_points_to_the_search() {
    let (code, output) = run("sweep.py", source_of("pay.py").as_bytes(), "sweep --steps 20000 FILE");
    assert!(code == 1 && output.contains("\n10s "), "{output}");
    let (_, output) = run("sample.py", source_of("pay.py").as_bytes(), "sample --seeds 3 FILE");
    assert!(output.contains("faultline explore"), "{output}");
}

#[test]
fn a_counterexample_shows_its_cause_and_folds_the_polls() {
    let (_, output) = run("gap.py", design("outbox-gap-broken.py").as_bytes(), "explore FILE");
    assert!(output.contains("last ID = 2") && output.matches("SELECT * FROM outbox").count() <= 4, "{output}");
    let (_, output) = run("rescuer.py", design("rescuer.py").as_bytes(), "explore FILE");
    assert!(output.contains("retryable") && output.contains("  … ") && output.contains("Threshold: "), "{output}");
}

#[test]
fn every_error_of_a_file_is_printed() {
    let (code, output) = run("errors.py", b"x = 0.5\ny = missing\n", "run FILE");
    assert!(code == 2 && output.contains("errors.py:1:5") && output.contains("errors.py:2:5"), "{output}");
}

#[test]
fn what_a_program_prints_is_part_of_the_event() {
    let source = "class A(Node):\n    def main(self):\n        print('total', [1])\na = A()\n";
    assert!(run("print.py", source.as_bytes(), "run FILE").1.contains("printed at event 0: total [1]"));
    assert_eq!(run_of(source, "").scene(0).narration.en, "A starts and prints “total [1]”");
}

#[test]
fn first_drafts_that_are_pasted_or_do_arithmetic_with_the_clock_get_their_verdicts() {
    for (file, expected) in [("pasted-indented.py", 0), ("cron-tick.py", 1), ("long-delay.py", 1)] {
        let (code, output) = run(file, design(file).as_bytes(), "explore --steps 200000 FILE");
        assert!(code == expected && !output.contains("violated      no-errors"), "{output}");
    }
}

#[test]
fn require_proof_fails_a_design_that_is_only_sampled() {
    let code = |file: &str, command: &str| run(file, design(file).as_bytes(), command).0;
    let sampled = "explore FILE?compares=on&assume.faults=1 --steps 40000";
    assert_eq!(code("clock-poller.py", &format!("{sampled} --require-complete")), 0);
    assert_eq!(code("clock-poller.py", &format!("{sampled} --require-proof")), 3);
    assert_eq!(code("identical-events.py", "explore FILE --steps 40000 --require-proof"), 0);
}

#[test]
fn a_chosen_crash_without_a_restart_is_inside_the_assumptions() {
    let (code, output) = run("blocking.py", source_of("commit.py").as_bytes(), "explore FILE --faults crash=1");
    assert!(code == 1 && output.contains("violated      nobody-in-doubt"), "{output}");
}

#[test]
fn a_sweep_does_not_verify_a_pool_that_queued_retries_exceed() {
    let (code, output) = run("pool.py", design("retries-pile-up.py").as_bytes(), "sweep FILE --vary pool=4,8");
    assert!(code == 1 && output.contains("is violated in 2 of 2 configurations"), "{output}");
}

#[test]
fn a_verdict_knows_the_line_that_failed() {
    let source = "class A(Node):\n    def main(self):\n        x = 0\n        x = 1 // x\na = A()\n";
    let (_, link) = run("divides.py", source.as_bytes(), "link FILE");
    let failed = crate::catalogue::run(link.trim());
    assert_eq!(failed.failed().map(|verdict| verdict.line), Some(Some(4)));
}
