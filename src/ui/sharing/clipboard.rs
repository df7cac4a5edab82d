//! Clipboard access, with a fallback for plain HTTP, where browsers only copy a selection.

use super::export::{RENDER_FAILED, blob, save};
use crate::ui::environment::{matches, window};
use faultline_text::Text;
use js_sys::{Array, Function, Object, Promise, Reflect, Uint8Array};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::{Callback, MouseEvent};

pub const COPY_IMAGE: Text = Text::new("Copy image", "复制图片");
pub const COPIED: Text = Text::new("Copied", "已复制");
const SAVED: Text = Text::new("Could not copy the image, so it was downloaded.", "无法复制图片，已改为下载。");
const REFUSED: Text =
    Text::new("Could not copy the image. Press and hold the picture to save it.", "无法复制图片，请长按图片保存。");
pub const MEDIA_TYPE: &str = "image/png";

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

/// A click handler that calls [`copy`].
pub fn on_click(text: String, then: Callback<bool>) -> Callback<MouseEvent> {
    Callback::from(move |_| copy(text.clone(), then.clone()))
}

/// What became of an image that the user wanted to copy.
pub enum ImageCopy {
    Copied,
    Downloaded,
    /// On a touch screen, a download may do nothing: an in-app browser has none. The page shows this PNG for a long press.
    Refused(Uint8Array),
    NotRendered,
}

impl ImageCopy {
    pub fn message(&self) -> Text {
        match self {
            ImageCopy::Copied => COPIED,
            ImageCopy::Downloaded => SAVED,
            ImageCopy::Refused(_) => REFUSED,
            ImageCopy::NotRendered => RENDER_FAILED,
        }
    }
}

/// Copies a PNG, or else downloads it under this name. Safari allows a write only during the click, so this starts one at
/// once, with a promise of the image.
pub fn copy_image(png: impl Future<Output = Option<Uint8Array>> + 'static, name: String, then: Callback<ImageCopy>) {
    let file = Rc::new(RefCell::new(None));
    let promise = future_to_promise({
        let file = file.clone();
        async move {
            let png = png.await.ok_or(JsValue::NULL)?;
            let blob = blob(&png, MEDIA_TYPE).ok_or(JsValue::NULL)?;
            file.replace(Some(png));
            Ok(blob.into())
        }
    });

    let rendering = JsFuture::from(promise.clone());
    let writing = write_png(&promise).map(JsFuture::from);
    spawn_local(async move {
        let is_copied = if let Some(writing) = writing { writing.await.is_ok() } else { false };
        then.emit(match rendering.await.ok().and_then(|_| file.take()) {
            None => ImageCopy::NotRendered,
            Some(_) if is_copied => ImageCopy::Copied,
            Some(png) if matches("(pointer: coarse)") => ImageCopy::Refused(png),
            Some(png) => save(&png, MEDIA_TYPE, &name).map_or(ImageCopy::NotRendered, |()| ImageCopy::Downloaded),
        });
    });
}

/// Returns `None` if the browser cannot.
fn write_png(blob: &Promise) -> Option<Promise> {
    let function = |owner: &JsValue, name: &str| Reflect::get(owner, &name.into()).ok()?.dyn_into::<Function>().ok();
    let formats = Object::new();
    Reflect::set(&formats, &MEDIA_TYPE.into(), blob).ok()?;
    let item = Reflect::construct(&function(&window(), "ClipboardItem")?, &Array::of1(&formats)).ok()?;

    let clipboard = window().navigator().clipboard();
    Some(function(&clipboard, "write")?.call1(&clipboard, &Array::of1(&item)).ok()?.unchecked_into())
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
