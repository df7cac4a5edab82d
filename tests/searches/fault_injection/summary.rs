//! The searches that the page offers for a protocol and its mistakes.

use crate::searches::{KNOWN, link};
use faultline_catalogue::CATALOGUE;
use faultline_protocol::parameter::Choice;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::Request;
use faultline_search::fault_injection::{
    Budget, FaultInjectionReport, Search, SearchParameters, SearchStatus, in_words, kinds_of,
};
use faultline_sim::fault_kind::FaultKind;

/// The step limit per search: long runs have so many injection points that some searches would take minutes.
const SEARCHED_STEPS_MAX: u32 = 200_000;
/// Mistakes whose searches exceed that limit; each is shown by its own scenario.
const LONGER: [&str; 10] = [
    "2pc mistake=acknowledge-unknown",
    "3pc mistake=ready-decides-alone",
    "3pc mistake=ignores-preabort",
    "tcc mistake=delete-on-duplicate",
    "redlock drift=none",
    "redlock after-token=go-on",
    "zookeeper-lock release=first",
    "leader-follower mistake=received-before-fsync",
    "partitioned-register mistake=early-answer",
    "quorum-store mistake=pending-ignored",
];

fn run_search(request: &Request) -> FaultInjectionReport {
    let mut search = Search::new(request.parameters(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())));
    while search.run_slice(10_000) == SearchStatus::Searching {}
    FaultInjectionReport::of(&search)
}

#[test]
fn a_counterexample_is_described_and_opens_with_its_faults_listed() {
    let asked = link("1/2pc?mistake=prepared-timeout-commit");
    let report = run_search(&Request::of(&asked));
    let [found] = &report.counterexamples[..] else { panic!("{:?}", report.counterexamples) };
    assert!(!found.added.is_empty());
    assert_eq!(in_words(&found.added, &asked.scenario).len(), found.added.len());
    let opened = found.opening(KNOWN).expect("a valid link");
    assert_eq!(opened.view, ["faults"]);
    let run = Run::of(opened.scenario);
    assert_eq!(opened.at.map(|at| at.event(&run.trace)), Some(found.at));
    assert_eq!(opened.digest, Some(run.digest.short()));
}

#[test]
fn every_mistake_violates_its_property_within_its_scenarios_budget() {
    let mut longer = Vec::new();
    let mut wrong = Vec::new();
    for protocol in CATALOGUE {
        for parameter in protocol.parameters() {
            for mistake in parameter.mistakes() {
                let (scenario, request) = Request::of_mistake(KNOWN, *protocol, parameter, mistake);
                // The tests of `random_walk` cover these.
                let broken = mistake.breaks.and_then(|id| scenario.property(id).ok());
                if broken.is_some_and(|property| protocol.holds_without_timing(&scenario.values, property)) {
                    continue;
                }
                let parameters = request.parameters(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
                assert!(parameters.scenario.values == scenario.values && scenario.faults.is_empty(), "{}", mistake.key);
                // Use the scenario's own window: longer runs find no more here and take minutes.
                let parameters = SearchParameters { scenario, to: None, ..parameters };
                let mut search = Search::new(parameters);
                if search.run_slice(SEARCHED_STEPS_MAX) == SearchStatus::Searching {
                    longer.push(format!("{} {}={}", protocol.id(), parameter.key, mistake.key));
                    continue;
                }
                let report = FaultInjectionReport::of(&search);
                let broken = report.counterexamples.first().map(|found| &found.property[..]);
                let expected = mistake.breaks.filter(|_| !is_out_of_scope(*protocol, parameter.key, mistake));
                if broken != expected {
                    wrong.push(format!("{}: {broken:?}, not {expected:?}: {}", mistake.key, report.sentence));
                }
            }
        }
    }
    assert!(wrong.is_empty() && longer == LONGER, "{wrong:#?} {longer:#?}");
}

/// Whether a mistake's scenario needs faults that this search never injects (slow links, clock drift), or only
/// leaves a liveness property pending.
fn is_out_of_scope(protocol: &dyn faultline_protocol::Protocol, parameter: &'static str, mistake: &Choice) -> bool {
    let stays_pending = |listed: Listed| {
        let run = Run::of(listed.scenario());
        let asked = run.verdicts.iter().find(|result| result.property.id == listed.scenario_spec.about);
        Some(listed.scenario_spec.about) == mistake.breaks
            && asked.is_some_and(|asked| matches!(asked.verdict, faultline_check::Verdict::NotYet { .. }))
    };
    KNOWN.scenarios().filter(|listed| listed.protocol.id() == protocol.id()).any(|listed| {
        listed.scenario_spec.parameters.contains(&(parameter, mistake.key))
            && (Budget::of_faults(&listed.scenario().faults).is_none() || stays_pending(listed))
    })
}

#[test]
fn every_kind_that_is_offered_can_be_searched_for() {
    for protocol in CATALOGUE {
        let asked = Request::of(&Link::of(Scenario::of(*protocol))).with_kinds(kinds_of(*protocol), 1);
        let parameters = asked.parameters(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let mut kinds: Vec<FaultKind> = parameters.budget.allowances().iter().map(|allowance| allowance.kind).collect();
        kinds.sort();
        assert!(kinds.into_iter().eq(kinds_of(*protocol)), "{}", protocol.id());
    }
}
