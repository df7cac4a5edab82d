//! Tests of the split vote probability (`raft_split_vote.csv`), computed from the servers' random election timeouts.

use super::super::Raft;
use super::super::settings::SERVERS_MAX;
use super::number;
use crate::tests::scenario;
use faultline_components::consensus::{Tally, Voters};
use faultline_protocol::prelude::*;
use faultline_scenario::run::{NodeScene, Run};
use faultline_sim::recorder::Silent;
use faultline_sim::world::Action;
use faultline_testkit::table;

const SEEDS: u64 = 2_000;

/// The election timeout jitter, in microseconds.
const SPREAD: f64 = 100_000.0;

/// When each server's first election timeout fires, in server order.
fn timeouts(topology: &Topology, seed: u64) -> Vec<Instant> {
    let mut world = World::new(topology, seed);
    while let Some(start) = world.enabled().into_iter().find(|action| !matches!(action, Action::Fire { .. })) {
        world.apply(start, &mut Silent);
    }
    let due = |action| match action {
        Action::Fire { node, kind: "election", .. } => Some((node, world.fires_at(action)?)),
        _ => None,
    };
    let mut due: Vec<_> = world.enabled().into_iter().filter_map(due).collect();
    due.sort();
    due.into_iter().map(|(_, at)| at).collect()
}

/// The first candidate gets its own vote, and that of every server that it reaches before that server times out.
fn is_split(timeouts: &[Instant], servers: u32, latency: Span) -> bool {
    let first = *timeouts.iter().min().expect("a server");
    let votes_for_first = |(_, at): &(u32, &Instant)| **at == first || **at > first + latency;
    let votes = (0..).zip(timeouts).filter(votes_for_first).fold(0, |votes, (index, _)| votes | 1 << index);
    Voters::of((1 << servers) - 1).tally(votes, 0) != Tally::Won
}

#[test]
fn split_vote_probability_matches_the_vectors() {
    let topology = Raft.topology(&scenario(&format!("1/raft?servers={SERVERS_MAX}&candidate=0&spread=100ms")).values);
    let samples: Vec<_> = (0..SEEDS).map(|seed| timeouts(&topology, seed)).collect();
    let published = include_str!("../../../../../../tests/vectors/consensus/raft_split_vote.csv");
    for [servers, alive, latency, chance, _] in table(published) {
        let [latency, chance] = [latency, chance].map(|text| text.parse::<f64>().expect("a fraction"));
        let latency = Span::micros((latency * SPREAD) as u64);
        let split = samples.iter().filter(|all| is_split(&all[..number(&alive) as usize], number(&servers), latency));
        let share = split.count() as f64 / SEEDS as f64;
        let deviation = (chance * (1.0 - chance) / SEEDS as f64).sqrt();
        assert!((share - chance).abs() < 3.0 * deviation, "{alive} of {servers}: {share}, not {chance}");
    }
}

/// The vectors include clusters of nine, which cannot be simulated. So they are checked against `is_split`, and
/// `is_split` against runs.
#[test]
fn timeouts_predict_which_elections_split() {
    let mut splits = 0;
    for seed in 0..60 {
        let run = Run::of(scenario(&format!(
            "1/raft?seed={seed}&servers=5&candidate=0&spread=100ms&latency=20ms&fsync=1us&pre-vote=off&crash=s5@1ms&until=295ms"
        )));
        let is_split = is_split(&timeouts(&run.topology, seed)[..4], 5, Span::millis(20));
        let leads = |node: &NodeScene| node.conditions.iter().any(|one| one.kind == ConditionKind::Leads);
        assert_eq!(run.scene(run.len() - 1).nodes.iter().any(leads), !is_split, "seed {seed}");
        splits += u32::from(is_split);
    }
    assert!(splits >= 5, "only {splits}");
}
