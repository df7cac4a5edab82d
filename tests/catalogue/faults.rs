//! Faults in the catalogue's protocols: their descriptions, and why one never triggers.

use crate::{KNOWN, run};
use faultline::scenario::untriggered::{reason, untriggered};
use faultline::scenario::words::Words;

#[test]
fn every_catalogue_fault_names_its_nodes_by_display_name() {
    for listed in KNOWN.scenarios() {
        let scenario = listed.scenario();
        let topology = listed.protocol.topology(&scenario.values);
        for fault in &scenario.faults {
            let text = Words::new(listed.protocol, &topology).fault(fault);
            let endpoints = fault.message().into_iter().flat_map(|message| [message.from, message.to]);
            for name in endpoints.chain(fault.node()).map(|node| topology.display_name(node)) {
                assert!(text.en.contains(&*name.en) && text.zh.contains(&*name.zh), "{}: {text:?}", listed.entry.id);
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
