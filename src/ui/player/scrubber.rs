//! The scrubber: the whole run in one row along the folded axis, with its faults, key steps and violation. It is a range input,
//! so that it has a name, a value and keys of its own; it snaps to events.

use crate::ui::context::{AppContext, Dispatcher};
use crate::ui::deferred::{Content, Deferred};
use crate::ui::player::keys;
use crate::ui::scheduler::{self, Cost, Priority, Slot};
use faultline_figure::ShownRun;
use faultline_picture::axis::Axis;
use faultline_picture::flow::broken_at;
use faultline_picture::path::written;
use faultline_scenario::words::instant;
use faultline_sim::trace::EventIndex;
use faultline_state::words;
use faultline_text::say;
use std::cell::Cell;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// More key steps than this would be a grey band.
const STEPS_MAX: usize = 120;
/// More marks of one kind than this are indistinguishable.
pub const MARKS_MAX: usize = 400;

/// The granularity of the input's value, in pixels along the axis.
const VALUE_STEP_PX: f64 = 8.0;

/// An axis position in hundredths of a percent of the scrubber's width.
pub fn hundredths(px: f64, axis: &Axis) -> u32 {
    (10_000.0 * (px / axis.length().max(1.0)).clamp(0.0, 1.0)).round() as u32
}

/// Formats hundredths of a percent without the float formatter.
pub fn percent(hundredths: u32) -> String {
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

/// The static marks, rendered once per run.
pub fn marks(run: &ShownRun, axis: &Axis) -> Html {
    let at = |event| percent(hundredths(axis.px(run.trace.event(event).at), axis));
    let steps = Some(&run.story().steps).filter(|steps| steps.len() <= STEPS_MAX);
    let faults = run.trace.injected.iter().filter_map(|steps| steps.first()).take(MARKS_MAX);
    let faults = faults.map(|step| at(run.trace.event_of(*step)));
    let broken = broken_at(run);
    html! {
        <>
            <line class="track" x1="0" x2="100%" y1="50%" y2="50%" />
            { for steps.into_iter().flatten().map(|step| at(*step)).map(|x| html! {
                <line class="beat" x1={x.clone()} x2={x} y1="36%" y2="64%" />
            }) }
            { for faults.map(fault_mark) }
            { for broken.map(|event| html! {
                <svg x={at(event)} y="50%" overflow="visible"><path class="broken" d="M0-14V14M-6-3H0M0 3H6" /></svg>
            }) }
        </>
    }
}

fn marks_of_run(app: &AppContext) -> Html {
    marks(&app.state.player.run, &app.state.player.axis)
}

/// The handler that lets a range input drag the playhead.
pub fn on_drag(dispatcher: &Dispatcher, slot: Slot) -> Callback<InputEvent> {
    let dispatcher = dispatcher.clone();
    Callback::from(move |event: InputEvent| {
        let Some(px) = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value_as_number()) else {
            return;
        };
        // Several input events may arrive in one frame; the last wins.
        let dispatcher = dispatcher.clone();
        scheduler::schedule(Priority::Input, Cost::Renders, slot, move || {
            dispatcher.drag_to(px);
            false
        });
    })
}

pub fn fault_mark(x: String) -> Html {
    html! { <svg x={x} y="50%" overflow="visible"><path class="fault" d="M-4-12 4-4M4-12-4-4" /></svg> }
}

/// The scrubber. Screen readers are told that it is at `event`. Re-renders the calling component for each event that
/// the playhead is dragged to.
#[hook]
pub fn use_scrubber(app: &AppContext, event: EventIndex) -> Html {
    let player = &app.state.player;
    let input = use_node_ref();
    let gone = use_node_ref();
    let playhead = use_node_ref();
    let length = player.axis.length().max(1.0);
    let follow = use_force_update();
    {
        // Runs every frame. Transforms trigger no layout, and on a long run they rarely change.
        let moving = app.playhead.clone();
        let input = input.clone();
        let gone = gone.clone();
        let mark = playhead.clone();
        use_effect_with((player.run.clone(), player.axis.clone()), move |(_, axis)| {
            let axis = axis.clone();
            let last_share = Cell::new(None);
            let announced = Cell::new(None);
            let playhead = moving.clone();
            let show = move |px: f64| {
                if playhead.dragged_to().is_some() {
                    follow.force_update();
                }
                let share = hundredths(px, &axis);
                if last_share.replace(Some(share)) != Some(share) {
                    transform(&gone, &format!("scaleX({}.{:04})", share / 10_000, share % 10_000));
                    transform(&mark, &format!("translateX({})", percent(share)));
                }
                let value = (px / VALUE_STEP_PX).round();
                if announced.replace(Some(value)) == Some(value) {
                    return;
                }
                // The user is dragging this input, so it is already there.
                let is_dragged = |input: &HtmlInputElement| {
                    playhead.dragged_to().is_some() && (input.value_as_number() - px).abs() < VALUE_STEP_PX
                };
                if let Some(input) = input.cast::<HtmlInputElement>().filter(|input| !is_dragged(input)) {
                    input.set_value(&written(px.round()));
                }
            };
            show(moving.position());
            let subscription = moving.subscribe(show);
            move || drop(subscription)
        });
    }
    let slot = *use_memo((), |()| scheduler::slot());
    let oninput = on_drag(&app.dispatcher, slot);
    let at = instant(player.run.trace.event(event).at);
    let number = event + 1;
    let count = player.run.len();
    let announced = app.text(&say!("{at}, step {number} of {count}", "{at}，第 {number} 步，共 {count} 步"));
    let onkeydown = keys::on_scrubber(&app.dispatcher);
    html! {
        <div class="scrubber">
            <div class="rail" aria-hidden="true">
                <svg><Deferred content={Content::Static(app.clone(), marks_of_run)} /></svg>
                <div ref={gone} class="gone" />
                <div ref={playhead} class="pen" />
            </div>
            <input ref={input} id="scrubber" type="range" min="0" max={written(length.round())} step="1"
                aria-label={app.text(&words::POSITION)} aria-valuetext={announced} {oninput} {onkeydown} />
        </div>
    }
}

fn transform(node: &NodeRef, value: &str) {
    if let Some(element) = node.cast::<HtmlElement>() {
        drop(element.style().set_property("transform", value));
    }
}
