//! Steps: a run's [outline](faultline_figure::outline) as a numbered sequence diagram.
//!
//! Nodes are columns and time runs down. Each row is a strip of its own, in which labels, the arrow and the effects are
//! stacked, so nothing can overlap and a long label wraps. The page lists the strips, and a [layout](crate::layout) stacks them.

mod arrow;
mod difference;
mod grid;
mod header;
pub(crate) mod lifelines;
pub mod pair;
mod row;
pub mod stage;
pub(crate) mod strip;
mod tags;
pub(crate) mod verdict;

pub use strip::Strip;

use crate::svg::moved;
use faultline_figure::outline::{Outline, Row};
use faultline_scenario::words::instant;
use faultline_text::Language;
use grid::Grid;

/// Any narrower picture has this width.
pub(crate) const WIDTH_PX_MIN: f64 = 240.0;

/// The diagram at one width, in one language.
#[non_exhaustive]
pub struct Steps {
    pub width: f64,
    /// The columns' names.
    pub header: Strip,
    /// One for each row of the outline.
    pub rows: Vec<Strip>,
    /// The left edge of each column, and the right edge of the last.
    pub edges: Vec<f64>,
}

impl Steps {
    pub fn of(outline: &Outline, width: f64, language: Language) -> Steps {
        let width = width.floor().max(WIDTH_PX_MIN);
        let grid = Grid::of(&outline.columns, width, language);
        Steps {
            width,
            header: header::draw(&grid, &outline.columns),
            rows: row::draw_all(&grid, &outline.rows).into_iter().map(|row| row.strip).collect(),
            edges: grid.edges,
        }
    }

    /// From top to bottom.
    pub fn strips(&self) -> impl Iterator<Item = &Strip> {
        [&self.header].into_iter().chain(&self.rows)
    }
}

/// A row for a screen reader.
pub fn spoken(row: &Row, language: Language) -> String {
    let number = row.number.map(|number| format!("{number}."));
    let time = row.at.map(|at| format!("({})", instant(at)));
    let sentence = row.sentence.in_language(language).to_owned();
    let note = row.note.as_ref().map(|note| format!("({})", note.in_language(language)));
    [number, time, Some(sentence), note].into_iter().flatten().collect::<Vec<_>>().join(" ")
}
