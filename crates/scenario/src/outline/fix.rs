//! The switch that a program's author offers as its fix, if a further run confirms that it prevents the failure.

use super::causes;
use crate::run::Run;
use crate::variants;
use faultline_protocol::{Parameter, Value};
use faultline_text::{Text, say};

/// Each takes a run.
const SWITCHES_MAX: usize = 3;
const PREFIXES: [&str; 3] = ["Fix:", "修复：", "修复:"];

/// "Fix: send the bank an idempotency key".
pub(super) fn confirmed(run: &Run) -> Option<Text> {
    let scenario = &run.scenario;
    // A fixed interleaving fits no other design.
    if scenario.schedule.is_some() {
        return None;
    }

    let is_off = |switch: &&Parameter| scenario.values.get(switch.key) == Some(Value::Choice("off"));
    let switches = scenario.protocol.parameters().iter().filter(is_off);
    let offered = switches.filter_map(|switch| Some((switch.parse("on").ok()?, switch.key, description(switch)?)));

    offered.take(SWITCHES_MAX).find_map(|(on, key, description)| {
        let mut values = scenario.values.clone();
        values.set(key, on);

        let is_valid = scenario.protocol.conflict(&values).is_none();
        let fixed = is_valid.then(|| causes::bounded(variants::with_values(run, values)))?;
        let prevents = fixed.failed().is_none() && causes::holds_in(run, &fixed);
        prevents.then(|| say!("Fix: {description}", "修复：{description}"))
    })
}

/// Any other switch may only turn the workload off.
fn description(switch: &Parameter) -> Option<&str> {
    let comment = &*switch.help.en;
    let marked = PREFIXES.iter().find_map(|prefix| comment.strip_prefix(prefix));
    marked.or((switch.key == "fix").then_some(comment)).map(str::trim).filter(|words| !words.is_empty())
}
