//! The front page's drop zone and the file chooser for histories. `sharing/import.rs` handles drops anywhere on the
//! page.

use crate::ui::history;
use faultline::scenario::front::{CHECK_HISTORY, CHOOSE_FILE, HISTORY_INVITATION};
use faultline::text::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub fn drop_zone(language: Language) -> Html {
    html! {
        <section class="drop-zone">
            <h2>{ CHECK_HISTORY.in_language(language) }</h2>
            <p>{ HISTORY_INVITATION.in_language(language) }</p>
            { file_chooser(language, "button") }
        </section>
    }
}

/// A button that opens the chosen file on the history page.
pub fn file_chooser(language: Language, class: &'static str) -> Html {
    let onchange = |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            history::open_file(file);
        }
        // So that the same file can be chosen again once it is fixed.
        field.set_value("");
    };
    html! { <label {class}><input class="unseen" type="file" {onchange} />{ CHOOSE_FILE.in_language(language) }</label> }
}
