//! The actions on a run: the scenario's top suggestions as buttons, and the full list grouped by purpose. An applied
//! suggestion keeps its row, with Undo next to it.

use super::drawer::Drawer;
use crate::ui::context::{AppContext, AppProps};
use crate::ui::faults::targets;
use crate::ui::icon::{self, icon};
use crate::ui::presenting::present;
use crate::ui::scheduler::{Cost, Priority};
use crate::ui::{environment, scheduler};
use faultline_state::breaking::offers::{Offer, offers};
use faultline_state::breaking::purpose::{self, Purpose, Trial};
use faultline_state::scheduling::Command;
use faultline_state::{Action, ScenarioEdit, Section, partial_run, words};
use faultline_text::Text;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// How many suggestions have a button under the picture; the style sheet hides those without room.
const BUTTONS_MAX: usize = 3;
/// The search is a document's third.
const DOCUMENT_BUTTONS_MAX: usize = 2;

/// Undo, then the scenario's own suggestions, fixes first. The box keeps its size while they are evaluated.
#[component]
pub fn Suggestions(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let mut offers = use_trials(app).map(|trials| offers(player, &trials)).unwrap_or_default();
    let suggestions = player.scenario_spec.map_or(&[][..], |spec| spec.0.suggestions);
    offers.retain(|offer| suggestions.iter().any(|suggestion| suggestion.name == offer.name));
    let (fixes, others): (Vec<_>, Vec<_>) = offers.iter().partition(|offer| offer.purpose == Purpose::Fix);
    // The icon waits until the suggestion has been tried on this run. Green is kept for a fix that survives the search.
    let is_tried = purpose::is_tried(player);
    let is_document = app.state.is_document();
    let open = fixes.into_iter().chain(others).filter(|offer| offer.change.is_some());
    let buttons = open.enumerate().filter_map(|(index, offer)| {
        let is_fix = is_tried && offer.purpose == Purpose::Fix;
        let class = classes!("button", is_fix.then_some("fixes-run"), (is_document && index == 0).then_some("first"));
        offer_button(app, offer, class, is_fix.then(|| icon(icon::FIX)))
    });
    let undo = player.history.next_undo().map(|edit| {
        let title = app.text(edit);
        let onclick = app.dispatcher.on(|_: MouseEvent| Action::Undo);
        html! { <button class="button" id="undo" {title} {onclick}>{ icon(icon::UNDO) }<span>{ app.text(&words::UNDO) }</span></button> }
    });
    let most = if is_document { DOCUMENT_BUTTONS_MAX } else { BUTTONS_MAX };
    html! { <div class="suggestions">{ for undo.into_iter().chain(buttons).take(most) }</div> }
}

/// The full list of actions.
#[component]
pub fn ActionList(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let trials = use_trials(app);
    // Show nothing until the purposes are known, so that rows do not move.
    let Some(trials) = trials else { return Html::default() };
    let read_only = app.state.frame.read_only;
    let offers = if read_only { Vec::new() } else { offers(player, &trials) };
    let last = player.history.next_undo();
    let group = |purpose: Purpose| {
        let of_purpose = offers.iter().filter(|offer| offer.purpose == purpose);
        let mut rows: Vec<Html> = of_purpose.map(|offer| suggestion_row(app, offer, last)).collect();
        rows.extend(common_actions(app, purpose));
        if rows.is_empty() {
            return Html::default();
        }
        html! {
            <section class={classes!("group", class(purpose))}>
                <h3>{ app.text(&purpose.title()) }</h3>
                <ul>{ for rows.into_iter().map(|row| html! { <li>{ row }</li> }) }</ul>
            </section>
        }
    };
    html! {
        <div class="choices" role="group" aria-label={app.text(&words::CHOICES)}>
            { for Purpose::ALL.map(group) }
            if app.state.is_document() { { viewing(app) } }
        </div>
    }
}

/// What the other layouts have as buttons around the picture.
fn viewing(app: &AppContext) -> Html {
    let dispatcher = app.dispatcher.clone();
    let open_legend = Callback::from(move |_: MouseEvent| Drawer::Legend.toggle(&dispatcher, true));
    let dispatcher = app.dispatcher.clone();
    let fill_screen = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::ActionList(false));
        present(&dispatcher, false);
    });
    html! {
        <section class="group">
            <h3>{ app.text(&Text::new("View", "查看")) }</h3>
            <ul>
                <li><button class="row muted" id="open-legend" onclick={open_legend}><span>{ app.text(&words::LEGEND) }</span></button></li>
                <li><button class="row muted" id="full-screen" onclick={fill_screen}><span>{ app.text(&words::FULL_SCREEN) }</span></button></li>
            </ul>
        </section>
    }
}

fn class(purpose: Purpose) -> &'static str {
    match purpose {
        Purpose::Break => "to-break",
        Purpose::Fix => "to-fix",
        Purpose::WhatIf => "what-if",
        Purpose::Ask => "to-ask",
        Purpose::Compare => "to-compare",
    }
}

/// The debounce delay for evaluating the suggestions again: dragging a slider makes many edits.
const REGROUP_DELAY_MS: u32 = 120;

/// The effect of each suggestion on the current run; `None` until the first evaluation.
#[hook]
fn use_trials(app: &AppContext) -> Option<Rc<[Trial]>> {
    let player = &app.state.player;
    let known = purpose::known(player);
    let slot = *use_memo((), |()| scheduler::slot());
    let found = use_force_update();
    let dispatcher = app.dispatcher.clone();
    let is_known = known.is_some();
    let is_current = purpose::is_current(player);
    // A playhead that keeps moving postpones the trials that depend on it.
    let outdated_at = (!is_current && !player.playing).then_some(player.cursor);
    use_effect_with((player.run.clone(), is_current, outdated_at), move |_| {
        let evaluate = move || {
            scheduler::schedule(Priority::Detail, Cost::Renders, slot, move || {
                let state = dispatcher.state();
                // Both the buttons and the list schedule this.
                if !purpose::is_current(&state.player) {
                    purpose::find_out(&state.player);
                }
                found.force_update();
                false
            });
        };
        let mut waiting = None;
        if !is_known {
            evaluate();
        } else if !is_current {
            waiting = Some(Timeout::new(REGROUP_DELAY_MS, evaluate));
        }
        move || {
            drop(waiting);
            scheduler::cancel(slot);
        }
    });
    known
}

/// A suggestion's row. If it has been applied and was the last edit, it offers Undo.
fn suggestion_row(app: &AppContext, offer: &Offer, last: Option<&Text>) -> Html {
    offer_button(app, offer, classes!("row"), None).unwrap_or_else(|| {
        let undo = app.dispatcher.on(|_: MouseEvent| Action::Undo);
        html! {
            <span class="row done">
                <span>{ app.text(&offer.name) }</span>
                if last == Some(&offer.name) {
                    <button class="quiet undo" onclick={undo}>{ icon(icon::UNDO) }<span>{ app.text(&words::UNDO) }</span></button>
                }
            </span>
        }
    })
}

/// Applies a suggestion, and previews it on hover or focus. `None` if it is already applied.
fn offer_button(app: &AppContext, offer: &Offer, class: Classes, sign: Option<Html>) -> Option<Html> {
    let change = offer.change.clone()?;
    let name = app.text(&offer.name);
    let needs = if let ScenarioEdit::Protocol(protocol) = &change { Some(protocol.id()) } else { None };
    let tried = change.clone();
    let title = offer.name.clone();
    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::Try(title.clone(), tried.clone()));
        // The button goes away, and the result is in the picture.
        environment::focus(targets::FLOW_ID);
    });
    let focused = change.clone();
    let onfocus = app.dispatcher.on(move |_: FocusEvent| Action::Preview(Some(focused.clone())));
    let onpointerenter = app.dispatcher.on(move |_: PointerEvent| Action::Preview(Some(change.clone())));
    let onpointerleave = app.dispatcher.on(|_: PointerEvent| Action::Preview(None));
    let onblur = app.dispatcher.on(|_: FocusEvent| Action::Preview(None));
    Some(html! {
        <button {class} title={name.clone()} data-needs={needs} {onclick} {onpointerenter} {onpointerleave} {onfocus} {onblur}>
            { sign }<span>{ name }</span>
        </button>
    })
}

/// The actions available for every run.
fn common_actions(app: &AppContext, purpose: Purpose) -> Vec<Html> {
    let state = &app.state;
    let may_change = !state.frame.read_only;
    match purpose {
        Purpose::Break if may_change => vec![fault_menu_button(app), draw_fault(app)],
        // An untimed run has no times at which to schedule events.
        Purpose::Ask if may_change => {
            let in_time = state.player.run.scenario.schedule.is_none();
            let what_next = in_time.then(|| next_event_button(app));
            what_next.into_iter().chain([section_button(app, Section::Explore, &words::SEARCH_OTHERWISE)]).collect()
        }
        Purpose::Compare => vec![section_button(app, Section::Compare, &words::SIDE_BY_SIDE)],
        _ => Vec::new(),
    }
}

const WHAT_NEXT: Text = Text::new("What can happen next?", "接下来可能发生什么？");

/// Manual scheduling needs a complete, timed run that was simulated on the main thread.
fn can_schedule(app: &AppContext) -> bool {
    let run = &app.state.player.run;
    !app.state.frame.read_only && run.scenario.schedule.is_none() && !run.is_remote() && !partial_run::is_begun(run)
}

/// The action that opens the list of enabled events.
fn next_event_button(app: &AppContext) -> Html {
    if !can_schedule(app) {
        return Html::default();
    }
    let onclick = app.dispatcher.on(|_: MouseEvent| Action::Choose(Command::Open));
    html! { <button class="row" id="what-next" {onclick}><span>{ app.text(&WHAT_NEXT) }</span></button> }
}

/// Opens the fault menu at the playhead.
fn fault_menu_button(app: &AppContext) -> Html {
    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::ActionList(false));
        dispatcher.emit(Action::Point(targets::at_selection(&dispatcher.state().player)));
    });
    html! { <button class="row muted" id="something-else" {onclick}><span>{ app.text(&words::SOMETHING_ELSE) }</span></button> }
}

/// Makes touch drags draw faults instead of scrolling.
fn draw_fault(app: &AppContext) -> Html {
    let breaking = app.state.player.breaking;
    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::ActionList(false));
        dispatcher.emit(Action::Break(!breaking));
    });
    html! {
        <button class="row muted touch" id="break" aria-pressed={breaking.to_string()} {onclick}>
            <span>{ app.text(&words::DRAW_FAULT) }</span>
        </button>
    }
}

/// Opens and focuses a section below the run.
fn section_button(app: &AppContext, section: Section, name: &Text) -> Html {
    let open = app.state.player.section == Some(section);
    let dispatcher = app.dispatcher.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::ActionList(false));
        dispatcher.emit(Action::Open((!open).then_some(section)));
        environment::focus_when_rendered(SECTION_ID);
    });
    html! {
        <button class="row muted" id={format!("open-{}", section.key())} aria-expanded={open.to_string()} {onclick}>
            <span>{ app.text(name) }</span>
        </button>
    }
}

/// The ID of the open section below the run.
pub const SECTION_ID: &str = "section";
