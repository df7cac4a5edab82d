//! How a move changes a state. The simulator's [`rules`](faultline_sim::rules) decide what becomes of each message.

use super::local::{Item, LocalStep};
use super::model::Model;
use super::monitors::{Properties, Scene};
use super::moves::{Action, Deadline, DeadlineSet, Hold, InFlight, Injection, Move};
use super::network::{Connection, Flight, Order};
use super::space::{Time, contains};
use super::state::State;
use super::tables::{Event, Extent, MessageId, Output, Picks, ReactionId, Stimulus};
use super::timing::Key;
use super::ttl;
use faultline_sim::choice::{LATE_START, USUAL_LATENESS};
use faultline_sim::node::Visibility;
use faultline_sim::rules::{BACKGROUND_FSYNC, Closure, Delivery, Oldest, Route, is_reset_delivered};
use faultline_sim::time::{Instant, Span};
use faultline_sim::trace::{Loss, NodeId, StepKind};
use smallvec::SmallVec;

/// The time after the initial starts. It is not zero, so that a node can tell a restart from its first start.
const AFTER_START: Instant = Instant::from_micros(1);

/// What the moves of a transition did besides changing the state.
#[derive(Clone, Copy, Default)]
pub(super) struct Outcome {
    pub violated: Properties,
    /// Whether a property could notice them.
    pub is_visible: bool,
    /// The deadlines that they set, cancel or reach.
    pub changed: DeadlineSet,
    /// That of the latest handler.
    pub reaction: Option<ReactionId>,
    /// The fault that the latest injection has begun.
    pub hold: Option<Hold>,
}

pub(super) struct StateChange<'a> {
    pub state: &'a mut State,
    pub model: &'a mut Model,
    pub outcome: Outcome,
    /// For the next handler.
    pub picks: Picks,
}

impl<'a> StateChange<'a> {
    pub fn new(state: &'a mut State, model: &'a mut Model) -> StateChange<'a> {
        StateChange { state, model, outcome: Outcome::default(), picks: Picks::default() }
    }

    /// Returns `None` if the move is impossible or has no effect.
    pub fn apply(&mut self, step: Move) -> Option<()> {
        if !matches!(step, Move::Apply(Action::Start(_), _) | Move::Inject(_) | Move::Choose(_)) {
            self.state.now = self.state.now.max(AFTER_START);
        }

        match step {
            Move::Choose(picks) => {
                self.picks = picks;
                return Some(());
            }
            Move::Wait(span) => self.wait(span),
            Move::Reach(deadline) => self.state.timing.reach(deadline, &mut self.model.zones)?,
            Move::Miss(deadline) => {
                self.remove(Key::Deadline(deadline));
                self.state.timing.missed.push(deadline);
            }
            Move::Apply(action, effects) => self.apply_action(action, effects)?,
            Move::Lapse(node, slot) => self.lapse(node, slot)?,
            Move::Lose(message) => self.lose_doomed(message),
            Move::Inject(injection) => self.inject(injection)?,
            Move::Recover(hold) => self.recover(hold)?,
            Move::StopSyncing(node) => {
                self.react(node, Event::StopSyncing, Extent::UpToFsync, 0)?;
                self.hold(Hold::Unsynced(node), Some(BACKGROUND_FSYNC));
                // The fault is the power loss.
                self.outcome.hold = None;
            }
            Move::Stop(node) => {
                self.state.stopped |= 1 << node.0;
                self.remove(Key::End(Hold::Down(node)));
            }
        }

        // Each power loss that the run is committed to needs a fault.
        if self.state.unsynced().count() > self.state.faults_left.into() {
            return None;
        }

        self.state.is_recovering = matches!(step, Move::Recover(_)) && !self.state.holds.is_empty();
        // The delivery that follows a duplication refers to its message by position.
        if !matches!(step, Move::Inject(Injection::Duplicate { .. })) {
            self.settle();
        }
        Some(())
    }

    fn wait(&mut self, span: Option<Span>) {
        let doomed = self.state.network.in_flight().filter(|(_, it)| self.state.is_doomed(&self.model.space, it));
        let doomed: SmallVec<[InFlight; 4]> = doomed.map(|(message, _)| message).collect();
        doomed.into_iter().rev().for_each(|message| self.lose_doomed(message));

        let state = &mut *self.state;
        let Model { space, seen, tables, zones, .. } = &mut *self.model;
        for (_, deadline) in state.timing.deadlines() {
            if let Deadline::Timer(node, _) = deadline {
                seen.waiting |= 1 << node.0;
            }
        }

        // This makes retry loops finite, at a price: see `Network::fold_retries`.
        seen.has_folded_retries |=
            state.network.fold_retries(space.retries_max.into(), &state.locals, tables, state.now);

        state.synced = 0;
        state.network.flights.iter_mut().for_each(|flight| flight.due = 0);

        state.timing.wait(span.map(|span| span.as_micros() as i64), zones);
        if let (Some(span), Time::Sampled(_)) = (span, &space.time) {
            state.now = state.now + span;
        }

        // A TTL that may last any time does not count down.
        let jumped = state.drifting & space.jumping;
        let is_unbounded = |(_, it): &(_, Deadline)| matches!(it, Deadline::Ttl(node, _) if contains(jumped, *node));
        for (_, deadline) in state.timing.deadlines().filter(is_unbounded).collect::<SmallVec<[_; 4]>>() {
            state.timing.remove(Key::Deadline(deadline), zones);
            state.timing.insert(Key::Deadline(deadline), (0, ttl::UNBOUNDED.as_micros() as i64), zones);
        }
    }

    fn lapse(&mut self, node: NodeId, slot: u8) -> Option<()> {
        if contains(self.state.sweeping_late, node) {
            let assumptions = &self.model.space.faults.assumptions;
            let lateness = assumptions.pause_max.map(|pause| pause.times(assumptions.faults.into()));
            self.set_within(Deadline::Sweep(node), lateness.unwrap_or(ttl::UNBOUNDED));
        }
        self.react(node, Event::Lapse(slot), Extent::UpToFsync, 0)
    }

    fn apply_action(&mut self, action: Action, effects: Option<u8>) -> Option<()> {
        let began = match action {
            Action::Deliver(message) => self.state.network.flight(message).due,
            Action::Sync(_) => self.state.synced,
            _ => 0,
        };

        let (node, event) = match action {
            Action::Start(node) => {
                self.state.starting &= !(1 << node.0);
                (node, Event::Start)
            }
            Action::Sync(node) => (node, Event::Sync),
            Action::Deliver(message) => {
                if let Delivery::Lost(loss) = self.state.fate(&self.model.space, message) {
                    self.lose(message, loss);
                    self.break_connection(message.from, message.to);
                    return Some(());
                }
                (message.to, Event::Receive(self.state.network.flights.remove(message.index.into()).message))
            }
            Action::Arrive(message) => {
                self.state.network.flights[usize::from(message.index)].has_arrived = true;
                return Some(());
            }
            Action::Notice { node, peer } | Action::Expire(Deadline::Disconnect { node, peer }) => {
                let is_reset = self.state.network.is(Connection::Reset, node, peer);
                self.state
                    .network
                    .unmark(|state, own, other| state != Connection::Open && (own, other) == (node, peer));
                self.remove(Key::Deadline(Deadline::Disconnect { node, peer }));
                (node, Event::Disconnect(peer, if is_reset { Closure::Reset } else { Closure::Broken }))
            }
            Action::Expire(deadline @ Deadline::Timer(node, timer)) => {
                self.remove(Key::Deadline(deadline));
                (node, Event::Fire(timer))
            }
            Action::Expire(deadline @ Deadline::Sweep(node)) => {
                self.remove(Key::Deadline(deadline));
                // A command may have removed the last key with a TTL.
                if ttl::watcher(&*self.model.tables.local(self.state.locals[node.index()]).local.node).is_none() {
                    return Some(());
                }
                (node, Event::Sweep)
            }
            // It lapses instead, which is no step of its node.
            Action::Expire(Deadline::Ttl(..)) => return None,
            Action::Expire(Deadline::Break { from, to }) => {
                self.break_connection(from, to);
                return Some(());
            }
        };

        // A program's handler is invisible until its fsync, so only a fault can tell the two steps from one.
        let is_atomic = self.model.space.is_program() && self.state.faults_left == 0;
        let whole = if is_atomic { Extent::Whole } else { Extent::UpToFsync };
        self.react(node, event, effects.map_or(whole, Extent::Partly), began)
    }

    /// `began` is the time of the event in the simulator, like [`Flight::due`].
    fn react(&mut self, node: NodeId, event: Event, extent: Extent, began: u32) -> Option<()> {
        let state = &mut *self.state;
        let Model { space, seen, tables, observer, .. } = &mut *self.model;
        let is_during_fault = tables.local(state.locals[node.index()]).stores_messages && !state.holds.is_empty();
        let retries_max = if is_during_fault { space.retries_max } else { u8::MAX };
        let picks = if matches!(event, Event::Lapse(_)) { Picks::default() } else { std::mem::take(&mut self.picks) };
        let stimulus = Stimulus { local: state.locals[node.index()], event, extent, picks, retries_max };
        let id = tables.react(stimulus, state.now, space, seen)?;
        let reaction = tables.reaction(id);

        if !reaction.visible.is_empty() {
            let scene = Scene { tables, locals: &state.locals, node, now: state.now };
            self.outcome.violated |= observer.observe(&mut state.monitors, scene, &reaction.visible);
            self.outcome.is_visible = true;
        }

        let ended = began.saturating_add(space.fsync.saturating_mul(reaction.syncs.into()));
        if tables.local(reaction.next).local.is_syncing() {
            state.synced = state.synced.max(ended.saturating_add(space.fsync));
        }
        seen.burst = seen.burst.max(ended);

        let next = tables.local(reaction.next);
        if next.local.ttls.unwrap_or(0) == 0 {
            state.sweeping_late &= !(1 << node.0);
        }

        let abandoned = reaction.abandoned;
        let outputs = reaction.outputs.len();
        state.locals[node.index()] = reaction.next;
        self.outcome.reaction = Some(id);
        if abandoned != 0 {
            self.abandon(node, abandoned);
        }

        for index in 0..outputs {
            match self.model.tables.reaction(id).outputs[index] {
                Output::Send(message) => self.send(message, ended),
                Output::Write(ref record) => {
                    self.model.ordinals.iter_mut().for_each(|ordinals| *ordinals.count(node, None, &**record) += 1)
                }
                Output::Set(timer, _) if self.model.tables.timer(timer).kind() == LATE_START => {
                    self.start_late(Deadline::Timer(node, timer))
                }
                Output::Set(timer, after) => self.set_on_clock(node, Deadline::Timer(node, timer), after),
                Output::Cancel(timer) => self.remove(Key::Deadline(Deadline::Timer(node, timer))),
                Output::SetTtl(slot, ttl) => self.set_on_clock(node, Deadline::Ttl(node, slot), ttl),
                Output::CancelTtl(slot) => self.remove(Key::Deadline(Deadline::Ttl(node, slot))),
            }
        }
        Some(())
    }

    /// Follows a node that no longer waits for these calls. A datagram that responds to one can have no effect.
    fn abandon(&mut self, caller: NodeId, calls: u32) {
        let state = &mut *self.state;
        let tables = &mut self.model.tables;
        for local in &mut state.locals {
            *local = tables.local_after_abandonment(*local, caller, calls);
        }
        state.network.flights.retain(|flight| {
            flight.message = tables.message_after_abandonment(flight.message, caller, calls);
            let entry = tables.message(flight.message);
            if flight.order == Order::Awaited {
                flight.order = entry.order;
            }
            flight.is_connected || !entry.is_ignored
        });
    }

    fn send(&mut self, message: MessageId, at: u32) {
        let entry = self.model.tables.message(message);
        let from = entry.from;
        let to = entry.to;
        let is_connected = entry.is_connected;
        let order = entry.order;
        let ordinal = self.model.ordinals.as_mut().map_or(0, |ordinals| {
            let count = ordinals.count(from, Some(to), &*entry.payload);
            *count = count.saturating_add(1);
            *count
        });

        let route = if is_connected {
            Route::Connection { is_half_open: self.state.network.is(Connection::HalfOpen, from, to) }
        } else {
            Route::Datagram { is_cut: self.state.is_cut(&self.model.space, from, to) }
        };
        if route.loss().is_some() || (entry.is_ignored && !is_connected) {
            return;
        }

        // Only a later crash asks which connections are open.
        let network = &mut self.state.network;
        if is_connected && self.state.faults_left > 0 {
            network.mark(Connection::Open, from.min(to), from.max(to));
        }
        let due = at.saturating_add(self.model.space.latency);
        network.flights.push(Flight {
            message,
            from,
            to,
            is_connected,
            order,
            has_arrived: false,
            hold: None,
            due,
            ordinal,
        });
    }

    fn inject(&mut self, injection: Injection) -> Option<()> {
        if self.state.is_free(&self.model.space, injection) {
            self.state.actions_left -= 1;
        } else {
            self.state.budget = self.model.spend(self.state.budget, injection)?;
            self.state.faults_left -= 1;
        }

        match injection {
            Injection::Crash(node) => self.crash(node, None)?,
            Injection::PowerLoss(node, kept) => self.crash(node, Some(kept))?,
            Injection::Pause(node) => {
                // It may have begun after Redis's latest handler read the clock, and before that set the sweep's timer.
                let entry = self.model.tables.local(self.state.locals[node.index()]);
                if entry.local.ttls.unwrap_or(0) != 0 && entry.visibility != Visibility::Nothing {
                    self.state.sweeping_late |= 1 << node.0;
                }
                // Its fsyncs wait for it to resume.
                self.remove(Key::End(Hold::Unsynced(node)));
                self.hold(Hold::Paused(node), self.model.space.faults.assumptions.pause_max);
                self.show(node, StepKind::Inject(0), None);
            }
            Injection::Partition(cut) => {
                self.hold(Hold::Partition(cut), self.model.space.faults.assumptions.delay_max);
                self.time_out_sessions();
                self.show(self.model.space.cut(cut).sides[0][0], StepKind::Inject(0), None);
            }
            Injection::Reset(one, other) => {
                self.show(one, StepKind::Inject(0), None);
                self.break_connection(one, other);
                self.state.network.mark(Connection::Reset, one, other);
                self.state.network.mark(Connection::Reset, other, one);
            }
            Injection::SessionReset { client, server, index } => {
                self.react(server, Event::Disconnect(client, Closure::SessionReset(index)), Extent::UpToFsync, 0)?
            }
            Injection::Drop(message) => self.lose(message, Loss::Dropped),
            Injection::Delay(message) => self.delay(message.index.into())?,
            Injection::Duplicate { message, is_late } => {
                self.state.has_duplicated = true;
                let copy = *self.state.network.flight(message);
                self.state.network.flights.push(copy);
                if is_late {
                    self.delay(self.state.network.flights.len() - 1)?;
                }
            }
            Injection::Custom(index, effects) => {
                let node = self.model.space.custom_faults[usize::from(index)].node;
                (!self.state.is_paused(node)).then_some(())?;
                let before = self.state.locals[node.index()];
                self.react(node, Event::Custom(index), effects.map_or(Extent::UpToFsync, Extent::Partly), 0)?;

                // One without an effect would only use up the budget.
                let reaction = self.model.tables.reaction(self.outcome.reaction?);
                (reaction.next != before || !reaction.outputs.is_empty() || self.outcome.is_visible).then_some(())?;
            }
            Injection::Drift(node) => self.state.drifting |= 1 << node.0,
        }
        Some(())
    }

    /// Starts the timeouts of the sessions that a partition separates from their clients.
    fn time_out_sessions(&mut self) {
        for (from, to) in self.state.session_links(self.model) {
            if self.state.is_cut(&self.model.space, from, to) {
                self.set(Key::Deadline(Deadline::Break { from, to }), self.model.space.topology.connection_timeout, 0);
            }
        }
    }

    fn hold(&mut self, hold: Hold, longest: Option<Span>) {
        self.state.holds.insert(self.state.holds.partition_point(|other| *other < hold), hold);
        self.outcome.hold = Some(hold);
        if let Some(longest) = longest {
            // Messages take no time here, so the fault also stands for the latency around it.
            self.set(Key::End(hold), longest + self.model.space.usual_burst, 0);
        }
    }

    fn release(&mut self, hold: Hold) {
        self.state.holds.retain(|other| *other != hold);
        self.remove(Key::End(hold));
    }

    fn delay(&mut self, index: usize) -> Option<()> {
        let tag = (0..u8::MAX).find(|tag| !self.state.holds.contains(&Hold::Message(*tag)))?;
        self.state.network.flights[index].hold = Some(tag);
        self.hold(Hold::Message(tag), self.model.space.faults.assumptions.delay_max);
        Some(())
    }

    /// With `kept`, it is a power loss that only so many unsynced writes survive.
    fn crash(&mut self, node: NodeId, kept: Option<u8>) -> Option<()> {
        if self.state.holds.contains(&Hold::Unsynced(node)) {
            (kept == Some(0)).then_some(())?;
            self.release(Hold::Unsynced(node));
        }
        self.release(Hold::Paused(node));
        self.hold(Hold::Down(node), self.model.space.faults.assumptions.downtime_max);
        self.state.starting &= !(1 << node.0);
        let is_lost = |deadline: Deadline| deadline.node() == Some(node) && !matches!(deadline, Deadline::Ttl(..));
        self.state.timing.remove_deadlines(is_lost, &mut self.model.zones);
        self.state.network.unmark(|state, own, _| state != Connection::Open && own == node);
        self.state.network.flights.iter_mut().for_each(|flight| flight.has_arrived &= flight.to != node);
        let outlasts =
            |it: &Flight| it.hold.is_some() && self.state.transport(self.model, it).outlasts_crash_when_delayed();
        let flights = self.state.network.flights.iter().copied();
        let flights = flights.filter(|it| it.order != Order::Detached || it.to != node || outlasts(it)).collect();
        self.state.network.flights = flights;

        self.react(node, Event::Crash(kept), Extent::UpToFsync, 0)?;

        // Each surviving peer learns of the crash from a reset, or else from its timeout.
        for peer in self.state.network.peers(node).collect::<SmallVec<[NodeId; 8]>>() {
            self.close(node, peer);
            if self.state.is_down(peer) {
                continue;
            }

            let network = &mut self.state.network;
            let timeout = Deadline::Disconnect { node: peer, peer: node };
            network.mark(Connection::HalfOpen, peer, node);
            if kept.is_some() {
                network.mark(Connection::Unpowered, peer, node);
            }
            if !network.is(Connection::Closing, peer, node) && !self.state.timing.has(timeout) {
                self.set(Key::Deadline(timeout), self.model.space.topology.connection_timeout, 0);
            }
        }

        self.send_resets();
        Some(())
    }

    /// Tells the survivors of half-open connections, where the crashed node's machine has power and can reach them.
    fn send_resets(&mut self) {
        for (node, peer) in self.state.network.all(Connection::HalfOpen).collect::<SmallVec<[_; 8]>>() {
            let is_powered_off = self.state.network.is(Connection::Unpowered, node, peer);
            if is_reset_delivered(is_powered_off, self.state.is_cut(&self.model.space, peer, node)) {
                self.remove(Key::Deadline(Deadline::Disconnect { node, peer }));
                self.state.network.mark(Connection::Closing, node, peer);
            }
        }
    }

    fn recover(&mut self, hold: Hold) -> Option<()> {
        self.release(hold);
        match hold {
            Hold::Down(node) => {
                self.state.starting |= 1 << node.0;
                self.state.network.unmark(|state, _, peer| state == Connection::Unpowered && peer == node);
                self.show(node, StepKind::Inject(0), None);
                self.send_resets();
            }
            Hold::Paused(node) => {
                if self.state.holds.contains(&Hold::Unsynced(node)) {
                    self.set(Key::End(Hold::Unsynced(node)), BACKGROUND_FSYNC + self.model.space.usual_burst, 0);
                }
                self.react(node, Event::Resume, Extent::UpToFsync, 0)?
            }
            Hold::Unsynced(_) => return None,
            Hold::Partition(cut) => {
                let state = &*self.state;
                let space = &self.model.space;
                let is_open = |(_, it): &(_, Deadline)| matches!(*it, Deadline::Break { from, to } if !state.is_cut(space, from, to));
                for (_, deadline) in state.timing.deadlines().filter(is_open).collect::<SmallVec<[_; 4]>>() {
                    self.remove(Key::Deadline(deadline));
                }
                self.send_resets();
                self.show(self.model.space.cut(cut).sides[0][0], StepKind::Heal(0), None);
            }
            Hold::Message(tag) => {
                self.state.network.flights.iter_mut().for_each(|it| it.hold = it.hold.filter(|own| *own != tag))
            }
        }
        Some(())
    }

    /// Closes a connection, and tells both ends unless they are down.
    fn break_connection(&mut self, one: NodeId, other: NodeId) {
        self.close(one, other);
        for (node, peer) in [(one, other), (other, one)] {
            if !self.state.is_down(node) {
                self.state.network.mark(Connection::Closing, node, peer);
            }
        }
    }

    fn close(&mut self, one: NodeId, other: NodeId) {
        let ends = (one.min(other), one.max(other));
        self.state.network.unmark(|state, node, peer| state == Connection::Open && (node, peer) == ends);
        self.keep_oldest_request(one, other);
        self.keep_oldest_request(other, one);
        while let Some((message, _)) = { self.state.network.in_flight().find(|(_, it)| it.is_between(one, other)) } {
            self.lose(message, Loss::ConnectionBroken);
        }
        self.remove(Key::Deadline(Deadline::Break { from: one, to: other }));
        self.remove(Key::Deadline(Deadline::Break { from: other, to: one }));
    }

    /// Keeps the oldest request of a connection that is closing, if it survives that.
    fn keep_oldest_request(&mut self, client: NodeId, server: NodeId) {
        let Some((message, flight)) = self.state.oldest_request(self.model, client, server) else { return };
        let oldest = Oldest {
            is_delayed: flight.hold.is_some(),
            has_arrived: flight.has_arrived,
            is_receiver_down: self.state.is_down(server),
        };
        if self.state.transport(self.model, flight).survives_close(oldest) {
            self.detach(message);
        }
    }

    fn lose_doomed(&mut self, message: InFlight) {
        if let Delivery::Lost(loss) = self.state.fate(&self.model.space, message) {
            self.lose(message, loss);
        }
    }

    fn lose(&mut self, message: InFlight, loss: Loss) {
        let flight = self.state.network.flights.remove(message.index.into());
        self.show(message.to, StepKind::Lose(0, loss), Some(flight));
    }

    /// Shows a step that changes no node to the monitors, unless they read only fields.
    fn show(&mut self, node: NodeId, kind: StepKind, flight: Option<Flight>) {
        let state = &mut *self.state;
        let Model { tables, observer, .. } = &mut *self.model;
        let entry = tables.local(state.locals[node.index()]);
        if entry.visibility != Visibility::Steps {
            return;
        }

        let item = flight.map(|Flight { message, from, is_connected, .. }| Item {
            payload: tables.message(message).payload.clone(),
            peer: Some((from, is_connected)),
            after: Span::ZERO,
        });
        let step = (LocalStep { kind, node: entry.local.node.clone(), item }, Visibility::Steps);
        let scene = Scene { tables, locals: &state.locals, node, now: state.now };
        self.outcome.violated |= observer.observe(&mut state.monitors, scene, &[step]);
    }

    /// Ends the delays of messages that are gone, and starts the timeouts of connections that a partition now blocks.
    fn settle(&mut self) {
        if !self.state.holds.is_empty() {
            self.detach_pooled();
        }

        let mut is_partitioned = false;
        for index in (0..self.state.holds.len()).rev() {
            match self.state.holds[index] {
                hold @ Hold::Message(tag) if self.state.network.flights.iter().all(|it| it.hold != Some(tag)) => {
                    self.release(hold)
                }
                hold => is_partitioned |= matches!(hold, Hold::Partition(_)),
            }
        }

        if self.state.faults_left == 0 {
            self.forget_what_only_faults_reveal(is_partitioned);
        }

        if !is_partitioned {
            return;
        }

        let state = &*self.state;
        let space = &self.model.space;
        let blocked = state.network.in_flight().filter(|(message, flight)| {
            flight.is_connected
                && state.is_cut(space, flight.from, flight.to)
                && state.is_next_to_arrive(*message, flight)
        });
        let timeouts = blocked.map(|(InFlight { from, to, .. }, _)| Deadline::Break { from, to });
        for timeout in timeouts.filter(|timeout| !state.timing.has(*timeout)).collect::<SmallVec<[_; 4]>>() {
            self.set(Key::Deadline(timeout), self.model.space.topology.connection_timeout, 0);
        }
    }

    /// Takes each pooled message off its connection, once it is late or waits at a paused server.
    fn detach_pooled(&mut self) {
        while let Some(message) =
            { self.state.network.in_flight().map(|(it, _)| it).find(|it| self.state.can_detach(self.model, *it)) }
        {
            self.detach(message);
        }
    }

    fn detach(&mut self, message: InFlight) {
        let flight = &mut self.state.network.flights[usize::from(message.index)];
        let local = &mut self.state.locals[message.to.index()];
        (*local, flight.message) = self.model.tables.after_detachment(*local, flight.message);
        *flight = Flight { is_connected: false, order: Order::Detached, has_arrived: false, ..*flight };
    }

    /// Only a crash makes it matter which connections are open. Only another fault, or one that affects its connection, makes
    /// it matter that a message has reached a paused node, or that a late response is on its way.
    fn forget_what_only_faults_reveal(&mut self, is_partitioned: bool) {
        let State { network, holds, .. } = &mut *self.state;
        let tables = &self.model.tables;
        network.unmark(|state, _, _| state == Connection::Open);
        if !is_partitioned {
            network.flights.retain(|flight| {
                flight.has_arrived = false;
                flight.hold.is_some()
                    || !tables.message(flight.message).is_ignored
                    || holds.contains(&Hold::Down(flight.to))
            });
        }
    }

    fn set_on_clock(&mut self, node: NodeId, deadline: Deadline, after: Span) {
        let space = &self.model.space;
        match contains(self.state.drifting, node) {
            true if contains(space.jumping, node) => self.set_within(deadline, ttl::UNBOUNDED),
            true => self.set(Key::Deadline(deadline), after, space.faults.assumptions.clocks.drift_max_ppm()),
            false => self.set(Key::Deadline(deadline), after, 0),
        }
    }

    fn start_late(&mut self, deadline: Deadline) {
        let space = &self.model.space;
        let longest = space.faults.assumptions.pause_max.map_or(USUAL_LATENESS, |pause| pause.min(USUAL_LATENESS));
        match space.time {
            Time::Symbolic => self.set_within(deadline, longest),
            Time::Sampled(_) => self.set(Key::Deadline(deadline), longest, 0),
        }
    }

    fn set_within(&mut self, deadline: Deadline, longest: Span) {
        self.remove(Key::Deadline(deadline));
        self.state.timing.insert(Key::Deadline(deadline), (0, longest.as_micros() as i64), &mut self.model.zones);
    }

    /// Sets a variable on a clock whose rate is off by up to this many parts per million.
    fn set(&mut self, key: Key, after: Span, error_ppm: i32) {
        const MILLION: i128 = 1_000_000;
        let micros = after.as_micros() as i64;
        let at_rate = |error: i32| (i128::from(micros) * MILLION / (MILLION + i128::from(error))) as i64;
        let range = if error_ppm == 0 { (micros, micros) } else { (at_rate(error_ppm), at_rate(-error_ppm)) };
        self.remove(key);
        self.state.timing.insert(key, range, &mut self.model.zones);
    }

    fn remove(&mut self, key: Key) {
        if let Key::Deadline(deadline) = key {
            self.outcome.changed |= deadline.bit();
        }
        self.state.timing.remove(key, &mut self.model.zones);
    }
}
