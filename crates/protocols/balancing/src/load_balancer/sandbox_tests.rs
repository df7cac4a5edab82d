//! Tests that play as a user does.

use faultline_scenario::catalogue::Catalogue;
use faultline_testkit::Player;

fn open(link: &str) -> Player {
    Player::open(Catalogue(crate::PROTOCOLS), &format!("1/{link}"))
}

#[test]
fn a_new_server_takes_one_arc_but_modulo_moves_other_keys_too() {
    let mut player = open("load-balancer-ring-sandbox");
    player.press("Add a server").watch(1.5);
    assert_eq!(player.scene().narration.en, "Server 4 joins: 3 of 12 keys move, from Server 2 to Server 4");
    assert!(player.press("Virtual nodes › 160").violations().is_empty(), "{player}");

    assert_eq!(player.press("Algorithm › modulo").violations(), ["keys-stay"]);
    assert!(!player.buttons().iter().any(|(name, _)| name.starts_with("Virtual nodes")));
}

#[test]
fn restarted_nodes_recover_the_pool_and_keep_serving() {
    let mut player = open("load-balancer-ring-sandbox");
    player.press("Add a server").watch(2.0);
    for node in ["p4", "b1", "c"] {
        player.tap(node, "Crash").watch(2.0).tap(node, "Restart").watch(4.0);
    }
    assert_eq!(player.field("b1", "keys moved"), "3 of 12");

    player.press("Send a request").watch(6.0);
    assert_eq!((player.field("c", "succeeded").as_str(), player.unmet()), ("1", vec![]));
}

#[test]
fn a_restarted_standby_stays_offline() {
    let mut player = open("load-balancer-ring-sandbox");
    player.tap("p4", "Crash").watch(2.0).tap("p4", "Restart").watch(4.0);
    assert_eq!(player.status("p4"), "Offline");
}

#[test]
fn least_active_shortens_the_slow_providers_queue() {
    let queued = |player: &Player| player.field("p3", "queued").split(' ').next().unwrap().parse::<u32>().unwrap();
    let mut player = open("load-balancer-sandbox");
    player.press("Traffic › Heavy").watch(20.0);
    assert!(queued(&player) >= 3, "{player}");

    assert!(queued(player.press("Algorithm › least active")) <= 1, "{player}");
}

#[test]
fn random_play_violates_nothing() {
    for link in ["sandbox", "ring-sandbox?virtual-nodes=8"] {
        for seed in 0..2 {
            let mut player = open(&format!("load-balancer-{link}"));
            player.play_randomly(seed, 12, &["Crash", "Pause", "Isolate"]);
            assert!(player.violations().is_empty(), "{player}");
        }
    }
}
