//! Observers of a simulation, and the recorder that builds the trace.

use super::changes::ChangeReader;
use super::clock::{Clock, LocalTime};
use super::node::Node;
use super::show::{Condition, ConditionKind};
use super::time::Instant;
use super::trace::{
    EventIndex, FaultIndex, Local, LocalIndex, Message, MessageIndex, NodeId, Step, StepIndex, StepKind, Stretch,
    StretchKind, Trace,
};
use crate::sorted::sort_by;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// Receives everything that happens in a run, in order.
pub trait Recorder {
    /// A message was named; its `Send` step follows.
    fn message(&mut self, _index: MessageIndex, _message: Message) {}
    /// A record or timer was named; its `Write` or `Set` step follows.
    fn local(&mut self, _index: LocalIndex, _local: Local) {}
    /// A step was taken. The nodes are in their resulting state.
    fn step(&mut self, _step: Step, _nodes: &[Arc<dyn Node>]) {}
    /// A fault was injected into the message that was just sent.
    fn injected(&mut self, _fault: FaultIndex) {}
    /// Shows a node after an event, at its local time. By default its conditions go to [`settled`](Recorder::settled).
    fn inspect(&mut self, event: EventIndex, node: NodeId, status: Status, process: &dyn Node, now: LocalTime) {
        self.settled(event, node, status, &|| process.conditions(now));
    }
    /// Reports a node's status and active conditions after an event.
    fn settled(
        &mut self,
        _event: EventIndex,
        _node: NodeId,
        _status: Status,
        _conditions: &dyn Fn() -> Vec<Condition>,
    ) {
    }
    /// A node's clock changed.
    fn clock(&mut self, _now: Instant, _node: NodeId, _clock: &Clock) {}
}

/// A node's process status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Running,
    Paused,
    Down,
}

/// A recorder that discards everything, for replays and searches.
pub struct Silent;

impl Recorder for Silent {}

/// Observes each step as it is recorded. Property monitors run through this trait.
pub trait Watcher {
    /// Called after the step is added to the trace, with the nodes in their resulting state.
    fn observe(&mut self, step: Step, trace: &Trace, nodes: &[Arc<dyn Node>]);
    /// The active conditions that only a global observer can detect.
    fn witnessed(&self) -> &[(NodeId, Condition)] {
        &[]
    }
}

/// No watcher.
impl Watcher for () {
    fn observe(&mut self, _step: Step, _trace: &Trace, _nodes: &[Arc<dyn Node>]) {}
}

/// A recorder that builds the trace and passes each step to a watcher.
pub struct Recording<W: Watcher> {
    pub trace: Trace,
    pub watcher: W,
    /// Each node's open intervals, sorted.
    open: Vec<Vec<(StretchKind, usize)>>,
    /// How far each node's changes are included in its open intervals.
    changes: Vec<ChangeReader>,
    /// The indices of the open intervals that the watcher reported.
    witnessed: Vec<usize>,
}

impl<W: Watcher> Recording<W> {
    pub fn new(nodes: usize, faults: usize, watcher: W) -> Recording<W> {
        let trace = Trace { injected: vec![Vec::new(); faults], ..Trace::default() };
        let changes = vec![ChangeReader::default(); nodes];
        Recording { trace, watcher, open: vec![Vec::new(); nodes], changes, witnessed: Vec::new() }
    }

    /// Opens and closes the intervals of the subjects that have changed. `active` are their conditions.
    fn settle_changed(&mut self, event: EventIndex, node: NodeId, active: &[Condition]) {
        let stretches = &mut self.trace.stretches;
        let open = &mut self.open[node.index()];

        // Intervals open in sorted order, as in `settled`, so the trace is the same either way.
        for kind in ConditionKind::ALL {
            for subject in self.changes[node.index()].subjects() {
                let condition = Condition { kind, subject: *subject };
                let is_active = active.contains(&condition);
                let what = StretchKind::Condition(condition);

                match open.binary_search_by(|(already, _)| already.cmp(&what)) {
                    Ok(at) if !is_active => {
                        let (_, ended) = open.remove(at);
                        stretches[ended].to = Some(event);
                    }
                    Err(at) if is_active => {
                        open.insert(at, (what.clone(), stretches.len()));
                        stretches.push(Stretch { node, what, from: event, to: None });
                    }
                    _ => {}
                }
            }
        }
    }

    /// Closes the intervals that the watcher no longer reports, and opens the new ones.
    fn settle_witnessed(&mut self) {
        let now = self.watcher.witnessed();
        let stretches = &mut self.trace.stretches;
        let event = self.trace.events.len().saturating_sub(1) as EventIndex;
        let is = |stretch: &Stretch, node: NodeId, condition: &Condition| {
            stretch.node == node && matches!(&stretch.what, StretchKind::Condition(lasts) if lasts == condition)
        };

        self.witnessed.retain(|index| {
            let continued = now.iter().any(|(node, condition)| is(&stretches[*index], *node, condition));
            if !continued {
                stretches[*index].to = Some(event);
            }
            continued
        });

        for (node, condition) in now {
            if !self.witnessed.iter().any(|index| is(&stretches[*index], *node, condition)) {
                self.witnessed.push(stretches.len());
                let what = StretchKind::Condition(condition.clone());
                stretches.push(Stretch { node: *node, what, from: event, to: None });
            }
        }
    }
}

impl<W: Watcher> Recorder for Recording<W> {
    fn message(&mut self, index: MessageIndex, message: Message) {
        debug_assert_eq!(index as usize, self.trace.messages.len());
        self.trace.messages.push(message);
    }

    fn local(&mut self, index: LocalIndex, local: Local) {
        debug_assert_eq!(index as usize, self.trace.locals.len());
        self.trace.locals.push(local);
    }

    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        let index = self.trace.steps.len() as StepIndex;
        if step.kind.is_event() {
            self.trace.events.push(index);
        }

        match step.kind {
            StepKind::Send(message) => self.trace.messages[message as usize].sent = index,
            StepKind::Deliver(message) | StepKind::Lose(message, _) => {
                self.trace.messages[message as usize].ends.push(index);
            }
            StepKind::Inject(fault) | StepKind::Heal(fault) => self.trace.injected[usize::from(fault)].push(index),
            _ => {}
        }

        // These can change a node's status, or replace its logs.
        if matches!(step.kind, StepKind::Start | StepKind::Inject(_) | StepKind::Heal(_)) {
            self.changes[step.node.index()] = ChangeReader::default();
        }

        self.trace.steps.push(step);
        self.watcher.observe(step, &self.trace, nodes);
        self.settle_witnessed();
    }

    fn injected(&mut self, fault: FaultIndex) {
        self.trace.injected[usize::from(fault)].push(self.trace.steps.len().saturating_sub(1) as StepIndex);
    }

    fn inspect(&mut self, event: EventIndex, node: NodeId, status: Status, process: &dyn Node, now: LocalTime) {
        match process.changed_conditions(&mut self.changes[node.index()]) {
            Some(active) => self.settle_changed(event, node, &active),
            None => self.settled(event, node, status, &|| process.conditions(now)),
        }
    }

    fn settled(&mut self, event: EventIndex, node: NodeId, status: Status, conditions: &dyn Fn() -> Vec<Condition>) {
        let mut current: Vec<StretchKind> = conditions().into_iter().map(StretchKind::Condition).collect();
        match status {
            Status::Running => {}
            Status::Paused => current.push(StretchKind::Paused),
            Status::Down => current.push(StretchKind::Down),
        }
        sort_by(&mut current, StretchKind::cmp);
        current.dedup();

        // Both lists are sorted, so one merge pass is enough.
        let stretches = &mut self.trace.stretches;
        let open = &mut self.open[node.index()];
        let mut before = std::mem::replace(open, Vec::with_capacity(current.len())).into_iter().peekable();
        for what in current {
            while let Some((_, ended)) = before.next_if(|(already, _)| *already < what) {
                stretches[ended].to = Some(event);
            }
            match before.next_if(|(already, _)| *already == what) {
                Some(continued) => open.push(continued),
                None => {
                    open.push((what.clone(), stretches.len()));
                    stretches.push(Stretch { node, what, from: event, to: None });
                }
            }
        }
        for (_, ended) in before {
            stretches[ended].to = Some(event);
        }
    }

    fn clock(&mut self, now: Instant, node: NodeId, clock: &Clock) {
        self.trace.clocks.push((now, node, clock.clone()));
    }
}
