//! Programs in the playground's language, run as ordinary protocols.

mod abstraction;
mod any_faults;
mod assumptions;
mod briefs;
mod broken;
mod choices;
mod command_line;
mod connections;
mod corpus;
mod course;
mod crashes;
mod databases;
mod documents;
mod duplicates;
mod evidence;
mod examples;
mod exceptions;
mod familiar_calls;
mod figures;
mod fixes;
mod folder;
mod grades;
mod late_requests;
mod links;
mod long_runs;
mod mutation;
mod ordered;
mod outcomes;
mod outlines;
mod pictures;
mod races;
mod readme;
mod reasons;
mod resets;
mod runs;
mod sampling;
mod searches;
mod single_faults;
mod soundness;
mod specification;
mod sql;
mod transactional;
mod ttl;
mod unsupported;
mod verdicts;
mod views;
mod warnings;
mod witnesses;

use faultline_catalogue::CATALOGUE;
use faultline_figure::ShownRun;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program;
use faultline_scenario::program::EXAMPLES;
use faultline_search::Request;
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::default_search::{Options, Search};
use faultline_search::{Search as _, Verdict, Verdicts};

const KNOWN: Catalogue = Catalogue(CATALOGUE);

fn source_of(file: &str) -> &'static str {
    EXAMPLES.iter().find(|example| example.file == file).expect("an example").source
}

/// A program in `designs/`.
fn design(file: &str) -> String {
    let path = format!("{}/tests/programs/designs/{file}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn link_of(source: &str, query: &str) -> Link {
    let protocol = program::compile(source).unwrap_or_else(|error| panic!("{error:?}"));
    let code = protocol.source().expect("a program").encoded();
    Link::read(&format!("1/own?{query}&code={code}"), KNOWN).unwrap_or_else(|error| panic!("{}", error.sentence()))
}

fn run_of(source: &str, query: &str) -> ShownRun {
    ShownRun::of(link_of(source, query).scenario)
}

/// The IDs of the violated properties.
fn violated(run: &ShownRun) -> Vec<&'static str> {
    run.verdicts.iter().filter(|it| it.verdict.word() == "violated").map(|it| it.property.id).collect()
}

/// The default search's verdicts with this budget.
fn verdicts_of(source: &str, query: &str, steps_max: u64) -> Verdicts {
    let request = Request { steps_max, ..Request::of(&link_of(source, query)) };
    let verdicts = Search::new(&request, KNOWN).expect("a search").run();
    assert_counterexamples_replay(&verdicts);
    verdicts
}

/// Its whole report.
fn report_within(source: &str, query: &str, steps_max: u64) -> DefaultSearchReport {
    let request = Request { steps_max, ..Request::of(&link_of(source, query)) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    search.run();
    search.report()
}

/// The verdict of the timed model checker, without timed runs.
fn checked(source: &str, query: &str) -> Verdict {
    let request = Request { steps_max: 1, ..Request::of(&link_of(source, query)) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = 1_000_000;

    let verdicts = Search::with(&request, options, KNOWN).expect("a search").run();
    assert_counterexamples_replay(&verdicts);
    headline(&verdicts)
}

/// The default search's report without the timed model checker and the proof for any number of faults.
fn sampled(source: &str, query: &str, steps_max: u64) -> DefaultSearchReport {
    let request = Request { steps_max, ..Request::of(&link_of(source, query)) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = 0;

    let mut search = Search::with(&request, options, KNOWN).expect("a search");
    assert_counterexamples_replay(&search.run());
    search.report()
}

fn assert_counterexamples_replay(verdicts: &Verdicts) {
    let inside = verdicts.rows.iter().filter_map(|row| row.counterexample.as_ref());
    for found in inside.chain(verdicts.beyond.iter().map(|beyond| &beyond.counterexample)) {
        let run = ShownRun::of(Link::read(&found.link, KNOWN).expect("a link").scenario);
        let result = run.verdicts.iter().find(|it| it.property.id == found.property).expect("a verdict");
        assert_ne!(result.verdict.word(), "holds", "{}", found.link);
    }
}

/// The verdict of the first property.
fn headline(verdicts: &Verdicts) -> Verdict {
    verdicts.rows[0].verdict
}

/// The source with one piece replaced, which must occur in it.
fn rewritten(source: &str, from: &str, to: &str) -> String {
    assert!(source.contains(from), "no “{from}” in the program");
    source.replace(from, to)
}
