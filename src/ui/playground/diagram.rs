//! A Mermaid sequence diagram in the playground: the offer to convert it, and the questions about the result.

use super::pane::checkbox;
use super::workspace::{Message, Workspace};
use crate::ui::context::AppContext;
use crate::ui::select::{Select, option};
use faultline_mermaid::{Answers, Conversion, MODELS_ONLY, Refusal};
use faultline_state::Action;
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::SubmittedTask;
use faultline_state::playground::Mermaid;
use faultline_text::{Text, say};
use yew::html::Scope;
use yew::prelude::*;

const SKIPPED_MAX: usize = 20;

pub fn panel(workspace: &Workspace, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let content = match &workspace.playground.mermaid {
        None => return html! { <div class="program-diagram" hidden=true /> },
        Some(Mermaid::Found(refusal)) => offer(refusal.as_ref(), app, link),
        Some(Mermaid::Converted { answers, conversion }) => questions(*answers, conversion, app, link),
    };
    html! { <div class="program-diagram">{ content }</div> }
}

fn offer(refusal: Option<&Refusal>, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let words = match refusal {
        Some(Refusal { line, why }) => say!("Line {line}: {why}", "第 {line} 行：{why:#}"),
        None => Text::new("This text has a Mermaid sequence diagram.", "这段文本里有一张 Mermaid 时序图。"),
    };
    html! {
        <p role="status">
            <span class={refusal.map(|_| "program-error")}>{ app.text(&words) }</span>
            <button class="button" id="convert-diagram" onclick={link.callback(|_| Message::Convert)}>
                { app.text(&Text::new("Convert to a program", "转换成程序")) }
            </button>
        </p>
    }
}

fn questions(answers: Answers, conversion: &Conversion, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let question =
        |id: &'static str, words: Text, chosen: Option<usize>, answer: fn(Answers, Option<usize>) -> Answers| {
            let onchange = link.callback(move |value: String| Message::Answer(answer(answers, value.parse().ok())));
            let value = chosen.map_or(String::new(), |number| number.to_string());
            html! {
                <label>
                    <span>{ app.text(&words) }</span>
                    <Select {id} label={app.text(&words)} {value} {onchange}>
                        { option("", &app.text(&Text::new("None", "无"))) }
                        { for conversion.steps.iter().map(|(number, step)| option(&number.to_string(), step)) }
                    </Select>
                </label>
            }
        };
    let twice = Text::new("Which step must not happen twice?", "哪一步不能执行两次？");
    let lost = Text::new("Which step must not be lost?", "哪一步不能丢失？");
    let dispatcher = app.dispatcher.clone();
    let search = app.dispatcher.on(move |_: MouseEvent| {
        Action::Explore(Command::Ask(Box::new(SubmittedTask::default_search(&dispatcher.state().player, None))))
    });

    html! {
        <details open=true>
            <summary>{ app.text(&Text::new("Converted from a Mermaid diagram", "由 Mermaid 时序图转换而来")) }</summary>
            <p>
                <span role="status">{ app.text(&MODELS_ONLY) }</span>
                <button class="button" id="show-diagram" onclick={link.callback(|_| Message::ShowDiagram)}>
                    { app.text(&Text::new("Show the diagram", "查看时序图")) }
                </button>
            </p>
            if !conversion.skipped.is_empty() {
                <ul class="program-warning" id="unconverted">
                    for (line, text) in conversion.skipped.iter().take(SKIPPED_MAX) {
                        <li>{ app.text(&say!("Line {line} is not converted: {text}", "第 {line} 行没有转换：{text}")) }</li>
                    }
                    if let Some(more @ 1..) = conversion.skipped.len().checked_sub(SKIPPED_MAX) {
                        <li>{ app.text(&say!("And {more} more lines", "另有 {more} 行")) }</li>
                    }
                </ul>
            }
            { question("step-twice", twice, answers.twice, |answers, twice| Answers { twice, ..answers }) }
            { question("step-lost", lost, answers.lost, |answers, lost| Answers { lost, ..answers }) }
            if answers != Answers::default() {
                <p>
                    <label class="program-switch">
                        { checkbox(app, "retry") }{ app.text(&Text::new("Callers retry", "调用方重试")) }
                    </label>
                    <button class="button primary" id="search-diagram" onclick={search}>
                        { app.text(&Text::new("Find a counterexample", "寻找反例")) }
                    </button>
                </p>
            }
        </details>
    }
}
