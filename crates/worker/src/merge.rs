//! Merges the results of workers that share a task. The result does not depend on their number.

use crate::work::{Task, TaskResult};
use faultline_scenario::catalogue::Catalogue;
use faultline_search::comparison_table::ComparisonTable;
use faultline_search::fault_injection::{FaultInjectionReport, Reached};
use faultline_search::random_walk::Exploring;
use faultline_search::sweep::Grid;
use faultline_sim::time::Instant;

/// One worker's partial result, and whether it has finished.
pub type PartialResult = (TaskResult, bool);

impl Task {
    /// Whether the task can be split across workers.
    pub fn can_be_shared(&self) -> bool {
        matches!(self, Task::SearchFaults(_) | Task::Reach(..) | Task::FillTable(..) | Task::Sweep(_))
    }

    /// Merges partial results, given in share order, and reports whether the result is final. `None` until every worker
    /// has reported.
    pub fn together(&self, partials: &[Option<&PartialResult>], catalogue: Catalogue) -> Option<PartialResult> {
        let partials: Vec<&PartialResult> = partials.iter().copied().collect::<Option<_>>()?;
        if let [only] = partials[..] {
            return Some(only.clone());
        }
        let is_done = partials.iter().all(|(_, done)| *done);
        match self {
            Task::SearchFaults(request) => {
                let explored = partials.iter().filter_map(|(answer, done)| Some((answer.explored()?, *done)));
                let parameters = request.parameters(catalogue).ok()?;
                let (report, is_done) = Exploring::together(&explored.collect::<Vec<_>>(), &parameters);
                Some((TaskResult::Explored(report), is_done))
            }
            Task::Reach(..) => {
                let reached = partials.iter().filter_map(|(answer, _)| answer.reached());
                let mut reached: Vec<_> = reached.flatten().copied().collect();
                reached.sort_unstable_by_key(|(instant, _)| *instant);
                Some((TaskResult::Reached(reached), is_done))
            }
            Task::FillTable(..) => {
                let compared: Vec<&ComparisonTable> =
                    partials.iter().filter_map(|(answer, _)| answer.table()).collect();
                Some((TaskResult::Table(ComparisonTable::together(&compared)), is_done))
            }
            Task::Sweep(_) => {
                let mut grids = partials.iter().filter_map(|(answer, _)| answer.grid());
                let mut grid = grids.next()?.clone();
                grids.for_each(|other| grid.merge(other));
                Some((TaskResult::Swept(grid), is_done))
            }
            Task::DefaultSearch(_)
            | Task::Mutate(_)
            | Task::SearchOrders(_)
            | Task::RunSeeds(..)
            | Task::LoadTest(..)
            | Task::StudyShop(_) => partials.first().map(|partial| (*partial).clone()),
        }
    }
}

impl TaskResult {
    fn explored(&self) -> Option<&FaultInjectionReport> {
        if let TaskResult::Explored(report) = self { Some(report) } else { None }
    }

    fn reached(&self) -> Option<&[(Instant, Reached)]> {
        if let TaskResult::Reached(reached) = self { Some(reached) } else { None }
    }

    fn grid(&self) -> Option<&Grid> {
        if let TaskResult::Swept(grid) = self { Some(grid) } else { None }
    }

    fn table(&self) -> Option<&ComparisonTable> {
        if let TaskResult::Table(compared) = self { Some(compared) } else { None }
    }
}
