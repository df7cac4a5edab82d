//! The top of a scenario's page: the question, its answer and the verdicts of the whole run.

use super::standing::{figures, standing, untriggered_faults};
use crate::ui::context::{Laboratory, LaboratoryProps};
use crate::ui::icon::{self, icon};
use crate::ui::page::subjects::chapter;
use crate::ui::views::verdicts::headline;
use faultline::protocols::Entry;
use faultline::protocols::subjects::subject_of;
use faultline::say;
use faultline::scenario::window::left_open;
use faultline::scenario::words::span;
use faultline::sim::time::Span;
use faultline::state::variation::changed_settings;
use faultline::state::{Bench, beginning, words};
use faultline::text::Text;
use yew::prelude::*;

const WHOLE_ANSWER: Text = Text::new("Show the whole answer", "展开完整答案");

/// An embed has only the question and the verdicts: the post around it gives the answer.
pub fn opening(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    // A question that does not cover the changed settings stays, with a note.
    let (title, note) = match variation(bench).filter(|_| bench.asks().is_none()) {
        Some((entry, changed)) => {
            (entry.question.clone(), Some(say!("With changes: {changed}", "已改动：{}", changed.zh)))
        }
        None => (bench.title(), None),
    };
    html! {
        <div class="opening">
            <div class="lead">
                <h1 class="question">{ laboratory.words(&title) }</h1>
                if let Some(note) = note { <p class="muted small variation">{ laboratory.words(&note) }</p> }
                if !laboratory.state.frame.embedded {
                    <AnswerBox laboratory={laboratory.clone()} />
                    { caveats(laboratory) }
                }
            </div>
            { headline(&laboratory.stage()) }
        </div>
    }
}

/// The catalogue scenario that the run repeats under other settings, and those settings.
fn variation(bench: &Bench) -> Option<(&'static Entry, Text)> {
    let entry = bench.entry.filter(|_| bench.written().is_none() && bench.beside.is_none())?.0;
    Some((entry, changed_settings(entry, &bench.run)?))
}

/// The answer with the link to its chapter. A phone shows two lines of it until it is expanded.
#[component]
fn AnswerBox(LaboratoryProps { laboratory }: &LaboratoryProps) -> Html {
    let expanded = use_state(|| false);
    let is_expanded = *expanded;
    let onclick = Callback::from(move |_: MouseEvent| expanded.set(!is_expanded));
    let subject = laboratory.state.bench.entry.and_then(|entry| subject_of(entry.0.id));
    let topic = subject.and_then(|(_, subject)| chapter(subject, laboratory.language()));
    html! {
        <div class={classes!("answer-box", is_expanded.then_some("expanded"))}>
            <div class="answer-text">
                { answer(laboratory) }
                { figures(laboratory) }
                if let Some(href) = topic { <a class="topic-link" {href}>{ laboratory.words(&words::READ_TOPIC) }</a> }
            </div>
            <button class="quiet" id="expand-answer" aria-expanded={is_expanded.to_string()}
                aria-label={laboratory.words(&WHOLE_ANSWER)} {onclick}>{ icon(icon::EXPAND) }</button>
        </div>
    }
}

/// An answer belongs to the run that it was written for. Any other run gets what the last edit did.
fn answer(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    let Some(entry) = bench.written() else {
        let original = variation(bench).map(|(Entry { answer, .. }, _)| {
            let text = say!("With the original settings: {answer}", "原参数下的答案：{}", answer.zh);
            html! { <p class="original-answer">{ laboratory.words(&text) }</p> }
        });
        return html! { <>{ standing(laboratory) }{ original }</> };
    };
    html! {
        <>
            <p class="answer"><b>{ laboratory.words(&words::ANSWER) }</b>{ " " }{ laboratory.words(&entry.0.answer) }</p>
            if let Some(window) = left_open(&bench.run) { <p class="small">{ laboratory.words(&window) }</p> }
        </>
    }
}

/// What limits the verdicts.
fn caveats(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    html! {
        <>
            if let Some(warning) = &bench.warning { <p class="warning" role="status">{ laboratory.words(warning) }</p> }
            { untriggered_faults(laboratory) }
            if bench.run.scenario.schedule.is_some() { <p class="muted small">{ laboratory.words(&words::ORDER_ONLY_HINT) }</p> }
            if let Some(status) = making(bench) { <p class="muted small making" role="status">{ laboratory.words(&status) }</p> }
        </>
    }
}

/// How far a long run is: still being made, or made in the background and how fast.
fn making(bench: &Bench) -> Option<Text> {
    let events = bench.run.len();
    Some(match bench.took_micros {
        None if beginning::is_begun(&bench.run) => say!(
            "The first {events} events are here; the rest is being made in the background",
            "已有前 {events} 个事件，其余正在后台计算"
        ),
        None => return None,
        Some(micros) => {
            let took = span(Span::millis(micros.div_ceil(1_000)));
            say!("{events} events, made in the background in {took}", "共 {events} 个事件，后台计算用时 {took}")
        }
    })
}
