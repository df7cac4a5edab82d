//! State hashing for timed runs: the world, its event queue and the pending faults.

use super::{Driver, Phase};
use crate::calls::relative_to_awaited;
use crate::fault::{Fault, InjectionPoint};
use crate::fingerprint::{Hasher, hash_into, mix};
use crate::identity::{Deadlines, hash_node};
use crate::name::{Anchor, CounterKey, Purpose};
use crate::node::Node;
use crate::relative::is_relative;
use crate::time::Instant;
use crate::trace::LocalIndex;
use crate::world::{Action, NodeRuntime, World};

impl Driver {
    /// Hashes everything that determines the rest of the run, except the current time and the horizon. Times are
    /// relative to now. Drivers with equal hashes behave identically from the same instant, and from different instants
    /// too if nothing is random (see [`Driver::draws`]). Call it only between two instants.
    ///
    /// Pending faults are included. Name counters are included only where random values or pending faults depend on
    /// them.
    ///
    /// Merging runs by shape is sound, barring a 64-bit collision, if nodes serialize all the state that their handlers
    /// read and use clock readings only relative to each other. Monitors are not covered: the caller must compare them
    /// too.
    pub fn shape(&self) -> u64 {
        self.shape_without_deadlines(false) ^ self.deadlines_hash()
    }

    /// The timers that are set, each with its due time. States with the same shape list them in the same order.
    pub fn timers(&self) -> impl Iterator<Item = (LocalIndex, Instant)> {
        let timers = self.world.runtimes.iter().flat_map(|runtime| runtime.timers.values());
        timers.map(|timer| (timer.index, timer.due.at))
    }

    /// Hashes the time that is left on each timer.
    pub fn deadlines_hash(&self) -> u64 {
        let now = self.world.now;
        let mut hash = 0;
        for runtime in &self.world.runtimes {
            for timer in runtime.timers.values() {
                let local = timer.local_due.since(runtime.clock.monotonic(now));
                hash = mix(mix(hash ^ local.as_micros()) ^ timer.due.at.since(now).as_micros());
            }
        }
        hash
    }

    /// The shape without the timers' deadlines. With `holds_messages` it also omits the arrival times that are beyond the
    /// horizon: a search holds a message there until it chooses its real arrival time. Such a hash does not show a cycle.
    ///
    /// Equal hashes do not imply equal futures: timers may fire in a different order. Pruning by this hash alone can
    /// miss such runs.
    pub fn shape_without_deadlines(&self, holds_messages: bool) -> u64 {
        let mut hasher = Hasher::fast();
        let held_after = holds_messages.then_some(self.until);
        relative_to_awaited(&self.world.nodes, || self.world.hash_timing(held_after, &mut hasher));

        let now = self.world.now.as_micros();
        for (at, index, phase) in &self.plan.timed {
            if *at > self.until {
                // Beyond the horizon, but it still keeps the run from becoming quiescent.
                hasher.number(u64::MAX);
                continue;
            }
            hasher.number(at.as_micros().wrapping_sub(now));
            match phase {
                Phase::Begin => hash_into(&self.faults[usize::from(*index)], &mut hasher),
                Phase::End => hash_fault_end(&self.faults[usize::from(*index)], &mut hasher),
            }
        }

        for (point, index) in &self.plan.anchored {
            hasher.number(self.counted(point));
            hash_into(&self.faults[usize::from(*index)], &mut hasher);
        }
        for index in self.plan.ready.iter().chain(&self.plan.first) {
            hash_into(&self.faults[usize::from(*index)], &mut hasher);
        }
        for pick in self.world.picks.all() {
            hash_into(&pick, &mut hasher);
        }

        // A fault on a message that is already sent shows in the event queue, so only unsent ones are hashed here.
        for (name, message_faults) in self.plan.messages.iter() {
            let next = self.world.counts.next(&CounterKey::named(name));
            if next <= name.ordinal {
                let dropped = message_faults.dropped.iter();
                let duplicated = message_faults.duplicated.iter().map(|(fault, _)| fault);
                let delayed = message_faults.delayed.iter().map(|(fault, _)| fault);
                for index in dropped.chain(duplicated).chain(delayed) {
                    hash_into(&(next, &self.faults[usize::from(*index)]), &mut hasher);
                }
            }
        }

        hasher.finish()
    }

    /// How many deliveries, timers and disk syncs are scheduled. The time to compute a shape grows with it.
    pub fn pending_actions(&self) -> usize {
        self.world.event_queue.len()
    }

    /// Whether any fault has yet to start or end.
    pub fn is_awaiting_faults(&self) -> bool {
        let sent = |name| self.world.counts.next(&CounterKey::named(name)) > name.ordinal;
        !self.plan.timed.is_empty()
            || !self.plan.anchored.is_empty()
            || !self.plan.ready.is_empty()
            || !self.plan.first.is_empty()
            || !self.plan.messages.keys().all(sent)
    }

    /// Whether any latency or fsync time is random, so that equal worlds can diverge.
    pub fn draws(&self) -> bool {
        self.world.draws()
    }

    /// The next ordinal of the name that an anchor refers to.
    fn counted(&self, point: &InjectionPoint) -> u64 {
        let (InjectionPoint::Before(anchor) | InjectionPoint::After(anchor)) = point else { return 0 };
        let name = match anchor {
            Anchor::Sends(name) | Anchor::Receives(name) => CounterKey::named(name),
            Anchor::Writes(name) | Anchor::Durable(name) => CounterKey::of_local(Purpose::Record, name),
            Anchor::Fires(name) => CounterKey::of_local(Purpose::Timer, name),
        };
        u64::from(self.world.counts.next(&name))
    }
}

/// Hashes a fault without its start, which does not affect how it ends.
fn hash_fault_end(fault: &Fault, hasher: &mut Hasher) {
    match fault {
        Fault::Pause { node, .. } => hash_into(&(1, node), hasher),
        Fault::Partition { groups, one_way, .. } => hash_into(&(2, groups, one_way), hasher),
        Fault::SlowLink { from, to, by, .. } => hash_into(&(3, from, to, by), hasher),
        other => hash_into(other, hasher),
    }
}

/// A node's hash, and whether it stays the same for as long as the node does.
fn node_shape(runtime: &NodeRuntime, node: &dyn Node, now: Instant) -> (u64, bool) {
    let mut hasher = Hasher::fast();
    let is_relative = is_relative(|| hash_node(runtime, node, now, Deadlines::Omitted, &mut hasher));
    hasher.number((runtime.uncovered.len() as u64) << 1 | u64::from(runtime.last_record.is_some()));
    hasher.number(runtime.inbox.len() as u64);

    // Only relative values and a drifting clock's offset change while the node is idle.
    let is_stable = !is_relative && runtime.clock.rate_error_ppm() == 0;
    (hasher.finish(), is_stable)
}

impl World {
    fn draws(&self) -> bool {
        self.network.draws() || !self.runtimes.iter().all(|runtime| runtime.fsync.is_fixed())
    }

    /// Hashes node states, connections and the event queue with its order and times, except those of timers.
    fn hash_timing(&self, held_after: Option<Instant>, hasher: &mut Hasher) {
        // With fixed latencies, ordinals only break ties, and hashing the queue in order covers that.
        let ordinals = self.draws();
        self.hash_connections(hasher);
        self.network.hash_into(hasher);
        self.network.hash_timing(self.now, hasher);

        for (runtime, node) in self.runtimes.iter().zip(&self.nodes) {
            hasher.number(runtime.cached_hash(|| node_shape(runtime, &**node, self.now)));
            // A paused node handles its whole inbox when it resumes, so only the order of arrival matters.
            let mut previous = Instant::START;
            for (due, action) in &runtime.inbox {
                hasher.number(u64::from(std::mem::replace(&mut previous, due.at) == due.at));
                due.hash_into(due.at, ordinals, hasher);
                self.hash_flight(*action, hasher);
            }
        }

        for (due, action) in self.event_queue.iter().filter(|(_, action)| !matches!(action, Action::Fire { .. })) {
            let is_held = matches!(action, Action::Deliver(_)) && held_after.is_some_and(|horizon| due.at > horizon);
            // Relative to itself it is due now, which nothing else is between two instants.
            due.hash_into(if is_held { due.at } else { self.now }, ordinals, hasher);
            self.hash_flight(*action, hasher);
        }

        if ordinals {
            hasher.number(mix(self.counts.fingerprint()));
        }
    }
}
