//! Searches of programs.

use super::*;
use faultline::scenario::default_search::{Report, Request, Search};
use faultline::scenario::untriggered::untriggered;

fn searched(source: &str) -> Report {
    let request = Request { steps_max: 20_000, ..Request::of(&link_of(source, "")) };
    let mut search = Search::new(&request, KNOWN).expect("a search");
    while !search.go_on(u32::MAX) {}
    search.report()
}

#[test]
fn one_lost_response_charges_twice() {
    assert_eq!(violated(&run_of(source_of("pay.py"), "drop=bank:charge-reply:api")), ["charged-once"]);
    let answer = searched(source_of("pay.py")).answer.expect("a counterexample");
    assert_eq!((&*answer.run.property, answer.faults.len()), ("charged-once", 1));
}

#[test]
fn a_search_lists_the_lines_that_no_run_reached() {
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
    assert_eq!(searched(source).coverage.unreached, [(11, "return 'two'".to_owned())]);
    assert!(link_of(source, "").scenario.protocol.source().and_then(|source| source.warning()).is_some());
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
    let run = Run::of(Link::read(&link, KNOWN).expect("a link").scenario);
    assert!(link.contains("restart=api") && untriggered(&run).next().is_none(), "{link}");
}
