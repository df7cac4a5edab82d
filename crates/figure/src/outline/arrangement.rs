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
                merged.retain(|it| !messages.contains(it) && !self.is_orphan(*it, &messages));
            }
            if merged.len() == count {
                let mut parts = order.parts;
                for part in &mut parts {
                    part.unordered = self.echoes(part, &all);
                }
                return Plan { gaps: gaps::between(source, self.traffic, &parts), parts };
            }
        }
    }

    /// Whether a message is an ordinary response to one of the dropped ones.
    fn is_orphan(&self, message: MessageIndex, dropped: &[MessageIndex]) -> bool {
        let Some(request) = self.traffic.requests[message as usize] else { return false };
        dropped.contains(&request) && (self.is_ordinary)(message)
    }

    /// The responses to a part's requests that have no row, and that say the same as one in the part. If it has none,
    /// they are those that come at once.
    fn echoes(&self, part: &Part, shown: &[MessageIndex]) -> Vec<MessageIndex> {
        let source = self.source;
        let messages = part.messages();
        let has_response = messages.iter().any(|it| self.traffic.is_response(*it));
        let mut responses: Vec<MessageIndex> = messages.iter().filter_map(|it| self.traffic.response(*it)).collect();
        if !has_response && responses.iter().any(|response| source.is_apart(*response)) {
            return Vec::new();
        }

        responses.retain(|response| !shown.contains(response) && self.may_be_echo(*response, part));
        if has_response {
            responses.retain(|response| self.repeats_one_of(*response, &messages));
        } else {
            responses.retain(|response| self.is_prompt(*response, part));
        }
        responses
    }

    /// Whether nothing happens to a response that its request's row would hide.
    fn may_be_echo(&self, response: MessageIndex, part: &Part) -> bool {
        let source = self.source;
        !source.omits(Item::Send(response))
            && !source.is_lost(response)
            && !self.outlives_receiver(response, part)
            && (!is_late(source, response) || source.is_buffered(response))
    }

    /// Whether the receiver of a response goes down between the start of a part and the response's end.
    fn outlives_receiver(&self, response: MessageIndex, part: &Part) -> bool {
        let source = self.source;
        let receiver = source.message(response).name.to;
        let events = part.start().event..source.ends(response).next().unwrap_or(EventIndex::MAX);
        let stretches = &source.run.trace.stretches;
        stretches.iter().any(|it| it.what == StretchKind::Down && it.node == receiver && events.contains(&it.from))
    }

    /// Whether one of these messages is a response that says the same.
    fn repeats_one_of(&self, response: MessageIndex, messages: &[MessageIndex]) -> bool {
        let source = self.source;
        messages.iter().any(|it| self.traffic.is_response(*it) && source.label(*it).long == source.label(response).long)
    }

    /// Whether a response to one of a part's requests comes at once.
    fn is_prompt(&self, response: MessageIndex, part: &Part) -> bool {
        let source = self.source;
        let Some(request) = self.traffic.requests[response as usize] else { return false };
        if !part.is_whole(request) || source.parent(response) != Some(request) {
            return false;
        }
        if source.is_buffered(response) {
            return true;
        }

        let deadline = source.start_of(part) + source.latencies(PROMPT_LATENCIES);
        source
            .ends(response)
            .any(|end| source.at(end) <= deadline && end <= source.last && !self.decides_before(end, part))
    }

    /// Whether the node at which a response ends has a key event between the start of a part and that end.
    fn decides_before(&self, end: EventIndex, part: &Part) -> bool {
        let source = self.source;
        let mut own = source.diagnosis.key_events().filter(|it| source.node_of(*it) == source.node_of(end));
        own.any(|event| (part.start().event + 1..end).contains(&event))
    }

    /// Whether a message is a response that its receiver did not wait for, such as the last vote after a majority.
    fn is_crossed(&self, message: MessageIndex, shown: &[MessageIndex]) -> bool {
        let source = self.source;
        let Some(request) = self.traffic.requests[message as usize] else { return false };
        let Some(end) = source.ends(message).next() else { return false };
        if !(self.is_minor)(message) {
            return false;
        }

        let receiver = source.message(message).name.to;
        let wait = source.sent(request) + 1..end;
        shown.iter().any(|&other| {
            source.message(other).name.from == receiver
                && wait.contains(&source.sent(other))
                && self.traffic.wave_of[other as usize] != self.traffic.wave_of[message as usize]
        })
    }

    /// Whether a part is not worth a row: minor messages, or half of a message that merely crosses another.
    fn is_dispensable(&self, part: &Part) -> bool {
        let messages = part.messages();
        !messages.is_empty() && messages.iter().all(|it| (self.is_minor)(*it) || self.is_jitter(*it, part))
    }

    /// Whether a part has only half of an ordinary message that is neither lost nor late.
    fn is_jitter(&self, message: MessageIndex, part: &Part) -> bool {
        let source = self.source;
        !part.is_whole(message) && !source.is_lost(message) && !is_late(source, message) && (self.is_ordinary)(message)
    }
}
