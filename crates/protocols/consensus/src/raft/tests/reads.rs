//! Tests of ReadIndex (`raft_read_index.csv`), leases and follower reads.

use super::super::properties::{ANSWERED, LINEARIZABLE};
use super::cluster::{Cluster, Read};
use super::number;
use crate::tests::scenario;
use faultline_check::{PropertySpec, Verdict};
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_testkit::table;

#[test]
fn read_index_matches_the_vectors() {
    let published = include_str!("../../../../../../tests/vectors/consensus/raft_read_index.csv");
    for row in table::<6>(published) {
        let [role, has_own_entry, is_confirmed, applied, index, action] = &row;
        assert_eq!(applied, index, "servers apply committed entries immediately");
        let s1 = NodeId(1);
        let s2 = NodeId(2);
        let has_own_entry = has_own_entry == "yes";
        let mut cluster = Cluster::of("pre-vote=off&no-op=off");
        let older = vec![1; (number(index) - u32::from(has_own_entry)) as usize];
        cluster.servers().for_each(|server| cluster.seed(server, 1, &older));
        cluster.on_custom_fault(s1, "stand", &[]);
        cluster.deliver_all();
        if has_own_entry {
            cluster.on_custom_fault(s1, "write", &[]);
            cluster.deliver_all();
        }
        let asked = if role == "leader" { s1 } else { s2 };
        if is_confirmed == "no" {
            cluster.isolate(asked);
        }
        if role == "candidate" {
            cluster.on_custom_fault(asked, "stand", &[]);
        }
        cluster.read(asked);
        cluster.deliver_if(|message| message.kind != "vote");
        let expected = match action.split(':').next() {
            Some("answer") => Read::Answered(number(index)),
            Some("redirect") => Read::Redirected,
            _ => Read::Pending,
        };
        assert_eq!(cluster.reads, [expected], "{row:?}");
    }
}

fn holds(link: &str, property: PropertySpec) -> bool {
    let run = Run::of(scenario(link));
    run.verdicts.iter().any(|result| result.property.id == property.id && result.verdict == Verdict::Holds)
}

#[test]
fn a_late_timeout_now_is_safe_once_the_lease_is_revoked() {
    assert!(holds("1/raft-mistake-lease-after-hand-over?mistake=none", LINEARIZABLE));
}

#[test]
fn a_lagging_follower_serves_stale_reads_without_read_index() {
    assert!(!holds("1/raft-follower-read?reads=local", LINEARIZABLE));
    for seed in 1..=30 {
        let reads = ["read-index", "lease"][seed % 2];
        let at = 250 + 7 * seed;
        let link = format!(
            "1/raft?seed={seed}&reads={reads}&reads-at=3&commands=8&queries=8&interval=20ms&client-timeout=100ms&until=3s\
             &partition=s1/s3@{at}ms+80ms&crash=s1@500ms&restart=s1@700ms&slow=s2:s3@700ms+200ms~30ms"
        );
        assert!(holds(&link, LINEARIZABLE) && holds(&link, ANSWERED), "{link}");
    }
}
