//! Interned nodes, messages and timers, and the memoised reactions of nodes to events.
//!
//! Many states share a few distinct nodes, so a handler runs once for each node state and event.

use super::local::{ABANDONED, Input, Item, Local, LocalStep, Turn, renumbered};
use super::network::Order;
use super::space::{Observations, Space};
use super::ttl;
use faultline_check::IdMap;
use faultline_sim::bookkeeping;
use faultline_sim::calls::CallId;
use faultline_sim::choice::{self, ChoiceKind, ChoicePoint, Pick};
use faultline_sim::clock::{Clock, relative_to};
use faultline_sim::fingerprint::{Hasher, encoded, hash_into};
use faultline_sim::node::{Node, Visibility};
use faultline_sim::payload::{Payload, Tone};
use faultline_sim::role::{Effect, Now};
use faultline_sim::rules::{Closure, Overtaking};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, StepKind};
use smallvec::SmallVec;
use std::sync::Arc;

/// The estimated size of an entry: a constant, and a multiple of its encoding's length.
const ENTRY_BYTES: usize = 700;
const BYTES_PER_ENCODED_BYTE: usize = 4;

pub(super) type LocalId = u32;
pub(super) type MessageId = u32;
pub(super) type TimerId = u32;
pub(super) type ReactionId = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Event {
    Start,
    Receive(MessageId),
    Fire(TimerId),
    Lapse(u8),
    Sweep,
    Sync,
    StopSyncing,
    Disconnect(NodeId, Closure),
    /// By its index among the space's custom faults.
    Custom(u16),
    Resume,
    Crash(Option<u8>),
}

/// Interned options for the choices of one event. The default changes none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Picks {
    id: u32,
    /// Whether a queue passes over a consumer. A fair one does not do that forever.
    pub skips_consumer: bool,
}

/// How much of a handler's work is done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Extent {
    /// Up to this many sends and writes.
    Partly(u8),
    UpToFsync,
    /// Including its fsyncs and what follows them, until it has sent something: another node can act on that first.
    Whole,
}

/// Everything that a reaction depends on, except the time.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Stimulus {
    pub local: LocalId,
    pub event: Event,
    pub extent: Extent,
    pub picks: Picks,
    /// How many equal messages a queue keeps.
    pub retries_max: u8,
}

pub(super) struct Reaction {
    pub next: LocalId,
    /// One bit for each of its calls that it no longer waits for.
    pub abandoned: u32,
    pub outputs: Box<[Output]>,
    /// The steps that a property can notice, each with what it sees of the node afterwards.
    pub visible: Box<[(LocalStep, Visibility)]>,
    /// Its sends and writes, between which a fault can interrupt it.
    pub effects: u8,
    /// The fsyncs that it completes after its event.
    pub syncs: u8,
    /// The effect before which it is interrupted.
    pub interrupted: Option<Effect>,
    pub choices: Box<[ChoicePoint]>,
    /// See [`choice::alternatives`].
    pub alternatives: Box<[Picks]>,
}

pub(super) enum Output {
    Send(MessageId),
    Write(Arc<dyn Payload>),
    Set(TimerId, Span),
    Cancel(TimerId),
    SetTtl(u8, Span),
    CancelTtl(u8),
}

pub(super) struct LocalEntry {
    pub local: Local,
    pub me: NodeId,
    pub visibility: Visibility,
    /// Whether it is a queue, in which retries can pile up.
    pub stores_messages: bool,
    /// `None` if it holds a time, which counts relative to the present.
    identity: Option<u64>,
    /// The other nodes' awaited calls that it must respond to.
    served: SmallVec<[CallId; 2]>,
}

pub(super) struct MessageEntry {
    pub from: NodeId,
    pub to: NodeId,
    pub payload: Arc<dyn Payload>,
    pub is_connected: bool,
    /// As it is sent.
    pub order: Order,
    pub is_request: bool,
    /// Whether it responds to an abandoned call.
    pub is_ignored: bool,
    /// The awaited call that it belongs to, and the same message once that is abandoned.
    call: Option<(CallId, MessageId)>,
    identity: Option<u64>,
}

#[derive(Default)]
pub(super) struct Tables {
    locals: Vec<LocalEntry>,
    messages: Vec<MessageEntry>,
    /// One of each kind and subject.
    timers: Vec<Arc<dyn Payload>>,
    reactions: Vec<Reaction>,
    /// By their IDs, which start at 1.
    picks: Vec<Vec<Pick>>,
    /// Of nodes, messages and timers, by the hashes of their encodings.
    ids: IdMap<u64, u32>,
    /// The time is part of the key if the handler may have read a clock.
    memo: IdMap<(Stimulus, Option<Instant>), Option<ReactionId>>,
    after_abandonment: IdMap<(LocalId, NodeId, u32), LocalId>,
    after_detachment: IdMap<(LocalId, MessageId), (LocalId, MessageId)>,
    /// How many handlers have run.
    pub handlers: u64,
    /// An estimate.
    pub bytes: u64,
}

fn is_among(call: CallId, caller: NodeId, calls: u32) -> bool {
    call.caller == caller && calls.checked_shr(call.number).is_some_and(|rest| rest & 1 == 1)
}

fn order_of(sender: &dyn Node, to: NodeId, message: &dyn Payload) -> Order {
    match sender.transport(to, message).overtaking() {
        Overtaking::Never => Order::Kept,
        Overtaking::ByOtherTasks => Order::Awaited,
        Overtaking::ByAny => Order::Free,
    }
}

/// A hash in which times count from `now`.
fn hash_at(now: Instant, feed: impl FnOnce(&mut Hasher)) -> u64 {
    let clock = Clock::default();
    let mut hasher = Hasher::fast();
    relative_to(clock.monotonic(now), clock.wall(now), || feed(&mut hasher));
    hasher.finish()
}

/// The hash at all times, unless it depends on them.
fn timeless_hash(feed: impl Fn(&mut Hasher)) -> Option<u64> {
    Some(hash_at(Instant::START, &feed)).filter(|hash| *hash == hash_at(Instant::from_micros(1), &feed))
}

impl MessageEntry {
    fn hash_into(&self, hasher: &mut Hasher) {
        hasher.bytes(&[self.from.0, self.to.0, self.is_connected.into(), self.is_ignored.into()]);
        // No task reads an ignored response, so its content does not matter.
        if !self.is_ignored {
            self.payload.hash_into(hasher.text(self.payload.kind()));
        }
    }
}

impl Tables {
    pub fn local(&self, id: LocalId) -> &LocalEntry {
        &self.locals[id as usize]
    }

    pub fn message(&self, id: MessageId) -> &MessageEntry {
        &self.messages[id as usize]
    }

    pub fn timer(&self, id: TimerId) -> &dyn Payload {
        &*self.timers[id as usize]
    }

    pub fn reaction(&self, id: ReactionId) -> &Reaction {
        &self.reactions[id as usize]
    }

    pub(crate) fn local_identity(&self, id: LocalId, now: Instant) -> u64 {
        let entry = self.local(id);
        entry.identity.unwrap_or_else(|| hash_at(now, |hasher| entry.local.hash_into(hasher)))
    }

    pub(crate) fn message_identity(&self, id: MessageId, now: Instant) -> u64 {
        let entry = self.message(id);
        entry.identity.unwrap_or_else(|| hash_at(now, |hasher| entry.hash_into(hasher)))
    }

    /// The ID of whatever has this encoding and the same bookkeeping fields. A new one gets the ID `next`.
    ///
    /// Encodings are compared by their 64-bit hashes, so a collision would merge two entries.
    fn id(&mut self, next: usize, feed: impl FnOnce(&mut Hasher)) -> Result<u32, u32> {
        let mut bytes = Vec::new();
        let omitted = bookkeeping::hashed(|| bytes = encoded(feed));
        let id = *self.ids.entry(Hasher::fast().number(omitted).bytes(&bytes).finish()).or_insert(next as u32);
        if id as usize != next {
            return Ok(id);
        }
        self.bytes += (ENTRY_BYTES + BYTES_PER_ENCODED_BYTE * bytes.len()) as u64;
        Err(id)
    }

    pub(crate) fn intern_local(&mut self, me: NodeId, mut local: Local) -> LocalId {
        let shows_records = local.node.visibility() == Visibility::Steps;
        let id = self.id(self.locals.len(), |hasher| {
            local.hash_into(hasher.bytes(&[0, me.0]));
            local.records().filter(|_| shows_records).for_each(|it| it.hash_into(hasher.text(it.kind())));
        });

        id.unwrap_or_else(|id| {
            let mut served = SmallVec::new();
            local.renumber_calls(&mut |call| {
                served.extend((call.caller != me && call.number != ABANDONED).then_some(call));
                call.number
            });

            let visibility = local.node.visibility();
            let feed = |hasher: &mut Hasher| local.hash_into(hasher);
            let identity = if local.ttls.is_some() { Some(hash_at(Instant::START, feed)) } else { timeless_hash(feed) };
            let stores_messages = local.node_mut().fold_retries(u8::MAX);
            self.locals.push(LocalEntry { local, me, visibility, stores_messages, identity, served });
            id
        })
    }

    /// `order` is `None` for a datagram.
    fn intern_message(
        &mut self,
        from: NodeId,
        to: NodeId,
        payload: Arc<dyn Payload>,
        order: Option<Order>,
    ) -> MessageId {
        let is_connected = order.is_some();
        let awaited = payload.call().filter(|call| call.number != ABANDONED);
        let call =
            awaited.map(|call| (call, self.intern_message(from, to, renumbered(&payload, &mut |_| ABANDONED), order)));
        let id = self.id(self.messages.len(), |hasher| {
            payload.hash_into(hasher.bytes(&[1, from.0, to.0, is_connected.into()]).text(payload.kind()));
        });

        id.unwrap_or_else(|id| {
            let is_request = payload.tone() == Tone::Request;
            let is_ignored = !is_request && payload.call().is_some() && call.is_none();
            let order = match order.unwrap_or(Order::Kept) {
                Order::Awaited if call.is_none() => Order::Abandoned,
                order => order,
            };
            let entry =
                MessageEntry { from, to, payload, is_connected, order, is_request, is_ignored, call, identity: None };
            self.messages.push(MessageEntry { identity: timeless_hash(|hasher| entry.hash_into(hasher)), ..entry });
            id
        })
    }

    fn intern_timer(&mut self, timer: &Arc<dyn Payload>) -> TimerId {
        let id = self.id(self.timers.len(), |hasher| {
            hasher.bytes(&[2]).text(timer.kind()).number(timer.subject().0.into());
        });
        id.unwrap_or_else(|id| {
            self.timers.push(timer.clone());
            id
        })
    }

    fn intern_picks(&mut self, picks: Vec<Pick>) -> Picks {
        let skips_consumer = picks.iter().any(|pick| pick.kind == ChoiceKind::Consumer);
        let id = self.id(self.picks.len() + 1, |hasher| hash_into(&picks, hasher.bytes(&[3])));
        let id = id.unwrap_or_else(|id| {
            self.picks.push(picks);
            id
        });
        Picks { id, skips_consumer }
    }

    /// The message once no task waits for its call.
    pub fn abandoned(&self, id: MessageId) -> MessageId {
        self.message(id).call.map_or(id, |(_, abandoned)| abandoned)
    }

    /// The message after a node has stopped waiting for these calls.
    pub(crate) fn message_after_abandonment(&self, id: MessageId, caller: NodeId, calls: u32) -> MessageId {
        self.message(id).call.filter(|(call, _)| is_among(*call, caller, calls)).map_or(id, |(_, abandoned)| abandoned)
    }

    /// The same for another node.
    pub(crate) fn local_after_abandonment(&mut self, id: LocalId, caller: NodeId, calls: u32) -> LocalId {
        if !self.local(id).served.iter().any(|call| is_among(*call, caller, calls)) {
            return id;
        }
        if let Some(next) = self.after_abandonment.get(&(id, caller, calls)) {
            return *next;
        }

        let me = self.local(id).me;
        let mut local = self.local(id).local.clone();
        local.renumber_calls(&mut |call| if is_among(call, caller, calls) { ABANDONED } else { call.number });
        let next = self.intern_local(me, local);
        self.after_abandonment.insert((id, caller, calls), next);
        next
    }

    /// A node and a message for it, after the message has left its connection.
    pub(crate) fn after_detachment(&mut self, id: LocalId, message: MessageId) -> (LocalId, MessageId) {
        let MessageEntry { from, to, order: Order::Kept | Order::Awaited | Order::Abandoned, .. } =
            *self.message(message)
        else {
            return (id, message);
        };
        if let Some(known) = self.after_detachment.get(&(id, message)) {
            return *known;
        }

        let mut local = self.local(id).local.clone();
        let bound = local.node_mut().detach(from, &*self.message(message).payload);
        let bound = bound.map_or(message, |payload| self.intern_message(from, to, payload, Some(Order::Detached)));
        let detached = (self.intern_local(to, local), bound);
        self.after_detachment.insert((id, message), detached);
        detached
    }

    /// `None` if the event is impossible or has no effect.
    ///
    /// A handler is a function of the node, the event and the clock, so its reaction can be reused. A program reports
    /// whether it has read the clock. A protocol in Rust does not, so its reactions are reused only at the same time.
    pub fn react(
        &mut self,
        stimulus: Stimulus,
        now: Instant,
        space: &Space,
        seen: &mut Observations,
    ) -> Option<ReactionId> {
        if let Some(known) = self.memo.get(&(stimulus, None)).or_else(|| self.memo.get(&(stimulus, Some(now)))) {
            return *known;
        }

        let mut reads_clock = !space.is_program();
        let id = self.reactions.len() as ReactionId;
        let reaction = self.run(stimulus, now, space).map(|(turn, interrupted)| {
            reads_clock |= seen.learn(self.local(stimulus.local).me, &turn);
            self.reaction_of(stimulus.local, turn, interrupted)
        });
        self.reactions.extend(reaction);
        let id = (self.reactions.len() > id as usize).then_some(id);

        self.memo.insert((stimulus, reads_clock.then_some(now)), id);
        self.handlers += 1;
        self.bytes += ENTRY_BYTES as u64;
        id
    }

    fn run(&self, stimulus: Stimulus, now: Instant, space: &Space) -> Option<(Turn, Option<Effect>)> {
        let input = match stimulus.event {
            Event::Start => Input::Start,
            Event::Receive(id) => {
                let MessageEntry { from, payload, is_connected, .. } = self.message(id);
                Input::Receive { from: *from, payload, is_connected: *is_connected }
            }
            Event::Fire(id) => Input::Fire(self.timer(id)),
            Event::Lapse(slot) => Input::Lapse(slot),
            Event::Sweep => Input::Sweep,
            Event::Sync => Input::Sync,
            Event::StopSyncing => Input::StopSyncing,
            Event::Disconnect(peer, cause) => Input::Disconnect(peer, cause),
            Event::Custom(index) => Input::Custom(&space.custom_faults[usize::from(index)]),
            Event::Resume => Input::Resume,
            Event::Crash(kept) => Input::Crash(kept),
        };

        let LocalEntry { local, me, .. } = self.local(stimulus.local);
        let clock = Clock::default();
        let now = Now { me: *me, monotonic: clock.monotonic(now), wall: clock.wall(now), seed: space.scenario.seed };
        let mut turn = Turn::new(local.clone(), now);
        turn.local.node_mut().fold_retries(stimulus.retries_max);
        let picks = stimulus.picks.id.checked_sub(1).map_or(&[][..], |index| &self.picks[index as usize]);
        turn.local.node_mut().pick(picks);
        turn.handle(input)?;

        // The node may be paused in the middle of its effects.
        if let Event::Lapse(_) = stimulus.event {
            return Some((turn, None));
        }
        if let Extent::Partly(effects) = stimulus.extent {
            return turn.perform(effects.into()).map(|interrupted| (turn, Some(interrupted)));
        }
        turn.perform(usize::MAX);
        while stimulus.extent == Extent::Whole && !turn.has_sent() && turn.handle(Input::Sync).is_some() {
            turn.perform(usize::MAX);
        }
        Some((turn, None))
    }

    fn reaction_of(
        &mut self,
        before: LocalId,
        Turn { mut local, steps, ttl_use, .. }: Turn,
        interrupted: Option<Effect>,
    ) -> Reaction {
        let LocalEntry { me, visibility, .. } = self.local(before);
        let node = local.node.clone();
        let me = *me;
        let mut visibility = *visibility;

        // Each call takes the number of the task that waits for it, so that a retry looks like the attempt before it.
        let mut awaited = Vec::new();
        self.local(before).local.node.awaited_calls(&mut awaited);
        let abandoned = awaited.iter().filter(|call| node.slot_of(**call).is_none());
        let abandoned = abandoned.fold(0, |calls, call| calls | 1 << call.number);
        let number_of = &mut |call: CallId| {
            if call.caller == me { node.slot_of(call).map_or(ABANDONED, u32::from) } else { call.number }
        };
        local.renumber_calls(number_of);

        let freed = self.local(before).local.ttls.unwrap_or(0) & !local.ttls.unwrap_or(0);
        let started = if let ttl::Use::Started(slot, ttl) = ttl_use { Some(Output::SetTtl(slot, ttl)) } else { None };
        let ttls = ttl::members(freed).map(Output::CancelTtl).chain(started);

        let mut output = |LocalStep { kind, item, .. }: &LocalStep| {
            let Item { payload, peer, after } = item.as_ref()?;
            Some(match (kind, *peer) {
                (StepKind::Send(_), Some((to, is_connected))) => {
                    let order = is_connected.then(|| order_of(&*node, to, &**payload));
                    Output::Send(self.intern_message(me, to, renumbered(payload, number_of), order))
                }
                (StepKind::Write(_), _) => Output::Write(payload.clone()),
                (StepKind::Set(_), _) => Output::Set(self.intern_timer(payload), *after),
                (StepKind::Cancel(_), _) => Output::Cancel(self.intern_timer(payload)),
                _ => return None,
            })
        };
        let outputs: Box<[Output]> = steps.iter().filter_map(&mut output).chain(ttls).collect();
        let effects = outputs.iter().filter(|output| matches!(output, Output::Send(_) | Output::Write(_))).count();
        let syncs = steps[1..].iter().filter(|step| matches!(step.kind, StepKind::Durable(_))).count() as u8;

        let choices: Box<[ChoicePoint]> = steps[0].node.choices().into();
        let alternatives = if choice::excess(&choices).is_none() { choice::alternatives(&choices) } else { Vec::new() };
        let alternatives = alternatives.into_iter().map(|picks| self.intern_picks(picks)).collect();

        // A program's properties read only the observed fields, so a step that leaves those alone cannot change a
        // verdict.
        let visible = steps.into_iter().filter_map(|step| {
            let before = visibility;
            if step.kind.is_event() {
                visibility = step.node.visibility();
            }
            let is_visible = visibility == Visibility::Steps || visibility != before || step.kind == StepKind::Start;
            is_visible.then_some((step, visibility))
        });
        let visible = visible.collect();

        let effects = effects.min(u8::MAX.into()) as u8;
        Reaction {
            next: self.intern_local(me, local),
            abandoned,
            outputs,
            visible,
            effects,
            syncs,
            interrupted,
            choices,
            alternatives,
        }
    }
}
