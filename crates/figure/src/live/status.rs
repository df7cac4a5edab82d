//! The verdict at the playhead. It reveals no violation that is still to come.

use super::{Pace, horizon, last_fault};
use crate::ShownRun;
use faultline_check::{Property, PropertyKind, Verdict};
use faultline_sim::fault::FAULTS_MAX;
use faultline_sim::trace::EventIndex;
use faultline_text::Text;

#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Status {
    Healthy,
    /// A liveness property is pending, and stays so as far as the run is simulated.
    Stuck(&'static Property),
    /// The harm that the run is about, once it is done, and otherwise the latest violation.
    Violated(&'static Property),
    /// The run takes no more events or no more input.
    AtLimit,
}

impl Status {
    pub fn of(run: &ShownRun, pace: &Pace, event: EventIndex) -> Status {
        let last_fault = last_fault(run);
        let is_full = run.scenario.faults.len() >= FAULTS_MAX && event >= last_fault;
        let is_exhausted = horizon::is_exhausted(run, event);

        let about = run.scenario.about.as_ref().map(|about| about.property);
        let known = violations(run).rev().filter(|(at, _)| *at <= event);
        let latest = known.max_by_key(|(at, property)| (Some(property.id) == about, *at));

        // A sandbox that stops must say why. Any other run is there for its verdict.
        let has_stopped = is_exhausted && run.scenario.values.is_sandbox();
        if !has_stopped && let Some((_, property)) = latest {
            return Status::Violated(property);
        }
        if is_full || is_exhausted {
            return Status::AtLimit;
        }

        let known_from = if run.is_open_ended() { last_fault } else { pace.last_novelty() };
        for result in run.asked().into_iter().chain(&run.verdicts) {
            let since = result.turns.last().map_or(known_from, |turn| known_from.max(*turn));
            if result.property.kind == PropertyKind::Eventually && result.verdict != Verdict::Holds && since <= event {
                return Status::Stuck(result.property);
            }
        }
        Status::Healthy
    }

    pub fn text(self) -> Text {
        match self {
            Status::Healthy => Text::new("No violation so far", "目前一切正常"),
            Status::Stuck(property) => property.text.so_far.clone(),
            Status::Violated(property) => property.text.broken.clone(),
            Status::AtLimit => Text::new("This run has reached its length limit.", "本次运行已达到长度上限。"),
        }
    }
}

/// The violations with their events. While the user can still restart a node or retry, no wait is final.
pub fn violations(run: &ShownRun) -> impl DoubleEndedIterator<Item = (EventIndex, &'static Property)> {
    let is_open_ended = run.is_open_ended();
    let results = run.verdicts.iter().filter(move |it| it.property.kind == PropertyKind::Always || !is_open_ended);
    results.filter_map(|result| match result.verdict {
        Verdict::Violated { at, .. } => Some((at, result.property)),
        _ => None,
    })
}
