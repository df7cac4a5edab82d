//! The sandboxes, played through their controls.

use faultline_testkit::Player;

const IDS: [&str; 7] = ["2pc", "3pc", "tcc", "saga", "outbox", "mq-transaction", "notify"];
const ORDER: &str = "Place an order";

fn open(id: &str) -> Player {
    Player::open(crate::tests::FAMILY, &format!("1/{id}-sandbox"))
}

#[track_caller]
fn assert_healthy(player: &Player) {
    assert_eq!((player.violations(), player.unmet()), (vec![], vec![]), "{player}");
}

fn revenue(player: &Player) -> String {
    player.field(if player.run.topology.named("b").is_some() { "b" } else { "p2" }, "revenue")
}

#[test]
fn a_coordinator_crash_blocks_2pc_until_the_restart() {
    for seconds in [1.1, 3.0, 4.5, 6.8] {
        let mut player = open("2pc");
        player.press(ORDER).watch(seconds).tap("c", "Crash").watch(40.0);

        assert!(player.unmet().contains(&"nobody-stays-in-doubt"), "{player}");
        assert_eq!([player.field("p1", "locked by"), player.field("p2", "locked by")], ["order 1"; 2]);
        assert!(player.scene().cards[2..].iter().all(|card| card.alert.as_ref().is_some_and(|it| it.en == "Blocked")));

        assert_healthy(player.press("Restart").watch(8.0));
        assert_eq!([player.field("p1", "locked by"), player.field("p2", "locked by")], [""; 2]);
    }
}

#[test]
fn a_crashed_coordinator_shows_no_earlier_decision() {
    let mut player = open("2pc");
    player.press(ORDER).watch(15.0).press(ORDER).watch(3.0).tap("c", "Crash");
    assert_eq!(player.field("c", "decision"), "");
}

#[test]
fn precommitted_databases_commit_without_the_coordinator() {
    let mut player = open("3pc");
    assert_eq!(player.press(ORDER).watch(6.0).status("p1"), "PRECOMMIT");

    player.tap("c", "Crash").watch(10.0);
    assert_eq!(["p1", "p2", "p3"].map(|node| player.status(node)), ["COMMIT"; 3]);
    assert_healthy(player.press("Restart").watch(15.0));
}

#[test]
fn the_fence_rejects_a_late_try() {
    let mut player = open("tcc");
    assert_healthy(player.press(ORDER).watch(4.5).tap_message("try", "Delay by 5").watch(20.0));
    assert_eq!(player.press("Guard › reservation").violations(), ["no-effect-after-its-undoing"]);
}

#[test]
fn a_saga_compensates_a_refused_order() {
    let mut player = open("saga");
    assert_eq!(player.press("Over-limit").watch(3.0).field("p1", "stock"), "50");
    assert_eq!(player.watch(10.0).field("p1", "stock"), "100");
    assert_healthy(&player);
}

#[test]
fn a_message_outlasts_an_outage() {
    for (id, node) in [("outbox", "mq"), ("notify", "b")] {
        let mut player = open(id);
        assert_eq!(revenue(player.tap(node, "Crash").press(ORDER).watch(15.0)), "¥0");
        assert_eq!(revenue(player.press("Restart").watch(20.0)), "¥30", "{player}");
        assert_healthy(&player);
    }
}

#[test]
fn a_check_back_resolves_the_half_message() {
    let mut player = open("mq-transaction");
    assert_eq!(player.press(ORDER).watch(5.0).status("db"), "uncommitted");
    assert_eq!(revenue(player.tap("a1", "Crash").watch(14.0)), "¥30", "{player}");
    assert_eq!(player.press("Mistake › answer").violations(), ["always-in-somebodys-hands"]);
}

#[test]
fn orders_succeed_after_a_refusal_and_a_client_restart() {
    for id in IDS {
        let mut player = open(id);
        player.press("Over-limit").watch(15.0);
        player.tap("cl", "Crash").press("Restart").watch(1.0).press(ORDER).watch(15.0);
        assert!(player.violations().is_empty(), "{player}");

        // A message's receiver cannot roll its sender back.
        let is_atomic = matches!(id, "2pc" | "3pc" | "tcc" | "saga");
        assert_eq!(revenue(&player), if is_atomic { "¥30" } else { "¥30 ≠ ¥1530" });
        assert_eq!(player.unmet().is_empty(), is_atomic, "{player}");
    }
}

#[test]
fn an_order_that_the_client_loses_stays_unanswered() {
    let mut player = open("saga");
    player.press(ORDER).watch(2.0).tap("cl", "Crash").watch(10.0).press("Restart").watch(1.0);
    assert_eq!(player.unmet(), ["every-order-is-answered"]);
}

#[test]
fn crashes_violate_nothing() {
    for id in IDS {
        let mut player = open(id);
        // The timeout rules alone do not tolerate crashes.
        if id == "3pc" {
            player.press("Termination › on");
        }
        assert!(player.play_randomly(2, 8, &["Crash"]).violations().is_empty(), "{player}");
    }
}
