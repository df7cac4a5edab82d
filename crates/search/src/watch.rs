//! Property monitors and their trace. All runs share one trace, which is truncated on backtracking.

use crate::injection::Subjects;
use faultline_check::{Monitor, MonitorOutput, Property, PropertyKind, View};
use faultline_sim::clock::Clock;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::name::MessageName;
use faultline_sim::node::Node;
use faultline_sim::recorder::Recorder;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Local, LocalIndex, Message, MessageIndex, NodeId, Step, StepIndex, Trace};
use faultline_text::Text;
use std::sync::Arc;

/// One property's monitor on one run.
struct Watched {
    /// Its index in the search's properties.
    place: usize,
    kind: PropertyKind,
    monitor: Box<dyn Monitor>,
    is_pending: bool,
    /// The step at which it last stopped being pending, or was reached.
    met: Option<usize>,
}

/// The active monitors of one run.
pub(crate) struct Watch(Vec<Watched>);

impl Watch {
    pub fn new(properties: &[&'static Property]) -> Watch {
        let watch = |(place, property): (usize, &&'static Property)| Watched {
            place,
            kind: property.kind,
            monitor: (property.monitor)(),
            is_pending: false,
            met: None,
        };
        Watch(properties.iter().enumerate().map(watch).collect())
    }

    /// Clones the monitors of the unsettled properties.
    pub fn branch(&self, unsettled: &[bool]) -> Watch {
        let wanted = self.0.iter().filter(|watched| unsettled[watched.place]);
        let fork = |watched: &Watched| Watched {
            place: watched.place,
            kind: watched.kind,
            monitor: watched.monitor.cloned(),
            is_pending: watched.is_pending,
            met: watched.met,
        };

        let mut forked = Vec::with_capacity(self.0.len());
        forked.extend(wanted.map(fork));
        Watch(forked)
    }

    /// Stops checking a property on this run.
    pub fn forget(&mut self, index: usize) {
        self.0.retain(|watched| watched.place != index);
    }

    /// The liveness properties that are pending, or have been after `step`. If the run was then in its present state, they
    /// never become true from some point on.
    pub(crate) fn pending_since(&self, step: usize) -> Vec<usize> {
        let was_pending = |watched: &&Watched| watched.is_pending || watched.met.is_some_and(|met| met > step);
        let liveness = self.0.iter().filter(|watched| watched.kind == PropertyKind::Eventually);
        liveness.filter(was_pending).map(|watched| watched.place).collect()
    }

    /// The liveness properties that are pending.
    pub fn pending(&self) -> Vec<usize> {
        self.pending_since(usize::MAX)
    }

    /// The reachability properties that have been met.
    pub fn reached(&self) -> impl Iterator<Item = usize> {
        let reached = self.0.iter().filter(|watched| watched.kind == PropertyKind::Sometimes && watched.met.is_some());
        reached.map(|watched| watched.place)
    }

    /// The properties that a limit of the interpreter has kept from being evaluated.
    pub fn limits(&self) -> impl Iterator<Item = (usize, &Text)> {
        self.0.iter().filter_map(|watched| Some((watched.place, watched.monitor.limit()?)))
    }

    /// Whether any liveness property is pending.
    pub fn is_pending(&self) -> bool {
        self.0.iter().any(|watched| watched.kind == PropertyKind::Eventually && watched.is_pending)
    }

    /// Reachability properties are left out: once met on any run, they no longer matter.
    ///
    /// That is exact for one that reads only the current state. One that remembers earlier steps can be missed, because
    /// runs that differ only in its memory are merged.
    pub fn hash_into(&self, hasher: &mut Hasher) {
        for watched in self.0.iter().filter(|watched| watched.kind != PropertyKind::Sometimes) {
            hasher.number((watched.place as u64) << 1 | u64::from(watched.is_pending));
            watched.monitor.hash_into(hasher);
        }
    }

    pub fn observe(&mut self, step: Step, trace: &Trace, nodes: &[Arc<dyn Node>], broken: &mut Vec<usize>) {
        let view = View::new(step, trace, nodes);
        for watched in &mut self.0 {
            match watched.monitor.observe(&view) {
                MonitorOutput::Unchanged => {}
                MonitorOutput::Broken(_) => broken.push(watched.place),
                MonitorOutput::Met => {
                    if std::mem::take(&mut watched.is_pending) || watched.kind == PropertyKind::Sometimes {
                        watched.met = Some(trace.steps.len());
                    }
                }
                MonitorOutput::Pending(_) => watched.is_pending = true,
            }
        }
    }
}

/// A position in the record to backtrack to.
#[derive(Clone, Copy, Default)]
pub(crate) struct Mark {
    messages: usize,
    locals: usize,
    steps: usize,
    events: usize,
    clocks: usize,
}

/// The part of a trace that monitors need.
#[derive(Default)]
pub(crate) struct Record(Trace);

impl Record {
    pub fn mark(&self) -> Mark {
        let Trace { messages, locals, steps, events, clocks, .. } = &self.0;
        Mark {
            messages: messages.len(),
            locals: locals.len(),
            steps: steps.len(),
            events: events.len(),
            clocks: clocks.len(),
        }
    }

    pub(crate) fn cut_back(&mut self, mark: Mark) {
        self.0.messages.truncate(mark.messages);
        self.0.locals.truncate(mark.locals);
        self.0.steps.truncate(mark.steps);
        self.0.events.truncate(mark.events);
        self.0.clocks.truncate(mark.clocks);
    }

    pub fn trace(&self) -> &Trace {
        &self.0
    }

    /// The subjects of the messages, records and timers so far.
    pub fn subjects(&self) -> Subjects {
        let messages = self.0.messages.iter().map(|message| message.name.subject);
        let locals = self.0.locals.iter().map(|local| local.name.subject);
        Subjects(messages.chain(locals).map(|subject| subject.0).collect())
    }

    /// How many steps the run has taken so far.
    pub fn steps(&self) -> usize {
        self.0.steps.len()
    }

    /// How many messages were sent so far.
    pub fn messages(&self) -> MessageIndex {
        self.0.messages.len() as MessageIndex
    }

    /// The name of a message.
    pub fn message(&self, index: MessageIndex) -> MessageName {
        self.0.messages[index as usize].name
    }

    /// Its estimated size in memory.
    pub fn bytes(&self) -> u64 {
        (self.0.messages.capacity() * 200 + self.0.locals.capacity() * 120 + self.0.steps.capacity() * 24) as u64
    }
}

/// Records steps and feeds them to the monitors.
pub(crate) struct Tape<'a> {
    pub record: &'a mut Record,
    pub watch: &'a mut Watch,
    /// The properties that were violated.
    pub broken: &'a mut Vec<usize>,
}

impl Recorder for Tape<'_> {
    fn message(&mut self, index: MessageIndex, message: Message) {
        assert_eq!(index as usize, self.record.0.messages.len());
        self.record.0.messages.push(message);
    }

    fn local(&mut self, index: LocalIndex, local: Local) {
        assert_eq!(index as usize, self.record.0.locals.len());
        self.record.0.locals.push(local);
    }

    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        let trace = &mut self.record.0;
        if step.kind.is_event() {
            trace.events.push(trace.steps.len() as StepIndex);
        }
        trace.steps.push(step);
        self.watch.observe(step, trace, nodes, self.broken);
    }

    fn clock(&mut self, now: Instant, node: NodeId, clock: &Clock) {
        self.record.0.clocks.push((now, node, clock.clone()));
    }
}
