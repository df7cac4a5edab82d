//! The answer's panel: its sentence and verdicts, or why there are none.

use super::workspace::{Message, Shown, View};
use super::{actions, assumptions, cause, log, proposal, run};
use crate::ui::environment;
use crate::ui::icon::glyph;
use faultline_index::front::MANUAL_FOLDER;
use faultline_picture::sql::{Headline, engine_name};
use faultline_sql::answer::{Finding, Note};
use faultline_sql::{Error, Isolation, NO_DEADLOCK, SERIALIZABLE, Verdict, level_title, levels};
use faultline_state::verdict::PropertyStatus;
use faultline_text::say;
use faultline_text::{Language, Text, grouped};
use yew::prelude::*;

pub(super) const ID: &str = "sql-answer";

pub(super) fn answer(view: &View) -> Html {
    let is_running = view.workspace.checker.is_running();
    let is_stale = !view.workspace.is_current();
    let is_moved = view.workspace.moved.is_some();
    let shown = view.workspace.shown();
    html! {
        <section class={classes!("sql-answer", is_stale.then_some("is-stale"))} id={ID} tabindex="-1"
            aria-label={view.say("Answer", "结论")} aria-busy={is_running.to_string()}>
            <div class="sql-status" role="status">
                if is_running {
                    { pending(checking(view), view.say("Stop", "停止"), view.scope.callback(|_| Message::Stop)) }
                } else if is_stale {
                    { pending(view.say("This version has not been checked.", "当前内容尚未检查。").into(), view.say("Check now", "立即检查"),
                        view.scope.callback(|_| Message::Check)) }
                } else if is_moved {
                    <h2 class="is-undecided" id="sql-moved">
                        { view.say("Not checked: you have changed the reading. Use it to check it.", "未检查：解析已修改，采用后才会检查。") }
                    </h2>
                } else if let Some(shown) = &shown {
                    { log::label(view, shown) }
                    { sentence(view, shown) }
                    { log::outcome(view, shown) }
                    { caveats(view, shown) }
                } else {
                    <h2>{ view.say("This SQL was not checked", "无法检查这段 SQL") }</h2>
                }
                if !view.workspace.errors().is_empty() { { errors(view) } }
            </div>
            { proposal::adopted(view) }
            if let Some(shown) = &shown { { proposal::proposal(view, shown) } }
            if let Some(shown) = shown.as_ref().filter(|_| !is_moved) {
                // During a check, the control that has started it keeps the focus.
                <div class="sql-result" inert={is_stale && !is_running}>
                    if !shown.answer.is_only_logged() { { verdicts(view, shown) } }
                    { lock_summary(view, shown) }
                    { log::logged(view, shown) }
                    { cause::cause(view, shown) }
                    { run::steps(view, shown) }
                    { run::locks(view, shown) }
                    { actions::actions(view, shown) }
                    { assumptions::assumptions(view, shown) }
                </div>
            }
        </section>
    }
}

/// The count changes several times a second, which a screen reader must not read out.
fn checking(view: &View) -> Html {
    let states = view.workspace.checker.states();
    let number = grouped(states);
    html! {
        <span>
            { view.say("Checking every interleaving…", "正在检查所有交错顺序…") }
            if states > 0 {
                <span id="sql-progress" class="muted" aria-hidden="true">{ view.app.text(&say!(" {number} states", " {number} 个状态")) }</span>
            }
        </span>
    }
}

fn pending(sentence: Html, action: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <p class="sql-pending">{ sentence }<button class="button" {onclick}>{ action }</button></p> }
}

/// What is between backticks is code. An odd one, which may be from the user's text, leaves the message as it is.
pub(super) fn with_code(text: &str) -> Html {
    if !text.matches('`').count().is_multiple_of(2) {
        return text.into();
    }
    let span = |(index, part): (usize, &str)| {
        if index % 2 == 1 {
            html! { <samp>{ part }</samp> }
        } else {
            part.into()
        }
    };
    text.split('`').enumerate().map(span).collect()
}

fn errors(view: &View) -> Html {
    let source = Some(&view.workspace.document.link.source).filter(|_| view.workspace.is_current());
    let error = |error: &Error| {
        let line = error.line.and_then(|line| source?.lines().nth(line.checked_sub(1)? as usize));
        html! { <li>{ with_code(&view.app.text(&error.text())) } if let Some(line) = line { <code>{ line.trim() }</code> }</li> }
    };
    html! {
        <>
            <ul class="sql-errors">{ for view.workspace.errors().iter().map(error) }</ul>
            if let Some(href) = environment::page_of(&format!("{MANUAL_FOLDER}/sql-syntax"), Language::English) {
                <a class="onward" {href} target="_blank">{ view.say("Supported SQL", "支持的 SQL（英文）") }</a>
            }
        </>
    }
}

fn sentence(view: &View, shown: &Shown) -> Html {
    let headline = Headline::of(shown.answer, shown.finding);
    let (class, mark) = headline.verdict.map(|it| appearance(qualified(it, shown.finding))).unzip();
    let class = class.or(shown.finding.has_warning().then_some("is-undecided"));
    html! {
        <h2 {class}>
            { mark }<span class="unseen">{ view.app.text(&headline.question) }{ " " }</span>
            <span id="sql-sentence">{ view.app.text(headline.sentence) }</span>
        </h2>
    }
}

/// What qualifies a pass: each property with a worse verdict, and the caveats that no sentence has stated.
fn caveats(view: &View, Shown { answer, finding, .. }: &Shown) -> Html {
    let worse = Vec::from_iter(answer.findings.iter().filter(|other| other.verdict > finding.verdict));
    let mut caveats = answer.caveats(finding);
    caveats.retain(|caveat| !worse.iter().flat_map(|other| other.stated_notes()).any(|it| it == *caveat));
    // Nothing passes in a guessed reading, as its own section says.
    if answer.proposal.is_some() && finding.verdict == Verdict::Violated {
        caveats.clear();
    }

    let other = |Finding { question, sentence, verdict, .. }: &Finding| {
        let text = say!("{question} {sentence}", "{question:#}{sentence:#}");
        html! { <p class={classes!("warning", appearance(*verdict).0)}>{ view.app.text(&text) }</p> }
    };
    // One that is about other properties names them.
    let caveat = |note: &Note| {
        let has_note = |finding: &&Finding| finding.caveats.iter().chain(&finding.remark).any(|it| it == note);
        if has_note(finding) {
            return assumptions::note(view, note);
        }
        let titles = Text::list(answer.findings.iter().filter(has_note).map(|other| other.title.clone()));
        let text = assumptions::placed(note);
        let text = say!("About “{titles}”: {text}", "关于“{titles:#}”：{text:#}");
        html! { <p class="warning">{ with_code(&view.app.text(&text)) }</p> }
    };
    html! {
        if !caveats.is_empty() || !worse.is_empty() {
            <div id="sql-caveats" class="is-undecided">
                { for worse.into_iter().map(other) }
                { for caveats.into_iter().map(caveat) }
            </div>
        }
    }
}

/// A single session's locks, if a verdict has taken their place in the headline.
fn lock_summary(view: &View, Shown { answer, finding, .. }: &Shown) -> Html {
    let summary = answer.lock_summary.as_ref().filter(|_| Headline::of(answer, finding).verdict.is_some());
    html! { if let Some(summary) = summary { <div id="sql-lock-summary">{ view.app.text(summary) }</div> } }
}

/// A verdict's class and icon.
fn appearance(verdict: Verdict) -> (&'static str, Html) {
    match verdict {
        Verdict::Verified => ("is-verified", glyph(PropertyStatus::Holds)),
        Verdict::NoViolationFound | Verdict::NotChecked => ("is-undecided", glyph(PropertyStatus::Undecided)),
        Verdict::Violated => ("is-violated", glyph(PropertyStatus::Violated)),
    }
}

/// The shown property at every level, and every property at this level.
fn verdicts(view: &View, Shown { answer, finding, .. }: &Shown) -> Html {
    let has_verdict = Headline::of(answer, finding).verdict.is_some();
    // A verdict is about the text and the options that were checked.
    let is_current = view.workspace.is_current();
    let is_assertion = |finding: &Finding| ![NO_DEADLOCK, SERIALIZABLE].contains(&finding.property.as_str());
    let level = |&level: &Isolation| {
        let is_shown = level == answer.isolation;
        let other = finding.other_levels.iter().find(|other| other.isolation == level).map(|other| other.verdict);
        let verdict = if is_shown { Some(finding.verdict) } else { other };
        let onclick = view.scope.callback(move |_| Message::TryLevel(level));
        chip(
            view,
            &level_title(level),
            verdict.filter(|_| has_verdict && is_current).map(|it| qualified(it, finding)),
            is_shown,
            onclick,
        )
    };
    let property = |other: &Finding| {
        let name = other.property.clone();
        let onclick = view.scope.callback(move |_| Message::ShowProperty(name.clone()));
        let verdict = is_current.then(|| qualified(other.verdict, other));
        chip(view, &other.title, verdict, other.property == finding.property, onclick)
    };
    html! {
        <dl class="sql-verdicts">
            <dt>{ engine_name(answer.engine) }</dt>
            <dd id="sql-levels">{ for levels(answer.engine).iter().map(level) }</dd>
            if has_verdict || answer.findings.iter().any(is_assertion) {
                <dt>{ view.say("Properties", "性质") }</dt>
                <dd>{ for answer.findings.iter().map(property) }</dd>
            }
        </dl>
    }
}

/// A warning says that a violation may be hidden, so a pass gets no check mark.
fn qualified(verdict: Verdict, finding: &Finding) -> Verdict {
    if finding.has_warning() && verdict == Verdict::Verified { Verdict::NoViolationFound } else { verdict }
}

fn chip(view: &View, name: &Text, verdict: Option<Verdict>, is_shown: bool, onclick: Callback<MouseEvent>) -> Html {
    let (class, mark) = verdict.map(appearance).unzip();
    let name = view.app.text(name);
    let label = verdict.map(|verdict| format!("{name}: {}", view.app.text(&verdict.title())));
    // Its icon is also that of a search that has reached its limit.
    let text = label.clone().filter(|_| verdict == Some(Verdict::NotChecked)).unwrap_or(name);
    html! {
        <button {class} aria-pressed={is_shown.to_string()} aria-label={label.clone()} title={label} {onclick}>
            { mark }{ text }
        </button>
    }
}
