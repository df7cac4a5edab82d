//! The resting frame of a run, for pages that show it before the app has loaded.

use super::flow::{Flow, Layout, Orientation, Sheet};
use super::path::written;
use super::{Axis, Scale};
use faultline_scenario::run::Run;
use faultline_text::Language;

/// The frame on which the page opens, in a picture of this width and height. It needs the page's style sheet.
pub fn opening(run: &Run, language: Language, orientation: Orientation, size: (f64, f64)) -> String {
    let axis = Axis::of(run, Scale::Folded);
    let flow = Flow::of(run, &axis);
    let layout = Layout::fit(run, &axis, &flow, orientation, size, 1.0);
    let sheet = Sheet { run, axis: &axis, flow: &flow, geometry: layout.geometry, language };
    let scene = run.scene(run.story().decisive);
    let layers = layout.still(&sheet, layout.camera.start(axis.px(scene.at)), &scene);
    let (width, height) = layout.size();
    let [w, h] = [width, height].map(written);
    format!(
        "<svg class=\"paper\" aria-hidden=\"true\" width=\"{w}\" height=\"{h}\" viewBox=\"0 0 {w} {h}\">{}</svg>\n",
        layout.compose(&layers)
    )
}
