//! The load generator: all buyers in one node. Each sends a request, and retries or gives up after a timeout.

use super::message::{Message, Reply, RequestId, Timer};
use super::operations::{BURST, BURST_SIZE, BUY, SALE};
use super::settings::{Chance, GATE, Settings, Strategy};
use crate::numbering::skipped_numbers;
use faultline_components::load::arrivals;
use faultline_protocol::prelude::*;
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Serialize)]
pub struct Buyers {
    #[serde(skip)]
    settings: Settings,
    /// The current attempt of each waiting buyer.
    waiting: BTreeMap<u32, u8>,
    /// Earliest first. Only the earliest has a timer.
    deadlines: VecDeque<(LocalTime, u32)>,
    timer: Option<Timer>,
    /// In a sandbox, the number of the latest buyer.
    #[serde(skip)]
    last_buyer: u32,
    /// In a sandbox, the number of the last buyer of the current sale.
    #[serde(skip)]
    sale_ends: u32,
    /// For the state card only.
    #[serde(skip)]
    pub(super) outcomes: Outcomes,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Outcomes {
    pub bought: u32,
    pub rejected: u32,
    pub timeouts: u32,
    /// From a timeout until a first attempt succeeds again.
    pub is_timing_out: bool,
}

impl Buyers {
    pub fn waits(&self, buyer: u32) -> bool {
        self.waiting.contains_key(&buyer)
    }

    fn schedule_arrival(&self, buyer: u32, turn: &mut Turn<Self>) {
        let Settings { buyers, rate, chance, .. } = self.settings;
        if buyer > if self.settings.is_sandbox { self.sale_ends } else { buyers } {
            return;
        }
        let due = |buyer: u32| Span::micros(u64::from(buyer) * 1_000_000 / u64::from(rate));
        let gap = match chance {
            Chance::Nothing => due(buyer) - due(buyer - 1),
            Chance::Arrivals | Chance::Both => arrivals(rate).sample(turn.draw("arrival", &[buyer.into()])),
        };
        turn.set(Timer::Arrival(buyer), gap);
    }

    fn send_request(&mut self, buyer: u32, attempt: u8, turn: &mut Turn<Self>) {
        let clicks = if (buyer, attempt) == (1, 0) { self.settings.clicks } else { 1 };
        for click in 0..clicks {
            turn.send(GATE, Message::Buy(RequestId { buyer, attempt, click }));
        }
        self.waiting.insert(buyer, attempt);
        self.deadlines.push_back((turn.now().after(self.settings.timeout), buyer));
    }

    fn on_timeout(&mut self, buyer: u32, turn: &mut Turn<Self>) {
        self.timer = None;
        self.deadlines.pop_front();
        self.outcomes.timeouts += 1;
        self.outcomes.is_timing_out = true;
        if let Some(attempt) = self.waiting.remove(&buyer).filter(|attempt| *attempt < self.settings.retries) {
            self.send_request(buyer, attempt + 1, turn);
        }
    }

    /// Keeps the timer on the earliest deadline of a waiting buyer.
    fn arm_timer(&mut self, turn: &mut Turn<Self>) {
        while self.deadlines.front().is_some_and(|(_, buyer)| !self.waits(*buyer)) {
            self.deadlines.pop_front();
        }
        let earliest = self.deadlines.front().map(|&(due, buyer)| {
            let is_last = self.waiting.get(&buyer) == Some(&self.settings.retries);
            (if is_last { Timer::GiveUp(buyer) } else { Timer::Retry(buyer) }, due)
        });
        let wanted = earliest.map(|(timer, _)| timer);
        if wanted == self.timer {
            return;
        }
        if let Some(timer) = std::mem::replace(&mut self.timer, wanted) {
            turn.cancel(timer);
        }
        if let Some((timer, due)) = earliest {
            turn.set(timer, due.since(turn.now()));
        }
    }
}

impl Role for Buyers {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(settings: &Settings, turn: &mut Turn<Self>) -> Self {
        let buyers = Buyers {
            settings: *settings,
            waiting: BTreeMap::new(),
            deadlines: VecDeque::new(),
            timer: None,
            last_buyer: skipped_numbers(turn.now(), settings.latency),
            sale_ends: 0,
            outcomes: Outcomes::default(),
        };
        // The load doesn't start again after a crash.
        if turn.now() == LocalTime::default() && !settings.is_sandbox {
            buyers.schedule_arrival(1, turn);
        }
        buyers
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Self>) {
        let Message::Response { request_id, reply } = *message else { return };
        let has_queue = self.settings.strategy != Strategy::Direct;
        if self.waiting.get(&request_id.buyer).is_some_and(|attempt| reply.ends_wait(request_id, *attempt, has_queue)) {
            self.waiting.remove(&request_id.buyer);
            if reply == Reply::Bought {
                self.outcomes.bought += 1;
                self.outcomes.is_timing_out &= request_id.attempt > 0;
            } else {
                self.outcomes.rejected += 1;
            }
            self.arm_timer(turn);
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Self>) {
        match *timer {
            Timer::Arrival(buyer) => {
                self.last_buyer = self.last_buyer.max(buyer);
                self.send_request(buyer, 0, turn);
                self.schedule_arrival(buyer + 1, turn);
            }
            Timer::Retry(buyer) | Timer::GiveUp(buyer) => self.on_timeout(buyer, turn),
            _ => {}
        }
        self.arm_timer(turn);
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Self>) -> bool {
        let count = match key {
            _ if !self.settings.is_sandbox || self.last_buyer < self.sale_ends => return false,
            BUY => 1,
            BURST => BURST_SIZE,
            SALE => {
                self.sale_ends = self.last_buyer + self.settings.buyers;
                self.schedule_arrival(self.last_buyer + 2, turn);
                1
            }
            _ => return false,
        };

        for _ in 0..count {
            self.last_buyer += 1;
            self.send_request(self.last_buyer, 0, turn);
        }
        self.arm_timer(turn);
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.waiting.len() {
            0 => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            count => NodeStatus { word: say!("{count} waiting", "{count} 人等待"), kind: StatusKind::Waiting },
        }
    }
}
