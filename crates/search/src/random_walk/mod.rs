//! Random walks over RPC rounds (exchanges), for protocols that retry unanswered requests. A request with its response
//! is one step, so twenty steps cover several elections that would take a hundred events.
//!
//! Walks start in the initial state and inject their own faults: dropped and delayed messages, and power losses. Timers
//! may fire at any time, so only properties without timing assumptions are checked. A counterexample is shrunk and
//! replayed as an untimed interleaving. Finding none is not a proof.
//!
//! In Raft, mistakes that only stall the cluster violate dedicated safety properties, because its terms keep growing
//! and no search can refute liveness. Walks cannot check leases either, so `lease-after-hand-over` is found as a lease
//! that outlives a leadership transfer, and not as a stale read.
//!
//! The default search takes walks for Paxos, Multi-Paxos and Raft, and so does timed fault injection on the page.

mod change;
mod context;
mod first;
mod merge;
mod report;
mod shrink;
mod step;
mod walk;
mod walker;

pub use first::{Exploring, walks};

pub(crate) use first::for_default_search;

use crate::Request;
use crate::fault_injection::{Found, SearchStatus, StopCondition};
use crate::model_check::{in_order, in_time};
use crate::share::Share;
use context::{Context, Draws};
use faultline_check::Property;
use faultline_link::parsing::Read;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use report::sentence;
use shrink::Shrinker;

/// The default step budget: about ten seconds in a browser with one worker.
pub const STEPS_MAX: u64 = 1_500_000;
/// How many walks come before the first that may use any operation.
const SIMPLE_WALKS: u64 = 500;

/// The parameters of a search.
pub struct SearchParameters {
    /// Its own faults and schedule are ignored. Its seed determines the walks.
    pub scenario: Scenario,
    pub properties: Vec<&'static Property>,
    /// The stop condition.
    pub stop_condition: StopCondition,
    /// The event budget for all walks. Shrinking may exceed it.
    pub steps_max: u64,
    /// This worker's share of the walks.
    pub share: Share,
}

impl Request {
    /// What random walks search for this request. They leave out the properties that depend on timing.
    pub fn walk_parameters(&self, catalogue: Catalogue) -> Read<SearchParameters> {
        let scenario = self.scenario(catalogue)?;
        let parameters = SearchParameters {
            properties: self.named_or_safety(&scenario)?,
            scenario,
            stop_condition: StopCondition::of(self),
            steps_max: self.steps_max,
            share: Share::WHOLE,
        };
        Ok(parameters.without_timing_properties())
    }
}

impl SearchParameters {
    /// Removes the properties that depend on timing.
    #[must_use]
    pub fn without_timing_properties(mut self) -> SearchParameters {
        let Scenario { protocol, values, .. } = &self.scenario;
        self.properties.retain(|property| protocol.holds_without_timing(values, property));
        self
    }
}

/// How a walk becomes a counterexample.
#[derive(Clone, Copy)]
enum Replay {
    /// As a fixed interleaving.
    InOrder,
    /// As a timed run whose faults force the same order.
    Timed,
}

/// A random-walk search in progress. [`Search::run_slice`] advances it in slices.
pub struct Search {
    parameters: SearchParameters,
    context: Context,
    replay: Replay,
    /// Whether the caller has narrowed the context's operations, so that every walk uses them all.
    has_chosen_operations: bool,
    /// The number of the last walk that may be taken. Unlike a step budget, it does not depend on the number of workers.
    walks_max: u64,
    /// The properties that are not violated yet.
    open: Vec<&'static Property>,
    status: SearchStatus,
    /// The number of the latest walk, and how many were taken.
    last: u64,
    walks: u64,
    exchanges: u64,
    steps: u64,
    /// The counterexample that is being shrunk.
    shrinker: Option<Shrinker>,
    found: Vec<Found>,
    /// The iteration and walk number of each counterexample. Walks are iteration 0.
    found_at: Vec<(u8, u64)>,
}

impl Search {
    /// The properties that the walks check.
    pub(crate) fn properties(&self) -> &[&'static Property] {
        &self.parameters.properties
    }

    pub fn new(parameters: SearchParameters) -> Search {
        let context = Context::of(&parameters.scenario);
        let scenario = Scenario { faults: Vec::new(), schedule: None, ..parameters.scenario };
        let open = parameters.properties.clone();
        let status = SearchStatus::Searching;
        let parameters = SearchParameters { scenario, ..parameters };

        Search {
            parameters,
            context,
            replay: Replay::InOrder,
            has_chosen_operations: false,
            walks_max: u64::MAX,
            open,
            status,
            last: 0,
            walks: 0,
            exchanges: 0,
            steps: 0,
            shrinker: None,
            found: Vec::new(),
            found_at: Vec::new(),
        }
    }

    pub fn parameters(&self) -> &SearchParameters {
        &self.parameters
    }

    pub fn found(&self) -> &[Found] {
        &self.found
    }

    /// The counterexamples since the last call.
    pub(crate) fn take_found(&mut self) -> Vec<Found> {
        self.found_at.clear();
        std::mem::take(&mut self.found)
    }

    /// The number of walks so far.
    pub fn walks(&self) -> u64 {
        self.walks
    }

    /// The total number of events in its walks.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Advances by about this many steps.
    pub fn run_slice(&mut self, steps: u64) -> SearchStatus {
        let pause = self.steps.saturating_add(steps);
        while self.status == SearchStatus::Searching && self.steps < pause {
            match self.shrinker.take() {
                Some(shrinker) => self.shrink(shrinker),
                None => self.take_walk(),
            }

            let is_met = match self.parameters.stop_condition {
                StopCondition::First => !self.found.is_empty(),
                StopCondition::Each => self.open.is_empty(),
            };
            let is_exhausted = self.steps >= self.parameters.steps_max || self.last >= self.walks_max;
            if is_met {
                self.status = SearchStatus::Found;
            } else if is_exhausted && self.shrinker.is_none() {
                self.status = SearchStatus::OutOfRuns;
            }
        }
        self.status
    }

    fn take_walk(&mut self) {
        self.last += 1;
        if !self.parameters.share.has(self.last) {
            return;
        }

        self.walks += 1;

        // An operation with arguments, such as a membership change, can fill a log slot just as a command does. It would then
        // look like part of the bug, so the first walks have none.
        let has_arguments = self.has_chosen_operations || (self.last > SIMPLE_WALKS && !self.last.is_multiple_of(3));
        let mut draws = Draws::new(self.context.seed, self.last, has_arguments);
        let walk = walker::walk_on(self.context.start(&self.open), &self.context, draws.branch(), u32::MAX);
        self.exchanges += walk.steps.last().map_or(0, |step| step.exchange.into());
        self.steps += walk.events();

        if let Some(property) = walk.violated.first().map(|index| self.open[*index]) {
            let shrinker = Shrinker::new(walk, property, draws, &self.context);
            self.steps += shrinker.events;
            self.shrinker = Some(shrinker);
        }
    }

    fn shrink(&mut self, mut shrinker: Shrinker) {
        let before = shrinker.events;
        let is_done = shrinker.advance(&self.context);
        self.steps += shrinker.events - before;
        if !is_done {
            self.shrinker = Some(shrinker);
            return;
        }

        let scenario = &self.parameters.scenario;
        let found = match self.replay {
            Replay::InOrder => in_order(scenario, &shrinker.best.order, shrinker.property),
            Replay::Timed => in_time(scenario, &shrinker.best.order, shrinker.property, &|trial| trial),
        };
        if let Some(found) = found {
            self.open.retain(|open| open.id != found.property.id);
            self.found.push(found);
            self.found_at.push((0, self.last));
        }
    }
}
