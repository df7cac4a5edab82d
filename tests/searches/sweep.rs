//! Parameter sweeps.

use crate::searches::KNOWN;
use faultline_link::parsing::InputSlice;
use faultline_scenario::link::Link;
use faultline_scenario::run::Run;
use faultline_search::share::Share;
use faultline_search::sweep::{Axis, Dimension, Grid, Outcome, Request, Sweep, VALUES_MAX};
use faultline_sim::time::Span;

fn request(link: &str, axes: &[(&str, &str)]) -> Request {
    let default = Request::of(&Link::read(link, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence())));
    let axis = |(key, values): &(&str, &str)| Axis { key: (*key).to_owned(), values: (*values).to_owned() };
    if axes.is_empty() { default } else { Request { axes: axes.iter().map(axis).collect(), ..default } }
}

fn swept(request: &Request, share: Share) -> Grid {
    let mut sweep = Sweep::new(request, share, KNOWN).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
    while !sweep.advance(10_000) {}
    sweep.grid().clone()
}

/// Asserts that faults of this one kind violate the property exactly where the row's time exceeds the column's, and that
/// each link shows its cell's result.
fn suffices_where_the_row_is_longer(kind: &str, grid: &Grid) {
    let time = |text: &String| text.parse::<Span>().expect("a time");
    for (row, cells) in grid.rows() {
        for (column, cell) in grid.axes[0].1.iter().zip(cells) {
            let row = row.expect("two axes");
            let cause = cell.outcome.cause();
            if time(row) == time(column) {
                continue;
            }
            let suffices = cause.as_ref().is_some_and(|cause| cause.en == kind);
            assert_eq!(suffices, time(row) > time(column), "{column}, {row}: {:?}", cell.outcome);
            let run = Run::of(Link::read(&cell.link, KNOWN).expect("a link").scenario);
            assert_eq!(run.asked().expect("a verdict").verdict.word() == "violated", cause.is_some(), "{}", cell.link);
        }
    }
}

#[test]
fn workers_that_share_a_sweep_fill_the_same_grid() {
    let request =
        Request { steps_max: 20_000, ..request("redis-lock-pause", &[("lease", "2s, 30 s"), ("pause", "10s")]) };
    let mut shares = Share::among(2).map(|share| swept(&request, share));
    let mut merged = shares.next().expect("two shares");
    assert_eq!(merged.count(|outcome| *outcome == Outcome::Pending), 1);
    shares.for_each(|share| merged.merge(&share));
    assert_eq!(merged, swept(&request, Share::WHOLE));
    suffices_where_the_row_is_longer("pause", &merged);
    assert_eq!(merged.count(|outcome| matches!(outcome, Outcome::Violated(_))), 1);
}

#[test]
fn a_cell_in_which_the_scenarios_fault_never_triggers_is_no_negative_result() {
    let link = "1/2pc?crash=c@after:commit.2:p1";
    let grid = swept(&Request { steps_max: 2_000, ..request(link, &[("orders", "1,2")]) }, Share::WHOLE);
    let [one, two] = &grid.cells[..] else { panic!("{grid:?}") };
    assert!(matches!(&one.outcome, Outcome::Untriggered(why) if why.en.contains("never happens")), "{one:?}");
    assert!(!matches!(two.outcome, Outcome::Untriggered(_)), "{two:?}");
    assert!(grid.summary().en.contains("In 1, a fault of the scenario never triggered."), "{}", grid.summary());
}

#[test]
fn a_bad_axis_is_named() {
    let many = "1s,".repeat(VALUES_MAX + 1);
    for (axes, part) in [
        (&[("leese", "1s")][..], "leese"),
        (&[("lease", "soon")], "soon"),
        (&[("lease", "")], "1 to 12 values"),
        (&[("lease", &many[..])], "1 to 12 values"),
        (&[("lease", "1s"), ("lease", "2s")], "together with lease"),
        (&[("pause", "1s"), ("delay", "2s")], "together with pause"),
        (&[("lease", "1s"), ("work", "1s"), ("pause", "1s")], "one or two"),
    ] {
        let bad = Sweep::new(&request("redis-lock", axes), Share::WHOLE, KNOWN).err().expect("an error");
        assert!(bad.sentence().en.contains(part), "{}", bad.sentence());
    }
}

#[test]
fn every_scenario_has_a_default_sweep() {
    for listed in KNOWN.scenarios() {
        let request = Request::of(&Link::of(listed.scenario()));
        for axis in &request.axes {
            let dimension = axis.dimension(&listed.scenario()).unwrap_or_else(|bad| panic!("{}", bad.sentence()));
            let is_valid = |value: &&str| match dimension {
                Dimension::Parameter(parameter) => parameter.parse(value).is_ok(),
                Dimension::Outage(_) => InputSlice::of(value).time::<Span>().is_ok(),
            };
            let values: Vec<&str> = axis.values.split(',').collect();
            assert!(values.iter().all(is_valid), "{}: {axis:?}", listed.scenario_spec.id);
            assert!((2..=VALUES_MAX).contains(&values.len()), "{}: {axis:?}", listed.scenario_spec.id);
        }
        assert_eq!(request.axes.len(), 2, "{}", listed.scenario_spec.id);
    }
}

/// MySQL falls back to asynchronous replication after its timeout, and then acknowledges every write at once.
#[test]
fn semi_sync_loses_acknowledged_writes_with_any_timeouts_unless_it_never_falls_back() {
    let violations = |link| {
        let request = request(link, &[("wait-limit", "1s,10s"), ("timeout", "500ms,2s,30s")]);
        swept(&request, Share::WHOLE).count(|outcome| matches!(outcome, Outcome::Violated(_)))
    };
    assert_eq!(violations("leader-follower-semi-sync"), 6);
    assert_eq!(violations("leader-follower-semi-sync?unconfirmed=wait"), 0);

    let default = request("leader-follower-semi-sync?timeout=2s", &[]);
    assert_eq!(default.axes.iter().map(|axis| &axis.key[..]).collect::<Vec<_>>(), ["wait-limit", "timeout"]);
    let grid = swept(&default, Share::WHOLE);
    assert_eq!(grid.count(|outcome| matches!(outcome, Outcome::Violated(_))), grid.cells.len());
}

#[test]
fn a_pause_breaks_a_lock_where_it_outlasts_the_lease() {
    let request = request("redis-lock-pause", &[]);
    assert_eq!(request.axes.iter().map(|axis| &axis.key[..]).collect::<Vec<_>>(), ["lease", "outage"]);
    suffices_where_the_row_is_longer("pause", &swept(&request, Share::WHOLE));
}

mod release {
    use super::*;

    /// Each workload is over long before the longer of these timeouts expires.
    #[test]
    #[ignore = "release"]
    fn a_long_timeout_does_not_hide_what_follows_it() {
        for (link, property, axis) in [
            ("redis-sentinel", "no-split-brain", ("down-after", "30s,2min")),
            (
                "leader-follower?clients=two-writers&followers=1&failover=unfenced",
                "one-leader",
                ("failover-after", "3s,1min"),
            ),
        ] {
            let property = Some(property.to_owned());
            let steps_max = faultline_search::STEPS_DEFAULT;
            let request = Request { property, steps_max, ..request(link, &[axis]) };
            let grid = swept(&request, Share::WHOLE);
            assert_eq!(grid.count(|outcome| matches!(outcome, Outcome::Violated(_))), 2, "{link}: {grid:?}");
        }
    }
}
