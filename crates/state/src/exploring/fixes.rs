//! The next fix for a violated property: a change that is known to help with it.

use super::saved_run::Opening;
use crate::address::CATALOGUE;
use crate::breaking::offers::read;
use crate::edit::{edit, setting};
use crate::history::History;
use crate::shared::Shared;
use crate::verdict::fails;
use crate::{Change, partial_run};
use faultline_protocol::entry::{Change as Suggested, Suggestion};
use faultline_protocol::{Parameter, ParameterKind, Value};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::run::Run;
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

/// Prefers a fix that stops the counterexample. One that the user's scenario suggests may also be the first of two steps.
/// A fix that `history` has tried already is not offered again, so that two alternatives do not take turns.
pub(super) fn next_fix(counterexample: &Opening, history: &History) -> Option<Fix> {
    let run = counterexample.run();
    let property = counterexample.property.id;
    let protocol = run.scenario.protocol;
    let own = counterexample.entry.map_or(&[][..], |spec| spec.0.suggestions);
    let all = CATALOGUE.scenarios_in(protocol).flat_map(|listed| listed.entry.suggestions);
    let mut suggestions: Vec<&Suggestion> = Vec::new();
    for suggestion in own.iter().chain(all) {
        if !history.has(&suggestion.name) && suggestions.iter().all(|known| known.name != suggestion.name) {
            suggestions.push(suggestion);
        }
    }

    let as_fix = |suggestion: &Suggestion| {
        Some(Fix { property, name: suggestion.name.clone(), change: setting_of(&run, suggestion)? })
    };
    let stops_it = |fix: &Fix| edited(&run, &fix.change).is_some_and(|after| holds(&after, property));
    let is_known = |suggestion: &Suggestion, is_wanted: &dyn Fn(&str) -> bool| {
        CATALOGUE.scenarios_in(protocol).any(|listed| fixes_scenario(listed, suggestion, is_wanted))
    };
    // One violation often causes another, as two lock holders cause a stale write.
    let is_failing = |id: &str| failing(&run).any(|other| other == id);
    let remedies = protocol.parameters().iter().filter_map(|parameter| own_remedy(&run.scenario, parameter, property));
    let remedies = remedies.map(|(name, change)| Fix { property, name, change });
    let stopping =
        suggestions.iter().filter_map(|it| as_fix(it).filter(|fix| stops_it(fix) && is_known(it, &is_failing)));
    let is_own = |suggestion: &&&Suggestion| own.iter().any(|it| it.name == suggestion.name);
    let partial = suggestions.iter().filter(is_own).filter_map(|it| {
        as_fix(it).filter(|fix| edited(&run, &fix.change).is_some() && is_known(it, &|id| id == property))
    });
    remedies.filter(stops_it).chain(stopping).chain(partial).next()
}

fn edited(run: &Run, change: &Change) -> Option<Shared<Run>> {
    edit(run, change).ok().map(|edited| partial_run::begin(edited.scenario))
}

/// The IDs of the properties that fail.
fn failing(run: &Run) -> impl Iterator<Item = &'static str> {
    run.verdicts.iter().filter(|result| fails(result)).map(|result| result.property.id)
}

fn holds(run: &Run, property: &str) -> bool {
    !partial_run::is_begun(run) && run.verdicts.iter().any(|result| result.property.id == property && !fails(result))
}

fn setting_of(run: &Run, suggestion: &Suggestion) -> Option<Change> {
    matches!(suggestion.change, Suggested::Parameter(..)).then(|| read(run, Instant::START, suggestion))?
}

/// Whether a scenario violates a wanted property, and lists this suggestion, which makes it hold.
fn fixes_scenario(listed: Listed, suggestion: &Suggestion, is_wanted: &dyn Fn(&str) -> bool) -> bool {
    if listed.entry.suggestions.iter().all(|it| it.name != suggestion.name) {
        return false;
    }

    // The page is built without the expected verdicts, so only a run tells.
    let before = partial_run::begin(listed.scenario());
    if !failing(&before).any(is_wanted) {
        return false;
    }

    let after = setting_of(&before, suggestion).and_then(|change| edited(&before, &change));
    // Unlike `purpose::by_effect`, this does not require every fault to trigger: a later one may wait for the very event
    // that the fix prevents, such as an unsafe acknowledgement.
    let meets_first_fault = |after: &Run| {
        let faults = &after.scenario.faults;
        faults.len() == before.scenario.faults.len() && (faults.is_empty() || after.trace.applied(0))
    };
    after
        .is_some_and(|after| failing(&before).any(|id| is_wanted(id) && holds(&after, id)) && meets_first_fault(&after))
}

/// Removing a deliberate mistake, or flipping a switch of a user's program that is at its default.
fn own_remedy(scenario: &Scenario, parameter: &'static Parameter, property: &str) -> Option<(Text, Change)> {
    let ParameterKind::Choice(choices) = &parameter.kind else { return None };
    let Value::Choice(chosen) = scenario.values.get(parameter.key)? else { return None };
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
