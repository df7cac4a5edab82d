//! Trades the faults of a program's counterexample for plainer ones with the same result: a dropped message for a one-way
//! partition, or a short crash at a quiet moment for a power loss in the middle of a write.

use crate::counterexample::{Found, Trial};
use crate::fault_space::FaultSpace;
use faultline_check::PropertyKind;
use faultline_scenario::run::Run;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Message, NodeId, StepKind, Trace};

/// Each attempt takes a run, so a longer counterexample stays as it is.
const EVENTS_MAX: u32 = 2000;
const ROUNDS_MAX: usize = 6;
/// How many of the messages that the faults hit are tried, and how many quiet moments on either side of a crash.
const MESSAGES_MAX: usize = 6;
const MOMENTS_MAX: usize = 3;
/// A quiet moment is this long after an event, and at least twice as long before the next.
const QUIET: Span = Span::millis(100);

/// The result is in the space, and has no more faults.
pub(super) fn simplified(trial: &Trial, space: &FaultSpace, mut found: Found) -> Found {
    let property = found.property;
    for _ in 0..ROUNDS_MAX {
        let run = Run::of(found.scenario.clone());
        if run.len() > EVENTS_MAX {
            break;
        }

        let variants = (0..found.added.len()).flat_map(|index| variants(&found.added, index, &run));
        let valid = variants.filter(|faults| space.contains(faults) && trial.violates(faults, property));
        let rated = valid.filter_map(|faults| trial.shown(faults, property)).map(|other| (complexity(&other), other));
        match rated.min_by_key(|(complexity, _)| *complexity) {
            Some((least, simpler)) if least < complexity(&found) => found = simpler,
            _ => break,
        }
    }
    found
}

/// About twice the number of rows that it takes to show.
fn complexity(found: &Found) -> usize {
    let of_fault = |fault: &Fault| match fault {
        Fault::Drop { .. } => 0,
        Fault::Crash { place: InjectionPoint::At(_), .. } | Fault::Restart { .. } => 2,
        Fault::Crash { .. } | Fault::Delay { .. } | Fault::Duplicate { .. } => 4,
        Fault::Partition { one_way: true, .. } | Fault::SlowLink { .. } | Fault::PowerLoss { .. } => 8,
        _ => 5,
    };

    // A liveness failure has no last event, so all of its losses count, but no deliveries.
    let trace = Run::of(found.scenario.clone()).trace;
    let of_event = |event| match trace.event(event).kind {
        StepKind::Lose(..) => 3,
        StepKind::Deliver(_) => usize::from(found.property.kind == PropertyKind::Always),
        _ => 0,
    };
    found.added.iter().map(of_fault).chain((0..found.at).map(of_event)).sum()
}

/// The faults with one of them removed or replaced.
fn variants(faults: &[Fault], index: usize, run: &Run) -> Vec<Vec<Fault>> {
    let trace = &run.trace;
    let with = |replacement: &[Fault]| [&faults[..index], replacement, &faults[index + 1..]].concat();
    let mut all = vec![with(&[])];

    match faults[index] {
        Fault::PowerLoss { node, place, .. } => all.push(with(&[Fault::Crash { node, place }])),
        Fault::Crash { node, .. } => all.extend(quiet_crashes(faults, index, node, run)),
        Fault::Delay { .. } | Fault::SlowLink { .. } | Fault::Pause { .. } | Fault::Partition { one_way: true, .. } => {
            let is_hit =
                |message: &&Message| !message.connected && !is_prompt(trace, message, run.topology.base_latency);
            let hit = trace.messages.iter().filter(is_hit);
            let drops = hit.map(|message| Fault::Drop { message: message.name }).filter(|drop| !faults.contains(drop));
            all.extend(drops.take(MESSAGES_MAX).map(|drop| with(&[drop])));
        }
        _ => {}
    }

    if let Fault::Partition { ref groups, one_way: true, at, lasting } = faults[index] {
        all.push(with(&[Fault::Partition { groups: groups.clone(), one_way: false, at, lasting }]));
    }
    all
}

fn is_prompt(trace: &Trace, message: &Message, latency: Span) -> bool {
    let sent = trace.steps[message.sent as usize].at;
    let end = message.ends.first().map(|end| trace.steps[*end as usize]);
    end.is_some_and(|end| matches!(end.kind, StepKind::Deliver(_)) && end.at <= sent + latency)
}

/// The faults with a crash, its restart or both at a quiet moment nearby.
fn quiet_crashes(faults: &[Fault], index: usize, node: NodeId, run: &Run) -> Vec<Vec<Fault>> {
    let steps = &run.trace.steps;
    let struck = &run.trace.struck[run.scenario.faults.len() - faults.len()..];
    let Some(crashed) = struck[index].first().map(|step| steps[*step as usize].at) else { return Vec::new() };
    let restarts =
        (0..faults.len()).filter(|it| matches!(faults[*it], Fault::Restart { node: own, .. } if own == node));
    let restart =
        restarts.filter(|it| struck[*it].first() > struck[index].first()).min_by_key(|it| struck[*it].first());

    let gaps = steps.windows(2).filter(|pair| pair[1].at.since(pair[0].at) >= QUIET.times(3));
    let rounded = |at: Instant| Instant::from_micros((at + QUIET).as_micros() / QUIET.as_micros() * QUIET.as_micros());
    let moments: Vec<Instant> = gaps.map(|pair| rounded(pair[0].at)).collect();
    let first = moments.partition_point(|at| *at < crashed).saturating_sub(MOMENTS_MAX);

    let mut all = Vec::new();
    for at in moments.into_iter().skip(first).take(2 * MOMENTS_MAX) {
        let mut moved = faults.to_vec();
        moved[index] = Fault::Crash { node, place: InjectionPoint::At(at) };
        all.push(moved.clone());

        let Some(restart) = restart else { continue };
        for mut variant in [Some(moved), (at > crashed).then(|| faults.to_vec())].into_iter().flatten() {
            variant[restart] = Fault::Restart { node, place: InjectionPoint::At(at + QUIET) };
            all.push(variant);
        }
    }
    all
}
