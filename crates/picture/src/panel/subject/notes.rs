//! The faults and the author's notes, as a numbered list at a subject. Charts mark them on their time axis.

use super::super::canvas::Canvas;
use crate::flow::Area;
use crate::svg::{self, Style};
use crate::wrapping::wrapped_by_phrase;
use faultline_figure::ShownRun;
use faultline_figure::outline::{Outline, Row, RowKind, titled};
use faultline_scenario::words::instant;
use faultline_sim::time::Instant;
use faultline_text::{Text, say};

/// Further faults are listed only if they have a note.
const FAULTS_MAX: usize = 8;
pub(super) const BADGE_PX: f64 = 18.0;
const MARGIN_PX: f64 = 12.0;
const GAP_PX: f64 = 6.0;
const WORDS: Style = Style { class: "small", size: 12.0 };

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Note {
    pub number: u32,
    pub at: Instant,
    words: Text,
}

/// Beside the steps, a note has the number of its row.
pub(super) fn of(run: &ShownRun, is_alone: bool) -> Vec<Note> {
    let outline = run.outline();
    let rows = outline.rows.iter().filter_map(|row| Some((row, words(outline, row)?)));

    let mut notes = Vec::new();
    for (index, (row, words)) in rows.enumerate() {
        if index >= FAULTS_MAX && row.note.is_none() {
            continue;
        }

        let position = notes.len() as u32 + 1;
        let number = if is_alone { position } else { row.number.unwrap_or(position) };
        notes.push(Note { number, at: row.begins, words });
    }
    notes
}

fn words(outline: &Outline, row: &Row) -> Option<Text> {
    let fault = matches!(row.kind, RowKind::Fault(_)).then(|| fault_sentence(row));
    // Narration is about a single message, which a subject does not show.
    let note = row.note.clone().filter(|note| outline.annotations().has_note(note));
    match (fault, note) {
        (Some(fault), Some(note)) => Some(say!("{fault} {note}", "{}{}", fault.zh, note.zh)),
        (fault, note) => fault.or(note),
    }
}

fn fault_sentence(Row { subject, label, is_verb, .. }: &Row) -> Text {
    let is_verb = *is_verb && *subject != Text::NONE;
    let verb = label.en.to_ascii_lowercase();
    let clause = if is_verb { say!("{subject} {verb}", "{subject:#}{label:#}") } else { titled(subject, label) };
    say!("{clause}.", "{clause:#}。")
}

/// Draws them from their top left corner, and returns their lower edge.
pub(super) fn draw(
    canvas: &mut Canvas,
    notes: &[Note],
    (edge, mut top): (f64, f64),
    right: f64,
    has_times: bool,
) -> f64 {
    let left = edge + MARGIN_PX + BADGE_PX + GAP_PX;
    for Note { number, at, words } in notes {
        let at = instant(*at);
        let timed = say!("{at} · {words}", "{at} · {}", words.zh);
        let text = if has_times { &timed } else { words }.in_language(canvas.language);

        top += GAP_PX / 2.0;
        badge(canvas, *number, (edge + MARGIN_PX, top));
        for line in wrapped_by_phrase(text, right - left - GAP_PX, WORDS.size) {
            top += BADGE_PX;
            svg::words(&mut canvas.svg, WORDS.class, left, top - 5.0, &line);
        }
        top += GAP_PX / 2.0;
        canvas.description.push(text.to_owned());
    }
    top
}

pub(super) fn badge(canvas: &mut Canvas, number: u32, (x, y): (f64, f64)) {
    svg::rect(&mut canvas.svg, "idle", Area { x, y, width: BADGE_PX, height: BADGE_PX }, BADGE_PX / 2.0);
    svg::words(&mut canvas.svg, "heading tiny middle", x + BADGE_PX / 2.0, y + 13.0, &number.to_string());
}
