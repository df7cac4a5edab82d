//! The broker: one durable queue, with a prefetch of one unacknowledged order per worker.

use super::message::{Message, Offset, RequestId, Timer};
use super::settings::{GATE, Policy, Settings};
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, VecDeque};

/// After this many deliveries of one order, the broker waits until the database subscribes again.
const DELIVERIES_MAX: u8 = 6;
/// The most network hops from the buyer to the queue plus from the commit to the buyer.
const HOPS: u64 = 6;

#[derive(Clone, Debug, Serialize, Named)]
pub enum QueueRecord {
    /// An order enters the queue.
    #[word("enqueued", "入队", "订单进入队列。")]
    Enqueued {
        /// The request ID.
        request_id: RequestId,
        offset: Offset,
    },
    /// An order leaves the queue, either acknowledged or dropped.
    #[word("removed", "出队", "订单已确认，或被丢弃。")]
    Removed {
        /// The request ID.
        request_id: RequestId,
        offset: Offset,
    },
}

/// The durable state: the orders that are neither acknowledged nor dropped.
#[derive(Clone, Default, Serialize)]
pub struct QueueLog {
    orders: BTreeMap<Offset, RequestId>,
    end: Offset,
}

impl QueueLog {
    pub(super) fn backlog(&self) -> usize {
        self.orders.len()
    }
}

impl Durable for QueueLog {
    type Record = QueueRecord;

    fn apply(&mut self, record: &QueueRecord) {
        match *record {
            QueueRecord::Enqueued { request_id, offset } => {
                self.orders.insert(offset, request_id);
                self.end = offset + 1;
            }
            QueueRecord::Removed { offset, .. } => _ = self.orders.remove(&offset),
        }
    }
}

/// An order in the queue.
#[derive(Clone, Copy, Serialize)]
pub struct Queued {
    /// The request ID.
    pub request_id: RequestId,
    offset: Offset,
    since: LocalTime,
    deliveries: u8,
}

#[derive(Clone, Serialize)]
pub struct Broker {
    #[serde(skip)]
    pub settings: Settings,
    /// Oldest first.
    pub waiting: VecDeque<Queued>,
    /// Delivered but unacknowledged orders, with one slot per worker.
    pub handed_out: Vec<Option<Queued>>,
    end: Offset,
    /// For the state card only.
    #[serde(skip)]
    pub(super) backlog_max: u32,
}

impl Broker {
    /// The number of waiting and unacknowledged orders.
    pub fn backlog(&self) -> usize {
        self.waiting.len() + self.handed_out.iter().flatten().count()
    }

    /// How long the oldest order has waited for a worker.
    pub(super) fn longest_wait(&self, now: LocalTime) -> Option<Span> {
        self.waiting.front().map(|order| now.since(order.since))
    }

    fn publish(&mut self, request_id: RequestId, turn: &mut Turn<Self>) {
        let mut dropped = self.drop_late(turn);
        if self.settings.queue_capacity().is_some_and(|capacity| self.backlog() >= capacity as usize) {
            let oldest = if self.settings.policy == Policy::DropOldest { self.waiting.pop_front() } else { None };
            let Some(oldest) = oldest else { return turn.send(GATE, Message::Rejected(request_id)) };
            dropped.push(oldest);
        }
        let offset = self.end;
        self.end += 1;
        self.waiting.push_back(Queued { request_id, offset, since: turn.now(), deliveries: 0 });
        self.backlog_max = self.backlog_max.max(self.backlog() as u32);
        turn.write(QueueRecord::Enqueued { request_id, offset });
        self.dispatch(turn);
        sync_and_reject(&dropped, turn);
        turn.send(GATE, Message::Queued(request_id));
    }

    /// The removal is not fsynced: losing it only causes a redelivery.
    fn on_ack(&mut self, request_id: RequestId, offset: Offset, turn: &mut Turn<Self>) {
        // After a power loss an offset that was not durable is reused, so it doesn't identify an order by itself.
        let is_acked =
            |order: &Option<Queued>| order.is_some_and(|it| (it.request_id, it.offset) == (request_id, offset));
        let Some(slot) = self.handed_out.iter().position(is_acked) else { return };
        self.handed_out[slot] = None;
        turn.cancel(redeliver(slot));
        turn.write(QueueRecord::Removed { request_id, offset });
        let dropped = self.drop_late(turn);
        self.dispatch(turn);
        if !dropped.is_empty() {
            sync_and_reject(&dropped, turn);
        }
    }

    /// Removes the orders whose result would arrive after the client timeout.
    fn drop_late(&mut self, turn: &Turn<Self>) -> Vec<Queued> {
        let Settings { policy, service, latency, timeout, .. } = self.settings;
        let is_late = |order: &&Queued| turn.now().since(order.since) + service + latency.times(HOPS) > timeout;
        let count = if policy == Policy::DropLate { self.waiting.iter().take_while(is_late).count() } else { 0 };
        self.waiting.drain(..count).collect()
    }

    fn dispatch(&mut self, turn: &mut Turn<Self>) {
        while let Some(slot) = self.handed_out.iter().position(Option::is_none) {
            let is_newest_first = self.settings.policy == Policy::NewestFirst;
            let next = if is_newest_first { self.waiting.pop_back() } else { self.waiting.pop_front() };
            if next.is_none() {
                return;
            }
            self.handed_out[slot] = next;
            self.deliver(slot, turn);
        }
    }

    fn deliver(&mut self, slot: usize, turn: &mut Turn<Self>) {
        let Some(Some(order)) = self.handed_out.get_mut(slot) else { return };
        turn.send(
            self.settings.database(),
            Message::Order { request_id: order.request_id, offset: Some(order.offset) },
        );
        if order.deliveries + 1 < DELIVERIES_MAX {
            turn.set(redeliver(slot), self.settings.redelivery().times(1 << order.deliveries));
            order.deliveries += 1;
        }
    }
}

fn redeliver(slot: usize) -> Timer {
    Timer::Redeliver(slot as u32 + 1)
}

/// Fsyncs the log before rejecting dropped orders, so that a restart can't deliver an order that was rejected.
fn sync_and_reject(dropped: &[Queued], turn: &mut Turn<Broker>) {
    for &Queued { request_id, offset, .. } in dropped {
        turn.write(QueueRecord::Removed { request_id, offset });
    }
    turn.fsync();
    for order in dropped {
        turn.send(GATE, Message::Rejected(order.request_id));
    }
}

impl Role for Broker {
    type Message = Message;
    type Timer = Timer;
    type Durable = QueueLog;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let log = turn.disk();
        let since = turn.now();
        let waiting =
            log.orders.iter().map(|(&offset, &request_id)| Queued { request_id, offset, since, deliveries: 0 });
        let handed_out = vec![None; settings.workers as usize];
        let mut broker = Broker {
            settings: *settings,
            waiting: waiting.collect(),
            handed_out,
            end: log.end,
            backlog_max: log.backlog() as u32,
        };
        broker.dispatch(turn);
        broker
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Publish(request_id) => self.publish(request_id, turn),
            Message::Ack { request_id, offset } => self.on_ack(request_id, offset, turn),
            Message::Subscribe => (0..self.handed_out.len()).for_each(|slot| self.deliver(slot, turn)),
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        if let Timer::Redeliver(worker) = *timer {
            self.deliver(worker as usize - 1, turn);
        }
    }

    fn status(&self, _disk: &QueueLog) -> NodeStatus {
        if self.backlog() == 0 {
            NodeStatus::new("Empty", "队列为空", StatusKind::Idle)
        } else {
            NodeStatus::new("Delivering", "投递中", StatusKind::Busy)
        }
    }
}
