//! The server role: a replica that also coordinates [`writes`] and [`reads`] and stores [`hints`]. Messages to itself
//! are handled in the same turn and draw no arrow.

pub mod hints;
pub mod reads;
pub mod writes;

use super::disk::{Disk, DiskChange, Record};
use super::message::{ClientMessage, Message, RequestId, Timer};
use super::settings::{Mistake, Settings};
use super::versions::Versions;
use crate::components::causality::VersionVector;
use crate::components::register::Verb;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;
use std::collections::VecDeque;
use std::mem::take;

/// The keys of the custom faults.
pub const RUN_REPAIR: &str = "run-repair";
pub const LOSE_DISK: &str = "lose-disk";

/// A pending client request.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct PendingRequest {
    client: NodeId,
    number: u32,
}

#[derive(Clone, Serialize)]
pub struct Server {
    #[serde(skip)]
    settings: Settings,
    /// The durable state, including writes that await fsync.
    state: Disk,
    /// For each pending fsync, the messages to send after it.
    syncing: VecDeque<Vec<(NodeId, Message)>>,
    /// The disk is lost when the next fsync completes.
    is_losing_disk: bool,
    /// The last ID that it allocated. Only its freshness matters, so idle repair rounds return to the same state.
    #[serde(skip)]
    request_id: RequestId,
    /// Each client's last request: a duplicate must not become a second write.
    served: SortedMap<NodeId, u32>,
    writes: SortedMap<RequestId, writes::Write>,
    reads: SortedMap<RequestId, reads::Read>,
    /// For each replica that missed a write, when it became unresponsive.
    silent_since: SortedMap<NodeId, LocalTime>,
    /// The number of messages delayed by a sampled latency.
    held: u32,
    #[serde(skip)]
    deferred: Deferred,
    /// Display only: a value that follows a tombstone is resurrected.
    #[serde(skip)]
    pub(super) had_tombstone: bool,
}

/// Work deferred to the end of this turn; empty between turns.
#[derive(Clone, Default)]
struct Deferred {
    loopback: VecDeque<Message>,
    change: Option<DiskChange>,
    when_durable: Vec<(NodeId, Message)>,
}

impl Role for Server {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let mut server = Server {
            settings: *settings,
            state: turn.disk().clone(),
            syncing: VecDeque::new(),
            is_losing_disk: false,
            request_id: RequestId { number: 0, started: turn.now() },
            served: SortedMap::new(),
            writes: SortedMap::new(),
            reads: SortedMap::new(),
            silent_since: SortedMap::new(),
            held: 0,
            deferred: Deferred::default(),
            had_tombstone: turn.disk().versions.is_tombstone(),
        };
        let me = turn.me();
        if turn.now().as_micros() > 0 {
            settings.all_servers().filter(|other| *other != me).for_each(|other| server.send(other, Message::Up, turn));
        }
        server.state.hints.keys().for_each(|replica| server.schedule_handoff(*replica, turn));
        server.schedule_purge(turn);
        server.schedule_repair(turn);
        server
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        self.silent_since.remove(&from);
        self.handle(from, message, turn);
        self.finish(turn);
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::Silence { request_id } => {
                self.on_write_timeout(*request_id, turn);
                self.on_read_timeout(*request_id, turn);
            }
            Timer::HandOff { replica, .. } => self.replay_hint(*replica, turn),
            Timer::Purge => self.purge(turn),
            Timer::AntiEntropy => {
                self.begin_read(None, turn);
                self.schedule_repair(turn);
            }
            Timer::Transit { to, message, .. } => turn.send(*to, message.clone()),
        }
        self.finish(turn);
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        for (to, message) in self.syncing.pop_front().unwrap_or_default() {
            self.send(to, message, turn);
        }
        if take(&mut self.is_losing_disk) && self.may_lose_disk(turn) {
            self.lose_disk();
        }
        self.finish(turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match key {
            RUN_REPAIR => self.begin_read(None, turn),
            LOSE_DISK if !self.may_lose_disk(turn) => return false,
            // Deferred: its record could be overtaken behind that fsync, leaving memory and disk inconsistent.
            LOSE_DISK if !self.syncing.is_empty() => self.is_losing_disk = true,
            LOSE_DISK => self.lose_disk(),
            _ => return false,
        }
        self.finish(turn);
        true
    }

    fn status(&self, disk: &Disk) -> NodeStatus {
        match &disk.versions {
            Versions::Nothing if disk.hints.is_empty() => NodeStatus::new("Empty", "无数据", StatusKind::Idle),
            Versions::Nothing => NodeStatus::new("Has hints", "存有 hint", StatusKind::Holding),
            versions if versions.is_tombstone() => NodeStatus::new("Tombstone", "墓碑", StatusKind::Idle),
            versions => {
                let values = versions.told();
                NodeStatus { word: say!("Stores {values}", "存有 {}", values.zh), kind: StatusKind::Idle }
            }
        }
    }
}

impl Server {
    /// The run's parameters.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Its versions and hints, including writes that await fsync.
    pub fn state(&self) -> &Disk {
        &self.state
    }

    /// The ID allocated since `before`, if any.
    pub fn opened_since(&self, before: &Server) -> Option<RequestId> {
        (self.request_id != before.request_id).then_some(self.request_id)
    }

    fn handle(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match message {
            Message::Client(ClientMessage::Request { number, verb, session }) => {
                self.on_request(PendingRequest { client: from, number: *number }, *verb, session, turn);
            }
            Message::Client(_) => {}
            Message::Store { request_id, versions } | Message::Repair { request_id, versions } => {
                self.store(versions, turn);
                self.deferred.when_durable.push((from, Message::Ack { request_id: *request_id }));
            }
            Message::StandIn { request_id, replica, versions } => {
                self.store_hint(*replica, versions, turn);
                self.deferred.when_durable.push((from, Message::Ack { request_id: *request_id }));
            }
            Message::Ack { request_id } => {
                self.on_write_ack(*request_id, from, turn);
                self.on_repair_ack(*request_id, from, turn);
            }
            Message::Fetch { request_id, of_stand_in } => self.on_fetch(*request_id, from, *of_stand_in, turn),
            Message::Copy { request_id, versions } => self.on_read_response(*request_id, from, versions, turn),
            Message::Hint { versions } => self.on_hint(from, versions, turn),
            Message::Taken { versions } => self.on_hint_ack(from, versions, turn),
            Message::Up => self.replay_hint(from, turn),
        }
    }

    fn on_request(&mut self, pending: PendingRequest, verb: Verb, context: &VersionVector, turn: &mut Turn<Self>) {
        if self.served.get(&pending.client).is_some_and(|last| *last >= pending.number) {
            return;
        }
        self.served.insert(pending.client, pending.number);
        match verb {
            Verb::Read => self.begin_read(Some(pending), turn),
            Verb::Write(value) => self.begin_write(pending, Some(value), context, turn),
            Verb::Delete => self.begin_write(pending, None, context, turn),
        }
    }

    fn store(&mut self, versions: &Versions, turn: &mut Turn<Self>) {
        self.state.versions.merge(versions);
        self.had_tombstone |= self.state.versions.is_tombstone();
        self.deferred.change = Some(DiskChange::Stored);
        self.schedule_purge(turn);
    }

    /// A server that lost its own counter would reuse a dot.
    fn may_lose_disk(&self, turn: &Turn<Self>) -> bool {
        self.state.versions.context().counter(turn.me()) == 0
    }

    fn lose_disk(&mut self) {
        self.state = Disk::default();
        self.deferred.change = Some(DiskChange::Emptied);
    }

    /// Returns only durable data: a power loss must not undo what a read has observed.
    fn on_fetch(&mut self, request_id: RequestId, from: NodeId, of_stand_in: bool, turn: &mut Turn<Self>) {
        let disk = turn.disk();
        let versions = if of_stand_in {
            Versions::merged(disk.hints.values().map(|hint| &hint.versions))
        } else if self.grace_left(&disk.versions, turn) == Some(Span::ZERO) {
            Versions::Nothing
        } else {
            disk.versions.clone()
        };
        self.send(from, Message::Copy { request_id, versions }, turn);
    }

    /// A tombstone's remaining grace period; `None` unless it is a timestamped tombstone.
    fn grace_left(&self, versions: &Versions, turn: &Turn<Self>) -> Option<Span> {
        let grace = if self.settings.mistake == Mistake::NoTombstone { Span::ZERO } else { self.settings.gc_grace };
        versions.stamp().filter(|_| versions.is_tombstone()).map(|stamp| stamp.after(grace).since(turn.wall()))
    }

    fn schedule_purge(&self, turn: &mut Turn<Self>) {
        if let Some(left) = self.grace_left(&self.state.versions, turn) {
            turn.set(Timer::Purge, left + Span::micros(1));
        }
    }

    /// Age alone decides: the server does not know whether every replica has seen the tombstone.
    fn purge(&mut self, turn: &mut Turn<Self>) {
        if self.grace_left(&self.state.versions, turn) == Some(Span::ZERO) {
            self.state.versions = Versions::Nothing;
            self.deferred.change = Some(DiskChange::Purged);
        }
        self.schedule_purge(turn);
    }

    fn schedule_repair(&self, turn: &mut Turn<Self>) {
        let now = turn.now().as_micros();
        let every = self.settings.repair_every.as_micros();
        if turn.me() == self.settings.server(0) && every > 0 {
            turn.set(Timer::AntiEntropy, Span::micros(every - now % every));
        }
    }

    /// Starts a read, write or repair, with its timeout.
    fn next_request_id(&mut self, turn: &mut Turn<Self>) -> RequestId {
        self.request_id.number += 1;
        turn.set(Timer::Silence { request_id: self.request_id }, self.settings.replica_timeout());
        self.request_id
    }

    /// The fallback nodes of a sloppy quorum: itself first, as it is always reachable.
    fn fallbacks(&self, turn: &Turn<Self>) -> Vec<NodeId> {
        let replicas = self.settings.replicas(turn.now());
        let pending = self.settings.pending(turn.now());
        let is_free =
            |server: &NodeId| self.settings.is_sloppy && !replicas.contains(server) && Some(*server) != pending;
        let others = self.settings.all_servers().filter(|server| *server != turn.me());
        [turn.me()].into_iter().chain(others).filter(is_free).collect()
    }

    fn send(&mut self, to: NodeId, message: Message, turn: &mut Turn<Self>) {
        if to == turn.me() {
            return self.deferred.loopback.push_back(message);
        }
        let is_write = matches!(message, Message::Store { .. } | Message::StandIn { .. } | Message::Repair { .. });
        let Some(mixture) = self.settings.delays.of_leg(is_write) else { return turn.send(to, message) };
        let random =
            |part| turn.draw(message.kind(), &[turn.me().0.into(), to.0.into(), message.subject().0.into(), part]);
        let delay = mixture.sample(random(0), random(1));
        self.held += 1;
        turn.set(Timer::Transit { number: self.held, to, message }, delay);
    }

    /// Ends a turn with at most one record and one fsync, so that fsyncs complete in the order of `syncing`.
    fn finish(&mut self, turn: &mut Turn<Self>) {
        while let Some(message) = self.deferred.loopback.pop_front() {
            self.handle(turn.me(), &message, turn);
        }
        if let Some(change) = self.deferred.change.take() {
            self.syncing.push_back(take(&mut self.deferred.when_durable));
            turn.write(Record { change, disk: self.state.clone() });
            turn.fsync();
        }
    }
}
