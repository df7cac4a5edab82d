//! The table of contents: the search field, the subjects and all scenarios.
//!
//! The header of a static page links to the search field with `?search`. The history entry keeps the query, so Back
//! returns to the results. If nothing at all is found, the page lists the topics.
//!
//! The index is built on the first search, in steps between keystrokes.

use super::all_scenarios::all_scenarios;
use super::catalogue::search_results::SearchResults;
use super::subjects::{families, jump_links, listed_ids};
use super::visited::Visited;
use crate::ui::chunks::use_chunks;
use crate::ui::context::Dispatcher;
use crate::ui::environment;
use faultline_index::front::{SOUGHT, TOPICS};
use faultline_state::{Unfolded, words};
use faultline_text::{Language, Text};
use gloo::events::EventListener;
use std::cell::Cell;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The list of all scenarios opens like a group, after all others.
const ALL_SCENARIOS: usize = u32::BITS as usize - 1;

thread_local! {
    /// A bit for each group that is open on a phone. It outlives the page, so that Back finds them open.
    static OPENED: Cell<u32> = const { Cell::new(0) };
}

#[derive(Clone, PartialEq, Properties)]
pub struct ContentsProps {
    pub language: Language,
    pub dispatcher: Dispatcher,
    pub unfolded: Unfolded,
}

/// A component, so that it does not re-render at every step of the front page's run.
#[component]
pub fn Contents(contents: &ContentsProps) -> Html {
    let translate = |text: &Text| text.in_language(contents.language).to_owned();
    let query = use_state_eq(environment::kept_query);
    let opened = use_state_eq(|| OPENED.get());
    let visited = use_memo((), |()| Visited::stored());
    let has_results = use_chunks((!query.is_empty()).then(|| "lookup".to_owned()));
    let has_subject = use_chunks(contents.unfolded.subject.and_then(listed_ids));
    let has_protocol = use_chunks(contents.unfolded.protocol.map(str::to_owned));
    let field = use_node_ref();
    let update_query = {
        let query = query.clone();
        let field = field.clone();
        move || {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                let typed = field.value().trim().to_owned();
                environment::keep_query(&typed);
                query.set(typed);
                if is_low_on_screen(&field) {
                    environment::go_to("search");
                }
            }
        }
    };
    // Don't search during IME composition.
    let typed = update_query.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if !event.is_composing() {
            typed()
        }
    });
    let composed = field.clone();
    use_effect_with((), move |()| {
        let field = composed.cast::<HtmlInputElement>();
        let subscription = field.map(|field| {
            field.set_value(&environment::kept_query());
            let focus = EventListener::new(&field, "focus", |_| make_room_for_results());
            [focus, EventListener::new(&field, "compositionend", move |_| update_query())]
        });
        move || drop(subscription)
    });
    let toggle = {
        let opened = opened.clone();
        Callback::from(move |group: usize| {
            OPENED.set(*opened ^ 1 << group);
            opened.set(OPENED.get());
        })
    };

    html! {
        <>
            <nav class={classes!("contents", (!query.is_empty()).then_some("searching"))} id="topics" tabindex="-1" aria-label={translate(&TOPICS)}>
                <header>
                    <h2>{ translate(&TOPICS) }</h2>
                    { jump_links(contents.language) }
                    <label class="find">
                        <input id="search" type="search" ref={field} {oninput} autocomplete="off" placeholder={translate(&SOUGHT)}
                            aria-label={translate(&words::SEARCH_SCENARIOS)} />
                    </label>
                </header>
                // A stable wrapper, so that the search field is not recreated when the results change.
                <div>
                    if has_results {
                        <SearchResults language={contents.language} query={(*query).clone()}
                            fallback={families(contents, &visited, *opened, has_subject, &toggle)} />
                    } else {
                        { families(contents, &visited, *opened, has_subject, &toggle) }
                    }
                </div>
            </nav>
            { all_scenarios(contents, *opened >> ALL_SCENARIOS & 1 == 1, has_protocol, toggle.reform(|_| ALL_SCENARIOS)) }
        </>
    }
}

/// The results would begin below the fold.
fn is_low_on_screen(field: &HtmlInputElement) -> bool {
    field.get_bounding_client_rect().top() > f64::from(gloo::utils::document_element().client_height()) / 2.0
}

/// On a phone, scrolls the field to the top: the keyboard would cover the results.
fn make_room_for_results() {
    if environment::matches("(max-width: 44.99em), (pointer: coarse) and (max-height: 500px)") {
        environment::go_to("search");
    }
}
