//! Queues, shards, indexes and ID generators: load tests against closed forms, and fault searches.

use super::{can_break, figure, under_load};
use faultline_search::load_test::LoadReport;
use faultline_testkit::table;

#[track_caller]
fn assert_near(value: u64, expected: f64, share: f64) {
    assert!((value as f64 - expected).abs() <= expected * share, "{value} is not near {expected}");
}

mod peak_shaving {
    use super::*;
    use crate::searches::KNOWN;
    use faultline_scaling::peak_shaving::comparison::COMPARISON;
    use faultline_search::comparison_table::Tabulation;
    use faultline_search::share::Share;

    /// The simulation uses a hundredth of the table's rates, which scales counts but not times.
    #[test]
    fn burst_backlog_matches_the_reference_table() {
        for line in table(include_str!("../../vectors/data/burst_backlog.csv")) {
            let [rate, seconds, capacity, limit, backlog, wait, over, refused] =
                line.map(|it| it.parse().unwrap_or(0.0));
            let strategy =
                if limit > 0.0 { format!("bounded-queue&limit={}", limit / 100.0) } else { "queue".to_owned() };
            let service = 1e6 * 100.0 / capacity;
            let arrivals = rate / 100.0;
            let link = format!(
                "1/peak-shaving?strategy={strategy}&arrivals={arrivals}&workers=1&service={service}us&latency=10us&timeout=1h"
            );

            let report = under_load(&link, (rate * seconds / 100.0) as u32);
            assert_near(figure(&report, "backlog"), backlog / 100.0, 0.01);
            assert_near(figure(&report, "refused"), refused / 100.0, 0.01);
            assert_near(figure(&report, "longest-wait"), wait * 1e6, 0.01);
            assert_near(report.lasted.as_micros(), over * 1e6, 0.01);
            assert_eq!(figure(&report, "wait-formula"), (wait * 1e6) as u64);
        }
    }

    /// `tests/catalogue/queueing.rs` covers unbounded queues.
    #[test]
    fn bounded_queue_rejections_match_the_reference_table() {
        let lines = table::<10>(include_str!("../../vectors/data/queueing.csv"));
        let bounded: Vec<_> = lines.iter().filter(|line| line[0] == "M/M/1/K").collect();
        assert_eq!(bounded.len(), 12);
        for [_, _, capacity, load, share, ..] in bounded {
            let rate = load.parse::<f64>().unwrap() * 10.0;
            let share = share.parse::<f64>().unwrap();
            let link = format!(
                "1/peak-shaving?strategy=bounded-queue&limit={capacity}&arrivals={rate}&workers=1&service=100ms&random=both\
                 &latency=10us&timeout=1h&retries=0"
            );
            if [("2", "0.8"), ("5", "1.5")].contains(&(capacity, load)) {
                let report = under_load(&link, 2_000);
                assert_near(figure(&report, "refused"), share * 2_000.0, 0.1);
                assert_near(figure(&report, "refused-formula"), share * 2_000.0, 0.01);
            }
        }
    }

    #[test]
    fn outcomes_of_500_buyers_competing_for_100_units() {
        let outcome = |strategy: &str| {
            let report = under_load(&format!("1/peak-shaving?{strategy}"), 500);
            ["transactions", "oversold", "undersold", "bought-in-vain"].map(|id| figure(&report, id))
        };
        assert_eq!(outcome("strategy=in-advance"), [100, 0, 0, 0]);
        assert_eq!(outcome("strategy=direct"), [500, 0, 0, 0]);
        assert_eq!(
            outcome("strategy=direct&update=read-then-write"),
            [500, 7, 0, 0],
            "one for each of the other workers"
        );
        assert_eq!(outcome("strategy=queue&mistake=bought-at-once"), [500, 0, 0, 400]);
        assert_eq!(outcome("drop=g:publish.1:mq"), [99, 0, 1, 0]);
    }

    #[test]
    fn the_comparison_advice_matches_its_figures() {
        let mut tabulation = Tabulation::new(&COMPARISON, 5, Share::WHOLE, KNOWN).unwrap();
        while !tabulation.advance(100_000) {}
        let table = tabulation.table();
        let medians = |trial, id: &str| {
            [0, 1, 2, 3].map(|strategy| {
                let costs = &table.cell(&COMPARISON, trial, strategy, 0).unwrap().costs;
                costs.iter().find(|spread| spread.id == id).unwrap().quantiles.unwrap().median
            })
        };
        let [direct, queue, ..] = medians(0, "answered");
        assert!(queue > direct);
        let [_, queue, bounded, _] = medians(0, "longest-wait");
        assert!(bounded < 500_000 && queue > 500_000);
        assert!(matches!(medians(0, "refused"), [0, 0, (1..), 0]));
        let [others @ .., in_advance] = medians(1, "longest-wait");
        assert!(others.iter().all(|wait| *wait > in_advance));
        assert_eq!(medians(2, "unsold"), [0, 0, 0, 1]);
    }
}

mod resharding {
    use super::*;
    use faultline_check::PropertySpec;
    use faultline_scaling::resharding::properties::property::{ROWS_INTACT, STAYS_DELETED};

    const SMALL: &str = "1/resharding?shards=1&rows=4";

    #[test]
    fn search_finds_each_strategys_anomalies_under_concurrent_writes() {
        let workloads = [("update", ROWS_INTACT), ("delete", STAYS_DELETED), ("two-edits", ROWS_INTACT)];
        let strategies = [
            ("update", [false, false, false]),
            ("upsert", [true, false, false]),
            ("newer", [true, false, true]),
            ("log", [true, true, true]),
        ];
        for (strategy, expected) in strategies {
            let is_safe = |(work, spec): (&str, PropertySpec)| {
                can_break(&format!("{SMALL}&strategy={strategy}&work={work}"), spec.id, "delay=1").is_none()
            };
            assert_eq!(workloads.map(is_safe), expected, "{strategy}");
        }
    }
}

mod search_index {
    use super::*;
    use faultline_scaling::search_index::properties::property::{AGREES, KEPT};

    #[test]
    fn versioned_indexer_tolerates_drops_and_duplicates() {
        for strategy in ["log", "outbox"] {
            let link = format!("1/search-index?strategy={strategy}&plan=two-changes&workers=4");
            assert_eq!(can_break(&link, AGREES.id, "drop=1,twice=1"), None, "{strategy}");
        }
    }

    #[test]
    fn failover_keeps_acknowledged_writes() {
        let link = "1/search-index?replicas=1&strategy=two-writes";
        for faults in ["power=1,do.failover=1", "drop=1,do.failover=1"] {
            assert_eq!(can_break(link, KEPT.id, faults), None);
        }
    }
}

mod service_chain {
    use super::*;
    use crate::searches::scenario;
    use faultline_scaling::service_chain::properties::property::NO_WASTE;
    use faultline_scenario::run::Run;
    use faultline_testkit::measured;

    fn loaded(rest: &str, requests: u32) -> LoadReport {
        under_load(&format!("1/service-chain{rest}"), requests)
    }

    #[test]
    fn each_retry_budget_adds_ten_percent() {
        for (depth, per_request) in [(1, 1_100.0), (2, 1_210.0)] {
            let report = loaded(&format!("?depth={depth}&retries=budget&do=db@1ms:fail.600000"), 300);
            assert_near(figure(&report, "calls-per-click"), per_request, 0.005);
        }
    }

    #[test]
    fn events_per_request_match_the_help_text() {
        for (depth, events) in [(2, 8), (5, 14)] {
            let cost = |requests| loaded(&format!("?depth={depth}"), requests).events;
            assert_eq!(cost(20) - cost(10), 10 * events);
        }
    }

    #[test]
    fn the_metastable_failure_persists_for_ten_minutes() {
        let report = loaded("-outage-stays", 1_800);
        assert!(figure(&report, "answered") <= 4 && figure(&report, "wasted-share") >= 99);
        assert!(report.events < 50 * 1_800, "a larger load would be cut off");
    }

    #[test]
    fn one_layer_recovers_below_a_third_of_the_capacity_and_a_budget_above() {
        for (retries, rate, recovers) in
            [("first", 3, true), ("first", 4, false), ("budget", 3, true), ("budget", 7, true)]
        {
            let report = loaded(&format!("-outage-stays?retries={retries}&load={rate}&do=db@1s:stall.3000"), 300);
            assert_eq!(figure(&report, "answered") > 150, recovers, "{retries} at {rate}");
        }
    }

    /// 200 workers can put no more than 0.2 s of work into this database's queue at a time.
    #[test]
    fn at_a_thousand_calls_a_second_the_outage_needs_many_workers() {
        let answered = |workers| {
            figure(&loaded(&format!("-outage-stays?capacity=1000&load=700&workers={workers}"), 4_000), "answered")
        };
        assert!(answered(10_000) < 1_000);
        assert_eq!(answered(200), 4_000);
    }

    #[test]
    fn availabilities_multiply() {
        let report = loaded("-failures-multiply", 2_000);
        assert_eq!(figure(&report, "availability-expected"), 729);
        assert_near(figure(&report, "availability"), 729.0, 0.04);
    }

    /// Uses the rows that converge within a few thousand requests.
    #[test]
    fn database_queueing_matches_the_reference_table() {
        let mut tried = 0;
        for [system, _, capacity, load, refused, _, time, ..] in
            table::<10>(include_str!("../../vectors/data/queueing.csv"))
        {
            let queue = match (system.as_str(), capacity.as_str(), load.as_str()) {
                ("M/M/1", _, "0.5") => 10_000,
                ("M/M/1/K", "2" | "5", "1.5") => capacity.parse::<u32>().unwrap() - 1,
                _ => continue,
            };
            let rate = load.parse::<f64>().unwrap() * 1_000.0;
            let report = loaded(&format!("?depth=1&timing=random&capacity=1000&load={rate}&queue={queue}"), 5_000);
            // A service time is 1 ms, and the network adds four.
            assert_near(figure(&report, "latency-mean") - 4_000, time.parse::<f64>().unwrap() * 1_000.0, 0.08);
            assert_near(figure(&report, "availability"), (1.0 - refused.parse().unwrap_or(0.0)) * 1_000.0, 0.04);
            tried += 1;
        }
        assert_eq!(tried, 3);

        let run = Run::of(scenario("1/service-chain?depth=1&timing=random&capacity=1000&load=500"));
        assert_eq!(measured(&run, "latency-expected"), 6_000);
    }

    #[test]
    fn deadlines_tolerate_crashes_and_drops_but_not_delays() {
        let link = "1/service-chain?clicks=1&deadlines=on";
        assert_eq!(can_break(link, NO_WASTE.id, "crash=1,drop=1"), None);
        assert!(can_break(link, NO_WASTE.id, "delay=1").is_some());
    }
}

mod unique_ids {
    use super::*;
    use faultline_scaling::unique_ids::properties::property::UNIQUE;

    const SAFE_STRATEGIES: [&str; 5] = [
        "last-time=disk",
        "strategy=leaf&last-time=disk",
        "strategy=segments&segment=2",
        "strategy=sequence",
        "strategy=steps",
    ];

    fn loaded(query: &str, requests: u32) -> LoadReport {
        under_load(&format!("1/unique-ids-skew?{query}"), requests)
    }

    #[test]
    fn doubling_segments_need_few_fsyncs() {
        // 10 + 10 + 20 + … + 640 cover a thousand IDs, and one more is fetched ahead.
        assert_eq!(figure(&loaded("strategy=segments&segment=10", 1_000), "fsyncs"), 9);
    }

    #[test]
    fn measured_skew_matches_the_closed_form() {
        for (query, share) in
            [("every=10ms", 95), ("every=1ms", 63), ("every=1ms&generators=4", 88), ("every=100us", 17)]
        {
            let report = loaded(query, 4_000);
            assert_eq!(figure(&report, "fullest-shard-expected"), share, "{query}");
            let fullest = figure(&report, "fullest-shard");
            assert!(fullest.abs_diff(share) <= 2, "{query}: {fullest}");
        }
    }

    #[test]
    fn no_power_loss_at_any_step_repeats_an_id() {
        for strategy in SAFE_STRATEGIES {
            let link = format!("1/unique-ids?{strategy}&generators=1&requests=2&every=700us");
            assert_eq!(can_break(&link, UNIQUE.id, "power=1,restart=1"), None);
        }
    }
}
