//! Long-running tasks that report progress and can be cancelled. They run in time slices, in the worker or, if there is
//! none, on the page's main thread.

use faultline_catalogue::COMPARISONS;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::window::long_enough;
use faultline_search::Request;
use faultline_search::comparison_table::{ComparisonTable, Tabulation};
use faultline_search::default_search::{self, DefaultSearchReport};
use faultline_search::fault_injection::{FaultInjectionReport, Reach, Reached};
use faultline_search::load_test::{LoadReport, LoadTest};
use faultline_search::model_check::{ModelCheckReport, OrderSearch};
use faultline_search::mutation::{Mutation, MutationReport};
use faultline_search::random_walk::Exploring;
use faultline_search::seed_sweep::{Sampling, SweepResults};
use faultline_search::share::Share;
use faultline_search::sweep::{self, Grid, Sweep};
use faultline_search::{Search as _, Verdicts};
use faultline_shop::{Design, Findings, Study};
use faultline_sim::time::Instant;
use serde::{Deserialize, Serialize};

/// A serializable task description.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    /// Find the fewest faults that violate a property.
    SearchFaults(Request),
    /// Find the fewest faults needed from each of these instants. The question's own start time is ignored.
    Reach(Request, Vec<Instant>),
    /// Model-check all interleavings.
    SearchOrders(Request),
    /// A seed sweep: run this link's scenario with this many seeds.
    RunSeeds(String, u32),
    /// Run the comparison with this ID over this many seeds.
    FillTable(String, u32),
    /// Load-test this link's scenario with this many requests.
    LoadTest(String, u32),
    /// Simulate a design of the shop.
    StudyShop(Design),
    /// The search that needs no configuration.
    DefaultSearch(Request),
    /// That search at every point of a grid of parameters.
    Sweep(sweep::Request),
    /// That search of a program without each of its safeguards.
    Mutate(Request),
}

/// A task's partial or final result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TaskResult {
    Explored(FaultInjectionReport),
    /// Sorted by instant.
    Reached(Vec<(Instant, Reached)>),
    Checked(ModelCheckReport),
    Sampled(SweepResults),
    Table(ComparisonTable),
    LoadTested(LoadReport),
    Studied(Findings),
    Searched(Box<DefaultSearchReport>),
    Swept(Grid),
    Mutated(Box<MutationReport>),
}

/// A task in progress. [`Work::advance`] advances it.
pub enum Work {
    SearchFaults(Box<Exploring>),
    Reach(Box<Reach>),
    SearchOrders(Box<OrderSearch>),
    RunSeeds(Box<Sampling>),
    FillTable(Box<Tabulation>),
    LoadTest(Box<LoadTest>),
    StudyShop(Box<Study>),
    DefaultSearch(Box<default_search::Search>),
    Sweep(Box<Sweep>),
    Mutate(Box<Mutation>),
}

impl Task {
    /// Caps the estimated memory use of a task whose request has such a limit.
    #[must_use]
    pub fn within(mut self, memory_bytes_max: u64) -> Task {
        if let Task::SearchFaults(request)
        | Task::Reach(request, _)
        | Task::SearchOrders(request)
        | Task::DefaultSearch(request) = &mut self
        {
            request.limits.memory_bytes_max = memory_bytes_max.min(request.limits.memory_bytes_max);
        }
        self
    }
}

impl TaskResult {
    /// The verdicts, if the task is a search for counterexamples.
    pub fn verdicts(&self) -> Option<&Verdicts> {
        match self {
            TaskResult::Searched(report) => Some(&report.verdicts),
            TaskResult::Explored(search_report) => Some(&search_report.verdicts),
            TaskResult::Checked(search_report) => Some(&search_report.verdicts),
            TaskResult::Mutated(report) => report.original.as_ref(),
            _ => None,
        }
    }

    /// The lines of a program that a search without a counterexample says nothing about.
    pub fn unreached_lines(&self) -> &[(u16, String)] {
        match self {
            TaskResult::Searched(report) => &report.coverage.unreached,
            TaskResult::Explored(search_report) => &search_report.unreached,
            TaskResult::Checked(search_report) => &search_report.unreached,
            _ => &[],
        }
    }
}

impl Work {
    /// Starts a share of a task, or returns `None` if the task is invalid.
    pub fn begin(task: &Task, share: Share, catalogue: Catalogue) -> Option<Work> {
        Some(match task {
            Task::SearchFaults(search_request) => {
                Work::SearchFaults(Box::new(Exploring::new(search_request, share, catalogue).ok()?))
            }
            Task::Reach(search_request, instants) => {
                let instants = (0..).zip(instants).filter(|(place, _)| share.has(*place)).map(|(_, instant)| *instant);
                Work::Reach(Box::new(Reach::new(search_request.parameters(catalogue).ok()?, instants.collect())))
            }
            Task::SearchOrders(search_request) => {
                Work::SearchOrders(Box::new(OrderSearch::new(search_request.model(catalogue).ok()?)))
            }
            Task::RunSeeds(link, seeds) => {
                Work::RunSeeds(Box::new(Sampling::new(long_enough(Link::read(link, catalogue).ok()?.scenario), *seeds)))
            }
            Task::FillTable(id, seeds) => {
                let comparison = COMPARISONS.iter().find(|comparison| comparison.id == id)?;
                Work::FillTable(Box::new(Tabulation::new(comparison, *seeds, share, catalogue).ok()?))
            }
            Task::LoadTest(link, requests) => {
                Work::LoadTest(Box::new(LoadTest::new(&Link::read(link, catalogue).ok()?.scenario, *requests)?))
            }
            Task::StudyShop(design) => Work::StudyShop(Box::new(Study::new(design))),
            Task::DefaultSearch(request) => {
                Work::DefaultSearch(Box::new(default_search::Search::new(request, catalogue).ok()?))
            }
            Task::Mutate(request) => Work::Mutate(Box::new(Mutation::new(request, catalogue).ok()?)),
            Task::Sweep(request) => Work::Sweep(Box::new(Sweep::new(request, share, catalogue).ok()?)),
        })
    }

    /// Runs for about `steps` simulation steps, or one batch of states. Returns whether the task has finished.
    pub fn advance(&mut self, steps: u32) -> bool {
        match self {
            Work::SearchFaults(exploring) => exploring.advance(steps),
            Work::Reach(reach) => reach.advance(steps),
            Work::SearchOrders(checking) => checking.run_batch(),
            Work::RunSeeds(sampling) => sampling.advance(steps),
            Work::FillTable(tabulation) => tabulation.advance(steps),
            Work::LoadTest(test) => test.advance(steps),
            Work::StudyShop(study) => study.advance(steps),
            Work::DefaultSearch(search) => search.advance(steps),
            Work::Sweep(sweep) => sweep.advance(steps),
            Work::Mutate(mutation) => mutation.advance(steps),
        }
    }

    /// The result so far.
    pub fn answer(&self) -> TaskResult {
        match self {
            Work::SearchFaults(exploring) => TaskResult::Explored(exploring.report()),
            Work::Reach(reach) => TaskResult::Reached(reach.reached().collect()),
            Work::SearchOrders(checking) => TaskResult::Checked(ModelCheckReport::of(checking)),
            Work::RunSeeds(sampling) => TaskResult::Sampled(sampling.results()),
            Work::FillTable(tabulation) => TaskResult::Table(tabulation.table()),
            Work::LoadTest(test) => TaskResult::LoadTested(test.report()),
            Work::StudyShop(study) => TaskResult::Studied(study.findings()),
            Work::DefaultSearch(search) => TaskResult::Searched(Box::new(search.report())),
            Work::Mutate(mutation) => TaskResult::Mutated(Box::new(mutation.report().clone())),
            Work::Sweep(sweep) => TaskResult::Swept(sweep.grid().clone()),
        }
    }
}
