//! Scenario edits and their descriptions.

pub(crate) mod apply;

use super::ScenarioEdit;
use faultline_figure::ShownRun;
use faultline_figure::difference::carried_faults;
use faultline_protocol::{Parameter, ParameterKind, Protocol, Value};
use faultline_scenario::side_by_side::carry;
use faultline_scenario::window::long_enough;
use faultline_scenario::words::{Words, span};
use faultline_scenario::{Scenario, assumed};
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_text::Text;
use faultline_text::say;

/// The result of an edit.
pub struct Edited {
    pub scenario: Scenario,
    /// The description, such as "Seed 8".
    pub what: Text,
    /// Whether the run up to the edit is unchanged, as it is after a fault edit.
    pub keeps_past: bool,
}

/// Applies an edit, or returns why it is invalid.
pub fn edit(run: &ShownRun, change: &ScenarioEdit) -> Result<Edited, Text> {
    let before = &run.scenario;
    let mut scenario = before.clone();
    let words = Words::new(before.protocol, &run.topology);
    let mut keeps_past = true;
    let what = match change {
        ScenarioEdit::Add(faults) => {
            scenario.faults.extend(faults.iter().cloned());
            listed(&words, faults)
        }
        ScenarioEdit::Faults(faults) => {
            scenario.faults.clone_from(faults);
            listed(&words, faults)
        }
        ScenarioEdit::Replace(index, fault) => {
            *scenario.faults.get_mut(*index).ok_or_else(missing_fault)? = fault.clone();
            let new = words.fault(fault);
            say!("Change to: {new}", "改为：{}", new.zh)
        }
        ScenarioEdit::Remove(index) => {
            if *index >= scenario.faults.len() {
                return Err(missing_fault());
            }
            let old = words.fault(&scenario.faults.remove(*index));
            say!("Remove: {old}", "删除：{}", old.zh)
        }
        ScenarioEdit::Set(key, value) => {
            scenario.set(key, *value);
            if scenario.faults.len() < before.faults.len() && before.protocol.conflict(&scenario.values).is_none() {
                scenario.faults = carried_faults(run, &before.protocol.topology(&scenario.values));
            }
            keeps_past = false;
            let set = setting(before.protocol, key, &value.to_string());
            match before.faults.len() - scenario.faults.len() {
                0 => set,
                count => say!(
                    "{set} (faults removed because their nodes no longer exist: {count})",
                    "{}（相关节点已不存在，{count} 个故障被移除）",
                    set.zh
                ),
            }
        }
        ScenarioEdit::Seed(seed) => {
            scenario.seed = *seed;
            keeps_past = false;
            say!("Seed {seed}", "种子 {seed}")
        }
        ScenarioEdit::Until(until) => {
            scenario.until = *until;
            let until = span(*until);
            say!("Run until {until}", "运行到 {until}")
        }
        ScenarioEdit::Assume(assumed) => {
            scenario.assumed = assumed::with(before, assumed.clone());
            Text::new("Assumptions changed", "已修改假设")
        }
        ScenarioEdit::Figure(encoded) => {
            scenario.figure_edits = encoded.clone();
            crate::words::EDIT_FIGURE
        }
        ScenarioEdit::Protocol(protocol) => {
            scenario = carry(run, *protocol).scenario;
            keeps_past = false;
            let name = protocol.name();
            say!("Switch to {name}, same faults", "换成{name:#}，故障不变")
        }
    };
    if scenario.faults.len() > FAULTS_MAX {
        return Err(say!("A scenario can have at most {FAULTS_MAX} faults.", "一个场景最多有 {FAULTS_MAX} 个故障。"));
    }
    match scenario.protocol.conflict(&scenario.values) {
        Some(why) => Err(with_labels(scenario.protocol, &why)),
        None => {
            // Extend the time limit to fit the edited run, unless the user has just set it.
            let scenario = if matches!(change, ScenarioEdit::Until(_)) { scenario } else { long_enough(scenario) };
            Ok(Edited { scenario, what, keeps_past })
        }
    }
}

/// A short description of a list of faults.
fn listed(words: &Words, faults: &[Fault]) -> Text {
    match faults {
        [] => Text::new("No faults", "无故障"),
        [one] => words.fault(one),
        [one, then] => {
            let one = words.fault(one);
            let then = words.fault(then);
            say!("{one}; {then}", "{}；{}", one.zh, then.zh)
        }
        several => {
            let count = several.len();
            say!("{count} faults", "{count} 个故障")
        }
    }
}

/// A parameter with a value, as the settings form shows them: “Lease: 60 s”.
pub fn setting(protocol: &dyn Protocol, key: &str, value: &str) -> Text {
    let Some(parameter) = protocol.parameters().iter().find(|parameter| parameter.key == key) else {
        return say!("{key}={value}", "{key}={value}");
    };
    let value = match parameter.parse(value) {
        Ok(Value::Choice(key)) => choice_name(parameter, key),
        Ok(Value::Time(time)) => {
            let time = span(time);
            say!("{time}", "{time}")
        }
        _ => say!("{value}", "{value}"),
    };
    let name = &parameter.name;
    say!("{name}: {value}", "{}：{}", name.zh, value.zh)
}

/// Why a parameter's control is disabled: it has no effect, or every other choice would be refused.
pub fn why_disabled(scenario: &Scenario, parameter: &Parameter) -> Option<Text> {
    let Scenario { protocol, values, .. } = scenario;
    if !protocol.applies(values, parameter.key) {
        return Some(Text::new("No effect with the current settings.", "在当前参数下不起作用。"));
    }
    let ParameterKind::Choice(choices) = parameter.kind else { return None };
    let mut refusal = None;
    for value in choices.iter().map(|choice| Value::Choice(choice.key)) {
        if values.get(parameter.key) != Some(value) {
            let mut changed = values.clone();
            changed.set(parameter.key, value);
            refusal = refusal.or(Some(protocol.conflict(&changed)?));
        }
    }
    refusal.map(|why| with_labels(*protocol, &why))
}

fn choice_name(parameter: &Parameter, key: &'static str) -> Text {
    let ParameterKind::Choice(choices) = &parameter.kind else { return Text::same(key) };
    choices.iter().find(|choice| choice.key == key).map_or(Text::same(key), |choice| choice.name.clone())
}

/// Replaces link notation in a reason (`style=orchestrated`) with the form's labels.
fn with_labels(protocol: &dyn Protocol, why: &Text) -> Text {
    let is_notation = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit() || "-=".contains(letter);
    let mut labelled = why.clone();
    for written in why.en.split(|letter| !is_notation(letter)) {
        let Some((key, value)) = written.split_once('=') else { continue };
        let words = setting(protocol, key, value);
        labelled.en = labelled.en.replace(written, &format!("“{}”", words.en)).into();
        labelled.zh = labelled.zh.replace(written, &format!("“{}”", words.zh)).into();
    }
    labelled
}

fn missing_fault() -> Text {
    Text::new("That fault is no longer in the list.", "该故障已不在列表中。")
}
