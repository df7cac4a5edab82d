//! Keeps the place in a try for as long as the tab is open, so that it survives a reload.

use crate::ui::context::AppContext;
use crate::ui::environment;
use faultline_state::Route;
use faultline_state::live::{Bookmark, Playback};
use web_sys::Storage;

/// The front page always opens with its demo, and a post's figure as its author has left it.
fn storage(app: &AppContext) -> Option<Storage> {
    let is_own_page = app.state.route == Route::Scenario && app.state.stage.is_none() && !environment::is_framed();
    if is_own_page || environment::is_at_stop() { environment::window().session_storage().ok().flatten() } else { None }
}

pub(super) fn keep(app: &AppContext, playback: &Playback) {
    let Some(storage) = storage(app) else { return };
    let key = Bookmark::key(&app.state.player);
    // If storage is full, a reload starts over.
    drop(match playback.bookmark(&app.state.player) {
        Some(bookmark) => storage.set_item(&key, &bookmark.to_string()),
        None => storage.remove_item(&key),
    });
}

/// Only for the link that the page was loaded with.
pub(super) fn reopen(app: &AppContext, playback: &mut Playback) {
    let player = &app.state.player;
    if app.state.links_opened == 1
        && !app.state.tries().is_empty()
        && let Some(text) = storage(app).and_then(|storage| storage.get_item(&Bookmark::key(player)).ok().flatten())
        && let Some(action) = Bookmark::read(&text).and_then(|bookmark| playback.reopen(player, &bookmark))
    {
        app.dispatcher.emit(action);
    }
}
