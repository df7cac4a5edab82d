//! Sharing components and memoising transitions changes no transition, state or verdict.

use super::*;
use faultline_check::model::Model;
use faultline_check::state_space::WorldState;
use faultline_sim::fingerprint::mix;

const FAULTS: [FaultKind; 8] = [
    FaultKind::Crash,
    FaultKind::Restart,
    FaultKind::PowerLoss,
    FaultKind::Drop,
    FaultKind::Duplicate,
    FaultKind::Pause,
    FaultKind::Partition,
    FaultKind::CustomFault,
];

fn successors(space: &StateSpace, state: &WorldState) -> Vec<(String, u32, WorldState)> {
    let mut transitions = Vec::new();
    space.actions(state, &mut transitions);
    let successor = |transition| {
        let next = space.next_state(state, transition).expect("a successor");
        (space.action_name(state, transition), space.marks(&next), next)
    };
    transitions.iter().map(successor).collect()
}

/// Takes the same walks with and without sharing. Each has two kinds of faults, and mostly takes an early action,
/// because faults come last.
fn assert_same_walks(link: &str, rule: TimerRule, walks: u64, steps: u64) {
    let scenario = Link::read(link, Catalogue(CATALOGUE)).unwrap().scenario;
    let properties: Vec<&str> = scenario.properties().map(|property| property.id).collect();
    for kinds in FAULTS.chunks(2) {
        let faults: Vec<_> = kinds.iter().map(|kind| (*kind, 1)).collect();
        let [memoised, whole] = [(); 2].map(|()| state_space_of(link, &properties, rule, &faults).1);
        let both = [memoised, whole.without_sharing()];
        for walk in 0..walks {
            let mut states = both.each_ref().map(|space| space.initial_states().remove(0));
            for step in 0..steps {
                let [mut one, mut other] = [0, 1].map(|side| successors(&both[side], &states[side]));
                assert_eq!(one, other, "{link}, {kinds:?}, walk {walk}, step {step}");
                let draw = mix(walk << 8 | step) as usize;
                let choices = if draw.is_multiple_of(4) { one.len() } else { one.len().min(2) };
                let Some(index) = (draw / 4).checked_rem(choices) else { break };
                states = [one.swap_remove(index).2, other.swap_remove(index).2];
            }
        }
    }
}

#[test]
fn the_memo_changes_no_transition_of_atomic_commitment_or_of_a_program() {
    assert_same_walks("1/2pc", TimerRule::WhenIdle, 4, 30);
    assert_same_walks("1/3pc?termination=on", TimerRule::Any, 4, 30);
    assert_same_walks("1/saga", TimerRule::WhenIdle, 4, 30);
    assert_same_walks("1/own", TimerRule::WhenIdle, 4, 30);
}

/// Raft's heartbeats never repeat a node's state, so its components are of no use a few levels later.
#[test]
fn components_that_no_longer_recur_are_freed() {
    let [shared, whole] = [(); 2].map(|()| state_space_of("1/raft", &["one-leader"], TimerRule::WhenIdle, NO_FAULTS).1);
    let whole = whole.without_sharing();
    let [one, other] = [&shared, &whole].map(|space| {
        let report = Search::new(space, Options { states_max: 8_000, exact: true, ..Options::default() }).run();
        (report.distinct, report.generated, report.depth)
    });
    assert_eq!(one, other);
    assert!(shared.shared_bytes() < 2_000_000, "{} bytes", shared.shared_bytes());
}

#[test]
fn the_memo_changes_no_transition_of_any_protocol() {
    for protocol in CATALOGUE {
        assert_same_walks(&format!("1/{}", protocol.id()), TimerRule::WhenIdle, 2, 30);
    }
}

#[test]
fn sharing_changes_no_search_of_any_protocol() {
    let budgets = [[FaultKind::PowerLoss, FaultKind::Restart], [FaultKind::Partition, FaultKind::Pause]];
    for (protocol, kinds) in CATALOGUE.iter().flat_map(|protocol| budgets.map(|kinds| (protocol, kinds))) {
        let link = format!("1/{}", protocol.id());
        let faults = kinds.map(|kind| (kind, 1));
        let [shared, whole] =
            [(); 2].map(|()| state_space_of(&link, &non_liveness_properties(&link), TimerRule::WhenIdle, &faults).1);
        let [one, other] = [shared, whole.without_sharing()].map(|space| {
            let report = Search::new(&space, Options { states_max: 1_200, ..Options::default() }).run();
            (report.generated, report.depth, report.findings)
        });
        assert_eq!(one, other, "{link}, {faults:?}");
    }
}

/// Their monitors keep cursors into the nodes' recent history.
#[test]
fn monitors_keep_their_bookkeeping_in_long_runs() {
    for link in ["1/2pc", "1/3pc", "1/tcc", "1/saga"] {
        assert_same_walks(link, TimerRule::WhenIdle, 30, 70);
    }
}
