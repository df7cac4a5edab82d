//! The resting frame of a run, for pages that show it before the app has loaded.

use super::flow::{Flow, FlowLayout, Layout, Orientation};
use super::path::written;
use super::{Axis, Scale};
use faultline_figure::ShownRun;
use faultline_text::Language;

/// The timeline's resting frame, in a picture of this width and height. It needs the page's style sheet.
pub fn opening(run: &ShownRun, language: Language, orientation: Orientation, size: (f64, f64)) -> String {
    let (axis, layout) = lay_out(run, orientation, size);
    draw(run, &axis, &layout, language)
}

fn lay_out(run: &ShownRun, orientation: Orientation, size: (f64, f64)) -> (Axis, Layout) {
    let axis = Axis::of(run, Scale::Folded);
    let layout = Layout::fit(run, &axis, &Flow::of(run, &axis), orientation, size, 1.0);
    (axis, layout)
}

fn draw(run: &ShownRun, axis: &Axis, layout: &Layout, language: Language) -> String {
    let flow_layout = FlowLayout { run, axis, flow: &Flow::of(run, axis), geometry: layout.geometry, language };
    let scene = run.scene(run.story().decisive);
    let layers = layout.still(&flow_layout, layout.camera.start(axis.px(scene.at)), &scene);
    let (width, height) = layout.size();
    let [w, h] = [width, height].map(written);
    format!(
        "<svg class=\"paper\" aria-hidden=\"true\" width=\"{w}\" height=\"{h}\" viewBox=\"0 0 {w} {h}\">{}</svg>\n",
        layout.compose(&layers)
    )
}
