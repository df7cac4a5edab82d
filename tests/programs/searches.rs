//! Searches of programs.

use super::*;
use faultline_scenario::untriggered::untriggered;
use faultline_search::Request;
use faultline_search::Search as _;
use faultline_search::default_search::DefaultSearchReport;
use faultline_search::default_search::Search;
use faultline_search::share::Share;
use faultline_worker::work::{Task, Work};

fn searched(source: &str) -> DefaultSearchReport {
    let request = Request { steps_max: 20_000, ..Request::of(&link_of(source, "")) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    while !search.advance(u32::MAX) {}
    search.report()
}

#[test]
fn one_lost_response_charges_twice() {
    assert_eq!(violated(&run_of(source_of("pay.py"), "drop=bank:charge-reply:api")), ["charged-once"]);
    let answer = searched(source_of("pay.py")).answer.expect("a counterexample");
    assert_eq!((&*answer.run.property, answer.faults.len()), ("charged-once", 1));
}

#[test]
fn every_kind_of_search_lists_the_lines_that_no_run_reached() {
    let source = "
class Client(Node):
    def main(self):
        try:
            server.get(1)
        except Timeout:
            pass
class Server(Node):
    def get(self, key):
        if key == 2:
            return 'two'
client, server = Client(), Server()
";
    // Searches of one source pool the lines that they reach while it stays cached, so each gets a copy of its own.
    let links = [1, 2, 3, 4].map(|copy| link_of(&format!("{source}# copy {copy}\n"), ""));
    // A topology keeps its program cached from one share to the next, whatever other tests compile meanwhile.
    let _in_use = links.each_ref().map(|link| link.scenario.protocol.topology(&link.scenario.values));

    let handler = (7, "pass".to_owned());
    let branch = (11, "return 'two'".to_owned());
    let default = Request { steps_max: 20_000, ..Request::of(&links[0]) };
    for (task, workers, expected) in [
        (Task::DefaultSearch(default), 1, vec![branch.clone()]),
        (Task::SearchFaults(Request::of(&links[1])), 1, vec![branch.clone()]),
        (Task::SearchFaults(Request::of(&links[2])), 3, vec![branch.clone()]),
        // Without a fault, no call times out.
        (Task::SearchOrders(Request::of(&links[3]).with_faults("")), 1, vec![handler, branch]),
    ] {
        let finish = |share| {
            let mut work = Work::begin(&task, share, KNOWN).expect("a task");
            while !work.advance(u32::MAX) {}
            (work.answer(), true)
        };
        let parts: Vec<_> = Share::among(workers).map(finish).collect();
        let (result, _) = task.together(&parts.iter().map(Some).collect::<Vec<_>>(), KNOWN).expect("a result");
        assert_eq!(result.unreached_lines(), expected, "{task:?}");
    }
    assert!(links[0].scenario.protocol.source().and_then(|source| source.warning()).is_some());
}

#[test]
fn the_restart_of_a_liveness_counterexample_takes_effect() {
    let source = "
class Client(Node):
    confirmed = durable(False)
    def main(self):
        api.place()
        self.confirmed = True
class Api(Node):
    def place(self):
        self.save(wait=False)
    def save(self):
        db.put('orders', 1, 'book')
client, api, db = Client(), Api(), Database(orders={})
@eventually
def saved():
    return not client.confirmed or 1 in db.orders
";
    let link = searched(source).answer.expect("a counterexample").run.link;
    let run = ShownRun::of(Link::read(&link, KNOWN).expect("a link").scenario);
    assert!(link.contains("restart=api") && untriggered(&run).next().is_none(), "{link}");
}

#[test]
fn a_counterexample_drops_a_message_where_that_is_enough() {
    let corpus = broken::Broken::all(broken::TUNING);
    for file in ["config-rollback-targets.py", "membership-decommission.py"] {
        let program = corpus.iter().find(|it| it.file == file).expect("a tuning program");
        let verdicts = verdicts_of(&program.source, "", 1_000_000);

        let link = &verdicts.rows[0].counterexample.as_ref().expect("a counterexample").link;
        assert_eq!(link.matches("drop=").count(), 1, "{link}");
        assert!(["partition=", "oneway=", "delay="].iter().all(|fault| !link.contains(fault)), "{link}");
    }
}
