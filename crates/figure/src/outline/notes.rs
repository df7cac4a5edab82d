//! A label says what is sent, and the note of a few rows says why it matters: the author's, or else the protocol's narration.

use super::order::{Part, Phase};
use super::{Row, Source};
use faultline_scenario::replay::Replay;
use faultline_sim::sorted::sort_by_key;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

const NOTES_MAX: usize = 2;
/// What it adds to an event's relevance to be the decisive one, and the least relevance of a note.
const DECISIVE: u32 = 120;
const RELEVANCE_MIN: u32 = 120;

/// Gives the rows that tell most a note.
pub(super) fn write(source: Source, parts: &[Part], rows: &mut [Row]) {
    // A host page has its own captions, and a note could give its guess away.
    if source.is_lesson || !source.narrated.is_empty() {
        return;
    }

    let numbered = rows.iter_mut().filter(|row| row.number.is_some());
    let mut rows: Vec<(&mut Row, &Part)> = numbered.zip(parts.iter().filter(|part| !part.is_verdict())).collect();
    let (shown, parts): (Vec<&Row>, Vec<&Part>) = rows.iter().map(|(row, part)| (&**row, *part)).unzip();
    let notes = if source.is_own_program() {
        source.program_notes(&shown, &parts)
    } else {
        parts.iter().map(|part| source.annotations.notes.of(part).map(|note| source.expand(note))).collect()
    };

    for ((row, _), note) in rows.iter_mut().zip(notes) {
        row.note = note;
    }
    add_narration(source, &mut rows);
}

fn add_narration(source: Source, rows: &mut [(&mut Row, &Part)]) {
    let mut candidates: Vec<(u32, EventIndex, usize)> = Vec::new();
    for (index, (_, part)) in rows.iter().enumerate() {
        for event in narrated(source, part) {
            let Some((sentence, _)) = source.relevance.at(event) else { continue };
            let weight = if event == source.decisive { sentence.weight + DECISIVE } else { sentence.weight };
            if weight >= RELEVANCE_MIN {
                candidates.push((weight, event, index));
            }
        }
    }

    // Of equal sentences, the one nearest to the decisive event explains it.
    sort_by_key(&mut candidates, |(weight, event, _)| (u32::MAX - weight, event.abs_diff(source.decisive)));

    // A sentence is known by its first event.
    let mut said: Vec<EventIndex> = Vec::new();
    for (_, event, index) in candidates {
        let Some((sentence, plain)) = source.relevance.at(event) else { continue };
        let note = worded_narration(source, event).unwrap_or_else(|| plain.clone());
        let is_new = !said.contains(&sentence.event) && rows.iter().all(|(row, _)| row.label != note);

        let (row, _) = &mut rows[index];
        if is_new && row.note.is_none() {
            row.note = Some(note);
            said.push(sentence.event);
        }
        if said.len() == NOTES_MAX {
            break;
        }
    }
}

/// The protocol's sentence with the user's names, if there are any.
fn worded_narration(source: Source, event: EventIndex) -> Option<Text> {
    if !source.is_named() {
        return None;
    }
    let run = source.worded_run();
    run.inspect(&mut Replay::default(), event, |context, _| run.scenario.protocol.narrate(context))?
}

/// The events of a part at which a node handles something. Of several responses, only those count on which the node acts,
/// because "1 of 2 votes" would be out of date under a row that has both.
fn narrated(source: Source, part: &Part) -> Vec<EventIndex> {
    let handled = part.moments.iter().filter(|(_, moment)| moment.phase == Phase::During);
    let mut events = Vec::new();
    for (node, moment) in handled.clone() {
        let is_only_one = handled.clone().filter(|(other, _)| other == node).count() == 1;
        if is_only_one || source.run.trace.steps_of(moment.event).len() > 1 {
            let event = source.restarted(moment.event).unwrap_or(moment.event);
            events.push(event);
            events.extend(source.synced(event));
        }
    }
    events
}
