//! Narration describes what really happens, even when a node is wrong about it.

use crate::catalogue::run;
use faultline_check::measure::Extent;

#[test]
fn raft_narration_follows_the_disks_not_the_leaders_view() {
    for (link, event, words) in [
        ("1/raft-write", 35, "A majority"),
        ("1/raft-mistake-confirms-all", 16, "too few have it on disk"),
        ("1/raft-mistake-answer-before-fsync", 22, "too few have it on disk"),
        ("1/raft-mistake-half-is-enough", 13, "wrongly treats 2 votes as a majority"),
        ("1/raft-mistake-older-terms-counted", 135, "from an older term"),
        ("1/raft-members-joint", 123, "has been removed from the cluster"),
        ("1/raft?do=s1@350ms:hand-over.2&crash=s2@349ms", 54, "is transferring leadership"),
    ] {
        let narration = run(link).scene(event).narration.en;
        assert!(narration.contains(words), "{link}: {narration}");
    }
}

#[test]
fn leadership_is_not_transferred_to_a_removed_server() {
    let run = run("1/raft?servers=4&do=s1@300ms:members.1.3&do=s1@301ms:hand-over.4&commands=0&until=2s");
    assert!(run.scenes_in_words().any(|scene| scene.narration.en.contains("becomes leader for term 1")));
    assert!(!run.scenes_in_words().any(|scene| scene.narration.en.contains("becomes leader for term 2")));
}

#[test]
fn an_idle_lock_has_no_unbounded_metric() {
    assert!(run("1/redis-lock-calm").measures().iter().all(|measure| measure.extent != Extent::ForEver));
}

#[test]
fn a_crash_after_a_send_says_whether_the_message_survives() {
    for (link, en, zh) in [
        (
            "1/idempotent-request?strategy=row-first&crash=s1@after:insert.1:db",
            "Its connection to Database breaks, so “insert” is lost in flight",
            "该节点与数据库的连接随之断开",
        ),
        (
            "1/leader-follower?crash=s1@after:done.1:c1",
            "Its “OK” to Client is a datagram, so it still arrives",
            "是数据报，仍会送达客户端",
        ),
    ] {
        let narration: Vec<_> = run(link).scenes_in_words().map(|scene| scene.narration).collect();
        assert!(
            narration.iter().any(|narration| narration.en.ends_with(en) && narration.zh.contains(zh)),
            "{link}: {narration:#?}"
        );
    }
}

#[test]
fn only_a_disk_fault_loses_a_record_of_two_phase_commit() {
    for node in ["c", "p1"] {
        for time in 1..16 {
            let link = format!("1/2pc?participants=2&crash={node}@{time}ms");
            assert!(run(&link).scenes().all(|scene| !scene.narration.en.contains("no record")), "{link}");
            assert!(run(&link).scenes().all(|scene| !scene.narration.en.contains("loses the prepared")), "{link}");
        }
    }
}
