//! Selection of the decisive event and the key steps.
//!
//! Playback pauses briefly at each key step, of which there are at most ten.

use super::observation::Observation;
use crate::ShownRun;
use faultline_check::{PropertyKind, Verdict};
use faultline_sim::fault::Fault;
use faultline_sim::sorted::{sort_by, sort_by_key};
use faultline_sim::trace::{EventIndex, StepIndex, StepKind, Trace};

const STEPS_MIN: usize = 5;
const STEPS_MAX: usize = 10;
/// The score that makes an event a key step once a run has the minimum.
const SCORE_MIN: u32 = 170;
/// How many events after the last novelty still belong to it: the response to a request, say.
const AFTERMATH_EVENTS: u32 = 6;
/// What a fault and a violation add to an event's score.
const FAULT: u32 = 2_000;
const VIOLATION: u32 = 1_000;

/// The events at which each injected fault takes effect or ends. A message fault takes effect where the message ends, and a
/// delay also where it is sent.
pub(super) fn effects(run: &ShownRun) -> Vec<Vec<EventIndex>> {
    let trace = &run.trace;
    run.scenario.faults.iter().zip(&trace.injected).map(|(fault, steps)| effects_of(trace, fault, steps)).collect()
}

fn effects_of(trace: &Trace, fault: &Fault, steps: &[StepIndex]) -> Vec<EventIndex> {
    match fault {
        Fault::Drop { message } | Fault::Delay { message, .. } | Fault::Duplicate { message, .. } => {
            let Some(sent) = trace.messages.iter().find(|sent| sent.name == *message) else { return Vec::new() };
            let end = trace.event_of(sent.ends.last().copied().unwrap_or(sent.sent));
            if matches!(fault, Fault::Delay { .. }) { vec![trace.event_of(sent.sent), end] } else { vec![end] }
        }
        Fault::First { .. } => Vec::new(),
        _ => steps.iter().map(|step| trace.event_of(*step)).collect(),
    }
}

pub(super) fn fault_events(run: &ShownRun) -> Vec<EventIndex> {
    effects(run).concat()
}

/// The event that causes the headline property to fail, or else the last event that shows something new.
pub(super) fn decisive(run: &ShownRun, observation: Option<&Observation>) -> EventIndex {
    let last = run.len() - 1;
    let failure = run.asked().and_then(|asked| match asked.verdict {
        Verdict::Violated { at, .. } => Some((asked, at.min(last))),
        Verdict::NotYet { .. } => Some((asked, last)),
        Verdict::Holds | Verdict::NotSeen => None,
    });
    if let Some((asked, at)) = failure
        && asked.property.kind == PropertyKind::Always
    {
        return at;
    }
    let Some(observation) = observation else { return run.key_events.last().map_or(last, |key_event| key_event.event) };

    // A liveness failure is established long after its cause, which is where the state went wrong.
    if let Some((_, at)) = failure {
        return observation.last_alert(at).map_or(at, |alert| alert.from);
    }

    let last_change = fault_events(run).into_iter().fold(observation.last_novelty, EventIndex::max);
    let mut later = observation.changes.iter().filter(|change| change.event > last_change);
    let outcome = if run.scenario.faults.is_empty() {
        // Without a fault there is no incident, and the result is the final state.
        later.rfind(|change| change.fields != 0)
    } else {
        later.rfind(|change| !change.is_routine && change.event <= last_change + AFTERMATH_EVENTS)
    };
    outcome.map_or(last_change, |change| change.event)
}

/// The highest-scoring events. Only faults and violations may share an instant with another key step.
pub(super) fn select(run: &ShownRun, observation: &Observation, decisive: EventIndex) -> Vec<EventIndex> {
    let mut scores = observation.scores.clone();
    for (rank, event) in fault_events(run).into_iter().enumerate() {
        let is_healing = matches!(run.trace.event(event).kind, StepKind::Heal(_));
        scores[event as usize] += FAULT / (1 + u32::from(is_healing) + rank as u32 / 2);
    }
    for result in &run.verdicts {
        if result.property.kind == PropertyKind::Always
            && let Verdict::Violated { at, .. } = &result.verdict
        {
            scores[(*at).min(run.len() - 1) as usize] += VIOLATION;
        }
    }

    // The aftermath matters less than what leads to the decisive event.
    for score in &mut scores[decisive as usize + 1..] {
        *score /= 3;
    }

    let mut candidates: Vec<EventIndex> = (0..run.len()).filter(|event| scores[*event as usize] > 0).collect();
    sort_by(&mut candidates, |a, b| scores[*b as usize].cmp(&scores[*a as usize]));

    let at = |event: EventIndex| run.trace.event(event).at;
    let mut steps = vec![decisive];
    for event in candidates {
        let score = scores[event as usize];
        let limit = if score >= SCORE_MIN { STEPS_MAX } else { STEPS_MIN };
        if steps.len() >= limit {
            break;
        }
        if !steps.iter().any(|step| *step == event || (at(*step) == at(event) && score < VIOLATION)) {
            steps.push(event);
        }
    }
    sort_by_key(&mut steps, |event| *event);
    steps
}

/// The key steps of a run that was not replayed: faults, decisions and verdicts.
pub(super) fn from_trace(run: &ShownRun, decisive: EventIndex) -> Vec<EventIndex> {
    let mut steps: Vec<EventIndex> = run.key_events.iter().map(|key_event| key_event.event).collect();
    if let Err(index) = steps.binary_search(&decisive) {
        steps.insert(index, decisive);
    }
    steps
}
