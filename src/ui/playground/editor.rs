//! The page's side of `static/editor.js`. The text area holds the text, and is the editor if the script does not load.

use crate::ui::environment;
use faultline_state::drafts::Input;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{EventInit, HtmlTextAreaElement};
use yew::prelude::*;

pub const EDITOR_ID: &str = "program-editor";
pub const TEXT_ID: &str = "program-text";
const SCRIPT_ID: &str = "editor-script";

/// False in the single-file build, which inlines the style sheet.
pub fn can_load() -> bool {
    environment::element("playground").is_none()
}

/// Adds the editor's script once.
pub fn load() {
    if environment::element(SCRIPT_ID).is_some() || !can_load() {
        return;
    }
    let Ok(script) = gloo::utils::document().create_element("script") else { return };
    for (name, value) in [("id", SCRIPT_ID), ("type", "module"), ("src", &environment::file("editor.js"))] {
        drop(script.set_attribute(name, value));
    }
    drop(gloo::utils::head().append_child(&script));
}

/// The text after an input.
pub struct Edit {
    pub text: String,
    pub input: Input,
    /// Whether an IME is still composing it.
    pub is_composing: bool,
}

impl Edit {
    pub fn of(area: &HtmlTextAreaElement, event: &Event) -> Edit {
        let event = event.dyn_ref::<InputEvent>();
        let is_clipboard =
            event.is_some_and(|it| matches!(it.input_type().as_str(), "insertFromPaste" | "deleteByCut"));
        Edit {
            text: area.value(),
            input: if is_clipboard { Input::Clipboard } else { Input::Typing },
            is_composing: event.is_some_and(InputEvent::is_composing),
        }
    }
}

pub fn listen(area: &HtmlTextAreaElement, edited: &Callback<Edit>) -> [EventListener; 2] {
    ["input", "compositionend"].map(|name| {
        let source = area.clone();
        let edited = edited.clone();
        EventListener::new(area, name, move |event| edited.emit(Edit::of(&source, event)))
    })
}

/// Replaces the text and tells the editor.
pub fn write(area: &HtmlTextAreaElement, text: &str) {
    if area.value() == text {
        return;
    }
    area.set_value(text);
    let options = EventInit::new();
    options.set_bubbles(true);
    if let Ok(event) = Event::new_with_event_init_dict("change", &options) {
        drop(area.dispatch_event(&event));
    }
}

/// Focuses the editor, for a button that disappears when pressed. Only one of the two elements can take the focus.
pub fn focus() {
    environment::focus(TEXT_ID);
    environment::focus(EDITOR_ID);
}
