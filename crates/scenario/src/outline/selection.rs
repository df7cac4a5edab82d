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
    let faults = trace.struck.iter().flatten().map(|step| trace.event_of(*step));
    let faults = faults.filter(|event| source.is_fault(*event) && (*event <= last || !source.is_recovery(*event)));
    let mut items: Vec<Item> = faults.map(Item::Local).filter(|item| !source.omits(*item)).collect();

    for name in source.run.scenario.faults.iter().filter_map(Fault::message) {
        let hit = trace.messages.iter().position(|message| message.name == name);
        items.extend(hit.map(|index| Item::Send(index as MessageIndex)));
    }
    let shows = |event: &EventIndex| match source.named_culprit() {
        Some(Item::Send(message)) => source.sent(message) == *event,
        culprit => culprit == Some(Item::Local(*event)),
    };
    let detection = source.violation().filter(|event| !shows(event)).map(|event| source.item_at(event));
    items.extend(detection.filter(|item| source.named_culprit().is_none() || !source.omits(*item)));

    for event in source.narrated {
        let local =
            Some(source.item_at(*event)).filter(|_| source.kind(source.trigger_at_node(*event)) != StepKind::Start);
        items.extend(source.message_at(*event).map(Item::Send).or(local));
    }
    items.extend(source.singled_out.iter().copied().map(Item::Local));

    // A host page may stop at the failure, so the verdict does not wait for the last row.
    let failure = source.run.story().note.as_ref().filter(|_| !source.narrated.is_empty());
    items.extend(failure.map(|_| Item::Verdict(source.decisive)));
    items
}

fn by_weight(source: Source, traffic: &Traffic, opened: &[Range<EventIndex>]) -> Plan {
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
            kept.extend(planner.hops(&traffic.waves[*index]).map(Candidate::Wave));
        }
    }
    kept.truncate(planner.fitting(&kept, count..kept.len(), ROWS_USUAL));

    // A fold of a single wave saves nothing.
    for gap in planner.plan(&kept, &[]).gaps.iter().filter(|gap| gap.has_row) {
        let wave = |message: &MessageIndex| traffic.wave_of[*message as usize];
        if let Some(first) = gap.hidden.first().filter(|first| !source.label(**first).is_routine)
            && gap.hidden.iter().all(|message| wave(message) == wave(first))
            && !source.is_unrelated(traffic.wave(*first))
        {
            kept.push(Candidate::Wave(wave(first)));
        }
    }

    // Narrated events and the user's rows come last, so that they never displace a row.
    let candidate = |item: &Item| {
        item.message().map_or(Candidate::Other(*item), |it| Candidate::Wave(traffic.wave_of[it as usize]))
    };
    kept.extend(source.annotations.added.iter().map(candidate));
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
        let trigger = source.trigger_at_node(event);
        match source.message_at(event) {
            Some(message) => Some(Candidate::Wave(self.traffic.wave_of[message as usize])),
            None => (source.kind(trigger) != StepKind::Start).then_some(Candidate::Other(Item::Local(trigger))),
        }
    }

    /// The requests that led to a wave, and the calls that its response waited for. Without them, a forwarded request
    /// would start from nowhere, and a proxy would seem to respond by itself.
    fn hops(&self, wave: &Wave) -> impl Iterator<Item = usize> {
        let chain = move |start: Option<MessageIndex>, of_responses: bool| {
            let is_hop = move |it: &MessageIndex| {
                self.traffic.is_response(*it) == of_responses && !self.source.is_background(*it)
            };
            std::iter::successors(start, move |it| self.source.parent(*it).filter(is_hop)).skip(1).take(HOPS_MAX)
        };
        let first = &wave.exchanges[0];
        let others = chain(Some(first.request), false).chain(chain(first.response, true));
        others.map(|message| self.traffic.wave_of[message as usize])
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
                    let request = if let Item::Local(event) = item { source.timed_out(event) } else { None };
                    merged.extend(request.into_iter().flat_map(|it| self.traffic.wave(it).messages()));
                    others.push(item);
                }
            }
        }

        let is_in_time = |message: MessageIndex| {
            let request = self.traffic.requests[message as usize].unwrap_or(message);
            source.sent(request) <= source.last
                || self.weights.of_message(message) >= ESSENTIAL
                || self.traffic.wave(message).messages().any(|it| source.is_narrated(it))
        };
        merged.retain(|message| is_in_time(*message));

        let is_minor = &|message| !source.is_lesson && self.is_light_response(message);
        let is_ordinary = &|message| {
            self.traffic
                .wave(message)
                .messages()
                .all(|it| self.weights.of_message(it) < CAUSE && !source.is_narrated(it))
        };
        Arrangement { source, traffic: self.traffic, is_minor, is_ordinary }.plan(merged, &others, opened)
    }

    fn is_broadcast(&self, request: MessageIndex) -> bool {
        let receiver = |message| self.source.message(message).name.to;
        self.traffic.wave(request).exchanges.iter().any(|other| receiver(other.request) != receiver(request))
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
