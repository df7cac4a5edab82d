//! The step bar: which key step the playhead is at, and a button for each.

use crate::ui::context::AppContext;
use crate::ui::icon::{self, icon};
use faultline_check::Verdict;
use faultline_figure::outline::Row;
use faultline_scenario::link::Picture;
use faultline_sim::trace::EventIndex;
use faultline_state::Action;
use faultline_text::say;
use yew::prelude::*;

/// With more key steps than this, only the scrubber marks them.
const BUTTONS_MAX: usize = 20;

pub fn step_bar(app: &AppContext) -> Html {
    let player = &app.state.player;

    // Each side of a pair has its own numbers.
    if app.state.diagram() == Picture::Pair {
        return html! { <div class="step-bar brief"></div> };
    }

    // The steps are their own buttons.
    if app.state.diagram() != Picture::Timeline {
        let outline = player.outline();
        let numbered = |rows: &[Row]| rows.iter().filter(|row| row.number.is_some()).count();
        let reached = numbered(&outline.rows[..outline.reached(player.cursor)]);
        let count = numbered(&outline.rows);
        let name = app.text(&say!("Step {reached} of {count}", "第 {reached} / {count} 步"));
        return html! { <div class="step-bar brief"><small>{ name }</small></div> };
    }

    // The timeline stops at other events than the steps, so it does not share their name.
    let name = |number: usize, count: usize| app.text(&say!("Key event {number}/{count}", "关键事件 {number}/{count}"));
    let steps = &player.run.story().steps;
    let reached = steps.partition_point(|step| *step <= player.cursor);
    let count = steps.len();
    let button = |(index, &event): (usize, &EventIndex)| {
        let mut verdicts = player.run.verdicts.iter();
        let violates = verdicts.any(|result| matches!(result.verdict, Verdict::Violated { at, .. } if at == event));
        let class = classes!((index < reached).then_some("reached"), violates.then_some("violates"));
        let onclick = app.dispatcher.on(move |_: MouseEvent| Action::Go(event));
        html! {
            <button {class} aria-label={name(index + 1, count)} aria-current={(index + 1 == reached).then_some("step")} {onclick}>
                if violates { { icon(icon::CLOSE) } }
            </button>
        }
    };
    html! {
        <div class="step-bar">
            <small>{ name(reached, count) }</small>
            if count <= BUTTONS_MAX { <div>{ for steps.iter().enumerate().map(button) }</div> }
        </div>
    }
}
