//! The short form of the verdicts: its size, and that it agrees with the full ones.

use super::*;
use crate::command::cli;
use crate::programs::folder::Folder;
use faultline_search::brief::NextStep;

const STEPS: &str = "30000";
const LINES_MAX: usize = 5;
const WORDS_MAX: usize = 70;

fn report(file: &str, query: &str) -> DefaultSearchReport {
    report_of(&design(file), query)
}

fn report_of(source: &str, query: &str) -> DefaultSearchReport {
    report_within(source, query, 100_000)
}

#[test]
fn the_terminal_prints_five_lines_and_the_rest_on_request() {
    let folder = Folder::new("briefs");
    for (file, query) in [
        ("unknown-commit.py", ""),
        ("unknown-commit.py", "fix=on"),
        ("power-loss-ids.py", ""),
        ("batch-callback.py", "fix=multi"),
        ("queue-handover.py", ""),
        ("job-claim.py", "fix=on"),
        ("clock-poller.py", "compares=on"),
        ("where-typo.py", ""),
        ("never-reached.py", ""),
    ] {
        let file = format!("{}?{query}", folder.write(file, design(file)));
        let (code, short) = cli(&["explore", &file, "--steps", STEPS]);
        let brief = short.split("\n\n").next().expect("a paragraph").trim_end();
        assert!(brief.lines().count() <= LINES_MAX && brief.split_whitespace().count() <= WORDS_MAX, "{brief}");
        assert!(!short.contains("Assumes") && !short.contains("Not modelled"), "{short}");

        let (lines, more) = brief.rsplit_once('\n').expect("several lines");
        assert!(more.starts_with("Add --verbose for") && more.contains("what is not modelled"), "{more}");
        let (same, long) = cli(&["explore", &file, "--steps", STEPS, "--verbose"]);
        assert!(same == code && long.starts_with(lines) && long.contains("Assumes"), "{long}");
    }
}

#[test]
fn a_violation_beyond_the_assumptions_is_not_also_called_unconfirmed() {
    let DefaultSearchReport { brief, verdicts, .. } = report("power-loss-ids.py", "");
    assert_eq!(brief.verdict, Verdict::Verified);
    assert!(
        brief.scope[0].en.contains("with up to 1 fault") && brief.scope[1].en.contains("with 2 faults"),
        "{brief:#?}"
    );
    assert!(
        verdicts.notes.iter().all(|it| !it.en.contains("no run has shown") && !it.en.contains("bounds")),
        "{verdicts:#?}"
    );
}

#[test]
fn a_proof_that_bounds_actions_covers_only_the_assumed_faults() {
    let DefaultSearchReport { brief, verdicts, .. } = report("failover-as-action.py", "last=11");
    assert!(
        verdicts.rows.iter().all(|row| !row.any_faults) && !brief.summary().en.contains("any number"),
        "{brief:#?}"
    );
}

#[test]
fn a_longer_search_is_not_the_next_step_where_it_cannot_end_in_a_proof() {
    let DefaultSearchReport { brief, .. } = report("clock-poller.py", "compares=on");
    assert!(matches!(&brief.next, Some(NextStep::Change(it)) if it.en.starts_with("No proof: line 10")), "{brief:#?}");
}

#[test]
fn the_workload_of_a_proof_is_stated_only_beside_one() {
    let DefaultSearchReport { verdicts, .. } = report("where-typo.py", "");
    assert_eq!(headline(&verdicts), Verdict::NotChecked);
    assert!(verdicts.notes.iter().all(|it| !it.en.starts_with("The proof is")), "{verdicts:#?}");
}

#[test]
fn a_proof_names_the_exceptions_that_can_affect_its_program() {
    let scope = |file, query| report(file, query).brief.scope[0].en.to_string();
    assert!(scope("slow-drift.py", "").contains("except for timers that drift apart as latency adds up."));
    assert!(scope("advisory-lock-lost.py", "assume.faults=0").contains("except for races inside SQL statements."));

    // Its only client runs one statement at a time.
    assert!(scope("paused-server.py", "assume.faults=0").contains("without faults."));
}

#[test]
fn a_node_that_never_restarts_is_only_in_the_details() {
    let request = Request { steps_max: 50_000, ..Request::of(&link_of(source_of("commit.py"), "")) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    let verdicts = search.run();
    assert!(verdicts.beyond.iter().any(|it| it.sentence.en.contains("never restarts")), "{verdicts:#?}");
    assert!(!search.report().brief.summary().en.contains("never"));
}

#[test]
fn an_unfinished_search_names_what_rules_out_a_proof() {
    let indexed = rewritten(&design("outbox-claim.py"), "Database(", "Database(indexes=['outbox(locked_until)'], ");
    let DefaultSearchReport { brief, .. } = report_of(&indexed, "fix=on");
    assert!(matches!(&brief.next, Some(NextStep::Change(it)) if it.en.contains("clock")), "{brief:#?}");
}

#[test]
fn the_event_limit_comes_with_advice() {
    let DefaultSearchReport { brief, .. } = report("day-long-ttl.py", "");
    assert!(matches!(&brief.next, Some(NextStep::Change(it)) if it.en.contains("Shorten that wait")), "{brief:#?}");
}
