//! Plays the family's sandboxes.

use crate::tests::FAMILY;
use faultline_testkit::Player;

const LOGS: [&str; 2] = ["1/raft-sandbox", "1/multi-paxos-sandbox"];

fn leaders(player: &Player) -> Vec<&'static str> {
    let nodes = player.run.topology.nodes.iter().map(|node| node.name);
    nodes.filter(|node| player.status(node) == "Leader").collect()
}

#[test]
fn one_click_elects_a_new_leader_that_keeps_the_counter() {
    for (link, wait) in LOGS.into_iter().zip([0.0, 2.0]) {
        let mut player = Player::open(FAMILY, link);
        assert_eq!((leaders(&player), player.status("c1")), (vec!["s1"], "Got 1".to_owned()));

        player.watch(wait).press("Crash the leader").watch(8.0);
        assert_eq!(leaders(&player).len(), 1, "{player}");

        player.press("Send a request").watch(14.0);
        assert_eq!(player.status("c1"), "Got 2", "{player}");
    }
}

#[test]
fn an_early_timeout_deposes_the_leader() {
    for link in LOGS {
        let mut player = Player::open(FAMILY, link);
        player.press("Time out now › Server 3").watch(4.0);
        assert_eq!((leaders(&player), player.violations()), (vec!["s3"], vec![]), "{player}");
    }
}

#[test]
fn pre_vote_protects_the_leader() {
    let mut player = Player::open(FAMILY, "1/raft-sandbox");
    player.press("PreVote › on").press("Time out now › Server 3").watch(6.0);
    assert_eq!(leaders(&player), ["s1"], "{player}");
}

#[test]
fn a_restarted_clients_request_is_not_taken_for_a_retry() {
    for link in LOGS {
        let mut player = Player::open(FAMILY, link);
        player.tap("c1", "Crash").tap("c1", "Restart").press("Send a request").watch(6.0);
        assert_eq!((player.status("c1"), player.violations()), ("Got 2".to_owned(), vec![]), "{player}");
    }
}

#[test]
fn proposers_duel_until_the_user_stops_and_then_agree() {
    let mut player = Player::open(FAMILY, "1/paxos-sandbox");
    for button in ["Propose X", "Propose Y", "Time out, retry X", "Time out, retry Y"] {
        player.press(button).watch(1.2);
        assert_eq!(player.field("a1", "accepted"), "", "{player}");
    }

    player.watch(30.0);
    assert_eq!([player.status("p1"), player.status("p2")], ["Learned Y"; 2], "{player}");
    assert!(player.violations().is_empty(), "{player}");
}

#[test]
fn random_play_is_safe() {
    for link in LOGS.into_iter().chain(["1/paxos-sandbox"]) {
        let mut player = Player::open(FAMILY, link);
        player.play_randomly(0, 6, &["Crash", "Pause", "Isolate"]);
        assert!(player.violations().is_empty(), "{:?} in {player}", player.violations());
    }
}
