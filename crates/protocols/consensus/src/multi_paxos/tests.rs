//! Tests of recovery and mistakes against tables (`tests/vectors/consensus`), and under random faults.

use super::MultiPaxos;
use super::log::{Command, Proposal, Reports};
use super::properties::{ONE_COMMAND, SAME_ORDER};
use super::settings::Mistake;
use faultline_check::Verdict;
use faultline_components::consensus::{Number, Request};
use faultline_protocol::parameter::Choices;
use faultline_protocol::prelude::*;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_testkit::rows;
use proptest::prelude::*;

fn number(text: &str) -> u32 {
    text.parse().unwrap_or_else(|_| panic!("{text} is a number"))
}

/// `a` is a client's command.
fn command(text: &str) -> Command {
    match text {
        "no-op" => Command::Nothing,
        letter => Command::Add(Request { client: NodeId(0), number: u32::from(letter.as_bytes()[0]) }),
    }
}

#[test]
fn a_new_leader_recovers_reported_commands() {
    let mut count = 0;
    for row in rows(include_str!("../../../../../tests/vectors/consensus/multipaxos_recovery.csv")) {
        let first = number(row[0]);
        let mut reports = Reports::default();
        for report in row[1].split([' ', '|']).filter_map(|report| report.split_once('=')) {
            let slot = number(report.0);
            let (round, name) = report.1.split_once(':').expect("a number and a command");
            let number = Number { round: number(round), proposer: 1 };
            reports.add(slot, Proposal { number, command: command(name) });
        }
        let recovered: Vec<Command> = (first..).map_while(|slot| reports.command(slot)).collect();
        let expected = row[2].split(' ').filter_map(|slot| slot.split_once('='));
        let expected: Vec<(u32, Command)> = expected.map(|(slot, name)| (number(slot), command(name))).collect();
        assert_eq!((first..).zip(recovered.iter().copied()).collect::<Vec<_>>(), expected, "{row:?}");
        assert_eq!(first + recovered.len() as u32, number(row[3]), "{row:?}");
        count += 1;
    }
    assert_eq!(count, 5);
}

/// Each mistake violates the property that a search over two rounds found.
#[test]
fn each_mistake_violates_the_tabulated_property() {
    let known = [
        ("notice names a slot", Mistake::NoticeWithoutNumber),
        ("new leader looks only at what it accepted itself", Mistake::OwnReportOnly),
        ("acceptor reports nothing", Mistake::ChosenNotReported),
        ("leader counts itself", Mistake::CountsItselfAlways),
        ("accepted entries lost", Mistake::AcceptedForgotten),
    ];
    let mut count = 0;
    for row in rows(include_str!("../../../../../tests/vectors/consensus/multipaxos_mistakes.csv")) {
        let (_, mistake) = known.iter().find(|(begins, _)| row[0].starts_with(begins)).expect("a known mistake");
        let choice = Mistake::ALL.iter().find(|choice| choice.key == mistake.key()).expect("a choice");
        let broken = if row[4].contains("applied") { SAME_ORDER } else { ONE_COMMAND };
        assert_eq!(choice.breaks, Some(broken.id), "{row:?}");
        count += 1;
    }
    assert_eq!(count, known.len());
}

/// A random fault in the first seconds, in link syntax.
fn any_fault() -> impl Strategy<Value = String> {
    let server = || prop::sample::select(vec!["s1", "s2", "s3"]);
    let kind = prop::sample::select(vec!["accept.1", "accept.2", "accepted.1", "promise", "prepare", "heartbeat"]);
    let pair = prop::sample::select(vec![("s1", "s2"), ("s1", "s3"), ("s2", "s1"), ("s2", "s3"), ("s3", "s1")]);
    let message = (kind, pair).prop_map(|(kind, (from, to))| format!("{from}:{kind}:{to}"));
    let partition =
        prop::sample::select(vec!["partition=s1/s2,s3", "partition=c1,s1/s2,s3", "oneway=s2,s3/s1", "partition=s2/s3"]);
    let millis = || prop_oneof![200u32..450, 200u32..2_000];
    prop_oneof![
        (server(), millis()).prop_map(|(server, at)| format!("crash={server}@{at}ms")),
        (server(), millis(), 0u32..3).prop_map(|(server, at, kept)| format!("power={server}@{at}ms~{kept}")),
        (server(), millis()).prop_map(|(server, at)| format!("restart={server}@{at}ms")),
        (server(), millis()).prop_map(|(server, at)| format!("do={server}@{at}ms:stand")),
        (partition, millis(), millis())
            .prop_map(|(partition, at, duration)| format!("{partition}@{at}ms+{duration}ms")),
        message.clone().prop_map(|message| format!("drop={message}")),
        (message, millis()).prop_map(|(message, by)| format!("delay={message}+{by}ms")),
        (server(), millis(), 1u32..=3, 3u32..=5)
            .prop_map(|(server, at, first, last)| { format!("do={server}@{at}ms:members.{first}.{last}") }),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    /// Safety holds under any faults, and every request completes after recovery.
    #[test]
    fn random_faults_violate_no_property(
        faults in prop::collection::vec(any_fault(), 0..7),
        seed in 0u64..1_000,
        clients in 1u32..=3,
        snapshot in 0u32..3,
        reads in prop::sample::select(vec!["majority", "lease", "log"]),
        window in 1u32..=4,
    ) {
        static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<MultiPaxos>()];
        let restarts = ["s1", "s2", "s3"].map(|server| format!("restart={server}@4s"));
        let faults = [&faults[..], &restarts].concat().join("&");
        let group = format!("servers=5&members=3&open-slots={window}");
        let load = format!("clients={clients}&queries=4&snapshot={snapshot}&reads={reads}");
        let query = format!("{group}&{load}&seed={seed}&until=9s&{faults}");
        let link = Link::read(&format!("1/multi-paxos?{query}"), Catalogue(ONLY));
        let run = Run::of(link.unwrap_or_else(|bad| panic!("{query}: {}", bad.sentence())).scenario);
        for checked in &run.verdicts {
            prop_assert!(checked.verdict == Verdict::Holds, "{}: {:?}", checked.property.id, checked.verdict);
        }
    }
}
