//! The table of contents: a field to search in, the subjects, and every scenario there is.

use super::drop_zone::drop_zone;
use super::opened::Opened;
use super::results::SearchResults;
use super::runs::all;
use super::subjects::{families, jump_links};
use crate::ui::context::Act;
use crate::ui::environment;
use faultline::scenario::front::{SOUGHT, TOPICS};
use faultline::state::{Unfolded, words};
use faultline::text::{Language, Text};
use gloo::events::EventListener;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ContentsProps {
    pub language: Language,
    pub act: Act,
    pub unfolded: Unfolded,
    /// Whether all of the page is there: scenarios are listed only then.
    pub has_all: bool,
}

/// The table; it is drawn again only when something in it changes, not at every step of the live run.
#[component]
pub fn Contents(contents: &ContentsProps) -> Html {
    let words = |text: &Text| text.in_language(contents.language).to_owned();
    let sought = use_state_eq(String::new);
    let opened = use_memo((), |()| Opened::stored());
    let field = use_node_ref();
    let seek = {
        let (sought, field) = (sought.clone(), field.clone());
        move || {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                sought.set(field.value().trim().to_owned());
            }
        }
    };
    // Pinyin on its way to becoming characters is not yet what is sought.
    let typed = seek.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if !event.is_composing() {
            typed()
        }
    });
    let composed = field.clone();
    use_effect_with((), move |()| {
        let field = composed.cast::<HtmlInputElement>();
        let listening = field.map(|field| {
            let focus = EventListener::new(&field, "focus", |_| make_room_for_results());
            [focus, EventListener::new(&field, "compositionend", move |_| seek())]
        });
        move || drop(listening)
    });
    html! {
        <>
            <nav class="contents" id="topics" tabindex="-1" aria-label={words(&TOPICS)}>
                <header>
                    <h2>{ words(&TOPICS) }</h2>
                    { jump_links(contents.language) }
                    <label class="find">
                        <input id="search" type="search" ref={field} {oninput} autocomplete="off" placeholder={words(&SOUGHT)}
                            aria-label={words(&words::SEARCH_SCENARIOS)} />
                    </label>
                </header>
                // One element, whatever is found: the field above stays the same one, with what is being typed.
                <div>
                    if contents.has_all && !sought.is_empty() {
                        <SearchResults language={contents.language} query={(*sought).clone()} />
                    } else {
                        { families(contents, &opened) }
                    }
                </div>
            </nav>
            { drop_zone(contents.language) }
            if contents.has_all { { all(contents) } }
        </>
    }
}

/// On a phone, scrolls the field to the top: the keyboard would cover the results.
fn make_room_for_results() {
    if environment::matches("(max-width: 44.99em), (pointer: coarse) and (max-height: 500px)") {
        environment::go_to("search");
    }
}
