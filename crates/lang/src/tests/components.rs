//! `Database`, `Redis` and `Queue`.

use super::network::Network;
use super::with_main;
use crate::Event;

const DATABASE: &str = "db = Database(rows={1: {'n': 10}, 2: {'n': 20}}, counts={'x': 1})";
const REPLICATED: &str = "redis = Redis()\nreplica = Redis(replica_of=redis)";

/// Two nodes, `c1` and `c2`, that run these statements against a database.
fn pair(body: &str) -> Network {
    Network::of(&with_main(body, DATABASE).replace("a = A()", "cs = many(A, 2)"))
}

#[test]
fn single_statements_read_and_write_rows() {
    let body = "
self.out = [db.get('rows', 1), db.get('rows', 3), db.insert('rows', 3, {'n': 0}), db.delete('rows', 2)]
self.out += [db.insert('rows', 3, {}, if_absent=True), db.update('rows', 1, {'m': 1}, where={'n': 11})]
self.out += [db.update('rows', 1, {'m': 2}, where={'n': 10}), db.add('rows', 3, -1, column='n', minimum=0)]
self.out += [db.add('counts', 'x', 2), db.put('counts', 'y', 0), db.next_id(), db.scan('rows', where={'n': 0})]";
    let network = Network::of(&with_main(body, DATABASE)).finished();
    assert_eq!(
        network.field("a.out"),
        "[{'n': 10}, None, True, True, False, False, True, False, True, None, 1, {3: {'n': 0}}]"
    );
    assert_eq!(network.field("db.rows"), "{1: {'n': 10, 'm': 2}, 3: {'n': 0}}");
    assert_eq!(network.field("db.counts"), "{'x': 3, 'y': 0}");
}

#[test]
fn an_exception_rolls_back_and_a_return_commits() {
    let body = "
try:
    with db.transaction() as tx:
        tx.put('counts', 'x', 2)
        self.out = tx.get('counts', 'x'), db.get('counts', 'x')
        tx.insert('rows', 1, {})
except DuplicateKey:
    with db.transaction() as tx:
        return tx.put('counts', 'y', 3)";
    let network = Network::of(&with_main(body, DATABASE)).finished();
    assert_eq!([network.field("a.out"), network.field("db.counts")], ["(2, 1)", "{'x': 1, 'y': 3}"]);
    assert_eq!([network.field("db._active"), network.field("db._open")], ["[]", "{}"]);
}

#[test]
fn read_committed_loses_an_update_unless_the_row_is_locked() {
    for (locks, counts) in [("False", "{'x': 2}"), ("True", "{'x': 3}")] {
        let body =
            format!("with db.transaction() as tx:\n    tx.put('counts', 'x', tx.get('counts', 'x', {locks}) + 1)");
        assert_eq!(pair(&body).finished().field("db.counts"), counts);
    }
}

#[test]
fn a_deadlock_aborts_one_transaction() {
    let body = "
try:
    with db.transaction() as tx:
        tx.put('rows', self.number, self.name)
        tx.put('rows', 3 - self.number, self.name)
except Deadlock:
    self.out = now()";
    let network = pair(body).finished();
    assert_eq!(["c1.out", "c2.out", "db.rows"].map(|path| network.field(path)), ["1s", "None", "{1: 'c2', 2: 'c2'}"]);
}

#[test]
fn a_broken_connection_releases_its_locks() {
    let mut network =
        pair("with db.transaction() as tx:\n    tx.add('counts', 'x', self.number)\n    sleep(seconds(3))");
    network.run_until(2);
    network.crash(network.node("c1"));
    network.handle(network.node("db"), Event::Disconnected(network.node("c1")));
    assert_eq!(network.finished().field("db.counts"), "{'x': 3}");
}

#[test]
fn a_database_restart_fails_open_transactions() {
    let body = "
db.put('counts', 'y', 1)
try:
    with db.transaction() as tx:
        tx.put('counts', 'x', 2)
        sleep(seconds(2))
except Failed as error:
    self.out = str(error)";
    let mut network = Network::of(&with_main(body, DATABASE));
    network.run_until(1);
    network.restart("db");
    let network = network.finished();
    assert_eq!(network.field("a.out"), "the transaction was rolled back");
    assert_eq!(network.field("db.counts"), "{'x': 1, 'y': 1}");
}

#[test]
fn redis_commands_return_whether_they_applied() {
    let body = "
self.out = [redis.set('k', 'a', nx=True), redis.set('k', 'b', nx=True), redis.delete_if('k', 'b'), redis.get('k')]
self.out += [redis.delete_if('k', 'a'), redis.delete('k'), redis.incr('n'), redis.incr('n', by=2)]";
    let network = Network::of(&with_main(body, "redis = Redis()")).finished();
    assert_eq!(network.field("a.out"), "[True, False, False, 'a', True, False, 1, 3]");
}

#[test]
fn redis_treats_an_integer_and_its_string_alike() {
    let body = "self.out = [redis.incr('five'), redis.incr('n'), redis.delete_if('n', '1')]";
    let network = Network::of(&with_main(body, "redis = Redis(data={'five': '5'})")).finished();
    assert_eq!(network.field("a.out"), "[6, 1, True]");
}

#[test]
fn redis_rejects_a_zero_ttl_and_a_counter_that_is_no_integer() {
    for command in ["set('k', 1, px=ms(0))", "incr('word')", "incr('padded')"] {
        let body = format!("try:\n    self.out = redis.{command}\nexcept Failed:\n    self.out = 'rejected'");
        let network = Network::of(&with_main(&body, "redis = Redis(data={'word': 'x', 'padded': '05'})")).finished();
        assert_eq!(network.field("a.out"), "rejected", "{command}");
    }
}

#[test]
fn redis_keys_expire_without_being_read() {
    let body = "
redis.set('long', 1, px=seconds(9))
redis.set('short', 1, px=seconds(2))
redis.set('renewed', 1, px=seconds(1))
redis.expire_if('renewed', 1, seconds(4))";
    let mut network = Network::of(&with_main(body, REPLICATED));
    for (seconds, data) in [(3, "{'long': 1, 'renewed': 1}"), (4, "{'long': 1}"), (9, "{}")] {
        network.run_until(seconds);
        assert_eq!([network.field("redis.data"), network.field("replica.data")], [data; 2]);
    }
}

#[test]
fn redis_survives_a_restart_only_with_persistence() {
    for (persists, data) in [("False", "{}"), ("True", "{'k': 1}")] {
        let rest = format!("redis = Redis(persist={persists})");
        let mut network = Network::of(&with_main("redis.set('k', 1, px=seconds(5))", &rest));
        network.run_until(1);
        network.restart("redis");
        assert_eq!(network.field("redis.data"), data);
        assert_eq!(network.finished().field("redis.data"), "{}");
    }
}

#[test]
fn a_failover_redirects_clients_and_loses_unreplicated_writes() {
    let body = "redis.incr('n')\nsleep(seconds(2))\nself.out = redis.incr('n', by=10)";
    let mut network = Network::of(&with_main(body, REPLICATED));
    network.step(0);
    let replica = network.node("replica");
    network.messages.retain(|(_, to, _)| *to != replica);
    network.run_until(1);
    network.act("replica", "failover");
    let network = network.finished();
    assert_eq!(
        ["a.out", "redis.role", "replica.role", "redis.data"].map(|path| network.field(path)),
        ["10", "replica", "primary", "{'n': 10}"]
    );
}

#[test]
fn a_queue_redelivers_until_a_consumer_returns() {
    let rest = "
class Worker(Node):
    seen = []
    def consume(self, message):
        self.seen.append((message, now()))
        if self.number == 1:
            raise Failed('busy')
workers = many(Worker, 2)
queue = Queue(to=workers, redeliver=seconds(3))";
    let source = with_main("queue.publish('x')\nqueue.publish('y')", rest);
    let network = Network::of(&source).finished();
    assert_eq!(network.field("worker1.seen"), "[('x', 0ms)]");
    assert_eq!([network.field("worker2.seen"), network.field("queue.messages")], ["[('y', 0ms), ('x', 3s)]", "{}"]);

    let mut network = Network::of(&source);
    network.run_until(1);
    network.restart("queue");
    assert_eq!(network.finished().field("worker2.seen"), "[('y', 0ms), ('x', 4s)]");
}
