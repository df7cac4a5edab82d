//! The broker's role.

use super::message::{Message, Timer};
use super::{Body, Checking, Flush, Log, Offset, Record, Retry, Subscription, Topic};
use crate::Carries;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::{GrowingMap, SortedSet, sort_by_key};
use std::marker::PhantomData;

/// The broker's configuration.
#[derive(Clone, Debug)]
pub struct Setup {
    pub flush: Flush,
    pub subscriptions: Vec<Subscription>,
    pub checking: Checking,
}

impl Setup {
    pub(super) fn subscription(&self, topic: Topic) -> Option<&Subscription> {
        self.subscriptions.iter().find(|subscription| subscription.topic == topic)
    }
}

/// A broker. `M` is the protocol's message type, and `B` the payload.
#[derive(Clone, Serialize)]
pub struct Server<M, B> {
    #[serde(skip)]
    pub(super) setup: Setup,
    /// The log, including unsynced records.
    pub(super) log: Log<B>,
    /// Deliveries awaiting acknowledgement.
    delivered: GrowingMap<Offset, ()>,
    /// Failed messages waiting for their retry time.
    postponed: GrowingMap<Offset, ()>,
    /// The messages that may have become deliverable, so that a delivery need not read the whole backlog.
    #[serde(skip)]
    candidates: Vec<Offset>,
    /// An index of the waiting messages of ordered subscriptions.
    #[serde(skip)]
    by_key: GrowingMap<(Topic, u32, Offset), ()>,
    /// The registered producers, and the last one sent a check-back.
    pub(super) producers: SortedSet<NodeId>,
    pub(super) asked: u32,
    /// The origin of the scan schedule.
    pub(super) started: LocalTime,
    flush_is_due: bool,
    #[serde(skip)]
    messages: PhantomData<M>,
}

impl<M: Carries<Message<B>>, B: Body> Server<M, B> {
    /// The log, including unsynced records.
    pub fn log(&self) -> &Log<B> {
        &self.log
    }

    /// Whether the message is delivered and unacknowledged.
    pub fn is_delivered(&self, offset: Offset) -> bool {
        self.delivered.contains_key(&offset)
    }

    /// Appends to the log; durable after [`flush`](Server::flush).
    pub(super) fn append(&mut self, record: Record<B>, turn: &mut Turn<Self>) {
        match &record {
            Record::Append { offset, topic, body } => self.enqueue(*offset, *topic, body.key()),
            Record::Progress { offset, .. } | Record::DeadLetter { offset, .. } => self.dequeue(*offset),
            _ => {}
        }
        self.log.read(&record);
        turn.write(record);
    }

    fn enqueue(&mut self, offset: Offset, topic: Topic, key: u32) {
        self.candidates.push(offset);
        if self.setup.subscription(topic).is_some_and(|subscription| subscription.in_order) {
            self.by_key.insert((topic, key, offset), ());
        }
    }

    /// The next message of the same key no longer waits for this one.
    fn dequeue(&mut self, offset: Offset) {
        let Some((topic, key)) = self.log.entry(offset).map(|entry| (entry.topic, entry.body.key())) else { return };
        self.by_key.remove(&(topic, key, offset));
        self.candidates.extend(self.first_of_key(topic, key));
    }

    /// `None` unless the topic is delivered in order.
    fn first_of_key(&self, topic: Topic, key: u32) -> Option<Offset> {
        let (own_topic, own_key, offset) = *self.by_key.key_from(&(topic, key, Offset(0)))?;
        ((own_topic, own_key) == (topic, key)).then_some(offset)
    }

    /// Flushes the log, synchronously or later.
    pub(super) fn flush(&mut self, turn: &mut Turn<Self>) {
        match self.setup.flush {
            Flush::BeforeReply => turn.fsync(),
            Flush::After(interval) => {
                if !std::mem::replace(&mut self.flush_is_due, true) {
                    turn.set(Timer::Flush, interval);
                }
            }
        }
    }

    /// Stores a message without deduplication.
    fn publish(&mut self, from: NodeId, topic: Topic, body: B, turn: &mut Turn<Self>) {
        let subject = body.subject();
        self.append(Record::Append { offset: self.log.next(), topic, body }, turn);
        self.flush(turn);
        turn.send(from, M::carrying(Message::Published { subject }));
        self.deliver(turn);
    }

    /// Delivers every message that is due and not in flight.
    pub(super) fn deliver(&mut self, turn: &mut Turn<Self>) {
        let mut candidates = std::mem::take(&mut self.candidates);
        sort_by_key(&mut candidates, |offset| *offset);
        for offset in candidates {
            let Some(entry) = self.log.entry(offset) else { continue };
            let Some(subscription) = self.setup.subscription(entry.topic) else { continue };
            let is_blocked = self.first_of_key(entry.topic, entry.body.key()).is_some_and(|first| first != offset);
            if is_blocked || self.postponed.contains_key(&offset) || self.delivered.insert(offset, ()).is_some() {
                continue;
            }

            let body = entry.body.clone();
            let failures = entry.failures;
            turn.send(subscription.consumer, M::carrying(Message::Deliver { offset, body, failures }));
            turn.set(Timer::Redeliver(offset), subscription.redeliver_after);
        }
    }

    fn on_consumed(&mut self, offset: Offset, turn: &mut Turn<Self>) {
        let Some(entry) = self.log.entry(offset) else { return };
        let subject = entry.body.subject();
        self.clear_in_flight(offset, turn);
        self.append(Record::Progress { subject, offset }, turn);
        self.deliver(turn);
    }

    /// Handles a consumer failure: retries at the next delay level, or dead-letters.
    fn on_consume_failed(&mut self, offset: Offset, turn: &mut Turn<Self>) {
        let Some(entry) = self.log.entry(offset).filter(|_| self.is_delivered(offset)) else { return };
        let subject = entry.body.subject();
        let failures = usize::from(entry.failures);
        let Some(subscription) = self.setup.subscription(entry.topic) else { return };
        let delay = match subscription.retry {
            Retry::Levels(levels) => levels.get(failures).copied(),
            Retry::Every(delay) => Some(delay),
        };
        self.clear_in_flight(offset, turn);
        match delay {
            Some(delay) => {
                self.append(Record::Retry { subject, offset, due: turn.wall().after(delay) }, turn);
                self.flush(turn);
                self.postpone(offset, delay, turn);
            }
            None => {
                self.append(Record::DeadLetter { subject, offset }, turn);
                self.flush(turn);
            }
        }
        self.deliver(turn);
    }

    fn postpone(&mut self, offset: Offset, delay: Span, turn: &mut Turn<Self>) {
        self.postponed.insert(offset, ());
        turn.set(Timer::RetryDue(offset), delay);
    }

    fn clear_in_flight(&mut self, offset: Offset, turn: &mut Turn<Self>) {
        if self.delivered.remove(&offset).is_some() {
            turn.cancel(Timer::Redeliver(offset));
        }
    }
}

impl<M: Carries<Message<B>>, B: Body> Role for Server<M, B> {
    type Message = M;
    type Timer = Timer;
    type Durable = Log<B>;
    type Setup = Setup;

    /// Recovery: redelivers every message not recorded as consumed.
    fn start(setup: &Setup, turn: &mut Turn<Self>) -> Self {
        let mut server = Server {
            setup: setup.clone(),
            log: turn.disk().clone(),
            delivered: GrowingMap::new(),
            postponed: GrowingMap::new(),
            candidates: Vec::new(),
            by_key: GrowingMap::new(),
            producers: SortedSet::new(),
            asked: 0,
            started: turn.now(),
            flush_is_due: false,
            messages: PhantomData,
        };
        let waiting: Vec<_> =
            server.log.waiting().map(|(offset, it)| (offset, it.topic, it.body.key(), it.due)).collect();
        for (offset, topic, key, due) in waiting {
            server.enqueue(offset, topic, key);
            if let Some(due) = due.filter(|due| *due > turn.wall()) {
                server.postpone(offset, due.since(turn.wall()), turn);
            }
        }
        server.deliver(turn);
        server.schedule_scan(turn);
        server
    }

    fn receive(&mut self, from: NodeId, message: &M, turn: &mut Turn<Self>) {
        match message.carried() {
            Some(Message::Publish { topic, body }) => self.publish(from, *topic, body.clone(), turn),
            Some(Message::Half { topic, body }) => self.store_half(from, *topic, body.clone(), turn),
            Some(Message::End { half, outcome, .. }) => self.end_transaction(*half, *outcome, turn),
            Some(Message::Consumed { offset, .. }) => self.on_consumed(*offset, turn),
            Some(Message::ConsumeLater { offset, .. }) => self.on_consume_failed(*offset, turn),
            Some(Message::Register) => {
                self.producers.insert(from);
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Redeliver(offset) => {
                self.delivered.remove(&offset);
                self.candidates.push(offset);
                self.deliver(turn);
            }
            Timer::RetryDue(offset) => {
                self.postponed.remove(&offset);
                self.candidates.push(offset);
                self.deliver(turn);
            }
            Timer::CheckHalves => self.scan_halves(turn),
            Timer::Flush => {
                self.flush_is_due = false;
                turn.fsync();
            }
        }
    }

    fn disconnected(&mut self, peer: NodeId, _turn: &mut Turn<Self>) {
        self.producers.remove(&peer);
    }

    fn status(&self, _disk: &Log<B>) -> NodeStatus {
        let halves = self.log.halves().next().is_some();
        let waiting = self.log.waiting().next().is_some();
        match (halves, waiting) {
            (true, _) => NodeStatus { word: Text::new("half message", "有半消息"), kind: StatusKind::Waiting },
            (false, true) => NodeStatus { word: Text::new("delivering", "投递中"), kind: StatusKind::Busy },
            (false, false) => NodeStatus { word: Text::new("idle", "空闲"), kind: StatusKind::Idle },
        }
    }
}
