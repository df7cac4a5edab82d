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
const READS_MAX: usize = 2;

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
        let mut faults: Vec<EventIndex> = trace.injected.iter().flatten().map(|step| trace.event_of(*step)).collect();
        sort_by_key(&mut faults, |event| *event);

        let events = (0..=source.last as usize).map(|event| source.story.scores.get(event).copied().unwrap_or(0));
        let mut weights =
            Weights { source, traffic, faults, events: events.collect(), messages: vec![0; trace.messages.len()] };

        // The order matters: each division applies only to what has been added before it.
        weights.discount_setup();
        weights.add_last_changes();
        weights.add_bands();
        weights.discount_aftermath();
        weights.add_key_events();
        weights.add_writes();
        weights.add_reads();
        weights.add_expiries();
        weights.add_chains();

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

    fn discount_setup(&mut self) {
        if let Some(&first_fault) = self.faults.first()
            && first_fault <= self.source.decisive
        {
            for weight in &mut self.events[..first_fault as usize] {
                *weight /= SETUP_DIVISOR;
            }
        }
    }

    fn discount_aftermath(&mut self) {
        let divisor = self.aftermath_divisor();
        for weight in &mut self.events[self.source.decisive as usize + 1..] {
            *weight /= divisor;
        }
    }

    /// What gives each node the state that it has at the decisive event.
    fn add_last_changes(&mut self) {
        let source = self.source;
        let changes = source.story.changes_between(None, source.decisive);
        for node in 0..source.run.topology.nodes.len() {
            let mut own = changes.iter().rev().filter(|change| change.node.index() == node && !change.is_routine);
            let of_field = own.clone().find(|change| change.fields != 0);
            let Some(change) = of_field.or(own.next()) else { continue };
            self.events[change.event as usize] += LAST_CHANGE;

            // A write usually rests on the response before it.
            if let Some(cause) = source.cause(change.event) {
                self.events[cause as usize] += NOTABLE;
            }
        }
    }

    fn add_bands(&mut self) {
        let Source { story, decisive, last, .. } = self.source;
        let mut seen: SortedMap<u32, usize> = SortedMap::new();
        for span in story.bands.iter().filter(|span| span.event <= last && span.from == self.source.at(span.event)) {
            let is_current = span.event <= decisive && span.to.is_none_or(|to| to >= self.source.at(decisive));
            let is_claim = !matches!(span.band.kind, BandKind::Value | BandKind::Waiting);
            let epoch = self.epoch(span.event);
            let before = seen.insert(category(span.node.0.into(), &span.band.label.en), epoch);
            let recurs = before.is_some_and(|before| before < epoch);

            // A band that was seen before a fault is news again after it.
            if recurs && span.band.kind != BandKind::Waiting {
                self.events[span.event as usize] += LAST_CHANGE;
            }
            if is_claim && (is_current || before.is_none()) {
                self.events[span.event as usize] += LAST_CHANGE;
            }
        }
    }

    fn add_key_events(&mut self) {
        let source = self.source;
        for sentence in source.relevance.sentences.iter().filter(|sentence| sentence.weight >= CAUSE) {
            self.events[sentence.event as usize] += CAUSE;
        }
        for event in source.diagnosis.key_events().filter(|event| *event <= source.last) {
            self.events[event as usize] += CAUSE;
        }
        for event in (0..=source.last).filter(|event| source.is_deliberate_wait(*event)) {
            self.events[event as usize] += NOTABLE;
        }
        for item in source.contrast().filter(|item| item.message().is_none()) {
            self.events[source.event_of(item) as usize] += CAUSE;
        }
    }

    /// The writes that a program's verdict is about, and the responses that they rest on.
    fn add_writes(&mut self) {
        let source = self.source;
        if source.run.failed().is_none() {
            return;
        }

        let changes = source.story.changes_between(None, source.last).iter().rev();
        let writes = changes.filter(|it| source.changes_quoted(it) && source.is_in_slice(it.event));
        for write in writes.clone().take(2 * WRITES_MAX) {
            if !source.is_fault(write.event) {
                self.events[write.event as usize] += CAUSE;
            }
        }

        for message in writes.take(WRITES_MAX).filter_map(|write| source.handled(write.event)) {
            if source.parent(message).is_some_and(|it| self.traffic.is_response(it)) {
                self.events[source.sent(message) as usize] += CAUSE;
            }
        }
    }

    /// The latest reads of a component that a program's failure depends on, and that their callers act on.
    fn add_reads(&mut self) {
        let source = self.source;
        if source.invariant_violation().is_none() || !source.is_own_program() {
            return;
        }

        let reads = source.sent_in(0..source.last + 1).rev().filter_map(|request| source.acted_on(request));
        for event in reads.filter(|event| source.is_in_slice(*event)).take(READS_MAX) {
            self.events[event as usize] += CAUSE;
        }
    }

    /// Of a program's Redis.
    fn add_expiries(&mut self) {
        let source = self.source;
        let expiries = (0..=source.last).rev().filter(|event| source.is_expiry(*event) && source.is_in_slice(*event));
        for event in expiries.take(EXPIRY_CAUSES as usize) {
            self.events[event as usize] += CAUSE;
        }
    }

    /// The chains that end in the decisive event, and in the failure's own event if that is earlier.
    fn add_chains(&mut self) {
        let source = self.source;
        if source.is_in_slice(source.decisive) {
            self.add_chain(source.decisive);
        }
        if let Some(note) = &source.run.story().note
            && note.event < source.decisive
            && source.is_in_slice(note.event)
        {
            self.add_chain(note.event);
        }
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

        for call in source.recovery_calls() {
            self.messages[call as usize] += CAUSE;
        }

        // A program's timer that sends a request has no other row.
        for event in source.diagnosis.key_events() {
            if source.handled(event).is_none()
                && let Some(call) = source.message_at(source.synced(event).unwrap_or(event))
            {
                self.messages[call as usize] += CAUSE;
            }
        }

        for request in source.contrast().filter_map(|item| item.message()) {
            self.messages[request as usize] += CAUSE;
        }

        // A slow link means nothing without a message on it.
        for fault in &source.run.scenario.faults {
            let Fault::SlowLink { from, to, .. } = *fault else { continue };
            let first_late = source.sent_in(0..source.last).find(|it| {
                let name = source.message(*it).name;
                name.from == from && name.to == to && is_late(source, *it)
            });
            if let Some(first) = first_late {
                self.messages[first as usize] += CAUSE;
            }
        }

        // A fault names the message that it hits, or at which it is injected.
        for (index, weight) in (0..).zip(&mut self.messages) {
            let message = source.message(index);
            if source.preempted_until(index).is_some() {
                *weight += ESSENTIAL;
            }
            for fault in &source.run.scenario.faults {
                if fault.message() == Some(message.name) {
                    *weight += ESSENTIAL;
                } else if let Some(InjectionPoint::After(Anchor::Sends(name) | Anchor::Receives(name))) =
                    fault.injection_point()
                    && name == message.name
                {
                    *weight += CAUSE;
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
        let mut weighed = Vec::new();
        for (index, wave) in self.traffic.waves.iter().enumerate() {
            weighed.push((self.of_wave(wave, &mut novelty), Candidate::Wave(index)));
        }
        weighed
    }

    fn of_wave(&self, wave: &Wave, novelty: &mut Novelty) -> u32 {
        let source = self.source;
        let request = wave.exchanges[0].request;
        let sent = source.sent(request);
        let heaviest = wave.messages().map(|message| self.of_message(message)).max().unwrap_or(0);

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
        let total: u32 = wave.messages().map(|message| self.of_message(message).min(CAUSE)).sum();
        let others = total - heaviest.min(CAUSE);
        let handling = heaviest + (others / OTHERS_DIVISOR).min(NOTABLE);

        // What a node does about an important event is the other half of that event.
        let answers_fault = source.parent(request).is_some_and(|it| self.of_message(it) >= ESSENTIAL);
        let sending = if answers_fault { CAUSE } else { (self.events[sent as usize] % ESSENTIAL).min(CAUSE) } / 2;

        let news_weight = if sent > source.decisive { news.weight / self.aftermath_divisor() } else { news.weight };
        let weight = handling.max(sending) + news_weight;
        let is_dull = source.label(request).is_routine || (news.is_repeat && !self.changes_state(wave));
        if !is_dull || heaviest >= CAUSE {
            weight
        } else if news.is_repeat && source.is_own_program() && heaviest < LAST_CHANGE {
            0
        } else {
            weight / DULL_DIVISOR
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
            return events.any(|event| {
                source.story.changes.iter().any(|it| it.event == event && !it.is_routine && source.changes_quoted(it))
            });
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

        for &event in self.faults.iter().filter(|event| source.is_fault(**event)) {
            // A recovery after the violation explains nothing.
            let is_moot =
                source.is_recovery(event) && source.is_aftermath(event) && source.ending() == Some(Ending::Violated);
            if !is_moot {
                locals.insert(event, ESSENTIAL);
            }
        }
        let mut all: Vec<(u32, Item)> = locals.iter().map(|(event, weight)| (*weight, Item::Local(*event))).collect();

        let expiries = source.story.expiries.iter().enumerate().filter(|(_, it)| it.event <= source.decisive);
        for (age, (index, _)) in (0..).zip(expiries.rev()) {
            all.push((2 * CAUSE / (1 + age / EXPIRY_CAUSES), Item::Expiry(index)));
        }

        if source.run.story().note.is_some() {
            all.push((ESSENTIAL, Item::Verdict(source.decisive)));
        }
        all
    }

    /// Whether a local event deserves a row of its own. A timer that only sends the next request does not, nor
    /// one that carries out an expiry, which has its own row.
    fn is_notable(&self, event: EventIndex) -> bool {
        let source = self.source;
        let node = source.run.trace.event(event).node;
        let synced = source.synced(event);
        let acts = !source.sent_in(event..event + 1).is_empty() || synced.is_some();
        let stores = source.story.bands.iter().any(|span| {
            span.node == node
                && (span.event == event || Some(span.event) == synced)
                && span.band.kind != BandKind::Waiting
        });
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
