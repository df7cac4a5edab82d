//! RocketMQ's queue locks. A lock expires at the consumer long before the broker reassigns it.

use super::Partition;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The lock's TTL at the broker (`rocketmq.broker.rebalance.lockMaxLiveTime`).
pub const LASTS: Span = Span::seconds(60);
/// The lock's TTL at the consumer (`rocketmq.client.rebalance.lockMaxLiveTime`).
pub const TRUSTED: Span = Span::seconds(30);
/// The interval for renewing locks and requesting missing ones (`rocketmq.client.rebalance.lockInterval`).
pub const RENEWED: Span = Span::seconds(20);
/// The session timeout (`channelExpiredTimeout`).
pub(crate) const SESSION: Span = Span::seconds(120);

/// Each queue's lock holder and expiry. In memory only.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Locks(SortedMap<Partition, (NodeId, WallTime)>);

impl Locks {
    pub fn acquire(&mut self, queue: Partition, consumer: NodeId, now: WallTime) -> bool {
        let is_free = self.0.get(&queue).is_none_or(|(holder, until)| *holder == consumer || *until < now);
        if is_free {
            self.0.insert(queue, (consumer, now.after(LASTS)));
        }
        is_free
    }

    pub fn renew(&mut self, queue: Partition, consumer: NodeId, now: WallTime) -> bool {
        self.is_held_by(queue, consumer) && self.acquire(queue, consumer, now)
    }

    pub fn release(&mut self, queue: Partition, consumer: NodeId) -> bool {
        self.is_held_by(queue, consumer) && self.0.remove(&queue).is_some()
    }

    /// A queue's lock holder and expiry.
    pub fn holder(&self, queue: Partition, now: WallTime) -> Option<(NodeId, WallTime)> {
        self.0.get(&queue).copied().filter(|(_, until)| now <= *until)
    }

    fn is_held_by(&self, queue: Partition, consumer: NodeId) -> bool {
        self.0.get(&queue).is_some_and(|(holder, _)| *holder == consumer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HOLDER: NodeId = NodeId(1);
    const OTHER: NodeId = NodeId(2);

    fn at(millis: u64) -> WallTime {
        WallTime::default().after(Span::millis(millis))
    }

    fn held() -> Locks {
        let mut locks = Locks::default();
        assert!(locks.acquire(0, HOLDER, at(0)));
        locks
    }

    #[test]
    fn a_lock_is_exclusive_for_sixty_seconds() {
        let mut locks = held();
        assert!(locks.acquire(1, OTHER, at(0)));
        assert!(!locks.acquire(0, OTHER, at(60_000)));
        assert!(locks.acquire(0, OTHER, at(60_001)));
        assert!(!locks.renew(0, HOLDER, at(60_002)));
    }

    #[test]
    fn a_renewal_resets_the_ttl() {
        let mut locks = held();
        assert!(locks.renew(0, HOLDER, at(20_000)));
        assert!(!locks.renew(0, OTHER, at(40_000)));
        assert!(!locks.acquire(0, OTHER, at(80_000)));
        assert!(locks.acquire(0, OTHER, at(80_001)));
    }

    #[test]
    fn only_the_holder_releases_a_lock() {
        let mut locks = held();
        assert!(!locks.release(0, OTHER));
        assert!(!locks.acquire(0, OTHER, at(1)));
        assert!(locks.release(0, HOLDER));
        assert!(locks.acquire(0, OTHER, at(1)));
    }
}
