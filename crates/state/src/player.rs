//! The player state: the current run, the playhead and the open panels.

use super::exploring::saved_run::SavedRun;
use super::history::History;
use super::selection::{Anchor, Selection, Sweep};
use super::shared::Shared;
use super::{Pointing, ScenarioHandle, Section, partial_run, resolved};
use faultline_figure::ShownRun;
use faultline_figure::outline::Outline;
use faultline_figure::question;
use faultline_picture::axis::{Axis, Scale};
use faultline_picture::thumbnail::Thumbnail;
use faultline_protocol::Protocol;
use faultline_scenario::Scenario;
use faultline_scenario::link::{self, Picture, Position};
use faultline_scenario::next::Before;
use faultline_scenario::replay::Replay;
use faultline_scenario::run::{SNAPSHOT_EVERY_EVENTS, Scene};
use faultline_scenario::side_by_side::carry;
use faultline_sim::fault::Fault;
use faultline_sim::time::Instant;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use std::cell::RefCell;
use std::rc::Rc;

/// Playback speed, in percent of 96 px per second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Speed(pub u16);

impl Speed {
    pub const NORMAL: Speed = Speed(100);
    pub const ALL: [Speed; 5] = [Speed(25), Speed(50), Speed(100), Speed(200), Speed(400)];
}

/// The playback state, apart from the playhead's position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlaybackState {
    pub playing: bool,
    pub at_start: bool,
    pub at_end: bool,
}

/// The target of the open popover.
#[derive(Clone, Debug, PartialEq)]
pub enum Popover {
    Verbs(Pointing),
    Swept(Sweep, Anchor),
}

/// The preview of a menu item.
#[derive(Clone, PartialEq)]
pub struct Preview {
    pub run: Shared<ShownRun>,
    /// The full description of the edit.
    pub what: Text,
    /// The first event at which the preview differs from the current run, if any.
    pub differs_at: Option<EventIndex>,
}

/// The run on the screen.
#[derive(Clone)]
pub struct PlayerState {
    /// The catalogue scenario that it began as.
    pub scenario_spec: Option<ScenarioHandle>,
    /// Whether the link opened with exactly that scenario.
    pub as_written: bool,
    /// The link's original scenario, before any edit.
    pub author: Shared<Scenario>,
    pub run: Shared<ShownRun>,
    pub axis: Shared<Axis>,
    /// The picture that suits the run as it was opened. An edit does not switch pictures.
    pub suited_picture: Picture,
    /// The picture on the screen, which decides where it rests.
    pub picture: Picture,
    /// Where Live goes on after Steps has explained a failure.
    pub explained_at: Option<EventIndex>,
    /// The run's outline, if the user has opened a fold or a host page has added rows.
    pub unfolded: Option<Shared<Outline>>,
    /// The scene at the playhead, or the previous one until that is computed.
    pub scene: Shared<Scene>,
    /// Whether the scene is stale and its replacement is pending.
    pub behind: bool,
    /// The cached replay position.
    pub replay: Shared<RefCell<Replay>>,
    /// The event at the playhead.
    pub cursor: EventIndex,
    /// Where a link, a host page or Live's clock has put the playhead, until it moves. That may be between two events, or
    /// beyond the end of a partial run.
    pub placed: Option<Position>,
    /// Whether to animate the seek, as for one that the host page requests.
    pub glides: bool,
    /// The run before the last edit, to report what the edit fixed.
    pub before: Option<Shared<ShownRun>>,
    pub preview: Option<Preview>,
    /// The run beside this one in a comparison.
    pub compared: Option<Shared<ShownRun>>,
    /// Whether the compared run has its own settings, not just another protocol.
    pub has_settings: bool,
    /// The saved run: the user's own, while a counterexample is shown.
    pub saved_run: Option<Shared<SavedRun>>,
    /// The faults that the run has from a counterexample that the user kept.
    pub kept: Vec<Fault>,
    pub playing: bool,
    /// Whether playback passes the current event too fast for its narration to be read.
    pub passes: bool,
    pub speed: Speed,
    /// Whether the user has placed the playhead. If not, the run plays or rests on its decisive event, and its link
    /// needs no time.
    pub touched: bool,
    pub selection: Selection,
    pub popover: Option<Popover>,
    pub section: Option<Section>,
    /// Whether the list of all actions is open beside the picture.
    pub is_action_list_open: bool,
    /// Whether the legend is open beside the picture.
    pub legend: bool,
    /// The original scenario, while the user picks the next events.
    pub choosing: Option<Before>,
    /// The part of the run that plays, if not all of it.
    pub range: link::Range,
    /// Whether dragging injects faults on a touch screen.
    pub breaking: bool,
    pub history: History,
    /// While a try is recorded: the figure's own run, which the recording has started from.
    pub recording: Option<Shared<Scenario>>,
    /// Earlier runs with their pictures, the latest first, at most [`EARLIER_MAX`].
    pub earlier: Vec<(Shared<ShownRun>, Rc<Thumbnail>)>,
    /// The warning for an old link that no longer reproduces its run.
    pub warning: Option<Text>,
    /// The worker's wall-clock time for the run, if the worker computed it.
    pub took_micros: Option<u64>,
    /// The link's digest, to check once a partial run is complete.
    pub expected: Option<u32>,
}

/// How many earlier runs are kept as thumbnails.
pub(crate) const EARLIER_MAX: usize = 6;

impl PlayerState {
    /// Runs and lays out a scenario, with the playhead at its start.
    pub fn open(scenario: Scenario, scenario_spec: Option<ScenarioHandle>) -> PlayerState {
        let run = partial_run::begin(scenario.clone());
        let is_sandbox = scenario.values.is_sandbox();
        let picture = if is_sandbox { Picture::Live } else { Picture::Timeline };
        // A sandbox has no question and no answer.
        let scenario_spec = scenario_spec.filter(|_| !is_sandbox);
        PlayerState {
            scenario_spec,
            as_written: scenario_spec.is_some(),
            author: Shared::new(scenario),
            axis: own_axis(&run, Scale::Folded, picture),
            suited_picture: if is_sandbox { Picture::Live } else { Picture::Steps },
            picture,
            explained_at: None,
            unfolded: None,
            scene: Shared::new(run.scene(0)),
            behind: false,
            replay: Shared::new(RefCell::default()),
            run,
            cursor: 0,
            placed: None,
            glides: false,
            before: None,
            preview: None,
            compared: None,
            has_settings: false,
            saved_run: None,
            kept: Vec::new(),
            playing: false,
            passes: false,
            speed: Speed::NORMAL,
            touched: false,
            selection: Selection::None,
            popover: None,
            section: None,
            is_action_list_open: false,
            legend: false,
            choosing: None,
            range: link::Range::default(),
            breaking: false,
            history: History::default(),
            recording: None,
            earlier: Vec::new(),
            warning: None,
            took_micros: None,
            expected: None,
        }
    }

    /// The catalogue scenario, if the current run matches it exactly.
    pub fn written(&self) -> Option<ScenarioHandle> {
        let changed = self.history.is_edited() || self.saved_run.is_some();
        self.scenario_spec.filter(|_| self.as_written && (!changed || *self.author == self.run.scenario))
    }

    /// The catalogue scenario, if its question still applies: the only edits are added faults and suggested settings.
    pub fn asks(&self) -> Option<ScenarioHandle> {
        self.scenario_spec.filter(|spec| self.saved_run.is_none() && question::is_extended(spec.0, &self.run))
    }

    /// The user's title, the run's question, or the protocol's name if that no longer applies.
    pub fn title(&self) -> Text {
        // Only the user's title depends on the picture, and a pair's other run takes a simulation.
        let has_edits = self.run.scenario.figure_edits.is_some();
        let title = resolved::with_picture(self, if has_edits { self.picture } else { Picture::Steps }).title();
        // A figure may go without a title, but a page and a link need one.
        if title == Text::NONE { self.run.scenario.protocol.name() } else { title }
    }

    /// Moves the playhead and updates the scene.
    pub fn seek(&mut self, event: EventIndex) {
        // Live draws nothing but the scene, so it cannot leave that to later frames.
        let events_max = if self.is_live() { EventIndex::MAX } else { SNAPSHOT_EVERY_EVENTS };
        self.move_playhead(event, |player| {
            player.run.approach(&mut player.replay.borrow_mut(), player.cursor, events_max)
        });
    }

    /// Moves the playhead during a drag; work that needs a replay is deferred to later frames.
    pub fn pass(&mut self, event: EventIndex) {
        self.move_playhead(event, |_| None);
    }

    fn move_playhead(&mut self, event: EventIndex, nearby_scene: impl FnOnce(&PlayerState) -> Option<Scene>) {
        let event = event.min(self.run.len().saturating_sub(1));
        self.glides = false;
        self.placed = None;
        if event == self.cursor && self.scene.event == event {
            return;
        }
        self.cursor = event;
        let nearby_scene = nearby_scene(self);
        self.behind = nearby_scene.is_none();
        // Keep the previous scene until the new one is computed, to avoid flicker.
        let fits = self.scene.nodes.len() == self.run.topology.nodes.len();
        if let Some(scene) = nearby_scene.or_else(|| (!fits).then(|| self.run.sketch(event))) {
            self.scene = Shared::new(scene);
        }
    }

    /// Pauses at a position.
    pub(crate) fn pause_at(&mut self, position: Position) {
        self.pause();
        self.seek(position.event(&self.run.trace));
        self.placed = Some(position);
    }

    /// Moves the playhead with an animation.
    pub(crate) fn glide(&mut self, to: EventIndex) {
        self.seek(to);
        self.glides = true;
    }

    /// Whether a drag only moves the playhead.
    pub fn is_calm(&self) -> bool {
        let shows_more = self.preview.is_some() || self.popover.is_some();
        self.touched && !self.playing && !self.glides && !shows_more && self.selection == Selection::None
    }

    /// The playback state.
    pub fn playback_state(&self) -> PlaybackState {
        PlaybackState { playing: self.playing, at_start: self.cursor == 0, at_end: self.cursor + 1 >= self.run.len() }
    }

    /// The first event that plays.
    pub fn plays_from(&self) -> EventIndex {
        let warmed_up = Some(self.run.warmed_up()).filter(|at| self.is_sandbox() || *at > Instant::START);
        self.range.from.or(warmed_up).map_or(0, |from| self.run.trace.event_at(from))
    }

    /// The last event that plays.
    pub fn plays_to(&self) -> EventIndex {
        let last = self.run.len().saturating_sub(1);
        self.range.to.map_or(last, |to| self.run.trace.event_at(to))
    }

    /// The event at which playback ends: the resting one if that lies ahead, unless the link names an end.
    pub fn stops_at(&self) -> EventIndex {
        let resting = self.resting_event();
        if self.range.to.is_none() && self.cursor < resting { resting } else { self.plays_to() }
    }

    /// Whether the playhead is where playback ends, so that Play starts again.
    pub fn is_played(&self) -> bool {
        if self.is_live() {
            return !self.is_endless() && self.cursor >= self.plays_to();
        }
        let is_resting = self.range.to.is_none() && self.cursor == self.resting_event();
        self.cursor >= self.plays_to() || (is_resting && self.cursor > self.plays_from())
    }

    /// Starts playback: from the playhead, or from the start if there is nothing left to play.
    pub(crate) fn play(&mut self) {
        self.passes = false;
        self.leave();
        if self.is_played() || self.cursor < self.plays_from() {
            self.seek(self.plays_from());
        }
        // A range of one event has nothing to play.
        self.playing = !self.is_played();
    }

    /// Stops on the resting event, or as near to it as the link's range allows.
    pub(crate) fn rest(&mut self) {
        self.playing = false;
        self.touched = false;
        self.seek(self.resting_event().max(self.plays_from()).min(self.plays_to()));
    }

    /// Closes the drawer beside the picture, which shows one panel at a time.
    pub(crate) fn close_drawer(&mut self) {
        self.is_action_list_open = false;
        self.legend = false;
        self.choosing = None;
        self.section = self.section.filter(|section| !section.is_settings());
    }

    /// The time at the playhead.
    pub fn at(&self) -> Instant {
        self.run.trace.event(self.cursor).at
    }

    /// The playhead, as a link names it. Only Live draws the time between two events.
    pub fn position(&self) -> Position {
        let placed = self.placed.filter(|_| self.is_live() || partial_run::is_begun(&self.run));
        placed.unwrap_or_else(|| Position::of(&self.run.trace, self.cursor))
    }

    /// Whether the user has stopped the run somewhere, as opposed to letting it play to its end.
    pub fn is_paused(&self) -> bool {
        let is_at_end = self.playback_state().at_end && self.is_played();
        let has_finished = is_at_end && (self.is_live() || self.cursor == self.resting_event());
        self.touched && !self.playing && !has_finished
    }

    /// Compares the run with the same seed and faults under another protocol; `None` ends the comparison.
    pub(crate) fn compare_with(&mut self, protocol: Option<&'static dyn Protocol>) {
        let protocol = protocol.filter(|_| !self.is_sandbox());
        self.compared = protocol.map(|protocol| partial_run::begin(carry(&self.run, protocol).scenario));
        self.has_settings = false;
    }

    /// Compares the run with another scenario, if given.
    pub(crate) fn compare_settings(&mut self, scenario: Option<Scenario>) {
        if let Some(scenario) = scenario {
            self.compared = Some(partial_run::begin(scenario));
            self.has_settings = true;
        }
    }

    /// Compresses the time axis, or shows it to scale.
    pub(crate) fn rescale(&mut self, scale: Scale) {
        self.axis = own_axis(&self.run, scale, self.picture);
    }

    /// Replaces a partial run with the complete one. A playhead that the user has placed stays.
    pub fn complete(&mut self, whole: Shared<ShownRun>, took_micros: u64) {
        let cursor = self.cursor;
        self.replace_run(whole);
        if let Some(position) = self.placed.filter(|_| !self.playing) {
            self.pause_at(position);
        } else if self.touched || self.playing {
            self.seek(cursor);
        } else {
            self.rest();
        }
        self.took_micros = Some(took_micros);
        if let Some(digest) = self.expected {
            self.warning = self.warning.take().or_else(|| link::mismatch(digest, self.run.digest));
        }
    }

    /// Replaces the run; the caller places the playhead.
    pub(crate) fn replace_run(&mut self, run: Shared<ShownRun>) {
        self.axis = own_axis(&run, self.axis.scale(), self.picture);
        self.run = run;
        self.before = None;
        self.unfolded = None;
        self.explained_at = None;
        self.replay = Shared::new(RefCell::default());
        self.took_micros = None;
        self.cursor = EventIndex::MAX;
    }
}

/// Live uses no axis, and in a sandbox one would cost a replay of the whole run at every click.
fn own_axis(run: &ShownRun, scale: Scale, picture: Picture) -> Shared<Axis> {
    let is_unused = picture == Picture::Live && run.scenario.values.is_sandbox();
    Shared::new(if is_unused { Axis::through([], run.topology.base_latency, scale) } else { Axis::of(run, scale) })
}
