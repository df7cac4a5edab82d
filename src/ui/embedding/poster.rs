//! The poster: the run's resting frame without controls, which an embed shows until the reader plays it.

use crate::ui::context::Dispatcher;
use faultline_sim::trace::EventIndex;
use faultline_state::Action;
use std::cell::Cell;

#[derive(Default)]
pub struct Poster {
    /// The playhead's own position, while the poster is shown.
    playhead: Cell<Option<EventIndex>>,
}

impl Poster {
    pub fn is_shown(&self) -> bool {
        self.playhead.get().is_some()
    }

    pub fn show(&self, dispatcher: &Dispatcher) {
        let state = dispatcher.state();
        let player = &state.player;
        self.playhead.set(self.playhead.get().or(Some(player.cursor)));
        mark_document(true);
        let end = if player.range.to.is_some() { player.plays_to() } else { player.resting_event() };
        dispatcher.emit(Action::Go(end));
    }

    pub fn hide(&self, dispatcher: &Dispatcher) {
        if let Some(event) = self.playhead.take() {
            mark_document(false);
            dispatcher.emit(Action::Go(event));
        }
    }
}

/// The style sheet hides the controls of a marked document.
fn mark_document(is_poster: bool) {
    drop(gloo::utils::document_element().toggle_attribute_with_force("data-poster", is_poster));
}
