//! A text field whose text becomes an edit while the user types.

use faultline_protocol::card::literal;
use faultline_scenario::figure_edits::encoding::cleaned;
use faultline_text::Text;
use gloo::timers::callback::Timeout;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A pause in typing ends one edit, which is also one step of undo.
const PAUSE_MS: u32 = 500;

#[derive(PartialEq, Properties)]
pub struct FieldProps {
    pub id: AttrValue,
    pub name: AttrValue,
    pub value: AttrValue,
    /// In characters.
    pub most: usize,
    pub on_text: Callback<Text>,
}

#[component]
pub fn Field(FieldProps { id, name, value, most, on_text }: &FieldProps) -> Html {
    // What the user has typed stays as it is, with any space at its end, until they leave the field.
    let typed = use_state_eq(|| None::<String>);
    let pending = use_mut_ref(|| None::<String>);
    let timer = use_mut_ref(|| None::<Timeout>);

    let latest = use_mut_ref(|| on_text.clone());
    latest.replace(on_text.clone());
    let commit = Callback::from({
        let pending = pending.clone();
        move |()| {
            let on_text = latest.borrow().clone();
            pending.take().into_iter().for_each(|words| on_text.emit(literal(cleaned(&words))));
        }
    });
    // Escape closes the dialog without a `change` event.
    use_effect_with((), {
        let commit = commit.clone();
        move |()| move || commit.emit(())
    });

    let oninput = {
        let typed = typed.clone();
        let commit = commit.clone();
        move |event: InputEvent| {
            let words = event.target_dyn_into::<HtmlInputElement>().map(|field| field.value());
            typed.set(words.clone());
            pending.replace(words);

            let commit = commit.clone();
            timer.replace(Some(Timeout::new(PAUSE_MS, move || commit.emit(()))));
        }
    };
    let shown = typed.as_ref().map_or_else(|| value.clone(), |typed| typed.clone().into());
    let onchange = commit.reform(|_: Event| ());
    let onblur = move |_: FocusEvent| {
        commit.emit(());
        typed.set(None);
    };

    html! {
        <label class="figure-field">
            <span>{ name }</span>
            <input class="field" type="text" {id} value={shown} maxlength={most.to_string()} autocomplete="off" enterkeyhint="done"
                {oninput} {onchange} {onblur} />
        </label>
    }
}
