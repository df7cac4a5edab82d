//! Which picture shows the run, and where stepping and playback stop in it.

use crate::selection::Target;
use crate::shared::Shared;
use crate::{PlayerState, Route, Section, State, figure};
use faultline_figure::ShownRun;
use faultline_figure::kind::Wanted;
use faultline_figure::outline::{Outline, Row, RowKind};
use faultline_scenario::link::Picture;
use faultline_sim::trace::EventIndex;
use std::ops::Range;

/// The most messages of one row that its fault menu offers. Opening the row gives each its own.
const TARGETS_MAX: usize = 4;

impl State {
    /// The picture on the screen.
    pub fn diagram(&self) -> Picture {
        let player = &self.player;
        if self.route == Route::Front {
            return Picture::Live;
        }
        // The list of next events needs the messages in flight.
        if self.route != Route::Scenario || player.choosing.is_some() {
            return Picture::Timeline;
        }
        self.chosen_picture()
    }

    /// The picture that a link to this run names.
    pub fn chosen_picture(&self) -> Picture {
        let player = &self.player;
        if player.saved_run.as_ref().is_some_and(|saved| saved.is_compared) {
            return Picture::Pair;
        }

        let wanted = Wanted { named: self.picture, reveals: self.frame.reveals };
        // An embed shows every reader the same picture.
        let preferred = if self.picture.is_none() && !self.frame.embedded { self.preferred_picture } else { None };
        wanted.picture(&player.run, || player.other_run().is_some(), || preferred.unwrap_or(player.suited_picture))
    }

    /// Whether the steps after the playhead are left out, because they would give the ending away.
    pub fn hides_future(&self) -> bool {
        let is_narrated = self.frame.only.is_some() && !self.frame.is_lesson && !self.is_one_of_two();
        is_narrated || self.frame.reveals || self.stage.is_some()
    }

    /// Whether a host switches between this run and another. The ending is then the point, and no secret.
    pub fn is_one_of_two(&self) -> bool {
        self.frame.only.is_some() && self.picture == Some(Picture::Steps) && self.player.compared.is_some()
    }

    /// Whether the figure is as tall as it needs, and the page scrolls. Frames, slides and a search's result fix its height.
    pub fn is_figure_whole(&self) -> bool {
        let is_boxed = self.frame.embedded || self.stage.is_some() || self.default_search().is_some();
        !is_boxed && matches!(self.diagram(), Picture::Steps | Picture::Pair | Picture::Subject)
    }

    /// Whether the page is laid out for reading: a whole figure, with its title and a few actions beside it.
    pub fn is_document(&self) -> bool {
        let player = &self.player;
        let is_workspace =
            player.run.scenario.own_source().is_some() || player.is_sandbox() || player.saved_run.is_some();
        self.is_figure_whole() && !is_workspace
    }

    /// Sets the picture for runs whose links name none.
    pub fn prefer(&mut self, picture: Option<Picture>) {
        self.preferred_picture = picture;
        self.follow_picture();
    }

    /// Live plays as soon as it is shown. It is paced differently, so leaving it pauses.
    pub(crate) fn switch_to(&mut self, picture: Picture) {
        let player = &mut self.player;
        let is_resting = !player.touched && !player.playing;
        player.leave();
        player.history.is_demonstration &= picture == Picture::Live;
        player.choosing = None;
        if player.is_live() {
            player.pause();
        }
        if picture != Picture::Pair {
            player.section = player.section.filter(|section| *section != Section::Compare);
            if let Some(saved) = &player.saved_run {
                player.saved_run = Some(saved.comparing(false));
            }
        } else if player.run.scenario.figure_edits.is_some() {
            figure::pair_with_annotated_run(player);
        }

        self.picture = Some(picture);
        self.prefer(self.preference(picture));

        let player = &mut self.player;
        if !player.is_live() {
            return;
        }
        match player.explained_at.take() {
            Some(event) if is_resting => player.seek(event),
            _ if is_resting && !self.still => player.seek(player.plays_from()),
            _ => {}
        }
        if !self.still {
            player.play();
        }
    }

    /// What switching to a picture says about other runs. Going back to the one that suits this run clears the preference,
    /// and so does a look at its subject. Playing with a system says nothing, nor does a comparison.
    pub fn preference(&self, picture: Picture) -> Option<Picture> {
        if [picture, self.player.suited_picture].contains(&Picture::Live) || picture == Picture::Pair {
            return self.preferred_picture;
        }
        Some(picture).filter(|picture| ![self.player.suited_picture, Picture::Subject].contains(picture))
    }

    /// Comparisons and the list of next events replace Live for as long as they last.
    pub(crate) fn follow_live(&mut self) {
        if (self.diagram() == Picture::Live) != self.player.is_live() {
            self.follow_picture();
        }
    }

    /// Each picture has its own resting event. A playhead that the user has placed stays.
    pub(crate) fn follow_picture(&mut self) {
        let is_resting = !self.player.touched && !self.player.playing && self.player.is_played();
        self.player.picture = self.diagram();
        // An embed that has shown Live keeps its height, and a switch that leads back.
        if self.frame.embedded && self.player.is_live() {
            self.player.suited_picture = Picture::Live;
        }
        if self.player.is_sandbox() {
            self.player.rescale(self.player.axis.scale());
        }
        if is_resting {
            self.player.rest();
        }
    }

    /// The events at which stepping and playback stop, in ascending order.
    pub fn stops(&self) -> &[EventIndex] {
        match self.diagram() {
            Picture::Live if self.player.is_sandbox() => &[],
            Picture::Timeline | Picture::Live => &self.player.run.story().steps,
            _ => &self.player.outline().steps,
        }
    }

    /// The first stop after the playhead.
    pub fn next_stop(&self) -> Option<EventIndex> {
        self.stops().iter().copied().find(|stop| *stop > self.player.cursor)
    }

    /// The last stop before the playhead.
    pub(crate) fn previous_stop(&self) -> Option<EventIndex> {
        self.stops().iter().copied().rfind(|stop| *stop < self.player.cursor)
    }
}

impl PlayerState {
    /// The run that a pair shows beside this one.
    pub fn other_run(&self) -> Option<&ShownRun> {
        match (&self.compared, &self.saved_run) {
            (Some(compared), _) => Some(compared),
            _ if self.is_sandbox() => None,
            (None, Some(saved)) => self.run.nearest_passing().or(Some(&saved.run)),
            (None, None) => self.run.counterpart(),
        }
    }

    /// Whether the page offers the pair. A catalogue scenario offers its fixes instead.
    pub fn has_pair(&self) -> bool {
        let is_own = self.compared.is_some() || self.saved_run.is_some() || self.run.scenario.own_source().is_some();
        self.run.origin().is_some() || (is_own && self.other_run().is_some())
    }

    /// The run's outline, with the folds that the user has opened.
    pub fn outline(&self) -> &Outline {
        self.unfolded.as_deref().unwrap_or_else(|| self.run.outline())
    }

    /// Where the run opens, and where its playback ends.
    pub fn resting_event(&self) -> EventIndex {
        match self.picture {
            Picture::Live if self.is_sandbox() => self.plays_from(),
            Picture::Timeline | Picture::Live => self.run.story().decisive,
            picture => self.run.outline().opening_event(&self.run, picture),
        }
    }

    /// Opens the fold of these events, or closes all.
    pub(crate) fn unfold(&mut self, events: Option<Range<EventIndex>>) {
        self.leave();
        self.unfolded = events.map(|events| Shared::new(self.outline().opening(&self.run, events)));
    }

    /// Gives the event at the playhead a row, because the host page's text is about it.
    pub(crate) fn narrate(&mut self) {
        if let Some(outline) = self.outline().narrating(&self.run, self.cursor) {
            self.unfolded = Some(Shared::new(outline));
        }
    }

    /// What a row's fault menu offers: its messages, and then the node at which it ends.
    pub fn targets_of(&self, row: &Row) -> Vec<Target> {
        let node = Target::Node { node: self.run.trace.event(row.event).node, event: row.event };
        let RowKind::Messages(arrow) = &row.kind else { return vec![node] };
        let messages = arrow.messages.iter().chain(&arrow.responses).take(TARGETS_MAX);
        messages.copied().map(Target::Message).chain([node]).collect()
    }
}
