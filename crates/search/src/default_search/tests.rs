use super::*;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_sim::time::{Instant, Span};

const KNOWN: Catalogue = Catalogue(CATALOGUE);

fn request(link: &str) -> Request {
    Request::of(&Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())))
}

fn begin(request: &Request) -> Search {
    Search::new(request, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()))
}

fn searched(request: &Request) -> Report {
    let mut search = begin(request);
    while !search.go_on(10_000) {}
    let report = search.report();
    report.counterexamples().for_each(replays);
    report
}

/// A counterexample's link is a run that violates its property.
fn replays(Counterexample { run: found, .. }: &Counterexample) {
    let link = Link::read(&found.link, KNOWN).unwrap_or_else(|bad| panic!("{}: {}", found.link, bad.sentence()));
    let run = Run::of(link.scenario);
    let judged = run.verdicts.iter().find(|judged| judged.property.id == found.property).expect("a verdict");
    assert!(["violated", "not-yet"].contains(&judged.verdict.word()), "{}", found.link);
    assert_eq!(link.digest, Some(run.digest.short()), "{}", found.link);
}

#[test]
fn a_negative_result_begins_with_the_fault_that_never_triggered() {
    let late = Request { from: Some(Instant::START + Span::seconds(1)), ..request("1/idempotent-request") };
    assert!(searched(&late).is_complete());
    let link = request("1/idempotent-request?drop=s1:charge.7:db").link;
    let report = searched(&Request { link, ..late });
    let warning = report.untriggered.as_ref().expect("a warning");
    assert!(warning.en.ends_with("never triggered: that message is never sent in this run."), "{warning}");
    assert!(report.summary.en.starts_with(&*warning.en) && !report.is_complete(), "{}", report.summary);
}

#[test]
fn one_fault_violates_the_headline_property_of_these_designs() {
    for (link, property) in [
        ("redis-lock-pause?faults=none", "no-stale-write"),
        // The playhead is past the payment.
        ("1/idempotent-request?way=charge-first&t=9ms", "charged-once"),
        // A liveness property.
        ("cache-beside-database", "cache-agrees"),
    ] {
        let report = searched(&request(link));
        let answer = report.answer.as_ref().unwrap_or_else(|| panic!("{link}: {}", report.summary));
        assert_eq!((report.status, &answer.run.property[..]), (Status::Found, property), "{link}");
        assert_eq!(answer.run.added.iter().filter(|fault| !fault.starts_with("restart=")).count(), 1, "{link}");
    }
}

#[test]
fn a_search_from_an_instant_injects_nothing_before_it() {
    let from = Some(Instant::START + Span::seconds(1));
    let report = searched(&Request { from, ..request("1/idempotent-request?way=charge-first") });
    assert_eq!((report.status, report.has_violation(), report.coverage.from), (Status::Complete, false, from));
    assert!(report.summary.en.contains("after 1 s"), "{}", report.summary);
}

#[test]
fn a_violation_of_the_run_itself_is_reported_first() {
    let report = searched(&request("cache-beside-database-late-fill"));
    assert_eq!(report.already[0].run.property, "cache-agrees");
    assert!(report.summary.en.starts_with("This run already violates"), "{}", report.summary);
}

#[test]
fn a_search_that_is_cut_off_is_incomplete_and_lists_what_is_left() {
    let properties = vec!["agreement".to_owned()];
    let report = searched(&Request { steps_max: 3_000, properties, ..request("2pc") });
    assert_eq!((report.status, report.has_violation()), (Status::Incomplete, false));
    assert!(report.summary.en.starts_with("Incomplete") && report.summary.zh.starts_with("搜索未完成"));
    let own = report.coverage.kinds.iter().find(|kind| kind.key == "do.force-abort").expect("the protocol's own fault");
    assert!(own.left > 0);
}

#[test]
fn lost_data_ranks_above_a_request_that_timed_out() {
    let properties = ["one-leader", "available", "writes-kept"].map(str::to_owned).to_vec();
    let report =
        searched(&Request { steps_max: 60_000, properties, ..request("leader-follower-leader-dies?faults=none") });
    let order: Vec<&str> = report.counterexamples().map(|found| &found.run.property[..]).collect();
    assert_eq!(order, ["writes-kept", "available"]);
}

#[test]
fn the_result_does_not_depend_on_the_slices() {
    let request = request("redis-lock-pause?faults=none");
    let mut search = begin(&request);
    while !search.go_on(1) {}
    assert_eq!(search.report(), searched(&request));
}

#[test]
fn protocols_declare_only_properties_and_timeouts_that_they_have() {
    for protocol in CATALOGUE {
        for id in protocol.service_properties() {
            assert!(protocol.properties().iter().any(|property| property.id == *id), "{}: {id}", protocol.id());
        }
        for key in protocol.key_timeouts() {
            assert!(protocol.parameters().iter().any(|parameter| parameter.key == *key), "{}: {key}", protocol.id());
        }
    }
}

mod full {
    use super::*;

    /// The scenarios whose violation the search does not rediscover. `docs/searches.md` lists them.
    const MISSES: &[&str] = &[
        "tcc-mistake-delete-on-duplicate",
        "redis-lock-flush-all",
        "peak-shaving-paid-and-closed",
        "partitioned-register-slow-clock",
        "multi-paxos-slow-clock",
        "multi-paxos-mistake-notice-without-number",
        "raft-lease-slow-clock",
        "raft-members-at-once",
    ];

    /// What a scenario with one or two faults is known to violate: its headline property, or else any of the others.
    fn known_violations(listed: Listed) -> Vec<&'static str> {
        let is_violated = |id: &&str| listed.expected(id).is_some_and(|expected| expected.word() == "violated");
        let violated: Vec<_> = listed.scenario().properties().map(|property| property.id).filter(is_violated).collect();
        match listed.entry.faults.len() {
            1 | 2 if violated.contains(&listed.entry.about) => vec![listed.entry.about],
            1 | 2 => violated,
            _ => Vec::new(),
        }
    }

    fn is_rediscovered(listed: Listed, known: &[&str]) -> bool {
        let mut link = Link { entry: Some(listed.entry), ..Link::of(listed.scenario()) };
        link.scenario.faults.clear();
        let mut search = begin(&Request::of(&link));
        loop {
            let is_over = search.go_on(20_000);
            if let Some(found) = search.report().counterexamples().find(|it| known.contains(&&it.run.property[..])) {
                replays(found);
                return true;
            } else if is_over {
                return false;
            }
        }
    }

    #[test]
    fn the_default_search_rediscovers_the_violations_of_the_catalogue() {
        let scenarios = KNOWN.entries().map(|listed| (listed, known_violations(listed)));
        let scenarios: Vec<_> = scenarios.filter(|(_, known)| !known.is_empty()).collect();
        let missed = scenarios.iter().filter(|(listed, known)| !is_rediscovered(*listed, known));
        let missed: Vec<&str> = missed.map(|(listed, _)| listed.entry.id).collect();
        println!("{} of {} rediscovered", scenarios.len() - missed.len(), scenarios.len());
        assert_eq!(missed, MISSES);
        assert!(missed.len() * 20 <= scenarios.len(), "fewer than 95 %");
        let documented = include_str!("../../../../docs/searches.md");
        assert!(MISSES.iter().all(|id| documented.contains(id)), "docs/searches.md lacks a miss");
    }
}
