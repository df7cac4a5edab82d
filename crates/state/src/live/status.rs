//! The verdict at the playhead. It reveals no violation that is still to come.

use super::words;
use crate::PlayerState;
use faultline_check::{Property, PropertyKind, Verdict};
use faultline_scenario::live::Pace;
use faultline_scenario::run::PropertyVerdict;
use faultline_sim::fault::FAULTS_MAX;
use faultline_text::Text;

#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Status {
    Healthy,
    /// A liveness property is pending, and stays so as far as the run is simulated.
    Stuck(&'static Property),
    /// The latest violation.
    Violated(&'static Property),
    AtLimit,
}

impl Status {
    pub(super) fn of(player: &PlayerState, pace: &Pace) -> Status {
        let run = &player.run;
        let last_fault =
            run.trace.struck.iter().filter_map(|steps| steps.first()).max().map_or(0, |it| run.trace.event_of(*it));
        if player.is_out_of_events() || (run.scenario.faults.len() >= FAULTS_MAX && player.cursor >= last_fault) {
            return Status::AtLimit;
        }

        // In a sandbox, the user can still restart a node, so no wait is final.
        let is_final = |property: &Property| property.kind == PropertyKind::Always || !player.is_sandbox();
        let violations = run.verdicts.iter().filter_map(|result| match result.verdict {
            Verdict::Violated { at, .. } if at <= player.cursor && is_final(result.property) => {
                Some((at, result.property))
            }
            _ => None,
        });
        if let Some((_, property)) = violations.rev().max_by_key(|(at, _)| *at) {
            return Status::Violated(property);
        }

        let known_from = if player.is_sandbox() { last_fault } else { pace.last_novelty() };
        let is_stuck = |result: &&PropertyVerdict| {
            let since = result.turns.last().map_or(known_from, |turn| known_from.max(*turn));
            result.property.kind == PropertyKind::Eventually
                && result.verdict != Verdict::Holds
                && since <= player.cursor
        };
        run.asked()
            .into_iter()
            .chain(&run.verdicts)
            .find(is_stuck)
            .map_or(Status::Healthy, |it| Status::Stuck(it.property))
    }

    pub fn text(self) -> Text {
        match self {
            Status::Healthy => words::NO_VIOLATION,
            Status::Stuck(property) => property.says.so_far.clone(),
            Status::Violated(property) => property.says.broken.clone(),
            Status::AtLimit => words::AT_LIMIT,
        }
    }
}
