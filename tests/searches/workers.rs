//! A search's result is the same however many workers share it.

use super::KNOWN;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::link::Link;
use faultline_search::Request;
use faultline_search::fault_injection::StopCondition;
use faultline_search::share::Share;
use faultline_sim::time::{Instant, Span};
use faultline_worker::merge::PartialResult;
use faultline_worker::work::{Task, TaskResult, Work};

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

fn request(link: &str, property: &str, faults: &str, at_most: u8, stop_condition: StopCondition) -> Request {
    let link = Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    let properties = if property.is_empty() { Vec::new() } else { vec![property.to_owned()] };
    Request {
        properties,
        faults: Some(faults.to_owned()),
        at_most: Some(at_most),
        keeps_going: stop_condition == StopCondition::Each,
        ..Request::of(&link)
    }
}

fn assert_same_results(task: &Task, name: &str) {
    let TaskResult::Explored(alone) = answer(task, 1) else { panic!("a search") };
    for workers in [2, 5] {
        let TaskResult::Explored(together) = answer(task, workers) else { panic!("a search") };
        assert_eq!(together.counterexamples, alone.counterexamples, "{workers} workers, {name}");
        assert_eq!((together.status, together.covered), (alone.status, alone.covered), "{workers}, {name}");
    }
}

#[test]
fn search_results_do_not_depend_on_the_worker_count() {
    let raft = *CATALOGUE.iter().find(|protocol| protocol.id() == "raft").expect("Raft");
    let parameter = raft.parameters().iter().find(|parameter| parameter.key == "mistake").expect("its mistakes");
    for mistake in parameter.mistakes().filter(|mistake| ["votes-twice", "length-only"].contains(&mistake.key)) {
        let (_, search_request) = Request::of_mistake(KNOWN, raft, parameter, mistake);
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
fn comparisons_do_not_depend_on_the_worker_count() {
    let task = Task::FillTable("consensus".to_owned(), 2);
    assert_eq!(answer(&task, 3), answer(&task, 1));
    let asked = request("1/2pc?until=3s", "", "crash", 1, StopCondition::First);
    let instants = [0, 5, 10, 20, 40, 80].map(|millis| Instant::START + Span::millis(millis));
    let task = Task::Reach(asked, instants.to_vec());
    assert_eq!(answer(&task, 4), answer(&task, 1));
}
