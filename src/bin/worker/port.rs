//! The worker's browser APIs: its port to the page, and its clock.

use faultline_worker::message::Response;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::JsCast;
use web_sys::DedicatedWorkerGlobalScope;

pub fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

pub fn now_millis() -> f64 {
    scope().performance().map_or(0.0, |clock| clock.now())
}

pub fn post(response: &Response, attachment: &[u8]) {
    let Ok(header) = postcard::to_allocvec(response) else { return };
    let [header, attachment] = [&header, attachment].map(|bytes| Uint8Array::from(bytes).buffer());
    let message = Array::of2(&header, &attachment);
    // Posting fails only for values that cannot be cloned; buffers can.
    let _ = scope().post_message_with_transfer(&message, &message);
}
