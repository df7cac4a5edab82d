//! What makes a message, a local event or an expiry the same in two runs of one protocol, whose indices and node IDs differ.

use super::Source;
use super::exchanges::Traffic;
use super::order::{Item, is_late};
use crate::story::hash;
use faultline_protocol::card::Band;
use faultline_scenario::notation::Notation;
use faultline_sim::payload::Tone;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, FaultIndex, MessageIndex, StepKind};
use std::ops::Range;

/// Two times are alike within this many latencies, or within this part of the earlier one.
const NEAR_LATENCIES: u64 = 8;
const NEAR_DIVISOR: u64 = 10;

/// Hashes of an item.
#[derive(Clone, Copy, Debug)]
pub(super) struct Identity {
    /// Of its name, such as `c1 sends set to m`.
    pub name: u32,
    /// Of that, and of all that its row could show: its label, its fate, its response and the states that they cause.
    pub content: u32,
    /// Of the same without any name or label: its fate, and the kinds of state that it causes.
    pub course: u32,
}

/// Those of a run's items: first the messages, by their index.
#[derive(Debug)]
pub(super) struct Identities(pub Vec<(Item, Identity)>);

pub(super) fn mixed(seed: u32, words: &[&str]) -> u32 {
    words.iter().fold(seed, |seed, word| hash(seed, &mut word.bytes()))
}

impl Identity {
    fn of_message(source: Source, traffic: &Traffic, index: MessageIndex) -> Identity {
        let name = source.name_of_message(index);
        let mut content = name;
        let mut course = 0;
        let exchange = [traffic.requests[index as usize], Some(index), traffic.response(index)];
        for message in exchange.into_iter().flatten() {
            content = source.content_of_message(content, message);
            course = source.course_of_message(course, message);
        }
        Identity { name, content, course }
    }

    fn of_local(source: Source, event: EventIndex) -> Identity {
        let name = source.name_of_event(event);
        let seed = match source.sent_in(event..event + 1).next() {
            Some(first) => mixed(0, &[source.run.topology.name(source.message(first).name.to)]),
            None => 0,
        };
        Identity { name, content: source.content_of_event(name, event), course: source.course_of_event(seed, event) }
    }

    fn of_expiry(source: Source, index: usize) -> Identity {
        let expiry = &source.story.expiries[index];
        let name = mixed(0, &[source.run.topology.name(expiry.node), "expiry"]);
        Identity { name, content: mixed(name, &[&expiry.label.en]), course: 0 }
    }
}

impl Identities {
    fn of(source: Source) -> Identities {
        let traffic = Traffic::of(source);
        let mut all = Vec::new();
        for index in source.sent_in(0..source.run.len()) {
            all.push((Item::Send(index), Identity::of_message(source, &traffic, index)));
        }
        for event in 0..source.run.len() {
            if !matches!(source.kind(event), StepKind::Deliver(_) | StepKind::Lose(..)) {
                all.push((Item::Local(event), Identity::of_local(source, event)));
            }
        }
        for index in 0..source.story.expiries.len() {
            all.push((Item::Expiry(index), Identity::of_expiry(source, index)));
        }
        Identities(all)
    }

    pub fn position(&self, item: Item) -> Option<usize> {
        match item.message() {
            Some(message) => Some(message as usize),
            None => self.0.iter().position(|(own, _)| *own == item),
        }
    }

    pub fn get(&self, item: Item) -> Option<Identity> {
        Some(self.0.get(self.position(item)?)?.1)
    }
}

impl<'a> Source<'a> {
    pub fn identities(self) -> &'a Identities {
        self.identities.get_or_init(|| Identities::of(self.plain()))
    }

    /// Whether an item goes like one of another run.
    pub fn is_like(self, item: Item, other: Source, twin: Item) -> bool {
        let both = self.identities().get(item).zip(other.identities().get(twin));
        both.is_some_and(|(own, twin)| own.content == twin.content)
    }

    /// A hash of all that an item's row shows.
    pub(crate) fn digest_of(self, item: Item) -> u16 {
        self.identities().get(item).map_or(0, |identity| (identity.content >> 16) as u16)
    }

    /// Whether nothing in another run goes like this item.
    pub(crate) fn is_unknown_to(self, item: Item, other: Source) -> bool {
        let own = self.identities().get(item);
        own.is_some_and(|own| other.identities().0.iter().all(|(_, identity)| identity.content != own.content))
    }

    /// Whether this item goes as none does in another run, or does so once more than there.
    pub(crate) fn is_surplus_to(self, item: Item, other: Source) -> bool {
        let [ours, theirs] = [self.identities(), other.identities()];
        let Some(position) = ours.position(item) else { return true };
        let Some(own) = ours.get(item) else { return true };
        let [earlier, all] = [&ours.0[..position], &theirs.0]
            .map(|items| items.iter().filter(|(_, identity)| identity.content == own.content).count());
        all <= earlier
    }

    /// Whether a reader would take two times for the same.
    pub fn is_near(self, one: Instant, other: Instant) -> bool {
        let [one, other] = [one, other].map(Instant::as_micros);
        one.abs_diff(other) <= self.latencies(NEAR_LATENCIES).as_micros().max(one.min(other) / NEAR_DIVISOR)
    }

    /// How many of its first events another run has too, at the same times and with the same messages and states.
    pub(crate) fn common_events(self, other: Source) -> EventIndex {
        let mut common = 0;
        for (event, twin) in self.events_after_startup().zip(other.events_after_startup()) {
            if self.at(event) != other.at(twin) || self.hash_with_messages(event) != other.hash_with_messages(twin) {
                break;
            }
            common = event + 1;
        }
        common
    }

    /// Nodes that only one run has start too, so the first starts are not compared.
    fn events_after_startup(self) -> Range<EventIndex> {
        let end = self.run.len();
        let first = (0..end).find(|event| self.kind(*event) != StepKind::Start || self.at(*event) != Instant::START);
        first.unwrap_or(end)..end
    }

    /// A hash of an event's content, and of the messages that it handles and sends, in any order.
    fn hash_with_messages(self, event: EventIndex) -> u32 {
        let mut sum = self.content_of_event(self.name_of_event(event), event);
        for message in self.handled(event).into_iter().chain(self.sent_in(event..event + 1)) {
            sum = sum.wrapping_add(mixed(self.name_of_message(message), &[&self.label(message).long.en]));
        }
        sum
    }

    fn name_of_message(self, index: MessageIndex) -> u32 {
        let name = self.message(index).name;
        mixed(0, &[self.run.topology.name(name.from), name.kind, self.run.topology.name(name.to)])
    }

    fn name_of_event(self, event: EventIndex) -> u32 {
        let run = self.run;
        let node = self.node_of(event).map_or("", |node| run.topology.name(node));

        match self.kind(event) {
            StepKind::Deliver(message) => mixed(self.name_of_message(message), &["receives"]),
            StepKind::Lose(message, _) => mixed(self.name_of_message(message), &["misses"]),
            StepKind::Fire(timer) => mixed(0, &[node, "fires", run.trace.local(timer).name.kind]),
            StepKind::Durable(record) => mixed(0, &[node, "persists", run.trace.local(record).name.kind]),
            StepKind::Disconnected(peer) => mixed(0, &[node, "disconnects", run.topology.name(peer)]),
            StepKind::Inject(index) => mixed(0, &[node, &self.link_key_of_fault(index), "begins"]),
            StepKind::Heal(index) => mixed(0, &[node, &self.link_key_of_fault(index), "ends"]),
            _ => mixed(0, &[node, "starts"]),
        }
    }

    /// A fault is named by its key in a link, so that one of another length or time is its counterpart.
    fn link_key_of_fault(self, index: FaultIndex) -> String {
        let run = self.run;
        let Some(fault) = run.scenario.faults.get(usize::from(index)) else { return String::new() };
        let written = Notation::new(run.scenario.protocol, &run.topology).write(fault);
        faultline_link::migration::hashed_key(written.split('=').next().unwrap_or_default()).to_owned()
    }

    fn content_of_message(self, seed: u32, index: MessageIndex) -> u32 {
        let seed = self.fate(mixed(seed, &[&self.label(index).long.en]), index);
        self.consequences(index).fold(seed, |seed, event| self.content_of_event(seed, event))
    }

    fn course_of_message(self, seed: u32, index: MessageIndex) -> u32 {
        // A commit in place of an abort is more than another label.
        let is_decision = matches!(self.message(index).payload.tone(), Tone::Decision(_));
        let seed = if is_decision { mixed(seed, &[self.message(index).name.kind]) } else { seed };
        self.consequences(index).fold(self.fate(seed, index), |seed, event| self.course_of_event(seed, event))
    }

    fn fate(self, seed: u32, index: MessageIndex) -> u32 {
        let fate =
            [u8::from(self.is_lost(index)), u8::from(is_late(self, index)), self.ends(index).count().max(1) as u8];
        hash(seed, &mut fate.into_iter())
    }

    /// The events that handle a message, and their fsyncs.
    fn consequences(self, index: MessageIndex) -> impl Iterator<Item = EventIndex> {
        self.ends(index).flat_map(move |end| [Some(end), self.synced(end)]).flatten()
    }

    fn course_of_event(self, seed: u32, event: EventIndex) -> u32 {
        if self.is_own_program() {
            return self.content_of_event(seed, event);
        }
        self.bands_begun(event).fold(seed, |seed, band| hash(seed, &mut [band.kind as u8].into_iter()))
    }

    fn bands_begun(self, event: EventIndex) -> impl Iterator<Item = &'a Band> {
        let node = self.run.trace.event(event).node;
        let bands = &self.story.bands[self.story.bands.partition_point(|span| span.event < event)..];
        let own = bands.iter().take_while(move |span| span.event == event);
        own.filter(move |span| span.node == node && span.from == self.at(event)).map(|span| &span.band)
    }

    /// Adds the fault that an event injects, and what it changes at its node: a program's fields, or else the band.
    fn content_of_event(self, mut seed: u32, event: EventIndex) -> u32 {
        if self.is_fault(event)
            && let Some(label) = self.term_of(event)
        {
            seed = mixed(seed, &[&label.en]);
        }

        if self.is_own_program() {
            let changes = self.story.changes_between(event.checked_sub(1), event).iter();
            return changes
                .flat_map(|change| self.changed_fields(change))
                .fold(seed, |seed, field| mixed(seed, &[field]));
        }
        self.bands_begun(event).fold(seed, |seed, band| mixed(seed, &[&band.label.en]))
    }
}
