//! Each measure agrees with a second reading of its run, which shares no code with it: from the names and contents of the messages
//! in the trace, and from the nodes' states in a replay.

mod contents;
mod requests;
mod states;

use crate::catalogue::{KNOWN, run};
use faultline_check::{Extent, Measure};
use faultline_figure::ShownRun;
use faultline_scenario::link::Link;
use faultline_scenario::side_by_side::carry;
use faultline_sim::time::Instant;
use faultline_sim::trace::{Ending, StepKind};

/// A number, and whether it was still growing at the end of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Amount {
    value: u64,
    is_open: bool,
}

/// What the run says about a measure. It is a bound where messages and states cannot tell more.
#[derive(Clone, Copy, Debug)]
enum Reading {
    Is(Amount),
    AtLeast(u64),
    AtMost(u64),
    /// It has no value.
    Absent,
}

type Readings = Vec<(&'static str, Reading)>;

fn count(count: usize) -> Reading {
    exactly(count as u64)
}

fn exactly(value: u64) -> Reading {
    Reading::Is(Amount { value, is_open: false })
}

/// In tenths.
fn ratio(count: usize, per: usize) -> Reading {
    if per == 0 { Reading::Absent } else { exactly((10.0 * count as f64 / per as f64).round() as u64) }
}

fn end(run: &ShownRun) -> Instant {
    match run.ending {
        Ending::Horizon | Ending::Quiescent => run.trace.end().max(Instant::START + run.scenario.until),
        _ => run.trace.end(),
    }
}

fn lasting(run: &ShownRun, from: Instant, to: Option<Instant>) -> Amount {
    Amount { value: to.unwrap_or(end(run)).since(from).as_micros(), is_open: to.is_none() }
}

fn longest(amounts: &[Amount]) -> Reading {
    let is_open = amounts.iter().any(|amount| amount.is_open);
    amounts.iter().max().map_or(Reading::Absent, |longest| Reading::Is(Amount { is_open, ..*longest }))
}

fn sum(amounts: &[Amount]) -> Amount {
    Amount { value: amounts.iter().map(|it| it.value).sum(), is_open: amounts.iter().any(|it| it.is_open) }
}

fn sent(run: &ShownRun, kinds: &[&str]) -> usize {
    run.trace.messages.iter().filter(|message| kinds.contains(&message.name.kind)).count()
}

fn steps(run: &ShownRun, is_counted: impl Fn(StepKind) -> bool) -> usize {
    run.trace.steps.iter().filter(|step| is_counted(step.kind)).count()
}

impl Reading {
    fn admits(self, measure: &Measure, ending: Ending) -> bool {
        let is_for_ever = measure.extent == Extent::ForEver;
        match self {
            Reading::Is(Amount { is_open: true, .. }) if ending == Ending::Quiescent => is_for_ever,
            Reading::Is(Amount { value, is_open }) => {
                measure.value == Some(value) && is_open == (measure.extent != Extent::Over)
            }
            Reading::AtLeast(least) => is_for_ever || measure.value.unwrap_or(0) >= least,
            Reading::AtMost(most) => is_for_ever || measure.value.unwrap_or(0) <= most,
            Reading::Absent => measure.value.is_none() && !is_for_ever,
        }
    }
}

fn readings(run: &ShownRun) -> Readings {
    let mut all = vec![
        ("messages", count(steps(run, |kind| matches!(kind, StepKind::Send(_))))),
        ("fsyncs", count(steps(run, |kind| kind == StepKind::Fsync))),
    ];
    all.extend(match run.scenario.protocol.id() {
        "2pc" | "3pc" | "tcc" | "saga" | "outbox" | "mq-transaction" | "notify" => {
            [requests::of_orders(run), states::of_orders(run)].concat()
        }
        "redis-lock" | "memcached-lock" | "redlock" | "zookeeper-lock" => states::of_lock(run),
        "raft" | "multi-paxos" => [requests::of_log(run), states::of_leaders(run)].concat(),
        "leader-follower" | "quorum-store" | "partitioned-register" => requests::of_register(run),
        "load-balancer" => requests::of_balancer(run),
        "session" => [requests::of_sessions(run), contents::of_sessions(run)].concat(),
        "idempotent-request" => requests::of_payment(run),
        "ordered-requests" => requests::of_steps(run),
        "cache-beside-database" => [vec![("loads", count(sent(run, &["load"])))], contents::of_cache(run)].concat(),
        "peak-shaving" => [requests::of_sale(run), contents::of_sale(run)].concat(),
        "resharding" => [requests::of_resharding(run), contents::of_resharding(run)].concat(),
        _ => Vec::new(),
    });
    all
}

fn contradictions(run: &ShownRun, readings: &Readings) -> Vec<String> {
    let measures = run.measures();
    let mut wrong = Vec::new();
    for &(id, reading) in readings {
        if let Some(measure) = measures.iter().find(|measure| measure.id == id)
            && !reading.admits(measure, run.ending)
        {
            let link = Link::of(run.scenario.clone());
            wrong.push(format!(
                "{id} is {:?} ({:?}), but the run has {reading:?}: {link}",
                measure.value, measure.extent
            ));
        }
    }
    wrong
}

/// A scenario under another protocol, once its measures have been checked.
#[track_caller]
fn checked(link: &str, protocol: &str) -> ShownRun {
    let original = run(link);
    let is_own = original.scenario.protocol.id() == protocol;
    let run =
        if is_own { original } else { ShownRun::of(carry(&original, KNOWN.protocol(protocol).unwrap()).scenario) };
    assert_eq!(contradictions(&run, &readings(&run)), [""; 0]);
    run
}

fn seconds(run: &ShownRun, id: &str) -> u64 {
    faultline_testkit::measured(run, id) / 1_000_000
}

/// Client 2 asks at once. It gets the lock once Client 1's TTL of 30 s is over, and polls at least every 5 s.
#[test]
fn a_wait_lasts_from_the_first_attempt_to_the_lock() {
    for lock in ["redis-lock", "memcached-lock", "redlock", "zookeeper-lock"] {
        let wait = seconds(&checked("1/redis-lock-pause", lock), "longest-wait");
        assert!((29..35).contains(&wait), "{lock}: {wait} s");
    }

    // The holder hangs, and its TTL is a minute.
    let wait = seconds(&checked("1/zookeeper-lock-work-hangs", "memcached-lock"), "longest-wait");
    assert!((59..=60).contains(&wait), "{wait} s");
}

#[test]
fn a_grant_that_its_client_does_not_know_of_makes_no_holder() {
    // Client 1's key stays for 30 s, but after its restart it is a waiter like the other.
    let restarted = checked("1/redis-lock?think=0ms&retry=5s&crash=c1@500ms&restart=c1@1s&until=40s", "redis-lock");
    assert!(seconds(&restarted, "without-leader") >= 29);

    // Client 1 is paused forever as the holder, and a partition stops the response that would make Client 2 the next one.
    let link = "1/redis-lock?think=0ms&retry=5s&pause=c1@500ms+1h&partition=c2/m@31.941s&until=50s";
    let unheard = checked(link, "redis-lock");
    assert_eq!(["two-leaders", "grants"].map(|id| faultline_testkit::measured(&unheard, id)), [0, 1]);
}

#[test]
fn a_leaders_prepare_to_a_new_member_is_no_election() {
    let link = "1/multi-paxos?servers=5&candidate=3&members=3&commands=6&until=1s&do=s3@450ms:members.3.5";
    assert_eq!(faultline_testkit::measured(&checked(link, "multi-paxos"), "elections"), 1);
}

#[test]
fn the_inconsistency_window_is_open_only_while_stock_and_payments_differ() {
    for (link, protocol, is_open) in [
        ("1/tcc-empty-rollback", "tcc", false),
        ("1/tcc-empty-rollback", "saga", true),
        ("1/3pc-lost-record", "3pc", true),
        ("1/3pc-lost-record", "tcc", false),
    ] {
        let window = faultline_testkit::measure(&checked(link, protocol), "divergence");
        assert_eq!(window.extent != Extent::Over, is_open, "{link} under {protocol}");
    }
}

mod release {
    use super::*;
    use crate::catalogue::measures::{Audit, counterparts};
    use faultline_catalogue::COMPARISONS;
    use faultline_protocol::Family;
    use faultline_protocol::comparison::Column;
    use std::collections::BTreeSet;

    /// Every scenario of a family under every protocol that it can be compared with, and every cell of its comparisons.
    fn audit(family: Family) {
        let mut verdicts = Audit::new();
        let mut wrong = Vec::new();
        let mut read = BTreeSet::new();
        let mut check = |run: &ShownRun| {
            verdicts.check(run);
            let readings = readings(run);
            wrong.extend(contradictions(run, &readings));
            read.extend(readings.into_iter().map(|(id, _)| id.to_owned()));
        };

        let mut compared = BTreeSet::new();
        for listed in KNOWN.scenarios().filter(|listed| listed.protocol.family() == family) {
            let own = ShownRun::of(listed.scenario());
            check(&own);
            let measures = own.measures();
            for other in counterparts(&own) {
                check(&other);
                let shared = other.measures().into_iter().filter(|it| measures.iter().any(|own| own.id == it.id));
                compared.extend(shared.map(|measure| measure.id));
            }
        }

        for comparison in COMPARISONS.iter().filter(|comparison| comparison.family == family) {
            for trial in comparison.trials {
                for strategy in comparison.strategies {
                    trial.loads.iter().for_each(|load| check(&run(&strategy.under(load))));
                }
                for column in trial.columns {
                    if let Column::Cost(id) = column {
                        compared.insert((*id).to_owned());
                    }
                }
            }
        }

        let unread = compared.difference(&read);
        wrong.extend(unread.map(|id| format!("{id} is compared, but has no reading")));
        wrong.append(&mut verdicts.contradictions);
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }

    /// One test per family, so that they run in parallel.
    macro_rules! audits {
        ($($name:ident: $family:ident)*) => {
            const AUDITED: &[Family] = &[$(Family::$family),*];

            $(#[test]
            #[ignore = "release"]
            fn $name() {
                audit(Family::$family);
            })*
        };
    }

    audits! {
        transactions: Transactions locks: Locks consensus: Consensus replication: Replication balancing: Balancing
        sessions: Sessions requests: Requests caching: Caching scaling: Scaling
    }

    #[test]
    #[ignore = "release"]
    fn every_family_with_a_comparison_is_audited() {
        assert!(COMPARISONS.iter().all(|comparison| AUDITED.contains(&comparison.family)));
    }
}
