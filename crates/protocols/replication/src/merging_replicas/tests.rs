//! Tests against published cases, the merge laws and faults.

use super::history::History;
use super::message::{Record, Snapshot};
use super::settings::{Mistake, Settings};
use super::state::State;
use super::value::{Item, Name, Object, Update, Value, set_of};
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::{Scenario, catalogue::Catalogue, link::Link, run::Run};
use faultline_sim::random::draw;
use faultline_testkit::measured;
use proptest::prelude::{ProptestConfig, any, prop, prop_assert, prop_assert_eq, proptest};
use std::collections::BTreeMap;

/// Types that keep all concurrent updates, and types that only converge.
const LOSSLESS: [&str; 4] = ["users=evening", "users=likes", "users=sell&merge=shares", "users=rename"];
const LOSSY: [&str; 3] = ["merge=two-phase", "merge=last-write", "users=likes&merge=last-write"];

fn scenario(rest: &str) -> Scenario {
    let link = format!("1/merging-replicas{rest}");
    Link::read(&link, Catalogue(crate::PROTOCOLS)).unwrap_or_else(|bad| panic!("{link}: {}", bad.sentence())).scenario
}

fn settings(parameters: &str) -> Settings {
    Settings::of(&scenario(&format!("?{parameters}")).values)
}

fn merged(one: &State, other: &State) -> State {
    let mut both = one.clone();
    both.merge(other, Mistake::None);
    both
}

/// Interns a name, and returns its index.
fn intern<'a>(names: &mut Vec<&'a str>, name: &'a str) -> usize {
    names.iter().position(|known| *known == name).unwrap_or_else(|| {
        names.push(name);
        names.len() - 1
    })
}

#[test]
fn the_types_give_the_published_values() {
    let cases: Vec<serde_json::Value> =
        serde_json::from_str(include_str!("../../../../../tests/vectors/data/crdt_cases.json")).unwrap();
    for case in &cases {
        let steps = case["steps"].as_array().unwrap();
        let (got, expected) = match case["type"].as_str().unwrap() {
            "observed-remove set" => set_case(steps, case["at"].as_str().unwrap(), case["value"].as_array().unwrap()),
            "last-writer-wins register" => register_case(steps, &case["value"]),
            "grow-only counter" => (counted(steps, Mistake::None), Value::Likes(case["value"].as_i64().unwrap())),
            "mistake: sum on merge" => {
                (counted(steps, Mistake::SumOnMerge), Value::Likes(case["value"].as_i64().unwrap()))
            }
            other => panic!("{other}"),
        };
        assert_eq!(got, expected, "{}", case["name"]);
    }
}

fn set_case(steps: &[serde_json::Value], at: &str, value: &[serde_json::Value]) -> (Value, Value) {
    let initial = State::initial(&settings(""));
    let mut states = BTreeMap::new();
    let mut items = Vec::new();
    for step in steps {
        let [replica, verb, argument] = step.as_str().unwrap().split(' ').collect::<Vec<_>>()[..] else {
            panic!("{step}")
        };
        let mut state = states.get(replica).unwrap_or(&initial).clone();
        let author = NodeId(replica.as_bytes()[0] - b'A');
        let time = WallTime::default();
        match verb {
            "add" => state.update(author, Update::Add(Item::ALL[intern(&mut items, argument)]), time),
            "remove" => state.update(author, Update::Remove(Item::ALL[intern(&mut items, argument)]), time),
            "merge" => state.merge(&states[argument], Mistake::None),
            _ => assert_eq!(verb, "keep"),
        }
        states.insert(if verb == "keep" { argument } else { replica }, state);
    }
    let expected = value.iter().map(|name| &Item::ALL[intern(&mut items, name.as_str().unwrap())]);
    (states[at].value(), Value::List(set_of(expected)))
}

fn register_case(steps: &[serde_json::Value], value: &serde_json::Value) -> (Value, Value) {
    let initial = State::initial(&settings("users=rename&merge=last-write"));
    let mut all = initial.clone();
    for (author, step) in (0..).map(NodeId).zip(steps) {
        let mut own = initial.clone();
        own.update(author, Update::Rename(Name(author)), WallTime::from_micros(step[1].as_i64().unwrap()));
        all.merge(&own, Mistake::None);
    }
    let winner = steps.iter().position(|step| step[0] == *value).unwrap();
    (all.value(), Value::Names(vec![Name(NodeId(winner as u8))]))
}

fn counted(steps: &[serde_json::Value], mistake: Mistake) -> Value {
    let initial = State::initial(&settings("users=likes"));
    let mut all = initial.clone();
    for step in steps {
        let mut own = initial.clone();
        for (author, name) in (0..).map(NodeId).zip(["A", "B"]) {
            (0..step[name].as_u64().unwrap()).for_each(|_| own.update(author, Update::Like, WallTime::default()));
        }
        all.merge(&own, mistake);
    }
    all.value()
}

/// A replica, its action, its clock reading, and the earlier state to merge if the action is a merge.
type Step = (u8, usize, i64, prop::sample::Index);

/// The states of three replicas, each with its predecessor at that replica.
fn reachable(settings: &Settings, steps: &[Step]) -> Vec<(State, Snapshot)> {
    let initial = Snapshot::initial(settings);
    let mut replicas = [initial.clone(), initial.clone(), initial.clone()];
    let mut reached = vec![(initial.state.clone(), initial)];
    for &(replica, choice, time, earlier) in steps {
        let author = NodeId(replica);
        let own = &mut replicas[usize::from(replica)];
        let before = own.state.clone();
        let others = [Update::Like, Update::Sell, Update::Restock, Update::Rename(Name(author))];
        let updates = Item::ALL.into_iter().flat_map(|item| [Update::Add(item), Update::Remove(item)]).chain(others);
        let possible: Vec<Update> = updates.filter(|update| before.value().allows(*update)).collect();
        if choice % 2 == 0 {
            let update = possible[choice / 2 % possible.len()];
            own.state.update(author, update, WallTime::from_micros(time));
            own.history.record(author, update);
        } else {
            let (_, theirs) = earlier.get(&reached);
            own.state.merge(&theirs.state, Mistake::None);
            own.history.merge(&theirs.history);
        }
        reached.push((before, own.clone()));
    }
    reached
}

fn steps() -> impl proptest::strategy::Strategy<Value = Vec<Step>> {
    prop::collection::vec((0u8..3, 0usize..120, 0i64..4, any::<prop::sample::Index>()), 1..30)
}

fn is_as_specified(value: &Value, history: &History) -> bool {
    match value {
        Value::Likes(_) => *value == history.counted(Object::Likes),
        Value::Stock(_) => *value == history.counted(Object::Stock),
        _ => history.lost(value).next().is_none() && history.revived(value).is_none(),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(100))]

    #[test]
    fn states_form_a_monotonic_semilattice(steps in steps(), picks in any::<[prop::sample::Index; 3]>()) {
        for parameters in LOSSLESS.into_iter().chain(LOSSY) {
            let reached = reachable(&settings(parameters), &steps);
            let [a, b, c] = picks.map(|pick| &pick.get(&reached).1.state);
            prop_assert_eq!(merged(a, b), merged(b, a));
            prop_assert_eq!(merged(&merged(a, b), c), merged(a, &merged(b, c)));
            prop_assert_eq!(&merged(a, a), a);
            for (before, after) in &reached {
                prop_assert_eq!(&merged(before, &after.state), &after.state);
            }
        }
    }

    #[test]
    fn lossless_types_match_their_causal_history(steps in steps()) {
        for parameters in LOSSLESS {
            for (_, Snapshot { state, history }) in reachable(&settings(parameters), &steps) {
                prop_assert!(is_as_specified(&state.value(), &history), "{state:?} after {history:?}");
            }
        }
    }
}

/// A partition, a power loss, a pause, a clock jump and two extra updates. Every fault eventually ends.
fn faults(seed: u64, updates: [&str; 2]) -> String {
    let node = |name| 1 + draw(seed, name, &[0]) % 3;
    let at = |name| 1 + draw(seed, name, &[1]) % 400;
    let [one, other] = updates;
    [
        format!("partition=s1/s2,s3@{}ms+{}ms", at("cut"), at("heal")),
        format!("power=s{0}@{1}ms&restart=s{0}@{2}ms", node("power"), at("power"), at("power") + at("restart")),
        format!("pause=s{}@{}ms+90ms", node("pause"), at("pause")),
        format!("jump=s{}@{}ms-1s", node("jump"), at("jump")),
        format!("do=s{}@{}ms:{one}&do=s{}@{}ms:{other}", node("one"), at("one"), node("other"), at("other")),
        "twice=s1:state:s2+150ms&drop=s2:ack:s1".to_owned(),
    ]
    .join("&")
}

#[test]
fn lossless_types_satisfy_all_properties_under_faults() {
    let updates = [["add-milk", "remove-eggs"], ["like", "like"], ["restock", "sell"], ["rename", "rename"]];
    for seed in 0..15 {
        for (parameters, updates) in LOSSLESS.into_iter().zip(updates) {
            let send = ["states", "gossip"][seed as usize % 2];
            let network = format!("seed={seed}&send={send}&latency=20ms&latency-model=long-tailed&fsync=15ms");
            let link = format!("?{parameters}&{network}&{}", faults(seed, updates));
            for checked in Run::of(scenario(&link)).verdicts {
                assert_eq!(checked.verdict, Verdict::Holds, "{link}: {}", checked.property.id);
            }
        }
    }
}

#[test]
fn a_state_sent_before_a_reinstall_eventually_returns_to_its_sender() {
    let run =
        Run::of(scenario("?users=like&replicas=2&delay=s1:state:s2+500ms&do=s1@120ms:reinstall&drop=s2:state-back:s1"));
    assert!(run.verdicts.iter().all(|checked| checked.verdict == Verdict::Holds));
}

#[test]
fn a_write_that_waits_behind_an_fsync_does_not_undo_a_later_merge() {
    let run = Run::of(scenario("?users=rename&replicas=2&delay=s1:state:s2+39.1ms&do=s2@after:timer:user:rename"));
    assert!(run.verdicts.iter().all(|checked| checked.verdict == Verdict::Holds));
}

/// The state in the last record of a scenario's run.
fn last_state(entry: &str) -> State {
    let trace = Run::of(scenario(entry)).trace;
    trace.locals.iter().rev().find_map(|local| local.payload.get::<Record>()).unwrap().snapshot.state.clone()
}

#[test]
fn scenario_answers_match_the_runs() {
    assert_eq!(last_state("-sum").value(), Value::Likes(10));
    assert_eq!(last_state("-lost-like").value(), Value::Likes(1));
    assert_eq!(last_state("-oversold").value(), Value::Stock(-1));
    assert_eq!((measured(&Run::of(scenario("-year")), "updates"), last_state("-year").entries()), (104, 3));
}

#[test]
fn gossip_among_eight_takes_about_three_rounds() {
    let time = |seed| measured(&Run::of(scenario(&format!("-gossip?replicas=8&seed={seed}"))), "time-until-equal");
    let mean = (0..8).map(time).sum::<u64>() / 8;
    assert!((100_000..400_000).contains(&mean), "{mean}");
}
