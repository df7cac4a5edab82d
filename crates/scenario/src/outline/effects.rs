//! The new bands that a row names. They are those that its own events begin, never what merely happened meanwhile.

use super::order::{Item, Moment, Part, Phase};
use super::{Column, Effect, Source, titled};
use crate::story::{BandSpan, category};
use faultline_protocol::card::{Band, BandKind};
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::Text;
use std::ops::Range;

/// How many different bands a row names.
const EFFECTS_MAX: usize = 3;

pub(super) struct Effects<'a> {
    source: Source<'a>,
    parts: &'a [Part],
    columns: &'a [Column],
    /// For each node and category of band, the one that was named last.
    named: SortedMap<(NodeId, u32), &'a BandSpan>,
}

impl<'a> Effects<'a> {
    pub fn new(source: Source<'a>, parts: &'a [Part], columns: &'a [Column]) -> Effects<'a> {
        let mut effects = Effects { source, parts, columns, named: SortedMap::new() };

        // A value that a node starts with is no effect of any row.
        for span in source.story.bands.iter().take_while(|span| span.from == Instant::START) {
            if source.kind(span.event) == StepKind::Start && span.band.kind == BandKind::Value {
                effects.named.insert(key(span), span);
            }
        }
        effects
    }

    /// What the events of a fold have achieved by its end.
    pub fn of_fold(&mut self, events: &Range<EventIndex>) -> Vec<Effect> {
        self.name(&|span| {
            let lasts = span.last_event.is_none_or(|last| last >= events.end);
            events.contains(&span.event) && lasts && span.band.kind != BandKind::Waiting
        })
    }

    pub fn of_part(&mut self, part: &Part) -> Vec<Effect> {
        let source = self.source;
        let expiry = if let Item::Expiry(index) = part.items[0] { source.story.expiries.get(index) } else { None };
        let own = self.events_of(part);

        // That a caller waits for its response goes without saying, and a user's program waits for nothing else.
        let is_call = |span: &BandSpan| {
            source.run.scenario.own_source().is_some()
                || (part.start().phase == Phase::Sending && part.start().event == span.event)
        };

        self.name(&|span| {
            let is_over = own
                .iter()
                .any(|(node, event)| *node == span.node && span.last_event.is_some_and(|last| last <= *event));
            let is_at_row = match expiry {
                Some(expiry) => span.event == expiry.event && span.from <= expiry.at,
                None => own.iter().any(|(_, event)| *event == span.event) && span.from == source.at(span.event),
            };
            let is_named = match span.band.kind {
                // A row can make a node wrong that takes no part in it, such as the holder of a lock that expires.
                BandKind::Wrong | BandKind::FalseBelief => true,
                BandKind::Waiting if is_call(span) => false,
                _ => own.iter().any(|(node, _)| *node == span.node),
            };
            !part.is_verdict() && is_at_row && is_named && (expiry.is_some() || !is_over)
        })
    }

    /// A part's events, and the fsyncs that its handlers wait for. An fsync that sends a shown message belongs to that one's row.
    fn events_of(&self, part: &Part) -> Vec<(NodeId, EventIndex)> {
        let has_row = |event| {
            let sending = Moment { event, phase: Phase::Sending };
            self.parts.iter().flat_map(|part| &part.moments).any(|(_, moment)| *moment == sending)
        };

        let mut events = Vec::new();
        for &(node, Moment { event, phase }) in &part.moments {
            let synced = self.source.synced(event).filter(|synced| phase == Phase::During && !has_row(*synced));
            events.extend([event].into_iter().chain(synced).map(|event| (node, event)));
        }
        events
    }

    /// For each column, the latest band that is wanted, unless it is known.
    fn name(&mut self, is_wanted: &dyn Fn(&BandSpan) -> bool) -> Vec<Effect> {
        let source = self.source;
        let mut found: Vec<(&'a BandSpan, Vec<NodeId>, Vec<usize>)> = Vec::new();
        for (index, column) in self.columns.iter().enumerate() {
            for &node in &column.nodes {
                let latest = source.story.bands.iter().rfind(|span| span.node == node && is_wanted(span));
                let Some(span) = latest.filter(|span| self.is_news(span)) else { continue };

                self.named.insert(key(span), span);
                match found.iter_mut().find(|(other, ..)| other.band.label == span.band.label) {
                    Some((_, nodes, columns)) => {
                        nodes.push(node);
                        columns.extend(Some(index).filter(|index| columns.last() != Some(index)));
                    }
                    None => found.push((span, vec![node], vec![index])),
                }
            }
        }

        sort_by_key(&mut found, |(span, ..)| rank(&span.band));
        found.truncate(EFFECTS_MAX);
        sort_by_key(&mut found, |(.., columns)| columns[0]);

        let effect = |(span, nodes, columns): (&BandSpan, Vec<NodeId>, Vec<usize>)| {
            let is_whole = nodes.len() == self.columns[columns[0]].nodes.len() || columns.len() > 1;
            let names = source.names(&nodes);
            let Band { label, kind, .. } = span.band.clone();
            match is_whole {
                true => Effect { columns, names, label, kind },
                false => Effect { columns, names: Text::NONE, label: titled(&names, &label), kind },
            }
        };
        found.into_iter().map(effect).collect()
    }

    /// A claim is news whenever it begins, but a value that only returns to a card is not.
    fn is_news(&self, span: &BandSpan) -> bool {
        self.named.get(&key(span)).is_none_or(|named| {
            let is_repeated = std::ptr::eq(*named, span) || span.band.kind == BandKind::Value;
            !(is_repeated && named.band.label == span.band.label)
        })
    }
}

fn key(span: &BandSpan) -> (NodeId, u32) {
    (span.node, category(0, &span.band.label.en))
}

/// What is wrong comes first, and waiting last.
fn rank(band: &Band) -> u8 {
    match band.kind {
        BandKind::Wrong | BandKind::FalseBelief => 0,
        BandKind::Held | BandKind::Leader => 1,
        BandKind::Value => 2,
        BandKind::Waiting => 3,
    }
}
