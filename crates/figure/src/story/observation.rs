//! One replay of a run, recording how the nodes' cards change and how new each change is to a reader.

use super::{ArrowStory, BandSpan, EVENTS_MAX, ExpiryMark, NodeChange};
use crate::ShownRun;
use faultline_protocol::EventContext;
use faultline_protocol::card::{Band, Card, FieldValue, MessageLabel};
use faultline_scenario::Scenario;
use faultline_sim::show::NodeStatus;
use faultline_sim::sorted::{SortedMap, SortedSet};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, without_gloss};

/// The score of the first change of each category. Its n-th repetition scores 1/n of that.
const ALERT: u32 = 600;
const BAND: u32 = 360;
const STATUS: u32 = 240;
const FIELD: u32 = 180;
const MESSAGE: u32 = 60;

/// A field that changes more often than this is a counter.
const COUNTER_CHANGES: u32 = 12;

/// An alert on a node's card, from one event until another.
#[derive(Clone, Copy)]
pub(super) struct Alert {
    pub node: NodeId,
    pub from: EventIndex,
    to: EventIndex,
}

#[derive(Default)]
pub(super) struct Observation {
    pub bands: Vec<BandSpan>,
    pub expiries: Vec<ExpiryMark>,
    pub arrows: Vec<ArrowStory>,
    pub changes: Vec<NodeChange>,
    /// For each event, how informative it is.
    pub scores: Vec<u32>,
    /// The last event at which something happened for the first time.
    pub last_novelty: EventIndex,
    alerts: Vec<Alert>,
    /// For each event, the message that its node was handling.
    handled: Vec<Option<MessageIndex>>,
    /// How often each category of change has been seen, keyed by a hash of its text.
    seen: SortedMap<u32, u32>,
}

/// A node's state at the previous event.
#[derive(Default)]
struct Tracked {
    card: Card,
    status: Option<NodeStatus>,
    /// Hashes of the statuses that it has had.
    statuses: SortedSet<u32>,
    /// Indices into the observation's bands and alerts.
    band: Option<usize>,
    alert: Option<usize>,
    handling: Option<MessageIndex>,
}

/// FNV-1a of a text without its digits, so that "term 2" and "term 3" are in one category.
pub(crate) fn category(seed: u32, text: &str) -> u32 {
    hash(seed, &mut text.bytes().filter(|byte| !byte.is_ascii_digit()))
}

pub(crate) fn hash(seed: u32, bytes: &mut dyn Iterator<Item = u8>) -> u32 {
    bytes.fold(0x811c_9dc5 ^ seed.wrapping_mul(0x9e37_79b9), |hash, byte| {
        (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
    })
}

impl Observation {
    /// None if the run is too long or was made in the worker.
    pub fn of(run: &ShownRun) -> Option<Observation> {
        if run.len() > EVENTS_MAX {
            return None;
        }

        let mut driver = run.replay()?;
        let Scenario { protocol, values, .. } = &run.scenario;

        let mut observation = Observation::default();
        let mut nodes: Vec<Tracked> = run.topology.nodes.iter().map(|_| Tracked::default()).collect();
        for event in 0..run.len() {
            run.replay_event(&mut driver, event, |context, world| {
                observation.scores.push(0);
                observation.messages(run, context, &mut nodes[context.step().node.index()]);
                let mut cards = protocol.cards(context, world, values).into_iter();
                for (index, tracked) in nodes.iter_mut().enumerate() {
                    observation.node(context, NodeId(index as u8), tracked, cards.next().unwrap_or_default());
                }
            });
        }
        Some(observation)
    }

    /// The message that the event's node was handling: the one delivered, or the one whose fsync completes.
    pub fn handled(&self, event: EventIndex) -> Option<MessageIndex> {
        *self.handled.get(event as usize)?
    }

    /// The most recent alert that is active at an event.
    pub(crate) fn alert_at(&self, event: EventIndex) -> Option<Alert> {
        self.alerts.iter().rev().find(|alert| (alert.from..=alert.to).contains(&event)).copied()
    }

    /// The last alert raised up to an event, preferring one that is still active.
    pub(crate) fn last_alert(&self, until: EventIndex) -> Option<Alert> {
        self.alert_at(until).or_else(|| self.alerts.iter().rev().find(|alert| alert.from <= until).copied())
    }

    /// Adds a change to an event's score, and returns how often its category has now occurred.
    fn score(&mut self, event: EventIndex, points: u32, category: u32) -> u32 {
        let count = self.seen.entry(category ^ points).or_insert(0);
        *count += 1;
        // Every run ends with nodes that are done.
        if *count == 1 && points != STATUS {
            self.last_novelty = event;
        }
        self.scores[event as usize] += points / *count;
        *count
    }

    fn messages(&mut self, run: &ShownRun, context: &EventContext, node: &mut Tracked) {
        let kind = context.step().kind;
        let handled = match kind {
            StepKind::Deliver(message) => Some(message),
            StepKind::Durable(_) => node.handling,
            _ => None,
        };
        if context.effects().iter().any(|effect| effect.kind == StepKind::Fsync) {
            node.handling = handled;
        }
        self.handled.push(handled);

        if let StepKind::Deliver(message) | StepKind::Lose(message, _) = kind
            && let Some(arrow) = self.arrows.get(message as usize).filter(|arrow| !arrow.label.is_routine)
        {
            self.score(context.event, MESSAGE, category(u32::from(handled.is_some()), &arrow.label.short.en));
        }

        for effect in context.effects() {
            let StepKind::Send(index) = effect.kind else { continue };
            let label = label_of(run, context, index);
            self.arrows.push(ArrowStory { label, parent: handled, is_folded: false });
        }
    }

    fn node(&mut self, context: &EventContext, node: NodeId, tracked: &mut Tracked, card: Card) {
        let event = context.event;
        let at = context.step().at;
        if let Some(expiry) = tracked.card.expiry.take().filter(|expiry| expiry.at <= at && tracked.band.is_some()) {
            self.set_band(tracked, node, expiry.then, event, expiry.at);
            if let Some(label) = expiry.label {
                self.score(event, BAND, category(0, &label.en));
                self.expiries.push(ExpiryMark { node, event, at: expiry.at, label });
            }
        }

        // A node's initial state does not count as a change.
        let is_notable = !(context.step().kind == StepKind::Start && at == Instant::START);
        let mut is_changed = self.set_band(tracked, node, card.band.clone(), event, at);
        if let Some(band) = &card.band
            && is_changed
            && is_notable
        {
            self.score(event, BAND, category(band.kind as u32, &band.label.en));
        }

        if card.alert != tracked.card.alert {
            if let Some(open) = tracked.alert.take() {
                self.alerts[open].to = event;
            }
            if let Some(alert) = &card.alert {
                tracked.alert = Some(self.alerts.len());
                self.alerts.push(Alert { node, from: event, to: EventIndex::MAX });
                self.score(event, ALERT, category(0, &alert.en));
                is_changed = true;
            }
        }

        if node == context.step().node {
            let status = context.after[node.index()].status();
            if let Some(now) = &status
                && is_notable
                && status != tracked.status
            {
                self.score(event, STATUS, category(0, &now.word.en));
                // A node that polls goes through the same statuses again and again.
                is_changed |= tracked.statuses.insert(category(0, &now.word.en));
            }
            tracked.status = status;
        }

        let mut fields = 0;
        for (index, (now, before)) in card.fields.iter().zip(&tracked.card.fields).enumerate().take(32) {
            // A renewal is routine.
            let is_renewal = matches!((&now.value, &before.value), (FieldValue::Lease(_), FieldValue::Lease(_)));
            if now != before && is_notable && !is_renewal {
                fields |= 1 << index;
                is_changed |= self.score(event, FIELD, category(card.icon as u32, &now.label.en)) <= COUNTER_CHANGES;
            }
        }

        if (is_changed || fields != 0) && is_notable {
            self.changes.push(NodeChange { event, node, fields, is_routine: !is_changed });
        }
        tracked.card = card;
    }

    /// Replaces the node's band if it differs, and returns whether it did.
    fn set_band(
        &mut self,
        tracked: &mut Tracked,
        node: NodeId,
        band: Option<Band>,
        event: EventIndex,
        at: Instant,
    ) -> bool {
        if tracked.band.map(|open| &self.bands[open].band) == band.as_ref() {
            return false;
        }
        if let Some(open) = tracked.band.take() {
            let open = &mut self.bands[open];
            open.to = Some(at.max(open.from));
            open.last_event = Some(event);
        }
        if let Some(band) = band {
            tracked.band = Some(self.bands.len());
            self.bands.push(BandSpan { node, band, event, from: at, to: None, last_event: None });
        }
        true
    }
}

/// Of a message that the context's event sends.
pub(super) fn label_of(run: &ShownRun, context: &EventContext, index: MessageIndex) -> MessageLabel {
    let message = run.trace.message(index);
    let label = run.scenario.protocol.label(message, context, &run.scenario.values);
    label.unwrap_or_else(|| MessageLabel::of(term(run, message.name.kind)))
}

/// The event that sent the message which this one delivers or loses, or that wrote the record which it syncs.
pub(crate) fn trigger(run: &ShownRun, event: EventIndex) -> Option<EventIndex> {
    let trace = &run.trace;
    match trace.event(event).kind {
        StepKind::Deliver(message) | StepKind::Lose(message, _) => Some(trace.event_of(trace.message(message).sent)),
        StepKind::Durable(record) => {
            (0..event).rfind(|earlier| trace.steps_of(*earlier).iter().any(|step| step.kind == StepKind::Write(record)))
        }
        _ => None,
    }
}

/// The protocol's term for a kind of message or timer, without its gloss.
pub(crate) fn term(run: &ShownRun, kind: &'static str) -> Text {
    match run.scenario.protocol.terms().iter().find(|term| term.kind == kind) {
        Some(term) => Text { en: term.label.en.clone(), zh: without_gloss(&term.label.zh).to_owned().into() },
        None => Text::same(kind),
    }
}
