//! The events that a violation depends on, without the polls and retries that changed nothing.

use super::key_steps::fault_events;
use super::observation::{Observation, hash, trigger};
use crate::ShownRun;
use faultline_check::PropertyKind;
use faultline_sim::node::Visibility;
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::{EventIndex, StepKind};

/// Narrows a failed run's story to the causes of its failure: other events are no key steps, and their messages are routine.
/// Returns the decisive event, which for a liveness property is the last one that changes anything.
pub(super) fn focus(run: &ShownRun, observation: &mut Observation, mut decisive: EventIndex) -> EventIndex {
    let Some(asked) = run.failed() else { return decisive };
    if asked.property.kind == PropertyKind::Eventually {
        let changes = observation.changes.iter().filter(|change| change.fields != 0).map(|change| change.event);
        decisive = changes.chain(fault_events(run)).filter(|event| *event <= decisive).max().unwrap_or(decisive);
    }

    let causes = causes(run, observation, decisive);
    let is_idle = |event: EventIndex| event < decisive && causes.binary_search(&event).is_err();
    for (event, score) in (0..).zip(&mut observation.scores) {
        if is_idle(event) {
            *score = 0;
        }
    }
    for (arrow, message) in observation.arrows.iter_mut().zip(&run.trace.messages) {
        arrow.label.is_routine |= is_idle(run.trace.event_of(message.sent));
    }
    decisive
}

/// In ascending order, up to and including `last`.
pub(super) fn causes(run: &ShownRun, observation: &Observation, last: EventIndex) -> Vec<EventIndex> {
    let trace = &run.trace;
    let changes = observation.changes.iter().filter(|change| change.event <= last && change.fields != 0);

    let mut seeds: Vec<EventIndex> = fault_events(run).into_iter().filter(|event| *event <= last).collect();
    seeds.push(last);
    for (index, spec) in run.topology.nodes.iter().enumerate() {
        if let Some(latest) = changes.clone().rfind(|change| change.node.index() == index)
            && !matches!(spec.node.visibility(), Visibility::Nothing)
        {
            seeds.push(latest.event);
        }
    }

    let is_past = causal_past(run, &seeds, last);
    for change in changes {
        if !change.is_routine && is_past[change.event as usize] {
            seeds.push(change.event);
        }
    }

    let mut is_kept = vec![false; is_past.len()];
    for seed in seeds {
        let mut next = Some(seed);
        while let Some(event) = next
            && !is_kept[event as usize]
        {
            is_kept[event as usize] = true;
            next = trigger(run, event);
        }
    }

    let mut causes = Vec::new();
    let mut seen = SortedSet::new();
    for event in (0..=last).filter(|event| is_past[*event as usize]) {
        let is_idle_start =
            event != last && trace.event(event).kind == StepKind::Start && trace.steps_of(event).len() == 1;
        if is_idle_start {
            continue;
        }

        // An event of a new kind may change what no card shows, such as a lock.
        let is_new = signature(run, observation, event).is_some_and(|signature| seen.insert(signature));
        if is_kept[event as usize] || is_new {
            causes.push(event);
        }
    }
    causes
}

/// For each event, whether it is a seed or happens before one: on the same node, or through messages.
fn causal_past(run: &ShownRun, seeds: &[EventIndex], last: EventIndex) -> Vec<bool> {
    let mut is_past = vec![false; last as usize + 1];
    for seed in seeds {
        is_past[*seed as usize] = true;
    }

    let mut has_later = vec![false; run.topology.nodes.len()];
    for event in (0..=last).rev() {
        let has_later = &mut has_later[run.trace.event(event).node.index()];
        *has_later |= is_past[event as usize];
        is_past[event as usize] = *has_later;
        if *has_later && let Some(trigger) = trigger(run, event) {
            is_past[trigger as usize] = true;
        }
    }
    is_past
}

/// Equal for the events at which one node handles the same message or kind of timer, and sends the same messages. `None` if
/// there is neither.
fn signature(run: &ShownRun, observation: &Observation, event: EventIndex) -> Option<u32> {
    let labels = run.trace.steps_of(event).iter().filter_map(|step| match step.kind {
        StepKind::Deliver(message) | StepKind::Send(message) | StepKind::Lose(message, _) => {
            Some(&*observation.arrows.get(message as usize)?.label.long.en)
        }
        StepKind::Fire(timer) => Some(run.trace.local(timer).name.kind),
        _ => None,
    });
    let mut bytes = labels.flat_map(str::bytes).peekable();
    bytes.peek()?;
    Some(hash(run.trace.event(event).node.0.into(), &mut bytes))
}
