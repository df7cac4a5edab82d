//! The roles of the queueing network: one node for all customers, and one per tier. A request goes from tier to tier, and from
//! the last back to its customer. Tiers are not notified of timeouts.

use super::layout::{Kind, Request, TierKind, Visit};
use faultline_protocol::prelude::*;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};
use std::ops::Range;
use std::sync::Arc;

pub const CUSTOMERS: NodeId = NodeId(0);

/// Work is counted in halves, because a replica replays a write at half its cost.
pub const HALVES: u64 = 2;

/// How many jobs one machine works on at once.
const WORKERS_PER_MACHINE: u32 = 8;

/// The setup that all nodes share.
pub struct Plan {
    /// In the order of their arrival.
    pub arrivals: Vec<(Instant, Request)>,
    /// By [`Request::ALL`].
    pub routes: [Vec<Visit>; 7],
    /// Node 1 and those after it.
    pub tiers: Vec<Machines>,
    pub has_replicas: bool,
    /// The measurement window for admitted work, in microseconds.
    pub counted: Range<u64>,
}

#[derive(Clone, Copy)]
pub struct Machines {
    pub tier: TierKind,
    pub count: u32,
    /// Per machine and second.
    pub capacity: u32,
    /// How many of them replay each write of a primary.
    pub replicas_per_primary: u32,
}

impl Plan {
    fn node(&self, tier: TierKind) -> NodeId {
        let index = self.tiers.iter().position(|machines| machines.tier == tier);
        index.map_or(CUSTOMERS, |index| NodeId(1 + index as u8))
    }

    fn visit(&self, customer: u32, stop: u8) -> Option<Visit> {
        let (_, request) = self.arrivals[customer as usize];
        self.routes[request as usize].get(usize::from(stop)).copied()
    }

    /// The destination and message for that stop of a request's route.
    fn hop(&self, customer: u32, stop: u8) -> (NodeId, Message) {
        match self.visit(customer, stop) {
            Some(visit) => (self.node(visit.tier), Message::Job(Job::Serve { customer, stop })),
            None => (CUSTOMERS, Message::Response { customer }),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Job {
    Serve {
        customer: u32,
        stop: u8,
    },
    /// The replay, by all replicas, of the primary's write at that stop.
    Repeat {
        customer: u32,
        stop: u8,
    },
}

#[derive(Clone, Debug, Serialize)]
pub enum Message {
    Job(Job),
    /// The response.
    Response {
        customer: u32,
    },
}

#[derive(Clone, Debug, Serialize)]
pub enum Timer {
    Arrival,
    /// The earliest job finishes.
    Finished,
}

// No picture shows these runs, so their messages and timers need no labels.
impl Named for Message {
    fn kind(&self) -> &'static str {
        "request"
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

impl Named for Timer {
    fn kind(&self) -> &'static str {
        "timer"
    }

    fn subject(&self) -> Subject {
        Subject::NONE
    }
}

/// Virtual time since the start; these runs have no clock skew.
fn now<R: Role>(turn: &Turn<R>) -> Instant {
    Instant::START + turn.now().since(LocalTime::default())
}

#[derive(Clone, Serialize)]
pub struct Customers {
    #[serde(skip)]
    plan: Arc<Plan>,
    /// The latency of each request that has arrived.
    pub waits: Vec<Option<Span>>,
}

impl Customers {
    fn schedule_next(&self, turn: &mut Turn<Self>) {
        if let Some((at, _)) = self.plan.arrivals.get(self.waits.len()) {
            turn.set(Timer::Arrival, at.since(now(turn)));
        }
    }
}

impl Role for Customers {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Arc<Plan>;

    fn start(plan: &Arc<Plan>, turn: &mut Turn<Self>) -> Self {
        let customers = Customers { plan: plan.clone(), waits: Vec::with_capacity(plan.arrivals.len()) };
        customers.schedule_next(turn);
        customers
    }

    fn fire(&mut self, _arrival: &Timer, turn: &mut Turn<Self>) {
        let (to, message) = self.plan.hop(self.waits.len() as u32, 0);
        self.waits.push(None);
        turn.send(to, message);
        self.schedule_next(turn);
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        if let Message::Response { customer } = *message {
            let (arrived, _) = self.plan.arrivals[customer as usize];
            self.waits[customer as usize] = Some(now(turn).since(arrived));
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus { word: Text::NONE, kind: StatusKind::Idle }
    }
}

/// A tier's machines: a FIFO queue with exponential service times. Its workers share one timer, unlike those of a protocol's
/// pool, because there can be 4,096 of them.
#[derive(Clone, Serialize)]
pub struct Tier {
    #[serde(skip)]
    setup: (Arc<Plan>, Machines),
    /// The jobs that have a worker, by when they end.
    serving: BinaryHeap<Reverse<(Instant, Job)>>,
    waiting: VecDeque<Job>,
    /// The work admitted during the measurement window, in halves, by [`Kind::ALL`].
    pub admitted: [u64; 4],
}

impl Tier {
    /// A job's request type, and its work in halves.
    fn work(&self, job: Job) -> (Kind, u64) {
        let (plan, machines) = &self.setup;
        let (customer, stop, halves) = match job {
            Job::Serve { customer, stop } => (customer, stop, HALVES),
            Job::Repeat { customer, stop } => (customer, stop, machines.replicas_per_primary.into()),
        };
        let work = plan.visit(customer, stop).map_or(0, |visit| visit.work);
        (plan.arrivals[customer as usize].1.kind(), u64::from(work) * halves)
    }

    fn is_full(&self) -> bool {
        self.serving.len() as u32 == self.setup.1.count * WORKERS_PER_MACHINE
    }

    fn begin(&mut self, job: Job, turn: &Turn<Self>) {
        let name = match job {
            Job::Serve { customer, stop } => [customer.into(), stop.into(), 0],
            Job::Repeat { customer, stop } => [customer.into(), stop.into(), 1],
        };
        // Sampled with a mean of one second and scaled, so that a mean of a few microseconds is not rounded.
        let sample = Distribution::Exponential { mean: Span::seconds(1) }.sample(turn.draw("service", &name));
        let (_, halves) = self.work(job);
        let per_second = HALVES * u64::from(self.setup.1.capacity);
        let micros = (sample.as_micros() * halves * u64::from(WORKERS_PER_MACHINE) + per_second / 2) / per_second;
        self.serving.push(Reverse((now(turn) + Span::micros(micros), job)));
    }

    fn next_end(&self) -> Option<Instant> {
        self.serving.peek().map(|Reverse((end, _))| *end)
    }

    fn schedule_next(&self, turn: &mut Turn<Self>) {
        if let Some(end) = self.next_end() {
            turn.set(Timer::Finished, end.since(now(turn)));
        }
    }

    fn forward(&self, customer: u32, stop: u8, turn: &mut Turn<Self>) {
        let (plan, _) = &self.setup;
        if let Some(Visit { tier: TierKind::Database(data), writes: true, .. }) = plan.visit(customer, stop)
            && plan.has_replicas
        {
            turn.send(plan.node(TierKind::Copies(data)), Message::Job(Job::Repeat { customer, stop }));
        }
        let (to, message) = plan.hop(customer, stop + 1);
        turn.send(to, message);
    }
}

impl Role for Tier {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = (Arc<Plan>, Machines);

    fn start(setup: &Self::Setup, _turn: &mut Turn<Self>) -> Self {
        Tier { setup: setup.clone(), serving: BinaryHeap::new(), waiting: VecDeque::new(), admitted: [0; 4] }
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let Message::Job(job) = *message else { return };
        if self.setup.0.counted.contains(&now(turn).as_micros()) {
            let (kind, halves) = self.work(job);
            self.admitted[kind as usize] += halves;
        }
        if self.is_full() {
            return self.waiting.push_back(job);
        }
        let expected = self.next_end();
        self.begin(job, turn);
        if self.next_end() != expected {
            self.schedule_next(turn);
        }
    }

    fn fire(&mut self, _finished: &Timer, turn: &mut Turn<Self>) {
        if let Some(Reverse((_, Job::Serve { customer, stop }))) = self.serving.pop() {
            self.forward(customer, stop, turn);
        }
        if let Some(job) = self.waiting.pop_front() {
            self.begin(job, turn);
        }
        self.schedule_next(turn);
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        NodeStatus { word: Text::NONE, kind: if self.is_full() { StatusKind::Busy } else { StatusKind::Idle } }
    }
}
