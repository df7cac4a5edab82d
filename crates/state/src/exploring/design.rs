//! The user's design: their settings, program and own faults, apart from any counterexample on the screen. While the
//! default search's result is open, every change of the design is searched again.

use super::inquiry::{self, Inquiry, SubmittedTask, Trigger};
use super::saved_run::{self, without_untriggered};
use crate::program::text_of;
use crate::shared::Shared;
use crate::{Action, PlayerState, Route, ScenarioEdit, ScenarioHandle, State, live, partial_run};
use faultline_figure::ShownRun;
use faultline_figure::difference::carried_faults;
use faultline_scenario::Scenario;
use faultline_scenario::link::Picture;
use faultline_scenario::untriggered::untriggered;
use faultline_scenario::window::long_enough;
use faultline_text::Text;
use faultline_worker::work::Task;

const FAULT_AVOIDED: Text = Text::new(
    "Removed a fault that can no longer trigger after this change",
    "这项改动之后有故障不会再触发，已将其移除",
);

/// The user's own run, and the catalogue scenario that it began as.
pub fn own_run(player: &PlayerState) -> (&ShownRun, Option<ScenarioHandle>) {
    player.saved_run.as_ref().map_or((&player.run, player.scenario_spec), |saved| (&saved.run, saved.entry))
}

/// What a fix applies to. A counterexample's faults were placed for the old design, so they go even if it was kept.
pub fn without_counterexample(player: &PlayerState) -> Scenario {
    let mut scenario = own_run(player).0.scenario.clone();
    scenario.faults.retain(|fault| !player.kept.contains(fault));
    scenario
}

/// Decides which run an action changes: a fix belongs to the design, and a fault to the run on the screen. For a change of a
/// setting, it returns the counterexample to [`replay`].
pub(crate) fn prepare(state: &mut State, action: &Action) -> Option<Shared<ShownRun>> {
    match action {
        Action::Change(change) | Action::Inject(change) | Action::Try(_, change) => match change {
            ScenarioEdit::Set(..) => return drop_counterexample(state),
            ScenarioEdit::Assume(_) | ScenarioEdit::Seed(_) => drop(drop_counterexample(state)),
            ScenarioEdit::Figure(_) => {}
            _ => saved_run::keep(state),
        },
        Action::Choose(_) | Action::Compare(_) | Action::CompareEarlier(_) => saved_run::keep(state),
        Action::Live(live::Command::Input { .. }) => saved_run::keep(state),
        Action::Live(live::Command::StartOver) => saved_run::leave(state),
        Action::Undo | Action::Redo | Action::Reopen(_) | Action::Restore => saved_run::leave(state),
        _ => {}
    }
    None
}

/// Returns it, if only its faults distinguish it from the design.
fn drop_counterexample(state: &mut State) -> Option<Shared<ShownRun>> {
    let shown = state.player.run.clone();
    if state.player.saved_run.as_ref().is_some_and(|saved| saved.is_compared) {
        state.picture = Some(Picture::Pair);
    }
    saved_run::leave(state);

    let design = searched_design(state).cloned().unwrap_or_else(|| without_counterexample(&state.player));
    let Scenario { values, seed, schedule, faults, .. } = &shown.scenario;
    let is_replayable =
        (values, *seed) == (&design.values, design.seed) && schedule.is_none() && *faults != design.faults;

    let player = &mut state.player;
    player.kept.clear();
    if design != player.run.scenario {
        player.replace_run(partial_run::begin(design));
        player.rest();
    }
    is_replayable.then_some(shown)
}

/// Shows the changed design under the faults of its last counterexample, so that the user sees whether it survives them.
/// A fault that can no longer trigger is left out.
pub(crate) fn replay(state: &mut State, counterexample: &ShownRun) {
    let design = state.player.run.scenario.clone();
    let mut added = carried_faults(counterexample, &state.player.run.topology);
    added.retain(|fault| !design.faults.contains(fault));

    let until = design.until.max(counterexample.scenario.until);
    let faults = [&design.faults[..], &added].concat();
    let run = partial_run::begin(long_enough(Scenario { faults, until, ..design.clone() }));
    let run = without_untriggered(&run).unwrap_or(run);
    let Some(kept) = run.scenario.faults.strip_prefix(&design.faults[..]) else { return };
    if kept.len() < added.len() {
        state.notify(FAULT_AVOIDED);
    }
    if kept.is_empty() {
        return;
    }

    let player = &mut state.player;
    let before = player.before.take();
    player.kept = kept.to_vec();
    player.replace_run(run.clone());
    player.before = before;
    player.rest();

    // The search's next counterexample opens only if the user has not moved on. A narrow screen shows the replay first.
    if let Some(search) = state.default_search() {
        state.inquiry = Some(Shared::new(Inquiry { run, is_in_front: false, ..Inquiry::clone(search) }));
    }
}

/// What the default search is about, if the user's run is that design's [`replay`].
pub(crate) fn searched_design(state: &State) -> Option<&Scenario> {
    let search = state.default_search()?;
    let player = &state.player;
    let is_unchanged = player.saved_run.is_some() || player.run == search.run;

    let searched = &search.asked.scenario;
    let design = Scenario { until: searched.until, ..without_counterexample(player) };
    (is_unchanged && !player.kept.is_empty() && searched.eq_with_assumptions(&design)).then_some(searched)
}

/// Where a change of the user's run comes from.
#[derive(Clone, Copy)]
pub(crate) enum Origin {
    Search,
    Link,
    Edit,
}

impl Origin {
    pub(crate) fn of(action: &Action) -> Origin {
        match action {
            Action::Explore(_) => Origin::Search,
            Action::Visit(_) => Origin::Link,
            _ => Origin::Edit,
        }
    }
}

/// Closes any other search once the run is no longer the one that it searched. It stays while the user looks at one of its
/// own runs: a kept counterexample, or a cell of a sweep.
pub(crate) fn drop_outdated_result(before: &State, state: &mut State, origin: Origin) {
    let Some(inquiry) = state.inquiry.as_ref().filter(|_| state.default_search().is_none()) else { return };
    let asked = &inquiry.asked;
    let design = &own_run(&state.player).0.scenario;
    let is_unchanged = [&asked.scenario, &own_run(&before.player).0.scenario].contains(&design);
    let is_own_run = match origin {
        Origin::Search => true,
        Origin::Link => matches!(asked.task, Task::Sweep(_)) && asked.scenario.protocol.id() == design.protocol.id(),
        Origin::Edit => false,
    };

    // A mistake is searched in a run of its own.
    if !is_unchanged && !is_own_run && asked.mistake.is_none() {
        state.inquiry = None;
    }
}

/// Starts the default search again if the design is no longer the one that it searched.
pub(crate) fn search_again(state: &mut State) {
    let Some(old) = state.default_search().cloned() else { return };
    let searched = &old.asked.scenario;
    let design = &own_run(&state.player).0.scenario;
    // A search places faults in time, which an interleaving does not have.
    if state.route != Route::Scenario || design.schedule.is_some() {
        state.inquiry = None;
        return;
    }
    if searched.eq_with_assumptions(design) || searched_design(state).is_some() {
        return;
    }
    let is_same_design = searched.protocol.id() == design.protocol.id()
        && text_of(searched) == text_of(design)
        && (&searched.values, searched.seed, &searched.assumed) == (&design.values, design.seed, &design.assumed);
    if !is_same_design {
        drop_avoided_faults(state);
        state.player.rest();
    }
    let trigger = if is_same_design { Trigger::FaultEdit } else { Trigger::DesignEdit };
    inquiry::start(state, SubmittedTask::default_search(&state.player, None), trigger, old.is_in_front);
}

/// A search of a run whose own faults never trigger checks nothing, and a fix often removes the event that one waits for.
fn drop_avoided_faults(state: &mut State) {
    let player = &mut state.player;
    let had_none = player.before.as_ref().is_some_and(|before| untriggered(before).next().is_none());
    if let Some(run) = without_untriggered(&player.run).filter(|_| had_none) {
        player.replace_run(run);
        state.notify(FAULT_AVOIDED);
    }
}
