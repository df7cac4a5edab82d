//! Tests of the strategies under faults, and of the scenarios' fixes and measures.

use super::comparison::COMPARISON;
use super::measures::STALE_FOR;
use super::properties::property::{AGREES, BOUNDED, COMMITTED, MONOTONIC, OWN_WRITE};
use crate::tests::{FAMILY, scenario};
use faultline_check::measure::Extent;
use faultline_scenario::run::Run;
use faultline_testkit::{Player, holds, measure};

fn run(rest: &str) -> Run {
    Run::of(scenario(&format!("1/cache-beside-database{rest}")))
}

#[test]
fn recommended_fixes_work() {
    for (link, spec) in [
        ("-late-fill?strategy=lease", AGREES),
        ("-late-fill?strategy=delete-twice", AGREES),
        ("-two-writers?strategy=version-set", AGREES),
        ("-twice-too-soon?second-delete=1s", AGREES),
        ("-delete-lost?mistake=none", AGREES),
        ("-inside-transaction?mistake=none", AGREES),
        ("-token-kept?mistake=none", AGREES),
        ("-clock-versions?mistake=none", AGREES),
        ("-lease-replica?fill-from=marker", AGREES),
        ("-version-evicted?faults=none", AGREES),
        ("-log-ahead?fill-from=followed-replica", AGREES),
        ("-overtaken?local=placeholder", AGREES),
        ("-server-returns?second-cache=flushed", MONOTONIC),
        ("-shared-load?shared-loads=forget", OWN_WRITE),
    ] {
        assert!(holds(&run(link), spec), "{link}");
    }
}

#[test]
fn suggestions_keep_the_slow_reader_in_the_race() {
    assert!(!holds(&run("-warm?cached=off"), AGREES));
    let leased = run("-twice-too-soon?strategy=lease");
    assert!(holds(&leased, AGREES) && measure(&leased, "loads").value == Some(1));
}

#[test]
fn staleness_is_counted_until_deletion_or_expiry() {
    let stale_for = |link| measure(&run(link), STALE_FOR).value;
    // From the fill at 15 ms to the expiry at 60 s, with or without a read at that time.
    assert_eq!(stale_for("-late-fill"), Some(59_985_000));
    assert_eq!(stale_for("-late-fill?reads=1"), Some(59_985_000));
    // From the commit at 6 ms to the delete at 8 ms.
    assert_eq!(stale_for("-warm"), Some(2_000));
    assert_eq!(stale_for("-writer-dies?do=c@1s:evict&crash=w1@6ms"), Some(994_000));
    assert_eq!(stale_for("-lease"), Some(0));
    assert_eq!(measure(&run("-no-ttl"), STALE_FOR).extent, Extent::ForEver);
    assert_eq!(measure(&run("-late-fill"), "stale-answers").value, Some(1));
}

/// This includes fills from a replica, which have no other guarantee.
#[test]
fn the_ttl_bounds_staleness_under_every_strategy() {
    for strategy in COMPARISON.strategies {
        for fault in ["cached=off&delay=r1:fill.100:c+5s", "fill-from=replica", "writers=2&crash=w1@6ms"] {
            let strategy = strategy.parameters[0];
            let run = run(&format!("?{strategy}&{fault}&ttl=2s&reads=20&every=400ms&read-at=2ms"));
            assert!(holds(&run, BOUNDED) && holds(&run, COMMITTED), "{strategy}, {fault}");
        }
    }
}

#[test]
fn leases_and_versions_tolerate_network_faults() {
    for strategy in ["lease", "version-set", "log-set"] {
        let link =
            format!("?strategy={strategy}&cached=off&readers=2&writers=2&reads=3&every=5ms&latency-model=long-tailed");
        for seed in 1..=30 {
            let faults = "drop=w1:delete:c&drop=w2:set.90:c&twice=r1:fill.100:c+9ms&pause=r2@5ms+1s";
            let run = run(&format!("{link}&seed={seed}&{faults}"));
            assert!([AGREES, BOUNDED, COMMITTED].iter().all(|spec| holds(&run, *spec)), "{strategy}, seed {seed}");
        }
    }
}

#[test]
fn the_comparison_supports_its_advice() {
    // The strategies that leave a stale price under any of a few seeds.
    let failing = |trial: usize, load: usize| -> Vec<&str> {
        let load = &COMPARISON.trials[trial].loads[load];
        let fails =
            |link: String| (1..=8).any(|seed| !holds(&Run::of(scenario(&format!("{link}&seed={seed}"))), AGREES));
        COMPARISON
            .strategies
            .iter()
            .filter(|strategy| fails(strategy.under(load)))
            .map(|strategy| &strategy.parameters[0]["strategy=".len()..])
            .collect()
    };
    assert_eq!(failing(0, 0), ["delete-before"]);
    assert_eq!(failing(1, 0), ["delete-after", "delete-before", "set", "version-delete", "log-delete"]);
    assert_eq!(failing(1, 1), ["delete-after", "delete-before", "delete-twice", "set", "version-delete", "log-delete"]);
    assert_eq!(failing(2, 0), ["set"]);
    assert!(failing(3, 0).len() == 7 && failing(3, 0).iter().all(|strategy| !strategy.starts_with("log")));
}

fn sandbox(query: &str) -> Player {
    Player::open(FAMILY, &format!("1/cache-beside-database-sandbox{query}"))
}

#[test]
fn a_late_fill_leaves_the_sandbox_stale_unless_it_needs_a_lease() {
    let mut player = sandbox("");
    player.press("Read").watch(3.5).tap_message("row", "Delay by 5").watch(2.0).press("Write").watch(60.0);
    assert_eq!(player.field("c", "price"), "100 ≠ 101");
    assert_eq!(player.unmet(), [AGREES.id]);

    player.press("Strategy › lease").press("Read").watch(8.0);
    assert_eq!(player.field("c", "price"), "101");
    assert!(player.unmet().is_empty(), "{player}");
    assert_eq!(player.press("Evict").field("c", "price"), "");
}

#[test]
fn a_restarted_sandbox_writer_does_not_reuse_a_price() {
    let mut player = sandbox("");
    player.press("Write").watch(6.0).press("Write").watch(6.0);
    assert_eq!(player.field("db", "price"), "102");

    player.tap("w1", "Crash").tap("w1", "Restart").watch(2.0).press("Write").watch(6.0);
    assert!(player.field("db", "price").parse::<u32>().unwrap() > 102, "{player}");
}

#[test]
fn leases_survive_random_sandbox_play() {
    for (seed, query) in (1..).zip(["?strategy=lease"; 3]) {
        let mut player = sandbox(query);
        player.play_randomly(seed, 20, &["Crash", "Pause", "Isolate"]);
        assert!(player.violations().is_empty(), "{player}");
    }
}
