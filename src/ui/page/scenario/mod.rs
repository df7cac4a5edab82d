//! A scenario's page. One screen has the question with its answer and verdicts, the stage, and the actions; details are folded
//! below it.

mod actions;
mod choices;
mod drawer;
mod legend;
pub mod lines;
mod opening;
mod standing;

use crate::ui::breaking::popover::Popover;
use crate::ui::breaking::targets::FLOW_ID;
use crate::ui::context::{Laboratory, LaboratoryProps};
use crate::ui::embedding;
use crate::ui::exploring::trial;
use crate::ui::following::{Draw, Part};
use crate::ui::player::caption::caption;
use crate::ui::player::keys;
use crate::ui::player::step_bar::step_bar;
use crate::ui::player::transport::{Timeline, embed_tools, transport};
use crate::ui::views::companion::Companion;
use crate::ui::views::flow::Flow;
use actions::actions;
use drawer::Drawer;
use faultline::scenario::link::Picture;
use faultline::state::words;
use lines::lines;
use opening::opening;
use yew::prelude::*;

#[component]
pub fn ScenarioPage(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    html! {
        <main class="page">
            if laboratory.state.frame.embedded {
                { embed(laboratory) }
            } else {
                { screen(laboratory) }
                <Part draw={Draw::Whole(laboratory.clone(), lines)} />
            }
            if laboratory.state.bench.popover.is_some() { <Popover laboratory={laboratory.clone()} /> }
        </main>
    }
}

/// What is seen without scrolling.
fn screen(laboratory: &Laboratory) -> Html {
    let drawer = Drawer::open(laboratory);
    html! {
        <div class={classes!("screen", drawer.map(|_| "with-drawer"))}>
            <Part draw={Draw::Whole(laboratory.clone(), opening)} />
            { stage(laboratory) }
            <Part draw={Draw::Still(laboratory.clone(), actions)} />
            if let Some(drawer) = drawer { { drawer.draw(laboratory) } }
        </div>
    }
}

/// The question, the verdict and the stage, or only the picture.
fn embed(laboratory: &Laboratory) -> Html {
    let is_bare = laboratory.state.frame.only.is_some();
    html! {
        <div class={classes!("screen", is_bare.then_some("bare"))}>
            if is_bare {
                <h1 class="unseen">{ laboratory.words(&laboratory.state.bench.title()) }</h1>
                <div class="stage">{ picture(laboratory) }</div>
            } else {
                <Part draw={Draw::Whole(laboratory.clone(), opening)} />
                { stage(laboratory) }
            }
            { embedding::section(laboratory) }
        </div>
    }
}

/// The picture with its controls and its sentence.
fn stage(laboratory: &Laboratory) -> Html {
    let is_embedded = laboratory.state.frame.embedded;
    html! {
        <div class="stage">
            <Part draw={Draw::Still(laboratory.clone(), transport)} />
            { caption(laboratory) }
            if !is_embedded { <Part draw={Draw::Whole(laboratory.clone(), step_bar)} /> }
            { picture(laboratory) }
            <Timeline laboratory={laboratory.clone()} />
            if is_embedded { { embed_tools(laboratory) } }
        </div>
    }
}

/// The picture. A run that a search has found is shown above the visitor's own.
fn picture(laboratory: &Laboratory) -> Html {
    let state = &laboratory.state;
    let breaking = state.bench.breaking;
    let found = state.bench.beside.is_some();
    let has_room = !found && (!state.frame.embedded || state.frame.only == Some(Picture::Panel));
    html! {
        <div class="stage-body">
            if found { <Part draw={Draw::Still(laboratory.clone(), trial::above)} /> }
            <div id={FLOW_ID} class={classes!("flow", breaking.then_some("breaking"))} tabindex="0" role="group"
                aria-label={laboratory.words(&words::FLOW)} aria-describedby="flow-keys"
                onkeydown={keys::on_flow(laboratory)}>
                <Flow stage={laboratory.stage()} {breaking} />
            </div>
            if has_room { <Companion laboratory={laboratory.clone()} /> }
            <p id="flow-keys" class="unseen">{ laboratory.words(&words::FLOW_HINT) }</p>
            if found { { trial::beneath(laboratory) } }
        </div>
    }
}
