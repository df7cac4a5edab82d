//! A state of the model checker, and what can happen in it without time passing.

use super::model::{BudgetId, Model};
use super::monitors::{Monitors, Properties};
use super::moves::{Action, Deadline, Hold, InFlight, Injection};
use super::network::{Connection, Flight, Network, Order};
use super::space::{Space, contains};
use super::tables::LocalId;
use super::timing::Timing;
use faultline_protocol::Assumptions;
use faultline_sim::fingerprint::mix;
use faultline_sim::network::NodeSet;
use faultline_sim::rules::{ConnectionState, Delivery, Transit, Transport};
use faultline_sim::time::Instant;
use faultline_sim::trace::NodeId;
use smallvec::SmallVec;
use std::sync::Arc;

pub(super) type Actions = SmallVec<[Action; 16]>;

/// The hash of a sequence of numbers.
pub(super) fn hash_of(numbers: impl Iterator<Item = u64>) -> u64 {
    numbers.fold(0, |hash, number| mix(hash ^ number))
}

pub(super) struct State {
    pub locals: SmallVec<[LocalId; 6]>,
    pub network: Network,
    pub timing: Timing,
    /// Sorted.
    pub holds: SmallVec<[Hold; 4]>,
    pub monitors: Arc<Monitors>,
    pub budget: BudgetId,
    pub faults_left: u8,
    /// How many more actions do not count as faults.
    pub actions_left: u8,
    /// When the latest fsync would complete in the simulator, like [`Flight::due`].
    pub synced: u32,
    /// What clocks read. It is no part of the state's identity.
    pub now: Instant,
    /// The nodes that are up and have not started.
    pub starting: NodeSet,
    /// The nodes that [stay down](super::moves::Move::Stop).
    pub stopped: NodeSet,
    pub drifting: NodeSet,
    /// The Redis nodes in which a property may see expired keys, because a pause has delayed the timer of their sweep.
    pub sweeping_late: NodeSet,
    /// Whether a fault has just ended, so that another one can end at the same instant.
    pub is_recovering: bool,
    /// No part of its identity: it only turns a reduction off.
    pub has_duplicated: bool,
}

impl Clone for State {
    fn clone(&self) -> State {
        State {
            locals: SmallVec::from_slice(&self.locals),
            network: self.network.clone(),
            timing: self.timing.clone(),
            holds: SmallVec::from_slice(&self.holds),
            monitors: self.monitors.clone(),
            ..*self
        }
    }
}

impl State {
    pub fn new(
        locals: SmallVec<[LocalId; 6]>,
        monitors: Arc<Monitors>,
        budget: BudgetId,
        faults_left: u8,
        actions_left: u8,
    ) -> State {
        State {
            starting: (0..locals.len()).fold(0, |set, node| set | 1 << node),
            locals,
            network: Network::default(),
            timing: Timing::default(),
            holds: SmallVec::new(),
            monitors,
            budget,
            faults_left,
            actions_left,
            synced: 0,
            now: Instant::START,
            stopped: 0,
            drifting: 0,
            sweeping_late: 0,
            is_recovering: false,
            has_duplicated: false,
        }
    }

    /// Hashes everything but the zone and the number of faults that are left, which are compared by inclusion.
    ///
    /// Stored times count from `now`, so states that differ by a shift in time merge. Only a design that reads clocks
    /// could tell them apart, and it gets no proof.
    pub fn fingerprint(&self, model: &Model) -> u64 {
        let locals = self.locals.iter().map(|id| model.tables.local_identity(*id, self.now));
        let holds = self.holds.iter().map(|hold| hold.code());
        let parts = [
            self.network.hash(&model.tables, self.now),
            self.timing.hash(),
            self.starting,
            self.stopped,
            self.drifting,
            self.sweeping_late,
            self.monitors.identity,
            model.scarce_kinds(self.budget) ^ u64::from(self.actions_left) << 1 ^ u64::from(self.is_recovering),
        ];
        hash_of(locals.chain(holds).chain(parts))
    }

    /// Whether a fault is an action that is still free.
    pub fn is_free(&self, space: &Space, injection: Injection) -> bool {
        let Injection::Custom(index, _) = injection else { return false };
        self.actions_left > 0 && space.faults.is_action(space.custom_faults[usize::from(index)].key)
    }

    pub fn is_down(&self, node: NodeId) -> bool {
        self.holds.contains(&Hold::Down(node))
    }

    pub fn is_paused(&self, node: NodeId) -> bool {
        self.holds.contains(&Hold::Paused(node))
    }

    /// The nodes that are about to lose power, and with it their latest writes.
    pub fn unsynced(&self) -> impl Iterator<Item = NodeId> {
        self.holds.iter().filter_map(|hold| if let Hold::Unsynced(node) = hold { Some(*node) } else { None })
    }

    pub fn is_running(&self, node: NodeId) -> bool {
        !self.is_down(node) && !self.is_paused(node)
    }

    pub fn is_cut(&self, space: &Space, from: NodeId, to: NodeId) -> bool {
        self.holds.iter().any(|hold| matches!(hold, Hold::Partition(cut) if space.cut(*cut).blocks(from, to)))
    }

    /// The liveness properties that are pending although every fault has ended, except the crashes that may be permanent.
    pub fn pending(&self, space: &Space) -> Properties {
        let Assumptions { stops, downtime_max, .. } = space.faults.assumptions;
        let may_last =
            |hold: &Hold| matches!(hold, Hold::Down(node) if downtime_max.is_none() || contains(self.stopped, *node));
        if self.holds.len() <= stops.into() && self.holds.iter().all(may_last) { self.monitors.pending } else { 0 }
    }

    /// Whether a datagram is lost unless this fault ends in the present instant.
    pub(crate) fn is_doomed_by(&self, space: &Space, hold: Hold, flight: &Flight) -> bool {
        let transit = Transit {
            is_connected: flight.is_connected,
            is_detached: flight.order == Order::Detached,
            has_arrived: flight.has_arrived,
            is_cut: matches!(hold, Hold::Partition(cut) if space.cut(cut).blocks(flight.from, flight.to)),
            is_queued: false,
            is_receiver_down: hold == Hold::Down(flight.to),
        };
        !flight.is_connected && flight.hold.is_none() && matches!(transit.delivery(), Delivery::Lost(_))
    }

    pub fn is_doomed(&self, space: &Space, flight: &Flight) -> bool {
        self.holds.iter().any(|hold| self.is_doomed_by(space, *hold, flight))
    }

    /// Whether nothing but a partition keeps a message from reaching its receiver's machine.
    pub(crate) fn is_next_to_arrive(&self, message: InFlight, flight: &Flight) -> bool {
        flight.hold.is_none() && !flight.has_arrived && self.network.ahead_of(message).all(|ahead| ahead.has_arrived)
    }

    /// The actions that keep time from passing.
    pub fn urgent(&self, model: &Model) -> Actions {
        let mut actions = Actions::new();
        for (node, local) in model.space.nodes().zip(&self.locals).filter(|(node, _)| self.is_running(*node)) {
            if contains(self.starting, node) {
                return [Action::Start(node)].into_iter().collect();
            }
            actions.extend(model.tables.local(*local).local.is_syncing().then_some(Action::Sync(node)));
        }

        let closing = self.network.all(Connection::Closing).filter(|(node, _)| self.is_running(*node));
        actions.extend(closing.map(|(node, peer)| Action::Notice { node, peer }));
        actions.extend(self.network.in_flight().filter_map(|(message, it)| self.delivery(&model.space, message, it)));

        // A resumed node handles its missed deadlines in their order.
        for (index, missed) in self.timing.missed.iter().enumerate() {
            let is_oldest = self.timing.missed[..index].iter().all(|older| older.node() != missed.node());
            let is_enabled = is_oldest && missed.node().is_some_and(|node| self.is_running(node));
            actions.extend(is_enabled.then_some(Action::Expire(*missed)));
        }

        actions
    }

    /// What the simulator would do with a message that is due now.
    pub fn fate(&self, space: &Space, message: InFlight) -> Delivery {
        let Flight { from, to, is_connected, order, has_arrived, .. } = *self.network.flight(message);
        let is_paused = self.is_paused(to);
        let transit = Transit {
            is_connected,
            has_arrived,
            is_detached: order == Order::Detached,
            is_cut: self.is_cut(space, from, to),
            // A paused node's inbox takes the messages off their connection.
            is_queued: self.network.ahead_of(message).any(|ahead| !(is_paused && ahead.has_arrived)),
            is_receiver_down: self.is_down(to),
        };
        transit.delivery()
    }

    /// Whether a pooled message leaves its connection now: it would be delivered if it were not delayed, or it is the next
    /// request for a paused server.
    pub(crate) fn can_detach(&self, model: &Model, message: InFlight) -> bool {
        let space = &model.space;
        let flight = self.network.flight(message);
        if !flight.is_connected || flight.order == Order::Kept {
            return false;
        }

        if flight.hold.is_some() {
            return !contains(self.starting, flight.to)
                && self.is_running(flight.to)
                && self.delivery(space, message, &Flight { hold: None, ..*flight }) == Some(Action::Deliver(message));
        }
        self.is_paused(flight.to)
            && (flight.has_arrived || !self.tracks_arrivals())
            && self.network.sent_before(message).next().is_none()
            && self.transport(model, flight).detaches_at_paused_server()
    }

    /// That of a message on a connection.
    pub fn transport(&self, Model { tables, .. }: &Model, flight: &Flight) -> Transport {
        let sender = &tables.local(self.locals[flight.from.index()]).local.node;
        sender.transport(flight.to, &*tables.message(flight.message).payload)
    }

    /// Both directions of each connection that has a transaction or a late request, unless it is closed or already timing out.
    pub(crate) fn session_links(&self, model: &Model) -> SmallVec<[(NodeId, NodeId); 4]> {
        let mut links = SmallVec::new();
        for (server, local) in model.space.nodes().zip(&self.locals) {
            let node = &model.tables.local(*local).local.node;
            for client in model.space.nodes() {
                let has_session = node.has_session(client)
                    && !self.network.is(Connection::HalfOpen, server, client)
                    && !self.network.is(Connection::Closing, server, client);
                if has_session || self.oldest_request(model, client, server).is_some_and(|(_, it)| it.hold.is_some()) {
                    links.extend([(client, server), (server, client)]);
                }
            }
        }
        links.retain(|&mut (from, to)| !self.timing.has(Deadline::Break { from, to }));
        links
    }

    /// The connections that can be reset.
    ///
    /// A program notices a reset only through a message, a pending call or a transaction, so its idle ones are left out.
    pub(crate) fn resettable(&self, model: &Model) -> SmallVec<[(NodeId, NodeId); 4]> {
        let node = |id: NodeId| &model.tables.local(self.locals[id.index()]).local.node;
        let mut connections = SmallVec::new();
        for (one, other) in self.network.all(Connection::Open) {
            let mut state = ConnectionState { is_open: one != other, has_crashed_end: false };
            let mut is_used = self.network.flights.iter().any(|flight| flight.is_between(one, other));
            for (end, peer) in [(one, other), (other, one)] {
                state.has_crashed_end |= self.is_down(end) || self.network.is(Connection::HalfOpen, end, peer);
                is_used |= node(end).has_session(peer) || node(end).responses_awaited(peer) > 0;
            }
            if state.can_be_reset() && (is_used || !model.space.is_program()) {
                connections.push((one, other));
            }
        }
        connections
    }

    /// That of an ordered connection, if it can outlive the connection.
    pub(crate) fn oldest_request(&self, model: &Model, client: NodeId, server: NodeId) -> Option<(InFlight, &Flight)> {
        let oldest = self.network.in_flight().find(|(_, it)| it.is_connected && (it.from, it.to) == (client, server));
        oldest.filter(|(_, flight)| flight.order == Order::Kept && self.transport(model, flight).may_survive_close())
    }

    /// Only a partition or a later fault can tell whether a message has already reached a paused node.
    fn tracks_arrivals(&self) -> bool {
        self.faults_left > 0 || self.holds.iter().any(|hold| matches!(hold, Hold::Partition(_)))
    }

    fn delivery(&self, space: &Space, message: InFlight, flight: &Flight) -> Option<Action> {
        let Flight { from, to, is_connected, order, has_arrived, hold, .. } = *flight;
        match self.fate(space, message) {
            _ if hold.is_some() => None,
            Delivery::Held => None,
            // A datagram is lost as late as possible, since the fault may yet end in this instant.
            Delivery::Lost(_) if !is_connected => None,
            _ if self.is_paused(to) => {
                (self.tracks_arrivals() && !has_arrived && order != Order::Detached).then_some(Action::Arrive(message))
            }
            // A node sees its old connection close before anything arrives on the next one.
            _ if is_connected && self.network.is(Connection::HalfOpen, to, from) => None,
            _ if is_connected && self.network.is(Connection::Reset, to, from) => None,
            _ => Some(Action::Deliver(message)),
        }
    }

    /// An estimate.
    pub fn bytes(&self) -> usize {
        size_of::<State>() + if self.network.flights.spilled() { size_of_val(&self.network.flights[..]) * 2 } else { 0 }
    }
}
