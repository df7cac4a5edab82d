//! Distributed locks on Redis, RedLock, ZooKeeper and memcached.
//!
//! The protocols are [`redis_lock::RedisLock`], [`redlock::RedLock`], [`zookeeper_lock::ZooKeeperLock`] and
//! [`memcached_lock::MemcachedLock`], and [`comparison`] measures them side by side. They share
//! [`components::locking`]: the protected storage, fencing tokens, the properties of all locks, and a client that
//! follows each lock's [`Recipe`](components::locking::recipe::Recipe). Start reading there, and then at
//! `redis_lock/recipe.rs`.
//!
//! [`components::zookeeper`] is an ensemble with elections, a replicated log and session expiry, and its client
//! library. Redis and memcached are in [`faultline_components`]. All three are compared with real servers.
//!
//! No node knows whether it really holds a lock or only believes so. `Protocol::witnessed` therefore inspects the
//! global state after each step, and records the result in the trace. The picture and the metrics read that record, and
//! searches skip it.
//!
//! Each protocol is a folder, whose `mod.rs` describes the problem and implements `Definition`. `CONTRIBUTING.md` lists
//! the other files. [`protocols`] lists the protocols for the catalogue.

pub mod comparison;
pub mod components;
mod memcached_lock;
mod redis_lock;
mod redlock;
#[cfg(test)]
mod sandbox_tests;
mod zookeeper_lock;

faultline_protocol::family![
    memcached_lock::MemcachedLock,
    redis_lock::RedisLock,
    redlock::RedLock,
    zookeeper_lock::ZooKeeperLock,
];

#[cfg(test)]
mod tests {
    use crate::components::locking::property::NO_STALE_WRITE;
    use faultline_check::Verdict;
    use faultline_protocol::prelude::*;
    use faultline_testkit::ShownRun;

    faultline_testkit::family_helpers!(super::PROTOCOLS);

    #[test]
    fn the_storage_shows_stale_data_from_the_event_at_which_the_property_is_violated() {
        for listed in FAMILY.scenarios() {
            let run = ShownRun::of(listed.scenario());
            let violated = run.verdicts.iter().find_map(|result| match result.verdict {
                Verdict::Violated { at, .. } if result.property.id == NO_STALE_WRITE.id => Some(at),
                _ => None,
            });
            let shown = run.story().bands.iter().find(|span| span.band.kind == BandKind::Wrong);
            assert_eq!(shown.map(|span| span.event), violated, "{}", listed.scenario_spec.id);
        }
    }

    #[test]
    fn a_paused_holder_has_a_false_belief_from_the_moment_its_ttl_expires() {
        let run = ShownRun::from(run("1/redis-lock-pause"));
        let bands = run.story().bands.iter().filter(|span| span.node == NodeId(0));
        let bands: Vec<(BandKind, u64)> = bands.map(|span| (span.band.kind, span.from.as_micros())).collect();
        assert_eq!(bands, [(BandKind::Held, 2_000), (BandKind::FalseBelief, 30_001_000)]);
    }
}
