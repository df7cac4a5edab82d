//! The role of a broker with one partitioned topic and one consumer group.

use super::Partition;
use super::group::{Group, Phase};
use super::locks::{self, Locks};
use super::log::{Log, Record};
use super::message::{Message, Session};
use super::sequences::{Admission, Batch};
use crate::Carries;
use crate::broker::Body;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{SortedMap, SortedSet};
use std::marker::PhantomData;

/// The custom fault that raises the number of partitions to its argument.
pub const GROW: &str = "grow";

#[derive(Clone, Debug)]
pub struct Setup {
    pub ownership: Ownership,
    pub partitions: u32,
    /// The maximum number of uncommitted deliveries per partition.
    pub prefetch: u32,
    pub producer: NodeId,
    /// The members that the first assignment waits for.
    pub consumers: Vec<NodeId>,
}

/// The mechanism that assigns partitions to consumers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ownership {
    Generations { session: Span },
    Locks,
}

/// A partitioned broker. `M` is the protocol's message type, and `B` the payload.
#[derive(Clone, Serialize)]
pub struct Server<M, B> {
    #[serde(skip)]
    setup: Setup,
    /// Includes unsynced records.
    log: Log<B>,
    /// With queue locks, only the membership is used.
    group: Group,
    locks: Locks,
    /// Each partition's consumer and its next offset.
    readers: SortedMap<Partition, (NodeId, u32)>,
    #[serde(skip)]
    messages: PhantomData<M>,
}

/// Which consumer owns each partition, according to the broker.
#[derive(Clone, Copy)]
pub struct Owners<'a> {
    locks: Option<&'a Locks>,
    readers: &'a SortedMap<Partition, (NodeId, u32)>,
}

impl Owners<'_> {
    /// A partition's owner, with its lock's expiry, if any.
    pub fn of(self, partition: Partition, now: WallTime) -> Option<(NodeId, Option<WallTime>)> {
        match self.locks {
            Some(locks) => locks.holder(partition, now).map(|(holder, until)| (holder, Some(until))),
            None => self.readers.get(&partition).map(|(reader, _)| (*reader, None)),
        }
    }
}

impl<M: Carries<Message<B>>, B: Body + Named> Server<M, B> {
    /// The log, including unsynced records.
    pub fn log(&self) -> &Log<B> {
        &self.log
    }

    pub fn owners(&self) -> Owners<'_> {
        Owners { locks: (self.setup.ownership == Ownership::Locks).then_some(&self.locks), readers: &self.readers }
    }

    fn partitions(&self) -> u32 {
        self.log.partitions.unwrap_or(self.setup.partitions)
    }

    fn append(&mut self, record: Record<B>, turn: &mut Turn<Self>) {
        self.log.apply(&record);
        turn.write(record);
    }

    fn produce(
        &mut self,
        producer: NodeId,
        body: B,
        partition: Partition,
        batch: Option<Batch>,
        turn: &mut Turn<Self>,
    ) {
        match self.log.admit(producer, partition, batch) {
            Admission::Append => self.append(Record::Append { body: body.clone(), partition, producer, batch }, turn),
            Admission::Duplicate => {}
            Admission::OutOfOrder | Admission::OldEpoch => {
                return turn.send(producer, M::carrying(Message::OutOfSequence { body }));
            }
        }
        turn.fsync();
        turn.send(producer, M::carrying(Message::Stored { body }));
    }

    /// Delivers durable messages up to each consumer's prefetch limit.
    fn deliver(&mut self, turn: &mut Turn<Self>) {
        let mut due = Vec::new();
        for (partition, messages) in turn.disk().used() {
            let Some((reader, next)) = self.readers.get_mut(&partition) else { continue };
            let window = *next..self.log.committed(partition) + self.setup.prefetch;
            for (offset, body) in window.zip(messages.iter().skip(*next as usize)) {
                due.push((*reader, Message::Deliver { body: body.clone(), partition, offset }));
                *next = offset + 1;
            }
        }
        for (reader, message) in due {
            turn.send_connected(reader, M::carrying(message));
        }
    }

    fn assign_reader(&mut self, partition: Partition, consumer: NodeId) {
        self.readers.insert(partition, (consumer, self.log.committed(partition)));
    }

    /// Offset commits aren't synced: losing one only causes redelivery.
    fn commit(
        &mut self,
        from: NodeId,
        partition: Partition,
        offset: u32,
        generation: Option<u32>,
        turn: &mut Turn<Self>,
    ) {
        if self.setup.ownership != Ownership::Locks
            && let Err(refusal) = self.group.may_commit(from, generation)
        {
            return turn.send_connected(from, M::carrying(Message::Refused(refusal)));
        }
        if offset > self.log.committed(partition) {
            self.append(Record::Offset { partition, offset }, turn);
            self.deliver(turn);
        }
    }

    fn keep_alive(&self, consumer: NodeId, turn: &mut Turn<Self>) {
        match self.setup.ownership {
            Ownership::Generations { session } => turn.set(Session::of(consumer), session),
            Ownership::Locks => turn.set(Session::of(consumer), locks::SESSION),
        }
    }

    fn join(&mut self, consumer: NodeId, turn: &mut Turn<Self>) {
        if self.setup.ownership != Ownership::Locks {
            // It sends no heartbeats while it waits for the others.
            turn.cancel(Session::of(consumer));
            self.group.join(consumer);
            return self.rebalance(turn);
        }
        self.keep_alive(consumer, turn);
        let is_new = self.group.members.insert(consumer);
        self.announce(|member| is_new || member == consumer, turn);
    }

    fn remove(&mut self, consumer: NodeId, turn: &mut Turn<Self>) {
        if self.group.members.remove(&consumer) {
            turn.cancel(Session::of(consumer));
            self.rebalance(turn);
        }
    }

    /// Members or partitions have changed.
    fn rebalance(&mut self, turn: &mut Turn<Self>) {
        if self.setup.ownership == Ownership::Locks {
            return self.announce(|_| true, turn);
        }
        self.readers.clear();
        self.group.rebalance();
        if self.group.complete() {
            self.append(Record::Generation(self.group.generation), turn);
            turn.fsync();
        }
    }

    fn announce(&self, should_notify: impl Fn(NodeId) -> bool, turn: &mut Turn<Self>) {
        for (member, partitions) in self.group.assignment(self.partitions()) {
            if should_notify(member) {
                turn.send_connected(
                    member,
                    M::carrying(Message::Assigned { generation: self.group.generation, partitions }),
                );
            }
        }
    }

    fn begin_generation(&mut self, turn: &mut Turn<Self>) {
        self.group.phase = Phase::Stable;
        self.announce(|_| true, turn);
        for (member, partitions) in self.group.assignment(self.partitions()) {
            self.keep_alive(member, turn);
            partitions.for_each(|partition| self.assign_reader(partition, member));
        }
    }

    fn heartbeat(&mut self, consumer: NodeId, generation: u32, turn: &mut Turn<Self>) {
        if self.group.members.contains(&consumer) {
            self.keep_alive(consumer, turn);
        }
        if let Err(refusal) = self.group.may_read(consumer, generation) {
            turn.send_connected(consumer, M::carrying(Message::Refused(refusal)));
        }
    }

    fn lock(&mut self, consumer: NodeId, acquire: &[Partition], renew: &[Partition], turn: &mut Turn<Self>) {
        let mut acquired = acquire.to_vec();
        let mut renewed = renew.to_vec();
        acquired.retain(|queue| self.locks.acquire(*queue, consumer, turn.wall()));
        renewed.retain(|queue| self.locks.renew(*queue, consumer, turn.wall()));
        for queue in acquired.iter() {
            self.assign_reader(*queue, consumer);
        }
        turn.send_connected(consumer, M::carrying(Message::Locked { acquired, renewed }));
        // It counts as the consumer's heartbeat too.
        if self.group.members.contains(&consumer) {
            self.keep_alive(consumer, turn)
        } else {
            self.join(consumer, turn)
        }
        self.deliver(turn);
    }

    fn unlock(&mut self, consumer: NodeId, queues: &[Partition]) {
        for queue in queues {
            if self.locks.release(*queue, consumer) {
                self.readers.remove(queue);
            }
        }
    }
}

impl<M: Carries<Message<B>>, B: Body + Named> Role for Server<M, B> {
    type Message = M;
    type Timer = Session;
    type Durable = Log<B>;
    type Setup = Setup;

    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let log = turn.disk().clone();
        let members = setup.consumers.iter().copied().collect();
        let group = Group { generation: log.generation, members, phase: Phase::Preparing { joined: SortedSet::new() } };
        let server = Server {
            setup: setup.clone(),
            log,
            group,
            locks: Locks::default(),
            readers: SortedMap::new(),
            messages: PhantomData,
        };
        setup.consumers.iter().for_each(|consumer| server.keep_alive(*consumer, turn));
        server
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        match message.carried() {
            Some(Message::Produce { body, partition, batch }) => {
                self.produce(from, body.clone(), *partition, *batch, turn)
            }
            Some(&Message::Commit { partition, offset, generation }) => {
                self.commit(from, partition, offset, generation, turn)
            }
            Some(Message::Join) => self.join(from, turn),
            Some(Message::Heartbeat { generation }) => self.heartbeat(from, *generation, turn),
            Some(Message::Lock { acquire, renew }) => self.lock(from, acquire, renew, turn),
            Some(Message::Unlock { queues }) => self.unlock(from, queues),
            _ => {}
        }
    }

    fn fire(&mut self, session: &Session, turn: &mut Turn<Self>) {
        self.remove(session.1, turn);
    }

    fn synced(&mut self, turn: &mut Turn<Self>) {
        if self.group.phase == Phase::Completing && turn.disk().generation == self.group.generation {
            self.begin_generation(turn);
        }
        self.deliver(turn);
    }

    /// Kafka waits for the session timeout. RocketMQ removes the consumer at once, but its locks remain.
    fn disconnected(&mut self, peer: NodeId, turn: &mut Turn<Self>) {
        self.readers.retain(|_, (reader, _)| *reader != peer);
        if self.setup.ownership == Ownership::Locks {
            self.remove(peer, turn);
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let (GROW, &[partitions]) = (key, arguments) else { return false };
        if partitions <= self.partitions() {
            return false;
        }
        self.append(Record::Partitions(partitions), turn);
        self.rebalance(turn);
        turn.fsync();
        turn.send(self.setup.producer, M::carrying(Message::Metadata { partitions }));
        true
    }

    fn status(&self, _disk: &Log<B>) -> NodeStatus {
        let rebalances = self.setup.ownership != Ownership::Locks && self.group.phase != Phase::Stable;
        match self.log.lag() {
            _ if rebalances => NodeStatus::new("Rebalancing", "重平衡", StatusKind::Waiting),
            0 => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            _ => NodeStatus::new("Backlog", "有积压", StatusKind::Busy),
        }
    }
}
