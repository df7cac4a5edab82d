//! Editing the figure of the run on the screen.

use crate::breaking::offers::offers;
use crate::breaking::purpose::{self, Purpose};
use crate::edit::edit;
use crate::exploring::fixes::FixStatus;
use crate::exploring::saved_run;
use crate::shared::Shared;
use crate::{Action, PlayerState, ScenarioEdit, State, partial_run, resolved, words};
use faultline_figure::ShownRun;
use faultline_figure::composition::lesson;
use faultline_figure::edits::{FigureEdit, stored_after};
use faultline_figure::edits::{Runs, encoding};
use faultline_figure::outline::RowKind;
use faultline_scenario::link::Picture;
use faultline_text::Text;
use std::sync::Arc;

/// The action that makes these changes. The error says which limit they exceed.
pub fn changing(state: &State, changes: &[FigureEdit]) -> Result<Action, Text> {
    let figure = resolved::of(state);
    let encoded = encoding::encode(stored_after(changes, figure.runs()).bound(figure.runs()))?;
    Ok(Action::Change(ScenarioEdit::Figure(encoded)))
}

/// The action that turns the counterexample on the screen into tries. Its fix is the search's, unless that is refuted.
pub fn making_lesson(state: &State) -> Result<Action, Text> {
    let run = &state.player.run;
    let property = run.asked().map(|asked| asked.property.id);
    let fix = state.default_search().and_then(|search| {
        let fix = search.fix(property).filter(|fix| Some(fix.property) == property)?;
        (search.fix_status(fix) != FixStatus::Partial).then(|| edit(run.unedited(), &fix.change).ok())?
    });

    let keys = run.scenario.protocol.parameters().iter().map(|parameter| parameter.key);
    let mut settings = keys.filter_map(|key| Some((key, fix.as_ref()?.scenario.values.get(key)?)));
    let setting = settings.find(|(key, value)| run.scenario.values.get(key) != Some(*value));
    let tries = lesson(run, setting).ok_or(Text::new(
        "This counterexample cannot be played as a try. Keep it, and share its steps instead.",
        "这个反例无法作为实验来播放。请保留它，改为分享分步图。",
    ))?;
    changing(state, &[tries])
}

/// After an action that has carried the edits over to other runs, binds the claims that have no run yet to those that they
/// have left. A link of version 1 has such claims.
pub(crate) fn bind_claims(before: &State, state: &mut State) {
    let player = &before.player;
    let has_left = player.run.scenario != state.player.run.scenario || player.compared != state.player.compared;
    let Some(encoded) = before.encoded_edits().filter(|edits| has_left && state.encoded_edits() == Some(edits)) else {
        return;
    };
    let Some(bound) = bound(encoded, &player.run, || player.other_run()) else { return };

    if state.hidden_edits.is_some() {
        state.hidden_edits = Some(bound);
    } else {
        state.player.redraw(Some(bound));
    }
}

/// `None` if there is nothing to bind. The other run of a pair may take a simulation.
fn bound<'a>(encoded: &str, own: &'a ShownRun, other: impl FnOnce() -> Option<&'a ShownRun>) -> Option<Arc<str>> {
    let stored = encoding::decode(encoded).ok().filter(|stored| stored.has_unbound_claims(own))?;
    encoding::encode(stored.bound(Runs { own, other: other() })).ok()?
}

/// The action that brings back the edits of the link that was opened.
pub fn restoring(player: &PlayerState) -> Action {
    let edits = player.author.figure_edits.as_ref().map(|encoded| {
        let run = (*player.author != player.run.scenario).then(|| partial_run::begin((*player.author).clone()));
        run.and_then(|run| bound(encoded, &run, || run.counterpart())).unwrap_or_else(|| encoded.clone())
    });
    Action::Change(ScenarioEdit::Figure(edits))
}

/// Makes a pair show the earlier run that the user has written about, if its usual other run has no claims.
pub(crate) fn pair_with_annotated_run(player: &mut PlayerState) {
    let Some(stored) = player.run.stored_edits().filter(|_| player.compared.is_none()) else { return };
    let has_claims = |run: &ShownRun| !stored.claims_on(run).annotations().is_empty();
    if has_claims(&player.run) || player.other_run().is_some_and(has_claims) {
        return;
    }

    if let Some((annotated, _)) = player.earlier.iter().find(|(run, _)| has_claims(run)) {
        player.compared = Some(annotated.clone());
        player.has_settings = true;
    }
}

/// The action that shows a failing run beside its fix, and any other beside the run that it was edited from.
pub fn pairing(player: &PlayerState) -> Option<Action> {
    let fixed = || {
        let offers = offers(player, &purpose::known(player)?);
        let change = offers.into_iter().filter(|offer| offer.purpose == Purpose::Fix).find_map(|offer| offer.change)?;
        let scenario = edit(player.run.unedited(), &change).ok()?.scenario;
        scenario.shares_names_with(&player.run.scenario).then(|| partial_run::begin(scenario))
    };

    let has_fix = player.compared.is_some() || player.run.origin().is_some_and(|origin| !fails(origin));
    match (fails(&player.run) && !has_fix).then(fixed).flatten() {
        Some(run) => Some(Action::CompareEarlier(run)),
        None => player.other_run().map(|_| Action::Picture(Picture::Pair)),
    }
}

/// Whether its figure ends in a failure.
pub fn fails(run: &ShownRun) -> bool {
    use faultline_figure::outline::Ending::{Unmet, Violated};
    run.outline().verdict().is_some_and(|row| matches!(row.kind, RowKind::Verdict(Violated | Unmet)))
}

/// Replaces the edits, as a change that can be undone.
pub(crate) fn replace(state: &mut State, encoded: Option<Arc<str>>) {
    // While a search is open, the address is that of its design, and would not hold the edits of a counterexample.
    if state.player.saved_run.is_some() || !state.player.kept.is_empty() {
        state.picture = Some(state.chosen_picture());
        saved_run::keep(state);
        state.inquiry = None;
    }

    // After a reset, the browser's history is the only place that keeps the edits across a reload.
    state.visits += u32::from(encoded.is_none());
    let past = state.past(words::EDIT_FIGURE);
    state.player.history.edited(past);
    state.player.redraw(encoded);
}

/// Shows the unedited figure, or the edited one again. Neither is an edit.
pub(crate) fn hide_edits(state: &mut State, hides: bool) {
    if hides {
        state.hidden_edits = state.player.run.scenario.figure_edits.clone();
        state.player.redraw(None);
    } else if let Some(edits) = state.hidden_edits.take() {
        state.player.redraw(Some(edits));
    }
}

impl PlayerState {
    /// Shows the same run with other edits.
    pub(crate) fn redraw(&mut self, encoded: Option<Arc<str>>) {
        let is_resting = !self.touched && !self.playing;
        let cursor = std::mem::replace(&mut self.cursor, u32::MAX);
        self.run = Shared::new(self.run.with_figure_edits(encoded));
        self.unfolded = None;
        if is_resting { self.rest() } else { self.seek(cursor) }
    }
}

#[cfg(test)]
mod tests;
