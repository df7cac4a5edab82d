//! The search loop, which runs what the schedule asks for.

use super::any_faults::AnyFaults;
use super::candidate::{Candidate, setback};
use super::choices::Choices;
use super::exceptions::Exposure;
use super::execution::{Execution, Setup};
use super::fewer_faults::FewerFaults;
use super::findings::{Finding, Findings};
use super::long_runs::LongRuns;
use super::planner::{Planner, Scope, Section};
use super::races::{Races, are_only_races};
use super::report::Status;
use super::request::{Options, Outage, OutageKind, Request};
use super::sampler::{Guided, Sampler};
use super::schedule::{STEP_COST, Spent, Work};
use super::source::Source;
use crate::checker::{Checker, End, Proof, Statistics};
use crate::fault_injection::{SearchStatus, timed};
use crate::random_walk;
use crate::teaching::{self, Recorded};
use faultline_check::{Property, PropertyKind};
use faultline_link::parsing::Read;
use faultline_protocol::assumptions::DUPLICATES;
use faultline_scenario::Scenario;
use faultline_scenario::assumptions::Breach;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::durations::Durations;
use faultline_scenario::run::Run;
use faultline_scenario::untriggered::{untriggered, warning};
use faultline_scenario::window::for_search;
use faultline_sim::driver::Limits;
use faultline_sim::fault::{FAULTS_MAX, Fault};
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::{Instant, Span, TIME_MAX_MICROS};
use faultline_sim::trace::Ending;
use faultline_text::Text;

/// Setting up a run costs about as much as this many steps.
pub(super) const RUN_OVERHEAD_STEPS: u64 = 40;
/// A step of a random walk costs about as much as this many steps of a timed run.
const WALK_STEP_COST: u64 = 5;
/// The model checker does this much work at a time.
const CHECKER_SLICE: u64 = 200;
/// Its early turn takes one part in this many of its budget.
const EARLY_CHECK_SHARE: u64 = 64;
/// A run with faults may have this many times the events of the scenario's own run, and some more.
const EVENTS_FACTOR: u32 = 4;
const EVENTS_EXTRA: u32 = 1_500;
/// A program may poll throughout a long fault, although its own run is short.
const EVENTS_EXTRA_PROGRAM: u32 = 30_000;
/// A single fault that needs more events than that raises the limit, up to this.
const EVENTS_MAX: u32 = 30_000;
/// How often the plan starts again with longer faults. An exponential backoff would otherwise prolong it forever.
const REPLANS_MAX: u8 = 2;
/// A run of a program that ends with a liveness property pending is repeated with this many times its length.
const EXTENSION_FACTOR: u64 = 8;

/// A search in progress. [`advance`](crate::Search::advance) advances it in slices, so that its caller can report and cancel.
pub struct Search {
    pub(super) setup: Setup,
    pub(super) planner: Planner,
    pub(super) sampler: Sampler,
    pub(super) guided: Guided,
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
    allows_one_way_backlog: bool,
    pub(super) any_faults: AnyFaults,
    /// Once it has begun.
    pub(super) checker: Option<Checker>,
    /// Whether the model checker applies.
    pub(super) is_checkable: bool,
    pub(super) races: Races,
    pub(super) choices: Choices,
    pub(super) exposure: Exposure,
    pub(super) long_runs: LongRuns,
    pub(super) fewer_faults: FewerFaults,
    pub(super) walker: Walker,
    /// Their budget, in steps of a timed run.
    pub(super) walks_max: u64,
    /// The IDs of the properties that the walks check.
    pub(super) walked: Vec<&'static str>,
    /// Only the report reads these.
    pub(super) recorded: Vec<Recorded>,
    /// The longest partition that has healed, and the longest pause or delay, in any run inside the assumptions.
    pub(super) longest_partition: Span,
    pub(super) longest_delay: Span,
    base: Execution,
    pub(super) durations: Durations,
    replans: u8,
    pub(super) spent: Spent,
    pub(super) request: Request,
    pub(super) options: Options,
}

/// The random walks. They begin only when it is their turn, because the page downloads their code on first use.
pub(super) enum Walker {
    Planned,
    Running(Box<random_walk::Search>),
    Done,
}

pub(super) struct Truncated {
    pub runs: u64,
    /// The fewest faults among them, and that run's limit.
    pub faults: u8,
    pub limit: Text,
    pub is_event_limit: bool,
}

impl Truncated {
    /// `None` unless a limit has cut this run short.
    fn of(run: &Execution, faults: u8) -> Option<Truncated> {
        let is_event_limit = run.ending == Ending::TooManyEvents;
        Some(Truncated { runs: 1, faults, limit: run.limit.clone()?, is_event_limit })
    }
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

        let recorded = teaching::recorded(&scenario, catalogue);
        let faults_max = if request.pairs { u8::MAX } else { 1 };
        let setup = Setup::new(for_search(scenario), properties, request, &options, faults_max);
        Ok(Search { recorded, ..Search::of(setup, request, options) })
    }

    /// The plan and the sampler of the same search with fewer faults.
    pub(super) fn timed_runs(&self, faults: u8) -> Search {
        let Setup { scenario, properties, .. } = &self.setup;
        let mut options = Options { looks_beyond: false, ..self.options.clone() };
        options.checker.work_max = 0;
        let mut setup = Setup::new(scenario.clone(), properties.clone(), &self.request, &options, faults);
        setup.plans_all_lengths = false;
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
        let is_initial = setup.scenario.faults.is_empty() && request.from.is_none_or(|from| from == Instant::START);
        let mut findings = Findings(setup.properties.iter().map(|_| Finding::default()).collect());
        let is_checkable = setup.is_program() || !setup.reads_clock;

        // The scenario's own run supplies the sites of the first faults, and the scale of the event limit.
        let durations = Durations::of(&setup.scenario);
        let base = setup.execute(&[], Instant::START + setup.scenario.until, &findings.unsettled());
        let extra = if setup.is_program() { EVENTS_EXTRA_PROGRAM } else { EVENTS_EXTRA };
        setup.limits.events_max =
            Limits::default().events_max.min(base.trace().events.len() as u32 * EVENTS_FACTOR + extra);
        setup.reads_clock |= base.reads_clock;

        let scope = scope(&setup, request, &durations);
        let sources = sources(&setup, request);
        let singles = base.steps() + findings.examine(&setup, scope, &[], &base, true);
        findings.note_pending(&setup, &[], &base);

        let walks_max = if is_initial { walks_max(&setup, request, &base) } else { 0 };
        let is_checkable = is_initial && is_checkable && base.limit.is_none() && options.checker.work_max > 0;
        let is_provable = is_checkable && options.faults.is_none();
        let has_races = setup.has_database() && request.only.is_none_or(|only| only.kind == OutageKind::Any);
        let races = has_races.then(|| Races::new(&setup, &base, request.from.unwrap_or(Instant::START)));
        let mut choices = Choices::default();
        choices.learn(&setup, scope, None, &base);
        let mut search = Search {
            choices,
            races: races.unwrap_or_default(),
            exposure: Exposure::of(&setup, &base),
            long_runs: LongRuns::new(&setup, &base, request.steps_max),
            fewer_faults: fewer_faults(&setup),
            any_faults: if is_provable { AnyFaults::new(&setup, request.steps_max) } else { AnyFaults::default() },
            untriggered: first_untriggered(&setup.scenario, &base),
            truncated: Truncated::of(&base, 0),
            allows_one_way_backlog: false,
            is_checkable,
            sampler: Sampler::new(&setup, &base, &sources, scope, setup.scenario.seed),
            guided: Guided::new(setup.scenario.seed),
            planner: Planner::new(&setup, &base, sources, scope),
            setup,
            findings,
            status: Status::Searching,
            runs: 1,
            walks: 0,
            latest: Vec::new(),
            checker: None,
            walked: Vec::new(),
            walks_max,
            walker: if walks_max > 0 { Walker::Planned } else { Walker::Done },
            recorded: Vec::new(),
            longest_partition: Span::ZERO,
            longest_delay: Span::ZERO,
            base,
            durations,
            replans: 0,
            spent: Spent { singles, ..Spent::default() },
            request: request.clone(),
            options,
        };

        search.update_status();
        search
    }

    /// Runs only the sampler, with another seed, for the whole budget. It is public so that tests can try to refute proofs.
    pub fn sample_only(mut self, seed: u64) -> crate::Verdicts {
        let sources = sources(&self.setup, &self.request);
        self.sampler = Sampler::new(&self.setup, &self.base, &sources, self.planner.scope, seed);
        while self.status == Status::Searching && self.spent.samples < self.request.steps_max {
            self.sample();
            self.update_status();
        }

        self.stop();
        crate::Search::verdicts(&self)
    }

    /// Draws and runs one sample, whatever has been found. It is public so that tests can compare runs with a proof's states.
    pub fn next_sample(&mut self) -> &[Fault] {
        self.sample();
        &self.latest
    }

    /// The scenario that is searched, with a window long enough for its own faults.
    pub fn scenario(&self) -> &Scenario {
        &self.setup.scenario
    }

    /// Lowers the limit on the model checker's estimated memory use, unless that has begun.
    pub fn limit_memory(&mut self, bytes_max: u64) {
        self.options.checker.memory_bytes_max = self.options.checker.memory_bytes_max.min(bytes_max);
    }

    /// Checks a run with a one-way partition only as far as a node can hold its backlog, instead of leaving the
    /// properties unchecked. Every retry then arrives and none is acknowledged, so a correct design can pile up work too.
    pub fn allow_one_way_backlog(&mut self) {
        self.allows_one_way_backlog = true;
    }

    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The longest partition that has healed in a run inside the assumptions.
    pub fn longest_partition(&self) -> Span {
        self.longest_partition
    }

    /// Whether a violation inside the assumptions has been found, of any property.
    pub fn has_counterexample(&self) -> bool {
        self.findings.0.iter().any(|finding| finding.counterexample.is_some())
    }

    /// The faults that the latest run added.
    pub fn latest(&self) -> &[Fault] {
        &self.latest
    }

    /// How far the model checker has got, if it has begun. If a proof for any number of faults has left it nothing to
    /// do, the figures are that proof's.
    pub fn statistics(&self) -> Option<Statistics> {
        let own = self.checker.as_ref()?.statistics();
        Some(match self.any_faults_proof(0).filter(|_| own.states == 0) {
            Some(it) => Statistics {
                states: it.states,
                transitions: it.transitions,
                depth: it.depth,
                memory_bytes: it.memory_bytes,
                ..own
            },
            None => own,
        })
    }

    /// Advances by about this many steps, and at least one run. Returns whether the search is over.
    pub(super) fn run_slice(&mut self, steps: u32) -> bool {
        let pause = self.work() + u64::from(steps) * STEP_COST;
        while self.status == Status::Searching && self.work() < pause {
            match self.next_work() {
                Some(Work::Run(section)) => self.try_next(section),
                Some(Work::Sample) => self.sample(),
                Some(Work::RunLong) => self.run_long(),
                Some(Work::FewerFaults) => self.search_fewer_faults(),
                Some(Work::Walk) => self.walk(),
                Some(Work::Prove) => {
                    self.any_faults.advance(&self.setup, self.planner.scope, &mut self.findings, self.options.checker)
                }
                Some(Work::CheckEarly) => self.check_early(),
                Some(Work::Check) => self.check(),
                Some(Work::Race) => self.race(),
                Some(Work::Choose) => self.choose(),
                Some(Work::Guided(focus)) => self.run_guided(focus),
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
            self.status = Status::Incomplete;
            if self.is_finished() {
                self.status = Status::Complete;
            }
        }
    }

    fn try_next(&mut self, section: Section) {
        if let Some(candidate) = self.planner.next(section) {
            self.try_candidate(section, candidate);
        }
    }

    fn try_candidate(&mut self, section: Section, candidate: Candidate) {
        // A link could not hold the counterexample.
        if self.setup.scenario.faults.len() + candidate.faults.len() > FAULTS_MAX {
            self.status = Status::Incomplete;
            return;
        }

        let is_beyond = section == Section::Beyond;
        let unsettled = if is_beyond { self.findings.unsettled_beyond(&self.setup) } else { self.findings.unsettled() };
        let (run, mut steps) = self.execute(&candidate, &unsettled);

        let limits = &mut self.setup.limits;
        let is_cut_short = run.ending == Ending::TooManyEvents && run.unended.is_none();
        if section < Section::Pairs && is_cut_short && limits.events_max < EVENTS_MAX {
            limits.events_max = EVENTS_MAX.min(limits.events_max * EVENTS_FACTOR);
            self.spent.singles += run.steps();
            return self.try_candidate(section, candidate);
        }

        self.setup.reads_clock |= run.reads_clock;
        let setup = &self.setup;
        let is_new = self.planner.learn(setup, section, &candidate, &run, &self.durations);
        self.planner.follow_violation(setup, &candidate, &run, self.request.keeps_going);
        steps += self.findings.examine(setup, self.planner.scope, &candidate.faults, &run, is_new);

        let spent = match section {
            Section::Singles => &mut self.spent.singles,
            Section::Lengths => &mut self.spent.lengths,
            Section::Actions => &mut self.spent.actions,
            Section::Pairs => &mut self.spent.pairs,
            Section::Beyond => &mut self.spent.beyond,
        };
        *spent += steps;
        self.runs += 1;

        if !is_beyond {
            if is_new {
                self.choices.learn(&self.setup, self.planner.scope, Some(&candidate), &run);
            }
            self.note_pending(&candidate.faults, &run, is_new);
            self.note_limit(&run, &candidate.faults);
            self.note_lengths(&run, &candidate.faults);
            self.note_behaviour(&candidate, &run, is_new);
            self.learn_durations(&run.durations);
        }
        self.latest = candidate.faults;
    }

    fn sample(&mut self) {
        let scope = self.planner.scope;
        let fits = |candidate: &Candidate| self.setup.scenario.faults.len() + candidate.faults.len() <= FAULTS_MAX;
        let Some(candidate) = self.sampler.next(&self.setup, scope, &self.durations).filter(fits) else {
            self.spent.samples += RUN_OVERHEAD_STEPS;
            return;
        };

        let (run, steps) = self.execute(&candidate, &self.findings.unsettled());
        let is_new = self.sampler.learn(&self.setup, scope, &candidate, &run);
        self.spent.samples += steps + self.findings.examine(&self.setup, scope, &candidate.faults, &run, is_new);
        self.note_sample(candidate, &run, is_new);
    }

    /// Takes in a run whose faults were drawn at random.
    pub(super) fn note_sample(&mut self, candidate: Candidate, run: &Execution, is_new: bool) {
        self.runs += 1;

        // Only a program's run is extended far enough for a pending property to be a sign of a bug. A sample may last for
        // hours, so one that reaches a limit says nothing about the design.
        if self.setup.is_program() {
            self.note_pending(&candidate.faults, run, is_new);
        }
        self.setup.reads_clock |= run.reads_clock;
        self.note_lengths(run, &candidate.faults);
        self.note_behaviour(&candidate, run, is_new);
        self.learn_durations(&run.durations);
        self.latest = candidate.faults;
    }

    fn choose(&mut self) {
        let Some(candidate) = self.choices.next() else { return };
        if self.setup.scenario.faults.len() + candidate.faults.len() > FAULTS_MAX {
            return;
        }

        let scope = self.planner.scope;
        let (run, steps) = self.execute(&candidate, &self.findings.unsettled());
        let is_new = self.choices.learn(&self.setup, scope, Some(&candidate), &run);
        self.spent.choices += steps + self.findings.examine(&self.setup, scope, &candidate.faults, &run, is_new);
        self.runs += 1;

        self.setup.reads_clock |= run.reads_clock;
        self.note_pending(&candidate.faults, &run, is_new);
        self.note_limit(&run, &candidate.faults);
        self.latest = candidate.faults;
    }

    fn note_pending(&mut self, faults: &[Fault], run: &Execution, is_new: bool) {
        self.findings.note_pending(&self.setup, faults, run);
        if is_new {
            self.long_runs.learn(faults, run);
        }
    }

    fn run_long(&mut self) {
        let open: Vec<bool> = self.open().collect();
        self.long_runs.advance(&self.setup, self.planner.scope, &mut self.findings, &open, self.durations.longest());
    }

    fn race(&mut self) {
        let Some(race) = self.races.next() else { return };
        let faults = race.faults();
        if self.setup.scenario.faults.len() + faults.len() > FAULTS_MAX {
            return;
        }

        let scope = self.planner.scope;
        let run = self.setup.execute(&faults, scope.to, &self.findings.unsettled());
        self.spent.races += RUN_OVERHEAD_STEPS + run.steps();
        if self.races.learn(race, &run) && are_only_races(&self.setup, &faults, &run) {
            self.spent.races += self.findings.examine(&self.setup, scope, &faults, &run, false);
        }
    }

    /// The run with a candidate's faults and their aftermath, and its cost in steps.
    pub(super) fn execute(&self, candidate: &Candidate, unsettled: &[bool]) -> (Execution, u64) {
        let setup = &self.setup;
        let latest = Instant::from_micros(TIME_MAX_MICROS);

        // After a restart, a program may do all its work again.
        let activity = if setup.is_program() { self.base.trace().end().since(Instant::START) } else { Span::ZERO };
        let aftermath = self.durations.outlasting() + activity;
        let until = self.planner.scope.to.max(candidate.last_effect() + aftermath).min(latest);
        let run = setup.execute(&candidate.faults, until, unsettled);
        let steps = RUN_OVERHEAD_STEPS + run.steps();

        // A slow recovery would otherwise leave a liveness property undecided.
        let is_undecided = !run.pending.is_empty() && run.ending == Ending::Horizon && !run.has_cycle;
        if !(is_undecided && run.unended.is_none() && setup.is_program()) {
            return (run, steps);
        }
        let longer =
            (Instant::from_micros(until.as_micros() * EXTENSION_FACTOR) + setback(&candidate.faults)).min(latest);
        let run = setup.execute(&candidate.faults, longer, unsettled);
        let steps = steps + run.steps();
        (run, steps)
    }

    fn note_lengths(&mut self, run: &Execution, faults: &[Fault]) {
        for outage in faults.iter().filter_map(Outage::of).filter(|outage| outage.ends() && run.limit.is_none()) {
            let is_partition = outage.kind == OutageKind::Partition;
            let longest = if is_partition { &mut self.longest_partition } else { &mut self.longest_delay };
            *longest = outage.longest.max(*longest);
        }
    }

    fn note_limit(&mut self, run: &Execution, faults: &[Fault]) {
        let is_one_way = faults.iter().any(|fault| matches!(fault, Fault::Partition { one_way: true, .. }));
        if self.allows_one_way_backlog && is_one_way && run.ending == Ending::NodeLimit {
            return;
        }

        // A node that never restarts can be retried forever. The runs in which it does restart are tried as well.
        let faults = self.setup.space.count(faults);
        let Some(latest) = Truncated::of(run, faults).filter(|_| run.unended.is_none()) else { return };
        let runs = self.truncated.as_ref().map_or(0, |it| it.runs) + 1;
        let fewest = self.truncated.take().filter(|it| it.faults <= faults);
        self.truncated = Some(Truncated { runs, ..fewest.unwrap_or(latest) });
    }

    /// Code that only a fault reaches can wait for longer than anything seen so far.
    fn learn_durations(&mut self, evaluated: &Durations) {
        let is_longer = evaluated.longest() > self.durations.longest();
        if !is_longer || self.replans < REPLANS_MAX {
            evaluated.iter().for_each(|duration| self.durations.insert(duration));
        }
        if is_longer && self.replans < REPLANS_MAX && self.durations.outlasting() > self.planner.scope.longest {
            self.replans += 1;
            let scope = scope(&self.setup, &self.request, &self.durations);
            self.planner = Planner::new(&self.setup, &self.base, sources(&self.setup, &self.request), scope);
        }
    }

    fn begin_walks(&mut self) {
        let all = self.setup.properties.iter().zip(self.open());
        let open = all.filter(|(it, is_open)| *is_open && it.kind != PropertyKind::Sometimes);
        let open: Vec<_> = open.map(|(it, _)| *it).collect();

        let walker = random_walk::for_default_search(&self.setup.scenario, &open, self.walks_max / WALK_STEP_COST);
        self.walked = walker.iter().flat_map(|walker| walker.properties()).map(|property| property.id).collect();
        self.walker = walker.map_or(Walker::Done, |walker| Walker::Running(Box::new(walker)));
    }

    fn walk(&mut self) {
        let Walker::Running(walker) = &mut self.walker else { return self.begin_walks() };
        let status = walker.run_slice(1);
        self.walks = walker.walks();
        self.spent.walks = walker.steps() * WALK_STEP_COST;

        let setup = &self.setup;
        for found in walker.take_found() {
            let index = setup.properties.iter().position(|property| property.id == found.property.id);
            let Some(index) = index.filter(|index| self.findings.0[*index].counterexample.is_none()) else { continue };

            // An interleaving is only for a protocol that claims to tolerate any. A timed run must count its faults.
            match setup.space.breach(&found.added).filter(|_| !found.is_order_only()) {
                None => self.findings.accept(setup, self.planner.scope, index, found),
                Some(Breach::TooManyFaults(_)) => self.findings.note(setup, self.planner.scope, index, found),
                Some(_) => {}
            }
        }

        if status != SearchStatus::Searching {
            self.walker = Walker::Done;
        }
    }

    fn check(&mut self) {
        let Setup { scenario, properties, space, .. } = &self.setup;
        let is_spent = self.is_checker_spent();
        let open = self.open().collect();
        let checker = self
            .checker
            .get_or_insert_with(|| Checker::new(scenario, properties, open, space.clone(), self.options.checker));
        if is_spent && !checker.is_done() {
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
        if !self.lacks_proof(1) {
            self.planner.note_single_fault_proof();
        }
    }

    /// The checker starts again after the proof for any number of faults, with only the properties that are left.
    fn check_early(&mut self) {
        self.check();
        let work_max = self.options.checker.work_max / EARLY_CHECK_SHARE;
        if let Some(checker) = self.checker.take_if(|checker| checker.is_done() || checker.work() >= work_max) {
            self.spent.early_check = Some(checker.work());
        }
    }

    /// The proof of a property with the most faults.
    pub(super) fn proof(&self, index: usize) -> Option<Proof> {
        self.checker.as_ref()?.results()[index].proof
    }

    /// Whether the model checker has verified a property for all faults inside the assumptions.
    fn is_proved(&self, index: usize) -> bool {
        self.proof(index).is_some_and(|proof| proof.faults == self.setup.space.budget.in_all())
    }

    /// A proof that nothing has refuted so far. A narrow one verifies nothing.
    pub(super) fn provisional_proof(&self, index: usize) -> Option<&faultline_abstraction::Proof> {
        let proof = self.any_faults.proof(&self.setup, index)?;
        (!proof.is_narrow && !self.findings.0[index].is_refuted()).then_some(proof)
    }

    /// A run that exceeds its bounds can still refute it, so one with bounds counts only once the search is over.
    pub(super) fn any_faults_proof(&self, index: usize) -> Option<&faultline_abstraction::Proof> {
        self.provisional_proof(index).filter(|proof| !proof.is_bounded() || self.status != Status::Searching)
    }

    /// For each property, whether it is neither settled nor verified for any number of faults.
    pub(super) fn open(&self) -> impl Iterator<Item = bool> {
        (0..).zip(&self.findings.0).map(|(index, it)| !it.is_settled() && self.any_faults_proof(index).is_none())
    }

    /// Whether every property is settled, or verified for all faults inside the assumptions.
    pub(super) fn is_verified(&self) -> bool {
        self.checker.is_some() && (0..).zip(self.open()).all(|(index, is_open)| !is_open || self.is_proved(index))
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

fn scope(setup: &Setup, request: &Request, durations: &Durations) -> Scope {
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

fn sources(setup: &Setup, request: &Request) -> Vec<Source> {
    let only = request.only.and_then(|only| only.kind.fault_kind());
    let mut sources = only.map_or_else(|| Source::all(setup.scenario.protocol), |kind| vec![kind.into()]);
    sources.retain(|source| source.kind != FaultKind::Reset || setup.space.has_kind(FaultKind::Reset));
    sources
}

/// The budget of the random walks, in steps of a timed run. They start in the initial state and choose their own faults.
fn walks_max(setup: &Setup, request: &Request, base: &Execution) -> u64 {
    let Scenario { protocol, values, .. } = &setup.scenario;
    let is_untimed = |property: &&Property| protocol.holds_without_timing(values, property);
    let assumptions = &setup.space.assumptions;
    let is_asynchronous =
        [assumptions.pause_max, assumptions.delay_max, assumptions.downtime_max] == [None; 3] && !setup.reads_clock;
    // A walk loses and duplicates single requests and responses, which a connection does not.
    let uses_datagrams =
        base.trace().messages.iter().all(|message| !message.connected) && !assumptions.excluded.contains(&DUPLICATES);

    match setup.is_program() {
        _ if !request.pairs || request.only.is_some() || setup.space.is_restricted => 0,
        false if setup.properties.iter().any(is_untimed) => request.steps_max,
        // A program's walk usually has more faults than it assumes.
        true if is_asynchronous && uses_datagrams && setup.looks_beyond => request.steps_max / 16,
        _ => 0,
    }
}

fn first_untriggered(scenario: &Scenario, base: &Execution) -> Option<Text> {
    if (0..).zip(&scenario.faults).all(|(index, _)| base.trace().applied(index)) {
        return None;
    }
    let run = Run::of(scenario.clone());
    untriggered(&run).next().map(|fault| warning(&run, fault))
}
