//! The next fix for a violated property: a change that is known to help with it, and that stops this counterexample.

use super::beside::Opening;
use crate::address::CATALOGUE;
use crate::breaking::offers::read;
use crate::breaking::purpose::{Purpose, by_effect};
use crate::edit::{edit, setting};
use crate::history::History;
use crate::shared::Shared;
use crate::verdict::fails;
use crate::{Change, beginning};
use faultline_protocol::entry::{Change as Suggested, Expected, Suggestion};
use faultline_protocol::{Parameter, ParameterKind, Value};
use faultline_scenario::catalogue::Listed;
use faultline_scenario::run::Run;
use faultline_scenario::{About, Scenario};
use faultline_sim::time::Instant;
use faultline_text::{Text, say};

#[derive(Clone)]
pub struct Fix {
    /// The ID of the property that it is for.
    pub property: &'static str,
    /// An imperative.
    pub name: Text,
    pub change: Change,
}

/// A fix that `history` has tried already is not offered again, so that two alternatives do not take turns.
pub(super) fn next_fix(counterexample: &Opening, history: &History) -> Option<Fix> {
    let (run, property) = (counterexample.run(), counterexample.property.id);
    let helps = |(name, change): &(Text, Change)| {
        let is_stopped = |after: Shared<Run>| {
            let judged = after.verdicts.iter().find(|judged| judged.property.id == property);
            judged.is_some_and(|judged| !fails(judged)) && !beginning::is_begun(&after)
        };
        !history.has(name) && edited(&run, change).is_some_and(is_stopped)
    };
    let mut settings =
        run.scenario.protocol.parameters().iter().filter_map(|it| own_remedy(&run.scenario, it, property));
    let suggested = || {
        let mut scenarios: Vec<Listed> = CATALOGUE.entries_in(run.scenario.protocol).collect();
        if let Some(own) =
            scenarios.iter().position(|it| counterexample.entry.is_some_and(|own| own.0.id == it.entry.id))
        {
            scenarios[..=own].rotate_right(1);
        }
        scenarios.retain(|listed| matches!(listed.expected(property), Some(Expected::Violated | Expected::NotYet)));
        let mut all =
            scenarios.into_iter().flat_map(|listed| listed.entry.suggestions.iter().map(move |it| (listed, it)));
        all.find_map(|(listed, suggestion)| {
            let candidate = (suggestion.name.clone(), setting_of(&run, suggestion)?);
            (helps(&candidate) && fixes_scenario(listed, suggestion, property)).then_some(candidate)
        })
    };
    let (name, change) = settings.find(helps).or_else(suggested)?;
    Some(Fix { property, name, change })
}

fn edited(run: &Run, change: &Change) -> Option<Shared<Run>> {
    edit(run, change).ok().map(|edited| beginning::begin(edited.scenario))
}

fn setting_of(run: &Run, suggestion: &Suggestion) -> Option<Change> {
    matches!(suggestion.change, Suggested::Parameter(..)).then(|| read(run, Instant::START, suggestion))?
}

/// Whether a suggestion makes the property hold in the scenario that lists it, under the same faults.
fn fixes_scenario(listed: Listed, suggestion: &Suggestion, property: &'static str) -> bool {
    let before = beginning::begin(Scenario { about: Some(About::only(property)), ..listed.scenario() });
    let after = setting_of(&before, suggestion).and_then(|change| edited(&before, &change));
    after.is_some_and(|after| by_effect(&before, &after) == Purpose::Fix)
}

/// Removing a deliberate mistake, or flipping a switch of a user's program that is at its default.
fn own_remedy(scenario: &Scenario, parameter: &'static Parameter, property: &str) -> Option<(Text, Change)> {
    let (ParameterKind::Choice(choices), Value::Choice(chosen)) =
        (&parameter.kind, scenario.values.get(parameter.key)?)
    else {
        return None;
    };
    let set = |key| Change::Set(parameter.key, Value::Choice(key));
    if parameter.mistakes().any(|mistake| mistake.key == chosen && mistake.breaks == Some(property)) {
        let correct = choices.iter().find(|choice| choice.breaks.is_none())?;
        let setting = setting(scenario.protocol, parameter.key, correct.key);
        return Some((say!("Remove the mistake ({setting})", "去掉错误（{setting:#}）"), set(correct.key)));
    }
    scenario.own_source().filter(|_| parameter.default() == Value::Choice(chosen))?;
    let name = &parameter.name;
    match (chosen, choices.iter().map(|choice| choice.key).find(|key| *key != chosen)) {
        ("off", Some("on")) => Some((say!("Turn on {name}", "打开{name:#}"), set("on"))),
        ("on", Some("off")) => Some((say!("Turn off {name}", "关闭{name:#}"), set("off"))),
        _ => None,
    }
}
