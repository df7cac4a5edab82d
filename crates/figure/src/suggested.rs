//! The fault that a suggestion adds to a run, and whether the run has it already.
//!
//! `holder` or `leader` in place of a node is whichever has that role at the fault's time. If none has it then, the fault
//! follows the next grant or election.

use crate::ShownRun;
use crate::story::BandSpan;
use faultline_protocol::card::BandKind;
use faultline_scenario::notation::Notation;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::show::ConditionKind;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{NodeId, Stretch, StretchKind};

const ROLES: [(&str, BandKind); 2] = [("holder", BandKind::Held), ("leader", BandKind::Leader)];
/// A fault that follows a grant comes this much later, or halfway through a shorter tenure.
const DELAY_MAX: Span = Span::millis(500);

/// `None` if the text is invalid for this run, or no node ever has its role.
pub fn fault(run: &ShownRun, text: &str, now: Instant) -> Option<Fault> {
    let notation = Notation::new(run.scenario.protocol, &run.topology).with_now(now);
    let Some((_, role)) = role_in(text) else { return notation.fault(text).ok() };

    let time = text.split_once('@')?.1.split(['+', '-']).next()?;
    let any = notation.fault(&format!("crash={}@{time}", run.topology.name(NodeId(0)))).ok()?;
    let InjectionPoint::At(wanted) = any.injection_point()? else { return None };

    let (node, at) = tenant(run, role, wanted)?;
    notation.fault(&with_node(text, run.topology.name(node))).ok()?.at_point(InjectionPoint::At(at))
}

/// Whether the fault with this index is one that the text stands for. Its `now` may have been any time.
pub fn is_instance(run: &ShownRun, text: &str, index: usize) -> bool {
    let Some(fault) = run.scenario.faults.get(index) else { return false };
    let notation = Notation::new(run.scenario.protocol, &run.topology);
    let Some(point @ InjectionPoint::At(at)) = fault.injection_point() else {
        return notation.fault(text).is_ok_and(|own| own == *fault);
    };
    let notation = notation.with_now(at);
    let Some((_, role)) = role_in(text) else { return notation.fault(text).is_ok_and(|own| own == *fault) };

    let spans = run.story().bands.iter().filter(|span| span.band.kind == role);
    spans.filter(|span| span.from <= at && span.to.is_none_or(|to| at <= to)).any(|span| {
        let own = notation.fault(&with_node(text, run.topology.name(span.node))).ok();
        own.and_then(|own| own.at_point(point)).as_ref() == Some(fault)
    })
}

/// Whether one more fault could apply, as far as the run shows without another simulation.
pub fn may_apply(run: &ShownRun, fault: &Fault) -> bool {
    let faults = &run.scenario.faults;
    if faults.contains(fault) {
        return false;
    }
    let Some(InjectionPoint::At(at)) = fault.injection_point() else { return true };

    match fault {
        // It must not take the place of a later crash or restart, which would then never trigger.
        Fault::Crash { node, .. } | Fault::PowerLoss { node, .. } => {
            outages(run, *node).all(|(_, to)| to.is_some_and(|to| to <= at))
        }
        Fault::Restart { node, .. } => outages(run, *node).any(|(from, to)| from <= at && to.is_none()),
        Fault::Pause { node, .. } => !outages(run, *node).any(|(from, to)| from < at && to.is_none_or(|to| at < to)),
        Fault::Partition { groups, .. } => !faults.iter().any(|other| match other {
            Fault::Partition { groups: own, one_way: false, at: from, lasting } => {
                own == groups && *from <= at && lasting.is_none_or(|lasting| at < *from + lasting)
            }
            _ => false,
        }),
        _ => true,
    }
}

/// When a node goes down, and when it is restarted.
fn outages(run: &ShownRun, node: NodeId) -> impl Iterator<Item = (Instant, Option<Instant>)> {
    let time = |event| run.trace.event(event).at;
    let down = run.trace.stretches.iter().filter(move |it| it.node == node && it.what == StretchKind::Down);
    down.map(move |outage| (time(outage.from), outage.to.map(time)))
}

/// The text with a node in place of its role, if it has one.
pub fn with_node(text: &str, node: &str) -> String {
    match role_in(text) {
        Some((word, _)) => text.replacen(word, node, 1),
        None => text.to_owned(),
    }
}

fn role_in(text: &str) -> Option<(&'static str, BandKind)> {
    let target = text.split(['=', '@', '/']).nth(1)?;
    ROLES.into_iter().find(|(word, _)| *word == target)
}

/// The running node that has a role at this time, or else the next one to get it, with a time at which it has it.
fn tenant(run: &ShownRun, role: BandKind, wanted: Instant) -> Option<(NodeId, Instant)> {
    let mut current = None;
    for span in run.story().bands.iter().filter(|span| span.band.kind == role) {
        // A lock's service has such a band too.
        if role == BandKind::Held && !run.trace.stretches.iter().any(|it| it.node == span.node && holds(it)) {
            continue;
        }

        let to = end_of(run, span);
        let from = latest_fault(run, span.node, to).max(span.from);
        // Of two leaders, the later one is the real one.
        if from < wanted && wanted < to {
            current = Some((span.node, wanted));
        } else if wanted <= from && from < to && current.is_none() {
            let at = from + Span::micros(to.since(from).as_micros() / 2).min(DELAY_MAX);
            let whole_millis = Instant::from_micros(at.as_micros() / 1_000 * 1_000);
            return Some((span.node, if whole_millis > from { whole_millis } else { at }));
        }
    }
    current
}

/// A node's own faults before an instant come first, or they would no longer trigger.
fn latest_fault(run: &ShownRun, node: NodeId, before: Instant) -> Instant {
    let mut latest = Instant::START;
    for (fault, steps) in run.scenario.faults.iter().zip(&run.trace.injected) {
        let Some(step) = steps.first() else { continue };
        let at = run.trace.steps[*step as usize].at;
        if fault.node() == Some(node) && at < before {
            latest = latest.max(at);
        }
    }
    latest
}

fn holds(stretch: &Stretch) -> bool {
    matches!(&stretch.what, StretchKind::Condition(condition) if condition.kind == ConditionKind::Holds)
}

/// When a band's node loses its role, or is down or paused.
fn end_of(run: &ShownRun, span: &BandSpan) -> Instant {
    // The same role may go on under another label.
    let mut end = span.to;
    for next in run.story().bands.iter().filter(|it| it.node == span.node && it.band.kind == span.band.kind) {
        if Some(next.from) == end {
            end = next.to;
        }
    }

    let mut end = end.unwrap_or(Instant::START + run.scenario.until);
    for outage in run.trace.stretches.iter().filter(|it| it.node == span.node) {
        if matches!(outage.what, StretchKind::Down | StretchKind::Paused) && outage.to.is_none_or(|to| to > span.event)
        {
            end = end.min(run.trace.event(outage.from).at);
        }
    }
    end
}
