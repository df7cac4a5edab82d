//! Verdicts: the chips beside the question, and the list of all. Each property with its state now; what is undecided
//! never reads "holds".

use super::Stage;
use crate::ui::environment;
use crate::ui::icon::glyph;
use faultline::check::PropertyKind;
use faultline::scenario::run::{Judged, Run};
use faultline::sim::trace::EventIndex;
use faultline::state::headline::{Headline, Line, further_failures};
use faultline::state::selection::Selection;
use faultline::state::verdict::{self, Standing};
use faultline::state::{Action, Section, words};
use faultline::text::{Language, Text};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// One verdict of the whole run. A click goes to the event that decides it; a violation is dashed until the playhead is there.
fn chip(stage: &Stage, class: &'static str, line: Line, event: EventIndex) -> Html {
    let (tone, detail) = line.detail(&stage.run, stage.cursor < event);
    let onclick = going(stage).reform(move |_: MouseEvent| event);
    html! {
        <button type="button" class={classes!(class, tone)} {onclick} title={stage.words(&words::GO_TO_VERDICT)}>
            { glyph(line.standing) }<span>{ stage.words(line.says) }</span><small>{ stage.words(&detail) }</small>
        </button>
    }
}

/// The verdicts of the whole run.
pub fn headline(stage: &Stage) -> Html {
    let Some(Headline { asked, also, more }) = Headline::of(&stage.run) else { return Html::default() };
    let act = stage.act.clone();
    let list_all = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Open(Some(Section::Modelled)));
        // The list is rendered first.
        Timeout::new(0, || environment::focus(VERDICT_LIST_ID)).forget();
    });
    let more = (more > 0).then(|| {
        let text = stage.words(&further_failures(more));
        html! { <button type="button" class="quiet verdict-more" onclick={list_all}>{ text }</button> }
    });
    let also = also.map(|also| {
        let event = verdict::decided_at(&stage.run, also.judged);
        chip(stage, "verdict-also", also, event)
    });
    html! { <div class="verdict-row">{ chip(stage, "verdict-line", asked, stage.run.story().decisive) }{ also }{ more }</div> }
}

/// The ID of the list of all properties below the run.
pub const VERDICT_LIST_ID: &str = "verdicts";

/// Every property with its state after an event; a press goes to the step that decided it, if a press leads anywhere.
pub fn standings(run: &Run, at: EventIndex, language: Language, on_go: Option<&Callback<EventIndex>>) -> Html {
    let words = |text: &Text| text.in_language(language).to_string();
    let item = |judged: &Judged| {
        let (standing, word, why) = verdict::at(run, judged, at);
        let kind = match judged.property.kind {
            PropertyKind::Always => Text::new("always", "始终"),
            PropertyKind::Eventually => Text::new("eventually", "最终"),
            PropertyKind::Sometimes => Text::new("sometimes", "可能"),
        };
        let violated = (standing == Standing::Violated).then_some("violated");
        let said = html! {
            <>
                { glyph(standing) }
                <span class="said">
                    <span class="title">{ words(&judged.property.title) }</span>
                    <span class="muted">{ words(&kind) }</span>
                    <span class={classes!("word", violated)}>{ words(&word) }</span>
                    if let Some(why) = why { <span class="why">{ words(&why) }</span> }
                </span>
            </>
        };
        let event = verdict::decided_at(run, judged);
        match on_go {
            Some(go) => {
                let press = go.reform(move |_: MouseEvent| event);
                html! { <li key={judged.property.id}><button type="button" class="verdict-item" onclick={press}>{ said }</button></li> }
            }
            None => html! { <li key={judged.property.id}><div class="verdict-item">{ said }</div></li> },
        }
    };
    html! { <ul class="verdict-list">{ for run.verdicts.iter().map(item) }</ul> }
}

/// To an event, and everything else with it.
pub fn going(stage: &Stage) -> Callback<EventIndex> {
    let act = stage.act.clone();
    Callback::from(move |event| {
        act.emit(Action::Go(event));
        act.emit(Action::Select(Selection::Event(event)));
    })
}
