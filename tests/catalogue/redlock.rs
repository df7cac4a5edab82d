//! RedLock under random faults.

use super::scenario;
use faultline_locks::components::locking::property::{NO_STALE_WRITE, ONE_HOLDER, OWNER_RELEASES};
use faultline_scenario::run::Run;
use faultline_sim::fault::{Fault, InjectionPoint};
use faultline_sim::random::draw;
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::NodeId;
use faultline_testkit::holds;

/// The faults are random, and the clocks are accurate.
#[test]
fn safety_holds_under_drops_delays_and_minority_crashes() {
    for seed in 1..=40 {
        let pick = |purpose, name: u64, count: u64| draw(seed, purpose, &[name]) % count;
        let mut scenario = scenario(&format!("1/redlock?clients=3&turns=2&work=100ms&seed={seed}"));
        let plain = Run::of(scenario.clone());
        scenario.faults = (0..6)
            .map(|fault| {
                let message = pick("message", fault, plain.trace.messages.len() as u64) as usize;
                let message = plain.trace.messages[message].name;
                match pick("kind", fault, 2) {
                    0 => Fault::Drop { message },
                    _ => Fault::Delay { message, by: Span::millis(pick("by", fault, 400)) },
                }
            })
            .collect();
        let first = pick("master", 0, 5) as u8;
        for master in [first, (first + 1) % 5] {
            let at = Instant::from_micros(pick("crash", u64::from(master), 1_000_000));
            scenario.faults.push(Fault::Crash { node: NodeId(3 + master), injection_point: InjectionPoint::At(at) });
        }
        let run = Run::of(scenario);
        for property in [ONE_HOLDER, NO_STALE_WRITE, OWNER_RELEASES] {
            assert!(holds(&run, property), "seed {seed}: {}", property.id);
        }
    }
}
