//! Tests against published tables and figures, and under faults.

use super::disk::{DiskChange, Record};
use super::measures::lost;
use super::message::Message;
use super::properties::property::{CONVERGED, FRESH, KEPT, NO_HINTS};
use super::versions::Cell;
use crate::components::register::calls::{Reply, calls};
use crate::components::register::properties::LINEARIZABLE;
use crate::tests::run;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_sim::random::{draw, one_of};
use faultline_sim::trace::Ending;
use faultline_testkit::{holds, measure, table};

/// Skips the two rows about TTLs, which are not modelled.
#[test]
fn cells_are_reconciled_as_in_cassandra() {
    let value =
        |word: &str| word.split([' ', ':']).next().filter(|word| word.len() == 1).map(|word| word.as_bytes()[0].into());
    let cell = |text: &str| {
        let (content, stamp) = text.split_once(" at ").unwrap();
        Cell {
            stamp: WallTime::from_micros(stamp.parse().unwrap()),
            value: content.strip_prefix("value ").and_then(value),
        }
    };
    let mut rows = table::<4>(include_str!("../../../../../tests/vectors/data/cassandra_reconcile.csv"));
    rows.retain(|[left, ..]| !left.starts_with("expiring"));
    assert_eq!(rows.len(), 5);
    for [left, right, wins, _] in &rows {
        assert_eq!(cell(left).reconcile(cell(right)).value, value(wins), "{left}, {right}");
        assert_eq!(cell(left).reconcile(cell(right)), cell(right).reconcile(cell(left)));
    }
}

/// A non-replica coordinator writes without the last replicas, then reads without the first, which minimises the
/// overlap. Level ANY is a sloppy write with W = 1, with the coordinator as the fallback.
#[test]
fn consistency_levels_overlap_and_tolerate_failures_as_in_cassandra() {
    let count = |level: &str| match level {
        "ANY" | "ONE" => 1,
        "TWO" | "QUORUM" => 2,
        _ => 3,
    };
    let partition = |replicas: &[&str], when| match replicas {
        [] => String::new(),
        _ => format!("&partition=s4/{}@{when}+190ms", replicas.join(",")),
    };
    for row in table(include_str!("../../../../../tests/vectors/data/cassandra_one_datacenter.csv")) {
        let [write, read, overlaps, write_tolerates, read_tolerates] = row.each_ref().map(String::as_str);
        let write_tolerates: usize = write_tolerates[..1].parse().unwrap();
        let read_tolerates: usize = read_tolerates.parse().unwrap();
        let replies = |is_any: bool, unwritten: usize, unread: usize| {
            let w = count(write);
            let r = count(read);
            let quorum = if is_any { "sloppy" } else { "strict" };
            let all = ["s1", "s2", "s3"];
            let partitions = partition(&all[3 - unwritten..], "5ms") + &partition(&all[..unread], "200ms");
            let link = format!(
                "1/quorum-store?clients=staleness&requests=1&wait=200ms&w={w}&r={r}&quorum={quorum}{partitions}"
            );
            calls::<Message>(&run(&link).trace).into_iter().map(|call| call.ended.unwrap().1).collect::<Vec<_>>()
        };
        let found = if overlaps == "yes" { vec![1] } else { Vec::new() };
        assert_eq!(
            replies(write == "ANY", write_tolerates, read_tolerates),
            [Reply::Done, Reply::Found(found)],
            "{row:?}"
        );
        assert_eq!(replies(false, 0, read_tolerates + 1)[1], Reply::Error, "{row:?}");
        assert!(write == "ANY" || replies(false, write_tolerates + 1, 0)[0] == Reply::Error, "{row:?}");
    }
}

/// The tolerance is three standard errors, plus two thousandths for rounding: 3.5 points at 43.9%.
#[test]
fn the_share_of_fresh_reads_is_the_published_one() {
    for (delays, wait, reads, published) in [
        ("linkedin-disk", "0ms", 2_000, 439),
        ("linkedin-ssd", "0ms", 1_000, 974),
        ("yammer", "0ms", 1_000, 893),
        ("linkedin-disk", "45.5ms", 500, 999),
    ] {
        let run = run(&format!("1/quorum-store-how-stale?delays={delays}&wait={wait}&requests={reads}"));
        assert_eq!(measure(&run, "fresh-published").value, Some(published));
        let measured = measure(&run, "fresh").value.unwrap();
        let tolerance = (9 * published * (1_000 - published) / reads).isqrt() + 2;
        assert!(measured.abs_diff(published) <= tolerance, "{delays}, {wait}: {measured} in a thousand");
    }
}

#[test]
fn the_published_figure_needs_matching_settings() {
    for other in ["w=2", "n=4", "wait=1ms", "hint-window=1s", "crash=s1@1s"] {
        let run = run(&format!("1/quorum-store-how-stale?requests=2&{other}"));
        assert!(run.measures().iter().all(|measure| measure.id != "fresh-published"), "{other}");
    }
}

#[test]
fn overlapping_quorums_satisfy_all_properties_under_faults() {
    for seed in 0..40 {
        let any = |purpose, choices| one_of(draw(seed, purpose, &[]), choices);
        let down = any("down", 3) + 1;
        let isolated = any("alone", 3);
        let at = any("at", 150);
        let partition = ["s1/s2,s3", "s2/s1,s3", "s3/s1,s2"][isolated as usize];
        let conflicts = ["last-write", "siblings"][seed as usize % 2];
        let stop = ["crash", "power"][any("stop", 2) as usize];
        let link = format!(
            "1/quorum-store?seed={seed}&clients=load&requests=14&latency-model=long-tailed&conflicts={conflicts}\
             &repair-every=3s&until=20s&{stop}=s{down}@{at}ms&restart=s{down}@{}ms&partition={partition}@{}ms+60ms",
            at + 30,
            any("cut", 150),
        );
        let run = run(&link);
        assert_eq!(run.ending, Ending::Horizon, "{link}");
        let linearizable = (conflicts == "last-write").then_some(LINEARIZABLE);
        for property in [FRESH, KEPT, CONVERGED, NO_HINTS].into_iter().chain(linearizable) {
            assert!(holds(&run, property), "{link}: {property}");
        }
        assert_eq!(lost(&run.trace), [0; 0], "{link}");
    }
}

#[test]
fn lost_writes_are_identified() {
    for (id, values) in
        [("cart", &[1][..]), ("clock-ahead", &[2]), ("stand-ins-die", &[1]), ("siblings", &[]), ("zombie", &[])]
    {
        assert_eq!(lost(&run(&format!("1/quorum-store-{id}")).trace), values, "{id}");
    }
}

#[test]
fn no_write_is_acknowledged_after_disk_loss_during_an_fsync() {
    let Run { trace, .. } = run("1/quorum-store?clients=two-writers&wait=0.2ms&do=s3@before:write:stored:lose-disk");
    let is_emptied = |kind| match kind {
        StepKind::Durable(record) => {
            matches!(trace.local(record).payload.get(), Some(Record { change: DiskChange::Emptied, .. }))
        }
        _ => false,
    };
    let emptied = trace.steps.iter().position(|step| is_emptied(step.kind)).unwrap();
    let afterwards = trace.steps[emptied..].iter().filter(|step| step.node == trace.steps[emptied].node);
    for step in afterwards {
        assert!(!matches!(step.kind, StepKind::Send(message) if trace.message(message).name.kind == "ack"));
    }
}
