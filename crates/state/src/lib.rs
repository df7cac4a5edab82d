//! The app's state and the actions that change it, independent of the DOM.
//!
//! [`State`] is the whole state of the page. Its [`Route`] says which page is shown, and its [`PlayerState`] holds the
//! current run, the playhead and the open panels. The views in the root package's `src/ui/` render it and dispatch an
//! [`Action`], and [`State::after`] gives the next state. The page's rules are therefore tested without a browser.
//!
//! Start reading at [`State`] and [`Action`], and then at the reducer in `reduce.rs`.
//!
//! | Module | Job |
//! | --- | --- |
//! | [`address`] | routing: the URL's fragment to the state, and back |
//! | [`edit`], [`history`] | edits of the scenario, with undo and redo |
//! | [`playhead`], [`selection`], [`live`] | moving through a run, selecting its events, and playing it in Live |
//! | [`breaking`], [`scheduling`] | injecting a fault, and choosing the next event |
//! | [`exploring`] | searches, their progress and their counterexamples |
//! | [`playground`], [`program`], [`figure`] | editing a program, and editing a run's figure |
//! | [`drafts`] | which versions of the user's texts the browser keeps |
//! | [`presenting`], [`embedding`] | presentation mode, and the commands of an embed's host page |
//! | [`frames`] | the policy that spreads work over animation frames |

pub mod action;
pub mod address;
pub mod breaking;
mod diagram;
pub mod drafts;
pub mod edit;
pub mod embedding;
pub mod exploring;
pub mod figure;
pub mod frames;
pub mod headline;
pub mod history;
pub mod live;
pub mod partial_run;
pub mod player;
pub mod playground;
pub mod playhead;
pub mod presenting;
pub mod program;
mod reduce;
pub mod resolved;
pub mod run_summary;
pub mod scheduling;
pub mod selection;
pub mod sentence;
pub mod shared;
#[cfg(test)]
mod tests;
pub mod variation;
pub mod verdict;
pub mod words;

pub use action::{Action, Move, Pointing, ScenarioEdit};
pub use player::{PlayerState, Speed};

use exploring::inquiry::Inquiry;
use faultline_figure::ShownRun;
use faultline_figure::talk::Talk;
use faultline_link::parsing::ParseError;
use faultline_protocol::ScenarioSpec;
use faultline_protocol::comparison::Comparison;
use faultline_scenario::link::{Only, Picture};
use faultline_shop::Design;
use faultline_text::{Language, Text};
use faultline_worker::work::Task;
use presenting::Presented;
use shared::Shared;
use std::rc::Rc;
use std::sync::Arc;

/// Which page is shown.
#[derive(Clone, PartialEq)]
pub enum Route {
    /// A live run and the table of contents.
    Front,
    /// A scenario's page.
    Scenario,
    /// The playground with a program that has no run, because no version of it has compiled. It has the program's link.
    Uncompiled(Rc<str>),
    /// A side-by-side comparison of strategies.
    Comparison(ComparisonHandle),
    /// A design of the shop under a load.
    Shop(Shared<Design>),
    /// The history checker, with the history packed in the URL; empty for an uploaded file.
    History(Rc<str>),
    /// The SQL page, with its link. The page reads that itself, which keeps the code out of the initial load.
    Sql(Rc<str>),
    /// An invalid link: its URL fragment and the parse error.
    InvalidLink { text: Rc<str>, problem: Rc<ParseError> },
}

/// The colour theme.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system setting.
    #[default]
    Auto,
    Light,
    Dark,
}

/// Embedding options; part of the link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Frame {
    /// Shows only the caption, the flow and one row of controls.
    pub embedded: bool,
    pub read_only: bool,
    /// The fault menu does not preview verdicts.
    pub is_puzzle: bool,
    /// Loops playback.
    pub repeats: bool,
    /// Shows only this picture.
    pub only: Option<Only>,
    /// Opens on the first step, and shows each further one only when the reader asks for it.
    pub reveals: bool,
    /// See [`LESSON`](faultline_scenario::link::LESSON).
    pub is_lesson: bool,
}

/// A panel below or beside the picture. One is open at a time, and it is part of the link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Events,
    Faults,
    Parameters,
    Charts,
    Explore,
    Compare,
    Modelled,
}

impl Section {
    pub const ALL: [Section; 7] = [
        Section::Events,
        Section::Faults,
        Section::Parameters,
        Section::Charts,
        Section::Explore,
        Section::Compare,
        Section::Modelled,
    ];

    /// The sections that apply to a run.
    pub fn of(run: &ShownRun) -> impl Iterator<Item = Section> {
        let has_charts = run.has_charts();
        let is_sandbox = run.scenario.values.is_sandbox();
        Section::ALL.into_iter().filter(move |section| match section {
            Section::Charts => has_charts,
            // These need a workload, and a sandbox has only the requests that the user happens to have sent.
            Section::Explore | Section::Compare => !is_sandbox,
            _ => true,
        })
    }

    /// Whether it opens beside the picture, under Settings.
    pub fn is_settings(self) -> bool {
        matches!(self, Section::Faults | Section::Parameters)
    }

    /// Its key in links: `view=faults`.
    pub fn key(self) -> &'static str {
        match self {
            Section::Events => "events",
            Section::Faults => "faults",
            Section::Parameters => "parameters",
            Section::Charts => "charts",
            Section::Explore => "explore",
            Section::Compare => "compare",
            Section::Modelled => "modelled",
        }
    }

    pub fn title(self) -> Text {
        match self {
            Section::Events => words::EVENTS,
            Section::Faults => words::FAULTS,
            Section::Parameters => words::PARAMETERS,
            Section::Charts => words::CHARTS,
            Section::Explore => words::EXPLORE,
            Section::Compare => words::COMPARE,
            Section::Modelled => words::MODELLED,
        }
    }
}

/// The expanded rows of the front page, kept across navigation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Unfolded {
    /// The number of a subject.
    pub subject: Option<usize>,
    /// The ID of a protocol, in the list of all scenarios.
    pub protocol: Option<&'static str>,
}

/// An announcement for the live region; the number distinguishes repeats.
#[derive(Clone, Debug, PartialEq)]
pub struct Announcement {
    pub number: u32,
    pub text: Text,
    /// Whether it is also shown as a toast.
    pub notice: bool,
}

impl Default for Announcement {
    fn default() -> Announcement {
        Announcement { number: 0, text: Text::same(""), notice: false }
    }
}

/// The whole app state.
#[derive(Clone)]
pub struct State {
    pub language: Language,
    pub theme: Theme,
    pub frame: Frame,
    /// The picture that the link names, or that the user has switched to since.
    pub picture: Option<Picture>,
    /// The picture for links that name none, once the user has chosen one.
    pub preferred_picture: Option<Picture>,
    /// The route.
    pub route: Route,
    /// The player state. The front page has one too.
    pub player: PlayerState,
    pub unfolded: Unfolded,
    /// The announcement.
    pub announcement: Announcement,
    /// Announce the event at the playhead once its scene is computed.
    pub says_when_shown: bool,
    /// The latest search.
    pub inquiry: Option<Shared<Inquiry>>,
    /// The latest search for the strip under the scrubber, while that is open.
    pub strip: Option<Shared<Inquiry>>,
    /// Whether the share panel is open.
    pub shares: bool,
    /// Set in presentation mode.
    pub stage: Option<Presented>,
    /// The talk being assembled, or the one from the link.
    pub talk: Rc<Talk>,
    /// The figure's edits, while the unedited figure is shown. The address keeps them.
    pub hidden_edits: Option<Arc<str>>,
    /// Whether the playground's text has an error, so that the run is its last good one. The address says so, because a
    /// reload must reopen that text, whereas the run's own link opens the run's program.
    pub has_draft_error: bool,
    /// The address that was opened last. The page soon rewrites it, and it alone says how old its program is.
    pub opened_address: Rc<str>,
    /// Incremented by every address that is opened, even if it names the run on the screen.
    pub links_opened: u32,
    /// The help dialog is open.
    pub help: bool,
    /// Incremented by every action that does more than move the playhead.
    pub acts: u32,
    /// Incremented by every action that adds a browser history entry.
    pub visits: u32,
    /// `prefers-reduced-motion`: runs do not autoplay.
    pub still: bool,
    /// Whether the app is in an iframe.
    pub framed: bool,
}

impl State {
    /// The latest search, if it is the default search. Its result is open beside the run.
    pub fn default_search(&self) -> Option<&Shared<Inquiry>> {
        self.inquiry.as_ref().filter(|inquiry| matches!(inquiry.asked.task, Task::DefaultSearch(_)))
    }
}

/// The browser environment at startup; see the fields of [`State`].
#[derive(Clone, Copy)]
pub struct Browser {
    pub language: Language,
    pub theme: Theme,
    pub still: bool,
    pub framed: bool,
}

/// A comparison, compared by identity.
#[derive(Clone, Copy)]
pub struct ComparisonHandle(pub &'static Comparison);

impl PartialEq for ComparisonHandle {
    fn eq(&self, other: &ComparisonHandle) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}

/// A catalogue scenario, compared by identity.
#[derive(Clone, Copy)]
pub struct ScenarioHandle(pub &'static ScenarioSpec);

impl PartialEq for ScenarioHandle {
    fn eq(&self, other: &ScenarioHandle) -> bool {
        std::ptr::eq(self.0, other.0)
    }
}
