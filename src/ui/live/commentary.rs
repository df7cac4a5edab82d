//! The words around the picture: the verdict so far, and the latest events.

use super::{Message, Mode, Parts, is_editable};
use crate::ui::icon::glyph;
use faultline_scenario::live::{Caption, Status};
use faultline_scenario::words::instant;
use faultline_state::Action;
use faultline_state::live::{Command, words};
use faultline_state::verdict::PropertyStatus;
use faultline_text::say;
use yew::prelude::*;

pub(super) fn status(parts: &Parts) -> Html {
    let app = parts.app;
    let status = parts.playback.status();
    let (class, sign, offer) = match status {
        Status::Violated(it) => {
            ("is-violated", PropertyStatus::Violated, Some((words::EXPLAIN, Command::Explain(it.id))))
        }
        Status::Stuck(it) => ("is-unmet", PropertyStatus::Open, Some((words::EXPLAIN, Command::Explain(it.id)))),
        Status::AtLimit => ("is-unmet", PropertyStatus::Undecided, Some((words::START_OVER, Command::StartOver))),
        _ => ("", PropertyStatus::Holds, None),
    };

    // A fix leads with what it has saved, and gives what still fails second.
    let (class, sign, text, caveat) = match parts.playback.restored() {
        Some(it) => ("is-held", PropertyStatus::Holds, it.says.held.clone(), offer.is_some().then(|| status.text())),
        None => (class, sign, status.text(), None),
    };

    html! {
        <div class={classes!("live-status", class)}>
            { glyph(sign) }
            <span role="status">
                { app.text(&text) }
                if let Some(caveat) = caveat { <small>{ app.text(&say!("Still: {caveat}", "仍然存在：{}", caveat.zh)) }</small> }
            </span>
            if let Some((name, command)) = offer {
                <button class="button" id="explain" onclick={parts.on_click(Some(Message::Dispatch(Action::Live(command))))}>
                    { app.text(&name) }
                </button>
            }
        </div>
    }
}

/// The newest first. A narrow view has room for only that.
pub(super) fn captions(parts: &Parts) -> Html {
    let app = parts.app;
    let player = &app.state.bench;
    let captions = &parts.playback.moment().captions;
    let is_untouched = player.is_sandbox() && captions.last().is_none_or(|last| last.event <= player.plays_from());
    let instruction = match parts.mode {
        Mode::Picking(_) => Some(words::PICK_SIDE),
        _ if parts.playback.current_try().is_some() => None,
        _ if player.run.is_remote() => Some(player.scene.narration.clone()),
        _ => (is_editable(app) && (is_untouched || captions.is_empty())).then_some(words::TAP_HINT),
    };

    let item = |Caption { event, at, text, .. }: &Caption| {
        let time = player.run.scenario.schedule.is_none().then(|| instant(*at));
        html! { <li key={*event}><time>{ time }</time>{ app.text(text) }</li> }
    };
    // Yew reuses elements by key only if every item has one.
    let instruction = instruction.map(|it| html! { <li key="instruction">{ app.text(&it) }</li> });
    let items = instruction.into_iter().chain(captions.iter().rev().map(item));
    html! {
        <div class="live-captions">
            <ol aria-label={app.text(&words::RECENT_EVENTS)}>{ items.collect::<Html>() }</ol>
        </div>
    }
}
