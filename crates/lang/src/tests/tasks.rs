//! Whole programs, calls between nodes, and waits.

use super::network::Network;
use super::{COMMIT, LOCK, PAXOS, PAY, with_main};
use crate::{Argument, Module, ParameterKind, System};
use std::sync::Arc;

const SERVERS: &str = "
class Server(Node):
    seen = []
    def echo(self, value, times=1):
        self.seen.append(value)
        return value * times
    def slow(self):
        sleep(seconds(2 * self.number))
        return self.number
    def odd(self):
        if self.number % 2 == 0:
            raise Failed('even')
        return sender()
    def relay(self):
        return servers[2].slow()
    def gossip(self):
        return [self.peers.echo(1), servers.echo(2)]
servers = many(Server, 3)
";

/// The value of `self.out` after these statements.
fn out(body: &str) -> String {
    Network::of(&with_main(body, SERVERS)).finished().field("a.out")
}

#[test]
fn the_examples_satisfy_their_properties_without_faults() {
    for (source, field, value) in [
        (PAY, "db.outbox", "{'order-1': {'event': 'paid'}}"),
        (LOCK, "store.value", "2"),
        (COMMIT, "shard3.state", "commit"),
        (&PAXOS.replace("MAJORITY = param(False)", "MAJORITY = param(True)"), "proposer1.chosen", "2"),
    ] {
        let network = Network::of(source).finished();
        assert_eq!(network.field(field), value);
        (0..network.system.module.properties.len()).for_each(|index| assert_eq!(network.evaluate(index), Ok(())));
        assert!(network.processes.iter().all(|process| process.tasks().is_empty()));
    }
}

#[test]
fn a_dropped_response_charges_twice_unless_the_key_is_sent() {
    for sends_key in [false, true] {
        let system = System::new(Arc::new(Module::compile(PAY).unwrap()), &[Argument::Switch(sends_key)]).unwrap();
        assert_eq!(system.parameters[0].kind, ParameterKind::Switch(false));
        assert_eq!(system.parameters[0].help, "Fix: send the bank an idempotency key");
        let mut network = Network::new(system);
        while network.messages[0].0 != network.node("bank") {
            network.step(0);
        }
        network.messages.clear();
        while network.step(u64::MAX) {}
        let why = network.evaluate(0).err().map(|failure| failure.why.en);
        let expected = "line 35 is false: bank.charges = {api-1: 30, api-2: 30}";
        assert_eq!(why.as_deref(), (!sends_key).then_some(expected));
    }
}

#[test]
fn arguments_and_responses_are_copies() {
    let body = "x = [1]\ny = servers[0].echo(x, times=2)\nx.append(5)\nself.out = x, y";
    let network = Network::of(&with_main(body, SERVERS)).finished();
    assert_eq!([network.field("a.out"), network.field("server1.seen")], ["([1, 5], [1, 1])", "[[1]]"]);
}

#[test]
fn a_group_call_ends_at_its_quorum_or_its_timeout() {
    assert_eq!(out("self.out = servers.echo(7)"), "{server1: 7, server2: 7, server3: 7}");
    assert_eq!(out("self.out = servers.slow(need=1, timeout=seconds(9)), now()"), "({server1: 1}, 2s)");
    assert_eq!(out("self.out = servers.slow(timeout=seconds(5)), now()"), "({server1: 1, server2: 2}, 5s)");
    assert_eq!(out("self.out = servers.odd(), now()"), "({server1: a, server3: a}, 0ms)");
    assert_eq!(out("self.out = servers[1:].echo(1), servers[:0].echo(1)"), "({server2: 1, server3: 1}, {})");
}

#[test]
fn a_group_may_include_the_caller() {
    assert_eq!(
        out("self.out = servers[1].gossip()"),
        "[{server1: 1, server3: 1}, {server1: 2, server2: 2, server3: 2}]"
    );
}

#[test]
fn a_late_response_answers_no_later_call() {
    let body =
        "try:\n    servers[0].slow()\nexcept Timeout:\n    self.out = servers[0].slow(timeout=seconds(5)), now()";
    let network = Network::of(&with_main(body, SERVERS)).finished();
    assert_eq!((&*network.field("a.out"), network.ignored), ("(1, 3s)", 1));
}

#[test]
fn a_response_from_before_a_crash_is_ignored() {
    let mut network = Network::of(&with_main("self.out = servers[0].slow(timeout=seconds(5)), now()", SERVERS));
    network.run_until(1);
    network.restart("a");
    assert_eq!(network.finished().field("a.out"), "(1, 3s)");
}

#[test]
fn a_handler_that_raises_or_times_out_fails_its_caller() {
    let caught = |call: &str| out(&format!("try:\n    {call}\nexcept Failed as error:\n    self.out = str(error)"));
    assert_eq!(caught("servers[1].odd()"), "even");
    assert_eq!(caught("servers[0].relay(timeout=seconds(3))"), "Timeout: server3.slow");
}

#[test]
fn wait_until_sees_a_background_task_or_times_out() {
    let rest = "    def work(self, value):\n        sleep(seconds(2))\n        self.out = value";
    let body = "
self.work(5, wait=False)
early = wait_until(lambda: self.out, timeout=seconds(1))
self.out = early, wait_until(lambda: self.out, timeout=seconds(500)), self.out, now()";
    assert_eq!(Network::of(&with_main(body, rest)).finished().field("a.out"), "(False, True, 5, 2s)");
}

#[test]
fn a_one_way_call_does_not_wait() {
    assert_eq!(out("self.out = servers[0].slow(wait=False), servers.slow(wait=False), now()"), "(None, None, 0ms)");
}

#[test]
fn a_crash_keeps_only_durable_fields_and_never_repeats_an_id() {
    let source = "
class A(Node):
    kept = durable([])
    lost = []
    def main(self):
        self.kept.append(unique())
        self.lost.append(1)
a = A()";
    let mut network = Network::of(source);
    network.crash(0);
    assert_eq!([network.field("a.kept"), network.field("a.lost")], ["['a-1']", "[]"]);
    network.start(0);
    assert_eq!([network.field("a.kept"), network.field("a.lost")], ["['a-1', 'a-2']", "[1]"]);
}

#[test]
fn lines_that_never_ran_are_listed() {
    let network = Network::of(&with_main("if self.out:\n    self.out = 1\nself.out = 2", ""));
    assert_eq!(network.system.unreached_lines(), [5]);
}
