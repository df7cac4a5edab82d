//! Editing the figure of the run on the screen.

use crate::breaking::offers::offers;
use crate::breaking::purpose::{self, Purpose};
use crate::edit::edit;
use crate::exploring::saved_run;
use crate::shared::Shared;
use crate::{Action, PlayerState, ScenarioEdit, State, partial_run, words};
use faultline_figure::edits::{FigureEdit, changed};
use faultline_scenario::figure_edits::encoding;
use faultline_scenario::link::Diagram;
use faultline_scenario::outline::RowKind;
use faultline_scenario::run::Run;
use faultline_text::Text;
use std::sync::Arc;

/// The action that makes these changes. The error says which limit they exceed.
pub fn changing(run: &Run, changes: &[FigureEdit]) -> Result<Action, Text> {
    let encoded = encoding::encode(&changed(run.figure_edits(), changes))?;
    Ok(Action::Change(ScenarioEdit::Figure(encoded)))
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
        None => player.other_run().map(|_| Action::Picture(Diagram::Pair)),
    }
}

/// Whether its figure ends in a failure.
pub fn fails(run: &Run) -> bool {
    use faultline_scenario::outline::Ending::{Unmet, Violated};
    run.outline().verdict().is_some_and(|row| matches!(row.kind, RowKind::Verdict(Violated | Unmet)))
}

/// Replaces the edits, as a change that can be undone.
pub(crate) fn replace(state: &mut State, encoded: Option<Arc<str>>) {
    // While a search is open, the address is that of its design, and would not hold the edits of a counterexample.
    if state.bench.beside.is_some() || !state.bench.kept.is_empty() {
        state.picture = Some(state.chosen_diagram());
        saved_run::keep(state);
        state.inquiry = None;
    }

    // After a reset, the browser's history is the only place that keeps the edits across a reload.
    state.visits += u32::from(encoded.is_none());
    let past = state.past(words::EDIT_FIGURE);
    state.bench.history.edited(past);
    state.bench.redraw(encoded);
}

/// Shows the unedited figure, or the edited one again. Neither is an edit.
pub(crate) fn hide_edits(state: &mut State, hides: bool) {
    if hides {
        state.hidden_edits = state.bench.run.scenario.values.figure_edits().cloned();
        state.bench.redraw(None);
    } else if let Some(edits) = state.hidden_edits.take() {
        state.bench.redraw(Some(edits));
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
mod tests {
    use super::*;
    use crate::{Browser, Theme, address};
    use faultline_protocol::annotation::Annotation;
    use faultline_text::Language;

    fn page(link: &str) -> State {
        address::first(link, Browser { language: Language::English, theme: Theme::Auto, still: false, framed: false })
    }

    fn with(state: &State, edit: Annotation) -> State {
        state.after(changing(&state.bench.run, &[FigureEdit::Set(edit)]).unwrap()).unwrap()
    }

    fn titled(link: &str) -> State {
        with(&page(link), Annotation::Title(Text::same("Ours")))
    }

    #[test]
    fn an_edit_is_in_the_address_and_can_be_undone() {
        let state = titled("1/2pc-coordinator-dies");
        assert_eq!(page(&address::of(&state)).bench.title(), Text::same("Ours"));
        assert!(state.bench.written().is_some(), "the scenario's answer still applies");

        let undone = state.after(Action::Undo).unwrap();
        assert!(!address::of(&undone).contains("figure.edits"));
        assert_eq!(undone.after(Action::Redo).unwrap().bench.title(), Text::same("Ours"));
    }

    #[test]
    fn edits_survive_a_change_of_the_run_but_not_another_link() {
        let state = titled("1/2pc-coordinator-dies");
        let other = address::CATALOGUE.protocol("3pc").unwrap();
        for change in [ScenarioEdit::Seed(9), ScenarioEdit::Remove(0), ScenarioEdit::Protocol(other)] {
            assert_eq!(state.after(Action::Change(change)).unwrap().bench.title(), Text::same("Ours"));
        }
        assert!(state.after(Action::Visit("1/2pc-all-yes".into())).unwrap().bench.run.figure_edits().is_none());
    }

    #[test]
    fn the_address_keeps_the_edits_while_the_unedited_figure_is_shown() {
        let hidden = titled("1/2pc-coordinator-dies").after(Action::HideEdits(true)).unwrap();
        let changed = hidden.after(Action::Change(ScenarioEdit::Seed(9))).unwrap();
        for state in [&hidden, &changed] {
            assert!(state.bench.run.figure_edits().is_none());
            assert_eq!(page(&address::of(state)).bench.title(), Text::same("Ours"));
            assert_eq!(state.after(Action::HideEdits(false)).unwrap().bench.title(), Text::same("Ours"));
        }
        assert_eq!(changed.after(Action::Undo).unwrap().bench.title(), Text::same("Ours"));

        let elsewhere = hidden.after(Action::Visit("1/2pc-all-yes".into())).unwrap();
        assert!(!address::of(&elsewhere).contains("figure.edits"));
    }

    #[test]
    fn a_failing_scenario_is_paired_with_its_fix() {
        let state = titled("1/2pc-coordinator-dies");
        purpose::find_out(&state.bench);
        let paired = state.after(pairing(&state.bench).expect("it has a fix")).unwrap();
        assert_eq!(paired.diagram(), Diagram::Pair);
        assert!(!fails(paired.bench.other_run().unwrap()));
        assert_eq!(address::of(&paired).matches("figure.edits").count(), 1);
    }

    #[test]
    fn an_embed_that_reveals_opens_on_its_first_step() {
        for option in ["reveal=1", "view=reveal", "reveal=1&picture=timeline&t=1s"] {
            let state = page(&format!("1/2pc-coordinator-dies?embed=1&{option}"));
            assert!(state.hides_future() && !state.bench.playing && state.diagram() == Diagram::Steps, "{option}");
            assert_eq!(state.bench.cursor, state.bench.outline().steps[0], "{option}");
            assert!(address::of(&state).contains("view=reveal"), "{option}");
        }
        assert!(!page("1/2pc-coordinator-dies?reveal=1").hides_future());
    }
}
