//! When the [guided runs](super::sampler::Guided) are due, and what the other stages hand to them.

use super::candidate::Candidate;
use super::exceptions::Stated;
use super::execution::Execution;
use super::races::are_only_races;
use super::sampler::Focus;
use super::search::{RUN_OVERHEAD_STEPS, Search};
use faultline_check::PropertyKind;
use faultline_sim::fault::FAULTS_MAX;

/// Even if the other timed runs have used up the budget, these get one part in this many of it.
const SHARE_MIN: u64 = 4;

impl Search {
    /// What to aim at, if a proof leaves anything out and there is budget left.
    ///
    /// A program's proof for fewer faults than assumed counts too, so that assuming more does not lose these runs.
    pub(super) fn wanted_focus(&self) -> Option<Focus> {
        let steps_max = self.request.steps_max;
        if !self.guided.has_more() || (self.steps() >= steps_max && self.spent.guided >= steps_max / SHARE_MIN) {
            return None;
        }

        let mut proofs = Vec::new();
        for (index, (property, finding)) in self.setup.properties.iter().zip(&self.findings.0).enumerate() {
            if property.kind != PropertyKind::Sometimes && !finding.is_settled() {
                proofs.extend(self.stated_proof(index));
            }
        }
        let assumed = self.setup.space.budget.in_all();
        proofs.retain(|proof| self.setup.is_program() || matches!(proof, Stated::Timed(it) if it.faults == assumed));

        let exceptions = self.exceptions(&proofs);
        (!exceptions.is_empty()).then(|| Focus { races: exceptions.has_races, drift: exceptions.has_drift() })
    }

    pub(super) fn run_guided(&mut self, focus: Focus) {
        let scope = self.planner.scope;
        let candidate = self.guided.next(&self.sampler, &self.setup, scope, &self.durations, focus);
        let Some(candidate) = candidate.filter(|it| it.faults.len() <= FAULTS_MAX) else {
            self.spent.guided += RUN_OVERHEAD_STEPS;
            return;
        };

        let (run, steps) = self.execute(&candidate, &self.findings.unsettled());
        self.spent.guided += steps;

        // Other times can put a restart before its crash, or a timer inside a preemption.
        let counts = run.unended.is_none() && are_only_races(&self.setup, &candidate.faults, &run);
        if let Some(is_new) = self.guided.learn(&self.setup, scope, &candidate, &run, counts) {
            self.spent.guided += self.findings.examine(&self.setup, scope, &candidate.faults, &run, is_new);
            self.note_sample(candidate, &run, is_new);
        }
    }

    /// Takes in a run inside the assumptions. One with a known behaviour shows nothing new.
    pub(super) fn note_behaviour(&mut self, candidate: &Candidate, run: &Execution, is_new: bool) {
        if !is_new {
            return;
        }

        self.exposure.learn(&self.setup, run);
        if self.is_checkable && self.spent.guided == 0 && run.unended.is_none() {
            self.guided.keep(&self.setup, self.planner.scope, candidate, run);
        }
    }
}
