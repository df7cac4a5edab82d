//! The second run of a composed pair: the same inputs under other settings.

use super::Guide;
use crate::ShownRun;
use crate::composition::{Settings, TryKind};
use faultline_text::Text;

pub struct Twin {
    pub run: ShownRun,
    /// Whether it stands before the figure's own run, as a bug does before its fix.
    pub is_first: bool,
    /// What distinguishes the figure's own run, and what distinguishes this one.
    pub labels: [Text; 2],
}

impl Twin {
    /// That of the try in progress, or else the figure's. `None` if there is none, or if its settings conflict.
    pub fn of(own: &ShownRun, guide: Option<&Guide>) -> Option<Twin> {
        let script = guide.map(Guide::script).filter(|script| !script.beside.is_empty());
        let settings = script.map_or(&own.composition().beside, |script| &script.beside);
        if settings.is_empty() {
            return None;
        }

        let mut scenario = own.scenario.clone();
        for (key, value) in settings {
            scenario.set(key, *value);
        }
        if scenario.protocol.conflict(&scenario.values).is_some() {
            return None;
        }

        let run = ShownRun::at_once(scenario);
        let labels = [own, &run].map(|run| label(run, settings));
        Some(Twin { run, is_first: script.is_some_and(|script| script.kind == TryKind::Fix), labels })
    }
}

fn label(run: &ShownRun, settings: &Settings) -> Text {
    let parameters = run.scenario.protocol.parameters().iter();
    let differing = parameters.filter(|parameter| settings.iter().any(|(key, _)| *key == parameter.key));
    Text::list(differing.filter_map(|parameter| Some(parameter.with_value(run.scenario.values.get(parameter.key)?))))
}
