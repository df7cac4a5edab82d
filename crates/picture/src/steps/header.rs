//! The columns' names. If they are too wide for their columns, they alternate between several tiers.

use super::strip::{Block, SMALL_STRONG, STRONG};
use super::{Grid, Strip};
use crate::flow::Area;
use crate::path::Path;
use crate::svg::{self, Style};
use crate::text_metrics::wrapped;
use faultline_scenario::outline::Column;

const PADDING_PX: f64 = 4.0;
const GAP_PX: f64 = 3.0;
const BOX_PX_MAX: f64 = 150.0;
/// The most lines of a name before another tier is added.
const LINES_MAX: usize = 2;

fn style(grid: &Grid) -> Style<'static> {
    if grid.is_narrow { SMALL_STRONG } else { STRONG }
}

/// What each column needs for its name: on one line, or else on two. `None` if they do not fit side by side.
pub(super) fn least_widths(grid: &Grid, columns: &[Column]) -> Option<Vec<f64>> {
    let style = style(grid);
    let least = |column: &Column, lines: usize| {
        let name = column.name.in_language(grid.language);
        let breaks = name.match_indices(' ').filter(|_| lines > 1);
        let widths = breaks.map(|(at, _)| style.width(&name[..at]).max(style.width(&name[at + 1..])));
        widths.fold(style.width(name), f64::min) + PADDING_PX + GAP_PX + 0.1
    };
    let mut layouts =
        (1..=LINES_MAX).map(|lines| columns.iter().map(|column| least(column, lines)).collect::<Vec<_>>());
    layouts.find(|widths| widths.iter().sum::<f64>() <= grid.room())
}

pub(super) fn draw(grid: &Grid, columns: &[Column]) -> Strip {
    let names: Vec<&str> = columns.iter().map(|column| column.name.in_language(grid.language)).collect();
    let style = style(grid);

    // The outer boxes may reach only to the picture's edges, so each tier adds half a column on either side.
    let width_in =
        |tiers: usize, index: usize| (grid.width(index) * (tiers + 1) as f64 / 2.0 - GAP_PX).min(grid.room());
    let fit = |tiers: &usize| {
        names.iter().enumerate().all(|(index, name)| {
            let room = width_in(*tiers, index) - PADDING_PX;
            let lines = wrapped(name, room, style.size);
            lines.len() <= LINES_MAX && lines.iter().all(|line| style.width(line) <= room)
        })
    };
    let tiers = (1..names.len()).find(fit).unwrap_or(names.len().max(1));

    let block = |(index, name): (usize, &&str)| Block::of(name, style, width_in(tiers, index) - PADDING_PX);
    let blocks: Vec<Block> = names.iter().enumerate().map(block).collect();
    let height = blocks.iter().map(Block::height).fold(0.0, f64::max) + 2.0 * PADDING_PX;
    let top = |index: usize| 2.0 * GAP_PX + (index % tiers) as f64 * (height + GAP_PX);
    let mut strip = Strip { height: top(0) + tiers as f64 * (height + GAP_PX) - GAP_PX, ..Strip::default() };

    let mut lines = Path::default();
    for index in 0..blocks.len() {
        lines.stroke((grid.x(index), top(index) + height), (grid.x(index), strip.height));
    }
    svg::path(&mut strip.svg, "hatch", lines);

    for (index, block) in blocks.iter().enumerate() {
        let width = width_in(tiers, index).min(BOX_PX_MAX.max(block.width + 4.0 * PADDING_PX));
        let area = Area { x: grid.place(grid.x(index), width), y: top(index), width, height };
        svg::rect(&mut strip.svg, "card idle", area, 8.0);
        strip.write(block, "", area.x + width / 2.0, area.y + (height - block.height()) / 2.0);
    }
    strip
}
