//! The capacity model, against closed forms.
//!
//! It compares the limits of all 128 designs with capacity ÷ demand, offered with admitted load below saturation,
//! latency with M/M/c, and the first timeout with the backlog (λ − μ)·t.

use faultline_catalogue::CATALOGUE;
use faultline_scenario::catalogue::Catalogue;
use faultline_shop::*;
use faultline_sim::time::Span;

fn design(query: &str) -> Design {
    Design::read(&format!("1/shop?{query}")).unwrap_or_else(|bad| panic!("{query}: {}", bad.sentence()))
}

fn ended(mut simulation: Simulation) -> Simulation {
    while !simulation.advance(u32::MAX) {}
    simulation
}

fn outcome(design: &Design) -> Outcome {
    ended(Simulation::new(design)).outcome()
}

fn limit(design: &Design) -> Limit {
    ended(Simulation::probe(design)).limit().unwrap()
}

fn all_designs() -> impl Iterator<Item = Design> {
    (0..128).map(|set: u8| Design {
        techniques: Technique::ALL.into_iter().filter(|technique| set & 1 << *technique as u8 != 0).collect(),
        ..Design::default()
    })
}

fn assert_near(measured: f64, expected: f64, tolerance: f64) {
    assert!((measured / expected - 1.0).abs() <= tolerance, "{measured}, and the closed form says {expected}");
}

/// The minimum of capacity ÷ demand under the default assumptions, with the demand of 100 requests calculated separately.
fn closed_limit(design: &Design) -> f64 {
    let has = |technique| design.has(technique);
    let goods_reads = if has(Technique::Cache) { 8.0 } else { 80.0 } + if has(Technique::Index) { 0.0 } else { 125.0 };
    let shards = if has(Technique::Shard) { 4.0 } else { 1.0 };
    let databases = if has(Technique::Split) || has(Technique::Shard) {
        vec![(goods_reads, 5.0, 1.0), (10.0, 15.0, shards)]
    } else {
        vec![(goods_reads + 10.0, 20.0, 1.0)]
    };
    let servers: f64 = match (has(Technique::Split), has(Technique::Balancer)) {
        (true, _) => 12_000.0 / 90.0,
        (false, true) => 12_000.0 / 100.0,
        (false, false) => 2_000.0 / 100.0,
    };
    let database = |(reads, writes, count): (f64, f64, f64)| {
        if has(Technique::Copies) {
            (1_000.0 * count / writes).min(2_000.0 * count / (reads + writes))
        } else {
            1_000.0 * count / (reads + writes)
        }
    };
    100.0 * databases.into_iter().map(database).fold(servers, f64::min)
}

#[test]
fn offered_load_equals_admitted_load_while_no_tier_is_saturated() {
    for query in
        ["", "on=cache,balancer,replicas", "on=index,cache,split,replicas,shard,queue&replicas=5&order-replicas=1"]
    {
        for usage in outcome(&design(query).under(Load::Steady(300))).tiers {
            assert!(usage.offered_total().abs_diff(usage.total()) <= 3, "{query}: {usage:?}");
        }
    }
}

/// A request costs the database 0.8 + 0.05 × 25 + 0.1 + 0.05 × 4 = 2.35 queries, and the server passes a tenth of them.
#[test]
fn a_saturated_server_does_not_hide_the_load_on_the_database() {
    let findings = Study::new(&design("load=2000&server=200&database=100")).finish();
    let database = findings.bottleneck().unwrap();
    assert_eq!(
        (database.tier, database.offered_total(), database.percent()),
        (TierKind::Database(Data::All), 4_700, 4_700)
    );
    assert_near(database.total() as f64, 470.0, 0.1);
    assert!(findings.sentence().en.contains("the database: offered load 4,700 queries/s, capacity 100."));
}

#[test]
fn the_headline_warns_above_80_percent_utilisation() {
    // Every request is one query, so the load is the database's utilisation.
    let at = |load: u32| Study::new(&design(&format!("load={load}&searches=0&orders=0&database=100"))).finish();
    for (load, needs_scaling, headline) in [
        (80, false, "A small shop"),
        (81, true, "near saturation: 81% utilisation of the database"),
        (100, true, "saturated: 100% utilisation of the database"),
        (101, true, "the bottleneck is the database"),
    ] {
        let findings = at(load);
        assert_eq!(findings.needs_scaling(), Some(needs_scaling), "{load}");
        assert!(findings.sentence().en.contains(headline), "{}", findings.sentence());
    }
}

#[test]
fn machine_counts_apply_to_both_services_in_a_link_and_to_one_in_an_edit() {
    let machines = |design: &Design| {
        let layout = Layout(design);
        layout.tiers().into_iter().map(|tier| layout.machines(tier)).collect::<Vec<_>>()
    };
    assert_eq!(machines(&design("servers=12")), [1, 1]);
    assert_eq!(machines(&design("on=balancer&servers=12")), [12, 1]);
    let linked = design("on=split,replicas,shard&servers=12&replicas=4");
    assert_eq!(machines(&linked), [12, 12, 4, 16, 1, 4]);
    let edited = linked.with_typed("servers", "20").unwrap().with_typed("order-replicas", "1").unwrap();
    assert_eq!(machines(&edited), [20, 12, 4, 4, 1, 4]);
    assert_eq!(
        edited.to_string(),
        "1/shop?on=split,replicas,shard&servers=20&order-servers=12&replicas=4&order-replicas=1"
    );
}

/// The figures of 20,000 requests/s, with load and capacities divided by 20 to keep the runs short.
#[test]
fn remedies_scale_out_first_and_scale_up_last() {
    let study = |design: &Design| Study::new(design).finish();
    let start = design("load=1000&on=index,cache,split,replicas,shard&server=100&database=50&index=100");
    let scaled_out = study(&start).remedy().unwrap();
    // 900 ÷ 80 → 12 servers, 150 ÷ 80 → 2; n replicas serve 80 reads and replay 25·n writes within 40·n → 6.
    assert_eq!(
        scaled_out.changes.en,
        "Machines for at most 80% utilisation: product service 6 → 12, order service 6 → 2, product replicas 2 → 6."
    );
    let saturated = study(&scaled_out.design);
    assert!(saturated.sentence().en.contains("100% utilisation of the product database"));
    let scaled_up = study(&saturated.remedy().unwrap().design);
    assert_eq!(scaled_up.design.assumptions.database, 63);
    assert_eq!((scaled_up.needs_scaling(), scaled_up.remedy()), (Some(false), None));
    assert_eq!(study(&design("load=1000")).remedy(), None, "techniques come before faster machines");
}

#[test]
fn requests_time_out_only_above_the_throughput_limit() {
    for query in ["", "on=index", "on=cache,replicas", "on=shard,queue", "on=index,cache,split&database=200"] {
        let design = design(query);
        let Limit { tier, rate } = limit(&design);
        let under = |percent: u64| outcome(&design.under(Load::Steady((rate * percent / 100) as u32)));
        let below = under(80);
        let above = under(160);
        assert_eq!((below.gave_up, below.fullest()), (0, None), "{query}");
        assert!(above.gave_up > 0 && above.usage(tier).unwrap().is_full(), "{query}");
    }
}

/// The backlog grows by λ − μ a second, so a request that arrives at t waits (λ − μ)·t ÷ μ.
#[test]
fn timeouts_start_when_the_queueing_delay_reaches_the_timeout() {
    for (query, overload) in [("load=2000&searches=0&server=9000", 2.3), ("load=4000&on=index,cache", 2.0)] {
        let first = outcome(&design(query)).first_gave_up.unwrap();
        assert_near(first.as_micros() as f64 / 1e6, 3.0 / (overload - 1.0), 0.15);
    }
}

/// Eight workers with S = 0.8 ms at ρ = 0.8. By Erlang’s C = 0.4576, the time in the queue exceeds t with probability
/// C·e^(−8(1 − ρ)t/S); an exponential service comes on top.
#[test]
fn latency_matches_an_m_m_c_queue() {
    let outcome = outcome(&design("load=8000&searches=0&own-orders=0&orders=0&server=200000&database=10000"));
    let service = 0.8e-3;
    let decay = 8.0 * 0.2 / 0.8e-3;
    let waiting = 0.4576;
    let longer = |wait: Span| {
        // The server's 40 µs come on top.
        let time = wait.as_micros() as f64 / 1e6 - 40e-6;
        let served = (-time / service).exp();
        let queued = (-time * decay).exp();
        (1.0 - waiting) * served + waiting * (decay * served - queued / service) / (decay - 1.0 / service)
    };
    assert_near(longer(outcome.median), 0.5, 0.05);
    assert_near(longer(outcome.p99), 0.01, 0.25);
}

#[test]
fn a_sale_fails_if_the_steady_load_exceeds_the_limit() {
    let findings = Study::new(&design("load=sale&on=index,queue&server=20000")).finish();
    assert_eq!((findings.ended().unwrap().gave_up, findings.holds()), (0, Some(false)));
    assert!(findings.sentence().en.ends_with("overload the database."));
}

#[test]
fn a_cold_cache_never_raises_the_limit() {
    let findings = Study::new(&design("on=cache&cache=80")).finish();
    assert!(findings.breaks(Technique::Cache).en.ends_with("is then limited to 100 requests/s"));
}

#[test]
fn a_queue_absorbs_the_sale_but_adds_no_throughput() {
    let five = design("load=sale&on=index,cache,split,replicas,shard");
    let without = Study::new(&five).finish();
    let with = Study::new(&five.toggled(Technique::Queue)).finish();
    assert!(without.sentence().en.contains("the same stock row"));
    // A buyer who arrives t into the sale's second waits 9·t, so a third of them get a response in time.
    assert_near(without.buyers_answered(&five).unwrap().into(), 3_333.0, 0.1);
    assert_eq!(without.promise(Technique::Queue).unwrap().en, "→ 10,000");
    assert_eq!((without.holds(), with.holds()), (Some(false), Some(true)));
    assert_eq!(with.limit(&with.design), with.limit(&five));
    assert!(with.gain(5).unwrap().en.ends_with("→ 10,000"));
    assert_eq!(with.gain(0).unwrap().en, "425 → 909 requests/s");
    assert!(with.breaks(Technique::Cache).en.ends_with("2,350 requests/s"));
    assert_eq!(Layout(&with.design).all_machines(), 30);
}

#[test]
fn a_sliced_study_reports_progress_and_gives_the_same_findings() {
    let design = design("load=1000&on=cache");
    let mut study = Study::new(&design);
    let mut seen = Vec::new();
    while !study.advance(5_000) {
        seen.extend(study.findings().outcome.and_then(|outcome| outcome.in_progress));
    }
    assert!(seen.len() > 3 && seen.is_sorted());
    assert_eq!(study.findings(), Study::new(&design).finish());
}

#[test]
fn every_value_at_the_ends_of_its_range_runs() {
    let alone = design("load=20&on=index,cache,split,replicas,shard,queue&searches=0&own-orders=0&orders=0");
    for field in &FIELDS {
        for value in [field.least, field.most] {
            let design = alone.with_typed(field.key, &value.to_string()).unwrap();
            assert_eq!(Design::read(&design.to_string()).unwrap(), design);
            assert!(outcome(&design).in_progress.is_none() && limit(&design).rate > 0, "{design}");
        }
    }
}

#[test]
fn an_invalid_link_suggests_a_fix() {
    let bad = |query: &str| Design::read(&format!("1/shop?{query}")).unwrap_err();
    assert_eq!(bad("on=index,cach").instead.as_deref(), Some("cache"));
    assert_eq!(bad("databse=5").instead.as_deref(), Some("database"));
    assert_eq!(bad("load=100001").fix.en, "Expected an integer from 1 to 100000");
    assert!(bad("searches=90").fix.en.ends_with("at most 100"));
    assert_eq!(design("lang=zh&on=cache,cache&embed=1&").to_string(), "1/shop?on=cache");
    assert_eq!(design("").with_typed("database", "２,500").unwrap().assumptions.database, 2_500);
}

#[test]
fn every_drawback_links_to_a_scenario() {
    for technique in Technique::ALL {
        for price in [&technique.about().costs, &technique.about().breaks] {
            assert!(Catalogue(CATALOGUE).find(price.scenario).is_some(), "{}", price.scenario);
        }
    }
}

#[test]
fn every_limit_equals_capacity_divided_by_demand() {
    for design in all_designs() {
        assert_eq!(limit(&design).rate, closed_limit(&design) as u64, "{design}");
    }
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn the_headline_names_each_successive_bottleneck() {
        let says = |query: &str| Study::new(&design(query)).finish().sentence().to_string();
        assert!(says("").starts_with("A small shop"));
        // The last requests reach a tier after the measurement window, so admitted loads are only near the round figures.
        for (query, tier, asked, kind, most, why) in [
            ("load=1000", TierKind::Database(Data::All), 2_350.0, Kind::Search, 1_250.0, "for searches"),
            ("load=1000&on=index", TierKind::Database(Data::All), 1_100.0, Kind::Page, 800.0, "for product pages"),
            (
                "load=10000&on=index,cache",
                TierKind::Servers(Data::All),
                10_000.0,
                Kind::Page,
                8_000.0,
                "capacity 2,000",
            ),
            (
                "load=10000&on=index,cache,split,replicas",
                TierKind::Database(Data::Orders),
                1_500.0,
                Kind::Order,
                1_500.0,
                "for new orders",
            ),
        ] {
            let findings = Study::new(&design(query)).finish();
            let full = findings.bottleneck().unwrap();
            let sentence = findings.sentence().to_string();
            assert_eq!((findings.holds(), full.tier, full.busiest()), (Some(false), tier, kind), "{query}");
            assert_near(full.total() as f64, asked, 0.01);
            assert_near(full.asked[kind as usize] as f64, most, 0.01);
            assert_eq!((full.offered_total() as f64, full.offered[kind as usize] as f64), (asked, most), "{query}");
            let names =
                format!("the bottleneck is the {}: offered load {} ", tier.name(), rounded(full.offered_total()));
            assert!(sentence.contains(&names) && sentence.contains(why), "{sentence}");
        }
        assert!(says("load=1000&on=index,cache").contains("the shop keeps up"));
        assert!(says("load=10000&on=index,cache,split,replicas,shard").contains("the shop keeps up"));
    }
}

#[test]
fn an_old_link_has_its_read_replicas() {
    let old = design("on=split,copies&copies=4&order-copies=1&patience=5");
    assert_eq!(old.to_string(), "1/shop?on=split,replicas&timeout=5&replicas=4&order-replicas=1");
}

#[test]
fn only_a_saturated_tier_is_at_100_percent() {
    let usage = outcome(&design("load=100")).tiers[0];
    let percent = |offered| Usage { capacity: 1_000, offered: [offered, 0, 0, 0], ..usage }.percent();
    assert_eq!([998, 1_000, 1_002].map(percent), [99, 100, 101]);
}
