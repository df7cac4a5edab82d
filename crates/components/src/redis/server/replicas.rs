//! Replica acknowledgements (`WAIT`, `min-replicas-to-write`) and the rejection of writes at `maxmemory`.

use super::{Server, Timer};
use crate::Carries;
use crate::redis::log::Record;
use crate::redis::message::Message;
use crate::redis::script::Script;
use crate::redis::{Command, Executed, Failure, Keys, Reply};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet, map_of};

/// How often replicas acknowledge their offset.
const ACK_INTERVAL: Span = Span::seconds(1);
/// How long a silent replica still counts as healthy (`min-replicas-max-lag`, 10 s).
const LAG_MAX: Span = Span::seconds(10);

/// A client blocked in `WAIT`.
#[derive(Clone, Debug, Serialize)]
struct Waiting {
    client: NodeId,
    number: u32,
    /// The number of acknowledgements required, the `GETACK` sent for it, and the replicas that acknowledged that one
    /// or a later one.
    replicas: u32,
    round: u32,
    have: SortedSet<NodeId>,
}

/// The primary's view of its replicas, and its conditions for accepting writes.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Replication {
    /// `min-replicas-to-write`.
    replicas_min: u32,
    /// Whether `maxmemory` is reached under `noeviction`.
    is_full: bool,
    /// The sequence number of the last `REPLCONF GETACK`.
    rounds: u32,
    heard: SortedMap<NodeId, LocalTime>,
    waiting: Vec<Waiting>,
}

impl Replication {
    pub fn is_full(&self) -> bool {
        self.is_full
    }
}

impl<M: Carries<Message>> Server<M> {
    /// Sends `REPLCONF GETACK`. The connection is ordered, so an acknowledgement covers all earlier changes.
    fn request_acks(&mut self, turn: &mut Turn<Self>) {
        self.replication.rounds += 1;
        let number = self.replication.rounds;
        for replica in &self.replicas {
            turn.send_connected(*replica, M::carrying(Message::GetAck { number }));
        }
    }

    /// `WAIT`: replies once enough replicas acknowledge all earlier writes, or at the timeout.
    pub(super) fn wait(&mut self, client: NodeId, number: u32, replicas: u32, timeout: Span, turn: &mut Turn<Self>) {
        self.request_acks(turn);
        let round = self.replication.rounds;
        self.replication.waiting.push(Waiting { client, number, replicas, round, have: SortedSet::default() });
        turn.set(Timer::Waited { client, number }, timeout);
    }

    /// Handles `REPLCONF ACK`.
    pub(super) fn on_ack(&mut self, replica: NodeId, round: u32, turn: &mut Turn<Self>) {
        self.replication.heard.insert(replica, turn.now());
        for waiting in self.replication.waiting.iter_mut().filter(|waiting| waiting.round <= round) {
            waiting.have.insert(replica);
        }
        let enough = |waiting: &Waiting| waiting.have.len() >= waiting.replicas as usize;
        while let Some(index) = self.replication.waiting.iter().position(enough) {
            let waiting = self.replication.waiting.remove(index);
            turn.cancel(Timer::Waited { client: waiting.client, number: waiting.number });
            self.reply_to_wait(&waiting, turn);
        }
    }

    pub(super) fn on_wait_timeout(&mut self, client: NodeId, number: u32, turn: &mut Turn<Self>) {
        let is_request = |waiting: &Waiting| waiting.client == client && waiting.number == number;
        if let Some(index) = self.replication.waiting.iter().position(is_request) {
            let waiting = self.replication.waiting.remove(index);
            self.reply_to_wait(&waiting, turn);
        }
    }

    fn reply_to_wait(&self, waiting: &Waiting, turn: &mut Turn<Self>) {
        let reply = Reply::Integer(waiting.have.len() as i64);
        turn.send(waiting.client, M::carrying(Message::Response { number: waiting.number, reply }));
    }

    pub(super) fn check_replicas(&mut self, turn: &mut Turn<Self>) {
        if self.is_master() && self.replication.replicas_min > 0 {
            self.request_acks(turn);
            turn.set(Timer::Report, ACK_INTERVAL);
        }
    }

    /// The reason why the primary rejects a write, if any. As in Redis, a script's first write decides: once it has
    /// written, it runs to completion.
    pub(super) fn rejection(&self, command: &Command, wall: WallTime, now: LocalTime) -> Option<Failure> {
        let Replication { replicas_min, is_full, heard, .. } = &self.replication;
        if *replicas_min == 0 && !is_full {
            return None;
        }
        let changes = match command {
            Command::Eval(_) => !self.keys.clone().execute(command, wall).changes.is_empty(),
            _ => command.writes(),
        };
        let healthy = self
            .replicas
            .iter()
            .filter(|replica| heard.get(*replica).is_some_and(|heard| now.since(*heard) <= LAG_MAX));
        if changes && healthy.count() < *replicas_min as usize {
            return Some(Failure::NoReplicas);
        }
        (changes && *is_full && takes_memory(command)).then_some(Failure::OutOfMemory)
    }

    /// `flush-all` deletes every key, also in the AOF and on the replicas. `fill` and `make-room` start and end an
    /// out-of-memory period. `min-replicas` sets `min-replicas-to-write`.
    pub(super) fn administer(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, arguments) {
            ("flush-all", []) if self.is_master() => self.change(&Record::Load { keys: Keys::default() }, turn),
            ("fill", []) => self.replication.is_full = true,
            ("make-room", []) => self.replication.is_full = false,
            ("min-replicas", [replicas]) => {
                self.replication.replicas_min = *replicas;
                let now = turn.now();
                self.replication.heard = map_of(self.replicas.iter().map(|replica| (*replica, now)));
                self.check_replicas(turn);
            }
            _ => return false,
        }
        true
    }
}

/// Whether Redis rejects the command at `maxmemory` (`denyoom`). For a script, its first write decides.
fn takes_memory(command: &Command) -> bool {
    match command {
        Command::Set { .. } | Command::Incr { .. } | Command::Hincrby { .. } | Command::Hset { .. } => true,
        Command::Eval(script) => {
            matches!(script, Script::SetWithFence { .. } | Script::Enter { .. } | Script::Leave { .. })
        }
        _ => false,
    }
}

/// The result of a rejected command: an error and no changes.
pub(super) fn rejected(failure: Failure) -> Executed {
    Executed { reply: Reply::Failed(failure), changes: Vec::new(), published: Vec::new() }
}
