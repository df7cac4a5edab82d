//! What can be done with the run: the scenario's best suggestions as buttons, and the list of all actions by purpose. What was
//! chosen stays in its row, with Undo beside it.

use crate::ui::breaking::targets;
use crate::ui::choosing::button::ask_what_next;
use crate::ui::context::{Laboratory, LaboratoryProps};
use crate::ui::frames::{Cost, Priority};
use crate::ui::icon::{self, icon};
use crate::ui::{environment, frames};
use faultline::state::breaking::offers::{Offer, offers};
use faultline::state::breaking::purpose::{self, Purpose};
use faultline::state::{Action, Section, words};
use faultline::text::Text;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// How many suggestions have a button under the picture; the style sheet hides those without room.
const BUTTONS_MAX: usize = 3;

/// Undo, then the scenario's own suggestions, fixes first. The box keeps its size while they are tried.
#[component]
pub fn Suggestions(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let bench = &laboratory.state.bench;
    let mut offers = use_purposes(laboratory).map(|purposes| offers(bench, &purposes)).unwrap_or_default();
    let suggestions = bench.entry.map_or(&[][..], |entry| entry.0.suggestions);
    offers.retain(|offer| suggestions.iter().any(|suggestion| suggestion.name == offer.name));
    let (fixes, others): (Vec<_>, Vec<_>) = offers.iter().partition(|offer| offer.purpose == Purpose::Fix);
    // Green is a claim, so it waits until the suggestion was tried on this very run.
    let is_tried = purpose::is_current(bench);
    let buttons = fixes.into_iter().chain(others).filter_map(|offer| {
        let is_fix = is_tried && offer.purpose == Purpose::Fix;
        let class = if is_fix { "button fix" } else { "button" };
        offer_button(laboratory, offer, class, is_fix.then(|| icon(icon::FIX)))
    });
    let undo = bench.history.next_undo().map(|edit| {
        let title = laboratory.words(edit);
        let onclick = laboratory.act.on(|_: MouseEvent| Action::Undo);
        html! { <button class="button" id="undo" {title} {onclick}>{ icon(icon::UNDO) }<span>{ laboratory.words(&words::UNDO) }</span></button> }
    });
    html! { <div class="suggestions">{ for undo.into_iter().chain(buttons).take(BUTTONS_MAX) }</div> }
}

/// Everything that can be done.
#[component]
pub fn Choices(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let bench = &laboratory.state.bench;
    let purposes = use_purposes(laboratory);
    // Until it is known what each is for nothing is offered: a row that has been read does not move.
    let Some(purposes) = purposes else { return Html::default() };
    let read_only = laboratory.state.frame.read_only;
    let offers = if read_only { Vec::new() } else { offers(bench, &purposes) };
    let last = bench.history.next_undo();
    let group = |purpose: Purpose| {
        let of_purpose = offers.iter().filter(|offer| offer.purpose == purpose);
        let mut rows: Vec<Html> = of_purpose.map(|offer| offered(laboratory, offer, last)).collect();
        rows.extend(always(laboratory, purpose));
        if rows.is_empty() {
            return Html::default();
        }
        html! {
            <section class={classes!("group", class(purpose))}>
                <h3>{ laboratory.words(&purpose.title()) }</h3>
                <ul>{ for rows.into_iter().map(|row| html! { <li>{ row }</li> }) }</ul>
            </section>
        }
    };
    html! { <div class="choices" role="group" aria-label={laboratory.words(&words::CHOICES)}>{ for Purpose::ALL.map(group) }</div> }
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

/// How long after an edit the suggestions are tried again, in milliseconds: a dragged slider makes many edits.
const REGROUP_DELAY_MS: u32 = 120;

/// What the scenario's suggestions do to the run on screen; none until that is first known.
#[hook]
fn use_purposes(laboratory: &Laboratory) -> Option<Rc<[Purpose]>> {
    let bench = &laboratory.state.bench;
    let known = purpose::known(bench);
    let (slot, found) = (*use_memo((), |()| frames::slot()), use_force_update());
    let (act, is_known, is_current) = (laboratory.act.clone(), known.is_some(), purpose::is_current(bench));
    use_effect_with((bench.run.clone(), is_current), move |_| {
        let ask = move || {
            frames::ask(Priority::Detail, Cost::Renders, slot, move || {
                let state = act.state();
                // The buttons and the list both ask.
                if !purpose::is_current(&state.bench) {
                    purpose::find_out(&state.bench);
                }
                found.force_update();
                false
            });
        };
        let mut waiting = None;
        if !is_known {
            ask();
        } else if !is_current {
            waiting = Some(Timeout::new(REGROUP_DELAY_MS, ask));
        }
        move || {
            drop(waiting);
            frames::withdraw(slot);
        }
    });
    known
}

/// A row of the list: an offer, or one that was taken, with Undo if it was the last.
fn offered(laboratory: &Laboratory, offer: &Offer, last: Option<&Text>) -> Html {
    offer_button(laboratory, offer, "row", None).unwrap_or_else(|| {
        let undo = laboratory.act.on(|_: MouseEvent| Action::Undo);
        html! {
            <span class="row done">
                <span>{ laboratory.words(&offer.name) }</span>
                if last == Some(&offer.name) {
                    <button class="quiet undo" onclick={undo}>{ icon(icon::UNDO) }<span>{ laboratory.words(&words::UNDO) }</span></button>
                }
            </span>
        }
    })
}

/// Applies an offer, and previews it on hover or focus. None if it was taken already.
fn offer_button(laboratory: &Laboratory, offer: &Offer, class: &'static str, sign: Option<Html>) -> Option<Html> {
    let change = offer.change.clone()?;
    let name = laboratory.words(&offer.name);
    let (tried, title) = (change.clone(), offer.name.clone());
    let act = laboratory.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Try(title.clone(), tried.clone()));
        // The button goes away, and the result is in the picture.
        environment::focus(targets::FLOW_ID);
    });
    let focused = change.clone();
    let onfocus = laboratory.act.on(move |_: FocusEvent| Action::Preview(Some(focused.clone())));
    let onpointerenter = laboratory.act.on(move |_: PointerEvent| Action::Preview(Some(change.clone())));
    let onpointerleave = laboratory.act.on(|_: PointerEvent| Action::Preview(None));
    let onblur = laboratory.act.on(|_: FocusEvent| Action::Preview(None));
    Some(html! {
        <button {class} title={name.clone()} {onclick} {onpointerenter} {onpointerleave} {onfocus} {onblur}>
            { sign }<span>{ name }</span>
        </button>
    })
}

/// What can be done with any run.
fn always(laboratory: &Laboratory, purpose: Purpose) -> Vec<Html> {
    let state = &laboratory.state;
    let may_change = !state.frame.read_only;
    match purpose {
        Purpose::Break if may_change => vec![something_else(laboratory), draw_fault(laboratory)],
        // A search places faults in time: it has nothing to say of an order only.
        Purpose::Ask if may_change => {
            let in_time = state.bench.run.scenario.schedule.is_none();
            let what_next = in_time.then(|| ask_what_next(laboratory));
            what_next.into_iter().chain([opening(laboratory, Section::Explore, &words::SEARCH_OTHERWISE)]).collect()
        }
        Purpose::Compare => vec![opening(laboratory, Section::Compare, &words::SIDE_BY_SIDE)],
        _ => Vec::new(),
    }
}

/// Whatever else can be done at the pen.
fn something_else(laboratory: &Laboratory) -> Html {
    let act = laboratory.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Sheet(false));
        act.emit(Action::Point(targets::at_selection(&act.state().bench)));
    });
    html! { <button class="row muted" id="something-else" {onclick}><span>{ laboratory.words(&words::SOMETHING_ELSE) }</span></button> }
}

/// By touch a drag scrolls: this lets it draw.
fn draw_fault(laboratory: &Laboratory) -> Html {
    let breaking = laboratory.state.bench.breaking;
    let act = laboratory.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Sheet(false));
        act.emit(Action::Break(!breaking));
    });
    html! {
        <button class="row muted touch" id="break" aria-pressed={breaking.to_string()} {onclick}>
            <span>{ laboratory.words(&words::DRAW_FAULT) }</span>
        </button>
    }
}

/// Opens a section under the run, and leads there.
fn opening(laboratory: &Laboratory, section: Section, name: &Text) -> Html {
    let open = laboratory.state.bench.section == Some(section);
    let act = laboratory.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Sheet(false));
        act.emit(Action::Open((!open).then_some(section)));
        // It is drawn first.
        Timeout::new(0, || environment::focus(SECTION_ID)).forget();
    });
    html! {
        <button class="row muted" id={format!("open-{}", section.key())} aria-expanded={open.to_string()} {onclick}>
            <span>{ laboratory.words(name) }</span>
        </button>
    }
}

/// The id of the section that is open under the run.
pub const SECTION_ID: &str = "section";
