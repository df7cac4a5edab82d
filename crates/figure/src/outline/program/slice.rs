//! The events that a failure depends on: a dynamic slice, by whole events.
//!
//! An event depends on the earlier ones of its task, on the one that sent its message, and on those that changed a field
//! which it tests or returns. An event of a component depends on all earlier changes there.

use crate::outline::Source;
use crate::outline::order::is_late;
use faultline_explanation::{Component, Fact, Reason};
use faultline_sim::sorted::SortedSet;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// Comparing values takes a replay, so earlier changes of the verdict's fields all count.
const COMPARED_MAX: usize = 32;

/// What the later events of the slice depend on.
#[derive(Default)]
struct Needs<'a> {
    tasks: SortedSet<u32>,
    fields: SortedSet<(NodeId, &'a str)>,
    components: SortedSet<NodeId>,
}

/// For each event up to the last row, whether it is in the slice. Empty if that is not known.
pub(super) fn of(source: Source) -> Vec<bool> {
    let diagnosis = source.diagnosis;
    let Some(reason) = &diagnosis.reason else { return Vec::new() };
    if diagnosis.activities.len() <= source.last as usize {
        return Vec::new();
    }

    // What never happens depends on no event, unless it is about one item.
    if source.invariant_violation().is_none() && !reason.facts.iter().any(|fact| matches!(fact, Fact::Member { .. })) {
        return Vec::new();
    }

    let mut slice = vec![false; source.last as usize + 1];
    for event in seeds(source, reason).into_iter().filter(|event| *event <= source.last) {
        slice[event as usize] = true;
    }

    // Once a note has explained a liveness failure, the program only goes on with other items.
    let end = match slice.iter().rposition(|is_seed| *is_seed) {
        Some(last_seed) if diagnosis.deciding_places().next().is_some() => last_seed as EventIndex,
        _ => source.last,
    };
    let mut needs = if source.invariant_violation().is_some() { Needs::default() } else { Needs::of_omission(source) };
    for event in (0..=end).rev() {
        if !slice[event as usize] && !needs.include(source, event) {
            continue;
        }

        needs.add(source, event);
        slice[event as usize] = true;
        slice[source.trigger_at_node(event) as usize] = true;
        if let Some(message) = source.handled(event) {
            slice[source.sent(message) as usize] = true;
        }
        for arrival in unblocked(source, event) {
            slice[arrival as usize] = true;
        }
    }
    slice
}

/// The arrivals of the statements that a database completes at an event, which may have waited for a lock.
fn unblocked(source: Source, event: EventIndex) -> impl Iterator<Item = EventIndex> {
    let responses = source
        .sent_in(event..event + 1)
        .filter(move |it| source.is(source.message(*it).name.from, Component::Database));
    responses.filter_map(move |response| source.ends(source.request_of(response)?).next())
}

/// The changes that the verdict is about, the decisions, and what the faults hit or let overtake.
fn seeds(source: Source, reason: &Reason) -> Vec<EventIndex> {
    let mut seeds: Vec<EventIndex> = source.diagnosis.key_events().chain(source.invariant_violation()).collect();
    let decided = seeds.iter().max().map(|event| source.synced(*event).unwrap_or(*event));

    let writes = source.diagnosis.deciding_places().flat_map(|place| source.writes_to(place));
    seeds.extend(writes.filter(|write| Some(*write) <= decided));

    let quoted = source.story.changes_between(None, source.last).iter().rev().filter(|it| source.changes_quoted(it));
    for (age, event) in quoted.map(|change| source.trigger_at_node(change.event)).enumerate() {
        if age >= COMPARED_MAX || source.changes(event).iter().any(|it| reason.concerns(it)) {
            seeds.push(event);
        }
    }

    for message in source.sent_in(0..source.last + 1) {
        let sent = source.sent(message);
        let is_stale = is_late(source, message) || source.ends(message).count() > 1;
        if is_stale || source.is_lost(message) {
            seeds.push(sent);
        }

        let is_replication =
            source.is(source.message(message).name.from, Component::Redis) && source.is_request(message);
        if is_replication {
            seeds.extend(source.ends(message).filter(|end| !source.assigns(*end)));
        }

        if is_stale
            && let Some(end) = source.ends(message).last()
            && source.applies(message, end)
        {
            let receiver = source.node_of(end);
            seeds.extend((sent..=end).filter(|it| source.node_of(*it) == receiver && source.handled(*it).is_some()));
        }
    }

    // A change by a timer can matter because nobody looks again.
    for change in source.story.changes_between(None, source.last).iter().filter(|change| change.fields != 0) {
        let trigger = source.trigger_at_node(change.event);
        if matches!(source.kind(trigger), StepKind::Fire(_)) && !source.calls(trigger) {
            seeds.push(trigger);
        }
    }

    seeds.extend(source.choices().into_iter().map(|(event, ..)| event));

    // What a crash loses or interrupts has no later event that would depend on it.
    seeds.extend(source.recovery_calls().flat_map(|call| source.ends(call)));
    for crash in (0..=source.last).filter(|event| source.is_crash(*event)) {
        let node = source.node_of(crash);
        let last_write =
            (0..crash).rfind(|it| source.node_of(*it) == node && (source.writes(*it) || source.assigns(*it)));
        seeds.extend(last_write);
    }
    seeds
}

impl<'a> Needs<'a> {
    /// Any field that a node tests may be why something never happens.
    fn of_omission(source: Source<'a>) -> Needs<'a> {
        let mut needs = Needs::default();
        for (event, activity) in (0..).zip(&source.diagnosis.activities) {
            let node = source.run.trace.event(event).node;
            needs.fields.extend(activity.consults.iter().map(|field| (node, &**field)));
        }
        needs
    }

    fn include(&self, source: Source<'a>, event: EventIndex) -> bool {
        let node = source.run.trace.event(event).node;
        let mut tasks = source.activity(event).into_iter().flat_map(|activity| &activity.tasks);
        let mut changes = source.story.changes_between(event.checked_sub(1), event).iter().filter(|it| it.fields != 0);

        tasks.any(|task| self.tasks.contains(task))
            || changes.any(|change| {
                self.components.contains(&node)
                    || source.changed_fields(change).any(|field| self.fields.contains(&(node, field)))
            })
    }

    fn add(&mut self, source: Source<'a>, event: EventIndex) {
        let node = source.run.trace.event(event).node;
        let Some(activity) = source.activity(event).filter(|activity| activity.report.is_some()) else { return };

        if source.component(node).is_some() {
            self.components.insert(node);
        }
        self.tasks.extend(activity.tasks.iter().copied());
        self.fields.extend(activity.consults.iter().map(|field| (node, &**field)));
    }
}

impl Source<'_> {
    /// Whether a failure may depend on an event.
    pub(crate) fn is_in_slice(self, event: EventIndex) -> bool {
        let slice = &self.diagnosis.slice;
        slice.is_empty() || slice.get(self.trigger_at_node(event) as usize) == Some(&true)
    }
}
