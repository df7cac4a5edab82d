//! Tries: a tab for each, and below the picture the current one's sentence and its next step.

use super::commentary::headline;
use super::{Message, Parts, composed};
use crate::ui::context::AppContext;
use crate::ui::page::visited::Visited;
use crate::ui::{embedding, environment};
use faultline_figure::live::{Grade, Outcome, Stop};
use faultline_figure::load::traffic;
use faultline_index::front::CALL_TO_ACTION;
use faultline_index::interview::{folder_of, parts};
use faultline_index::subjects::after_sandbox;
use faultline_state::live::{Command, words};
use faultline_state::verdict::PropertyStatus;
use faultline_state::{Action, Route, address};
use faultline_text::Text;
use yew::prelude::*;

pub(super) fn tabs(parts: &Parts) -> Html {
    let app = parts.app;
    let current = parts.playback.current_try();
    let buttons = parts.tries().iter().enumerate().map(|(index, it)| {
        html! {
            <button class="quiet" id={format!("try-{index}")} aria-current={(current == Some(index)).then_some("step")}
                onclick={parts.on_click(Some(Message::StartTry(index)))}>
                { index + 1 }{ "\u{a0}" }{ app.text(&it.name) }
            </button>
        }
    });
    html! { <div class="live-tries" role="group" aria-label={app.text(&words::TRIES)}>{ for buttons }</div> }
}

pub(super) fn view(parts: &Parts, index: usize) -> Html {
    let app = parts.app;
    let stop = parts.playback.awaited_step(&app.state.player);
    let is_result = stop.is_some_and(|stop| stop.choice.is_none());
    let outcome = parts.playback.outcome();
    let failure = outcome.and_then(|outcome| outcome.failure).filter(|_| !parts.is_composed);
    let explain = failure.map(|it| Message::Dispatch(Action::Live(Command::Explain(it.id))));
    let is_pair = parts.is_composed && parts.playback.beside().is_some();
    let (main, leads_on) = main_button(parts, index, stop);

    html! {
        <div class={classes!("live-guide", stop.map(|_| "is-waiting"), is_result.then_some("is-result"))}>
            <div role="status">
                { outcome.filter(|_| !is_pair).map(|outcome| outcome_line(parts, outcome)) }
                <p>{ sentence(parts).map(|text| app.text(&text)) }</p>
            </div>
            <div class="live-next" onclick={parts.on_click(Some(Message::GuidePressed))}>
                { main }
                if leads_on && (!parts.is_composed || composed::has_tools(parts)) {
                    <button class="quiet" id="leave-try" onclick={parts.on_click(Some(Message::LeaveTry))}>
                        { app.text(&words::FREE_PLAY) }
                    </button>
                }
                if explain.is_some() {
                    <button class="quiet" id="explain" onclick={parts.on_click(explain.clone())}>{ app.text(&words::EXPLAIN) }</button>
                }
            </div>
        </div>
    }
}

/// Between two steps that the user takes, it narrates the run. Under load, events come too fast for that.
fn sentence(parts: &Parts) -> Option<Text> {
    let playback = parts.playback;
    let run = &parts.app.state.player.run;
    let narrates = playback.waiting_at().is_none() && !playback.plays_by_itself() && traffic(run).is_none();
    let instruction = playback.instruction().filter(|text| **text != Text::NONE);
    let is_unworded = instruction.is_none() && playback.outcome().is_none();
    if (narrates || is_unworded)
        && let Some(caption) = playback.moment().captions.last()
    {
        return Some(caption.text.clone());
    }
    Some(run.expand_mentions(instruction?))
}

pub(super) fn outcome_line(parts: &Parts, outcome: &Outcome) -> Html {
    let (class, sign) = match outcome.grade {
        Grade::Good => ("is-held", PropertyStatus::Holds),
        Grade::Bad => ("is-violated", PropertyStatus::Violated),
        _ => ("is-unmet", PropertyStatus::Open),
    };
    let aside = html! { if let Some(caveat) = outcome.caveat() { <small>{ parts.app.text(&caveat) }</small> } };
    headline(parts, (class, sign), &outcome.headline, aside)
}

/// It stays while playback runs, so that it keeps the focus from step to step. Also returns whether it leads to anything but
/// the free controls.
fn main_button(parts: &Parts, index: usize, stop: Option<&Stop>) -> (Html, bool) {
    let app = parts.app;
    let (name, message) = match (stop, parts.tries().get(index + 1)) {
        (Some(Stop { choice: Some(choice), .. }), _) => (choice.name.clone(), Some(Message::Proceed)),
        (None, _) if parts.playback.is_paused_in_try(&app.state.player) => (words::RESUME, Some(Message::PlayOrPause)),
        (None, _) if !parts.playback.plays_by_itself() => (words::PLAYING, None),
        (_, Some(next)) => (words::next_try(&next.name), Some(Message::StartTry(index + 1))),
        (_, None) if parts.is_composed => (words::START_OVER, Some(Message::StartTry(0))),
        (_, None) => match way_on(parts.app) {
            Some(link) => return (link, true),
            None => (words::FREE_PLAY, Some(Message::LeaveTry)),
        },
    };

    let leads_on = !matches!(message, Some(Message::LeaveTry));
    let button = html! {
        <button class="button suggested" id="proceed" aria-disabled={message.is_none().then_some("true")}
            onclick={parts.on_click(message.clone())}>{ app.text(&name) }</button>
    };
    (button, leads_on)
}

/// Where the last try leads. An embed in a post stays with the post's topic.
fn way_on(app: &AppContext) -> Option<Html> {
    if app.state.frame.embedded {
        if !environment::is_at_stop() {
            return None;
        }
        let name = app.text(&words::next_try(&words::NEXT_QUESTION));
        let button = html! { <button class="button suggested" id="proceed" onclick={|_| embedding::leave_stop()}>{ name }</button> };
        return Some(button);
    }

    let (href, name) = first_stop(app).or_else(|| next_topic(app))?;
    Some(html! { <a class="button suggested" id="proceed" {href}>{ app.text(&name) }</a> })
}

/// The front page leads to the interview path, if this build of the site has it.
fn first_stop(app: &AppContext) -> Option<(String, Text)> {
    if app.state.route != Route::Front {
        return None;
    }

    let first = || environment::page_of(&folder_of(parts().first()?.stops.first()?), app.language());
    Some((Visited::stored().next_stop(app.language()).or_else(first)?, words::next_try(&CALL_TO_ACTION)))
}

fn next_topic(app: &AppContext) -> Option<(String, Text)> {
    let subject = after_sandbox(app.state.player.run.scenario.sandbox()?.spec.id)?;
    Some((address::of_scenario(subject.sandbox?), words::next_topic(&subject.name)))
}
