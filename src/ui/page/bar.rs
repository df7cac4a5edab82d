//! The top bar: logo, menu, search, language, theme, and the buttons that edit and share. Static pages have the same from `faultline-header`.

use crate::ui::context::{AppContext, Dialog};
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use faultline_header::{Entry, HISTORY, MENU, PLAYGROUND, SQL, Target};
use faultline_state::{Action, Route, Theme, address, words};
use faultline_text::{Language, Text};
use yew::prelude::*;

const MENU_NAME: Text = Text::new("Menu", "菜单");

pub fn bar(app: &AppContext) -> Html {
    let state = &app.state;
    let has_run = matches!(state.route, Route::Front | Route::Scenario);
    let contents = format!("#{}", address::FRONT);
    let skip = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        environment::focus(crate::ui::faults::targets::FLOW_ID);
    });
    // A document's first screen belongs to its figure.
    let is_brief = state.route == Route::Scenario && state.is_document();
    html! {
        <>
            <header class="bar">
                if has_run {
                    <a class="skip button" href="#flow" onclick={skip}>{ app.text(&words::SKIP) }</a>
                }
                <a class="mark" href={contents}>{ app.text(&words::FAULTLINE) }</a>
                if is_brief {
                    { folded_menu(app) }
                } else {
                    { menu(app) }
                    { playground(app) }
                    { search(app, Html::default()) }
                }
                { language_button(app) }
                if !is_brief { { theme_button(app, Html::default()) }{ help(app, html! { "?" }) } }
                if state.route == Route::Scenario { { edit_figure(app) } }
                if has_run { { share(app) } }
            </header>
        </>
    }
}

/// `None` for a static page that this build of the site lacks. `static/boot.js` scrolls to a section.
pub fn href(target: Target, language: Language) -> Option<String> {
    match target {
        Target::Page(folder) => environment::page_of(folder, language),
        Target::App(path) => Some(format!("#{path}")),
        Target::Section(_) => Some(format!("#{}", address::FRONT)),
    }
}

/// The section of the front page that a link scrolls to.
pub fn jump(target: Target) -> Option<&'static str> {
    if let Target::Section(id) = target { Some(id) } else { None }
}

fn menu(app: &AppContext) -> Html {
    let items = MENU.iter().map(|(entry, below)| {
        html! {
            <div>
                { link(app, entry) }
                if !below.is_empty() { <div>{ for below.iter().map(|entry| link(app, entry)) }</div> }
            </div>
        }
    });
    html! { <nav class="sections">{ for items }</nav> }
}

fn link(app: &AppContext, Entry { name, target }: &Entry) -> Html {
    let Some(href) = href(*target, app.language()) else { return Html::default() };
    let current = match &app.state.route {
        Route::Sql(_) => Some(SQL.target),
        Route::History(_) => Some(HISTORY.target),
        _ => None,
    };
    html! { <a {href} data-jump={jump(*target)} aria-current={(current == Some(*target)).then_some("page")}>{ app.text(name) }</a> }
}

/// The site's pages and the preferences, behind one button.
fn folded_menu(app: &AppContext) -> Html {
    let name = |text: &Text| html! { <span>{ app.text(text) }</span> };
    html! {
        <details class="site-menu">
            <summary class="quiet" id="site-menu">{ app.text(&MENU_NAME) }</summary>
            <div>
                { menu(app) }
                { search(app, name(&words::SEARCH_SCENARIOS)) }
                { theme_button(app, name(&next_theme(app).0)) }
                { help(app, name(&words::HELP)) }
            </div>
        </details>
    }
}

fn playground(app: &AppContext) -> Html {
    html! {
        <a class="quiet write to-playground" href={href(PLAYGROUND.target, app.language())} title={app.text(&PLAYGROUND.name)}>
            { icon(icon::CODE) }<span>{ app.text(&PLAYGROUND.name) }</span>
        </a>
    }
}

fn search(app: &AppContext, label: Html) -> Html {
    let name = app.text(&words::SEARCH_SCENARIOS);
    html! {
        <a class="quiet" href={format!("#{}", address::FRONT)} onclick={search_click(app)} aria-label={name.clone()} title={name}>
            { icon(icon::SEARCH) }{ label }
        </a>
    }
}

fn help(app: &AppContext, label: Html) -> Html {
    let name = app.text(&words::HELP);
    let onclick = app.dispatcher.on(|_: MouseEvent| Action::Help(true));
    html! { <button class="quiet wide" aria-label={name.clone()} title={name} {onclick}>{ label }</button> }
}

/// Focuses the search field in the table of contents.
fn search_click(app: &AppContext) -> Callback<MouseEvent> {
    let on_front = app.state.route == Route::Front;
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

/// The name of the current theme, and the one that follows it.
fn next_theme(app: &AppContext) -> (Text, Theme) {
    match app.state.theme {
        Theme::Auto => (words::THEME_AUTO, Theme::Light),
        Theme::Light => (words::THEME_LIGHT, Theme::Dark),
        Theme::Dark => (words::THEME_DARK, Theme::Auto),
    }
}

/// Cycles through the system, light and dark themes.
fn theme_button(app: &AppContext, label: Html) -> Html {
    let (name, next) = next_theme(app);
    let language = app.language();
    let name = app.text(&name);
    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        environment::remember(language, next);
        Action::Theme(next)
    });
    html! {
        <button class="quiet" id="theme" aria-label={name.clone()} title={name} {onclick}>{ icon(icon::THEME) }{ label }</button>
    }
}

fn edit_figure(app: &AppContext) -> Html {
    let name = app.text(&words::EDIT_FIGURE);
    html! {
        <button class="quiet write" id="edit-figure" aria-haspopup="dialog" title={name.clone()} onclick={app.dispatcher.opening(Dialog::FigureEditor)}>
            { icon(icon::EDIT) }<span>{ name }</span>
        </button>
    }
}

/// Opens the share dialog, which pauses playback.
fn share(app: &AppContext) -> Html {
    let onclick = app.dispatcher.opening(Dialog::Share);
    html! { <button class="button" id="share" aria-haspopup="dialog" {onclick}>{ app.text(&words::SHARE) }</button> }
}
