//! The input: examples, drafts and files, the engine and its level, and the editor.

use super::workspace::{Message, View};
use crate::ui::playground::drafts;
use crate::ui::playground::editor::{EDITOR_ID, TEXT_ID};
use crate::ui::select::{Select, option, placeholder};
use crate::ui::sharing::export::save;
use faultline_picture::sql::engine_name;
use faultline_sql::answer::Status;
use faultline_sql::{EXAMPLES, Engine, Isolation, engine_word, level_title, level_word, levels};
use faultline_state::drafts::Kind;
use faultline_text::Text;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const FORMAT: Text = Text::new(
    "Paste a deadlock log, or your tables and rows with each session after “-- session NAME”. Nothing leaves your browser.",
    "粘贴死锁日志，或者建表语句、数据和各个会话（以“-- session 名称”开头）。内容不会上传。",
);

pub(super) fn documents(view: &View) -> Html {
    let document = &view.workspace.document;
    let drafts = drafts::list(Kind::Sql);
    let value = drafts::choice(&drafts, &document.link.source).or_else(|| Some(document.example()?.id.to_owned()));

    let dispatcher = view.app.dispatcher.clone();
    let open = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            super::open_file(&dispatcher, file);
        }
        // So that the same file can be chosen again.
        field.set_value("");
    };
    let source = document.link.source.clone();
    let download = move |_: MouseEvent| {
        save(&source.as_bytes().into(), "application/sql", "sessions.sql");
    };

    let label = view.say("Examples and drafts", "示例和草稿");
    html! {
        <div class="sql-documents">
            <Select label={label.clone()} value={value.unwrap_or_default()} onchange={view.scope.callback(Message::Choose)}>
                { placeholder(label) }
                <optgroup label={view.say("Examples", "示例")}>
                    { for EXAMPLES.iter().map(|example| option(example.id, &view.app.text(&example.title))) }
                </optgroup>
                { drafts::entries(view.app, &drafts, drafts::choice(&drafts, &document.link.source).is_some()) }
            </Select>
            <label class="button"><input class="unseen" type="file" onchange={open} />{ view.say("Open", "打开") }</label>
            <button class="button" onclick={download}>{ view.say("Save", "保存") }</button>
        </div>
    }
}

pub(super) fn pane(view: &View) -> Html {
    let onsubmit = view.scope.callback(|event: SubmitEvent| {
        event.prevent_default();
        Message::Check
    });
    html! {
        <form class="program-pane" {onsubmit}>
            <div class="program-tools">
                { settings(view) }
                <button class="button first" id="check-sql">{ view.say("Check", "检查") }</button>
            </div>
            <faultline-editor id={EDITOR_ID} data-language="sql" data-marks={marks(view)} data-label="SQL">
                <textarea id={TEXT_ID} ref={&view.workspace.area} aria-label="SQL" wrap="off" spellcheck="false"
                    autocapitalize="off" autocomplete="off" />
            </faultline-editor>
            <div class="program-status">
                <p class="muted">{ view.app.text(&FORMAT) }</p>
                { drafts::warning(view.app, "program-warning") }
            </div>
        </form>
    }
}

/// The engine and the level: as chosen, or else as the check has found them.
fn settings(view: &View) -> Html {
    let options = &view.workspace.document.link.options;
    let answer = view.workspace.shown().filter(|_| view.workspace.is_current()).map(|shown| shown.answer);
    let engine = options.engine.or(answer.map(|answer| answer.engine));
    let offered = levels(engine.unwrap_or(Engine::InnoDb));
    // PostgreSQL runs read uncommitted as read committed.
    let checked = answer.filter(|answer| !answer.is_only_logged()).map(|answer| answer.isolation);
    let level = checked.or(options.isolation).map(|level| level.max(offered[0]));

    let set_engine = view.change(|options, word: String| {
        options.engine = Engine::named(&word);
        // The engines name their indexes differently.
        options.indexes.clear();
    });
    let set_level = view.change(|options, word: String| options.isolation = Isolation::named(&word));
    html! {
        <>
            <Select label={view.say("Engine", "数据库")} value={engine.map_or("", engine_word)} onchange={set_engine}>
                { placeholder(view.say("Auto-detect", "自动识别")) }
                { for [Engine::InnoDb, Engine::Postgres].map(|engine| option(engine_word(engine), engine_name(engine))) }
            </Select>
            <Select label={view.say("Isolation level", "隔离级别")} value={level.map_or("", level_word)} onchange={set_level}>
                { placeholder(view.say("Default level", "默认隔离级别")) }
                { for offered.iter().map(|level| option(level_word(*level), &view.app.text(&level_title(*level)))) }
            </Select>
        </>
    }
}

/// The lines of the errors or of the selected step, in the format of `static/editor.js`.
fn marks(view: &View) -> String {
    if !view.workspace.is_current() {
        return String::new();
    }
    let Some(shown) = view.workspace.shown() else {
        let lines = view.workspace.errors().iter().filter_map(|error| error.line);
        return lines.map(|line| format!("error {line} 0 0\n")).collect();
    };

    let Some((step, first)) = shown.step().and_then(|step| Some((step, step.line?))) else { return String::new() };
    let kind = if step.status == Status::Failed { "failed" } else { "latest" };
    (first..=step.last_line.unwrap_or(first)).map(|line| format!("{kind} {line} 0 0\n")).collect()
}
