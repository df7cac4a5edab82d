//! The actions on a run: the run's faults, suggestions, the search, and the buttons that open a drawer.

use super::drawer::Drawer;
use super::suggestions::Suggestions;
use crate::ui::context::AppContext;
use crate::ui::environment;
use crate::ui::exploring::counterexample::CounterexampleActions;
use crate::ui::exploring::default_search::ShowResult;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::icon::{self, icon};
use crate::ui::playground::source::SOURCE_ID;
use faultline_figure::composition::ControlKind;
use faultline_scenario::link::Picture;
use faultline_scenario::words::Words;
use faultline_sim::fault::Fault;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::SubmittedTask;
use faultline_state::{Action, ScenarioEdit, Section, words};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// How many chips fit. The count of further faults takes the place of one, and Settings lists them all.
const CHIPS_MAX: usize = 2;

const HINT: Text = Text::new("Click any node or arrow to add a fault", "点击节点或箭头即可注入故障");

pub fn actions(app: &AppContext) -> Html {
    let may_edit = !app.state.frame.read_only;
    let is_document = app.state.is_document();
    let is_counterexample = app.state.player.saved_run.is_some();
    html! {
        <div class="actions">
            if is_counterexample {
                <CounterexampleActions app={app.clone()} />
            } else {
                if !is_document { { fault_chips(app) } }
                if may_edit { <Suggestions app={app.clone()} /> }
            }
            if app.state.default_search().is_some() {
                <ShowResult app={app.clone()} />
            } else if may_edit && !is_counterexample && app.state.player.run.scenario.schedule.is_none() {
                // A search places faults in time, which an interleaving does not have.
                { default_search(app) }
            }
            if !is_document { { source_button(app) } }
            { for [Drawer::Actions, Drawer::Settings].map(|drawer| drawer.button(app)) }
            if !is_document {
                { Drawer::Legend.button(app) }
            } else if may_edit && app.state.diagram() == Picture::Steps {
                <small class="hint">{ app.text(&HINT) }</small>
            }
        </div>
    }
}

/// Scrolls to a catalogue program's source. A phone has no room for it, and the source directly follows this row.
fn source_button(app: &AppContext) -> Option<Html> {
    let scenario = &app.state.player.run.scenario;
    scenario.protocol.source().filter(|_| scenario.own_source().is_none() && !app.breakpoint.is_phone())?;

    let name = app.text(&words::SOURCE);
    let onclick = |_| environment::go_to(SOURCE_ID);
    Some(
        html! { <button class="button" id="show-source" aria-label={name.clone()} title={name} {onclick}>{ icon(icon::CODE) }</button> },
    )
}

fn fault_chips(app: &AppContext) -> Html {
    let run = &app.state.player.run;
    let may_edit = !app.state.frame.read_only;
    let faults = &run.scenario.faults;
    let words = Words::new(run.scenario.protocol, &run.topology);
    let chip = |(index, fault): (usize, &Fault)| {
        let fault = words.fault(fault);
        let label = app.text(&say!("Remove: {fault}", "移除：{fault:#}"));
        let dispatcher = app.dispatcher.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            dispatcher.emit(Action::Change(ScenarioEdit::Remove(index)));
            environment::focus(FLOW_ID);
        });
        html! {
            <span class="fault-chip" title={app.text(&fault)}>
                { icon(icon::FAULT) }<span>{ app.text(&fault) }</span>
                if may_edit { <button class="quiet" aria-label={label} {onclick}>{ icon(icon::CLOSE) }</button> }
            </span>
        }
    };
    let shown = if faults.len() > CHIPS_MAX { CHIPS_MAX - 1 } else { faults.len() };
    let more = faults.len() - shown;
    let list_all = app.dispatcher.on(|_: MouseEvent| Action::Open(Some(Section::Faults)));
    let takes_taps = app.state.diagram() != Picture::Subject
        && (!app.state.is_composed() || app.state.player.run.composition().has(&ControlKind::Tap));
    html! {
        <div class="fault-chips">
            { for faults.iter().enumerate().take(shown).map(chip) }
            if more > 0 {
                <button class="quiet" onclick={list_all}>{ app.text(&say!("+{more} more", "另有 {more} 个")) }</button>
            }
            if may_edit && faults.len() < CHIPS_MAX && takes_taps { <small>{ app.text(&HINT) }</small> }
        </div>
    }
}

/// This renders in the initial load, so it must call nothing in `ui::exploring`, which loads later.
fn default_search(app: &AppContext) -> Html {
    let dispatcher = app.dispatcher.clone();
    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        Action::Explore(Command::Ask(Box::new(SubmittedTask::default_search(&dispatcher.state().player, None))))
    });
    html! {
        <button class="button" id="default-search" {onclick}>
            { icon(icon::SEARCH) }<span>{ app.text(&words::FIND_FAILURE) }</span>
            <span class="short">{ app.text(&words::FIND_FAILURE_SHORT) }</span>
        </button>
    }
}
