//! The search loop, which runs what the schedule asks for.

use super::any_faults::AnyFaults;
use super::choices::Choices;
use super::exceptions::Exposure;
use super::execution::{Execution, Setup};
use super::fewer_faults::FewerFaults;
use super::findings::{Finding, Findings};
use super::load::Load;
use super::long_runs::LongRuns;
use super::narrow::NarrowProof;
use super::options::Options;
use super::planner::{Planner, Scope};
use super::provisional::EarlyResult;
use super::races::Races;
use super::report::Status;
use super::sampler::{Guided, Sampler};
use super::schedule::{STEP_COST, Spent, Work};
use super::source::Source;
use super::tally::Tally;
use super::timed_runs::events_max;
use super::walks::Walks;
use crate::budget::Budget;
use crate::checker::{Checker, End};
use crate::teaching::{self, Recorded};
use crate::{Effort, OutageKind, Request, Verdict, Verdicts};
use faultline_check::PropertyKind;
use faultline_link::parsing::Read;
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::durations::Durations;
use faultline_scenario::window::for_search;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::{Instant, Span};
use faultline_text::Text;

/// A search in progress. [`advance`](crate::Search::advance) advances it in slices, so that its caller can report and cancel.
pub struct Search {
    // What is searched.
    pub(super) request: Request,
    pub(super) options: Options,
    pub(super) setup: Setup,
    /// The scenario's own run.
    pub(super) base: Execution,
    /// Only the report reads these.
    pub(super) recorded: Vec<Recorded>,

    // The stages.
    pub(super) planner: Planner,
    pub(super) choices: Choices,
    pub(super) sampler: Sampler,
    pub(super) long_runs: LongRuns,
    pub(super) load: Load,
    pub(super) any_faults: AnyFaults,
    /// Whether the model checker applies.
    pub(super) is_checkable: bool,
    /// Once it has begun.
    pub(super) checker: Option<Checker>,
    pub(super) narrow: NarrowProof,
    pub(super) fewer_faults: FewerFaults,
    pub(super) walks: Walks,
    pub(super) races: Races,
    pub(super) guided: Guided,

    // What they have learnt.
    pub(super) findings: Findings,
    pub(super) early_result: Option<EarlyResult>,
    pub(super) durations: Durations,
    pub(super) exposure: Exposure,
    pub(super) tally: Tally,
    pub(super) spent: Spent,
    pub(super) status: Status,
}

impl Search {
    pub fn new(request: &Request, catalogue: Catalogue) -> Read<Search> {
        Search::with(request, Options::of(request), catalogue)
    }

    pub fn with(request: &Request, options: Options, catalogue: Catalogue) -> Read<Search> {
        let scenario = request.timed_scenario(catalogue)?;
        let chosen = request.chosen_faults(&scenario)?;
        Search::within(scenario, chosen, request, options, catalogue)
    }

    /// The stage after an exhaustive search of these faults. `None` if that has a counterexample, or leaves nothing to check.
    ///
    /// Timed fault injection checks only safety, and the untimed model misses every race behind a sleep. So this stage
    /// checks the properties that were skipped, and a program's others again.
    pub fn following(earlier: &Verdicts, faults: &Budget, request: &Request, catalogue: Catalogue) -> Option<Search> {
        let scenario = request.timed_scenario(catalogue).ok()?;
        let is_program = scenario.protocol.source().is_some();
        let wants_all = request.properties.is_empty();

        let mut properties = Vec::new();
        for property in scenario.properties().filter(|property| property.kind != PropertyKind::Sometimes) {
            let is_wanted = match earlier.row(property.id) {
                Some(row) if row.verdict == Verdict::Violated => return None,
                Some(_) => is_program,
                None => wants_all,
            };
            if is_wanted {
                properties.push(property.id.to_owned());
            }
        }
        if properties.is_empty() {
            return None;
        }

        let options = Options { looks_beyond: false, checks_reachability: wants_all, ..Options::of(request) };
        let request = Request { properties, keeps_going: false, ..request.clone() };
        Search::within(scenario, Some(faults.clone()), &request, options, catalogue).ok()
    }

    /// `chosen` has the only faults to inject. Crashed nodes may restart, and must if it names restarts.
    fn within(
        scenario: Scenario,
        chosen: Option<Budget>,
        request: &Request,
        options: Options,
        catalogue: Catalogue,
    ) -> Read<Search> {
        let mut properties = request.checked(&scenario, catalogue)?;
        let checks_reachability = request.properties.is_empty() || options.checks_reachability;
        properties.extend(scenario.properties().filter(|it| checks_reachability && it.kind == PropertyKind::Sometimes));

        let recorded = teaching::recorded(&scenario, catalogue);
        let faults_max = if request.pairs { request.at_most.unwrap_or(u8::MAX) } else { 1 };
        let setup = Setup::new(for_search(scenario), properties, request, &options, chosen, faults_max);
        Ok(Search { recorded, ..Search::of(setup, request, options) })
    }

    /// The plan and the sampler of the same search with fewer faults. Only a search of the assumed faults has those.
    pub(super) fn timed_runs(&self, faults: u8) -> Search {
        let Setup { scenario, properties, .. } = &self.setup;
        let mut options = Options { looks_beyond: false, ..self.options.clone() };
        options.checker.work_max = 0;
        let mut setup = Setup::new(scenario.clone(), properties.clone(), &self.request, &options, None, faults);
        setup.plans_all_lengths = false;
        setup.is_strict = false;
        // This search has tried the single faults already. Only an action could make them lead to anything new.
        setup.plans_single_faults = setup.space.free_actions > 0;

        Search {
            races: Races::default(),
            long_runs: LongRuns::default(),
            fewer_faults: FewerFaults::default(),
            ..Search::of(setup, &self.request, options)
        }
    }

    /// The search itself. It has no catalogue, so it cannot know the answer.
    fn of(mut setup: Setup, request: &Request, options: Options) -> Search {
        // The model checker does not model the clocks of a protocol in Rust. A program reports its own readings.
        let is_timed_exactly = setup.is_program() || !setup.reads_clock;

        // The scenario's own run supplies the sites of the first faults, and the scale of the event limit.
        let mut findings = Findings(setup.properties.iter().map(|_| Finding::default()).collect());
        let durations = Durations::of(&setup.scenario);
        let base = setup.execute(&[], Instant::START + setup.scenario.until, &findings.unsettled());
        setup.limits.events_max = events_max(&setup, &base);
        setup.reads_clock |= base.reads_clock;

        // It may violate a property by itself.
        let scope = scope(&setup, request, &durations);
        let singles = base.steps() + findings.examine(&setup, scope, &[], &base, true);
        findings.note_pending(&setup, &[], &base);

        // Proofs and walks start in the initial state, so they cannot keep the scenario's faults or a later start.
        let from = request.from.unwrap_or(Instant::START);
        let is_initial = setup.scenario.faults.is_empty() && from == Instant::START;
        let is_checkable = is_initial && is_timed_exactly && base.limit.is_none() && options.checker.work_max > 0;
        // The abstraction has every assumed kind of fault, and cannot leave out those that the user has not chosen.
        let is_provable = is_checkable && !setup.has_chosen_faults;
        let has_races = setup.has_database() && request.only.is_none_or(|only| only.kind == OutageKind::Any);

        let sources = sources(&setup, request);
        let mut choices = Choices::default();
        choices.learn(&setup, scope, None, &base);
        let mut search = Search {
            choices,
            walks: if is_initial { Walks::new(&setup, request, &base) } else { Walks::default() },
            races: if has_races { Races::new(&setup, &base, from) } else { Races::default() },
            exposure: Exposure::of(&setup, &base),
            long_runs: LongRuns::new(&setup, &base, request.steps_max),
            load: if is_initial && setup.is_strict { Load::new(&setup, request.steps_max) } else { Load::default() },
            narrow: NarrowProof::default(),
            fewer_faults: fewer_faults(&setup),
            any_faults: if is_provable { AnyFaults::new(&setup, request.steps_max) } else { AnyFaults::default() },
            is_checkable,
            checker: None,
            tally: Tally::of(&setup, &base),
            sampler: Sampler::new(&setup, &base, &sources, scope, setup.scenario.seed),
            guided: Guided::new(setup.scenario.seed),
            planner: Planner::new(&setup, &base, sources, scope),
            setup,
            findings,
            early_result: None,
            status: Status::Searching,
            recorded: Vec::new(),
            base,
            durations,
            spent: Spent { singles, ..Spent::default() },
            request: request.clone(),
            options,
        };

        search.update_status();
        search
    }

    /// Runs only the sampler, with another seed, for the whole budget. It is public so that tests can try to refute proofs.
    pub fn sample_only(mut self, seed: u64) -> Verdicts {
        let sources = sources(&self.setup, &self.request);
        self.sampler = Sampler::new(&self.setup, &self.base, &sources, self.planner.scope, seed);
        while self.status == Status::Searching && self.spent.samples < self.request.steps_max {
            self.sample();
            self.update_status();
        }

        self.end();
        self.current_verdicts()
    }

    /// Draws and runs one sample, whatever has been found. It is public so that tests can compare runs with a proof's states.
    pub fn next_sample(&mut self) -> &[Fault] {
        self.sample();
        &self.tally.latest
    }

    /// The scenario that is searched, with a window long enough for its own faults.
    pub fn scenario(&self) -> &Scenario {
        &self.setup.scenario
    }

    /// Checks a run with a one-way partition only as far as a node can hold its backlog, instead of leaving the
    /// properties unchecked. Every retry then arrives and none is acknowledged, so a correct design can pile up work too.
    pub fn allow_one_way_backlog(&mut self) {
        self.tally.allows_one_way_backlog = true;
    }

    pub fn runs(&self) -> u64 {
        self.tally.runs
    }

    /// The longest partition that has healed in a run inside the assumptions.
    pub fn longest_partition(&self) -> Span {
        self.tally.longest_partition
    }

    /// Whether a violation inside the assumptions has been found, of any property.
    pub fn has_counterexample(&self) -> bool {
        self.findings.0.iter().any(|finding| finding.counterexample.is_some())
    }

    /// The faults that the latest run added.
    pub fn latest(&self) -> &[Fault] {
        &self.tally.latest
    }

    /// Advances by about this many steps, and at least one run. Returns whether the search is over.
    pub(super) fn run_slice(&mut self, steps: u32) -> bool {
        let pause = self.work() + u64::from(steps) * STEP_COST;
        while self.status == Status::Searching && self.work() < pause {
            match self.next_work() {
                Some(Work::Run(section)) => self.try_next(section),
                Some(Work::Sample) => self.sample(),
                Some(Work::RunLong) => self.run_long(),
                Some(Work::Load) => {
                    let open: Vec<bool> = self.open().collect();
                    self.load.advance(&self.setup, self.planner.scope, &mut self.findings, &open);
                }
                Some(Work::ProveNarrowly) => self.prove_narrowly(),
                Some(Work::FewerFaults) => self.search_fewer_faults(),
                Some(Work::Walk) => {
                    let open: Vec<bool> = self.open().collect();
                    self.walks.advance(&self.setup, self.planner.scope, &mut self.findings, &open);
                }
                Some(Work::Prove) => {
                    self.any_faults.advance(&self.setup, self.planner.scope, &mut self.findings, self.options.checker)
                }
                Some(Work::CheckEarly) => self.check_early(),
                Some(Work::Check) => self.check(),
                Some(Work::Race) => self.race(),
                Some(Work::Choose) => self.choose(),
                Some(Work::Guided(focus)) => self.run_guided(focus),
                None => self.end(),
            }
            self.update_status();
        }
        self.status != Status::Searching
    }

    fn end(&mut self) {
        if self.status == Status::Searching {
            self.checker.iter_mut().filter(|checker| !checker.is_done()).for_each(|checker| checker.stop(End::Stopped));
            self.status = Status::Incomplete;
            if self.is_finished() {
                self.status = Status::Complete;
            }
            self.accept_more_faults();
            self.update_status();
        }
    }

    /// Whether all that was planned inside the assumptions is done.
    pub(super) fn is_finished(&self) -> bool {
        let is_sampled = self.spent.samples >= self.samples_max() && !self.wants_walks();
        (self.planner.is_complete() && is_sampled) || self.is_verified()
    }

    fn update_status(&mut self) {
        if self.findings.are_enough(&self.setup, self.request.keeps_going) {
            self.status = Status::Found;
        }
    }
}

impl crate::Search for Search {
    fn advance(&mut self, steps: u32) -> bool {
        self.run_slice(steps)
    }

    fn verdicts(&self) -> Verdicts {
        self.current_verdicts()
    }

    fn effort(&self) -> Effort {
        Effort { runs: self.tally.runs, states: self.statistics().map_or(0, |checker| checker.states) }
    }

    fn provisional_result(&self) -> Option<Text> {
        self.result_so_far()
    }

    fn stop(&mut self) {
        self.end();
    }
}

pub(super) fn scope(setup: &Setup, request: &Request, durations: &Durations) -> Scope {
    Scope {
        from: request.from,
        to: Instant::START + setup.scenario.until,
        longest: request.only.map_or(durations.outlasting(), |outage| outage.longest),
        allows_permanent: request.only.is_none(),
        pairs: request.pairs,
    }
}

/// Without actions, a search with no fault has only the scenario's own run. A built-in protocol's plan never finishes, so
/// it has no budget to spare.
fn fewer_faults(setup: &Setup) -> FewerFaults {
    let space = &setup.space;
    let applies = setup.is_program() && !space.is_restricted;
    FewerFaults::of(u8::from(space.free_actions == 0)..if applies { space.budget.in_all() } else { 0 })
}

pub(super) fn sources(setup: &Setup, request: &Request) -> Vec<Source> {
    let only = request.only.and_then(|only| only.kind.fault_kind());
    let mut sources = only.map_or_else(|| Source::all(setup.scenario.protocol), |kind| vec![kind.into()]);
    sources.retain(|source| source.kind != FaultKind::Reset || setup.space.has_kind(FaultKind::Reset));
    sources
}
