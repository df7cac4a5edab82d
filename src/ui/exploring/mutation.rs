//! "Do my properties notice?": a program's safeguards, grouped by what happens without each.

use super::button::start_search;
use super::verdicts;
use crate::ui::context::AppContext;
use faultline_search::Request;
use faultline_search::mutation::{MutationReport, Safeguard};
use faultline_state::exploring::inquiry::{Inquiry, SubmittedTask};
use faultline_worker::work::Task;
use yew::prelude::*;

/// Only a user's program has one.
pub fn button(app: &AppContext, id: &'static str) -> Html {
    let onclick = start_search(app, |player| SubmittedTask::about(player, |link| Task::Mutate(Request::of(link))));
    html! {
        if app.state.player.run.scenario.own_source().is_some() {
            <button class="button" {id} {onclick}>{ app.text(&MutationReport::TITLE) }</button>
        }
    }
}

pub fn safeguards(app: &AppContext, inquiry: &Inquiry, report: &MutationReport) -> Html {
    let doubtful = report.original.as_ref().filter(|original| original.has_violation() || !original.is_complete());
    html! {
        <div class="safeguards" aria-busy={inquiry.is_in_progress().to_string()}>
            <p class="outcome">{ app.text(&report.summary()) }</p>
            if let Some(original) = doubtful { { verdicts::table(app, original, &|_| true, false) } { verdicts::warnings(app, original) } }
            for (heading, safeguards) in report.groups() {
                <h3>{ app.text(&heading) }</h3>
                <ul>{ for safeguards.into_iter().map(|safeguard| item(app, safeguard)) }</ul>
            }
            if report.has_unneeded() { <p class="muted small">{ app.text(&MutationReport::ADVICE) }</p> }
        </div>
    }
}

/// A counterexample is a run of another program, so it opens in a tab of its own.
fn item(app: &AppContext, safeguard: &Safeguard) -> Html {
    let sentence = app.text(&safeguard.sentence());
    html! {
        <li data-outcome={safeguard.outcome.word()}>
            <code><b>{ safeguard.line }</b>{ " " }{ &safeguard.code }</code>
            if let Some(found) = safeguard.outcome.row().and_then(|row| row.counterexample.as_ref()) {
                <a href={format!("#{}", found.link)} target="_blank">{ sentence }</a>
            } else {
                <span>{ sentence }</span>
            }
        </li>
    }
}
