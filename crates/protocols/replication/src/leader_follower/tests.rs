//! Tests of each replication mode's guarantees (against `tests/vectors/data`), of failover, and of read scaling.

use super::measures::lost;
use super::message::Message;
use super::properties::property::*;
use crate::components::register::calls::{Call, Reply, calls};
use crate::components::register::properties::READ_YOUR_WRITES;
use crate::tests::scenario;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_sim::trace::Ending;
use faultline_testkit::{holds, measured, table};

fn run(link: &str) -> Run {
    Run::of(scenario(&format!("1/leader-follower{link}")))
}

/// Whether the read that follows the write returns its value.
fn is_read(link: &str) -> bool {
    let Call { ended, .. } = &calls::<Message>(&run(link).trace)[1];
    let Some((_, Reply::Found(values))) = ended else { panic!("{link}: {ended:?}") };
    values == &[1]
}

/// The modelled rows of the table, identified by a prefix of their setting.
const MODELLED: [(&str, &str, &str); 6] = [
    ("MySQL", "asynchronous", "strategy=async"),
    ("MySQL", "semi-sync, AFTER_SYNC", "strategy=after-sync"),
    ("MySQL", "semi-sync, AFTER_COMMIT", "strategy=after-commit"),
    ("PostgreSQL", "remote_write", "strategy=after-sync&unconfirmed=wait&mistake=received-before-fsync"),
    ("PostgreSQL", "on", "strategy=after-sync&unconfirmed=wait"),
    ("PostgreSQL", "remote_apply", "strategy=applied&unconfirmed=wait"),
];

#[test]
fn replication_modes_match_the_documented_guarantees() {
    let rows = table::<9>(include_str!("../../../../../tests/vectors/data/replication_guarantees.csv"));
    for (system, setting, mode) in MODELLED {
        let row = rows.iter().find(|row| row[0] == system && row[1].starts_with(setting)).expect("a row");
        let [_, _, _, power_loss, failover, replica_read, seen_before, replica_down, _] = row;
        let link = |rest: &str| format!("?{mode}&followers=1&timeout=30s&fsync=5ms&{rest}");

        let restarted = link("clients=read-later&reads=leader&power=s1@after:done.1:c1&restart=s1@1s");
        assert_eq!(is_read(&restarted), power_loss.starts_with("kept"), "{setting}");

        let fails_over = link("clients=read-later&failover=fenced&crash=s1@after:done.1:c1");
        assert_eq!(is_read(&fails_over), failover.starts_with("kept"), "{setting}");
        let done = calls::<Message>(&run(&fails_over).trace)[0].answered().expect("done").as_micros();
        let with_replica = |fault: &str| is_read(&format!("{fails_over}&{fault}=s2@{done}us&restart=s2@1s"));
        assert_eq!(with_replica("crash"), failover.starts_with("kept"), "{setting}");
        assert_eq!(with_replica("power"), failover.starts_with("kept") && !failover.contains("not if"), "{setting}");

        assert_eq!(is_read(&link("clients=insert&apply=200ms")), replica_read == "yes", "{setting}");
        assert_eq!(is_read(&link("clients=witness&delay=s1:log.1:s2+50ms")), seen_before == "yes", "{setting}");

        let alone = calls::<Message>(&run(&link("clients=two-writes&crash=s2@5ms")).trace);
        let seconds = |call: &Call| Some(call.answered()?.since(call.called).as_micros() / 1_000_000);
        let expected = match replica_down.as_str() {
            "nothing changes" => [Some(0), Some(0)],
            "commits wait for ever" => [None, None],
            text if text.starts_with("after 10 s") || text == "as above" => [Some(10), Some(0)],
            text => panic!("{text}"),
        };
        assert_eq!(alone.iter().map(seconds).collect::<Vec<_>>(), expected, "{setting}");
    }
}

#[test]
fn semi_sync_resumes_once_a_replica_catches_up() {
    let link = "?strategy=after-sync&clients=edit&followers=1&wait-limit=50ms&crash=s2@5ms";
    let second_write = |link: &str| {
        let call = &calls::<Message>(&run(link).trace)[1];
        call.answered().expect("done").since(call.called)
    };
    assert_eq!(second_write(link), Span::micros(2_500));
    assert_eq!(second_write(&format!("{link}&restart=s2@200ms")), Span::millis(5));
}

/// A failover, the old primary's return and one more fault, at times derived from the seed.
fn faults(seed: u64) -> String {
    let first = 20 + seed * 7 % 60;
    let second = 150 + seed * 13 % 130;
    let node = 1 + seed % 3;
    let first = match seed % 4 {
        0 => format!("power=s1@{first}ms&restart=s1@{}ms", first + 70),
        1 => format!("pause=s1@{first}ms+90ms"),
        2 => format!("partition=c1,s1/c2,s2,s3,m@{first}ms+110ms"),
        _ => format!("partition=s1/m@{first}ms+80ms"),
    };
    let second = match seed % 5 {
        0 => format!("crash=m@{second}ms&restart=m@{}ms", second + 20),
        1 | 2 => format!("power=s{node}@{second}ms&restart=s{node}@{}ms", second + 60),
        _ => format!("pause=s{node}@{second}ms+70ms"),
    };
    format!(
        "seed={seed}&clients=load&requests=24&timeout=30ms&latency-model=long-tailed&failover-after=45ms&until=2s&\
         {first}&{second}"
    )
}

#[test]
fn semi_sync_with_fencing_and_primary_reads_is_linearizable() {
    let mut failovers = 0;
    for seed in 1..=30 {
        let link = format!("?strategy=after-sync&unconfirmed=wait&reads=leader&failover=fenced&{}", faults(seed));
        let run = run(&link);
        for spec in [LINEARIZABLE, WRITES_KEPT, ONE_LEADER, COPIES_EQUAL] {
            assert!(holds(&run, spec), "{spec}: {link}");
        }
        assert_eq!((run.ending, lost(&run.trace)), (Ending::Horizon, Vec::new()), "{link}");
        failovers += u32::from(run.trace.messages.iter().any(|message| message.name.kind == "promote"));
    }
    assert!(failovers >= 25, "{failovers}");
}

#[test]
fn waiting_for_the_position_keeps_both_session_guarantees_under_lag() {
    let link = |reads, seed| {
        format!(
            "?reads={reads}&seed={seed}&clients=load&requests=16&apply=25ms&read-wait=40ms&latency-model=long-tailed"
        )
    };
    for seed in 1..=10 {
        let run = run(&link("wait", seed));
        assert!(holds(&run, READ_YOUR_WRITES) && holds(&run, MONOTONIC_READS), "{seed}");
    }
    assert!(!holds(&run(&link("any", 1)), READ_YOUR_WRITES));
}

#[test]
fn lost_lists_the_acknowledged_writes_missing_from_the_new_primary() {
    assert_eq!(lost(&run("-split-brain").trace), [1, 3]);
    assert_eq!(lost(&run("-fenced").trace), [1]);
    assert_eq!(lost(&run("-mistake-received-before-fsync").trace), [1]);
    assert!(lost(&run("-after-commit").trace).is_empty());
}

#[test]
fn an_old_primary_rejoins_after_a_partition_that_breaks_its_connections() {
    assert!(holds(&run("-split-brain?partition=c1,s1/c2,s2,m@500ms+50s&until=5min"), COPIES_EQUAL));
}

#[test]
fn narration_qualifies_a_server_whose_role_has_changed() {
    let run = run("-split-brain");
    assert_eq!(run.scene(22).narration.en, "Replica becomes the new primary, with an empty log");
    assert_eq!(
        run.scene(43).narration,
        Text::new(
            "Primary (demoted) truncates the writes that Replica (promoted) doesn't have: 1, 3",
            "主库（已降级）截断日志，丢弃从库（已升主）上没有的写入：1、3"
        )
    );
}

#[test]
fn a_crash_long_after_the_last_request_still_leads_to_a_failover() {
    let late = "-semi-sync?clients=two-writes&timeout=2s&partition=s1/s2@5ms&pause=c1@1s+10s&crash=s1@12s&until=20s";
    assert!(!holds(&run(late), WRITES_KEPT));
    assert!(!holds(&run("?followers=1&failover=fenced&partition=s1/s2@5ms&crash=s1@100s"), WRITES_KEPT));
}

/// MySQL acknowledges every write at once after it has fallen back, however short the client's timeout is.
#[test]
fn a_client_timeout_below_the_semi_sync_timeout_does_not_prevent_a_loss() {
    let link = "?strategy=after-sync&clients=read-later&followers=1&failover=fenced&timeout=2s&partition=s1/s2@5ms&crash=s1@12s";
    assert_eq!(lost(&run(link).trace), [2]);
    assert!(holds(&run(&format!("{link}&unconfirmed=wait")), WRITES_KEPT));
}

#[test]
fn a_replica_reconnects_after_any_outage() {
    assert!(holds(&run("?followers=1&partition=s1/s2@5ms+20min&until=30min"), COPIES_EQUAL));
}

/// With a write ratio w, n replicas serve 1 / (service × (w + (1 − w) / n)) requests per second.
#[test]
fn replicas_scale_reads_but_not_writes() {
    for (followers, expected) in [(1, 100), (2, 154), (4, 211), (8, 258)] {
        let served = measured(&run(&format!("-more-followers?followers={followers}")), "served-per-second");
        assert!(served.abs_diff(expected) * 10 <= expected, "{followers}: {served}");
    }
}

#[test]
fn replication_lag_lasts_as_long_as_a_lock_or_a_large_transaction() {
    assert_eq!(measured(&run("-report"), "lag"), 5_005_000 - 11_000);
    assert_eq!(measured(&run("-large-transaction"), "lag"), 1_002_000);
}
