//! Manual scheduling: the user picks the next event of a paused run. A choice is stored as a fault, like any other
//! edit.

use super::{Move, PlayerState, State};
use faultline_scenario::next::{Before, Trail, injected_at};
use faultline_scenario::words::Words;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::trace::{EventIndex, FaultIndex};
use faultline_text::Text;

/// A manual scheduling command.
#[derive(Clone)]
pub enum Command {
    /// Pauses the run and shows what may come next.
    Open,
    Close,
    /// Picks the next event; without a fault, the default one.
    Choose(Option<Fault>),
    /// Undoes the last choice.
    TakeBack,
}

/// Applies the command.
pub fn act(state: &mut State, command: Command) {
    let player = &mut state.player;
    match command {
        Command::Open => {
            player.touch();
            player.pause();
            player.close_drawer();
            player.choosing = Some(Before::of(&player.run.scenario));
        }
        Command::Close => player.choosing = None,
        Command::Choose(None) => state.step(Move::Next),
        Command::Choose(Some(fault)) => {
            if player.run.scenario.faults.len() >= FAULTS_MAX {
                return state.notify(TOO_MANY);
            }
            let trail = trail(player);
            let next = player.cursor + 1;
            let what = Words::new(player.run.scenario.protocol, &player.run.topology).fault(&fault);
            let scenario = trail.and_then(fault);
            let last = (scenario.faults.len() - 1) as FaultIndex;
            state.put(scenario, what);
            // A drop only becomes visible when the message would have arrived.
            let comes_next = injected_at(&state.player.run, last) == Some(next);
            go_to(state, if comes_next { next } else { next - 1 });
        }
        Command::TakeBack => {
            let cursor = player.cursor;
            if let Some((scenario, before)) = trail(player).without_last() {
                state.put(scenario, UNDO_CHOICE);
                go_to(state, before.min(cursor));
            }
        }
    }
}

/// The choices up to the playhead.
pub fn trail(player: &PlayerState) -> Trail<'_> {
    let before = player.choosing.unwrap_or_else(|| Before::of(&player.run.scenario));
    Trail { run: &player.run, before, event: player.cursor }
}

const UNDO_CHOICE: Text = Text::new("Undo a choice", "撤销一次选择");
const TOO_MANY: Text = Text::new("The fault list is full.", "故障列表已满。");

/// Seeks in the run that a choice produced.
fn go_to(state: &mut State, event: EventIndex) {
    state.player.seek(event);
    state.say_scene();
}
