//! The Fullscreen API, which some phones lack, and the scroll position and focus to restore afterwards.

use crate::ui::environment::{self, window};
use faultline_state::presenting::Before;
use gloo::timers::callback::Timeout;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

pub fn page_state() -> Before {
    let focused = gloo::utils::document().active_element().map(|element| element.id());
    Before { focused: focused.unwrap_or_default(), scrolled_px: window().scroll_y().unwrap_or_default() }
}

/// Restores focus and scroll position once the page has rendered.
pub fn restore(before: Before) {
    Timeout::new(0, move || {
        environment::focus(&before.focused);
        window().scroll_to_with_x_and_y(0.0, before.scrolled_px);
    })
    .forget();
}

pub fn is_active() -> bool {
    get(&gloo::utils::document(), "fullscreenElement").is_some_and(|element| element.is_object())
}

pub fn is_supported() -> bool {
    get(&gloo::utils::document(), "fullscreenEnabled").is_some_and(|can| can.is_truthy())
}

/// Works only during a user gesture.
pub fn enter() {
    if let Some(root) = gloo::utils::document().document_element().filter(|_| is_supported() && !is_active()) {
        call(&root, "requestFullscreen");
    }
}

pub fn exit() {
    if is_active() {
        call(&gloo::utils::document(), "exitFullscreen");
    }
}

fn get(object: &JsValue, name: &str) -> Option<JsValue> {
    Reflect::get(object, &name.into()).ok()
}

/// Calls a method that returns a promise, and ignores the result: the presentation fills the window anyway.
fn call(object: &JsValue, name: &str) {
    let asked = get(object, name).and_then(|call| call.dyn_into::<Function>().ok()?.call0(object).ok());
    if let Some(promise) = asked.and_then(|promise| promise.dyn_into::<Promise>().ok()) {
        spawn_local(async move { drop(JsFuture::from(promise).await) });
    }
}
