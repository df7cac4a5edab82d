//! A sandbox's screen: its title, what to try and the switch between the pictures, above the stage.

use super::header::figure_notice;
use super::stage;
use crate::ui::context::AppContext;
use crate::ui::deferred::{Content, Deferred};
use crate::ui::environment;
use crate::ui::page::subjects::chapter;
use crate::ui::player::picture_switch::picture_switch;
use faultline_index::subjects::subject_of;
use faultline_scenario::link::Picture;
use faultline_state::{Action, resolved, words};
use faultline_text::Text;
use yew::prelude::*;

const BACK: Text = Text::new("← Back", "← 返回");

pub(super) fn screen(app: &AppContext) -> Html {
    // In landscape, a header that has no notice shrinks to its title.
    let player = &app.state.player;
    let has_notice =
        player.warning.is_some() || player.run.scenario.figure_edits.is_some() || app.state.hidden_edits.is_some();
    let is_compact = player.is_live() && !app.state.frame.embedded && !app.state.frame.read_only && !has_notice;

    html! {
        <div class={classes!("screen", "sandbox", app.state.is_figure_whole().then_some("whole-figure"), is_compact.then_some("compact"))}>
            <Deferred content={Content::Static(app.clone(), header)} />
            { stage(app) }
            if app.state.frame.embedded { { figure_notice(app) } }
        </div>
    }
}

fn header(app: &AppContext) -> Html {
    let player = &app.state.player;
    if player.is_live() && environment::is_at_stop() {
        return Html::default();
    }

    let Some(spec) = player.run.scenario.sandbox().map(|sandbox| &sandbox.spec) else { return Html::default() };
    let subject = subject_of(spec.id).filter(|_| !app.state.frame.embedded);
    let topic = subject.and_then(|(_, subject)| chapter(subject, app.language()));
    // The tries take the place of the sandbox's own hint, and a composed figure may lack the controls that it names.
    let is_replaced =
        (!app.state.tries().is_empty() || app.state.is_composed()) && player.run.edited_caption().is_none();
    let hint =
        resolved::of(&app.state).hint().filter(|_| !is_replaced && !app.state.frame.read_only).map(|it| app.text(it));

    html! {
        <div class="sandbox-header">
            <h1 class="question">{ app.text(&player.title()) }</h1>
            if player.explained_at.is_some() && !player.is_live() {
                <button class="button first" id="back-to-live" onclick={app.dispatcher.on(|_: MouseEvent| Action::Picture(Picture::Live))}>
                    { app.text(&BACK) }
                </button>
            } else if let Some(href) = topic { <a class="topic-link" {href}>{ app.text(&words::READ_TOPIC) }</a> }
            { picture_switch(app) }
            if let Some(hint) = hint { <p>{ hint }</p> }
            if !app.state.frame.embedded { { figure_notice(app) } }
            if let Some(warning) = &player.warning { <p class="warning" role="status">{ app.text(warning) }</p> }
        </div>
    }
}
