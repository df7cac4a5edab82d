//! One node with its timers and its deferred effects, and what an event does to it.
//!
//! It shares the simulator's [`rules`] for fsyncs and crashes. A call is numbered by the task that waits for it, and all calls that no
//! task waits for are alike, so that a retry loop returns to an earlier state.

use super::ttl::{self, Keys, Slots};
use faultline_check::state_space::CustomFaultCall;
use faultline_sim::calls::CallId;
use faultline_sim::clock::WallTime;
use faultline_sim::fingerprint::Hasher;
use faultline_sim::node::Node;
use faultline_sim::payload::Payload;
use faultline_sim::role::{Effect, Now};
use faultline_sim::rules::{self, Closure};
use faultline_sim::time::Span;
use faultline_sim::trace::{NodeId, StepKind};
use std::collections::VecDeque;
use std::sync::Arc;

/// The number of a call that no task waits for.
pub(super) const ABANDONED: u32 = u32::MAX;
/// The number of a node's next call, which is above that of any task.
const FRESH: u32 = 64;

#[derive(Clone)]
pub(super) struct Local {
    pub node: Arc<dyn Node>,
    /// The effects that a pause has interrupted.
    pending: VecDeque<Effect>,
    syncs: VecDeque<Fsync>,
    /// By kind and subject.
    timers: Vec<Arc<dyn Payload>>,
    /// The number of records since the latest fsync began.
    uncovered: usize,
    /// Whether its background fsyncs [no longer complete](super::moves::Move::StopSyncing).
    has_stopped_syncing: bool,
    pub last_record: Option<Arc<dyn Payload>>,
    /// Those that are running, if it is a Redis whose TTLs are [deadlines](ttl).
    pub ttls: Option<Slots>,
}

#[derive(Clone)]
struct Fsync {
    covered: usize,
    last: Arc<dyn Payload>,
    /// The effects that wait for it.
    rest: Vec<Effect>,
}

/// An event with everything that it refers to.
#[derive(Clone, Copy)]
pub(super) enum Input<'a> {
    Start,
    Receive {
        from: NodeId,
        payload: &'a Arc<dyn Payload>,
        is_connected: bool,
    },
    Fire(&'a dyn Payload),
    Lapse(u8),
    Sweep,
    Sync,
    StopSyncing,
    Disconnect(NodeId, Closure),
    Custom(&'a CustomFaultCall),
    Resume,
    /// With the number of unsynced writes that survive, unless all do.
    Crash(Option<u8>),
}

/// An event or an effect, with the node just after it. An index in its kind stands for its `item`.
#[derive(Clone)]
pub(super) struct LocalStep {
    pub kind: StepKind,
    pub node: Arc<dyn Node>,
    pub item: Option<Item>,
}

/// A message, a record or a timer.
#[derive(Clone)]
pub(super) struct Item {
    pub payload: Arc<dyn Payload>,
    /// The other end of a message, and whether it is on a connection.
    pub peer: Option<(NodeId, bool)>,
    /// Until a timer fires.
    pub after: Span,
}

impl Item {
    fn local(payload: Arc<dyn Payload>) -> Option<Item> {
        Some(Item { payload, peer: None, after: Span::ZERO })
    }
}

/// A node while it handles an event.
pub(super) struct Turn {
    pub local: Local,
    pub steps: Vec<LocalStep>,
    pub ttl_use: ttl::Use,
    now: Now,
}

impl Local {
    pub fn new(node: Arc<dyn Node>, has_ttl_deadlines: bool) -> Local {
        let mut local = Local {
            node,
            pending: VecDeque::new(),
            syncs: VecDeque::new(),
            timers: Vec::new(),
            uncovered: 0,
            has_stopped_syncing: false,
            last_record: None,
            ttls: has_ttl_deadlines.then_some(0),
        };
        local.renumber_calls(&mut |call| call.number);
        local
    }

    pub fn is_syncing(&self) -> bool {
        !self.syncs.is_empty()
    }

    pub fn node_mut(&mut self) -> &mut dyn Node {
        if Arc::get_mut(&mut self.node).is_none() {
            self.node = self.node.cloned();
        }
        Arc::get_mut(&mut self.node).expect("a fresh copy is not shared")
    }

    /// Replaces the number of every call that it refers to.
    ///
    /// A number only matches a response with the task that waits for it, so states that differ by a consistent
    /// renumbering behave alike.
    pub fn renumber_calls(&mut self, number_of: &mut dyn FnMut(CallId) -> u32) {
        self.node_mut().renumber_calls(FRESH, number_of);
        for effect in self.pending.iter_mut().chain(self.syncs.iter_mut().flat_map(|sync| &mut sync.rest)) {
            if let Effect::Send { payload, .. } = effect {
                *payload = renumbered(payload, number_of);
            }
        }
    }

    pub fn hash_into(&self, hasher: &mut Hasher) {
        self.node.hash_into(hasher);
        hasher.bytes(self.ttls.as_slice()).bytes(&[self.has_stopped_syncing.into()]);
        hash_effects(self.pending.iter(), hasher);
        hasher.number(self.uncovered as u64).number(self.syncs.len() as u64).number(self.timers.len() as u64);
        self.syncs.iter().for_each(|sync| hash_effects(sync.rest.iter(), hasher.number(sync.covered as u64)));
        self.timers.iter().for_each(|timer| timer.hash_into(hasher.text(timer.kind())));
    }

    /// The records that a monitor can still be shown.
    pub fn records(&self) -> impl Iterator<Item = &Arc<dyn Payload>> {
        self.last_record.iter().chain(self.syncs.iter().map(|sync| &sync.last))
    }

    fn keys(&mut self) -> Option<Keys<'_>> {
        Some(Keys { node: &mut self.node, pending: &mut self.pending, slots: self.ttls.as_mut()? })
    }

    /// The position of the timer with this one's kind and subject, or else where it belongs.
    fn find_timer(&self, timer: &dyn Payload) -> Result<usize, usize> {
        self.timers.binary_search_by_key(&(timer.kind(), timer.subject()), |own| (own.kind(), own.subject()))
    }
}

pub(super) fn renumbered(payload: &Arc<dyn Payload>, number_of: &mut dyn FnMut(CallId) -> u32) -> Arc<dyn Payload> {
    payload.call().and_then(|call| payload.renumbered(number_of(call))).unwrap_or_else(|| payload.clone())
}

fn hash_effects<'a>(effects: impl ExactSizeIterator<Item = &'a Effect>, hasher: &mut Hasher) {
    hasher.number(effects.len() as u64);
    effects.for_each(|effect| effect.hash_into(hasher));
}

impl Turn {
    pub fn new(local: Local, now: Now) -> Turn {
        let wall = if local.ttls.is_some() { WallTime::from_micros(ttl::NOW_MICROS) } else { now.wall };
        Turn { local, steps: Vec::new(), ttl_use: ttl::Use::Kept, now: Now { wall, ..now } }
    }

    /// Runs the handler and queues its effects. Returns `None` if the event is impossible or has no effect.
    pub fn handle(&mut self, input: Input) -> Option<()> {
        let local = &mut self.local;
        let now = self.now;
        let mut effects = Vec::new();
        let (kind, item) = match input {
            Input::Start => {
                local.node_mut().start(now, &mut effects);
                (StepKind::Start, None)
            }
            Input::Receive { from, payload, is_connected } => {
                local.node_mut().receive(now, from, &**payload, &mut effects);
                let item = Item { payload: payload.clone(), peer: Some((from, is_connected)), after: Span::ZERO };
                (StepKind::Deliver(0), Some(item))
            }
            Input::Fire(timer) => {
                let timer = local.timers.remove(local.find_timer(timer).ok()?);
                local.node_mut().fire(now, &*timer, &mut effects);
                (StepKind::Fire(0), Item::local(timer))
            }
            Input::Lapse(slot) => {
                local.keys()?.lapse(slot);
                (StepKind::Inject(0), None)
            }
            Input::Sweep => {
                let timer = ttl::watcher(&*local.node)?;
                local.node_mut().fire(now, &*timer, &mut effects);
                (StepKind::Fire(0), Item::local(timer))
            }
            Input::Sync => {
                let Fsync { covered, last, rest } = local.syncs.pop_front()?;
                effects = rest;
                local.node_mut().synced(now, covered, &mut effects);
                (StepKind::Durable(0), Item::local(last))
            }
            Input::Disconnect(peer, cause) => {
                local.node_mut().closed(now, peer, cause, &mut effects);
                (StepKind::Disconnected(peer), None)
            }
            Input::Custom(CustomFaultCall { key, arguments, .. }) => local
                .node_mut()
                .on_custom_fault(now, key, arguments, &mut effects)
                .then_some((StepKind::Inject(0), None))?,
            Input::StopSyncing => {
                local.has_stopped_syncing = true;
                (StepKind::Inject(0), None)
            }
            Input::Resume => (StepKind::Heal(0), None),
            Input::Crash(kept) => {
                rules::crash(local.node_mut(), kept.map(usize::from));
                local.pending = VecDeque::new();
                local.syncs = VecDeque::new();
                local.timers = Vec::new();
                local.uncovered = 0;
                local.has_stopped_syncing = false;
                (StepKind::Inject(0), None)
            }
        };

        self.local.pending.extend(effects);
        if let Some(mut keys) = self.local.keys() {
            let ttl_use = keys.update(item.as_ref().map(|item| &*item.payload));
            // The fsyncs that follow a command are part of its turn.
            if self.steps.is_empty() {
                self.ttl_use = ttl_use;
            }
        }
        self.record(kind, item);
        Some(())
    }

    /// Applies the queued effects, and stops before the send or write that follows this many. Returns that one.
    /// After the last of them, it stops before a timer is set.
    pub fn perform(&mut self, mut effects_max: usize) -> Option<Effect> {
        while let Some(effect) = self.local.pending.pop_front() {
            let is_counted = |effect: &Effect| matches!(effect, Effect::Send { .. } | Effect::Write { .. });
            let is_trailing = matches!(effect, Effect::Set { .. }) && !self.local.pending.iter().any(is_counted);
            if is_counted(&effect) || is_trailing {
                if effects_max == 0 {
                    self.local.pending.push_front(effect.clone());
                    return Some(effect);
                }
                effects_max -= 1;
            }
            self.apply(effect);
        }
        None
    }

    pub fn has_sent(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.kind, StepKind::Send(_)))
    }

    fn apply(&mut self, effect: Effect) {
        let local = &mut self.local;
        match effect {
            Effect::Send { to, payload, connected } => {
                self.record(StepKind::Send(0), Some(Item { payload, peer: Some((to, connected)), after: Span::ZERO }))
            }
            Effect::Write { record } => {
                local.node_mut().write(&*record);
                local.uncovered += 1;
                local.last_record = Some(record.clone());
                self.record(StepKind::Write(0), Item::local(record));
            }
            Effect::Fsync if local.node.syncs_in_background() => {
                let covered = std::mem::take(&mut local.uncovered);
                if !local.has_stopped_syncing {
                    local.node_mut().synced(self.now, covered, &mut Vec::new());
                }
            }
            Effect::Fsync => {
                let Some((last, rest)) = rules::begin_fsync(local.last_record.clone(), &mut local.pending) else {
                    return;
                };
                let covered = std::mem::take(&mut local.uncovered);
                local.syncs.push_back(Fsync { covered, last, rest });
                self.record(StepKind::Fsync, None);
            }
            Effect::Set { timer, after } => {
                match local.find_timer(&*timer) {
                    Ok(index) => local.timers[index] = timer.clone(),
                    Err(index) => local.timers.insert(index, timer.clone()),
                }
                self.record(StepKind::Set(0), Some(Item { payload: timer, peer: None, after }));
            }
            Effect::Cancel { timer } => {
                let Ok(index) = local.find_timer(&*timer) else { return };
                let timer = local.timers.remove(index);
                self.record(StepKind::Cancel(0), Item::local(timer));
            }
        }
    }

    fn record(&mut self, kind: StepKind, item: Option<Item>) {
        self.steps.push(LocalStep { kind, node: self.local.node.clone(), item });
    }
}
