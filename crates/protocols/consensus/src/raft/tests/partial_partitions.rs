//! Tests of which options keep a stable leader under partial partitions (`raft_partial_partitions.csv`).

use super::super::properties::{ANSWERED, LEADER_STABILITY};
use crate::tests::scenario;
use faultline_check::Verdict;
use faultline_scenario::run::Run;

/// The parameters and faults of a named topology. The partition starts after `candidate` is elected.
fn partition(network: &str) -> &'static str {
    match network.split(':').next().expect("a name") {
        "howard-1" => "servers=5&candidate=3&partition=s4/s1,s3,s5@1s&partition=s5/s1,s2@1s",
        "cloudflare" => "servers=3&candidate=3&partition=s1/s3@1s",
        "one-way" => "servers=3&candidate=1&oneway=s2,s3/s1@1s",
        "chain of 5, leader in the middle (1-2-3-4-5)" => {
            "servers=5&candidate=3&partition=s1/s3,s4,s5@1s&partition=s2/s4,s5@1s&partition=s3/s5@1s"
        }
        other => panic!("unknown topology: {other}"),
    }
}

fn options(name: &str) -> [bool; 3] {
    match name {
        "plain" => [false, false, false],
        "PreVote" => [true, false, false],
        "CheckQuorum (step down only)" => [false, true, false],
        "PreVote+CheckQuorum" => [true, true, false],
        "CheckQuorum as in etcd (step down + ignore votes while led)" => [false, true, true],
        "ignore votes while led, no step down" => [false, false, true],
        "PreVote + CheckQuorum as in etcd (its server)" => [true, true, true],
        other => panic!("unknown in the vectors: {other}"),
    }
}

#[test]
fn leader_stability_under_partial_partitions_matches_the_vectors() {
    let table = include_str!("../../../../../../tests/vectors/consensus/raft_partial_partitions.csv");
    let mut count = 0;
    for row in table.lines().skip(1) {
        let mut cells = row.rsplitn(4, ',');
        let _changes = cells.next();
        let _share = cells.next();
        let verdict = cells.next().expect("a verdict");
        let named = cells.next().expect("a network and options");
        let (network, set) =
            if let Some((network, set)) = named.strip_suffix('"').and_then(|rest| rest.rsplit_once(",\"")) {
                (network, set)
            } else {
                named.rsplit_once(',').expect("two cells")
            };
        let network = network.trim_matches('"');
        let [pre_vote, step_down, ignore_votes] = options(set).map(|is_on| if is_on { "on" } else { "off" });
        let link = format!(
            "1/raft?{}&pre-vote={pre_vote}&step-down={step_down}&ignore-votes={ignore_votes}&commands=50&until=15s",
            partition(network)
        );
        let run = Run::of(scenario(&link));
        let of = |id: &str| &run.verdicts.iter().find(|result| result.property.id == id).expect("a verdict").verdict;
        let stays = of(LEADER_STABILITY.id);
        let answered = of(ANSWERED.id);
        match verdict {
            "stable" => assert!(*stays == Verdict::Holds && *answered == Verdict::Holds, "{row}"),
            "never a working leader" => assert_ne!(*answered, Verdict::Holds, "{row}"),
            _ => assert_ne!(*stays, Verdict::Holds, "{row}"),
        }
        count += 1;
    }
    assert_eq!(count, 28);
}
