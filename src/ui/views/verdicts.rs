//! Verdicts: the chips beside the question, and the list of all. Each property with its state now; what is undecided
//! never reads "holds".

use super::Stage;
use crate::ui::environment;
use crate::ui::icon::glyph;
use faultline::check::PropertyKind;
use faultline::say;
use faultline::scenario::run::{Judged, Run};
use faultline::scenario::words::instant;
use faultline::sim::trace::EventIndex;
use faultline::state::headline::{Headline, Line};
use faultline::state::selection::Selection;
use faultline::state::verdict::{self, Standing};
use faultline::state::{Action, Section, words};
use faultline::text::{Language, Text};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// One verdict of the whole run. A click goes to the event that decides it; a violation is dashed until the playhead is there.
fn chip(stage: &Stage, class: &'static str, Line { judged, standing, says }: Line, event: EventIndex) -> Html {
    let is_upcoming = standing == Standing::Violated && stage.cursor < event;
    let at = instant(stage.run.trace.event(verdict::decided_at(&stage.run, judged)).at);
    let (tone, detail) = match standing {
        Standing::Violated if is_upcoming => ("is-violated upcoming", say!("Coming at {at}", "将在 {at} 发生")),
        Standing::Violated => ("is-violated", say!("Violation at {at}", "发生在 {at}")),
        Standing::Open => ("is-unmet", Text::new("At the end of the run", "运行结束时")),
        Standing::Holds => ("is-held", Text::new("Holds in this run", "本次运行中成立")),
        Standing::Undecided | Standing::Seen => ("", Text::new("In this run", "本次运行")),
    };
    let onclick = going(stage).reform(move |_: MouseEvent| event);
    html! {
        <button type="button" class={classes!(class, tone)} {onclick} title={stage.words(&words::GO_TO_VERDICT)}>
            { glyph(standing) }<span>{ stage.words(says) }</span><small>{ stage.words(&detail) }</small>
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
        let text = stage.words(&say!("+{more} not met", "另有 {more} 条不成立"));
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
