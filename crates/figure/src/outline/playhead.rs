//! The event at which the playhead rests on each row. The subject and the caption show that event.

use super::effects::Effects;
use super::order::Part;
use super::{Row, Source};
use faultline_protocol::annotation::Show;
use faultline_sim::trace::EventIndex;

/// For each part, the latest of its events that comes before the next part's.
pub(super) fn of_parts(source: Source, parts: &[Part]) -> Vec<EventIndex> {
    // The page opens at the decisive event, which must show the row that has it. So must a narrated one.
    let pinned = source.narrated.iter().chain([&source.decisive]);
    let pinned: Vec<_> = pinned.map(|event| (part_showing(source, parts, *event), *event)).collect();

    let mut events = vec![0; parts.len()];
    let mut limit = source.run.len() - 1;
    for (position, part) in parts.iter().enumerate().rev() {
        for &(own, event) in &pinned {
            if own == Some(position) {
                limit = limit.min(event);
            }
        }
        let own = part.moments.iter().map(|(_, moment)| moment.event);
        events[position] = own.filter(|event| *event <= limit).max().unwrap_or(limit);

        // The verdict appears together with its cause.
        limit = if part.is_verdict() { events[position] } else { events[position].saturating_sub(1) };
    }
    events
}

fn part_showing(source: Source, parts: &[Part], event: EventIndex) -> Option<usize> {
    let own = parts.iter().rposition(|part| part.start().event <= event && part.is_at(source, event));
    own.or_else(|| parts.iter().position(|part| part.start().event == event))
}

/// The page opens on an author's last row, so the subject must have the state that its tags name, even if that waits for an fsync.
pub(super) fn of_last_row(source: Source, row: &Row, effects: &Effects) -> EventIndex {
    if row.effects.is_empty() || is_captioned_by_event(source) {
        return row.event;
    }
    row.event.max(effects.latest(|_| true).unwrap_or(0))
}

/// Whether the caption is about one event, which the playhead must not pass: the decisive one, the failure or a chapter's.
fn is_captioned_by_event(Source { run, annotations, narrated, .. }: Source) -> bool {
    !annotations.has_rows() || annotations.show == Some(Show::Subject) || run.failed().is_some() || !narrated.is_empty()
}
