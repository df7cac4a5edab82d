//! The replay scripts of the SQL page's examples, followed on a real server.

use super::client::Server;
use super::replay::assert_all_replay;
use faultline_sql::{Budget, EXAMPLES, Engine, Example, check};
use faultline_text::Language;
use std::collections::BTreeSet;

/// The runs that the page shows, except those that depend on a race.
fn scripts(example: &Example) -> BTreeSet<String> {
    let link = example.link(Language::English);
    let workload = faultline_sql_parser::parse(&link.source, link.options.engine).expect("a valid example");
    let mut budget = Budget::PAGE;
    budget.other_levels = false;

    let answer = check(&workload, &link.options, budget, &mut |_| None).expect("a valid example");
    let counterexamples = answer.findings.iter().filter_map(|finding| finding.counterexample.as_ref());
    let runs = counterexamples.chain([&answer.example]).filter(|run| !run.needs_race);
    runs.map(|run| run.script.en.to_string()).filter(|script| !wakes_several(script)).collect()
}

/// Statements that wake together race on a real server.
fn wakes_several(script: &str) -> bool {
    script.split("\n\n").any(|step| step.matches("-- => step ").count() > 1)
}

pub fn assert_examples_replay(server: &dyn Server, engine: Engine) {
    let scripts: Vec<String> = EXAMPLES.iter().filter(|example| example.engine == engine).flat_map(scripts).collect();
    assert!(scripts.iter().any(|script| script.contains("waits for")), "no script has a wait");
    assert_all_replay(server, &scripts);
}
