//! State transitions: dispatching events to handlers, and applying their effects one at a time.

use super::fingerprint::Hasher;
use super::name::{CounterKey, LocalName, MessageName, Purpose};
use super::payload::Payload;
use super::recorder::{Recorder, Status};
use super::role::{Effect, Now};
use super::rules::{self, Closure, Route};
use super::time::{Instant, Span};
use super::trace::{FaultIndex, Local, LocalIndex, Loss, Message, NodeId, Step, StepKind};
use super::world::{Action, Due, Flight, Lateness, Sync, Timer, World};
use std::collections::VecDeque;
use std::sync::Arc;

/// The faults that target one message.
#[derive(Clone, Debug, Default)]
pub(super) struct MessageFaults {
    pub dropped: Option<FaultIndex>,
    pub delayed: Vec<(FaultIndex, Span)>,
    pub duplicated: Option<(FaultIndex, Span)>,
}

impl World {
    /// The context passed to a node's handler.
    fn context(&self, node: NodeId) -> Now {
        let clock = &self.runtimes[node.index()].clock;
        Now { me: node, monotonic: clock.monotonic(self.now), wall: clock.wall(self.now), seed: self.seed }
    }

    pub(super) fn step(&self, node: NodeId, kind: StepKind, recorder: &mut dyn Recorder) {
        recorder.step(Step { at: self.now, node, kind }, &self.nodes);
    }

    /// Runs a handler and queues its effects. Callers record the step afterwards, so that observers see the resulting
    /// state.
    pub(super) fn handle(
        &mut self,
        node: NodeId,
        event: impl FnOnce(&mut dyn super::node::Node, Now, &mut Vec<Effect>),
    ) {
        let now = self.context(node);
        // Neither conversion allocates.
        let mut effects = Vec::from(std::mem::take(&mut self.runtimes[node.index()].pending));
        let picks = self.picks.at(node);
        let process = self.node_mut(node);
        if picks.is_empty() {
            event(process, now, &mut effects);
        } else {
            process.pick(&picks);
            event(process, now, &mut effects);
            self.picks.pass(node, self.nodes[node.index()].choices());
        }
        self.runtimes[node.index()].pending = effects.into();
    }

    /// Copy-on-write access to a node that a snapshot may share.
    pub(super) fn node_mut(&mut self, node: NodeId) -> &mut dyn super::node::Node {
        self.runtimes[node.index()].forget_hash();
        let shared = &mut self.nodes[node.index()];
        if Arc::get_mut(shared).is_none() {
            *shared = shared.cloned();
        }
        Arc::get_mut(shared).expect("a fresh copy is not shared")
    }

    /// Dispatches an action from the event queue. A paused node's actions go to its inbox.
    pub(super) fn dispatch(&mut self, due: Due, action: Action, recorder: &mut dyn Recorder) {
        let paused = self.status(due.node()) == Status::Paused;
        match action {
            Action::Perform(_) => {}
            Action::Deliver(message) => self.arrive(due, message, recorder),
            Action::Break { one, other } => self.break_connection(one, other, Closure::Broken, recorder),
            _ if paused => self.runtimes[due.node().index()].inbox.push((due, action)),
            Action::Start(node) => self.start(node, recorder),
            Action::Sync(node) => self.complete_fsync(node, recorder),
            Action::Disconnect { node, peer, cause } => {
                self.network.half_open.remove(&(node, peer));
                self.handle(node, |process, now, effects| process.closed(now, peer, cause, effects));
                self.step(node, StepKind::Disconnected(peer), recorder);
            }
            Action::Fire { node, kind, subject } => {
                if let Some(timer) = self.runtimes[node.index()].timers.remove(&(kind, subject)) {
                    self.handle(node, |process, now, effects| process.fire(now, &*timer.payload, effects));
                    self.step(node, StepKind::Fire(timer.index), recorder);
                }
            }
        }
    }

    pub(super) fn start(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        self.handle(node, |process, now, effects| process.start(now, effects));
        self.step(node, StepKind::Start, recorder);
    }

    fn complete_fsync(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        let Some(sync) = self.runtimes[node.index()].syncs.pop_front() else { return };
        let (last, _) = sync.last;
        self.runtimes[node.index()].pending.extend(sync.rest);
        self.handle(node, |process, now, effects| process.synced(now, sync.covered.len(), effects));
        self.step(node, StepKind::Durable(last), recorder);
    }

    /// Applies the node's next pending effect.
    pub(super) fn perform(&mut self, node: NodeId, message_faults: &MessageFaults, recorder: &mut dyn Recorder) {
        let Some(effect) = self.runtimes[node.index()].pending.pop_front() else { return };
        match effect {
            Effect::Send { to, payload, connected } => {
                self.send(node, to, payload, connected, message_faults, recorder)
            }
            Effect::Write { record } => {
                let (index, name) = self.name_local(Purpose::Record, node, &record, self.now, recorder);
                self.node_mut(node).write(&*record);
                let runtime = &mut self.runtimes[node.index()];
                runtime.uncovered.push(name);
                runtime.last_record = Some((index, name));
                self.step(node, StepKind::Write(index), recorder);
            }
            Effect::Fsync => self.begin_fsync(node, recorder),
            Effect::Set { timer, after } => {
                self.unset(node, &*timer);
                let runtime = &self.runtimes[node.index()];
                let local_due = runtime.clock.monotonic(self.now).after(after);
                let at = runtime.clock.instant_of(local_due);
                let (index, name) = self.name_local(Purpose::Timer, node, &timer, at, recorder);

                let kind = timer.kind();
                let subject = timer.subject();
                let due = Due::timer(at, &name);
                self.event_queue.insert(due, Action::Fire { node, kind, subject });
                let set = Timer { index, name, payload: timer, local_due, due };
                self.runtimes[node.index()].timers.insert((kind, subject), set);
                self.step(node, StepKind::Set(index), recorder);
            }
            Effect::Cancel { timer } => {
                if let Some(index) = self.unset(node, &*timer) {
                    self.step(node, StepKind::Cancel(index), recorder);
                }
            }
        }
    }

    fn begin_fsync(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        let now = self.now;
        let is_background = self.nodes[node.index()].syncs_in_background();
        let runtime = &mut *self.runtimes[node.index()];
        let waiting = if is_background { &mut VecDeque::new() } else { &mut runtime.pending };
        let Some((last, rest)) = rules::begin_fsync(runtime.last_record, waiting) else { return };

        let draw = || {
            let mut hasher = Hasher::keyed(self.seed);
            let (_, name) = &last;
            hasher.text("fsync").text(name.kind).number(u64::from(name.subject.0) << 32 | u64::from(name.ordinal));
            hasher.number(u64::from(node.0)).finish()
        };
        let draw = if runtime.fsync.is_fixed() { 0 } else { draw() };

        // Fsyncs complete in the order in which they began, whatever their durations.
        let earliest = runtime.syncs.back().map_or(now, |sync| sync.due.at + Span::micros(1));
        let duration = if is_background { rules::BACKGROUND_FSYNC } else { runtime.fsync.sample(draw) };
        let due = Due::sync((now + duration).max(earliest), &last.1);

        runtime.syncs.push_back(Sync { due, covered: std::mem::take(&mut runtime.uncovered), last, rest });
        if !runtime.is_disk_stalled {
            self.event_queue.insert(due, Action::Sync(node));
        }
        self.step(node, StepKind::Fsync, recorder);
    }

    fn name_local(
        &mut self,
        purpose: Purpose,
        node: NodeId,
        payload: &Arc<dyn Payload>,
        due: Instant,
        recorder: &mut dyn Recorder,
    ) -> (LocalIndex, LocalName) {
        let ordinal = self.counts.count(&CounterKey::local(purpose, node, &**payload));
        let name = LocalName { node, kind: payload.kind(), subject: payload.subject(), ordinal };
        let index = self.next_local;
        self.next_local += 1;
        recorder.local(index, Local { name, payload: payload.clone(), due });
        (index, name)
    }

    fn unset(&mut self, node: NodeId, timer: &dyn Payload) -> Option<LocalIndex> {
        let runtime = &mut self.runtimes[node.index()];
        let kind = timer.kind();
        let subject = timer.subject();
        let set = runtime.timers.remove(&(kind, subject))?;
        self.event_queue.remove(&set.due);
        Some(set.index)
    }

    fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        payload: Arc<dyn Payload>,
        connected: bool,
        message_faults: &MessageFaults,
        recorder: &mut dyn Recorder,
    ) {
        let ordinal = self.counts.count(&CounterKey::message(from, to, &*payload));
        let name = MessageName { to, kind: payload.kind(), subject: payload.subject(), from, ordinal };
        let index = self.next_message;
        self.next_message += 1;

        let plain = self.now + self.network.latency(self.seed, &name, 0);
        let delayed = message_faults.delayed.iter().fold(plain, |due, (_, by)| due + *by);
        let transport = || self.nodes[from.index()].transport(to, &*payload);
        let (lateness, earliest) = match connected && delayed > plain {
            true if transport().detaches_when_delayed() => (Lateness::Until(delayed), plain),
            true if transport().may_survive_close() => (Lateness::InOrder, delayed),
            _ => (Lateness::None, delayed),
        };
        let (due, loss) = if connected {
            self.enqueue(from, to, index, earliest)
        } else if message_faults.dropped.is_some() {
            (earliest, Some(Loss::Dropped))
        } else {
            (earliest, Route::Datagram { is_cut: self.network.is_cut(from, to) }.loss())
        };

        let duplicate = if connected { None } else { message_faults.duplicated };
        let message = Message { name, payload: payload.clone(), connected, sent: 0, due: plain, ends: Vec::new() };
        recorder.message(index, message);
        let copies = 1 + u8::from(duplicate.is_some());
        self.flights.insert(index, Flight { name, payload, connected, loss, copies, arrived: 0, earliest, lateness });
        self.event_queue.insert(Due::message(due, &name, 0), Action::Deliver(index));
        self.step(from, StepKind::Send(index), recorder);

        // The recorder attributes a message fault to the latest step, so these must follow the send.
        if let Some((fault, after)) = duplicate {
            self.event_queue.insert(Due::message(due + after, &name, 1), Action::Deliver(index));
            recorder.injected(fault);
        }
        for (fault, _) in &message_faults.delayed {
            recorder.injected(*fault);
        }
        if let Some(fault) = message_faults.dropped.filter(|_| !connected) {
            recorder.injected(fault);
        }
    }
}
