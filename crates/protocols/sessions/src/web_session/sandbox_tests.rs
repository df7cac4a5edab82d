//! Tests that play as a user does.

use faultline_scenario::catalogue::Catalogue;
use faultline_testkit::Player;

fn open(link: &str) -> Player {
    Player::open(Catalogue(crate::PROTOCOLS), &format!("1/{link}"))
}

#[test]
fn a_crash_loses_only_the_sessions_that_are_stored_nowhere_else() {
    let mut player = open("session-sandbox");
    player.tap("s1", "Crash").watch(2.0).press("User 1: add").press("User 2: add").watch(10.0);
    assert_eq!(player.violations(), ["stays-logged-in"]);
    assert_eq!([player.status("u1"), player.status("u2")], ["Logged out", "Logged in"]);

    for storage in ["replicated", "primary-backup", "Redis", "a signed token"] {
        player.press(&format!("Storage › {storage}")).watch(10.0);
        assert_eq!((player.violations(), player.unmet()), (vec![], vec![]), "{player}");
        assert_eq!(player.field("u1", "added"), "1 item");
    }
}

#[test]
fn a_restarted_browser_gets_a_new_session() {
    let mut player = open("session-sandbox?keeping=store-container");
    player.press("Log out › User 1").watch(10.0).tap("u1", "Crash").watch(2.0).tap("u1", "Restart").watch(2.0);
    assert!(player.unmet().is_empty(), "{player}");

    player.press("User 1: log in").watch(10.0).press("User 1: add").watch(10.0);
    assert_eq!((player.field("u1", "added").as_str(), player.violations()), ("1 item", vec![]));
}

#[test]
fn request_numbers_do_not_run_out() {
    let operations = (1..=120).zip(["log-out", "log-in", "add"].iter().cycle());
    let operations = Vec::from_iter(operations.map(|(second, key)| format!("do=u1@{second}s:{key}")));
    let mut player = open(&format!("session-sandbox?{}", operations.join("&")));
    player.watch(2_000.0);
    assert_eq!((player.field("u1", "added").as_str(), player.violations()), ("1 item", vec![]));
}

#[test]
fn random_play_logs_no_user_out() {
    for seed in 0..3 {
        let mut sticky = open("session-sandbox");
        sticky.play_randomly(seed, 12, &["Pause"]);
        assert!(sticky.violations().is_empty(), "{sticky}");

        // Concurrent requests overwrite each other's tokens.
        let mut token = open("session-sandbox?keeping=token");
        token.play_randomly(seed, 12, &["Crash", "Pause"]);
        assert!(token.violations().iter().all(|id| *id == "sees-own-writes"), "{token}");
    }
}
