//! No measure contradicts a verdict of its run.

use super::suggestions::edited_runs;
use crate::catalogue::{KNOWN, run, runs};
use Expected::*;
use faultline_check::{Extent, Measure, Unit};
use faultline_figure::ShownRun;
use faultline_protocol::Family::{self, *};
use faultline_scenario::link::Link;
use faultline_scenario::run::PropertyVerdict;
use faultline_scenario::side_by_side::{are_comparable, carry};
use faultline_sim::time::Instant;
use faultline_sim::trace::Ending;

/// What a measure must show while a property is violated or unresolved.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Expected {
    /// It is ongoing, or lasts forever.
    Open,
    /// It is above zero, or open.
    Positive,
    /// It is a fraction below one.
    Partial,
    /// It is a rate over the whole run.
    Diluted,
}

/// If any of the properties fails, one of the measures shows it.
#[derive(Debug)]
struct Relation {
    family: Family,
    properties: &'static [&'static str],
    measures: &'static [&'static str],
    expected: Expected,
    /// Whether they show it only then.
    has_converse: bool,
}

const fn implies(
    family: Family,
    properties: &'static [&'static str],
    measures: &'static [&'static str],
    expected: Expected,
) -> Relation {
    Relation { family, properties, measures, expected, has_converse: false }
}

const fn iff(
    family: Family,
    properties: &'static [&'static str],
    measures: &'static [&'static str],
    expected: Expected,
) -> Relation {
    Relation { has_converse: true, ..implies(family, properties, measures, expected) }
}

const RELATIONS: &[Relation] = &[
    iff(Transactions, &["every-order-is-answered"], &["answer-time"], Open),
    implies(Transactions, &["every-order-is-answered", "nobody-stays-in-doubt"], &["decided-per-second"], Diluted),
    iff(Transactions, &["goods-and-money-agree"], &["divergence"], Open),
    implies(Transactions, &["data-is-consistent"], &["divergence"], Positive),
    iff(Transactions, &["nobody-stays-in-doubt", "locks-are-released"], &["blocked"], Open),
    implies(Transactions, &["nobody-stays-in-doubt"], &["decision-time"], Open),
    implies(Transactions, &["always-in-somebodys-hands"], &["divergence"], Positive),
    implies(Transactions, &["locks-are-released"], &["locks-held"], Open),
    iff(Transactions, &["nothing-stays-reserved"], &["set-aside"], Open),
    implies(Locks, &["every-client-is-served"], &["longest-wait", "locks-held", "only-believed"], Open),
    iff(Locks, &["freed-after-a-crash"], &["freed-after"], Open),
    iff(Locks, &["one-holder"], &["two-leaders"], Positive),
    iff(Consensus, &["answered"], &["longest-wait"], Open),
    implies(Consensus, &["a-value-is-chosen"], &["known-after"], Open),
    iff(Replication, &["copies-equal"], &["lag"], Open),
    iff(Replication, &["writes-kept", "kept", "nothing-lost"], &["lost"], Positive),
    implies(Replication, &["available"], &["failed"], Positive),
    implies(Replication, &["fresh"], &["fresh"], Partial),
    iff(Replication, &["converges"], &["time-until-equal"], Open),
    implies(Caching, &["cache-agrees"], &["stale-for"], Positive),
    implies(Caching, &["recovers"], &["failed"], Positive),
    implies(Requests, &["others-go-on"], &["longest-wait"], Open),
    implies(Requests, &["all-applied"], &["longest-wait"], Open),
    implies(Requests, &["all-applied"], &["unfinished"], Positive),
    implies(Requests, &["all-applied"], &["throughput"], Diluted),
    implies(Balancing, &["every-request-answered"], &["failed"], Positive),
    implies(Sessions, &["stays-logged-in"], &["logins-lost"], Positive),
    implies(Scaling, &["answered"], &["longest-wait"], Open),
    implies(Scaling, &["answered", "contained", "in-time"], &["failed"], Positive),
    iff(Scaling, &["recovers"], &["outage"], Open),
    implies(Scaling, &["not-oversold"], &["oversold"], Positive),
    implies(Scaling, &["bought-means-order"], &["bought-in-vain"], Positive),
    implies(Scaling, &["short-wait", "in-time"], &["longest-wait"], Positive),
];

impl Relation {
    /// Whether a property fails, and whether a measure shows that. `None` if the run lacks either.
    fn sides(&self, run: &ShownRun, measures: &[Measure]) -> Option<(bool, bool)> {
        let measures: Vec<&Measure> = measures.iter().filter(|it| self.measures.contains(&&*it.id)).collect();
        let is_related = |result: &&PropertyVerdict| self.properties.contains(&result.property.id);
        let verdicts: Vec<&PropertyVerdict> = run.verdicts.iter().filter(is_related).collect();
        if run.scenario.protocol.family() != self.family || verdicts.is_empty() || measures.is_empty() {
            return None;
        }

        let is_shown = measures.iter().any(|measure| self.expected.is_shown_by(measure, run));
        Some((verdicts.iter().any(|result| result.fails()), is_shown))
    }
}

impl Expected {
    fn is_shown_by(self, measure: &Measure, run: &ShownRun) -> bool {
        let is_open = measure.extent != Extent::Over;
        match self {
            Open => is_open,
            Positive => measure.value.map_or(is_open, |value| value > 0),
            Partial => measure.value.is_none_or(|thousandths| thousandths < 1_000),
            Diluted => is_diluted(run, measure),
        }
    }
}

/// Every completion takes a message, so a rate that holds for the whole run cannot exceed theirs.
fn is_diluted(run: &ShownRun, rate: &Measure) -> bool {
    let scale = if rate.unit == Unit::Tenths { 10 } else { 1 };
    let messages = scale * run.trace.messages.len() as u64;
    rate.value.unwrap_or(0) <= (messages * 1_000_000).div_ceil(run.scenario.until.as_micros())
}

/// The measures that are a statistic of several waits, in which an open one has only a share.
const STATISTICS: &[&str] = &["latency"];

/// The contradictions that runs have, and how often each relation was put to the test.
pub(super) struct Audit {
    pub contradictions: Vec<String>,
    failures_seen: Vec<u32>,
}

impl Audit {
    pub fn new() -> Audit {
        Audit { contradictions: Vec::new(), failures_seen: vec![0; RELATIONS.len()] }
    }

    pub fn check(&mut self, run: &ShownRun) {
        let measures = run.measures();
        let mut wrong = Vec::new();
        for (relation, seen) in RELATIONS.iter().zip(&mut self.failures_seen) {
            let Some((fails, is_shown)) = relation.sides(run, &measures) else { continue };
            *seen += u32::from(fails);
            if fails != is_shown && (fails || relation.has_converse) {
                let Relation { properties, measures, expected, .. } = relation;
                wrong.push(format!("{properties:?} fails: {fails}, {measures:?} is {expected:?}: {is_shown}"));
            }
        }

        // Whatever is open at the horizon has been so since the last step at least.
        let idle = (Instant::START + run.scenario.until).since(run.trace.end()).as_micros();
        for measure in measures.iter().filter(|measure| measure.unit == Unit::Micros && run.ending == Ending::Horizon) {
            if measure.extent == Extent::GoesOn && measure.value < Some(idle) && !STATISTICS.contains(&&*measure.id) {
                wrong.push(format!("{} stops before the end of the run", measure.id));
            }
        }

        let link = || Link::of(run.scenario.clone());
        self.contradictions.extend(wrong.iter().map(|what| format!("{what}: {}", link())));
    }

    fn assert_is_clean(&self) {
        assert!(self.contradictions.is_empty(), "{}", self.contradictions.join("\n"));
    }
}

/// The runs that *Side by side* offers.
pub(super) fn counterparts(run: &ShownRun) -> impl Iterator<Item = ShownRun> {
    let others = KNOWN.protocols().filter(|other| are_comparable(run.scenario.protocol, *other));
    others.map(|other| ShownRun::of(carry(run, other).scenario))
}

fn measure(run: &ShownRun, id: &str) -> (Option<u64>, Extent) {
    let measure = faultline_testkit::measure(run, id);
    (measure.value, measure.extent)
}

#[test]
fn every_scenario_has_measures_that_agree_with_its_verdicts() {
    let mut audit = Audit::new();
    for (_, run) in runs() {
        audit.check(run);
    }
    audit.assert_is_clean();
}

/// The coordinator dies for good 1 µs after 3.5 ms, and the run lasts 3.5 s.
#[test]
fn a_dead_coordinator_leaves_waits_and_windows_open_in_every_scheme() {
    let original = run("1/2pc-coordinator-dies");
    let under = |id| ShownRun::of(carry(&original, KNOWN.protocol(id).unwrap()).scenario);
    let length = |run: &ShownRun| run.scenario.until.as_micros();

    // Stock has committed at 2.5 ms.
    let saga = under("saga");
    assert_eq!(measure(&saga, "answer-time"), (Some(length(&saga)), Extent::GoesOn));
    assert_eq!(measure(&saga, "decision-time"), (Some(length(&saga)), Extent::GoesOn));
    assert_eq!(measure(&saga, "decided-per-second"), (Some(0), Extent::Over));
    let (window, extent) = measure(&saga, "divergence");
    assert!(window > Some(length(&saga) - 10_000) && extent == Extent::GoesOn, "{window:?}");

    // The response to Begin is not the order's result.
    let tcc = under("tcc");
    assert_eq!(measure(&tcc, "answer-time"), (Some(length(&tcc)), Extent::GoesOn));

    // The client has its result, but the relay never publishes.
    let outbox = under("outbox");
    assert_eq!(measure(&outbox, "answer-time").1, Extent::Over);
    assert_eq!(measure(&outbox, "divergence"), (None, Extent::ForEver));
}

#[test]
fn an_eventually_consistent_scheme_has_a_window_that_closes() {
    // A reservation is no mismatch, and with a fixed latency both Confirms are durable at the same instant.
    assert_eq!(measure(&run("1/tcc?until=3s"), "divergence"), (Some(0), Extent::Over));
    for id in ["saga", "outbox"] {
        let (window, extent) = measure(&run(&format!("1/{id}?until=3s")), "divergence");
        assert!(window > Some(0) && extent == Extent::Over, "{id}: {window:?}");
    }
}

#[test]
fn a_request_without_a_response_counts_in_the_latency() {
    for (link, id) in [
        ("1/load-balancer?pause=b1@0ms+10s&until=5s", "latency-99"),
        ("1/session?pause=lb@0ms+10s&until=5s", "latency"),
        ("1/raft?crash=s1@0ms&crash=s2@0ms&crash=s3@0ms&until=2s", "answer-time"),
        ("1/idempotent-request?instances=1&crash=s1@0ms&until=1s", "answer-time"),
        ("1/seata-at?pause=tc@0ms+10s&until=500ms", "answer-time"),
    ] {
        let (value, extent) = measure(&run(link), id);
        assert!(value >= Some(400_000) && extent == Extent::GoesOn, "{link}: {value:?}, {extent:?}");
    }
}

/// No event marks the expiry, because nobody is waiting for the lock.
#[test]
fn a_crashed_holders_lease_expires_after_the_last_event() {
    let run = run("1/memcached-lock?clients=1&think=0ms&crash=c1@500ms");
    let (value, extent) = measure(&run, "freed-after");
    assert!(matches!(value, Some(28_000_000..=30_000_000)) && extent == Extent::Over, "{value:?}, {extent:?}");
}

mod release {
    use super::*;

    #[test]
    #[ignore = "release"]
    fn no_measure_contradicts_a_verdict_after_a_suggestion_or_side_by_side() {
        let mut audit = Audit::new();
        for (_, run) in runs() {
            audit.check(run);
            for other in counterparts(run) {
                audit.check(&other);
            }
        }
        for edited in edited_runs() {
            audit.check(&edited.after);
        }

        audit.assert_is_clean();
        for (relation, seen) in RELATIONS.iter().zip(audit.failures_seen) {
            assert!(seen > 0, "no run tests {relation:?}");
        }
    }
}
