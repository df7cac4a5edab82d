//! What a program's nodes run and change in each event.

use crate::ShownRun;
use crate::outline::Source;
use crate::story;
use faultline_explanation::{Activity, Component, FieldChange, Place, Recorded, Words, components};
use faultline_program::{ProgramNode, System};
use faultline_sim::node::Node;
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId};
use std::sync::Arc;

fn first_node(run: &ShownRun) -> Option<&ProgramNode> {
    run.scenario.own_source()?;
    ProgramNode::of(&*run.topology.nodes.first()?.node)
}

impl<'a> Source<'a> {
    /// `None` unless the run is of a user's program.
    pub fn system(self) -> Option<&'a System> {
        first_node(self.run).map(ProgramNode::system)
    }

    /// Whether it is a user's program, other than a copy that keeps the labels of a catalogue program.
    pub(crate) fn has_own_labels(self) -> bool {
        first_node(self.run).is_some_and(|node| node.instance.presentation.get().is_none_or(Option::is_none))
    }

    pub fn words(self) -> Option<Words<'a>> {
        let system = self.system()?;
        Some(Words::new(system, (0..system.nodes.len() as u8).map(|node| self.name(NodeId(node))).collect()))
    }

    pub fn is(self, node: NodeId, component: Component) -> bool {
        self.component(node) == Some(component)
    }

    pub fn component(self, node: NodeId) -> Option<Component> {
        self.system()?.nodes.get(node.index())?.component
    }

    /// For an fsync, that of its handler.
    pub fn activity(self, event: EventIndex) -> Option<&'a Activity> {
        self.diagnosis.activities.get(self.trigger_at_node(event) as usize)
    }

    /// Those of a node after an event.
    pub(crate) fn later_activities(
        self,
        node: NodeId,
        event: EventIndex,
    ) -> impl Iterator<Item = (EventIndex, &'a Activity)> {
        let all = (0..).zip(&self.diagnosis.activities).skip(event as usize + 1);
        all.filter(move |(event, _)| self.run.trace.event(*event).node == node)
    }

    /// The task that sends a message.
    pub fn task_of(self, message: MessageIndex) -> Option<u32> {
        self.activity(self.sent(message))?.task()
    }

    /// Whether a task is among those that run when a message is sent.
    pub(crate) fn may_send(self, task: u32, message: MessageIndex) -> bool {
        self.activity(self.sent(message)).is_some_and(|activity| activity.tasks.contains(&task))
    }

    /// The activity that computes a response, which may then wait for the fsync of another task.
    pub(crate) fn responding(self, response: MessageIndex) -> Option<&'a Activity> {
        let sent = self.sent(response);
        if let Some(request) = self.request_of(response)
            && let Some(arrival) = self.ends(request).take_while(|end| *end <= sent).last()
            && let Some(activity) = self.activity(arrival)
            && !activity.result.is_empty()
        {
            return Some(activity);
        }
        self.activity(sent)
    }

    /// The method that a message calls or responds for.
    pub fn method(self, message: MessageIndex) -> &'a str {
        self.system().map_or("", |system| components::method(system, self.message(message)))
    }

    /// What a response returns, unless its handler has failed.
    pub fn result(self, response: MessageIndex) -> Option<Recorded> {
        components::result(self.system()?, self.message(response))
    }

    /// The message of the `Failed` that a response raises.
    pub fn raised(self, response: MessageIndex) -> Option<String> {
        components::failure(self.system()?, self.message(response))
    }

    /// Whether a response only says that its request has been executed.
    pub(crate) fn is_acknowledgement(self, response: MessageIndex) -> bool {
        let is_read = self.request_of(response).and_then(|request| self.access(request)).is_some_and(|it| it.is_read);
        match (self.component(self.message(response).name.from), self.result(response)) {
            (None, Some(Recorded::None)) => self.responding(response).is_none_or(|it| it.result.is_empty()),
            (Some(Component::Database | Component::Queue), Some(Recorded::None)) => !is_read,
            (Some(Component::Redis), Some(Recorded::Bool(true))) => matches!(self.method(response), "set" | "setex"),
            (Some(Component::Database), Some(Recorded::Bool(true) | Recorded::Int(1))) => {
                !is_read && !matches!(self.method(response), "next_id" | "try_advisory_lock" | "advisory_unlock")
            }
            _ => false,
        }
    }

    pub fn is_request(self, message: MessageIndex) -> bool {
        self.message(message).payload.tone() == Tone::Request
    }

    /// Whether a response arrives when its caller no longer waits for it.
    pub fn is_ignored(self, response: MessageIndex) -> bool {
        let report = self.ends(response).next().and_then(|end| self.activity(end)?.report.as_ref());
        report.is_some_and(|report| report.is_ignored)
    }

    pub(crate) fn handles_request(self, event: EventIndex) -> bool {
        self.handled(event).is_some_and(|message| self.is_request(message))
    }

    /// Whether a request changes its receiver's state when it is delivered at `end`.
    pub fn applies(self, message: MessageIndex, end: EventIndex) -> bool {
        self.is_request(message) && !self.is_lost(message) && self.assigns(end)
    }

    /// Whether the request that an event handles has this argument.
    pub fn carries(self, event: EventIndex, value: &Recorded) -> bool {
        let Some(system) = self.system() else { return false };
        let Some(request) = self.handled(event) else { return false };
        components::arguments(system, self.message(request)).iter().any(|(_, own)| own == value)
    }

    /// The names of the fields that the story has seen change.
    pub fn changed_fields(self, change: &story::NodeChange) -> impl Iterator<Item = &'a str> {
        self.system().into_iter().flat_map(|system| {
            let shown = system.nodes[change.node.index()].fields.iter().filter(|field| field.is_shown);
            let changed = shown.zip(0..u32::BITS).filter(|(_, bit)| change.fields >> bit & 1 == 1);
            changed.map(|(field, _)| system.module.name(field.name))
        })
    }

    /// Whether one of them makes the property false. Without a failure, any field counts.
    pub(crate) fn changes_quoted(self, change: &story::NodeChange) -> bool {
        self.changed_fields(change).any(|field| self.diagnosis.reason.is_none() || self.diagnosis.quotes(field))
    }

    /// The events that change a field, in order.
    pub(crate) fn writes_to(self, place: &Place) -> impl Iterator<Item = EventIndex> {
        let own = self.story.changes.iter().filter(|change| change.node.0 == place.node);
        own.filter(move |change| self.changed_fields(change).any(|field| field == place.field))
            .map(|change| change.event)
    }

    /// What an event changes in its node's memory, whether that is on disk yet or not.
    pub fn changes(self, event: EventIndex) -> Vec<FieldChange> {
        match self.diagnosis.changes.get(event as usize) {
            Some(cached) => cached.get_or_init(|| changes(self.run, event)).clone(),
            None => changes(self.run, event),
        }
    }

    /// Whether an event sends a request, at once or after its fsync.
    pub(super) fn calls(self, event: EventIndex) -> bool {
        let sending = self.synced(event).unwrap_or(event);
        self.sent_in(sending..sending + 1).any(|message| self.is_request(message))
    }
}

/// See [`Source::changes`].
pub(super) fn changes(run: &ShownRun, event: EventIndex) -> Vec<FieldChange> {
    compare(run, run.trace.event(event).node, (event, event), FieldChange::latest)
}

/// Compares a node before the first of two events with the same after the second.
pub(super) fn compare(
    run: &ShownRun,
    node: NodeId,
    (first, last): (EventIndex, EventIndex),
    changes: fn(&ProgramNode, &ProgramNode) -> Vec<FieldChange>,
) -> Vec<FieldChange> {
    let before = state_before(run, node, first);
    let after = state_before(run, node, last + 1);
    match (before.as_deref().and_then(ProgramNode::of), after.as_deref().and_then(ProgramNode::of)) {
        (Some(old), Some(new)) => changes(old, new),
        _ => Vec::new(),
    }
}

pub(super) fn state_before(run: &ShownRun, node: NodeId, event: EventIndex) -> Option<Arc<dyn Node>> {
    match event.checked_sub(1) {
        Some(previous) => run.driver_after(previous)?.nodes().get(node.index()).cloned(),
        None => Some(run.topology.nodes.get(node.index())?.node.clone()),
    }
}
