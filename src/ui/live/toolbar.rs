//! The system's operations, followed by the buttons that restart a node and partition the network. Each keeps its place
//! when it is disabled or renamed, so that a click never misses.

use super::{Message, Mode, Parts};
use crate::ui::context::AppContext;
use faultline_figure::live::{Choice, Input, Tool};
use faultline_index::subjects::subject_of;
use faultline_state::address;
use faultline_state::live::words;
use faultline_text::Text;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// About what fits one line of a phone's button, in either language.
const VALUE_BYTES_MAX: usize = 14;

pub(super) fn tool_id(index: usize) -> String {
    format!("tool-{index}")
}

pub(super) fn view(parts: &Parts) -> Html {
    let toolbar = parts.playback.toolbar();
    let [recovery, partition] = match parts.mode {
        Mode::Picking(side) => {
            let split = Input::partition(&parts.app.state.player.run, side).map(Message::Apply);
            [(words::CANCEL, Some(Message::Dismiss)), (words::SPLIT, split)]
        }
        _ => [
            toolbar.recovery.as_ref().map_or((words::RESTART, None), offer),
            toolbar.heal.as_ref().map_or((words::PARTITION, Some(Message::PickSide)), offer),
        ],
    };

    let class = classes!("live-tools", matches!(parts.mode, Mode::Picking(_)).then_some("picking"));
    html! {
        <div {class} role="group" aria-label={parts.app.text(&words::OPERATIONS)}>
            { own(parts) }
            // An embed has no room for a button that cannot be pressed.
            if recovery.1.is_some() || !parts.app.state.frame.embedded { { button(parts, "recover".to_owned(), recovery, None) } }
            { button(parts, "partition".to_owned(), partition, None) }
            { sandbox_link(parts.app) }
        </div>
    }
}

pub(super) fn own(parts: &Parts) -> Html {
    parts.playback.toolbar().tools.iter().enumerate().map(|(index, own)| tool(parts, index, own)).collect()
}

fn offer(choice: &Choice) -> (Text, Option<Message>) {
    (choice.name.clone(), choice.input.clone().map(Message::Apply))
}

/// A scenario has a scripted workload, so the buttons that send requests are in its protocol's sandbox.
fn sandbox_link(app: &AppContext) -> Option<Html> {
    let player = &app.state.player;
    if player.is_sandbox() || app.state.frame.embedded {
        return None;
    }

    let of_subject = player.scenario_spec.and_then(|spec| subject_of(spec.0.id)?.1.sandbox);
    let id = of_subject.or_else(|| Some(player.run.scenario.protocol.sandboxes().first()?.spec.id))?;
    Some(html! { <a class="button" href={address::of_scenario(id)}>{ app.text(&words::OPEN_SANDBOX) }</a> })
}

fn tool(parts: &Parts, index: usize, tool: &Tool) -> Html {
    let message = match tool {
        Tool::Key(name, first) => return key_field(parts, index, name, first),
        Tool::Slider(..) => return slider(parts, index, tool),
        Tool::Button(choice) => choice.input.clone().map(Message::Apply),
        _ if tool.is_enabled() => Some(Message::OpenTool(index)),
        _ => None,
    };
    button(parts, tool_id(index), (tool.name().clone(), message), Some(tool))
}

/// A disabled button would lose the focus, so one without a message is only marked as such.
fn button(parts: &Parts, id: String, (name, message): (Text, Option<Message>), tool: Option<&Tool>) -> Html {
    let value = tool.and_then(Tool::value).map(|value| parts.app.text(value));
    let has_menu = tool.is_some_and(|tool| !matches!(tool, Tool::Button(_)));
    // A long value takes both lines, and says itself what it is of.
    let is_long = value.as_ref().is_some_and(|value| value.len() > VALUE_BYTES_MAX);
    // A user's name for a node may need more than the usual width.
    let has_new_name = parts.app.state.player.run.topology.renamed.iter().any(|(_, it)| name.en.contains(&*it.en));
    html! {
        <button class={classes!("button", tool.map(|_| "own"), is_long.then_some("long"), has_new_name.then_some("renamed"))} {id} title={value.clone()} aria-haspopup={has_menu.then_some("dialog")}
            aria-disabled={message.is_none().then_some("true")} onclick={parts.on_click(message.clone())}>
            <span>{ parts.app.text(&name) }</span>
            if let Some(value) = value { <b>{ value }</b> }
        </button>
    }
}

fn key_field(parts: &Parts, index: usize, name: &Text, first: &str) -> Html {
    let oninput = parts
        .link
        .callback(|event: InputEvent| Message::LookUp(event.target_unchecked_into::<HtmlInputElement>().value()));
    html! {
        <label class="key">
            <span>{ parts.app.text(name) }</span>
            <input class="field" id={tool_id(index)} maxlength="64" autocomplete="off" autocapitalize="off" spellcheck="false"
                placeholder={parts.app.text(&Text::new("type one", "输入试试"))} value={parts.typed_key.unwrap_or(first).to_owned()}
                {oninput} onkeydown={|event: KeyboardEvent| event.stop_propagation()} />
        </label>
    }
}

fn slider(parts: &Parts, index: usize, tool: &Tool) -> Html {
    let choices = tool.choices().to_vec();
    let current = choices.iter().position(|choice| choice.input.is_none()).unwrap_or(0);
    let max = choices.len().saturating_sub(1).to_string();
    let value = tool.value().map(|value| parts.app.text(value));
    let oninput = parts.link.batch_callback(move |event: InputEvent| {
        let chosen = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize;
        choices.get(chosen)?.input.clone().map(Message::Apply)
    });

    html! {
        <label>
            <b aria-hidden="true">{ value.clone() }</b><span>{ parts.app.text(tool.name()) }</span>
            <input type="range" id={tool_id(index)} {max} value={current.to_string()} aria-valuetext={value}
                disabled={!tool.is_enabled()} {oninput} />
        </label>
    }
}
