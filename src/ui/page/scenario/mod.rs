//! A scenario's page: the question with its answer, the stage, and the actions. Details are in the drawer, or folded below.
//!
//! With a figure it is a document, which scrolls. The timeline, Live and a search's result fill one screen instead.
//!
//! In a document, the figure (the steps, a pair or the subject) is whole, and the page scrolls with the playhead. An
//! embed fills its frame. The subject is beside the steps from 960 px, and otherwise below them. It is the first of the
//! kinds in `docs/guide/pictures.md` that a run has, unless the scenario chooses charts.

mod actions;
mod details;
mod drawer;
mod header;
mod sandbox;
pub mod sections;
mod suggestions;
mod summary;

use crate::ui::context::{AppContext, AppProps};
use crate::ui::deferred::{Content, Deferred};
use crate::ui::embedding;
use crate::ui::embedding::reveal::Reveal;
use crate::ui::exploring::default_search::ResultPanel;
use crate::ui::faults::popover::Popover;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::live;
use crate::ui::player::caption::caption;
use crate::ui::player::keys;
use crate::ui::player::picture_switch::picture_switch;
use crate::ui::player::step_bar::step_bar;
use crate::ui::player::transport::{Timeline, embed_tools, transport};
use crate::ui::playground::Playground;
use crate::ui::playground::source::SourcePane;
use crate::ui::views::Breakpoint;
use crate::ui::views::companion::Companion;
use crate::ui::views::flow::Flow;
use crate::ui::views::steps::{PairView, StepsView, SubjectAlone};
use actions::actions;
use drawer::Drawer;
use faultline_scenario::link::{Only, Picture};
use faultline_state::{Route, words};
use faultline_text::Text;
pub use header::figure_notice;
use header::header;
use sections::sections;
pub use suggestions::SECTION_ID;
use yew::prelude::*;

const STEPS_HINT: Text = Text::new(
    "Arrow keys move from step to step. Space plays or pauses. Enter opens the fault menu for the current step.",
    "方向键切换步骤，空格键播放或暂停，回车键打开当前步骤的故障菜单。",
);

#[component]
pub fn ScenarioPage(AppProps { app }: &AppProps) -> Html {
    let has_run = app.state.route == Route::Scenario;
    html! {
        <main class="page">
            if !has_run || app.state.player.run.scenario.own_source().is_some() {
                <Playground app={app.clone()} />
            } else if app.state.player.is_sandbox() && app.state.frame.only.is_none() {
                { sandbox::screen(app) }
            } else if app.state.frame.embedded {
                { embed(app) }
            } else if app.state.player.run.scenario.protocol.source().is_some() {
                { with_source(app) }
            } else {
                { screen(app, Classes::new(), Html::default()) }
            }
            if has_run && !app.state.frame.embedded && !app.state.player.is_endless() { <Deferred content={Content::Full(app.clone(), sections)} /> }
            if app.state.player.popover.is_some() { <Popover app={app.clone()} /> }
        </main>
    }
}

/// A catalogue program's source takes the closed drawer's place beside a wide timeline, and otherwise follows the run.
fn with_source(app: &AppContext) -> Html {
    let pane = |app: &AppContext| html! { <SourcePane app={app.clone()} /> };
    let pane = Some(html! { <Deferred content={Content::Full(app.clone(), pane)} /> });
    let has_room = app.breakpoint == Breakpoint::Wide && app.state.diagram() == Picture::Timeline;
    let (beside, below) = if has_room { (pane, None) } else { (None, pane) };
    html! { <>{ screen(app, Classes::new(), beside.unwrap_or_default()) }{ below }</> }
}

/// The part of the page above the fold. The playground adds its own classes and `panes` to the grid.
pub fn screen(app: &AppContext, class: Classes, panes: Html) -> Html {
    let has_run = app.state.route == Route::Scenario;
    let drawer = Drawer::open(app).filter(|_| has_run);
    let search = app.state.default_search();
    let result = search.map(|search| if search.is_in_front { "with-result result-in-front" } else { "with-result" });
    let panel = |app: &AppContext| html! { <ResultPanel app={app.clone()} /> };
    let layout =
        classes!(app.state.is_figure_whole().then_some("whole-figure"), app.state.is_document().then_some("document"));
    html! {
        <div class={classes!("screen", layout, drawer.map(|_| "with-drawer"), result, class)}>
            if has_run { <Deferred content={Content::Full(app.clone(), header)} /> }
            { panes }
            if has_run {
                { stage(app) }
                <Deferred content={Content::Static(app.clone(), actions)} />
            }
            if search.is_some() { <Deferred content={Content::Static(app.clone(), panel)} /> }
            if let Some(drawer) = drawer { { drawer.draw(app) } }
        </div>
    }
}

/// The question, the verdict and the stage, or only the picture.
pub fn embed(app: &AppContext) -> Html {
    let is_bare = app.state.frame.only.is_some();
    html! {
        <div class={classes!("screen", is_bare.then_some("bare"))}>
            if is_bare {
                <h1 class="unseen">{ app.text(&app.state.player.title()) }</h1>
                if app.state.player.is_live() { { stage(app) } } else { <div class="stage">{ picture(app) }</div> }
            } else {
                <Deferred content={Content::Full(app.clone(), header)} />
                { stage(app) }
            }
            { embedding::section(app) }
            if !app.state.frame.reveals { { figure_notice(app) } }
        </div>
    }
}

/// The picture with its controls and its narration.
fn stage(app: &AppContext) -> Html {
    if app.state.player.is_live() {
        return live::stage(app);
    }

    // The scrubber's marks would give the ending away.
    if app.state.frame.reveals {
        return html! { <Reveal key={app.state.player.run.digest.0} app={app.clone()} /> };
    }

    if app.state.is_document() {
        // At rest, the figure has said it all.
        let is_resting = !app.state.player.touched && !app.state.player.playing || app.state.player.is_played();
        return html! {
            <div class="stage">
                <div class={classes!("stage-bar", is_resting.then_some("is-resting"))}>
                    <Deferred content={Content::Static(app.clone(), transport)} />
                    <Deferred content={Content::Full(app.clone(), step_bar)} />
                    { caption(app) }
                    <Deferred content={Content::Static(app.clone(), picture_switch)} />
                </div>
                { picture(app) }
            </div>
        };
    }

    let is_embedded = app.state.frame.embedded;
    html! {
        <div class="stage">
            <Deferred content={Content::Static(app.clone(), transport)} />
            { caption(app) }
            if !is_embedded { <Deferred content={Content::Full(app.clone(), step_bar)} /> }
            { picture(app) }
            <Timeline app={app.clone()} />
            if is_embedded { { embed_tools(app) } }
        </div>
    }
}

fn picture(app: &AppContext) -> Html {
    let state = &app.state;
    let breaking = state.player.breaking;
    let has_room = !state.frame.embedded || state.frame.only == Some(Only::Panel);
    let (view, hint) = match state.diagram() {
        Picture::Steps => (html! { <StepsView app={app.clone()} /> }, STEPS_HINT),
        Picture::Pair => (html! { <PairView app={app.clone()} /> }, STEPS_HINT),
        Picture::Subject => (html! { <SubjectAlone app={app.clone()} /> }, STEPS_HINT),
        _ => (html! { <Flow ctx={app.view_context()} touch_draws={breaking} /> }, words::FLOW_HINT),
    };
    html! {
        <div class="stage-body">
            <div id={FLOW_ID} class={classes!("flow", breaking.then_some("breaking"))} tabindex="0" role="group"
                aria-label={app.text(&words::FLOW)} aria-describedby="flow-keys"
                onkeydown={keys::on_flow(app)}>
                { view }
            </div>
            if has_room { <Companion app={app.clone()} /> }
            <p id="flow-keys" class="unseen">{ app.text(&hint) }</p>
        </div>
    }
}
