//! The front page: a headline beside a sandbox, the entry points, and the topics. `crates/site/src/front.rs` writes
//! the same layout as static HTML.

use super::bar::href;
use super::contents::Contents;
use super::subjects::{beginning, chapter};
use super::visited::Visited;
use crate::ui::context::AppContext;
use crate::ui::deferred::{Content, Deferred};
use crate::ui::environment;
use crate::ui::live::Live;
use faultline_header::{Entry, TOOLS};
use faultline_index::front as texts;
use faultline_text::say;
use faultline_text::{Language, Text};
use yew::prelude::*;

/// The front page. It lists scenarios once all chunks have loaded.
pub fn front(app: &AppContext, has_all_chunks: bool) -> Html {
    html! {
        <main class="page front">
            <div class="hero">
                <Deferred content={Content::Static(app.clone(), pitch)} />
                { live(app) }
            </div>
            <Deferred content={Content::Static(app.clone(), path)} />
            <Contents language={app.language()} dispatcher={app.dispatcher.clone()} unfolded={app.state.unfolded}
                {has_all_chunks} />
            <Deferred content={Content::Static(app.clone(), tools)} />
        </main>
    }
}

fn pitch(app: &AppContext) -> Html {
    // The build writes the source's URL, if it was given one.
    let source = environment::element("faultline-source").and_then(|meta| meta.get_attribute("content"));
    let source = source.filter(|url| !url.is_empty());
    // A build without static pages has no interview path.
    let path = environment::page_of(texts::INTERVIEW_FOLDER, app.language());
    html! {
        <div class="pitch">
            <h1 class="question">
                { for texts::HEADLINE.iter().map(|part| html! { <span>{ app.text(part) }</span> }) }
            </h1>
            <p>{ app.text(&texts::PITCH) }</p>
            if let Some(href) = path { <a class="button first" id="try" {href}>{ app.text(&texts::CALL_TO_ACTION) }</a> }
            <small>
                <span>{ app.text(&texts::FINE_PRINT) }</span>
                if let Some(href) = source { <a {href}>{ app.text(&texts::SOURCE) }</a> }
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

/// The parts of the interview path, each of which leads to its first stop.
fn path(app: &AppContext) -> Html {
    let Some(page) = environment::page_of(texts::INTERVIEW_FOLDER, app.language()) else { return Html::default() };
    let link = |part: &texts::Part| {
        let href = [&*page, "#", part.stops.first()?].concat();
        Some(
            html! { <li><a {href}><b>{ app.text(&part.title) }</b><small>{ app.text(&texts::stop_count(part)) }</small></a></li> },
        )
    };
    html! {
        <section class="path">
            <header>
                <h2>{ app.text(&texts::INTERVIEW) }</h2><small>{ app.text(&texts::INTERVIEW_INVITATION) }</small>
                if let Some((href, label)) = reading_position(app.language()) { <a id="go-on" {href}>{ app.text(&label) }</a> }
            </header>
            <ol>{ for texts::PARTS.iter().filter_map(link) }</ol>
        </section>
    }
}

/// The URL and the label of the chapter to go on with.
fn reading_position(language: Language) -> Option<(String, Text)> {
    let (_, subject) = Visited::stored().current_subject()?;
    let href = chapter(subject, language).map_or_else(|| beginning(subject, language), |page| page + "#continue");
    let name = &subject.name;
    Some((href, say!("Continue: {name}", "接着读：{name:#}")))
}

fn tools(app: &AppContext) -> Html {
    let item = |(Entry { name, target }, purpose): &(Entry, Text)| {
        let href = href(*target, app.language())?;
        Some(html! { <li><a {href}>{ app.text(name) }</a><small>{ app.text(purpose) }</small></li> })
    };
    html! {
        <section class="tool-list">
            <h2>{ app.text(&texts::TOOLS) }</h2>
            <ul>{ for TOOLS.iter().filter_map(item) }</ul>
        </section>
    }
}
