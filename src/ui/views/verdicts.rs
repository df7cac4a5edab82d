//! Verdicts: the chips next to the question, and the list of all properties. An undecided property never reads "holds".

use super::ViewContext;
use crate::ui::environment;
use crate::ui::icon::glyph;
use faultline_check::PropertyKind;
use faultline_figure::ShownRun;
use faultline_scenario::run::PropertyVerdict;
use faultline_sim::trace::EventIndex;
use faultline_state::headline::{Headline, Line, further_failures};
use faultline_state::selection::Selection;
use faultline_state::verdict::{self, PropertyStatus};
use faultline_state::{Action, Section, words};
use faultline_text::{Language, Text};
use yew::prelude::*;

/// One verdict of the whole run. A click goes to the event that decides it; a violation is dashed until the playhead is there.
fn chip(ctx: &ViewContext, class: &'static str, line: Line, event: EventIndex) -> Html {
    let (tone, detail) = line.detail(&ctx.run, ctx.cursor < event);
    let onclick = seek_callback(ctx).reform(move |_: MouseEvent| event);
    html! {
        <button type="button" class={classes!(class, tone)} {onclick} title={ctx.text(&words::GO_TO_VERDICT)}>
            { glyph(line.status) }<span>{ ctx.text(line.text) }</span><small>{ ctx.text(&detail) }</small>
        </button>
    }
}

/// The verdicts of the whole run.
pub fn headline(ctx: &ViewContext) -> Html {
    let Some(Headline { asked, also, more }) = Headline::of(&ctx.run) else { return Html::default() };
    let dispatcher = ctx.dispatcher.clone();
    let list_all = Callback::from(move |_: MouseEvent| {
        dispatcher.emit(Action::Open(Some(Section::Modelled)));
        environment::focus_when_rendered(VERDICT_LIST_ID);
    });
    let more = (more > 0).then(|| {
        let text = ctx.text(&further_failures(more));
        html! { <button type="button" class="quiet verdict-more" onclick={list_all}>{ text }</button> }
    });
    let also = also.map(|also| {
        let event = verdict::decided_at(&ctx.run, also.result);
        chip(ctx, "verdict-also", also, event)
    });
    let story = ctx.run.story();
    let event = story.note.as_ref().map_or(story.decisive, |note| note.event);
    html! { <div class="verdict-row">{ chip(ctx, "verdict-line", asked, event) }{ also }{ more }</div> }
}

/// The ID of the list of all properties below the run.
pub const VERDICT_LIST_ID: &str = "verdicts";

/// Every property with its status after an event. A click seeks to the deciding event.
pub fn verdict_list(run: &ShownRun, at: EventIndex, language: Language, on_go: &Callback<EventIndex>) -> Html {
    let translate = |text: &Text| text.in_language(language).to_string();
    let item = |result: &PropertyVerdict| {
        let (status, word, why) = verdict::at(run, result, at);
        let kind = match result.property.kind {
            PropertyKind::Always => Text::new("always", "始终"),
            PropertyKind::Eventually => Text::new("eventually", "最终"),
            PropertyKind::Sometimes => Text::new("sometimes", "可能"),
        };
        let violated = (status == PropertyStatus::Violated).then_some("violated");
        let content = html! {
            <>
                { glyph(status) }
                <span class="said">
                    <span class="title">{ translate(&result.property.title) }</span>
                    <span class="muted">{ translate(&kind) }</span>
                    <span class={classes!("word", violated)}>{ translate(&word) }</span>
                    if let Some(why) = why { <span class="why">{ translate(&why) }</span> }
                </span>
            </>
        };
        let event = verdict::decided_at(run, result);
        let press = on_go.reform(move |_: MouseEvent| event);
        html! { <li key={result.property.id}><button type="button" class="verdict-item" onclick={press}>{ content }</button></li> }
    };
    html! { <ul class="verdict-list">{ for run.verdicts.iter().map(item) }</ul> }
}

/// A callback that seeks to an event and selects it.
pub fn seek_callback(ctx: &ViewContext) -> Callback<EventIndex> {
    let dispatcher = ctx.dispatcher.clone();
    Callback::from(move |event| {
        dispatcher.emit(Action::Go(event));
        dispatcher.emit(Action::Select(Selection::Event(event)));
    })
}
