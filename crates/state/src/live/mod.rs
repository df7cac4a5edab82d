//! Live: playback that is paced by events, and the user's input while it plays.

mod beside;
mod bookmark;
mod playback;
mod recording;
#[cfg(test)]
mod tests;
pub mod words;

pub use beside::Beside;
pub use bookmark::Bookmark;
pub use playback::{LeftTry, Playback, Toolbar, Tools};

use crate::edit::{edit, setting};
use crate::shared::Shared;
use crate::{PlayerState, Route, ScenarioEdit, State, partial_run};
use faultline_figure::ShownRun;
use faultline_figure::composition::{self, Try};
use faultline_figure::live::{Applied, Guide, Input, Status, horizon};
use faultline_scenario::link::Picture;
use faultline_scenario::words::Words;
use faultline_scenario::{About, Scenario};
use faultline_sim::fault::FAULTS_MAX;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Command {
    /// Playback or the scrubber has reached an event.
    Reach(EventIndex),
    /// The clock of a paused run shows this time, which is usually between two events.
    StopAt(Instant),
    /// Plays on from the playhead.
    Resume,
    /// The playhead is usually between two events, so the input brings its time.
    Input { input: Input, now: Instant },
    /// The same for a step that the first try takes by itself. It is no edit.
    Demonstrate { input: Input, now: Instant },
    /// The user takes over from a try.
    LeaveTry,
    /// Shows in Steps why this property fails.
    Explain(&'static str),
    /// Returns to the untouched sandbox or the link's run, as an edit that can be undone.
    StartOver,
    /// The same, but with the current settings and no input at all.
    StartBlank,
    /// The same, but with the inputs that the figure's tries start from.
    Rewind,
    /// Rewinds, and begins to record a try.
    Record,
    /// Goes on with a recording, paused at this time. The runs are its start, and what has been played.
    ResumeRecording(Box<[Scenario; 2]>, Instant),
    /// Returns to the figure's own run.
    EndRecording,
    /// Goes to the start of the try with this index, as an edit that can be undone.
    StartTry(usize),
    /// Pauses at this time in the run of a try that was in progress.
    ReturnToTry(Box<Scenario>, Instant),
}

pub(crate) fn act(state: &mut State, command: Command) {
    match command {
        Command::Reach(event) => {
            state.player.seek(event);
            state.player.keep_running();
        }
        Command::StopAt(now) => state.player.pause_at(now.into()),
        Command::Resume => state.player.playing = true,
        Command::Input { input, now } => apply(state, &input, now),
        Command::Demonstrate { input, now } => demonstrate(state, &input, now),
        Command::LeaveTry => state.player.history.is_demonstration = false,
        Command::Explain(property) => explain(state, property),
        Command::StartOver => start_over(state, untouched(&state.player)),
        Command::StartBlank => start_over(state, composition::blank(&state.player.run.scenario)),
        Command::Rewind => start_over(state, recording::rewound(&state.player.run)),
        Command::Record => recording::begin(state),
        Command::ResumeRecording(runs, at) => {
            let [start, played] = *runs;
            recording::resume(state, start, played, at);
        }
        Command::EndRecording => recording::end(state),
        Command::StartTry(index) => start_try(state, index),
        Command::ReturnToTry(scenario, at) => {
            state.put(*scenario, words::START_TRY);
            state.player.run_to(Some(at));
            state.player.pause_at(at.into());
        }
    }
}

fn apply(state: &mut State, input: &Input, now: Instant) {
    let Applied { scenario, at, .. } = input.apply(&state.player.run, now);
    let run = match simulate(&state.player, scenario, at, input) {
        Ok(run) => run,
        Err(why) => return state.notify(why),
    };

    let what = describe(&run, input);
    let past = state.past(what.clone());
    state.say(what);

    let player = &mut state.player;
    player.history.edited(past);
    player.install(run, |new, _| new.trace.event_at(at));
    player.range.to = None;
    // A picture-only embed has no pause button.
    player.playing |= state.frame.only.is_none();
}

fn demonstrate(state: &mut State, input: &Input, now: Instant) {
    let Applied { scenario, at, .. } = input.apply(&state.player.run, now);
    let Ok(run) = simulate(&state.player, scenario, at, input) else { return };
    let event = run.trace.event_at(at);
    state.player.replace_run(run);
    state.player.seek(event);
}

fn simulate(player: &PlayerState, scenario: Scenario, now: Instant, input: &Input) -> Result<Shared<ShownRun>, Text> {
    if player.cursor >= ShownRun::AT_ONCE_EVENTS_MAX {
        return Err(words::TOO_LATE);
    }
    if !player.is_sandbox() {
        let change = match input {
            Input::Set(key, value) => ScenarioEdit::Set(key, *value),
            Input::Reseed => ScenarioEdit::Seed(scenario.seed),
            _ => ScenarioEdit::Faults(scenario.faults),
        };
        return edit(&player.run, &change).map(|edited| partial_run::begin(edited.scenario));
    }
    if horizon::is_exhausted(&player.run, player.cursor) || scenario.faults.len() > FAULTS_MAX {
        return Err(Status::AtLimit.text());
    }
    match scenario.protocol.conflict(&scenario.values) {
        Some(why) => Err(why),
        None => Ok(Shared::new(horizon::run_beyond(scenario, now))),
    }
}

/// `run` has the input.
fn describe(run: &ShownRun, input: &Input) -> Text {
    let protocol = run.scenario.protocol;
    match (input, run.scenario.faults.last()) {
        (Input::Inject(_) | Input::Add(..), Some(fault)) => Words::new(protocol, &run.topology).fault(fault),
        (Input::Set(key, value), _) => setting(protocol, key, &value.to_string()),
        (Input::Reseed, _) => Text::new("Another seed", "换一个种子"),
        (Input::Heal, _) => Text::new("Heal the partition", "恢复网络"),
        (Input::Resume(_), _) => Text::new("End the pause", "结束停顿"),
        _ => Text::NONE,
    }
}

fn explain(state: &mut State, property: &'static str) {
    // Back returns to the sandbox.
    state.visits += 1;
    if state.route == Route::Front {
        state.route = Route::Scenario;
    }

    let player = &mut state.player;
    if player.run.asked().is_none_or(|asked| asked.property.id != property) {
        let about = Some(About::only(property));
        player.continue_in(partial_run::begin(Scenario { about, ..player.run.scenario.clone() }));
    }

    player.history.is_demonstration = false;
    player.explained_at = Some(player.cursor);
    state.picture = Some(Picture::Steps);
    state.follow_picture();
    state.player.rest();
}

fn start_over(state: &mut State, scenario: Scenario) {
    if !state.frame.read_only {
        state.put(scenario, words::START_OVER);
    }

    let player = &mut state.player;
    player.history.is_demonstration = false;
    player.run_to(player.range.from.max(player.range.to));
    player.seek(player.plays_from());
    player.playing = !state.still;
}

fn start_try(state: &mut State, index: usize) {
    let Some(guide) = Guide::start(&state.player.run, index) else { return };
    state.put(guide.scenario, words::START_TRY);

    let player = &mut state.player;
    player.history.is_demonstration = false;
    player.range = Default::default();
    player.seek(player.plays_from());
    player.playing = true;
    player.keep_running();
}

/// A sandbox keeps the link's settings, but not what the link's author has played.
fn untouched(player: &PlayerState) -> Scenario {
    if let Some(start) = &player.recording {
        return Scenario::clone(start);
    }

    let scenario = Scenario { figure_edits: player.run.scenario.figure_edits.clone(), ..(*player.author).clone() };
    if player.run.composition().has_own_tries() {
        return player.run.composition().rewound(&scenario);
    }
    // What the author of a composed figure has played is its opening state.
    if scenario.sandbox().is_some() && !player.run.is_composed() { composition::blank(&scenario) } else { scenario }
}

impl State {
    /// The tries on offer. A bare or read-only embed has none, and a slide only those of a composed figure.
    pub fn tries(&self) -> &[Try] {
        let run = &self.player.run;
        let is_plain_slide = self.stage.is_some() && !run.is_composed();
        if is_plain_slide || self.frame.only.is_some() || self.frame.read_only { &[] } else { run.tries() }
    }

    /// Whether Live shows only what its author has listed. That is the same on a page, on a slide and in an embed.
    pub fn is_composed(&self) -> bool {
        self.frame.only.is_none() && self.player.is_live() && self.player.run.is_composed()
    }

    /// Whether the composed figure is all that the page has.
    pub fn is_composed_embed(&self) -> bool {
        self.frame.embedded && self.is_composed()
    }
}

impl PlayerState {
    pub fn is_live(&self) -> bool {
        self.picture == Picture::Live
    }

    pub fn is_sandbox(&self) -> bool {
        self.run.scenario.values.is_sandbox()
    }

    /// Whether playback waits for input at the end of the run, and does not stop.
    pub fn is_endless(&self) -> bool {
        self.is_live() && self.is_sandbox() && self.range.to.is_none()
    }

    /// Simulates more of a sandbox before the playhead reaches its horizon.
    pub(crate) fn keep_running(&mut self) {
        self.run_to(self.is_live().then(|| self.at()));
    }

    /// Simulates a sandbox as far as a time that a link or a host page names.
    pub(crate) fn run_to(&mut self, at: Option<Instant>) {
        if let Some(at) = at.filter(|at| horizon::is_near(&self.run, self.run.trace.event_at(*at))) {
            self.continue_in(Shared::new(horizon::run_beyond(self.run.scenario.clone(), at)));
        }
    }

    /// Replaces the run with one that has the same past. That is no edit.
    fn continue_in(&mut self, run: Shared<ShownRun>) {
        let cursor = self.cursor;
        self.replace_run(run);
        self.seek(cursor);
    }
}
