//! The file chooser for histories. `sharing/import.rs` handles drops anywhere on the page.

use crate::ui::history;
use faultline_index::front::CHOOSE_FILE;
use faultline_text::Language;
use web_sys::HtmlInputElement;
use yew::prelude::*;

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
