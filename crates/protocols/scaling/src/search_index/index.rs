//! An index node: the primary or replica of the single shard.

use super::master::Routing;
use super::message::{Message, Reply, Request, Timer};
use super::settings::{Mistake, Refresh, Settings};
use super::shard::{Body, Condition, Operation, Shard, Stamp};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;

/// `index.translog.sync_interval`.
const SYNC_INTERVAL: Span = Span::seconds(5);

#[derive(Clone, Debug, Serialize, Named)]
pub enum Record {
    /// A write in the translog.
    #[word("operation", "translog 记录", "translog 里的一次写入。")]
    Operation(Operation),
    #[inner]
    Routing(Routing),
}

/// An index node's durable state.
#[derive(Clone, Default, Serialize)]
pub struct Disk {
    pub translog: Vec<Operation>,
    routing: Option<Routing>,
}

impl Durable for Disk {
    type Record = Record;

    fn apply(&mut self, record: &Record) {
        match *record {
            Record::Operation(operation) => self.translog.push(operation),
            Record::Routing(routing) => self.routing = Some(routing),
        }
    }
}

/// A response deferred until all writes up to `sequence` are durable.
#[derive(Clone, Serialize)]
struct Held {
    client: NodeId,
    number: u32,
    reply: Reply,
    sequence: u32,
}

#[derive(Clone, Serialize)]
pub struct Index {
    #[serde(skip)]
    pub(super) settings: Settings,
    me: NodeId,
    routing: Routing,
    shard: Shard,
    /// The sequence numbers that the replica has not acknowledged.
    unconfirmed: SortedSet<u32>,
    held: Vec<Held>,
    /// Whether the replica timeout and the translog fsync timer are set.
    watches_replica: bool,
    will_sync: bool,
}

impl Index {
    pub fn shard(&self) -> &Shard {
        &self.shard
    }

    /// The last cluster state received from the master.
    pub fn routing(&self) -> Routing {
        self.routing
    }

    /// According to its own, possibly stale, cluster state.
    pub fn is_primary(&self) -> bool {
        self.routing.primary == self.me
    }

    fn serve(&mut self, number: u32, client: NodeId, request: Request, turn: &mut Turn<Index>) {
        let reply = match request {
            Request::Write { id, body, condition } => return self.write(number, client, id, body, condition, turn),
            Request::Search => Reply::Hits(self.shard.hits()),
            Request::Fetch(id) => Reply::Document(self.shard.get(id).and_then(Operation::document)),
        };
        turn.send(client, Message::Reply { number, reply });
    }

    fn write(&mut self, number: u32, client: NodeId, id: u8, body: Body, condition: Condition, turn: &mut Turn<Index>) {
        let Some(version) = self.shard.next_version(id, condition, turn.wall(), self.settings.gc_deletes) else {
            // The writer treats a conflict as success, so the response waits until the conflicting write is durable.
            let sequence = self.shard.get(id).map_or(0, |last| last.stamp.sequence);
            self.held.push(Held { client, number, reply: Reply::Conflict, sequence });
            self.start_replica_timer(turn);
            return self.release(turn);
        };
        let stamp = Stamp { term: self.routing.term, sequence: self.shard.sequence() + 1 };
        let operation = Operation { id, stamp, version, content: self.shard.content(id, body, turn.wall()) };
        let forced_refresh = self.settings.refresh == Refresh::Forced;
        let reply = Reply::Written { id, stamp, forced_refresh };
        self.held.push(Held { client, number, reply, sequence: stamp.sequence });
        self.schedule_refresh(turn);
        self.shard.apply(operation);
        if forced_refresh {
            self.shard.refresh();
        }
        turn.write(Record::Operation(operation));
        if self.settings.syncs_later {
            if !std::mem::replace(&mut self.will_sync, true) {
                turn.set(Timer::SyncTranslog, until_next(SYNC_INTERVAL, turn.now()));
            }
            return self.release(turn);
        }
        self.replicate(&[operation], turn);
    }

    /// An empty refresh is a no-op, so the timer is set only by the first write after a refresh.
    fn schedule_refresh(&self, turn: &mut Turn<Index>) {
        let is_periodic = matches!(self.settings.refresh, Refresh::Interval | Refresh::WaitFor);
        if is_periodic && self.shard.shows(self.shard.sequence()) {
            turn.set(Timer::Refresh, until_next(self.settings.refresh_interval, turn.now()));
        }
    }

    /// Makes the operations durable here, and then sends them to the replica if it is in sync.
    fn replicate(&mut self, operations: &[Operation], turn: &mut Turn<Index>) {
        let Some(replica) = self.routing.replica else { return turn.fsync() };
        for operation in operations {
            self.unconfirmed.insert(operation.stamp.sequence);
        }
        self.start_replica_timer(turn);
        turn.fsync();
        for operation in operations.iter() {
            turn.send(replica, Message::Replicate(*operation));
        }
    }

    fn start_replica_timer(&mut self, turn: &mut Turn<Index>) {
        if !self.unconfirmed.is_empty() && !std::mem::replace(&mut self.watches_replica, true) {
            turn.set(Timer::Replica, self.settings.replica_timeout());
        }
    }

    /// Sends the responses whose writes are durable on every in-sync shard copy and, with `wait_for`, searchable.
    fn release(&mut self, turn: &mut Turn<Index>) {
        if self.unconfirmed.is_empty() && std::mem::take(&mut self.watches_replica) {
            turn.cancel(Timer::Replica);
        }
        let durable = turn.disk().translog.iter().map(|operation| operation.stamp.sequence).max().unwrap_or(0);
        let is_ready = |held: &mut Held| {
            (self.settings.syncs_later || held.sequence <= durable)
                && self.unconfirmed.first().is_none_or(|first| held.sequence < *first)
                && (self.settings.refresh != Refresh::WaitFor || self.shard.shows(held.sequence))
        };
        for Held { client, number, reply, .. } in self.held.extract_if(.., is_ready) {
            turn.send(client, Message::Reply { number, reply });
        }
    }

    fn on_replicate(&mut self, primary: NodeId, operation: Operation, turn: &mut Turn<Index>) {
        if operation.stamp.term < self.routing.term {
            return turn.send(primary, Message::StaleTerm(self.routing));
        }
        self.shard.apply(operation);
        turn.write(Record::Operation(operation));
        turn.fsync();
        turn.send(primary, Message::Replicated(operation.stamp.sequence));
    }

    fn on_replica_timeout(&mut self, turn: &mut Turn<Index>) {
        self.watches_replica = false;
        match self.settings.mistake {
            Mistake::Alone => self.adopt(Routing { replica: None, ..self.routing }, turn),
            _ => turn.send(self.settings.master(), Message::FailReplica { term: self.routing.term }),
        }
    }

    fn adopt(&mut self, routing: Routing, turn: &mut Turn<Index>) {
        if !routing.is_newer_than(&self.routing) {
            return;
        }
        if routing.primary != self.routing.primary {
            // The old primary acknowledges nothing more; the new one begins to serve searches.
            self.held.clear();
            self.shard.refresh();
        }
        self.routing = routing;
        self.unconfirmed = SortedSet::new();
        self.release(turn);
        turn.write(Record::Routing(routing));
        turn.fsync();
    }
}

/// The time until the next multiple of `period`.
fn until_next(period: Span, now: LocalTime) -> Span {
    Span::micros(period.as_micros() - now.as_micros() % period.as_micros())
}

impl Role for Index {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Setup = Settings;

    fn start(&settings: &Settings, turn: &mut Turn<Index>) -> Index {
        let Disk { translog, routing } = turn.disk().clone();
        let mut index = Index {
            settings,
            me: turn.me(),
            routing: routing.unwrap_or(Routing::initial(&settings)),
            shard: Shard::recovered(&settings, &translog),
            unconfirmed: SortedSet::new(),
            held: Vec::new(),
            watches_replica: false,
            will_sync: false,
        };
        // Replica acknowledgements are lost on restart, so the whole translog is resent.
        if index.is_primary() && !translog.is_empty() {
            index.replicate(&translog, turn);
        }
        index
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Index>) {
        match *message {
            Message::Request { number, client, request } if self.is_primary() => {
                self.serve(number, client, request, turn);
            }
            Message::Request { client, .. } => {
                // Forward only once: two nodes that each consider the other the primary would loop forever.
                if from == client {
                    turn.send(self.routing.primary, message.clone());
                }
                turn.send(self.settings.master(), Message::WhoLeads);
            }
            Message::Replicate(operation) => self.on_replicate(from, operation, turn),
            Message::Replicated(sequence) => {
                self.unconfirmed.remove(&sequence);
                self.release(turn);
            }
            Message::Routing(routing) | Message::StaleTerm(routing) => self.adopt(routing, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Index>) {
        match timer {
            Timer::Refresh => {
                self.shard.refresh();
                self.release(turn);
            }
            Timer::SyncTranslog => {
                self.will_sync = false;
                turn.fsync();
            }
            Timer::Replica => self.on_replica_timeout(turn),
            _ => {}
        }
    }

    fn synced(&mut self, turn: &mut Turn<Index>) {
        self.release(turn);
    }

    fn status(&self, _disk: &Disk) -> NodeStatus {
        if self.routing.replica == Some(self.me) {
            NodeStatus::new("Replica", "副本分片", StatusKind::Idle)
        } else if !self.is_primary() {
            NodeStatus::new("Replaced", "已被取代", StatusKind::Idle)
        } else if !self.unconfirmed.is_empty() {
            NodeStatus::new("Replicating", "等待副本", StatusKind::Waiting)
        } else if !self.shard.shows(self.shard.sequence()) {
            NodeStatus::new("Unrefreshed", "待刷新", StatusKind::Busy)
        } else {
            NodeStatus::new("Refreshed", "已刷新", StatusKind::Idle)
        }
    }
}
