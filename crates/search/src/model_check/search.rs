//! Incremental model checking: explores states up to the first violation, then builds a counterexample for each
//! finding.

use super::Model;
use super::{discard_results_of_limits, shown, verdicts};
use crate::fault_injection::{Budget, Found};
use crate::{Effort, Verdicts};
use faultline_check::search::{End, Progress, Report, Search};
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
    pub fn new(model: Model) -> OrderSearch {
        let state_space = Arc::new(model.state_space);
        let search = Search::shared(state_space.clone(), model.options).with_random_walks();
        OrderSearch {
            scenario: model.scenario,
            state_space,
            budget: model.budget,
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

impl crate::Search for OrderSearch {
    fn advance(&mut self, _steps: u32) -> bool {
        self.run_batch()
    }

    fn verdicts(&self) -> Verdicts {
        let of = |report| verdicts(&self.scenario, &self.budget, self.state_space.rule(), report, &self.found);
        self.report.as_ref().map_or_else(Verdicts::default, of)
    }

    fn effort(&self) -> Effort {
        Effort { runs: 0, states: self.progress.distinct }
    }

    fn stop(&mut self) {
        if let Some(search) = &mut self.search {
            search.stop(End::Cancelled);
        }
        while !self.run_batch() {}
    }
}
