//! Keeps the place in a try for as long as the tab is open, so that it survives a reload.

use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_state::Route;
use faultline_state::live::{Bookmark, Playback};

/// What follows a bookmark, so that it applies to no other figure or slide of the same sandbox. `None` on the front page,
/// which always opens with its demo.
fn figure(app: &AppContext) -> Option<String> {
    let state = &app.state;
    if state.route != Route::Scenario || state.tries().is_empty() {
        return None;
    }

    let Some(edits) = &state.player.run.scenario.figure_edits else { return Some(String::new()) };
    let slide = state.stage.as_ref().and_then(|stage| stage.scene).map_or(0, |scene| scene + 1);
    Some(format!("\n{slide} {edits}"))
}

pub(super) fn keep(app: &AppContext, playback: &Playback) {
    let Some(figure) = figure(app) else { return };
    let text = playback.bookmark(&app.state.player).map(|bookmark| format!("{bookmark}{figure}"));
    environment::keep_in_tab(&Bookmark::key(&app.state.player), text.as_deref());
}

/// Only for the link that the page was loaded with.
pub(super) fn reopen(app: &AppContext, playback: &mut Playback) {
    let player = &app.state.player;
    if app.state.links_opened == 1
        && let Some(figure) = figure(app)
        && let Some(text) = environment::kept_in_tab(&Bookmark::key(player))
        && let Some(bookmark) = text.strip_suffix(&figure).and_then(Bookmark::read)
        && let Some(action) = playback.reopen(player, &bookmark)
    {
        app.dispatcher.emit(action);
    }
}
