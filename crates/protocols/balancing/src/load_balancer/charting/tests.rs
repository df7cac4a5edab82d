//! Tests of the charts against the panels and known results.

use super::super::LoadBalancer;
use super::*;
use faultline_scenario::catalogue::Listed;
use faultline_scenario::run::Run;
use faultline_testkit::stocked;

fn run(id: &str) -> Run {
    let scenario_spec =
        stocked::<LoadBalancer>().scenarios().iter().find(|scenario_spec| scenario_spec.id == id).unwrap();
    Run::of(Listed { protocol: stocked::<LoadBalancer>(), scenario_spec }.scenario())
}

fn chart(run: &Run, id: &str) -> Chart {
    run.charts().into_iter().find(|chart| chart.id == id).unwrap()
}

fn last(chart: &Chart, series: usize) -> Option<u64> {
    chart.series[series].points.iter().rev().find_map(|point| point.value)
}

/// In every scenario, a provider's chart matches its panel at the end of every instant.
#[test]
fn in_flight_and_queue_charts_match_the_panel() {
    let mut compared = 0;
    for entry in stocked::<LoadBalancer>().scenarios() {
        let run = run(entry.id);
        // With this mistake the panel shows the balancer's wrong count, and the chart the true one.
        if run.scenario.values.choice("mistake") == "never-uncounts" || run.len() > 2_000 {
            continue;
        }
        let in_flight = chart(&run, "in-flight");
        let queue = chart(&run, "queue");
        let mut scenes = run.scenes().peekable();
        while let Some(scene) = scenes.next() {
            if scenes.peek().is_some_and(|next| next.at == scene.at) {
                continue;
            }
            let Some(Panel::Loads(loads)) = scene.panels.first() else { panic!("{}: no loads", entry.id) };
            for (index, load) in loads.nodes.iter().enumerate() {
                let charted = [&in_flight, &queue].map(|chart| chart.series[index].at(scene.at).unwrap());
                let name = run.topology.name(load.node);
                assert_eq!(
                    charted,
                    [load.in_flight, load.waiting].map(u64::from),
                    "{}: {name} at {}",
                    entry.id,
                    scene.at
                );
                compared += 1;
            }
        }
    }
    assert!(compared > 5_000, "only {compared} were compared");
}

#[test]
fn round_robin_is_fair_and_ip_hash_behind_a_nat_is_not() {
    let smooth = run("load-balancer-smooth");
    assert_eq!(
        (0..3).map(|position| last(&chart(&smooth, "requests"), position)).max(),
        Some(last(&chart(&smooth, "requests"), 0))
    );
    // Hashing by network, one of three providers gets everything.
    let nat = run("load-balancer-ip-hash-nat");
    assert_eq!(last(&chart(&nat, "fairness"), 0), Some(333));
    // Round robin spreads requests evenly even with a slow provider. Windows with too few calls have no value.
    let robin = chart(&run("load-balancer-round-robin-slow-node"), "fairness");
    assert!(robin.series[0].points.iter().filter_map(|point| point.value).all(|index| index > 880), "{robin:?}");
}

#[test]
fn percentiles_are_ordered_and_a_slow_provider_raises_p99() {
    let chart = chart(&run("load-balancer-round-robin-slow-node"), "latency");
    let [highest, high, median] = [0, 1, 2].map(|line| &chart.series[line].points);
    for (index, point) in median.iter().enumerate() {
        assert!(point.value <= high[index].value && high[index].value <= highest[index].value);
    }
    assert!(highest.iter().zip(median).any(|(high, low)| high.value > low.value));
}

#[test]
fn a_ring_remaps_minimally_and_modulo_does_not() {
    let moved = |id| {
        let chart = chart(&run(id), "keys-moved");
        (last(&chart, 0).unwrap(), last(&chart, 1).unwrap())
    };
    for id in ["load-balancer-ring-loses-a-provider", "load-balancer-ring-gains-a-provider"] {
        let (all, forced) = moved(id);
        assert!(all > 0 && all == forced, "{id}: {forced} of {all} moves were forced");
    }
    let (all, forced) = moved("load-balancer-modulo-loses-a-provider");
    assert!(all > forced && forced > 0, "{forced} of {all} moves were forced");
    assert!(run("load-balancer-smooth").charts().iter().all(|chart| chart.id != "keys-moved"));
}
