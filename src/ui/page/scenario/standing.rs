//! What is said under the question of a run for which nobody has written an answer: what holds since the last change and
//! what broke, which faults never triggered, and for how long it was watched.

use crate::ui::context::Laboratory;
use faultline::check::Verdict;
use faultline::say;
use faultline::scenario::run::Run;
use faultline::scenario::untriggered::{untriggered, warning};
use faultline::scenario::window::{comes_round, told};
use faultline::scenario::words::instant;
use faultline::state::beginning::is_begun;
use faultline::state::figures::answering;
use faultline::state::shared::Shared;
use faultline::state::verdict::{changes, fails};
use faultline::text::{Language, Text};
use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// All of it.
pub fn standing(laboratory: &Laboratory) -> Html {
    let bench = &laboratory.state.bench;
    html! { <Lines run={bench.run.clone()} before={bench.before.clone()} language={laboratory.language()} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct LinesProps {
    run: Shared<Run>,
    /// The run that the last change was made to.
    before: Option<Shared<Run>>,
    language: Language,
}

/// How long after a change its run is looked at beyond its window, in milliseconds: first it is drawn.
const WAIT_MS: u32 = 120;

#[component]
fn Lines(LinesProps { run, before, language }: &LinesProps) -> Html {
    let changed = use_memo((run.clone(), before.clone()), |(run, before)| changed(before.as_ref()?, run));
    let told = use_memo(run.clone(), |run| told(run));
    let round = use_state(|| None);
    {
        let round = round.clone();
        use_effect_with(run.clone(), move |run| {
            round.set(None);
            let run = run.clone();
            let waiting = Timeout::new(WAIT_MS, move || round.set(comes_round(&run)));
            move || drop(waiting)
        });
    }
    let window = (*round).as_ref().or((*told).as_ref());
    let line = |text: &Text| html! { <p>{ text.in_language(*language).to_owned() }</p> };
    let cause = run.asked().and_then(|asked| match &asked.verdict {
        Verdict::Violated { at, why } => {
            let at = instant(run.trace.event(*at).at);
            Some(say!("At {at}: {why}", "{at} 时：{}", why.zh))
        }
        Verdict::NotYet { why } => Some(why.clone()),
        Verdict::Holds | Verdict::NotSeen => None,
    });
    html! {
        <div class="standing">
            { for cause.iter().map(line) }
            { for changed.iter().map(line) }
            if let Some(window) = window { <p>{ window.in_language(*language).to_owned() }</p> }
        </div>
    }
}

/// The measured figures that answer the run's question, if it has such.
pub fn figures(laboratory: &Laboratory) -> Option<Html> {
    let run = &laboratory.state.bench.run;
    let has_some = !run.scenario.protocol.answering(&run.scenario.values).is_empty();
    has_some.then(|| html! { <Figures run={run.clone()} language={laboratory.language()} /> })
}

#[derive(Clone, PartialEq, Properties)]
struct RunProps {
    run: Shared<Run>,
    language: Language,
}

#[component]
fn Figures(RunProps { run, language }: &RunProps) -> Html {
    let line = |text: Text| html! { <li>{ text.in_language(*language).to_owned() }</li> };
    html! { <ul class="figures-asked">{ for answering(run).into_iter().map(line) }</ul> }
}

/// What the last change did to the verdicts; nothing if it opened another run.
fn changed(before: &Run, run: &Run) -> Option<Text> {
    let (mut holds, mut broken) = (Vec::new(), Vec::new());
    // A fault that never triggered may be the only reason why a property holds.
    let is_tested = untriggered(run).next().is_none();
    for (was, is) in changes(before, run) {
        match (fails(was), fails(is)) {
            (true, false) if is_tested => holds.push(&is.property.title),
            (false, true) => broken.push(&is.property.says.broken),
            _ => {}
        }
    }
    let still: Vec<&Text> = match holds.is_empty() {
        // What the headline says needs no second word where nothing else did change.
        true => Vec::new(),
        false => {
            run.verdicts.iter().filter(|judged| fails(judged)).map(|judged| &judged.property.says.broken).collect()
        }
    };
    let still = still.into_iter().filter(|sentence| !broken.contains(sentence)).collect();
    let parts =
        [("Holds now", "现在成立", holds), ("New problem", "新问题", broken), ("Remaining problem", "仍有问题", still)];
    let mut said = (String::new(), String::new());
    for (en, zh, titles) in parts.into_iter().filter(|(.., titles)| !titles.is_empty()) {
        let all = |language| titles.iter().map(|title| title.in_language(language)).collect::<Vec<_>>();
        said.0 += &format!("{en}: {}. ", all(Language::English).join("; "));
        said.1 += &format!("{zh}：{}。", all(Language::SimplifiedChinese).join("；"));
    }
    let (en, zh) = (said.0.trim_end(), said.1);
    (!en.is_empty()).then(|| say!("{en}", "{zh}"))
}

/// The faults that never triggered, each with its reason. Of an incomplete run that is not known yet.
pub fn untriggered_faults(laboratory: &Laboratory) -> Option<Html> {
    let run = &laboratory.state.bench.run;
    let has_some = untriggered(run).next().is_some() && !is_begun(run);
    has_some.then(|| html! { <Untriggered run={run.clone()} language={laboratory.language()} /> })
}

#[component]
fn Untriggered(RunProps { run, language }: &RunProps) -> Html {
    let line = |fault| html! { <p class="warning">{ warning(run, fault).in_language(*language).to_owned() }</p> };
    html! { <div role="status">{ for untriggered(run).map(line) }</div> }
}
