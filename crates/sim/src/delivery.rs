//! Message delivery. A partition drops datagrams; connections are FIFO, buffer during a partition and break on a
//! timeout or a reset. A message of a connection pool leaves that order if it is delayed, or waits at a paused server.

use super::enabled::StateView;
use super::name::{CounterKey, MessageName};
use super::network::{HalfOpen, Network};
use super::payload::Subject;
use super::recorder::{Recorder, Status};
use super::rules::{Closure, ConnectionState, Delivery, Oldest, Route, is_reset_delivered};
use super::time::{Instant, Span};
use super::trace::{Loss, MessageIndex, NodeId, StepKind};
use super::world::{Action, CLASS_BREAK, Due, Flight, Lateness, World};
use crate::sorted::{map_of, sort_by_key};

/// Keys for resampling a latency, distinct from that of the original send.
const LATENCY_RELEASED: u64 = 2;
const LATENCY_RESET_RESENT: u64 = 3;

impl World {
    pub(super) fn arrive(&mut self, due: Due, index: MessageIndex, recorder: &mut dyn Recorder) {
        let Some(delivery) = self.delivery(index) else { return };
        let is_early = self.is_due_early(index);
        let Some(flight) = self.flights.get_mut(&index) else { return };
        let from = flight.name.from;
        let to = flight.name.to;
        let connected = flight.connected;

        match delivery {
            Delivery::Held => self.hold(from, to),
            Delivery::Lost(loss) => {
                self.remove_copy(index);
                self.step(to, StepKind::Lose(index, loss), recorder);
                if connected && loss == Loss::ReceiverDown {
                    self.break_connection(from, to, Closure::Broken, recorder);
                }
            }
            Delivery::Arrives if self.runtimes[to.index()].status == Status::Paused => {
                // It is counted already if an earlier pause put it into the inbox.
                flight.arrived = flight.copies.min(flight.arrived + 1);
                self.runtimes[to.index()].inbox.push((due, Action::Deliver(index)));
                if self.waits_on_own_connection(index) {
                    self.take_off_connection(index);
                }
            }
            Delivery::Arrives if is_early => self.detach(index),
            Delivery::Arrives => {
                let payload = flight.payload.clone();
                self.remove_copy(index);
                self.handle(to, |process, now, effects| process.receive(now, from, &*payload, effects));
                self.step(to, StepKind::Deliver(index), recorder);
            }
        }
    }

    /// Whether a message would now be detached rather than delivered.
    pub(super) fn is_due_early(&self, index: MessageIndex) -> bool {
        let lateness = self.flights.get(&index).map(|flight| flight.lateness);
        matches!(lateness, Some(Lateness::Until(until)) if until > self.now)
    }

    /// Takes a delayed message off its connection, so that later ones overtake it. This records no step.
    fn detach(&mut self, index: MessageIndex) {
        let Some(flight) = self.flights.get_mut(&index) else { return };
        let Lateness::Until(until) = flight.lateness else { return };
        flight.arrived = 0;
        self.event_queue.insert(Due::message(until, &flight.name, 0), Action::Deliver(index));
        self.take_off_connection(index);
    }

    /// From now on nothing waits for the message, and only a crash of its receiver loses it.
    fn take_off_connection(&mut self, index: MessageIndex) {
        let Some(mut flight) = self.flights.get(&index).cloned() else { return };
        let MessageName { from, to, .. } = flight.name;
        if let Some(channel) = self.network.channels.get_mut(&(from, to)) {
            channel.queue.retain(|other| *other != index);
        }
        if let Some(payload) = self.node_mut(to).detach(from, &*flight.payload) {
            flight.payload = payload;
        }
        self.flights.insert(index, Flight { connected: false, lateness: Lateness::Detached, ..flight });
    }

    /// Whether a request in a paused server's inbox has come on a connection of its own. A server that resumes serves those
    /// in any order.
    fn waits_on_own_connection(&self, index: MessageIndex) -> bool {
        let Some(Flight { name, payload, lateness: Lateness::None, .. }) = self.flights.get(&index) else {
            return false;
        };
        self.head_of(name.from, name.to) == Some(index)
            && self.nodes[name.from.index()].transport(name.to, &**payload).detaches_at_paused_server()
    }

    fn head_of(&self, from: NodeId, to: NodeId) -> Option<MessageIndex> {
        self.network.channels.get(&(from, to))?.queue.front().copied()
    }

    /// Keeps the oldest request of a connection that is closing, if it survives that.
    fn keep_oldest_request(&mut self, client: NodeId, server: NodeId) {
        let Some(index) = self.head_of(client, server) else { return };
        let Some(flight) = self.flights.get(&index) else { return };
        let oldest = Oldest {
            is_delayed: self.has_late_request(client, server),
            has_arrived: flight.arrived > 0,
            is_receiver_down: self.status(server) == Status::Down,
        };
        if self.nodes[client.index()].transport(server, &*flight.payload).survives_close(oldest) {
            self.take_off_connection(index);
        }
    }

    /// Whether the oldest request of an ordered connection is still delayed.
    fn has_late_request(&self, client: NodeId, server: NodeId) -> bool {
        let Some(index) = self.head_of(client, server) else { return false };
        self.flights.get(&index).is_some_and(|it| it.lateness == Lateness::InOrder && it.earliest > self.now)
            && self.event_queue.values().any(|action| *action == Action::Deliver(index))
    }

    /// Starts the timeouts of the connections that a partition cuts while they are in use but silent: those with an open
    /// transaction or a late request. Keepalive or an idle timeout ends them although nothing is sent.
    pub(super) fn time_out_sessions(&mut self) {
        let connections: Vec<(NodeId, NodeId)> = self.network.channels.keys().copied().collect();
        for (client, server) in connections {
            if !self.nodes[server.index()].has_session(client) && !self.has_late_request(client, server) {
                continue;
            }
            for (from, to) in [(client, server), (server, client)] {
                if self.network.is_cut(from, to) {
                    self.network.channels.entry((from, to)).or_default();
                    self.hold(from, to);
                }
            }
        }
    }

    /// Drops the detached messages for a node that has crashed, unless they outlast that.
    pub(super) fn lose_detached(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        let is_lost = |world: &World, flight: &Flight| {
            let transport = || world.nodes[flight.name.from.index()].transport(node, &*flight.payload);
            flight.lateness == Lateness::Detached
                && flight.name.to == node
                && !(flight.arrived == 0 && transport().outlasts_crash_when_delayed())
        };
        while let Some((&index, _)) = self.flights.iter().find(|(_, flight)| is_lost(self, flight)) {
            self.flights.remove(&index);
            self.step(node, StepKind::Lose(index, Loss::ConnectionBroken), recorder);
            self.forget_lost_messages();
        }
    }

    /// Removes one copy of a message from the network.
    fn remove_copy(&mut self, index: MessageIndex) {
        let Some(flight) = self.flights.get_mut(&index) else { return };
        flight.copies -= 1;
        flight.arrived = flight.arrived.saturating_sub(1);
        let direction = (flight.name.from, flight.name.to);
        let connected = flight.connected;
        let is_last = flight.copies == 0;

        // A queue is in sending order, which is the order of message indices.
        if connected
            && let Some(channel) = self.network.channels.get_mut(&direction)
            && let Ok(place) = channel.queue.binary_search(&index)
        {
            channel.queue.remove(place);
        }

        if is_last {
            self.flights.remove(&index);
        }
    }

    /// Drops the datagrams in the inbox of a paused process that crashes.
    pub(super) fn lose_inbox(&mut self, node: NodeId, recorder: &mut dyn Recorder) {
        for (_, action) in std::mem::take(&mut self.runtimes[node.index()].inbox) {
            if let Action::Deliver(index) = action
                && let Some(flight) = self.flights.get(&index)
                && !flight.connected
            {
                self.remove_copy(index);
                self.step(node, StepKind::Lose(index, Loss::ReceiverDown), recorder);
            }
        }
    }

    /// Queues a message on a connection, opening it if necessary. Returns the earliest delivery time, and the reason if
    /// the message will be lost.
    pub(super) fn enqueue(
        &mut self,
        from: NodeId,
        to: NodeId,
        index: MessageIndex,
        due: Instant,
    ) -> (Instant, Option<Loss>) {
        let route = Route::Connection { is_half_open: self.network.half_open.contains_key(&(from, to)) };
        if let Some(loss) = route.loss() {
            return (due, Some(loss));
        }

        // The receiver must see the old connection close before the new one opens.
        let earliest = self.network.half_open.get(&(to, from)).map_or(Instant::START, |half| half.detected_at);
        let channel = self.network.channels.entry((from, to)).or_default();
        let due = due.max(channel.last_due.max(earliest) + Span::micros(1));
        channel.last_due = due;
        channel.queue.push_back(index);
        (due, None)
    }

    /// Marks a direction of a connection as blocked by a partition, and starts its timeout.
    fn hold(&mut self, from: NodeId, to: NodeId) {
        let now = self.now;
        let Some(channel) = self.network.channels.get_mut(&(from, to)) else { return };
        if channel.held_since.is_none() {
            channel.held_since = Some(now);
            self.schedule_breaks(from, to);
        }
    }

    /// Schedules the connection to break when either direction has been blocked for the connection timeout.
    fn schedule_breaks(&mut self, from: NodeId, to: NodeId) {
        let one = from.min(to);
        let other = from.max(to);
        self.event_queue.retain(|_, action| *action != Action::Break { one, other });
        let held = |direction| self.network.channels.get(&direction).and_then(|channel| channel.held_since);
        if let Some(since) = [held((one, other)), held((other, one))].into_iter().flatten().min() {
            let due = Due::plain(since + self.network.connection_timeout, CLASS_BREAK, one, other, 0);
            self.event_queue.insert(due, Action::Break { one, other });
        }
    }

    /// Reschedules blocked messages after a partition heals, preserving FIFO order with those still in flight.
    pub(super) fn release_held(&mut self) {
        let network = &self.network;
        let free = |(from, to): (NodeId, NodeId)| !network.is_cut(from, to);
        let held = network.channels.iter().filter(|(ends, channel)| channel.held_since.is_some() && free(**ends));
        let released: Vec<(NodeId, NodeId)> = held.map(|(ends, _)| *ends).collect();

        // Messages that are not blocked yet keep their due times, unless that would overtake a released one.
        let mut queued: Vec<(MessageIndex, Due)> = self
            .event_queue
            .iter()
            .filter_map(|(due, action)| if let Action::Deliver(index) = action { Some((*index, *due)) } else { None })
            .collect();
        sort_by_key(&mut queued, |(index, _)| *index);
        let queued = map_of(queued);

        for (from, to) in released {
            let Some(channel) = self.network.channels.get_mut(&(from, to)) else { continue };
            channel.held_since = None;
            let queue: Vec<MessageIndex> = channel.queue.iter().copied().collect();
            let mut last = self.now;
            for index in queue.into_iter().filter(|index| self.flights[index].arrived == 0) {
                let name = self.flights[&index].name;
                let again = || self.now + self.network.latency(self.seed, &name, LATENCY_RELEASED);
                let wanted = queued.get(&index).map_or_else(again, |due| due.at);
                last = wanted.max(last + Span::micros(1));
                if let Some(due) = queued.get(&index) {
                    self.event_queue.remove(due);
                }
                self.event_queue.insert(Due::message(last, &name, 0), Action::Deliver(index));
            }

            if let Some(channel) = self.network.channels.get_mut(&(from, to)) {
                channel.last_due = channel.last_due.max(last);
            }

            self.schedule_breaks(from, to);
        }
    }

    /// Whether a reset of the connection between two nodes would apply now.
    pub fn can_reset(&self, one: NodeId, other: NodeId) -> bool {
        let Network { channels, half_open, .. } = &self.network;
        let directions = [(one, other), (other, one)];
        let has_crashed = |ends: &(NodeId, NodeId)| self.status(ends.0) == Status::Down || half_open.contains_key(ends);
        let state = ConnectionState {
            is_open: one != other && directions.iter().any(|ends| channels.contains_key(ends)),
            has_crashed_end: directions.iter().any(has_crashed),
        };
        state.can_be_reset()
    }

    /// Resets the connection of one transaction, if either node runs it for the other. No other message is affected.
    pub(super) fn reset_session(&mut self, one: NodeId, other: NodeId, session: u8) -> bool {
        for (node, peer) in [(one, other), (other, one)] {
            if self.status(node) == Status::Running && session < self.nodes[node.index()].pooled_sessions(peer) {
                let notice = Action::Disconnect { node, peer, cause: Closure::SessionReset(session) };
                self.event_queue.entry(Due::disconnect(self.now, node, peer)).or_insert(notice);
                return true;
            }
        }
        false
    }

    /// Breaks a connection, drops its in-flight messages and notifies both ends unless they are down.
    pub(super) fn break_connection(&mut self, one: NodeId, other: NodeId, cause: Closure, recorder: &mut dyn Recorder) {
        self.close(one, other, recorder);
        for (node, peer) in [(one, other), (other, one)] {
            if self.status(node) != Status::Down {
                let notice = Action::Disconnect { node, peer, cause };
                self.event_queue.insert(Due::disconnect(self.now, node, peer), notice);
            }
        }
    }

    /// Closes a connection and drops its in-flight messages.
    fn close(&mut self, one: NodeId, other: NodeId, recorder: &mut dyn Recorder) {
        self.keep_oldest_request(one, other);
        self.keep_oldest_request(other, one);
        let lost = self.network.close(one, other);
        for &index in &lost {
            if let Some(flight) = self.flights.remove(&index) {
                self.step(flight.name.to, StepKind::Lose(index, Loss::ConnectionBroken), recorder);
            }
        }
        if !lost.is_empty() {
            self.forget_lost_messages();
        }
        self.schedule_breaks(one, other);
    }

    /// Closes a crashed node's connections. After a process crash the OS sends a reset. After a power loss, or across a
    /// partition, the peer finds out only by timeout.
    pub(super) fn break_on_crash(&mut self, node: NodeId, is_powered_off: bool, recorder: &mut dyn Recorder) {
        self.network.half_open.retain(|(survivor, _), _| *survivor != node);
        for peer in self.network.peers(node) {
            self.close(node, peer, recorder);
            if peer == node || self.status(peer) == Status::Down {
                continue;
            }

            let ordinal = self.counts.count(&CounterKey::disconnect(node, peer));
            let takes = if is_reset_delivered(is_powered_off, self.network.is_cut(node, peer)) {
                self.network.latency(self.seed, &reset_name(node, peer, ordinal), 0)
            } else {
                self.network.connection_timeout
            };
            self.notify(node, peer, self.now + takes, is_powered_off);
        }
    }

    /// Sends the resets that half-open connections are waiting for, after a restart or a healed partition.
    pub(super) fn resend_resets(&mut self, restarted: Option<NodeId>) {
        let half_open = &mut self.network.half_open;
        for ((_, crashed), half) in half_open.iter_mut() {
            half.is_powered_off &= restarted != Some(*crashed);
        }

        let network = &self.network;
        let waiting: Vec<(NodeId, NodeId, Instant)> = network
            .half_open
            .iter()
            .filter(|((survivor, crashed), half)| {
                is_reset_delivered(half.is_powered_off, network.is_cut(*crashed, *survivor))
            })
            .map(|((survivor, crashed), half)| (*survivor, *crashed, half.detected_at))
            .collect();

        for (survivor, crashed, detected_at) in waiting {
            let ordinal = self.counts.next(&CounterKey::disconnect(crashed, survivor)) - 1;
            let latency =
                self.network.latency(self.seed, &reset_name(crashed, survivor, ordinal), LATENCY_RESET_RESENT);
            if self.now + latency < detected_at {
                self.notify(crashed, survivor, self.now + latency, false);
                self.follow_reset(crashed, survivor, self.now + latency);
            }
        }
    }

    /// Brings forward the messages of a new connection, which were waiting for the old one to time out.
    fn follow_reset(&mut self, from: NodeId, to: NodeId, reset_at: Instant) {
        let Some(channel) = self.network.channels.get_mut(&(from, to)) else { return };
        let mut last = reset_at;
        for &index in &channel.queue {
            let scheduled = self.event_queue.iter().find(|(_, action)| **action == Action::Deliver(index));
            let (Some((&due, _)), Some(flight)) = (scheduled, self.flights.get(&index)) else { continue };

            last = flight.earliest.max(last + Span::micros(1));
            self.event_queue.remove(&due);
            self.event_queue.insert(Due::message(last, &flight.name, 0), Action::Deliver(index));
        }
        channel.last_due = last;
    }

    /// Schedules the disconnect at the surviving end of a connection.
    fn notify(&mut self, crashed: NodeId, survivor: NodeId, at: Instant, is_powered_off: bool) {
        let action = Action::Disconnect { node: survivor, peer: crashed, cause: Closure::Broken };
        self.event_queue.retain(|_, other| *other != action);
        let at =
            self.network.half_open.get(&(survivor, crashed)).map_or(at, |half| half.detected_at.min(at).max(self.now));
        self.network.half_open.insert((survivor, crashed), HalfOpen { detected_at: at, is_powered_off });
        self.event_queue.insert(Due::disconnect(at, survivor, crashed), action);
    }
}

/// The name that keys the latency of a connection reset.
fn reset_name(crashed: NodeId, survivor: NodeId, ordinal: u32) -> MessageName {
    MessageName { to: survivor, kind: "reset", subject: Subject::NONE, from: crashed, ordinal }
}
