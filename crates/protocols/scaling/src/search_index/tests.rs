//! Tests of version checks against `tests/vectors/data`, fault tolerance and refresh cost.

use super::properties::property::*;
use super::shard::{Condition, Content, Operation, Shard, Stamp};
use crate::tests::scenario;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_testkit::{holds, measured, table};

fn run(link: &str) -> Run {
    Run::of(scenario(&format!("1/search-index{link}")))
}

fn numbers(text: &str) -> Vec<u32> {
    text.split(|letter: char| !letter.is_ascii_digit()).filter_map(|digits| digits.parse().ok()).collect()
}

#[test]
fn versions_are_accepted_as_in_elasticsearch() {
    for line in table(include_str!("../../../../../tests/vectors/data/elasticsearch_versions.csv")) {
        let [kind, stored, incoming, outcome, new_version, _] = line.each_ref().map(String::as_str);
        let mut shard = Shard::default();
        let start = WallTime::from_micros(0);
        let content = if stored.starts_with("deleted") { Content::Deleted(start) } else { Content::Marked };
        match numbers(stored)[..] {
            [] => {}
            [sequence, term] if stored.starts_with("seq") => {
                shard.apply(Operation { id: 1, stamp: Stamp { term, sequence }, version: 1, content });
            }
            [version, ..] => shard.apply(Operation { id: 1, stamp: Stamp::default(), version, content }),
        }
        let condition = match (kind, &numbers(incoming)[..]) {
            ("internal", []) => Condition::None,
            ("internal", &[version]) => Condition::Internal(version),
            ("external", &[version]) => Condition::External(version),
            ("external_gte", &[version]) => Condition::ExternalGte(version),
            (_, &[sequence, term]) => Condition::Unchanged(Stamp { term, sequence }),
            _ => panic!("{line:?}"),
        };
        let now = start.after(Span::seconds(if stored.contains("more than") { 61 } else { 59 }));
        let version = shard.next_version(1, condition, now, Span::seconds(60));
        assert_eq!(version.is_some(), outcome.starts_with("accepted"), "{line:?}");
        assert!(new_version.parse().ok().is_none_or(|expected| version == Some(expected)), "{line:?}");
    }
}

#[test]
fn recommended_fixes_restore_the_property() {
    for (link, spec) in [
        ("-saved-not-found?refresh=wait-for", FINDS),
        ("-saved-not-found?refresh=true", FINDS),
        ("-list-and-page?list=rows", FINDS),
        ("-crash-between-writes?strategy=outbox", AGREES),
        ("-down-for-a-minute?strategy=log", AGREES),
        ("-rolled-back?strategy=two-writes", COMMITTED),
        ("-rolled-back?do=app@10s:reconcile", AGREES),
        ("-past-the-outbox?strategy=log", AGREES),
        ("-overtaken?versions=external", AGREES),
        ("-deleted-comes-back?removal=mark", STAYS_DELETED),
        ("-deleted-comes-back?delay=f:index.1:es+50s", STAYS_DELETED),
        ("-dirty-read?strategy=log", AGREES),
        ("-async-translog?translog=request", KEPT),
    ] {
        assert!(holds(&run(link), spec), "{link}");
    }
}

#[test]
fn documented_pitfalls_violate_the_property() {
    for (link, spec) in [
        ("-saved-not-found?refresh=off", AGREES),
        ("-list-and-page?refresh=wait-for", FINDS),
        ("-rebuild?versions=none", AGREES),
        ("-category-renamed?versions=external", AGREES),
    ] {
        assert!(!holds(&run(link), spec), "{link}");
    }
}

#[test]
fn fifty_writes_in_a_second_make_fifty_segments_or_one() {
    for (refresh, segments) in [("true", 50), ("interval", 1), ("wait-for", 1)] {
        assert_eq!(
            measured(&run(&format!("-refresh-every-write?products=50&refresh={refresh}")), "segments"),
            segments
        );
    }
}

#[test]
fn a_renamed_category_is_one_write_for_each_product() {
    assert_eq!(measured(&run("-category-renamed?products=20"), "index-writes"), 20);
}

#[test]
fn the_index_catches_up_after_any_restart() {
    for node in ["app", "db", "f", "es"] {
        for fault in ["crash", "power"] {
            // Before, within and after each commit and each write to the index.
            for micros in [50_000, 101_200, 110_000, 152_000, 152_700, 153_500, 167_700, 169_200, 500_000] {
                for down in [100, 5_000_000] {
                    let link = format!(
                        "?plan=two-changes&until=300s&{fault}={node}@{micros}us&restart={node}@{}us",
                        micros + down
                    );
                    assert!(holds(&run(&link), AGREES), "{link}");
                }
            }
        }
    }
}

#[test]
fn cdc_with_a_replica_is_safe_under_faults() {
    for seed in 0..60 {
        let plan = ["two-changes", "delete", "burst"][seed % 3];
        let node = ["f", "es", "es2", "db", "m"][seed % 5];
        let crash_at = 100 + seed * 7 % 120;
        let partition_at = 130 + seed * 11 % 90;
        let promote_at = 140 + seed * 97 % 900;
        let link = format!(
            "?seed={seed}&until=300s&plan={plan}&products=3&workers=4&replicas=1&latency-model=uniform\
             &power={node}@{crash_at}ms&restart={node}@{}ms&partition=es/es2,m@{partition_at}ms+2s&do=m@{promote_at}ms:failover",
            crash_at + 700,
        );
        let run = run(&link);
        for spec in [AGREES, COMMITTED, KEPT] {
            assert!(holds(&run, spec), "{link}: {spec}");
        }
    }
}
