//! The model checker has its own model of the network, so it is compared with the simulator: it must reach every outcome
//! of a generated program that a timed run reaches.

use super::*;
use faultline_search::default_search::Options;
use faultline_sim::fingerprint::mix;
use std::ops::Range;

/// Chooses among the variants of a program.
pub(super) struct Draws(pub u64);

impl Draws {
    pub fn among<'a>(&mut self, choices: &[&'a str]) -> &'a str {
        self.0 = mix(self.0);
        choices[self.0 as usize % choices.len()]
    }
}

/// Adds a property for each value of three numbers from 0 to 2, which says that they never have it, or do not end with it.
/// The first property always holds, so that no violation ends the search.
pub(super) fn with_outcomes(program: &str, kind: &str, numbers: &str) -> String {
    let property =
        |it: u32| format!("@{kind}\ndef not_{it}():\n    return ({numbers}) != {:?}\n", (it / 9, it / 3 % 3, it % 3));
    format!("{program}\n@always\ndef trivial():\n    return True\n{}", String::from_iter((1..27).map(property)))
}

/// A request that writes to a database and tells another node.
fn chain(draws: &mut Draws) -> String {
    let write = draws.among(&[
        "db.add('t', 'n', 1)",
        "db.put('t', 'n', db.get('t', 'n') + 1)",
        "with db.transaction() as tx:\n            tx.put('t', 'n', tx.get('t', 'n', for_update=True) + 1)",
    ]);
    let tell = draws.among(&["queue.publish('m')", "sink.consume('m')", "sink.consume('m', wait=False)"]);
    let (first, second) = if draws.among(&["write", "tell"]) == "write" { (write, tell) } else { (tell, write) };
    let timeout = draws.among(&["2", "7", "40"]);
    let count = draws.among(&["durable(0)", "0"]);
    let queue = if tell.starts_with("queue") { "queue = Queue(to=sink)" } else { "" };
    let program = format!(
        "
class Client(Node):
    outcome = durable(0)
    def main(self):
        if self.outcome == 0:
            try:
                api.work(timeout=seconds({timeout}))
                self.outcome = 1
            except (Timeout, Failed):
                self.outcome = 2
class Api(Node):
    def work(self):
        {first}
        {second}
class Sink(Node):
    count = {count}
    def consume(self, message):
        self.count = min(2, self.count + 1)
client, api, sink, db = Client(), Api(), Sink(), Database(t={{'n': 0}})
{queue}"
    );
    with_outcomes(&program, "always", "client.outcome, db.t['n'], sink.count")
}

/// Two clients that race to increment a number.
fn race(draws: &mut Draws) -> String {
    let increment = draws.among(&[
        "with db.transaction() as tx:\n                tx.add('t', 'n', 1)\n                sleep(seconds(3))",
        "redis.set('n', (redis.get('n') or 0) + 1)",
        "sinks.add(need=1)",
        "sinks.add(wait=False)",
    ]);
    let (nodes, number) = match &increment[..4] {
        "with" => ("db = Database(t={'n': 0})", "db.t['n']"),
        "redi" => (draws.among(&["redis = Redis()", "redis = Redis(persist=True)"]), "redis.data.get('n', 0)"),
        _ => ("sinks = many(Sink, 2)", "sinks[1].count"),
    };
    let [outcome, count] = [(); 2].map(|()| draws.among(&["durable(0)", "0"]));
    let start = draws.among(&["1", "3 * self.number"]);
    let work = draws.among(&["pass", "sleep(seconds(2))"]);
    let program = format!(
        "
class Client(Node):
    outcome = {outcome}
    def main(self):
        sleep(seconds({start}))
        try:
            {increment}
            self.outcome = 1
        except (Timeout, Failed):
            self.outcome = 2
class Sink(Node):
    count = {count}
    def add(self):
        {work}
        self.count = min(3, self.count + 1)
clients = many(Client, 2)
{nodes}"
    );
    let kind = draws.among(&["always", "eventually"]);
    with_outcomes(&program, kind, &format!("clients[0].outcome, clients[1].outcome, {number}"))
}

/// Two calls on one ordered connection.
fn stream(draws: &mut Draws) -> String {
    let first = draws.among(&["server.update(1, wait=False)", "self.update(1, wait=False)", "self.update(1)"]);
    let gap = draws.among(&["pass", "sleep(seconds(2))", "sleep(seconds(40))"]);
    let work = draws.among(&["pass", "sleep(seconds(1))"]);
    let version = draws.among(&["durable(0)", "0"]);
    let limits =
        draws.among(&["reliable=[client, server], max_delay=seconds(3)", "reliable=[client]", "reliable=[server]"]);
    let program = format!(
        "
class Client(Node):
    failures = 0
    def main(self):
        {first}
        {gap}
        self.update(2)
    def update(self, version):
        try:
            server.update(version, timeout=seconds(7))
        except Timeout:
            self.failures += 1
class Server(Node):
    first = 0
    version = {version}
    def update(self, version):
        self.first = self.first or version
        {work}
        self.version = version
client, server = Client(), Server()
assume(ordered=[client], {limits})"
    );
    with_outcomes(&program, "always", "client.failures, server.first, server.version")
}

/// A chain in which only a reset can break a connection.
fn reliable_chain(draws: &mut Draws) -> String {
    let assumed = "assume(reliable=[client, api, sink, db], max_delay=ms(100), duplicates=False)\n@always";
    chain(draws).replacen("@always", assumed, 1)
}

/// Work whose order is unspecified: a set of jobs, a background task for each, and a queue with two consumers.
fn unordered(draws: &mut Draws) -> String {
    let jobs = draws.among(&["{1, 2}", "db.scan('jobs')", "db.scan('jobs', limit=1, for_update=True)"]);
    let start = draws.among(&["self.run(job, wait=False)", "self.run(job)"]);
    let hand_over = draws.among(&["queue.publish(job)", "sinks[0].consume(job)"]);
    let last = draws.among(&["durable(0)", "0"]);
    let program = format!(
        "
class Client(Node):
    first = 0
    def main(self):
        for job in {jobs}:
            {start}
    def run(self, job):
        self.first = self.first or job
        {hand_over}
class Sink(Node):
    last = {last}
    def consume(self, job):
        self.last = job
client, sinks, db = Client(), many(Sink, 2), Database(jobs={{1: 'a', 2: 'b'}})
queue = Queue(to=sinks)
assume(reliable=[client, db, queue])"
    );
    with_outcomes(&program, "always", "client.first, sinks[0].last, sinks[1].last")
}

fn search(source: &str, pairs: bool, steps_max: u64, work_max: u64) -> Verdicts {
    let request = Request { steps_max, pairs, ..Request::of(&link_of(source, "")) };
    let mut options = Options { looks_beyond: false, ..Options::of(&request) };
    options.checker.work_max = work_max;
    Search::with(&request, options, KNOWN).expect("a search").run()
}

pub(super) fn assert_the_checker_reaches_every_outcome(
    generate: fn(&mut Draws) -> String,
    seeds: Range<u64>,
    pairs: bool,
) {
    for source in seeds.map(|seed| generate(&mut Draws(seed))) {
        let checked = search(&source, pairs, 1, 20_000_000);
        let timed = search(&source, pairs, 100_000, 0);
        assert_counterexamples_replay(&checked);
        let is_proved = checked.row("no-errors").is_some_and(|row| row.verdict == Verdict::Verified);
        assert!(is_proved && checked.has_violation(), "{checked:#?}{source}");
        for (row, _) in checked.rows.iter().zip(&timed.rows).filter(|(_, timed)| timed.verdict == Verdict::Violated) {
            assert_ne!(row.verdict, Verdict::Verified, "{}: {source}", row.property);
        }
    }
}

#[test]
fn the_model_checker_reaches_the_outcomes_of_timed_runs() {
    assert_the_checker_reaches_every_outcome(chain, 0..1, false);
    assert_the_checker_reaches_every_outcome(race, 0..1, false);
}

#[test]
fn the_model_checker_reaches_the_outcomes_of_unspecified_orders() {
    assert_the_checker_reaches_every_outcome(unordered, 0..6, false);
}

#[test]
fn a_duplicate_can_overtake_the_response_to_its_original() {
    let source = "
class Client(Node):
    is_done = False
    def main(self):
        server.add()
        self.is_done = True
class Server(Node):
    count = 0
    def add(self):
        self.count += 1
client, server = Client(), Server()
assume(reliable=[client, server])
@always
def counted_once_before_the_response():
    return client.is_done or server.count < 2
";
    let verdicts = search(source, false, 1, 1_000_000);
    assert_counterexamples_replay(&verdicts);
    assert_eq!(headline(&verdicts), Verdict::Violated);
}

#[test]
fn the_model_checker_reaches_the_outcomes_of_single_faults() {
    assert_the_checker_reaches_every_outcome(chain, 1..16, false);
    assert_the_checker_reaches_every_outcome(race, 1..16, false);
}

#[test]
fn the_model_checker_reaches_the_outcomes_of_resets_and_ordered_calls() {
    assert_the_checker_reaches_every_outcome(reliable_chain, 0..4, false);
    assert_the_checker_reaches_every_outcome(stream, 0..8, true);
}

#[test]
fn the_model_checker_reaches_the_outcomes_of_pairs_of_faults() {
    assert_the_checker_reaches_every_outcome(chain, 0..3, true);
}
