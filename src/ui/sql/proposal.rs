//! The proposed reading of a text that is not exact. The user can move its statements, and adopt it.

use super::answer::with_code;
use super::workspace::{Message, Replacement, Shown, View};
use crate::ui::select::{Select, option};
use faultline_sql::reading::{Proposal, Proposed, Section};
use faultline_sql::{SESSIONS_MAX, Verdict};
use faultline_text::{Text, say};
use yew::prelude::*;

const GUESSED_SCHEMA: Text = Text::new(
    "Drafted from the statements. Locks depend on indexes and rows, so replace it with your own.",
    "根据语句推测而来。加锁取决于索引和数据，请换成实际的表结构。",
);

/// The ID of the list that moves a statement.
pub(super) fn list_id(statement: usize) -> String {
    format!("sql-move-{statement}")
}

pub(super) fn proposal(view: &View, shown: &Shown) -> Html {
    let Some(proposed) = &shown.answer.proposal else { return Html::default() };
    let reading = view.workspace.moved.as_ref().unwrap_or(proposed);
    let sections = sections(proposed, reading);

    let guess = |guess: &Text| html! { <li>{ with_code(&view.app.text(guess)) }</li> };
    html! {
        <div id="sql-proposal" role="group" aria-labelledby="sql-proposal-title" inert={!view.workspace.is_current()}>
            <h3 id="sql-proposal-title">{ view.say("This reading of your text is a guess", "以下是对这段文本的推测解析") }</h3>
            <ul id="sql-guesses">{ for proposed.guesses.iter().map(guess) }</ul>
            // The steps of a violation show the sessions too.
            <details open={shown.answer.verdict() != Verdict::Violated}>
                <summary>{ view.say("The statements of each session", "各会话的语句") }</summary>
                { for sections.iter().map(|section| group(view, reading, &sections, section)) }
            </details>
            if !view.app.state.frame.embedded {
                <footer>
                    <button class="button first" onclick={view.scope.callback(|_| Message::Adopt)}>
                        { view.say("Use this reading", "采用此解析") }
                    </button>
                    <span class="muted">{ view.say("Your text is kept as a draft.", "原文会保留在草稿中。") }</span>
                </footer>
            }
        </div>
    }
}

/// The way back from an adopted reading or a fix.
pub(super) fn adopted(view: &View) -> Html {
    let text = match view.workspace.original {
        Some((_, Replacement::Reading)) => {
            view.say("The editor now has the reading that you chose.", "编辑器中现在是你采用的解析。")
        }
        Some((_, Replacement::Fix)) => {
            view.say("The editor now has the sessions with the fix.", "编辑器中现在是加上修复语句后的会话。")
        }
        None => return Html::default(),
    };
    html! {
        <p id="sql-adopted" class="muted">
            { text }
            <button class="quiet" onclick={view.scope.callback(|_| Message::Restore)}>
                { view.say("Restore my text", "恢复原文") }
            </button>
        </p>
    }
}

/// Where a statement can go. A move does not reorder them, so that arrow keys reach them all.
fn sections(proposed: &Proposal, reading: &Proposal) -> Vec<Section> {
    let mut names = proposed.sessions();
    let mut added = reading.sessions();
    added.retain(|name| !names.contains(name));
    added.sort_unstable();
    names.extend(added);

    let mut sections = vec![Section::Setup];
    sections.extend(names.iter().map(|name| Section::Session((*name).to_owned())));
    for Proposed { section, .. } in &proposed.statements {
        if !sections.contains(section) {
            sections.push(section.clone());
        }
    }
    sections
}

/// A session with an unused name, if there is room for one.
fn new_session(reading: &Proposal, sections: &[Section]) -> Option<Section> {
    let count = reading.sessions().len();
    if count >= SESSIONS_MAX {
        return None;
    }
    (count + 1..).map(|number| Section::Session(format!("T{number}"))).find(|it| !sections.contains(it))
}

fn title(section: &Section) -> Text {
    match section {
        Section::Setup => Text::new("Setup", "初始化"),
        Section::Session(name) => say!("Session {name}", "会话 {name}"),
        Section::Assertion(name) => say!("Assertion {name}", "断言 {name}"),
    }
}

fn group(view: &View, reading: &Proposal, sections: &[Section], section: &Section) -> Html {
    let schema = reading.guessed_schema.as_ref().filter(|_| *section == Section::Setup);
    let mut statements = reading.statements.iter().enumerate().filter(|(_, it)| it.section == *section).peekable();
    if schema.is_none() && statements.peek().is_none() {
        return Html::default();
    }

    let targets = Vec::from_iter(sections.iter().cloned().chain(new_session(reading, sections)));
    let row = |(position, statement): (usize, &Proposed)| {
        html! {
            <li key={position}>
                <span class="muted" aria-hidden="true">{ statement.line }</span>
                <code>{ statement.sql.as_str() }</code>
                if !view.app.state.frame.embedded { { move_list(view, position, statement, sections, &targets) } }
            </li>
        }
    };
    html! {
        <div class="sql-section">
            <h4>{ view.app.text(&title(section)) }</h4>
            if let Some(schema) = schema {
                <div id="sql-guessed-schema" class="is-undecided">
                    <p><b>{ view.say("Guessed schema. ", "推测的表结构。") }</b>{ view.app.text(&GUESSED_SCHEMA) }</p>
                    <code>{ schema.trim() }</code>
                </div>
            }
            <ol>{ for statements.map(row) }</ol>
        </div>
    }
}

/// `targets` are the sections, and then any new session.
fn move_list(view: &View, position: usize, statement: &Proposed, sections: &[Section], targets: &[Section]) -> Html {
    let entry = |(index, target): (usize, &Section)| {
        let title = if sections.contains(target) { title(target) } else { Text::new("New session", "新会话") };
        option(&index.to_string(), &view.app.text(&title))
    };
    let value = targets.iter().position(|it| *it == statement.section).unwrap_or_default().to_string();
    let onchange = view.scope.batch_callback({
        let targets = targets.to_vec();
        move |value: String| Some(Message::Move(position, targets.get(value.parse::<usize>().ok()?)?.clone()))
    });

    let line = statement.line;
    let start = statement.sql.lines().next().unwrap_or_default();
    let label = view.app.text(&say!("Session of line {line}: {start}", "第 {line} 行所属的会话：{start}"));
    html! { <Select id={list_id(position)} {label} {value} {onchange}>{ for targets.iter().enumerate().map(entry) }</Select> }
}
