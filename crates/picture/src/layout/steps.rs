//! The steps in which a layout is revealed, from top to bottom.

use super::{Contents, Frame, Part, Role};
use faultline_figure::headline;
use faultline_figure::outline::{Row, RowKind};
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Step {
    /// How many parts are in view after it.
    pub parts: usize,
    /// Where the playhead is in the link's own run.
    pub event: EventIndex,
    pub headline: Text,
}

/// A fold and a heading appear with the row below them.
pub(super) fn of(contents: &Contents, parts: &[Part], frame: &Frame) -> Vec<Step> {
    if contents.pair.is_none() && !contents.has_steps {
        return of_subject(contents, parts, frame);
    }

    let mut steps = Vec::new();
    let mut event = 0;
    for (index, part) in parts.iter().enumerate() {
        let Role::Rows(indices) = part.role else { continue };
        let (own, headline) = match &contents.pair {
            Some(pair) => {
                let rows = [0, 1].map(|side| pair.sides[side].rows.get(indices[side]?).filter(|row| is_step(row)));
                (rows[pair.own], headline::of_pair(pair, rows))
            }
            None => {
                let row = indices[0].map(|row| &contents.run.outline().rows[row]).filter(|row| is_step(row));
                (row, row.map(headline::of_row))
            }
        };

        event = own.map_or(event, |row| row.event);
        if let Some(headline) = headline {
            steps.push(Step { parts: index + 1, event, headline });
        }
    }
    steps
}

fn is_step(row: &Row) -> bool {
    row.kind != RowKind::Fold
}

/// The subject goes through the rows that the steps would show, and ends where a still figure has it.
fn of_subject(contents: &Contents, parts: &[Part], frame: &Frame) -> Vec<Step> {
    let outline = contents.run.outline();
    let last = super::parts::subject_event(contents.run, frame);
    let before_verdict = parts.iter().position(|part| matches!(part.role, Role::Rows(_))).unwrap_or(parts.len());

    let mut steps = Vec::new();
    for row in outline.rows.iter().filter(|row| row.number.is_some() && frame.events.contains(&row.event)) {
        steps.push(Step { parts: before_verdict, event: row.event, headline: headline::of_row(row) });
    }
    let headline = outline.verdict().map_or(Text::NONE, headline::of_row);
    steps.push(Step { parts: parts.len(), event: last, headline });
    steps
}
