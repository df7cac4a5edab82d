//! Chooses what has a row. Faults and the decisive event always do, and then what the scenario names, or else the rest
//! in the order of its weight.

use super::Source;
use super::arrangement::{Arrangement, Plan};
use super::exchanges::{Traffic, Wave};
use super::order::{Item, is_late};
use super::weights::{CAUSE, Candidate, ESSENTIAL, NOTABLE, WEIGHT_MIN, Weights};
use faultline_sim::fault::Fault;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, MessageIndex, StepKind};
use std::ops::Range;

/// Up to so many rows it keeps anything new, what is notable, and causes.
const ROWS_FEW: usize = 10;
const ROWS_USUAL: usize = 14;
const ROWS_WITH_CAUSES: usize = 24;
/// How many candidates are tried besides the essential ones. No more could fit.
const CANDIDATES_MAX: usize = 32;
/// How far a request is followed in either direction.
const HOPS_MAX: usize = 2;

struct Planner<'a> {
    source: Source<'a>,
    traffic: &'a Traffic,
    weights: Weights<'a>,
}

pub(super) fn plan(source: Source, traffic: &Traffic, opened: &[Range<EventIndex>]) -> Plan {
    if source.annotations.has_rows() { by_name(source, traffic, opened) } else { by_weight(source, traffic, opened) }
}

pub(super) fn by_name(source: Source, traffic: &Traffic, opened: &[Range<EventIndex>]) -> Plan {
    let mut named = Vec::new();
    let mut others = Vec::new();
    for item in source.annotations.kept.iter().chain(&source.annotations.added).copied().chain(required(source)) {
        match item {
            Item::Send(message) | Item::End(message, _) => named.push(message),
            _ if others.contains(&item) => {}
            _ => others.push(item),
        }
    }

    // A request brings the rest of its broadcast, and the responses.
    let mut messages = named.clone();
    for request in named.iter().filter(|message| !traffic.is_response(**message)) {
        let sender = source.message(*request).name.from;
        let own = traffic.wave(*request).exchanges.iter().filter(|it| source.message(it.request).name.from == sender);
        for exchange in own {
            let both = [Some(exchange.request), exchange.response].into_iter().flatten();
            messages.extend(both.take_while(|message| !source.omits(Item::Send(*message))));
        }
    }

    let is_ordinary = &|message| !named.contains(&message);
    let is_minor = &|message| is_ordinary(message) && !source.is_lesson;
    Arrangement { source, traffic, is_minor, is_ordinary }.plan(messages, &others, opened)
}

/// What has a row without being named: the faults, the violation, and the events that a host page narrates.
fn required(source: Source) -> Vec<Item> {
    let trace = &source.run.trace;
    let last = source.narrated.iter().copied().fold(source.last, EventIndex::max);
    let mut items = Vec::new();

    for step in trace.injected.iter().flatten() {
        let event = trace.event_of(*step);
        if source.is_fault(event) && (event <= last || !source.is_recovery(event)) && !source.omits(Item::Local(event))
        {
            items.push(Item::Local(event));
        }
    }

    for name in source.run.scenario.faults.iter().filter_map(Fault::message) {
        if let Some(hit) = trace.messages.iter().position(|message| message.name == name) {
            items.push(Item::Send(hit as MessageIndex));
        }
    }

    if let Some(detection) = detection(source) {
        items.push(detection);
    }

    for &event in source.narrated {
        if let Some(message) = source.message_at(event) {
            items.push(Item::Send(message));
        } else if source.kind(source.trigger_at_node(event)) != StepKind::Start {
            items.push(source.item_at(event));
        }
    }
    items.extend(source.singled_out.iter().copied().map(Item::Local));

    // A host page may stop at the failure, so the verdict does not wait for the last row.
    if source.run.story().note.is_some() && !source.narrated.is_empty() {
        items.push(Item::Verdict(source.decisive));
    }
    items
}

/// What shows the violation, unless the author's culprit does. An author who names a culprit may also omit it.
fn detection(source: Source) -> Option<Item> {
    let violation = source.violation()?;
    let Some(culprit) = source.named_culprit() else { return Some(source.item_at(violation)) };

    let is_shown = match culprit {
        Item::Send(message) => source.sent(message) == violation,
        _ => culprit == Item::Local(violation),
    };
    if is_shown {
        return None;
    }

    let item = source.item_at(violation);
    if source.omits(item) { None } else { Some(item) }
}

fn by_weight(source: Source, traffic: &Traffic, opened: &[Range<EventIndex>]) -> Plan {
    // Narrated events are left out while rows are counted, so that they do not use up the limits.
    let planner =
        Planner { source: Source { narrated: &[], ..source }, traffic, weights: Weights::of(source, traffic) };
    let ranked = planner.weights.ranked();
    let essential = ranked.partition_point(|(weight, _)| *weight >= ESSENTIAL);
    let causes = ranked.partition_point(|(weight, _)| *weight >= CAUSE);
    let notable = ranked.partition_point(|(weight, _)| *weight >= NOTABLE);
    let ranked: Vec<Candidate> = ranked.into_iter().map(|(_, it)| it).take(essential + CANDIDATES_MAX).collect();

    let count = planner.fitting(&ranked, essential..causes, ROWS_WITH_CAUSES);
    let count = planner.fitting(&ranked, count..notable, ROWS_USUAL);
    // A short run is told whole, because a reader notices the one request that is missing.
    let whole = planner.plan(&ranked, &[]);
    let is_short =
        planner.rows(&whole) <= ROWS_USUAL && whole.gaps.iter().all(|gap| !gap.has_row || gap.hidden.is_empty());
    let count = if is_short { ranked.len() } else { planner.fitting(&ranked, count..ranked.len(), ROWS_FEW) };

    // The rows that are left go to relevant sentences, and then to missing hops.
    let mut kept = ranked[..count].to_vec();
    let mut relevant: Vec<_> = source.relevance.sentences.iter().filter(|it| it.weight >= NOTABLE).collect();
    sort_by_key(&mut relevant, |sentence| u32::MAX - sentence.weight);
    kept.extend(relevant.iter().filter_map(|sentence| planner.showing(sentence.event)));
    for candidate in &ranked[..count] {
        if let Candidate::Wave(index) = candidate {
            kept.extend(planner.hops(&traffic.waves[*index]).into_iter().map(Candidate::Wave));
        }
    }
    kept.truncate(planner.fitting(&kept, count..kept.len(), ROWS_USUAL));

    // A fold of a single wave saves nothing.
    for gap in planner.plan(&kept, &[]).gaps.iter().filter(|gap| gap.has_row) {
        let Some(&first) = gap.hidden.first() else { continue };
        let wave = traffic.wave_of[first as usize];
        if !source.label(first).is_routine
            && gap.hidden.iter().all(|message| traffic.wave_of[*message as usize] == wave)
            && !source.is_unrelated(traffic.wave(first))
        {
            kept.push(Candidate::Wave(wave));
        }
    }

    // Narrated events and the user's rows come last, so that they never displace a row.
    for &item in &source.annotations.added {
        kept.push(match item.message() {
            Some(message) => Candidate::Wave(traffic.wave_of[message as usize]),
            None => Candidate::Other(item),
        });
    }
    kept.extend(source.narrated.iter().flat_map(|event| planner.showing(*event)));
    kept.extend(source.singled_out.iter().map(|event| Candidate::Other(Item::Local(*event))));
    Planner { source, ..planner }.plan(&kept, opened)
}

impl Planner<'_> {
    /// How many of the first candidates fit, within these bounds. More nearly always take more rows, so it is a binary search.
    fn fitting(&self, candidates: &[Candidate], bounds: Range<usize>, rows_max: usize) -> usize {
        let counts: Vec<usize> = (bounds.start + 1..=bounds.end.min(candidates.len())).collect();
        bounds.start + counts.partition_point(|count| self.rows(&self.plan(&candidates[..*count], &[])) <= rows_max)
    }

    /// What shows an event: the message that it handles, or else the one that it sends, or else the event itself.
    fn showing(&self, event: EventIndex) -> Option<Candidate> {
        let source = self.source;
        if let Some(message) = source.message_at(event) {
            return Some(Candidate::Wave(self.traffic.wave_of[message as usize]));
        }

        let trigger = source.trigger_at_node(event);
        if source.kind(trigger) == StepKind::Start { None } else { Some(Candidate::Other(Item::Local(trigger))) }
    }

    /// The requests that led to a wave, and the calls that its response waited for. Without them, a forwarded request
    /// would start from nowhere, and a proxy would seem to respond by itself.
    fn hops(&self, wave: &Wave) -> Vec<usize> {
        let first = &wave.exchanges[0];
        let mut hops = self.parent_waves(first.request, false);
        if let Some(response) = first.response {
            hops.extend(self.parent_waves(response, true));
        }
        hops
    }

    /// The waves of a message's parent, of that one's parent and so on, while those are all requests or all responses.
    fn parent_waves(&self, mut message: MessageIndex, of_responses: bool) -> Vec<usize> {
        let mut waves = Vec::new();
        while waves.len() < HOPS_MAX
            && let Some(parent) = self.source.parent(message)
            && self.traffic.is_response(parent) == of_responses
            && !self.source.is_background(parent)
        {
            waves.push(self.traffic.wave_of[parent as usize]);
            message = parent;
        }
        waves
    }

    fn rows(&self, plan: &Plan) -> usize {
        let tick = self.source.run.story().note.is_none();
        plan.parts.len() + plan.gaps.iter().filter(|gap| gap.has_row).count() + usize::from(tick)
    }

    fn plan(&self, candidates: &[Candidate], opened: &[Range<EventIndex>]) -> Plan {
        let source = self.source;
        let mut merged = Vec::new();
        let mut others = Vec::new();
        for candidate in candidates {
            match *candidate {
                Candidate::Wave(index) => merged.extend(self.traffic.waves[index].messages()),
                Candidate::Other(item) if others.contains(&item) => {}
                Candidate::Other(item) => {
                    // A timeout means nothing without its request.
                    if let Item::Local(event) = item
                        && let Some(request) = source.timed_out(event)
                    {
                        merged.extend(self.traffic.wave(request).messages());
                    }
                    others.push(item);
                }
            }
        }

        merged.retain(|message| self.is_in_time(*message));

        let is_minor = &|message| !source.is_lesson && self.is_light_response(message);
        let is_ordinary = &|message| self.is_ordinary(message);
        Arrangement { source, traffic: self.traffic, is_minor, is_ordinary }.plan(merged, &others, opened)
    }

    /// Whether a message's exchange begins by the last event, or has a row regardless.
    fn is_in_time(&self, message: MessageIndex) -> bool {
        let source = self.source;
        let request = self.traffic.requests[message as usize].unwrap_or(message);
        source.sent(request) <= source.last
            || self.weights.of_message(message) >= ESSENTIAL
            || self.traffic.wave(message).messages().any(|it| source.is_narrated(it))
    }

    /// Whether nothing in a message's wave is a cause or is narrated.
    fn is_ordinary(&self, message: MessageIndex) -> bool {
        let wave = self.traffic.wave(message);
        wave.messages().all(|it| self.weights.of_message(it) < CAUSE && !self.source.is_narrated(it))
    }

    fn is_broadcast(&self, request: MessageIndex) -> bool {
        let receiver = self.source.message(request).name.to;
        self.traffic.wave(request).exchanges.iter().any(|other| self.source.message(other.request).name.to != receiver)
    }

    /// Whether a program's response is an acknowledgement that changes nothing, or follows the violation, is ignored,
    /// outlives its caller or waits out a pause.
    fn is_incidental(&self, response: MessageIndex, request: MessageIndex) -> bool {
        let source = self.source;
        let sent = source.sent(response);

        // Who acknowledges a broadcast decides its quorum.
        let is_plain = !self.is_broadcast(request) && !source.is_lost(response) && !is_late(source, response);
        let is_idle = is_plain && !source.ends(response).any(|end| source.assigns(end));
        let is_empty = source.is_acknowledgement(response) && (sent >= source.last || is_idle);

        let is_ignored =
            is_late(source, request) && (source.sent(request)..sent).any(|it| source.timed_out(it) == Some(request));
        let caller = source.message(request).name.from;
        let mut wait = source.sent(request)..source.ends(response).next().unwrap_or(sent);
        let is_orphan = wait.any(|event| source.is_crash(event) && source.node_of(event) == Some(caller));
        let is_surplus = self.is_broadcast(request) && source.is_ignored(response) && is_late(source, request);
        let is_too_late = is_plain
            && source.invariant_violation().is_some()
            && source.ends(response).all(|end| source.is_aftermath(end));
        is_empty || is_surplus || is_too_late || is_ignored || is_orphan || source.is_buffered(response)
    }

    /// Whether a message is a response that needs no row of its own.
    fn is_light_response(&self, message: MessageIndex) -> bool {
        let source = self.source;
        let Some(request) = self.traffic.requests[message as usize] else { return false };
        let is_one_of_many = self.traffic.wave(message).exchanges.len() > 1;

        if source.is_own_program()
            && self.is_incidental(message, request)
            && self.weights.of_message(message) < ESSENTIAL
            && !source.is_narrated(message)
        {
            return true;
        }

        // What becomes of a cause or of a late request is part of the story, even if it changes nothing.
        let is_cause = self.weights.of_message(request) >= CAUSE && !is_one_of_many;
        let is_in_time = source.sent(message) <= source.synced(source.last).unwrap_or(source.last);
        let is_outcome =
            source.sent_in(source.decisive..source.decisive + 1).eq([message]) && !self.is_broadcast(request);
        if ((is_cause || is_late(source, request)) && is_in_time) || is_outcome || source.is_narrated(message) {
            return false;
        }

        let weight = self.weights.of_message(message);
        if source.ends(message).all(|end| end > source.last) {
            weight < ESSENTIAL
        } else if is_one_of_many {
            weight < CAUSE / 2 && !is_late(source, message)
        } else {
            weight < WEIGHT_MIN && !is_late(source, message) && !source.is_lost(message)
        }
    }
}
