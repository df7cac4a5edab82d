//! The candidates for a violated property's next fix. Single runs screen them here, and `fix_checks` searches them.

use super::saved_run::Opening;
use crate::address::CATALOGUE;
use crate::breaking::offers::read;
use crate::edit::{edit, setting};
use crate::history::History;
use crate::shared::Shared;
use crate::verdict::fails;
use crate::{ScenarioEdit, partial_run};
use faultline_figure::{ShownRun, fix_description};
use faultline_protocol::scenario::{SuggestedChange, Suggestion};
use faultline_protocol::{Parameter, ParameterKind, Value};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Listed;
use faultline_sim::time::Instant;
use faultline_text::{Text, say};

#[derive(Clone)]
pub struct Fix {
    /// The ID of the property that it is for.
    pub property: &'static str,
    /// An imperative.
    pub name: Text,
    pub change: ScenarioEdit,
}

/// What is known about the design that a fix leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FixStatus {
    /// No candidate has survived yet, and some are still to be searched.
    Checking,
    /// The default search finds no violation of the fix's property, and no new violation of a property about data.
    Survives,
    /// One of those properties has a counterexample.
    Partial,
    /// A search was cancelled, lost or inconclusive.
    NotChecked,
}

/// A change of one setting.
#[derive(Clone)]
pub(super) struct Candidate {
    name: Text,
    pub setting: Setting,
    source: Source,
}

/// A parameter's key and a value.
pub(super) type Setting = (&'static str, Value);

#[derive(Clone, Copy)]
enum Source {
    /// Removing the deliberate mistake that breaks the property, or flipping a user's switch that is at its default.
    Remedy,
    Suggestion(&'static Suggestion),
    /// Any other choice.
    Alternative,
}

/// The candidates for one counterexample. Screening one takes several runs on the main thread, so it is done on demand.
#[derive(Clone)]
pub(super) struct Candidates {
    pub property: &'static str,
    counterexample: Shared<ShownRun>,
    /// The suggestions of the user's scenario.
    own: &'static [Suggestion],
    /// The most promising first.
    remaining: Vec<Candidate>,
    /// The setting that has passed the screening already.
    screened: Option<Setting>,
}

impl Candidates {
    /// Leaves out every change that switches on a deliberate mistake or leads back to a design in `history`.
    pub fn of(counterexample: &Opening, history: &History) -> Candidates {
        let run = counterexample.run();
        let property = counterexample.property.id;
        let scenario = &run.scenario;
        let parameters = scenario.protocol.parameters();
        let own = counterexample.scenario_spec.map_or(&[][..], |spec| spec.0.suggestions);
        let all = CATALOGUE.scenarios_in(scenario.protocol).flat_map(|listed| listed.scenario_spec.suggestions);

        let mut remaining = Vec::new();
        // A switch that its author calls a fix comes before one that may only turn a feature off.
        let (declared, others): (Vec<_>, Vec<_>) = parameters.iter().partition(|it| fix_description(it).is_some());
        remaining
            .extend(declared.into_iter().chain(others).filter_map(|parameter| remedy(scenario, parameter, property)));
        for suggestion in own.iter().chain(all) {
            if remaining.iter().all(|known: &Candidate| known.name != suggestion.name)
                && let Some(ScenarioEdit::Set(key, value)) = setting_of(&run, suggestion)
            {
                let source = Source::Suggestion(suggestion);
                remaining.push(Candidate { name: suggestion.name.clone(), setting: (key, value), source });
            }
        }
        for parameter in parameters {
            let others = alternatives(scenario, parameter, &remaining);
            remaining.extend(others);
        }

        remaining.retain(|it| !is_mistake(scenario, it.setting) && !leads_back(scenario, it.setting, history));
        Candidates { property, counterexample: run, own, remaining, screened: None }
    }

    /// The candidate to offer unless one survives. It is known to help, and restores no earlier value, so that two
    /// partial fixes do not take turns. Its status is what the counterexample alone shows.
    pub fn best(&mut self, history: &History) -> Option<(Candidate, FixStatus)> {
        let is_new = |candidate: &&Candidate| {
            let (key, value) = candidate.setting;
            history.scenarios().all(|past| past.values.get(key) != Some(value))
        };
        let new = || self.remaining.iter().filter(is_new);
        if let Some(best) = new().find(|it| !matches!(it.source, Source::Alternative) && self.is_promising(it)).cloned()
        {
            self.screened = Some(best.setting);
            return Some((best, FixStatus::NotChecked));
        }

        let first_step = new().find(|it| self.is_first_step(it))?;
        let status = if self.refutes(first_step) { FixStatus::Partial } else { FixStatus::NotChecked };
        Some((first_step.clone(), status))
    }

    /// Takes the next candidate that is worth a search.
    pub fn next(&mut self) -> Option<Candidate> {
        while !self.remaining.is_empty() {
            let candidate = self.remaining.remove(0);
            if self.screened == Some(candidate.setting) || self.is_promising(&candidate) {
                self.remaining.retain(|other| other.setting != candidate.setting);
                return Some(candidate);
            }
        }
        None
    }

    pub fn fix(&self, candidate: &Candidate) -> Fix {
        Fix { property: self.property, name: candidate.name.clone(), change: candidate.change() }
    }

    /// Whether the counterexample still violates the property after the change.
    fn refutes(&self, candidate: &Candidate) -> bool {
        let after = edited(&self.counterexample, &candidate.change());
        after.is_some_and(|after| !partial_run::is_begun(&after) && failing(&after).any(|id| id == self.property))
    }

    fn is_promising(&self, candidate: &Candidate) -> bool {
        let after = edited(&self.counterexample, &candidate.change());
        after.is_some_and(|after| holds(&after, self.property)) && self.is_known_fix(candidate)
    }

    /// Whether the catalogue uses this change, or another value of its parameter, as a fix. That tells a change of the
    /// design from a change of the workload, which would only hide the violation.
    fn is_known_fix(&self, candidate: &Candidate) -> bool {
        let run = &self.counterexample;
        let scenarios = || CATALOGUE.scenarios_in(run.scenario.protocol);
        match candidate.source {
            Source::Remedy => true,
            // One violation often causes another, as two lock holders cause a stale write.
            Source::Suggestion(suggestion) => {
                scenarios().any(|listed| fixes_scenario(listed, suggestion, &|id| failing(run).any(|it| it == id)))
            }
            Source::Alternative if run.scenario.own_source().is_some() => true,
            Source::Alternative => scenarios().any(|listed| {
                let mut suggestions = listed.scenario_spec.suggestions.iter();
                suggestions.any(|it| {
                    matches!(it.change, SuggestedChange::Parameter(key, _) if key == candidate.setting.0)
                        && fixes_scenario(listed, it, &|_| true)
                })
            }),
        }
    }

    /// A fix that the user's scenario suggests for the property may be the first of two steps.
    fn is_first_step(&self, candidate: &Candidate) -> bool {
        let Source::Suggestion(suggestion) = candidate.source else { return false };
        let mut scenarios = CATALOGUE.scenarios_in(self.counterexample.scenario.protocol);
        self.own.iter().any(|it| it.name == suggestion.name)
            && edit(&self.counterexample, &candidate.change()).is_ok()
            && scenarios.any(|listed| fixes_scenario(listed, suggestion, &|id| id == self.property))
    }
}

impl Candidate {
    fn change(&self) -> ScenarioEdit {
        ScenarioEdit::Set(self.setting.0, self.setting.1)
    }
}

fn is_mistake(scenario: &Scenario, (key, value): Setting) -> bool {
    let parameter = scenario.protocol.parameters().iter().find(|parameter| parameter.key == key);
    parameter.is_some_and(|parameter| parameter.mistakes().any(|mistake| Value::Choice(mistake.key) == value))
}

/// Whether the user has had the resulting design before. Faults, seeds and settings without effect do not make it another.
fn leads_back(scenario: &Scenario, (key, value): Setting, history: &History) -> bool {
    let protocol = scenario.protocol;
    let mut values = scenario.values.clone();
    values.set(key, value);

    history.scenarios().filter(|past| past.protocol.id() == protocol.id()).any(|past| {
        let mut keys = protocol.parameters().iter().map(|parameter| parameter.key);
        keys.all(|key| past.values.get(key) == values.get(key) || !protocol.applies(&values, key))
    })
}

fn edited(run: &ShownRun, change: &ScenarioEdit) -> Option<Shared<ShownRun>> {
    edit(run, change).ok().map(|edited| partial_run::begin(edited.scenario))
}

/// The IDs of the properties that fail.
fn failing(run: &ShownRun) -> impl Iterator<Item = &'static str> {
    run.verdicts.iter().filter(|result| fails(result)).map(|result| result.property.id)
}

fn holds(run: &ShownRun, property: &str) -> bool {
    !partial_run::is_begun(run) && run.verdicts.iter().any(|result| result.property.id == property && !fails(result))
}

fn setting_of(run: &ShownRun, suggestion: &Suggestion) -> Option<ScenarioEdit> {
    matches!(suggestion.change, SuggestedChange::Parameter(..)).then(|| read(run, Instant::START, suggestion))?
}

/// Whether a scenario violates a wanted property, and lists this suggestion, which makes it hold.
fn fixes_scenario(listed: Listed, suggestion: &Suggestion, is_wanted: &dyn Fn(&str) -> bool) -> bool {
    if listed.scenario_spec.suggestions.iter().all(|it| it.name != suggestion.name) {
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
    let meets_first_fault = |after: &ShownRun| {
        let faults = &after.scenario.faults;
        faults.len() == before.scenario.faults.len() && (faults.is_empty() || after.trace.applied(0))
    };
    after
        .is_some_and(|after| failing(&before).any(|id| is_wanted(id) && holds(&after, id)) && meets_first_fault(&after))
}

fn remedy(scenario: &Scenario, parameter: &'static Parameter, property: &str) -> Option<Candidate> {
    let ParameterKind::Choice(choices) = &parameter.kind else { return None };
    let Value::Choice(chosen) = scenario.values.get(parameter.key)? else { return None };
    if parameter.mistakes().any(|mistake| mistake.key == chosen && mistake.breaks == Some(property)) {
        let correct = choices.iter().find(|choice| choice.breaks.is_none())?;
        let setting = setting(scenario.protocol, parameter.key, correct.key);
        let name = say!("Remove the mistake ({setting})", "去掉错误（{setting:#}）");
        return Some(Candidate { name, setting: (parameter.key, Value::Choice(correct.key)), source: Source::Remedy });
    }

    scenario.own_source().filter(|_| parameter.default() == Value::Choice(chosen))?;
    alternatives(scenario, parameter, &[]).pop().map(|switch| Candidate { source: Source::Remedy, ..switch })
}

/// A parameter's other choices, under the names that they have in `named`. Nothing tells which choices of a user's
/// program are its workload, so only its switches count.
fn alternatives(scenario: &Scenario, parameter: &'static Parameter, named: &[Candidate]) -> Vec<Candidate> {
    let ParameterKind::Choice(choices) = parameter.kind else { return Vec::new() };
    let is_switch = choices.len() == 2 && choices.iter().all(|choice| matches!(choice.key, "on" | "off"));
    if scenario.own_source().is_some() && !is_switch {
        return Vec::new();
    }

    let label = &parameter.name;
    let others = choices.iter().filter(|it| scenario.values.get(parameter.key) != Some(Value::Choice(it.key)));
    let candidates = others.map(|choice| {
        let setting = (parameter.key, Value::Choice(choice.key));
        let value = &choice.name;
        let name = match (named.iter().find(|it| it.setting == setting), choice.key) {
            (Some(known), _) => known.name.clone(),
            (None, "on") if is_switch => say!("Turn on {label}", "打开{label:#}"),
            (None, "off") if is_switch => say!("Turn off {label}", "关闭{label:#}"),
            (None, _) => say!("Set “{label}” to “{value}”", "将“{label:#}”改为“{value:#}”"),
        };
        Candidate { name, setting, source: Source::Alternative }
    });
    candidates.collect()
}
