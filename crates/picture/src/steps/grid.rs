//! The horizontal layout: a gutter for numbers and times, and the columns.

use super::header;
use faultline_figure::outline::Column;
use faultline_figure::ownership::Colour;
use faultline_text::Language;

/// Below this width, the gutter has no room for times.
const NARROW_PX: f64 = 560.0;
pub(super) const GUTTER_PX: f64 = 96.0;
const GUTTER_NARROW_PX: f64 = 32.0;
const MARGIN_PX: f64 = 6.0;
const COLUMN_PX_MIN: f64 = 24.0;

pub(super) struct Grid {
    /// The edges of the area for columns and labels.
    pub left: f64,
    pub right: f64,
    /// The left edge of each column, and the right edge of the last.
    pub edges: Vec<f64>,
    /// The mean width of a column.
    pub pitch: f64,
    pub is_narrow: bool,
    pub language: Language,
    /// For each column.
    pub colours: Vec<Option<Colour>>,
}

impl Grid {
    /// Columns are equally wide, unless their names fit side by side only otherwise.
    pub fn of(columns: &[Column], width: f64, language: Language) -> Grid {
        let is_narrow = width < NARROW_PX;
        let left = if is_narrow { GUTTER_NARROW_PX } else { GUTTER_PX };
        let right = width - MARGIN_PX;
        let count = columns.len().max(1) as f64;
        let pitch = (right - left) / count;
        let colours = columns.iter().map(|column| column.colour).collect();
        let mut grid = Grid { left, right, edges: vec![left], pitch, is_narrow, language, colours };

        let mut needs = header::least_widths(&grid, columns);
        if needs.iter().all(|need| *need <= pitch) {
            needs.fill(0.0);
        }

        // Names that do not fit give way in proportion, but each column keeps room for its marks.
        let needed = needs.iter().sum::<f64>();
        if needed > grid.room() {
            let least = COLUMN_PX_MIN.min(pitch);
            let excess: f64 = needs.iter().map(|need| (need - least).max(0.0)).sum();
            let share = (grid.room() - least * count) / excess;
            for need in &mut needs {
                *need = least + (*need - least).max(0.0) * share;
            }
        }

        let spare = (grid.room() - needs.iter().sum::<f64>()) / count;
        let mut edge = left;
        for need in needs {
            edge += need + spare;
            grid.edges.push(edge);
        }
        grid
    }

    /// The position of a column's lifeline.
    pub fn x(&self, column: usize) -> f64 {
        f64::midpoint(self.edges[column], self.edges[column + 1]).floor() + 0.5
    }

    pub fn width(&self, column: usize) -> f64 {
        self.edges[column + 1] - self.edges[column]
    }

    pub fn room(&self) -> f64 {
        self.right - self.left
    }

    /// The lifelines of the first and the last of some columns, or both edges if there is none.
    pub fn span(&self, columns: &[usize]) -> (f64, f64) {
        let ends = columns.first().zip(columns.last());
        ends.map_or((self.left, self.right), |(first, last)| (self.x(*first), self.x(*last)))
    }

    pub fn middle(&self, columns: &[usize]) -> f64 {
        let (left, right) = self.span(columns);
        f64::midpoint(left, right)
    }

    /// The left edge of a box of this width, centred on `x` as far as it fits.
    pub fn place(&self, x: f64, width: f64) -> f64 {
        (x - width / 2.0).min(self.right - width).max(self.left)
    }
}
