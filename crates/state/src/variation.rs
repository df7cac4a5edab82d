//! A catalogue scenario under other settings. Its question stays on screen, with a note of what was changed.

use super::PlayerState;
use super::address::CATALOGUE;
use super::edit::setting;
use faultline_protocol::ScenarioSpec;
use faultline_scenario::edits::{Edit, carried_faults};
use faultline_scenario::node_map::NodeMap;
use faultline_scenario::notation::Notation;
use faultline_scenario::run::Run;
use faultline_text::{Text, say};

/// The question above a run, and the line that says what was changed. The question stays as long as its faults do.
pub fn heading(player: &PlayerState) -> (Text, Option<Text>) {
    if let Some(saved) = &player.beside {
        return saved.heading.clone();
    }
    let run = &player.run;
    let varied = variation(player).filter(|_| run.edited_title().is_none());
    let question = varied.map_or_else(|| player.title(), |(spec, _)| run.renamed(&spec.question));
    (question, Edit::of(run).and_then(|edit| edit.sentence()))
}

/// The catalogue scenario that the run repeats under other settings, and those settings.
pub fn variation(player: &PlayerState) -> Option<(&'static ScenarioSpec, Text)> {
    let spec = player.entry.filter(|_| player.written().is_none() && player.beside.is_none())?.0;
    Some((spec, changed_settings(spec, &player.run)?))
}

/// The settings and the seed in which a run differs from a catalogue scenario. None if there are none, or if the run lacks
/// one of the scenario's faults.
pub fn changed_settings(spec: &'static ScenarioSpec, run: &Run) -> Option<Text> {
    let now = &run.scenario;
    let base = CATALOGUE.scenario_of(spec)?;
    let protocol = base.protocol;
    if now.protocol.id() != protocol.id() || now.schedule.is_some() {
        return None;
    }
    let settings = protocol.parameters().iter().filter_map(|parameter| {
        let value = now.values.get(parameter.key).filter(|value| Some(*value) != base.values.get(parameter.key))?;
        Some(setting(protocol, parameter.key, &value.to_string()))
    });
    let seed = (now.seed != base.seed).then_some(now.seed).map(|seed| say!("Seed {seed}", "种子 {seed}"));
    let changed = settings.chain(seed).reduce(|all, one| say!("{all} · {one}", "{} · {}", all.zh, one.zh))?;

    let map = NodeMap { protocol, from: &protocol.topology(&base.values), to: &run.topology };
    let notation = Notation::new(protocol, &run.topology);
    // An edit moves a fault to the new topology; a link that names no faults reads the scenario's own text.
    let mut forms =
        base.faults.iter().zip(spec.faults).map(|(fault, text)| [map.fault(fault), notation.fault(text).ok()]);
    let is_carried = |origin: &Run| {
        let carried = carried_faults(origin, &run.topology);
        origin.scenario.faults == base.faults && carried.len() == base.faults.len() && carried == now.faults
    };
    let has_all = forms.all(|forms| forms.iter().flatten().any(|fault| now.faults.contains(fault)));
    (has_all || run.origin().is_some_and(is_carried)).then_some(changed)
}
