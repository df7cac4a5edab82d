//! Redisson's watchdog during a network outage (`RenewalTask`, `RedisExecutor.isResendAllowed`).

use crate::components::locking::property::ONE_HOLDER;
use crate::tests::run;
use faultline_scenario::run::Run;
use faultline_testkit::holds;

/// Client 1 holds a 30 s lease, renews it at 10 s, and is partitioned from Redis at 19 s.
fn outage(recipe: &str, duration: &str) -> Run {
    run(&format!(
        "1/redis-lock?recipe={recipe}&watchdog=on&work=100s&think=0ms&partition=c1/m@19s+{duration}&until=5min"
    ))
}

/// When Client 1 sent its first renewals, in tenths of a second.
fn renewals(run: &Run, count: usize) -> Vec<u64> {
    let sent = run.trace.messages.iter().filter(|sent| sent.name.kind == "eval-renew" && sent.name.from.0 == 0);
    sent.map(|sent| run.trace.steps[sent.sent as usize].at.as_micros() / 100_000).take(count).collect()
}

#[test]
fn redisson_keeps_its_lock_through_an_outage_that_ends_before_the_last_retry() {
    let run = outage("redisson", "12s");
    assert_eq!(renewals(&run, 6), [100, 200, 245, 290, 335, 435]);
    assert!(holds(&run, ONE_HOLDER));
    assert!(!holds(&outage("plain", "12s"), ONE_HOLDER), "a watchdog without retries loses it");
}

#[test]
fn redisson_loses_its_lock_when_all_four_retries_time_out() {
    let run = outage("redisson", "20s");
    assert_eq!(renewals(&run, 7), [100, 200, 245, 290, 335, 380, 510]);
    assert!(!holds(&run, ONE_HOLDER));
}
