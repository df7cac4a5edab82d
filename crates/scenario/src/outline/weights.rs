//! How much each wave, local event and expiry tells.
//!
//! The story scores an event by how new its changes to the cards are. On top of that come the faults, the relevant
//! sentences, the chain of messages that ends in the decisive event, and whatever gave the nodes the state that
//! the headline property then reads.

use super::exchanges::{Traffic, Wave};
use super::novelty::Novelty;
use super::order::{Item, is_late};
use super::{Ending, Source};
use crate::story::category;
use faultline_protocol::card::BandKind;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::name::Anchor;
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, MessageIndex, StepKind};

/// The weight of what is always kept, and of a cause.
pub(super) const ESSENTIAL: u32 = 100_000;
pub(super) const CAUSE: u32 = 700;
/// The least weight that earns a row.
pub(super) const WEIGHT_MIN: u32 = 40;
/// More than a message has that is merely new.
pub(super) const NOTABLE: u32 = 200;

/// What it adds to an event to give a node the state that it has at the decisive event.
const LAST_CHANGE: u32 = 400;
/// The lighter messages of a wave, and a routine or repeated wave, count this many times less.
const OTHERS_DIVISOR: u32 = 4;
const DULL_DIVISOR: u32 = 4;
/// So many messages of the chain that leads to the decisive event are causes. Earlier ones count less and less.
const CHAIN_CAUSES: u32 = 2;
const CHAIN_MAX: u32 = 12;
/// What precedes the first fault, and what follows the decisive event of a run without one, count this many times less.
const SETUP_DIVISOR: u32 = 2;
const AFTERMATH_DIVISOR: u32 = 3;
/// The latest so many expiries are causes, such as those of one lock on five servers.
const EXPIRY_CAUSES: u32 = 5;
/// So many of the latest writes to what a property reads are traced back.
const WRITES_MAX: usize = 3;

#[derive(Clone, Copy)]
pub(super) enum Candidate {
    Wave(usize),
    Other(Item),
}

pub(super) struct Weights<'a> {
    source: Source<'a>,
    traffic: &'a Traffic,
    /// The events at which faults take effect, in ascending order.
    faults: Vec<EventIndex>,
    /// For each event up to the last that may have a row.
    events: Vec<u32>,
    /// For each message, the weight of the events that handle it.
    messages: Vec<u32>,
}

impl<'a> Weights<'a> {
    pub fn of(source: Source<'a>, traffic: &'a Traffic) -> Weights<'a> {
        let trace = &source.run.trace;
        let mut faults: Vec<EventIndex> = trace.struck.iter().flatten().map(|step| trace.event_of(*step)).collect();
        sort_by_key(&mut faults, |event| *event);

        let events = (0..=source.last as usize).map(|event| source.story.scores.get(event).copied().unwrap_or(0));
        let mut weights =
            Weights { source, traffic, faults, events: events.collect(), messages: vec![0; trace.messages.len()] };
        let setup =
            weights.faults.first().filter(|first| **first <= source.decisive).map_or(0, |first| *first as usize);
        weights.events[..setup].iter_mut().for_each(|weight| *weight /= SETUP_DIVISOR);
        weights.add_state_changes();
        let divisor = weights.aftermath_divisor();
        weights.events[source.decisive as usize + 1..].iter_mut().for_each(|weight| *weight /= divisor);
        for sentence in source.relevance.sentences.iter().filter(|sentence| sentence.weight >= CAUSE) {
            weights.events[sentence.event as usize] += CAUSE;
        }
        for event in source.diagnosis.key_events().filter(|event| *event <= source.last) {
            weights.events[event as usize] += CAUSE;
        }
        for event in (0..=source.last).filter(|event| source.is_deliberate_wait(*event)) {
            weights.events[event as usize] += NOTABLE;
        }
        for item in source.contrast().filter(|item| item.message().is_none()) {
            weights.events[source.event_of(item) as usize] += CAUSE;
        }
        weights.add_writes();
        weights.add_expiries();
        let noted = source.run.story().note.as_ref().map(|note| note.event).filter(|event| *event < source.decisive);
        for end in [source.decisive].into_iter().chain(noted).filter(|event| source.is_in_slice(*event)) {
            weights.add_chain(end);
        }

        weights.weigh_messages();
        weights
    }

    pub fn of_message(&self, message: MessageIndex) -> u32 {
        self.messages[message as usize]
    }

    /// The candidates that earn a row, with their weights, the heaviest first.
    pub fn ranked(&self) -> Vec<(u32, Candidate)> {
        let mut all = self.waves();
        all.extend(self.others().into_iter().map(|(weight, item)| (weight, Candidate::Other(item))));
        all.retain(|(weight, _)| *weight >= WEIGHT_MIN);
        sort_by_key(&mut all, |(weight, _)| u32::MAX - weight);
        all
    }

    /// How a design recovers from a fault is as much of its story as the fault.
    fn aftermath_divisor(&self) -> u32 {
        if self.faults.is_empty() { AFTERMATH_DIVISOR } else { 1 }
    }

    /// How many faults have begun or ended by an event.
    fn epoch(&self, event: EventIndex) -> usize {
        self.faults.partition_point(|fault| *fault <= event)
    }

    fn add_state_changes(&mut self) {
        let Source { story, decisive, last, .. } = self.source;
        let changes = story.changes_between(None, decisive);
        for node in 0..self.source.run.topology.nodes.len() {
            let own = || changes.iter().rev().filter(|change| change.node.index() == node && !change.is_routine);
            if let Some(change) = own().find(|change| change.fields != 0).or(own().next()) {
                self.events[change.event as usize] += LAST_CHANGE;
                // A write usually rests on the response before it.
                if let Some(cause) = self.source.cause(change.event) {
                    self.events[cause as usize] += NOTABLE;
                }
            }
        }

        let mut seen: SortedMap<u32, usize> = SortedMap::new();
        for span in story.bands.iter().filter(|span| span.event <= last && span.from == self.source.at(span.event)) {
            let is_current = span.event <= decisive && span.to.is_none_or(|to| to >= self.source.at(decisive));
            let is_claim = !matches!(span.band.kind, BandKind::Value | BandKind::Waiting);
            let epoch = self.epoch(span.event);
            let before = seen.insert(category(span.node.0.into(), &span.band.label.en), epoch);
            let recurs = before.is_some_and(|before| before < epoch);

            // A band that was seen before a fault is news again after it.
            let novelty = if recurs && span.band.kind != BandKind::Waiting { LAST_CHANGE } else { 0 };
            self.events[span.event as usize] +=
                novelty + if (is_current || before.is_none()) && is_claim { LAST_CHANGE } else { 0 };
        }
    }

    /// The writes that a program's verdict is about, and the responses that they rest on.
    fn add_writes(&mut self) {
        let source = self.source;
        let changes = source.story.changes_between(None, source.last).iter().rev();
        let writes = changes
            .filter(|it| source.run.failed().is_some() && source.changes_quoted(it) && source.is_in_slice(it.event));
        for write in writes.clone().take(2 * WRITES_MAX) {
            self.events[write.event as usize] += if source.is_fault(write.event) { 0 } else { CAUSE };
        }

        for message in writes.take(WRITES_MAX).filter_map(|write| source.handled(write.event)) {
            if source.parent(message).is_some_and(|it| self.traffic.is_response(it)) {
                self.events[source.sent(message) as usize] += CAUSE;
            }
        }
    }

    /// Of a program's Redis.
    fn add_expiries(&mut self) {
        let source = self.source;
        let expiries = (0..=source.last).rev().filter(|event| source.is_expiry(*event) && source.is_in_slice(*event));
        expiries.take(EXPIRY_CAUSES as usize).for_each(|event| self.events[event as usize] += CAUSE);
    }

    fn add_chain(&mut self, end: EventIndex) {
        let source = self.source;
        self.events[end as usize] += ESSENTIAL;

        let chain = std::iter::successors(Some(end), |event| source.cause(*event));
        for (event, distance) in chain.skip(1).zip(1..=CHAIN_MAX) {
            self.events[event as usize] += if distance <= CHAIN_CAUSES { CAUSE } else { CAUSE / distance };
        }
    }

    fn weigh_messages(&mut self) {
        let source = self.source;
        for (event, weight) in (0..).zip(&self.events).filter(|(_, weight)| **weight > 0) {
            if let Some(message) = source.handled(event) {
                self.messages[message as usize] += weight;
            }
        }

        // A program's timer that sends a request has no other row.
        let timers = source.diagnosis.key_events().filter(|event| source.handled(*event).is_none());
        for call in source
            .recovery_calls()
            .chain(timers.filter_map(|event| source.message_at(source.synced(event).unwrap_or(event))))
        {
            self.messages[call as usize] += CAUSE;
        }

        for request in source.contrast().filter_map(|item| item.message()) {
            self.messages[request as usize] += CAUSE;
        }

        // A slow link means nothing without a message on it.
        for fault in &source.run.scenario.faults {
            let Fault::SlowLink { from, to, .. } = *fault else { continue };
            let is_on_link =
                |it: &MessageIndex| (source.message(*it).name.from, source.message(*it).name.to) == (from, to);
            if let Some(first) = source.sent_in(0..source.last).filter(is_on_link).find(|it| is_late(source, *it)) {
                self.messages[first as usize] += CAUSE;
            }
        }

        // A fault names the message that it hits, or at which it is injected.
        for (index, weight) in (0..).zip(&mut self.messages) {
            let message = source.message(index);
            *weight += source.preempted_until(index).map_or(0, |_| ESSENTIAL);
            for fault in &source.run.scenario.faults {
                if fault.message() == Some(message.name) {
                    *weight += ESSENTIAL;
                } else if let Some(InjectionPoint::After(Anchor::Sends(name) | Anchor::Receives(name))) =
                    fault.injection_point()
                {
                    *weight += if name == message.name { CAUSE } else { 0 };
                }
            }
        }

        for begin in source.sent_in(0..source.last + 1) {
            if let Some(statement) = source.first_statement(begin) {
                self.messages[statement as usize] += std::mem::take(&mut self.messages[begin as usize]);
            }
        }
    }

    fn waves(&self) -> Vec<(u32, Candidate)> {
        let mut novelty = Novelty::default();
        let weigh = |(index, wave)| (self.of_wave(wave, &mut novelty), Candidate::Wave(index));
        self.traffic.waves.iter().enumerate().map(weigh).collect()
    }

    fn of_wave(&self, wave: &Wave, novelty: &mut Novelty) -> u32 {
        let source = self.source;
        let request = wave.exchanges[0].request;
        let sent = source.sent(request);
        let weights = || wave.messages().map(|message| self.of_message(message));
        let heaviest = weights().max().unwrap_or(0);

        let is_late = wave.messages().any(|message| is_late(source, message));
        let arrives = if is_late { sent } else { source.ends(request).next().unwrap_or(sent) };
        // A program's properties read only fields, so what it sends at the violation explains nothing.
        if arrives > source.last && (sent != source.last || source.is_own_program()) {
            return heaviest;
        }

        if source.is_own_program() && self.is_noise(wave, heaviest) {
            return 0;
        }

        let is_hit = is_late || wave.messages().any(|message| source.is_lost(message));
        let news = novelty.of(source, wave, is_hit.then(|| self.epoch(arrives)));
        let others = weights().map(|weight| weight.min(CAUSE)).sum::<u32>() - heaviest.min(CAUSE);
        let handling = heaviest + (others / OTHERS_DIVISOR).min(NOTABLE);

        // What a node does about an important event is the other half of that event.
        let answers_fault = source.parent(request).is_some_and(|it| self.of_message(it) >= ESSENTIAL);
        let sending = if answers_fault { CAUSE } else { (self.events[sent as usize] % ESSENTIAL).min(CAUSE) } / 2;

        let news_weight = if sent > source.decisive { news.weight / self.aftermath_divisor() } else { news.weight };
        let weight = handling.max(sending) + news_weight;
        let is_dull = source.label(request).is_routine || (news.is_repeat && !self.changes_state(wave));
        match is_dull && heaviest < CAUSE {
            true if news.is_repeat && source.is_own_program() && heaviest < LAST_CHANGE => 0,
            true => weight / DULL_DIVISOR,
            false => weight,
        }
    }

    /// Whether a program's wave, whose heaviest message has this weight, tells nothing.
    fn is_noise(&self, wave: &Wave, heaviest: u32) -> bool {
        let source = self.source;
        if wave.messages().any(|message| source.contrast().any(|item| item == Item::Send(message))) {
            return source.is_idle(self.traffic, wave) && heaviest < ESSENTIAL;
        }

        (heaviest < CAUSE && source.is_distant(wave))
            || (heaviest < ESSENTIAL && (source.is_idle(self.traffic, wave) || source.is_unrelated(wave)))
            || (heaviest < CAUSE && (source.is_poll(self.traffic, wave) || self.is_warm_up(wave)))
    }

    /// Whether a program makes the same call again before its first fault, and the failed property cannot tell.
    fn is_warm_up(&self, wave: &Wave) -> bool {
        let source = self.source;
        let request = wave.exchanges[0].request;
        let is_repeated = self.faults.first().is_some_and(|fault| source.recurs(request, *fault));
        is_repeated && source.parent(request).is_none() && !self.changes_state(wave)
    }

    fn changes_state(&self, wave: &Wave) -> bool {
        let source = self.source;
        let ends = wave.messages().flat_map(|message| source.ends(message));
        let mut events = ends.flat_map(|end| [Some(end), source.synced(end)]).flatten();
        if source.is_own_program() {
            let changes = |event| source.story.changes.iter().filter(move |it| it.event == event && !it.is_routine);
            return events.flat_map(changes).any(|change| source.changes_quoted(change));
        }
        events.any(|event| {
            source.story.bands.iter().any(|span| span.event == event && span.band.kind != BandKind::Waiting)
        })
    }

    fn others(&self) -> Vec<(u32, Item)> {
        let source = self.source;
        let mut locals: SortedMap<EventIndex, u32> = SortedMap::new();
        for (event, weight) in (0..).zip(&self.events).filter(|(_, weight)| **weight >= WEIGHT_MIN) {
            let trigger = source.trigger_at_node(event);
            if source.handled(event).is_none() && (*weight >= ESSENTIAL || self.is_notable(trigger)) {
                *locals.entry(trigger).or_insert(0) += weight;
            }
        }

        // A recovery after the violation explains nothing.
        let is_moot = |event: EventIndex| {
            source.is_recovery(event) && source.is_aftermath(event) && source.ending() == Some(Ending::Violated)
        };
        for event in self.faults.iter().filter(|event| source.is_fault(**event) && !is_moot(**event)) {
            locals.insert(*event, ESSENTIAL);
        }
        let mut all: Vec<(u32, Item)> = locals.iter().map(|(event, weight)| (*weight, Item::Local(*event))).collect();

        let expiries = source.story.expiries.iter().enumerate().filter(|(_, it)| it.event <= source.decisive).rev();
        all.extend(
            expiries.zip(0..).map(|((index, _), age)| (2 * CAUSE / (1 + age / EXPIRY_CAUSES), Item::Expiry(index))),
        );

        all.extend(source.run.story().note.as_ref().map(|_| (ESSENTIAL, Item::Verdict(source.decisive))));
        all
    }

    /// Whether a local event deserves a row of its own. A timer that only sends the next request does not, nor
    /// one that carries out an expiry, which has its own row.
    fn is_notable(&self, event: EventIndex) -> bool {
        let source = self.source;
        let sends = |event: EventIndex| !source.sent_in(event..event + 1).is_empty();
        let acts = sends(event) || source.synced(event).is_some();
        let node = source.run.trace.event(event).node;
        let is_own = |at: EventIndex| at == event || Some(at) == source.synced(event);
        let mut spans = source.story.bands.iter().filter(|span| span.node == node && is_own(span.event));
        let stores = spans.any(|span| span.band.kind != BandKind::Waiting);
        let is_expiry = source.story.expiries.iter().any(|expiry| expiry.node == node && expiry.event == event);

        match source.kind(event) {
            StepKind::Fire(_) if is_expiry => false,
            StepKind::Fire(_) if source.is_own_program() => {
                source.is_notable_timer(event) || source.contrast().any(|item| item == Item::Local(event))
            }
            StepKind::Fire(_) => !acts || stores || source.is_timeout(event),
            StepKind::Start => {
                source.is_own_program()
                    && source.at(event) > Instant::START
                    && (source.writes(event) || source.diagnosis.is_key(event))
                    && source.is_notable_timer(event)
            }
            StepKind::Disconnected(_) => true,
            _ => false,
        }
    }
}
