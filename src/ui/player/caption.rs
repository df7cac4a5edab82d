//! The caption: the narration at the playhead, in a box of fixed height to avoid layout shifts.

use crate::ui::context::{AppContext, AppProps};
use faultline_figure::ShownRun;
use faultline_picture::text_metrics::is_long;
use faultline_scenario::link::Picture;
use faultline_scenario::words::instant;
use faultline_sim::trace::EventIndex;
use faultline_state::words;
use faultline_text::Text;
use yew::prelude::*;

/// The time and the narration. An untimed run has no times to show.
pub fn caption(app: &AppContext) -> Html {
    html! { <Caption app={app.clone()} /> }
}

/// Keeps the previous sentence while playback passes minor events, which go by too fast to read.
#[component]
fn Caption(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let read = use_mut_ref(|| None);
    let mut read = read.borrow_mut();
    let scene = match read.take() {
        Some((run, scene)) if run == player.run && player.playing && (player.passes || player.behind) => scene,
        _ => player.scene.clone(),
    };
    *read = Some((player.run.clone(), scene.clone()));

    let verdict = (app.state.diagram() == Picture::Steps).then(|| lone_verdict(&player.run, scene.event)).flatten();
    let sentence = app.text(verdict.unwrap_or(&scene.narration));
    let long = is_long(&sentence).then_some("long");
    html! {
        <div class="caption">
            <div>
                if player.run.scenario.schedule.is_some() {
                    <span class="order-only">{ app.text(&words::ORDER_ONLY) }</span>
                } else {
                    <time>{ instant(scene.at) }</time>
                }
                // A new sentence is a new element: one with fewer lines would otherwise count as a layout shift.
                <p key={scene.event} class={classes!("narration", long)}>{ sentence }</p>
            </div>
        </div>
    }
}

/// The verdict of a user's program, if it is the only row at this event. The narration would describe a step that is not shown.
fn lone_verdict(run: &ShownRun, event: EventIndex) -> Option<&Text> {
    run.scenario.own_source()?;
    let outline = run.outline();
    let is_alone = outline.rows.iter().filter(|row| row.event == event).count() == 1;
    outline.verdict().filter(|verdict| is_alone && verdict.event == event).map(|verdict| &verdict.label)
}
