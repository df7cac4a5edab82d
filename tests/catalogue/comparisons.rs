//! Snapshot tests of the comparison tables: every strategy under the same loads, faults and seeds. `FAULTLINE_BLESS=1`
//! updates the snapshots.

use crate::catalogue::KNOWN;
use crate::command::streams;
use faultline_catalogue::COMPARISONS;
use faultline_cli::FINE;
use faultline_figure::ShownRun;
use faultline_protocol::comparison::{Column, Comparison};
use faultline_scenario::link::Link;
use faultline_search::comparison_table::{Tabulation, figure, link};
use faultline_search::share::Share;
use std::fs;
use std::path::PathBuf;

/// The number that the app uses.
const SEEDS: &str = "40";

fn assert_matches_snapshot(comparison: &Comparison) {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(format!("tests/measured/{}.txt", comparison.id));
    let (code, actual, error) = streams(&["compare", comparison.id, "--seeds", SEEDS]);
    assert_eq!(code, FINE, "{error}");
    if faultline_testkit::is_blessing() {
        fs::write(&path, &actual).unwrap();
    }
    let expected = fs::read_to_string(&path).unwrap_or_default();
    assert!(expected == actual, "FAULTLINE_BLESS=1 updates the snapshot:\n{actual}");
}

/// One test per comparison, so that they run in parallel.
macro_rules! snapshot_tests {
    ($($name:ident: $index:literal)*) => {
        $(#[test]
        #[ignore = "release"]
        fn $name() {
            assert_matches_snapshot(COMPARISONS[$index]);
        })*
    };
}

mod release {
    use super::*;

    snapshot_tests! {
        transactions: 0 locks: 1 balancing: 2 hashing: 3 sessions: 4 idempotency: 5 ordering: 6 cache_recipes: 7 burst: 8
        one_more_shard: 9 cap: 10 stores: 11 consensus: 12 leaders: 13
    }
}

/// Every strategy has a value in every column, and the linked run reproduces the median.
#[test]
fn every_metric_links_to_a_run_that_reproduces_it() {
    assert_eq!(COMPARISONS.len(), 14, "each has a test of its own above");
    for comparison in COMPARISONS {
        let mut tabulation =
            Tabulation::new(comparison, 3, Share::WHOLE, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
        while !tabulation.advance(10_000) {}
        let compared = tabulation.table();
        assert_eq!(compared.cells.len(), compared.of as usize);
        for (index, trial) in comparison.trials.iter().enumerate() {
            for (strategy_index, strategy) in comparison.strategies.iter().enumerate() {
                for (load_index, load) in trial.loads.iter().enumerate() {
                    let results = compared.cell(comparison, index, strategy_index, load_index).expect("all are done");
                    for column in trial.columns {
                        assert!(figure(results, *column).is_some(), "{}: {column:?}", strategy.under(load));
                    }
                    let first = trial.columns.iter().find_map(|column| match column {
                        Column::Cost(id) => results.costs.iter().find(|spread| spread.id == *id),
                        _ => None,
                    });
                    let Some((spread, seed)) = first.and_then(|spread| Some((spread, spread.median_seed?))) else {
                        continue;
                    };
                    let link = link(strategy, load, seed);
                    let scenario = Link::read(&link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())).scenario;
                    let measures = ShownRun::of(scenario).measures();
                    let shown = measures.iter().find(|measure| measure.id == spread.id).expect("the same measures");
                    assert_eq!(
                        shown.value,
                        spread.quantiles.map(|quantiles| quantiles.median),
                        "{link}: {}",
                        spread.id
                    );
                }
            }
        }
    }
}
