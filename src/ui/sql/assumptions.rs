//! What the verdicts rest on: each statement's index, the faults and the scope of the search.

use super::answer::with_code;
use super::run;
use super::workspace::{Shown, View};
use crate::ui::select::{Select, option};
use faultline_sql::answer::{Note, Plan, READING};
use faultline_sql::{Choices, Date, Options};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

pub(super) fn assumptions(view: &View, shown: &Shown) -> Html {
    let Shown { answer, link, .. } = shown;
    let note = |it: &Note| note(view, it);
    let details = Text::list(answer.details());
    let is_embedded = view.app.state.frame.embedded;
    let Options { order, properties, choices, indexes, .. } = &link.options;
    let is_narrowed =
        order.is_some() || !properties.is_empty() || !indexes.is_empty() || *choices != Choices::default();
    let widen = view.change(|options, _| {
        options.properties.clear();
        options.indexes.clear();
        options.choices = Choices::default();
    });
    let toggle_faults = view.change(|options, _| options.faults = usize::from(options.faults == 0));
    html! {
        <div class="sql-assumptions">
            <p class="muted">{ view.app.text(&answer.scope) }</p>
            if let Some(date) = answer.date { { clock(view, date) } }
            if is_narrowed {
                <button class="button" onclick={widen}>
                    { view.say("Check all interleavings and properties", "检查所有交错顺序和性质") }
                </button>
            }
            if answer.is_only_logged() {
                { for answer.notes.iter().map(note) }
            } else {
                <details>
                    <summary>{ view.app.text(&say!("Details: {details}", "详情：{}", details.zh)) }</summary>
                    { for answer.notes.iter().map(note) }
                    <ul class="sql-plans">{ for answer.plans.iter().map(|it| plan(view, it, &link.source)) }</ul>
                    <label class="program-switch">
                        <input type="checkbox" checked={view.workspace.document.link.options.faults > 0} onchange={toggle_faults} />
                        { view.say("A connection may break", "连接可能中断") }
                    </label>
                </details>
            }
            if !answer.reading.is_empty() {
                <details class="sql-reading">
                    <summary>{ view.app.text(&READING) }</summary>
                    <ul class="sql-plans">{ for answer.reading.iter().map(|it| read_line(view, it)) }</ul>
                </details>
            }
            { run::tables(view, shown) }
            if is_embedded {
                <details>
                    <summary>{ view.say("SQL, as written by the link's author", "链接创建者编写的 SQL") }</summary>
                    <pre tabindex="0"><code>{ link.source.as_str() }</code></pre>
                </details>
            }
        </div>
    }
}

/// A link keeps the date on which it was made.
fn clock(view: &View, date: Date) -> Html {
    let today = Date::of_unix_time((js_sys::Date::now() / 1000.0) as u64);
    html! {
        <p id="sql-date" class="muted">
            { view.app.text(&say!("The SQL runs on {date} (UTC).", "SQL 的执行日期是 {date}（UTC）。")) }
            if date != today {
                <button class="quiet" onclick={view.change(|options, _| options.date = None)}>
                    { view.say("Use today's date", "改用今天的日期") }
                </button>
            }
        </p>
    }
}

/// With its line.
pub(super) fn placed(Note { line, text, .. }: &Note) -> Text {
    line.map_or_else(|| text.clone(), |line| say!("Line {line}: {text}", "第 {line} 行：{text:#}"))
}

pub(super) fn note(view: &View, note: &Note) -> Html {
    html! { <p class="warning">{ with_code(&view.app.text(&placed(note))) }</p> }
}

fn read_line(view: &View, Note { line, text, .. }: &Note) -> Html {
    match line {
        Some(line) => {
            let place = say!("Line {line}", "第 {line} 行");
            html! { <li><code><b>{ view.app.text(&place) }</b>{ view.app.text(text) }</code></li> }
        }
        None => html! { <li>{ view.app.text(text) }</li> },
    }
}

fn plan(view: &View, plan: &Plan, source: &str) -> Html {
    let line = plan.line;
    let onchange = view.change(move |options, index: String| {
        options.indexes.retain(|(other, _)| *other != line);
        options.indexes.push((line, index));
    });
    // In a fixed order, so that arrow keys reach them all.
    let mut choices: Vec<&String> = plan.alternatives.iter().chain([&plan.index]).collect();
    choices.sort_unstable();

    let title = |name: &str| match name {
        faultline_sql::TABLE_SCAN => view.app.text(&faultline_text::Text::new("full table scan", "全表扫描")),
        _ => name.to_owned(),
    };
    let label = view.app.text(&say!("Index for line {line}", "第 {line} 行使用的索引"));
    html! {
        <li>
            <code><b>{ line }</b>{ source.lines().nth(line.saturating_sub(1) as usize) }</code>
            <span>{ view.app.text(&plan.description) }</span>
            if choices.len() > 1 {
                <Select {label} value={plan.index.clone()} {onchange}>{ for choices.iter().map(|name| option(name, &title(name))) }</Select>
            }
        </li>
    }
}
