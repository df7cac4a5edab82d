//! Tests of the predictions, the Bloom filter against `tests/vectors/data`, and the strategies against faults.

use super::bloom::Bloom;
use super::closed_forms::{ONE, lru_hits};
use super::properties::property::{DATABASE_COPES, NEVER_DENIED, ONE_LOAD, ONE_PER_PROCESS, RECOVERS};
use crate::tests::{FAMILY, run, scenario};
use faultline_scenario::run::Run;
use faultline_testkit::{Player, holds, measured, table};

fn share(parts: u128) -> f64 {
    parts as f64 / ONE as f64
}

#[test]
fn filter_sizes_and_false_positive_rates_match_published_values() {
    for row in table::<9>(include_str!("../../../../../tests/vectors/data/bloom.csv")) {
        let [wanted, _, hashes, _, bits, errors @ ..] = row.map(|field| field.parse::<f64>().unwrap());
        let filter = Bloom::new(1_000_000, (wanted * 1e6).round() as u32);
        assert_eq!((filter.bits, filter.hashes), (bits as u64, hashes as u32), "{wanted}");
        for (items, error) in [1_000_000, 1_500_000, 2_000_000, 3_000_000].into_iter().zip(errors) {
            assert!((share(filter.false_positives(items)) - error).abs() < 1e-5, "{wanted}, {items}");
        }
    }
}

#[test]
fn a_filter_has_no_false_negatives_and_the_predicted_false_positives() {
    for items in [10_000, 20_000, 30_000] {
        let mut filter = Bloom::new(10_000, 10_000);
        (1..=items).for_each(|key| filter.add(key));
        assert!((1..=items).all(|key| filter.may_have(key)));
        let passed = (100_000..150_000).filter(|key| filter.may_have(*key)).count() as f64 / 50_000.0;
        assert!((passed / share(filter.false_positives(items)) - 1.0).abs() < 0.1, "{items}: {passed}");
    }
}

#[test]
fn cache_size_has_diminishing_returns() {
    let hits = [100, 500, 1_000, 3_000].map(|size| (100.0 * share(lru_hits(10_000, size))).round());
    assert_eq!(hits, [39.0, 59.0, 68.0, 82.0]);
}

#[test]
fn query_counts_match_the_scenario_answers() {
    for (id, loads) in [("hot-key", 6), ("singleflight", 4), ("lock", 1), ("serve-stale", 1), ("slow-load", 3)] {
        assert_eq!(measured(&run(&format!("1/cache-under-load-{id}")), "loads"), loads, "{id}");
    }
    assert!((2..=3).contains(&measured(&run("1/cache-under-load-early-refresh"), "loads")));
    assert_eq!(measured(&run("1/cache-under-load-load-fails"), "failed"), 6);
    assert_eq!(measured(&run("1/cache-under-load-jitter"), "loads"), 20);
}

#[test]
fn a_random_zero_refreshes_a_fresh_key_on_one_percent_of_reads() {
    let link = "1/cache-under-load-mistake-zero-throw";
    assert_eq!(measured(&run(link), "loads"), 2);
    assert_eq!(measured(&run(&format!("{link}?mistake=none")), "loads"), 0);
    // 20 are expected, with a standard deviation of 4.4.
    let loads = measured(&run(&format!("{link}?requests=2000")), "loads");
    assert!((10..=30).contains(&loads), "{loads}");
}

#[test]
fn suggested_fixes_work() {
    for link in [
        "absent-key?empty-ttl=1s",
        "random-ids?filter=1000",
        "filter-overfull?filter=3000",
        "server-dies?on-failure=spare",
        "hot-server?hot-key=copies",
        "hot-server?hot-key=local",
        "no-eviction?eviction=lru",
    ] {
        let run = Run::of(scenario(&format!("1/cache-under-load-{link}")));
        assert!(run.verdicts.iter().all(|result| result.verdict.word() == "holds"), "{link}");
    }
}

#[test]
fn protections_hold_when_an_instance_crashes() {
    for seed in 1..=30 {
        let (strategy, spec) =
            [("singleflight", ONE_PER_PROCESS), ("lock", ONE_LOAD), ("serve-stale", ONE_LOAD)][seed % 3];
        let crash = 40 + 3 * seed;
        let restart = 60 + 5 * seed;
        let insert = 10 * seed;
        let run = Run::of(scenario(&format!(
            "1/cache-under-load?seed={seed}&strategy={strategy}&arrivals=random&requests=50&keys=3&absent=20&filter=10&limit=on\
             &load-time=20ms&connections=8&timeout=100ms&lock-ttl=150ms\
             &crash=s1@{crash}ms&restart=s1@{restart}ms&do=db@{insert}ms:insert"
        )));
        for spec in [spec, DATABASE_COPES, NEVER_DENIED, RECOVERS] {
            assert!(holds(&run, spec), "{seed}: {spec}");
        }
    }
}

fn sandbox(query: &str) -> Player {
    Player::open(FAMILY, &format!("1/cache-under-load-sandbox{query}"))
}

#[test]
fn a_sandbox_burst_loads_once_per_read_per_process_or_per_expiry() {
    for (strategy, queries) in [("none", "6"), ("singleflight", "2"), ("lock", "1"), ("serve-stale", "1")] {
        let mut player = sandbox(&format!("?strategy={strategy}"));
        assert_eq!(player.watch(60.0).press("Read").watch(5.0).field("db", "queries"), "0");

        player.press("Expire").watch(1.0).press("Send a burst").watch(30.0);
        assert_eq!([player.field("db", "queries"), player.field("c", "answered")], [queries, "7 / 7"]);
        assert_eq!(player.violations().contains(&DATABASE_COPES.id), strategy == "none", "{player}");
    }
}

#[test]
fn protections_survive_random_sandbox_play() {
    for (seed, query) in (1..).zip(["?strategy=singleflight", "?strategy=lock", "?strategy=serve-stale"]) {
        let mut player = sandbox(query);
        player.play_randomly(seed, 20, &[]);
        assert!(player.violations().is_empty(), "{player}");
    }
}
