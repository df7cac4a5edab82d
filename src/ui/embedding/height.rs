//! How tall an embed should be: its picture as tall as the run needs, with the text and the controls around it.

use crate::ui::environment::{self, window};
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::views::Breakpoint;
use faultline::picture::Orientation;
use faultline::picture::flow::Layout;
use faultline::scenario::run::Run;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::ResizeObserver;

/// An open section gets two parts of the height, and the stage three (static/run.css).
const WITH_SECTION: f64 = 5.0 / 3.0;

/// The height that this embed needs at its current width, in pixels. `None` if it shows no run.
pub fn measured(run: &Run) -> Option<u32> {
    let flow = environment::element(FLOW_ID).filter(|flow| flow.client_width() > 0)?;
    let is_phone = environment::breakpoint(true) == Breakpoint::Phone;
    let orientation = if is_phone { Orientation::Down } else { Orientation::Right };
    let scale = environment::text_scale();
    let wanted = Layout::height(run, orientation, f64::from(flow.client_width()) / scale) * scale;
    let missing = wanted - f64::from(flow.client_height());
    let share = if environment::element("section").is_some() { WITH_SECTION } else { 1.0 };
    Some((window().inner_height().ok()?.as_f64()? + missing * share).ceil() as u32)
}

/// A height that suits both a blog's column and a phone, for an iframe, which cannot resize itself.
pub fn estimated(run: &Run, has_section: bool) -> u32 {
    /// The width of each, and the height of its question and verdict.
    const SCREENS: [(Orientation, f64, f64); 2] = [(Orientation::Right, 680.0, 56.0), (Orientation::Down, 380.0, 96.0)];
    const CONTROLS_PX: f64 = 108.0;
    const LISTING_PX: f64 = 34.0;
    let share = if has_section { WITH_SECTION } else { 1.0 };
    let listing = if run.scenario.own_source().is_some() { LISTING_PX } else { 0.0 };
    let heights = SCREENS
        .map(|(orientation, width, header)| header + (Layout::height(run, orientation, width) + CONTROLS_PX) * share);
    ((heights[0].max(heights[1]) + listing) as u32).next_multiple_of(20)
}

/// Calls back whenever the picture changes its size, until it is dropped.
pub struct PictureObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl PictureObserver {
    pub fn new(on_resize: impl Fn() + 'static) -> Option<PictureObserver> {
        let callback = Closure::<dyn Fn()>::new(on_resize);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&environment::element(FLOW_ID)?);
        Some(PictureObserver { observer, _callback: callback })
    }
}

impl Drop for PictureObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
