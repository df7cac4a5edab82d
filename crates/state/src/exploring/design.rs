//! The user's design: their settings, program and own faults, apart from any counterexample on the screen. While the
//! default search's result is open, every change of the design is searched again.

use super::inquiry::{self, SubmittedTask, Trigger};
use super::saved_run::{self, without_untriggered};
use crate::program::text_of;
use crate::{Action, Change, PlayerState, Route, ScenarioHandle, State, live, partial_run};
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_scenario::untriggered::untriggered;
use faultline_text::Text;

/// The user's own run, and the catalogue scenario that it began as.
pub fn own_run(player: &PlayerState) -> (&Run, Option<ScenarioHandle>) {
    player.beside.as_ref().map_or((&player.run, player.entry), |saved| (&saved.run, saved.entry))
}

/// What a fix applies to. A counterexample's faults were placed for the old design, so they go even if it was kept.
pub fn without_counterexample(player: &PlayerState) -> Scenario {
    let mut scenario = own_run(player).0.scenario.clone();
    scenario.faults.retain(|fault| !player.kept.contains(fault));
    scenario
}

/// Decides which run an action changes: a fix belongs to the design, and a fault to the run on the screen.
pub(crate) fn prepare(state: &mut State, action: &Action) {
    match action {
        Action::Change(change) | Action::Inject(change) | Action::Try(_, change) => match change {
            Change::Set(..) | Change::Assume(_) | Change::Seed(_) => drop_counterexample(state),
            _ => saved_run::keep(state),
        },
        Action::Choose(_) | Action::Compare(_) | Action::CompareEarlier(_) => saved_run::keep(state),
        Action::Live(live::Command::Input { .. }) => saved_run::keep(state),
        Action::Live(live::Command::StartOver) => saved_run::leave(state),
        Action::Undo | Action::Redo | Action::Reopen(_) | Action::Restore => saved_run::leave(state),
        _ => {}
    }
}

fn drop_counterexample(state: &mut State) {
    saved_run::leave(state);
    let player = &mut state.bench;
    let design = without_counterexample(player);
    player.kept.clear();
    if design != player.run.scenario {
        player.replace_run(partial_run::begin(design));
        player.rest();
    }
}

/// Starts the default search again if the design is no longer the one that it searched.
pub(crate) fn search_again(state: &mut State) {
    let Some(old) = state.default_search().cloned() else { return };
    let searched = &old.asked.scenario;
    let design = &own_run(&state.bench).0.scenario;
    // A search places faults in time, which an interleaving does not have.
    if state.place != Route::Scenario || design.schedule.is_some() {
        state.inquiry = None;
        return;
    }
    if searched.eq_with_assumptions(design) {
        return;
    }
    let is_same_design = searched.protocol.id() == design.protocol.id()
        && text_of(searched) == text_of(design)
        && (&searched.values, searched.seed, &searched.assumed) == (&design.values, design.seed, &design.assumed);
    if !is_same_design {
        drop_avoided_faults(state);
        state.bench.rest();
    }
    let trigger = if is_same_design { Trigger::FaultEdit } else { Trigger::DesignEdit };
    inquiry::start(state, SubmittedTask::default_search(&state.bench, None), trigger, old.is_in_front);
}

/// A search of a run whose own faults never trigger checks nothing, and a fix often removes the event that one waits for.
fn drop_avoided_faults(state: &mut State) {
    let player = &mut state.bench;
    let had_none = player.before.as_ref().is_some_and(|before| untriggered(before).next().is_none());
    if let Some(run) = without_untriggered(&player.run).filter(|_| had_none) {
        player.replace_run(run);
        state.notify(Text::new(
            "Removed a fault that can no longer trigger after this change",
            "这项改动之后有故障不会再触发，已将其移除",
        ));
    }
}
