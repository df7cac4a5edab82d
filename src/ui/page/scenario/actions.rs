//! The row under the stage: the run's faults, suggestions, the search, and the buttons that open a drawer.

use super::choices::Suggestions;
use super::drawer::Drawer;
use crate::ui::breaking::targets::FLOW_ID;
use crate::ui::context::Laboratory;
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use faultline::say;
use faultline::scenario::words::Words;
use faultline::sim::fault::Fault;
use faultline::state::exploring::command::Command;
use faultline::state::exploring::inquiry::Asked;
use faultline::state::{Action, Change, Section, words};
use faultline::text::Text;
use yew::prelude::*;

/// Further faults are counted; Settings lists them all.
const CHIPS_MAX: usize = 2;

const HINT: Text = Text::new("Click any node or arrow to add a fault", "点击节点或箭头即可注入故障");

pub fn actions(laboratory: &Laboratory) -> Html {
    let may_edit = !laboratory.state.frame.read_only;
    html! {
        <div class="actions">
            { fault_chips(laboratory) }
            if may_edit {
                <Suggestions laboratory={laboratory.clone()} />
                // A search places faults in time, which an interleaving does not have.
                if laboratory.state.bench.run.scenario.schedule.is_none() { { default_search(laboratory) } }
            }
            { for [Drawer::Actions, Drawer::Settings, Drawer::Legend].map(|drawer| drawer.button(laboratory)) }
        </div>
    }
}

fn fault_chips(laboratory: &Laboratory) -> Html {
    let run = &laboratory.state.bench.run;
    let may_edit = !laboratory.state.frame.read_only;
    let (faults, words) = (&run.scenario.faults, Words::new(run.scenario.protocol, &run.topology));
    let chip = |(index, fault): (usize, &Fault)| {
        let fault = words.fault(fault);
        let label = laboratory.words(&say!("Remove: {fault}", "移除：{}", fault.zh));
        let act = laboratory.act.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            act.emit(Action::Change(Change::Remove(index)));
            environment::focus(FLOW_ID);
        });
        html! {
            <span class="fault-chip" title={laboratory.words(&fault)}>
                { icon(icon::FAULT) }<span>{ laboratory.words(&fault) }</span>
                if may_edit { <button class="quiet" aria-label={label} {onclick}>{ icon(icon::CLOSE) }</button> }
            </span>
        }
    };
    let more = faults.len().saturating_sub(CHIPS_MAX);
    let list_all = laboratory.act.on(|_: MouseEvent| Action::Open(Some(Section::Faults)));
    html! {
        <div class="fault-chips">
            { for faults.iter().enumerate().take(CHIPS_MAX).map(chip) }
            if more > 0 {
                <button class="quiet" onclick={list_all}>{ laboratory.words(&say!("+{more} more", "另有 {more} 个")) }</button>
            }
            if may_edit && faults.len() < CHIPS_MAX { <small>{ laboratory.words(&HINT) }</small> }
        </div>
    }
}

/// It is drawn with the first run, so it must call nothing of `ui::exploring`, which loads later.
fn default_search(laboratory: &Laboratory) -> Html {
    let act = laboratory.act.clone();
    let onclick = laboratory.act.on(move |_: MouseEvent| {
        Action::Explore(Command::Ask(Box::new(Asked::default_search(&act.state().bench, None))))
    });
    html! {
        <button class="button" id="default-search" {onclick}>
            { icon(icon::SEARCH) }<span>{ laboratory.words(&words::FIND_FAILURE) }</span>
        </button>
    }
}
