//! Draft input for text fields. Invalid text stays as typed, with its error message.

use faultline_text::Text;
use yew::prelude::*;

/// The field being edited, its text and its validation error.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Draft {
    field: String,
    text: String,
    error: Option<Text>,
}

pub type DraftHandle = UseStateHandle<Draft>;

/// A text field's value, error and event handlers.
pub struct Field {
    pub text: String,
    pub error: Option<Text>,
    pub oninput: Callback<InputEvent>,
    pub onchange: Callback<Event>,
}

/// Normalises a typed duration (`60 s`, `250 µs`, 60 秒) to link notation (`60s`).
pub fn time(typed: &str) -> String {
    const UNITS: [(&str, &str); 9] = [
        ("毫秒", "ms"),
        ("微秒", "us"),
        ("分钟", "min"),
        ("秒", "s"),
        ("小时", "h"),
        ("天", "d"),
        ("µ", "u"),
        ("μ", "u"),
        ("。", "."),
    ];
    let mut text: String = typed.split_whitespace().collect();
    for (unit, suffix) in UNITS {
        text = text.replace(unit, suffix);
    }
    text
}

/// The named field, showing `value` unless it is being edited. `apply` receives the text on blur or Enter, and returns
/// an error if it is invalid.
pub fn field(draft_state: &DraftHandle, name: &str, value: String, apply: Callback<String, Option<Text>>) -> Field {
    let is_edited = draft_state.field == name;
    let text = if is_edited { draft_state.text.clone() } else { value };
    let error = if is_edited { draft_state.error.clone() } else { None };
    let typed =
        |event: &Event| event.target_dyn_into::<web_sys::HtmlInputElement>().map_or_else(String::new, |i| i.value());
    let draft = |error: Option<Text>, text: String, name: &str| Draft { field: name.to_owned(), text, error };
    let oninput = {
        let draft_state = draft_state.clone();
        let name = name.to_owned();
        Callback::from(move |event: InputEvent| draft_state.set(draft(None, typed(&event), &name)))
    };
    let onchange = {
        let draft_state = draft_state.clone();
        let name = name.to_owned();
        Callback::from(move |event: Event| {
            let text = typed(&event);
            match apply.emit(text.trim().to_owned()) {
                None => draft_state.set(Draft::default()),
                error => draft_state.set(draft(error, text, &name)),
            }
        })
    };
    Field { text, error, oninput, onchange }
}
