//! What the playground adds to a scenario's screen: the program's pane, and the tabs and current line of narrow screens.

use super::editor::{EDITOR_ID, TEXT_ID};
use super::workspace::{Message, Workspace};
use super::{FOREIGN, PROGRAM, diagram, drafts, file, help};
use crate::ui::context::AppContext;
use crate::ui::page::scenario::screen;
use faultline_protocol::{Parameter, ParameterKind, Value};
use faultline_scenario::program::{EXAMPLES, Example, TEMPLATE};
use faultline_state::playground::Mermaid;
use faultline_state::program::{error_line, error_marks, latest_line, marks, warning_marks};
use faultline_state::{Action, Route, ScenarioEdit, words};
use faultline_text::Text;
use faultline_text::say;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

const STALE: Text =
    Text::new("The program has an error. This is its last good run.", "程序有错误，当前显示的是上一次成功的运行。");

pub fn view(workspace: &Workspace, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let playground = &workspace.playground;
    let has_run = app.state.route == Route::Scenario;
    let error = playground.error.as_ref().filter(|_| has_run);
    let mut marks = error_marks(&workspace.errors, app.language());
    marks += &playground.notices().marks(playground.text(), app.language());
    if playground.is_current && has_run {
        marks += &self::marks(&app.state);
        marks += &warning_marks(&app.state, &workspace.warnings);
    }
    let label = app.text(&PROGRAM);
    let panes = html! {
        <>
            <p class="program-note" hidden={!workspace.is_foreign()}>{ app.text(&FOREIGN) }</p>
            { tabs(workspace, app, link) }
            <section class="program-pane" aria-label={label.clone()}>
                <div class="program-tools">
                    { programs(workspace, app, link) }
                    { file_buttons(app, link) }
                    { help::buttons(workspace.help, app, link) }
                    if has_run { { switches(app) } }
                </div>
                { diagram::panel(workspace, app, link) }
                <faultline-editor id={EDITOR_ID} data-marks={marks} data-label={label.clone()}>
                    <textarea id={TEXT_ID} ref={&workspace.area} aria-label={label} wrap="off" spellcheck="false"
                        autocapitalize="off" autocomplete="off" />
                </faultline-editor>
                { status(workspace, app, link) }
            </section>
            if let Some(page) = workspace.help { { help::panel(page, app, link) } }
            if !has_run { { no_run(workspace, app) } }
            <p class="program-line">
                if error.is_some() {
                    { app.text(&STALE) }
                } else if let Some((number, text)) = latest_line(&app.state.player).filter(|_| has_run) {
                    <code><b>{ number }</b>{ " " }{ text }</code>
                }
            </p>
        </>
    };
    let class = classes!("playground", error.map(|_| "is-stale"), workspace.shows_program.then_some("shows-program"));
    screen(app, class, panes)
}

/// Stands in for the run of a program that has never compiled.
fn no_run(workspace: &Workspace, app: &AppContext) -> Html {
    let playground = &workspace.playground;
    let next = if playground.mermaid.is_some() {
        Text::new("Convert the diagram to run it.", "把时序图转换成程序后即可运行。")
    } else if playground.text().trim().is_empty() {
        Text::new("Write or paste a program, or a Mermaid diagram.", "请编写或粘贴一个程序，或一张 Mermaid 时序图。")
    } else {
        Text::new(
            "The program has an error. Once you correct it, it runs with any faults and figure that it has.",
            "程序有错误。改正后即可运行，原有的故障和对图的编辑都会保留。",
        )
    };
    html! {
        <div class="stage no-run">
            <h1 class="question">{ app.text(&Text::new("No run yet", "暂无运行")) }</h1>
            <p>{ app.text(&next) }</p>
        </div>
    }
}

fn tabs(workspace: &Workspace, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let tab = |id: &'static str, name: &Text, shows_program: bool| {
        let is_pressed = workspace.shows_program == shows_program;
        let onclick = link.callback(move |_| Message::ShowProgram(shows_program));
        html! { <button {id} aria-pressed={is_pressed.to_string()} {onclick}>{ app.text(name) }</button> }
    };
    html! {
        <div class="program-tabs">
            { tab("show-run", &Text::new("Run", "运行"), false) }
            { tab("show-program", &PROGRAM, true) }
        </div>
    }
}

/// The list of examples and drafts.
fn programs(workspace: &Workspace, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let onchange =
        link.callback(|event: Event| Message::Choose(event.target_unchecked_into::<HtmlSelectElement>().value()));
    let option = |value: String, label: String| html! { <option {value}>{ label }</option> };
    let unlisted = if workspace.is_foreign() {
        Text::new("From the link", "来自链接")
    } else if workspace.playground.mermaid.is_some() {
        Text::new("Diagram", "时序图")
    } else {
        Text::new("Empty draft", "空白草稿")
    };
    html! {
        <select class="field" id="programs" ref={&workspace.list} {onchange}
            aria-label={app.text(&Text::new("Examples and drafts", "示例和草稿"))}>
            if workspace.choice().is_empty() { { option(String::new(), app.text(&unlisted)) } }
            { option(TEMPLATE.file.to_owned(), app.text(&Text::new("New program", "新建程序"))) }
            <optgroup label={app.text(&Text::new("Examples", "示例"))}>
                { for EXAMPLES.iter().map(|example| option(example.file.to_owned(), title(example, app))) }
            </optgroup>
            { drafts::entries(app, &workspace.drafts, workspace.draft.is_some()) }
        </select>
    }
}

/// The file's name and its docstring.
fn title(example: &Example, app: &AppContext) -> String {
    format!("{} · {}", example.file, example.text(app.language()).lines().next().unwrap_or_default().trim_matches('"'))
}

fn file_buttons(app: &AppContext, link: &Scope<Workspace>) -> Html {
    let dispatcher = app.dispatcher.clone();
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(chosen) = field.files().and_then(|files| files.get(0)) {
            file::open(&dispatcher, chosen);
        }
        // So that the same file can be chosen again once it has changed.
        field.set_value("");
    };
    html! {
        <>
            <label class="button">
                <input class="unseen" id="open-program" type="file" accept=".py,.mmd,.mermaid,.md" {onchange} />
                { app.text(&Text::new("Open", "打开")) }
            </label>
            <button class="button" id="save-program" onclick={link.callback(|_| Message::Save)}>
                { app.text(&Text::new("Save", "保存")) }
            </button>
        </>
    }
}

/// A checkbox for each on/off parameter. Settings has the others.
fn switches(app: &AppContext) -> Html {
    let scenario = &app.state.player.run.scenario;
    let is_switch = |parameter: &&Parameter| match parameter.kind {
        ParameterKind::Choice([one, other]) => matches!((one.key, other.key), ("on", "off") | ("off", "on")),
        _ => false,
    };
    let switch = |parameter: &Parameter| {
        html! {
            <label class="program-switch" title={app.text(&parameter.help)}>
                { checkbox(app, parameter.key) }<code>{ app.text(&parameter.name) }</code>
            </label>
        }
    };
    html! { for parameter in scenario.protocol.parameters().iter().filter(is_switch) { { switch(parameter) } } }
}

/// The control of an on/off parameter.
pub fn checkbox(app: &AppContext, key: &'static str) -> Html {
    let checked = app.state.player.run.scenario.values.get(key) == Some(Value::Choice("on"));
    let value = Value::Choice(if checked { "off" } else { "on" });
    let onchange = app.dispatcher.on(move |_: Event| Action::Change(ScenarioEdit::Set(key, value)));
    html! { <input type="checkbox" {checked} {onchange} /> }
}

fn status(workspace: &Workspace, app: &AppContext, link: &Scope<Workspace>) -> Html {
    let error = workspace.errors.first();
    let more = workspace.errors.len().saturating_sub(1);
    let lines = Text::list(workspace.warnings.iter().map(|warning| faultline_protocol::card::literal(warning.line)));
    let playground = &workspace.playground;
    let changed = playground.notices().lines(playground.text());
    let changed_lines = Text::list(changed.iter().map(faultline_protocol::card::literal));
    let noun = if changed.len() == 1 { "line" } else { "lines" };
    let run = playground.run().filter(|_| playground.error.is_none() && playground.mermaid.is_none());
    let source = run.and_then(|run| run.protocol.source());
    let opened = match playground.mermaid {
        Some(Mermaid::Converted { .. }) => Text::new("Opened the diagram's program.", "已打开时序图对应的程序。"),
        Some(Mermaid::Found(_)) => Text::new("Opened a diagram.", "已打开时序图。"),
        None if playground.text().trim().is_empty() => Text::new("Cleared the editor.", "已清空编辑器。"),
        None => Text::new("Opened another program.", "已打开另一个程序。"),
    };
    html! {
        <div class="program-status" role="status">
            if let Some(error) = error {
                <p class="program-error">
                    <span>
                        { error_line(error, app.language()) }
                        if more > 0 { { app.text(&say!(" ({more} more below)", "（下面还有 {more} 处错误）")) } }
                    </span>
                    if error.replacement.is_some() {
                        <button class="button" id="fix-program" onclick={link.callback(|_| Message::Fix)}>
                            { app.text(&Text::new("Fix", "修复")) }
                        </button>
                    }
                </p>
            }
            if let Some(warning) = source.and_then(|source| source.warning()) {
                <p class="program-warning">{ app.text(&warning) }</p>
            }
            if !workspace.warnings.is_empty() {
                <p class="program-warning">
                    { app.text(&say!(
                        "A search cannot pass until you resolve the warnings (line {lines}).",
                        "解决第 {lines:#} 行的警告之后，搜索才可能通过。"
                    )) }
                </p>
            }
            if !changed.is_empty() {
                <p class="program-notice">
                    <span>
                        { app.text(&say!(
                            "The language has changed since this program was written ({noun} {changed_lines}).",
                            "写下这个程序之后，语言的语义有变化（第 {changed_lines:#} 行）。"
                        )) }
                    </span>
                    <button class="button" id="dismiss-notices" onclick={link.callback(|_| Message::DismissNotices)}>
                        { app.text(&Text::new("Dismiss", "知道了")) }
                    </button>
                </p>
            }
            { drafts::warning(app, "program-warning") }
            if playground.can_undo() {
                <p>
                    <span>{ app.text(&opened) }</span>
                    <button class="button" id="undo-program" onclick={link.callback(|_| Message::Undo)}>
                        { app.text(&words::UNDO) }
                    </button>
                </p>
            }
        </div>
    }
}
