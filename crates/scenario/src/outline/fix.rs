//! The switch that a program's author offers as its fix, if a further run confirms that it prevents the failure.

use super::order::{Item, Part, numbered};
use super::{Source, branches, causes, code};
use crate::run::{Run, Scene};
use crate::untriggered::untriggered;
use crate::variants;
use faultline_check::Verdict;
use faultline_protocol::{Parameter, Value};
use faultline_sim::payload::Tone;
use faultline_sim::trace::{EventIndex, MessageIndex};
use faultline_text::{Text, say};

/// Each takes a run.
const SWITCHES_MAX: usize = 3;
const PREFIXES: [&str; 3] = ["Fix:", "修复：", "修复:"];

#[derive(Debug)]
pub(super) struct Fix {
    description: String,
    /// The first event that goes differently with it, if that follows a fault and reads its switch.
    pub mistake: Option<EventIndex>,
}

impl Fix {
    /// "Fix: send the bank an idempotency key".
    pub fn sentence(&self, source: Source, parts: &[Part]) -> Text {
        let description = &self.description;
        match self.position(source, parts).map(|position| numbered(&parts[..=position]).len()) {
            Some(step) => say!("Fix for step {step}: {description}", "修复第 {step} 步：{description}"),
            None => say!("Fix: {description}", "修复：{description}"),
        }
    }

    /// The part that shows its mistake. A handler that only makes the next call is shown by that.
    pub fn position(&self, source: Source, parts: &[Part]) -> Option<usize> {
        // If a later call of the same method does the harm, the fix has only prepared for that.
        let call_at = |event| {
            let name = source.message(source.handled(event)?).name;
            Some((name.to, name.kind))
        };
        let first = self.mistake?;
        let repeat =
            source.invariant_violation().filter(|it| call_at(first).is_some() && call_at(*it) == call_at(first));
        let event = source.trigger_at_node(repeat.unwrap_or(first));

        let is_call = |it: &MessageIndex| source.message(*it).payload.tone() == Tone::Request;
        let call = source.sent_in(event..event + 1).find(is_call).filter(|_| !source.assigns(event));
        let of_call = call.and_then(|call| parts.iter().position(|part| part.items.contains(&Item::Send(call))));
        of_call.or_else(|| parts.iter().position(|part| part.shows(source, event)))
    }
}

pub(super) fn confirmed(run: &Run) -> Option<Fix> {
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
        prevents.then(|| Fix { description: description.to_owned(), mistake: mistake(run, &fixed, switch) })
    })
}

/// Before any fault, a fix only prepares for one, and the first step that it changes need not be one that matters.
fn mistake(run: &Run, fixed: &Run, switch: &Parameter) -> Option<EventIndex> {
    let steps = |run: &Run, scene: &Scene| run.trace.steps_of(scene.event).len();
    let mut pairs = run.scenes().zip(fixed.scenes()).take(branches::EVENTS_MAX as usize);
    let (scene, _) = pairs.find(|(own, other)| {
        own.narration != other.narration || own.cards != other.cards || steps(run, own) != steps(fixed, other)
    })?;

    let lines = branches::lines(run);
    let mut ran = branches::marks(&scene)?.ran.iter().filter_map(|line| code::line(&lines, *line));
    let reads_switch = ran.any(|code| code::names(code).any(|name| name == switch.name.en));
    let follows_fault = run.trace.struck.iter().flatten().any(|step| run.trace.event_of(*step) < scene.event);
    (reads_switch && follows_fault).then_some(scene.event)
}

/// Any other switch may only turn the workload off.
fn description(switch: &Parameter) -> Option<&str> {
    let comment = &*switch.help.en;
    let marked = PREFIXES.iter().find_map(|prefix| comment.strip_prefix(prefix));
    marked.or((switch.key == "fix").then_some(comment)).map(str::trim).filter(|words| !words.is_empty())
}
