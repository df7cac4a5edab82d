//! Conformance of the broker to Kafka's test vectors (`tests/vectors/data`), fault tolerance and throughput.

use super::OrderedRequests;
use super::message::{Action, BrokerMessage, Message, Step};
use super::properties::property::{ALL_APPLIED, IN_ORDER};
use super::settings::{Guard, Strategy, instance};
use super::tables::{Row, writes};
use crate::tests::{FAMILY, scenario};
use faultline_check::Verdict;
use faultline_components::broker::partitioned::group::{Group, Phase, Refusal};
use faultline_components::broker::partitioned::partitioner::Partitioner::{Crc32, Murmur2};
use faultline_components::broker::partitioned::sequences::{Admission, Batch, Sequences};
use faultline_components::store::{Log, Tables};
use faultline_protocol::prelude::*;
use faultline_protocol::scenario::SuggestedChange;
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_scenario::window::long_enough;
use faultline_testkit::stocked;
use faultline_testkit::{Player, holds, table};

#[test]
fn partitioners_match_the_java_client_and_librdkafka() {
    for [key, _, hash, expected @ .., _] in
        table::<11>(include_str!("../../../../../tests/vectors/data/kafka_murmur2.csv"))
    {
        assert_eq!(Murmur2.hash(key.as_bytes()).to_string(), hash, "{key}");
        let cases = [(Murmur2, 3), (Murmur2, 6), (Murmur2, 7), (Murmur2, 12), (Murmur2, 17), (Crc32, 7), (Crc32, 17)];
        assert_eq!(
            cases.map(|(by, partitions)| by.partition(key.as_bytes(), partitions).to_string()),
            expected,
            "{key}"
        );
    }
}

#[test]
fn batch_admission_matches_kafka() {
    let batch = |epoch: &str, (first, last): (&str, &str)| Batch {
        epoch: epoch.parse().unwrap(),
        first: first.parse().unwrap(),
        last: last.parse().unwrap(),
    };
    for line in table(include_str!("../../../../../tests/vectors/data/kafka_producer_sequences.csv")) {
        let [known_epoch, _, remembered, epoch, first, last, result, _] = &line;
        let mut sequences = Sequences::default();
        if remembered.starts_with("5-9") {
            // The sixth most recent batch, which must be evicted.
            sequences.append(batch(known_epoch, ("0", "4")));
        }
        for range in remembered.split(' ').filter_map(|range| range.split_once('-')) {
            sequences.append(batch(known_epoch, range));
        }
        let word = match sequences.admit(batch(epoch, (first, last))) {
            Admission::Append => "appended",
            Admission::Duplicate => "duplicate",
            Admission::OutOfOrder => "OutOfOrderSequence",
            Admission::OldEpoch => "InvalidProducerEpoch",
        };
        assert!(result.starts_with(word), "{line:?}: {word}");
    }
}

#[test]
fn a_generation_fences_offset_commits_but_only_guarded_database_writes() {
    let member = NodeId(1);
    let other = NodeId(2);
    for line in table(include_str!("../../../../../tests/vectors/data/kafka_group_fencing.csv")) {
        let [state, known, own, generation, action, result, _] = &line;
        let own = own.parse().ok();
        let generation = generation.parse().unwrap();
        let word = if action.starts_with("commit offset") {
            let members = [(known == "yes").then_some(member), (state != "empty").then_some(other)];
            let phase = if state == "completing rebalance" { Phase::Completing } else { Phase::Stable };
            let group = Group { generation, members: members.into_iter().flatten().collect(), phase };
            match group.may_commit(member, own) {
                Ok(()) => "accepted",
                Err(Refusal::UnknownMember) => "UNKNOWN_MEMBER_ID",
                Err(Refusal::IllegalGeneration) => "ILLEGAL_GENERATION",
                Err(Refusal::Rebalancing) => "REBALANCE_IN_PROGRESS",
            }
        } else {
            let guard = if action.contains("with the generation") { Guard::Generation } else { Guard::None };
            let step = Step { order: 1, action: Action::Update, key: 1 };
            let mut tables = Tables::<Row>::recovered(&[], &Log::default());
            assert!(tables.transact(&writes(guard, step, generation)).is_ok());
            tables.transact(&writes(guard, step, own.unwrap())).map_or("refused", |()| "done")
        };
        assert!(result.starts_with(word), "{line:?}: {word}");
    }
}

/// Injects faults into every node but the client, from before the first assignment to after the last step.
#[test]
fn a_broker_loses_nothing_under_restarts_pauses_and_partitions() {
    for strategy in [Strategy::Partitions, Strategy::LockedQueue].map(Strategy::key) {
        for (seed, at) in (1..).zip([1, 2, 3, 4, 10, 35, 37, 50, 60]) {
            for node in ["mq", "s1", "s2", "db"] {
                let others = ["c", "mq", "s1", "s2", "db"].into_iter().filter(|other| *other != node);
                let others = others.collect::<Vec<_>>().join(",");
                for fault in [
                    format!("power={node}@{at}ms&restart={node}@2s"),
                    format!("pause={node}@{at}ms+130s"),
                    format!("partition={node}/{others}@{at}ms+50s"),
                ] {
                    let load = "guard=sequence&orders=4&latency-model=uniform&heartbeat=15s&until=5min";
                    let link = format!("1/ordered-requests?strategy={strategy}&{load}&seed={seed}&{fault}");
                    let verdicts = Run::of(scenario(&link)).verdicts;
                    assert!(verdicts.iter().any(|result| result.property.id == ALL_APPLIED.id));
                    assert!(verdicts.iter().all(|result| result.verdict == Verdict::Holds), "{link}");
                }
            }
        }
    }
}

#[test]
fn a_hot_key_is_limited_to_single_thread_throughput() {
    let throughput = |more: &str| {
        let measures = Run::of(scenario(&format!("1/ordered-requests?orders=48&{more}"))).measures();
        measures.iter().find(|measure| measure.id == "throughput").and_then(|measure| measure.value).unwrap()
    };
    // A step takes 15 ms of work and 2.5 ms to write: 57/s for the hot key, and 57/s for the other keys.
    assert_eq!([throughput("key=seller"), throughput("key=seller&instances=4")], [114, 114]);
    assert!(throughput("instances=4") > 3 * 114);
}

/// The run that results from applying a scenario's suggestion, for as long as the page runs it.
fn suggested(id: &str, key: &str, value: &str) -> Run {
    let id = format!("ordered-requests-{id}");
    let mut offered = stocked::<OrderedRequests>()
        .scenarios()
        .iter()
        .filter(|entry| entry.id == id)
        .flat_map(|entry| entry.suggestions);
    assert!(
        offered.any(|offer| matches!(offer.change, SuggestedChange::Parameter(k, v) if (k, v) == (key, value))),
        "{id}"
    );
    Run::of(long_enough(scenario(&format!("1/{id}?{key}={value}"))))
}

#[test]
fn the_suggested_lock_does_not_prevent_reordering() {
    assert!(!holds(&suggested("any-instance", "strategy", "lock"), IN_ORDER));
}

#[test]
fn a_suggested_broker_redelivers_a_crashed_consumers_step() {
    for strategy in [Strategy::Partitions, Strategy::LockedQueue].map(Strategy::key) {
        let run = suggested("instance-dies", "strategy", strategy);
        let recipients = run.trace.steps.iter().filter_map(|step| {
            let StepKind::Deliver(message) = step.kind else { return None };
            let message = run.trace.message(message).payload.get();
            matches!(message, Some(Message::Broker(BrokerMessage::Deliver { offset: 0, .. }))).then_some(step.node)
        });
        assert_eq!(recipients.collect::<Vec<_>>(), [instance(0), instance(1)], "{strategy}");
        assert!(holds(&run, ALL_APPLIED) && holds(&run, IN_ORDER), "{strategy}");
    }
}

#[test]
fn a_suggested_broker_runs_until_every_step_is_applied() {
    for (id, strategy) in [
        ("instance-joins", Strategy::Partitions),
        ("consumer-dies", Strategy::LockedQueue),
        ("consumer-pauses", Strategy::LockedQueue),
    ] {
        assert!(holds(&suggested(id, "strategy", strategy.key()), ALL_APPLIED), "{id}");
    }
}

#[test]
fn a_sequence_check_blocks_a_partition_if_the_missing_step_is_beyond_the_prefetch() {
    for run in [suggested("sequence", "prefetch", "1"), Run::of(scenario("1/ordered-requests-sequence-stuck"))] {
        let much_later = Run::of(Scenario { until: Span::seconds(600), ..run.scenario });
        assert!(!holds(&much_later, ALL_APPLIED));
    }
    for (key, value) in [("prefetch", "10"), ("idempotence", "on")] {
        assert!(holds(&suggested("sequence-stuck", key, value), ALL_APPLIED), "{key}");
    }
}

fn sandbox(query: &str) -> Player {
    Player::open(FAMILY, &format!("1/ordered-requests-sandbox{query}"))
}

#[test]
fn a_sandbox_burst_is_reordered_without_a_queue_or_a_write_condition() {
    for fix in ["Strategy › consistent hashing +", "Strategy › partitions", "Write condition › accept only"] {
        let mut player = sandbox("");
        player.press("Send a burst").watch(12.0);
        assert_eq!(player.field("db", "order"), "inserted ≠ deleted");
        assert!(player.violations().contains(&IN_ORDER.id), "{player}");

        player.press(fix).watch(30.0);
        assert_eq!(player.field("db", "order"), "deleted");
        assert!(player.violations().is_empty(), "{player}");
    }
}

#[test]
fn a_resent_insert_overwrites_the_update_without_a_write_condition() {
    let mut player = sandbox("");
    assert!(player.buttons().iter().all(|(name, _)| name != "Send it again"));

    player.press("Send next step").watch(15.0).press("Send it again");
    assert!(player.scene().narration.en.ends_with(" again"), "{player}");
    player.press("Send next step").watch(15.0);
    assert!(player.violations().contains(&IN_ORDER.id), "{player}");

    player.press("Write condition › accept only").watch(15.0);
    assert_eq!((player.field("db", "order").as_str(), player.violations()), ("updated", vec![]), "{player}");
}

#[test]
fn a_restarted_sandbox_client_starts_a_new_order() {
    let mut player = sandbox("?strategy=partitions&partitions=1");
    for state in ["inserted", "updated", "deleted", "inserted"] {
        assert_eq!(player.press("Send next step").watch(15.0).field("db", "order"), state);
    }

    player.tap("c", "Crash").tap("c", "Restart").watch(1.0).press("Send a burst").watch(30.0);
    assert_eq!(player.field("db", "order"), "deleted");
    assert!(player.violations().is_empty() && player.unmet().is_empty(), "{player}");
}

#[test]
fn write_conditions_survive_random_sandbox_play() {
    for (seed, query) in (1..).zip(["?guard=version", "?guard=sequence&strategy=hash-queue"]) {
        let mut player = sandbox(query);
        player.play_randomly(seed, 20, &["Crash", "Pause", "Isolate"]);
        assert!(player.violations().is_empty(), "{player}");
    }
}
