//! How the plan, the sampler, the choices, the races and the guided runs each take one timed run, and what the search
//! learns from it.

use super::candidate::{Candidate, setback};
use super::execution::{Execution, Setup};
use super::planner::{Planner, Section};
use super::races::are_only_races;
use super::report::Status;
use super::sampler::Focus;
use super::search::{Search, scope, sources};
use faultline_scenario::durations::Durations;
use faultline_sim::driver::Limits;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::trace::Ending;

/// Setting up a run costs about as much as this many steps.
pub(super) const RUN_OVERHEAD_STEPS: u64 = 40;
/// A run with faults may have this many times the events of the scenario's own run, and some more.
const EVENTS_FACTOR: u32 = 4;
const EVENTS_EXTRA: u32 = 1_500;
/// A program may poll throughout a long fault, although its own run is short.
const EVENTS_EXTRA_PROGRAM: u32 = 30_000;
/// A single fault that needs more events than that raises the limit, up to this.
const EVENTS_MAX: u32 = 30_000;
/// How often the plan starts again with longer faults. An exponential backoff would otherwise prolong it forever.
const REPLANS_MAX: u8 = 2;
/// A run of a program that ends with a liveness property pending is repeated with this many times its length.
const EXTENSION_FACTOR: u64 = 8;

/// The first limit on the events of a run with faults.
pub(super) fn events_max(setup: &Setup, base: &Execution) -> u32 {
    let extra = if setup.is_program() { EVENTS_EXTRA_PROGRAM } else { EVENTS_EXTRA };
    Limits::default().events_max.min(base.trace().events.len() as u32 * EVENTS_FACTOR + extra)
}

impl Search {
    pub(super) fn try_next(&mut self, section: Section) {
        if let Some(candidate) = self.planner.next(section) {
            self.try_candidate(section, candidate);
        }
    }

    fn try_candidate(&mut self, section: Section, candidate: Candidate) {
        // A link could not hold the counterexample.
        if self.setup.scenario.faults.len() + candidate.faults.len() > FAULTS_MAX {
            self.status = Status::Incomplete;
            return;
        }

        let is_beyond = section == Section::Beyond;
        let unsettled = if is_beyond { self.findings.unsettled_beyond(&self.setup) } else { self.findings.unsettled() };
        let (run, mut steps) = self.execute(&candidate, &unsettled);

        let limits = &mut self.setup.limits;
        let is_cut_short = run.ending == Ending::TooManyEvents && run.unended.is_none();
        if section < Section::Pairs && is_cut_short && limits.events_max < EVENTS_MAX {
            limits.events_max = EVENTS_MAX.min(limits.events_max * EVENTS_FACTOR);
            self.spent.singles += run.steps();
            return self.try_candidate(section, candidate);
        }

        self.setup.reads_clock |= run.reads_clock;
        let setup = &self.setup;
        let is_new = self.planner.learn(setup, section, &candidate, &run, &self.durations);
        self.planner.follow_violation(setup, &candidate, &run, self.request.keeps_going);
        steps += self.findings.examine(setup, self.planner.scope, &candidate.faults, &run, is_new);

        let spent = match section {
            Section::Singles => &mut self.spent.singles,
            Section::Lengths => &mut self.spent.lengths,
            Section::Actions => &mut self.spent.actions,
            Section::Pairs => &mut self.spent.pairs,
            Section::Beyond => &mut self.spent.beyond,
        };
        *spent += steps;
        self.tally.runs += 1;

        if !is_beyond {
            if is_new {
                self.choices.learn(&self.setup, self.planner.scope, Some(&candidate), &run);
            }
            self.note_pending(&candidate.faults, &run, is_new);
            self.tally.note_limit(&self.setup, &run, &candidate.faults);
            self.tally.note_lengths(&run, &candidate.faults);
            self.note_behaviour(&candidate, &run, is_new);
            self.learn_durations(&run.durations);
        }
        self.tally.latest = candidate.faults;
    }

    pub(super) fn sample(&mut self) {
        let scope = self.planner.scope;
        let fits = |candidate: &Candidate| self.setup.scenario.faults.len() + candidate.faults.len() <= FAULTS_MAX;
        let Some(candidate) = self.sampler.next(&self.setup, scope, &self.durations).filter(fits) else {
            self.spent.samples += RUN_OVERHEAD_STEPS;
            return;
        };

        let (run, steps) = self.execute(&candidate, &self.findings.unsettled());
        let is_new = self.sampler.learn(&self.setup, scope, &candidate, &run);
        self.spent.samples += steps + self.findings.examine(&self.setup, scope, &candidate.faults, &run, is_new);
        self.note_sample(candidate, &run, is_new);
    }

    /// Takes in a run whose faults were drawn at random.
    fn note_sample(&mut self, candidate: Candidate, run: &Execution, is_new: bool) {
        self.tally.runs += 1;

        // Only a program's run is extended far enough for a pending property to be a sign of a bug. A sample may last for
        // hours, so one that reaches a limit says nothing about the design.
        if self.setup.is_program() {
            self.note_pending(&candidate.faults, run, is_new);
        }
        self.setup.reads_clock |= run.reads_clock;
        self.tally.note_lengths(run, &candidate.faults);
        self.note_behaviour(&candidate, run, is_new);
        self.learn_durations(&run.durations);
        self.tally.latest = candidate.faults;
    }

    pub(super) fn choose(&mut self) {
        let Some(candidate) = self.choices.next() else { return };
        if self.setup.scenario.faults.len() + candidate.faults.len() > FAULTS_MAX {
            return;
        }

        let scope = self.planner.scope;
        let (run, steps) = self.execute(&candidate, &self.findings.unsettled());
        let is_new = self.choices.learn(&self.setup, scope, Some(&candidate), &run);
        self.spent.choices += steps + self.findings.examine(&self.setup, scope, &candidate.faults, &run, is_new);
        self.tally.runs += 1;

        self.setup.reads_clock |= run.reads_clock;
        self.note_pending(&candidate.faults, &run, is_new);
        self.tally.note_limit(&self.setup, &run, &candidate.faults);
        self.tally.latest = candidate.faults;
    }

    fn note_pending(&mut self, faults: &[Fault], run: &Execution, is_new: bool) {
        self.findings.note_pending(&self.setup, faults, run);
        if is_new {
            self.long_runs.learn(faults, run);
        }
    }

    pub(super) fn run_long(&mut self) {
        let open: Vec<bool> = self.open().collect();
        self.long_runs.advance(&self.setup, self.planner.scope, &mut self.findings, &open, self.durations.longest());
    }

    pub(super) fn race(&mut self) {
        let Some(race) = self.races.next() else { return };
        let faults = race.faults();
        if self.setup.scenario.faults.len() + faults.len() > FAULTS_MAX {
            return;
        }

        let scope = self.planner.scope;
        let run = self.setup.execute(&faults, scope.to, &self.findings.unsettled());
        self.spent.races += RUN_OVERHEAD_STEPS + run.steps();
        if self.races.learn(race, &run) && are_only_races(&self.setup, &faults, &run) {
            self.spent.races += self.findings.examine(&self.setup, scope, &faults, &run, false);
        }
    }

    /// The run with a candidate's faults and their aftermath, and its cost in steps.
    fn execute(&self, candidate: &Candidate, unsettled: &[bool]) -> (Execution, u64) {
        let setup = &self.setup;
        let latest = Instant::from_micros(TIME_MAX_MICROS);

        // After a restart, a program may do all its work again.
        let activity = if setup.is_program() { self.base.trace().end().since(Instant::START) } else { Span::ZERO };
        let aftermath = self.durations.outlasting() + activity;
        let until = self.planner.scope.to.max(candidate.last_effect() + aftermath).min(latest);
        let run = setup.execute(&candidate.faults, until, unsettled);
        let steps = RUN_OVERHEAD_STEPS + run.steps();

        // A slow recovery would otherwise leave a liveness property undecided.
        let is_undecided = !run.pending.is_empty() && run.ending == Ending::Horizon && !run.has_cycle;
        if !(is_undecided && run.unended.is_none() && setup.is_program()) {
            return (run, steps);
        }
        let longer =
            (Instant::from_micros(until.as_micros() * EXTENSION_FACTOR) + setback(&candidate.faults)).min(latest);
        let run = setup.execute(&candidate.faults, longer, unsettled);
        let steps = steps + run.steps();
        (run, steps)
    }

    /// Code that only a fault reaches can wait for longer than anything seen so far.
    fn learn_durations(&mut self, evaluated: &Durations) {
        let is_longer = evaluated.longest() > self.durations.longest();
        if !is_longer || self.spent.replans < REPLANS_MAX {
            evaluated.iter().for_each(|duration| self.durations.insert(duration));
        }
        if is_longer && self.spent.replans < REPLANS_MAX && self.durations.outlasting() > self.planner.scope.longest {
            self.spent.replans += 1;
            let scope = scope(&self.setup, &self.request, &self.durations);
            self.planner = Planner::new(&self.setup, &self.base, sources(&self.setup, &self.request), scope);
        }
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
    fn note_behaviour(&mut self, candidate: &Candidate, run: &Execution, is_new: bool) {
        if !is_new {
            return;
        }

        self.exposure.learn(&self.setup, run);
        if self.is_checkable && self.spent.guided == 0 && run.unended.is_none() {
            self.guided.keep(&self.setup, self.planner.scope, candidate, run);
        }
    }
}
