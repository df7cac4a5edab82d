//! Load tests of every scenario that has a scalable workload.

use crate::searches::KNOWN;
use faultline_catalogue::CATALOGUE;
use faultline_check::{Extent, Unit};
use faultline_scenario::Scenario;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::load_test::{LoadReport, LoadTest, REQUESTS_MAX};
use faultline_sim::time::Instant;

fn scenario(id: &str) -> Scenario {
    Link::of_scenario(KNOWN.find(id).unwrap()).scenario
}

fn possible() -> impl Iterator<Item = (&'static str, Scenario)> {
    let all = CATALOGUE.iter().flat_map(|protocol| protocol.scenarios()).map(|spec| (spec.id, scenario(spec.id)));
    all.filter(|(_, scenario)| LoadTest::is_possible(scenario))
}

fn ended(scenario: &Scenario, requests: u32) -> LoadReport {
    let mut test = LoadTest::new(scenario, requests).unwrap();
    while !test.advance(997) {
        assert!(test.report().charts.is_empty(), "charts are made once, at the end");
    }
    test.report()
}

/// A load test matches the player's run up to the last completed request.
#[test]
fn a_load_test_matches_the_played_run() {
    let mut tried = 0;
    for (id, played) in possible() {
        let Some((values, lasting)) = played.protocol.under_load(&played.values, 40) else { continue };
        let report = ended(&played, 40);
        let run = Run::of(Scenario { values, until: report.lasted.min(lasting), ..played });
        let drawn = run.charts();
        assert_eq!(drawn.len(), report.charts.len(), "{id}");
        for (drawn, told) in drawn.iter().zip(&report.charts) {
            for (drawn, told) in drawn.series.iter().zip(&told.series) {
                // The player goes on to the end of the instant at which the test is over.
                let until = Instant::START + report.lasted;
                let before = |points: &[faultline_check::chart::Point]| -> Vec<_> {
                    points.iter().filter(|point| point.at < until).copied().collect()
                };
                assert_eq!(before(&drawn.points), before(&told.points), "{id}: {}", drawn.name);
            }
        }
        let measures = run.measures();
        for figure in &report.figures {
            if !figure.id.starts_with("latency")
                && let Some(measure) = measures.iter().find(|measure| measure.id == figure.id)
                // A load test has no time limit up to which an open wait could count.
                && (measure.unit != Unit::Micros || measure.extent == Extent::Over)
            {
                assert_eq!(measure.value, figure.value, "{id}: {}", figure.id);
            }
        }
        tried += 1;
    }
    assert!(tried > 20, "only {tried} scenarios can be put under load");
}

#[test]
fn it_ends_when_all_requests_complete_or_it_is_cut_off() {
    for (id, scenario) in possible() {
        let report = ended(&scenario, 300);
        assert!(report.settled == 300 || report.cut_off.is_some(), "{id}: {report:?}");
        assert!(report.settled <= 300, "{id}");
    }
}

#[test]
fn the_report_is_independent_of_slice_size() {
    let scenario = scenario("load-balancer-ring-loses-a-provider");
    let report = ended(&scenario, 2_000);
    let mut whole = LoadTest::new(&scenario, 2_000).unwrap();
    while !whole.advance(u32::MAX) {}
    assert_eq!(whole.report(), report);
    assert_eq!(report.faults.len(), 1, "the fault of the scenario struck");
}

#[test]
fn ten_times_as_many_requests_keep_no_more_points() {
    let scenario = scenario("load-balancer-random");
    let points = |requests| -> usize {
        let report = ended(&scenario, requests);
        assert_eq!(report.settled, requests);
        report.charts.iter().flat_map(|chart| &chart.series).map(|series| series.points.len()).max().unwrap()
    };
    assert!(points(2_000) <= 402 && points(20_000) <= 402);
}

#[test]
fn the_request_count_is_capped() {
    let test = LoadTest::new(&scenario("load-balancer-random"), u32::MAX).unwrap();
    assert_eq!(test.report().requests, REQUESTS_MAX);
    assert!(LoadTest::new(&scenario("2pc-all-yes"), 10).is_none(), "that one has no load");
}
