//! The playback controls: previous, play and next, and the timeline with the scrubber. An embed has its few tools there too.

use super::picture_switch::picture_switch;
use super::scrubber::use_scrubber;
use super::speed::speeds;
use crate::ui::context::{AppContext, AppProps};
use crate::ui::deferred::{Content, Deferred};
use crate::ui::embedding;
use crate::ui::exploring::strip::strip;
use crate::ui::icon::{self, icon};
use crate::ui::presenting::present;
use faultline_picture::axis::Scale;
use faultline_scenario::link::Picture;
use faultline_scenario::words::instant;
use faultline_state::player::PlaybackState;
use faultline_state::{Action, Move, words};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// An icon button whose name is also its tooltip.
fn button(app: &AppContext, name: &Text, sign: &'static str, enabled: bool, action: Action) -> Html {
    let name = app.text(name);
    let onclick = app.dispatcher.on(move |_: MouseEvent| action.clone());
    html! {
        <button class="quiet" aria-label={name.clone()} title={name} disabled={!enabled} {onclick}>{ icon(sign) }</button>
    }
}

/// The play button's label, icon and action. `again` is its label at the end of the run.
pub fn play(playback: PlaybackState, again: Text) -> (Text, &'static str, Action) {
    match (playback.playing, playback.at_end) {
        (true, _) => (words::PAUSE, icon::PAUSE, Action::Pause),
        (false, true) => (again, icon::REPLAY, Action::Play),
        (false, false) => (words::PLAY, icon::PLAY, Action::Play),
    }
}

/// Previous key step, play, next key step.
pub fn transport(app: &AppContext) -> Html {
    let playback = app.state.player.playback_state();
    let PlaybackState { at_start, at_end, .. } = playback;
    let (name, sign, action) = play(playback, words::AGAIN);
    let name = app.text(&name);
    let onclick = app.dispatcher.on(move |_: MouseEvent| action.clone());
    html! {
        <div class="transport" role="group" aria-label={app.text(&words::TRANSPORT)}>
            { button(app, &words::PREVIOUS_KEY_EVENT, icon::BACK, !at_start, Action::Move(Move::PreviousKeyEvent)) }
            <button class="button first" id="play" aria-label={name.clone()} {onclick}>{ icon(sign) }<span>{ name }</span></button>
            { button(app, &words::NEXT_KEY_EVENT, icon::ON, !at_end, Action::Move(Move::NextKeyEvent)) }
        </div>
    }
}

/// The position and the scrubber. They follow a drag at once; the rest of the page updates later.
#[component]
pub fn Timeline(AppProps { app }: &AppProps) -> Html {
    let state = &app.state;
    let run = &state.player.run;
    let event = app.playhead.dragged_to().unwrap_or(state.player.cursor);
    let scrubber = use_scrubber(app, event);
    let number = event + 1;
    let count = run.len();
    let mut position = app.text(&say!("Event {number} of {count}", "事件 {number} / {count}"));
    // An interleaving has an order but no times.
    if run.scenario.schedule.is_none() {
        position += &format!(" · {}", instant(run.trace.event(event).at));
    }
    // A sandbox has the switch in its header. Another embed needs it only to return to Live.
    let has_switch =
        !state.player.is_sandbox() && (!state.frame.embedded || state.player.suited_picture == Picture::Live);
    html! {
        <div class="time">
            <span class="now"><span>{ position }</span></span>
            <div class="rails">
                { scrubber }
                if state.strip.is_some() { { strip(app) } }
            </div>
            if has_switch { <Deferred content={Content::Static(app.clone(), picture_switch)} /> }
            // A phone presents from the Share dialog.
            if !state.frame.embedded && !app.breakpoint.is_phone() { { full_screen(app) } }
        </div>
    }
}

/// What an embed has in place of the page's actions.
pub fn embed_tools(app: &AppContext) -> Html {
    html! {
        <div class="embed-tools">
            <Deferred content={Content::Static(app.clone(), switches)} />
            { embedding::full_page_link(app) }
        </div>
    }
}

/// The playback speed and the time scale.
pub fn pace(app: &AppContext) -> Html {
    html! {
        <p class="pace">
            <label>{ app.text(&words::SPEED) }{ " " }{ speeds(app) }</label>
            { scale_switch(app) }
        </p>
    }
}

/// An embed's speed and editing controls.
fn switches(app: &AppContext) -> Html {
    html! {
        <>
            { speeds(app) }
            { embedding::restore_button(app) }
            if !app.state.frame.read_only { { editing(app) } }
        </>
    }
}

/// Starts presentation mode.
fn full_screen(app: &AppContext) -> Html {
    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| present(&dispatcher, false));
    let name = app.text(&words::FULL_SCREEN);
    html! {
        <button class="quiet" id="full-screen" aria-label={name.clone()} title={name} {onclick}>{ icon(icon::FULL_SCREEN) }</button>
    }
}

fn scale_switch(app: &AppContext) -> Html {
    let is_true = app.state.player.axis.scale() == Scale::True;
    let onclick =
        app.dispatcher.on(move |_: MouseEvent| Action::Scale(if is_true { Scale::Folded } else { Scale::True }));
    html! {
        <button class="button" aria-pressed={is_true.to_string()} {onclick}
            title={app.text(&words::TRUE_SCALE_HINT)}>
            { app.text(&words::TRUE_SCALE) }
        </button>
    }
}

/// Undo, redo, and the toggle for drawing faults by touch.
fn editing(app: &AppContext) -> Html {
    let player = &app.state.player;
    let named = |word: &Text, edit: Option<&Text>| match edit {
        Some(edit) => {
            let en = &word.en;
            let zh = &word.zh;
            say!("{en}: {edit}", "{zh}：{edit:#}")
        }
        None => word.clone(),
    };
    let undo = player.history.next_undo();
    let redo = player.history.next_redo();
    let breaking = player.breaking;
    let onclick = app.dispatcher.on(move |_: MouseEvent| Action::Break(!breaking));
    html! {
        <>
            { button(app, &named(&words::UNDO, undo), icon::UNDO, undo.is_some(), Action::Undo) }
            <span class="redo">
                { button(app, &named(&words::REDO, redo), icon::REDO, redo.is_some(), Action::Redo) }
            </span>
            <button class="quiet touch" id="break" aria-pressed={breaking.to_string()} {onclick}
                aria-label={app.text(&words::BREAK)} title={app.text(&words::BREAK_HINT)}>
                { icon(icon::BREAK) }
            </button>
        </>
    }
}
