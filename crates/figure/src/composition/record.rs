//! A try from what its author has played: each input of the run becomes a step.

use super::change::query;
use super::{Entry, inputs};
use crate::ShownRun;
use crate::live::{Pace, Status, halfway, is_refused, violations};
use faultline_protocol::Values;
use faultline_scenario::Scenario;
use faultline_scenario::notation::Notation;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::sorted::sort_by_key;
use faultline_sim::time::{Instant, Span};

#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    pub(super) entry: Entry,
    /// The settings and the inputs when the recording began.
    pub(super) values_before: Values,
    pub(super) inputs: Entry,
}

impl Recording {
    /// Of the inputs that `run` has beyond those of `start`, until `now`. The run decides what kind of try that is.
    pub fn of(run: &ShownRun, start: &Scenario, now: Instant) -> Recording {
        let mut settings = Vec::new();
        let mut given = start.clone();
        for key in run.scenario.protocol.parameters().iter().map(|parameter| parameter.key) {
            if let Some(value) = run.scenario.values.get(key).filter(|value| Some(*value) != start.values.get(key)) {
                settings.push((key, value));
                given.set(key, value);
            }
        }

        let mut deeds = Vec::new();
        let mut has_only_operations = true;
        for (index, fault) in run.scenario.faults.iter().enumerate() {
            if !given.faults.contains(fault) && !is_refused(run, index) {
                deeds.extend(healing(&given, fault).or_else(|| Some((time_of(run, fault)?, deed(run, fault)))));
                has_only_operations &= matches!(fault, Fault::CustomFault { .. });
            }
        }
        sort_by_key(&mut deeds, |(at, _)| *at);

        let mut since = run.composition().ready_at(&given);
        let mut steps = Vec::new();
        for (at, deed) in deeds {
            let mut step = vec![Entry::of_word("wait", at.since(since))];
            step.extend(deed);
            steps.push(Entry::of_entries("", step));
            since = since.max(at);
        }

        // A violation ends the try, whenever its author has stopped, with the response in flight.
        let asked = run.asked().map(|asked| asked.property.id);
        let violation = violations(run).min_by_key(|(event, property)| (Some(property.id) != asked, *event));
        let end = violation.map(|(event, _)| run.trace.event(event).at).filter(|at| *at >= since);
        let end = end.map_or(now, |at| at + Span::micros(run.topology.base_latency.as_micros() / 2));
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
        Recording {
            entry: Entry::of_entries("", entry),
            values_before: start.values.clone(),
            inputs: inputs::entry(start),
        }
    }
}

/// The step that has ended one of the partitions of `given`, if this fault is one of those.
fn healing(given: &Scenario, fault: &Fault) -> Option<(Instant, Vec<Entry>)> {
    let Fault::Partition { at, lasting: Some(lasting), .. } = fault else { return None };
    let is_given = given.faults.iter().any(|own| matches!(own, Fault::Partition { at: begun, .. } if begun == at));
    is_given.then(|| (*at + *lasting, vec![Entry::of_word("then", "heal")]))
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
