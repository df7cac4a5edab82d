//! The front page: a headline beside a finished run, the entry points, and the topics. `crates/site/src/front.rs` writes
//! the same layout as static HTML.

use super::contents::Contents;
use super::subjects::{beginning, chapter};
use super::visited::Visited;
use crate::ui::context::AppContext;
use crate::ui::deferred::{Content, Deferred};
use crate::ui::environment;
use crate::ui::faults::popover::Popover;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::icon::{self, icon};
use crate::ui::player::caption::caption;
use crate::ui::player::keys;
use crate::ui::views::flow::Flow;
use faultline::protocols::subjects::numbered;
use faultline::say;
use faultline::scenario::front::{self as texts, VARIANTS, Variant};
use faultline::scenario::program;
use faultline::state::{Action, address, words};
use faultline::text::{Language, Text};
use yew::prelude::*;

/// The front page. It lists scenarios once all chunks have loaded.
pub fn front(app: &AppContext, has_all_chunks: bool) -> Html {
    html! {
        <main class="page front">
            <div class="hero">
                <Deferred content={Content::Static(app.clone(), pitch)} />
                { live(app) }
            </div>
            <Deferred content={Content::Static(app.clone(), tiles)} />
            <Contents language={app.language()} dispatcher={app.dispatcher.clone()} unfolded={app.state.unfolded}
                {has_all_chunks} />
        </main>
    }
}

fn pitch(app: &AppContext) -> Html {
    // The build writes the source's URL, if it was given one.
    let source = environment::element("faultline-source").and_then(|meta| meta.get_attribute("content"));
    let links = [
        (environment::page_of(texts::MANUAL_FOLDER, app.language()), texts::MANUAL),
        (source.filter(|url| !url.is_empty()), texts::SOURCE),
    ];
    html! {
        <div class="pitch">
            <h1 class="question">
                { for texts::HEADLINE.iter().map(|part| html! { <span>{ app.text(part) }</span> }) }
            </h1>
            <p>{ app.text(&texts::PITCH) }</p>
            <a class="button first" id="try" href={texts::INTACT_LINK}>{ app.text(&texts::CALL_TO_ACTION) }</a>
            <small>
                <span>{ app.text(&texts::FINE_PRINT) }</span>
                { for links.into_iter().filter_map(|(href, name)| Some(html! { <a href={href?}>{ app.text(&name) }</a> })) }
            </small>
        </div>
    }
}

/// The run. Injecting a fault opens it on its own page.
fn live(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let is_shown = |variant: &Variant| player.entry.is_some_and(|spec| spec.0.id == variant.id);
    let title = VARIANTS.iter().find(|variant| is_shown(variant)).map(|variant| app.text(&variant.title));
    let button = |variant: &Variant| {
        let id = variant.id;
        let onclick = app.dispatcher.on(move |_: MouseEvent| Action::FrontScenario(id));
        html! { <button {id} aria-pressed={is_shown(variant).to_string()} {onclick}>{ app.text(&variant.name) }</button> }
    };
    html! {
        <section class="live">
            <header>
                <h2>{ title }</h2>
                <small>{ app.text(&texts::CLICK_HINT) }</small>
                <div class="variants">{ for VARIANTS.iter().map(button) }</div>
            </header>
            <div id={FLOW_ID} class="flow" tabindex="0" role="group" aria-label={app.text(&words::FLOW)}
                aria-describedby="flow-keys" onkeydown={keys::on_flow(app)}>
                <Flow ctx={app.view_context()} touch_draws={false} />
            </div>
            <p id="flow-keys" class="unseen">{ app.text(&words::FLOW_HINT) }</p>
            <div class="go">{ play_button(app) }{ caption(app) }</div>
            if player.popover.is_some() { <Popover app={app.clone()} /> }
        </section>
    }
}

fn play_button(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let (name, sign, action) = if player.playing {
        (words::PAUSE, icon::PAUSE, Action::Pause)
    } else if player.is_played() {
        (texts::REPLAY, icon::REPLAY, Action::Play)
    } else {
        (words::PLAY, icon::PLAY, Action::Play)
    };
    let onclick = app.dispatcher.on(move |_: MouseEvent| action.clone());
    html! { <button class="button" id="play" {onclick}>{ icon(sign) }<span>{ app.text(&name) }</span></button> }
}

/// The URL and the label of the chapter to go on with, or of the first subject.
fn reading_position(language: Language) -> Option<(String, Text)> {
    let Some((_, subject)) = Visited::stored().current_subject() else {
        return numbered().next().map(|(_, subject)| (beginning(subject, language), texts::start(subject)));
    };
    let href = chapter(subject, language).map_or_else(|| beginning(subject, language), |page| page + "#continue");
    let name = &subject.name;
    Some((href, say!("Continue: {name}", "接着读：{name:#}")))
}

fn tiles(app: &AppContext) -> Html {
    let label = |title: &Text, detail: &Text| {
        html! { <><b>{ app.text(title) }</b><small>{ app.text(detail) }</small></> }
    };
    let page = |folder: &'static str, title: &Text, detail: &Text| {
        let href = environment::page_of(folder, app.language())?;
        Some(html! { <a class={folder} {href}>{ label(title, detail) }</a> })
    };
    html! {
        <div class="tiles">
            if let Some((href, detail)) = reading_position(app.language()) {
                <a class="learn" id="go-on" {href}>{ label(&texts::LEARN, &detail) }</a>
            }
            { page(texts::INTERVIEW_FOLDER, &texts::INTERVIEW, &texts::INTERVIEW_INVITATION) }
            { page(texts::COURSE_FOLDER, &texts::COURSE, &texts::COURSE_INVITATION) }
            <a class="browse" href={format!("#{}", address::FRONT)} data-jump="scenarios">
                { label(&texts::BROWSE, &texts::scenario_count()) }
            </a>
            <a class="write" href={format!("#{}", program::PATH)}>{ label(&texts::CHECK_DESIGN, &texts::PLAYGROUND_INVITATION) }</a>
            <a class="check" href={format!("#{}", address::HISTORY)}>{ label(&texts::CHECK_HISTORY, &texts::HISTORY_QUESTION) }</a>
        </div>
    }
}
