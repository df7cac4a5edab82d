//! Arranges the chosen messages and events in rows. A minor message stays only if it can share another's row.

use super::Source;
use super::exchanges::Traffic;
use super::gaps::{self, Gap};
use super::order::{Item, Order, Part, is_late};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::{EventIndex, MessageIndex, StretchKind};
use std::ops::Range;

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

pub(super) struct Arrangement<'a> {
    pub source: Source<'a>,
    pub traffic: &'a Traffic,
    /// Whether a message is worth no row of its own.
    pub is_minor: &'a dyn Fn(MessageIndex) -> bool,
    /// Whether a message is worth one row, but not one for each end.
    pub is_ordinary: &'a dyn Fn(MessageIndex) -> bool,
}

impl Arrangement<'_> {
    pub fn plan(&self, mut merged: Vec<MessageIndex>, others: &[Item], opened: &[Range<EventIndex>]) -> Plan {
        let source = self.source;
        let mut single: Vec<MessageIndex> = Vec::new();
        for events in opened {
            let folded = source.sent_in(events.clone()).filter(|message| !single.contains(message));
            single.extend(folded.take(OPENED_MAX).collect::<Vec<_>>());
        }

        merged.retain(|message| !single.contains(message));
        sort_by_key(&mut merged, |message| *message);
        merged.dedup();

        let crossed: Vec<MessageIndex> = merged.iter().copied().filter(|it| self.is_crossed(*it, &merged)).collect();
        merged.retain(|message| !crossed.contains(message));

        // A dispensable message may have split one that crossed it, so the rows are merged again without it.
        loop {
            let mut all = [&merged[..], &single].concat();
            sort_by_key(&mut all, |message| *message);
            let mut order = Order::of(source, self.traffic, &all, others);
            order.gather(&merged);

            let count = merged.len();
            for part in order.parts.iter().filter(|part| self.is_dispensable(part)) {
                let messages = part.messages();
                let is_dropped = |message: MessageIndex| messages.contains(&message);
                let is_orphan = |message: MessageIndex| {
                    self.traffic.requests[message as usize].is_some_and(is_dropped) && (self.is_ordinary)(message)
                };
                merged.retain(|it| !is_dropped(*it) && !is_orphan(*it));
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
        let responses = || messages.iter().filter_map(|request| self.traffic.response(*request));
        if responses().any(|response| source.is_apart(response)) && !has_response {
            return Vec::new();
        }

        let is_prompt = |echo: MessageIndex| {
            let request = self.traffic.requests[echo as usize]
                .filter(|it| part.is_whole(*it) && source.parent(echo) == Some(*it));
            let deadline = source.start_of(part) + source.latencies(PROMPT_LATENCIES);
            let decides_before = |end| {
                let mut own = source.diagnosis.key_events().filter(|it| source.node_of(*it) == source.node_of(end));
                own.any(|event| (part.start().event + 1..end).contains(&event))
            };
            let is_in_time = |end| source.at(end) <= deadline && end <= source.last && !decides_before(end);
            request.is_some() && (source.is_buffered(echo) || source.ends(echo).any(is_in_time))
        };
        let outlives_receiver = |echo: MessageIndex| {
            let events = part.start().event..source.ends(echo).next().unwrap_or(EventIndex::MAX);
            let mut outages = source.run.trace.stretches.iter().filter(|it| it.what == StretchKind::Down);
            outages.any(|it| it.node == source.message(echo).name.to && events.contains(&it.from))
        };
        let repeats = |echo: &MessageIndex| {
            let is_same =
                |it: &MessageIndex| self.traffic.is_response(*it) && source.label(*it).long == source.label(*echo).long;
            !shown.contains(echo)
                && !source.omits(Item::Send(*echo))
                && !source.is_lost(*echo)
                && !outlives_receiver(*echo)
                && (!is_late(source, *echo) || source.is_buffered(*echo))
                && if has_response { messages.iter().any(is_same) } else { is_prompt(*echo) }
        };
        responses().filter(repeats).collect()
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
        (self.is_minor)(message) && shown.iter().any(moves_on)
    }

    /// Whether a part is not worth a row: minor messages, or half of a message that merely crosses another.
    fn is_dispensable(&self, part: &Part) -> bool {
        let source = self.source;
        let is_jitter = |message: MessageIndex| {
            !part.is_whole(message)
                && !source.is_lost(message)
                && !is_late(source, message)
                && (self.is_ordinary)(message)
        };
        let messages = part.messages();
        !messages.is_empty() && messages.iter().all(|it| (self.is_minor)(*it) || is_jitter(*it))
    }
}
