//! Tests that random walks find the consensus mistakes, with replayable counterexamples about as short as the published
//! ones.

mod length;

use crate::searches::{KNOWN, link};
use faultline_protocol::parameter::{Choice, Parameter};
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::Request;
use faultline_search::fault_injection::{FaultInjectionReport, SearchStatus, StopCondition};
use faultline_search::random_walk::{Exploring, STEPS_MAX, Search, SearchParameters, walks};
use faultline_search::share::Share;
use length::length;

const PROTOCOLS: [&str; 3] = ["paxos", "multi-paxos", "raft"];

/// A mistake's key (prefixed by its parameter, unless that is `mistake`), the length of its shortest counterexample in
/// an exhaustively checked model, and the extra steps allowed here.
type Shortest = (&'static str, usize, usize);

/// In the model any proposal may use any promise and have any value. Here a promise goes to one proposer, which has one value
/// of its own: `any-answer` and `reuse-number` need a second proposer's first phase.
const PAXOS: &[Shortest] = &[
    ("half", 10, 0),
    ("ignore-promise", 12, 0),
    ("own-value", 12, 0),
    ("any-value", 17, 0),
    ("reuse-number", 9, 3),
    ("forget", 13, 0),
    ("any-answer", 10, 3),
    ("low-promise", 17, 0),
    ("prepare-with-value", 14, 0),
    ("count-by-value", 20, 0),
];

const MULTI_PAXOS: &[Shortest] = &[
    ("reports-ignored", 8, 0),
    ("own-report-only", 8, 0),
    ("one-slot-prepared", 10, 0),
    ("nothing-prepared", 6, 0),
    ("notice-without-number", 8, 0),
    ("counts-itself-always", 8, 0),
    ("chosen-not-reported", 8, 0),
    ("promise-forgotten", 9, 0),
    ("accepted-forgotten", 9, 0),
    ("old-number-kept", 9, 0),
];

/// In the model a new leader sends an entry immediately. Here it first probes for the matching index, which adds one
/// exchange per follower that gets an entry. The read and `change=at-once` scenarios also use PreVote, which adds one
/// per election.
const RAFT: &[Shortest] = &[
    ("votes-twice", 4, 0),
    ("vote-not-on-disk", 5, 0),
    ("vote-forgotten", 5, 0),
    ("term-lost", 5, 0),
    ("old-votes-counted", 6, 0),
    ("half-is-enough", 4, 0),
    ("logs-not-compared", 6, 1),
    ("length-only", 10, 1),
    ("last-term-only", 8, 2),
    ("answer-before-fsync", 7, 1),
    ("previous-not-checked", 6, 0),
    ("commits-own-last", 8, 1),
    ("confirms-own-last", 9, 0),
    ("refusal-confirms", 9, 0),
    ("confirms-all", 6, 0),
    ("old-leader-heard", 8, 0),
    ("cuts-always", 7, 0),
    ("older-terms-counted", 13, 1),
    ("reads=local", 9, 1),
    ("reads-too-early", 7, 4),
    ("change=at-once", 7, 1),
    ("own-entry-first=off", 12, 1),
];

/// This mistake needs five servers and 21 steps, which no walk reaches.
const RECORDED: &str = "old-answers-counted";

/// The step budget for checking the correct protocol in each configuration.
const CORRECT_STEPS: u64 = 10_000;

/// A mistake that walks can find, and the page's search request for it.
struct Case {
    name: String,
    parameter: &'static Parameter,
    mistake: &'static Choice,
    scenario: Scenario,
    request: Request,
}

fn cases(protocol: &str) -> impl Iterator<Item = Case> + use<> {
    let protocol = KNOWN.protocol(protocol).expect("a protocol");
    let mistakes =
        protocol.parameters().iter().flat_map(|parameter| parameter.mistakes().map(move |it| (parameter, it)));
    mistakes.filter_map(move |(parameter, mistake)| {
        let (scenario, request) = Request::of_mistake(KNOWN, protocol, parameter, mistake);
        let property = scenario.property(mistake.breaks?).ok()?;
        let name = format!("{}={}", parameter.key, mistake.key).replace("mistake=", "");
        let is_checked = protocol.holds_without_timing(&scenario.values, property);
        is_checked.then_some(Case { name, parameter, mistake, scenario, request })
    })
}

/// The default search request for a link.
fn default_request(text: &str) -> Request {
    let link = link(text);
    let from = link.at.and_then(faultline_scenario::link::Position::last_complete_instant);
    Request { from, walks_first: true, ..Request::of(&link) }
}

/// The report of one worker's walks; `None` if walks do not apply.
fn run_walks(request: &Request, share: Share) -> Option<FaultInjectionReport> {
    let parameters = request.parameters(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let mut walks = walks(&parameters, share).filter(|_| request.walks_first)?;
    walks.run_slice(u64::MAX);
    Some(walks.report())
}

fn finds_every_mistake(protocol: &str, shortest: &[Shortest]) {
    let mut too_long = Vec::new();
    for Case { name, request, .. } in cases(protocol).filter(|case| case.name != RECORDED) {
        let report = run_walks(&request, Share::WHOLE).expect("walks");
        let [found] = &report.counterexamples[..] else { panic!("{name}: {}", report.sentence) };
        assert!(report.steps <= STEPS_MAX, "{name}: {} steps", report.steps);
        let Link { scenario, digest, .. } = link(&found.link);
        assert_eq!(request.properties, [found.property.as_str()], "{name}");
        let changes_membership = request.link.contains("servers=");
        assert!(changes_membership || !found.link.contains(":members"), "{name}: {}", found.link);
        let steps = length(&scenario);
        println!("{protocol} {name}: {steps} steps long, after {} steps of the search", report.steps);
        if shortest.iter().any(|(other, published, slack)| *other == name && steps > published + slack) {
            too_long.push(format!("{name}, {steps} steps: {}", found.link));
        }
        let run = Run::of(scenario);
        assert_eq!(digest, Some(run.digest.short()), "{name}");
        let result = run.verdicts.iter().find(|result| result.property.id == found.property).expect("a verdict");
        assert_eq!(result.verdict.word(), "violated", "{name}: {}", found.link);
    }
    assert!(too_long.is_empty(), "{too_long:#?}");
    let names: Vec<String> = cases(protocol).map(|case| case.name).collect();
    for (name, ..) in shortest {
        assert!(names.iter().any(|other| other == name), "{name} is not a mistake of {protocol}");
    }
}

#[test]
fn a_recorded_run_states_that_it_needs_five_servers() {
    for Case { name, parameter, mistake, scenario, .. } in PROTOCOLS.into_iter().flat_map(cases) {
        let (words, _) = Request::recorded(KNOWN, scenario.protocol, parameter, mistake).expect("a scenario");
        assert_eq!(words.en.contains("five servers"), name == RECORDED, "{name}");
    }
}

#[test]
fn a_search_starts_with_random_walks_where_they_apply() {
    let report = run_walks(&default_request("1/raft?mistake=length-only"), Share::WHOLE).expect("walks");
    assert_eq!(report.status, SearchStatus::Found);
    let report = run_walks(&default_request("1/raft"), Share::WHOLE).expect("walks");
    assert!(report.counterexamples.is_empty() && report.steps < STEPS_MAX / 50, "{} steps", report.steps);
    for text in ["1/raft?mistake=length-only&t=200ms", "1/raft?mistake=length-only&crash=s1@200ms", "1/2pc"] {
        assert_eq!(run_walks(&default_request(text), Share::WHOLE), None, "{text}");
    }
}

#[test]
fn any_number_of_workers_takes_the_same_walks() {
    let total = |workers| {
        let parts = Share::among(workers).filter_map(|share| run_walks(&default_request("1/paxos"), share));
        parts.fold((0, 0), |(walks, steps), part| (walks + part.runs, steps + part.steps))
    };
    assert_eq!([total(2), total(7)], [total(1); 2]);
}

#[test]
fn any_number_of_workers_finds_the_same_short_run() {
    let Case { request, .. } = cases("raft").find(|case| case.name == "cuts-always").expect("a mistake");
    let parameters = request.parameters(KNOWN).expect("a question");
    let counterexamples = |workers| {
        let parts: Vec<FaultInjectionReport> =
            Share::among(workers).filter_map(|share| run_walks(&request, share)).collect();
        let parts: Vec<(&FaultInjectionReport, bool)> = parts.iter().map(|part| (part, true)).collect();
        Exploring::together(&parts, &parameters).0.counterexamples
    };
    assert_eq!(counterexamples(3), counterexamples(1));
}

#[test]
fn the_mistakes_of_paxos_are_found_in_short_runs() {
    finds_every_mistake("paxos", PAXOS);
}

#[test]
fn correct_protocols_yield_no_counterexample() {
    for Case { name, parameter, mut scenario, .. } in PROTOCOLS.into_iter().flat_map(cases) {
        scenario.values.set(parameter.key, parameter.default());
        let properties = scenario.properties().collect();
        let parameters = SearchParameters {
            scenario,
            properties,
            stop_condition: StopCondition::First,
            steps_max: CORRECT_STEPS,
            share: Share::WHOLE,
        };
        let mut search = Search::new(parameters.without_timing_properties());
        search.run_slice(u64::MAX);
        let counterexample = search.found().first().map(|found| found.link().to_string());
        assert_eq!(counterexample, None, "{name} switched off");
    }
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_mistakes_of_multi_paxos_are_found_in_short_runs() {
        finds_every_mistake("multi-paxos", MULTI_PAXOS);
    }

    #[test]
    #[ignore = "release"]
    fn the_mistakes_of_raft_are_found_in_short_runs() {
        finds_every_mistake("raft", RAFT);
    }
}
