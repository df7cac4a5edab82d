//! The playback controls: previous, play and next, and the timeline with the scrubber. An embed has its few tools there too.

use super::scrubber::use_scrubber;
use crate::ui::context::{Laboratory, LaboratoryProps};
use crate::ui::embedding;
use crate::ui::exploring::strip::strip;
use crate::ui::following::{Draw, Part};
use crate::ui::icon::{self, icon};
use crate::ui::presenting::present;
use faultline::picture::axis::Scale;
use faultline::say;
use faultline::scenario::words::instant;
use faultline::state::bench::Standing;
use faultline::state::{Action, Move, Speed, words};
use faultline::text::Text;
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// A button with a sign; its name is its tooltip too.
fn button(laboratory: &Laboratory, name: &Text, sign: &'static str, enabled: bool, action: Action) -> Html {
    let name = laboratory.words(name);
    let onclick = laboratory.act.on(move |_: MouseEvent| action.clone());
    html! {
        <button class="quiet" aria-label={name.clone()} title={name} disabled={!enabled} {onclick}>{ icon(sign) }</button>
    }
}

/// What the play button is where the pen stands so: its name, its sign and what it does. At the end its name is `again`.
pub fn play(standing: Standing, again: Text) -> (Text, &'static str, Action) {
    match (standing.playing, standing.at_end) {
        (true, _) => (words::PAUSE, icon::PAUSE, Action::Pause),
        (false, true) => (again, icon::REPLAY, Action::Play),
        (false, false) => (words::PLAY, icon::PLAY, Action::Play),
    }
}

/// Previous key step, play, next key step.
pub fn transport(laboratory: &Laboratory) -> Html {
    let standing = laboratory.state.bench.standing();
    let Standing { at_start, at_end, .. } = standing;
    let (name, sign, action) = play(standing, words::AGAIN);
    let name = laboratory.words(&name);
    let onclick = laboratory.act.on(move |_: MouseEvent| action.clone());
    html! {
        <div class="transport" role="group" aria-label={laboratory.words(&words::TRANSPORT)}>
            { button(laboratory, &words::PREVIOUS_BEAT, icon::BACK, !at_start, Action::Move(Move::PreviousBeat)) }
            <button class="button first" id="play" aria-label={name.clone()} {onclick}>{ icon(sign) }<span>{ name }</span></button>
            { button(laboratory, &words::NEXT_BEAT, icon::ON, !at_end, Action::Move(Move::NextBeat)) }
        </div>
    }
}

/// The position and the scrubber. They follow a drag at once; the rest of the page is told later.
#[component]
pub fn Timeline(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let state = &laboratory.state;
    let run = &state.bench.run;
    let event = laboratory.pen.led().unwrap_or(state.bench.cursor);
    let scrubber = use_scrubber(laboratory, event);
    let (number, count) = (event + 1, run.len());
    let mut position = laboratory.words(&say!("Event {number} of {count}", "事件 {number} / {count}"));
    // An interleaving has an order but no times.
    if run.scenario.schedule.is_none() {
        position += &format!(" · {}", instant(run.trace.event(event).at));
    }
    html! {
        <div class="time">
            <span class="now"><span>{ position }</span></span>
            <div class="rails">
                { scrubber }
                if state.strip.is_some() { { strip(laboratory) } }
            </div>
            // A phone presents from the Share dialog.
            if !state.frame.embedded && !laboratory.breadth.is_phone() { { full_screen(laboratory) } }
        </div>
    }
}

/// What an embed has in place of the page's actions.
pub fn embed_tools(laboratory: &Laboratory) -> Html {
    html! {
        <div class="embed-tools">
            <Part draw={Draw::Still(laboratory.clone(), switches)} />
            { embedding::way_out(laboratory) }
        </div>
    }
}

/// How fast the run plays, and on which scale it is drawn.
pub fn pace(laboratory: &Laboratory) -> Html {
    html! {
        <p class="pace">
            <label>{ laboratory.words(&words::SPEED) }{ " " }{ speeds(laboratory) }</label>
            { scale_switch(laboratory) }
        </p>
    }
}

/// What is chosen in a frame, and what is done to the run.
fn switches(laboratory: &Laboratory) -> Html {
    html! {
        <>
            { speeds(laboratory) }
            { embedding::restore_button(laboratory) }
            if !laboratory.state.frame.read_only { { editing(laboratory) } }
        </>
    }
}

/// Puts the run on the stage.
fn full_screen(laboratory: &Laboratory) -> Html {
    let act = laboratory.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| present(&act, false));
    let name = laboratory.words(&words::FULL_SCREEN);
    html! {
        <button class="quiet" id="full-screen" aria-label={name.clone()} title={name} {onclick}>{ icon(icon::FULL_SCREEN) }</button>
    }
}

fn speeds(laboratory: &Laboratory) -> Html {
    let now = laboratory.state.bench.speed;
    let onchange = laboratory.act.on(|event: Event| {
        let value = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
        Action::Speed(value.and_then(|select| select.value().parse().ok()).map_or(Speed::NORMAL, Speed))
    });
    html! {
        <select class="field wide" aria-label={laboratory.words(&words::SPEED)} {onchange}>
            { for Speed::ALL.iter().map(|speed| html! {
                <option value={speed.0.to_string()} selected={*speed == now}>
                    { times(*speed) }
                </option>
            }) }
        </select>
    }
}

/// How many times as fast: 0.25×, 0.5×, 1×.
fn times(speed: Speed) -> String {
    let number = format!("{}.{:02}", speed.0 / 100, speed.0 % 100);
    format!("{}×", number.trim_end_matches('0').trim_end_matches('.'))
}

fn scale_switch(laboratory: &Laboratory) -> Html {
    let is_true = laboratory.state.bench.axis.scale() == Scale::True;
    let onclick =
        laboratory.act.on(move |_: MouseEvent| Action::Scale(if is_true { Scale::Folded } else { Scale::True }));
    html! {
        <button class="button" aria-pressed={is_true.to_string()} {onclick}
            title={laboratory.words(&words::TRUE_SCALE_HINT)}>
            { laboratory.words(&words::TRUE_SCALE) }
        </button>
    }
}

/// Undo, redo, and the switch that lets touch draw.
fn editing(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    let named = |word: &Text, edit: Option<&Text>| match edit {
        Some(edit) => {
            let (en, zh) = (&word.en, &word.zh);
            say!("{en}: {edit}", "{zh}：{}", edit.zh)
        }
        None => word.clone(),
    };
    let (undo, redo) = (bench.history.next_undo(), bench.history.next_redo());
    let breaking = bench.breaking;
    let onclick = laboratory.act.on(move |_: MouseEvent| Action::Break(!breaking));
    html! {
        <>
            { button(laboratory, &named(&words::UNDO, undo), icon::UNDO, undo.is_some(), Action::Undo) }
            <span class="redo">
                { button(laboratory, &named(&words::REDO, redo), icon::REDO, redo.is_some(), Action::Redo) }
            </span>
            <button class="quiet touch" id="break" aria-pressed={breaking.to_string()} {onclick}
                aria-label={laboratory.words(&words::BREAK)} title={laboratory.words(&words::BREAK_HINT)}>
                { icon(icon::BREAK) }
            </button>
        </>
    }
}
