//! The front page: a headline beside a finished run, three entry points, and the topics. `crates/site/src/front.rs` writes
//! the same layout as static HTML.

use super::contents::Contents;
use super::opened::{CHAPTER, Opened};
use super::subjects::{beginning, chapter};
use crate::ui::breaking::popover::Popover;
use crate::ui::breaking::targets::FLOW_ID;
use crate::ui::context::Laboratory;
use crate::ui::following::{Draw, Part};
use crate::ui::icon::{self, icon};
use crate::ui::player::caption::caption;
use crate::ui::player::keys;
use crate::ui::views::flow::Flow;
use faultline::protocols::subjects::numbered;
use faultline::say;
use faultline::scenario::front::{self as texts, VARIANTS, Variant};
use faultline::state::{Action, address, words};
use faultline::text::{Language, Text};
use yew::prelude::*;

/// The front page. It lists scenarios once all chunks have loaded.
pub fn front(laboratory: &Laboratory, has_all: bool) -> Html {
    html! {
        <main class="page front">
            <div class="hero">
                <Part draw={Draw::Still(laboratory.clone(), pitch)} />
                { live(laboratory) }
            </div>
            <Part draw={Draw::Still(laboratory.clone(), tiles)} />
            <Contents language={laboratory.language()} act={laboratory.act.clone()} unfolded={laboratory.state.unfolded}
                {has_all} />
        </main>
    }
}

fn pitch(laboratory: &Laboratory) -> Html {
    html! {
        <div class="pitch">
            <h1 class="question">
                { for texts::HEADLINE.iter().map(|part| html! { <span>{ laboratory.words(part) }</span> }) }
            </h1>
            <p>{ laboratory.words(&texts::PITCH) }</p>
            <a class="button first" id="try" href={address::of_entry(VARIANTS[0].id)}>{ laboratory.words(&texts::CALL_TO_ACTION) }</a>
            <small>{ laboratory.words(&texts::FINE_PRINT) }</small>
        </div>
    }
}

/// The run. Injecting a fault opens it on its own page.
fn live(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    let is_shown = |variant: &Variant| bench.entry.is_some_and(|entry| entry.0.id == variant.id);
    let title = VARIANTS.iter().find(|variant| is_shown(variant)).map(|variant| laboratory.words(&variant.title));
    let button = |variant: &Variant| {
        let id = variant.id;
        let onclick = laboratory.act.on(move |_: MouseEvent| Action::FrontScenario(id));
        html! { <button {id} aria-pressed={is_shown(variant).to_string()} {onclick}>{ laboratory.words(&variant.name) }</button> }
    };
    html! {
        <section class="live">
            <header>
                <h2>{ title }</h2>
                <small>{ laboratory.words(&texts::CLICK_HINT) }</small>
                <div class="variants">{ for VARIANTS.iter().map(button) }</div>
            </header>
            <div id={FLOW_ID} class="flow" tabindex="0" role="group" aria-label={laboratory.words(&words::FLOW)}
                aria-describedby="flow-keys" onkeydown={keys::on_flow(laboratory)}>
                <Flow stage={laboratory.stage()} breaking={false} />
            </div>
            <p id="flow-keys" class="unseen">{ laboratory.words(&words::FLOW_HINT) }</p>
            <div class="go">{ play_button(laboratory) }{ caption(laboratory) }</div>
            if bench.popover.is_some() { <Popover laboratory={laboratory.clone()} /> }
        </section>
    }
}

fn play_button(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    let (name, sign, action) = if bench.playing {
        (words::PAUSE, icon::PAUSE, Action::Pause)
    } else if bench.is_played() {
        (texts::REPLAY, icon::REPLAY, Action::Play)
    } else {
        (words::PLAY, icon::PLAY, Action::Play)
    };
    let onclick = laboratory.act.on(move |_: MouseEvent| action.clone());
    html! { <button class="button" id="play" {onclick}>{ icon(sign) }<span>{ laboratory.words(&name) }</span></button> }
}

/// The URL and the label of what the visitor opened last, or of the first subject.
fn reading_position(language: Language) -> Option<(String, Text)> {
    let opened = Opened::stored();
    let Some((last, (_, subject))) = opened.last().zip(opened.last_subject()) else {
        return numbered().next().map(|(_, subject)| (beginning(subject, language), texts::start(subject)));
    };
    let href = match last.starts_with(CHAPTER) {
        true => chapter(subject, language).map_or_else(|| beginning(subject, language), |page| page + "#continue"),
        false => address::of_entry(last),
    };
    let name = &subject.name;
    Some((href, say!("Continue: {name}", "接着读：{}", name.zh)))
}

fn tiles(laboratory: &Laboratory) -> Html {
    let label = |title: &Text, detail: &Text| {
        html! { <><b>{ laboratory.words(title) }</b><small>{ laboratory.words(detail) }</small></> }
    };
    html! {
        <div class="tiles">
            if let Some((href, detail)) = reading_position(laboratory.language()) {
                <a class="learn" id="go-on" {href}>{ label(&texts::LEARN, &detail) }</a>
            }
            <a class="browse" href={format!("#{}", address::FRONT)} data-jump="scenarios">
                { label(&texts::BROWSE, &texts::scenario_count()) }
            </a>
            <a class="check" href={format!("#{}", address::HISTORY)}>{ label(&texts::CHECK_HISTORY, &texts::HISTORY_QUESTION) }</a>
        </div>
    }
}
