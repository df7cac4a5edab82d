//! The form that edits the assumptions. A change is part of the design, so it is searched again.

use crate::ui::context::{AppContext, AppProps};
use crate::ui::draft::{Draft, DraftHandle, field, time};
use faultline_protocol::Clocks;
use faultline_scenario::Scenario;
use faultline_scenario::assumed::{Assumed, CLOCKS, FAULTS_MAX, in_force};
use faultline_scenario::words::Words;
use faultline_sim::time::Span;
use faultline_sim::trace::NodeId;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::design::own_run;
use faultline_state::{Action, ScenarioEdit, words};
use faultline_text::Text;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

fn assume(assumed: Assumed) -> Action {
    Action::Change(ScenarioEdit::Assume(assumed))
}

#[component]
pub fn AssumptionsForm(AppProps { app }: &AppProps) -> Html {
    let draft = use_state_eq(Draft::default);
    let (run, _) = own_run(&app.state.player);
    let Scenario { protocol, values, faults, .. } = &run.scenario;
    let topology = &run.topology;
    let now = in_force(&run.scenario, topology);
    let words = Words::new(*protocol, topology);

    let nodes = (0..topology.nodes.len() as u8).map(NodeId);
    let nodes = nodes.map(|node| (topology.name(node), topology.display_name(node), now.reliable.contains(&node)));
    let excluded = protocol.assumptions(values, topology).excluded.into_iter();
    let excluded = excluded.map(|key| (key, words.custom_fault(key, &[]), !now.excluded.contains(&key)));
    let counts = |assumed: fn(u8) -> Assumed, chosen: u8| {
        let number = |count: u8| faultline_protocol::card::literal(count);
        (0..=FAULTS_MAX).map(|count| (number(count), assumed(count), count == chosen)).collect()
    };
    let clocks = CLOCKS.map(|(_, clocks)| (clocks_name(clocks), Assumed::Clocks(clocks), clocks == now.clocks));
    html! {
        <details class="assumptions">
            <summary>{ app.text(&Text::new("Edit the assumptions", "修改假设")) }</summary>
            { select(app, "assume-faults", Text::new("Faults in one run, at most", "每次运行的故障数上限"), counts(Assumed::Faults, now.faults)) }
            { select(app, "assume-stops", Text::new("Nodes that may stay down", "可以一直宕机的节点数"), counts(Assumed::Stops, now.stops)) }
            { select(app, "assume-clocks", Text::new("Clocks", "时钟"), clocks.into()) }
            { limit(app, &draft, "assume-max-pause", Text::new("Longest pause", "停顿时长上限"), now.pause_max, Assumed::PauseMax) }
            { limit(app, &draft, "assume-max-delay", Text::new("Longest delay or partition", "延迟或分区时长上限"), now.delay_max, Assumed::DelayMax) }
            { limit(app, &draft, "assume-max-downtime", Text::new("Longest downtime", "宕机时长上限"), now.downtime_max, Assumed::DowntimeMax) }
            { checkboxes(app, Text::new("Nodes that never crash or pause", "不会宕机或停顿的节点"), nodes.collect(), Assumed::Reliable) }
            { checkboxes(app, Text::new("Also inject", "额外注入的故障"), excluded.collect(), Assumed::Also) }
            if !faults.is_empty() {
                { remove_own_faults(app, Some("remove-own-faults")) }
            }
        </details>
    }
}

/// The button that searches again without the faults of the user's own run.
pub fn remove_own_faults(app: &AppContext, id: Option<&'static str>) -> Html {
    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::Explore(Command::Return));
        dispatcher.emit(Action::Change(ScenarioEdit::Faults(Vec::new())));
    });
    html! { <button class="button" {id} {onclick}>{ app.text(&words::SEARCH_WITHOUT_FAULTS) }</button> }
}

fn clocks_name(clocks: Clocks) -> Text {
    match clocks {
        Clocks::Unreliable => Text::new("can jump and drift", "会跳变和漂移"),
        Clocks::BoundedDrift => Text::new("can jump; drift at most 1%", "会跳变，漂移不超过 1%"),
        Clocks::Synchronized => Text::new("are synchronized", "是同步的"),
    }
}

/// Each option has a label, its assumption, and whether it is chosen.
fn select(app: &AppContext, id: &'static str, label: Text, options: Vec<(Text, Assumed, bool)>) -> Html {
    // A changed `<select>` ignores `selected`, so the keys replace the options after an undo.
    let option = |(name, _, selected): &(Text, Assumed, bool)| {
        html! { <option key={format!("{name}{selected}")} selected={*selected}>{ app.text(name) }</option> }
    };
    let drawn = options.iter().map(option).collect::<Html>();
    let dispatcher = app.dispatcher.clone();
    let onchange = Callback::from(move |event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        if let Some((_, assumed, _)) = usize::try_from(index).ok().and_then(|index| options.get(index)) {
            dispatcher.emit(assume(assumed.clone()));
        }
    });
    html! { <label>{ app.text(&label) }<select class="field" {id} {onchange}>{ drawn }</select></label> }
}

/// A duration, or nothing for no limit.
fn limit(
    app: &AppContext,
    draft: &DraftHandle,
    id: &'static str,
    label: Text,
    now: Option<Span>,
    assumed: fn(Option<Span>) -> Assumed,
) -> Html {
    let dispatcher = app.dispatcher.clone();
    let apply = Callback::from(move |text: String| {
        let Ok(most) = (!text.is_empty()).then(|| time(&text).parse()).transpose() else {
            return Some(Text::new(
                "Enter a duration such as 500 ms or 20 s, or leave it empty for no limit.",
                "请填写时长，例如 500 ms 或 20 s；留空表示不限。",
            ));
        };
        dispatcher.emit(assume(assumed(most)));
        None
    });
    let input = field(draft, id, now.map(|most| most.to_string()).unwrap_or_default(), apply);
    html! {
        <>
            <label>
                { app.text(&label) }
                <input class="field" {id} value={input.text} oninput={input.oninput} onchange={input.onchange} autocomplete="off"
                    placeholder={app.text(&Text::new("no limit", "不限"))} aria-invalid={input.error.is_some().to_string()} />
            </label>
            if let Some(error) = input.error { <p class="wrong" role="alert">{ app.text(&error) }</p> }
        </>
    }
}

/// Each item has a key, a label, and whether it is checked.
fn checkboxes(
    app: &AppContext,
    legend: Text,
    items: Vec<(&'static str, Text, bool)>,
    assumed: fn(Vec<&'static str>) -> Assumed,
) -> Html {
    let checkbox = |(toggled, name, checked): &(&str, Text, bool)| {
        let keys: Vec<_> =
            items.iter().filter(|(key, _, is_on)| *is_on != (key == toggled)).map(|item| item.0).collect();
        let onchange = app.dispatcher.on(move |_: Event| assume(assumed(keys.clone())));
        html! { <label><input type="checkbox" checked={*checked} {onchange} />{ app.text(name) }</label> }
    };
    html! {
        if !items.is_empty() {
            <fieldset class="choices"><legend>{ app.text(&legend) }</legend>{ for items.iter().map(checkbox) }</fieldset>
        }
    }
}
