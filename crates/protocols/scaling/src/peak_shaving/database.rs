//! The order database and its workers. A transaction does its work, locks its stock row, and commits.

use super::message::{Decision, Message, Offset, RequestId, Timer};
use super::settings::{FIRST_MASTER, GATE, Mistake, Settings, Strategy, Update};
use super::tables::{OrderKey, Tables, Transaction};
use faultline_components::load::{Pool, Worker};
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;

/// The custom faults: a payment callback, expiry of unpaid orders, and reconciliation of Redis.
pub const PAY: &str = "pay";
pub const EXPIRE: &str = "expire";
pub const RECONCILE: &str = "reconcile";

/// An order that has reached the database.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Job {
    /// From 1, since the database started.
    number: u32,
    /// The request ID.
    pub request_id: RequestId,
    offset: Option<Offset>,
    pub row: u32,
}

#[derive(Clone, Serialize)]
pub struct OrderDatabase {
    #[serde(skip)]
    pub settings: Settings,
    /// As of the last commit, which may not be durable yet.
    pub tables: Tables,
    pub pool: Pool<Job>,
    received: u32,
    /// Whether each worker's row had stock when its transaction began.
    saw_stock: Vec<bool>,
    /// For each row: the holder of its lock, and the waiters.
    pub locks: Vec<Pool<Worker>>,
    /// The orders that were unpaid when the expiry job read them.
    expiring: Vec<OrderKey>,
    master: NodeId,
}

impl OrderDatabase {
    pub fn job(&self, worker: Worker) -> Option<Job> {
        self.pool.serving().find(|(busy, _)| *busy == worker).map(|(_, job)| *job)
    }

    /// The orders in progress, then those waiting for a worker.
    pub fn jobs(&self) -> impl Iterator<Item = &Job> {
        self.pool.serving().map(|(_, job)| job).chain(&self.pool.waiting)
    }

    fn order(&mut self, request_id: RequestId, offset: Option<Offset>, turn: &mut Turn<Self>) {
        let row = one_of(turn.draw("row", &[request_id.buyer.into()]), self.settings.rows.into()) as u32;
        self.received += 1;
        let job = Job { number: self.received, request_id, offset, row };
        if let Some(worker) = self.pool.offer(job) {
            self.begin(worker, job, turn);
        }
    }

    fn begin(&mut self, worker: Worker, job: Job, turn: &mut Turn<Self>) {
        if self.settings.mistake == Mistake::AckFirst {
            self.acknowledge(job, turn);
        }
        self.saw_stock[worker as usize] = self.tables.has_stock(job.row);
        let RequestId { buyer, attempt, click } = job.request_id;
        let draw = turn.draw("work", &[buyer.into(), attempt.into(), click.into()]);
        turn.set(Timer::Update(job.number, worker), self.settings.work().sample(draw));
    }

    fn update(&mut self, worker: Worker, turn: &mut Turn<Self>) {
        let Some(job) = self.job(worker) else { return };
        if self.settings.hold == Span::ZERO {
            self.commit(worker, turn);
        } else if self.locks[job.row as usize].offer(worker).is_some() {
            turn.set(Timer::Unlock(job.number, worker), self.settings.hold);
        }
    }

    fn unlock(&mut self, worker: Worker, turn: &mut Turn<Self>) {
        let Some(job) = self.job(worker) else { return };
        let lock = &mut self.locks[job.row as usize];
        lock.finish(0);
        if let Some((_, next)) = lock.start_next()
            && let Some(job) = self.job(next)
        {
            turn.set(Timer::Unlock(job.number, next), self.settings.hold);
        }
        self.commit(worker, turn);
    }

    /// One local transaction: the unique key check, the conditional stock update and the order insert.
    fn decide(&mut self, worker: Worker, Job { request_id, row, .. }: Job, turn: &mut Turn<Self>) -> Decision {
        if self.settings.mistake != Mistake::NoUniqueKey
            && let Some((_, order)) = self.tables.orders_of(request_id.buyer).next()
        {
            return if order.is_closed { Decision::Expired } else { Decision::Duplicate };
        }
        if self.tables.has_refused(request_id.buyer) {
            return Decision::NoStock;
        }
        let has_stock = match self.settings.update {
            Update::Conditional => self.tables.has_stock(row),
            Update::ReadThenWrite => self.saw_stock[worker as usize],
            Update::Unchecked => true,
        };
        self.write(
            if has_stock { Transaction::Sale { request_id, row } } else { Transaction::Refusal(request_id.buyer) },
            turn,
        );
        if has_stock { Decision::Ordered } else { Decision::NoStock }
    }

    fn commit(&mut self, worker: Worker, turn: &mut Turn<Self>) {
        let Some(job) = self.pool.finish(worker) else { return };
        let decision = self.decide(worker, job, turn);
        if let Some((worker, next)) = self.pool.start_next() {
            self.begin(worker, next, turn);
        }
        // Needed for a duplicate too: the original commit may not be durable yet.
        turn.fsync();
        self.respond(job.request_id, decision, turn);
        if self.settings.mistake != Mistake::AckFirst {
            self.acknowledge(job, turn);
        }
    }

    /// Responds to the gateway, and releases the reservation of a request that has no active order.
    fn respond(&self, request_id: RequestId, decision: Decision, turn: &mut Turn<Self>) {
        turn.send(GATE, Message::Decided { request_id, decision, sold: self.tables.sold });
        let keeps_reservation = self
            .tables
            .orders_of(request_id.buyer)
            .any(|(_, order)| order.request_id == request_id && !order.is_closed);
        if self.settings.strategy == Strategy::InAdvance && !keeps_reservation {
            turn.send(self.master, Message::PutBack(request_id));
        }
    }

    fn acknowledge(&self, job: Job, turn: &mut Turn<Self>) {
        if let Some(offset) = job.offset {
            turn.send(self.settings.broker(), Message::Ack { request_id: job.request_id, offset });
        }
    }

    fn write(&mut self, transaction: Transaction, turn: &mut Turn<Self>) {
        self.tables.apply(&transaction);
        turn.write(transaction);
    }

    /// A payment for a closed order changes nothing.
    fn pay(&mut self, buyer: u32, turn: &mut Turn<Self>) -> bool {
        let Some((&(_, number), order)) = self.tables.orders_of(buyer).next() else { return false };
        if !order.is_closed && !order.is_paid {
            self.write(Transaction::Payment { buyer, number }, turn);
            turn.fsync();
        }
        true
    }

    fn expire(&mut self, turn: &mut Turn<Self>) -> bool {
        let unpaid = self.tables.orders.iter().filter(|(_, order)| !order.is_paid && !order.is_closed);
        self.expiring = unpaid.map(|(key, _)| *key).collect();
        turn.set(Timer::Close, self.settings.service);
        true
    }

    /// `UPDATE … WHERE status = 'unpaid'`: an order may have been paid since it was read.
    fn close(&mut self, turn: &mut Turn<Self>) {
        let mut closed = Vec::new();
        for key @ (buyer, number) in std::mem::take(&mut self.expiring) {
            let Some(order) = self.tables.orders.get(&key) else { continue };
            if !order.is_paid || self.settings.mistake == Mistake::CloseBlindly {
                closed.push(order.request_id);
                self.write(Transaction::Closure { buyer, number }, turn);
            }
        }
        if !closed.is_empty() {
            turn.fsync();
        }
        for request_id in closed {
            self.respond(request_id, Decision::Expired, turn);
        }
    }

    /// Ignores orders in flight, so it is exact only when there are none.
    fn reconcile(&self, turn: &mut Turn<Self>) -> bool {
        if self.settings.strategy != Strategy::InAdvance {
            return false;
        }
        let tables = turn.disk();
        let orders = tables.orders.values().filter(|order| !order.is_closed).map(|order| order.request_id).collect();
        turn.send(self.master, Message::Reset { left: tables.left(), orders });
        true
    }
}

impl Role for OrderDatabase {
    type Message = Message;
    type Timer = Timer;
    type Durable = Tables;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let mut database = OrderDatabase {
            settings: *settings,
            tables: turn.disk().clone(),
            pool: Pool::new(settings.workers),
            received: 0,
            saw_stock: vec![false; settings.workers as usize],
            locks: vec![Pool::new(1); settings.rows as usize],
            expiring: Vec::new(),
            master: FIRST_MASTER,
        };
        if settings.strategy != Strategy::Direct && turn.now() > LocalTime::default() {
            turn.send(settings.broker(), Message::Subscribe);
        }
        if database.tables.rows.is_empty() {
            database.write(Transaction::Stocked { units: settings.stock, rows: settings.rows }, turn);
            turn.fsync();
        }
        database
    }

    fn receive(&mut self, from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        match *message {
            Message::Order { request_id, offset } => self.order(request_id, offset, turn),
            Message::NewMaster => self.master = from,
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Update(_, worker) => self.update(worker, turn),
            Timer::Unlock(_, worker) => self.unlock(worker, turn),
            Timer::Close => self.close(turn),
            _ => {}
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        match (key, arguments) {
            (PAY, [buyer]) => self.pay(*buyer, turn),
            (EXPIRE, _) => self.expire(turn),
            (RECONCILE, _) => self.reconcile(turn),
            _ => false,
        }
    }

    fn status(&self, _disk: &Tables) -> NodeStatus {
        if self.jobs().next().is_some() {
            NodeStatus::new("Busy", "处理中", StatusKind::Busy)
        } else {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        }
    }
}
