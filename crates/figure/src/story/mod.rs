//! The story of a run, as pictures show it: labelled bands and arrows, the key steps and the decisive event.
//!
//! It is derived by replaying the run and comparing the nodes' state cards, so it works equally for a catalogue scenario,
//! an edited one and a counterexample. Only the decisive event can be declared.
//!
//! # The decisive event
//!
//! The steps of an annotated scenario open on their last row. Any other picture or run opens on its decisive event,
//! which the first of these rules selects:
//!
//! 1. A run that has the settings, seed and faults of a scenario with `rests-on`, and lasts long enough, opens on that
//!    event. A failure keeps its marker where it occurs, and the run never opens before it.
//! 2. If the headline property fails, it is the violation. For a liveness failure, it is the event that raised a card's
//!    alert, which may be long before the verdict, or else the verdict.
//! 3. If the run holds, but fails with the settings of the scenario that it was edited from (without one, with the
//!    defaults), it is where the fix takes effect. `resting.rs` finds that by comparing the two runs, unless they have
//!    more than 1,500 events.
//! 4. Otherwise it is the last event at which something happens for the first time, with its immediate effect. Without
//!    faults, it is the last change of a field.

mod causes;
mod folding;
mod key_steps;
mod observation;
mod resting;
mod rewording;

use crate::ShownRun;
use faultline_check::Verdict;
use faultline_protocol::card::{Band, MessageLabel};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Ending, EventIndex, FaultIndex, MessageIndex, NodeId};
use faultline_text::{Text, say};
use observation::Observation;
pub(crate) use observation::{category, hash, term, trigger};

/// The longest run that is replayed for its story. A longer one is drawn from its trace alone, without folding.
pub const EVENTS_MAX: EventIndex = 12_000;

/// See the module documentation.
#[derive(Clone, Debug, Default)]
pub struct Story {
    /// Whether the run was replayed. If not, `bands`, `expiries`, `arrows`, `changes` and `scores` are empty.
    pub is_detailed: bool,
    /// The key steps in ascending order; the decisive event is one of them.
    pub steps: Vec<EventIndex>,
    /// The event where the playhead rests: the failure, the effect of a fix, or the answer to the scenario's question.
    pub decisive: EventIndex,
    /// The first injected fault before the decisive event, or else the first key step.
    pub cause: EventIndex,
    /// The injected faults that took effect, by the event at which they did.
    pub faults: Vec<(EventIndex, FaultIndex)>,
    pub note: Option<Note>,
    pub bands: Vec<BandSpan>,
    pub expiries: Vec<ExpiryMark>,
    /// One for each message of the trace.
    pub arrows: Vec<ArrowStory>,
    /// In ascending order of events.
    pub changes: Vec<NodeChange>,
    /// For each event, how much it tells a reader that is new.
    pub scores: Vec<u32>,
}

/// The explanation of a failure.
#[derive(Clone, Debug)]
pub struct Note {
    /// The decisive event, unless the scenario rests on a later one.
    pub event: EventIndex,
    pub node: NodeId,
    /// The message whose arrival causes the failure.
    pub message: Option<MessageIndex>,
    /// False if the property is only unmet when the run ends.
    pub is_violation: bool,
    pub heading: Text,
    pub text: Text,
}

/// A band on a node's lifeline.
#[derive(Clone, Debug)]
pub struct BandSpan {
    pub node: NodeId,
    pub band: Band,
    /// The first event at or after its start.
    pub event: EventIndex,
    pub from: Instant,
    /// None if it lasts to the end of the run.
    pub to: Option<Instant>,
    /// The first event at or after its end.
    pub last_event: Option<EventIndex>,
}

/// The point between two events at which a TTL or a lease expired.
#[derive(Clone, Debug)]
pub struct ExpiryMark {
    pub node: NodeId,
    /// The first event after it.
    pub event: EventIndex,
    pub at: Instant,
    pub label: Text,
}

/// How a message appears in the picture.
#[derive(Clone, Debug)]
pub struct ArrowStory {
    pub label: MessageLabel,
    /// The message that its sender was handling.
    pub parent: Option<MessageIndex>,
    /// Whether it is folded with others of its kind instead of being drawn.
    pub is_folded: bool,
}

/// A change of a node's card or status.
#[derive(Clone, Copy, Debug)]
pub struct NodeChange {
    pub event: EventIndex,
    pub node: NodeId,
    /// One bit for each field that changed.
    pub fields: u32,
    /// Whether it only advances a counter.
    pub is_routine: bool,
}

impl Story {
    pub(crate) fn of(run: &ShownRun) -> Story {
        if run.is_empty() {
            return Story::default();
        }

        let mut observation = Observation::of(run);
        let mut decisive = key_steps::decisive(run, observation.as_ref());
        // The catalogue's protocols mark their alerts and their routine messages themselves.
        if let Some(observation) = &mut observation
            && run.scenario.own_source().is_some()
        {
            decisive = causes::focus(run, observation, decisive);
        }
        let note = note(run, observation.as_ref(), decisive);

        // A scenario that declares no event and keeps its settings has no other event to rest on.
        let is_plain = run
            .scenario
            .origin
            .is_some_and(|it| it.scenario_spec.rests_on.is_none() && it.scenario().values == run.scenario.values);
        if !is_plain
            && let Some(resting) = resting::event(run)
            && (note.is_none() || resting > decisive)
        {
            decisive = resting;
        }

        let steps = match &observation {
            Some(observation) => key_steps::select(run, observation, decisive),
            None => key_steps::from_trace(run, decisive),
        };

        let effects = key_steps::effects(run).into_iter().zip(0..=FaultIndex::MAX);
        let mut faults: Vec<_> = effects.filter_map(|(events, fault)| Some((*events.first()?, fault))).collect();
        sort_by_key(&mut faults, |fault| *fault);
        let first_fault = faults.first().map(|(event, _)| *event).filter(|event| *event <= decisive);
        let cause = first_fault.or(steps.first().copied()).unwrap_or(decisive);

        let story = Story { steps, decisive, cause, faults, note, ..Story::default() };
        let Some(observation) = observation else { return story };

        let folded = folding::folded(run, &observation, &story);
        let Observation { mut arrows, bands, expiries, changes, scores, .. } = observation;
        for (arrow, is_folded) in arrows.iter_mut().zip(folded) {
            arrow.is_folded = is_folded;
        }
        Story { is_detailed: true, bands, expiries, arrows, changes, scores, ..story }
    }

    /// The events that the state after this one depends on, in ascending order. `None` if the run is too long.
    pub fn causes(run: &ShownRun, event: EventIndex) -> Option<Vec<EventIndex>> {
        if event >= run.len() {
            return None;
        }
        Some(causes::causes(run, &Observation::of(run)?, event))
    }

    pub fn is_step(&self, event: EventIndex) -> bool {
        self.steps.binary_search(&event).is_ok()
    }

    /// The first key step after an event.
    pub fn next_step(&self, after: EventIndex) -> Option<EventIndex> {
        self.steps.get(self.steps.partition_point(|step| *step <= after)).copied()
    }

    /// The last key step before an event.
    pub fn previous_step(&self, before: EventIndex) -> Option<EventIndex> {
        self.steps[..self.steps.partition_point(|step| *step < before)].last().copied()
    }

    pub fn is_folded(&self, message: MessageIndex) -> bool {
        self.arrows.get(message as usize).is_some_and(|arrow| arrow.is_folded)
    }

    /// The changes after one event, up to and including another.
    pub fn changes_between(&self, after: Option<EventIndex>, until: EventIndex) -> &[NodeChange] {
        let end = self.changes.partition_point(|change| change.event <= until);
        &self.changes[self.changes[..end].partition_point(|change| Some(change.event) <= after)..end]
    }

    /// One bit for each field of a node's card that has changed since the key step before this event.
    pub fn changed_fields(&self, node: NodeId, event: EventIndex) -> u32 {
        let changes = self.changes_between(self.previous_step(event), event).iter();
        changes.filter(|change| change.node == node).fold(0, |fields, change| fields | change.fields)
    }
}

pub(crate) fn capitalised(mut text: Text) -> Text {
    if let Some(initial) = text.en.to_mut().get_mut(..1) {
        initial.make_ascii_uppercase();
    }
    text
}

fn note(run: &ShownRun, observation: Option<&Observation>, decisive: EventIndex) -> Option<Note> {
    let asked = run.asked()?;
    let (is_violation, why) = match &asked.verdict {
        Verdict::Violated { why, .. } => (true, why),
        Verdict::NotYet { why } => (false, why),
        Verdict::Holds | Verdict::NotSeen => return None,
    };

    let text = capitalised(why.clone());
    let acting = run.trace.event(decisive).node;
    let alerted = observation.and_then(|observation| observation.alert_at(decisive)).map(|alert| alert.node);
    let node = alerted.unwrap_or(acting);
    let message = match observation {
        Some(observation) if is_violation && node == acting => observation.handled(decisive),
        _ => None,
    };

    let title = &asked.property.title;
    let is_cut_short = !is_violation && run.ending == Ending::NodeLimit;
    let heading = if is_cut_short {
        say!("Not checked: {title}", "未检查：{title:#}")
    } else {
        asked.property.text.broken.clone()
    };
    Some(Note { event: decisive, node, message, is_violation, heading, text })
}
