//! The front page: a headline beside a guided demo, three ways in, and the topics. `crates/site/src/front.rs` writes
//! the same layout as static HTML.
//!
//! The demo is the first try of the sandbox `FRONT_SANDBOX` (`crates/state/src/address/mod.rs`), whose last try leads
//! to the first stop of the interview path. The ways in come with links to the next unread stop and the last chapter.
//! `faultline-header` has them, the menu and the tools, and `crates/index/src/front.rs` has the other texts.
//!
//! A phone lists only the groups of topics until one is opened. Only listed scenarios are simulated, in slices, for
//! their thumbnails. `tests/catalogue/subjects.rs` checks that every protocol is reachable.
//!
//! Until the app has loaded, `static/boot.js` records clicks and typing, and then replays them. It also scrolls for
//! section links, because the URL's fragment holds the app's state.

use super::bar::{href, jump};
use super::contents::Contents;
use super::subjects::{beginning, chapter};
use super::visited::Visited;
use crate::ui::context::AppContext;
use crate::ui::deferred::{Content, Deferred};
use crate::ui::environment;
use crate::ui::live;
use faultline_header::{Entry, TOOLS, WAYS};
use faultline_index::front as texts;
use faultline_text::say;
use faultline_text::{Language, Text};
use yew::prelude::*;

const NEXT_STOP: Text = Text::new("Continue at your next unread question", "接着学下一道没读过的题");

pub fn front(app: &AppContext) -> Html {
    html! {
        <main class="page front">
            <div class="hero">
                <Deferred content={Content::Static(app.clone(), pitch)} />
                { live(app) }
            </div>
            <Deferred content={Content::Static(app.clone(), ways)} />
            <Contents language={app.language()} dispatcher={app.dispatcher.clone()} unfolded={app.state.unfolded} />
            <Deferred content={Content::Static(app.clone(), tools)} />
        </main>
    }
}

fn pitch(app: &AppContext) -> Html {
    // The build writes the source's URL, if it was given one.
    let source = environment::element("faultline-source").and_then(|meta| meta.get_attribute("content"));
    let source = source.filter(|url| !url.is_empty());
    html! {
        <div class="pitch">
            <h1 class="question">
                { for texts::HEADLINE.iter().map(|part| html! { <span>{ app.text(part) }</span> }) }
            </h1>
            <p>{ app.text(&texts::PITCH) }</p>
            <small>
                <span>{ app.text(&texts::FINE_PRINT) }</span>
                if let Some(href) = source { <a {href}>{ app.text(&texts::SOURCE) }</a> }
            </small>
        </div>
    }
}

/// The guided demo. Explaining a violation opens it on its own page.
fn live(app: &AppContext) -> Html {
    html! {
        <section class="live">
            <h2>{ app.text(&app.state.player.title()) }</h2>
            { live::stage(app) }
        </section>
    }
}

fn ways(app: &AppContext) -> Html {
    html! {
        <div class="ways">
            <ul>{ for WAYS.iter().filter_map(|way| described_link(app, way)) }</ul>
            if let Some(href) = Visited::stored().next_stop(app.language()) { <a id="next-stop" {href}>{ app.text(&NEXT_STOP) }</a> }
            if let Some((href, label)) = reading_position(app.language()) { <a id="go-on" {href}>{ app.text(&label) }</a> }
        </div>
    }
}

/// `None` for a static page that this build of the site lacks.
fn described_link(app: &AppContext, (Entry { name, target }, purpose): &(Entry, Text)) -> Option<Html> {
    let href = href(*target, app.language())?;
    Some(
        html! { <li><a {href} data-jump={jump(*target)}>{ app.text(name) }</a><small>{ app.text(purpose) }</small></li> },
    )
}

/// The URL and the label of the chapter to go on with.
fn reading_position(language: Language) -> Option<(String, Text)> {
    let (_, subject) = Visited::stored().current_subject()?;
    let href = chapter(subject, language).map_or_else(|| beginning(subject, language), |page| page + "#continue");
    let name = &subject.name;
    Some((href, say!("Continue: {name}", "接着读：{name:#}")))
}

fn tools(app: &AppContext) -> Html {
    html! {
        <section class="tool-list">
            <h2>{ app.text(&texts::TOOLS) }</h2>
            <ul>{ for TOOLS.iter().filter_map(|tool| described_link(app, tool)) }</ul>
        </section>
    }
}
