//! Watching how much of an element is on screen. It works from inside an iframe too.

use crate::ui::environment;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, IntersectionObserverInit};
use yew::Callback;

/// Without the rest, only the row of playback controls can be cut off.
const WHOLE_SHARE_MIN: f64 = 0.92;
/// A stop is told of every such share that comes or goes.
const THRESHOLDS: u8 = 50;

#[derive(Clone, Copy, PartialEq)]
pub enum Visibility {
    Hidden,
    /// Only at a stop of the interview path, whose text comes first. Elsewhere any part counts as the whole.
    Partial,
    Whole,
}

/// Calls back whenever its element's visibility may have changed, until it is dropped.
pub(super) struct VisibilityListener {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn(js_sys::Array)>,
}

impl VisibilityListener {
    pub fn new(element: &Element, on_change: Callback<Visibility>) -> Option<VisibilityListener> {
        let callback = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            on_change.emit(visibility(&entries.at(-1).unchecked_into()));
        });
        let options = IntersectionObserverInit::new();
        if environment::is_at_stop() {
            let shares = (0..=THRESHOLDS).map(|step| JsValue::from(f64::from(step) / f64::from(THRESHOLDS)));
            options.set_threshold(&shares.collect::<js_sys::Array>());
        }
        let observer = IntersectionObserver::new_with_options(callback.as_ref().unchecked_ref(), &options).ok()?;
        observer.observe(element);
        Some(VisibilityListener { observer, _callback: callback })
    }
}

fn visibility(entry: &IntersectionObserverEntry) -> Visibility {
    if !entry.is_intersecting() {
        return Visibility::Hidden;
    }
    let Some(window_px) = stop_window_px() else { return Visibility::Whole };

    // A phone on its side has no room for all of it.
    let most_px = entry.bounding_client_rect().height().min(window_px);
    if entry.intersection_rect().height() >= WHOLE_SHARE_MIN * most_px {
        Visibility::Whole
    } else {
        Visibility::Partial
    }
}

/// The height of the stop's window. A page of another origin does not tell it.
fn stop_window_px() -> Option<f64> {
    let stop = environment::window().parent().ok().flatten().filter(|_| environment::is_at_stop())?;
    stop.inner_height().ok()?.as_f64()
}

impl Drop for VisibilityListener {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
