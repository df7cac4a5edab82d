//! What a slide or a revealed embed says about the latest row: its note, or else its label.

use crate::outline::{Row, RowKind, titled};
use crate::pair::Pair;
use faultline_text::{Text, say};

pub fn of_row(row: &Row) -> Text {
    match (&row.kind, &row.note) {
        (RowKind::Verdict(ending), _) => ending.signed(&row.label),
        (_, Some(note)) => note.clone(),
        _ => titled(&row.subject, &row.label),
    }
}

/// Of the rows that the two sides have at one height. What only one run does is said with its side.
pub fn of_pair(pair: &Pair, rows: [Option<&Row>; 2]) -> Option<Text> {
    let has_note = rows.map(|row| row.is_some_and(|row| row.note.is_some()));
    let mut sentences = Vec::new();
    for (side, row) in rows.into_iter().enumerate() {
        let Some(row) = row else { continue };
        // A note says more than the label beside it.
        if has_note[1 - side] && !has_note[side] {
            continue;
        }

        let is_common = row.is_quiet && !row.is_verdict();
        if is_common && (!has_note[1 - side] || rows[1 - side].is_some_and(|twin| twin.note == row.note)) {
            return Some(of_row(row));
        }
        // Two sentences are long enough without their nodes, which the arrows show.
        let is_brief = rows[1 - side].is_some() && row.note.is_none() && !row.is_verdict();
        let sentence = if is_brief { row.label.clone() } else { of_row(row) };
        sentences.push(titled(&side_name(pair, side), &sentence));
    }
    sentences.into_iter().reduce(|left, right| say!("{left} · {right}", "{} · {}", left.zh, right.zh))
}

fn side_name(pair: &Pair, side: usize) -> Text {
    match side {
        _ if pair.lines.is_empty() => pair.sides[side].title.clone(),
        0 => Text::new("Before", "改动前"),
        _ => Text::new("After", "改动后"),
    }
}
