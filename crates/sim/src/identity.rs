//! State identity: a hash of everything that affects a world's future, without bookkeeping.

use super::calls::relative_to_awaited;
use super::clock::{Clock, relative_to};
use super::fingerprint::Hasher;
use super::node::Node;
use super::relative::Relative;
use super::role::Effect;
use super::time::Instant;
use super::trace::NodeId;
use super::world::{Action, Flight, Lateness, NodeRuntime, World};

/// Whether a node's hash covers when its timers are due.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Deadlines {
    Included,
    Omitted,
}

impl World {
    /// The state hash, for detecting visited states.
    pub fn fingerprint(&self) -> u64 {
        let mut hasher = Hasher::keyed(0);
        self.hash_into(&mut hasher);
        hasher.finish()
    }

    /// Hashes node states, in-flight datagrams as a multiset, connections in order, timers and fsyncs relative to now,
    /// and partitions. Ordinals, random values, the current time and the trace are excluded.
    ///
    /// Merging states by this hash relies on nodes serializing all the state that their handlers read, and using clock
    /// readings only relative to each other. Ordinals and latencies only name and time actions, and an untimed search
    /// tries every order.
    ///
    /// The hash also omits three things that can affect the future, so a search can miss a run that depends on them:
    /// the time left until a blocked connection breaks, whether a pending disconnect has left its connection half-open,
    /// and whether a node has ever written a record (until then, an fsync is a no-op).
    pub fn hash_into(&self, hasher: &mut Hasher) {
        relative_to_awaited(&self.nodes, || self.hash_untimed(hasher));
    }

    fn hash_untimed(&self, hasher: &mut Hasher) {
        for (runtime, node) in self.runtimes.iter().zip(&self.nodes) {
            hash_node(runtime, &**node, self.now, Deadlines::Included, hasher);
        }

        self.hash_connections(hasher);
        self.network.hash_into(hasher);

        // Datagrams can arrive in any order, so their sending order is irrelevant. One marked as lost reaches no
        // handler.
        let datagrams = self.flights.values().filter(|flight| !flight.connected && flight.loss.is_none());
        let copies = datagrams.flat_map(|flight| (0..flight.copies).map(move |copy| (flight, copy < flight.arrived)));
        hasher.multiset(1, copies, |(flight, in_inbox), hasher| {
            self.hash_message(flight, hasher);
            hasher.number(u64::from(in_inbox));
        });
    }

    /// Hashes the datagram that an action delivers, if any, with its copies and pending loss.
    pub(super) fn hash_flight(&self, action: Action, hasher: &mut Hasher) {
        if let Action::Deliver(index) = action
            && let Some(flight) = self.flights.get(&index).filter(|flight| !flight.connected)
        {
            let loss = flight.loss.map_or(0, |loss| 1 + loss as u64);
            self.hash_message(flight, hasher);
            hasher.number(loss << 8 | u64::from(flight.copies));
        }
    }

    /// Hashes the channels, their queued messages and the pending disconnects.
    pub(super) fn hash_connections(&self, hasher: &mut Hasher) {
        hasher.number(self.network.channels.len() as u64);
        for ((from, to), channel) in &self.network.channels {
            hasher.number(ends(*from, *to)).number(u64::from(channel.held_since.is_some()));
            hasher.number(channel.queue.len() as u64);
            for index in &channel.queue {
                let flight = &self.flights[index];
                self.hash_message(flight, hasher);
                hasher.number(u64::from(flight.arrived));
                match flight.lateness {
                    Lateness::Until(until) => drop(hasher.number(until.since(self.now).as_micros())),
                    Lateness::InOrder => drop(hasher.text("in order")),
                    Lateness::None | Lateness::Detached => {}
                }
            }
        }

        let inboxes = self.runtimes.iter().flat_map(|runtime| runtime.inbox.iter().map(|(_, action)| action));
        let notices = self.event_queue.values().chain(inboxes).filter_map(|action| match action {
            Action::Disconnect { node, peer, cause } => Some(ends(*node, *peer) | u64::from(cause.code()) << 32),
            _ => None,
        });
        hasher.multiset(5, notices, |ends, hasher| {
            hasher.number(ends);
        });
    }

    pub(super) fn hash_message(&self, flight: &Flight, hasher: &mut Hasher) {
        hash_message(flight, self.clock(flight.name.from), self.now, hasher);
    }
}

/// Hashes a node with its disk, timers and pending effects. Times are relative to the node's own clocks.
pub(super) fn hash_node(
    runtime: &NodeRuntime,
    node: &dyn Node,
    now: Instant,
    deadlines: Deadlines,
    hasher: &mut Hasher,
) {
    let monotonic = runtime.clock.monotonic(now);
    relative_to(monotonic, runtime.clock.wall(now), || {
        node.hash_into(hasher);
        hasher
            .number(u64::from(runtime.is_disk_stalled) << 8 | runtime.status as u64)
            .number(runtime.pauses.len() as u64);
        hasher.number(runtime.clock.wall_error_micros(now) as u64).number(runtime.clock.rate_error_ppm() as u64);

        hash_effects(runtime.pending.iter(), runtime.pending.len(), hasher);
        hasher.number(runtime.syncs.len() as u64);
        for sync in &runtime.syncs {
            hasher.number(sync.covered.len() as u64);
            hash_effects(sync.rest.iter(), sync.rest.len(), hasher);
        }

        hasher.number(runtime.timers.len() as u64);
        for timer in runtime.timers.values() {
            hasher.text(timer.name.kind);
            if deadlines == Deadlines::Included {
                let due = timer.local_due.as_micros();
                let left = timer.local_due.since(monotonic).as_micros();
                hasher.number(Relative::Deadline(due).encoded_as(left));
            }
            timer.payload.hash_into(hasher);
        }
    });
}

/// Times in a message are relative to its sender's clock.
pub(super) fn hash_message(flight: &Flight, clock: &Clock, now: Instant, hasher: &mut Hasher) {
    hasher.number(ends(flight.name.from, flight.name.to)).text(flight.name.kind);
    relative_to(clock.monotonic(now), clock.wall(now), || flight.payload.hash_into(hasher));
}

fn ends(from: NodeId, to: NodeId) -> u64 {
    u64::from(from.0) << 8 | u64::from(to.0)
}

fn hash_effects<'a>(effects: impl Iterator<Item = &'a Effect>, count: usize, hasher: &mut Hasher) {
    hasher.number(count as u64);
    effects.for_each(|effect| effect.hash_into(hasher));
}

impl Effect {
    pub fn hash_into(&self, hasher: &mut Hasher) {
        match self {
            Effect::Send { to, payload, connected } => {
                payload.hash_into(hasher.number(1).number(u64::from(to.0)).number(u64::from(*connected)));
            }
            Effect::Write { record } => record.hash_into(hasher.number(2)),
            Effect::Fsync => drop(hasher.number(3)),
            Effect::Set { timer, after } => timer.hash_into(hasher.number(4).number(after.as_micros())),
            Effect::Cancel { timer } => timer.hash_into(hasher.number(5)),
        }
    }
}
