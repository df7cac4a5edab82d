//! The search loop.

use super::execution::{Execution, Setup};
use super::findings::{Finding, Findings};
use super::planner::{Planner, Scope};
use super::report::Status;
use super::request::Request;
use super::source::Source;
use crate::fault_injection::{SearchStatus, timed};
use crate::random_walk;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::parsing::Read;
use faultline_scenario::run::Run;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_scenario::window::{long_enough, outlasting};
use faultline_sim::driver::Limits;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_text::Text;

/// Setting up a run costs about as much as this many steps.
const RUN_OVERHEAD_STEPS: u64 = 40;
/// A step of a random walk costs about as much as this many steps of a timed run.
const WALK_STEP_COST: u64 = 5;
/// A run with faults may have this many times the events of the scenario's own run, and some more.
const EVENTS_FACTOR: u32 = 4;
const EVENTS_EXTRA: u32 = 1_500;

/// A search in progress. [`Search::go_on`] advances it in slices, so that its caller can report and cancel.
pub struct Search {
    pub(super) setup: Setup,
    pub(super) planner: Planner,
    pub(super) findings: Findings,
    pub(super) status: Status,
    pub(super) runs: u64,
    pub(super) walks: u64,
    /// The faults of the latest run.
    pub(super) latest: Vec<Fault>,
    /// A warning about the first of the scenario's own faults that never triggered.
    pub(super) untriggered: Option<Text>,
    /// Random walks that are still to be taken.
    walker: Option<random_walk::Search>,
    spent: Spent,
    steps_max: u64,
    /// How long a run goes on after its last fault has ended.
    aftermath: Span,
}

#[derive(Default)]
struct Spent {
    singles: u64,
    pairs: u64,
    walks: u64,
}

impl Search {
    pub fn new(request: &Request, catalogue: Catalogue) -> Read<Search> {
        let scenario = timed(&request.link, catalogue)?.scenario;
        let properties = request.checked(&scenario, catalogue)?;
        let scenario = long_enough(scenario);
        let (aftermath, to) = (outlasting(&scenario), Instant::START + scenario.until);
        let longest = request.only.map_or(aftermath, |outage| outage.longest);
        let scope =
            Scope { from: request.from, to, longest, allows_permanent: request.only.is_none(), pairs: request.pairs };
        let kinds =
            request.only.map_or_else(|| Source::all(scenario.protocol), |only| vec![only.kind.fault_kind().into()]);
        let walker = random_walk::suited(&scenario, &properties, request.from)
            .filter(|_| request.only.is_none() && request.pairs);

        let topology = scenario.protocol.topology(&scenario.values);
        let mut findings = Findings(properties.iter().map(|_| Finding::None).collect());
        let mut setup = Setup { scenario, topology, properties, limits: Limits::default() };
        let base = setup.execute(&[], to, &findings.unsettled());
        let events = base.trace().events.len() as u32;
        setup.limits.events_max = setup.limits.events_max.min(events * EVENTS_FACTOR + EVENTS_EXTRA);
        let singles = base.steps() + findings.examine(&setup, scope, &[], &base, true);
        let mut search = Search {
            planner: Planner::new(&setup, &base, kinds, scope),
            untriggered: first_untriggered(&setup.scenario, &base),
            setup,
            findings,
            status: Status::Searching,
            runs: 1,
            walks: 0,
            latest: Vec::new(),
            walker,
            spent: Spent { singles, ..Spent::default() },
            steps_max: request.steps_max,
            aftermath,
        };
        search.update_status();
        Ok(search)
    }

    /// The scenario that is searched, with a window long enough for its own faults.
    pub fn scenario(&self) -> &Scenario {
        &self.setup.scenario
    }

    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The faults that the latest run added.
    pub fn latest(&self) -> &[Fault] {
        &self.latest
    }

    /// How much of the budget is used.
    pub fn steps(&self) -> u64 {
        self.spent.singles + self.spent.pairs + self.spent.walks
    }

    /// Goes on for about this many steps, and at least one run. Says whether the search is over.
    pub fn go_on(&mut self, steps: u32) -> bool {
        let pause = self.steps() + u64::from(steps);
        while self.status == Status::Searching && self.steps() < pause {
            self.step();
            self.update_status();
        }
        self.status != Status::Searching
    }

    /// Single faults have the first quarter of the budget to themselves. The rest is shared evenly.
    fn step(&mut self) {
        let Spent { singles, pairs, walks } = self.spent;
        let singles = singles.saturating_sub(self.steps_max / 4);
        let is_planned = !(self.planner.singles.is_empty() && self.planner.pairs.is_empty());
        if self.walker.is_some() && (walks < singles.max(pairs) || !is_planned) {
            self.walk();
        } else {
            self.try_next(pairs < singles);
        }
    }

    fn try_next(&mut self, wants_pair: bool) {
        let Some(candidate) = self.planner.next(wants_pair) else { return };
        let (setup, scope) = (&self.setup, self.planner.scope);
        // A link could not hold the counterexample.
        if setup.scenario.faults.len() + candidate.faults.len() > FAULTS_MAX {
            self.status = Status::Incomplete;
            return;
        }
        let until = scope.to.max(candidate.ends + self.aftermath).min(Instant::from_micros(TIME_MAX_MICROS));
        let run = setup.execute(&candidate.faults, until, &self.findings.unsettled());
        let is_new = self.planner.learn(setup, &candidate, &run);
        let steps =
            RUN_OVERHEAD_STEPS + run.steps() + self.findings.examine(setup, scope, &candidate.faults, &run, is_new);
        *if candidate.is_pair { &mut self.spent.pairs } else { &mut self.spent.singles } += steps;
        self.runs += 1;
        self.latest = candidate.faults;
    }

    fn walk(&mut self) {
        let Some(walker) = &mut self.walker else { return };
        let standing = walker.go_on(1);
        (self.walks, self.spent.walks) = (walker.walks(), walker.steps() * WALK_STEP_COST);
        let unsettled = self.findings.unsettled();
        for found in walker.found() {
            let index = self.setup.properties.iter().position(|property| property.id == found.property.id);
            if let Some(index) = index.filter(|index| unsettled[*index]) {
                self.findings.record(index, found.clone());
            }
        }
        if standing != SearchStatus::Searching {
            self.walker = None;
        }
    }

    fn update_status(&mut self) {
        let Planner { singles, pairs, .. } = &self.planner;
        if self.findings.are_enough(&self.setup) {
            self.status = Status::Found;
        } else if singles.is_empty() && pairs.is_empty() && self.walker.is_none() {
            self.status =
                if singles.is_complete() && pairs.is_complete() { Status::Complete } else { Status::Incomplete };
        } else if self.steps() >= self.steps_max {
            self.status = Status::Incomplete;
        }
    }
}

fn first_untriggered(scenario: &Scenario, base: &Execution) -> Option<Text> {
    if (0..).zip(&scenario.faults).all(|(index, _)| base.trace().applied(index)) {
        return None;
    }
    let run = Run::of(scenario.clone());
    untriggered(&run).next().map(|fault| warning(&run, fault))
}
