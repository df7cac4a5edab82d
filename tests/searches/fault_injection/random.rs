//! A cross-check: random faults never violate a property for which the search found no violation within the same
//! budget.

use super::*;
use faultline_protocol::parameter::{Choice, Value};
use faultline_search::fault_injection::Allowance;
use faultline_sim::fault::InjectionPoint;
use faultline_sim::name::Anchor;
use faultline_sim::random::draw;
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;

/// A random index below `count`, determined by `purpose` and `name`.
fn random_index(purpose: &str, name: &[u64], count: usize) -> usize {
    (draw(1, purpose, name) % count.max(1) as u64) as usize
}

/// The events of a run that a fault can be anchored to.
fn anchors(run: &Run) -> Vec<Anchor> {
    run.trace.steps.iter().filter_map(|step| run.trace.anchor(step.kind)).collect()
}

/// A fault of this kind at a random point in the run.
fn random_fault(kind: FaultKind, run: &Run, name: &[u64]) -> Fault {
    let named = anchors(run);
    let anchor = named[random_index("moment", name, named.len())];
    let sides = [InjectionPoint::Before(anchor), InjectionPoint::After(anchor)];
    let instants = run.trace.events.iter().map(|step| run.trace.steps[*step as usize].at).collect::<Vec<_>>();
    let after = |what| {
        instants[random_index(what, name, instants.len())] + Span::micros(random_index("offset", name, 1_200) as u64)
    };
    let (node, point) = match random_index("anchored", name, 3) {
        0 => (NodeId(random_index("node", name, run.topology.nodes.len()) as u8), InjectionPoint::At(after("instant"))),
        side => (anchor.node(), sides[side - 1]),
    };
    // Prefer datagrams; fall back to messages on connections.
    let has_datagrams = run.trace.messages.iter().any(|message| !message.connected);
    let candidates = run.trace.messages.iter().filter(|message| !has_datagrams || !message.connected);
    let candidates: Vec<_> = candidates.collect();
    let message = candidates[random_index("message", name, candidates.len())].name;
    let span = Span::micros([100, 700, 3_000, 1_001_000, 4_000_000][random_index("span", name, 5)]);
    match kind {
        FaultKind::Crash => Fault::Crash { node, injection_point: point },
        FaultKind::PowerLoss => {
            Fault::PowerLoss { node, injection_point: point, kept: random_index("kept", name, 2) as u32 }
        }
        FaultKind::Restart => Fault::Restart { node, injection_point: InjectionPoint::At(after("restart")) },
        FaultKind::Drop => Fault::Drop { message },
        FaultKind::Duplicate => Fault::Duplicate { message, after: span },
        FaultKind::Delay => Fault::Delay { message, by: span },
        FaultKind::Pause => Fault::Pause { node, injection_point: point, lasting: span },
        _ => {
            let rest = (0..run.topology.nodes.len() as u8).map(NodeId).filter(|other| *other != node).collect();
            let groups = vec![vec![node], rest];
            Fault::Partition { groups, one_way: false, at: after("cut"), lasting: Some(span) }
        }
    }
}

/// Checks `lists` random fault lists, with each kind used at most once, against the search. Returns the number of
/// violations.
fn cross_check(link: &str, kinds: &[FaultKind], in_all: u8, lists: u64) -> usize {
    let budget = Budget::new(kinds.iter().map(|kind| Allowance::of(*kind, 1)).collect(), in_all);
    let search_parameters =
        SearchParameters { stop_condition: StopCondition::Each, budget, ..parameters(link, "", "crash", 1) };
    let scenario = search_parameters.scenario.clone();
    let (progress, found) = Search::new(search_parameters).finish();
    assert_eq!(progress.not_replayed, 0);
    found.iter().for_each(assert_minimal_and_replayable);
    let fault_free = Run::of(scenario.clone());
    let mut violations = 0;
    for list in 0..lists {
        let mut run = None;
        let mut faults: Vec<Fault> = Vec::new();
        for index in 0..u64::from(in_all) {
            let kind = kinds[(random_index("kind", &[list], kinds.len()) + index as usize) % kinds.len()];
            // If the faulted run sends no datagrams, pick from the fault-free run.
            let sends_datagrams = |run: &&Run| run.trace.messages.iter().any(|message| !message.connected);
            faults.push(random_fault(
                kind,
                run.as_ref().filter(sends_datagrams).unwrap_or(&fault_free),
                &[list, index],
            ));
            run = Some(Run::of(Scenario { faults: faults.clone(), ..scenario.clone() }));
        }
        for result in run.iter().flat_map(|run| &run.verdicts) {
            if result.property.kind == PropertyKind::Always && matches!(result.verdict, Verdict::Violated { .. }) {
                violations += 1;
                let link = Link::of(Scenario { faults: faults.clone(), ..scenario.clone() }).to_string();
                let known = found.iter().any(|found| found.property.id == result.property.id);
                assert!(known, "{link} violates {}, which the search missed", result.property.id);
            }
        }
    }
    violations
}

const EVENTS_MAX: u32 = 100;
const MISTAKES_TRIED: usize = 3;
const NODE_FAULTS: [FaultKind; 4] = [FaultKind::Crash, FaultKind::Restart, FaultKind::PowerLoss, FaultKind::Pause];
const MESSAGE_FAULTS: [FaultKind; 4] = [FaultKind::Drop, FaultKind::Duplicate, FaultKind::Delay, FaultKind::Partition];

#[test]
fn random_fault_pairs_find_no_violation_that_the_search_misses() {
    let mut violations = 0;
    for (link, kinds) in [
        ("1/2pc?participants=2&until=3s", &NODE_FAULTS[..3]),
        ("1/2pc?participants=2&until=3s&mistake=reply-before-fsync", &NODE_FAULTS[..3]),
        ("1/2pc?participants=2&until=3s&mistake=commit-before-fsync", &NODE_FAULTS[..3]),
        ("1/2pc?participants=2&until=3s&mistake=abort-after-commit-point", &NODE_FAULTS[..2]),
        ("1/2pc?participants=2&until=3s&mistake=reopen-after-abort", &MESSAGE_FAULTS[..3]),
        ("1/3pc?participants=2&until=8s", &MESSAGE_FAULTS[..3]),
        ("1/3pc?participants=2&until=8s&termination=on", &NODE_FAULTS[..2]),
    ] {
        violations += cross_check(link, kinds, 2, 300);
    }
    assert!(violations > 20, "{violations}");
}

mod release {
    use super::*;

    /// Samples a few mistakes per protocol: the search under test is the same for all.
    #[test]
    #[ignore = "release"]
    fn random_single_faults_find_no_violation_that_the_search_misses() {
        let mut violations = 0;
        for protocol in KNOWN.protocols() {
            let Some(mistakes) = protocol.parameters().iter().find(|parameter| parameter.key == "mistake") else {
                continue;
            };
            let faultline_protocol::ParameterKind::Choice(choices) = &mistakes.kind else {
                panic!("not a choice parameter")
            };
            let values = Scenario::of(protocol).values;
            // Consensus and gossip never go quiet, and workloads are long. Cap the events: search cost is quadratic in
            // them.
            let usual = Run::of(Scenario { until: Span::seconds(3), ..Scenario::of(protocol) });
            let until = if usual.len() > EVENTS_MAX { usual.trace.event(EVENTS_MAX).at.as_micros() } else { 3_000_000 };
            // Some mistakes conflict with the default settings.
            let fits = |choice: &&Choice| {
                let mut values = values.clone();
                values.set(mistakes.key, Value::Choice(choice.key));
                protocol.conflict(&values).is_none()
            };
            let small = protocol.parameters().iter().any(|parameter| parameter.key == "participants");
            let small = if small { "participants=2&" } else { "" };
            for choice in choices.iter().filter(fits).step_by(choices.len().div_ceil(MISTAKES_TRIED)) {
                let link = format!("1/{}?{small}until={until}us&mistake={}", protocol.id(), choice.key);
                violations += cross_check(&link, &NODE_FAULTS, 1, 60);
                violations += cross_check(&link, &MESSAGE_FAULTS, 1, 60);
            }
        }
        assert!(violations > 100, "{violations}");
    }
}
