//! The editor of Live: the embed itself, beside its nodes, controls and tries.

mod controls;
mod nodes;
mod tries;

use super::Editing;
use super::field::Field;
use crate::ui::live::{Live, Look};
use faultline_figure::composition::blank;
use faultline_figure::composition::change::Change;
use faultline_figure::edits::FigureEdit;
use faultline_figure::edits::encoding::TEXT_MAX;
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

pub(super) fn preview(editing: &Editing) -> Html {
    let app = &editing.app;
    let is_recording = app.state.player.recording.is_some();
    let mover = editing.clone();
    let on_grid = Callback::from(move |lanes| drop(mover.apply(&[FigureEdit::Compose(Change::Grid(lanes))])));
    let (look, hint) = if is_recording { (Look::Recording, RECORDING_HINT) } else { (Look::Preview(on_grid), HINT) };

    html! {
        <>
            <p class="small muted">{ app.text(&hint) }</p>
            <div class={classes!("live-stage", if is_recording { "figure-recording" } else { "figure-preview" })}>
                <Live key={u8::from(is_recording)} app={app.clone()} {look} />
            </div>
            if is_recording { { tries::stop_buttons(editing) } } else { { played(editing) } }
        </>
    }
}

/// Closing the editor would lose a recording, so Escape leads to the button that keeps it.
pub(super) fn on_key(is_recording: bool) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if is_recording && event.key() == "Escape" && !event.default_prevented() {
            event.prevent_default();
            crate::ui::environment::focus(tries::STOP_ID);
        }
    })
}

pub(super) fn panel(editing: &Editing) -> Html {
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
        <fieldset class="composer" disabled={editing.app.state.player.recording.is_some()}>
            { nodes::view(editing) }
            { controls::view(editing) }
            { tries::view(editing) }
        </fieldset>
    }
}

/// What the author has played is part of the link, and every reader would see it replayed. The tries start from it.
fn played(editing: &Editing) -> Option<Html> {
    let run = &editing.app.state.player.run;
    let has_tries = run.composition().has_own_tries();
    let own = if has_tries { run.composition().rewound(&run.scenario) } else { run.scenario.clone() };
    let usual = blank(&run.scenario).faults;
    let count = own.faults.iter().filter(|fault| !usual.contains(fault)).count();
    if count == 0 || (!has_tries && !run.composition().listed_tries().is_empty()) {
        return None;
    }

    let sentence = if has_tries {
        say!(
            "Each try starts from what was played before (inputs: {count}).",
            "每个实验都从已有的 {count} 次操作之后开始。"
        )
    } else {
        say!("The figure replays what has been played here (inputs: {count}).", "这张图会重放已有的 {count} 次操作。")
    };
    let handler = editing.clone();
    let onclick = move |_| {
        handler.then(Action::Live(Command::StartBlank));
        if has_tries {
            handler.apply(&[FigureEdit::Compose(Change::ClearInputs)]);
        }
    };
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
