//! Tests of each strategy's guarantees, the share of rows moved, and Redis rules against `tests/vectors/data`.

use super::comparison::COMPARISON;
use super::properties::property::{NO_STEP_BACK, ONE_WRITER, ROWS_INTACT, STAYS_DELETED};
use super::slots::{Route, Slot, hashed_part, slot};
use crate::tests::run;
use faultline_protocol::prelude::*;
use faultline_testkit::{holds, measured, table};

const SAFETY: [PropertySpec; 4] = [ROWS_INTACT, STAYS_DELETED, ONE_WRITER, NO_STEP_BACK];

#[test]
fn correct_strategies_are_safe_under_faults() {
    for strategy in ["log", "log&back=with-log", "stop", "slots"] {
        for seed in 0..12_u64 {
            let node = ["m", "s1", "s3", "c1"][seed as usize % 4];
            let at = 3 + 9 * seed;
            let run = run(&format!(
                "1/resharding?strategy={strategy}&shards=2&rows=8&batch=3&work=steady&requests=14&latency-model=uniform&\
                 seed={seed}&power={node}@{at}ms&restart={node}@{}ms&pause=s2@{}ms+15ms",
                at + 4,
                100 - 7 * seed
            ));
            assert!(SAFETY.iter().all(|spec| holds(&run, *spec)), "{strategy}, seed {seed}");
            assert!(measured(&run, "move-time") > 0, "{strategy}, seed {seed}: the migration must finish");
        }
    }
}

#[test]
fn share_moved_matches_the_closed_form() {
    for (how, share, tolerance) in [
        ("placement=modulo", 80, 0),
        ("added=4", 50, 0),
        ("added=2", 67, 0),
        ("placement=ring", 20, 3),
        ("strategy=slots", 20, 3),
    ] {
        let run = run(&format!("1/resharding?rows=1200&{how}"));
        assert_eq!(measured(&run, "share-expected"), share, "{how}");
        assert!(measured(&run, "share-moved").abs_diff(share) <= tolerance && holds(&run, ROWS_INTACT), "{how}");
    }
}

#[test]
fn write_downtime_equals_the_lag_up_to_the_timeout() {
    for (lag, millis) in [("5ms", 5), ("20s", 20_000), ("40s", 30_000)] {
        let run = run(&format!("1/resharding-lag?lag={lag}"));
        assert!((millis..millis + 10).contains(&(measured(&run, "writes-stopped") / 1_000)), "{lag}");
        assert!(SAFETY.iter().all(|spec| holds(&run, *spec)), "{lag}");
    }
}

#[test]
fn treating_ask_as_moved_costs_redirects() {
    let redirections = |on_ask| measured(&run(&format!("1/resharding-ask-as-moved?on-ask={on_ask}")), "redirections");
    assert_eq!(["once", "remember"].map(redirections), [3, 5]);
}

#[test]
fn two_way_verification_finds_a_resurrected_row() {
    assert!(holds(&run("1/resharding-compared?check=both-ways"), STAYS_DELETED));
    assert!(holds(&run("1/resharding-paid-while-copied?check=old-rows"), ROWS_INTACT));
}

#[test]
fn queries_cost_what_the_scenarios_say() {
    for (link, id, value) in [
        ("ask-all-shards", "shards-asked", 4),
        ("ask-all-shards?shard-key=seller", "shards-asked", 1),
        ("deep-page", "rows-sent", 800),
        ("deep-page?rows=80000&page=1000", "rows-sent", 80_000),
        ("hot-seller", "fullest-shard", 55),
        ("hot-seller?shard-key=id", "fullest-shard", 25),
        ("hash-tag", "rows-sent", 2),
        ("hash-tag?shard-key=id", "rows-sent", 0),
        ("hash-tag?shard-key=shop&work=count", "fullest-shard", 100),
    ] {
        assert_eq!(measured(&run(&format!("1/resharding-{link}")), id), value, "{link}");
    }
}

#[test]
fn same_modulus_at_both_levels_leaves_tables_empty() {
    for [shards, tables, all, _, by_id, by_quotient] in
        table(include_str!("../../../../../tests/vectors/data/two_level_sharding.csv"))
    {
        let link = format!("1/resharding?added=0&work=count&shards={shards}&tables={tables}&rows={all}");
        let used = |by| measured(&run(&format!("{link}&table-by={by}")), "tables-used").to_string();
        assert_eq!([used("id"), used("quotient")], [by_id, by_quotient]);
    }
}

#[test]
fn keys_have_the_slots_that_redis_gives_them() {
    for [key, part, expected, _] in table(include_str!("../../../../../tests/vectors/data/redis_slots.csv")) {
        assert_eq!((hashed_part(&key), slot(&key).to_string()), (part.as_str(), expected));
    }
}

#[test]
fn migrating_slots_are_routed_as_redis_specifies() {
    let a = 0;
    let b = 1;
    for line in table(include_str!("../../../../../tests/vectors/data/redis_slot_migration.csv")) {
        let [_, state, has_key, is_asking, reply, _, _] = line.each_ref().map(String::as_str);
        let slot = match state {
            "stable" => Slot::Own,
            "migrating to B" => Slot::MigratingTo(b),
            "importing from A" => Slot::ImportingFrom(a),
            "was migrated to B" => Slot::At(b),
            _ => Slot::At(a),
        };
        let expected = match reply {
            "ASK slot B" => Route::Ask(b),
            "MOVED slot B" => Route::Moved(b),
            "MOVED slot A" | "MOVED slot owner" => Route::Moved(a),
            _ => Route::Serve,
        };
        assert_eq!(slot.route(has_key == "yes", is_asking == "yes"), expected, "{line:?}");
    }
}

#[test]
fn comparison_advice_matches_its_measures() {
    let [quiet, busy] = [0, 1].map(|trial| &COMPARISON.trials[trial].loads[0]);
    for strategy in COMPARISON.strategies {
        let name = &strategy.name.en;
        let quiet = run(&strategy.under(quiet));
        let is_modulo = !name.contains("ring") && !name.contains("slots");
        assert!(measured(&quiet, "share-moved").abs_diff(if is_modulo { 80 } else { 20 }) <= 3, "{name}");
        let stopped = measured(&quiet, "writes-stopped");
        assert!(if name.contains("Stop") { stopped >= 8_000_000 } else { stopped < 20_000 }, "{name}");
        let mut runs = (1..=6).map(|seed| run(&format!("{}&seed={seed}", strategy.under(busy))));
        if name.contains("Dual writes") {
            assert!(runs.any(|run| !holds(&run, STAYS_DELETED)), "{name}")
        } else {
            assert!(runs.all(|run| SAFETY.iter().all(|spec| holds(&run, *spec))), "{name}")
        }
    }
}

#[test]
fn the_map_shows_what_moves_and_what_is_stale() {
    let run = run("1/resharding-paid-while-copied");
    let rows_at = |micros| {
        let scene = run.scene(run.trace.event_at(Instant::from_micros(micros)));
        let [Panel::Shards(map)] = &scene.panels[..] else { panic!("one map") };
        map.shards.iter().map(|shard| shard.rows.clone()).collect::<Vec<_>>()
    };
    let leaves = RowState::WillMove(run.topology.named("s2").unwrap());
    let stays = RowState::Stays;
    let old = vec![(1, leaves), (2, stays), (3, leaves), (4, stays)];
    assert_eq!(rows_at(25_000), [old, vec![(1, RowState::Stale), (3, RowState::Copied)]]);
    assert_eq!(rows_at(100_000), [[(2, stays), (4, stays)], [(1, RowState::Stale), (3, RowState::Moved)]]);
}

#[test]
fn the_map_marks_a_row_stale_after_a_write_to_its_former_owner() {
    let run = run("1/resharding-mistake-unchecked");
    let scene = run.scene(run.trace.event_at(Instant::from_micros(500_000)));
    let [Panel::Shards(map)] = &scene.panels[..] else { panic!("one map") };
    assert_eq!(map.shards[1].rows, [(1, RowState::Stale), (3, RowState::Moved)]);
}
