//! The top bar: logo, navigation or breadcrumb, search, language, theme and share.

use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use faultline::scenario::front::{CHECK_HISTORY, CHECK_SQL, COURSE, COURSE_FOLDER, PLAYGROUND, SCENARIOS, TOPICS};
use faultline::scenario::program;
use faultline::state::{Action, Route, Theme, address, words};
use faultline::text::Language;
use yew::prelude::*;

pub fn bar(app: &AppContext) -> Html {
    let state = &app.state;
    let index = match &state.place {
        Route::Front | Route::Shop(_) | Route::History(_) => String::new(),
        Route::Scenario => {
            let protocol = state.bench.run.scenario.protocol;
            let family = protocol.family().title();
            let name = protocol.name();
            format!("{} / {}", app.text(&family), app.text(&name))
        }
        Route::Comparison(comparison) => {
            let family = comparison.0.family.title();
            format!("{} / {}", app.text(&family), app.text(&words::COMPARE))
        }
        Route::Trouble { .. } => app.text(&words::BAD_LINK),
    };
    let has_run = matches!(state.place, Route::Front | Route::Scenario);
    let leads_to_playground = !index.is_empty() && state.bench.run.scenario.own_source().is_none();
    let contents = format!("#{}", address::FRONT);
    let skip = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        environment::focus(crate::ui::faults::targets::FLOW_ID);
    });
    let help = app.dispatcher.on(|_: MouseEvent| Action::Help(true));
    html! {
        <>
            <header class="bar">
                if has_run {
                    <a class="skip button" href="#flow" onclick={skip}>{ app.text(&words::SKIP) }</a>
                }
                <a class="mark" href={contents.clone()}>{ app.text(&words::FAULTLINE) }</a>
                if index.is_empty() { { sections(app) } } else { <span class="place">{ index }</span> }
                if leads_to_playground {
                    <a class="quiet write" href={format!("#{}", program::PATH)} title={app.text(&PLAYGROUND)}>
                        { icon(icon::CODE) }<span>{ app.text(&PLAYGROUND) }</span>
                    </a>
                }
                <a class="quiet" href={contents} onclick={search_click(app)}
                    aria-label={app.text(&words::SEARCH_SCENARIOS)} title={app.text(&words::SEARCH_SCENARIOS)}>
                    { icon(icon::SEARCH) }
                </a>
                { language_button(app) }
                { theme_button(app) }
                <button class="quiet wide" aria-label={app.text(&words::HELP)} title={app.text(&words::HELP)}
                    onclick={help}>{ "?" }</button>
                if has_run { { share(app) } }
            </header>
        </>
    }
}

/// Links to the front page's sections, to which `static/boot.js` scrolls, to the checkers and to the playground.
fn sections(app: &AppContext) -> Html {
    let front = format!("#{}", address::FRONT);
    let is_sql = app.state.place.sql_query().is_some();
    let is_history = !is_sql && matches!(app.state.place, Route::History(_));
    html! {
        <nav class="sections">
            <a href={front.clone()} data-jump="topics">{ app.text(&TOPICS) }</a>
            <a href={front} data-jump="scenarios">{ app.text(&SCENARIOS) }</a>
            <a href={format!("#{}", address::HISTORY)} aria-current={is_history.then_some("page")}>
                { app.text(&CHECK_HISTORY) }
            </a>
            <a class="sql" href={format!("#{}", address::SQL)} aria-current={is_sql.then_some("page")}>{ app.text(&CHECK_SQL) }</a>
            <a class="write" href={format!("#{}", program::PATH)}>{ app.text(&PLAYGROUND) }</a>
            if let Some(href) = environment::page_of(COURSE_FOLDER, app.language()) {
                <a class="course" {href}>{ app.text(&COURSE) }</a>
            }
        </nav>
    }
}

/// Focuses the search field in the table of contents.
fn search_click(app: &AppContext) -> Callback<MouseEvent> {
    let on_front = app.state.place == Route::Front;
    Callback::from(move |event: MouseEvent| {
        if on_front {
            event.prevent_default();
        }
        // From another page, the front page must render first.
        let wait = if on_front { 0 } else { 100 };
        gloo::timers::callback::Timeout::new(wait, || environment::focus("search")).forget();
    })
}

fn language_button(app: &AppContext) -> Html {
    let (other, tag) = match app.language() {
        Language::English => (Language::SimplifiedChinese, "zh-Hans"),
        Language::SimplifiedChinese => (Language::English, "en"),
    };
    let theme = app.state.theme;
    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        environment::remember(other, theme);
        Action::Language(other)
    });
    html! {
        <button class="quiet" id="language" lang={tag} {onclick} aria-label={app.text(&words::OTHER_LANGUAGE_NAME)}
            title={app.text(&words::OTHER_LANGUAGE_NAME)}>
            { app.text(&words::OTHER_LANGUAGE) }
        </button>
    }
}

/// Cycles through the system, light and dark themes.
fn theme_button(app: &AppContext) -> Html {
    let (name, next) = match app.state.theme {
        Theme::Auto => (words::THEME_AUTO, Theme::Light),
        Theme::Light => (words::THEME_LIGHT, Theme::Dark),
        Theme::Dark => (words::THEME_DARK, Theme::Auto),
    };
    let language = app.language();
    let name = app.text(&name);
    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        environment::remember(language, next);
        Action::Theme(next)
    });
    html! {
        <button class="quiet" id="theme" aria-label={name.clone()} title={name} {onclick}>{ icon(icon::THEME) }</button>
    }
}

/// Opens the share dialog, which pauses playback.
fn share(app: &AppContext) -> Html {
    let onclick = app.dispatcher.on(|_: MouseEvent| Action::Share(true));
    html! { <button class="button" id="share" aria-haspopup="dialog" {onclick}>{ app.text(&words::SHARE) }</button> }
}
