//! Scenario lists, with each scenario's question, thumbnail and verdict. Only the listed scenarios are simulated, one
//! at a time and in slices between other work.

use crate::ui::chunks::use_chunks;
use crate::ui::environment::now_ms;
use crate::ui::icon::glyph;
use crate::ui::page::thumbnail::thumbnail;
use faultline_figure::ShownRun;
use faultline_picture::thumbnail::Thumbnail;
use faultline_scenario::catalogue::{Listed, scenarios_of};
use faultline_scenario::run::IncrementalRun;
use faultline_sim::driver::Limits;
use faultline_state::address::{self, CATALOGUE};
use faultline_state::verdict;
use faultline_text::{Language, Text};
use gloo::timers::callback::Interval;
use std::rc::Rc;
use yew::prelude::*;

/// The page simulates for one slice in every period, and otherwise stays responsive.
const PERIOD_MS: u32 = 40;
const SLICE_MS: f64 = 12.0;
/// How many actions are simulated between two looks at the clock.
const ACTIONS: u32 = 50;

/// The thumbnail and the verdict of a listed scenario.
#[derive(Clone, PartialEq)]
pub(super) struct RunSummary {
    id: &'static str,
    picture: Rc<Thumbnail>,
    status: verdict::PropertyStatus,
    /// "All decisions agree", or the violation.
    verdict: Text,
}

impl RunSummary {
    fn of(listed: Listed, run: &ShownRun) -> RunSummary {
        let asked = run.asked();
        let (status, verdict) = match asked {
            Some(result) => (verdict::at_end(result), run.verdict_text(result, run.len().saturating_sub(1)).clone()),
            None => (verdict::PropertyStatus::Undecided, Text::NONE),
        };
        RunSummary { id: listed.scenario_spec.id, picture: Rc::new(Thumbnail::of(run)), status, verdict }
    }
}

/// The summaries computed so far.
pub(super) type Summaries = Rc<Vec<RunSummary>>;

fn summary_of<'a>(known: &'a Summaries, listed: &Listed) -> Option<&'a RunSummary> {
    known.iter().find(|summary| summary.id == listed.scenario_spec.id)
}

/// Simulates the next scenario that has no summary yet, after a pause.
#[hook]
pub(super) fn use_outcomes(shown: &[Listed]) -> Summaries {
    let known = use_state_eq(Summaries::default);
    let next = shown.iter().find(|listed| summary_of(&known, listed).is_none()).copied();
    {
        let known = known.clone();
        use_effect_with(next.map(|listed| listed.scenario_spec.id), move |_| {
            let waiting = next.map(|listed| {
                let mut simulation = None;
                Interval::new(PERIOD_MS, move || {
                    let deadline = now_ms() + SLICE_MS;
                    let mut run =
                        simulation.take().unwrap_or_else(|| IncrementalRun::new(listed.scenario(), Limits::default()));
                    while !run.advance(ACTIONS) {
                        if now_ms() > deadline {
                            simulation = Some(run);
                            return;
                        }
                    }
                    let mut more = (**known).clone();
                    more.push(RunSummary::of(listed, &run.finish().into()));
                    known.set(Rc::new(more));
                })
            });
            move || drop(waiting)
        });
    }
    (*known).clone()
}

#[derive(Clone, PartialEq, Properties)]
pub struct ScenarioThumbnailProps {
    /// The ID of a catalogue scenario.
    pub id: &'static str,
}

/// The thumbnail of a single scenario.
#[component]
pub fn ScenarioThumbnail(ScenarioThumbnailProps { id }: &ScenarioThumbnailProps) -> Html {
    let is_loaded = use_chunks(Some((*id).to_owned()));
    let listed = is_loaded.then(|| CATALOGUE.find(id)).flatten();
    let known = use_outcomes(listed.as_slice());
    html! { <span class="picture">if let Some(summary) = listed.and_then(|listed| summary_of(&known, &listed)) { { thumbnail(&summary.picture) } }</span> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct RunsProps {
    pub language: Language,
    /// The ID of a protocol.
    pub protocol: &'static str,
}

/// The scenarios of a protocol.
#[component]
pub fn Runs(RunsProps { language, protocol }: &RunsProps) -> Html {
    let shown: Vec<Listed> = CATALOGUE.protocol(protocol).into_iter().flat_map(scenarios_of).collect();
    let known = use_outcomes(&shown);
    let line = |listed: &Listed| {
        entry(*language, listed, &known, listed.scenario_spec.question.in_language(*language).into(), Html::default())
    };
    html! { <ul class="runs">{ for shown.iter().map(line) }</ul> }
}

/// A scenario's item in a list; `notes` follow its question.
pub(super) fn entry(language: Language, listed: &Listed, known: &Summaries, question: Html, notes: Html) -> Html {
    let translate = |text: &Text| text.in_language(language).to_owned();
    let summary = summary_of(known, listed);
    html! {
        <li key={listed.scenario_spec.id}>
            <a class="entry" href={address::of_scenario(listed.scenario_spec.id)}>
                <span class="asks">{ question }</span>
                { notes }
                <span class="picture">if let Some(summary) = summary { { thumbnail(&summary.picture) } }</span>
                <span class="ends">
                    if let Some(summary) = summary {
                        { glyph(summary.status) }
                        <span>{ translate(&summary.verdict) }</span>
                    }
                </span>
            </a>
        </li>
    }
}
