//! The section "Can it still go wrong?": the searches, their result, and the protocol's deliberate mistakes.

use super::button::start_search;
use super::form::Form;
use super::mistakes::gallery;
use super::result::answer;
use super::{mutation, parameter_sweep};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use faultline_scenario::words::instant;
use faultline_state::Action;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::{SubmittedTask, in_progress};
use faultline_text::Text;
use faultline_text::say;
use faultline_worker::work::Task;
use yew::prelude::*;

const PANEL_ID: &str = "explore";

/// The result container. It takes focus when a search is started from outside the section.
const ANSWER_ID: &str = "explore-answer";

#[component]
pub fn Explore(AppProps { app }: &AppProps) -> Html {
    // The default search has its result beside the run.
    let inquiry = app.state.inquiry.as_ref().filter(|_| app.state.default_search().is_none());
    let begun = inquiry.filter(|inquiry| inquiry.is_in_progress()).map(|inquiry| inquiry.number);
    use_effect_with(begun, |begun| {
        if begun.is_some() && !environment::has_focus_in(PANEL_ID) {
            environment::focus(ANSWER_ID);
        }
    });
    let of_mistake = inquiry.is_some_and(|inquiry| inquiry.asked.mistake.is_some());
    let is_advanced = |task: &Task| !matches!(task, Task::Sweep(_) | Task::Mutate(_));
    let shows_form = inquiry.is_none_or(|inquiry| is_advanced(&inquiry.asked.task));
    html! {
        <div class="explore" id={PANEL_ID}>
            { actions(app) }
            <details class="advanced" open={shows_form}>
                <summary>{ app.text(&Text::new("Advanced search", "高级搜索")) }</summary>
                <Form app={app.clone()} />
            </details>
            <div id={ANSWER_ID} class="found" tabindex="-1">
                if let Some(inquiry) = inquiry.filter(|_| !of_mistake) { { answer(app, inquiry) } }
            </div>
            { gallery(app) }
        </div>
    }
}

/// The searches that need no options.
fn actions(app: &AppContext) -> Html {
    let player = &app.state.player;
    let whole = start_search(app, |player| SubmittedTask::default_search(player, None));
    let from_playhead =
        start_search(app, |player| SubmittedTask::default_search(player, player.position().last_complete_instant()));
    let stop = app.dispatcher.on(|_: MouseEvent| Action::Explore(Command::Stop));
    let at = instant(player.at());
    let is_untimed = player.run.scenario.schedule.is_some();
    let translate = |en, zh| app.text(&Text::new(en, zh));
    html! {
        <p class="go">
            <button class="button first" id="search-whole-run" onclick={whole} disabled={is_untimed}>
                { translate("Search the whole run", "从头搜索") }
            </button>
            <button class="button" id="search-from-playhead" onclick={from_playhead} disabled={is_untimed || player.cursor == 0}>
                { app.text(&say!("Only after the playhead ({at})", "只搜索当前时刻（{at}）之后")) }
            </button>
            <button class="button" id="sweep" onclick={start_search(app, parameter_sweep::asked)} disabled={is_untimed}>
                { app.text(&parameter_sweep::TITLE) }
            </button>
            { mutation::button(app, "mutate") }
            <button class="button" id="explore-stop" onclick={stop} disabled={in_progress(&app.state).is_none()}>
                { translate("Cancel", "取消") }
            </button>
        </p>
    }
}
