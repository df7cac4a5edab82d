//! The default search's result, beside the run: its progress, the verdicts, their scope and the next steps.

use super::next_steps::next_steps;
use super::scope::scope;
use super::verdicts::{self, sign};
use crate::ui::context::{AppContext, AppProps};
use crate::ui::environment;
use crate::ui::icon::{self, icon};
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::{Verdict, Verdicts};
use faultline_state::exploring::command::Command;
use faultline_state::exploring::inquiry::{Inquiry, SearchPhase, Trigger};
use faultline_state::{Action, words};
use faultline_text::{Text, say};
use faultline_worker::work::TaskResult;
use std::borrow::Cow;
use yew::prelude::*;

pub const PANEL_ID: &str = "result";
const BUTTON_ID: &str = "show-result";
const TITLE: Text = Text::new("Verdicts", "搜索结论");

/// The latest report and the verdicts that it justifies.
pub fn reported(inquiry: &Inquiry) -> Option<(&DefaultSearchReport, Cow<'_, Verdicts>)> {
    let Some(TaskResult::Searched(report)) = &inquiry.answer else { return None };
    let verdicts = match inquiry.phase {
        SearchPhase::InProgress | SearchPhase::Answered => Cow::Borrowed(&report.verdicts),
        SearchPhase::Stopped | SearchPhase::Lost => Cow::Owned(report.verdicts_when_cancelled()),
    };
    Some((report, verdicts))
}

/// The worst verdict, once it is known, and the status in a few words.
fn status(inquiry: &Inquiry) -> (Option<Verdict>, Text) {
    let Some((report, verdicts)) = reported(inquiry) else {
        return (None, inquiry.said().unwrap_or(Text::new("Starting the search…", "正在启动搜索…")));
    };
    let (verdict, headline) = verdicts.headline(&inquiry.asked.scenario);
    match inquiry.phase {
        SearchPhase::InProgress => (Some(verdict).filter(|it| *it == Verdict::Violated), report.summary.clone()),
        SearchPhase::Lost => (Some(verdict), inquiry.said().unwrap_or(headline)),
        SearchPhase::Answered => (Some(report.brief.verdict), report.brief.result.clone()),
        SearchPhase::Stopped => (Some(verdict), headline),
    }
}

#[component]
pub fn ResultPanel(AppProps { app }: &AppProps) -> Html {
    let inquiry = app.state.default_search();
    use_effect_with(inquiry.filter(|it| it.trigger == Trigger::User).map(|it| it.number), |requested| {
        if requested.is_some() {
            environment::focus(PANEL_ID);
        }
    });
    let Some(inquiry) = inquiry else { return Html::default() };
    let (verdict, status) = status(inquiry);
    let reported = reported(inquiry);
    let is_running = inquiry.is_in_progress();
    let percent = reported.as_ref().map_or(0, |(report, _)| report.percent_spent);
    let close = app.dispatcher.on(|_: MouseEvent| {
        environment::focus_when_rendered("default-search");
        Action::Explore(Command::CloseResult)
    });
    html! {
        <section class="result explore" id={PANEL_ID} tabindex="-1" aria-label={app.text(&TITLE)} aria-busy={is_running.to_string()}>
            <div class="dialog-head">
                <h2 data-verdict={verdict.map(Verdict::word)}>{ sign(verdict) }<span class="outcome">{ app.text(&status) }</span></h2>
                <button class="quiet" id="close-result" aria-label={app.text(&words::CLOSE)} onclick={close}>{ icon(icon::CLOSE) }</button>
            </div>
            <progress max="100" value={percent.to_string()} hidden={!is_running}
                aria-label={app.text(&Text::new("Search budget used", "已用的搜索预算"))} />
            <div class="result-body" tabindex="0" role="group" aria-label={app.text(&TITLE)}>
                if let Some((report, verdicts)) = &reported {
                    if inquiry.phase == SearchPhase::Answered {
                        <div class="brief">{ for report.brief.sentences().map(|it| html! { <p>{ app.text(it) }</p> }) }</div>
                    }
                    if let Some(result) = &report.provisional {
                        <p class="provisional">{ app.text(&say!("So far: {result}", "初步结果：{}", result.zh)) }</p>
                    }
                    { untriggered(app, report) }
                    { verdicts::table(app, verdicts, &|row| verdicts::is_violated(row, is_running), is_running) }
                }
                { scope(app, inquiry) }
            </div>
            { next_steps(app, inquiry) }
        </section>
    }
}

fn untriggered(app: &AppContext, report: &DefaultSearchReport) -> Html {
    html! {
        if let Some(warning) = &report.untriggered {
            <p class="warning">
                if *warning != report.brief.result { { app.text(warning) }{ " " } }
                { super::assumptions::remove_own_faults(app, None) }
            </p>
        }
    }
}

/// The search's button while its result is open. On a narrow screen it switches between the result and the run.
#[component]
pub fn ShowResult(AppProps { app }: &AppProps) -> Html {
    let Some(inquiry) = app.state.default_search() else { return Html::default() };
    let verdict = status(inquiry).0;
    let show = |shows: bool| {
        app.dispatcher.on(move |_: MouseEvent| {
            environment::focus_when_rendered(if shows { PANEL_ID } else { BUTTON_ID });
            Action::Explore(Command::ShowResult(shows))
        })
    };
    let run = match app.state.player.saved_run {
        Some(_) => Text::new("Show the counterexample", "查看反例"),
        None => Text::new("Show the run", "查看运行"),
    };
    html! {
        <>
            <button class="button" id={BUTTON_ID} data-verdict={verdict.map(Verdict::word)} aria-controls={PANEL_ID}
                onclick={show(true)}>{ sign(verdict) }{ app.text(&TITLE) }</button>
            <button class="button" id="hide-result" onclick={show(false)}>{ app.text(&run) }</button>
        </>
    }
}
