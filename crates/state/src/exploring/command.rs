//! Commands for searches and their counterexamples.

use super::fix_checks;
use super::inquiry::{self, SearchPhase, SubmittedTask};
use super::saved_run::{self, Opening};
use crate::State;
use faultline_worker::work::TaskResult;

/// A search command.
#[derive(Clone)]
pub enum Command {
    Ask(Box<SubmittedTask>),
    /// Progress or the result of the numbered search.
    Hear {
        number: u32,
        answer: Box<TaskResult>,
        done: bool,
        took_micros: u64,
    },
    /// The numbered search's worker died.
    Lose(u32),
    Stop,
    /// Closes the strip under the scrubber.
    CloseStrip,
    /// Shows a counterexample in place of the user's run.
    Open(Box<Opening>),
    /// Shows the counterexample in a pair, or alone.
    Compare(bool),
    /// On a narrow screen, shows the default search's result or the run.
    ShowResult(bool),
    /// Closes a search's result. After the default search's, edits are no longer searched.
    CloseResult,
    /// Keeps the counterexample as the user's run.
    Keep,
    /// Returns to the user's run.
    Return,
}

/// Whether the command is a no-op.
pub(crate) fn changes_nothing(state: &State, command: &Command) -> bool {
    let running = |number: u32| inquiry::for_worker(state).filter(|inquiry| inquiry.number == number);
    match command {
        Command::Ask(_) | Command::Open(_) => state.frame.read_only,
        // The progress of a fix's check is not shown.
        Command::Hear { number, answer, done, .. } => {
            running(*number).is_none_or(|it| it.is_fix_check() && !fix_checks::is_decisive(state, answer, *done))
        }
        Command::Lose(number) => running(*number).is_none(),
        Command::Stop => inquiry::in_progress(state).is_none(),
        Command::CloseStrip => state.strip.is_none(),
        // An overlay is closed first.
        Command::Return => state.player.saved_run.is_none() || state.help,
        Command::ShowResult(shows) => state.default_search().is_none_or(|it| !it.is_in_front && !shows),
        Command::CloseResult => state.inquiry.is_none(),
        Command::Keep | Command::Compare(_) => state.player.saved_run.is_none(),
    }
}

/// Applies the command.
pub fn act(state: &mut State, command: Command) {
    let is_checking_fix = inquiry::for_worker(state).is_some_and(|it| it.is_fix_check());
    match command {
        Command::Ask(asked) => inquiry::begin(state, *asked),
        Command::Hear { answer, done, .. } if is_checking_fix => fix_checks::hear(state, *answer, done),
        Command::Hear { answer, done, took_micros, .. } => {
            let has_answer = |state: &State| state.inquiry.as_ref().is_some_and(|it| it.answering().is_some());
            let had_answer = has_answer(state);
            inquiry::hear(state, *answer, done, took_micros);
            if !had_answer && has_answer(state) {
                saved_run::open_answer(state);
            }
            if done {
                fix_checks::begin(state);
            }
        }
        Command::Lose(_) if is_checking_fix => fix_checks::abandon(state),
        Command::Lose(_) => inquiry::end(state, SearchPhase::Lost),
        Command::Stop => inquiry::stop(state),
        Command::CloseStrip => {
            if state.strip.as_ref().is_some_and(|strip| strip.is_in_progress()) {
                inquiry::stop(state);
            }
            state.strip = None;
        }
        Command::Open(opening) => {
            inquiry::bring_to_front(state, false);
            saved_run::open(state, *opening);
        }
        Command::Compare(is_compared) => saved_run::compare(state, is_compared),
        Command::ShowResult(shows) => inquiry::bring_to_front(state, shows),
        Command::CloseResult => {
            saved_run::leave(state);
            state.inquiry = None;
        }
        Command::Keep => saved_run::keep(state),
        Command::Return => saved_run::leave(state),
    }
}
