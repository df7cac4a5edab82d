//! The user's drafts in local storage, and their entries in a drop-down list. `faultline_state::drafts` has the rules.

use crate::ui::context::AppContext;
use crate::ui::environment::{self, window};
use faultline_state::drafts::{Draft, Drafts, Kind, Storage};
use faultline_text::Text;
use gloo::events::{EventListener, EventListenerOptions};
use js_sys::Date;
use std::cell::RefCell;
use yew::prelude::*;

const KEY_PREFIX: &str = "faultline.draft.";
const TITLE_CHARACTERS_MAX: usize = 40;
/// The value of the entry that deletes the open draft.
pub const DELETE: &str = "delete";

const UNSAVED: Text = Text::new(
    "The browser could not store a draft, and will lose it when this tab is closed. Save or copy it, or delete other drafts.",
    "浏览器未能保存草稿，关闭此标签页后它会丢失。请另存或复制一份，或者删除其他草稿。",
);

#[derive(Default)]
pub struct LocalStorage;

impl Storage for LocalStorage {
    fn records(&self) -> Vec<(u64, String)> {
        let Some(storage) = environment::storage() else { return Vec::new() };
        let keys = (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?);
        keys.filter_map(|key| Some((key.strip_prefix(KEY_PREFIX)?.parse().ok()?, storage.get_item(&key).ok()??)))
            .collect()
    }

    fn write(&mut self, time_ms: u64, record: &str) -> bool {
        environment::storage().is_some_and(|storage| storage.set_item(&key(time_ms), record).is_ok())
    }

    fn remove(&mut self, time_ms: u64) {
        environment::store(&key(time_ms), None);
    }

    fn now_ms(&self) -> u64 {
        Date::now() as u64
    }
}

fn key(time_ms: u64) -> String {
    format!("{KEY_PREFIX}{time_ms}")
}

thread_local! {
    static DRAFTS: RefCell<Drafts<LocalStorage>> = RefCell::default();
    /// While something is unsaved, this has the browser ask before it leaves the page.
    static GUARD: RefCell<Option<EventListener>> = const { RefCell::new(None) };
}

pub fn change<T>(change: impl FnOnce(&mut Drafts<LocalStorage>) -> T) -> T {
    let result = DRAFTS.with_borrow_mut(change);

    // A frame never stores anything, and must not hold up its host.
    let is_guarded = DRAFTS.with_borrow(Drafts::has_unsaved) && !environment::is_framed();
    let options = EventListenerOptions::enable_prevent_default();
    let guard = || EventListener::new_with_options(&window(), "beforeunload", options, Event::prevent_default);
    GUARD.set(is_guarded.then(guard));
    result
}

pub fn list(kind: Kind) -> Vec<Draft> {
    DRAFTS.with_borrow(|drafts| drafts.list(kind))
}

pub fn find(kind: Kind, text: &str) -> Option<Draft> {
    DRAFTS.with_borrow(|drafts| drafts.find(kind, text))
}

/// The draft that was edited last.
pub fn latest(kind: Kind) -> Option<Draft> {
    list(kind).into_iter().next()
}

/// The value of a draft's entry.
pub fn value(draft: &Draft) -> String {
    draft.edited_ms.to_string()
}

/// The value of the entry for the draft that has this text.
pub fn choice(drafts: &[Draft], text: &str) -> Option<String> {
    drafts.iter().find(|draft| draft.content.text == text).map(value)
}

/// The draft of an entry.
pub fn chosen(kind: Kind, choice: &str) -> Option<Draft> {
    list(kind).into_iter().find(|draft| choice.parse() == Ok(draft.edited_ms))
}

/// Deletes a draft if the user confirms it, and returns whether they did.
pub fn delete(app: &AppContext, draft: Option<Draft>) -> bool {
    let Some(draft) = draft else { return false };
    let question = Text::new("Delete this draft? This cannot be undone.", "删除这份草稿？删除后无法恢复。");
    let is_confirmed = window().confirm_with_message(&app.text(&question)).unwrap_or(false);
    if is_confirmed {
        change(|drafts| drafts.delete(&draft));
    }
    is_confirmed
}

/// The entries for the drafts, for deleting the open one if there is one, and for the earlier versions.
pub fn entries(app: &AppContext, drafts: &[Draft], has_open: bool) -> Html {
    let group = |label: Text, is_earlier: bool| {
        let mut drafts = drafts.iter().filter(|draft| draft.is_earlier == is_earlier).peekable();
        let entry = |draft: &Draft| html! { <option value={value(draft)}>{ label_of(draft) }</option> };
        html! { if drafts.peek().is_some() { <optgroup label={app.text(&label)}>{ for drafts.map(entry) }</optgroup> } }
    };
    html! {
        <>
            { group(Text::new("Your drafts", "我的草稿"), false) }
            if has_open {
                <option value={DELETE}>{ app.text(&Text::new("Delete this draft…", "删除这份草稿…")) }</option>
            }
            { group(Text::new("Earlier versions", "历史版本"), true) }
        </>
    }
}

/// Says so if storage has refused a draft. The reader of an embed expects none to be kept.
pub fn warning(app: &AppContext, class: &'static str) -> Html {
    let is_shown = DRAFTS.with_borrow(Drafts::has_unsaved) && !app.state.frame.embedded;
    html! { if is_shown { <p {class} role="alert">{ app.text(&UNSAVED) }</p> } }
}

/// Its title, and when it was last edited.
fn label_of(draft: &Draft) -> String {
    let title: String = draft.title().chars().take(TITLE_CHARACTERS_MAX).collect();
    let date = Date::new(&(draft.edited_ms as f64).into());
    let day = format!("{}-{:02}-{:02}", date.get_full_year(), date.get_month() + 1, date.get_date());
    format!("{title} ({day} {:02}:{:02}:{:02})", date.get_hours(), date.get_minutes(), date.get_seconds())
}
