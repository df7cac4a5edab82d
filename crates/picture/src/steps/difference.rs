//! The band that marks the difference that leads to the other outcome.

use super::Strip;
use super::strip::{Block, LINE_PX, SMALL_STRONG};
use crate::flow::Area;
use crate::svg;
use faultline_text::{Language, Text};

/// The height that the band adds above its row.
pub(super) const LABEL_PX: f64 = LINE_PX;
const INSET_PX: f64 = 8.0;
const LABEL: Text = Text::new("key difference", "关键差异");

/// Puts a strip on the band, below its label. `above` has the lifelines that pass the label.
pub(super) fn mark(strip: &mut Strip, above: &str, (left, right): (f64, f64), language: Language) {
    let mut marked = Strip::default();
    let band = Area { x: left, y: 0.0, width: right - left, height: LABEL_PX + strip.height };
    svg::rect(&mut marked.svg, "difference", band, 0.0);
    marked.svg += above;

    let label = Block::of(LABEL.in_language(language), SMALL_STRONG, band.width);
    let area = Area { x: left, y: 0.0, width: label.width + 2.0 * INSET_PX, height: LABEL_PX };
    svg::rect(&mut marked.svg, "difference", area, 0.0);
    marked.write(&label, "waiting", left + area.width / 2.0, 0.0);

    marked.add(strip, (0.0, LABEL_PX));
    *strip = marked;
}
