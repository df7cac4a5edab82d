//! A program's process as a node of the simulator, with its disk.
//!
//! Writes and sends keep the program's order: a changed durable field is synced before any later message leaves the node,
//! and is written only once the earlier ones have left. Observers see a handler's changes when they are on disk, so it is
//! atomic to them unless a durable change follows a send. A Redis that syncs in the background waits for no fsync.

use crate::batch::Batch;
use crate::description::render::Presentation;
use crate::locks::{self, Lock};
use crate::names::Kinds;
use crate::past::Past;
use crate::payload::{Hashing, Item, call_id};
use crate::preemption::PREEMPT;
use crate::properties::{at_limit, unmodelled};
use crate::transport::{has_connection, is_connected, pooled_sessions, transport};
use faultline_lang::{
    Call, Changes, Component, Error, Event, Memory, Message, Packed, Preemption, Process, Snapshot, Symbol, System,
    Task, TurnReport, Wait,
};
use faultline_sim::calls::CallId;
use faultline_sim::choice::{ChoicePoint, Pick};
use faultline_sim::clock::LocalTime;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::node::{Node, TimeUse, Visibility};
use faultline_sim::payload::Payload;
use faultline_sim::role::{Effect, Now};
use faultline_sim::rules::{Closure, Transport};
use faultline_sim::show::{Condition, NodeStatus, StatusKind};
use faultline_sim::time::Span;
use faultline_sim::topology::Topology;
use faultline_sim::trace::NodeId;
use faultline_text::Text;
use std::any::Any;
use std::collections::VecDeque;
use std::sync::{Arc, OnceLock};

/// A program with one set of parameter values.
pub struct Instance {
    pub system: System,
    pub kinds: Kinds,
    /// The names of the fields that properties can read.
    pub observed: Vec<Symbol>,
    /// Each action with its key in links.
    pub actions: Vec<(Symbol, &'static str)>,
    /// A catalogue program has one from the start. A copy borrows the original's on first use, unless an edit has made
    /// it invalid.
    pub presentation: OnceLock<Option<Presentation>>,
    /// The first limit of the interpreter that any run has reached, on any thread.
    pub first_limit: OnceLock<Text>,
    /// The same for the features that the language or a component lacks.
    pub first_unmodelled: OnceLock<Error>,
}

impl Instance {
    /// The same for another compilation of its program.
    #[must_use]
    pub fn with_system(&self, system: System) -> Instance {
        Instance {
            kinds: Kinds::of(&system.module),
            system,
            observed: self.observed.clone(),
            actions: self.actions.clone(),
            presentation: OnceLock::new(),
            first_limit: OnceLock::new(),
            first_unmodelled: OnceLock::new(),
        }
    }

    /// The presentation of a catalogue program. A borrowed one only draws cards and labels arrows.
    pub(crate) fn own_presentation(&self) -> Option<&Presentation> {
        self.presentation.get()?.as_ref().filter(|presentation| !presentation.is_borrowed)
    }
}

#[derive(Clone)]
pub struct ProgramNode {
    pub instance: Arc<Instance>,
    pub me: u8,
    pub process: Process,
    disk: Packed,
    unsynced: Vec<Packed>,
    /// The latest durable fields that a handler has produced.
    written: Packed,
    /// What observers see. None while the node is down.
    visible: Option<Memory>,
    /// For each fsync in progress, what they will see once it completes.
    syncing: Vec<Memory>,
    /// What follows the messages that wait for those fsyncs.
    waiting: VecDeque<Batch>,
    /// The limit of the interpreter that has stopped it.
    limit: Option<Arc<Text>>,
    /// Those for its next handler, until that has run.
    picks: Option<Vec<Pick>>,
    /// The rest describes the latest event, and is no part of the node's identity.
    pub has_changed: bool,
    /// What observers saw before that change.
    pub before: Option<Memory>,
    pub report: Option<Arc<TurnReport>>,
    /// How many reports it has had. Equal events share one.
    pub reports: u32,
    shown: OnceLock<Arc<[(String, String)]>>,
    past: Option<Arc<Past>>,
    pub(crate) locks: Arc<[Lock]>,
}

impl ProgramNode {
    pub fn new(instance: Arc<Instance>, me: u8) -> ProgramNode {
        let process = Process::new(&instance.system, me);
        let disk = instance.system.nodes[usize::from(me)].initial_disk.clone();
        ProgramNode {
            instance,
            me,
            process,
            written: disk.clone(),
            disk,
            unsynced: Vec::new(),
            visible: None,
            syncing: Vec::new(),
            waiting: VecDeque::new(),
            limit: None,
            picks: None,
            has_changed: true,
            before: None,
            report: None,
            reports: 0,
            shown: OnceLock::new(),
            past: None,
            locks: Arc::default(),
        }
    }

    /// The same nodes in their initial state, running another instance of their program.
    pub fn moved_to(instance: &Arc<Instance>, topology: &Topology) -> Topology {
        let mut topology = topology.clone();
        for (spec, me) in topology.nodes.iter_mut().zip(0..) {
            if ProgramNode::of(&*spec.node).is_some() {
                spec.node = Arc::new(ProgramNode::new(instance.clone(), me));
            }
        }
        topology
    }

    pub fn of(node: &dyn Node) -> Option<&ProgramNode> {
        node.as_any().downcast_ref()
    }

    pub fn system(&self) -> &System {
        &self.instance.system
    }

    pub fn snapshot(&self) -> Snapshot<'_> {
        self.visible.as_ref().map_or_else(|| self.process.snapshot_down(&self.disk), Snapshot::Up)
    }

    /// The fields in memory, including changes that are not on disk yet.
    pub fn latest(&self) -> Snapshot<'_> {
        self.process.memory().map_or_else(|| self.snapshot(), Snapshot::Up)
    }

    /// The program's declared presentation, unless this node has stopped with an error.
    pub fn presentation(&self) -> Option<&Presentation> {
        self.instance.own_presentation().filter(|_| self.process.error().is_none())
    }

    /// The visible fields as text. Every event asks for them, and few change them.
    pub fn shown(&self) -> &[(String, String)] {
        let fields = || self.system().shown_fields(self.me, self.snapshot()).into_iter();
        self.shown.get_or_init(|| fields().map(|(name, value)| (name.to_owned(), value)).collect())
    }

    /// What last changed in one of [`ProgramNode::shown`], if it is a dict.
    pub fn changes(&self, index: usize) -> Option<&Changes> {
        let field = self.system().nodes[usize::from(self.me)].fields.iter().filter(|it| it.is_shown).nth(index)?;
        let past = self.past.as_ref().filter(|_| self.visible.is_some() || field.is_durable)?;
        past.changes(self.system(), self.me).get(index).filter(|changes| !changes.is_empty())
    }

    /// Visits the clock readings in every copy of its memory and of its disk.
    pub fn visit_times(&mut self, mut visit: impl FnMut(&mut i64)) {
        for memory in self.process.memory_mut().into_iter().chain(&mut self.visible).chain(&mut self.syncing) {
            memory.times_mut().iter_mut().for_each(&mut visit);
        }
        for fields in [&mut self.disk, &mut self.written].into_iter().chain(&mut self.unsynced) {
            fields.times_mut().iter_mut().for_each(&mut visit);
        }
        for Batch { record, memory, .. } in &mut self.waiting {
            record.iter_mut().flat_map(Packed::times_mut).chain(memory.times_mut()).for_each(&mut visit);
        }
    }

    fn is_observed(&self) -> bool {
        self.system().nodes[usize::from(self.me)].fields.iter().any(|it| self.instance.observed.contains(&it.name))
    }

    fn reveal(&mut self, memory: Option<Memory>) {
        let is_same = self.visible.as_ref().zip(memory.as_ref()).is_some_and(|(old, new)| old.has_same_fields(new));
        let old = std::mem::replace(&mut self.visible, memory);
        if !is_same {
            if !std::mem::replace(&mut self.has_changed, true) {
                self.before = old;
            }
            self.shown.take();
            // A catalogue program declares its cards.
            if let Some(memory) = self.visible.as_ref().filter(|_| self.instance.own_presentation().is_none()) {
                self.past = Some(Past::extended(self.past.take(), memory.clone()));
            }
        }
    }

    fn handle(&mut self, now: Now, event: Event, effects: &mut Vec<Effect>) {
        let micros = now.wall.as_micros();
        let report = match self.picks.take().filter(|picks| !picks.is_empty()) {
            Some(picks) => Arc::new(self.process.handle_picking(&self.instance.system, event, micros, &picks)),
            None => self.process.handle_memoised(&self.instance.system, event, micros),
        };
        let Instance { system, first_limit, first_unmodelled, .. } = &*self.instance;
        if let Some(error) = self.process.error().filter(|_| self.process.is_at_limit()) {
            let name = &system.names[usize::from(self.me)];
            let limit = if report.is_unmodelled { unmodelled(name, error) } else { at_limit(name, error) };
            if report.is_unmodelled {
                first_unmodelled.get_or_init(|| error.clone());
            }
            first_limit.get_or_init(|| limit.clone());
            self.limit = Some(Arc::new(limit));
        }

        let is_held_up = !self.waiting.is_empty();
        let mut sent = 0;
        for stage in &report.stages {
            self.enqueue(Some(&stage.disk), &report.sends[sent..stage.sent], stage.memory.clone());
            sent = stage.sent;
        }
        if let Some(memory) = self.process.memory().cloned() {
            self.enqueue(report.disk.as_ref(), &report.sends[sent..], memory);
        }

        self.has_changed = false;
        let start = effects.len();
        if !is_held_up {
            self.release(effects);
        }

        // A timer that is cancelled after an fsync could fire in the meantime.
        let timers = report.timers.iter().map(|(timer, duration)| match (Arc::new(Item::Timer(*timer)), duration) {
            (timer, Some(micros)) => Effect::Set { timer, after: Span::micros(*micros) },
            (timer, None) => Effect::Cancel { timer },
        });
        let sends = effects[start..].iter().take_while(|effect| matches!(effect, Effect::Send { .. })).count();
        effects.splice(start + sends..start + sends, timers);

        self.report = Some(report);
        self.reports = self.reports.wrapping_add(1);
    }

    fn enqueue(&mut self, disk: Option<&Packed>, sends: &[(u8, Message)], memory: Memory) {
        let record = disk.filter(|fields| **fields != self.written).cloned();
        if let Some(record) = &record {
            self.written = record.clone();
        }

        let batch = Batch { record, sends: sends.to_vec(), memory };
        match self.waiting.back_mut() {
            Some(last) if batch.is_empty() => last.memory = batch.memory,
            _ => self.waiting.push_back(batch),
        }
    }

    /// Turns the waiting batches into effects, up to the first that waits for an fsync.
    fn release(&mut self, effects: &mut Vec<Effect>) {
        while let Some(Batch { record, sends, memory }) = self.waiting.pop_front() {
            let needs_fsync = record.is_some() || (!self.syncing.is_empty() && !sends.is_empty());
            effects.extend(record.map(|fields| Effect::Write { record: Arc::new(Item::Record(fields)) }));
            effects.extend(needs_fsync.then_some(Effect::Fsync));
            effects.extend(sends.into_iter().map(|(to, message)| self.send(to, message)));

            if needs_fsync && !self.syncs_in_background() {
                return self.syncing.push(memory);
            }
            match self.syncing.last_mut() {
                Some(last) => *last = memory,
                None => self.reveal(Some(memory)),
            }
        }
    }

    fn send(&self, to: u8, message: Message) -> Effect {
        let connected = is_connected(self.system(), &message, self.me, to);
        let payload = Arc::new(Item::Message(self.instance.kinds.get(&message), message));
        Effect::Send { to: NodeId(to), payload, connected }
    }
}

impl Node for ProgramNode {
    fn start(&mut self, now: Now, effects: &mut Vec<Effect>) {
        self.handle(now, Event::Start { disk: &self.disk.clone() }, effects);
        self.has_changed = true;
    }

    fn receive(&mut self, now: Now, from: NodeId, message: &dyn Payload, effects: &mut Vec<Effect>) {
        let Some(message) = Item::message(message) else { return };
        let before = self.process.memory().filter(|_| locks::is_set(self.system(), self.me, message)).cloned();
        self.handle(now, Event::Message { from: from.0, message }, effects);

        if before.zip(self.process.memory()).is_some_and(|(before, after)| !before.has_same_fields(after)) {
            self.locks = locks::after_set(self, from, message, now.wall.as_micros()).into();
        }
    }

    fn fire(&mut self, now: Now, timer: &dyn Payload, effects: &mut Vec<Effect>) {
        if let Some(Item::Timer(timer)) = Item::of(timer) {
            self.handle(now, Event::Timer(*timer), effects);
        }
    }

    fn disconnected(&mut self, now: Now, peer: NodeId, effects: &mut Vec<Effect>) {
        self.handle(now, Event::Disconnected(peer.0), effects);
    }

    fn closed(&mut self, now: Now, peer: NodeId, cause: Closure, effects: &mut Vec<Effect>) {
        let event = match cause {
            Closure::Reset if has_connection(self.system(), self.me, peer.0) => Event::Reset(peer.0),
            Closure::Reset | Closure::Broken => Event::Disconnected(peer.0),
            Closure::SessionReset(index) => Event::SessionReset { client: peer.0, index },
        };
        self.handle(now, event, effects);
    }

    fn on_custom_fault(&mut self, now: Now, key: &str, arguments: &[u32], effects: &mut Vec<Effect>) -> bool {
        if let (PREEMPT, &[step, millis], Some(_)) = (key, arguments, self.process.database()) {
            let micros = Span::millis(millis.into()).as_micros();
            self.handle(now, Event::Preempt(Preemption { step, micros }), effects);
            return true;
        }

        let own = &self.system().nodes[usize::from(self.me)].actions;
        let action = self.instance.actions.iter().find(|(action, name)| *name == key && own.contains(action));
        let Some(&(action, _)) = action.filter(|_| self.process.memory().is_some()) else { return false };
        self.handle(now, Event::Action(action), effects);
        true
    }

    fn write(&mut self, record: &dyn Payload) {
        if let Some(Item::Record(fields)) = Item::of(record) {
            self.unsynced.push(fields.clone());
        }
    }

    fn synced(&mut self, _now: Now, count: usize, effects: &mut Vec<Effect>) {
        if let Some(fields) = self.unsynced.drain(..count.min(self.unsynced.len())).next_back() {
            self.disk = fields;
        }

        self.has_changed = false;
        if !self.syncing.is_empty() {
            let memory = self.syncing.remove(0);
            self.reveal(Some(memory));
        }
        if self.syncing.is_empty() {
            self.release(effects);
        }
    }

    fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    fn has_disk(&self) -> bool {
        self.system().nodes[usize::from(self.me)].has_disk()
    }

    fn syncs_in_background(&self) -> bool {
        self.system().nodes[usize::from(self.me)].syncs_in_background
    }

    fn crash(&mut self, kept: usize) {
        let latest = self.unsynced.last().filter(|_| self.syncs_in_background()).cloned();
        if let Some(fields) = self.unsynced.drain(..).take(kept).next_back() {
            self.disk = fields;
        }
        if let Some(latest) = latest {
            self.disk = self.system().with_latest_role(self.me, &self.disk, &latest);
        }
        self.written = self.disk.clone();
        self.report = None;
        self.limit = None;
        self.process.crash();
        self.syncing.clear();
        self.waiting.clear();
        self.has_changed = false;
        self.reveal(None);
    }

    fn hash_into(&self, hasher: &mut Hasher) {
        hasher.bytes(&[self.unsynced.len(), self.syncing.len(), self.visible.iter().len()].map(|count| count as u8));
        let identity = &mut Hashing(hasher);
        self.process.identify(identity);
        // Otherwise the disk and the visible fields follow from the memory.
        if self.visible.is_none() || !self.syncing.is_empty() || !self.unsynced.is_empty() {
            [&self.disk].into_iter().chain(&self.unsynced).for_each(|fields| fields.identify(identity));
            self.visible.iter().chain(&self.syncing).for_each(|memory| memory.identify_fields(identity));
            self.waiting.iter().for_each(|batch| batch.identify(identity));
        }
    }

    fn awaited_calls(&self, calls: &mut Vec<CallId>) {
        calls.extend(self.process.awaited_calls().map(call_id));
    }

    fn slot_of(&self, CallId { caller, number }: CallId) -> Option<u8> {
        self.process.slot_of(Call { caller: caller.0, number })
    }

    fn renumber_calls(&mut self, next: u32, renumbered: &mut dyn FnMut(CallId) -> u32) {
        self.process.renumber_calls(next, &mut |call| renumbered(call_id(call)));
        for (_, message) in self.waiting.iter_mut().flat_map(|batch| &mut batch.sends) {
            if let Some(call) = message.call() {
                *message = message.clone().renumbered(renumbered(call_id(call)));
            }
        }
    }

    fn responses_awaited(&self, from: NodeId) -> usize {
        let awaits = |task: &&Task| matches!(task.wait, Wait::Response { from: nodes, .. } if nodes >> from.0 & 1 == 1);
        self.process.tasks().iter().filter(awaits).count()
    }

    fn requests_in_progress(&self, from: NodeId, request: &dyn Payload) -> usize {
        let method = Item::message(request).filter(|it| it.responds_to().is_none()).map(|request| request.method);
        self.process.tasks().iter().filter(|task| (task.sender(), Some(task.method)) == (Some(from.0), method)).count()
    }

    fn transport(&self, to: NodeId, message: &dyn Payload) -> Transport {
        Item::message(message).map_or(Transport::Stream, |it| transport(self.system(), it, self.me, to.0))
    }

    fn has_session(&self, client: NodeId) -> bool {
        self.process.sessions(client.0) > 0
    }

    fn pooled_sessions(&self, client: NodeId) -> u8 {
        pooled_sessions(self.system(), client.0, self.me, &self.process)
    }

    fn detach(&mut self, from: NodeId, message: &dyn Payload) -> Option<Arc<dyn Payload>> {
        let bound = self.process.detach(&self.instance.system, from.0, Item::message(message)?)?;
        Some(Arc::new(Item::Message(message.kind(), bound)))
    }

    fn pick(&mut self, picks: &[Pick]) {
        self.picks = Some(picks.to_vec());
    }

    fn choices(&self) -> &[ChoicePoint] {
        self.report.as_ref().filter(|_| self.picks.is_none()).map_or(&[], |report| &report.choices)
    }

    fn visibility(&self) -> Visibility {
        let has_error = self.process.error().is_some();
        if !self.is_observed() && !has_error {
            return Visibility::Nothing;
        }
        let mut hasher = Hasher::fast();
        match self.system().packed_fields(self.me, self.snapshot(), &self.instance.observed) {
            Some(fields) => fields.identify(&mut Hashing(hasher.number(has_error.into()))),
            None => self.hash_into(&mut hasher),
        }
        Visibility::Fields(hasher.finish())
    }

    fn fold_retries(&mut self, most: u8) -> bool {
        // A property that reads the queue would see the numbers and the discarded messages.
        let is_folded = self.system().component(self.me) == Some(Component::Queue) && !self.is_observed();
        self.process.retries_max = is_folded.then_some(most);
        is_folded
    }

    fn has_folded_retry(&self) -> bool {
        self.report.as_ref().is_some_and(|report| report.has_folded_retry)
    }

    fn time_use(&self) -> TimeUse<'_> {
        let Some(report) = &self.report else { return TimeUse::default() };
        TimeUse { reads_clock: report.reads_clock, durations: &report.durations }
    }

    fn limit(&self) -> Option<&Text> {
        self.limit.as_deref()
    }

    fn status(&self) -> Option<NodeStatus> {
        self.process.memory()?;
        if let Some(presentation) = self.presentation() {
            return Some(presentation.status(self));
        }
        let waits = |wanted: fn(&Wait) -> bool| self.process.tasks().iter().any(|task| wanted(&task.wait));
        Some(match () {
            () if self.process.error().is_some() => NodeStatus::new("Error", "出错", StatusKind::Busy),
            () if !self.syncing.is_empty() => NodeStatus::new("Syncing", "刷盘中", StatusKind::Busy),
            () if self.system().component(self.me).is_some() => NodeStatus::new("Up", "运行中", StatusKind::Idle),
            () if waits(|wait| !matches!(wait, Wait::Sleep | Wait::Start)) => {
                NodeStatus::new("Waiting", "等待中", StatusKind::Waiting)
            }
            () if waits(|_| true) => NodeStatus::new("Sleeping", "休眠中", StatusKind::Idle),
            () => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
        })
    }

    fn conditions(&self, _now: LocalTime) -> Vec<Condition> {
        Vec::new()
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    fn cloned(&self) -> Arc<dyn Node> {
        Arc::new(self.clone())
    }
}
