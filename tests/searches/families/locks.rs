//! The fewest faults that violate each lock's mutual exclusion, with and without fencing tokens.
//!
//! Short leases and few waiters keep the search exhaustive; they do not affect the number of faults.

use crate::searches::KNOWN;
use crate::searches::fault_injection::{assert_safe, assert_violated};
use faultline_scenario::link::Link;
use faultline_search::Request;
use faultline_search::fault_injection::Search;
use faultline_sim::fault::Fault;
use faultline_sim::fault_kind::FaultKind;
use faultline_sim::time::Span;

const ONE_HOLDER: &str = "one-holder";
const STALE: &str = "no-stale-write";

mod memcached_lock {
    use super::*;

    const LOCK: &str = "1/memcached-lock?lease=3s&work=500ms&think=0ms&retry=500ms&request-timeout=200ms&until=6s";

    fn with(more: &str) -> String {
        format!("{LOCK}&{more}")
    }

    /// A cache may evict the lock, and a holder may pause past its lease. Budget: one eviction; one pause of a client.
    #[test]
    fn one_fault_violates_mutual_exclusion() {
        let found = assert_violated(LOCK, ONE_HOLDER, "do.evict=1", 1, 1);
        assert!(matches!(&found.added[0], Fault::CustomFault { key: "evict", .. }));
        assert_violated(LOCK, ONE_HOLDER, "pause:c1=1", 1, 1);
    }

    /// memcached has no persistence. Budget: one crash and one restart; neither a crash alone nor two dropped messages
    /// suffice.
    #[test]
    fn a_restart_violates_mutual_exclusion() {
        assert_violated(LOCK, ONE_HOLDER, "crash:m1=1,restart:m1=1", 2, 2);
        assert_safe(LOCK, ONE_HOLDER, "crash", 1);
        assert_safe(LOCK, ONE_HOLDER, "drop", 2);
    }

    /// A client that suspects its server fails over to another. Budget: one partition, or one crash of the server.
    #[test]
    fn with_two_servers_a_partition_or_crash_violates_mutual_exclusion() {
        let two = "1/memcached-lock?servers=2&work=3s&think=0ms&retry=500ms&request-timeout=200ms&until=6s";
        assert_violated(two, ONE_HOLDER, "partition", 1, 1);
        assert_violated(two, ONE_HOLDER, "crash:m1=1", 1, 1);
    }

    /// A plain delete can release another client's lock. Budget: one pause, which gets and cas tolerate.
    #[test]
    fn one_pause_lets_a_non_owner_release_the_lock() {
        assert_violated(&with("release=delete"), "only-the-owner-releases", "pause:c1=1", 1, 1);
        assert_safe(LOCK, "only-the-owner-releases", "pause:c1=1", 1);
    }

    /// Only a fencing token rejects a stale write. Budget: one pause without fencing; fencing tolerates one pause and
    /// one eviction.
    #[test]
    fn fencing_rejects_stale_writes() {
        assert_violated(LOCK, STALE, "pause:c1=1", 1, 1);
        assert_safe(&with("fencing=on"), STALE, "pause:c1=1,do.evict=1", 2);
    }

    /// A token that is fetched separately and not rechecked fences nothing. Budget: one pause.
    #[test]
    fn a_token_fetched_late_admits_stale_writes() {
        assert_violated(&with("fencing=on&after-token=go-on"), STALE, "pause:c1=1", 1, 1);
    }
}

mod redlock {
    use super::*;

    const LOCK: &str = "1/redlock?masters=3&lease=2s&work=500ms&think=0ms&retry=500ms&until=5s";

    fn with(more: &str) -> String {
        format!("{LOCK}&{more}")
    }

    /// Any two quorums intersect. Budget: two dropped messages; one crash of any node; one pause.
    #[test]
    fn tolerates_drops_a_crash_or_a_pause_if_validity_is_checked() {
        assert_safe(LOCK, ONE_HOLDER, "drop", 2);
        assert_safe(LOCK, ONE_HOLDER, "crash,pause", 1);
    }

    /// Redis expires leases by its wall clock. Budget, with three masters: one dropped request and one clock jump; a
    /// jump alone does not suffice.
    #[test]
    fn a_clock_jump_violates_mutual_exclusion_with_a_bare_quorum() {
        let found = assert_violated(LOCK, ONE_HOLDER, "drop:c1=1,jump:m1=1", 2, 2);
        assert!(found.added.iter().any(|fault| matches!(fault, Fault::ClockJump { .. })), "{}", found.link());
        assert_safe(LOCK, ONE_HOLDER, "jump", 1);
    }

    /// The same with the documented five masters. Budget: two dropped requests and one clock jump; one drop and one
    /// jump leave a quorum.
    #[test]
    fn five_masters_need_two_drops_and_a_clock_jump() {
        let five = "1/redlock?lease=2s&work=500ms&think=0ms&retry=500ms&until=3s&drop=c1:set.1:m5";
        assert_violated(five, ONE_HOLDER, "drop:c1=1,jump:m1=1", 2, 2);
        assert_safe(five, ONE_HOLDER, "jump:m1", 1);
    }

    /// A master that restarts without persistence grants the lock again. Budget: one dropped request, one crash and one
    /// restart. An fsync before each response tolerates this, as does delaying the restart by the lease.
    #[test]
    fn a_restart_is_unsafe_unless_durable_or_delayed() {
        let restart = "drop:c1=1,crash:m1=1,restart:m1=1";
        assert_violated(LOCK, ONE_HOLDER, restart, 3, 3);
        assert_safe(&with("append-only=always"), ONE_HOLDER, restart, 3);
        assert_safe(&with("restart-delay=lease"), ONE_HOLDER, restart, 3);
    }

    /// No number of masters helps a client that pauses before it writes. Budget: one pause without fencing; fencing
    /// tolerates one pause, plus a clock jump with a bare quorum.
    #[test]
    fn a_pause_after_the_validity_check_requires_fencing() {
        assert_violated(LOCK, STALE, "pause:c1=1", 1, 1);
        assert_safe(&with("fencing=on"), STALE, "pause:c1=1", 1);
        assert_safe(&with("fencing=on&drop=c1:set.1:m3"), STALE, "pause:c1=1,jump:m1=1", 2);
    }
}

mod zookeeper_lock {
    use super::*;

    /// A four-second session keeps runs short.
    const LOCK: &str = "1/zookeeper-lock?think=0ms&session=4s&until=20s";

    /// A session expires while its client is paused. Budget: one pause of a client.
    #[test]
    fn one_pause_of_the_holder_violates_mutual_exclusion() {
        assert_violated(LOCK, "one-holder", "pause:c1=1", 1, 1);
    }

    /// The client trusts a stale response, as Jepsen found in etcd 3.4.3. Budget: one pause of a client.
    #[test]
    fn watching_the_connection_state_does_not_survive_a_pause() {
        assert_violated(&format!("{LOCK}&suspended=heeded"), "one-holder", "pause:c1=1", 1, 1);
    }

    /// The fencing token is the zxid of the holder's znode. Budget: one crash, pause or partition, of any node.
    #[test]
    fn fencing_tolerates_any_single_crash_pause_or_partition() {
        let progress = assert_safe(&format!("{LOCK}&fencing=on"), "no-stale-write", "crash,pause,cut", 1);
        assert!(progress.runs > 1_000, "{progress:?}");
    }

    /// Without it one pause is enough.
    #[test]
    fn without_fencing_one_pause_overwrites_a_newer_write() {
        assert_violated(LOCK, "no-stale-write", "pause:c1=1", 1, 1);
    }
}

/// A client that pauses for longer than its lease resumes and writes while another client holds the lock.
#[test]
fn a_search_runs_long_enough_for_a_lease_to_expire() {
    let link = Link::read("1/redis-lock-pause?lease=60s&faults=none", KNOWN);
    let link = link.unwrap_or_else(|error| panic!("{}", error.sentence()));
    let request = Request::of(&link).with_kinds([FaultKind::Pause], 1);
    let parameters = request.parameters(KNOWN).unwrap_or_else(|error| panic!("{}", error.sentence()));
    let (progress, found) = Search::new(parameters).finish();
    let [found] = &found[..] else { panic!("{progress:?}") };
    let [Fault::Pause { lasting, .. }] = found.added[..] else { panic!("{:?}", found.added) };
    assert!(lasting >= Span::seconds(55), "{}", found.link());
}
