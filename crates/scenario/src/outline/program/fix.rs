//! The switch that a program's author offers as its fix, if a further run confirms that it prevents the failure.

use super::causes;
use crate::outline::Source;
use crate::run::{Run, Scene};
use crate::untriggered::untriggered;
use crate::variants;
use faultline_check::Verdict;
use faultline_protocol::{Parameter, Value};
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};

/// Each takes a run.
const SWITCHES_MAX: usize = 3;
/// How many events of the two runs are compared. A scene evaluates every property.
const COMPARED_EVENTS_MAX: usize = 200;
const PREFIXES: [&str; 3] = ["Fix:", "修复：", "修复:"];

#[derive(Debug)]
pub(super) struct Fix {
    description: String,
    /// The first event that goes differently with it, if that reads its switch and follows all faults.
    pub mistake: Option<EventIndex>,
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
        prevents.then(|| Fix { description: description.to_owned(), mistake: mistake(source, &fixed, switch) })
    })
}

/// Before a fault, a fix only prepares for it, and the first step that it changes need not be one that matters.
fn mistake(source: Source, fixed: &Run, switch: &Parameter) -> Option<EventIndex> {
    let run = source.run;
    let steps = |run: &Run, scene: &Scene| run.trace.steps_of(scene.event).len();
    let mut pairs = run.scenes().zip(fixed.scenes()).take(COMPARED_EVENTS_MAX);
    let (scene, _) = pairs.find(|(own, other)| {
        own.narration != other.narration || own.cards != other.cards || steps(run, own) != steps(fixed, other)
    })?;

    let event = source.trigger_at_node(scene.event);
    let reads_switch =
        |event| source.activity(event).is_some_and(|it| it.constants.iter().any(|name| *name == switch.name.en));
    let faults = run.scenario.faults.iter().zip(&run.trace.struck).filter(|(fault, _)| causes::is_harmful(run, fault));
    let last_fault = faults.filter_map(|(_, steps)| steps.first()).map(|step| run.trace.event_of(*step)).max()?;

    // If the same lines run again later, the first time has only prepared for that.
    let lines = |event| Some(&source.activity(event)?.report.as_ref()?.lines);
    let recurs =
        (event + 1..=source.last).any(|later| source.trigger_at_node(later) == later && lines(later) == lines(event));
    (reads_switch(event) && last_fault <= event && !recurs).then_some(event)
}

/// Any other switch may only turn the workload off.
fn description(switch: &Parameter) -> Option<&str> {
    let comment = &*switch.help.en;
    let marked = PREFIXES.iter().find_map(|prefix| comment.strip_prefix(prefix));
    marked.or((switch.key == "fix").then_some(comment)).map(str::trim).filter(|words| !words.is_empty())
}
