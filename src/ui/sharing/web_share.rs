//! The Web Share API: a phone's native share sheet.

use crate::ui::environment::window;
use js_sys::{Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// `navigator.share`, if supported.
fn opener() -> Option<Function> {
    Reflect::get(&window().navigator(), &"share".into()).ok()?.dyn_into().ok()
}

pub fn can_send() -> bool {
    opener().is_some()
}

pub fn send(title: &str, address: &str) {
    let data = Object::new();
    for (name, value) in [("title", title), ("url", address)] {
        // Setting a property on a plain object cannot fail.
        drop(Reflect::set(&data, &name.into(), &value.into()));
    }
    let opened = opener().and_then(|open| open.call1(&window().navigator(), &data).ok());
    if let Some(promise) = opened.and_then(|promise: JsValue| promise.dyn_into::<Promise>().ok()) {
        // A rejection only means that the user dismissed the sheet.
        spawn_local(async move { drop(JsFuture::from(promise).await) });
    }
}
