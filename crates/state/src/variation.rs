//! A catalogue scenario under other settings. Its question stays on screen, with a note of what was changed.

use super::PlayerState;
use super::address::CATALOGUE;
use super::edit::setting;
use super::resolved;
use faultline_figure::ShownRun;
use faultline_figure::difference::Edit;
use faultline_figure::question::is_varied;
use faultline_protocol::ScenarioSpec;
use faultline_text::{Text, say};

/// The question above a run, and the sentence about its change. The question stays as long as its faults do.
pub fn heading(player: &PlayerState) -> (Text, Option<Text>) {
    if let Some(saved) = &player.saved_run {
        return saved.heading.clone();
    }
    let figure = resolved::with_picture(player, player.picture);
    let change = if is_worth_telling(player) { figure.change() } else { None };
    (figure.title(), change)
}

/// A link may have other settings only to draw better, which its reader has no reason to know.
fn is_worth_telling(player: &PlayerState) -> bool {
    let Some(edit) = Edit::of(&player.run) else { return false };
    player.history.is_edited() || edit.is_suggested() || !edit.has_same_ending()
}

/// The catalogue scenario that the run repeats under other settings, and those settings.
pub fn variation(player: &PlayerState) -> Option<(&'static ScenarioSpec, Text)> {
    let spec = player.scenario_spec.filter(|_| player.written().is_none() && player.saved_run.is_none())?.0;
    Some((spec, changed_settings(spec, &player.run)?))
}

/// The settings and the seed in which a run differs from a catalogue scenario. None if there are none, or if the run lacks
/// one of the scenario's faults.
pub fn changed_settings(spec: &'static ScenarioSpec, run: &ShownRun) -> Option<Text> {
    let now = &run.scenario;
    let base = CATALOGUE.scenario_of(spec)?;
    let protocol = base.protocol;
    if !is_varied(spec, run) {
        return None;
    }

    let settings = protocol.parameters().iter().filter_map(|parameter| {
        let value = now.values.get(parameter.key).filter(|value| Some(*value) != base.values.get(parameter.key))?;
        Some(setting(protocol, parameter.key, &value.to_string()))
    });
    let seed = (now.seed != base.seed).then_some(now.seed).map(|seed| say!("Seed {seed}", "种子 {seed}"));
    settings.chain(seed).reduce(|all, one| say!("{all} · {one}", "{} · {}", all.zh, one.zh))
}
