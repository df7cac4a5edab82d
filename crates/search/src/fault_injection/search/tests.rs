//! Tests that watch a search step by step.

use super::*;
use crate::fault_injection::Budget;
use crate::tests::{COMMIT, link};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::node::Node;
use faultline_sim::random::Distribution;
use faultline_sim::recorder::Recorder;
use faultline_sim::time::TICK;
use faultline_sim::topology::Topology;
use faultline_sim::trace::Step;
use std::sync::Arc;

struct Steps(Vec<Step>);

impl Recorder for Steps {
    fn step(&mut self, step: Step, _nodes: &[Arc<dyn Node>]) {
        self.0.push(step);
    }
}

/// A run's remaining steps, and its final state.
fn finished(mut driver: Driver) -> (Vec<Step>, u64) {
    let mut steps = Steps(Vec::new());
    while driver.advance(&mut steps).is_none() {}
    (steps.0, driver.world().fingerprint())
}

/// Starts a search again with random latencies, for which a user's program has no parameter.
fn randomise_latency(search: &mut Search) {
    let topology = search.trial.topology().clone();
    let latency = Distribution::Uniform { from: TICK, to: topology.base_latency };
    search.trial = Trial::new(&search.parameters, Topology { latency, ..topology });
    search.branches.clear();
    search.begin_iteration();
}

/// A forked run equals a fresh run of the same fault list, step for step.
#[test]
fn a_forked_run_equals_a_fresh_run_of_its_faults() {
    for (query, kinds, in_all, has_random_latency) in [
        ("until=8s", &FaultKind::ALL[..], 1, false),
        ("until=2s", &FaultKind::ALL[..6], 2, true),
        ("until=8s&crash=coordinator@3ms&restart=coordinator@1s", &FaultKind::ALL[..9], 1, false),
    ] {
        let link = link(COMMIT, query);
        let budget = Budget::up_to(in_all, kinds);
        let mut search = Search::new(SearchParameters {
            budget,
            stop_condition: StopCondition::Each,
            merging: false,
            ..SearchParameters::of(link.scenario)
        });
        if has_random_latency {
            randomise_latency(&mut search);
        }

        let topology = search.trial.topology().clone();
        let seed = search.parameters.scenario.seed;
        let until = search.trial.until();
        let mut runs = 0;
        while search.progress.status == SearchStatus::Searching && search.progress.runs < 1_500 {
            let depth = search.branches.len();
            search.step();
            let Some(forked) = search.branches.last().filter(|_| search.branches.len() > depth) else { continue };
            let fresh = Driver::new(&topology, seed, forked.driver.faults(), until, Limits::default());
            let (rest, state) = finished(forked.driver.clone());
            let steps = [&search.record.trace().steps[..], &rest].concat();
            assert_eq!((steps, state), finished(fresh), "{:?}", forked.driver.faults());
            runs += 1;
        }
        assert!(runs > 300, "{runs}");
    }
}
