//! The algorithm against `tests/vectors/data`, the skew of shards, and the safe strategies under faults.

use super::id::Id;
use super::message::Message;
use super::properties::property::{EVEN, GROWING, IN_TIME, ORDERED, ROUGHLY_ORDERED, UNIQUE};
use super::segments::next_length;
use super::settings::Settings;
use super::snowflake::{EPOCH, IdFields, Millisecond, Next, Snowflake};
use crate::tests::scenario;
use faultline_protocol::prelude::*;
use faultline_scenario::run::Run;
use faultline_sim::random::draw;
use faultline_testkit::{holds, table};

fn worker(query: &str, number: u32, used: u64) -> Snowflake {
    Snowflake::new(Settings::of(&scenario(&format!("1/unique-ids?{query}")).values), number, Millisecond(used))
}

fn run(link: &str) -> Run {
    Run::of(scenario(&format!("1/unique-ids{link}")))
}

/// A run's IDs, in the order they were issued.
fn ids(run: &Run) -> Vec<Id> {
    let messages = run.trace.messages.iter().filter_map(|message| message.payload.get());
    messages.filter_map(|message| if let Message::Issued { id, .. } = message { Some(*id) } else { None }).collect()
}

#[test]
fn ids_match_twitters_test_vectors() {
    for line in table(include_str!("../../../../../tests/vectors/data/snowflake_generator.csv")) {
        let [case, datacenter, number, last, sequence, readings, results, _] = line;
        assert!(["", "4095"].contains(&sequence.as_str()), "{case}: a worker starts with its sequence exhausted");
        let number = datacenter.parse::<u32>().unwrap() << 5 | number.parse::<u32>().unwrap();
        let mut snowflake = worker("", number, last.parse().unwrap_or(0));
        let read = |reading: &str| match snowflake.next(Millisecond(reading.parse().unwrap()), 77) {
            Next::Id(parts) => Some(format!("{}@{}.{}", parts.id(), parts.time.0, parts.sequence)),
            Next::Refuse(by) => Some(format!("refuse({})", by.short())),
            Next::Sleep(_) | Next::Outwait(_) => None,
        };
        assert_eq!(readings.split(' ').filter_map(read).collect::<Vec<_>>().join(" | "), results, "{case}");
    }
}

#[test]
fn published_ids_decode_and_encode() {
    for line in table(include_str!("../../../../../tests/vectors/data/snowflake_decode.csv")) {
        let [id, layout, epoch, timestamp, _, _, _, number, sequence, _] = line;
        let [id, epoch, timestamp, number, sequence] =
            [id, epoch, timestamp, number, sequence].map(|field| field.parse::<u64>().unwrap());
        assert_eq!(layout.starts_with("Twitter"), epoch == EPOCH);
        let parts = IdFields { time: Millisecond(timestamp - epoch), worker: number as u32, sequence: sequence as u32 };
        assert_eq!((IdFields::of(id), parts.id()), (parts, id));
    }
}

#[test]
fn leaf_sleeps_once_for_up_to_five_milliseconds() {
    let mut leaf = worker("strategy=leaf", 1, 0);
    let mut at = |millisecond| leaf.next(Millisecond(millisecond), 142);
    let id = |sequence| Next::Id(IdFields { time: Millisecond(20), worker: 1, sequence });
    assert_eq!(at(20), id(42));
    assert_eq!(at(14), Next::Refuse(Span::millis(6)));
    assert_eq!([at(15), at(19)], [Next::Sleep(Span::millis(10)), Next::Refuse(Span::millis(1))]);
    assert_eq!([at(19), at(20)], [Next::Sleep(Span::millis(2)), id(43)]);
}

#[test]
fn sequence_overflow_waits_for_the_next_millisecond() {
    let run = run("?generators=1&requests=5000&every=0ms");
    let ids = ids(&run);
    assert_eq!([0, 4_095, 4_096, 4_999].map(|at| ids[at].short()), ["11·1·0", "11·1·4095", "12·1·0", "12·1·903"]);
    assert!(holds(&run, UNIQUE) && holds(&run, IN_TIME));
}

#[test]
fn leafs_random_start_only_makes_duplicates_rarer() {
    let dense = "?strategy=leaf&generators=1&requests=400&every=50us&crash=g1@21ms&jump=g1@21ms-12ms&restart=g1@21.5ms";
    assert!(!holds(&run(dense), UNIQUE));
    assert!(holds(&run(&format!("{dense}&last-time=disk")), UNIQUE));
}

#[test]
fn rough_ordering_allows_for_skew_that_was_later_corrected() {
    let run = run("-clocks-apart?jump=g1@5ms+50ms&jump=g1@15ms-50ms");
    assert!(!holds(&run, ORDERED) && holds(&run, ROUGHLY_ORDERED));
}

#[test]
fn javascript_prints_the_shortest_decimal_of_the_nearest_double() {
    for seed in 0..2_000 {
        let value = draw(seed, "id", &[]) >> (1 + seed % 20);
        assert_eq!(Id::Counted(value).through_javascript().to_string(), (value as f64).to_string(), "{value}");
    }
}

#[test]
fn segments_double_and_halve_within_their_bounds() {
    let after = |length, minutes: u64| next_length(length, Span::seconds(60 * minutes), 1_000);
    assert_eq!([14, 15, 29, 30].map(|minutes| after(4_000, minutes)), [8_000, 4_000, 4_000, 2_000]);
    assert_eq!([after(512_000, 1), after(1_000, 60)], [512_000, 1_000]);
}

#[test]
fn snowflake_ids_skew_eight_shards_and_the_fixes_do_not() {
    assert_eq!(ids(&run("-skew")).iter().filter(|id| id.shard(8) == 0).count(), 186);
    for query in ["strategy=leaf", "strategy=segments", "strategy=random", "shards=7"] {
        assert!(holds(&run(&format!("-skew?{query}")), EVEN), "{query}");
    }
}

const SAFE_STRATEGIES: [&str; 5] = [
    "last-time=disk",
    "strategy=leaf&last-time=disk",
    "strategy=segments&segment=2",
    "strategy=sequence",
    "strategy=steps",
];

#[test]
fn safe_strategies_survive_restarts_and_clock_jumps() {
    for (strategy, seed) in SAFE_STRATEGIES.into_iter().flat_map(|strategy| (0..20).map(move |seed| (strategy, seed))) {
        let mut link = format!("?{strategy}&seed={seed}&arrivals=random&requests=30&every=200ms&timeout=1s");
        let store = if strategy.contains("leaf") {
            "zk"
        } else if strategy.contains("segments") {
            "db"
        } else {
            "g1"
        };
        for (round, node) in (0..).zip(["g1", store, "g1"]) {
            let [down, by] = ["down", "by"].map(|purpose| draw(seed, purpose, &[round]) % 1_500);
            let down = round * 1_600 + down;
            let sign = if by % 4 == 0 { '+' } else { '-' };
            link +=
                &format!("&power={node}@{down}ms&jump=g1@{down}ms{sign}{}ms&restart={node}@{}ms", by + 1, down + 50);
        }
        let run = run(&link);
        assert!(holds(&run, UNIQUE) && holds(&run, GROWING) && ids(&run).len() > 3, "{link}");
    }
}
