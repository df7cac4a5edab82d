//! Message folding: hides heartbeats, repeats and anything that would push a run's cause out of the frame.

use super::Story;
use super::key_steps::fault_events;
use super::observation::{Observation, category, hash};
use crate::ShownRun;
use faultline_sim::sorted::{SortedMap, SortedSet, sort_by_key};
use faultline_sim::trace::{EventIndex, Message, StepKind};

/// A message that occurs this often with the same content and fate is a repeat from its second occurrence on.
const REPEATS_MIN: u32 = 4;
/// The same for messages that differ only in their numbers, such as the requests of a workload.
const WORKLOAD_MIN: u32 = 10;
/// How many sending instants fit into a frame before the decisive event, and how many more are drawn after it.
const SENDS_MAX: usize = 30;
const SENDS_AFTER_MAX: usize = 16;

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Importance {
    Repeat,
    /// It changes state or says something new.
    Informative,
    /// A key step depends on it.
    Essential,
}

/// For each message, whether it is folded.
pub(super) fn folded(run: &ShownRun, observation: &Observation, story: &Story) -> Vec<bool> {
    let trace = &run.trace;
    let importance = importance(run, observation, story);
    let mut folded: Vec<bool> = importance.iter().map(|importance| *importance != Importance::Essential).collect();

    // The messages nearest to a key step are the first to get the room that is left.
    let sent = |index: usize| trace.event_of(trace.messages[index].sent);
    let mut optional: Vec<usize> =
        (0..folded.len()).filter(|index| importance[*index] == Importance::Informative).collect();
    sort_by_key(&mut optional, |index| story.steps.iter().map(|step| step.abs_diff(sent(*index))).min());

    // Messages that leave within one latency of each other share their stretch of the axis.
    let latency = run.topology.base_latency.as_micros().max(1);
    let slot = |index: usize| trace.event(sent(index)).at.as_micros() / latency;
    let side = |index: usize| usize::from(sent(index) > story.decisive);
    let mut slots = [SortedSet::new(), SortedSet::new()];
    for index in (0..folded.len()).filter(|index| !folded[*index]) {
        slots[side(index)].insert(slot(index));
    }

    let mut drawn = 0;
    for index in optional {
        let taken = &mut slots[side(index)];
        let limit = [SENDS_MAX, SENDS_AFTER_MAX][side(index)];
        // Under load, a single slot holds more arrows than anyone can read.
        if (taken.len() < limit || taken.contains(&slot(index))) && drawn < 3 * (SENDS_MAX + SENDS_AFTER_MAX) {
            taken.insert(slot(index));
            folded[index] = false;
            drawn += 1;
        }
    }
    folded
}

fn is_lost(run: &ShownRun, message: &Message) -> bool {
    message.ends.first().is_some_and(|end| matches!(run.trace.steps[*end as usize].kind, StepKind::Lose(..)))
}

/// For each message, whether it says something new by itself or is a repeat.
fn own_importance(run: &ShownRun, observation: &Observation, story: &Story) -> Vec<Importance> {
    let trace = &run.trace;
    let arrows = &observation.arrows;

    // Each message is counted twice: by its exact label, and by its label without numbers.
    let mut counts: SortedMap<u32, u32> = SortedMap::new();
    let mut occurrences = Vec::new();
    for (message, arrow) in trace.messages.iter().zip(arrows) {
        let route = u32::from_le_bytes([message.name.from.0, message.name.to.0, u8::from(is_lost(run, message)), 0]);
        let label = &arrow.label.long.en;
        occurrences.push([hash(route, &mut label.bytes()), category(!route, label)].map(|signature| {
            let count = counts.entry(signature).or_insert(0);
            *count += 1;
            (signature, *count)
        }));
    }

    // A run in which nothing goes wrong is there to show how the protocol works, so each routine exchange is drawn once.
    let is_calm = run.scenario.faults.is_empty() && story.note.is_none();
    let mut kinds = SortedSet::new();
    let mut importance = Vec::new();
    for ((message, arrow), occurrence) in trace.messages.iter().zip(arrows).zip(&occurrences) {
        let is_first_of_kind = kinds.insert(category(0, message.name.kind));
        let is_new = if arrow.label.is_routine {
            is_calm && is_first_of_kind
        } else {
            let mut both = occurrence.iter().zip([REPEATS_MIN, WORKLOAD_MIN]);
            both.all(|((signature, nth), threshold)| *nth == 1 || counts.get(signature) < Some(&threshold))
        };
        importance.push(if is_new { Importance::Informative } else { Importance::Repeat });
    }
    importance
}

fn importance(run: &ShownRun, observation: &Observation, story: &Story) -> Vec<Importance> {
    let trace = &run.trace;
    let arrows = &observation.arrows;
    let mut seeds = own_importance(run, observation, story);

    let mut raise = |event: EventIndex, to: Importance| {
        // The decisive event always has an arrow, if only a heartbeat.
        let needs_arrow = event == story.decisive && observation.handled(event).is_none();
        let sends = trace.steps_of(event).iter().filter_map(|step| match step.kind {
            StepKind::Send(message) if needs_arrow || !arrows[message as usize].label.is_routine => Some(message),
            StepKind::Lose(message, _) => Some(message),
            _ => None,
        });
        for message in sends.chain(observation.handled(event)) {
            if seeds[message as usize] < to {
                seeds[message as usize] = to;
            }
        }
    };
    for change in observation.changes.iter().filter(|change| !change.is_routine) {
        raise(change.event, Importance::Informative);
    }
    for event in story.steps.iter().copied().chain(fault_events(run)) {
        raise(event, Importance::Essential);
    }

    // A response is drawn with its request, and a request with its response.
    let mut importance = seeds.clone();
    for (child, arrow) in arrows.iter().enumerate() {
        let Some(parent) = arrow.parent.map(|parent| parent as usize) else { continue };
        if trace.messages[child].name.to != trace.messages[parent].name.from {
            continue;
        }
        for (from, to) in [(child, parent), (parent, child)] {
            if importance[to] < seeds[from] && !arrows[to].label.is_routine {
                importance[to] = seeds[from];
            }
        }
    }
    importance
}
