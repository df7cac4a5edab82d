//! A run: the sessions side by side, and the locks after the selected step.

use super::picture::{Picture, Subject};
use super::workspace::{Message, Shown, View};
use faultline_picture::sql::{main_steps, outcome};
use faultline_sql::answer::{Lock, Status, TableRows};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

const RACE: Text = Text::new(
    "This needs a race inside a statement. It can happen under load, but typing the statements will not reproduce it.",
    "这需要语句执行期间发生竞争：并发较高时可能出现，手动逐条输入则无法复现。",
);

/// The positions of the listed steps.
fn listed(view: &View, shown: &Shown) -> Vec<usize> {
    if view.workspace.shows_all_steps { (0..shown.run.steps.len()).collect() } else { main_steps(shown.run) }
}

pub(super) fn steps(view: &View, shown: &Shown) -> Html {
    let sessions = &shown.answer.sessions;
    // Any other counterexample has its condition in the headline.
    let is_reproduced = shown.answer.reproduction.as_ref().is_some_and(|it| it.is_reproduced());
    let variant = shown.run.variant.as_ref().filter(|_| is_reproduced);
    let step = |(position, number): (usize, u32)| {
        let step = &shown.run.steps[position];
        let class = match step.status {
            Status::Done => None,
            Status::Interrupted => Some("is-interrupted"),
            Status::Waiting => Some("is-waiting"),
            Status::Failed => Some("is-violated"),
        };
        html! {
            <li {class} data-session={step.session.to_string()}>
                <span class="sql-number">{ number }</span>
                <button aria-current={(position == shown.selected).then_some("step")}
                    onclick={view.scope.callback(move |_| Message::SelectStep(position))}>
                    <b>{ shown.session(step.session) }</b>
                    <code>{ step.sql.as_str() }</code>
                    <span>{ outcome(step, view.app.language()) }</span>
                </button>
            </li>
        }
    };
    html! {
        <div class="sql-steps" data-sessions={sessions.len().to_string()}>
            if shown.answer.is_only_logged() {
                <p class="muted">{ view.say("The last statement of each transaction:", "各事务的最后一条语句：") }</p>
            } else if shown.finding.counterexample.is_none() && sessions.len() > 1 {
                <p class="muted">{ view.say("One of the interleavings:", "其中一种交错顺序：") }</p>
            }
            <div class="sql-sessions" aria-hidden="true">{ for sessions.iter().map(|name| html! { <b>{ name.as_str() }</b> }) }</div>
            <ol aria-label={view.say("Steps", "执行步骤")}>{ for listed(view, shown).into_iter().zip(1..).map(step) }</ol>
            if let Some(variant) = variant { <p id="sql-condition" class="warning">{ view.app.text(&variant.condition) }</p> }
            if shown.run.needs_race && shown.finding.counterexample.is_some() {
                <p class="warning">{ view.app.text(&RACE) }</p>
            }
        </div>
    }
}

pub(super) fn locks(view: &View, shown: &Shown) -> Html {
    let Some(step) = shown.step() else { return Html::default() };
    let number = listed(view, shown).iter().take_while(|position| **position <= shown.selected).count();
    let has_locks = step.indexes.iter().any(|index| !index.locks.is_empty());
    if shown.answer.is_only_logged() && !has_locks {
        return Html::default();
    }

    let title = view.app.text(&match has_locks {
        _ if shown.answer.is_only_logged() => Text::new("Locks in the log", "日志中的锁"),
        true => say!("Locks at step {number}", "第 {number} 步的锁"),
        false => say!("No row locks at step {number}", "第 {number} 步没有行锁"),
    });

    let count = shown.run.steps.len();
    let toggle = if view.workspace.shows_all_steps {
        Text::new("Show only the key steps", "只显示关键步骤")
    } else {
        say!("Show all {count} steps", "显示全部 {count} 步")
    };
    html! {
        <div class="sql-locks">
            <header>
                <h3>{ title.as_str() }</h3>
                if main_steps(shown.run).len() < count {
                    <button class="quiet" onclick={view.scope.callback(|_| Message::ToggleAllSteps)}>{ view.app.text(&toggle) }</button>
                }
            </header>
            if has_locks {
                <Picture subject={Subject::Locks { step: step.clone().into(), sessions: shown.answer.sessions.clone() }}
                    language={view.app.language()} {title} />
            }
        </div>
    }
}

/// The picture's locks in the terms of the engine's own views, and the rows that the run leaves.
pub(super) fn tables(view: &View, shown: &Shown) -> Html {
    let columns = [
        ("Session", "会话"),
        ("Table", "表"),
        ("Index", "索引"),
        ("Mode", "锁模式"),
        ("Record", "记录"),
        ("Range", "范围"),
        ("Status", "状态"),
    ];
    let row = |lock: &Lock| {
        let session = shown.session(lock.session);
        let status = match lock {
            Lock { is_waiting: true, .. } => view.say("waiting", "等待中"),
            Lock { is_implicit: true, .. } => view.say("implicit", "隐式锁"),
            _ => view.say("granted", "已持有"),
        };
        [&session, &lock.table, &lock.index, &lock.mode, &lock.data, &lock.interval, &status]
            .map(String::clone)
            .to_vec()
    };
    let indexes = shown.step().into_iter().flat_map(|step| &step.indexes);
    let locks: Vec<_> = indexes.flat_map(|index| &index.locks).map(row).collect();
    let title = view.say("Locks as a table", "锁列表");
    let rows = |TableRows { name, columns, rows, .. }: &TableRows| {
        html! { <><h3>{ name.as_str() }</h3>{ table(name, columns, rows) }</> }
    };
    html! {
        <>
            if !locks.is_empty() {
                <details id="sql-lock-table" open={shown.answer.sessions.len() == 1}>
                    <summary>{ title.as_str() }</summary>
                    { table(&title, &columns.map(|(english, chinese)| view.say(english, chinese)), &locks) }
                </details>
            }
            if !shown.run.tables.is_empty() {
                <details>
                    <summary>{ view.say("Committed rows at the end", "最终已提交的数据") }</summary>
                    { for shown.run.tables.iter().map(rows) }
                </details>
            }
        </>
    }
}

fn table(name: &str, columns: &[String], rows: &[Vec<String>]) -> Html {
    let row =
        |row: &Vec<String>| html! { <tr>{ for row.iter().map(|cell| html! { <td>{ cell.as_str() }</td> }) }</tr> };
    html! {
        <div class="sql-scroller" role="group" tabindex="0" aria-label={name.to_owned()}>
            <table>
                <thead><tr>{ for columns.iter().map(|column| html! { <th>{ column.as_str() }</th> }) }</tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}
