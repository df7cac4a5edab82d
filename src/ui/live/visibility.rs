//! Watching whether an element is on screen. It works from inside an iframe too.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::Callback;

/// Calls back whenever its element enters or leaves the viewport, until it is dropped.
pub(super) struct VisibilityListener {
    observer: IntersectionObserver,
    _callback: Closure<dyn Fn(js_sys::Array)>,
}

impl VisibilityListener {
    pub fn new(element: &Element, on_change: Callback<bool>) -> Option<VisibilityListener> {
        let callback = Closure::<dyn Fn(js_sys::Array)>::new(move |entries: js_sys::Array| {
            on_change.emit(entries.at(-1).unchecked_into::<IntersectionObserverEntry>().is_intersecting());
        });
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(VisibilityListener { observer, _callback: callback })
    }
}

impl Drop for VisibilityListener {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
