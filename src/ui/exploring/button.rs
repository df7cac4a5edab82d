//! Buttons that start a search.

use crate::ui::context::AppContext;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::SubmittedTask;
use faultline_state::{Action, PlayerState};
use yew::prelude::*;

/// A click handler that starts a task about the run on the screen.
pub fn start_search(app: &AppContext, asked: fn(&PlayerState) -> SubmittedTask) -> Callback<MouseEvent> {
    let dispatcher = app.dispatcher.clone();
    app.dispatcher.on(move |_: MouseEvent| Action::Explore(Command::Ask(Box::new(asked(&dispatcher.state().player)))))
}
