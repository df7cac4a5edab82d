//! Side-by-side comparison: mapping faults between protocols, finding the first difference, and metrics that match the
//! papers.

use faultline_catalogue::CATALOGUE;
use faultline_check::{Extent, Measure};
use faultline_figure::Resolved;
use faultline_figure::ShownRun;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::side_by_side::{carry, first_difference};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::{Anchor, MessageName};
use faultline_sim::time::Span;
use faultline_sim::topology::Position;
use faultline_sim::trace::{FaultIndex, NodeId, StepKind};

const EVENTS_MAX: u32 = 3_000;

fn run_of(id: &str) -> ShownRun {
    ShownRun::of(Catalogue(CATALOGUE).find(id).unwrap_or_else(|| panic!("no scenario {id}")).scenario())
}

fn cost(run: &ShownRun, id: &str) -> Measure {
    faultline_testkit::measure(run, id)
}

#[test]
fn two_phase_commit_metrics_match_the_paper() {
    let run = run_of("2pc-all-yes");
    let databases =
        run.topology.nodes.iter().filter(|node| matches!(node.position, Position::Service(_))).count() as u64;
    // Prepare, vote, commit and ack per participant (Mohan, Lindsay, Obermarck 1986), plus the client's request and
    // response.
    assert_eq!(cost(&run, "messages").value, Some(4 * databases + 2));
    // Four sequential messages: order, prepare, vote, result.
    assert_eq!(cost(&run, "round-trips").value, Some(4), "in halves");
    // Each participant forces its prepare and decision records, and the coordinator its commit record.
    assert!(cost(&run, "fsyncs").value >= Some(2 * databases + 1));
    for id in ["locks-held", "decision-time", "blocked"] {
        let cost = cost(&run, id);
        assert!(cost.value > Some(0) && cost.extent == Extent::Over, "{cost:?}");
    }
}

/// Waiters poll, and each Redlock poll goes to every master.
#[test]
fn polling_locks_cost_more_under_contention() {
    let per_acquisition = |lock: &str, clients: u64| {
        let link = format!("1/{lock}?clients={clients}&think=0ms&work=200ms&until=60s");
        let scenario =
            Link::read(&link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario;
        let run = ShownRun::of(scenario);
        let accepted = run.trace.messages.iter().filter(|message| message.name.kind == "accepted").count() as u64;
        assert_eq!(accepted, clients, "{link}: every client is served");
        cost(&run, "messages").value.unwrap_or(0) / clients
    };
    for (lock, uncontended) in [("memcached-lock", 8), ("redlock", 22)] {
        let costs = [1, 2, 4, 6].map(|clients| per_acquisition(lock, clients));
        assert_eq!(costs[0], uncontended, "{lock}: includes the write and its response");
        assert!(costs.is_sorted_by(|fewer, more| fewer < more), "{lock}: {costs:?}");
    }
    assert!(per_acquisition("redlock", 4) > per_acquisition("memcached-lock", 4));
}

#[test]
fn blocking_at_the_end_of_a_run_is_reported_as_ongoing() {
    let run = run_of("2pc-coordinator-dies");
    for id in ["locks-held", "decision-time", "blocked"] {
        assert_eq!(cost(&run, id).extent, Extent::GoesOn, "{id}");
    }
    assert_eq!(cost(&run, "round-trips").value, None, "the client gets no response");
}

#[test]
fn conflicting_decisions_diverge_forever() {
    let cost = cost(&run_of("2pc-heuristic"), "divergence");
    assert!(cost.extent != Extent::Over, "{cost:?}");
}

#[test]
fn runs_first_differ_after_the_dropped_message() {
    let run = run_of("2pc-all-yes");
    assert_eq!(first_difference(&run, &run_of("2pc-all-yes")), None);
    for message in run.trace.messages.iter().filter(|message| !message.connected) {
        let mut scenario = run.scenario.clone();
        scenario.faults.push(Fault::Drop { message: message.name });
        let other = ShownRun::of(scenario);
        let difference = first_difference(&run, &other).expect("a lost message changes the run");
        let sent = run.trace.steps[message.sent as usize].at;
        assert!(difference.at > sent, "nothing differs before the message is under way: {difference:?}");
        let (ours, theirs) = difference.events(&run, &other);
        assert!(ours.is_some() || theirs.is_some());
    }
}

#[test]
fn mapping_a_scenario_to_its_own_protocol_keeps_nodes_and_times() {
    for &(listed, ref run) in crate::catalogue::runs() {
        if run.len() > EVENTS_MAX {
            continue;
        }
        let carried = carry(run, listed.protocol);
        let id = listed.scenario_spec.id;
        let scenario = &carried.scenario;
        assert_eq!(scenario.seed, run.scenario.seed, "{id}");
        assert!(scenario.until >= run.scenario.until, "{id}: it runs at least as long");
        assert_eq!(scenario.values, run.scenario.values, "{id}: every parameter is shared");
        assert_eq!(scenario.faults.len() + carried.left_behind.len(), run.scenario.faults.len(), "{id}");
        for (fault, origin) in scenario.faults.iter().zip(&carried.origins) {
            let original = &run.scenario.faults[usize::from(*origin)];
            assert_eq!((fault.node(), fault.message()), (original.node(), original.message()), "{id}");
            if let Some(place) = fault.injection_point() {
                assert!(matches!(place, InjectionPoint::At(_)), "{id}: mapped faults have fixed times");
            }
        }
        for left in &carried.left_behind {
            assert!(!run.trace.applied(left.fault), "{id}: only an untriggered fault is left behind: {left:?}");
        }
    }
}

#[test]
fn timing_differences_are_distinguished_from_behavioural_ones() {
    let run = run_of("2pc-vote-lost");
    let protocol = CATALOGUE.iter().find(|protocol| protocol.id() != run.scenario.protocol.id());
    let other = carry(&run, *protocol.expect("there is something to compare with"));
    // A dropped vote aborts under both protocols, after different timeouts.
    let mut scenario = other.scenario.clone();
    scenario.until = Span::seconds(60);
    let difference = first_difference(&run, &ShownRun::of(scenario)).expect("the timeouts differ");
    assert!(difference.only_in_time, "{difference:?}");
    // Without faults, 2PC decides while 3PC runs another round.
    let run = run_of("2pc-all-yes");
    let other = ShownRun::of(carry(&run, *protocol.expect("there is something to compare with")).scenario);
    let difference = first_difference(&run, &other).expect("the third phase differs");
    assert!(!difference.only_in_time, "{difference:?}");
}

#[test]
fn a_fault_after_a_step_maps_to_the_next_microsecond() {
    let run = run_of("2pc-all-yes");
    let vote = run.trace.messages.iter().find(|message| message.name.kind == "yes").expect("a participant votes yes");
    let at = run.trace.steps[vote.ends[0] as usize].at;
    for (injection_point, carried_to) in [
        (InjectionPoint::Before(Anchor::Receives(vote.name)), at),
        (InjectionPoint::After(Anchor::Receives(vote.name)), at + Span::micros(1)),
    ] {
        let mut scenario = run.scenario.clone();
        scenario.faults.push(Fault::Crash { node: vote.name.to, injection_point });
        let run = ShownRun::of(scenario);
        let carried = carry(&run, run.scenario.protocol);
        assert_eq!(carried.scenario.faults[0].injection_point(), Some(InjectionPoint::At(carried_to)));
    }
}

#[test]
fn an_untriggered_fault_is_left_behind() {
    let run = run_of("2pc-all-yes");
    let never = run.trace.messages[0].name;
    let never = MessageName { ordinal: 99, ..never };
    let node = never.from;
    let mut scenario: Scenario = run.scenario.clone();
    let injection_point = InjectionPoint::After(Anchor::Sends(never));
    scenario.faults.push(Fault::Crash { node, injection_point });
    let run = ShownRun::of(scenario);
    assert!(!run.trace.steps.iter().any(|step| matches!(step.kind, StepKind::Inject(_))));
    let carried = carry(&run, run.scenario.protocol);
    assert_eq!((carried.scenario.faults.len(), carried.left_behind.len()), (0, 1));
}

fn omissions(link: &str) -> [Vec<String>; 2] {
    let link = Link::read(link, Catalogue(CATALOGUE)).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let run = ShownRun::of(link.scenario.clone());
    let figure = Resolved::of(&link, &run);
    figure.pair().expect("a pair").sides.map(|side| side.omitted.iter().map(|note| note.en.to_string()).collect())
}

#[test]
fn a_pair_names_the_faults_that_one_side_went_without() {
    for (query, why) in [
        ("drop=c:prepare.1:p1&view=compare&compare=tcc", "has no"),
        ("crash=p3@1ms&view=compare&compare=outbox", "has no counterpart"),
        ("drop=c:commit.1:p1*9&view=compare&compare=3pc", "never triggered"),
        ("crash=c@3ms&picture=pair&beside=tcc", "Only the other run"),
    ] {
        let [_, other] = omissions(&format!("1/2pc-all-yes?{query}"));
        assert!(matches!(&other[..], [note] if note.contains(why)), "{query}: {other:?}");
    }

    let [own, other] = omissions("1/2pc-coordinator-dies?view=compare&compare=tcc");
    assert!(own.is_empty() && other.is_empty(), "both runs have the crash");
    let [before, after] = omissions("1/2pc-all-yes?participants=2&picture=pair&beside=2pc-all-yes;crash=p3@1ms");
    assert_eq!(before.len() + after.len(), 1, "only one run has a third participant");
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn mapped_faults_keep_node_positions_and_unmapped_ones_are_listed() {
        for (number, (from, run)) in crate::catalogue::runs().iter().enumerate() {
            if run.len() > EVENTS_MAX {
                continue;
            }
            // Its pairs, plus one other protocol in rotation: all pairs would be quadratic.
            let rotating = CATALOGUE[number % CATALOGUE.len()].id();
            let others = CATALOGUE.iter().filter(|protocol| protocol.id() != from.protocol.id());
            for protocol in others
                .filter(|protocol| crate::catalogue::are_paired(from.protocol, **protocol) || protocol.id() == rotating)
            {
                let carried = carry(run, *protocol);
                let other = ShownRun::of(carried.scenario.clone());
                let id = from.scenario_spec.id;
                let position = |run: &ShownRun, node: NodeId| run.topology.nodes[node.index()].position;
                for (fault, origin) in carried.scenario.faults.iter().zip(&carried.origins) {
                    let original = &run.scenario.faults[usize::from(*origin)];
                    if let (Some(there), Some(here)) = (fault.node(), original.node()) {
                        assert_eq!(position(&other, there), position(run, here), "{id} to {}", protocol.id());
                    }
                }
                // Each fault either triggered in the other run or is listed as left behind, never both.
                let left = carried.left_behind_by(&other);
                for index in 0..run.scenario.faults.len() as FaultIndex {
                    let mapped = carried.origins.iter().position(|origin| *origin == index);
                    let applied = mapped.is_some_and(|mapped| other.trace.applied(mapped as FaultIndex));
                    assert_eq!(
                        applied,
                        !left.iter().any(|left| left.fault == index),
                        "{id} to {}: {index}",
                        protocol.id()
                    );
                }
                // The steps of the first difference are not earlier than its time.
                if let Some(difference) = first_difference(run, &other) {
                    for (run, step) in [(run, difference.ours), (&other, difference.theirs)] {
                        assert!(step.is_none_or(|step| run.trace.steps[step as usize].at >= difference.at), "{id}");
                    }
                }
            }
        }
    }
}
