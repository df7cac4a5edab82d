//! Scenario lists, with each scenario's question, thumbnail and verdict.

use super::{computed, published};
use crate::ui::chunks::use_chunks;
use crate::ui::icon::glyph;
use crate::ui::page::thumbnail::thumbnail;
use faultline_scenario::catalogue::{Listed, scenarios_of};
use faultline_state::address::{self, CATALOGUE};
use faultline_state::run_summary::RunSummary;
use faultline_text::Language;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
enum Summary {
    Requested,
    Unpublished,
    Known(RunSummary),
}

/// The summaries so far, by their scenarios' IDs.
#[derive(Clone, Default)]
pub(super) struct Summaries(Rc<RefCell<Vec<(&'static str, Summary)>>>);

impl Summaries {
    fn get(&self, id: &str) -> Option<Summary> {
        self.0.borrow().iter().find(|(other, _)| *other == id).map(|(_, summary)| summary.clone())
    }

    fn set(&self, id: &'static str, summary: Summary) {
        let mut all = self.0.borrow_mut();
        all.retain(|(other, _)| *other != id);
        all.push((id, summary));
    }

    fn picture(&self, id: &str) -> Html {
        html! {
            <span class="picture">
                if let Some(Summary::Known(summary)) = self.get(id) {
                    { thumbnail(summary.paths.iter().map(|(class, path)| (*class, path.as_str()))) }
                }
            </span>
        }
    }
}

/// Fetches the summaries of these scenarios. Those that are not published are simulated, one at a time.
#[hook]
pub(super) fn use_summaries(shown: Vec<&'static str>) -> Summaries {
    let summaries = (*use_memo((), |()| Summaries::default())).clone();
    let rerender = use_force_update();
    let settle = {
        let summaries = summaries.clone();
        Callback::from(move |(id, summary)| {
            summaries.set(id, summary);
            rerender.force_update();
        })
    };

    let next = shown.iter().copied().find(|id| summaries.get(id) == Some(Summary::Unpublished));
    let is_loaded = use_chunks(next.map(|id| format!("computed {id}")));
    {
        let settle = settle.clone();
        use_effect_with(next.filter(|_| is_loaded), move |next| {
            let simulate = |listed: Listed| {
                let id = listed.scenario_spec.id;
                computed::summary(listed, settle.reform(move |summary| (id, Summary::Known(summary))))
            };
            let simulation = next.and_then(|id| CATALOGUE.find(id)).map(simulate);
            move || drop(simulation)
        });
    }

    let requested = summaries.clone();
    use_effect_with(shown, move |shown| {
        for id in shown.iter().copied().filter(|id| requested.get(id).is_none()) {
            requested.set(id, Summary::Requested);
            let settle = settle.clone();
            spawn_local(async move {
                settle.emit((id, published::summary(id).await.map_or(Summary::Unpublished, Summary::Known)));
            });
        }
    });
    summaries
}

#[derive(Clone, PartialEq, Properties)]
pub struct ScenarioThumbnailProps {
    /// The ID of a catalogue scenario.
    pub id: &'static str,
}

/// The thumbnail of a single scenario.
#[component]
pub fn ScenarioThumbnail(ScenarioThumbnailProps { id }: &ScenarioThumbnailProps) -> Html {
    let summaries = use_summaries(vec![*id]);
    summaries.picture(id)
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
    let summaries = use_summaries(shown.iter().map(|listed| listed.scenario_spec.id).collect());
    let line = |Listed { scenario_spec, .. }: &Listed| {
        let question = scenario_spec.question.in_language(*language).into();
        entry(*language, scenario_spec.id, &summaries, question, Html::default())
    };
    html! { <ul class="runs">{ for shown.iter().map(line) }</ul> }
}

/// A scenario's item in a list; `notes` follow its question.
pub(super) fn entry(language: Language, id: &'static str, summaries: &Summaries, question: Html, notes: Html) -> Html {
    html! {
        <li key={id}>
            <a class="entry" href={address::of_scenario(id)}>
                <span class="asks">{ question }</span>
                { notes }
                { summaries.picture(id) }
                <span class="ends">
                    if let Some(Summary::Known(summary)) = summaries.get(id) {
                        { glyph(summary.status) }
                        <span>{ summary.verdict.in_language(language) }</span>
                    }
                </span>
            </a>
        </li>
    }
}
