//! The story of each lock's sandbox, and free play.

use crate::tests::FAMILY;
use faultline_testkit::Player;

const TWO_WRITERS: [&str; 2] = ["one-holder", "no-stale-write"];

fn open(protocol: &str) -> Player {
    Player::open(FAMILY, &format!("1/{protocol}-sandbox"))
}

#[track_caller]
fn assert_safe(player: &Player) {
    assert!(player.violations().is_empty(), "{:?} in {player}", player.violations());
}

#[test]
fn a_paused_redis_holder_overwrites_newer_data_whenever_the_pause_begins() {
    for wait in [0.0, 3.0] {
        let mut player = open("redis-lock");
        player.watch(wait);
        assert_eq!([player.status("c1"), player.status("c2")], ["Holder", "Waiting"], "{player}");

        player.press("Pause the holder").watch(20.0);
        assert_eq!(player.violations(), TWO_WRITERS, "{player}");
    }
}

#[test]
fn fencing_rejects_the_stale_write() {
    let mut player = open("redis-lock");
    player.press("Fencing token").press("Pause the holder").watch(25.0);

    assert_eq!(player.violations(), ["one-holder"], "{player}");
    assert_eq!([player.status("c1"), player.field("r", "written by")], ["Write rejected", "Client 2"]);
}

#[test]
fn only_the_next_zookeeper_waiter_gets_a_crashed_holders_lock() {
    let mut player = open("zookeeper-lock");
    player.press("Queue a client").watch(1.0).press("Queue a client").watch(1.0).press("Crash the holder").watch(25.0);

    assert_eq!([player.status("c2"), player.status("c3")], ["Holder", "Waiting"], "{player}");
    assert_safe(&player);
    assert_eq!(player.press("Watch").violations(), ["one-woken-per-release"]);
}

#[test]
fn a_zookeeper_waiter_is_overtaken_if_its_session_expires_but_not_if_it_restarts() {
    let queued = || {
        let mut player = open("zookeeper-lock");
        player.press("Client 2: acquire").watch(1.0).press("Client 3: acquire").watch(9.0);
        player
    };
    let mut player = queued();
    player.tap("c2", "Isolate").press("Client 1: release").watch(40.0);
    assert_eq!(player.violations(), ["first-come-first-served"], "{player}");

    let mut player = queued();
    player.tap("c2", "Crash").press("Restart").press("Client 2: acquire").watch(4.0);
    assert_safe(player.press("Client 1: release").watch(40.0));
}

#[test]
fn redlock_has_two_holders_after_two_restarts_unless_they_are_delayed() {
    let mut player = open("redlock");
    for instance in ["m1", "m2"] {
        player.tap(instance, "Crash").watch(2.0).tap(instance, "Restart").watch(2.0);
    }

    assert!(player.watch(15.0).violations().contains(&"one-holder"), "{player}");
    assert_safe(player.press("Restart delay").watch(30.0));
}

#[test]
fn an_evicted_memcached_lock_has_two_holders() {
    let mut player = open("memcached-lock");
    player.press("Client 1: acquire").watch(4.0).press("Evict").watch(2.0).press("Client 2: acquire").watch(12.0);
    assert_eq!(player.violations(), TWO_WRITERS, "{player}");
}

#[test]
fn zookeeper_and_redlock_tolerate_random_play() {
    assert_safe(open("zookeeper-lock").play_randomly(0, 5, &["Crash"]));
    assert_safe(open("redlock").press("Restart delay").play_randomly(0, 4, &["Crash", "Isolate"]));
}

#[test]
fn fencing_protects_the_storage_in_random_play() {
    let mut player = open("redis-lock");
    player.press("Fencing token").play_randomly(0, 4, &["Pause", "Isolate"]);
    assert!(player.violations().iter().all(|id| *id == "one-holder"), "{player}");
}

#[test]
fn memcached_clients_finish_within_their_leases() {
    let mut player = open("memcached-lock");
    player.press("Client 1: acquire").watch(1.0).press("Client 2: acquire").watch(90.0);

    assert_eq!([player.status("c2"), player.field("r", "written by")], ["Idle", "Client 2"], "{player}");
    assert_safe(&player);
}
