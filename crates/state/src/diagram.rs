//! Which picture shows the run, and where stepping and playback stop in it.

use crate::selection::Target;
use crate::shared::Shared;
use crate::{PlayerState, Route, State};
use faultline_scenario::link::Diagram;
use faultline_scenario::outline::{Outline, Row, RowKind};
use faultline_sim::trace::EventIndex;
use std::ops::Range;

/// The most messages of one row that its fault menu offers. Opening the row gives each its own.
const TARGETS_MAX: usize = 4;

impl State {
    /// The picture on the screen.
    pub fn diagram(&self) -> Diagram {
        let player = &self.bench;
        let is_compared = player.beside.as_ref().is_some_and(|saved| saved.is_compared);
        // These need the time axis, or the messages in flight.
        if self.place != Route::Scenario || self.stage.is_some() || is_compared || player.choosing.is_some() {
            return Diagram::Timeline;
        }
        self.chosen_diagram()
    }

    /// The picture that a link to this run names. An embed has the one that its author saw, and older ones name none.
    pub fn chosen_diagram(&self) -> Diagram {
        match self.picture {
            Some(picture) => picture,
            None if self.frame.embedded => Diagram::Timeline,
            None => self.preferred_picture.unwrap_or(self.bench.suited_picture),
        }
    }

    /// Sets the picture for runs whose links name none.
    pub fn prefer(&mut self, picture: Option<Diagram>) {
        self.preferred_picture = picture;
        self.follow_picture();
    }

    /// Each picture has its own resting event. A playhead that the user has placed stays.
    pub(crate) fn follow_picture(&mut self) {
        let is_resting = !self.bench.touched && !self.bench.playing && self.bench.is_played();
        self.bench.follows_outline = self.diagram() != Diagram::Timeline;
        if is_resting {
            self.bench.rest();
        }
    }

    /// The events at which stepping and playback stop, in ascending order.
    pub fn stops(&self) -> &[EventIndex] {
        match self.diagram() {
            Diagram::Timeline => &self.bench.run.story().steps,
            _ => &self.bench.outline().steps,
        }
    }

    /// The first stop after the playhead.
    pub fn next_stop(&self) -> Option<EventIndex> {
        self.stops().iter().copied().find(|stop| *stop > self.bench.cursor)
    }

    /// The last stop before the playhead.
    pub fn previous_stop(&self) -> Option<EventIndex> {
        self.stops().iter().copied().rfind(|stop| *stop < self.bench.cursor)
    }
}

impl PlayerState {
    /// The run's outline, with the folds that the user has opened.
    pub fn outline(&self) -> &Outline {
        self.unfolded.as_deref().unwrap_or_else(|| self.run.outline())
    }

    /// Where the run opens, and where its playback ends.
    pub fn resting_event(&self) -> EventIndex {
        if self.follows_outline { self.run.outline().resting_event(&self.run) } else { self.run.story().decisive }
    }

    /// What switching to a picture says about other runs. Going back to the one that suits this run says nothing, and
    /// neither does a look at its subject.
    pub fn preference(&self, picture: Diagram) -> Option<Diagram> {
        Some(picture).filter(|picture| ![self.suited_picture, Diagram::Subject].contains(picture))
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
