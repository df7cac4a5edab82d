//! User-facing summaries of a search: statistics, fault descriptions and counterexample links.

use super::{Budget, Counterexample, FaultInjectionReport};
use crate::Request;
use faultline_protocol::parameter::{Choice, Parameter, Value};
use faultline_protocol::{Family, Protocol};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::{Catalogue, Listed};
use faultline_scenario::link::Link;
use faultline_scenario::notation::Notation;
use faultline_scenario::words::Words;
use faultline_sim::fault_kind::FaultKind;
use faultline_text::Text;
use faultline_text::say;
use faultline_text::{counted, grouped};

/// The kinds of faults that a search may inject in a protocol's runs: custom faults only where it declares some.
pub fn kinds_of(protocol: &'static dyn Protocol) -> impl Iterator<Item = FaultKind> {
    let has_custom_faults = !protocol.custom_faults().is_empty();
    FaultKind::ALL.into_iter().filter(move |kind| has_custom_faults || *kind != FaultKind::CustomFault)
}

/// Describes faults given in link syntax, skipping any that do not parse.
pub fn in_words(written: &[String], scenario: &Scenario) -> Vec<Text> {
    let topology = scenario.protocol.topology(&scenario.values);
    let notation = Notation::new(scenario.protocol, &topology);
    let words = Words::new(scenario.protocol, &topology);
    written.iter().filter_map(|fault| Some(words.fault(&notation.fault(fault).ok()?))).collect()
}

/// The fault kinds for a mistake that no scenario demonstrates.
const MISTAKE_KINDS: [FaultKind; 4] = [FaultKind::Crash, FaultKind::Restart, FaultKind::Drop, FaultKind::Delay];

/// The number of faults per run for such a mistake.
const MISTAKE_FAULTS: u8 = 2;

/// The scenario that shows a mistake among the fewest servers.
fn shown(catalogue: Catalogue, protocol: &dyn Protocol, parameter: &Parameter, mistake: &Choice) -> Option<Listed> {
    let is_checked = |listed: &Listed| mistake.breaks.is_none_or(|id| listed.scenario().property(id).is_ok());
    let shows =
        |listed: &Listed| listed.scenario_spec.parameters.contains(&(parameter.key, mistake.key)) && is_checked(listed);
    // Prefer a scenario with only this mistake: another one might cause the violation.
    let mistakes = |listed: &Listed| {
        let is_mistake = |(key, value): &&(&str, &str)| {
            let declared = protocol.parameters().iter().find(|declared| declared.key == *key);
            declared.is_some_and(|declared| declared.mistakes().any(|choice| choice.key == *value))
        };
        listed.scenario_spec.parameters.iter().filter(is_mistake).count()
    };
    catalogue.scenarios_in(protocol).filter(shows).min_by_key(|listed| (mistakes(listed), servers(listed)))
}

/// How many servers a scenario has, if that is a parameter.
fn servers(listed: &Listed) -> Option<u32> {
    match listed.scenario().values.get("servers")? {
        Value::Number(servers) => Some(servers),
        _ => None,
    }
}

impl Request {
    /// A fault-free scenario with a deliberate mistake, and the search that exposes it. The fault budget is that of the
    /// scenario that demonstrates the mistake. Random walks come first.
    pub fn of_mistake(
        catalogue: Catalogue,
        protocol: &'static dyn Protocol,
        parameter: &'static Parameter,
        mistake: &Choice,
    ) -> (Scenario, Request) {
        let shown = shown(catalogue, protocol, parameter, mistake);
        let mut scenario = shown.map_or_else(|| Scenario::of(protocol), |listed| listed.scenario());
        scenario.values.set(parameter.key, Value::Choice(mistake.key));
        scenario.schedule = None;

        let faults = std::mem::take(&mut scenario.faults);
        let budget = shown.and_then(|_| Budget::of_faults(&faults));
        let budget = budget.unwrap_or_else(|| Budget::up_to(MISTAKE_FAULTS, &MISTAKE_KINDS));

        let counted =
            budget.allowances().iter().map(|allowance| format!("{}={}", allowance.kind.key(), allowance.most));
        let request = Request {
            properties: mistake.breaks.iter().map(|id| (*id).to_owned()).collect(),
            faults: (budget.in_all() > 0).then(|| counted.collect::<Vec<_>>().join(",")),
            at_most: (!faults.is_empty()).then_some(budget.in_all()),
            walks_first: true,
            ..Request::of(&Link::of(scenario.clone()))
        };
        (scenario, request)
    }

    /// The recorded counterexample for a mistake and its caption, for when a short search finds none.
    pub fn recorded(
        catalogue: Catalogue,
        protocol: &dyn Protocol,
        parameter: &Parameter,
        mistake: &Choice,
    ) -> Option<(Text, Listed)> {
        let listed = shown(catalogue, protocol, parameter, mistake)?;

        // Spare servers do not count towards the cluster size.
        let has_spare = listed.scenario_spec.parameters.iter().any(|(key, _)| *key == "members");
        let words = if protocol.family() == Family::Consensus && servers(&listed) == Some(5) && !has_spare {
            Text::new(
                "This mistake only shows with five servers, so a ten-second search may miss it. See the recorded counterexample: ",
                "这个错误需要五台服务器才会暴露，十秒的搜索未必能找到。可以查看已有的反例：",
            )
        } else {
            Text::new("See the recorded counterexample: ", "可以查看已有的反例：")
        };
        Some((words, listed))
    }
}

impl Counterexample {
    /// The counterexample's link, paused at the violation, with the fault list open.
    pub fn opening(&self, catalogue: Catalogue) -> Option<Link> {
        let link = Link::read(&self.link, catalogue).ok()?;
        Some(Link { view: vec!["faults".to_owned()], ..link })
    }

    /// Whether it adds faults or a schedule to the original run.
    pub fn is_new(&self) -> bool {
        !self.added.is_empty() || self.order.is_some()
    }

    /// The counterexample's size, in a sentence.
    pub fn sentence(&self) -> Text {
        if let Some(events) = self.order {
            return say!(
                "An interleaving of {events} events triggers the violation",
                "{events} 个事件交错执行即可触发该问题"
            );
        }
        match self.added.len() {
            0 => Text::new("This run already violates the property", "这次运行本身已违反该性质"),
            1 => Text::new("One fault is enough", "一个故障即可触发"),
            count => say!(
                "{count} faults are enough; no violation was found with fewer faults of these kinds",
                "{count} 个故障即可触发；故障类型不变、数量更少时，未发现反例"
            ),
        }
    }
}

impl FaultInjectionReport {
    /// The first counterexample that adds to the original run.
    pub fn new_break(&self) -> Option<&Counterexample> {
        self.counterexamples.iter().find(|found| found.is_new())
    }

    /// The properties that the original run already violates.
    pub fn broken_already(&self) -> impl Iterator<Item = &str> {
        self.counterexamples.iter().filter(|found| !found.is_new()).map(|found| &found.property[..])
    }

    /// The summary of a cancelled search.
    pub fn stopped(&self) -> Text {
        let runs = grouped(self.runs);
        let counted = counted(self.runs, "run");
        let (nothing, nothing_zh) = if self.counterexamples.is_empty() {
            ("no violation", "未发现反例")
        } else {
            ("no further violation", "未发现其他违反")
        };

        match self.covered {
            None => say!("Incomplete: stopped after {counted}", "搜索未完成：已停止，共运行 {runs} 次"),
            Some(0) => say!(
                "Incomplete: stopped after {counted}; {nothing} so far, but not every single-fault case was tried",
                "搜索未完成：运行 {runs} 次后停止；目前{nothing_zh}，但尚未覆盖所有单故障场景"
            ),
            Some(covered) => say!(
                "Incomplete: stopped after {counted}; {nothing} so far, and every run with at most {covered} of these faults was tried",
                "搜索未完成：运行 {runs} 次后停止；目前{nothing_zh}，故障数不超过 {covered} 的情形已全部覆盖"
            ),
        }
    }

    /// Labelled statistics, given the elapsed time.
    pub fn figures(&self, took_micros: u64) -> [(Text, String); 5] {
        let per_second = u128::from(self.runs) * 1_000_000 / u128::from(took_micros.max(1));
        [
            (Text::new("Runs", "运行次数"), grouped(self.runs)),
            (Text::new("Runs per second", "每秒运行次数"), grouped(per_second as u64)),
            (Text::new("States", "状态数"), grouped(self.states)),
            (Text::new("Faults per run", "单次运行故障数"), self.depth.to_string()),
            (Text::new("Memory", "内存"), memory(self.memory_bytes)),
        ]
    }
}

/// An amount of memory, rounded up.
pub fn memory(bytes: u64) -> String {
    match bytes.div_ceil(1024) {
        kilobytes if kilobytes < 1024 => format!("{kilobytes} KB"),
        kilobytes => format!("{} MB", grouped(kilobytes.div_ceil(1024))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fault_injection::SearchStatus;
    use std::collections::BTreeSet;

    #[test]
    fn figures_are_formatted_and_never_divide_by_zero() {
        let report = FaultInjectionReport {
            status: SearchStatus::Searching,
            runs: 48_210,
            merged: 0,
            repeating: 0,
            cut: 0,
            open: BTreeSet::new(),
            candidates: 0,
            steps: 0,
            states: 7,
            depth: 2,
            covered: Some(1),
            memory_bytes: 1_500_000,
            trying: Vec::new(),
            sentence: Text::same(""),
            counterexamples: Vec::new(),
            at: (3, 0),
            found_at: Vec::new(),
            unreached: Vec::new(),
            verdicts: crate::Verdicts::default(),
        };
        let figures = report.figures(2_000_000).map(|(_, figure)| figure);
        assert_eq!(figures, ["48,210", "24,105", "7", "2", "2 MB"]);
        assert_eq!(report.figures(0)[0].1, "48,210");
        assert_eq!(memory(1_000), "1 KB");
        assert!(report.stopped().en.ends_with("every run with at most 1 of these faults was tried"));
    }
}
