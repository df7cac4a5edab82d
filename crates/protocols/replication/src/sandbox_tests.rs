//! Plays the family's sandboxes.

use crate::tests::FAMILY;
use faultline_testkit::Player;

#[test]
fn a_lagging_replica_is_stale_unless_reads_wait() {
    let mut player = Player::open(FAMILY, "1/leader-follower-sandbox");
    player.press("Write").watch(5.0).press("Read › From Replica 2").watch(3.0);
    assert!(player.violations().contains(&"read-your-writes"), "{player}");

    player.press("Routing › wait").watch(20.0);
    assert_eq!((player.status("c1"), player.violations()), ("Read 2".to_owned(), vec![]), "{player}");
}

#[test]
fn a_burst_leaves_replicas_several_writes_behind() {
    let mut player = Player::open(FAMILY, "1/leader-follower-sandbox");
    player.press("Write three times").watch(8.0).press("Read › From Replica 3").watch(3.0);
    assert_eq!(player.field("c1", "last read"), "x = 1 ≠ 4", "{player}");
}

#[test]
fn a_partition_costs_consistency_or_availability() {
    let mut player = Player::open(FAMILY, "1/partitioned-register-sandbox");
    player.partition(&["c2", "s2"]).press("Client 1: write").watch(4.0).press("Client 2: read").watch(3.0);
    assert_eq!(player.violations(), ["linearizable"], "{player}");

    player.press("AP or CP › quorum").watch(20.0);
    assert_eq!((player.status("c1"), player.violations()), ("Done".to_owned(), vec!["available"]), "{player}");
}

#[test]
fn last_write_wins_loses_only_a_write_that_it_has_not_seen() {
    let mut player = Player::open(FAMILY, "1/partitioned-register-sandbox");
    player.press("Client 1: write").watch(5.0).press("Client 1: write").watch(5.0);
    assert_eq!(player.field("c1", "last write"), "x = 5: OK", "{player}");

    player.partition(&["c2", "s2"]).press("Client 1: write").watch(4.0).press("Client 2: write").watch(4.0);
    player.press("Heal").watch(15.0);
    assert_eq!(player.field("c1", "last write"), "x = 7: lost", "{player}");
    assert_eq!(player.unmet(), ["nothing-lost"], "{player}");
}

#[test]
fn small_quorums_read_stale_data_and_converge_later() {
    let mut player = Player::open(FAMILY, "1/quorum-store-sandbox");
    player.partition(&["c2", "s3"]).press("Client 1: write › At Replica 1").watch(5.0);
    player.press("Client 2: read › At Replica 3").watch(20.0);
    assert!(player.violations().contains(&"fresh"), "{player}");

    player.press("Heal").watch(10.0);
    assert_eq!(player.field("s3", "x"), player.field("s1", "x"), "{player}");

    player.press("Quorum W › 2").press("Quorum R › 2").watch(30.0);
    assert_eq!(player.violations(), ["available"], "{player}");
}

#[test]
fn concurrent_edits_survive_unless_the_last_write_wins() {
    let mut player = Player::open(FAMILY, "1/merging-replicas-sandbox");
    player.press("Phone 1: add eggs").watch(2.0).press("Phone 2: remove milk").watch(12.0);
    assert_eq!((player.field("s3", "list"), player.violations()), ("eggs".to_owned(), vec![]), "{player}");

    player.press("Merge rule › last write").watch(20.0);
    assert!(player.violations().contains(&"nothing-lost"), "{player}");
}

#[test]
fn random_play_costs_the_safe_settings_only_availability() {
    for link in [
        "1/leader-follower-sandbox?reads=leader",
        "1/partitioned-register-sandbox?strategy=write-back",
        "1/quorum-store-sandbox?w=2&r=2",
        "1/merging-replicas-sandbox",
    ] {
        for seed in 0..2 {
            let mut player = Player::open(FAMILY, link);
            let violations = player.play_randomly(seed, 10, &["Crash", "Pause", "Isolate"]).violations();
            assert!(violations.iter().all(|id| *id == "available"), "{violations:?} in {player}");
        }
    }
}
