//! The editor of Live: the embed itself, beside its nodes, controls and tries.

mod controls;
mod nodes;
mod tries;

use super::Editing;
use super::field::Field;
use crate::ui::live::{Live, Look};
use faultline_figure::composition::change::Change;
use faultline_figure::edits::FigureEdit;
use faultline_figure::edits::encoding::TEXT_MAX;
use faultline_protocol::Values;
use faultline_state::Action;
use faultline_state::live::Command;
use faultline_text::{Text, say};
use yew::prelude::*;

const HINT: Text = Text::new(
    "This is the embed as readers get it. Drag a node to move it, or focus it and press the arrow keys.",
    "这就是读者看到的嵌入效果。拖动节点可调整位置，也可以选中节点后按方向键。",
);
const RECORDING_HINT: Text = Text::new(
    "Recording. Press buttons, or select a node or a message to inject a fault. Pause to find the moment.",
    "正在录制。点按钮，或点选节点、消息来注入故障。可以先暂停，找准时机。",
);

/// While a try is recorded: the settings from before that.
pub(super) type Recorder = UseStateHandle<Option<Values>>;

pub(super) fn preview(editing: &Editing, recorder: &Recorder) -> Html {
    let app = &editing.app;
    let mover = editing.clone();
    let on_grid = Callback::from(move |lanes| drop(mover.apply(&[FigureEdit::Compose(Change::Grid(lanes))])));
    let (look, hint) =
        if recorder.is_some() { (Look::Recording, RECORDING_HINT) } else { (Look::Preview(on_grid), HINT) };

    html! {
        <>
            <p class="small muted">{ app.text(&hint) }</p>
            <div class={classes!("live-stage", if recorder.is_some() { "figure-recording" } else { "figure-preview" })}>
                <Live key={u8::from(recorder.is_some())} app={app.clone()} {look} />
            </div>
            if recorder.is_some() { { tries::stop_buttons(editing, recorder) } } else { { played(editing) } }
        </>
    }
}

/// Closing the editor would lose a recording, so Escape leads to the button that keeps it.
pub(super) fn on_key(recorder: &Recorder) -> Callback<KeyboardEvent> {
    let is_recording = recorder.is_some();
    Callback::from(move |event: KeyboardEvent| {
        if is_recording && event.key() == "Escape" && !event.default_prevented() {
            event.prevent_default();
            crate::ui::environment::focus(tries::STOP_ID);
        }
    })
}

pub(super) fn panel(editing: &Editing, recorder: &Recorder) -> Html {
    let run = &editing.app.state.player.run;
    if let Some(problem) = run.description_problem() {
        let remove = Text::new("Remove that part", "删除这一项");
        return html! {
            <div class="figure-form" role="alert">
                <p>{ editing.app.text(&problem.text) }</p>
                { button(editing, "figure-repair", &remove, Change::RemoveLine(problem.line)) }
            </div>
        };
    }

    html! {
        <fieldset class="composer" disabled={recorder.is_some()}>
            { nodes::view(editing) }
            { controls::view(editing) }
            { tries::view(editing, recorder) }
        </fieldset>
    }
}

/// What the author has played is part of the link, and every reader would see it replayed.
fn played(editing: &Editing) -> Option<Html> {
    let run = &editing.app.state.player.run;
    let count =
        run.scenario.faults.len().saturating_sub(faultline_figure::composition::blank(&run.scenario).faults.len());
    if count == 0 || !run.composition().listed_tries().is_empty() {
        return None;
    }

    let sentence =
        say!("The figure replays what has been played here (inputs: {count}).", "这张图会重放已有的 {count} 次操作。");
    let handler = editing.clone();
    let onclick = move |_| handler.then(Action::Live(Command::StartBlank));
    Some(html! {
        <p class="small muted figure-played">
            { editing.app.text(&sentence) }
            <button class="button" id="figure-clear" {onclick}>{ editing.app.text(&Text::new("Clear them", "清除")) }</button>
        </p>
    })
}

fn section(editing: &Editing, name: &Text, contents: Html) -> Html {
    html! { <section><h3>{ editing.app.text(name) }</h3>{ contents }</section> }
}

/// A callback that makes one change.
fn changing<Event: 'static>(editing: &Editing, change: Change) -> Callback<Event> {
    let editing = editing.clone();
    Callback::from(move |_| drop(editing.apply(&[FigureEdit::Compose(change.clone())])))
}

fn button(editing: &Editing, id: &str, name: &Text, change: Change) -> Html {
    html! { <button class="button" id={id.to_owned()} onclick={changing(editing, change)}>{ editing.app.text(name) }</button> }
}

fn field(editing: &Editing, id: String, name: Text, value: &Text, change: Callback<Text, Change>) -> Html {
    let changes = move |text| vec![FigureEdit::Compose(change.emit(text))];
    html! { <Field key={id.clone()} editing={editing.clone()} id={id.clone()} {name} value={value.clone()} most={TEXT_MAX} {changes} /> }
}
