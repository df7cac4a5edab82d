//! A composed figure: its picture and what its author has listed. An embed adds one link to the whole run.

use super::transport::Transport;
use super::{Message, Parts, commentary, guide, is_editable, toolbar};
use crate::ui::embedding::full_page_link;
use crate::ui::player::picture_switch::picture_switch;
use faultline_figure::ShownRun;
use faultline_figure::composition::ControlKind;
use faultline_figure::live::{Outcome, Status};
use faultline_picture::live::Stage;
use faultline_state::Action;
use faultline_state::live::{Command, words};
use faultline_text::{Language, Text};
use yew::prelude::*;

pub const COMPOSED_ID: &str = "composed";

/// The second picture is that of the run beside it.
pub(super) fn view(parts: &Parts, [own, second]: [Html; 2], transport: &Transport) -> Html {
    let app = parts.app;
    let run = &app.state.player.run;
    let composition = run.composition();
    let written = |text: Option<&Text>| text.map(|text| app.text(text)).filter(|text| !text.is_empty());
    let beside = parts.playback.beside();
    let current_try = parts.playback.current_try();

    // A page has its own heading, and a slide its own title.
    let title = written(run.edited_title()).filter(|_| parts.is_alone);
    let caption = written(run.edited_caption()).filter(|_| parts.is_alone || app.state.stage.is_some());
    let is_at_limit = matches!(parts.playback.status(), Status::AtLimit);

    let order = beside.map(|beside| if beside.is_first { "is-pair second-first" } else { "is-pair" });
    html! {
        <>
            <header>
                if let Some(title) = title {
                    <h1>{ title }</h1>
                } else if app.state.frame.embedded {
                    <h1 class="unseen">{ app.text(&app.state.player.title()) }</h1>
                }
                if !parts.tries().is_empty() { { guide::tabs(parts) } }
                if let Some(caption) = caption { <p>{ caption }</p> }
            </header>
            <div class={classes!("live-sides", order)}>
                <div>
                    { beside.map(|beside| side(parts, &beside.labels[0], parts.playback.status(), parts.playback.outcome())) }
                    { own }
                </div>
                <div hidden={beside.is_none()}>
                    { beside.map(|beside| side(parts, &beside.labels[1], beside.status(), parts.playback.outcome_beside().as_ref())) }
                    <div class="live-picture" role="group" aria-label={app.text(&words::PICTURE)}>{ second }</div>
                </div>
            </div>
            if let Some(index) = current_try {
                { guide::view(parts, index) }
            } else {
                if composition.has(&ControlKind::Narration) { { commentary::narration(parts) } }
                if is_at_limit { { restart(parts) } } else if has_tools(parts) { { tools(parts) } }
            }
            if composition.has(&ControlKind::Scrubber) { { transport.plain(parts) } }
            <footer>
                <div role="status">
                    if current_try.is_none() && beside.is_none() { { verdict(parts, parts.playback.status()) } }
                </div>
                if parts.is_alone {
                    { full_page_link(app) }
                // A sandbox has the switch in its header.
                } else if app.state.stage.is_none() && !app.state.player.is_sandbox() {
                    { picture_switch(app) }
                }
            </footer>
        </>
    }
}

/// Whether there is anything to do outside a try.
pub(super) fn has_tools(parts: &Parts) -> bool {
    let has_reset = parts.app.state.player.run.composition().has(&ControlKind::Reset);
    is_editable(parts.app) && (has_reset || !parts.playback.toolbar().tools.is_empty())
}

fn tools(parts: &Parts) -> Html {
    let controls = &parts.app.state.player.run.composition().controls;
    let reset = controls.iter().find(|control| control.kind == ControlKind::Reset).map(|control| {
        let onclick = parts.on_click(Some(Message::Dispatch(Action::Live(Command::StartOver))));
        html! { <button class="button" id="start-over" {onclick}>{ parts.app.text(&control.name) }</button> }
    });
    html! {
        <div class="live-tools" role="group" aria-label={parts.app.text(&words::OPERATIONS)}>
            { toolbar::own(parts) }
            { reset }
        </div>
    }
}

/// At its limit a run takes no more input, whichever controls its author has listed.
fn restart(parts: &Parts) -> Html {
    let onclick = parts.on_click(Some(Message::Dispatch(Action::Live(Command::StartOver))));
    html! {
        <div class="live-tools">
            <button class="button suggested" id="start-over" {onclick}>{ parts.app.text(&words::START_OVER) }</button>
        </div>
    }
}

/// A try's outcome stands with the run that it is about.
fn side(parts: &Parts, label: &Text, status: Status, outcome: Option<&Outcome>) -> Html {
    // What else fails in a try is said with its outcome.
    let about = parts.playback.current_try().and_then(|index| parts.tries().get(index)?.property);
    let is_aside = matches!(status, Status::Violated(property) if about.is_some_and(|about| about != property.id));
    let line = match outcome {
        Some(outcome) => Some(guide::outcome_line(parts, outcome)),
        None if is_aside => None,
        None => verdict(parts, status),
    };
    html! { <div class="live-side" role="status"><b>{ parts.app.text(label) }</b>{ line }</div> }
}

/// Nothing while all is well. A system that waits for the reader's first request is not stuck.
fn verdict(parts: &Parts, status: Status) -> Option<Html> {
    match status {
        Status::Healthy => None,
        Status::Stuck(_) if parts.app.state.player.run.scenario.faults.is_empty() => None,
        _ => Some(commentary::headline(parts, commentary::look_of(status), &status.text(), Html::default())),
    }
}

/// For a host that cannot wait for the figure to measure itself. The rows are those of `static/live.css`.
pub fn estimated_height(run: &ShownRun, width: f64, language: Language) -> f64 {
    const ROW_PX: f64 = 48.0;
    const GUIDE_PX: f64 = 140.0;
    const TOOL_PX: f64 = 130.0;
    let composition = run.composition();
    let picture = match (composition.has_pair(), width >= 560.0) {
        (false, _) => Stage::height(run, width, language),
        (true, true) => Stage::height(run, width / 2.0, language) + ROW_PX,
        (true, false) => 2.0 * (Stage::height(run, width, language) + ROW_PX),
    };

    let has_tries = !composition.listed_tries().is_empty();
    let texts = [run.edited_title(), run.edited_caption()].into_iter().flatten().filter(|text| **text != Text::NONE);
    let parts =
        [ControlKind::Narration, ControlKind::Scrubber].into_iter().filter(|kind| composition.has(kind)).count();
    let tools = ((composition.controls.len() - parts) as f64 * TOOL_PX / width).ceil() * ROW_PX;
    let rows = 1 + texts.count() + parts + usize::from(has_tries);
    picture + rows as f64 * ROW_PX + if has_tries { tools.max(GUIDE_PX) } else { tools }
}
