//! Pairs requests with responses, and gathers the exchanges that happen together into waves.

use super::Source;
use crate::story::{category, term, trigger};
use faultline_protocol::card::MessageLabel;
use faultline_sim::fault::Fault;
use faultline_sim::payload::Tone;
use faultline_sim::sorted::SortedMap;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{EventIndex, Message, MessageIndex, NodeId, StepKind, StretchKind};
use std::borrow::Cow;
use std::ops::Range;

/// Messages of one kind belong to one wave if each is sent within this many latencies of the one before.
const WAVE_LATENCIES: u64 = 3;
/// The most exchanges in a wave.
const WAVE_MAX: usize = 16;
/// How many messages back a response looks for its request.
const LOOKBACK_MESSAGES: usize = 200;
/// How many events after a handler its fsync is looked for.
const LOOKAHEAD_EVENTS: usize = 32;

/// A message that is no response, or one whose request is unknown.
pub(super) struct Exchange {
    pub request: MessageIndex,
    pub response: Option<MessageIndex>,
}

/// Exchanges of one kind at about the same time, from one sender or to one receiver.
pub(super) struct Wave {
    pub exchanges: Vec<Exchange>,
    /// Equal for the waves that repeat one another.
    pub kind: u32,
}

pub(super) struct Traffic {
    /// In the order of their first messages.
    pub waves: Vec<Wave>,
    /// For each message, the request that it answers.
    pub requests: Vec<Option<MessageIndex>>,
    /// For each message, the index of its wave.
    pub wave_of: Vec<usize>,
}

impl<'a> Source<'a> {
    pub fn message(self, index: MessageIndex) -> &'a Message {
        self.run.trace.message(index)
    }

    pub fn label(self, index: MessageIndex) -> Cow<'a, MessageLabel> {
        match self.story.arrows.get(index as usize) {
            Some(arrow) => Cow::Borrowed(&arrow.label),
            None => Cow::Owned(MessageLabel::of(term(self.run, self.message(index).name.kind))),
        }
    }

    /// The event that sends a message.
    pub fn sent(self, index: MessageIndex) -> EventIndex {
        self.run.trace.event_of(self.message(index).sent)
    }

    /// The messages that these events send.
    pub(crate) fn sent_in(self, events: Range<EventIndex>) -> Range<MessageIndex> {
        let trace = &self.run.trace;
        let before = |event: EventIndex| {
            let step = trace.events.get(event as usize).copied().unwrap_or(u32::MAX);
            trace.messages.partition_point(|message| message.sent < step) as MessageIndex
        };
        before(events.start)..before(events.end)
    }

    /// The events that deliver or lose a message.
    pub fn ends(self, index: MessageIndex) -> impl Iterator<Item = EventIndex> + use<'a> {
        self.message(index).ends.iter().map(move |end| self.run.trace.event_of(*end))
    }

    pub fn is_lost(self, index: MessageIndex) -> bool {
        self.ends(index).any(|end| matches!(self.kind(end), StepKind::Lose(..)))
    }

    pub fn kind(self, event: EventIndex) -> StepKind {
        self.run.trace.event(event).kind
    }

    pub fn at(self, event: EventIndex) -> Instant {
        self.run.trace.event(event).at
    }

    pub fn latencies(self, count: u64) -> Span {
        self.run.topology.base_latency.times(count)
    }

    /// The message that an event handles: the one delivered, or the one whose handler waited for this fsync.
    pub fn handled(self, event: EventIndex) -> Option<MessageIndex> {
        match self.kind(self.trigger_at_node(event)) {
            StepKind::Deliver(message) | StepKind::Lose(message, _) => Some(message),
            _ => None,
        }
    }

    /// The message that an event handles, or else the first that it sends.
    pub(crate) fn message_at(self, event: EventIndex) -> Option<MessageIndex> {
        self.handled(event).or_else(|| self.sent_in(event..event + 1).next())
    }

    pub fn is_narrated(self, message: MessageIndex) -> bool {
        self.narrated.iter().any(|event| self.message_at(*event) == Some(message))
    }

    /// The event itself, or for an fsync the event that began to write.
    pub(crate) fn trigger_at_node(self, mut event: EventIndex) -> EventIndex {
        while let StepKind::Durable(_) = self.kind(event)
            && let Some(write) = trigger(self.run, event)
        {
            event = write;
        }
        event
    }

    /// The event that completes an fsync which this one began.
    pub fn synced(self, event: EventIndex) -> Option<EventIndex> {
        let mut later = (event + 1..self.run.len()).take(LOOKAHEAD_EVENTS);
        later.find(|it| matches!(self.kind(*it), StepKind::Durable(_)) && self.trigger_at_node(*it) == event)
    }

    pub(crate) fn is_own_program(self) -> bool {
        self.run.scenario.own_source().is_some()
    }

    /// Whether a protocol declares a message routine. For a user's program that is only a guess.
    pub fn is_background(self, message: MessageIndex) -> bool {
        if self.is_own_program() { self.is_implied(message) } else { self.label(message).is_routine }
    }

    /// Whether an event, or its fsync, changes a field of its node.
    pub fn assigns(self, event: EventIndex) -> bool {
        let node = self.run.trace.event(event).node;
        let events = [Some(event), self.synced(event)].into_iter().flatten();
        let mut changes = events.flat_map(|event| self.story.changes_between(event.checked_sub(1), event));
        changes.any(|change| change.node == node && change.fields != 0)
    }

    /// Whether an event writes to its node's disk.
    pub fn writes(self, event: EventIndex) -> bool {
        self.run.trace.steps_of(event).iter().any(|it| matches!(it.kind, StepKind::Write(_)))
    }

    pub fn is_crash(self, event: EventIndex) -> bool {
        self.run.trace.stretches.iter().any(|stretch| stretch.from == event && stretch.what == StretchKind::Down)
    }

    /// The event at which a node starts that this one restarts.
    pub fn restarted(self, event: EventIndex) -> Option<EventIndex> {
        let StepKind::Inject(index) = self.kind(event) else { return None };
        let Fault::Restart { node, .. } = self.run.scenario.faults.get(usize::from(index))? else { return None };
        let mut later = (event..self.run.len()).take(LOOKAHEAD_EVENTS);
        later.find(|it| self.kind(*it) == StepKind::Start && self.run.trace.event(*it).node == *node)
    }

    /// The event that sent the message which this one handles. For a timer or an action, it is the node's latest delivery.
    pub fn cause(self, event: EventIndex) -> Option<EventIndex> {
        if let Some(message) = self.handled(event) {
            return Some(self.sent(message));
        }

        let node = self.run.trace.event(event).node;
        (0..event).rev().take(LOOKBACK_MESSAGES).find(|earlier| {
            let step = self.run.trace.event(*earlier);
            step.node == node && matches!(step.kind, StepKind::Deliver(message) if !self.label(message).is_routine)
        })
    }

    /// The message that the sender of this one was handling.
    pub fn parent(self, index: MessageIndex) -> Option<MessageIndex> {
        self.handled(self.sent(index))
    }

    /// The request that a program's message responds to.
    pub(crate) fn request_of(self, response: MessageIndex) -> Option<MessageIndex> {
        (0..response).rfind(|it| self.message(*it).payload.tone() == Tone::Request && self.is_of_call(response, *it))
    }

    /// The first response to a program's request.
    pub fn response_to(self, request: MessageIndex) -> Option<MessageIndex> {
        self.sent_in(self.sent(request) + 1..self.run.len()).find(|it| self.is_of_call(*it, request))
    }

    /// Whether a message is this request, or its response.
    pub(crate) fn is_of_call(self, message: MessageIndex, request: MessageIndex) -> bool {
        let [own, other] = [message, request].map(|index| self.message(index));
        let is_response =
            own.payload.tone() != Tone::Request && (own.name.from, own.name.to) == (other.name.to, other.name.from);
        message == request || (is_response && own.payload.call() == other.payload.call())
    }

    /// Equal for nodes whose names differ only in a number.
    pub fn role(self, node: NodeId) -> u32 {
        category(0, &self.run.topology.nodes[node.index()].title.en)
    }
}

/// A message's sender, kind and receiver.
pub(super) fn route(message: &Message) -> (NodeId, &'static str, NodeId) {
    (message.name.from, message.name.kind, message.name.to)
}

impl Traffic {
    pub fn of(source: Source) -> Traffic {
        let mut traffic = Traffic { waves: Vec::new(), requests: Vec::new(), wave_of: Vec::new() };
        let mut latest: SortedMap<u32, usize> = SortedMap::new();

        for index in 0..source.run.trace.messages.len() as MessageIndex {
            if let Some(request) = request_of(source, index)
                && traffic.answer(request, index)
            {
                traffic.requests.push(Some(request));
                traffic.wave_of.push(traffic.wave_of[request as usize]);
                continue;
            }

            let name = source.message(index).name;
            let kind = category(category(0, name.kind), &source.label(index).short.en);
            let wave = match latest.get(&kind) {
                Some(&wave) if traffic.waves[wave].admits(source, index) => wave,
                _ => {
                    traffic.waves.push(Wave { exchanges: Vec::new(), kind: kind ^ source.role(name.from) });
                    traffic.waves.len() - 1
                }
            };

            traffic.waves[wave].exchanges.push(Exchange { request: index, response: None });
            traffic.requests.push(None);
            traffic.wave_of.push(wave);
            latest.insert(kind, wave);
        }
        traffic
    }

    pub fn is_response(&self, message: MessageIndex) -> bool {
        self.requests[message as usize].is_some()
    }

    pub(crate) fn wave(&self, message: MessageIndex) -> &Wave {
        &self.waves[self.wave_of[message as usize]]
    }

    pub fn response(&self, request: MessageIndex) -> Option<MessageIndex> {
        self.wave(request).exchanges.iter().find(|exchange| exchange.request == request)?.response
    }

    /// Records a response, unless the request has one already.
    fn answer(&mut self, request: MessageIndex, response: MessageIndex) -> bool {
        let wave = &mut self.waves[self.wave_of[request as usize]];
        for exchange in &mut wave.exchanges {
            if exchange.request == request && exchange.response.is_none() {
                exchange.response = Some(response);
                return true;
            }
        }
        false
    }
}

impl Wave {
    pub fn messages(&self) -> impl Iterator<Item = MessageIndex> {
        self.exchanges.iter().flat_map(|exchange| [Some(exchange.request), exchange.response]).flatten()
    }

    fn admits(&self, source: Source, index: MessageIndex) -> bool {
        if [self.exchanges[0].request, index].iter().any(|request| source.preempted_until(*request).is_some()) {
            return false;
        }

        let Some(last) = self.exchanges.last() else { return false };
        let pause = source.at(source.sent(index)).since(source.at(source.sent(last.request)));
        (self.extends_broadcast(source, index) || self.extends_gathering(source, index))
            && self.exchanges.len() < WAVE_MAX
            && pause <= source.latencies(WAVE_LATENCIES)
    }

    /// Whether a message goes from the wave's one sender to a further receiver.
    fn extends_broadcast(&self, source: Source, index: MessageIndex) -> bool {
        // A request that waits for the previous one's delivery is part of a sequence.
        let is_concurrent = source.ends(self.exchanges[0].request).all(|end| end > source.sent(index));

        let name = source.message(index).name;
        let mut others = self.exchanges.iter().map(|exchange| source.message(exchange.request).name);
        is_concurrent && others.all(|other| other.from == name.from && other.to != name.to)
    }

    /// Whether a message goes from a further sender to the wave's one receiver.
    fn extends_gathering(&self, source: Source, index: MessageIndex) -> bool {
        // Two nodes that must not get the same result need a row each.
        if source.is_own_program()
            && let Some(violation) = source.violation()
            && let Some(violating) = source.handled(violation)
            && source.is_of_call(violating, index)
        {
            return false;
        }

        let name = source.message(index).name;
        let mut others = self.exchanges.iter().map(|exchange| source.message(exchange.request).name);
        others.all(|other| other.to == name.to && other.from != name.from)
    }
}

/// The request that a message answers: the one with its call number, or the one that its sender
/// was handling, or else an earlier one about the same subject.
fn request_of(source: Source, index: MessageIndex) -> Option<MessageIndex> {
    let message = source.message(index);
    if message.payload.tone() == Tone::Request {
        return None;
    }

    let is_request = |other: &MessageIndex| {
        let other = source.message(*other);
        (other.name.from, other.name.to) == (message.name.to, message.name.from) && other.payload.tone() != Tone::Reply
    };
    let mut earlier = (0..index).rev().take(LOOKBACK_MESSAGES).filter(is_request);

    if let Some(call) = message.payload.call() {
        return earlier.find(|other| source.message(*other).payload.call() == Some(call));
    }
    if let Some(parent) = source.parent(index).filter(is_request) {
        return Some(parent);
    }
    earlier.find(|&other| {
        let request = source.message(other);
        request.payload.tone() == Tone::Request
            && request.name.subject == message.name.subject
            && !source.is_lost(other)
            && source.ends(other).any(|end| end < source.sent(index))
    })
}
