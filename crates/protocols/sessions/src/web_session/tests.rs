//! Tests of each strategy's guarantees and costs, and of the scenarios' fixes.

use super::WebSession;
use super::properties::property::{ANSWERED, KEPT, OUT_IS_OUT, OWN_ONLY, SEES, STAYS};
use super::settings::SERVER_NAMES;
use faultline_check::Verdict;
use faultline_protocol::prelude::*;
use faultline_scenario::catalogue::Catalogue;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_testkit::measured;

static ONLY: &[&dyn Protocol] = &[faultline_testkit::stocked::<WebSession>()];

fn run(link: &str) -> Run {
    let link = Link::read(&format!("1/{link}"), Catalogue(ONLY)).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    Run::of(link.scenario)
}

/// The properties that do not hold, in their order.
fn broken(link: &str) -> Vec<&'static str> {
    let verdicts = run(link).verdicts;
    verdicts.iter().filter(|result| result.verdict != Verdict::Holds).map(|result| result.property.id).collect()
}

#[track_caller]
fn breaks(link: &str, properties: &[&str]) {
    assert_eq!(broken(link), properties, "{link}");
}

const STORAGES: [&str; 6] = ["memory", "all-to-all", "backup", "store-container", "store-above", "token"];

#[test]
fn without_faults_only_in_memory_sessions_need_sticky_routing() {
    for storage in STORAGES {
        for routing in ["cookie", "ip-hash", "round-robin"] {
            let expected: &[&str] = if (storage, routing) == ("memory", "round-robin") { &[STAYS.id] } else { &[] };
            for more in ["", "&log-out=after", "&replication=synchronous", "&revocation=denylist"] {
                breaks(&format!("session?keeping={storage}&routing={routing}{more}"), expected);
            }
        }
    }
}

/// The server crashes between requests, with and without a restart.
#[test]
fn only_in_memory_sessions_are_lost_in_a_server_crash() {
    for storage in STORAGES {
        let expected: &[&str] = if storage == "memory" { &[STAYS.id] } else { &[] };
        for back in ["", "&restart=s1@11s"] {
            breaks(&format!("session?keeping={storage}&crash=s1@8s{back}"), expected);
        }
    }
}

#[test]
fn a_re_replicated_session_survives_a_second_crash() {
    breaks("session?keeping=backup&crash=s1@8s&crash=s2@8s", &[STAYS.id]);
    breaks("session?keeping=backup&crash=s1@8s&crash=s2@9s", &[]);
    assert_eq!(
        measured(&run("session?keeping=backup&crash=s1@8s&crash=s2@8s"), "logins-lost"),
        1,
        "the second user's backup is on the third server"
    );
}

/// Tokens need a denylist for this.
#[test]
fn logout_invalidates_every_session_except_a_token() {
    for storage in STORAGES {
        let expected: &[&str] = if storage == "token" { &[OUT_IS_OUT.id] } else { &[] };
        breaks(&format!("session?keeping={storage}&log-out=after&do=u1@60s:replay"), expected);
    }
    breaks("session?keeping=token&log-out=after&revocation=denylist&do=u1@60s:replay", &[]);
    breaks("session?keeping=token&log-out=after&time-out=10s&do=u1@60s:replay", &[]);
}

#[test]
fn recommended_fixes_work() {
    breaks("session-round-robin?keeping=all-to-all", &[]);
    breaks("session-ip-hash-scale-out?routing=cookie", &[]);
    breaks("session-replicated-late?replication=synchronous", &[]);
    breaks("session-replicated-late?routing=cookie", &[]);
    breaks("session-container-two-tabs?tabs=1", &[]);
    breaks("session-above-two-tabs?tabs-write=the-same", &[SEES.id, KEPT.id]);
    breaks("session-local-copies?local-copy=off", &[]);
    breaks("session-local-copies?routing=cookie", &[]);
    breaks("session-store-restarts?append-only=always", &[ANSWERED.id]);
    // The tab that was still loading gets an error page.
    breaks("session-log-out-while-saving?keeping=store-above", &[ANSWERED.id]);
    breaks("session-changed-in-place?mistake=none", &[]);
    breaks("session-changed-in-place?keeping=store-container", &[]);
    breaks("session-token-log-out?revocation=denylist", &[]);
    breaks("session-token-too-large?item-bytes=100", &[]);
}

#[test]
fn a_key_must_be_published_before_it_signs() {
    let rotated = "&do=s1@10s:rotate-key&do=s2@17s:rotate-key&do=s3@30s:rotate-key";
    breaks(&format!("session-token-key-rotation?faults=none{rotated}"), &[STAYS.id]);
    breaks("session-token-key-rotation", &[]);
    let restarted = "&do=s1@10s:rotate-key&do=s2@10s:rotate-key&do=s3@10s:rotate-key&crash=s1@11s&restart=s1@12s";
    breaks(&format!("session?keeping=token&clicks=4{restarted}"), &[]);
}

#[test]
fn an_ip_change_loses_the_session_under_ip_hash() {
    breaks("session?routing=ip-hash&do=u1@10s:roam", &[STAYS.id]);
    breaks("session?routing=cookie&do=u1@10s:roam", &[]);
}

#[test]
fn an_idle_timeout_is_not_a_violation() {
    for storage in STORAGES {
        let link = format!("session?keeping={storage}&time-out=5s");
        breaks(&link, &[]);
        assert!(measured(&run(&link), "logins-lost") > 0, "{storage}");
    }
    breaks("session?keeping=store-above&jump=r@10s+31min", &[STAYS.id]);
}

#[test]
fn forged_cookies_are_rejected() {
    for storage in STORAGES {
        breaks(&format!("session?keeping={storage}&do=u1@10s:forge"), &[]);
    }
    breaks("session?keeping=token&mistake=no-signature&do=u1@10s:forge", &[OWN_ONLY.id]);
}

/// Concurrent read-modify-write loses an update, unless both requests share one server's in-memory session.
#[test]
fn concurrent_requests_lose_updates_unless_they_share_memory() {
    for (storage, routing, expected) in [
        ("memory", "cookie", &[][..]),
        ("all-to-all", "cookie", &[]),
        ("all-to-all", "round-robin", &[SEES.id, KEPT.id]),
        ("backup", "cookie", &[]),
        ("store-container", "cookie", &[SEES.id, KEPT.id]),
        ("store-above", "cookie", &[SEES.id, KEPT.id]),
        ("token", "cookie", &[SEES.id, KEPT.id]),
    ] {
        breaks(&format!("session?users=1&tabs=2&keeping={storage}&routing={routing}"), expected);
    }
}

#[test]
fn each_strategy_has_the_expected_costs() {
    let of = |storage: &str, id| measured(&run(&format!("session?keeping={storage}")), id);
    // Two sessions, stored once, three times, twice, or not in server memory.
    let replicas: Vec<u64> = STORAGES.iter().map(|storage| of(storage, "sessions-in-memory")).collect();
    assert_eq!(replicas, [2, 6, 4, 0, 0, 0]);
    // A session ID with its name and route, or the whole token.
    let bytes: Vec<u64> = STORAGES.iter().map(|storage| of(storage, "cookie-bytes-most")).collect();
    assert_eq!(bytes[..5], [46; 5]);
    assert!(bytes[5] > 400, "{bytes:?}");
    // Four 1 ms hops and 20 ms of processing, plus a round trip for a backup or for each Redis command.
    let latencies: Vec<u64> = STORAGES.iter().map(|storage| of(storage, "latency")).collect();
    let log_in_and_three = |log_in: u64, click: u64| (log_in + 3 * click) * 1_000 / 4;
    assert_eq!(latencies, [24_000, 24_000, 26_000, log_in_and_three(26, 28), log_in_and_three(28, 32), 24_000,]);
    assert_eq!(of("all-to-all", "between-servers"), 20, "each request is replicated to two peers");
}

fn boxes(run: &Run) -> Vec<Mailbox> {
    let panels = run.scene(run.len() - 1).panels;
    let mailboxes = panels.into_iter().find_map(|panel| match panel {
        Panel::Mailboxes(mailboxes) => Some(mailboxes.boxes),
        _ => None,
    });
    mailboxes.expect("a panel of sessions")
}

#[test]
fn the_panel_shows_where_each_session_is_stored() {
    let locations = |storage: &str| -> Vec<(&'static str, usize)> {
        let run = run(&format!("session?keeping={storage}"));
        boxes(&run).iter().map(|mailbox| (run.topology.name(mailbox.node), mailbox.letters.len())).collect()
    };
    let [s1, s2, s3] = [SERVER_NAMES[0], SERVER_NAMES[1], SERVER_NAMES[2]];
    assert_eq!(locations("memory"), [(s1, 1), (s2, 1), (s3, 0)]);
    assert_eq!(locations("all-to-all"), [(s1, 2), (s2, 2), (s3, 2)]);
    assert_eq!(locations("backup"), [(s1, 1), (s2, 2), (s3, 1)]);
    assert_eq!(locations("store-above"), [("r", 2)]);
    assert_eq!(locations("token"), [("u1", 1), ("u2", 1)]);
    let backup = boxes(&run("session?keeping=backup"));
    assert_eq!(backup[0].letters[0].state.en, "User 1, 3 items, primary");
    assert_eq!(backup[1].letters[0].state.zh, "用户 1，3 件商品，备份");
}
