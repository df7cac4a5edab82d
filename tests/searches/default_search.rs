//! The default search: its reports, and which of the catalogue's violations it rediscovers.
//!
//! What the known misses take:
//!
//! - `partitioned-register-slow-clock`, `multi-paxos-slow-clock`, `raft-lease-slow-clock`: a slow clock, then a
//!   partition.
//! - `redis-lock-flush-all`: FLUSHALL, then a pause.
//! - `tcc-mistake-delete-on-duplicate`: a slow link and a duplicated message.
//! - `paxos?mistake=reuse-number`: two crashes, a partition and a duplicated message.
//! - `multi-paxos?mistake=change-at-once`, `raft?own-entry-first=off`: a membership change and several elections.
//! - `raft?mistake=old-answers-counted`: five servers and 21 steps.

use crate::searches::KNOWN;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::default_search::{Search, Status};
use faultline_search::fault_injection::Counterexample;
use faultline_search::markdown::Review;
use faultline_search::{Request, STEPS_DEFAULT};
use faultline_search::{Search as _, Verdict, Verdicts};
use faultline_sim::time::{Instant, Span};
use faultline_text::{Language, Text};

fn request(link: &str) -> Request {
    Request::of(&Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())))
}

fn begin(request: &Request) -> Search {
    Search::new(request, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()))
}

fn searched(request: &Request) -> DefaultSearchReport {
    let mut search = begin(request);
    while !search.advance(10_000) {}
    let report = search.report();
    report.counterexamples().for_each(|found| replays(&found.run));
    report
}

/// A counterexample's link is a run that violates its property.
fn replays(found: &Counterexample) {
    let link = Link::read(&found.link, KNOWN).unwrap_or_else(|bad| panic!("{}: {}", found.link, bad.sentence()));
    let run = Run::of(link.scenario);
    let result = run.verdicts.iter().find(|result| result.property.id == found.property).expect("a verdict");
    assert!(["violated", "not-yet"].contains(&result.verdict.word()), "{}", found.link);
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
fn a_fault_right_after_another_violation_does_not_wait_for_the_proofs() {
    // A partition leaves a message on one broker, which then loses its disk.
    let report = searched(&request("1/kafka-replication"));
    assert!(report.headline_violation().is_some(), "{}", report.summary);
    assert!(report.steps < STEPS_DEFAULT / 2, "{} steps", report.steps);
}

#[test]
fn one_fault_violates_the_headline_property_of_these_designs() {
    for (link, property) in [
        ("redis-lock-pause?faults=none", "no-stale-write"),
        // The playhead is past the payment.
        ("1/idempotent-request?strategy=charge-first&t=9ms", "charged-once"),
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
    let report = searched(&Request { from, ..request("1/idempotent-request?strategy=charge-first") });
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
    let crashes = report.coverage.kinds.iter().find(|kind| kind.key == "crash").expect("a kind of fault");
    assert!(crashes.left > 0 && report.can_go_further);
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
fn a_search_that_keeps_going_has_a_verdict_for_every_property() {
    let request = Request { steps_max: 200_000, ..request("redis-lock-watchdog") };
    let verdict = |request: &Request| searched(request).verdicts.row("no-stale-write").map(|row| row.verdict);
    assert_eq!(verdict(&request), Some(Verdict::NotChecked));
    assert_eq!(verdict(&Request { keeps_going: true, ..request }), Some(Verdict::Violated));
}

#[test]
fn a_restarted_redis_defeats_fencing_by_repeating_a_token() {
    let report = searched(&request("redis-lock-pause?fencing=on"));
    let found = report.headline_violation().unwrap_or_else(|| panic!("{}", report.summary));
    assert!(found.run.why.en.ends_with("fencing token 1 was issued twice"), "{}", found.run.why);
}

#[test]
fn a_node_also_crashes_while_it_is_idle() {
    // The database has nothing to do while a worker runs its job, and the job is shorter than any timeout.
    let properties = vec!["one-worker".to_owned()];
    let report = searched(&Request { properties, ..request("1/database-locks?lock=skip-locked&until=8s") });
    assert!(report.headline_violation().is_some(), "{}", report.summary);
}

#[test]
fn a_review_links_its_counterexamples_and_keeps_text_from_acting_as_markup() {
    let scenario = Link::read("redis-lock-pause?faults=none", KNOWN).unwrap().scenario;
    let review = Review {
        title: &Text::same("a | [b](c) <i>\n# d"),
        scenario: &scenario,
        url: "https://example.org/(x)",
        verdicts: &searched(&request("redis-lock-pause?faults=none")).verdicts,
        limits: &[&Text::same("Snapshots.")],
        counterexample_url: &|found| format!("#{}", found.link),
        language: Language::English,
    };
    let markdown = review.to_markdown();
    assert!(markdown.starts_with(r"### [a \| \[b\](c) \<i\> \# d](https://example.org/%28x%29)"), "{markdown}");
    let row = markdown.lines().find(|line| line.starts_with("| ✗ No stale write")).expect("a row");
    assert!(row.contains("| [violated](#1/redis-lock?") && row.contains(" Faults: "), "{row}");
    assert!(
        markdown.contains("\n\nAssumes up to 2 faults") && markdown.ends_with("**Not modelled**\n\n- Snapshots.\n")
    );
}

#[test]
fn the_result_does_not_depend_on_the_slices() {
    let request = request("redis-lock-pause?faults=none");
    let mut search = begin(&request);
    while !search.advance(1) {}
    assert_eq!(search.report(), searched(&request));
}

#[test]
fn protocols_declare_only_properties_faults_and_timeouts_that_they_have() {
    for protocol in CATALOGUE {
        for id in protocol.service_properties() {
            assert!(protocol.properties().iter().any(|property| property.id == *id), "{}: {id}", protocol.id());
        }
        let values = faultline_scenario::Scenario::of(*protocol).values;
        for key in protocol.assumptions(&values, &protocol.topology(&values)).excluded {
            assert!(protocol.custom_faults().iter().any(|own| own.key == key), "{}: {key}", protocol.id());
        }
        for key in protocol.key_timeouts() {
            assert!(protocol.parameters().iter().any(|parameter| parameter.key == *key), "{}: {key}", protocol.id());
        }
    }
}

/// MySQL's manual: after its timeout the source replicates asynchronously, however many replicas it has.
#[test]
fn semi_sync_with_two_replicas_loses_a_write_after_its_fallback() {
    let report = searched(&request("leader-follower-semi-sync?faults=none&followers=2"));
    assert!(report.headline_violation().is_some(), "{}", report.summary);
}

mod release {
    use super::*;

    /// The scenarios whose violation the search does not rediscover. `docs/internals/search-algorithms.md` lists them.
    const MISSES: &[&str] = &[
        "tcc-mistake-delete-on-duplicate",
        "redis-lock-flush-all",
        "partitioned-register-slow-clock",
        "multi-paxos-slow-clock",
        "raft-lease-slow-clock",
    ];

    /// Those where it ends at a violation of the headline property, and finds the known one only if it keeps going.
    const FOUND_LATER: &[&str] = &["load-balancer-balancer-dies"];

    /// The deliberate mistakes that it does not find.
    const MISSED_MISTAKES: [&str; 4] = [
        "paxos?mistake=reuse-number",
        "multi-paxos?mistake=change-at-once",
        "raft?own-entry-first=off",
        "raft?mistake=old-answers-counted",
    ];

    /// What a scenario with one or two faults is known to violate: its headline property, or else any of the others.
    fn known_violations(listed: Listed) -> Vec<&'static str> {
        let is_violated = |id: &&str| listed.expected(id).is_some_and(|expected| expected.word() == "violated");
        let violated: Vec<_> = listed.scenario().properties().map(|property| property.id).filter(is_violated).collect();
        match listed.scenario_spec.faults.len() {
            1 | 2 if violated.contains(&listed.scenario_spec.about) => vec![listed.scenario_spec.about],
            1 | 2 => violated,
            _ => Vec::new(),
        }
    }

    fn without_faults(listed: Listed) -> Request {
        let mut link = Link { scenario_spec: Some(listed.scenario_spec), ..Link::of(listed.scenario()) };
        link.scenario.faults.clear();
        Request::of(&link)
    }

    /// Whether the search violates one of these properties, inside or beyond the assumptions.
    fn finds(request: &Request, known: &[&str]) -> bool {
        let mut search = begin(request);
        loop {
            let is_over = search.advance(20_000);
            let Verdicts { rows, beyond, .. } = search.verdicts();
            let inside = rows.iter().filter_map(|row| row.counterexample.as_ref());
            let mut both = inside.chain(beyond.iter().map(|beyond| &beyond.counterexample));
            if let Some(found) = both.find(|it| known.contains(&&it.property[..])) {
                replays(found);
                return true;
            } else if is_over {
                return false;
            }
        }
    }

    #[test]
    #[ignore = "release"]
    fn the_default_search_finds_the_deliberate_mistakes_of_consensus() {
        let mut count = 0;
        let mut missed = Vec::new();
        for protocol in ["paxos", "multi-paxos", "raft"].map(|id| KNOWN.protocol(id).expect("a protocol")) {
            for parameter in protocol.parameters() {
                for mistake in parameter.mistakes() {
                    let (scenario, _) = Request::of_mistake(KNOWN, protocol, parameter, mistake);
                    count += 1;
                    if !finds(&Request::of(&Link::of(scenario)), mistake.breaks.as_slice()) {
                        missed.push(format!("{}?{}={}", protocol.id(), parameter.key, mistake.key));
                    }
                }
            }
        }
        assert!(count > 50);
        assert_eq!(missed, MISSED_MISTAKES);
        assert!(missed.iter().all(|key| include_str!("../../docs/internals/search-algorithms.md").contains(key)));
    }

    #[test]
    #[ignore = "release"]
    fn the_default_search_rediscovers_the_violations_of_the_catalogue() {
        let scenarios = KNOWN.scenarios().map(|listed| (listed, known_violations(listed)));
        let scenarios = scenarios.filter(|(_, known)| !known.is_empty());
        let mut missed = Vec::new();
        let mut found_later = Vec::new();
        for (listed, known) in scenarios {
            let request = without_faults(listed);
            if finds(&request, &known) {
                continue;
            }
            if !known.contains(&listed.scenario_spec.about) && finds(&Request { keeps_going: true, ..request }, &known)
            {
                found_later.push(listed.scenario_spec.id);
            } else {
                missed.push(listed.scenario_spec.id);
            }
        }

        assert_eq!((&missed[..], &found_later[..]), (MISSES, FOUND_LATER));
        let documented = include_str!("../../docs/internals/search-algorithms.md");
        for id in MISSES.iter().chain(FOUND_LATER) {
            assert!(documented.contains(id), "docs/internals/search-algorithms.md lacks {id}");
        }
    }

    #[test]
    #[ignore = "release"]
    fn correct_protocols_have_no_violation_inside_their_assumptions() {
        for id in ["paxos", "multi-paxos", "raft", "zab", "2pc", "tcc"] {
            let report = searched(&request(&format!("1/{id}")));
            assert!(!report.has_violation(), "{id}: {}", report.summary);
        }
    }

    /// Kafka's design notes: a committed message survives only while one in-sync replica does.
    #[test]
    #[ignore = "release"]
    fn kafka_with_one_in_sync_replica_loses_a_message_with_its_disk() {
        let report = searched(&request("kafka-replication-acks-all?min-isr=1"));
        let found = report.headline_violation().unwrap_or_else(|| panic!("{}", report.summary));
        assert!(found.run.added.iter().any(|fault| fault.ends_with("lose-disk")), "{:?}", found.run.added);
    }
}
