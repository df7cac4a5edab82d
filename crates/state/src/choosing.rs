//! "What may come next?": at a paused instant the visitor sees all that could happen, and chooses. A choice is an edit of
//! the list of faults like any other; the pen then stands where it has come to pass.

use super::{Bench, Move, State};
use faultline_scenario::next::{Before, Trail, struck_at};
use faultline_scenario::words::Words;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::trace::{EventIndex, FaultIndex};
use faultline_text::Text;

/// What can be done with the list.
#[derive(Clone)]
pub enum Command {
    /// Pauses the run and shows what may come next.
    Open,
    Close,
    /// This comes next; without a fault what the run does by itself.
    Choose(Option<Fault>),
    /// Takes the last choice back.
    TakeBack,
}

/// Does it.
pub fn act(state: &mut State, command: Command) {
    let bench = &mut state.bench;
    match command {
        Command::Open => {
            bench.touch();
            bench.pause();
            bench.close_drawer();
            bench.choosing = Some(Before::of(&bench.run.scenario));
        }
        Command::Close => bench.choosing = None,
        Command::Choose(None) => state.step(Move::Next),
        Command::Choose(Some(fault)) => {
            if bench.run.scenario.faults.len() >= FAULTS_MAX {
                return state.notify(TOO_MANY);
            }
            let trail = trail(bench);
            let next = bench.cursor + 1;
            let what = Words::new(bench.run.scenario.protocol, &bench.run.topology).fault(&fault);
            let scenario = trail.and_then(fault);
            let last = (scenario.faults.len() - 1) as FaultIndex;
            state.put(scenario, what);
            // A message is lost when it would arrive: until then nothing is to be seen.
            let comes_next = struck_at(&state.bench.run, last) == Some(next);
            go_to(state, if comes_next { next } else { next - 1 });
        }
        Command::TakeBack => {
            let cursor = bench.cursor;
            if let Some((scenario, before)) = trail(bench).without_last() {
                state.put(scenario, TAKEN_BACK);
                go_to(state, before.min(cursor));
            }
        }
    }
}

/// What was chosen up to the pen.
pub fn trail(bench: &Bench) -> Trail<'_> {
    let before = bench.choosing.unwrap_or_else(|| Before::of(&bench.run.scenario));
    Trail { run: &bench.run, before, event: bench.cursor }
}

const TAKEN_BACK: Text = Text::new("Take a choice back", "收回一个选择");
const TOO_MANY: Text = Text::new("The list of faults is full.", "故障列表已满。");

/// The pen at an event of the run that a choice led to. Nothing before the pen has changed: the run that was there before
/// needs no ghost.
fn go_to(state: &mut State, event: EventIndex) {
    state.bench.ghost = None;
    state.bench.seek(event);
    state.say_scene();
}
