//! The notes under the diagram, each beside the number of its row.

use super::strip::{Block, PROSE};
use super::{Grid, Strip, row};
use faultline_scenario::outline::Row;

const LEFT_PX: f64 = 38.0;
const GAP_PX: f64 = 7.0;

pub(super) fn draw(grid: &Grid, rows: &[Row]) -> Strip {
    let mut strip = Strip::default();
    for row in rows {
        let Some(note) = &row.note else { continue };
        let top = strip.height.max(GAP_PX);
        let block = Block::filled(note.in_language(grid.language), PROSE, grid.right - LEFT_PX);

        row::number(&mut strip, row, top - 1.0);
        strip.write(&block, "", LEFT_PX, top);
        strip.height = top + block.height() + GAP_PX;
    }
    strip
}
