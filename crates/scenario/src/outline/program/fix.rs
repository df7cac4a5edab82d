//! The switch that a program's author offers as its fix, if a further run confirms that it prevents the failure.

use super::causes;
use super::mistake::{self, Mistake};
use crate::outline::Source;
use crate::untriggered::untriggered;
use crate::variants;
use faultline_check::Verdict;
use faultline_protocol::{Parameter, Value};
use faultline_text::{Text, say};

/// Each takes a run.
const SWITCHES_MAX: usize = 3;
const PREFIXES: [&str; 3] = ["Fix:", "修复：", "修复:"];

#[derive(Debug)]
pub(super) struct Fix {
    description: String,
    pub mistake: Option<Mistake>,
}

impl Fix {
    pub fn sentence(&self) -> Text {
        let description = &self.description;
        say!("Fix: {description}", "修复：{description}")
    }
}

pub(super) fn confirmed(source: Source) -> Option<Fix> {
    let run = source.run;
    let scenario = &run.scenario;
    // A fixed interleaving fits no other design.
    if scenario.schedule.is_some() {
        return None;
    }

    let is_off = |switch: &&Parameter| scenario.values.get(switch.key) == Some(Value::Choice("off"));
    let switches = scenario.protocol.parameters().iter().filter(is_off);
    let offered = switches.filter_map(|switch| Some((switch.parse("on").ok()?, switch, description(switch)?)));

    offered.take(SWITCHES_MAX).find_map(|(on, switch, description)| {
        let mut values = scenario.values.clone();
        values.set(switch.key, on);

        let is_valid = scenario.protocol.conflict(&values).is_none();
        let fixed = is_valid.then(|| causes::bounded(variants::with_values(run, values)))?;
        let has_violation = fixed.verdicts.iter().any(|it| matches!(it.verdict, Verdict::Violated { .. }));
        let has_faults = fixed.scenario.faults.len() == scenario.faults.len() && untriggered(&fixed).next().is_none();
        let prevents = has_faults && !has_violation && causes::holds_in(run, &fixed);
        prevents
            .then(|| Fix { description: description.to_owned(), mistake: mistake::of(source, &fixed, &switch.name.en) })
    })
}

/// Any other switch may only turn the workload off.
fn description(switch: &Parameter) -> Option<&str> {
    let comment = &*switch.help.en;
    let marked = PREFIXES.iter().find_map(|prefix| comment.strip_prefix(prefix));
    marked.or((switch.key == "fix").then_some(comment)).map(str::trim).filter(|words| !words.is_empty())
}
