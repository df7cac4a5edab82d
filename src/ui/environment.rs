//! Browser APIs: the URL, language, theme, breakpoint, focus and local storage.
//!
//! Storage may be blocked, and is never used in an iframe.
//!
//! # Storage keys
//!
//! - `faultline.theme`, `faultline.language`: the visitor's choice.
//! - `faultline.picture`: `steps` or `timeline`, if the visitor has switched to it. Other runs then open with it too.
//! - `faultline.draft.<time of the last edit in ms>`: a program, SQL, a history or a talk. The first line is its link, after
//!   `earlier ` for an earlier version, and the rest is its text. `faultline_state::drafts` defines both.
//! - `faultline.opened`: the visited scenarios, comparisons and shop. It has `learn/<id>` for a chapter that was
//!   opened, `read/<id>` once its answer was in view, and `stop/<id>` for a stop of the interview path.
//! - `faultline.chapter.<id>`: the stage, the steps of `calm` and `guess`, and the guess. `learn/<id>/#continue`
//!   resumes there.
//! - `faultline.course.1.<kind>.<id>`: one JSON record of the course or the flashcards, which
//!   `static/study/progress.js` defines.
//! - `faultline.try.<id>`, in session storage: the place in a sandbox's try. A stop's own iframe keeps it too.
//! - `faultline.editor`, in session storage: the figure whose editor is open, and the try that is being recorded.
//! - `faultline.slide`, in session storage: the step of a talk's slide.

use super::views::Breakpoint;
use faultline_scenario::link::Picture;
use faultline_state::Theme;
use faultline_state::live::words::STOP_FRAME;
use faultline_text::Language;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event, HashChangeEvent, HtmlElement, Performance, Response, Storage, Url, Window};

/// The storage key of the picture that the user prefers.
const PICTURE_KEY: &str = "faultline.picture";

/// Storage keys of the user's theme and language. `boot.js` reads them before the first paint.
const THEME_KEY: &str = "faultline.theme";
const LANGUAGE_KEY: &str = "faultline.language";

/// The session's key of the open figure editor.
pub const EDITOR_KEY: &str = "faultline.editor";

pub fn window() -> Window {
    gloo::utils::window()
}

/// Wall-clock milliseconds since the page was opened.
pub fn now_ms() -> f64 {
    thread_local! {
        // Cached: it is read several times per frame, and the lookup costs more than the read.
        static CLOCK: Option<Performance> = window().performance();
    }
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, Performance::now))
}

/// Whether the page is in an iframe.
pub fn is_framed() -> bool {
    let own = window();
    own.parent().ok().flatten().is_some_and(|parent| parent != own)
}

/// Whether that iframe's host is a stop of the interview path, which has the title and knows the next question.
pub fn is_at_stop() -> bool {
    is_framed() && window().name().is_ok_and(|name| name == STOP_FRAME)
}

/// The fragment at the time of a `hashchange`. The app may have overwritten it since.
pub fn new_fragment(event: &Event) -> String {
    match event.dyn_ref::<HashChangeEvent>().map(HashChangeEvent::new_url) {
        Some(address) => address.split_once('#').map_or_else(String::new, |(_, fragment)| fragment.to_owned()),
        None => fragment(),
    }
}

/// The URL fragment, without `#`.
pub fn fragment() -> String {
    window().location().hash().unwrap_or_default().trim_start_matches('#').to_owned()
}

/// Sets the URL fragment by pushing or replacing a history entry.
pub fn write_fragment(text: &str, push: bool) {
    if fragment() == text {
        return;
    }
    let Ok(history) = window().history() else { return };
    let address = format!("#{text}");
    // Marks the entry as visited: static/boot.js scrolls to the top only for new entries.
    let kept = history.state().ok().filter(|state| !push && state.is_string());
    let visited = kept.unwrap_or(wasm_bindgen::JsValue::TRUE);
    let written = if push {
        history.push_state_with_url(&visited, "", Some(&address))
    } else {
        history.replace_state_with_url(&visited, "", Some(&address))
    };
    // A sandbox may forbid this, and nothing depends on it.
    drop(written);
}

/// The search query that the current history entry keeps, so that Back returns to its results.
pub fn kept_query() -> String {
    window().history().and_then(|history| history.state()).ok().and_then(|state| state.as_string()).unwrap_or_default()
}

pub fn keep_query(query: &str) {
    let state = if query.is_empty() { wasm_bindgen::JsValue::TRUE } else { query.into() };
    drop(window().history().and_then(|history| history.replace_state(&state, "")));
}

/// The page's URL without its query and its fragment.
fn page_url() -> String {
    let href = window().location().href().unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// The URL to which a shared link is appended. The current page may have another run's preview, and its query is the
/// visitor's.
pub fn site_url() -> String {
    let page = page_url();
    // The single-file page has no root, and a host that was asked for the index by name may not serve the folder.
    if module().is_none() || page == file("index.html") { page } else { file("") }
}

/// The relative URL of the app's module.
fn module() -> Option<String> {
    gloo::utils::document().query_selector("link[rel=modulepreload]").ok()??.get_attribute("href")
}

/// The URL of an asset. It is resolved against the app's module, because static pages are in subfolders.
pub fn file(name: &str) -> String {
    let module = module().unwrap_or_default();
    let folder = module.rfind('/').map_or("./", |slash| &module[..=slash]);
    let parsed = Url::new_with_base(&format!("{folder}{name}"), &page_url());
    parsed.map_or_else(|_| format!("{folder}{name}"), |address| address.href())
}

/// The URL of the static page in that folder and language, if this site has static pages.
pub fn page_of(folder: &str, language: Language) -> Option<String> {
    gloo::utils::document().query_selector("meta[name=faultline-pages]").ok()??;
    let under = if language == Language::English { "" } else { "zh/" };
    Some(file(&format!("{folder}/{under}")))
}

/// The site's version, if it is a release with its static pages.
pub fn published_version() -> Option<String> {
    let meta = |name| gloo::utils::document().query_selector(&format!("meta[name=faultline-{name}]")).ok().flatten();
    meta("pages").and(meta("version"))?.get_attribute("content").filter(|version| !version.is_empty())
}

/// Fetches an asset. `None` unless the host has it.
pub async fn fetch(name: &str) -> Option<Response> {
    let response = JsFuture::from(window().fetch_with_str(&file(name))).await.ok()?;
    response.dyn_into::<Response>().ok().filter(Response::ok)
}

/// The browser's font size relative to the default.
pub fn text_scale() -> f64 {
    const USUAL_PX: f64 = 16.0;
    let parsed = |size: String| size.split(['.', 'p']).next().and_then(|px| px.parse::<u32>().ok());
    let root = gloo::utils::document().document_element();
    let style = root.and_then(|root| window().get_computed_style(&root).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    size.and_then(parsed).map_or(1.0, |px| f64::from(px) / USUAL_PX)
}

/// Sets or clears the lane count that the presentation's style sheet uses.
pub fn set_lanes(lanes: Option<usize>) {
    let root = gloo::utils::document().document_element().and_then(|root| root.dyn_into::<HtmlElement>().ok());
    if let Some(style) = root.map(|root| root.style()) {
        let lanes = lanes.map_or_else(String::new, |lanes| lanes.to_string());
        drop(style.set_property("--lanes", &lanes));
    }
}

pub fn matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

pub fn prefers_reduced_motion() -> bool {
    matches("(prefers-reduced-motion: reduce)")
}

/// An embed has no margins, and keeps time running to the right in a blog's column.
pub fn breakpoint(is_embedded: bool) -> Breakpoint {
    match () {
        () if matches("(min-width: 1200px)") => Breakpoint::Wide,
        () if matches("(min-width: 720px) and (max-height: 500px)") => Breakpoint::PhoneLandscape,
        () if matches(if is_embedded { "(min-width: 600px)" } else { "(min-width: 720px)" }) => Breakpoint::Tablet,
        () => Breakpoint::Phone,
    }
}

/// The language of a static page (set by `static/boot.js`), else the stored one, else the browser's.
pub fn language() -> Language {
    let own = gloo::utils::document().document_element().and_then(|root| root.get_attribute("data-language"));
    let preferred = own.or_else(|| stored(LANGUAGE_KEY));
    let wanted = preferred.or_else(|| window().navigator().language()).unwrap_or_default();
    if wanted.starts_with("zh") { Language::SimplifiedChinese } else { Language::English }
}

/// The stored theme, else the system's.
pub fn theme() -> Theme {
    match stored(THEME_KEY).as_deref() {
        Some("light") => Theme::Light,
        Some("dark") => Theme::Dark,
        _ => Theme::Auto,
    }
}

/// The picture that the user prefers to the one that suits a run.
pub fn picture() -> Option<Picture> {
    Picture::ALL.into_iter().find(|picture| stored(PICTURE_KEY).as_deref() == Some(picture.word()))
}

pub fn remember_picture(picture: Option<Picture>) {
    store(PICTURE_KEY, picture.map(Picture::word));
}

pub fn stored(key: &str) -> Option<String> {
    // gloo's typed API would parse the value as JSON.
    storage()?.get_item(key).ok().flatten()
}

pub fn storage() -> Option<Storage> {
    if is_framed() { None } else { window().local_storage().ok().flatten() }
}

/// What a reload of this tab keeps. A post's figure always opens as its author has left it.
fn tab_storage() -> Option<Storage> {
    if is_framed() && !is_at_stop() { None } else { window().session_storage().ok().flatten() }
}

pub fn kept_in_tab(key: &str) -> Option<String> {
    tab_storage()?.get_item(key).ok().flatten()
}

/// As [`store`], for as long as the tab is open.
pub fn keep_in_tab(key: &str, value: Option<&str>) {
    write(tab_storage(), key, value);
}

/// Stores a value, or removes the key for `None`.
pub fn store(key: &str, value: Option<&str>) {
    write(storage(), key, value);
}

fn write(storage: Option<Storage>, key: &str, value: Option<&str>) {
    if let Some(storage) = storage {
        // If storage is full or blocked, the value lasts until the page is closed.
        drop(match value {
            Some(value) => storage.set_item(key, value),
            None => storage.remove_item(key),
        });
    }
}

/// Sets the document's title, language and theme.
pub fn show(language: Language, theme: Theme, title: &str) {
    let document = gloo::utils::document();
    document.set_title(title);
    let Some(root) = document.document_element() else { return };
    let tag = tag(language);
    let theme = theme_name(theme);
    drop(root.set_attribute("lang", tag));
    drop(match theme {
        Some(word) => root.set_attribute("data-theme", word),
        None => root.remove_attribute("data-theme"),
    });
}

pub fn remember(language: Language, theme: Theme) {
    store(LANGUAGE_KEY, Some(tag(language)));
    store(THEME_KEY, theme_name(theme));
}

fn tag(language: Language) -> &'static str {
    match language {
        Language::English => "en",
        Language::SimplifiedChinese => "zh-Hans",
    }
}

fn theme_name(theme: Theme) -> Option<&'static str> {
    match theme {
        Theme::Auto => None,
        Theme::Light => Some("light"),
        Theme::Dark => Some("dark"),
    }
}

pub fn element(id: &str) -> Option<Element> {
    gloo::utils::document().get_element_by_id(id)
}

pub fn focus(id: &str) {
    if let Some(element) = element(id).and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
        drop(element.focus());
    }
}

/// Focuses an element that an action has just added.
pub fn focus_when_rendered(id: &'static str) {
    gloo::timers::callback::Timeout::new(0, move || focus(id)).forget();
}

/// Scrolls to an element and focuses it.
pub fn go_to(id: &str) {
    if let Some(element) = element(id) {
        element.scroll_into_view();
    }
    focus(id);
}

pub fn has_focus_in(id: &str) -> bool {
    let focused = gloo::utils::document().active_element();
    element(id).is_some_and(|element| element.contains(focused.as_deref()))
}

/// Whether a key event's target is a form field that consumes typing.
pub fn is_typing(target: Option<web_sys::EventTarget>) -> bool {
    let Some(element) = target.and_then(|target| target.dyn_into::<Element>().ok()) else { return false };
    let tag = element.tag_name();
    let kind = element.get_attribute("type").unwrap_or_default();
    // Events from the editor's shadow root have the editor as their target.
    matches!(tag.as_str(), "TEXTAREA" | "SELECT" | "FAULTLINE-EDITOR")
        || (tag == "INPUT" && kind != "range" && kind != "checkbox" && kind != "radio")
}
