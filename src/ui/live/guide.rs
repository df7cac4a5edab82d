//! A sandbox's tries: a button for each, and the instruction at which the current one has paused.

use super::{Message, Parts};
use faultline_scenario::live::Stop;
use faultline_state::live::words;
use yew::prelude::*;

pub(super) fn view(parts: &Parts) -> Html {
    let app = parts.app;
    let tries = app.state.tries();
    let current = parts.playback.current_try();
    let buttons = tries.iter().enumerate().map(|(index, it)| {
        let is_suggested = current.is_none() && index == 0 && !app.state.bench.history.is_edited();
        html! {
            <button class={classes!("button", is_suggested.then_some("suggested"))} id={format!("try-{index}")}
                aria-current={(current == Some(index)).then_some("step")} onclick={parts.on_click(Some(Message::StartTry(index)))}>
                { index + 1 }{ ". " }{ app.text(&it.name) }
            </button>
        }
    });

    html! {
        <>
            <div class="live-tries" role="group" aria-label={app.text(&words::TRIES)}>{ for buttons }</div>
            if let Some(index) = current { { instruction(parts, index) } }
        </>
    }
}

/// The first button stays while playback runs, so that it keeps the focus from step to step.
fn instruction(parts: &Parts, index: usize) -> Html {
    let app = parts.app;
    let stop = parts.playback.waiting_at();
    let (name, message) = match (stop, app.state.tries().get(index + 1)) {
        (None, _) => (words::PLAYING, None),
        (Some(Stop { choice: Some(choice), .. }), _) => (choice.name.clone(), Some(Message::Proceed)),
        (Some(_), Some(next)) => (words::next_try(&next.name), Some(Message::StartTry(index + 1))),
        (Some(_), None) => (words::FREE_PLAY, Some(Message::LeaveTry)),
    };
    let is_result = stop.is_some_and(|stop| stop.choice.is_none());
    let can_leave = !matches!(message, Some(Message::LeaveTry));

    html! {
        <div class={classes!("live-guide", stop.map(|_| "is-waiting"), is_result.then_some("is-result"))}>
            <p role="status">{ stop.map(|stop| app.text(&app.state.bench.run.expand_mentions(stop.text))) }</p>
            <div>
                <button class="button suggested" id="proceed" aria-disabled={message.is_none().then_some("true")}
                    onclick={parts.on_click(message.clone())}>{ app.text(&name) }</button>
                if can_leave {
                    <button class="quiet" id="leave-try" onclick={parts.on_click(Some(Message::LeaveTry))}>
                        { app.text(&words::FREE_PLAY) }
                    </button>
                }
            </div>
        </div>
    }
}
