//! `Redis` and `Queue`.

use super::network::Network;
use super::with_main;

const REPLICATED: &str = "redis = Redis()\nreplica = Redis(replica_of=redis)";

#[test]
fn redis_commands_return_whether_they_applied() {
    let body = "
self.out = [redis.set('k', 'a', nx=True), redis.set('k', 'b', nx=True), redis.delete_if('k', 'b'), redis.get('k')]
self.out += [redis.delete_if('k', 'a'), redis.delete('k'), redis.incr('n'), redis.incr('n', 2)]";
    let network = Network::of(&with_main(body, "redis = Redis()")).finished();
    assert_eq!(network.field("a.out"), "[True, None, False, 'a', True, 0, 1, 3]");
}

#[test]
fn redis_treats_an_integer_and_its_string_alike() {
    let body = "self.out = [redis.incr('five'), redis.incr('n'), redis.delete_if('n', '1')]";
    let network = Network::of(&with_main(body, "redis = Redis(data={'five': '5'})")).finished();
    assert_eq!(network.field("a.out"), "[6, 1, True]");
}

#[test]
fn an_integer_and_its_string_are_one_redis_key_field_or_member() {
    for (calls, expected) in [
        ("redis.set(7, 1), redis.set('7', 5, nx=True), redis.incr('7'), redis.get('07')", "[True, None, 2, None]"),
        ("redis.set('-7', 1), redis.pexpire(-7, seconds(9)), redis.pttl(-7)", "[True, True, 9000]"),
        ("redis.hset('h', 1, 'a'), redis.hset('h', '1', 'b'), redis.hgetall('h')", "[1, 0, {1: 'b'}]"),
        ("redis.zadd('z', {7: 1}), redis.zscore('z', '7'), redis.zrem('z', '7')", "[1, 1, 1]"),
        ("redis.zadd('z', {7: 1}), redis.zadd('z', {'7': 2}), redis.zrangebyscore('z')", "[1, 0, [7]]"),
    ] {
        let network = Network::of(&with_main(&format!("self.out = [{calls}]"), "redis = Redis()")).finished();
        assert_eq!(network.field("a.out"), expected, "{calls}");
    }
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
fn a_crash_loses_the_initial_keys_too() {
    for (persists, data) in [("False", "{}"), ("True", "{'k': 1}")] {
        let rest = format!("redis = Redis(data={{'k': 1}}, persist={persists})\nreplica = Redis(replica_of=redis)");
        let mut network = Network::of(&with_main("pass", &rest));
        network.crash(network.node("replica"));
        assert_eq!(network.field("replica.data"), "{}");
        network.start(network.node("replica"));
        network.run_until(1);
        assert_eq!(network.field("replica.data"), "{'k': 1}");

        network.crash(network.node("redis"));
        assert_eq!(network.field("redis.data"), data);
        network.start(network.node("redis"));
        let network = network.finished();
        assert_eq!([network.field("redis.data"), network.field("replica.data")], [data; 2]);
    }
}

#[test]
fn a_failover_redirects_clients_and_loses_unreplicated_writes() {
    let body = "redis.incr('n')\nsleep(seconds(2))\nself.out = redis.incr('n', amount=10)";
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

/// A worker that records each message with its time, and fails on those that start with `bad`.
const WORKER: &str = "
class Worker(Node):
    seen = []
    def consume(self, message):
        self.seen.append((message, now()))
        sleep(seconds(1))
        if message.startswith('bad'):
            raise Failed('poison')
worker = Worker()";

#[test]
fn messages_with_one_key_are_delivered_one_at_a_time_and_a_delay_holds_back_only_its_key() {
    let body = "
for message in ['a1', 'a2', 'b1']:
    queue.publish(message, key=message[0])
queue.publish('late', delay=seconds(10))
queue.publish('now')";
    let network = Network::of(&with_main(body, &format!("{WORKER}\nqueue = Queue(to=worker)"))).finished();
    assert_eq!(network.field("worker.seen"), "[('a1', 0ms), ('b1', 0ms), ('now', 0ms), ('a2', 1s), ('late', 10s)]");
}

#[test]
fn a_message_that_exceeds_its_retries_is_a_dead_letter_and_unblocks_its_key() {
    let queues = "
class Audit(Node):
    got = []
    def consume(self, message):
        self.got.append(message)
audit = Audit()
dead = Queue(to=audit)
queue = Queue(to=worker, redeliver=seconds(2), max_retries=1, dead_letter_queue=dead)";
    let body = "queue.publish('bad', key=1)\nqueue.publish('good', key=1)";
    let network = Network::of(&with_main(body, &format!("{WORKER}{queues}"))).finished();
    assert_eq!(network.field("worker.seen"), "[('bad', 0ms), ('bad', 3s), ('good', 4s)]");
    let fields = ["queue.dead_letters", "audit.got", "queue.messages"];
    assert_eq!(fields.map(|path| network.field(path)), ["['bad']", "['bad']", "{}"]);
}
