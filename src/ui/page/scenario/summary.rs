//! The generated summary of a run that has no written answer: the cause of its verdict, and untriggered faults.

use crate::ui::context::AppContext;
use faultline_check::Verdict;
use faultline_figure::ShownRun;
use faultline_figure::measures::answering;
use faultline_scenario::program::InputError;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_scenario::words::instant;
use faultline_state::partial_run::is_begun;
use faultline_state::shared::Shared;
use faultline_text::say;
use faultline_text::{Language, Text};
use yew::prelude::*;

pub fn summary(app: &AppContext) -> Html {
    html! { <Summary run={app.state.player.run.clone()} language={app.language()} /> }
}

/// Why a user's program fails, as its steps say it. The monitor has only a line and all the values that it has read.
fn reason(run: &ShownRun) -> Option<&Text> {
    run.scenario.own_source().filter(|_| !run.scenario.values.is_sandbox() && !is_begun(run))?;
    run.outline().verdict()?.details.first()
}

#[component]
fn Summary(RunProps { run, language }: &RunProps) -> Html {
    let line = |text: &Text| html! { <p>{ text.in_language(*language).to_owned() }</p> };
    let is_settled =
        !run.ending.is_limit() && !run.verdicts.iter().any(|it| matches!(it.verdict, Verdict::NotYet { .. }));
    let explained = || reason(run).map(|why| say!("{why}.", "{why:#}。"));
    let cause = run.asked().and_then(|asked| match &asked.verdict {
        Verdict::Violated { at, why } => {
            let at = instant(run.trace.event(*at).at);
            explained().or_else(|| Some(say!("At {at}: {why}.", "{at} 时：{why:#}。")))
        }
        Verdict::NotYet { why } => explained().or_else(|| Some(say!("At the end: {why}.", "运行结束时：{why:#}。"))),
        Verdict::Holds if InputError::of_run(&run.scenario).is_some() => None,
        Verdict::Holds
            if is_settled && run.origin().is_none() && !is_begun(run) && untriggered(run).next().is_none() =>
        {
            let holds = run.verdict_text(asked, run.len().saturating_sub(1));
            Some(say!("In this run: {holds}.", "本次运行：{}。", holds.zh))
        }
        Verdict::Holds | Verdict::NotSeen => None,
    });
    html! {
        <div class="standing">
            { for cause.iter().map(line) }
        </div>
    }
}

/// The measures that answer the run's question, if any.
pub fn figures(app: &AppContext) -> Option<Html> {
    let run = &app.state.player.run;
    let has_some = !run.scenario.protocol.answering(&run.scenario.values).is_empty();
    has_some.then(|| html! { <Figures run={run.clone()} language={app.language()} /> })
}

#[derive(Clone, PartialEq, Properties)]
struct RunProps {
    run: Shared<ShownRun>,
    language: Language,
}

#[component]
fn Figures(RunProps { run, language }: &RunProps) -> Html {
    let line = |text: Text| html! { <li>{ text.in_language(*language).to_owned() }</li> };
    html! { <ul class="figures-asked">{ for answering(run).into_iter().map(line) }</ul> }
}

/// The faults that never triggered, each with its reason. For an incomplete run they are not known yet.
pub fn untriggered_faults(app: &AppContext) -> Option<Html> {
    let run = &app.state.player.run;
    let has_some = untriggered(run).next().is_some() && !is_begun(run);
    has_some.then(|| html! { <Untriggered run={run.clone()} language={app.language()} /> })
}

#[component]
fn Untriggered(RunProps { run, language }: &RunProps) -> Html {
    let line = |fault| html! { <p class="warning">{ warning(run, fault).in_language(*language).to_owned() }</p> };
    html! { <div role="status">{ for untriggered(run).map(line) }</div> }
}
