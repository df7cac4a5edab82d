//! How a try ends: the state of its property, or the peak of its measure.

use super::status::violations;
use super::{Flight, Pace};
use crate::ShownRun;
use crate::composition::{Try, TryKind};
use crate::load::Load;
use crate::ownership::Ownership;
use faultline_check::{Property, PropertyKind, Verdict};
use faultline_scenario::run::PropertyVerdict;
use faultline_sim::time::Instant;
use faultline_sim::trace::{EventIndex, NodeId, StepKind};
use faultline_text::{Text, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Grade {
    Good,
    Bad,
    /// Something fails, but as the price of a design and not as a bug.
    TradeOff,
    /// Nothing fails, but the run is not the one that the try's author has described.
    Unconfirmed,
}

#[derive(Clone)]
#[non_exhaustive]
pub struct Outcome {
    pub grade: Grade,
    pub headline: Text,
    /// The property that fails: the try's own, or one that a fix leaves violated.
    pub failure: Option<&'static Property>,
    pub focus: Option<NodeId>,
    /// The messages that explain it.
    pub decisive: Vec<Flight>,
    /// Whether that is what the try's author has seen, as far as the try says.
    pub is_as_recorded: bool,
}

impl Outcome {
    /// A fix leads with what it has saved, and gives what still fails second.
    pub fn caveat(&self) -> Option<Text> {
        let broken = &self.failure.filter(|_| self.grade == Grade::Good)?.text.broken;
        Some(say!("Still: {broken}", "仍然存在：{}", broken.zh))
    }

    /// `None` if the run does not check the try's property.
    pub(super) fn of(run: &ShownRun, script: &Try, now: Instant) -> Option<Outcome> {
        let event = run.trace.event_at(now);
        let (holds, headline, property) = match script.property {
            Some(id) => {
                let result = verdict(run, id)?;
                let says = &result.property.text;
                let holds = holds_at(result, run, now);
                (holds, if holds { says.held.clone() } else { says.broken.clone() }, Some(result.property))
            }
            None => {
                let load = load(run)?;
                let peak = load.peak(Instant::START, now);
                (Some(peak) <= load.limit, load.headline(run, peak), None)
            }
        };

        let (grade, failure) = match script.kind {
            kind if holds && (kind == TryKind::Fix || run.composition().has_own_tries()) => {
                (Grade::Good, violations(run).find(|(at, _)| *at <= event).map(|(_, property)| property))
            }
            _ if holds => (Grade::Good, None),
            TryKind::Other => (Grade::TradeOff, property),
            _ => (Grade::Bad, property),
        };
        let has_held = match script.kind {
            TryKind::Other => script.fails.as_ref().zip(script.property).map(|(fails, id)| !fails.contains(&id)),
            kind => Some(kind != TryKind::Break),
        };
        let is_as_recorded = has_held.is_none_or(|has_held| has_held == holds);
        Some(Outcome {
            grade,
            headline,
            failure,
            is_as_recorded,
            decisive: script.decisive.iter().filter_map(|name| Flight::kept(run, name, event)).collect(),
            focus: script.focus.as_ref().and_then(|id| run.topology.named(id)),
        })
    }
}

/// The peak of a sandbox's measure, or else the violation of the try's property. A wait that never ends has none.
pub(super) fn worst_moment(run: &ShownRun, script: &Try, from: Instant, to: Instant) -> Option<Instant> {
    if let Some(load) = load(run) {
        return load.worst_moment(from, to);
    }

    first_violation(run, script).filter(|at| (from..=to).contains(at))
}

/// When the try's outcome is decided, if that is after `now`. A wait that has yet to begin is not over.
pub(super) fn decided(run: &ShownRun, pace: &Pace, script: &Try, now: Instant) -> Option<Instant> {
    let result = verdict(run, script.property?)?;
    if result.property.kind == PropertyKind::Always {
        return first_violation(run, script).filter(|at| *at > now);
    }

    // A system that only repeats itself may go on turning the property forever.
    let time = |event: &EventIndex| run.trace.event(*event).at;
    let latest = result.turns.iter().rfind(|turn| **turn <= pace.last_novelty());
    let mut at = latest.map_or(now, time).max(now);
    if holds_at(result, run, at) != (result.verdict == Verdict::Holds) {
        at = result.turns.iter().map(time).find(|turn| *turn > at).unwrap_or(at);
    }

    // A node shows what it has decided, such as a released lock, only once that is durable.
    let turned = result.turns.iter().map(time).rfind(|turn| *turn <= at);
    for step in &run.trace.steps {
        if matches!(step.kind, StepKind::Durable(record) if Some(run.trace.local(record).due) == turned) {
            at = at.max(step.at);
        }
    }
    (at > now).then_some(at)
}

fn first_violation(run: &ShownRun, script: &Try) -> Option<Instant> {
    let (event, _) = violations(run).find(|(_, property)| Some(property.id) == script.property)?;
    Some(run.trace.event(event).at)
}

fn verdict<'r>(run: &'r ShownRun, id: &str) -> Option<&'r PropertyVerdict> {
    run.verdicts.iter().find(|result| result.property.id == id)
}

fn holds_at(result: &PropertyVerdict, run: &ShownRun, now: Instant) -> bool {
    let event = run.trace.event_at(now);
    if result.property.kind == PropertyKind::Always {
        return !matches!(result.verdict, Verdict::Violated { at, .. } if at <= event);
    }
    let is_flipped = result.turns.partition_point(|turn| *turn <= event) % 2 == 1;
    result.property.is_so_at_first() != is_flipped
}

fn load(run: &ShownRun) -> Option<Load> {
    crate::load::traffic(run)?;
    let icons: Vec<_> = run.scene(0).cards.iter().map(|card| card.icon).collect();
    Load::of(run, &Ownership::of(run, &icons))
}
