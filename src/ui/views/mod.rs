//! The registry of views. Each view declares its placement and what it needs from a run, and renders from a
//! [`ViewContext`] alone.

pub mod charts;
pub mod companion;
pub mod details;
pub mod flow;
pub mod history;
pub mod loads;
pub mod logs;
pub mod mailboxes;
pub mod marks;
pub mod measures;
pub mod ring;
pub mod steps;
pub mod verdicts;

use super::context::Dispatcher;
use super::playhead::Playhead;
use details::{events, ledger, modelled, parameters, side_by_side};
use faultline_figure::ShownRun;
use faultline_picture::axis::Axis;
use faultline_scenario::run::Scene;
use faultline_sim::show::Panel;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId};
use faultline_state::Section;
use faultline_state::selection::Selection;
use faultline_state::shared::Shared;
use faultline_text::{Language, Text};
use yew::prelude::*;

/// The responsive layout class of the window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Breakpoint {
    /// Under 720 px: time runs down.
    Phone,
    /// 720 to 1199 px wide, and at most 500 px high.
    PhoneLandscape,
    /// 720 to 1199 px.
    Tablet,
    /// 1200 px and more.
    Wide,
}

impl Breakpoint {
    /// On a phone, frequent controls are within thumb reach and the rest is below the fold.
    pub fn is_phone(self) -> bool {
        matches!(self, Breakpoint::Phone | Breakpoint::PhoneLandscape)
    }
}

/// The input of a view. Cheap to clone and to compare.
#[derive(Clone, PartialEq)]
pub struct ViewContext {
    pub run: Shared<ShownRun>,
    /// The run's folded axis, which maps times to pixels.
    pub axis: Shared<Axis>,
    /// The state just after the event at the playhead. While that is being computed, the previous scene.
    pub scene: Shared<Scene>,
    /// The event at the playhead.
    pub cursor: EventIndex,
    /// The run that the hovered or focused edit would produce.
    pub preview: Option<Shared<ShownRun>>,
    /// The other run of a side-by-side comparison.
    pub compared: Option<Shared<ShownRun>>,
    pub selection: Selection,
    pub playing: bool,
    /// Whether this is an embed that shows only the picture.
    pub bare: bool,
    /// Whether the user is scheduling events manually, so that in-flight messages are numbered.
    pub choosing: bool,
    pub breakpoint: Breakpoint,
    pub language: Language,
    /// Whether editing controls are hidden.
    pub read_only: bool,
    pub dispatcher: Dispatcher,
    pub playhead: Playhead,
}

impl ViewContext {
    /// The text in the user's language.
    pub fn text(&self, text: &Text) -> String {
        text.in_language(self.language).to_string()
    }

    /// A node's display name in the user's language.
    pub fn node_name(&self, node: NodeId) -> String {
        self.text(&self.run.topology.display_name(node))
    }

    /// The time at the playhead.
    pub fn at(&self) -> Instant {
        self.run.trace.event(self.cursor).at
    }

    /// Whether only the playhead has moved since `before`.
    pub fn only_playhead_moved(&self, before: &ViewContext) -> bool {
        *self == ViewContext { scene: self.scene.clone(), cursor: self.cursor, ..before.clone() }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ViewProps {
    pub ctx: ViewContext,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Location {
    /// With the events below the picture, or as its [`companion`]. A large view is `fragmented`: its regions are
    /// rendered in separate frames ([`super::deferred`]).
    Beside { fragmented: bool },
    /// In a section below the run. One is open at a time.
    Below(Section),
}

/// A view of a run. It draws its own heading.
pub struct View {
    pub location: Location,
    /// Whether the run has what the view shows.
    pub needs: fn(&ViewContext) -> bool,
    pub draw: fn(ViewContext) -> Html,
}

/// Whether the scene has a panel of some kind.
pub fn has_panel(ctx: &ViewContext, is: fn(&Panel) -> bool) -> bool {
    ctx.scene.panels.iter().any(is)
}

/// All views, in display order.
pub static VIEWS: &[View] = &[
    View { location: Location::Beside { fragmented: true }, needs: ledger::needed, draw: ledger::panels },
    View { location: Location::Beside { fragmented: false }, needs: logs::needed, draw: logs::panels },
    View {
        location: Location::Beside { fragmented: false },
        needs: |ctx| history::needed(ctx) && !companion::is_history(ctx),
        draw: history::panels,
    },
    View { location: Location::Beside { fragmented: false }, needs: loads::needed, draw: loads::panels },
    View { location: Location::Beside { fragmented: false }, needs: ring::needed, draw: ring::panels },
    View { location: Location::Beside { fragmented: false }, needs: mailboxes::needed, draw: mailboxes::panels },
    View {
        location: Location::Below(Section::Events),
        needs: |_| true,
        draw: |ctx| html! { <events::Events {ctx} /> },
    },
    View {
        location: Location::Below(Section::Parameters),
        needs: |_| true,
        draw: |ctx| html! { <parameters::Parameters {ctx} /> },
    },
    View {
        location: Location::Below(Section::Charts),
        needs: charts::needed,
        draw: |ctx| html! { <charts::Charts {ctx} /> },
    },
    View {
        location: Location::Below(Section::Compare),
        needs: |_| true,
        draw: |ctx| html! { <side_by_side::SideBySide {ctx} /> },
    },
    View { location: Location::Below(Section::Modelled), needs: |_| true, draw: modelled::modelled },
];
