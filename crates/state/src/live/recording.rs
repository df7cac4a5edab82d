//! Recording a try. What is played meanwhile belongs to the try, so the figure keeps the run that it had.

use super::{start_over, words};
use crate::State;
use crate::shared::Shared;
use faultline_figure::ShownRun;
use faultline_figure::composition::blank;
use faultline_figure::live::Played;
use faultline_scenario::Scenario;
use faultline_sim::time::Instant;

/// The run on the screen with only the figure's own inputs.
pub(super) fn rewound(run: &ShownRun) -> Scenario {
    let composition = run.composition();
    if composition.has_own_tries() {
        return composition.rewound(&run.scenario);
    }

    // The steps of a sandbox's try are not the author's, and an interleaving takes no input.
    let is_own = run.scenario.schedule.is_none() && Played::of(run, true).is_none();
    if is_own { run.scenario.clone() } else { blank(&run.scenario) }
}

pub(super) fn begin(state: &mut State) {
    let start = rewound(&state.player.run);
    let ready_at = state.player.run.composition().ready_at(&start);
    start_over(state, start.clone());

    let player = &mut state.player;
    player.recording = Some(Shared::new(start));
    if ready_at > player.run.warmed_up() {
        player.run_to(Some(ready_at));
        player.pause_at(ready_at.into());
        player.playing = !state.still;
    }
}

pub(super) fn resume(state: &mut State, start: Scenario, played: Scenario, at: Instant) {
    state.put(played, words::START_TRY);

    let player = &mut state.player;
    player.recording = Some(Shared::new(start));
    player.run_to(Some(at));
    player.pause_at(at.into());
}

pub(super) fn end(state: &mut State) {
    if let Some(start) = state.player.recording.take() {
        start_over(state, Scenario::clone(&start));
    }
}
