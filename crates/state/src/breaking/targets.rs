//! Fault targets at the selection, and their injection points.

use crate::PlayerState;
use crate::selection::{Selection, Target};
use faultline_sim::fault::Place;
use faultline_sim::name::Moment;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// The targets for keyboard input: the selection, or else the event at the playhead.
pub fn selected(bench: &PlayerState) -> Vec<Target> {
    let here = bench.run.trace.event(bench.cursor).node;
    match bench.selection {
        Selection::Message(message) => vec![Target::Message(message)],
        Selection::Node { node, event } => with_messages(bench, node, event),
        Selection::Event(event) => with_messages(bench, bench.run.trace.event(event).node, event),
        Selection::None | Selection::Sweep(_) => with_messages(bench, here, bench.cursor),
    }
}

/// The node, then the messages that its event delivers or sends.
fn with_messages(bench: &PlayerState, node: NodeId, event: EventIndex) -> Vec<Target> {
    let mut targets = vec![Target::Node { node, event }];
    if bench.run.trace.event(event).node == node {
        targets.extend(bench.run.trace.steps_of(event).iter().filter_map(|step| match step.kind {
            StepKind::Deliver(message) | StepKind::Lose(message, _) | StepKind::Send(message) => {
                Some(Target::Message(message))
            }
            _ => None,
        }));
    }
    targets
}

/// The places that a fault of `node` at an event can be anchored to: before the event, after it, after each of its
/// effects, and its instant. The default comes first.
pub fn places(bench: &PlayerState, node: NodeId, event: EventIndex) -> Vec<Place> {
    let trace = &bench.run.trace;
    let instant = trace.event(event).at;
    let at = Place::At(instant);
    if trace.event(event).node != node {
        // A timed fault would precede the node's events at this instant, which are already on screen.
        let mut simultaneous = (0..event).rev().take_while(|earlier| trace.event(*earlier).at == instant);
        let own = simultaneous.find(|earlier| trace.event(*earlier).node == node);
        return own.map_or_else(|| vec![at], |own| places(bench, node, own));
    }
    let moments: Vec<(bool, Moment)> = trace
        .steps_of(event)
        .iter()
        .filter_map(|step| Some((matches!(step.kind, StepKind::Send(_)), trace.moment(step.kind)?)))
        .collect();
    let sends = moments.iter().filter(|(sends, _)| *sends).count();
    let mut places: Vec<Place> = moments.first().map(|(_, first)| Place::Before(*first)).into_iter().collect();
    places.extend(moments.iter().map(|(_, moment)| Place::After(*moment)));
    places.push(at);
    // Protocols tend to fail between two sends of one handler. Otherwise default to the end of the event.
    let default = match moments.iter().position(|(sends, _)| *sends) {
        Some(first) if sends > 1 => Place::After(moments[first].1),
        _ => moments.last().map_or(at, |(_, last)| Place::After(*last)),
    };
    places.retain(|place| *place != default);
    places.insert(0, default);
    places
}
