//! The new state that a row names: a band that its own events begin, or the fields that they change in a user's program.

use super::gaps::Gap;
use super::order::{Item, LATE_LATENCIES, Moment, Part, Phase};
use super::{Column, Effect, Source, restarts, titled};
use crate::ownership::Colour;
use crate::story::{BandSpan, category};
use faultline_protocol::card::{BandKind, Icon};
use faultline_sim::sorted::{SortedMap, sort_by_key};
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::Text;
use std::ops::Range;

/// How many different bands a row names.
const EFFECTS_MAX: usize = 3;
/// How long an election takes with a PreVote.
const ELECTION_LATENCIES: u64 = 6;

pub(super) struct Effects<'a> {
    source: Source<'a>,
    parts: &'a [Part],
    columns: &'a [Column],
    /// For each node and category of band, the one that was named last.
    named: SortedMap<(NodeId, u32), &'a BandSpan>,
    /// For each node of a program, the latest event whose assignments have been named.
    assigned: SortedMap<NodeId, EventIndex>,
    pub is_above_verdict: bool,
}

/// The state of one node.
struct State {
    kind: BandKind,
    /// With the original names, by which tags are hidden and merged.
    plain: Text,
    label: Text,
    /// That of the client that it names.
    colour: Option<Colour>,
}

impl<'a> Effects<'a> {
    pub fn new(source: Source<'a>, parts: &'a [Part], columns: &'a [Column]) -> Effects<'a> {
        let mut effects = Effects {
            source,
            parts,
            columns,
            named: SortedMap::new(),
            assigned: SortedMap::new(),
            is_above_verdict: true,
        };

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
        let is_wanted = |span: &BandSpan| {
            let lasts = span.last_event.is_none_or(|last| last >= events.end);
            events.contains(&span.event) && lasts && span.band.kind != BandKind::Waiting
        };
        self.gather(&mut |effects, node| effects.state(node, &|event| events.contains(&event), &is_wanted))
    }

    pub fn of_part(&mut self, part: &Part, after: &Gap) -> Vec<Effect> {
        let source = self.source;
        if matches!(part.items[..], [Item::Local(event)] if source.local_update(event).is_some()) {
            return Vec::new();
        }

        let own = self.events_of(part);
        let is_wanted = |span: &BandSpan| is_effect_of(source, span, part, &own, after);
        self.gather(&mut |effects, node| {
            let start = own.iter().filter(|(own, _)| *own == node).find_map(|(_, event)| source.restarted(*event));
            let Some(plain) = start.and_then(|start| restarts::reset(source.plain(), node, start)) else {
                return effects.state(node, &|event| own.contains(&(node, event)), &is_wanted);
            };
            // A program's row has a note instead.
            if source.is_own_program() {
                return None;
            }

            let named = if source.is_named() { restarts::reset(source, node, start?) } else { None };
            Some(State { kind: BandKind::Value, label: named.unwrap_or_else(|| plain.clone()), plain, colour: None })
        })
    }

    /// The latest event at which a node got into a state of these kinds that a tag names.
    pub fn latest(&self, is_wanted: fn(BandKind) -> bool) -> Option<EventIndex> {
        let span = self.source.story.bands.iter().rfind(|span| is_wanted(span.band.kind) && self.is_named(span))?;
        Some(span.event)
    }

    fn is_named(&self, span: &BandSpan) -> bool {
        self.named.get(&key(span)).is_some_and(|named| std::ptr::eq(*named, span))
    }

    /// A part's events, and the fsyncs that its handlers wait for. An fsync that sends a shown message belongs to that one's row,
    /// unless the node's rows in between are all later writes, whose effects would then come first. In a program, an
    /// assignment belongs to the request that causes it.
    fn events_of(&self, part: &Part) -> Vec<(NodeId, EventIndex)> {
        let source = self.source;
        let mut events = Vec::new();
        for &(node, Moment { event, phase }) in &part.moments {
            events.push((node, event));

            if phase == Phase::During
                && let Some(synced) = source.synced(event)
                && !self.fsync_has_row(node, event, synced)
            {
                events.push((node, synced));
            }

            let trigger = source.trigger_at_node(event);
            if source.is_own_program() && !self.moments().any(|(_, it)| it.event == trigger) {
                events.push((node, trigger));
            }
        }
        events
    }

    /// Whether an fsync, which a node begins at `event` and completes at `synced`, belongs to the row that shows its end.
    fn fsync_has_row(&self, node: NodeId, event: EventIndex, synced: EventIndex) -> bool {
        let source = self.source;
        let mut between =
            self.moments().filter(|(own, it)| *own == node && event < it.event && it.event < synced).peekable();

        if between.peek().is_none() {
            let is_prompt = source.at(synced).since(source.at(event)) <= source.latencies(LATE_LATENCIES);
            if source.is_own_program() && is_prompt {
                return false;
            }
        } else if between.all(|(_, it)| source.synced(it.event) > Some(synced)) {
            return false;
        }
        self.moments().any(|(_, it)| it.event == synced && matches!(it.phase, Phase::During | Phase::Sending))
    }

    /// Those of all parts.
    fn moments(&self) -> impl Iterator<Item = &(NodeId, Moment)> {
        self.parts.iter().flat_map(|part| &part.moments)
    }

    /// The fields of a user's program that some events change. Of any other node, the latest band that is wanted and new.
    fn state(
        &mut self,
        node: NodeId,
        events: &dyn Fn(EventIndex) -> bool,
        is_wanted: &dyn Fn(&BandSpan) -> bool,
    ) -> Option<State> {
        let source = self.source;
        if source.has_own_labels() {
            let named = self.assigned.get(&node).copied();
            let is_assigning = |event| {
                events(event)
                    && !is_said_elsewhere(source, event)
                    && named < Some(event)
                    && !self.is_too_late(node, event)
            };
            let (last, label) = source.assigned(node, &is_assigning)?;
            self.assigned.insert(node, last);
            return Some(State { kind: BandKind::Value, plain: label.clone(), label, colour: None });
        }

        let latest = source.story.bands.iter().rposition(|span| span.node == node && is_wanted(span))?;
        let span = &source.story.bands[latest];
        if !self.is_news(span) {
            return None;
        }

        self.named.insert(key(span), span);
        let label = source.worded_story().bands[latest].band.label.clone();
        let colour = source.named_colour(&span.band.short);
        Some(State { kind: span.band.kind, plain: span.band.label.clone(), label, colour })
    }

    /// Whether a row straddles the violation, and this later change would contradict the verdict or only end a call.
    fn is_too_late(&self, node: NodeId, event: EventIndex) -> bool {
        let source = self.source;
        let is_later = self.is_above_verdict && source.invariant_violation().is_some_and(|violation| event > violation);
        is_later && (source.diagnosis.names(node) || !source.handles_request(event))
    }

    /// One effect for all nodes that have the same state.
    fn gather(&mut self, state_of: &mut dyn FnMut(&mut Self, NodeId) -> Option<State>) -> Vec<Effect> {
        let mut found: Vec<(State, Vec<NodeId>, Vec<usize>)> = Vec::new();
        for (index, column) in self.columns.iter().enumerate() {
            for &node in &column.nodes {
                let Some(state) = state_of(self, node) else { continue };
                if self.source.annotations.hidden_tags.iter().any(|tag| state.plain.en.starts_with(&**tag)) {
                    continue;
                }
                match found.iter_mut().find(|(other, ..)| other.kind == state.kind && other.plain == state.plain) {
                    Some((_, nodes, columns)) => {
                        nodes.push(node);
                        if columns.last() != Some(&index) {
                            columns.push(index);
                        }
                    }
                    None => found.push((state, vec![node], vec![index])),
                }
            }
        }

        sort_by_key(&mut found, |(state, ..)| rank(state.kind));
        found.truncate(EFFECTS_MAX);
        sort_by_key(&mut found, |(.., columns)| columns[0]);

        found.into_iter().map(|(state, nodes, columns)| self.effect(state, &nodes, columns)).collect()
    }

    fn effect(&self, state: State, nodes: &[NodeId], columns: Vec<usize>) -> Effect {
        let State { kind, label, colour, .. } = state;
        let names = self.source.names(nodes);
        let is_whole = nodes.len() == columns.iter().map(|column| self.columns[*column].nodes.len()).sum();
        if is_whole {
            Effect { columns, names, label, kind, colour }
        } else {
            Effect { columns, names: Text::NONE, label: titled(&names, &label), kind, colour }
        }
    }

    /// A claim is news whenever it begins, but a value that only returns to a card is not, nor one that is out of date.
    fn is_news(&self, span: &BandSpan) -> bool {
        self.named.get(&key(span)).is_none_or(|named| {
            let is_repeated = std::ptr::eq(*named, span) || span.band.kind == BandKind::Value;
            span.event >= named.event && !(is_repeated && named.band.label == span.band.label)
        })
    }
}

/// Whether the row of a part, which has these `events`, may name a band.
fn is_effect_of(source: Source, span: &BandSpan, part: &Part, events: &[(NodeId, EventIndex)], after: &Gap) -> bool {
    let takes_part = events.iter().any(|(node, _)| *node == span.node);
    match span.band.kind {
        // A row can make a node wrong that takes no part in it, such as the holder of a lock that expires.
        BandKind::Wrong | BandKind::FalseBelief => begins_at(source, span, part, events),
        // The votes of an election are often left out, but its result must not be.
        BandKind::Leader if !after.has_row && after.unshared.contains(&span.event) => {
            let is_soon = span.from.since(source.at(part.end())) <= source.latencies(ELECTION_LATENCIES);
            takes_part && is_soon && span.event <= source.last
        }
        BandKind::Held | BandKind::Leader
            if part.unordered.iter().any(|it| source.ends(*it).any(|end| end == span.event)) =>
        {
            takes_part
        }
        BandKind::Waiting if is_ordinary_wait(source, span, part) => false,
        // A fault can block other nodes.
        BandKind::Waiting if matches!(part.items[0], Item::Local(_)) => begins_at(source, span, part, events),
        // A client's result repeats the response.
        BandKind::Value
            if source.icons.get(span.node.index()) == Some(&Icon::Client) && !part.messages().is_empty() =>
        {
            false
        }
        _ => takes_part && begins_at(source, span, part, events),
    }
}

/// Whether one of a part's events begins a band, and none of them ends it.
fn begins_at(source: Source, span: &BandSpan, part: &Part, events: &[(NodeId, EventIndex)]) -> bool {
    if let Item::Expiry(index) = part.items[0] {
        let expiry = &source.story.expiries[index];
        return span.event == expiry.event && span.from <= expiry.at;
    }

    events.iter().any(|(_, event)| *event == span.event)
        && span.from == source.at(span.event)
        && !events.iter().any(|(node, event)| *node == span.node && span.last_event.is_some_and(|last| last <= *event))
}

/// What a crash loses is named at the restart, and an expired key by its row's label.
fn is_said_elsewhere(source: Source, event: EventIndex) -> bool {
    source.is_crash(event) || source.is_expiry(source.trigger_at_node(event))
}

/// A wait of a few round trips goes without saying, and so does a caller's wait for its response.
fn is_ordinary_wait(source: Source, span: &BandSpan, part: &Part) -> bool {
    let is_call = part.start() == Moment { event: span.event, phase: Phase::Sending };
    is_call || span.to.is_some_and(|to| to.since(span.from) < source.latencies(LATE_LATENCIES))
}

fn key(span: &BandSpan) -> (NodeId, u32) {
    (span.node, category(0, &span.band.label.en))
}

/// What is wrong comes first, and waiting last.
fn rank(kind: BandKind) -> u8 {
    match kind {
        BandKind::Wrong | BandKind::FalseBelief => 0,
        BandKind::Held | BandKind::Leader => 1,
        BandKind::Value => 2,
        BandKind::Waiting => 3,
    }
}
