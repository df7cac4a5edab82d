//! Watching the size of elements.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};

/// Calls back whenever one of its elements changes its size, until it is dropped.
pub struct ResizeListener {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl ResizeListener {
    pub fn new(elements: impl IntoIterator<Item = Element>, on_resize: impl Fn() + 'static) -> Option<ResizeListener> {
        let callback = Closure::<dyn Fn()>::new(on_resize);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        elements.into_iter().for_each(|element| observer.observe(&element));
        Some(ResizeListener { observer, _callback: callback })
    }
}

impl Drop for ResizeListener {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
