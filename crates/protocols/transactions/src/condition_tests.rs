//! Roles that report only their changed conditions get the same intervals as from a scan after every event.

use crate::tests::{any_fault, scenario_with};
use faultline_protocol::parameter::ParameterKind;
use faultline_protocol::prelude::*;
use faultline_scenario::Scenario;
use faultline_scenario::run::Run;
use faultline_sim::driver::{Driver, Limits};
use faultline_sim::recorder::{Recorder, Recording, Status};
use faultline_sim::trace::{EventIndex, Stretch};
use proptest::prelude::*;

/// Records intervals from all of a node's conditions.
struct Scanner(Recording<()>);

impl Recorder for Scanner {
    fn settled(&mut self, event: EventIndex, node: NodeId, status: Status, conditions: &dyn Fn() -> Vec<Condition>) {
        self.0.settled(event, node, status, conditions);
    }
}

fn scanned(scenario: &Scenario) -> Vec<Stretch> {
    let topology = scenario.protocol.topology(&scenario.values);
    let until = Instant::START + scenario.until;
    let mut driver = Driver::new(&topology, scenario.seed, &scenario.faults, until, Limits::default());
    let mut scanner = Scanner(Recording::new(topology.nodes.len(), scenario.faults.len(), ()));

    while driver.advance(&mut scanner).is_none() {}
    scanner.0.trace.stretches
}

/// Concurrent orders, with one of the options of every choice, deliberate mistakes included.
fn scenario(protocol: &'static dyn Protocol, orders: u32, picks: &[usize], faults: &[String]) -> Scenario {
    let orders = orders.to_string();
    let mut parameters = vec![("orders", orders.as_str()), ("at-once", orders.as_str())];
    for (parameter, pick) in protocol.parameters().iter().zip(picks.iter().cycle()) {
        if let ParameterKind::Choice(choices) = parameter.kind {
            // Half of the picks are the default, so that most runs get as far as a decision.
            let choice = choices.get(pick % (2 * choices.len())).unwrap_or(&choices[0]);
            parameters.push((parameter.key, choice.key));
        }
    }

    let faults: Vec<&str> = faults.iter().map(String::as_str).collect();
    scenario_with(protocol, &parameters, &faults, Span::seconds(40))
}

/// A protocol's ID, with faults that name its messages.
fn faulty(id: &'static str, messages: &[&'static str]) -> impl Strategy<Value = (&'static str, Vec<String>)> + use<> {
    let fault = any_fault(&["cl", "c", "p1", "p2", "p3"], messages, &["partition=cl,c,p1/p2,p3", "oneway=p1,p2/c"]);
    (Just(id), prop::collection::vec(fault, 0..5))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 90, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn changed_conditions_give_the_intervals_of_a_scan(
        (id, faults) in prop_oneof![
            faulty("2pc", &["c:prepare.1:p1", "p1:yes.1:c", "c:commit.1:p2"]),
            faulty("3pc", &["c:can-commit.1:p1", "c:pre-commit.1:p2", "p1:yes.1:c"]),
            faulty("tcc", &["cl:try.1:p1", "cl:try.2:p2", "c:confirm.1:p1"]),
        ],
        orders in prop::sample::select(vec![3, 6, 20]),
        picks in prop::collection::vec(0usize..1_000, 32),
    ) {
        let protocol = crate::PROTOCOLS.iter().find(|protocol| protocol.id() == id).expect("a protocol of this family");
        let scenario = scenario(*protocol, orders, &picks, &faults);

        let expected = scanned(&scenario);
        prop_assert_eq!(Run::of(scenario).trace.stretches, expected);
    }
}
