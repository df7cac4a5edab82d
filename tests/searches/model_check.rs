//! Tests that counterexamples replay, both as timed runs and as schedules.

use crate::searches::KNOWN;
use faultline_check::search::{End, Finding, Options, Outcome};
use faultline_check::state_space::{Budget, StateSpace, TimerRule, WorldState};
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_search::Limits;
use faultline_search::Request;
use faultline_search::fault_injection::Found;
use faultline_search::model_check::{ModelCheckReport, OrderSearch, in_order, shown, state_space};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::trace::Ending;

const SAFE: &str = "agreement";
const LIVE: &str = "nobody-stays-in-doubt";

/// A link, a property, a timer rule, and a fault budget that violates the property.
type Case = (&'static str, &'static str, TimerRule, &'static [(FaultKind, u8)]);

const CASES: [Case; 12] = [
    ("1/3pc?participants=2", SAFE, TimerRule::WhenIdle, &[(FaultKind::Crash, 1)]),
    ("1/3pc?participants=2&decision-retry=10s", SAFE, TimerRule::WhenIdle, &[(FaultKind::Drop, 2)]),
    ("1/2pc?participants=2", LIVE, TimerRule::WhenIdle, &[(FaultKind::Crash, 1)]),
    (
        "1/2pc?participants=2&mistake=reply-before-fsync",
        SAFE,
        TimerRule::WhenIdle,
        &[(FaultKind::PowerLoss, 1), (FaultKind::Restart, 1)],
    ),
    ("1/2pc?participants=2&mistake=abort-after-commit-point", SAFE, TimerRule::WhenIdle, &[(FaultKind::Drop, 1)]),
    ("1/2pc?participants=2&mistake=prepared-timeout-abort", SAFE, TimerRule::WhenIdle, &[(FaultKind::Drop, 1)]),
    ("1/2pc?participants=2&mistake=prepared-timeout-commit", SAFE, TimerRule::WhenIdle, &[(FaultKind::Drop, 1)]),
    ("1/2pc?participants=1&mistake=prepared-timeout-abort", SAFE, TimerRule::Any, &[]),
    ("1/3pc?participants=2", SAFE, TimerRule::WhenIdle, &[(FaultKind::Pause, 1)]),
    ("1/3pc?participants=2", SAFE, TimerRule::WhenIdle, &[(FaultKind::Partition, 1)]),
    ("1/2pc?participants=2", SAFE, TimerRule::WhenIdle, &[(FaultKind::CustomFault, 1)]),
    (
        "1/2pc?participants=2",
        SAFE,
        TimerRule::WhenIdle,
        &[(FaultKind::Crash, 1), (FaultKind::Restart, 1), (FaultKind::CustomFault, 1)],
    ),
];

fn finding(space: &StateSpace) -> Finding<WorldState> {
    let options = Options { states_max: 400_000, ..Options::default() };
    faultline_check::search::Search::new(space, options).run().findings.remove(0)
}

fn state_space_of((link, property, rule, faults): Case) -> (Scenario, StateSpace) {
    let scenario = crate::searches::link(link).scenario;
    let properties = vec![scenario.property(property).unwrap()];
    let budget = faults.iter().fold(Budget::default(), |budget, (allowed, most)| budget.with(*allowed, *most));
    let space = state_space(&scenario, properties, rule, budget);
    (scenario, space)
}

/// The link opens the run that was found, and that run violates the property.
#[track_caller]
fn assert_replays(found: &Found) -> Run {
    let text = found.link().to_string();
    let link = crate::searches::link(&text);
    assert_eq!(link.scenario, found.scenario, "{text}");
    let run = Run::of(link.scenario);
    assert_eq!(Some(run.digest.short()), link.digest, "{text}");
    let result = run.verdicts.iter().find(|result| result.property.id == found.property.id).unwrap();
    assert!(matches!(result.verdict.word(), "violated" | "not-yet"), "{text}: {:?}", result.verdict);
    assert!((0..run.scenario.faults.len()).all(|fault| run.trace.applied(fault as u16)), "{text}");
    run
}

#[test]
fn counterexamples_replay_as_timed_runs() {
    for case in CASES {
        let (scenario, space) = state_space_of(case);
        let found = shown(&scenario, &space, &finding(&space)).unwrap_or_else(|| panic!("{case:?}"));
        assert!(!found.is_order_only(), "{case:?}: {}", found.link());
        assert_replays(&found);
        // Every fault is needed for the violation.
        for index in 0..found.added.len() {
            let mut fewer = found.scenario.clone();
            fewer.faults.remove(index);
            let verdict =
                Run::of(fewer).verdicts.iter().find(|result| result.property.id == case.1).unwrap().verdict.word();
            assert_eq!(verdict, "holds", "{case:?}, {}", found.link());
        }
    }
}

#[test]
fn counterexamples_replay_as_schedules() {
    for case in CASES {
        let (scenario, space) = state_space_of(case);
        let finding = finding(&space);
        let Outcome::Violated { path, .. } = &finding.outcome else { panic!("{case:?}: {finding:?}") };
        let order = space.ordered(path).unwrap();
        let found = in_order(&scenario, &order, space.properties()[0]).unwrap_or_else(|| panic!("{case:?}"));
        assert!(found.is_order_only());
        let run = assert_replays(&found);
        assert!(matches!(run.ending, Ending::Order | Ending::Quiescent), "{case:?}");
        assert!(found.link().to_string().len() < 1_000, "{}", found.link());
        // The replay gives the same reason as the model checker.
        if case.1 == SAFE {
            assert_eq!(Some(found.why.en.to_string()), finding.why, "{case:?}");
        }
    }
}

#[test]
fn only_violations_have_counterexamples() {
    let (scenario, space) = state_space_of(("1/2pc?participants=2", SAFE, TimerRule::WhenIdle, &[]));
    let finding = finding(&space);
    assert_eq!(finding.outcome, Outcome::Holds);
    assert!(shown(&scenario, &space, &finding).is_none());
}

/// Runs a request to completion, in slices.
fn report(request: &Request) -> ModelCheckReport {
    let mut search = OrderSearch::new(request.model(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())));
    let mut slices = 1;
    while !search.run_batch() {
        let report = ModelCheckReport::of(&search);
        assert_eq!(
            (report.end, report.verdicts.rows.len()),
            (None, 0),
            "the search is still running: {}",
            report.sentence
        );
        slices += 1;
    }
    assert!(slices > 2, "the search should take several slices");
    ModelCheckReport::of(&search)
}

fn request(link: &str, faults: &str) -> Request {
    Request::of(&crate::searches::link(link)).with_faults(faults)
}

#[test]
fn a_sliced_search_has_the_same_coverage_and_reports_it() {
    let search_request = request("1/2pc?participants=2", "crash=1");
    let search_report = report(&search_request);
    let parameters = search_request.model(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let report = faultline_check::search::Search::new(&parameters.state_space, parameters.options).run();
    assert_eq!(
        (search_report.states, search_report.generated, search_report.depth),
        (report.distinct, report.generated, report.depth)
    );
    assert!(
        search_report.verdicts.is_complete() && !search_report.verdicts.has_violation(),
        "{:?}",
        search_report.verdicts
    );
    let states = faultline_text::grouped(report.distinct);
    let nodes = parameters.scenario.protocol.topology(&parameters.scenario.values).nodes.len();
    assert_eq!(
        search_report.sentence.en,
        format!(
            "No violation in all interleavings of {nodes} nodes with at most 1 crash: {states} states; \
             not a proof beyond that"
        )
    );
    assert!(search_report.identity.is_some_and(|identity| identity.en.contains("64-bit")));
}

#[test]
fn a_sliced_search_links_to_its_counterexample() {
    let search_report = report(&request("1/3pc?participants=2", "crash=1"));
    let broken = search_report.broken().expect("a violated property");
    let opens = broken.counterexample.as_ref().expect("a counterexample");
    let link = crate::searches::link(&opens.link);
    assert_eq!(opens.added.len(), link.scenario.faults.len());
    let run = Run::of(link.scenario);
    let result = run.verdicts.iter().find(|result| result.property.id == broken.property).expect("a property");
    assert_eq!(result.verdict.word(), "violated");
}

#[test]
fn the_report_names_the_limit_reached() {
    let limits = Limits { states_max: 1_000, ..Limits::default() };
    let search_report = report(&Request { limits, ..request("1/2pc?participants=2", "crash=2,drop=2") });
    assert_eq!(search_report.end, Some(End::States));
    assert!(
        search_report.sentence.en.starts_with("Incomplete: the search reached its state limit after 1,000 states"),
        "{}",
        search_report.sentence
    );
    assert!(search_report.verdicts.rows.iter().all(|row| !row.is_complete));
}

#[test]
fn timed_faults_and_unknown_names_are_rejected() {
    for faults in ["delay", "jump=1", "nonsense"] {
        assert!(request("1/2pc", faults).model(KNOWN).is_err(), "{faults}");
    }
    let unknown = Request { properties: vec!["nonsense".to_owned()], ..request("1/2pc", "") };
    assert!(unknown.model(KNOWN).is_err());
}
