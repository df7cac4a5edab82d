//! Manual scheduling: the enabled events, each with the outcome it leads to, below the choices made so far.

use crate::ui::context::{AppContext, AppProps, Dispatcher};
use crate::ui::environment;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::icon::glyph;
use crate::ui::scheduler::{self, Cost, Priority};
use faultline_picture::flow::FlowLayout;
use faultline_picture::flow::pending::pending;
use faultline_scenario::next::{End, Endings, Group, Next, PossibleEvent};
use faultline_scenario::words::Words;
use faultline_sim::fault::Fault;
use faultline_sim::schedule::Scheduled;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_state::Action;
use faultline_state::scheduling::{Command, trail};
use faultline_state::verdict::at_end;
use faultline_text::Text;
use faultline_text::say;
use std::rc::Rc;
use yew::prelude::*;

const LIST_ID: &str = "next";
const HEADING_ID: &str = "comes-next";
/// The number of actions simulated between clock checks.
const ACTIONS_PER_CLOCK_CHECK: u32 = 200;

const FIRST: Text = Text::new("Choose the first event", "选择第一个事件");
const THEN: Text = Text::new("Choose the next event", "选择下一个事件");
const UNDO: Text = Text::new("Undo", "撤销");
const CLOSE: Text = Text::new("Close", "关闭");
const TOO_LONG: Text = Text::new("This run is too long to schedule manually.", "本次运行太长，无法手动调度事件。");
const NOTHING: Text = Text::new("No more events can occur.", "没有可调度的事件。");

pub fn list(app: &AppContext) -> Html {
    html! { <NextEvents app={app.clone()} /> }
}

#[component]
fn NextEvents(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let run = &player.run;
    let next = use_memo((run.clone(), player.cursor), |(run, cursor)| Next::after(run, *cursor));
    let outcomes = use_outcomes(app, &next);
    // Ignore outcomes computed for another playhead position.
    let outcomes = if Rc::ptr_eq(&outcomes.of, &next) { &outcomes.known[..] } else { &[] };
    // Keep the keyboard usable after a choice. Focusing the heading scrolls less than focusing the list.
    use_effect_with(run.clone(), |_| environment::focus(HEADING_ID));

    let chosen: Vec<&Fault> = trail(player).chosen().map(|(_, fault)| fault).collect();
    let title = app.text(&if chosen.is_empty() { FIRST } else { THEN });
    let listed = match &*next {
        None => html! { <p class="muted">{ app.text(&TOO_LONG) }</p> },
        Some(next) => groups(app, next, outcomes),
    };
    let dispatcher = app.dispatcher.clone();
    let close = Callback::from(move |_: MouseEvent| close(&dispatcher));
    html! {
        <section class="next" id={LIST_ID} aria-labelledby={HEADING_ID} onkeydown={keys(app, &next)}>
            <header>
                <h2 id={HEADING_ID} tabindex="-1">{ title }</h2>
                <button type="button" class="quiet" id="close-next" onclick={close}>{ app.text(&CLOSE) }</button>
            </header>
            { steps(app, &chosen) }
            { listed }
        </section>
    }
}

/// The outcomes computed so far for a list of events.
struct Outcomes {
    of: Rc<Option<Next>>,
    known: Vec<End>,
}

/// Simulates each choice between frames.
#[hook]
fn use_outcomes(app: &AppContext, next: &Rc<Option<Next>>) -> UseStateHandle<Outcomes> {
    let outcomes = use_state(|| Outcomes { of: next.clone(), known: Vec::new() });
    let slot = *use_memo((), |()| scheduler::slot());
    let player = &app.state.player;
    let of = next.clone();
    let outcomes_handle = outcomes.clone();
    use_effect_with((player.run.clone(), player.cursor), move |(run, _)| {
        let possible_events = of.as_ref().as_ref().map_or(&[][..], |next| &next.possible_events[..]);
        let mut endings = Endings::new(run, possible_events);
        scheduler::schedule(Priority::Detail, Cost::Renders, slot, move || {
            let before = endings.known().len();
            let done = endings.advance(ACTIONS_PER_CLOCK_CHECK);
            if endings.known().len() > before {
                outcomes_handle.set(Outcomes { of: of.clone(), known: endings.known().to_vec() });
            }
            !done
        });
        move || scheduler::cancel(slot)
    });
    outcomes
}

/// Closes the list and returns focus to the flow.
fn close(dispatcher: &Dispatcher) {
    dispatcher.emit(Action::Choose(Command::Close));
    environment::focus(FLOW_ID);
}

/// A digit selects an event, Backspace undoes, Escape closes.
fn keys(app: &AppContext, next: &Rc<Option<Next>>) -> Callback<KeyboardEvent> {
    let dispatcher = app.dispatcher.clone();
    let next = next.clone();
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let key = event.key();
        let numbered = |number: usize| next.as_ref().as_ref()?.possible_events.get(number.checked_sub(1)?);
        match (key.parse().ok().and_then(numbered), key.as_str()) {
            (Some(possible), _) => dispatcher.emit(Action::Choose(Command::Choose(possible.fault.clone()))),
            (None, "Backspace") => dispatcher.emit(Action::Choose(Command::TakeBack)),
            (None, "Escape") => close(&dispatcher),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    })
}

/// The choices made so far. The last can be undone.
fn steps(app: &AppContext, chosen: &[&Fault]) -> Html {
    let run = &app.state.player.run;
    let words = Words::new(run.scenario.protocol, &run.topology);
    let Some(last) = chosen.len().checked_sub(1) else { return Html::default() };
    let undo = app.dispatcher.on(|_: MouseEvent| Action::Choose(Command::TakeBack));
    html! {
        <ol class="chosen">
            { for chosen.iter().enumerate().map(|(index, fault)| html! {
                <li>
                    <span>{ app.text(&words.step(fault)) }</span>
                    if index == last {
                        <button type="button" class="quiet" id="take-back" onclick={undo.clone()}>
                            { app.text(&UNDO) }
                        </button>
                    }
                </li>
            }) }
        </ol>
    }
}

fn groups(app: &AppContext, next: &Next, outcomes: &[End]) -> Html {
    if next.possible_events.is_empty() {
        return html! { <p class="muted">{ app.text(&NOTHING) }</p> };
    }
    let mut index = 0;
    let groups = next.possible_events.chunk_by(|one, other| one.group == other.group).map(|group| {
        let title = app.text(&match group[0].group {
            Group::InProgress => Text::new("In flight", "在途消息"),
            Group::Timers => Text::new("Timers", "定时器"),
            Group::Faults => Text::new("Faults", "故障"),
        });
        let rows = group.iter().map(|possible| {
            index += 1;
            row(app, possible, index, outcomes.get(index - 1))
        });
        html! { <section class="group"><h2>{ title }</h2><ul>{ for rows }</ul></section> }
    });
    let groups: Html = groups.collect();
    let left_out = next.left_out;
    html! {
        <>
            { groups }
            if left_out > 0 {
                <p class="muted small">{ app.text(&say!("{left_out} more events are scheduled later", "之后还有 {left_out} 个事件")) }</p>
            }
        </>
    }
}

/// An enabled event with its number and outcome.
fn row(app: &AppContext, possible: &PossibleEvent, number: usize, end: Option<&End>) -> Html {
    let fault = possible.fault.clone();
    let onclick = app.dispatcher.on(move |_: MouseEvent| Action::Choose(Command::Choose(fault.clone())));
    let end = end.and_then(Option::as_ref);
    html! {
        <li>
            <button type="button" class="row" {onclick}>
                <span class="number">{ number }</span>
                <span class="said">
                    <span class="what">{ app.text(&possible.name) }</span>
                    // Reserves space for the outcome, which arrives later.
                    <span class="end">{ end.map(|(_, says)| app.text(says)) }</span>
                </span>
                { end.map_or_else(Html::default, |(result, _)| glyph(at_end(result))) }
            </button>
        </li>
    }
}

/// The SVG that labels in-flight messages with their numbers in the list.
pub fn numbers(flow: &FlowLayout, event: EventIndex) -> String {
    let trace = &flow.run.trace;
    let next = Next::after(flow.run, event).unwrap_or_default();
    let numbered = next.possible_events.iter().zip(1..).filter_map(|(possible, number)| match &possible.fault {
        Some(Fault::First { action: Scheduled::Arrives(name), .. }) => {
            let index = trace.messages.iter().rposition(|message| message.name == *name)?;
            Some((number, index as MessageIndex))
        }
        _ => None,
    });
    pending(flow, event, &numbered.collect::<Vec<_>>())
}
