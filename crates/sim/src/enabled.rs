//! Which actions are enabled. The rules apply both to a [`World`] and to the model checker's interned form of it.

use super::fingerprint::Hasher;
use super::identity::hash_message;
use super::network::{Channel, Network, NodeSet};
use super::recorder::Status;
use super::rules::{Delivery, Transit};
use super::time::Instant;
use super::trace::{MessageIndex, NodeId};
use super::untimed::TimerRule;
use super::world::{Action, Due, Flight, Lateness, NodeRuntime, World};

/// Read access to a global state.
pub(super) trait StateView {
    fn time(&self) -> Instant;
    fn runtime(&self, node: NodeId) -> &NodeRuntime;
    fn flight(&self, index: MessageIndex) -> Option<&Flight>;
    /// For its partitions; its channels may be missing.
    fn network_faults(&self) -> &Network;
    /// For its timestamps; its queue may be missing.
    fn channel(&self, from: NodeId, to: NodeId) -> Option<&Channel>;
    /// Whether the message is at the head of its connection, ignoring those that a paused node has already received.
    fn is_first(&self, index: MessageIndex, from: NodeId, to: NodeId) -> bool;

    /// The outcome for a message that is due now, or `None` if it is no longer in flight.
    fn delivery(&self, index: MessageIndex) -> Option<Delivery> {
        let flight = self.flight(index)?;
        let from = flight.name.from;
        let to = flight.name.to;
        if let Some(loss) = flight.loss {
            return Some(Delivery::Lost(loss));
        }

        let transit = Transit {
            is_connected: flight.connected,
            has_arrived: flight.arrived > 0,
            is_detached: flight.lateness == Lateness::Detached,
            is_cut: self.network_faults().is_cut(from, to),
            is_queued: flight.connected && !self.is_first(index, from, to),
            is_receiver_down: self.runtime(to).status == Status::Down,
        };
        Some(transit.delivery())
    }

    /// Whether the message can be the first that a partition blocks, which starts the connection timeout.
    fn can_be_held(&self, index: MessageIndex) -> bool {
        self.flight(index).is_some_and(|Flight { name, .. }| {
            let channel = self.channel(name.from, name.to);
            self.is_first(index, name.from, name.to) && channel.is_some_and(|channel| channel.held_since.is_none())
        })
    }

    /// Whether a queued action is enabled, ignoring its due time. A node must start, and then apply its pending
    /// effects, before it handles another event.
    fn is_enabled(&self, due: &Due, action: Action, starting: NodeSet) -> bool {
        let runtime = self.runtime(due.node());
        let ready = runtime.pending.is_empty();
        let runs = ready && runtime.status == Status::Running;
        let started = starting & (1 << due.node().0) == 0;

        match action {
            Action::Perform(_) => false,
            Action::Break { .. } => true,
            Action::Start(_) => runs,
            Action::Deliver(index) => match self.delivery(index) {
                Some(Delivery::Arrives) => runs && started,
                // A message marked as lost is excluded from state identity, so it must not be a choice.
                Some(Delivery::Lost(_)) => ready && self.flight(index).is_some_and(|flight| flight.loss.is_none()),
                Some(Delivery::Held) => self.can_be_held(index),
                None => false,
            },
            Action::Sync(_) => runs && runtime.syncs.front().is_some_and(|sync| sync.due == *due),
            Action::Disconnect { .. } | Action::Fire { .. } => runs && started,
        }
    }

    /// See [`World::node_of`].
    fn actor(&self, action: Action) -> Option<NodeId> {
        match action {
            Action::Perform(node) | Action::Start(node) | Action::Sync(node) => Some(node),
            Action::Disconnect { node, .. } | Action::Fire { node, .. } => Some(node),
            Action::Deliver(index) => self.flight(index).map(|flight| flight.name.to),
            Action::Break { .. } => None,
        }
    }

    /// See [`World::alone_at`].
    fn single_node_action(&self, action: Action, rule: TimerRule) -> Option<(NodeId, u64)> {
        let node = self.actor(action).filter(|node| self.runtime(*node).status == Status::Running)?;
        let mut hasher = Hasher::keyed(0);
        hasher.number(u64::from(node.0));

        match action {
            Action::Deliver(index) if self.delivery(index) == Some(Delivery::Arrives) => {
                let flight = self.flight(index)?;
                hash_message(flight, &self.runtime(flight.name.from).clock, self.time(), hasher.text("deliver"));
            }
            Action::Sync(_) => drop(hasher.text("sync")),
            // Under `Patient`, a timer depends on every other action and advances global time.
            Action::Fire { kind, subject, .. } if rule == TimerRule::Any => {
                hasher.text("fire").text(kind).number(u64::from(subject.0));
            }
            _ => return None,
        }

        Some((node, hasher.finish()))
    }
}

/// The nodes that these queued actions start.
pub(super) fn starting<'a>(queued: impl Iterator<Item = &'a Action>) -> NodeSet {
    let started = |action: &Action| if let Action::Start(node) = action { 1 << node.0 } else { 0 };
    queued.map(started).fold(0, |set, node| set | node)
}

impl StateView for World {
    fn time(&self) -> Instant {
        self.now
    }

    fn runtime(&self, node: NodeId) -> &NodeRuntime {
        &self.runtimes[node.index()]
    }

    fn flight(&self, index: MessageIndex) -> Option<&Flight> {
        self.flights.get(&index)
    }

    fn network_faults(&self) -> &Network {
        &self.network
    }

    fn channel(&self, from: NodeId, to: NodeId) -> Option<&Channel> {
        self.network.channels.get(&(from, to))
    }

    fn is_first(&self, index: MessageIndex, from: NodeId, to: NodeId) -> bool {
        let paused = self.status(to) == Status::Paused;
        let Some(channel) = self.channel(from, to) else { return false };
        if !paused {
            return channel.queue.front() == Some(&index);
        }

        // Messages arrive in order, so those in the inbox are a prefix of the queue. One of them is due again if its
        // receiver has resumed, and paused once more before handling it.
        let in_inbox = channel.queue.partition_point(|other| self.flights[other].arrived > 0);
        channel.queue.binary_search(&index).is_ok_and(|position| position <= in_inbox)
    }
}
