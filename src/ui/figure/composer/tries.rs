//! Recording tries, and writing their sentences.

use super::controls::{Setting, setting_select};
use super::{Editing, field, section};
use crate::ui::environment;
use crate::ui::figure::switches::checkbox;
use faultline_figure::composition::change::{Change, Sentence};
use faultline_figure::composition::{Entry, Recording, Try, TryKind};
use faultline_figure::edits::FigureEdit;
use faultline_figure::live::Guide;
use faultline_state::Action;
use faultline_state::live::{Command, words};
use faultline_text::{Text, say};
use yew::prelude::*;

/// What fits in a phone's row of tabs.
const TRIES_MAX: usize = 5;
pub(super) const STOP_ID: &str = "stop-recording";

pub(super) fn view(editing: &Editing) -> Html {
    let app = &editing.app;
    let run = &app.state.player.run;
    let entries =
        run.stored_edits().and_then(|edits| edits.description.get("try")).map_or(&[][..], |list| &list.entries);
    let tries = run.composition().tries.iter().zip(entries);
    let has_room = entries.len() < TRIES_MAX;
    let ends_broken = tries.clone().next_back().is_some_and(|(last, _)| last.kind == TryKind::Break);

    let on_record = {
        let editing = editing.clone();
        move |_| {
            editing.then(Action::Live(Command::Record));
            gloo::timers::callback::Timeout::new(0, || environment::focus(STOP_ID)).forget();
        }
    };
    let on_remove = {
        let editing = editing.clone();
        move |_| {
            // Or else the steps that the preview has played would become the figure's inputs.
            editing.then(Action::Live(Command::Rewind));
            editing.apply(&[FigureEdit::Compose(Change::RemoveLastTry)]);
        }
    };
    let contents = html! {
        <>
            <>{ for tries.enumerate().map(|(index, (script, entry))| form(editing, index, script, entry)) }</>
            if ends_broken && has_room { <Fix editing={editing.clone()} /> }
            <p class="composer-buttons">
                <button class="button" id="record-try" disabled={!has_room} onclick={on_record}>
                    { app.text(&Text::new("● Record a try", "● 录制实验")) }
                </button>
                if !entries.is_empty() {
                    <button class="button" id="remove-try" onclick={on_remove}>{ app.text(&Text::new("Remove the last", "删除最后一个")) }</button>
                }
            </p>
        </>
    };
    section(editing, &words::TRIES, contents)
}

/// Below the picture, while a try is recorded.
pub(super) fn stop_buttons(editing: &Editing) -> Html {
    let stop = |keeps: bool| {
        let editing = editing.clone();
        move |_: MouseEvent| {
            let player = &editing.app.dispatcher.state().player;
            let Some(start) = &player.recording else { return };
            editing.then(Action::Live(Command::EndRecording));

            // Last, so that Undo removes it.
            if keeps {
                let recording = Recording::of(&player.run, start, player.position().instant);
                editing.apply(&[FigureEdit::Compose(Change::AddTry(recording))]);
            }
            gloo::timers::callback::Timeout::new(0, || environment::focus("record-try")).forget();
        }
    };

    let app = &editing.app;
    html! {
        <p class="composer-buttons">
            <button class="button first" id={STOP_ID} onclick={stop(true)}>{ app.text(&Text::new("■ Stop and keep the try", "■ 停止并保存实验")) }</button>
            <button class="button" id="cancel-recording" onclick={stop(false)}>{ app.text(&words::CANCEL) }</button>
        </p>
    }
}

fn form(editing: &Editing, index: usize, script: &Try, entry: &Entry) -> Html {
    let text = |suffix: &str, name: Text, value: &Text, sentence: Sentence| {
        let on_text = Callback::from(move |text| Change::Word(index, sentence, text));
        field(editing, format!("try-{index}-{suffix}"), name, value, on_text)
    };

    let own = entry.get("step").map_or(&[][..], |list| &list.entries);
    let repeated = script.steps.len().saturating_sub(own.len());
    let mut fields = vec![text("name", Text::new("Name", "名称"), &script.name, Sentence::Name)];
    if let Some(first) = script.steps.first().filter(|_| repeated > 0) {
        fields.push(text(
            "introduction",
            Text::new("Before its steps", "开始时的说明"),
            &first.instruction,
            Sentence::Introduction,
        ));
    }
    let run = &editing.app.state.player.run;
    let guide = Guide::start(run, index);
    for (number, step) in script.steps[repeated..].iter().enumerate() {
        let position = repeated + number + 1;
        let name = match guide.as_ref().and_then(|guide| guide.name_of(run, step)) {
            Some(deed) => say!("Before step {position} ({deed})", "第 {position} 步之前（{}）", deed.zh),
            None => say!("Before step {position}", "第 {position} 步之前"),
        };
        fields.push(text(&format!("step-{number}"), name, &step.instruction, Sentence::Instruction(number)));
    }
    fields.push(text("result", Text::new("Under its outcome", "结果下方的说明"), &script.result, Sentence::Result));

    html! {
        <details class="figure-form" open=true>
            <summary>{ index + 1 }{ "\u{a0}" }{ editing.app.text(&script.name) }</summary>
            { fields.into_iter().collect::<Html>() }
        </details>
    }
}

#[derive(PartialEq, Properties)]
struct FixProps {
    editing: Editing,
}

/// Adds a try that repeats the last one with a setting changed.
#[component]
fn Fix(FixProps { editing }: &FixProps) -> Html {
    let chosen = use_state_eq(|| None::<Setting>);
    let shows_bug = use_state_eq(|| false);
    let on_choose = {
        let chosen = chosen.clone();
        Callback::from(move |setting| chosen.set(setting))
    };
    let on_toggle = {
        let shows_bug = shows_bug.clone();
        Callback::from(move |_| shows_bug.set(!*shows_bug))
    };

    let app = &editing.app;
    // The preview may show another try, with other settings.
    let run = &app.state.player.run;
    let broken = Guide::start(run, run.tries().len().saturating_sub(1));
    let scenario = broken.as_ref().map_or(&run.scenario, |broken| &broken.scenario);
    let onclick = chosen.map(|setting| super::changing(editing, Change::AddFix { setting, shows_bug: *shows_bug }));
    html! {
        <div class="figure-form">
            { setting_select(editing, scenario, "fix-setting", &Text::new("Fix it: the same steps, with", "修复：步骤不变，改为"), *chosen, on_choose) }
            { checkbox(app, "fix-beside".to_owned(), &Text::new("Show the bug beside the fix", "把故障与修复并排显示"), *shows_bug, on_toggle) }
            <p><button class="button" id="add-fix" disabled={onclick.is_none()} {onclick}>{ app.text(&Text::new("Add “Fix it”", "添加“修复”")) }</button></p>
        </div>
    }
}
