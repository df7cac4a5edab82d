//! Steps: a run's [outline](faultline_scenario::outline) as a numbered sequence diagram.
//!
//! Nodes are columns and time runs down. Each row is a strip of its own, in which labels, the arrow and the effects are
//! stacked, so nothing can overlap and a long label wraps. The page lists the strips, and a [`figure`] stacks them.

mod arrow;
pub mod figure;
mod header;
mod lifelines;
mod row;
pub mod stage;
mod strip;

pub use strip::Strip;

use crate::path::written;
use faultline_scenario::outline::Outline;
use faultline_text::Language;

/// Below this width, a row's time is under its number.
const NARROW_PX: f64 = 560.0;
/// The room for numbers and times. `static/run.css` places the columns' buttons by these.
const GUTTER_PX: f64 = 96.0;
const GUTTER_NARROW_PX: f64 = 54.0;
const MARGIN_PX: f64 = 6.0;
/// Any narrower picture has this width.
const WIDTH_PX_MIN: f64 = 240.0;

/// The diagram at one width, in one language.
#[non_exhaustive]
pub struct Steps {
    pub width: f64,
    /// The columns' names.
    pub header: Strip,
    /// One for each row of the outline.
    pub rows: Vec<Strip>,
    /// Whether a row's time is under its number.
    pub is_narrow: bool,
}

/// The horizontal layout.
#[derive(Clone, Copy)]
struct Grid {
    /// The edges of the area for columns and labels.
    left: f64,
    right: f64,
    pitch: f64,
    is_narrow: bool,
    language: Language,
}

impl Grid {
    /// The position of a column's lifeline.
    fn x(self, column: usize) -> f64 {
        (self.left + (column as f64 + 0.5) * self.pitch).floor() + 0.5
    }

    fn room(self) -> f64 {
        self.right - self.left
    }

    /// The middle of some columns, or of all if there is none.
    fn middle(self, columns: &[usize]) -> f64 {
        let ends = columns.first().zip(columns.last());
        ends.map_or(f64::midpoint(self.left, self.right), |(first, last)| f64::midpoint(self.x(*first), self.x(*last)))
    }

    /// The left edge of a box of this width, centred on `x` as far as it fits.
    fn place(self, x: f64, width: f64) -> f64 {
        (x - width / 2.0).min(self.right - width).max(self.left)
    }
}

impl Steps {
    pub fn of(outline: &Outline, width: f64, language: Language) -> Steps {
        let width = width.floor().max(WIDTH_PX_MIN);
        let is_narrow = width < NARROW_PX;
        let left = if is_narrow { GUTTER_NARROW_PX } else { GUTTER_PX };
        let right = width - MARGIN_PX;
        let pitch = (right - left) / outline.columns.len().max(1) as f64;
        let grid = Grid { left, right, pitch, is_narrow, language };

        Steps {
            width,
            header: header::draw(grid, &outline.columns),
            rows: row::draw_all(grid, &outline.rows),
            is_narrow,
        }
    }
}

fn moved(svg: &str, x: f64, y: f64) -> String {
    format!("\n<g transform=\"translate({} {})\">{svg}</g>", written(x), written(y))
}
