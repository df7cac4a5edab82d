//! The words below the picture in free play: the verdict so far, and the latest events.

use super::{Message, Mode, Parts, is_editable};
use crate::ui::context::AppContext;
use crate::ui::icon::glyph;
use faultline_figure::live::{Caption, Status};
use faultline_scenario::words::instant;
use faultline_state::Action;
use faultline_state::live::{Command, words};
use faultline_state::verdict::PropertyStatus;
use faultline_text::Text;
use yew::prelude::*;

pub(super) fn status(parts: &Parts) -> Html {
    let app = parts.app;
    let status = parts.playback.status();
    let offer = match status {
        Status::Violated(it) | Status::Stuck(it) => Some((words::EXPLAIN, Command::Explain(it.id))),
        Status::AtLimit => Some((words::START_OVER, Command::StartOver)),
        _ => None,
    };

    let button = offer.map(|(name, command)| {
        let onclick = parts.on_click(Some(Message::Dispatch(Action::Live(command))));
        html! { <button class="button" id="explain" {onclick}>{ app.text(&name) }</button> }
    });
    // In a post, nobody has asked yet.
    let is_idle =
        matches!(status, Status::Healthy) && app.state.frame.embedded && !app.state.player.history.is_edited();
    html! {
        <div class="live-verdict" role="status">
            if !is_idle { { headline(parts, look_of(status), &status.text(), button.unwrap_or_default()) } }
        </div>
    }
}

/// A status line's class and its sign.
pub(super) fn look_of(status: Status) -> (&'static str, PropertyStatus) {
    match status {
        Status::Violated(_) => ("is-violated", PropertyStatus::Violated),
        Status::Stuck(_) => ("is-unmet", PropertyStatus::Open),
        Status::AtLimit => ("is-unmet", PropertyStatus::Undecided),
        _ => ("", PropertyStatus::Holds),
    }
}

/// Only the latest event.
pub(super) fn narration(parts: &Parts) -> Html {
    let latest = parts.playback.moment().captions.last().map(|it| caption(parts.app, it));
    html! { <div class="live-captions"><ol aria-label={parts.app.text(&words::RECENT_EVENTS)}>{ latest }</ol></div> }
}

pub(super) fn headline(parts: &Parts, (class, sign): (&'static str, PropertyStatus), text: &Text, aside: Html) -> Html {
    html! { <div class={classes!("live-status", class)}>{ glyph(sign) }<span>{ parts.app.text(text) }</span>{ aside }</div> }
}

/// The newest first. The others are shown on request.
pub(super) fn captions(parts: &Parts) -> Html {
    let app = parts.app;
    let player = &app.state.player;
    let captions = &parts.playback.moment().captions;
    let is_untouched = player.is_sandbox() && captions.last().is_none_or(|last| last.event <= player.plays_from());
    let instruction = match parts.mode {
        Mode::Picking(_) => Some(words::PICK_SIDE),
        _ if player.run.is_remote() => Some(player.scene.narration.clone()),
        _ if is_editable(app) && !app.state.frame.embedded && (is_untouched || captions.is_empty()) => {
            Some(words::TAP_HINT)
        }
        _ => None,
    };

    // Yew reuses elements by key only if every item has one.
    let instruction = instruction.map(|it| html! { <li key="instruction">{ app.text(&it) }</li> });
    let items = instruction.into_iter().chain(captions.iter().rev().map(|it| caption(app, it)));
    html! {
        <div class={classes!("live-captions", parts.shows_events.then_some("is-open"))}>
            <ol aria-label={app.text(&words::RECENT_EVENTS)}>{ items.collect::<Html>() }</ol>
        </div>
    }
}

fn caption(app: &AppContext, Caption { event, at, text, .. }: &Caption) -> Html {
    // An interleaving has no times.
    let time = if app.state.player.run.scenario.schedule.is_none() { Some(instant(*at)) } else { None };
    html! { <li key={*event}><time>{ time }</time>{ app.text(text) }</li> }
}
