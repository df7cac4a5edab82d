//! Bounded exhaustive fault search: the fewest faults within a fault budget that violate a property.
//!
//! It branches from the scenario's own run at every injection point (see [`injection_points`]), and again from each faulted run.
//! Iterative deepening on the number of faults makes the first counterexample minimal. A run is pruned if an earlier
//! one reached the same state with the same remaining budget (see [`visited`]).
//!
//! A counterexample is shrunk and replayed as an ordinary scenario, so it has an ordinary link.
//!
//! Pruning by inactive timers is off if anything compares clock readings (`Definition::depends_on_clocks`), while a
//! liveness property is pending, and while the budget allows a delay or a clock jump, whose sizes come from deadlines.

mod branch;
mod injection_points;
mod reach;
mod report;
mod rows;
mod search;
mod sharing;
mod summary;
mod visited;
mod words;

pub use crate::budget::{Allowance, Budget, FAULTS_IN_ALL_MAX, IN_ALL_DEFAULT};
pub use crate::counterexample::Found;
pub use reach::{Reach, Reached};
pub use report::{Counterexample, FaultInjectionReport};
pub use search::Search;
pub use summary::{in_words, kinds_of, memory};

use crate::share::Share;
use crate::{Limits, Request};
use faultline_check::{Property, PropertyKind};
use faultline_link::parsing::Read;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::window::{long_enough, with_more_faults};
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::Instant;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// The parameters of a search.
#[derive(Clone)]
pub struct SearchParameters {
    /// Its own faults stay; the search adds others.
    pub scenario: Scenario,
    /// Faults are added only after this instant, if set.
    pub from: Option<Instant>,
    /// The last instant at which faults are added; by default, the end of the run.
    pub to: Option<Instant>,
    /// The safety and liveness properties to check.
    pub properties: Vec<&'static Property>,
    pub budget: Budget,
    /// The stop condition.
    pub stop_condition: StopCondition,
    pub limits: Limits,
    /// Whether to prune runs that reach a visited state. Tests turn it off to check that the result is the same.
    pub merging: bool,
    /// This worker's share of the search tree.
    pub share: Share,
}

/// The stopping condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StopCondition {
    /// Stop at the first violation.
    First,
    /// Stop when every property is violated or the fault budget is exhausted.
    Each,
}

impl Request {
    /// What timed fault injection searches for this request. Its runs last until the faults have had their effect.
    pub fn parameters(&self, catalogue: Catalogue) -> Read<SearchParameters> {
        Ok(self.parameters_within_run(catalogue)?.with_extended_horizon())
    }

    /// The same with runs as long as the scenario's own.
    pub fn parameters_within_run(&self, catalogue: Catalogue) -> Read<SearchParameters> {
        let usual = SearchParameters::of(self.timed_scenario(catalogue)?);
        let properties = self.named_or_safety(&usual.scenario)?;
        let budget = match (self.chosen_faults(&usual.scenario)?, self.at_most) {
            (Some(chosen), _) => chosen,
            (None, Some(at_most)) => usual.budget.with_in_all(at_most),
            (None, None) => usual.budget.clone(),
        };
        let stop_condition = StopCondition::of(self);
        Ok(SearchParameters { from: self.from, properties, budget, stop_condition, limits: self.limits, ..usual })
    }
}

impl StopCondition {
    pub(crate) fn of(request: &Request) -> StopCondition {
        if request.keeps_going { StopCondition::Each } else { StopCondition::First }
    }
}

impl SearchParameters {
    /// Checks all safety properties against up to two crashes or dropped messages.
    pub fn of(scenario: Scenario) -> SearchParameters {
        SearchParameters {
            properties: scenario.properties().filter(|property| property.kind == PropertyKind::Always).collect(),
            scenario,
            from: None,
            to: None,
            budget: Budget::up_to(IN_ALL_DEFAULT, &[FaultKind::Crash, FaultKind::Drop]),
            stop_condition: StopCondition::First,
            limits: Limits::default(),
            merging: true,
            share: Share::WHOLE,
        }
    }

    /// One worker's share of the search and of its resource limits.
    #[must_use]
    pub fn shared(self, share: Share) -> SearchParameters {
        let Limits { runs_max, memory_bytes_max, .. } = self.limits;
        let of = u64::from(share.of);
        let limits = Limits { runs_max: runs_max.div_ceil(of), memory_bytes_max: memory_bytes_max / of, ..self.limits };
        SearchParameters { share, limits, ..self }
    }

    /// Extends the injection window to cover the scenario's activity, and each run until the faults have had their
    /// effect.
    #[must_use]
    pub fn with_extended_horizon(self) -> SearchParameters {
        let scenario = long_enough(self.scenario);
        let to = Some(Instant::START + scenario.until);
        let until = with_more_faults(&scenario, self.budget.in_all());
        SearchParameters { scenario: Scenario { until, ..scenario }, to, ..self }
    }
}

/// The status of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum SearchStatus {
    Searching,
    /// The stopping condition is met.
    Found,
    /// Every injection point was tried within the fault budget.
    Covered,
    OutOfRuns,
    OutOfMemory,
}

/// Search statistics.
#[derive(Clone, Debug)]
pub struct Progress {
    /// The status.
    pub status: SearchStatus,
    /// Runs started, each with its own fault list.
    pub runs: u64,
    /// Runs pruned at a visited state.
    pub merged: u64,
    /// Runs stopped at a cycle.
    pub repeating: u64,
    /// Runs truncated at the end of their window.
    pub cut: u64,
    /// The indices of the liveness properties still pending in a truncated run.
    pub open: BTreeSet<usize>,
    /// Faults and recoveries tried.
    pub candidates: u64,
    /// Steps taken: effects and events.
    pub steps: u64,
    /// Visited states.
    pub states: u64,
    /// The number of faults per run in this iteration.
    pub depth: u8,
    /// The position in this iteration: the index of the first fault in the upper 32 bits, and of the next choice below.
    pub place: u64,
    /// The largest number of faults that is fully covered; `None` until the base run has finished.
    pub covered: Option<u8>,
    /// The faults being tried.
    pub trying: Vec<Fault>,
    /// An estimate.
    pub memory_bytes: u64,
    /// Violations that failed to replay. Anything but 0 is a bug in the search.
    pub not_replayed: u64,
}
