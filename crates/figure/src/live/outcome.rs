//! How a try ends: the state of its lesson's property, or the peak of its measure.

use super::status::violations;
use crate::ShownRun;
use crate::load::Load;
use crate::ownership::Ownership;
use faultline_check::{Property, PropertyKind, Verdict};
use faultline_protocol::sandbox::{Lesson, TryKind};
use faultline_scenario::run::PropertyVerdict;
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use faultline_text::Text;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Grade {
    Good,
    Bad,
    /// Something fails, but as the price of a design and not as a bug.
    TradeOff,
}

#[derive(Clone)]
#[non_exhaustive]
pub struct Outcome {
    pub grade: Grade,
    pub headline: Text,
    /// The property that fails: the lesson's own, or one that a fix leaves violated.
    pub failure: Option<&'static Property>,
    pub focus: Option<NodeId>,
}

impl Outcome {
    /// `None` if the run does not check the lesson's property.
    pub(super) fn of(run: &ShownRun, lesson: Lesson, now: Instant) -> Option<Outcome> {
        let event = run.trace.event_at(now);
        let (holds, headline, property) = match lesson.property {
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

        let (grade, failure) = match lesson.kind {
            TryKind::Fix if holds => {
                (Grade::Good, violations(run).find(|(at, _)| *at <= event).map(|(_, property)| property))
            }
            _ if holds => (Grade::Good, None),
            TryKind::Other => (Grade::TradeOff, property),
            _ => (Grade::Bad, property),
        };
        Some(Outcome { grade, headline, failure, focus: lesson.focus.and_then(|id| run.topology.named(id)) })
    }
}

/// The peak of a sandbox's measure, or else the violation of the lesson's property. A wait that never ends has none.
pub(super) fn worst_moment(run: &ShownRun, lesson: Lesson, from: Instant, to: Instant) -> Option<Instant> {
    if let Some(load) = load(run) {
        return load.worst_moment(from, to);
    }

    let (event, _) = violations(run).find(|(_, property)| Some(property.id) == lesson.property)?;
    Some(run.trace.event(event).at).filter(|at| (from..=to).contains(at))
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
