//! Playhead movement: by event, by key event, and after an edit.

use super::action::Move;
use super::verdict::{decided_at, fails, outcome};
use faultline_figure::ShownRun;
use faultline_scenario::side_by_side::first_different_step;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId, StepIndex};
use faultline_text::Text;

/// The event that a move leads to from `cursor`.
pub(crate) fn destination(run: &ShownRun, cursor: EventIndex, by: Move) -> EventIndex {
    let last = run.len().saturating_sub(1);
    match by {
        Move::Next => cursor.saturating_add(1).min(last),
        Move::Previous => cursor.saturating_sub(1),
        Move::NextKeyEvent => run.story().next_step(cursor).unwrap_or(last),
        Move::PreviousKeyEvent => run.story().previous_step(cursor).unwrap_or(0),
        Move::First => 0,
        Move::Last => last,
        Move::NodeAbove | Move::NodeBelow => cursor,
    }
}

/// Where a run's timeline opens and where its playback ends: on the decisive event.
pub fn resting_event(run: &ShownRun) -> EventIndex {
    run.story().decisive
}

/// The node above or below in the order of the lanes.
pub(crate) fn neighbour(run: &ShownRun, node: NodeId, by: Move) -> NodeId {
    let last = run.topology.nodes.len().saturating_sub(1) as u8;
    match by {
        Move::NodeAbove => NodeId(node.0.saturating_sub(1)),
        Move::NodeBelow => NodeId(node.0.saturating_add(1).min(last)),
        _ => node,
    }
}

/// The first event in which two runs differ; `None` if they are identical.
pub fn first_difference(old: &ShownRun, new: &ShownRun) -> Option<EventIndex> {
    let differs = first_different_step(old, new)?.theirs;
    let step = differs.unwrap_or_else(|| new.trace.steps.len().saturating_sub(1) as StepIndex);
    Some(new.trace.event_of(step))
}

/// The playhead after a fault edit: the same time, or the first differing event if that is earlier.
pub(crate) fn after_edit(old: &ShownRun, new: &ShownRun, cursor: EventIndex) -> EventIndex {
    match first_difference(old, new) {
        Some(differs) if differs <= cursor => differs,
        _ => cursor.min(new.len().saturating_sub(1)),
    }
}

/// Where an edited run's replay starts: the key event before the old verdict was decided, but not before the runs
/// diverge.
pub fn telling(old: &ShownRun, new: &ShownRun) -> EventIndex {
    let decided =
        old.asked().map(|result| decided_at(old, result)).map_or(Instant::START, |event| old.trace.event(event).at);
    let step = destination(new, new.trace.event_at(decided), Move::PreviousKeyEvent);
    first_difference(old, new).unwrap_or(0).max(step)
}

/// The edited run's headline verdict, if it changed.
pub(crate) fn edit_notice(old: &ShownRun, new: &ShownRun) -> Option<&'static Text> {
    let verdict = |run: &ShownRun| run.asked().map(|result| outcome(run, result).1);
    // Once nothing fails, the headline may move on to an unrelated property.
    let was = old.asked()?;
    let is = new.asked()?;
    verdict(new).filter(|says| verdict(old) != Some(says) && (was.property.id == is.property.id || fails(is)))
}

/// The playhead after a parameter or seed change: the same time, or the end of a shorter run.
pub(crate) fn at_instant(new: &ShownRun, at: Instant) -> EventIndex {
    new.trace.event_at(at)
}

/// The event if its time is unchanged, or else the last event at that time.
pub(crate) fn at_event(run: &ShownRun, event: EventIndex, at: Instant) -> EventIndex {
    let same = event < run.len() && run.trace.event(event).at == at;
    if same { event } else { at_instant(run, at) }
}
