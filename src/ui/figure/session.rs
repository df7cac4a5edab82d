//! Keeps the open editor and its recording for as long as the tab is open, so that they survive a reload.

use crate::ui::context::{AppContext, Dialog, Dispatcher};
use crate::ui::environment::{self, EDITOR_KEY};
use faultline_scenario::link::{Link, Picture};
use faultline_state::address::CATALOGUE;
use faultline_state::live::Command;
use faultline_state::program::text_of;
use faultline_state::{Action, Route};
use yew::prelude::*;

/// It stores the figure's link, and during a recording a second line with the link of what has been played.
#[hook]
pub(super) fn use_session(app: &AppContext) {
    let player = &app.state.player;
    let played = player.recording.as_ref().map(|start| (start.clone(), player.position()));
    use_effect_with((player.run.clone(), played), |(run, played)| {
        let own = Link::of(run.scenario.clone());
        let text = match played {
            Some((start, at)) => format!("{}\n{}", Link::of((**start).clone()), Link { at: Some(*at), ..own }),
            None => own.to_string(),
        };
        environment::keep_in_tab(EDITOR_KEY, Some(&text));
    });
    use_effect_with((), |()| || environment::keep_in_tab(EDITOR_KEY, None));
}

/// Opens the editor as [`use_session`] has stored it, unless the page shows another figure.
pub fn reopen(dispatcher: &Dispatcher, stored: &str) {
    let state = dispatcher.state();
    let mut links = stored.lines().map_while(|line| Link::read(line, CATALOGUE).ok());
    let shown = &state.player.run.scenario;
    let is_shown = |link: &Link| {
        let is_same_program = text_of(&link.scenario) == text_of(shown);
        is_same_program
            && link.scenario.protocol.id() == shown.protocol.id()
            && link.scenario.figure_edits == shown.figure_edits
    };
    let Some(figure) = links.next().filter(|link| state.route == Route::Scenario && is_shown(link)) else {
        return environment::keep_in_tab(EDITOR_KEY, None);
    };

    if let Some(Link { scenario, at: Some(at), .. }) = links.next() {
        let runs = Box::new([figure.scenario, scenario]);
        dispatcher.emit(Action::Picture(Picture::Live));
        dispatcher.emit(Action::Live(Command::ResumeRecording(runs, at.instant)));
    }
    dispatcher.open(Dialog::FigureEditor);
}
