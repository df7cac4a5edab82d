//! Actions on the app state.

use super::embedding::Order;
use super::exploring::command::Command;
use super::selection::{Anchor, Selection, Sweep, Target};
use super::shared::Shared;
use super::{PlayerState, Section, Speed, Theme, Unfolded, live, presenting, scheduling};
use faultline_figure::ShownRun;
use faultline_picture::axis::Scale;
use faultline_protocol::{Protocol, Value};
use faultline_scenario::assumed::Assumed;
use faultline_scenario::link::Picture;
use faultline_scenario::run::Scene;
use faultline_shop::Design;
use faultline_sim::fault::Fault;
use faultline_sim::time::Span;
use faultline_sim::trace::EventIndex;
use faultline_text::{Language, Text};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// One change of the page's state.
#[derive(Clone)]
pub enum Action {
    /// Seeks to an event and stops playback.
    Go(EventIndex),
    /// Drags the playhead to an event and stops playback.
    Drag(EventIndex),
    /// Playback reached an event, and either dwells on it or passes it.
    Reach {
        event: EventIndex,
        rests: bool,
    },
    Move(Move),
    Play,
    Pause,
    Speed(Speed),
    Select(Selection),
    /// Opens the fault menu for one or more targets.
    Point(Pointing),
    /// Opens the fault menu for a time span selected by dragging.
    Swept(Sweep, Anchor),
    /// Closes the popover.
    Leave,
    /// Previews the hovered or focused menu item as a ghost run; `None` ends the preview.
    Preview(Option<ScenarioEdit>),
    /// An edit of the scenario.
    Change(ScenarioEdit),
    /// An edit of the faults; the run then plays on to its consequence.
    Inject(ScenarioEdit),
    /// Applies the suggestion with this name and continues playback.
    Try(Text, ScenarioEdit),
    Undo,
    Redo,
    /// The worker finished a partial run, in this much wall-clock time.
    Arrived {
        whole: Shared<ShownRun>,
        took_micros: u64,
    },
    /// The scene after an event has been computed.
    Shown(Shared<Scene>),
    /// Starts, updates or inspects a search.
    Explore(Command),
    /// Lists the possible next events, or picks one.
    Choose(scheduling::Command),
    /// Shows the run of an edited program, from [`crate::program::rerun`], which only the default search follows.
    Rerun(Shared<PlayerState>),
    /// Shows the playground without a run, under this link.
    Uncompiled(Rc<str>),
    /// Opens an earlier run again.
    Reopen(Shared<ShownRun>),
    /// Compares the run with the same seed and faults under another protocol; `None` ends the comparison.
    Compare(Option<&'static dyn Protocol>),
    /// Compares the run with an earlier one.
    CompareEarlier(Shared<ShownRun>),
    /// Switches to another picture of the run.
    Picture(Picture),
    /// Playback and input in Live.
    Live(live::Command),
    /// Opens the fold of these events among the steps; `None` closes all.
    OpenFold(Option<Range<EventIndex>>),
    /// Compresses the time axis, or shows it to scale.
    Scale(Scale),
    /// Opens a section below the run, or closes it.
    Open(Option<Section>),
    /// Unfolds a subject or a protocol on the front page, or folds it.
    Unfold(Unfolded),
    /// Shows the scenario with this ID on the front page.
    FrontScenario(&'static str),
    /// Shows another design of the shop.
    Design(Shared<Design>),
    /// Opens or closes the list of all actions.
    ActionList(bool),
    /// Opens or closes the legend.
    Legend(bool),
    /// On touch screens, dragging injects faults only while this is on.
    Break(bool),
    Language(Language),
    Theme(Theme),
    Help(bool),
    /// Opens or closes the share panel.
    Share(bool),
    /// A presentation command.
    Present(presenting::Command),
    /// Shows the unedited figure, or the edited one again.
    HideEdits(bool),
    /// Whether the playground's text has an error.
    DraftError(bool),
    /// Announces a message in the live region and as a toast.
    Say(Text),
    /// The address changed: the text after the `#`.
    Visit(String),
    /// A command from the host page.
    Obey(Rc<Order>),
    /// Restores the run as its author shared it.
    Restore,
}

impl Action {
    /// Whether it brings its own edits of the figure. After any other action, they stay as they were.
    pub(crate) fn replaces_figure(&self) -> bool {
        use Action::{FrontScenario, HideEdits, Obey, Present, Redo, Rerun, Restore, Undo, Visit};
        matches!(self, Action::Change(ScenarioEdit::Figure(_)) | HideEdits(_))
            || matches!(self, Visit(_) | Obey(_) | Present(_) | FrontScenario(_) | Rerun(_) | Undo | Redo | Restore)
    }

    /// Whether it only moves the playhead, starts playback or delivers a scene.
    pub(crate) fn moves_only(&self) -> bool {
        matches!(
            self,
            Action::Drag(_)
                | Action::Reach { .. }
                | Action::Play
                | Action::Shown(_)
                | Action::Live(live::Command::Reach(_) | live::Command::StopAt(_))
        )
    }
}

/// A manual step of the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    Next,
    Previous,
    /// To the next key event.
    NextKeyEvent,
    /// To the previous key event.
    PreviousKeyEvent,
    First,
    Last,
    /// Moves the selection one lane up or down; the playhead stays.
    NodeAbove,
    NodeBelow,
}

/// The targets under the pointer, and their screen position.
#[derive(Clone, Debug, PartialEq)]
pub struct Pointing {
    /// The nearest first, never empty.
    pub targets: Vec<Target>,
    pub anchor: Anchor,
}

/// An edit of the scenario. Faults are identified by index.
#[derive(Clone)]
pub enum ScenarioEdit {
    Add(Vec<Fault>),
    Replace(usize, Fault),
    Remove(usize),
    /// Replaces all faults.
    Faults(Vec<Fault>),
    Set(&'static str, Value),
    Seed(u64),
    Until(Span),
    /// The same seed and faults under another protocol.
    Protocol(&'static dyn Protocol),
    /// Changes one of the assumptions under which the design is searched.
    Assume(Assumed),
    /// Replaces the edits of the figure, given as a link encodes them. The run stays as it is.
    Figure(Option<Arc<str>>),
}
