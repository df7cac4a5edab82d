//! A fault search preceded by random walks, where they apply: walks quickly reach violations that need several
//! elections, which take the exhaustive search minutes.

use super::context::mistakes;
use super::{Search, SearchParameters};
use crate::fault_injection::{self, Report, SearchRequest, SearchStatus, StopCondition};
use crate::share::Share;
use faultline_check::Property;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::parsing::Read;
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
    pub fn new(request: &SearchRequest, share: Share, catalogue: Catalogue) -> Read<Exploring> {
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
    pub fn report(&self) -> Report {
        self.walks.as_ref().map_or_else(|| Report::of(&self.faults), Search::report)
    }
}

/// The walks for a request. They start in the initial state and inject all faults themselves, so they do not apply
/// mid-run or to a scenario with faults. It is public only for tests.
#[doc(hidden)]
pub fn walks(parameters: &fault_injection::SearchParameters, share: Share) -> Option<Search> {
    let fault_injection::SearchParameters { scenario, properties, aim: stop_condition, from, .. } = parameters;
    walks_for(scenario, properties, *from, StopCondition::First, share)
        .filter(|_| *stop_condition == StopCondition::First)
}

/// A few walks for the default search, which wants a counterexample for each property.
pub(crate) fn suited(scenario: &Scenario, properties: &[&'static Property], from: Option<Instant>) -> Option<Search> {
    let walks = walks_for(scenario, properties, from, StopCondition::Each, Share::WHOLE)?;
    Some(walks.up_to_walk(WALKS_OTHERWISE))
}

/// Walks that look only for what the scenario's deliberate mistakes break, if they can check that.
///
/// The property comes from the mistake's declaration, so an undeclared bug gets only the few walks of [`suited`].
pub(crate) fn for_mistakes(
    scenario: &Scenario,
    properties: &[&'static Property],
    from: Option<Instant>,
    steps_max: u64,
) -> Option<Search> {
    let is_broken = |property: &&Property| mistakes(scenario).any(|(_, mistake)| mistake.breaks == Some(property.id));
    let broken: Vec<_> = properties.iter().copied().filter(is_broken).collect();
    let mut walks = walks_for(scenario, &broken, from, StopCondition::First, Share::WHOLE)?.up_to_walk(u64::MAX);
    walks.parameters.steps_max = steps_max;
    Some(walks)
}

fn walks_for(
    scenario: &Scenario,
    properties: &[&'static Property],
    from: Option<Instant>,
    stop_condition: StopCondition,
    share: Share,
) -> Option<Search> {
    let is_initial = from.is_none_or(|from| from == Instant::START) && scenario.faults.is_empty();
    let is_checked =
        |id| scenario.property(id).is_ok_and(|it| scenario.protocol.holds_without_timing(&scenario.values, it));
    let has_mistake = mistakes(scenario).any(|(_, mistake)| mistake.breaks.is_some_and(is_checked));

    let scenario = scenario.clone();
    let properties = properties.to_vec();
    let parameters = SearchParameters { scenario, properties, aim: stop_condition, steps_max: u64::MAX, share }
        .without_timing_properties();
    let applies = is_initial && !parameters.properties.is_empty();
    applies.then(|| Search::new(parameters).up_to_walk(if has_mistake { WALKS_FOR_MISTAKE } else { WALKS_OTHERWISE }))
}
