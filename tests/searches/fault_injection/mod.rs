//! The fault search: its budgets, bounds and reports.

mod inactive_timers;
mod pruning;
mod random;
mod summary;

use crate::searches::KNOWN;
use faultline_check::Verdict;
use faultline_check::{Property, PropertyKind};
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::Limits;
use faultline_search::Request;
use faultline_search::fault_injection::{
    Budget, FaultInjectionReport, Found, IN_ALL_DEFAULT, Progress, Reach, Reached, Search, SearchParameters,
    SearchStatus, StopCondition,
};
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

/// A search for a violation of one property, or of any safety property if `property` is empty.
pub fn parameters(link: &str, property: &str, faults: &str, at_most: u8) -> SearchParameters {
    let link = Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let scenario = link.scenario;
    let topology = scenario.protocol.topology(&scenario.values);
    let budget = Budget::read(faults, Some(at_most), scenario.protocol, &topology);
    let mut parameters = SearchParameters { from: link.at.map(|at| at.instant), ..SearchParameters::of(scenario) };
    parameters.budget = budget.unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    if !property.is_empty() {
        parameters.properties = vec![parameters.scenario.property(property).unwrap()];
    }
    parameters
}

/// Where and why a run violates a property. A pending liveness property counts as violated at the end.
fn violation(run: &Run, property: &Property) -> Option<(EventIndex, Text)> {
    match &run.verdicts.iter().find(|result| result.property.id == property.id).expect("a property").verdict {
        Verdict::Violated { at, why } => Some((*at, why.clone())),
        Verdict::NotYet { why } => Some((run.len() - 1, why.clone())),
        _ => None,
    }
}

/// Checks that a counterexample replays from its link and is minimal.
fn assert_minimal_and_replayable(found: &Found) {
    let link = Link::read(&found.link().to_string(), KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    assert_eq!(link.scenario, found.scenario);
    let run = Run::of(link.scenario);
    assert_eq!(violation(&run, found.property), Some((found.at, found.why.clone())), "{}", found.link());
    assert_eq!(Some(run.digest.short()), link.digest);
    let own = found.scenario.faults.len() - found.added.len();
    for index in own..found.scenario.faults.len() {
        assert!(run.trace.applied(index as u16), "{} has a fault that never triggers", found.link());
        let mut fewer = found.scenario.clone();
        fewer.faults.remove(index);
        assert_eq!(violation(&Run::of(fewer), found.property), None, "{} has a redundant fault", found.link());
    }
}

/// Asserts that the minimal counterexample has exactly `needed` faults.
pub fn assert_violated(link: &str, property: &str, faults: &str, at_most: u8, needed: usize) -> Found {
    let (progress, found) = Search::new(parameters(link, property, faults, at_most)).finish();
    assert_eq!(progress.not_replayed, 0);
    let [found] = &found[..] else { panic!("{link}, {faults} at most {at_most}: {progress:?}") };
    assert_eq!(found.added.len(), needed, "{}", found.link());
    assert_minimal_and_replayable(found);
    found.clone()
}

/// Asserts that there is no violation within the fault budget.
pub fn assert_safe(link: &str, property: &str, faults: &str, at_most: u8) -> Progress {
    let (progress, found) = Search::new(parameters(link, property, faults, at_most)).finish();
    assert!(found.is_empty(), "{}", found[0].link());
    assert_eq!((progress.status, progress.covered), (SearchStatus::Covered, Some(at_most)));
    progress
}

/// The step limit per search: heartbeats and lock polling create so many injection points that some searches would take
/// minutes. Unfinished searches are skipped.
pub const SEARCHED_STEPS_MAX: u32 = 200_000;

/// A search's results, without its statistics.
fn links_by_property(found: &[Found]) -> Vec<(&'static str, String)> {
    found.iter().map(|found| (found.property.id, found.link().to_string())).collect()
}

#[test]
fn the_result_is_independent_of_slice_size() {
    let search_parameters = || SearchParameters {
        stop_condition: StopCondition::Each,
        ..parameters("1/3pc?termination=on&until=20s", "", "crash,cut", 1)
    };
    let (whole, found) = Search::new(search_parameters()).finish();
    for slice in [1, 7, 1_000] {
        let mut search = Search::new(search_parameters());
        while search.run_slice(slice) == SearchStatus::Searching {}
        let progress = search.progress();
        assert_eq!(links_by_property(search.found()), links_by_property(&found));
        assert_eq!((progress.runs, progress.states, progress.steps), (whole.runs, whole.states, whole.steps));
    }
}

#[test]
fn faults_are_injected_only_after_the_start_instant() {
    let found = assert_violated("1/3pc?t=3ms", "agreement", "crash:c=1", 1, 1);
    assert!(found.instant > Instant::from_micros(3_000));
    // Once every preCommit is sent, a coordinator crash is harmless.
    assert_safe("1/3pc?t=5ms", "agreement", "crash:c=1", 1);
    assert_safe("1/3pc?t=5.1ms", "agreement", "drop:p1,crash:p1", 1);
    // A violation before that instant needs no added fault.
    assert_violated("1/3pc?crash=c@after:pre-commit.1:p1&t=7s", "agreement", "crash", 1, 0);
    // Nothing can be added after the run's end.
    let (progress, found) = Search::new(parameters("1/3pc?t=200s", "agreement", "crash", 2)).finish();
    assert!(found.is_empty() && progress.candidates == 0 && progress.status == SearchStatus::Covered);
}

#[test]
fn a_cycle_before_the_start_instant_does_not_end_the_search() {
    // The participants poll the crashed coordinator forever.
    let progress = assert_safe("1/2pc?crash=c@after:prepare.1:p3&until=110s&t=100s", "agreement", "restart", 1);
    assert!(progress.candidates > 0, "{progress:?}");
}

#[test]
fn the_scenarios_own_faults_are_kept() {
    let found = assert_violated("1/3pc?decision-retry=10s&drop=c:pre-commit.1:p2", "agreement", "drop", 1, 1);
    assert_eq!(found.scenario.faults.len(), 2);
    assert!(found.link().to_string().contains("drop=c:pre-commit.1:p2&drop=c:abort.1:p"), "{}", found.link());
}

#[test]
fn a_search_keeps_within_its_bounds() {
    let limited = |limits| {
        Search::new(SearchParameters { limits, ..parameters("1/2pc?until=5s", "", "crash,restart,drop", 3) }).finish().0
    };
    let few = limited(Limits { runs_max: 100, ..Limits::default() });
    assert_eq!((few.status, few.covered), (SearchStatus::OutOfRuns, Some(1)));
    let small = limited(Limits { memory_bytes_max: 100_000, ..Limits::default() });
    assert_eq!((small.status, small.covered), (SearchStatus::OutOfMemory, Some(1)));
    let asked = parameters("1/2pc?until=5s", "", "crash,drop", 3);
    let sentence = small.sentence(&asked, 0);
    assert!(
        sentence.en.contains("reached its memory limit")
            && sentence.en.contains("at most 1 crash or dropped message were")
    );
    assert!(sentence.zh.contains("最多 1 次宕机或消息丢失的情形都已试过"), "{}", sentence.zh);
}

#[test]
fn budgets_round_trip_and_reject_invalid_text() {
    let scenario = Scenario::of(KNOWN.protocols().next().expect("a protocol"));
    let topology = scenario.protocol.topology(&scenario.values);
    let read = |text: &str, in_all| Budget::read(text, in_all, scenario.protocol, &topology);
    let budget = read("crash=2,drop=1,crash:c=1,do.lose:p1=1", None).expect("a budget");
    assert_eq!(budget.write(&topology), "do.lose:p1=1,crash:c=1,crash=2,drop=1");
    assert_eq!(budget.in_all(), 5);
    assert_eq!(read("crash,drop", None).expect("a budget").in_all(), IN_ALL_DEFAULT);
    assert_eq!(read("crash,drop", Some(1)).expect("a budget").in_all(), 1);
    for (text, part) in [
        ("crush=1", "crush"),
        ("crash=0", "0"),
        ("crash=x", "x"),
        ("crash=10", "10"),
        ("crash:p9=1", "p9"),
        ("crash=1,,drop=1", ""),
        ("slow=1", "slow"),
        ("do.find=1", "find"),
        ("crash.lose=1", "lose"),
        ("", ""),
    ] {
        let bad = read(text, None).expect_err(text);
        assert_eq!(bad.part, part, "{text}: {}", bad.sentence());
    }
}

#[test]
fn default_kinds_include_the_scenarios_own_faults() {
    let usual = |link: &str| {
        FaultKind::usual(&Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario.faults)
    };
    assert_eq!(usual("1/2pc"), (vec![FaultKind::Crash, FaultKind::Drop], 2));
    assert_eq!(
        usual("1/2pc?crash=c@5ms&restart=c@9ms"),
        (vec![FaultKind::Crash, FaultKind::Restart, FaultKind::Drop], 2)
    );
    assert_eq!(usual("1/redis-lock-pause"), (vec![FaultKind::Crash, FaultKind::Drop, FaultKind::Pause], 1));
}

#[test]
fn requests_and_reports_survive_serialisation() {
    let link = Link::read("1/3pc?until=20s&t=3ms", KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let from = link.at.and_then(faultline_scenario::link::Position::last_complete_instant);
    let request = Request { from, faults: Some("crash:c=1".to_owned()), ..Request::of(&link) };
    let bytes = postcard::to_allocvec(&request).expect("serialisable");
    let request: Request = postcard::from_bytes(&bytes).expect("deserialisable");
    let mut search = Search::new(request.parameters(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())));
    search.run_slice(100);
    let early = FaultInjectionReport::of(&search);
    assert_eq!((early.status, early.counterexamples.len()), (SearchStatus::Searching, 0));
    assert!(early.sentence.en.starts_with("Searching with ") && early.trying.len() <= 1, "{early:?}");
    while search.run_slice(1_000) == SearchStatus::Searching {}
    let bytes = postcard::to_allocvec(&FaultInjectionReport::of(&search)).expect("serialisable");
    let report: FaultInjectionReport = postcard::from_bytes(&bytes).expect("deserialisable");
    assert_eq!(report.status, SearchStatus::Found);
    assert_eq!(report.counterexamples[0].property, "agreement");
    assert_eq!(report.counterexamples[0].added, ["crash=c@after:pre-commit.1:p1"]);
    assert_minimal_and_replayable(&search.found()[0]);
    for (request, part) in [
        (Request { link: "1/4pc".to_owned(), ..request.clone() }, "4pc"),
        (Request { properties: vec!["agreeable".to_owned()], ..request.clone() }, "agreeable"),
        (Request { faults: Some("crash:x=1".to_owned()), ..request.clone() }, "x"),
    ] {
        let Err(bad) = request.parameters(KNOWN) else { panic!("{part}") };
        assert_eq!(bad.part, part);
    }
    let one = Request { at_most: Some(1), faults: None, ..request };
    let Ok(parameters) = one.parameters(KNOWN) else { panic!("a question") };
    assert_eq!((parameters.budget.in_all(), parameters.budget.allowances().len()), (1, 2));
}

#[test]
fn the_strip_matches_a_separate_search_from_each_instant() {
    for (link, faults, at_most) in
        [("1/3pc?until=10s&decision-retry=10s", "crash:c,drop", 2), ("1/2pc?until=3s", "drop", 1)]
    {
        let search_parameters = parameters(link, "agreement", faults, at_most);
        let run = Run::of(search_parameters.scenario.clone());
        let instants: Vec<Instant> = run.trace.events.iter().map(|step| run.trace.steps[*step as usize].at).collect();
        let mut reach = Reach::new(search_parameters.clone(), instants);
        while !reach.advance(1_000) {}
        let mut last = 0;
        for (from, reached) in reach.reached() {
            let (progress, found) =
                Search::new(SearchParameters { from: Some(from), ..search_parameters.clone() }).finish();
            let expected = found.first().map(|found| Reached::Breaks(found.added.len() as u8));
            assert_eq!(reached, expected.unwrap_or(Reached::Stands), "{link} from {from}: {progress:?}");
            let fewest = found.first().map_or(usize::MAX, |found| found.added.len());
            assert!(fewest >= last, "a later start never needs fewer faults");
            last = fewest;
        }
    }
}

#[test]
fn a_delayed_message_can_reach_an_idle_node() {
    assert_violated("1/idempotent-request?on-timeout=query-give-up", "unpaid-means-uncharged", "delay", 1, 1);
}

mod release {
    use super::*;
    use faultline_protocol::protocol::ArgumentKind;

    /// Whether a fault has a numeric argument that the search does not try: it tries only the extremes.
    fn has_untried_argument(fault: &Fault, scenario: &Scenario) -> bool {
        let Fault::CustomFault { key, arguments, .. } = fault else { return false };
        let declared = scenario.protocol.custom_faults().iter().filter(|declared| declared.key == *key);
        declared.flat_map(|declared| declared.arguments.iter().zip(arguments)).any(|(argument, value)| {
            matches!(argument.kind, ArgumentKind::Number) && ![argument.minimum, argument.maximum].contains(value)
        })
    }

    /// Every safety violation of the catalogue is found again, with as many faults of the same kinds or fewer.
    #[test]
    #[ignore = "release"]
    fn finds_the_catalogues_safety_violations() {
        let mut tried = 0;
        for listed in KNOWN.scenarios() {
            let shown = listed.scenario();
            let run = Run::of(shown.clone());
            let Some(budget) = Budget::of_faults(&shown.faults) else { continue };
            if shown.faults.iter().any(|fault| has_untried_argument(fault, &shown)) {
                continue;
            }
            for result in run.verdicts.iter().filter(|result| result.property.kind == PropertyKind::Always) {
                // The tests of `random_walk` cover these.
                let has_walks = listed.protocol.holds_without_timing(&shown.values, result.property);
                if has_walks || shown.faults.len() > 3 || violation(&run, result.property).is_none() {
                    continue;
                }
                let scenario = Scenario { faults: Vec::new(), ..shown.clone() };
                let parameters = SearchParameters {
                    budget: budget.clone(),
                    properties: vec![result.property],
                    ..SearchParameters::of(scenario)
                };
                let mut search = Search::new(parameters);
                if search.run_slice(SEARCHED_STEPS_MAX) == SearchStatus::Searching {
                    continue;
                }
                tried += 1;
                let (progress, found) = search.finish();
                let [found] = &found[..] else {
                    panic!("{}: {} {progress:?}", listed.scenario_spec.id, result.property.id)
                };
                assert!(found.added.len() <= shown.faults.len(), "{}", found.link());
                assert_minimal_and_replayable(found);
            }
        }
        assert!(tried > 20, "{tried}");
    }
}
