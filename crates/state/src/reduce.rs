//! The reducer.

use super::action::{Action, Move};
use super::edit::{apply, edit};
use super::exploring::{command, design};
use super::history::UndoEntry;
use super::player::{EARLIER_MAX, PlayerState, Popover, Preview};
use super::presenting::{self, Command as Present};
use super::selection::Selection;
use super::shared::Shared;
use super::{
    Announcement, Route, ScenarioEdit, Section, State, address, figure, live, partial_run, playhead, scheduling, words,
};
use faultline_figure::ShownRun;
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::Scenario;
use faultline_scenario::link::Picture;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;
use std::rc::Rc;
use std::sync::Arc;

impl State {
    /// The state after an action; `None` for a no-op.
    pub fn after(&self, action: Action) -> Option<State> {
        if self.ignores(&action) {
            return None;
        }
        let mut state = self.clone();
        if action.moves_only() {
            state.act(action);
            return Some(state);
        }
        state.acts += 1;
        let keeps_figure = !action.replaces_figure();
        let may_carry_edits = keeps_figure || matches!(action, Action::Rerun(_));
        if !keeps_figure && state.hidden_edits.is_some() {
            figure::hide_edits(&mut state, false);
        }
        // The conditions keep the code of searches out of the initial load.
        let has_counterexample = state.player.saved_run.is_some() || !state.player.kept.is_empty();
        let refuting = has_counterexample.then(|| design::prepare(&mut state, &action)).flatten();
        let origin = design::Origin::of(&action);
        state.act(action);
        if state.inquiry.is_some() {
            design::drop_outdated_result(self, &mut state, origin);
            design::search_again(&mut state);
        }
        if let Some(counterexample) = refuting {
            design::replay(&mut state, &counterexample);
        }
        let edits = self.player.run.scenario.figure_edits.as_ref();
        if keeps_figure && state.player.run.scenario.figure_edits.as_ref() != edits {
            state.player.redraw(edits.cloned());
        }
        if may_carry_edits && self.encoded_edits().is_some() {
            figure::bind_claims(self, &mut state);
        }
        state.follow_live();
        state.player.keep_running();
        Some(state)
    }

    /// Whether an action is a no-op, which skips rendering.
    fn ignores(&self, action: &Action) -> bool {
        let player = &self.player;
        match action {
            Action::Reach { event, .. } => !player.playing || *event == player.cursor,
            Action::Play => player.playing,
            Action::Pause => !player.playing,
            Action::Live(live::Command::StopAt(_)) => player.playing,
            Action::Preview(None) => player.preview.is_none(),
            Action::Leave => player.popover.is_none() && player.preview.is_none(),
            Action::Select(selection) => player.selection == *selection,
            Action::Break(on) => player.breaking == *on,
            Action::Help(open) => self.help == *open,
            Action::Share(open) => self.shares == *open,
            Action::Present(Present::Leave) => self.stage.is_none(),
            Action::Arrived { .. } => !partial_run::is_begun(&player.run),
            Action::Shown(scene) => !player.behind || scene.event != player.cursor,
            Action::HideEdits(hides) => self.hidden_edits.is_some() == *hides,
            Action::DraftError(has_error) => self.has_draft_error == *has_error,
            Action::Uncompiled(link) => matches!(&self.route, Route::Uncompiled(own) if own == link),
            Action::Undo | Action::Redo if matches!(self.route, Route::Uncompiled(_)) => true,
            // A figure is not part of the run, so even a read-only link may change it.
            Action::Change(ScenarioEdit::Figure(encoded)) => {
                encoded.as_ref() == player.run.scenario.figure_edits.as_ref()
            }
            Action::Point(_)
            | Action::Swept(..)
            | Action::Change(_)
            | Action::Inject(_)
            | Action::Try(..)
            | Action::Choose(_)
            | Action::Rerun(_)
            | Action::Live(live::Command::Input { .. })
            | Action::Undo
            | Action::Redo => self.frame.read_only,
            Action::Explore(command) => command::changes_nothing(self, command),
            _ => false,
        }
    }

    fn act(&mut self, action: Action) {
        let player = &mut self.player;
        match action {
            Action::Go(event) | Action::Drag(event) => {
                player.touch();
                player.playing = false;
                player.selection = Selection::None;
                if matches!(action, Action::Drag(_)) {
                    player.pass(event)
                } else {
                    player.seek(event)
                }
                self.say_scene();
            }
            Action::Reach { event, rests } => {
                player.passes = !rests;
                self.reach(event);
            }
            Action::Move(by) => self.step(by),
            Action::Play => {
                player.choosing = None;
                player.play();
                self.follow_live();
            }
            Action::Pause => player.pause(),
            Action::Speed(speed) => player.speed = speed,
            Action::Select(selection) => {
                player.touch();
                player.playing = false;
                if let Selection::Event(event) | Selection::Node { event, .. } = selection {
                    player.seek(event);
                }
                player.selection = selection;
                self.say_scene();
            }
            Action::Point(pointing) => {
                player.touch();
                player.playing = false;
                player.selection = pointing.targets[0].into();
                player.popover = Some(Popover::Verbs(pointing));
            }
            Action::Swept(sweep, anchor) => {
                player.touch();
                player.playing = false;
                player.selection = Selection::Sweep(sweep.clone());
                player.popover = Some(Popover::Swept(sweep, anchor));
            }
            Action::Leave => player.leave(),
            Action::Preview(change) => self.preview(change),
            Action::Change(ScenarioEdit::Figure(encoded)) => figure::replace(self, encoded),
            Action::Change(change) => {
                // After a settings change, follow the decisive event.
                let is_setting = matches!(
                    change,
                    ScenarioEdit::Set(..) | ScenarioEdit::Seed(_) | ScenarioEdit::Until(_) | ScenarioEdit::Remove(_)
                );
                let follows = is_setting && !player.playing && player.cursor == player.resting_event();
                if apply::change(self, &change, None) && follows {
                    self.player.rest();
                }
            }
            Action::Inject(change) => {
                let digest = player.run.digest;
                apply::change(self, &change, None);
                if self.player.run.digest != digest && !matches!(change, ScenarioEdit::Remove(_)) {
                    apply::continue_playback(self);
                }
            }
            Action::Try(name, change) => {
                self.player.is_action_list_open = false;
                if apply::change(self, &change, Some(name)) {
                    apply::continue_playback(self);
                }
            }
            Action::Arrived { whole, took_micros } => player.complete(whole, took_micros),
            Action::Shown(scene) => {
                player.scene = scene;
                player.behind = false;
                if std::mem::take(&mut self.says_when_shown) {
                    self.say_scene();
                }
            }
            Action::Explore(command) => command::act(self, command),
            Action::Choose(command) => scheduling::act(self, command),
            Action::Undo => apply::undo_or_redo(self, false),
            Action::Redo => apply::undo_or_redo(self, true),
            Action::Rerun(rerun) => {
                *player = (*rerun).clone();
                self.route = Route::Scenario;
                self.strip = None;
                self.inquiry = self.default_search().cloned();
            }
            Action::Uncompiled(link) => {
                player.leave();
                player.playing = false;
                self.route = Route::Uncompiled(link);
                self.strip = None;
                self.inquiry = None;
            }
            Action::Reopen(run) => {
                self.visits += 1;
                let past = self.past(Text::new("Open an earlier run", "打开之前的运行"));
                self.player.history.edited(past);
                let at = self.player.at();
                self.player.install(run, |new, _| playhead::at_instant(new, at));
            }
            Action::Compare(protocol) => {
                self.visits += 1;
                player.playing = false;
                player.compare_with(protocol);
                self.show_comparison();
            }
            Action::CompareEarlier(run) => {
                self.visits += 1;
                player.compared = Some(run);
                player.has_settings = true;
                self.show_comparison();
            }
            Action::Picture(picture) => self.switch_to(picture),
            Action::Live(command) => live::act(self, command),
            Action::OpenFold(events) => player.unfold(events),
            Action::Scale(scale) => player.rescale(scale),
            Action::Open(section) => {
                if section.is_some_and(Section::is_settings) {
                    player.close_drawer();
                }
                player.section = section;
            }
            Action::Unfold(unfolded) => self.unfolded = unfolded,
            Action::FrontScenario(id) => address::show_on_front(self, id),
            Action::Design(design) => {
                self.visits += 1;
                self.route = Route::Shop(design);
            }
            Action::ActionList(open) => {
                player.close_drawer();
                player.is_action_list_open = open;
            }
            Action::Legend(open) => {
                player.close_drawer();
                player.legend = open;
            }
            Action::Break(on) => {
                player.breaking = on;
                if on {
                    self.notify(words::BREAK_HINT);
                }
            }
            Action::Language(language) => self.language = language,
            Action::Theme(theme) => self.theme = theme,
            Action::Help(open) => self.help = open,
            Action::Share(open) => self.shares = open,
            Action::Present(command) => presenting::act(self, &command),
            Action::HideEdits(hides) => figure::hide_edits(self, hides),
            Action::DraftError(has_error) => address::set_draft_error(self, has_error),
            Action::Say(text) => self.notify(text),
            Action::Visit(text) => *self = address::visit(self, &text),
            Action::Obey(order) => self.obey(&order),
            Action::Restore => self.restore(),
        }
    }

    /// Shows the pair, with the measures below it. Without a run to compare with, the run is alone again.
    fn show_comparison(&mut self) {
        let is_paired = self.player.compared.is_some();
        self.picture = if is_paired { Some(Picture::Pair) } else { self.picture.filter(|it| *it != Picture::Pair) };
        self.player.section = Some(Section::Compare);
        self.follow_picture();
    }

    /// Announces a message in the live region.
    pub fn say(&mut self, text: Text) {
        self.announcement = Announcement { number: self.announcement.number.wrapping_add(1), text, notice: false };
        self.says_when_shown = false;
    }

    /// Announces a message and shows it as a toast.
    pub fn notify(&mut self, text: Text) {
        self.say(text);
        self.announcement.notice = true;
    }

    /// Announces the event at the playhead once its scene is computed.
    pub(crate) fn say_scene(&mut self) {
        if self.player.behind {
            self.says_when_shown = true;
            return;
        }
        let text = self.player.scene.narration.clone();
        self.say(text);
    }

    /// Playback reached an event.
    fn reach(&mut self, event: EventIndex) {
        let player = &mut self.player;
        player.seek(event);
        if player.is_played() {
            player.playing = false;
            player.touched = player.cursor != player.resting_event();
        }
        if self.stops().contains(&self.player.cursor) {
            self.say_scene();
        }
    }

    /// A manual step of the playhead.
    pub fn step(&mut self, by: Move) {
        let stop = match by {
            Move::NextKeyEvent => Some(self.next_stop().unwrap_or(self.player.run.len().saturating_sub(1))),
            Move::PreviousKeyEvent => Some(self.previous_stop().unwrap_or(0)),
            _ => None,
        };
        let player = &mut self.player;
        player.touch();
        player.playing = false;
        if matches!(by, Move::NodeAbove | Move::NodeBelow) {
            let node = match player.selection {
                Selection::Node { node, .. } => playhead::neighbour(&player.run, node, by),
                _ => player.run.trace.event(player.cursor).node,
            };
            player.selection = Selection::Node { node, event: player.cursor };
            let text = crate::sentence::node(&player.run, &player.scene, node);
            return self.say(text);
        }
        let event = stop.unwrap_or_else(|| playhead::destination(&player.run, player.cursor, by));
        player.selection = match player.selection {
            Selection::Node { node, .. } => Selection::Node { node, event },
            _ => Selection::None,
        };
        player.seek(event);
        self.say_scene();
    }

    fn preview(&mut self, change: Option<ScenarioEdit>) {
        let player = &mut self.player;
        player.preview = change.and_then(|change| edit(&player.run, &change).ok()).map(|edited| {
            let run = partial_run::begin(edited.scenario);
            let differs_at = playhead::first_difference(&player.run, &run);
            Preview { run, what: edited.what, differs_at }
        });
    }

    /// The figure's edits, even while they are hidden.
    pub(crate) fn encoded_edits(&self) -> Option<&Arc<str>> {
        self.hidden_edits.as_ref().or(self.player.run.scenario.figure_edits.as_ref())
    }

    /// A scenario of the run on the screen, with the figure's edits even while they are hidden.
    pub fn with_hidden_edits(&self, mut scenario: Scenario) -> Scenario {
        if self.hidden_edits.is_some() {
            scenario.figure_edits = self.hidden_edits.clone();
        }
        scenario
    }

    pub(crate) fn past(&self, edit: Text) -> UndoEntry {
        let scenario = self.with_hidden_edits(self.player.run.scenario.clone());
        UndoEntry { scenario, at: self.player.at(), event: self.player.cursor, edit }
    }

    /// Restores the link's original run, as an undoable edit.
    fn restore(&mut self) {
        self.put((*self.player.author).clone(), words::AUTHORS_RUN);
        self.notify(words::RESTORED);
    }

    /// Replaces the scenario as an edit; the playhead keeps its time.
    pub fn put(&mut self, scenario: Scenario, edit: Text) {
        let past = self.past(edit);
        let at = past.at;
        self.player.history.edited(past);
        self.player.install(partial_run::begin(scenario), |new, _| playhead::at_instant(new, at));
    }
}

impl PlayerState {
    /// Closes the popover on user input.
    pub fn touch(&mut self) {
        self.touched = true;
        self.leave();
    }

    /// Stops at the current playhead.
    pub fn pause(&mut self) {
        self.playing = false;
        self.touched = true;
    }

    /// Closes the popover and its preview.
    pub fn leave(&mut self) {
        self.popover = None;
        self.preview = None;
        if matches!(self.selection, Selection::Sweep(_)) {
            self.selection = Selection::None;
        }
    }

    /// Shows another run; the old one becomes an earlier run.
    pub(crate) fn install(&mut self, run: Shared<ShownRun>, place: impl FnOnce(&ShownRun, &ShownRun) -> EventIndex) {
        self.touch();
        let old = self.run.clone();
        self.earlier.retain(|(earlier, _)| earlier.digest != run.digest);
        // Every click in a sandbox would otherwise keep another long run.
        if old.digest != run.digest && !self.is_sandbox() {
            self.remember(&old);
        }
        let event = place(&run, &old);
        self.replace_run(run);
        self.selection = Selection::None;
        self.sync_comparison(&old);
        self.before = Some(old);
        self.seek(event);
    }

    /// Adds a run to the earlier runs.
    pub fn remember(&mut self, run: &Shared<ShownRun>) {
        self.earlier.retain(|(earlier, _)| earlier.digest != run.digest);
        self.earlier.insert(0, (run.clone(), Rc::new(Thumbnail::of(run))));
        self.earlier.truncate(EARLIER_MAX);
    }

    /// Applies the same edit to the compared protocol. A compared run of the same protocol is unchanged.
    fn sync_comparison(&mut self, old: &ShownRun) {
        let id = |run: &ShownRun| run.scenario.protocol.id();
        let Some(compared) = &self.compared else { return };
        if id(compared) != id(&self.run) {
            self.compare_with(Some(compared.scenario.protocol));
        } else if id(old) != id(&self.run) {
            self.compare_with(Some(old.scenario.protocol));
        }
    }
}
