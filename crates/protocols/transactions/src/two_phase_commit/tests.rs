//! Tests of 2PC: blocking, message and fsync counts, state size and random faults.

use super::TwoPhaseCommit;
use super::coordinator::Coordinator;
use super::participant::Participant;
use crate::components::atomic_commitment::{CLIENT, COORDINATOR, participants, property};
use crate::tests::{self as support, verdict};
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::Run;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::recorder::Silent;
use faultline_sim::trace::Ending;
use proptest::prelude::*;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<TwoPhaseCommit>()];

fn run(parameters: &[(&str, &str)], faults: &[&str]) -> Run {
    support::seeded(ONLY[0], 1, parameters, faults, Span::seconds(120))
}

/// How many messages of these kinds were sent between the coordinator and the participants.
fn count(run: &Run, kinds: &[&str]) -> usize {
    let among = |message: &&faultline_sim::trace::Message| message.name.from != CLIENT && message.name.to != CLIENT;
    run.trace.messages.iter().filter(among).filter(|message| kinds.contains(&message.name.kind)).count()
}

const ALL_KINDS: &[&str] =
    &["begin-commit", "prepare", "yes", "no", "commit", "abort", "ack", "inquire", "recover", "heuristic"];

/// How many fsyncs began at any node before the coordinator's decision was durable, and how many in all.
fn forced_writes(run: &Run) -> (usize, usize) {
    let fsyncs =
        |steps: &[faultline_sim::trace::Step]| steps.iter().filter(|step| step.kind == StepKind::Fsync).count();
    let decided = run.trace.steps.iter().position(|step| match step.kind {
        StepKind::Durable(record) => run.trace.local(record).name.kind.starts_with("decided-"),
        _ => false,
    });
    (fsyncs(&run.trace.steps[..decided.unwrap_or(0)]), fsyncs(&run.trace.steps))
}

#[test]
fn a_coordinator_crash_leaves_all_participants_in_doubt_with_locks_held() {
    use faultline_sim::show::ConditionKind;
    let run = Run::of(Catalogue(ONLY).scenarios().next().expect("there is one").scenario());
    let scene = run.scene(run.len() - 1);
    for participant in participants(3) {
        let kinds: Vec<ConditionKind> =
            scene.nodes[participant.index()].conditions.iter().map(|condition| condition.kind).collect();
        assert_eq!(kinds, [ConditionKind::Holds, ConditionKind::InDoubt]);
    }
    assert!(scene.nodes[COORDINATOR.index()].role_status.is_none(), "the coordinator is down");
}

#[test]
fn a_coordinator_restart_unblocks_the_participants_without_a_timeout() {
    let mut scenario = Catalogue(ONLY).scenarios().next().expect("there is one").scenario();
    let topology = TwoPhaseCommit.topology(&scenario.values);
    scenario.faults.push(Notation::new(ONLY[0], &topology).fault("restart=c@3.003s").expect("a fault"));
    let run = Run::of(scenario);
    assert!(
        run.verdicts.iter().all(|result| result.verdict == Verdict::Holds),
        "xa_recover resolves the order at once"
    );
}

#[test]
fn without_faults_a_commit_costs_four_messages_for_each_database() {
    for databases in 1..=8 {
        let count_text = databases.to_string();
        for presumption in ["none", "abort"] {
            let run = run(&[("participants", &count_text), ("presumption", presumption)], &[]);
            assert_eq!(run.ending, Ending::Quiescent);
            assert_eq!(count(&run, ALL_KINDS), 4 * databases, "4N");
            for kind in ["prepare", "yes", "commit", "ack"] {
                assert_eq!(count(&run, &[kind]), databases, "{kind}");
            }
            assert_eq!(forced_writes(&run), (databases + 1, 2 * databases + 1), "prepared, decision; committed");
        }
    }
}

#[test]
fn a_participant_initiated_commit_takes_three_n_minus_one_messages() {
    for databases in 1..=8 {
        let run = run(&[("participants", &databases.to_string()), ("initiator", "participant")], &[]);
        assert_eq!(count(&run, ALL_KINDS), 3 * databases - 1 + databases, "Gray–Lamport: 3N − 1, then our acks");
        assert_eq!(count(&run, ALL_KINDS) + 1, 4 * databases, "one fewer than when the coordinator begins");
        assert_eq!(count(&run, &["begin-commit"]), 1);
        assert_eq!(count(&run, &["prepare"]), databases - 1);
        assert_eq!(count(&run, &["yes"]), databases - 1);
        assert_eq!(count(&run, &["commit"]), databases);
        assert_eq!(forced_writes(&run).0, databases + 1, "Gray–Lamport: N + 1 stable writes");
        assert_eq!(verdict(&run, property::ANSWERED), "holds");
    }
}

#[test]
fn presumed_abort_saves_messages_and_fsyncs() {
    for databases in 2..=8 {
        let count_text = databases.to_string();
        let forced = run(&[("participants", &count_text), ("refuse", "p2")], &[]);
        assert_eq!(count(&forced, ALL_KINDS), 4 * databases, "prepare, vote, abort, ack");
        let presumed = run(&[("participants", &count_text), ("refuse", "p2"), ("presumption", "abort")], &[]);
        assert_eq!(count(&presumed, ALL_KINDS), 3 * databases - 1, "no acks, and no abort to the no voter");
        assert_eq!(forced_writes(&presumed).1, databases - 1, "only the prepared records of the yes voters");
        for run in [forced, presumed] {
            assert!(run.verdicts.iter().all(|result| result.verdict == Verdict::Holds));
        }
    }
}

/// Regression test. The end record is not durable at once, and in that window the coordinator mistook a stale inquiry
/// for one about an unknown transaction.
#[test]
fn a_stale_inquiry_about_a_commit_is_not_answered_with_abort() {
    let faults = ["crash=p2@after:yes.1:c", "restart=p2@3.6ms", "delay=p2:inquire.1:c+20ms"];
    let run = run(&[], &faults);
    assert_eq!(count(&run, &["inquire"]), 1);
    assert_eq!(count(&run, &["abort"]), 0);
    assert!(run.verdicts.iter().all(|result| result.verdict == Verdict::Holds));
}

#[test]
fn a_long_run_keeps_every_state_small() {
    let parameters = [("orders", "2000"), ("at-once", "8"), ("rows", "8"), ("latency-model", "uniform")];
    let long = Run::of(support::scenario_with(ONLY[0], &parameters, &[], Span::seconds(3_600)));
    assert_eq!(long.ending, Ending::Quiescent);
    for result in &long.verdicts {
        assert_eq!(result.verdict, Verdict::Holds, "{}", result.property.id);
    }
    let topology = TwoPhaseCommit.topology(&long.scenario.values);
    let until = Instant::START + long.scenario.until;
    let mut driver = Driver::new(&topology, long.scenario.seed, &[], until, Limits::default());
    let mut largest = 0;
    while driver.advance(&mut Silent).is_none() {
        // Encoding takes most of the time, and a state that grows stays large.
        if !driver.steps().is_multiple_of(13) {
            continue;
        }
        for node in driver.nodes() {
            if let Some((Some(participant), stored)) = look::<Participant>(&**node) {
                largest = largest.max(encoded(participant) + encoded(stored));
            } else if let Some((Some(coordinator), log)) = look::<Coordinator>(&**node) {
                largest = largest.max(encoded(coordinator) + encoded(log));
            }
        }
    }
    assert!(largest < 2_048, "{largest} bytes");
}

fn encoded(state: &impl serde::Serialize) -> usize {
    postcard::to_allocvec(state).expect("plain data").len()
}

/// A random fault in link syntax.
fn any_fault() -> impl Strategy<Value = String> {
    let messages = [
        "c:prepare.1:p1",
        "c:prepare.2:p2",
        "p1:yes.1:c",
        "p3:yes.2:c",
        "p2:no.1:c",
        "c:commit.1:p2",
        "c:abort.1:p1",
        "p1:ack.1:c",
        "p2:inquire.1:c",
        "c:commit.1:p2*2",
    ];
    support::any_fault(&["cl", "c", "p1", "p2", "p3"], &messages, &["partition=cl,c,p1/p2,p3", "oneway=p1,p2/c"])
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    /// No combination of message, process, power, network and clock faults violates atomicity.
    #[test]
    fn no_fault_violates_a_safety_property(
        faults in prop::collection::vec(any_fault(), 0..8),
        seed in 0u64..1_000,
        orders in 1u32..5,
        refuse in prop::sample::select(vec!["none", "p1", "p2"]),
        presumption in prop::sample::select(vec!["none", "abort"]),
        initiator in prop::sample::select(vec!["coordinator", "participant"]),
        latency in prop::sample::select(vec!["fixed", "uniform", "long-tailed"]),
        inquiry in prop::sample::select(vec!["on", "off"]),
    ) {
        let orders = orders.to_string();
        let parameters = [
            ("orders", orders.as_str()), ("at-once", "3"), ("rows", "2"), ("refuse", refuse),
            ("presumption", presumption), ("initiator", initiator), ("latency-model", latency),
            ("inquiry", inquiry), ("vote-timeout", "50ms"), ("lock-wait", "30ms"), ("answer-timeout", "100ms"),
            ("decision-retry", "20ms"), ("inquiry-retry", "25ms"),
        ];
        support::is_safe(&support::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(5)))?;
    }

    /// Once the nodes restart and the network heals, no participant stays in doubt, and stock and payments match.
    #[test]
    fn every_transaction_terminates_once_the_faults_stop(
        faults in prop::collection::vec(any_fault(), 0..6),
        seed in 0u64..1_000,
        presumption in prop::sample::select(vec!["none", "abort"]),
        initiator in prop::sample::select(vec!["coordinator", "participant"]),
    ) {
        let parameters = [
            ("orders", "3"), ("at-once", "3"), ("rows", "2"), ("presumption", presumption),
            ("initiator", initiator), ("vote-timeout", "50ms"), ("lock-wait", "30ms"), ("answer-timeout", "100ms"),
            ("decision-retry", "20ms"), ("inquiry-retry", "25ms"),
        ];
        let mut faults: Vec<&str> =
            faults.iter().map(String::as_str).filter(|fault| !fault.contains("=cl@")).collect();
        faults.extend(["restart=c@10s", "restart=p1@10s", "restart=p2@10s", "restart=p3@10s"]);
        support::is_settled(&support::seeded(ONLY[0], seed, &parameters, &faults, Span::seconds(60)))?;
    }
}
