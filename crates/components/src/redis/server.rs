//! The Redis server role: a primary or a replica.

mod replicas;

use super::log::{AppendOnlyFile, Persistence, Record};
use super::message::{Message, Timer};
use super::{Command, Executed, Failure, Keys, Reply, Word};
use crate::Carries;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use replicas::Replication;
use std::marker::PhantomData;

/// The fsync interval of `appendfsync everysec`.
const EVERY_SECOND: Span = Span::seconds(1);
/// The writeback delay under `appendfsync no` (Linux: `dirty_expire_centisecs`, 30 s).
const OS_WRITEBACK: Span = Span::seconds(30);
const RECONNECT_DELAY: Span = Span::seconds(1);

/// A server's configuration.
#[derive(Clone, Debug)]
pub struct Setup {
    pub persistence: Persistence,
    /// The primary that it initially replicates; `None` if it starts as the primary.
    pub master: Option<NodeId>,
    /// The clients to notify when it is promoted.
    pub clients: Vec<NodeId>,
    /// How long it ignores requests after a restart. A *delayed restart* outlasts every lock that it may have lost.
    pub restart_delay: Span,
}

/// A Redis server in a protocol whose message type is `M`.
#[derive(Clone, Serialize)]
pub struct Server<M> {
    #[serde(skip)]
    setup: Setup,
    keys: Keys,
    /// The primary that it replicates; `None` if it is the primary.
    master: Option<NodeId>,
    replicas: SortedSet<NodeId>,
    subscribers: SortedMap<Word, SortedSet<NodeId>>,
    /// Whether an fsync is scheduled.
    fsync_is_due: bool,
    /// Whether it is in its restart delay.
    stays_out: bool,
    replication: Replication,
    #[serde(skip)]
    messages: PhantomData<M>,
}

impl<M: Carries<Message>> Server<M> {
    pub fn keys(&self) -> &Keys {
        &self.keys
    }

    pub fn is_master(&self) -> bool {
        self.master.is_none()
    }

    /// Whether it is in its restart delay.
    pub fn stays_out(&self) -> bool {
        self.stays_out
    }

    /// Whether it has reached `maxmemory` and rejects commands that need memory.
    pub fn is_full(&self) -> bool {
        self.replication.is_full()
    }

    /// A channel's subscribers.
    pub fn subscribers(&self, channel: &str) -> impl Iterator<Item = NodeId> + '_ {
        self.subscribers.get(channel).into_iter().flatten().copied()
    }

    fn handle_command(&mut self, from: NodeId, number: u32, command: &Command, turn: &mut Turn<Self>) {
        if let Command::Wait { replicas, milliseconds } = command {
            return self.wait(from, number, *replicas, Span::millis(*milliseconds), turn);
        }
        let executed = match self.rejection(command, turn.wall(), turn.now()).filter(|_| self.is_master()) {
            Some(failure) => replicas::rejected(failure),
            None => self.execute(from, command, turn.wall()),
        };
        self.append(&executed.changes, turn);
        if self.setup.persistence == Persistence::Always && !executed.changes.is_empty() {
            turn.fsync();
        }
        turn.send(from, M::carrying(Message::Response { number, reply: executed.reply }));
        for record in executed.changes {
            self.replicate(&record, turn);
        }
        for (channel, text) in executed.published {
            for subscriber in self.subscribers(&channel) {
                let channel = channel.clone();
                let text = text.clone();
                turn.send(subscriber, M::carrying(Message::Published { channel, text }));
            }
        }
    }

    fn execute(&mut self, from: NodeId, command: &Command, wall: WallTime) -> Executed {
        match command {
            Command::Subscribe { channel } => {
                if let Some(subscribers) = self.subscribers.get_mut(channel) {
                    subscribers.insert(from);
                } else {
                    self.subscribers.insert(channel.clone(), [from].into_iter().collect());
                }
                self.subscriptions(from)
            }
            Command::Unsubscribe { channel } => {
                if let Some(subscribers) = self.subscribers.get_mut(channel) {
                    subscribers.remove(&from);
                }
                self.subscribers.retain(|_, subscribers| !subscribers.is_empty());
                self.subscriptions(from)
            }
            Command::Publish { channel, .. } => {
                let receivers = self.subscribers(channel).count() as i64;
                Executed { reply: Reply::Integer(receivers), ..self.keys.execute(command, wall) }
            }
            _ if self.is_master() => self.keys.execute(command, wall),
            _ => self.read_only(command, wall),
        }
    }

    /// The reply to `SUBSCRIBE` and `UNSUBSCRIBE`: the client's number of channels.
    fn subscriptions(&self, client: NodeId) -> Executed {
        let channels = self.subscribers.values().filter(|subscribers| subscribers.contains(&client)).count();
        Executed { reply: Reply::Integer(channels as i64), changes: Vec::new(), published: Vec::new() }
    }

    /// A replica serves reads and hides keys that have expired on its own clock, but only its primary changes its data.
    fn read_only(&self, command: &Command, wall: WallTime) -> Executed {
        let executed = self.keys.clone().execute(command, wall);
        let tries_to_write = match command {
            Command::Eval(_) => !executed.changes.is_empty(),
            _ => command.writes(),
        };
        let reply = if tries_to_write { Reply::Failed(Failure::ReadOnly) } else { executed.reply };
        Executed { reply, changes: Vec::new(), published: Vec::new() }
    }

    /// Appends changes to the AOF, if it is enabled.
    fn append(&mut self, changes: &[Record], turn: &mut Turn<Self>) {
        let fsync_delay = match self.setup.persistence {
            Persistence::None => return,
            Persistence::Always => None,
            Persistence::EverySecond => Some(EVERY_SECOND),
            Persistence::WhenItComes => Some(OS_WRITEBACK),
        };
        for record in changes.iter() {
            turn.write(record.clone());
        }
        if let Some(fsync_delay) = fsync_delay.filter(|_| !changes.is_empty() && !self.fsync_is_due) {
            self.fsync_is_due = true;
            turn.set(Timer::Fsync, fsync_delay);
        }
    }

    /// Sends a change to the replicas asynchronously.
    fn replicate(&self, record: &Record, turn: &mut Turn<Self>) {
        for replica in &self.replicas {
            turn.send_connected(*replica, M::carrying(Message::Changed { record: record.clone() }));
        }
    }

    /// Applies a change from the primary.
    fn apply_replicated(&mut self, record: Record, turn: &mut Turn<Self>) {
        self.keys.read(&record);
        self.append(std::slice::from_ref(&record), turn);
        if self.setup.persistence == Persistence::Always {
            turn.fsync();
        }
        self.replicate(&record, turn);
    }

    /// An eviction is logged and replicated as a deletion.
    fn evict(&mut self, position: u32, turn: &mut Turn<Self>) -> bool {
        let evicted = self.keys.all().nth((position as usize).wrapping_sub(1)).map(|(key, _)| key.clone());
        let Some(key) = evicted.filter(|_| self.is_master()) else { return false };
        self.change(&Record::Delete { key }, turn);
        true
    }

    /// Applies a change that no client requested.
    fn change(&mut self, record: &Record, turn: &mut Turn<Self>) {
        self.keys.read(record);
        self.append(std::slice::from_ref(record), turn);
        self.replicate(record, turn);
    }

    fn follow(&mut self, master: NodeId, turn: &mut Turn<Self>) {
        self.master = Some(master);
        turn.send_connected(master, M::carrying(Message::Synchronise));
    }
}

impl<M: Carries<Message>> Role for Server<M> {
    type Message = M;
    type Timer = Timer;
    type Durable = AppendOnlyFile;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let mut server = Server {
            keys: turn.disk().keys().clone(),
            master: None,
            replicas: SortedSet::default(),
            subscribers: SortedMap::new(),
            fsync_is_due: false,
            // All nodes first start at time zero, so a fsync_delay start is a restart.
            stays_out: setup.restart_delay > Span::ZERO && turn.now() > LocalTime::default(),
            replication: Replication::default(),
            setup: setup.clone(),
            messages: PhantomData,
        };
        if server.stays_out {
            turn.set(Timer::ComeBack, setup.restart_delay);
        }
        if let Some(master) = setup.master {
            server.follow(master, turn);
        }
        server
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        match message.carried() {
            _ if self.stays_out => {}
            Some(Message::Request { number, command }) => self.handle_command(from, *number, command, turn),
            Some(Message::Synchronise) => {
                self.replicas.insert(from);
                turn.send_connected(from, M::carrying(Message::Everything { keys: self.keys.clone() }));
            }
            Some(Message::Everything { keys }) if self.master == Some(from) => {
                self.apply_replicated(Record::Load { keys: keys.clone() }, turn);
            }
            Some(Message::Changed { record }) if self.master == Some(from) => {
                self.apply_replicated(record.clone(), turn)
            }
            Some(Message::GetAck { number }) if self.master == Some(from) => {
                turn.send_connected(from, M::carrying(Message::ThisFar { number: *number }));
            }
            Some(Message::ThisFar { number }) => self.on_ack(from, *number, turn),
            Some(Message::Follow) => self.follow(from, turn),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match timer {
            Timer::Fsync => {
                self.fsync_is_due = false;
                turn.fsync();
            }
            Timer::ComeBack => self.stays_out = false,
            Timer::Waited { client, number } => self.on_wait_timeout(*client, *number, turn),
            Timer::Report => self.check_replicas(turn),
            Timer::Reconnect => {
                if let Some(master) = self.master {
                    self.follow(master, turn);
                }
            }
        }
    }

    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        self.replicas.remove(&peer);
        if self.master == Some(peer) {
            turn.set(Timer::Reconnect, RECONNECT_DELAY);
        }
    }

    /// `fail-over`: an operator or Sentinel promotes this replica and notifies the clients. `evict`: evicts the key at
    /// the given position in key order, from 1 (`maxmemory-policy`).
    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        if let ("evict", [position]) = (key, arguments) {
            return self.evict(*position, turn);
        }
        if key != "failover" {
            return self.administer(key, arguments, turn);
        }
        let Some(former) = self.master else { return false };
        self.master = None;
        self.replicas.remove(&former);
        turn.cancel(Timer::Reconnect);
        for client in &self.setup.clients {
            turn.send(*client, M::carrying(Message::Promoted));
        }
        turn.send_connected(former, M::carrying(Message::Follow));
        true
    }

    fn status(&self, _disk: &AppendOnlyFile) -> NodeStatus {
        match self.is_master() {
            _ if self.stays_out => {
                NodeStatus { word: Text::new("Not serving", "暂不可用"), kind: StatusKind::Waiting }
            }
            true => NodeStatus { word: Text::new("Primary", "主库"), kind: StatusKind::Busy },
            false => NodeStatus { word: Text::new("Replica", "从库"), kind: StatusKind::Idle },
        }
    }
}
