//! Fault targets at the selection, and their injection points.

use crate::PlayerState;
use crate::selection::{Selection, Target};
use faultline_sim::fault::InjectionPoint;
use faultline_sim::name::Anchor;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};

/// The targets for keyboard input: the selection, or else the event at the playhead.
pub fn selected(player: &PlayerState) -> Vec<Target> {
    let here = player.run.trace.event(player.cursor).node;
    match player.selection {
        Selection::Message(message) => vec![Target::Message(message)],
        Selection::Node { node, event } => with_messages(player, node, event),
        Selection::Event(event) => with_messages(player, player.run.trace.event(event).node, event),
        Selection::None | Selection::Sweep(_) => with_messages(player, here, player.cursor),
    }
}

/// The node, then the messages that its event delivers or sends.
fn with_messages(player: &PlayerState, node: NodeId, event: EventIndex) -> Vec<Target> {
    let mut targets = vec![Target::Node { node, event }];
    if player.run.trace.event(event).node == node {
        targets.extend(player.run.trace.steps_of(event).iter().filter_map(|step| match step.kind {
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
pub fn injection_points(player: &PlayerState, node: NodeId, event: EventIndex) -> Vec<InjectionPoint> {
    let trace = &player.run.trace;
    let instant = trace.event(event).at;
    let at = InjectionPoint::At(instant);
    if trace.event(event).node != node {
        // A timed fault would precede the node's events at this instant, which are already on screen.
        let mut simultaneous = (0..event).rev().take_while(|earlier| trace.event(*earlier).at == instant);
        let own = simultaneous.find(|earlier| trace.event(*earlier).node == node);
        return own.map_or_else(|| vec![at], |own| injection_points(player, node, own));
    }
    let anchors: Vec<(bool, Anchor)> = trace
        .steps_of(event)
        .iter()
        .filter_map(|step| Some((matches!(step.kind, StepKind::Send(_)), trace.anchor(step.kind)?)))
        .collect();
    let sends = anchors.iter().filter(|(sends, _)| *sends).count();
    let mut points: Vec<InjectionPoint> =
        anchors.first().map(|(_, first)| InjectionPoint::Before(*first)).into_iter().collect();
    points.extend(anchors.iter().map(|(_, anchor)| InjectionPoint::After(*anchor)));
    points.push(at);
    // Protocols tend to fail between two sends of one handler. Otherwise default to the end of the event.
    let default = match anchors.iter().position(|(sends, _)| *sends) {
        Some(first) if sends > 1 => InjectionPoint::After(anchors[first].1),
        _ => anchors.last().map_or(at, |(_, last)| InjectionPoint::After(*last)),
    };
    points.retain(|point| *point != default);
    points.insert(0, default);
    points
}
