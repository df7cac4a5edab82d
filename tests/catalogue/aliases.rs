//! Aliases of link keys, for every protocol and scenario.

use crate::catalogue::KNOWN;
use faultline_catalogue::CATALOGUE;
use faultline_scenario::alias::{parameter, standard};
use faultline_scenario::link::Link;
use faultline_sim::fault::Fault;
use std::collections::BTreeSet;

fn read(text: &str) -> Link {
    Link::read(text, KNOWN).unwrap_or_else(|error| panic!("{text}: {}", error.sentence()))
}

#[test]
fn every_parameter_is_found_by_its_key_and_its_alias() {
    for protocol in CATALOGUE {
        let is_real = |key: &str| protocol.parameters().iter().any(|parameter| parameter.key == key);
        for key in protocol.parameters().iter().map(|parameter| parameter.key) {
            let found = |written: &str| parameter(*protocol, written).map(|parameter| parameter.key);
            let alias = standard(key);
            assert_eq!(found(key), Some(key), "{}", protocol.id());
            assert_eq!(found(&alias), Some(if is_real(&alias) { &alias } else { key }), "{}", protocol.id());
        }
    }
}

#[test]
fn every_scenario_opens_with_aliases_and_is_written_with_released_keys() {
    let mut used = BTreeSet::new();
    for listed in KNOWN.scenarios() {
        let scenario = listed.scenario();
        let released = Link::of(scenario.clone()).to_string();
        let mut aliased = released.clone();
        let mut substitute = |before: &str, key: &str, after: &str| {
            let alias = standard(key);
            let is_real = listed.protocol.parameters().iter().any(|parameter| parameter.key == alias);
            let old = format!("{before}{key}{after}");
            if alias != key && !is_real && aliased.contains(&old) {
                aliased = aliased.replace(&old, &format!("{before}{alias}{after}"));
                used.insert(alias);
            }
        };
        for key in listed.protocol.parameters().iter().map(|parameter| parameter.key).chain(["cut"]) {
            substitute("?", key, "=");
            substitute("&", key, "=");
        }
        for fault in &scenario.faults {
            if let Fault::CustomFault { key, .. } = fault {
                substitute(":", key, "");
            }
        }
        let link = read(&aliased);
        assert_eq!((link.to_string(), link.scenario), (released, scenario), "{aliased}");
    }
    for alias in ["partition", "strategy", "backoff", "failover"] {
        assert!(used.contains(alias), "no scenario covers {alias}");
    }
}

#[test]
fn a_protocol_with_both_keys_reads_the_real_one() {
    assert_eq!(read("1/service-chain?timeout=77ms").to_string(), "1/service-chain?timeout=77ms");
}
