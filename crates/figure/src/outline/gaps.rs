//! What lies between the rows, and whether it gets a row of its own as a fold.

use super::exchanges::Traffic;
use super::order::Part;
use super::{Fold, Source};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::Span;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::Text;
use std::ops::Range;

/// A fold has a row if it has this many waves, of which routine ones count half. At the start one is enough, and in a long gap two.
const FOLD_WAVES_MIN: usize = 3;
/// A gap is long if it lasts this many latencies, and this part of the time up to the last row.
const LONG_LATENCIES: u64 = 100;
const LONG_DIVISOR: u64 = 4;

pub(super) struct Gap {
    /// From the first event of the part before it to that of the next.
    pub events: Range<EventIndex>,
    /// Those of them that follow everything in the rows above.
    pub unshared: Range<EventIndex>,
    /// The messages that its events send, and that have no row.
    pub hidden: Vec<MessageIndex>,
    /// How long it lasts, if it is long.
    pub lasts: Option<Span>,
    /// What it achieves, in the author's words.
    pub summary: Option<Text>,
    pub has_row: bool,
}

impl Gap {
    pub fn fold(&self) -> Option<Fold> {
        (!self.hidden.is_empty()).then(|| Fold { events: self.events.clone(), messages: self.hidden.len() as u32 })
    }
}

/// One before each part, and one after the last.
pub(super) fn between(source: Source, traffic: &Traffic, parts: &[Part]) -> Vec<Gap> {
    let mut shown: Vec<MessageIndex> =
        parts.iter().flat_map(|it| [it.messages(), it.unordered.clone()].concat()).collect();
    sort_by_key(&mut shown, |message| *message);

    let end = parts.iter().map(Part::end).filter(|end| *end <= source.last).max().unwrap_or(0);
    let long = source.latencies(LONG_LATENCIES).max(Span::micros(source.at(end).as_micros() / LONG_DIVISOR));
    let is_timed = source.run.scenario.schedule.is_none();

    let mut gaps = Vec::new();
    let mut from = 0;
    let mut ended = 0;
    for next in parts.iter().map(Some).chain([None]) {
        let is_first = gaps.is_empty();
        let to = next.map_or(source.run.len(), |part| part.start().event.max(from));
        let hidden: Vec<_> = source.sent_in(from..to).filter(|it| shown.binary_search(it).is_err()).collect();
        let wait = next.map(|part| source.start_of(part).since(source.at(ended)));
        let lasts = if is_timed && !is_first && wait >= Some(long) { wait } else { None };

        let halves = half_waves(source, traffic, &hidden, ended);
        let waves_min = if is_first {
            1
        } else if lasts.is_some() {
            2
        } else {
            FOLD_WAVES_MIN
        };
        let is_full = halves / 2 >= waves_min;

        // A fault or a timeout explains the wait before it, and the rows' times show a moderate one.
        let is_unexplained = lasts > Some(long.times(2)) && next.is_some_and(|part| !part.messages().is_empty());
        let is_in_story = next.is_some_and(|part| !part.is_verdict()) && ended < source.last;
        let summary = next.and_then(|part| source.annotations.folds.of(part)).cloned();
        let is_plain_fold =
            next.is_some_and(|part| part.items.iter().any(|it| source.annotations.plain_folds.contains(it)));
        let has_row = if source.annotations.has_rows() {
            summary.is_some() || (is_plain_fold && (halves > 0 || lasts.is_some()))
        } else {
            is_in_story && (is_full || is_unexplained)
        };
        let unshared = if is_first { 0..to } else { ended + 1..to };
        gaps.push(Gap { events: from..to, unshared, hidden, lasts, summary, has_row });

        from = to;
        ended = next.map_or(ended, |part| part.end().max(ended));
    }
    gaps
}

/// Counts in halves the waves that hidden messages begin from the event `since` on. A routine wave is one half.
fn half_waves(source: Source, traffic: &Traffic, hidden: &[MessageIndex], since: EventIndex) -> usize {
    let mut halves = 0;
    for &message in hidden {
        let wave = traffic.wave(message);
        let begins_wave = wave.exchanges[0].request == message;
        if begins_wave && source.sent(message) >= since && !source.is_implied(message) && !source.is_unrelated(wave) {
            halves += if source.is_background(message) { 1 } else { 2 };
        }
    }
    halves
}
