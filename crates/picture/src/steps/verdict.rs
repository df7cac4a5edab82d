//! The box that says what became of the headline property.

use super::Strip;
use super::strip::{Block, INSET_PX, LABEL, PADDING_PX, STRONG};
use crate::flow::Area;
use crate::svg;
use faultline_figure::outline::{Ending, Row};
use faultline_text::Language;

/// Those of its box, and of its heading.
pub(super) fn classes(row: &Row, ending: Ending) -> (&'static str, &'static str) {
    match ending {
        _ if row.is_neutral => ("idle", ""),
        Ending::Violated => ("culprit", "culprit"),
        Ending::Holds => ("holds", "holds"),
        Ending::Unmet => ("timer", "waiting"),
        _ => ("idle", ""),
    }
}

/// Draws it between two edges, and returns the height of its middle.
pub(crate) fn draw(
    strip: &mut Strip,
    (left, right): (f64, f64),
    (row, ending): (&Row, Ending),
    language: Language,
) -> f64 {
    let (shape, tone) = classes(row, ending);
    let room = right - left - 2.0 * INSET_PX;
    let heading = Block::of(ending.signed(&row.label).in_language(language), STRONG, room);
    let details = row.details.iter().map(|detail| (Block::label(detail.in_language(language), LABEL, room), ""));
    let blocks: Vec<(Block, &str)> = [(heading, tone)].into_iter().chain(details).collect();

    let height = blocks.iter().map(|(block, _)| block.height()).sum::<f64>() + 2.0 * PADDING_PX;
    svg::rect(&mut strip.svg, shape, Area { x: left, y: PADDING_PX, width: right - left, height }, 8.0);
    let mut top = 2.0 * PADDING_PX;
    for (block, tone) in &blocks {
        strip.write(block, tone, f64::midpoint(left, right), top);
        top += block.height();
    }

    strip.height = PADDING_PX + height;
    PADDING_PX + height / 2.0
}
