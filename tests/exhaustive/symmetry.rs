//! Symmetry reduction keeps verdicts and the lengths of counterexamples, and merges only states that behave alike.

use super::*;
use faultline_check::model::Model;
use faultline_check::state_space::{Asymmetry, WorldState};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

const LOSSY: &[(FaultKind, u8)] = &[(FaultKind::Drop, 1), (FaultKind::Duplicate, 1)];
const POWER: &[(FaultKind, u8)] = &[(FaultKind::PowerLoss, 1), (FaultKind::Restart, 1), (FaultKind::CustomFault, 1)];

fn reduced(
    link: &str,
    properties: &[&str],
    rule: TimerRule,
    faults: &[(FaultKind, u8)],
) -> Result<StateSpace, Asymmetry> {
    let (scenario, space) = state_space_of(link, properties, rule, faults);
    space.with_symmetry(&scenario.protocol.interchangeable(&scenario.values))
}

fn successors(space: &StateSpace, state: &WorldState) -> Vec<WorldState> {
    let mut transitions = Vec::new();
    space.actions(state, &mut transitions);
    transitions.iter().filter_map(|transition| space.next_state(state, transition)).collect()
}

/// Follows the unreduced search in both models at once. States that the reduction merges must have the same verdicts, and
/// successors that it merges too. Returns the numbers of states without and with reduction.
fn assert_bisimilar(link: &str, rule: TimerRule, faults: &[(FaultKind, u8)], states: usize) -> (usize, usize) {
    let properties = non_liveness_properties(link);
    let whole = state_space_of(link, &properties, rule, faults).1;
    let reduced = reduced(link, &properties, rule, faults).unwrap();
    let mut frontier: VecDeque<_> = whole.initial_states().into_iter().zip(reduced.initial_states()).collect();
    let mut visited = BTreeSet::new();
    let mut orbits = BTreeMap::new();
    while let Some((state, twin)) = frontier.pop_front().filter(|_| visited.len() < states) {
        if !visited.insert(whole.fingerprint(&state)) {
            continue;
        }
        let next = successors(&reduced, &twin);
        let next_orbits: BTreeSet<u64> = next.iter().map(|next| reduced.fingerprint(next)).collect();
        let behaviour = (whole.marks(&state), next_orbits);
        assert_eq!(
            *orbits.entry(reduced.fingerprint(&twin)).or_insert(behaviour.clone()),
            behaviour,
            "{link}, {faults:?}"
        );
        frontier.extend(successors(&whole, &state).into_iter().zip(next));
    }
    (visited.len(), orbits.len())
}

#[test]
fn permutations_of_the_acceptors_behave_alike() {
    for (rule, faults) in [(TimerRule::WhenIdle, LOSSY), (TimerRule::Any, POWER)] {
        let (states, orbits) = assert_bisimilar("1/paxos", rule, faults, 1_500);
        assert!(orbits * 2 < states, "{orbits} of {states}");
    }
}

#[test]
fn a_complete_search_has_the_same_verdicts_in_fewer_states() {
    let link = "1/paxos?proposers=1";
    let faults = &[(FaultKind::Drop, 1)];
    let properties = non_liveness_properties(link);
    let all = search(link, &properties, TimerRule::WhenIdle, faults, 1);
    let space = reduced(link, &properties, TimerRule::WhenIdle, faults).unwrap();
    let fewer = Search::new(&space, Options::default()).run().without_states();
    assert_eq!((fewer.end, fewer.depth, &fewer.findings), (End::Complete, all.depth, &all.findings));
    // Three acceptors have six permutations.
    assert!((3..=6).contains(&all.distinct.div_ceil(fewer.distinct)), "{} of {}", fewer.distinct, all.distinct);
}

#[test]
fn it_is_refused_where_it_would_be_unsound() {
    let refusal = |link, property, faults| reduced(link, &[property], TimerRule::WhenIdle, faults).err();
    assert_eq!(refusal("1/raft", "one-leader", NO_FAULTS), Some(Asymmetry::Nodes));
    assert_eq!(refusal("1/paxos?mistake=any-value", "one-value", NO_FAULTS), Some(Asymmetry::Nodes));
    assert_eq!(refusal("1/paxos", "a-value-is-chosen", NO_FAULTS), Some(Asymmetry::Liveness));
    assert_eq!(refusal("1/paxos", "one-value", &[(FaultKind::Pause, 1)]), Some(Asymmetry::InterruptedBroadcast));
    assert_eq!(refusal("1/paxos", "one-value", &[(FaultKind::Partition, 1)]), Some(Asymmetry::Partition));
    assert!(reduced("1/paxos", &[], TimerRule::WhenIdle, NO_FAULTS).unwrap().with_partial_order_reduction().is_none());
}

/// The protocol and parameters of every scenario that declares interchangeable nodes.
fn symmetric_links() -> BTreeSet<String> {
    let entries = CATALOGUE.iter().flat_map(|protocol| protocol.scenarios());
    let scenarios = entries.map(|entry| Link::read(&format!("1/{}", entry.id), Catalogue(CATALOGUE)).unwrap().scenario);
    let symmetric = scenarios.filter(|scenario| scenario.protocol.interchangeable(&scenario.values).len() > 1);
    symmetric
        .map(|scenario| Link::of(Scenario { faults: Vec::new(), schedule: None, ..scenario }).to_string())
        .collect()
}

#[test]
fn every_declaration_of_interchangeable_nodes_is_true() {
    let links = symmetric_links();
    assert!(!links.is_empty());
    for link in links {
        assert_bisimilar(&link, TimerRule::WhenIdle, LOSSY, 4_000);
        assert_bisimilar(&link, TimerRule::Any, POWER, 2_000);
    }
}

#[test]
fn counterexamples_are_as_short_and_replay() {
    for (link, property) in
        [("1/paxos?mistake=half", "announced-is-chosen"), ("1/paxos?mistake=own-value", "one-value")]
    {
        let shortest = counterexample(link, property, TimerRule::WhenIdle, NO_FAULTS);
        let space = reduced(link, &[property], TimerRule::WhenIdle, NO_FAULTS).unwrap();
        let report = Search::new(&space, Options { threads: 2, ..Options::default() }).run();
        assert_eq!(report.findings[0].outcome.path().unwrap().steps.len(), shortest.len(), "{link}");
        let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap().scenario;
        assert!(model_check::shown(&scenario, &space, &report.findings[0]).is_some(), "{link}");
    }
}
