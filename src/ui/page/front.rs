//! The front page: a headline beside a sandbox, the entry points, and the topics. `crates/site/src/front.rs` writes
//! the same layout as static HTML.

use super::contents::Contents;
use super::subjects::{beginning, chapter};
use super::visited::Visited;
use crate::ui::context::AppContext;
use crate::ui::deferred::{Content, Deferred};
use crate::ui::environment;
use crate::ui::live::Live;
use faultline::protocols::subjects::numbered;
use faultline::say;
use faultline::scenario::front as texts;
use faultline::scenario::program;
use faultline::state::address;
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
            <a class="button first" id="try" href={address::of_scenario(texts::INVITED_SANDBOX)}>{ app.text(&texts::CALL_TO_ACTION) }</a>
            <small>
                <span>{ app.text(&texts::FINE_PRINT) }</span>
                { for links.into_iter().filter_map(|(href, name)| Some(html! { <a href={href?}>{ app.text(&name) }</a> })) }
            </small>
        </div>
    }
}

/// The sandbox. Explaining a violation opens it on its own page.
fn live(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let hint = player.run.scenario.sandbox().map(|sandbox| app.text(&sandbox.spec.answer));
    html! {
        <section class="live">
            <header><h2>{ app.text(&player.title()) }</h2><small>{ hint }</small></header>
            <div class="live-stage"><Live app={app.clone()} /></div>
        </section>
    }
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
            <a class="sql" href={format!("#{}", address::SQL)}>{ label(&texts::CHECK_SQL, &texts::SQL_INVITATION) }</a>
        </div>
    }
}
