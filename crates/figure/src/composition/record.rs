//! A try from what its author has played: each input of the run becomes a step.

use super::Entry;
use super::change::query;
use crate::ShownRun;
use crate::live::{Pace, Status, halfway, violations};
use faultline_protocol::Values;
use faultline_scenario::notation::Notation;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::{Instant, Span};

#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    pub(super) entry: Entry,
    /// The settings when the recording began.
    pub(super) values_before: Values,
}

impl Recording {
    /// Of the inputs until `now`. The run decides what kind of try that is.
    pub fn of(run: &ShownRun, values_before: Values, now: Instant) -> Recording {
        let given = super::blank(&run.scenario).faults;
        let faults = run.scenario.faults.iter().filter(|fault| !given.contains(fault));
        let mut inputs: Vec<_> = faults.filter_map(|fault| Some((time_of(run, fault)?, fault))).collect();
        sort_by_key(&mut inputs, |(at, _)| *at);

        let mut since = run.warmed_up();
        let mut steps = Vec::new();
        for (at, fault) in &inputs {
            let mut step = vec![Entry::of_word("wait", at.since(since))];
            step.extend(deed(run, fault));
            steps.push(Entry::of_entries("", step));
            since = since.max(*at);
        }

        // A violation ends the try, whenever its author has stopped. A fix then ends at that moment too, with the response in flight.
        let asked = run.asked().map(|asked| asked.property.id);
        let violation = violations(run).min_by_key(|(event, property)| (Some(property.id) != asked, *event));
        let end = violation.map(|(event, _)| run.trace.event(event).at).filter(|at| *at >= since);
        let end = end.map_or(now, |at| at + Span::micros(run.topology.base_latency.as_micros() / 2));
        let has_only_operations = inputs.iter().all(|(_, fault)| matches!(fault, Fault::CustomFault { .. }));
        let failure = match Status::of(run, &Pace::of(run), run.len().saturating_sub(1)) {
            Status::Stuck(property) if violation.is_none() => Some(property),
            _ => violation.map(|(_, property)| property),
        };
        let kind = match failure {
            Some(_) => "break",
            None if has_only_operations => "work",
            None => "recover",
        };

        let mut entry = vec![Entry::of_word("kind", kind)];
        let mut settings = Vec::new();
        for key in run.scenario.protocol.parameters().iter().map(|parameter| parameter.key) {
            let value = run.scenario.values.get(key).filter(|value| Some(*value) != values_before.get(key));
            settings.extend(value.map(|value| (key, value)));
        }
        if !settings.is_empty() {
            entry.push(query("set", &settings));
        }
        entry.push(Entry::of_word("ends", end.since(since).max(Span::micros(1))));
        entry.extend(failure.map(|property| property.id).or(asked).map(|id| Entry::of_word("about", id)));
        if let Some((event, _)) = violation {
            entry.push(Entry::of_word("focus", run.topology.name(run.trace.event(event).node)));
        }
        if kind == "recover" {
            entry.push(Entry::of_entries("fails", Vec::new()));
        }
        entry.push(Entry::of_entries("step", steps));
        Recording { entry: Entry::of_entries("", entry), values_before }
    }
}

/// When a fault is injected, or halfway along the message that it hits.
pub(super) fn time_of(run: &ShownRun, fault: &Fault) -> Option<Instant> {
    if let Some(name) = fault.message() {
        return Some(halfway(run, run.trace.messages.iter().find(|message| message.name == name)?));
    }
    if let Some(InjectionPoint::At(at)) = fault.injection_point() {
        return Some(at);
    }
    let index = run.scenario.faults.iter().position(|own| own == fault)?;
    Some(run.trace.steps[*run.trace.injected.get(index)?.first()? as usize].at)
}

pub(super) fn deed(run: &ShownRun, fault: &Fault) -> Vec<Entry> {
    let at_node = |key, node| Entry::of_word(key, run.topology.name(node));
    let injected = || vec![Entry::of_word("inject", Notation::new(run.scenario.protocol, &run.topology).write(fault))];
    match fault {
        _ if !matches!(fault.injection_point(), Some(InjectionPoint::At(_))) => injected(),
        Fault::Crash { node, .. } => vec![at_node("crash", *node)],
        Fault::Restart { node, .. } => vec![at_node("restart", *node)],
        Fault::Pause { node, lasting, .. } => vec![at_node("pause", *node), Entry::of_word("for", lasting)],
        Fault::CustomFault { node, key, arguments, .. } => {
            let arguments: String = arguments.iter().map(|argument| format!(".{argument}")).collect();
            vec![Entry::of_word("do", format!("{}:{key}{arguments}", run.topology.name(*node)))]
        }
        _ => injected(),
    }
}
