//! Why it fails and what to try, and what the model makes of a log.

use super::picture::{Picture, Subject};
use super::workspace::{Message, Shown, View};
use faultline_sql::answer::{Advice, Wait};
use faultline_sql::log::Reproduction;
use faultline_sql::{Answer, Isolation};
use yew::prelude::*;

pub(super) fn cause(view: &View, Shown { answer, finding, .. }: &Shown) -> Html {
    let has_advice = !finding.advice.is_empty();
    if finding.cycle.is_empty() && !has_advice && answer.other_engine.is_none() {
        return Html::default();
    }

    // Otherwise the log has a section of its own.
    let of_log = answer.reproduction.as_ref().filter(|it| it.separate().is_none());
    html! {
        <div class="sql-cause">
            if of_log.is_some() { { origin(view, answer) } }
            { cycle(view, &finding.cycle) }
            if let Some(cause) = &finding.cause { <p id="sql-cause" class="sql-why">{ view.app.text(cause) }</p> }
            if let Some(it) = of_log { { reproduction(view, it) } }
            if has_advice { <ul id="sql-advice">{ for finding.advice.iter().map(|it| advice(view, it)) }</ul> }
            if let Some(other) = &answer.other_engine { <p id="sql-other-engine" class="muted">{ view.app.text(other) }</p> }
        </div>
    }
}

pub(super) fn origin(view: &View, answer: &Answer) -> Html {
    html! { if let Some(origin) = &answer.origin { <p id="sql-origin" class="muted">{ view.app.text(origin) }</p> } }
}

pub(super) fn cycle(view: &View, waits: &[Wait]) -> Html {
    let title = Vec::from_iter(waits.iter().map(|wait| view.app.text(&wait.sentence()))).join(" ");
    html! {
        if !waits.is_empty() { <Picture subject={Subject::Cycle(waits.to_vec())} language={view.app.language()} {title} /> }
    }
}

fn reproduction(view: &View, reproduction: &Reproduction) -> Html {
    html! {
        <p id="sql-reproduction" class={(!reproduction.is_reproduced()).then_some("is-undecided")}>
            { super::answer::with_code(&view.app.text(&reproduction.text)) }
            if reproduction.draft.is_some() && !view.app.state.frame.embedded {
                <button class="button" onclick={view.scope.callback(|_| Message::AppendDraft)}>
                    { view.say("Edit the drafted sessions", "编辑起草的会话") }
                </button>
            }
        </p>
    }
}

pub(super) fn advice(view: &View, advice: &Advice) -> Html {
    html! {
        <li>
            { view.app.text(&advice.text) }
            if let Some(level) = advice.isolation.as_deref().and_then(Isolation::named) {
                <button class="quiet" onclick={view.scope.callback(move |_| Message::TryLevel(level))}>
                    { view.say("Try it", "试一试") }
                </button>
            }
            if !advice.sql.is_empty() { <pre tabindex="0"><code>{ advice.sql.join("\n") }</code></pre> }
            if let Some(fixed) = advice.fixed.clone().filter(|_| !view.app.state.frame.embedded) {
                <button class="button" id="sql-try-fix" onclick={view.scope.callback(move |_| Message::TryFix(fixed.clone()))}>
                    { view.say("Try it", "试一试") }
                </button>
            }
        </li>
    }
}
