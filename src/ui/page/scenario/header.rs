//! The top of a scenario's page: the question, its answer and the verdicts of the whole run.

use super::summary::{figures, summary, untriggered_faults};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::exploring::counterexample::Cause;
use crate::ui::faults::targets::FLOW_ID;
use crate::ui::figure::notice::Notice;
use crate::ui::page::subjects::chapter;
use crate::ui::views::verdicts::headline;
use faultline_figure::ShownRun;
use faultline_index::subjects::subject_of;
use faultline_scenario::link::Picture;
use faultline_scenario::window::told;
use faultline_scenario::words::span;
use faultline_sim::time::Span;
use faultline_state::headline::unstated;
use faultline_state::shared::Shared;
use faultline_state::variation::heading;
use faultline_state::{Action, PlayerState, partial_run, words};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

const BEFORE_AND_AFTER: Text = Text::new("Compare before and after", "对比改动前后");

/// An embed has only the question and the verdicts: the post around it gives the answer. A subject alone tells no story,
/// so it has the answer as its caption.
pub fn header(app: &AppContext) -> Html {
    let player = &app.state.player;
    let caption = edited_caption(app).filter(|caption| *caption != Text::NONE);
    let is_subject_alone = app.state.diagram() == Picture::Subject && player.run.edited_caption().is_none();
    let ends_in_outcome = ends_in_outcome(app);
    html! {
        <div class="opening">
            <div class="lead">
                <Question app={app.clone()} />
                if let Some(caption) = caption { <p class="variation" id="caption-text">{ app.text(&caption) }</p> }
                if !app.state.frame.embedded && player.saved_run.is_none() {
                    { answer_box(app) }
                    { caveats(app) }
                } else if let Some(spec) = player.written().filter(|_| is_subject_alone) {
                    <p class="answer muted small">{ app.text(&spec.0.answer) }</p>
                }
                if !app.state.frame.embedded { { figure_notice(app) } }
            </div>
            if ends_in_outcome {
                { unstated_failure(app) }
            // Live has the verdict at its playhead, and so have steps that are revealed.
            } else if !player.is_live() && !app.state.frame.reveals {
                { headline(&app.view_context()) }
            }
            if player.saved_run.is_some() { <Cause app={app.clone()} /> }
        </div>
    }
}

fn edited_caption(app: &AppContext) -> Option<Text> {
    faultline_state::resolved::of(&app.state).edited_caption()
}

/// Whether the figure's closing row is the page's one outcome.
fn ends_in_outcome(app: &AppContext) -> bool {
    app.state.is_document() && app.state.player.outline().ends_in_outcome(app.state.diagram())
}

/// A tick in the figure must not hide that another property fails.
fn unstated_failure(app: &AppContext) -> Option<Html> {
    let run = &app.state.player.run;
    let also = unstated(run).filter(|_| app.state.diagram() != Picture::Pair)?;
    Some(html! { <p class="also-fails">{ app.text(&also) }</p> })
}

/// An embed has it in its footer. The condition keeps it out of the initial load.
pub fn figure_notice(app: &AppContext) -> Html {
    let player = &app.state.player;
    let has_edits = [&player.run.scenario, &player.author].iter().any(|it| it.figure_edits.is_some());
    html! { if has_edits || app.state.hidden_edits.is_some() { <Notice app={app.clone()} /> } }
}

/// The question, and what was changed. That takes the measures of two runs, so it is computed once.
#[component]
fn Question(AppProps { app }: &AppProps) -> Html {
    let player = &app.state.player;
    let shown = (player.run.clone(), player.saved_run.clone(), player.compared.clone(), player.picture);
    let (title, changed) = &*use_memo(shown, |_| heading(player));
    // As in an image, an embed has it only above a pair, and an author's caption takes its place.
    let is_caption = app.state.diagram() == Picture::Pair && edited_caption(app).is_none();
    let is_shown = player.saved_run.is_none() && !app.state.frame.reveals && (is_caption || !app.state.frame.embedded);
    html! {
        <>
            <h1 class="question">{ app.text(title) }</h1>
            if let (Some(changed), true) = (changed, is_shown) {
                <p class="variation">{ app.text(changed) }</p>
            }
        </>
    }
}

/// The answer with the link to its chapter.
fn answer_box(app: &AppContext) -> Html {
    let subject = app.state.player.scenario_spec.and_then(|spec| subject_of(spec.0.id));
    let topic = subject.and_then(|(_, subject)| chapter(subject, app.language()));
    html! {
        <div class="answer-box">
            { answer(app) }
            if !ends_in_outcome(app) { { figures(app) } }
            if let Some(href) = topic { <a class="topic-link" {href}>{ app.text(&words::READ_TOPIC) }</a> }
        </div>
    }
}

/// An answer applies only to the run it was written for. Any other run gets a generated summary.
fn answer(app: &AppContext) -> Html {
    let player = &app.state.player;
    let Some(spec) = player.written() else {
        return html! { <>{ compare_button(app) }if !ends_in_outcome(app) { { summary(app) } }</> };
    };
    html! {
        if edited_caption(app).is_none() {
            <p class="answer"><b>{ app.text(&words::ANSWER) }</b>{ " " }{ app.text(&spec.0.answer) }</p>
        }
    }
}

/// Shows the pair. A run under another protocol has no origin, so it is compared with the run before the switch.
fn compare_button(app: &AppContext) -> Option<Html> {
    let player = &app.state.player;
    let is_switched = |before: &Shared<ShownRun>| before.scenario.protocol.id() != player.run.scenario.protocol.id();
    let action = match player.before.clone().filter(is_switched) {
        _ if app.state.diagram() == Picture::Pair || player.is_live() => return None,
        Some(before) => Action::CompareEarlier(before),
        // A document has the switch between its pictures in view.
        None if app.state.is_document() => return None,
        None => player.run.origin().map(|_| Action::Picture(Picture::Pair))?,
    };

    let onclick = app.dispatcher.on(move |_: MouseEvent| {
        // The button goes away.
        environment::focus(FLOW_ID);
        action.clone()
    });
    Some(html! { <button class="topic-link" id="before-and-after" {onclick}>{ app.text(&BEFORE_AND_AFTER) }</button> })
}

/// Warnings that qualify the verdicts.
fn caveats(app: &AppContext) -> Html {
    let player = &app.state.player;
    let limit = player.run.ending.is_limit().then(|| told(&player.run)).flatten();
    html! {
        <>
            if let Some(warning) = &player.warning { <p class="warning" role="status">{ app.text(warning) }</p> }
            { untriggered_faults(app) }
            if let Some(limit) = limit { <p class="muted small">{ app.text(&limit) }</p> }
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
