//! The broker's role.

use super::message::{Message, Timer};
use super::{Body, Checking, Flush, Log, Offset, Record, Retry, Subscription, Topic};
use crate::Carries;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedSet;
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
    delivered: SortedSet<Offset>,
    /// Failed messages waiting for their retry time.
    postponed: SortedSet<Offset>,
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
        self.delivered.contains(&offset)
    }

    /// Appends to the log; durable after [`flush`](Server::flush).
    pub(super) fn append(&mut self, record: Record<B>, turn: &mut Turn<Self>) {
        self.log.read(&record);
        turn.write(record);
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
        let mut seen_keys: SortedSet<(Topic, u32)> = SortedSet::new();
        for (offset, entry) in self.log.waiting() {
            let Some(subscription) = self.setup.subscription(entry.topic) else { continue };
            let is_first_of_key = seen_keys.insert((entry.topic, entry.body.key()));
            let is_deliverable = is_first_of_key || !subscription.in_order;
            if !is_deliverable || self.postponed.contains(&offset) || !self.delivered.insert(offset) {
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
        let Some(entry) = self.log.entry(offset).filter(|_| self.delivered.contains(&offset)) else { return };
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
        self.postponed.insert(offset);
        turn.set(Timer::RetryDue(offset), delay);
    }

    fn clear_in_flight(&mut self, offset: Offset, turn: &mut Turn<Self>) {
        if self.delivered.remove(&offset) {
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
            delivered: SortedSet::new(),
            postponed: SortedSet::new(),
            producers: SortedSet::new(),
            asked: 0,
            started: turn.now(),
            flush_is_due: false,
            messages: PhantomData,
        };
        let retries: Vec<_> = server.log.waiting().filter_map(|(offset, entry)| Some((offset, entry.due?))).collect();
        for (offset, due) in retries {
            if due > turn.wall() {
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
                self.deliver(turn);
            }
            Timer::RetryDue(offset) => {
                self.postponed.remove(&offset);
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

    fn face(&self, _disk: &Log<B>) -> NodeStatus {
        let halves = self.log.halves().next().is_some();
        let waiting = self.log.waiting().next().is_some();
        match (halves, waiting) {
            (true, _) => {
                NodeStatus { word: Text::new("half message pending", "有半消息"), mood: StatusKind::Waiting }
            }
            (false, true) => NodeStatus { word: Text::new("delivering", "投递中"), mood: StatusKind::Busy },
            (false, false) => NodeStatus { word: Text::new("idle", "空闲"), mood: StatusKind::Idle },
        }
    }
}
