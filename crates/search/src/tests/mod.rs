//! Every search on small programs, which are correct by default and broken with `fix=off`. Each program's docstring says
//! what breaks it. The tests on the catalogue's protocols are in the root package's `tests/searches/`.

use crate::checker::{Checker, End};
use crate::default_search::{Options, Status};
use crate::fault_injection;
use crate::fault_injection::{Reach, Reached, SearchParameters, StopCondition};
use crate::fault_space::FaultSpace;
use crate::model_check::OrderSearch;
use crate::mutation::Mutation;
use crate::random_walk::{self, Exploring};
use crate::seed_sweep::Sampling;
use crate::share::Share;
use crate::sweep::{self, Axis, Sweep};
use crate::{Request, default_search};
use crate::{Search as _, Stages, Verdict, Verdicts};
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::program;
use faultline_scenario::run::Run;
use faultline_sim::time::{Instant, Span};

pub(crate) const COMMIT: &str = include_str!("commit.py");
const DELIVERY: &str = include_str!("delivery.py");
const PAYMENT: &str = include_str!("payment.py");
const REORDERING: &str = include_str!("reordering.py");

const BROKEN: &str = "fix=off";
const CORRECT: &str = "fix=on";
const EMPTY: Catalogue = Catalogue(&[]);

pub(crate) fn link(source: &str, query: &str) -> Link {
    let protocol = program::compile(source).unwrap_or_else(|error| panic!("{error:?}"));
    let code = protocol.source().expect("a program").encoded();
    Link::read(&format!("1/own?{query}&code={code}"), EMPTY).unwrap_or_else(|bad| panic!("{}", bad.sentence()))
}

/// Asserts that the property has a counterexample that replays from its link. Returns the kinds of its faults.
#[track_caller]
fn assert_violated<'a>(verdicts: &'a Verdicts, property: &str) -> Vec<&'a str> {
    let row = verdicts.row(property).expect("a row");
    assert_eq!(row.verdict, Verdict::Violated, "{}", row.detail);

    let found = row.counterexample.as_ref().expect("a counterexample");
    let link = Link::read(&found.link, EMPTY).expect("a link");
    let run = Run::of(link.scenario);
    let result = run.verdicts.iter().find(|result| result.property.id == property).expect("a verdict");
    assert!(matches!(result.verdict.word(), "violated" | "not-yet"), "{}", found.link);
    assert_eq!(link.digest, Some(run.digest.short()));

    found.added.iter().filter_map(|fault| fault.split('=').next()).collect()
}

/// Asserts that the search has finished, and gives every property this verdict.
#[track_caller]
fn assert_passes(verdicts: &Verdicts, verdict: Verdict) {
    assert!(!verdicts.rows.is_empty() && verdicts.is_complete(), "{verdicts:#?}");
    assert!(verdicts.rows.iter().all(|row| row.verdict == verdict), "{verdicts:#?}");
}

fn default_search(source: &str, query: &str) -> default_search::Search {
    default_search::Search::new(&Request::of(&link(source, query)), EMPTY).expect("a search")
}

fn fault_request(source: &str, query: &str, faults: &str) -> Request {
    Request::of(&link(source, query)).with_faults(faults)
}

fn fault_search(request: &Request) -> fault_injection::Search {
    fault_injection::Search::new(request.parameters(EMPTY).expect("a valid request"))
}

#[test]
fn the_default_search_refutes_each_broken_design_with_one_fault() {
    for (source, property) in [(PAYMENT, "charged-once"), (DELIVERY, "delivered")] {
        assert_eq!(assert_violated(&default_search(source, BROKEN).run(), property), ["drop"]);
    }
}

#[test]
fn the_default_search_finds_a_race_that_needs_no_fault() {
    assert_violated(&default_search(REORDERING, BROKEN).run(), "monotonic");
}

#[test]
fn the_default_search_verifies_correct_designs() {
    for source in [PAYMENT, REORDERING] {
        assert_passes(&default_search(source, CORRECT).run(), Verdict::Verified);
    }
}

#[test]
fn a_design_is_verified_although_a_fault_that_never_ends_breaks_it() {
    let verdicts = default_search(DELIVERY, CORRECT).run();
    assert_passes(&verdicts, Verdict::Verified);

    let [beyond] = &verdicts.beyond[..] else { panic!("{verdicts:#?}") };
    assert_eq!(beyond.counterexample.property, "delivered");
}

#[test]
fn a_default_search_that_runs_out_of_budget_verifies_nothing() {
    let request = Request { steps_max: 50, ..Request::of(&link(PAYMENT, CORRECT)) };
    let mut search = default_search::Search::new(&request, EMPTY).expect("a search");
    assert!(search.run().rows.iter().all(|row| row.verdict != Verdict::Verified));
    assert_eq!(search.report().status, Status::Incomplete);
}

#[test]
fn a_programs_random_walk_is_replayed_as_a_timed_run() {
    let scenario = link(PAYMENT, BROKEN).scenario;
    let properties = [scenario.property("charged-once").expect("a property")];
    let mut walks = random_walk::for_default_search(&scenario, &properties, 50_000).expect("walks");
    walks.run_slice(u64::MAX);

    let [found] = walks.found() else { panic!("no counterexample in {} walks", walks.walks()) };
    assert!(!found.is_order_only() && !found.added.is_empty());
}

/// In the default search, timed runs find these violations before the checker begins.
#[test]
fn the_checker_alone_proves_a_design_up_to_the_fault_that_breaks_it() {
    for (source, property) in [(PAYMENT, "charged-once"), (DELIVERY, "delivered")] {
        for (query, faults_tolerated) in [(BROKEN, 0), (CORRECT, 2)] {
            let link = link(source, &format!("{query}&assume.faults=2"));
            let scenario = &link.scenario;
            let properties = [scenario.property(property).expect("a property")];
            let faults = FaultSpace::assumed(scenario, &scenario.protocol.topology(&scenario.values), 2);
            let limits = Options::of(&Request::of(&link)).checker;

            let mut checker = Checker::new(scenario, &properties, vec![true], faults, limits);
            while !checker.is_done() {
                checker.advance(1_000);
            }

            let conclusion = &checker.results()[0];
            assert_eq!(checker.statistics().end, Some(End::Complete), "{property}, {query}");
            assert_eq!(conclusion.proof.map(|proof| proof.faults), Some(faults_tolerated), "{property}, {query}");
            assert_eq!(conclusion.counterexample.is_some(), query == BROKEN, "{property}, {query}");
        }
    }
}

#[test]
fn the_fault_search_needs_one_fault_that_repeats_a_request() {
    let verdicts = |query, faults| fault_search(&fault_request(PAYMENT, query, faults)).run();
    for kind in ["drop", "twice", "delay", "pause"] {
        assert_eq!(assert_violated(&verdicts(BROKEN, kind), "charged-once"), [kind]);
        assert_passes(&verdicts(CORRECT, kind), Verdict::NoViolationFound);
    }

    // A node that stays down neither sends nor handles a retry.
    assert_passes(&verdicts(BROKEN, "crash"), Verdict::NoViolationFound);
    assert_eq!(assert_violated(&verdicts(BROKEN, "crash,restart"), "charged-once"), ["crash", "restart"]);
}

#[test]
fn pruning_saves_steps_and_keeps_the_counterexample() {
    let parameters = fault_request(PAYMENT, BROKEN, "crash,restart").parameters(EMPTY).expect("a valid request");
    let search = |merging| fault_injection::Search::new(SearchParameters { merging, ..parameters.clone() }).finish();
    let (pruned, found) = search(true);
    let (whole, found_without) = search(false);
    assert_eq!(found[0].added, found_without[0].added);
    assert!(pruned.steps < whole.steps);
}

#[test]
fn merged_shares_have_the_counterexample_and_the_warnings_of_one_search() {
    let source = format!("{PAYMENT}\n\ndef unused():\n    return 1\n");
    let request = fault_request(&source, BROKEN, "crash,restart");
    let report = |share| {
        let mut search = Exploring::new(&request, share, EMPTY).expect("a search");
        while !search.advance(100) {
            assert_eq!(search.report().verdicts.warnings.len(), 1);
        }
        search.report()
    };

    let shares: Vec<_> = Share::among(2).map(report).collect();
    let parameters = request.parameters(EMPTY).expect("a valid request");
    let (together, is_done) = Exploring::together(&[(&shares[0], true), (&shares[1], true)], &parameters);

    let alone = report(Share::WHOLE);
    assert!(is_done);
    assert_violated(&together.verdicts, "charged-once");
    assert_eq!(together.counterexamples, alone.counterexamples);
    assert_eq!(together.verdicts.warnings, alone.verdicts.warnings);
}

#[test]
fn no_drop_matters_once_the_payment_is_confirmed() {
    let parameters = fault_request(PAYMENT, BROKEN, "drop=1").parameters(EMPTY).expect("a valid request");
    let mut reach = Reach::new(parameters, vec![Instant::START, Instant::START + Span::millis(500)]);
    while !reach.advance(1_000) {}
    assert_eq!(Vec::from_iter(reach.reached().map(|(_, reached)| reached)), [Reached::Breaks(1), Reached::Stands]);
}

#[test]
fn the_follow_up_checks_the_liveness_that_the_fault_search_skips() {
    let verdicts = |query| {
        let request = fault_request(DELIVERY, query, "drop=1");
        let mut search = fault_search(&request);
        assert_eq!(search.verdicts().row("delivered"), None);

        let SearchParameters { scenario, budget, .. } = search.parameters().clone();
        let following = |earlier: &Verdicts| default_search::Search::following(earlier, &budget, &request, EMPTY);
        Stages::new(&scenario, &mut search).then(following).run()
    };
    assert_eq!(assert_violated(&verdicts(BROKEN), "delivered"), ["drop"]);
    assert_passes(&verdicts(CORRECT), Verdict::NoViolationFound);
}

#[test]
fn fault_injection_gives_up_soon_after_a_violation_if_asked_to() {
    let status = |steps_after_violation| {
        let limits = crate::Limits { steps_after_violation, ..crate::Limits::default() };
        let request = Request { keeps_going: true, limits, ..fault_request(PAYMENT, BROKEN, "drop=2") };
        let (progress, found) = fault_search(&request).finish();
        assert_eq!(found.len(), 1);
        progress.status
    };
    assert_eq!(
        [0, u64::MAX].map(status),
        [fault_injection::SearchStatus::OutOfRuns, fault_injection::SearchStatus::Covered]
    );
}

#[test]
fn no_later_pass_undoes_a_counterexample() {
    let scenario = link(PAYMENT, BROKEN).scenario;
    let mut refuted = default_search(PAYMENT, BROKEN).run();
    let proved = default_search(PAYMENT, CORRECT).run();
    assert_passes(&proved, Verdict::Verified);

    assert_violated(&Stages::new(&scenario, &mut refuted).then(|_| Some(proved)).run(), "charged-once");
}

#[test]
fn one_request_narrows_the_faults_of_every_engine() {
    for (faults, is_violated) in [("drop=1", true), ("", false)] {
        let request = fault_request(PAYMENT, BROKEN, faults);
        let engines: [&mut dyn crate::Search; 3] = [
            &mut default_search::Search::new(&request, EMPTY).expect("a search"),
            &mut fault_search(&request),
            &mut OrderSearch::new(request.model(EMPTY).expect("a model")),
        ];
        for engine in engines {
            assert_eq!(engine.run().has_violation(), is_violated, "{faults}");
        }
    }
}

#[test]
fn untimed_model_checking_tells_the_broken_designs_from_the_correct_ones() {
    for (source, property, faults) in
        [(PAYMENT, "charged-once", "drop=1"), (DELIVERY, "delivered", "drop=1"), (REORDERING, "monotonic", "")]
    {
        let verdicts = |query| {
            let properties = vec![property.to_owned()];
            let request = Request { properties, ..fault_request(source, query, faults) };
            OrderSearch::new(request.model(EMPTY).expect("a valid request")).run()
        };
        assert_violated(&verdicts(BROKEN), property);
        assert_passes(&verdicts(CORRECT), Verdict::NoViolationFound);
    }
}

#[test]
fn random_walks_find_a_repeated_request_but_never_finish() {
    let verdicts = |query| {
        let scenario = link(PAYMENT, query).scenario;
        let parameters = random_walk::SearchParameters {
            properties: scenario.properties().collect(),
            scenario,
            stop_condition: StopCondition::First,
            steps_max: 5_000,
            share: Share::WHOLE,
        };
        random_walk::Search::new(parameters).run()
    };
    assert_violated(&verdicts(BROKEN), "charged-once");

    let correct = verdicts(CORRECT);
    assert!(!correct.has_violation() && !correct.is_complete());
}

#[test]
fn a_sweep_has_a_verdict_for_each_value() {
    let axes = vec![Axis { key: "fix".to_owned(), values: "off,on".to_owned() }];
    let request = sweep::Request { axes, ..sweep::Request::of(&link(PAYMENT, CORRECT)) };
    let mut sweep = Sweep::new(&request, Share::WHOLE, EMPTY).expect("a sweep");
    while !sweep.advance(10_000) {}
    assert_eq!(Vec::from_iter(sweep.grid().cells.iter().map(|cell| cell.outcome.label().en)), ["violated", "verified"]);
}

#[test]
fn a_seed_sweep_of_a_program_has_one_verdict_for_all_seeds() {
    for (query, violated) in [(BROKEN, 5), (CORRECT, 0)] {
        let scenario = link(PAYMENT, &format!("{query}&twice=client:charge:bank+1ms")).scenario;
        let mut sampling = Sampling::new(scenario, 5);
        while !sampling.advance(7) {}
        let tally = &sampling.results().properties[0];
        assert_eq!((tally.violated, tally.runs()), (violated, 5), "{query}");
    }
}

#[test]
fn mutation_testing_needs_the_fix_and_weakens_no_broken_design() {
    let report = |query| {
        let mut mutation = Mutation::new(&Request::of(&link(PAYMENT, query)), EMPTY).expect("a program");
        while !mutation.advance(10_000) {}
        mutation.report().clone()
    };
    let switch = &report(CORRECT).safeguards[0];
    assert_eq!((&switch.code[..], switch.outcome.word()), ("FIX = param(True)", "needed"));

    let broken = report(BROKEN);
    assert_violated(&broken.original.expect("a finished search"), "charged-once");
    assert_eq!(broken.safeguards, []);
}
