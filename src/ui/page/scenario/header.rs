//! The top of a scenario's page: the question, its answer and the verdicts of the whole run.

use super::SECTION_ID;
use super::summary::{figures, folded, summary, untriggered_faults};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::exploring::counterexample::Cause;
use crate::ui::icon::{self, icon};
use crate::ui::page::subjects::chapter;
use crate::ui::views::verdicts::headline;
use faultline::protocols::ScenarioSpec;
use faultline::protocols::subjects::subject_of;
use faultline::say;
use faultline::scenario::link::Diagram;
use faultline::scenario::settings::non_default;
use faultline::scenario::window::left_open;
use faultline::scenario::words::span;
use faultline::sim::time::Span;
use faultline::state::variation::{heading, variation};
use faultline::state::{Action, PlayerState, partial_run, words};
use faultline::text::Text;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

const PREVIOUS_RUN: Text = Text::new("Compare with the previous run", "与上次运行对比");
const WHOLE_ANSWER: Text = Text::new("Show the full answer", "展开完整答案");

/// An embed has only the question and the verdicts: the post around it gives the answer. A subject alone tells no story,
/// so it has the answer as its caption.
pub fn header(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let (title, note) = heading(player);
    html! {
        <div class="opening">
            <div class="lead">
                <h1 class="question">{ app.text(&title) }</h1>
                if let Some(note) = note { <p class="muted small variation">{ app.text(&note) }</p> }
                if !app.state.frame.embedded && player.beside.is_none() {
                    <AnswerBox app={app.clone()} />
                    { caveats(app) }
                } else if let Some(spec) = player.written().filter(|_| app.state.diagram() == Diagram::Subject) {
                    <p class="answer muted small">{ app.text(&spec.0.answer) }</p>
                }
            </div>
            // Live has the verdict at its playhead.
            if !player.is_live() { { headline(&app.view_context()) } }
            if player.beside.is_some() { <Cause app={app.clone()} /> }
        </div>
    }
}

/// The answer with the link to its chapter. A phone shows two lines of it until it is expanded.
#[component]
fn AnswerBox(AppProps { app }: &AppProps) -> Html {
    let expanded = use_state(|| false);
    let is_expanded = *expanded;
    let onclick = Callback::from(move |_: MouseEvent| expanded.set(!is_expanded));
    let subject = app.state.bench.entry.and_then(|spec| subject_of(spec.0.id));
    let topic = subject.and_then(|(_, subject)| chapter(subject, app.language()));
    html! {
        <div class={classes!("answer-box", is_expanded.then_some("expanded"))}>
            <div class="answer-text">
                { answer(app) }
                { figures(app) }
                if let Some(href) = topic { <a class="topic-link" {href}>{ app.text(&words::READ_TOPIC) }</a> }
            </div>
            <button class="quiet" id="expand-answer" aria-expanded={is_expanded.to_string()}
                aria-label={app.text(&WHOLE_ANSWER)} {onclick}>{ icon(icon::EXPAND) }</button>
        </div>
    }
}

/// An answer applies only to the run it was written for. Any other run gets a generated summary.
fn answer(app: &AppContext) -> Html {
    let player = &app.state.bench;
    let Some(spec) = player.written() else {
        let original = variation(player).map(|(ScenarioSpec { answer, .. }, _)| {
            let text = say!("With the original settings: {answer}", "原参数下的答案：{answer:#}");
            html! { <p class="original-answer">{ app.text(&text) }</p> }
        });
        return html! { <>{ summary(app) }{ original }{ compare_button(app) }</> };
    };
    html! {
        <>
            <p class="answer"><b>{ app.text(&words::ANSWER) }</b>{ " " }{ app.text(&spec.0.answer) }</p>
            { non_default(&player.run.scenario).map(|settings| folded(&words::SETTINGS_USED, &settings, app.language())) }
            { left_open(&player.run).map(|window| folded(&words::SIMULATED_TIME, &window, app.language())) }
        </>
    }
}

/// Opens the run before the last edit beside this one.
fn compare_button(app: &AppContext) -> Option<Html> {
    let player = &app.state.bench;
    let before = player.before.clone().filter(|_| player.run.scenario.own_source().is_none() && !player.is_live())?;
    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        // The section exists only after this action has been rendered.
        Timeout::new(0, || environment::go_to(SECTION_ID)).forget();
        Action::CompareEarlier(before.clone())
    });
    Some(html! { <button class="topic-link" id="previous-run" {onclick}>{ app.text(&PREVIOUS_RUN) }</button> })
}

/// Warnings that qualify the verdicts.
fn caveats(app: &AppContext) -> Html {
    let player = &app.state.bench;
    html! {
        <>
            if let Some(warning) = &player.warning { <p class="warning" role="status">{ app.text(warning) }</p> }
            { untriggered_faults(app) }
            if player.run.scenario.schedule.is_some() { <p class="muted small">{ app.text(&words::ORDER_ONLY_HINT) }</p> }
            if let Some(status) = progress(player) { <p class="muted small making" role="status">{ app.text(&status) }</p> }
        </>
    }
}

/// The status of a long run: still being simulated, or finished in the background and how fast.
fn progress(player: &PlayerState) -> Option<Text> {
    let events = player.run.len();
    Some(match player.took_micros {
        None if partial_run::is_begun(&player.run) => say!(
            "Showing the first {events} events; simulating the rest in the background",
            "已显示前 {events} 个事件，其余正在后台模拟"
        ),
        None => return None,
        Some(micros) => {
            let took = span(Span::millis(micros.div_ceil(1_000)));
            say!("{events} events, simulated in the background in {took}", "共 {events} 个事件，后台模拟耗时 {took}")
        }
    })
}
