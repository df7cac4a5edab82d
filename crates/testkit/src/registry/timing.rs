//! Checks that a protocol keeps working for as long as a run lasts.

use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::run::Run;
use faultline_scenario::window::{long_enough, outlasting};
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Ending, StepKind};
use std::collections::BTreeSet;

/// Scenarios with more events or longer timeouts take too long to repeat.
const EVENTS_MAX: u32 = 2_000;
const TIMEOUT_MAX: Span = Span::seconds(300);
/// Every node has started by then.
const EARLY: Span = Span::millis(500);

/// Failure detection, failover and elections don't stop with the workload. While the clients are idle, whatever a
/// scenario's crash causes soon after the start, it also causes after every timeout has expired; and a run that is extended
/// for that crash includes it.
pub fn a_late_crash_gets_the_same_reaction_as_an_early_one(catalogue: Catalogue) {
    let mut checked = BTreeSet::new();
    let mut wrong = Vec::new();
    for (listed, run) in crate::runs(catalogue) {
        let scenario = &run.scenario;
        let timeout = outlasting(&run.scenario);
        let clients = scenario.protocol.assumptions(&scenario.values, &run.topology).clients;
        let crashed = scenario.faults.iter().find(|fault| matches!(fault, Fault::Crash { .. })).and_then(Fault::node);
        let Some(node) = crashed.filter(|node| !clients.is_empty() && !clients.contains(node)) else { continue };
        let is_small = run.len() <= EVENTS_MAX && timeout <= TIMEOUT_MAX && scenario.schedule.is_none();
        if !is_small || !checked.insert((listed.protocol.id(), listed.scenario_spec.parameters, node)) {
            continue;
        }
        let late = EARLY + timeout.times(3);
        let with = |crash: Option<Span>, until: Span| {
            let stop = |node, at| Fault::Crash { node, injection_point: InjectionPoint::At(Instant::START + at) };
            let idle = clients.iter().map(|client| stop(*client, Span::ZERO));
            Scenario { faults: idle.chain(crash.map(|at| stop(node, at))).collect(), until, ..scenario.clone() }
        };
        let (Some(calm), Some(early), Some(shown)) = (
            sent(with(None, late + timeout), Span::ZERO),
            sent(with(Some(EARLY), EARLY + timeout.times(2)), EARLY),
            sent(long_enough(with(Some(late), late)), late),
        ) else {
            continue;
        };
        let missing = &(&early - &calm) - &shown;
        if !missing.is_empty() {
            wrong.push(format!("{}: a late crash is not followed by {missing:?}", listed.scenario_spec.id));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The kinds of messages that are sent from a time on; `None` if a limit ends the run.
fn sent(scenario: Scenario, from: Span) -> Option<BTreeSet<&'static str>> {
    let Run { trace, ending, .. } = Run::of(scenario);
    let later = trace.steps.iter().filter(|step| step.at >= Instant::START + from);
    let sent = later.filter_map(|step| match step.kind {
        StepKind::Send(message) => Some(trace.message(message).name.kind),
        _ => None,
    });
    matches!(ending, Ending::Quiescent | Ending::Horizon).then(|| sent.collect())
}
