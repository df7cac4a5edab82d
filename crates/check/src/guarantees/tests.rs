use super::*;
use crate::linearizable::{History, Linearizability, Register, RegisterAnswer, RegisterCall, check};
use proptest::prelude::*;

/// An operation with its invocation and response times.
#[derive(Clone, Copy, Debug)]
struct Timed {
    client: u8,
    writes: bool,
    value: u32,
    called: u64,
    answered: Option<u64>,
}

/// Invocations (false) and responses (true) in time order.
fn events(operations: &[Timed]) -> Vec<(u64, bool, Timed)> {
    let both = |it: &Timed| [Some((it.called, false, *it)), it.answered.map(|at| (at, true, *it))];
    let mut events: Vec<_> = operations.iter().flat_map(both).flatten().collect();
    events.sort_by_key(|(at, is_answer, _)| (*at, *is_answer));
    events
}

fn violation(guarantee: Guarantee, operations: &[Timed]) -> Option<GuaranteeViolation> {
    let mut watch = Watch::of(guarantee);
    for (_, is_answer, Timed { client, writes, value, .. }) in events(operations) {
        match (writes, is_answer) {
            (true, false) => watch.write_called(value),
            (true, true) => watch.write_answered(NodeId(client), value),
            (false, false) => watch.read_called(NodeId(client)),
            (false, true) => {
                if let Err(violation) = watch.read_answered(NodeId(client), &[value]) {
                    return Some(violation);
                }
            }
        }
    }
    None
}

#[test]
fn small_histories_have_their_known_verdicts() {
    let known: Vec<serde_json::Value> =
        serde_json::from_str(include_str!("../../../../tests/vectors/data/register_histories.json")).unwrap();
    for history in &known {
        let timed = |operation: &serde_json::Value| Timed {
            client: operation["client"].as_str().unwrap().as_bytes()[0],
            writes: operation["kind"] == "write",
            value: operation["value"].as_u64().unwrap() as u32,
            called: operation["call"].as_u64().unwrap(),
            answered: operation["return"].as_u64(),
        };
        let operations: Vec<Timed> = history["operations"].as_array().unwrap().iter().map(timed).collect();
        for (guarantee, column) in [
            (Guarantee::Linearizable, "linearizable"),
            (Guarantee::ReadYourWrites, "read_your_writes"),
            (Guarantee::MonotonicReads, "monotonic_reads"),
        ] {
            if let Some(holds) = history[column].as_bool() {
                assert_eq!(violation(guarantee, &operations).is_none(), holds, "{}: {column}", history["name"]);
            }
        }
    }
}

#[test]
fn session_guarantees_apply_per_session() {
    let at = |client, writes, value, called| Timed { client, writes, value, called, answered: Some(called + 1) };
    let history = |last| [at(0, true, 1, 0), at(0, true, 2, 2), at(1, false, 2, 4), at(last, false, 1, 6)];
    assert_eq!(violation(Guarantee::MonotonicReads, &history(1)), Some(GuaranteeViolation::OlderThan(2)));
    assert_eq!(violation(Guarantee::MonotonicReads, &history(2)), None);
    assert_eq!(violation(Guarantee::ReadYourWrites, &history(1)), None);
    assert_eq!(violation(Guarantee::ReadYourWrites, &history(0)), Some(GuaranteeViolation::OlderThan(2)));
}

#[test]
fn reading_a_rejected_write_or_siblings_is_not_linearizable() {
    let mut watch = Watch::of(Guarantee::Linearizable);
    (1..=3).for_each(|value| watch.write_called(value));
    watch.write_refused(1);
    assert_eq!(watch.clone().read_answered(NodeId(0), &[1]), Err(GuaranteeViolation::Unwritten));
    assert_eq!(watch.read_answered(NodeId(0), &[2, 3]), Err(GuaranteeViolation::Several));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(5_000))]
    #[test]
    fn it_agrees_with_the_search(generated in prop::collection::vec((any::<bool>(), 0..4u32, 0..20u64, 0..9u64), 1..8)) {
        let mut written = 0;
        let timed = (0..).zip(generated).map(|(client, (writes, read, called, lasts))| {
            written += u32::from(writes);
            // Make all times distinct.
            let time = |time: u64| 8 * time + u64::from(client);
            let answered = (lasts > 0).then(|| time(called + lasts));
            Timed { client, writes, value: if writes { written } else { read }, called: time(called), answered }
        });
        let operations: Vec<Timed> = timed.collect();
        let mut history = History::<Register<u32>>::default();
        for (_, is_answer, Timed { client, writes, value, .. }) in events(&operations) {
            let value = (value != INITIAL).then_some(value);
            match (writes, is_answer) {
                (true, false) => history.call(client.into(), RegisterCall::Write(value)),
                (true, true) => history.respond(client.into(), RegisterAnswer::Done),
                (false, false) => history.call(client.into(), RegisterCall::Read),
                (false, true) => history.respond(client.into(), RegisterAnswer::Holds(value)),
            }.unwrap();
        }
        let searched = check(&Register::default(), &history, u64::MAX).verdict;
        prop_assert_eq!(violation(Guarantee::Linearizable, &operations).is_none(), matches!(searched, Linearizability::Linearizable(_)));
    }
}

#[test]
fn a_violation_is_a_standard_error() {
    let error: Box<dyn std::error::Error + Send + Sync> = GuaranteeViolation::OlderThan(2).into();
    assert_eq!(error.to_string(), "the read returned a stale value, which 2 had overwritten");
}
