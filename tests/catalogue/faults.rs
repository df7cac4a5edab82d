//! Faults in the catalogue's protocols: their descriptions, why one never triggers, and partitions of a resized cluster.

use crate::catalogue::{KNOWN, run, scenario};
use faultline_protocol::Value;
use faultline_scenario::link::Link;
use faultline_scenario::untriggered::{reason, untriggered};
use faultline_scenario::words::Words;

#[test]
fn every_catalogue_fault_names_its_nodes_by_display_name() {
    for listed in KNOWN.scenarios() {
        let scenario = listed.scenario();
        let topology = listed.protocol.topology(&scenario.values);
        for fault in &scenario.faults {
            let text = Words::new(listed.protocol, &topology).fault(fault);
            let endpoints = fault.message().into_iter().flat_map(|message| [message.from, message.to]);
            for name in endpoints.chain(fault.node()).map(|node| topology.display_name(node)) {
                assert!(
                    text.en.contains(&*name.en) && text.zh.contains(&*name.zh),
                    "{}: {text:?}",
                    listed.scenario_spec.id
                );
            }
        }
    }
}

#[test]
fn a_message_on_a_connection_cannot_be_dropped() {
    let run = run("1/leader-follower-semi-sync?drop=s1:log.1:s2");
    let reasons: Vec<_> = untriggered(&run).map(|fault| reason(&run, fault)).collect();
    assert!(matches!(&reasons[..], [reason] if reason.en.contains("over a connection")), "{reasons:?}");
}

/// The faults of a link after a parameter is set.
fn faults_after(link: &str, key: &'static str, number: u32) -> String {
    let mut scenario = scenario(link);
    scenario.set(key, Value::Number(number));
    let link = Link::of(scenario).to_string();
    link.split_once('&').map_or_else(String::new, |(_, faults)| faults.to_owned())
}

#[test]
fn new_nodes_join_the_side_with_most_of_their_kind() {
    assert_eq!(faults_after("1/raft?partition=c1,s1/s2,s3@1s", "servers", 5), "partition=c1,s1/s2,s3,s4,s5@1s");
    assert_eq!(faults_after("1/raft?partition=s1,s2/s3@1s", "servers", 5), "partition=s1,s2,s4,s5/s3@1s");
}

#[test]
fn new_nodes_stay_out_of_a_partial_partition() {
    assert_eq!(faults_after("1/raft?partition=s1/s2@1s", "servers", 5), "partition=s1/s2@1s");
}
