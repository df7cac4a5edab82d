//! A log beside sessions that do not reproduce it: what happened on the server, and what they do now.

use super::answer::with_code;
use super::cause;
use super::workspace::{Shown, View};
use faultline_sql::log::{Logged, Sessions};
use yew::prelude::*;

fn separate<'a>(shown: &Shown<'a>) -> Option<(&'a Logged, Sessions)> {
    shown.answer.reproduction.as_ref()?.separate()
}

/// Says that the headline is not about the log.
pub(super) fn label(view: &View, shown: &Shown) -> Html {
    html! {
        if separate(shown).is_some() { <p class="sql-label">{ view.say("Your sessions now", "当前的会话") }</p> }
    }
}

/// Whether the sessions fix the logged deadlock.
pub(super) fn outcome(view: &View, shown: &Shown) -> Html {
    let Some((reproduction, (_, sessions))) = shown.answer.reproduction.as_ref().zip(separate(shown)) else {
        return Html::default();
    };
    let class = match sessions {
        Sessions::Fixed => Some("is-verified"),
        Sessions::NoDeadlock | Sessions::OtherDeadlock => None,
        Sessions::Undecided => Some("is-undecided"),
    };
    html! { <p id="sql-reproduction" {class}>{ with_code(&view.app.text(&reproduction.text)) }</p> }
}

pub(super) fn logged(view: &View, shown: &Shown) -> Html {
    let Some((logged, _)) = separate(shown) else { return Html::default() };
    html! {
        <div id="sql-logged">
            <h3 class="sql-label">{ view.say("What happened on the server", "数据库上发生过的死锁") }</h3>
            <p>{ view.app.text(&logged.sentence) }</p>
            <details open={!logged.advice.is_empty()}>
                <summary>{ view.say("Its cycle and cause", "等待环和原因") }</summary>
                <div class="sql-cause">
                    { cause::origin(view, shown.answer) }
                    { cause::cycle(view, &logged.cycle) }
                    if let Some(cause) = &logged.cause { <p class="sql-why">{ view.app.text(cause) }</p> }
                    if !logged.advice.is_empty() { <ul>{ for logged.advice.iter().map(|it| cause::advice(view, it)) }</ul> }
                </div>
            </details>
        </div>
    }
}
