//! The context in which a protocol narrates and draws one event.

use faultline_check::View;
use faultline_sim::node::{Node, look};
use faultline_sim::payload::Named;
use faultline_sim::role::Role;
use faultline_sim::topology::Topology;
use faultline_sim::trace::{EventIndex, NodeId, Step, StepKind, Trace};
use faultline_text::Text;
use std::sync::Arc;

/// The context for narrating one event: the trace, and the nodes before the event and after its effects.
pub struct EventContext<'a> {
    pub trace: &'a Trace,
    pub event: EventIndex,
    pub before: &'a [Arc<dyn Node>],
    pub after: &'a [Arc<dyn Node>],
    pub topology: &'a Topology,
}

impl EventContext<'_> {
    /// The event's own step.
    pub fn step(&self) -> Step {
        self.trace.event(self.event)
    }

    /// The effects applied immediately after the event, in order.
    pub fn effects(&self) -> &[Step] {
        &self.trace.steps_of(self.event)[1..]
    }

    /// Whether this event sends a message of that kind.
    pub fn sends(&self, kind: &str) -> bool {
        self.effects().iter().any(|effect| match effect.kind {
            StepKind::Send(message) => self.trace.message(message).name.kind == kind,
            _ => false,
        })
    }

    /// The messages of type `M` that this event sends, in order, with their receivers.
    pub fn sent<M: Named>(&self) -> impl Iterator<Item = (NodeId, &M)> {
        self.effects().iter().filter_map(|effect| match effect.kind {
            StepKind::Send(message) => {
                let message = self.trace.message(message);
                Some((message.name.to, message.payload.get()?))
            }
            _ => None,
        })
    }

    /// The kinds of the records that are written in this event, in order.
    pub fn written(&self) -> impl Iterator<Item = &'static str> {
        self.effects().iter().filter_map(|effect| match effect.kind {
            StepKind::Write(record) => Some(self.trace.local(record).name.kind),
            _ => None,
        })
    }

    /// Whether a record of that kind is written in this event.
    pub fn writes(&self, kind: &str) -> bool {
        self.written().any(|written| written == kind)
    }

    /// The volatile and durable state of the event's node before the event, if it was up and ran `R`.
    pub fn ran<R: Role>(&self) -> Option<(&R, &R::Durable)> {
        running(&self.before[self.step().node.index()])
    }

    /// The same after the event.
    pub fn runs<R: Role>(&self) -> Option<(&R, &R::Durable)> {
        running(&self.after[self.step().node.index()])
    }

    /// The world just after the event's effects, as monitors see it. The trace is that of the whole run.
    pub fn view(&self) -> View<'_> {
        let steps = self.trace.steps_of(self.event);
        View::new(steps[steps.len() - 1], self.trace, self.after).with_names(&self.topology.renamed)
    }

    /// The message that arrived in this event, if one of that type did.
    pub fn delivered<M: Named>(&self) -> Option<&M> {
        match self.step().kind {
            StepKind::Deliver(message) => self.trace.message(message).payload.get(),
            _ => None,
        }
    }

    /// The record that became durable in this event, if one of that type did.
    pub fn durable<R: Named>(&self) -> Option<&R> {
        match self.step().kind {
            StepKind::Durable(record) => self.trace.local(record).payload.get(),
            _ => None,
        }
    }

    /// The timer that fired in this event, if it has type `T`.
    pub fn fired<T: Named>(&self) -> Option<&T> {
        match self.step().kind {
            StepKind::Fire(timer) => self.trace.local(timer).payload.get(),
            _ => None,
        }
    }

    /// The node's ID, as links write it. Narration uses [`EventContext::display_name`].
    pub fn name(&self, node: NodeId) -> &'static str {
        self.topology.name(node)
    }

    /// See [`Topology::display_name`].
    pub fn display_name(&self, node: NodeId) -> Text {
        self.topology.display_name(node)
    }

    /// The display names of several nodes, as a list.
    pub fn names<'n>(&self, nodes: impl IntoIterator<Item = &'n NodeId>) -> Text {
        Text::list(nodes.into_iter().map(|node| self.display_name(*node)))
    }
}

/// A node's volatile and durable state, if it is up and runs role `R`.
pub fn running<R: Role>(node: &Arc<dyn Node>) -> Option<(&R, &R::Durable)> {
    look::<R>(&**node).and_then(|(role, disk)| Some((role?, disk)))
}
