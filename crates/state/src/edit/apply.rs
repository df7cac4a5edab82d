//! Applies an edit to the state, undoes it, and plays on to its consequence.

use super::{Edited, edit};
use crate::{Route, ScenarioEdit, State, partial_run, playhead, words};
use faultline_scenario::link::Picture;
use faultline_text::{Text, say};

/// Continues playback, or jumps to the outcome under reduced motion. A finished run replays from where the edit
/// takes effect.
pub(crate) fn continue_playback(state: &mut State) {
    let player = &mut state.player;
    // A picture-only embed has no pause button.
    if state.still || state.frame.only.is_some() {
        return player.seek(player.resting_event().min(player.plays_to()).max(player.cursor));
    }
    if player.cursor >= player.resting_event().min(player.plays_to())
        && let Some(before) = &player.before
    {
        player.seek(playhead::telling(before, &player.run));
    }
    player.playing = !player.is_played();
}

/// Applies an edit and reruns the scenario. A named suggestion has its own undo
/// button, so it gets no toast. Returns whether the edit was valid.
pub(crate) fn change(state: &mut State, change: &ScenarioEdit, name: Option<Text>) -> bool {
    match edit(&state.player.run, change) {
        Err(why) => {
            state.notify(why);
            return false;
        }
        Ok(Edited { scenario, what, keeps_past }) => {
            // An edit on the front page continues on the scenario's page.
            if state.route == Route::Front {
                state.route = Route::Scenario;
                state.visits += 1;
            }
            let past = state.past(name.clone().unwrap_or_else(|| what.clone()));
            let cursor = state.player.cursor;
            let at = past.at;
            state.player.history.edited(past);
            let run = partial_run::begin(scenario);
            state.player.install(run, |new, old| {
                if keeps_past { playhead::after_edit(old, new, cursor) } else { playhead::at_instant(new, at) }
            });
            let new_verdict =
                state.player.before.as_ref().and_then(|before| playhead::edit_notice(before, &state.player.run));
            state.say(match new_verdict.filter(|_| name.is_none()) {
                Some(notice) => say!("{what}. {notice}.", "{}。{}。", what.zh, notice.zh),
                None => what,
            });
            state.announcement.notice = name.is_none();
        }
    }
    true
}

/// Undoes or redoes an edit, and restores its playhead.
pub(crate) fn undo_or_redo(state: &mut State, forward: bool) {
    let now = state.past(Text::same(""));
    let history = &mut state.player.history;
    let past = if forward { history.redo(now) } else { history.undo(now) };
    let Some(past) = past else {
        return state.notify(if forward { words::NOTHING_TO_REDO } else { words::NOTHING_TO_UNDO });
    };
    let run = partial_run::begin(past.scenario);
    state.player.install(run, |new, _| playhead::at_event(new, past.event, past.at));
    // Without its change, a pair would show some other comparison.
    if state.picture == Some(Picture::Pair) && !state.player.has_pair() {
        state.picture = None;
        state.follow_picture();
    }

    let edit = past.edit;
    state.say(if forward {
        say!("Redone: {edit}", "已重做：{}", edit.zh)
    } else {
        say!("Undone: {edit}", "已撤销：{}", edit.zh)
    });
}
