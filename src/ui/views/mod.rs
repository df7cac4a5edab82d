//! The registry of views: one file per view; a view says what it needs and where it stands, and the page shows those
//! whose needs a run meets. A view is drawn from its [`Stage`] alone.

pub mod charts;
pub mod events;
pub mod flow;
pub mod history;
pub mod ledger;
pub mod loads;
pub mod logs;
pub mod mailboxes;
pub mod marked;
pub mod measures;
pub mod modelled;
pub mod parameters;
pub mod queue;
pub mod ring;
pub mod shards;
pub mod side_by_side;
mod sources;
pub mod topology;
pub mod verdicts;

use super::context::Act;
use super::pen::Pen;
use faultline::picture::axis::Axis;
use faultline::protocols::ShownBy;
use faultline::scenario::replay::Replay;
use faultline::scenario::run::{Run, Scene};
use faultline::sim::show::Panel;
use faultline::sim::time::Instant;
use faultline::sim::trace::EventIndex;
use faultline::state::Section;
use faultline::state::selection::Selection;
use faultline::state::shared::Shared;
use faultline::text::{Language, Text};
use std::cell::RefCell;
use yew::prelude::*;

/// How wide the page is; views arrange themselves by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Breadth {
    /// Under 720 px: time runs down.
    Phone,
    /// A phone on its side: 720 to 1199 px, and at most 500 px high.
    Side,
    /// 720 to 1199 px.
    Tablet,
    /// 1200 px and more.
    Wide,
}

impl Breadth {
    /// What is pressed all the time stands at the thumbs, and the rest under the first screen.
    pub fn is_phone(self) -> bool {
        matches!(self, Breadth::Phone | Breadth::Side)
    }
}

/// All that a view is drawn from. Cheap to clone and to compare.
#[derive(Clone, PartialEq)]
pub struct Stage {
    pub run: Shared<Run>,
    /// The run's folded axis: instants to pixels.
    pub axis: Shared<Axis>,
    /// Everything visible just after the event at the pen. While that is on its way, after the one where the pen was.
    pub scene: Shared<Scene>,
    /// The event at the pen.
    pub cursor: EventIndex,
    /// The run before the last edit, until the next action.
    pub ghost: Option<Shared<Run>>,
    /// The run that the verb under the pointer or the focus would lead to.
    pub preview: Option<Shared<Run>>,
    /// The run that stands beside this one in a comparison.
    pub compared: Option<Shared<Run>>,
    pub selection: Selection,
    pub playing: bool,
    /// The picture stands alone in a frame.
    pub bare: bool,
    /// The visitor chooses what comes next: what is under way has numbers.
    pub choosing: bool,
    pub breadth: Breadth,
    pub language: Language,
    /// Nothing may be edited: hide what edits.
    pub read_only: bool,
    pub act: Act,
    pub pen: Pen,
}

impl Stage {
    /// Words in the visitor's language.
    pub fn words(&self, text: &Text) -> String {
        text.in_language(self.language).to_string()
    }

    /// The instant at the pen.
    pub fn at(&self) -> Instant {
        self.run.trace.event(self.cursor).at
    }

    /// Whether only the pen has moved since.
    pub fn only_moved(&self, before: &Stage) -> bool {
        *self == Stage { scene: self.scene.clone(), cursor: self.cursor, ..before.clone() }
    }
}

/// What can be seen just after an event of a run that is not the one on the screen: from where it was last looked at.
#[hook]
pub fn use_scene(run: &Shared<Run>, event: EventIndex) -> Shared<Scene> {
    let replay = use_memo(run.clone(), |_| RefCell::new(Replay::default()));
    let scene = use_memo((run.clone(), event), |(run, event)| {
        let scene = run.approach(&mut replay.borrow_mut(), *event, EventIndex::MAX);
        Shared::new(scene.unwrap_or_else(|| run.sketch(*event)))
    });
    (*scene).clone()
}

/// What every view takes.
#[derive(Clone, PartialEq, Properties)]
pub struct StageProps {
    pub stage: Stage,
}

/// Where a view stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spot {
    /// Beside the flow (under it on a tablet, in the sheet on a phone). In pieces if what changes with the pen are parts of
    /// the view ([`super::following`]): all of a large one would take a frame too long.
    Beside { in_pieces: bool },
    /// Below, one open at a time.
    Below(Section),
}

/// A view of a run. It draws its own heading.
pub struct View {
    pub spot: Spot,
    /// Whether it tells more of a run that has it than the messages do, so that it stands in their place.
    pub leads: fn(&Stage) -> bool,
    /// Whether the run has what the view shows.
    pub needs: fn(&Stage) -> bool,
    pub draw: fn(Stage) -> Html,
}

/// Whether any panel of the scene is of a kind: what most views beside the flow need.
pub fn has_panel(stage: &Stage, is: fn(&Panel) -> bool) -> bool {
    stage.scene.panels.iter().any(is)
}

/// Whether the run is asked about something that this shows best.
pub fn is_shown_best_by(stage: &Stage, best: ShownBy) -> bool {
    let scenario = &stage.run.scenario;
    scenario.about.as_ref().is_some_and(|about| scenario.protocol.shown_by(about.property) == best)
}

/// The view that stands in the place of the messages, if one tells more of this run.
pub fn leading(stage: &Stage) -> Option<&'static View> {
    // In this order: the messages are needed where another view leads, which asks this again.
    VIEWS.iter().find(|view| (view.leads)(stage) && (view.needs)(stage))
}

fn always(_: &Stage) -> bool {
    true
}

fn never(_: &Stage) -> bool {
    false
}

/// Every view, in the order in which they stand.
pub static VIEWS: &[View] = &[
    View { spot: Spot::Beside { in_pieces: true }, leads: never, needs: ledger::needed, draw: ledger::panels },
    View { spot: Spot::Beside { in_pieces: false }, leads: queue::leads, needs: queue::needed, draw: queue::panels },
    View { spot: Spot::Beside { in_pieces: false }, leads: logs::leads, needs: logs::needed, draw: logs::panels },
    View {
        spot: Spot::Beside { in_pieces: false },
        leads: history::leads,
        needs: history::needed,
        draw: history::panels,
    },
    View { spot: Spot::Beside { in_pieces: false }, leads: never, needs: loads::needed, draw: loads::panels },
    View { spot: Spot::Beside { in_pieces: false }, leads: always, needs: ring::needed, draw: ring::panels },
    View { spot: Spot::Beside { in_pieces: false }, leads: shards::leads, needs: shards::needed, draw: shards::panels },
    View { spot: Spot::Beside { in_pieces: false }, leads: never, needs: mailboxes::needed, draw: mailboxes::panels },
    View {
        spot: Spot::Below(Section::Events),
        leads: never,
        needs: |_| true,
        draw: |stage| html! { <events::Events {stage} /> },
    },
    View {
        spot: Spot::Below(Section::Messages),
        leads: never,
        needs: |stage| leading(stage).is_some(),
        draw: |stage| html! { <div class="flow"><flow::Flow {stage} /></div> },
    },
    View {
        spot: Spot::Below(Section::Parameters),
        leads: never,
        needs: |_| true,
        draw: |stage| html! { <parameters::Parameters {stage} /> },
    },
    View {
        spot: Spot::Below(Section::Topology),
        leads: never,
        needs: |_| true,
        draw: |stage| html! { <topology::Topology {stage} /> },
    },
    View {
        spot: Spot::Below(Section::Charts),
        leads: charts::leads,
        needs: charts::needed,
        draw: |stage| html! { <charts::Charts {stage} /> },
    },
    View {
        spot: Spot::Below(Section::Compare),
        leads: never,
        needs: |_| true,
        draw: |stage| html! { <side_by_side::SideBySide {stage} /> },
    },
    View { spot: Spot::Below(Section::Modelled), leads: never, needs: |_| true, draw: modelled::modelled },
];
