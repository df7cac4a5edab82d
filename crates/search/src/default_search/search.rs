//! The search loop: timed runs first, then the model checker, then the remaining timed runs.

use super::candidate::Candidate;
use super::execution::{Execution, Setup};
use super::findings::{Finding, Findings};
use super::planner::{Planner, Scope, Section};
use super::report::Status;
use super::request::{Options, OutageKind, Request};
use super::schedule::{STEP_COST, Spent, Work};
use super::source::Source;
use crate::checker::{Checker, End, Statistics};
use crate::fault_injection::{SearchStatus, timed};
use crate::random_walk;
use faultline_check::PropertyKind;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::durations::Durations;
use faultline_scenario::parsing::Read;
use faultline_scenario::run::Run;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_scenario::window::long_enough;
use faultline_sim::driver::Limits;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::trace::Ending;
use faultline_text::Text;

/// Setting up a run costs about as much as this many steps.
const RUN_OVERHEAD_STEPS: u64 = 40;
/// A step of a random walk costs about as much as this many steps of a timed run.
const WALK_STEP_COST: u64 = 5;
/// The model checker does this much work at a time.
const CHECKER_SLICE: u64 = 200;
/// A run with faults may have this many times the events of the scenario's own run, and some more.
const EVENTS_FACTOR: u32 = 4;
const EVENTS_EXTRA: u32 = 1_500;
/// A user's program may poll throughout a long fault, although its own run is short.
const EVENTS_EXTRA_OWN: u32 = 30_000;
/// A single fault that needs more events than that raises the limit, up to this.
const EVENTS_MAX: u32 = 30_000;
/// How often the plan starts again with longer faults. An exponential backoff would otherwise prolong it forever.
const REPLANS_MAX: u8 = 2;
/// A run of a user's program that ends with a liveness property pending is repeated with this many times its length.
const EXTENSION_FACTOR: u64 = 8;

/// A search in progress. [`advance`](crate::Search::advance) advances it in slices, so that its caller can report and cancel.
pub struct Search {
    pub(super) setup: Setup,
    pub(super) planner: Planner,
    pub(super) findings: Findings,
    pub(super) status: Status,
    pub(super) runs: u64,
    pub(super) walks: u64,
    /// The faults of the latest run.
    latest: Vec<Fault>,
    /// A warning about the first of the scenario's own faults that never triggered.
    pub(super) untriggered: Option<Text>,
    /// The runs inside the assumptions that a limit has cut short.
    pub(super) truncated: Option<Truncated>,
    /// Once it has begun.
    pub(super) checker: Option<Checker>,
    /// Whether the model checker applies.
    pub(super) is_checkable: bool,
    /// Random walks that are still to be taken.
    pub(super) walker: Option<random_walk::Search>,
    pub(super) walks_for_mistake: bool,
    /// The IDs of the properties that the walks check.
    pub(super) walked: Vec<&'static str>,
    pub(super) catalogue: Catalogue,
    base: Execution,
    durations: Durations,
    replans: u8,
    pub(super) spent: Spent,
    pub(super) request: Request,
    pub(super) options: Options,
}

pub(super) struct Truncated {
    pub runs: u64,
    /// The fewest faults among them, and that run's limit.
    pub faults: u8,
    pub limit: Text,
}

impl Search {
    pub fn new(request: &Request, catalogue: Catalogue) -> Read<Search> {
        Search::with(request, Options::of(request), catalogue)
    }

    pub fn with(request: &Request, options: Options, catalogue: Catalogue) -> Read<Search> {
        let scenario = timed(&request.link, catalogue)?.scenario;
        let mut properties = request.checked(&scenario, catalogue)?;
        let checks_reachability = request.properties.is_empty() || options.checks_reachability;
        properties.extend(scenario.properties().filter(|it| checks_reachability && it.kind == PropertyKind::Sometimes));
        let scenario = long_enough(scenario);

        let is_unrestricted = request.only.is_none() && request.pairs && options.faults.is_none();
        let is_initial = scenario.faults.is_empty() && request.from.is_none_or(|from| from == Instant::START);
        let is_checkable =
            scenario.protocol.source().is_some() || !scenario.protocol.depends_on_clocks(&scenario.values);

        // The scenario's own run supplies the sites of the first faults, and the scale of the event limit.
        let mut findings = Findings(properties.iter().map(|_| Finding::default()).collect());
        let mut setup = Setup::new(scenario, properties, request, &options);
        let durations = Durations::of(&setup.scenario);
        let to = Instant::START + setup.scenario.until;
        let base = setup.execute(&[], to, &findings.unsettled());
        let extra = if setup.scenario.own_source().is_some() { EVENTS_EXTRA_OWN } else { EVENTS_EXTRA };
        setup.limits.events_max =
            Limits::default().events_max.min(base.trace().events.len() as u32 * EVENTS_FACTOR + extra);

        let planner = plan(&setup, &base, request, &durations);
        let singles = base.steps() + findings.examine(&setup, planner.scope, &[], &base, true);

        let Setup { scenario, properties, .. } = &setup;
        let open = properties.iter().zip(findings.unsettled()).filter_map(|(it, is_open)| is_open.then_some(*it));
        let open: Vec<_> = open.filter(|it| is_unrestricted && it.kind != PropertyKind::Sometimes).collect();
        let mistake_walker = random_walk::for_mistakes(scenario, &open, request.from, request.steps_max / 2);
        let walks_for_mistake = mistake_walker.is_some();
        let walker = mistake_walker.or_else(|| random_walk::suited(scenario, &open, request.from));

        let mut search = Search {
            untriggered: first_untriggered(&setup.scenario, &base),
            truncated: base.limit.clone().map(|limit| Truncated { runs: 1, faults: 0, limit }),
            is_checkable: is_initial && is_checkable && base.limit.is_none() && options.checker.work_max > 0,
            planner,
            setup,
            findings,
            status: Status::Searching,
            runs: 1,
            walks: 0,
            latest: Vec::new(),
            checker: None,
            walked: walker.iter().flat_map(|walker| walker.properties()).map(|property| property.id).collect(),
            catalogue,
            walker,
            walks_for_mistake,
            base,
            durations,
            replans: 0,
            spent: Spent { singles, ..Spent::default() },
            request: request.clone(),
            options,
        };

        search.update_status();
        Ok(search)
    }

    /// The scenario that is searched, with a window long enough for its own faults.
    pub fn scenario(&self) -> &Scenario {
        &self.setup.scenario
    }

    /// Lowers the limit on the model checker's estimated memory use, unless that has begun.
    pub fn limit_memory(&mut self, bytes_max: u64) {
        self.options.checker.memory_bytes_max = self.options.checker.memory_bytes_max.min(bytes_max);
    }

    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Whether a violation inside the assumptions has been found, of any property.
    pub fn has_counterexample(&self) -> bool {
        self.findings.0.iter().any(|finding| finding.counterexample.is_some())
    }

    /// The faults that the latest run added.
    pub fn latest(&self) -> &[Fault] {
        &self.latest
    }

    /// How far the model checker has got, if it has begun.
    pub fn statistics(&self) -> Option<Statistics> {
        self.checker.as_ref().map(Checker::statistics)
    }

    /// Advances by about this many steps, and at least one run. Returns whether the search is over.
    pub(super) fn run_slice(&mut self, steps: u32) -> bool {
        let pause = self.work() + u64::from(steps) * STEP_COST;
        while self.status == Status::Searching && self.work() < pause {
            match self.next_work() {
                Some(Work::Run(section)) => self.try_next(section),
                Some(Work::Walk) => self.walk(),
                Some(Work::Check) => self.check(),
                None => self.stop(),
            }
            self.update_status();
        }
        self.status != Status::Searching
    }

    /// Ends the search as if its budget had run out.
    pub fn stop(&mut self) {
        if self.status == Status::Searching {
            self.checker.iter_mut().filter(|checker| !checker.is_done()).for_each(|checker| checker.stop(End::Stopped));
            self.status = if self.is_finished() { Status::Complete } else { Status::Incomplete };
        }
    }

    fn try_next(&mut self, section: Section) {
        if let Some(candidate) = self.planner.next(section) {
            self.try_candidate(section, candidate);
        }
    }

    fn try_candidate(&mut self, section: Section, candidate: Candidate) {
        let setup = &self.setup;
        let scope = self.planner.scope;
        // A link could not hold the counterexample.
        if setup.scenario.faults.len() + candidate.faults.len() > FAULTS_MAX {
            self.status = Status::Incomplete;
            return;
        }

        // After a restart, a user's program may do all its work again.
        let activity = if setup.scenario.own_source().is_some() {
            self.base.trace().end().since(Instant::START)
        } else {
            Span::ZERO
        };
        let aftermath = self.durations.outlasting() + activity;
        let until = scope.to.max(candidate.last_effect() + aftermath).min(Instant::from_micros(TIME_MAX_MICROS));

        let unsettled =
            if section == Section::Beyond { self.findings.unsettled_beyond(setup) } else { self.findings.unsettled() };
        let mut run = setup.execute(&candidate.faults, until, &unsettled);
        let mut steps = RUN_OVERHEAD_STEPS;

        // A slow recovery would otherwise leave a liveness property undecided.
        let is_undecided = !run.pending.is_empty() && run.ending == Ending::Horizon && !run.has_cycle;
        if is_undecided && run.unended.is_none() && setup.scenario.own_source().is_some() {
            let longer = Instant::from_micros((until.as_micros() * EXTENSION_FACTOR).min(TIME_MAX_MICROS));
            steps += run.steps();
            run = setup.execute(&candidate.faults, longer, &unsettled);
        }

        let is_cut_short = run.ending == Ending::TooManyEvents && run.unended.is_none();
        if section == Section::Singles && is_cut_short && setup.limits.events_max < EVENTS_MAX {
            self.setup.limits.events_max = EVENTS_MAX.min(self.setup.limits.events_max * EVENTS_FACTOR);
            self.spent.singles += run.steps();
            return self.try_candidate(section, candidate);
        }

        let is_new = self.planner.learn(setup, section, &candidate, &run, &self.durations);
        self.planner.follow_violation(setup, &candidate, &run, self.request.keeps_going);
        steps += run.steps() + self.findings.examine(setup, scope, &candidate.faults, &run, is_new);

        let spent = match section {
            Section::Singles => &mut self.spent.singles,
            Section::Pairs | Section::Extra => &mut self.spent.pairs,
            Section::Beyond => &mut self.spent.beyond,
        };
        *spent += steps;
        self.runs += 1;

        if section != Section::Beyond {
            self.note_limit(&run, &candidate.faults);
            self.learn_durations(&run.durations);
        }
        self.latest = candidate.faults;
    }

    fn note_limit(&mut self, run: &Execution, faults: &[Fault]) {
        // A node that never restarts can be retried forever. The runs in which it does restart are tried as well.
        let Some(limit) = run.limit.clone().filter(|_| run.unended.is_none()) else { return };
        let runs = self.truncated.as_ref().map_or(0, |it| it.runs) + 1;
        let faults = self.setup.count(faults);
        let fewest = self.truncated.take().filter(|it| it.faults <= faults);
        self.truncated = Some(Truncated { runs, ..fewest.unwrap_or(Truncated { runs, faults, limit }) });
    }

    /// Code that only a fault reaches can wait for longer than anything seen so far.
    fn learn_durations(&mut self, evaluated: &Durations) {
        let is_longer = evaluated.longest() > self.durations.longest();
        if !is_longer || self.replans < REPLANS_MAX {
            evaluated.iter().for_each(|duration| self.durations.insert(duration));
        }
        if is_longer && self.replans < REPLANS_MAX && self.durations.outlasting() > self.planner.scope.longest {
            self.replans += 1;
            self.planner = plan(&self.setup, &self.base, &self.request, &self.durations);
        }
    }

    fn walk(&mut self) {
        let Some(walker) = &mut self.walker else { return };
        let status = walker.run_slice(1);
        self.walks = walker.walks();
        self.spent.walks = walker.steps() * WALK_STEP_COST;

        for found in walker.found() {
            let index = self.setup.properties.iter().position(|property| property.id == found.property.id);
            if let Some(index) = index {
                self.findings.0[index].counterexample.get_or_insert_with(|| found.clone());
            }
        }

        if status != SearchStatus::Searching {
            self.walker = None;
        }
    }

    fn check(&mut self) {
        let Setup { scenario, properties, assumptions, budget, .. } = &self.setup;
        let is_spent = self.is_checker_spent();
        let checker = self.checker.get_or_insert_with(|| {
            let faults = (assumptions.clone(), budget.clone());
            Checker::new(scenario, properties, self.findings.unsettled(), faults, self.options.checker)
        });
        if is_spent {
            return checker.stop(End::Work);
        }

        checker.advance(CHECKER_SLICE);
        for (index, conclusion) in checker.results().iter().enumerate() {
            self.findings.0[index].is_reached |= conclusion.is_reached;
            if let Some(found) = &conclusion.counterexample
                && self.findings.0[index].counterexample.is_none()
            {
                self.findings.accept(&self.setup, self.planner.scope, index, found.clone());
            }
        }
    }

    /// The most faults with which the model checker has verified a property, and the number of states.
    pub(super) fn proof(&self, index: usize) -> Option<(u8, u64)> {
        self.checker.as_ref()?.results()[index].proof
    }

    /// Whether every property is settled, or verified for all faults inside the assumptions.
    pub(super) fn is_verified(&self) -> bool {
        let is_proved = |index| self.proof(index).is_some_and(|(faults, _)| faults == self.setup.budget.in_all());
        self.checker.is_some()
            && (0..).zip(self.findings.unsettled()).all(|(index, is_open)| !is_open || is_proved(index))
    }

    /// Whether all that was planned inside the assumptions is done.
    pub(super) fn is_finished(&self) -> bool {
        let is_covered = self.planner.is_complete() && self.walker.is_none() && self.setup.budget.in_all() <= 2;
        is_covered || self.is_verified()
    }

    fn update_status(&mut self) {
        if self.findings.are_enough(&self.setup, self.request.keeps_going) {
            self.status = Status::Found;
        }
    }
}

fn plan(setup: &Setup, base: &Execution, request: &Request, durations: &Durations) -> Planner {
    let only = request.only.filter(|only| only.kind != OutageKind::Any);
    let scope = Scope {
        from: request.from,
        to: Instant::START + setup.scenario.until,
        longest: request.only.map_or(durations.outlasting(), |outage| outage.longest),
        allows_permanent: request.only.is_none(),
        pairs: request.pairs,
    };

    let sources = only
        .and_then(|only| only.kind.fault_kind())
        .map_or_else(|| Source::all(setup.scenario.protocol), |kind| vec![kind.into()]);
    Planner::new(setup, base, sources, scope)
}

fn first_untriggered(scenario: &Scenario, base: &Execution) -> Option<Text> {
    if (0..).zip(&scenario.faults).all(|(index, _)| base.trace().applied(index)) {
        return None;
    }
    let run = Run::of(scenario.clone());
    untriggered(&run).next().map(|fault| warning(&run, fault))
}
