//! The cards of consensus and replication protocols blame the right node, and only for a real anomaly.

use crate::catalogue::run;

/// Every alert that is ever raised in a scenario, as "node: alert", in order.
fn alerts(id: &str) -> Vec<String> {
    let run = run(&format!("1/{id}"));
    let mut alerts = Vec::new();
    for scene in run.scenes() {
        assert_eq!(scene.cards.len(), run.topology.nodes.len(), "{id}");
        for (card, node) in scene.cards.iter().zip(&run.topology.nodes) {
            let alert = card.alert.as_ref().map(|alert| format!("{}: {alert}", node.name));
            if let Some(alert) = alert.filter(|alert| !alerts.contains(alert)) {
                alerts.push(alert);
            }
        }
    }
    alerts
}

#[test]
fn an_anomaly_is_flagged_at_its_node() {
    for (id, expected) in [
        ("raft-stale-read", "c2: Stale read"),
        ("raft-added-twice", "c1: Added twice"),
        ("raft-mistake-votes-twice", "s1: Split brain"),
        ("raft-mistake-length-only", "s1: Lost entry"),
        ("multi-paxos-mistake-sessions-not-kept", "s2: Diverged"),
        ("paxos-mistake-own-value", "p2: Conflict"),
        ("leader-follower-old-text", "c1: Stale read"),
        ("leader-follower-leader-dies", "s2: Lost write"),
        ("leader-follower-split-brain", "s1: Split brain"),
        ("partitioned-register-last-write-wins", "c1: Lost write"),
        ("partitioned-register-new-then-old", "c2: Stale read"),
        ("quorum-store-cart", "c1: Lost write"),
        ("quorum-store-clock-ahead", "c2: Lost write"),
        ("quorum-store-zombie", "s1: Resurrected"),
        ("merging-replicas-oversold", "s2: Oversold"),
    ] {
        let alerts = alerts(id);
        assert!(alerts.iter().any(|alert| alert == expected), "{id}: {alerts:?}");
    }
}

#[test]
fn a_correct_run_raises_no_alert() {
    for id in [
        "raft-leader-cut-off",
        "raft-figure-8",
        "raft-snapshot",
        "multi-paxos-old-leader",
        "paxos-minority-accepts",
        "leader-follower-semi-sync",
        "partitioned-register-lease",
        "quorum-store-repaired-in-time",
        "merging-replicas-add-wins",
    ] {
        assert_eq!(alerts(id), [""; 0], "{id}");
    }
}
