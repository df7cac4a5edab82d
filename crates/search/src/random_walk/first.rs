//! A fault search preceded by random walks, where they apply: walks quickly reach violations that need several
//! elections, which take the exhaustive search minutes.
//!
//! The page's timed fault injection starts this way. With a deliberate mistake, the walks use only the operations of
//! its catalogue scenarios, so they demonstrate it rather than discover it.

use super::{Replay, Search, SearchParameters};
use crate::fault_injection::{FaultInjectionReport, SearchStatus, StopCondition};
use crate::share::Share;
use crate::teaching::{self, mistakes};
use crate::{Request, fault_injection};
use faultline_check::{Property, PropertyKind};
use faultline_link::parsing::Read;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_sim::time::Instant;

/// The number of walks with a deliberate mistake: about [`super::STEPS_MAX`] steps, including shrinking.
const WALKS_FOR_MISTAKE: u64 = 11_000;
/// The number of walks otherwise: a brief attempt before the fault search.
const WALKS_OTHERWISE: u64 = 200;

pub struct Exploring {
    /// `None` if walks are disabled, do not apply, or found no violation.
    walks: Option<Search>,
    faults: fault_injection::Search,
}

impl Exploring {
    /// One worker's share of the search.
    pub fn new(request: &Request, share: Share, catalogue: Catalogue) -> Read<Exploring> {
        let parameters = request.parameters(catalogue)?.shared(share);
        let walks = if request.walks_first { walks(&parameters, share) } else { None };
        Ok(Exploring { walks, faults: fault_injection::Search::new(parameters) })
    }

    /// Advances by about this many steps; returns whether it is done.
    pub fn advance(&mut self, steps: u32) -> bool {
        let Some(walks) = &mut self.walks else { return self.faults.run_slice(steps) != SearchStatus::Searching };
        let status = walks.run_slice(steps.into());
        if status == SearchStatus::OutOfRuns {
            self.walks = None;
        }
        status == SearchStatus::Found
    }

    /// The current report.
    pub fn report(&self) -> FaultInjectionReport {
        self.walks.as_ref().map_or_else(|| FaultInjectionReport::of(&self.faults), Search::report)
    }
}

/// The walks for a request. They start in the initial state and inject all faults themselves, so they do not apply
/// mid-run or to a scenario with faults. It is public only for tests.
pub fn walks(parameters: &fault_injection::SearchParameters, share: Share) -> Option<Search> {
    let fault_injection::SearchParameters { scenario, properties, stop_condition, from, .. } = parameters;
    let is_initial = from.is_none_or(|from| from == Instant::START) && scenario.faults.is_empty();
    let walks_max = if mistakes(scenario).next().is_some() { WALKS_FOR_MISTAKE } else { WALKS_OTHERWISE };

    let parameters = SearchParameters {
        scenario: scenario.clone(),
        properties: properties.clone(),
        stop_condition: *stop_condition,
        steps_max: u64::MAX,
        share,
    }
    .without_timing_properties();
    let applies = is_initial && *stop_condition == StopCondition::First && !parameters.properties.is_empty();
    let mut search = applies.then(|| Search { walks_max, ..Search::new(parameters) })?;

    if let Some(keys) = teaching::operations(scenario) {
        search.context.requests.retain(|request| keys.contains(&request.key));
        search.has_chosen_operations = true;
    }
    Some(search)
}

/// The walks of the default search, which wants a counterexample for each property.
///
/// A protocol in Rust says which properties hold whenever timers fire. A program does not, so its violation counts only if a
/// timed run reproduces it.
pub(crate) fn for_default_search(
    scenario: &Scenario,
    properties: &[&'static Property],
    steps_max: u64,
) -> Option<Search> {
    let mut parameters = SearchParameters {
        scenario: scenario.clone(),
        properties: properties.to_vec(),
        stop_condition: StopCondition::Each,
        steps_max,
        share: Share::WHOLE,
    };

    let replay = if scenario.protocol.source().is_some() {
        parameters.properties.retain(|property| property.kind == PropertyKind::Always);
        Replay::Timed
    } else {
        parameters = parameters.without_timing_properties();
        Replay::InOrder
    };
    (!parameters.properties.is_empty()).then(|| Search { replay, ..Search::new(parameters) })
}
