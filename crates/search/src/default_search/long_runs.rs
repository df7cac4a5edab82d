//! Runs of a program that go far beyond its time range, because they never repeat a state.
//!
//! Latency adds up in the run without faults, so that loops drift apart. And a run in which a liveness property stays pending
//! may be a [lasso](super::lasso).

use super::candidate::setback;
use super::execution::{Execution, Setup};
use super::findings::{Findings, trial};
use super::lasso::History;
use super::planner::Scope;
use crate::counterexample::Found;
use faultline_program::{ProgramNode, System};
use faultline_scenario::Scenario;
use faultline_scenario::program::NO_ERRORS;
use faultline_scenario::run::Run;
use faultline_scenario::window::plain;
use faultline_sim::driver::Limits;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::topology::Topology;
use faultline_sim::trace::Ending;
use faultline_text::Text;
use std::collections::VecDeque;
use std::sync::Arc;

/// A long run has one event for this many steps of the budget.
const STEPS_PER_EVENT: u64 = 32;
/// A pending property is first tried in a run that is this many times shorter.
const SCREENING_FACTOR: u32 = 32;
/// No further run starts after one part in this many of the budget.
const SHARE: u64 = 8;
const SHORTENING_FACTOR: u32 = 4;
/// A counterexample goes on for this many times the longest duration.
const SHOWN_WAITS: u64 = 2;
const SUSPECTS_MAX: usize = 16;

#[derive(Default)]
pub(super) struct LongRuns {
    has_own_run: bool,
    suspects: VecDeque<Suspect>,
    events_max: u32,
    steps_max: u64,
    pub steps: u64,
}

/// A run that has ended with a liveness property pending.
struct Suspect {
    property: usize,
    faults: Vec<Fault>,
    end: Instant,
}

impl LongRuns {
    pub fn new(setup: &Setup, base: &Execution, steps_max: u64) -> LongRuns {
        if !setup.is_program() {
            return LongRuns::default();
        }

        let events_max = (steps_max / STEPS_PER_EVENT).min(Limits::default().events_max.into()) as u32;
        let has_own_run = goes_on(base) && events_max as usize > base.trace().events.len();
        let mut runs = LongRuns { has_own_run, events_max, steps_max: steps_max / SHARE, ..LongRuns::default() };
        runs.learn(&[], base);
        runs
    }

    pub fn has_more(&self) -> bool {
        self.has_own_run || (!self.suspects.is_empty() && self.steps < self.steps_max)
    }

    /// Takes in a run inside the assumptions whose behaviour is new.
    pub fn learn(&mut self, faults: &[Fault], run: &Execution) {
        if self.events_max > 0 && goes_on(run) && run.unended.is_none() && self.suspects.len() < SUSPECTS_MAX {
            let end = run.trace().end();
            self.suspects.extend(run.pending.iter().map(|&property| Suspect {
                property,
                faults: faults.to_vec(),
                end,
            }));
        }
    }

    /// `open` has the properties that are neither settled nor verified.
    pub fn advance(&mut self, setup: &Setup, scope: Scope, findings: &mut Findings, open: &[bool], longest: Span) {
        if let Some(suspect) = self.suspects.pop_front().filter(|_| self.steps < self.steps_max) {
            let finding = &mut findings.0[suspect.property];
            let lasso = open[suspect.property].then(|| self.lasso(setup, scope, &suspect, longest)).flatten();
            if let Some((found, evidence)) = lasso {
                finding.counterexample = Some(found);
                finding.threshold = Some(evidence);
            }
        } else if std::mem::take(&mut self.has_own_run) && open.contains(&true) {
            let mut run = execute(setup, &[], open, self.events_max, None);
            self.steps += run.steps();

            // Data that has grown for days can make a handler look like an endless loop.
            let error = run.violated.iter().position(|(index, _)| setup.properties[*index].id == NO_ERRORS);
            run.violated.truncate(error.unwrap_or(usize::MAX));
            findings.confirm_violations(setup, scope, &[], &run);
        }
    }

    /// Shrinking keeps the property pending only for a while, so its result needs the evidence as much as the original.
    fn lasso(&mut self, setup: &Setup, scope: Scope, suspect: &Suspect, longest: Span) -> Option<(Found, Text)> {
        let Suspect { property: index, faults, end } = suspect;
        let property = setup.properties[*index];
        let watched: Vec<bool> = (0..setup.properties.len()).map(|other| other == *index).collect();
        let is_pending =
            |run: &Execution| run.pending.contains(index) && run.limits.is_empty() && run.unended.is_none();

        let screening = execute(setup, faults, &watched, self.events_max / SCREENING_FACTOR, None);
        self.steps += screening.steps();
        if !is_pending(&screening) {
            return None;
        }

        let trial = trial(setup, scope, *end, true).content_with_never(true);
        let shrunk = trial.minimised(faults.clone(), property);
        let original =
            trial.shown(faults.clone(), property).filter(|_| shrunk.as_ref().is_none_or(|it| it.added != *faults));
        shrunk.into_iter().chain(original).find_map(|found| {
            let (run, history) = self.history(setup, &found, &watched);
            let settled = trial.until() + setback(&found.scenario.faults);
            let evidence = history.evidence(&run, settled, longest).filter(|_| is_pending(&run))?;
            Some((prolonged(found, longest), evidence))
        })
    }

    /// A property has a limited number of steps in one run, so a costly one gets a shorter run.
    fn history(&mut self, setup: &Setup, found: &Found, watched: &[bool]) -> (Execution, History) {
        let mut events_max = self.events_max;
        loop {
            let mut history = History::of(setup, found.property);
            let run = execute(setup, &found.added, watched, events_max, Some(&mut history));
            self.steps += run.steps();

            events_max /= SHORTENING_FACTOR;
            if run.limits.is_empty() || events_max <= self.events_max / SCREENING_FACTOR {
                return (run, history);
            }
        }
    }
}

/// The counterexample with enough of its repetitions to see them.
fn prolonged(found: Found, longest: Span) -> Found {
    let until = plain(found.scenario.until + longest.times(SHOWN_WAITS)).min(Span::micros(TIME_MAX_MICROS));
    let run = Run::of(Scenario { until, ..found.scenario.clone() });
    Found::of(run, found.property, found.added.clone()).unwrap_or(found)
}

/// A program remembers that a run has reached one of its limits, and other searches then distrust their results.
pub(super) fn own_copy(topology: &Topology) -> Option<Topology> {
    let original = &ProgramNode::of(&*topology.nodes.first()?.node)?.instance;
    let system = System::new(original.system.module.clone(), &original.system.arguments).ok()?;
    Some(ProgramNode::moved_to(&Arc::new(original.with_system(system)), topology))
}

fn goes_on(run: &Execution) -> bool {
    run.ending == Ending::Horizon && !run.has_cycle
}

fn execute(
    setup: &Setup,
    faults: &[Fault],
    watched: &[bool],
    events_max: u32,
    history: Option<&mut History>,
) -> Execution {
    let limits = Limits { events_max, ..setup.limits };
    let topology = own_copy(&setup.topology).unwrap_or_else(|| setup.topology.clone());
    setup.execute_within(&topology, limits, faults, Instant::from_micros(TIME_MAX_MICROS), watched, history)
}
