//! An open-loop client that requests one ID per order, without retries.

use super::LATENCY;
use super::id::Id;
use super::message::{Message, Timer};
use super::operations::{BURST, BURST_PER_GENERATOR, GET_ID};
use super::settings::{FIRST_REQUEST, Format, Settings};
use super::shards::Spread;
use crate::numbering::skipped_numbers;
use faultline_protocol::prelude::*;
use faultline_sim::random::one_of;
use std::collections::BTreeMap;

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    pub settings: Settings,
    asked: u32,
    /// After a restart in a sandbox, request numbers begin above this.
    #[serde(skip)]
    skipped: u32,
    /// Pending requests with their deadlines. Only the oldest has a timer.
    open: BTreeMap<u32, LocalTime>,
    /// The number of IDs received before their timeout.
    pub received: u32,
    /// The first and the latest ID received, before parsing.
    pub first: Option<Id>,
    pub latest: Option<Id>,
    /// For the state card only.
    #[serde(skip)]
    pub(super) spread: Option<Spread>,
}

impl Client {
    pub fn awaits(&self, request: u32) -> bool {
        self.open.contains_key(&request)
    }

    /// How many requests were refused or timed out.
    pub(super) fn failed(&self) -> u32 {
        self.asked - self.received - self.open.len() as u32
    }

    /// The ID as the client parses it.
    pub fn reads(&self, id: Id) -> Id {
        if self.settings.format == Format::JsonNumber { id.through_javascript() } else { id }
    }

    fn request_id(&mut self, turn: &mut Turn<Client>) {
        let request = self.asked + 1;
        let generators = u64::from(self.settings.generator_count());
        let index = if self.settings.is_poisson {
            one_of(turn.draw("generator", &[request.into()]), generators)
        } else {
            u64::from(request - 1) % generators
        };
        self.request_from(index as u8, turn);
    }

    fn request_from(&mut self, index: u8, turn: &mut Turn<Client>) {
        self.asked += 1;
        let request = self.skipped + self.asked;
        turn.send(self.settings.generator(index), Message::Next { request });
        self.open.insert(request, turn.now().after(self.settings.timeout));
        if self.open.len() == 1 {
            self.set_timeout(turn);
        }
    }

    /// Requests IDs for all orders that arrive at this instant.
    fn take_orders(&mut self, turn: &mut Turn<Client>) {
        let Settings { requests, every, is_poisson, .. } = self.settings;
        let gaps = if is_poisson { Distribution::Exponential { mean: every } } else { Distribution::Fixed(every) };
        while self.asked < requests {
            self.request_id(turn);
            let gap = gaps.sample(turn.draw("arrival", &[self.asked.into()]));
            if gap > Span::ZERO && self.asked < requests {
                return turn.set(Timer::Order, gap);
            }
        }
    }

    /// Completes a request, and returns whether it was pending.
    fn close(&mut self, request: u32, turn: &mut Turn<Client>) -> bool {
        let is_oldest = self.open.keys().next() == Some(&request);
        let was_open = self.open.remove(&request).is_some();
        if is_oldest {
            turn.cancel(Timer::Timeout(request));
            self.set_timeout(turn);
        }
        was_open
    }

    fn set_timeout(&self, turn: &mut Turn<Client>) {
        if let Some((request, deadline)) = self.open.first_key_value() {
            turn.set(Timer::Timeout(*request), deadline.since(turn.now()));
        }
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    fn start(&settings: &Settings, turn: &mut Turn<Client>) -> Client {
        if !settings.is_sandbox {
            turn.set(Timer::Order, FIRST_REQUEST);
        }

        let skipped = if settings.is_sandbox { skipped_numbers(turn.now(), LATENCY) } else { 0 };
        let spread = settings.fills_shards().then(|| Spread::new(settings.shards));
        Client { settings, asked: 0, skipped, open: BTreeMap::new(), received: 0, first: None, latest: None, spread }
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        let (Message::Issued { request, .. } | Message::Refused { request, .. }) = *message else { return };
        if self.close(request, turn)
            && let Message::Issued { id, .. } = *message
        {
            self.received += 1;
            self.first.get_or_insert(id);
            self.latest = Some(id);
            if let Some(spread) = &mut self.spread {
                spread.add(id);
            }
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Client>) {
        if let Timer::Timeout(request) = timer {
            self.open.remove(request);
            self.set_timeout(turn);
        } else {
            self.take_orders(turn);
        }
    }

    fn on_custom_fault(&mut self, key: &str, arguments: &[u32], turn: &mut Turn<Client>) -> bool {
        let generators = self.settings.generator_count();
        match (key, arguments) {
            _ if !self.settings.is_sandbox => return false,
            (GET_ID, &[number]) if (1..=generators.into()).contains(&number) => {
                self.request_from(number as u8 - 1, turn)
            }
            (BURST, _) => {
                for index in (0..generators).flat_map(|index| [index; BURST_PER_GENERATOR]) {
                    self.request_from(index, turn);
                }
            }
            _ => return false,
        }
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if self.open.is_empty() {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        } else {
            NodeStatus::new("Waiting", "等待 ID", StatusKind::Waiting)
        }
    }
}
