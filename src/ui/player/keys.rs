//! Keyboard shortcuts of the flow and the scrubber. They apply only while these have focus.

use crate::ui::context::{AppContext, Dispatcher};
use crate::ui::faults::targets;
use crate::ui::presenting::present;
use crate::ui::views::steps::point_at_playhead;
use faultline_scenario::link::Picture;
use faultline_state::{Action, Move};
use web_sys::Element;
use yew::prelude::*;

/// The keys of the flow: events, key steps, nodes, play, faults.
pub fn on_flow(app: &AppContext) -> Callback<KeyboardEvent> {
    let app = app.clone();
    Callback::from(move |event: KeyboardEvent| {
        // Controls inside the picture handle their own keys.
        let is_own = event.target_dyn_into::<Element>().is_some_and(|element| element.id() == targets::FLOW_ID);
        if !is_own || event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let player = &app.state.player;
        let has_steps = app.state.diagram() != Picture::Timeline;
        let action = match (event.key().as_str(), event.shift_key()) {
            ("ArrowDown" | "ArrowRight", _) if has_steps => Action::Move(Move::NextKeyEvent),
            ("ArrowUp" | "ArrowLeft", _) if has_steps => Action::Move(Move::PreviousKeyEvent),
            ("Enter", _) if has_steps => {
                Action::Point(point_at_playhead(player).unwrap_or_else(|| targets::at_selection(player)))
            }
            ("ArrowUp", _) => Action::Move(Move::NodeAbove),
            ("ArrowDown", _) => Action::Move(Move::NodeBelow),
            (" ", _) if player.playing => Action::Pause,
            (" ", _) => Action::Play,
            ("Enter", _) => Action::Point(targets::at_selection(player)),
            // With nothing to close here, let Escape propagate.
            ("Escape", _) if player.popover.is_some() || player.preview.is_some() => Action::Leave,
            ("f", false) if !app.state.frame.embedded => {
                event.prevent_default();
                return present(&app.dispatcher, false);
            }
            ("u", false) => Action::Undo,
            ("r", false) => Action::Redo,
            (key, shift) => match along(key, shift) {
                Some(by) => Action::Move(by),
                None => return,
            },
        };
        event.prevent_default();
        app.dispatcher.emit(action);
    })
}

/// The keys of the scrubber: events and key steps instead of pixels.
pub fn on_scrubber(dispatcher: &Dispatcher) -> Callback<KeyboardEvent> {
    let dispatcher = dispatcher.clone();
    Callback::from(move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowUp" => Some(Move::Next),
            "ArrowDown" => Some(Move::Previous),
            "PageUp" => Some(Move::NextKeyEvent),
            "PageDown" => Some(Move::PreviousKeyEvent),
            key => along(key, event.shift_key()),
        };
        if let Some(by) = by {
            event.prevent_default();
            dispatcher.emit(Action::Move(by));
        }
    })
}

/// The keys that move along the time axis.
fn along(key: &str, shift: bool) -> Option<Move> {
    match (key, shift) {
        ("ArrowRight", false) => Some(Move::Next),
        ("ArrowLeft", false) => Some(Move::Previous),
        ("ArrowRight", true) => Some(Move::NextKeyEvent),
        ("ArrowLeft", true) => Some(Move::PreviousKeyEvent),
        ("Home", _) => Some(Move::First),
        ("End", _) => Some(Move::Last),
        _ => None,
    }
}
