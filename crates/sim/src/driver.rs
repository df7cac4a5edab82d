//! The event loop: it advances a world in virtual time and injects a scenario's faults.

mod choosing;
mod shape;
mod steering;

pub use choosing::Choice;
pub use steering::{Act, Next};

use super::choice::PendingPicks;
use super::clock::{Clock, LocalTime};
use super::fault::{Fault, InjectionPoint};
use super::fingerprint::{Hasher, hash_into};
use super::name::{Anchor, MessageName};
use super::node::Node;
use super::recorder::{Recorder, Silent, Status};
use super::schedule::{Schedule, ScheduleCursor, Upcoming};
use super::time::Instant;
use super::topology::Topology;
use super::trace::{Ending, EventIndex, FaultIndex, Local, LocalIndex, Message, MessageIndex, NodeId, Step, StepKind};
use super::transition::MessageFaults;
use super::world::{Action, Due, World};
use crate::sorted::{SortedMap, SortedSet};
use std::collections::VecDeque;
use std::sync::Arc;

/// Bounds on the length of a run. A run that reaches one stops, and its [`Ending`] says which.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    pub events_max: u32,
    pub events_per_instant_max: u32,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { events_max: 400_000, events_per_instant_max: 10_000 }
    }
}

/// The start or the end of a fault with a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Begin,
    End,
}

/// The scenario's pending faults.
#[derive(Clone, Default)]
struct PendingFaults {
    /// Starts and ends, ordered by time and then by fault index.
    timed: SortedSet<(Instant, FaultIndex, Phase)>,
    /// Node faults that wait for their anchor.
    anchored: Vec<(InjectionPoint, FaultIndex)>,
    /// Node faults whose anchor has been reached.
    ready: VecDeque<FaultIndex>,
    /// Active [`Fault::First`] scheduling choices.
    first: Vec<FaultIndex>,
    messages: Arc<SortedMap<MessageName, MessageFaults>>,
}

/// A discrete-event simulation in progress: a [`World`], its pending faults and the digest so far.
#[derive(Clone)]
pub struct Driver {
    world: World,
    faults: Arc<Vec<Fault>>,
    plan: PendingFaults,
    until: Instant,
    limits: Limits,
    /// Set if the run replays a schedule instead of following virtual time.
    following: Option<ScheduleCursor>,
    steps: u32,
    events: u32,
    events_now: u32,
    has_node_at_limit: bool,
    digest: Option<Hasher>,
}

impl Driver {
    /// Creates the initial state of a run that ends at `until` at the latest.
    pub fn new(topology: &Topology, seed: u64, faults: &[Fault], until: Instant, limits: Limits) -> Driver {
        let mut plan = PendingFaults::default();
        let mut messages: SortedMap<MessageName, MessageFaults> = SortedMap::new();
        for (index, fault) in faults.iter().enumerate() {
            let index = index as FaultIndex;
            match fault {
                Fault::Drop { message } => messages.entry(*message).or_default().dropped = Some(index),
                Fault::Duplicate { message, after } => {
                    messages.entry(*message).or_default().duplicated = Some((index, *after));
                }
                Fault::Delay { message, by } => messages.entry(*message).or_default().delayed.push((index, *by)),
                other => match other.injection_point() {
                    Some(InjectionPoint::At(at)) => drop(plan.timed.insert((at, index, Phase::Begin))),
                    Some(point) => plan.anchored.push((point, index)),
                    None => {}
                },
            }
        }
        plan.messages = Arc::new(messages);

        Driver {
            world: World { picks: PendingPicks::of(faults), ..World::new(topology, seed) },
            faults: Arc::new(faults.to_vec()),
            plan,
            until,
            limits,
            following: None,
            steps: 0,
            events: 0,
            events_now: 0,
            has_node_at_limit: false,
            digest: Some(Hasher::digest()),
        }
    }

    /// Makes the run replay `schedule`, if there is one, after the schedule's timed prefix.
    pub fn following(self, schedule: Option<Schedule>, topology: &Topology) -> Driver {
        Driver { following: schedule.map(|schedule| ScheduleCursor::new(schedule, topology)), ..self }
    }

    /// Switches to compact name counters. The run must not have started, and must not be snapshotted.
    pub fn without_snapshots(mut self) -> Driver {
        self.world.count_in_pages();
        self
    }

    /// Moves the horizon, which must not be in the past.
    pub fn stop_at(&mut self, until: Instant) {
        self.until = until;
    }

    pub fn world(&self) -> &World {
        &self.world
    }

    pub fn nodes(&self) -> &[Arc<dyn Node>] {
        self.world.nodes()
    }

    /// The hash of every observable step so far, or 0 after [`Driver::without_digest`].
    pub fn digest(&self) -> u64 {
        self.digest.as_ref().map_or(0, Hasher::finish)
    }

    /// A clone that shares the name counters with earlier and later snapshots.
    pub fn snapshot(&mut self) -> Driver {
        self.world.freeze();
        self.clone()
    }

    /// The number of steps so far: events and effects.
    pub fn steps(&self) -> u32 {
        self.steps
    }

    /// The number of events so far.
    pub fn events(&self) -> u32 {
        self.events
    }

    /// Executes one action: a triggered fault, a handler's next effect, or the next event that is due. Returns the
    /// [`Ending`] if the run is over. An action may record no step, for example a fault that does not apply.
    pub fn advance(&mut self, recorder: &mut dyn Recorder) -> Option<Ending> {
        if let Some(ending) = self.limit() {
            return Some(ending);
        }
        faultline_meter::count(1);

        let mut recorder = DigestRecorder {
            inner: recorder,
            digest: self.digest.as_mut(),
            first_event: self.events,
            steps: 0,
            events: 0,
            has_node_at_limit: false,
        };
        let world = &mut self.world;
        let plan = &mut self.plan;
        let events_now = self.events_now;

        if let Some(index) = plan.ready.pop_front() {
            inject(world, plan, &self.faults, index, &mut recorder);
        } else if let Some(node) = world.next_to_perform() {
            perform(world, plan, node, &mut recorder);
        } else {
            let fault = plan.timed.first().copied();
            let upcoming = match &self.following {
                None => choosing::upcoming(world, plan, &self.faults, events_now),
                Some(following) => following.next(world),
            };
            let at = match (fault, &upcoming) {
                (None, Upcoming::End(ending)) => return Some(*ending),
                (Some((begins, ..)), Upcoming::End(_)) => begins,
                (fault, Upcoming::Act(at, ..) | Upcoming::First(at, ..) | Upcoming::Turn(at, _)) => {
                    fault.map_or(*at, |(begins, ..)| begins.min(*at))
                }
            };

            if at > self.until {
                return Some(Ending::Horizon);
            }
            if at > world.now {
                world.now = at;
                self.events_now = 0;
            }

            // A fault takes precedence over an action at the same instant.
            match (fault, upcoming) {
                (Some((begins, index, phase)), _) if begins == at => {
                    plan.timed.remove(&(begins, index, phase));
                    match phase {
                        Phase::Begin => inject(world, plan, &self.faults, index, &mut recorder),
                        Phase::End => end(world, &self.faults, index, &mut recorder),
                    }
                }
                (_, Upcoming::Act(_, due, action)) => drop(dispatch(world, plan, due, action, &mut recorder)),
                (_, Upcoming::First(_, due, action, index)) => {
                    let is_dispatched = dispatch(world, plan, due, action, &mut recorder);
                    if is_dispatched {
                        plan.first.retain(|other| *other != index);
                        recorder.injected(index);
                    }
                }
                (_, Upcoming::Turn(_, action)) => {
                    let over = action.is_none_or(|(due, action)| dispatch(world, plan, due, action, &mut recorder));
                    if let Some(following) = self.following.as_mut().filter(|_| over) {
                        following.done += 1;
                    }
                }
                _ => {}
            }
        }

        while let Some(fault) = world.picks.taken.pop() {
            recorder.injected(fault);
        }

        self.steps += recorder.steps;
        self.events += recorder.events;
        self.events_now += recorder.events;
        self.has_node_at_limit = recorder.has_node_at_limit;
        None
    }

    fn limit(&self) -> Option<Ending> {
        if self.events >= self.limits.events_max {
            Some(Ending::TooManyEvents)
        } else if self.events_now >= self.limits.events_per_instant_max {
            Some(Ending::TooManyAtOneInstant)
        } else {
            self.has_node_at_limit.then_some(Ending::NodeLimit)
        }
    }

    /// Replays the run without recording until it has taken `steps` steps.
    pub fn replay_to(&mut self, steps: u32) {
        while self.steps < steps && self.advance(&mut Silent).is_none() {}
    }
}

/// Dispatches an action that is due. Returns false if a fault anchored before it must be injected first.
fn dispatch(
    world: &mut World,
    plan: &mut PendingFaults,
    due: Due,
    action: Action,
    recorder: &mut dyn Recorder,
) -> bool {
    // A paused node does not reach the anchor until it resumes.
    let anchors = if plan.anchored.is_empty() { Vec::new() } else { world.anchors(action) };
    if plan.trigger(&anchors, InjectionPoint::Before) {
        return false;
    }

    world.take(&due);
    world.dispatch(due, action, recorder);
    settled(world, due.node(), recorder);
    plan.trigger(&anchors, InjectionPoint::After);
    true
}

fn perform(world: &mut World, plan: &mut PendingFaults, node: NodeId, recorder: &mut dyn Recorder) {
    let wanted = !plan.anchored.is_empty() || plan.messages.keys().any(|name| name.from == node);
    let anchor = if wanted { world.anchor(Action::Perform(node)) } else { None };
    if plan.trigger(anchor.as_slice(), InjectionPoint::Before) {
        return;
    }

    let none = MessageFaults::default();
    let message_faults = match &anchor {
        Some(Anchor::Sends(name)) => plan.messages.get(name).unwrap_or(&none),
        _ => &none,
    };

    world.perform(node, message_faults, recorder);
    plan.trigger(anchor.as_slice(), InjectionPoint::After);
}

fn inject(
    world: &mut World,
    plan: &mut PendingFaults,
    faults: &[Fault],
    index: FaultIndex,
    recorder: &mut dyn Recorder,
) {
    let fault = &faults[usize::from(index)];
    if matches!(fault, Fault::First { .. }) {
        plan.first.push(index);
        return;
    }

    let applied = world.inject(index, fault, recorder);

    let lasting = match fault {
        Fault::Pause { lasting, .. } => Some(*lasting),
        Fault::Partition { lasting, .. } | Fault::SlowLink { lasting, .. } => *lasting,
        _ => None,
    };
    if let Some(lasting) = lasting.filter(|_| applied) {
        plan.timed.insert((world.now + lasting, index, Phase::End));
    }

    if let Some(node) = fault.node() {
        settled(world, node, recorder);
    }
}

fn end(world: &mut World, faults: &[Fault], index: FaultIndex, recorder: &mut dyn Recorder) {
    let fault = &faults[usize::from(index)];
    world.end(index, fault, recorder);
    if let Some(node) = fault.node() {
        settled(world, node, recorder);
    }
}

/// Reports the state of the node that the action targeted. Side effects such as lost messages change no other node.
fn settled(world: &World, node: NodeId, recorder: &mut dyn Recorder) {
    let local = world.clock(node).monotonic(world.now);
    recorder.inspect(0, node, world.status(node), &*world.nodes()[node.index()], local);
}

impl PendingFaults {
    /// Triggers the faults anchored on this side of these moments, each only once. Returns whether there were any.
    fn trigger(&mut self, anchors: &[Anchor], side: fn(Anchor) -> InjectionPoint) -> bool {
        let before = self.anchored.len();
        let ready = &mut self.ready;
        self.anchored.retain(|(anchor, index)| {
            let here = anchors.iter().any(|named| side(*named) == *anchor);
            if here {
                ready.push_back(*index);
            }
            !here
        });
        before != self.anchored.len()
    }
}

/// A recorder adapter that counts steps and adds them to the digest.
struct DigestRecorder<'a> {
    inner: &'a mut dyn Recorder,
    digest: Option<&'a mut Hasher>,
    /// The index of the current action's first event.
    first_event: EventIndex,
    steps: u32,
    events: u32,
    has_node_at_limit: bool,
}

impl Recorder for DigestRecorder<'_> {
    fn message(&mut self, index: MessageIndex, message: Message) {
        if let Some(digest) = &mut self.digest {
            hash_into(&(message.name, message.connected), digest);
            message.payload.hash_into(digest);
        }
        self.inner.message(index, message);
    }

    fn local(&mut self, index: LocalIndex, local: Local) {
        if let Some(digest) = &mut self.digest {
            hash_into(&local.name, digest);
            local.payload.hash_into(digest);
        }
        self.inner.local(index, local);
    }

    fn step(&mut self, step: Step, nodes: &[Arc<dyn Node>]) {
        self.steps += 1;
        if step.kind.is_event() {
            self.events += 1;
            self.has_node_at_limit |= nodes[step.node.index()].limit().is_some();
        }
        if let Some(digest) = &mut self.digest {
            let (tag, what) = encoded(step.kind);
            digest.number(step.at.as_micros()).number(u64::from(step.node.0) << 8 | tag).number(what);
        }
        self.inner.step(step, nodes);
    }

    fn injected(&mut self, fault: FaultIndex) {
        self.inner.injected(fault);
    }

    /// An action without steps changed nothing: it went to a paused node's inbox, or was a fault that did not apply.
    fn inspect(&mut self, event: EventIndex, node: NodeId, status: Status, process: &dyn Node, now: LocalTime) {
        if self.steps > 0 {
            self.inner.inspect(self.first_event + event, node, status, process, now);
        }
    }

    fn clock(&mut self, now: Instant, node: NodeId, clock: &Clock) {
        self.inner.clock(now, node, clock);
    }
}

/// The encoding of a step kind. Digests depend on it, so it must never change.
fn encoded(kind: StepKind) -> (u64, u64) {
    match kind {
        StepKind::Start => (1, 0),
        StepKind::Deliver(message) => (2, u64::from(message)),
        StepKind::Fire(timer) => (3, u64::from(timer)),
        StepKind::Durable(record) => (4, u64::from(record)),
        StepKind::Disconnected(peer) => (5, u64::from(peer.0)),
        StepKind::Lose(message, loss) => (6, u64::from(message) << 8 | loss as u64),
        StepKind::Inject(fault) => (7, u64::from(fault)),
        StepKind::Heal(fault) => (8, u64::from(fault)),
        StepKind::Send(message) => (9, u64::from(message)),
        StepKind::Write(record) => (10, u64::from(record)),
        StepKind::Fsync => (11, 0),
        StepKind::Set(timer) => (12, u64::from(timer)),
        StepKind::Cancel(timer) => (13, u64::from(timer)),
    }
}
