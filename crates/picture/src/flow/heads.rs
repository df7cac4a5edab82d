//! Deprecated: lanes are headed by [state cards](super::cards).

use super::lanes::{Geometry, Orientation};
use super::sheet::Sheet;
use super::{cards, ruler};
use faultline_scenario::run::{NodeScene, Run, Scene};
use faultline_sim::time::Instant;
use faultline_text::Language;

#[deprecated = "use `Layout::fit`"]
pub fn extent(run: &Run, _language: Language, orientation: Orientation, width: f64) -> f64 {
    cards::extent(&Geometry::fit(orientation, run.topology.nodes.len(), width, 0), width)
}

#[deprecated = "use `cards::draw`"]
pub fn names(sheet: &Sheet, extent: f64, nodes: &[NodeScene]) -> String {
    cards::draw(sheet, extent, &Scene { nodes: nodes.to_vec(), ..sheet.run.sketch(0) }).concat()
}

#[deprecated = "use `ruler::playhead`"]
pub fn pen(geometry: &Geometry) -> String {
    ruler::playhead(geometry, Instant::START)
}
