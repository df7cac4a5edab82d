//! Incremental model checking: explores states up to the first violation, then builds a counterexample for each
//! finding.

use super::request::ValidatedRequest;
use super::{discard_results_of_limits, shown};
use crate::fault_injection::{Budget, Found};
use faultline_check::search::{Progress, Report, Search};
use faultline_check::state_space::{StateSpace, WorldState};
use faultline_scenario::Scenario;
use std::sync::Arc;

/// A model check in progress. [`OrderSearch::run_batch`] advances it in slices.
pub struct OrderSearch {
    pub(super) scenario: Scenario,
    pub(super) state_space: Arc<StateSpace>,
    pub(super) budget: Budget,
    /// `None` once the search is over.
    search: Option<Search<'static, StateSpace>>,
    pub(super) progress: Progress,
    /// The result, once the search is over.
    pub(super) report: Option<Report<WorldState>>,
    /// The counterexample, if any, of each finding processed so far.
    pub(super) found: Vec<Option<Found>>,
}

impl OrderSearch {
    pub fn new(request: ValidatedRequest) -> OrderSearch {
        let state_space = Arc::new(request.state_space);
        let search = Search::shared(state_space.clone(), request.options).with_random_walks();
        OrderSearch {
            scenario: request.scenario,
            state_space,
            budget: request.budget,
            progress: search.progress(),
            search: Some(search),
            report: None,
            found: Vec::new(),
        }
    }

    /// Advances by one batch of states or one finding; returns whether it is done.
    pub fn run_batch(&mut self) -> bool {
        if let Some(search) = &mut self.search {
            let searches = search.advance() && !search.has_broken();
            self.progress = search.progress();
            if !searches {
                self.report = self.search.take().map(Search::report);
                self.report.iter_mut().for_each(|report| discard_results_of_limits(&self.scenario, report));
            }
            return false;
        }

        let Some(report) = &self.report else { return true };
        if let Some(finding) = report.findings.get(self.found.len()) {
            self.found.push(shown(&self.scenario, &self.state_space, finding));
        }
        self.found.len() >= report.findings.len()
    }
}
