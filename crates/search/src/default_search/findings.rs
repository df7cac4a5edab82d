//! The best counterexample so far for each property.

use super::candidate::heals;
use super::execution::{Execution, Setup};
use super::planner::Scope;
use super::request::Outage;
use crate::fault_injection::{Found, SearchParameters, Trial};
use faultline_check::{Property, PropertyKind};
use faultline_scenario::Scenario;
use faultline_scenario::program::NO_ERRORS;
use faultline_scenario::window::plain;
use faultline_sim::fault::Fault;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::Ending;

/// A cycle check hashes the whole state at every instant, and counts as this many runs.
const CYCLE_CHECK_RUNS: u64 = 4;

pub(super) enum Finding {
    None,
    /// A liveness property that was still pending when some run ended, which neither proves nor refutes it.
    Pending,
    /// A liveness violation that needs a node to stay down or partitioned. The search goes on for one that does not.
    Unhealed(Found),
    Violated(Found),
    /// The scenario violates it without a further fault.
    Already(Found),
}

/// In the order of the search's properties.
pub(super) struct Findings(pub Vec<Finding>);

impl Findings {
    pub fn unsettled(&self) -> Vec<bool> {
        self.0.iter().map(|finding| !matches!(finding, Finding::Violated(_) | Finding::Already(_))).collect()
    }

    /// Whether the question has its answer: the headline property is violated, or, if it was already, the worst other one.
    pub fn are_enough(&self, setup: &Setup) -> bool {
        let all = || setup.properties.iter().zip(&self.0).filter(|(_, it)| !matches!(it, Finding::Already(_)));
        let has_data = all().any(|(property, _)| setup.is_about_data(property));
        // A program that stops with an error in its own run is not worth searching.
        let is_error =
            |(property, finding): (&&Property, _)| property.id == NO_ERRORS && matches!(finding, &Finding::Already(_));
        if setup.properties.iter().zip(&self.0).any(is_error) {
            return true;
        }
        match self.0[0] {
            Finding::Already(_) if all().next().is_some() => all().any(|(property, finding)| {
                matches!(finding, Finding::Violated(_)) && (setup.is_about_data(property) || !has_data)
            }),
            Finding::Violated(_) | Finding::Already(_) => true,
            _ => false,
        }
    }

    /// Confirms and shrinks what a run violates. Returns the steps that this cost beyond the run's own.
    pub fn examine(&mut self, setup: &Setup, scope: Scope, added: &[Fault], run: &Execution, is_new: bool) -> u64 {
        for (index, at) in &run.violated {
            self.confirm(setup, scope, added, *index, *at);
        }
        let mut steps = 0;
        for index in run.pending.iter().copied() {
            if matches!(self.0[index], Finding::Unhealed(_)) && !heals(added) {
                continue;
            }
            if run.ending == Ending::Quiescent || (run.may_cycle && is_new) {
                self.confirm(setup, scope, added, index, run.trace().end());
                steps += run.steps() * CYCLE_CHECK_RUNS;
            }
            if matches!(self.0[index], Finding::None) && heals(added) {
                self.0[index] = Finding::Pending;
            }
        }
        steps
    }

    fn confirm(&mut self, setup: &Setup, scope: Scope, added: &[Fault], index: usize, at: Instant) {
        let property = setup.properties[index];
        let is_liveness = property.kind == PropertyKind::Eventually;
        // Rounding a fault's times may move the violation a little later.
        let until = plain(Span::micros(at.as_micros() / 4 * 5 + 4)).max(setup.scenario.until);
        let scenario = Scenario { until, ..setup.scenario.clone() };
        let ask = SearchParameters { from: scope.from, to: Some(scope.to), ..SearchParameters::of(scenario) };
        let must_heal = is_liveness && heals(added);
        let fits = move |outage: Outage| scope.allows_permanent || outage.longest <= scope.longest;
        let is_allowed =
            move |faults: &[Fault]| (!must_heal || heals(faults)) && faults.iter().filter_map(Outage::of).all(fits);
        let trial = Trial::new(&ask, setup.topology.clone()).allowing(is_allowed);
        if let Some(found) = trial.minimised(added.to_vec(), property) {
            self.record(index, found);
        }
    }

    pub fn record(&mut self, index: usize, found: Found) {
        self.0[index] = if found.added.is_empty() && !found.is_order_only() {
            Finding::Already(found)
        } else if found.property.kind == PropertyKind::Eventually && !heals(&found.added) {
            Finding::Unhealed(found)
        } else {
            Finding::Violated(found)
        };
    }
}
