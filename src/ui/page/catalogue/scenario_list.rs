//! Scenario lists, with each scenario's question, thumbnail and verdict. Only the listed scenarios are simulated, one
//! at a time and in slices between other work.

use crate::ui::environment::now_ms;
use crate::ui::icon::glyph;
use crate::ui::page::contents::ContentsProps;
use crate::ui::page::subjects::group_button;
use crate::ui::page::thumbnail::thumbnail;
use faultline_index::subjects::subject_of;
use faultline_picture::thumbnail::Thumbnail;
use faultline_protocol::Protocol;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::run::{IncrementalRun, Run};
use faultline_sim::driver::Limits;
use faultline_state::address::{self, CATALOGUE};
use faultline_state::{Action, Unfolded, verdict};
use faultline_text::say;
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
    fn of(listed: Listed, run: &Run) -> RunSummary {
        let asked = run.asked();
        let (status, verdict) = match asked {
            Some(result) => (verdict::at_end(result), run.verdict_text(result, run.len().saturating_sub(1)).clone()),
            None => (verdict::PropertyStatus::Undecided, Text::NONE),
        };
        RunSummary { id: listed.entry.id, picture: Rc::new(Thumbnail::of(run)), status, verdict }
    }
}

/// The summaries computed so far.
pub(super) type Summaries = Rc<Vec<RunSummary>>;

fn summary_of<'a>(known: &'a Summaries, listed: &Listed) -> Option<&'a RunSummary> {
    known.iter().find(|summary| summary.id == listed.entry.id)
}

/// Simulates the next scenario that has no summary yet, after a pause.
#[hook]
pub(super) fn use_outcomes(shown: &[Listed]) -> Summaries {
    let known = use_state_eq(Summaries::default);
    let next = shown.iter().find(|listed| summary_of(&known, listed).is_none()).copied();
    {
        let known = known.clone();
        use_effect_with(next.map(|listed| listed.entry.id), move |_| {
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
                    more.push(RunSummary::of(listed, &run.finish()));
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
    let listed = CATALOGUE.find(id);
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
    let shown: Vec<Listed> = CATALOGUE.scenarios().filter(|listed| listed.protocol.id() == *protocol).collect();
    let known = use_outcomes(&shown);
    let line = |listed: &Listed| {
        entry(*language, listed, &known, listed.entry.question.in_language(*language).into(), Html::default())
    };
    html! { <ul class="runs">{ for shown.iter().map(line) }</ul> }
}

/// A scenario's item in a list; `notes` follow its question.
pub(super) fn entry(language: Language, listed: &Listed, known: &Summaries, question: Html, notes: Html) -> Html {
    let translate = |text: &Text| text.in_language(language).to_owned();
    let summary = summary_of(known, listed);
    html! {
        <li key={listed.entry.id}>
            <a class="entry" href={address::of_scenario(listed.entry.id)}>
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

pub fn scenario_count(protocol: &str) -> usize {
    CATALOGUE.protocol(protocol).map_or(0, |protocol| protocol.entries().len())
}

/// The ID of the button that expands a protocol's scenarios.
pub fn protocol_button_id(protocol: &str) -> String {
    format!("all-{protocol}")
}

/// All scenarios, grouped by protocol. One group is expanded at a time.
pub fn all(contents: &ContentsProps, is_open: bool, toggle: Callback<MouseEvent>) -> Html {
    let ContentsProps { language, dispatcher, unfolded, .. } = contents;
    let count = CATALOGUE.scenarios().count();
    let title = say!("All {count} scenarios", "全部 {count} 个场景").in_language(*language).to_owned();
    let protocol_button = |protocol: &'static dyn Protocol| {
        let id = protocol.id();
        let is_open = unfolded.protocol == Some(id);
        let unfolded = Unfolded { protocol: (!is_open).then_some(id), ..*unfolded };
        let subject = subject_of(id);
        let name = subject.map_or_else(|| protocol.name(), |(_, subject)| subject.name.clone());
        html! {
            <>
                <button id={protocol_button_id(id)} aria-expanded={is_open.to_string()} onclick={dispatcher.on(move |_: MouseEvent| Action::Unfold(unfolded))}>
                    { name.in_language(*language) }<span>{ format!(" {}", protocol.entries().len()) }</span>
                </button>
                if is_open { <Runs language={*language} protocol={id} /> }
            </>
        }
    };
    html! {
        <section class="all" id="scenarios" tabindex="-1">
            <h2>{ title.clone() }</h2>
            { group_button("open-scenarios".to_owned(), title, is_open || unfolded.protocol.is_some(), toggle) }
            <div class="chapters">{ for CATALOGUE.protocols().map(protocol_button) }</div>
        </section>
    }
}
