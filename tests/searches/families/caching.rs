//! Which cache strategies can stay stale, and long runs against their predictions.

use super::{can_break, figure, under_load};

mod cache_beside_database {
    use super::*;
    use crate::searches::KNOWN;
    use faultline_caching::cache_beside_database::comparison::COMPARISON;
    use faultline_caching::cache_beside_database::properties::property::AGREES;
    use faultline_check::measure::Measure;
    use faultline_check::search::{End, Search};
    use faultline_check::state_space::TimerRule;
    use faultline_search::Limits;
    use faultline_search::Request;
    use faultline_search::searched_table::Cell;

    /// Whether any interleaving, with timers firing at any time, leaves a stale price.
    fn can_end_stale(strategy: &str, situation: &str, faults: &str) -> bool {
        let link = format!("1/cache-beside-database?strategy={strategy}&timeout=0s&read-at=2ms&{situation}");
        let request = Request {
            properties: vec![AGREES.id.into()],
            timers: TimerRule::Any,
            limits: Limits { states_max: 5_000, ..Limits::default() },
            ..Request::of(&crate::searches::link(&link)).with_faults(faults)
        };
        let parameters = request.model(KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        let report = Search::new(&parameters.state_space, parameters.options).run();
        assert!(matches!(report.end, End::Complete | End::Decided), "{strategy}, {situation}: the search was cut off");
        report.findings[0].outcome.is_broken()
    }

    #[test]
    fn model_checking_finds_which_strategies_can_stay_stale() {
        let searched = COMPARISON.searched.unwrap();
        for (strategy, expected) in [
            ("delete-after", "x--xx"),
            ("delete-before", "xx--x"),
            ("delete-twice", "xx--x"),
            ("set", "x-xxx"),
            ("lease", "---xx"),
            ("version-delete", "x--xx"),
            ("version-set", "---xx"),
            ("log-delete", "x---x"),
            ("log-set", "----x"),
        ] {
            let row =
                COMPARISON.strategies.iter().find(|row| row.parameters == [format!("strategy={strategy}")]).unwrap();
            let cell = |situation| match Cell::search(searched, row, situation, KNOWN).unwrap() {
                Cell { counterexamples: Some(false), .. } => '-',
                // Stale until the TTL expires.
                Cell { lasting: Some(Measure { value: Some(59_000_000..=60_100_000), .. }), .. } => 'x',
                cell => panic!("{strategy}: {cell:?}"),
            };
            assert_eq!(searched.situations.iter().map(cell).collect::<String>(), expected, "{strategy}");
            let needs_eviction = strategy.ends_with("-set");
            assert_eq!(can_end_stale(strategy, "fill-from=replica&cached=off", ""), !needs_eviction, "{strategy}");
        }
        assert!(can_end_stale("delete-twice", "", "crash:w1=1"));
    }

    #[test]
    fn marker_and_placeholder_hold_in_all_interleavings() {
        assert!(!can_end_stale("lease", "fill-from=marker&cached=off", ""));
        assert!(!can_end_stale("delete-after", "local=placeholder", ""));
        assert!(can_end_stale("delete-after", "local=on", ""));
    }

    #[test]
    fn leases_and_versions_tolerate_any_drop_and_delay() {
        for strategy in ["lease", "version-set", "log-set"] {
            let link = format!("1/cache-beside-database?strategy={strategy}&cached=off");
            assert_eq!(can_break(&link, AGREES.id, "drop=1,delay=1"), None, "{strategy}");
        }
    }
}

mod cache_under_load {
    use super::*;
    use faultline_caching::cache_under_load::properties::property::{NEVER_DENIED, ONE_PER_PROCESS};

    #[test]
    fn long_runs_converge_to_the_predictions() {
        let often = "1/cache-under-load?arrivals=random&reads=500&load-time=20ms&connections=40&ttl=300ms&warm=300ms";
        // Each case has its predicted value in tenths, and the tolerance for a run this short.
        for (link, requests, id, formula, allowed) in [
            (often, 6_000, "loads-per-expiry", 115, 12),
            (&format!("{often}&strategy=singleflight&instances=4"), 1_000, "loads-per-expiry", 40, 2),
            (&format!("{often}&strategy=lock"), 1_000, "loads-per-expiry", 10, 0),
            (&format!("{often}&strategy=early-refresh"), 8_000, "loads-per-expiry", 27, 6),
            ("1/cache-under-load-rare-key", 2_000, "hits", 667, 25),
            ("1/cache-under-load-filter-overfull", 2_000, "passed", 436, 35),
            ("1/cache-under-load-cache-size?size=100&reads=500", 5_000, "hits", 391, 20),
        ] {
            let report = under_load(link, requests);
            assert_eq!(figure(&report, "formula"), formula, "{link}");
            assert!(figure(&report, id).abs_diff(formula) <= allowed, "{link}: {}", figure(&report, id));
        }
    }

    #[test]
    fn a_cold_cache_stays_cold_without_rate_limiting() {
        let failed = |id, requests| figure(&under_load(&format!("1/cache-under-load-{id}"), requests), "failed");
        assert!(failed("cold-start", 1_000) > 600);
        assert_eq!(failed("cold-start-limited", 1_000), failed("cold-start-limited", 110));
    }

    #[test]
    fn no_crash_breaks_singleflight_or_hides_a_new_row() {
        let small = "1/cache-under-load?strategy=singleflight&requests=3&warm=0s";
        assert_eq!(can_break(small, ONE_PER_PROCESS.id, "crash=1"), None);
        assert_eq!(can_break("1/cache-under-load-new-row?filter=10", NEVER_DENIED.id, "crash=1"), None);
    }
}
