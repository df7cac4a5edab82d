//! The page's one state, and the actions that change it: all that the page decides, without the DOM.

pub mod action;
pub mod address;
pub mod beginning;
pub mod bench;
pub mod breaking;
pub mod choosing;
pub mod edit;
pub mod embedding;
pub mod exploring;
pub mod figures;
pub mod frames;
pub mod headline;
pub mod history;
pub mod moving;
pub mod presenting;
mod reduce;
pub mod selection;
pub mod sentence;
pub mod shared;
#[cfg(test)]
mod tests;
pub mod variation;
pub mod verdict;
pub mod words;

pub use action::{Action, Change, Move, Pointing};
pub use bench::{Bench, Speed};

use exploring::inquiry::Inquiry;
use faultline_protocol::Entry;
use faultline_protocol::comparison::Comparison;
use faultline_scenario::link::Picture;
use faultline_scenario::parsing::ParseError;
use faultline_scenario::run::Run;
use faultline_scenario::shop::Design;
use faultline_scenario::talk::Talk;
use faultline_text::{Language, Text};
use presenting::Presented;
use shared::Shared;
use std::rc::Rc;

/// Which page is shown.
#[derive(Clone, PartialEq)]
pub enum Place {
    /// A live run and the table of contents.
    Front,
    /// One scenario with everything around it.
    Scenario,
    /// Ways to do one thing, side by side.
    Comparison(ComparisonHandle),
    /// A design of the shop under a load.
    Shop(Shared<Design>),
    /// A history that somebody brings: what the address has of it, which is nothing of a file.
    History(Rc<str>),
    /// A link that cannot be opened, its text after the `#` kept, with what is wrong.
    Trouble { text: Rc<str>, problem: Rc<ParseError> },
}

/// Ink on paper, or the other way round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// As the system has it.
    #[default]
    Auto,
    Light,
    Dark,
}

/// How much stands around the flow, and what the reader may do: part of the link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    /// Caption, flow, one row.
    pub embedded: bool,
    pub read_only: bool,
    /// Begins again after its end.
    pub repeats: bool,
    /// Nothing but this picture.
    pub only: Option<Picture>,
}

/// What opens below or beside the picture, one at a time; what is open is part of the link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Events,
    /// The messages, where something else stands in their place.
    Messages,
    Faults,
    Parameters,
    Topology,
    Charts,
    Explore,
    Compare,
    Modelled,
}

impl Section {
    pub const ALL: [Section; 9] = [
        Section::Events,
        Section::Messages,
        Section::Faults,
        Section::Parameters,
        Section::Topology,
        Section::Charts,
        Section::Explore,
        Section::Compare,
        Section::Modelled,
    ];

    /// Those that can show something of a run.
    pub fn of(run: &Run) -> impl Iterator<Item = Section> {
        let has_charts = run.has_charts();
        Section::ALL.into_iter().filter(move |section| has_charts || *section != Section::Charts)
    }

    /// Whether it opens beside the picture, under Settings.
    pub fn is_settings(self) -> bool {
        matches!(self, Section::Faults | Section::Parameters)
    }

    /// As links write it: `view=faults`.
    pub fn key(self) -> &'static str {
        match self {
            Section::Events => "events",
            Section::Messages => "messages",
            Section::Faults => "faults",
            Section::Parameters => "parameters",
            Section::Topology => "topology",
            Section::Charts => "charts",
            Section::Explore => "explore",
            Section::Compare => "compare",
            Section::Modelled => "modelled",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Section::Events => words::EVENTS,
            Section::Messages => words::FLOW,
            Section::Faults => words::FAULTS,
            Section::Parameters => words::PARAMETERS,
            Section::Topology => words::TOPOLOGY,
            Section::Charts => words::CHARTS,
            Section::Explore => words::EXPLORE,
            Section::Compare => words::COMPARE,
            Section::Modelled => words::MODELLED,
        }
    }
}

/// What stands unfolded on the front page: it is found so by whoever comes back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unfolded {
    /// The number of a subject.
    pub subject: Option<usize>,
    /// The id of a protocol, in the list of all scenarios.
    pub protocol: Option<&'static str>,
}

/// A sentence for the live region; the number tells two equal sentences apart.
#[derive(Clone, Debug, PartialEq)]
pub struct Saying {
    pub number: u32,
    pub text: Text,
    /// Shown for a moment too: what an edit did, what was undone.
    pub notice: bool,
}

impl Default for Saying {
    fn default() -> Saying {
        Saying { number: 0, text: Text::same(""), notice: false }
    }
}

/// Everything that can change.
#[derive(Clone)]
pub struct State {
    pub language: Language,
    pub theme: Theme,
    pub frame: Frame,
    pub place: Place,
    /// The run on the screen, with all that belongs to it. The front page has one too.
    pub bench: Bench,
    pub unfolded: Unfolded,
    pub saying: Saying,
    /// What happened at the pen is said when it is known.
    pub says_when_shown: bool,
    /// What was last searched for.
    pub inquiry: Option<Shared<Inquiry>>,
    /// What was last searched for the strip under the scrubber, while that is open.
    pub strip: Option<Shared<Inquiry>>,
    /// The panel is open in which the run is handed to others.
    pub shares: bool,
    /// The run is on the stage.
    pub stage: Option<Presented>,
    /// What was collected for a talk, or came with its link.
    pub talk: Rc<Talk>,
    /// The help sheet is open.
    pub help: bool,
    /// Raised by everything that does more than move the pen: where it stands, what is around the flow may follow.
    pub acts: u32,
    /// Raised by every act that adds to the browser's history.
    pub visits: u32,
    /// Less motion is wanted: runs do not play by themselves.
    pub still: bool,
    /// The page stands in a frame of another page.
    pub framed: bool,
}

/// What the browser says when the page is opened; see the fields of [`State`].
#[derive(Clone, Copy)]
pub struct Browser {
    pub language: Language,
    pub theme: Theme,
    pub still: bool,
    pub framed: bool,
}

/// A comparison; equal only to itself.
#[derive(Clone, Copy)]
pub struct ComparisonHandle(pub &'static Comparison);

impl PartialEq for ComparisonHandle {
    fn eq(&self, other: &ComparisonHandle) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

/// A catalogue entry; equal only to itself.
#[derive(Clone, Copy)]
pub struct EntryHandle(pub &'static Entry);

impl PartialEq for EntryHandle {
    fn eq(&self, other: &EntryHandle) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}
