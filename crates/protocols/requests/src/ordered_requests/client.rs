//! The client, which issues each order's three steps and resends each until it is acknowledged.

use super::message::{Action, BrokerMessage, ClientTimer, Message, Step};
use super::operations::{BURST, RESEND, STEP};
use super::settings::{FRONT, Mistake, Settings, Strategy};
use faultline_components::broker::partitioned::Partition;
use faultline_components::broker::partitioned::partitioner::Partitioner;
use faultline_components::broker::partitioned::sequences::{Batch, REMEMBERED};
use faultline_components::numbering::Numbering;
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

const RESEND_AFTER: Span = Span::seconds(1);

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    settings: Settings,
    /// Unacknowledged requests, oldest first.
    open: Vec<Request>,
    /// How many steps it has issued, in total and per partition.
    pub(super) decided: u32,
    sequences: SortedMap<Partition, u32>,
    partitions: u32,
    /// In a sandbox: the highest order number that may be in use.
    #[serde(skip)]
    last_order: u32,
    /// In a sandbox: the latest step of the order that the user sends step by step.
    #[serde(skip)]
    pub(super) single_step: Option<Step>,
    /// In a sandbox, a restarted producer needs a higher epoch, because its sequence numbers start again.
    #[serde(skip)]
    epoch: u16,
    /// What a sandbox's user can send again.
    #[serde(skip)]
    pub(super) last_sent: Option<(Step, Message)>,
}

#[derive(Clone, Copy, Serialize)]
struct Request {
    number: u32,
    step: Step,
    partition: Partition,
    sequence: u32,
    state: State,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
enum State {
    Due,
    Sent,
    /// Resent once the earlier requests of its partition are acknowledged.
    OutOfSequence,
}

impl Client {
    pub(super) fn unacknowledged(&self) -> impl Iterator<Item = Step> {
        self.open.iter().map(|request| request.step)
    }

    /// The first step of a new order.
    fn new_order(&self, now: LocalTime) -> Option<Step> {
        let limit = Numbering::by_latency(self.settings.latency).limit(now);
        let order = self.last_order.checked_add(1).filter(|order| *order <= limit)?;
        Some(Step { order, action: Action::Insert, key: self.settings.key(order) })
    }

    fn next_single_step(&self, now: LocalTime) -> Option<Step> {
        let Some(last) = self.single_step else { return self.new_order(now) };
        if self.settings.client_waits && self.unacknowledged().any(|step| step == last) {
            return None;
        }
        last.action.next().map(|action| Step { action, ..last }).or_else(|| self.new_order(now))
    }

    fn issue(&mut self, step: Step, turn: &mut Turn<Client>) {
        let partition = self.partition(step);
        let next = self.sequences.entry(partition).or_default();
        self.decided += 1;
        self.open.push(Request { number: self.decided, step, partition, sequence: *next, state: State::Due });
        *next += 1;
        if !self.settings.client_waits {
            self.schedule_next(step, turn);
        }
    }

    fn schedule_next(&self, step: Step, turn: &mut Turn<Client>) {
        if let Some(action) = step.action.next().filter(|_| self.single_step != Some(step)) {
            turn.set(ClientTimer::Next(Step { action, ..step }), self.settings.gap);
        }
    }

    fn partition(&self, step: Step) -> Partition {
        // RocketMQ's selector uses Java's `hashCode`, which is the identity for integers.
        if self.settings.strategy != Strategy::Partitions {
            return step.key % self.partitions;
        }
        let uses_librdkafka = self.settings.mistake == Mistake::TwoPartitioners && step.action == Action::Update;
        let partitioner = if uses_librdkafka { Partitioner::Crc32 } else { Partitioner::Murmur2 };
        partitioner.partition(step.key_text().as_bytes(), self.partitions)
    }

    fn send_pending(&mut self, turn: &mut Turn<Client>) {
        let is_idempotent = self.settings.strategy == Strategy::Partitions && self.settings.idempotent_producer;
        let mut oldest = SortedMap::new();
        for request in &mut self.open {
            let Request { number, step, partition, sequence, state } = *request;
            let oldest = *oldest.entry(partition).or_insert(sequence);
            // The first is sent alone: the broker can't detect a gap before a producer's first batch. Kafka's Java
            // producer has no such guard.
            let in_flight_max = if oldest == 0 || state == State::OutOfSequence { 1 } else { REMEMBERED };
            if state == State::Sent || (is_idempotent && sequence >= oldest + in_flight_max) {
                continue;
            }
            let batch = is_idempotent.then_some(Batch { epoch: self.epoch, first: sequence, last: sequence });
            let message = match self.settings.ownership() {
                Some(_) => Message::Broker(BrokerMessage::Produce { body: step, partition, batch }),
                None => Message::Do(step),
            };

            self.last_sent = self.settings.is_sandbox.then(|| (step, message.clone()));
            turn.send(FRONT, message);
            turn.set(ClientTimer::Resend { request: number }, RESEND_AFTER);
            request.state = State::Sent;
        }
    }

    fn on_accepted(&mut self, step: Step, turn: &mut Turn<Client>) {
        let Some(index) = self.open.iter().position(|request| request.step == step) else { return };
        turn.cancel(ClientTimer::Resend { request: self.open.remove(index).number });
        if self.settings.client_waits {
            self.schedule_next(step, turn);
        }
    }

    fn on_out_of_sequence(&mut self, step: Step, turn: &mut Turn<Client>) {
        let Some(request) = self.open.iter_mut().find(|request| request.step == step) else { return };
        request.state = State::OutOfSequence;
        turn.cancel(ClientTimer::Resend { request: request.number });
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = ClientTimer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Client>) -> Client {
        let is_first_start = turn.now() == LocalTime::default();
        let last_order =
            if settings.is_sandbox { Numbering::by_latency(settings.latency).skipped(turn.now()) } else { 0 };
        let mut client = Client {
            settings: *settings,
            open: Vec::new(),
            decided: 0,
            sequences: SortedMap::new(),
            partitions: settings.partitions,
            last_order,
            single_step: None,
            last_sent: None,
            epoch: u16::try_from(last_order).unwrap_or(u16::MAX),
        };
        if last_order > 0 {
            // Waits until the next order number is free. No request has the number 0.
            turn.set(ClientTimer::Resend { request: 0 }, settings.latency);
        }

        // A restarted client has lost its orders.
        if is_first_start && !settings.is_sandbox {
            for order in 1..=settings.orders {
                client.issue(Step { order, action: Action::Insert, key: settings.key(order) }, turn);
            }
        }
        client.send_pending(turn);
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        match *message {
            Message::Accepted(step) | Message::Broker(BrokerMessage::Stored { body: step }) => {
                self.on_accepted(step, turn)
            }
            Message::Broker(BrokerMessage::OutOfSequence { body }) => self.on_out_of_sequence(body, turn),
            Message::Broker(BrokerMessage::Metadata { partitions }) => {
                self.partitions = self.partitions.max(partitions)
            }
            _ => {}
        }
        self.send_pending(turn);
    }

    fn fire(&mut self, timer: &ClientTimer, turn: &mut Turn<Client>) {
        match *timer {
            ClientTimer::Next(step) => self.issue(step, turn),
            ClientTimer::Resend { request } => {
                self.open.iter_mut().filter(|open| open.number == request).for_each(|open| open.state = State::Due);
            }
        }
        self.send_pending(turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Client>) -> bool {
        if let (RESEND, Some((_, message))) = (key, &self.last_sent) {
            turn.send(FRONT, message.clone());
            return true;
        }

        let step = match key {
            BURST => self.new_order(turn.now()),
            STEP => self.next_single_step(turn.now()),
            _ => None,
        };
        let is_out_of_epochs = self.settings.strategy == Strategy::Partitions && self.epoch == u16::MAX;
        let Some(step) = step.filter(|_| self.settings.is_sandbox && !is_out_of_epochs) else { return false };

        if key == STEP {
            self.single_step = Some(step);
        }
        self.last_order = self.last_order.max(step.order);
        self.issue(step, turn);
        self.send_pending(turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.open.is_empty() {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        } else {
            NodeStatus::new("Waiting", "等待确认", StatusKind::Waiting)
        }
    }
}
