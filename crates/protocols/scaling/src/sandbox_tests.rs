//! Each sandbox's hint, and free play under the faults that its design tolerates.

use crate::tests::FAMILY;
use faultline_testkit::Player;

fn open(protocol: &str) -> Player {
    Player::open(FAMILY, &format!("1/{protocol}-sandbox"))
}

#[test]
fn a_queue_absorbs_a_burst_that_overruns_the_database() {
    let mut player = open("peak-shaving");
    player.press("Burst").watch(4.5);
    assert_eq!(player.field("mq", "backlog"), "6 / 8", "{player}");

    player.watch(15.0);
    assert_eq!(player.field("u", "succeeded"), "6", "{player}");
    assert!(player.violations().is_empty(), "{player}");

    player.press("Strategy › direct");
    assert_eq!(player.violations(), ["not-overrun"], "{player}");
}

#[test]
fn two_layers_of_three_attempts_make_nine_calls() {
    let mut player = open("service-chain");
    player.press("Stall").press("Send a request").watch(30.0);
    assert_eq!(player.field("db", "calls received"), "9", "{player}");
    assert!(player.violations().contains(&"few-calls"), "{player}");

    player.press("Retry policy › only");
    assert_eq!(player.field("db", "calls received"), "3", "{player}");
    assert!(!player.violations().contains(&"few-calls"), "{player}");
}

#[test]
fn a_shared_worker_id_duplicates_ids() {
    let mut player = open("unique-ids");
    player.press("Burst").watch(3.0);
    assert_eq!(player.field("c", "received"), "6", "{player}");
    assert!(player.violations().is_empty(), "{player}");

    player.press("Mistake › cloning");
    assert!(player.violations().contains(&"unique"), "{player}");
}

#[test]
fn cdc_keeps_a_write_that_dual_writes_lose() {
    let mut player = open("resharding");
    player.press("Add a shard").watch(2.5).press("Update").watch(30.0).press("Look up › The").watch(3.0);
    assert_eq!(player.field("c1", "read"), player.field("c1", "wrote"), "{player}");

    player.press("Strategy › dual writes, UPDATE");
    assert_eq!((player.violations(), player.unmet()), (vec!["no-step-back"], vec!["rows-intact"]), "{player}");
}

#[test]
fn removing_a_shard_keeps_its_writes() {
    let mut player = open("resharding");
    for button in ["Add a shard", "Update", "Remove", "Look up › The"] {
        player.press(button).watch(20.0);
    }
    assert_eq!(player.status("m"), "Reverted", "{player}");
    assert_eq!(player.field("c1", "read"), player.field("c1", "wrote"), "{player}");
}

/// The second removal must not replay the write that the shard accepted before the first.
#[test]
fn a_shard_can_be_added_and_removed_repeatedly() {
    let mut player = open("resharding");
    for button in ["Add a shard", "Update", "Remove", "Update", "Add a shard"] {
        player.press(button).watch(20.0);
    }
    assert_eq!([player.status("m"), player.status("s3")], ["Switched", "New routing"], "{player}");

    player.press("Remove").watch(20.0).press("Look up › The").watch(5.0);
    assert_eq!(player.field("c1", "read"), player.field("c1", "wrote"), "{player}");
    assert_eq!((player.violations(), player.unmet()), (vec![], vec![]), "{player}");
}

#[test]
fn a_search_is_stale_until_the_refresh() {
    let mut player = open("search-index");
    player.press("Change").watch(1.0).press("Search").watch(2.5);
    assert!(player.field("app", "search").contains("100"), "{player}");
    assert!(player.violations().is_empty(), "the search began before the save was acknowledged: {player}");

    player.press("Search").watch(10.0);
    assert_eq!(player.violations(), ["saver-finds"], "{player}");

    player.press("Search").watch(3.0);
    assert!(player.field("app", "search").contains("101"), "{player}");
}

#[test]
fn a_restarted_client_raises_no_alarm() {
    for (protocol, client, button) in
        [("peak-shaving", "u", "One"), ("service-chain", "u", "Send"), ("search-index", "app", "Change")]
    {
        let mut player = open(protocol);
        player.press("Burst").watch(20.0).tap(client, "Crash").tap(client, "Restart").press(button).watch(20.0);
        assert_eq!((player.violations(), player.unmet()), (vec![], vec![]), "{player}");
    }
}

#[test]
fn crashes_and_pauses_violate_only_what_the_design_does_not_guarantee() {
    let unguaranteed: [(&str, &[&str]); 5] = [
        ("peak-shaving-sandbox", &["in-time", "not-overrun"]),
        ("service-chain-sandbox?retries=first", &["answered", "no-work-for-nobody"]),
        ("unique-ids-sandbox?strategy=segments", &["in-time", "ordered"]),
        ("resharding-sandbox", &["short-wait"]),
        ("search-index-sandbox", &["bounded-lag", "saver-finds"]),
    ];
    for (link, allowed) in unguaranteed {
        for seed in 0..2 {
            let mut player = Player::open(FAMILY, &format!("1/{link}"));
            player.play_randomly(seed, 12, &["Crash", "Pause"]);
            assert!(player.violations().iter().all(|id| allowed.contains(id)), "{:?}: {player}", player.violations());
        }
    }
}
