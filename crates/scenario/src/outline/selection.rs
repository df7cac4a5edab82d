//! Chooses what has a row. Faults and the decisive event always do, and the rest in the order of its weight.

use super::Source;
use super::exchanges::Traffic;
use super::gaps::{self, Gap};
use super::order::{Order, Part, is_late};
use super::weights::{CAUSE, Candidate, ESSENTIAL, NOTABLE, WEIGHT_MIN, Weights};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, MessageIndex};
use std::ops::Range;

/// Up to so many rows it keeps anything new, what is notable, and causes.
const ROWS_FEW: usize = 10;
const ROWS_USUAL: usize = 14;
const ROWS_WITH_CAUSES: usize = 24;
/// How many candidates are tried besides the essential ones. No more could fit.
const CANDIDATES_MAX: usize = 32;
/// How many messages opening a fold shows. The rest stays folded.
const OPENED_MAX: usize = 24;

/// A response comes at once if the round trip takes no more latencies than this.
const PROMPT_LATENCIES: u64 = 4;

/// The rows before they are worded.
pub(super) struct Plan {
    pub parts: Vec<Part>,
    /// What is left out before each part, and after the last.
    pub gaps: Vec<Gap>,
}

struct Planner<'a> {
    source: Source<'a>,
    traffic: &'a Traffic,
    weights: Weights<'a>,
}

pub(super) fn plan(source: Source, traffic: &Traffic, opened: &[Range<EventIndex>]) -> Plan {
    let planner = Planner { source, traffic, weights: Weights::of(source, traffic) };
    let ranked = planner.weights.ranked();
    let essential = ranked.partition_point(|(weight, _)| *weight >= ESSENTIAL);
    let causes = ranked.partition_point(|(weight, _)| *weight >= CAUSE);
    let notable = ranked.partition_point(|(weight, _)| *weight >= NOTABLE);
    let ranked: Vec<Candidate> = ranked.into_iter().map(|(_, it)| it).take(essential + CANDIDATES_MAX).collect();

    // More candidates nearly always take more rows, so a binary search finds how many fit.
    let fitting = |least: usize, most: usize, rows_max: usize| {
        let counts: Vec<usize> = (least + 1..=most.min(ranked.len())).collect();
        least + counts.partition_point(|count| planner.rows(&planner.plan(&ranked[..*count], &[])) <= rows_max)
    };
    let count = fitting(essential, causes, ROWS_WITH_CAUSES);
    let count = fitting(count, notable, ROWS_USUAL);
    let count = fitting(count, ranked.len(), ROWS_FEW);

    // A fold of a single wave saves nothing.
    let mut kept = ranked[..count].to_vec();
    for gap in planner.plan(&kept, &[]).gaps.iter().filter(|gap| gap.has_row) {
        let wave = |message: &MessageIndex| traffic.wave_of[*message as usize];
        if let Some(first) = gap.hidden.first().filter(|first| !source.label(**first).is_routine)
            && gap.hidden.iter().all(|message| wave(message) == wave(first))
        {
            kept.push(Candidate::Wave(wave(first)));
        }
    }
    planner.plan(&kept, opened)
}

impl Planner<'_> {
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
                Candidate::Other(item) => others.push(item),
            }
        }

        let mut single: Vec<MessageIndex> = Vec::new();
        for events in opened {
            let folded = source.sent_in(events.clone()).filter(|message| !single.contains(message));
            single.extend(folded.take(OPENED_MAX).collect::<Vec<_>>());
        }

        let is_in_time = |message: MessageIndex| {
            let request = self.traffic.requests[message as usize].unwrap_or(message);
            source.sent(request) <= source.last || self.weights.of_message(message) >= ESSENTIAL
        };
        merged.retain(|message| is_in_time(*message) && !single.contains(message));
        sort_by_key(&mut merged, |message| *message);
        merged.dedup();

        let crossed: Vec<MessageIndex> = merged.iter().copied().filter(|it| self.is_crossed(*it, &merged)).collect();
        merged.retain(|message| !crossed.contains(message));

        // A dispensable message may have split one that crossed it, so the rows are merged again without it.
        loop {
            let mut all = [&merged[..], &single].concat();
            sort_by_key(&mut all, |message| *message);
            let mut order = Order::of(source, self.traffic, &all, &others);
            order.gather(&merged);

            let count = merged.len();
            for part in order.parts.iter().filter(|part| self.is_dispensable(part)) {
                let messages = part.messages();
                let is_dropped = |message: MessageIndex| messages.contains(&message);
                merged.retain(|it| !is_dropped(*it) && !self.traffic.requests[*it as usize].is_some_and(is_dropped));
            }
            if merged.len() == count {
                let mut parts = order.parts;
                parts.iter_mut().for_each(|part| part.unordered = self.echoes(part, &all));
                return Plan { gaps: gaps::between(source, self.traffic, &parts), parts };
            }
        }
    }

    /// The responses to a part's requests that have no row, and that say the same as one in the part. If it has none,
    /// they are those that come at once.
    fn echoes(&self, part: &Part, shown: &[MessageIndex]) -> Vec<MessageIndex> {
        let source = self.source;
        let messages = part.messages();
        let has_response = messages.iter().any(|it| self.traffic.is_response(*it));
        let is_prompt = |echo: MessageIndex| {
            let request = self.traffic.requests[echo as usize]
                .filter(|it| part.is_whole(*it) && source.parent(echo) == Some(*it));
            let deadline = source.start_of(part) + source.latencies(PROMPT_LATENCIES);
            request.is_some() && source.ends(echo).any(|end| source.at(end) <= deadline && end <= source.last)
        };
        let repeats = |echo: &MessageIndex| {
            let is_same =
                |it: &MessageIndex| self.traffic.is_response(*it) && source.label(*it).long == source.label(*echo).long;
            !shown.contains(echo)
                && !source.is_lost(*echo)
                && !is_late(source, *echo)
                && if has_response { messages.iter().any(is_same) } else { is_prompt(*echo) }
        };
        messages.iter().filter_map(|request| self.traffic.response(*request)).filter(repeats).collect()
    }

    /// Whether a message is a response that its receiver did not wait for, such as the last vote after a majority.
    fn is_crossed(&self, message: MessageIndex, shown: &[MessageIndex]) -> bool {
        let source = self.source;
        let Some((request, end)) = self.traffic.requests[message as usize].zip(source.ends(message).next()) else {
            return false;
        };
        let moves_on = |other: &MessageIndex| {
            source.message(*other).name.from == source.message(message).name.to
                && (source.sent(request) + 1..end).contains(&source.sent(*other))
                && self.traffic.wave_of[*other as usize] != self.traffic.wave_of[message as usize]
        };
        self.is_light_response(message) && shown.iter().any(moves_on)
    }

    /// Whether a part is not worth a row: responses that change little, or half of a message that merely crosses another.
    fn is_dispensable(&self, part: &Part) -> bool {
        let source = self.source;
        let is_jitter = |message: MessageIndex| {
            !part.is_whole(message)
                && !source.is_lost(message)
                && !is_late(source, message)
                && self.traffic.wave(message).messages().all(|it| self.weights.of_message(it) < CAUSE)
        };
        let messages = part.messages();
        !messages.is_empty() && messages.iter().all(|it| self.is_light_response(*it) || is_jitter(*it))
    }

    /// Whether a message is a response that needs no row of its own.
    fn is_light_response(&self, message: MessageIndex) -> bool {
        let source = self.source;
        let Some(request) = self.traffic.requests[message as usize] else { return false };
        let is_one_of_many = self.traffic.wave(message).exchanges.len() > 1;

        // What becomes of a cause or of a late request is part of the story, even if it changes nothing.
        let is_cause = self.weights.of_message(request) >= CAUSE && !is_one_of_many;
        let is_in_time = source.sent(message) <= source.synced(source.last).unwrap_or(source.last);
        if (is_cause || is_late(source, request)) && is_in_time {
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
