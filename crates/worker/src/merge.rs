//! Merges the results of workers that share a task. The result does not depend on their number.

use crate::work::{Task, TaskResult};
use faultline_scenario::catalogue::Catalogue;
use faultline_search::comparison_table::ComparisonTable;
use faultline_search::fault_injection::{Reached, Report};
use faultline_search::random_walk::Exploring;
use faultline_search::sweep::Grid;
use faultline_sim::time::Instant;

#[doc(hidden)]
pub use crate::deprecated::merge::*;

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
    fn explored(&self) -> Option<&Report> {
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

#[cfg(test)]
mod slow {
    use super::*;
    use crate::work::Work;
    use faultline_catalogue::CATALOGUE;
    use faultline_scenario::link::Link;
    use faultline_search::fault_injection::{SearchRequest, StopCondition};
    use faultline_search::share::Share;
    use faultline_sim::time::Span;

    const KNOWN: Catalogue = Catalogue(CATALOGUE);

    /// Runs the task on this many workers, each at a different speed.
    fn answer(task: &Task, workers: u8) -> TaskResult {
        let mut works: Vec<Work> =
            Share::among(workers).map(|share| Work::begin(task, share, KNOWN).expect("a task")).collect();
        let mut partials: Vec<Option<PartialResult>> = vec![None; works.len()];
        loop {
            for (index, work) in works.iter_mut().enumerate() {
                if partials[index].as_ref().is_none_or(|(_, done)| !done) {
                    let done = work.advance(300 + 500 * index as u32);
                    partials[index] = Some((work.answer(), done));
                }
            }
            let known: Vec<Option<&PartialResult>> = partials.iter().map(Option::as_ref).collect();
            if let Some((answer, true)) = task.together(&known, KNOWN) {
                return answer;
            }
        }
    }

    fn request(link: &str, property: &str, faults: &str, at_most: u8, stop_condition: StopCondition) -> SearchRequest {
        let link = Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let properties = if property.is_empty() { Vec::new() } else { vec![property.to_owned()] };
        SearchRequest {
            properties,
            faults: faults.to_owned(),
            at_most: Some(at_most),
            aim: stop_condition,
            ..SearchRequest::of(&link)
        }
    }

    fn assert_same_results(task: &Task, name: &str) {
        let TaskResult::Explored(alone) = answer(task, 1) else { panic!("a search") };
        for workers in [2, 5] {
            let TaskResult::Explored(together) = answer(task, workers) else { panic!("a search") };
            assert_eq!(together.breaks, alone.breaks, "{workers} workers, {name}");
            assert_eq!((together.standing, together.covered), (alone.standing, alone.covered), "{workers}, {name}");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn search_results_do_not_depend_on_the_worker_count() {
        let raft = *CATALOGUE.iter().find(|protocol| protocol.id() == "raft").expect("Raft");
        let parameter = raft.parameters().iter().find(|parameter| parameter.key == "mistake").expect("its mistakes");
        for mistake in parameter.mistakes().filter(|mistake| ["votes-twice", "length-only"].contains(&mistake.key)) {
            let (_, search_request) = SearchRequest::of_mistake(KNOWN, raft, parameter, mistake);
            assert_same_results(&Task::SearchFaults(search_request), mistake.key);
        }
        for (link, property, faults, at_most, stop_condition) in [
            ("1/2pc?until=1s&participants=2", "", "crash", 2, StopCondition::First),
            ("1/3pc?until=3s&participants=2", "", "crash", 1, StopCondition::Each),
            ("1/redis-lock?until=5s", "", "pause", 1, StopCondition::First),
            ("1/paxos?until=300ms", "", "crash,drop", 1, StopCondition::First),
        ] {
            let task = Task::SearchFaults(request(link, property, faults, at_most, stop_condition));
            assert_same_results(&task, link);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn comparisons_do_not_depend_on_the_worker_count() {
        let task = Task::FillTable("consensus".to_owned(), 2);
        assert_eq!(answer(&task, 3), answer(&task, 1));
        let asked = request("1/2pc?until=3s", "", "crash", 1, StopCondition::First);
        let instants = [0, 5, 10, 20, 40, 80].map(|millis| Instant::START + Span::millis(millis));
        let task = Task::Reach(asked, instants.to_vec());
        assert_eq!(answer(&task, 4), answer(&task, 1));
    }
}
