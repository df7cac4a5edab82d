//! A text field whose text becomes an edit while the user types.

use super::editing::Editing;
use faultline_figure::edits::FigureEdit;
use faultline_figure::edits::encoding::cleaned;
use faultline_protocol::card::literal;
use faultline_text::Text;
use gloo::events::EventListener;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct FieldProps {
    pub editing: Editing,
    pub id: AttrValue,
    pub name: Text,
    pub value: Text,
    /// In characters.
    pub most: usize,
    /// Gives the changes that put a text into the figure.
    pub changes: Callback<Text, Vec<FigureEdit>>,
}

#[component]
pub(super) fn Field(FieldProps { editing, id, name, value, most, changes }: &FieldProps) -> Html {
    let input = use_node_ref();
    let accept = Callback::from({
        let input = input.clone();
        let editing = editing.clone();
        let changes = changes.clone();
        move |()| {
            if let Some(input) = input.cast::<HtmlInputElement>() {
                editing.typed(changes.emit(literal(cleaned(&input.value()))));
            }
        }
    });

    // The field is written only while the user is not in it, so a space at its end and an input method's text stay.
    let is_new = use_mut_ref(|| true);
    use_effect({
        let input = input.clone();
        let editing = editing.clone();
        let value = editing.app.text(value);
        let accept = accept.clone();
        move || {
            let input = input.cast::<HtmlInputElement>();
            if let Some(input) = &input
                && (is_new.replace(false) || !(editing.is_typing() || input.matches(":focus") == Ok(true)))
            {
                input.set_value(&value);
            }
            let listener = input.map(|input| EventListener::new(&input, "compositionend", move |_| accept.emit(())));
            move || drop(listener)
        }
    });

    // An input method's text is not the user's until they have chosen its characters.
    let oninput = {
        let editing = editing.clone();
        move |event: InputEvent| if event.is_composing() { editing.wait(true) } else { accept.emit(()) }
    };
    let onkeydown = {
        let editing = editing.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                editing.commit();
            }
        }
    };
    // A cleared field shows the original text again.
    let update = use_force_update();
    let onblur = move |_: FocusEvent| update.force_update();

    html! {
        <label class="figure-field">
            <span>{ editing.app.text(name) }</span>
            <input ref={input} class="field" type="text" {id} maxlength={most.to_string()} autocomplete="off" enterkeyhint="done"
                {oninput} {onkeydown} {onblur} />
        </label>
    }
}
