//! Clipboard access, with a fallback for plain HTTP, where browsers only copy a selection.

use crate::ui::environment::window;
use js_sys::{Function, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::Callback;

/// Copies the text and reports whether that succeeded.
pub fn copy(text: String, then: Callback<bool>) {
    let clipboard = window().navigator().clipboard();
    if clipboard.is_undefined() {
        return then.emit(copy_selected(&text).is_some());
    }
    let promise = clipboard.write_text(&text);
    let done = {
        let then = then.clone();
        Closure::once(move |_: JsValue| then.emit(true))
    };
    let refused = Closure::once(move |_: JsValue| then.emit(copy_selected(&text).is_some()));
    // Both closures must live until the browser calls one of them.
    drop(promise.then2(&done, &refused));
    done.forget();
    refused.forget();
}

/// Copies the text by selecting it in a temporary field. Returns `None` on failure.
fn copy_selected(text: &str) -> Option<()> {
    let document = gloo::utils::document();
    let before = document.active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok());
    let field = document.create_element("textarea").ok()?.dyn_into::<HtmlTextAreaElement>().ok()?;
    field.set_value(text);
    // Avoids scrolling.
    field.style().set_property("position", "fixed").ok()?;
    // A modal dialog traps focus, so the field must be inside it.
    let panel = document.query_selector("dialog[open]").ok().flatten();
    panel.or_else(|| document.body().map(Into::into))?.append_child(&field).ok()?;
    field.select();
    let command = Reflect::get(&document, &"execCommand".into()).ok().and_then(|own| own.dyn_into::<Function>().ok());
    let copied = command.and_then(|command| command.call1(&document, &"copy".into()).ok());
    field.remove();
    if let Some(before) = before {
        // Fails only if the element has been removed.
        drop(before.focus());
    }
    copied.filter(JsValue::is_truthy).map(drop)
}
