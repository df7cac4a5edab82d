//! The `any` timer rule covers every run of the `patient` rule, or is refused.

use super::*;
use faultline_check::model::Model;
use faultline_check::state_space::WorldState;
use faultline_cli as command;
use faultline_search::model_check::timer_conflict;
use faultline_sim::random::draw;

const FAULTS: &[(FaultKind, u8)] = &[(FaultKind::Crash, 1), (FaultKind::Restart, 1), (FaultKind::Drop, 1)];
const STEPS_MAX: u64 = 60;

/// The states that follow a state, each with the name of its action.
fn successors(space: &StateSpace, state: &WorldState) -> Vec<(String, WorldState)> {
    let mut actions = Vec::new();
    space.actions(state, &mut actions);
    let next = |action| Some((space.action_name(state, action), space.next_state(state, action)?));
    actions.iter().filter_map(next).collect()
}

/// Takes a random walk under `patient` and replays it under `any`. Returns the first action that `any` lacks, or after
/// which the verdicts differ.
fn divergence(scenario: &Scenario, seed: u64) -> Option<String> {
    let budget = FAULTS.iter().fold(Budget::default(), |budget, (allowed, most)| budget.with(*allowed, *most));
    let [when_idle, any] = [TimerRule::WhenIdle, TimerRule::Any]
        .map(|rule| model_check::state_space(scenario, scenario.properties().collect(), rule, budget.clone()));
    // Several actions can have one name, so the replay keeps all candidates.
    let mut state = when_idle.initial_states().remove(0);
    let mut replayed = any.initial_states();
    for step in 0..STEPS_MAX {
        let mut next = successors(&when_idle, &state);
        // Faults are listed last and outnumber the rest; the smaller of two picks spreads them over the walk.
        let pick = |purpose| draw(seed, purpose, &[step]).checked_rem(next.len() as u64);
        let (name, after) = next.swap_remove(pick("first")?.min(pick("second")?) as usize);
        let candidates = replayed.iter().flat_map(|state| successors(&any, state));
        let same = candidates.filter(|(other, state)| *other == name && any.marks(state) == when_idle.marks(&after));
        replayed = same.map(|(_, state)| state).collect();
        replayed.dedup();
        if replayed.is_empty() {
            return Some(name);
        }
        state = after;
    }
    None
}

#[test]
fn any_is_refused_where_a_lease_would_never_expire() {
    let check = |link: &str, timers: &str| {
        let arguments = ["check", link, "--timers", timers, "--faults", "crash=1", "--property", "charged-once"];
        let mut out = Vec::new();
        let mut err = Vec::new();
        let code = command::main(Catalogue(CATALOGUE), &arguments.map(str::to_owned), &mut out, &mut err);
        (code, String::from_utf8(err).unwrap())
    };
    assert_eq!(check("1/idempotent-request?strategy=lease", "patient").0, 1);
    for strategy in ["lease", "fenced"] {
        let (code, err) = check(&format!("1/idempotent-request?strategy={strategy}"), "any");
        assert!(code == 2 && err.contains("freezes clocks"), "{strategy}: {code} {err}");
    }
    assert_eq!(check("1/idempotent-request?strategy=look-first", "any").0, 1);
}

#[test]
fn frozen_clocks_refute_cache_convergence_but_never_prove_it() {
    let check = |link: &str, property: &str| {
        let arguments =
            ["check", link, "--timers", "any", "--property", property, "--states", "20000", "--faults=none"];
        let mut out = Vec::new();
        let mut err = Vec::new();
        let code = command::main(Catalogue(CATALOGUE), &arguments.map(str::to_owned), &mut out, &mut err);
        (code, String::from_utf8(err).unwrap())
    };
    // A reader that misses can fill the cache with the old price after the writer's delete.
    assert_eq!(check("1/cache-beside-database?cached=off", "cache-agrees"), (1, String::new()));
    let (code, err) = check("1/cache-beside-database?cached=off&strategy=lease", "cache-agrees");
    assert!(code == 2 && err.contains("proves nothing"), "{code} {err}");
    let (code, err) = check("1/cache-beside-database?cached=off", "age-bounded");
    assert!(code == 2 && err.contains("freezes clocks"), "{code} {err}");
}

#[test]
fn the_replay_notices_a_lease_that_does_not_expire() {
    let (scenario, _) = state_space_of("1/redis-lock?work=40s&retry=1min", &[], TimerRule::WhenIdle, NO_FAULTS);
    assert!((0..20).any(|seed| divergence(&scenario, seed).is_some()));
}

#[test]
fn any_replays_when_idle_runs_wherever_it_is_accepted() {
    let scenarios = Catalogue(CATALOGUE).scenarios().map(|listed| (listed.scenario_spec.id, listed.scenario()));
    let accepted: Vec<_> =
        scenarios.filter(|(_, scenario)| timer_conflict(scenario, TimerRule::Any).is_none()).collect();
    assert!(accepted.len() > 150, "{}", accepted.len());
    for (seed, (id, scenario)) in (0..).zip(&accepted) {
        assert_eq!(divergence(scenario, seed), None, "{id}");
    }
}
