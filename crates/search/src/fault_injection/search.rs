//! The search loop: depth-first, with iterative deepening on the number of faults.

use super::branch::{Advance, Branch};
use super::injection_points::InjectionPoints;
use super::sharing;
use super::visited::{StateKey, Visited};
use super::{FaultInjectionReport, Progress, SearchParameters, SearchStatus, StopCondition};
use crate::counterexample::{Found, Trial};
use crate::cycles::is_between_instants;
use crate::watch::{Mark, Record, Watch};
use crate::{Effort, Verdicts};
use faultline_scenario::program::{Warning, warnings};
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::trace::Ending;
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// The estimated size of a branch, in bytes.
const BRANCH_BYTES: u64 = 16 * 1024;

/// See [`Progress::place`].
const FIRST_FAULT_SHIFT: u32 = 32;

/// A search in progress. [`Search::run_slice`] advances it in slices, so that its caller can report and cancel.
pub struct Search {
    parameters: SearchParameters,
    points: InjectionPoints,
    trial: Trial,
    /// The depth-first stack; the current run is last.
    branches: Vec<Branch>,
    record: Record,
    visited: Visited,
    /// Whether a state has the same future at whatever instant it is reached.
    is_time_invariant: bool,
    /// Whether every timer counts as active. Deadlines decide which actions a scenario can run ahead of their turn.
    keeps_deadlines: bool,
    /// For each property, whether it is still searched for.
    unsettled: Vec<bool>,
    found: Vec<Found>,
    /// The iteration (1 for no faults) and position of each counterexample.
    found_at: Vec<(u8, u64)>,
    /// How many steps had been taken at the latest counterexample.
    steps_at_violation: u64,
    progress: Progress,
    warnings: OnceLock<Vec<Warning>>,
}

impl Search {
    /// Caps the budget at the number of faults that the scenario can still hold.
    pub fn new(mut parameters: SearchParameters) -> Search {
        parameters.budget = parameters.budget.capped_at(FAULTS_MAX.saturating_sub(parameters.scenario.faults.len()));
        let protocol = parameters.scenario.protocol;
        let topology = protocol.topology(&parameters.scenario.values);
        let trial = Trial::new(&parameters, topology.clone());
        let points = InjectionPoints::new(
            protocol,
            topology,
            parameters.budget.clone(),
            parameters.scenario.until,
            parameters.to.unwrap_or(trial.until()),
        );

        // A drifting clock rounds its timers differently at different instants.
        let drifts = parameters.scenario.faults.iter().any(|fault| matches!(fault, Fault::ClockRate { .. }));

        let mut search = Search {
            unsettled: vec![true; parameters.properties.len()],
            branches: Vec::new(),
            record: Record::default(),
            visited: Visited::default(),
            is_time_invariant: !drifts && !protocol.depends_on_clocks(&parameters.scenario.values),
            keeps_deadlines: parameters.scenario.faults.iter().any(|fault| matches!(fault, Fault::First { .. })),
            found: Vec::new(),
            found_at: Vec::new(),
            steps_at_violation: 0,
            progress: Progress {
                status: SearchStatus::Searching,
                runs: 0,
                merged: 0,
                repeating: 0,
                cut: 0,
                open: BTreeSet::new(),
                candidates: 0,
                steps: 0,
                states: 0,
                depth: 0,
                place: 0,
                covered: None,
                trying: Vec::new(),
                memory_bytes: 0,
                not_replayed: 0,
            },
            trial,
            points,
            parameters,
            warnings: OnceLock::new(),
        };
        search.begin_iteration();
        search
    }

    /// The search's parameters.
    pub fn parameters(&self) -> &SearchParameters {
        &self.parameters
    }

    /// The minimal counterexamples so far, at most one per property.
    pub fn found(&self) -> &[Found] {
        &self.found
    }

    /// The iteration and position of each counterexample.
    pub fn found_at(&self) -> &[(u8, u64)] {
        &self.found_at
    }

    /// The number of runs started.
    pub fn runs(&self) -> u64 {
        self.progress.runs
    }

    pub fn progress(&self) -> Progress {
        let faults = self.branches.last().map_or(&[][..], |branch| branch.driver.faults());
        let trying = faults.get(self.parameters.scenario.faults.len()..).unwrap_or_default().to_vec();
        Progress { states: self.visited.len(), trying, memory_bytes: self.memory_bytes(), ..self.progress.clone() }
    }

    /// They take several runs to find and do not depend on the search, so all of its reports share them.
    pub(super) fn warnings(&self) -> Vec<Warning> {
        self.warnings.get_or_init(|| warnings(&self.parameters.scenario, false)).clone()
    }

    /// Searches to the end.
    pub fn finish(mut self) -> (Progress, Vec<Found>) {
        while self.run_slice(u32::MAX) == SearchStatus::Searching {}
        (self.progress(), self.found)
    }

    /// Advances by about this many steps of runs.
    pub fn run_slice(&mut self, steps: u32) -> SearchStatus {
        for _ in 0..steps {
            if self.progress.status != SearchStatus::Searching {
                break;
            }
            self.step();
        }
        self.progress.status
    }

    /// For tests of the pruning by inactive timers, which `keeps_deadlines` turns off: the states that the search passes,
    /// apart from their timers' deadlines, and its steps. `None` if it takes too many.
    pub fn reached_states(mut self, keeps_deadlines: bool, steps_max: u64) -> Option<(BTreeSet<u64>, u64)> {
        self.keeps_deadlines = keeps_deadlines;
        let mut states = BTreeSet::new();
        while self.run_slice(1) == SearchStatus::Searching {
            let branch = self.branches.last().filter(|branch| branch.untried.is_empty());
            let settled =
                branch.filter(|branch| is_between_instants(&branch.driver) && !branch.driver.is_awaiting_faults());
            states.extend(settled.map(Branch::shape_without_deadlines));
            if self.progress.steps > steps_max {
                return None;
            }
        }
        Some((states, self.progress.steps))
    }

    fn begin_iteration(&mut self) {
        let parameters = &self.parameters;
        let scenario = &parameters.scenario;
        let driver =
            Driver::new(self.trial.topology(), scenario.seed, &scenario.faults, self.trial.until(), Limits::default())
                .without_digest();
        let watch = Watch::new(&parameters.properties).branch(&self.unsettled);
        let left = self.points.budget.left(self.progress.depth);

        self.record.cut_back(Mark::default());
        self.branches.push(Branch::root(driver, watch, left));
        self.progress.runs += 1;
        self.progress.place = 0;
    }

    fn step(&mut self) {
        let level = self.branches.len();
        let Some(branch) = self.branches.last_mut() else {
            self.end_iteration();
            return;
        };

        // A run goes on only after all of its forks at this point have been searched.
        if let Some(candidate) = branch.untried.pop_front() {
            match level {
                1 => self.progress.place = ((self.progress.place >> FIRST_FAULT_SHIFT) + 1) << FIRST_FAULT_SHIFT,
                2 => self.progress.place += 1,
                _ => {}
            }

            let added = &branch.driver.faults()[self.parameters.scenario.faults.len()..];
            let first = self.progress.place >> FIRST_FAULT_SHIFT;
            let unit = sharing::unit(&candidate, added, self.progress.depth, first, self.record.trace());
            if unit.is_some_and(|unit| !self.parameters.share.has(unit)) {
                // Another worker searches this subtree, in which any of the timers may fire.
                return self.visited.keep_deadlines(&branch.driver);
            }

            let mark = self.record.mark();
            if let Some(next) = branch.with(candidate, &self.points, &self.unsettled, mark, self.visited.depth()) {
                self.progress.candidates += 1;
                self.progress.runs += 1;
                self.branches.push(next);
                self.enforce_limits();
            }
            return;
        }

        let mut broken = Vec::new();
        let before = branch.driver.steps();
        let advance = branch.advance(&self.points, self.parameters.from, &mut self.record, &mut broken);
        self.progress.steps += u64::from(branch.driver.steps() - before);

        for index in broken {
            self.on_violation(index);
        }
        match advance {
            Advance::Continued => {}
            Advance::BetweenInstants => self.on_instant_boundary(),
            Advance::Ended(ending) => self.on_run_end(ending),
        }
    }

    fn on_instant_boundary(&mut self) {
        let Some(branch) = self.branches.last_mut() else { return };
        if self.parameters.merging {
            let shape = branch.shape_without_deadlines();
            let now = branch.driver.now();
            // The time still matters if the run must close a cycle to violate a property, or wait for the window.
            let is_time_invariant = self.is_time_invariant
                && !branch.watch.is_pending()
                && self.parameters.from.is_none_or(|from| now > from);
            let state = branch.state(shape, is_time_invariant);
            let deadlines = branch.driver.deadlines_hash();
            let needs_deadlines =
                !is_time_invariant || self.keeps_deadlines || self.points.reads_deadlines(&branch.left);
            let key = StateKey { exact: state ^ deadlines, without_deadlines: (!needs_deadlines).then_some(state) };
            let is_new = self.visited.insert(&key, &branch.driver, branch.next_instant().unwrap_or(now));

            let shape = shape ^ deadlines;
            let repeats_since =
                if is_new { branch.cycles.again(shape, self.record.steps()) } else { branch.cycles.first_visit(shape) };
            match repeats_since {
                Some(since) if branch.can_repeat() => return self.on_cycle(since),
                // It would go on like this until the horizon.
                Some(_) if !is_new => return self.on_run_end(Ending::Horizon),
                // An earlier run has all of this one's continuations: see `visited`.
                None if !is_new => {
                    self.progress.merged += 1;
                    return self.backtrack();
                }
                _ => {}
            }
        }

        branch.between_instants(&self.points, self.parameters.from, &self.record);
    }

    fn on_cycle(&mut self, since: usize) {
        self.progress.repeating += 1;
        for index in self.branches.last().map_or_else(Vec::new, |branch| branch.watch.pending_since(since)) {
            self.on_violation(index);
        }
        self.end_run();
    }

    fn on_run_end(&mut self, ending: Ending) {
        let pending = self.branches.last().map_or_else(Vec::new, |branch| branch.watch.pending());
        if ending == Ending::Quiescent {
            for index in pending {
                self.on_violation(index);
            }
        } else {
            self.progress.cut += 1;
            self.progress.open.extend(pending);
        }
        self.end_run();
    }

    /// Backtracks from a run that has not merged with another.
    fn end_run(&mut self) {
        if let Some(branch) = self.branches.last() {
            self.visited.keep_deadlines(&branch.driver);
        }
        self.backtrack();
    }

    /// Backtracks from the current run.
    fn backtrack(&mut self) {
        if let Some(branch) = self.branches.pop() {
            self.record.cut_back(branch.mark);
            self.visited.backtrack(branch.depth);
        }
    }

    fn end_iteration(&mut self) {
        if self.progress.status != SearchStatus::Searching {
            return;
        }
        self.progress.covered = Some(self.progress.depth);
        if self.progress.depth == self.parameters.budget.in_all() {
            self.progress.status = SearchStatus::Covered;
        } else {
            self.progress.depth += 1;
            self.begin_iteration();
        }
    }

    /// Shrinks and records a violation in the current run.
    fn on_violation(&mut self, index: usize) {
        let Some(branch) = self.branches.last_mut() else { return };
        branch.watch.forget(index);
        if !self.unsettled[index] {
            return;
        }

        let added = branch.driver.faults()[self.parameters.scenario.faults.len()..].to_vec();
        match self.trial.minimised(added, self.parameters.properties[index]) {
            None => self.progress.not_replayed += 1,
            Some(found) => {
                // A violation that needs no added fault does not end the search.
                let can_stop = self.parameters.stop_condition == StopCondition::First && !found.added.is_empty();
                self.found.push(found);
                self.steps_at_violation = self.progress.steps;
                self.found_at.push((1 + self.progress.depth, self.progress.place));
                self.unsettled[index] = false;
                if can_stop || !self.unsettled.contains(&true) {
                    self.progress.status = SearchStatus::Found;
                }
            }
        }
    }

    fn memory_bytes(&self) -> u64 {
        self.visited.bytes() + self.branches.len() as u64 * BRANCH_BYTES + self.record.bytes()
    }

    fn enforce_limits(&mut self) {
        let Progress { runs, steps, .. } = self.progress;
        let limits = self.parameters.limits;
        let is_lingering = !self.found.is_empty() && steps - self.steps_at_violation >= limits.steps_after_violation;
        if runs > limits.runs_max || steps >= limits.steps_max || is_lingering {
            self.progress.status = SearchStatus::OutOfRuns;
        } else if runs.is_multiple_of(256) && self.memory_bytes() > limits.memory_bytes_max {
            self.progress.status = SearchStatus::OutOfMemory;
        }
    }
}

impl crate::Search for Search {
    fn advance(&mut self, steps: u32) -> bool {
        self.run_slice(steps) != SearchStatus::Searching
    }

    fn verdicts(&self) -> Verdicts {
        FaultInjectionReport::of(self).verdicts
    }

    fn effort(&self) -> Effort {
        Effort { runs: self.progress.runs, states: 0 }
    }

    fn stop(&mut self) {
        if self.progress.status == SearchStatus::Searching {
            self.progress.status = SearchStatus::OutOfRuns;
        }
    }
}

#[cfg(test)]
mod tests;
