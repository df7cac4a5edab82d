//! The client, which pays for one order and retries until it learns the outcome.

use super::message::{Message, Reply, Request, Timer, Verb};
use super::operations::{CLOSE, PAY, QUERY, RESEND};
use super::settings::{Mistake, OnTimeout, Plan, Settings};
use faultline_protocol::prelude::*;

const PRICE: u32 = 100;
/// More than a client ever sends, so the request numbers of two customers never collide.
const REQUESTS_PER_CUSTOMER: u32 = 100;
/// The number of exponential backoffs after which a 409 is treated as final.
const MAX_BACKOFFS: u8 = 10;

#[derive(Clone, Serialize)]
pub struct Client {
    #[serde(skip)]
    pub(super) settings: Settings,
    /// The latest request.
    pub(super) request: Request,
    /// The numbers of the outstanding requests.
    awaited: Vec<u32>,
    /// The index of the current instance.
    instance: u8,
    /// Attempts that ended in a timeout or an error.
    failures: u8,
    back_offs: u8,
    belief: Belief,
    /// The last response that it acted on, for its card.
    #[serde(skip)]
    pub(super) response: Option<Reply>,
    /// In a sandbox: the earlier customers, with the status that each was last shown.
    #[serde(skip)]
    pub(super) earlier: Vec<(u8, Belief)>,
}

/// The status shown to the customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Belief {
    Waiting,
    Paid,
    Unpaid,
    /// Rejected as a duplicate, without the original result.
    TurnedAway,
    /// Rejected as invalid.
    Rejected,
    Unknown,
}

impl Client {
    pub fn customer(&self) -> u8 {
        self.request.customer
    }

    pub fn belief(&self) -> Belief {
        self.belief
    }

    pub fn awaits(&self, request: &Request) -> bool {
        self.awaited.contains(&request.number)
    }

    fn send(&mut self, verb: Verb, turn: &mut Turn<Client>) {
        self.request = Request { number: self.request.number + 1, verb, ..self.request };
        self.awaited.push(self.request.number);
        turn.send(self.settings.instance(self.instance), Message::Request(self.request));
        turn.set(Timer::Timeout, self.settings.timeout);
    }

    fn has_order(&self) -> bool {
        self.customer() > 0
    }

    /// Half of a customer's request numbers are kept for automatic retries.
    fn can_follow_up(&self) -> bool {
        self.has_order() && self.request.number % REQUESTS_PER_CUSTOMER < REQUESTS_PER_CUSTOMER / 2
    }

    /// Each order has a new customer, because charges are counted per customer.
    fn pay_next_order(&mut self, turn: &mut Turn<Client>) {
        self.earlier.push((self.customer(), self.belief));
        self.awaited.clear();

        let number = u32::from(self.customer()) * REQUESTS_PER_CUSTOMER;
        let customer = self.customer() + 1;
        self.request = Request { number, customer, key: Some(customer.into()), ..self.request };
        self.send(Verb::Pay, turn);
    }

    /// Stops waiting for earlier requests, and sends this one to the next instance.
    fn follow_up(&mut self, verb: Verb, turn: &mut Turn<Client>) {
        self.awaited.clear();
        self.switch_instance();
        self.send(verb, turn);
    }

    /// Whether the latest request is a query or a close that no timeout led to, and so is the user's.
    fn is_following_up(&self) -> bool {
        self.settings.on_timeout == OnTimeout::Retry && self.request.verb != Verb::Pay
    }

    fn retry(&mut self, turn: &mut Turn<Client>) {
        if self.is_following_up() { self.send(self.request.verb, turn) } else { self.retry_payment(turn) }
    }

    fn retry_payment(&mut self, turn: &mut Turn<Client>) {
        if self.settings.mistake == Mistake::KeyPerAttempt {
            self.generate_key();
        }
        self.send(Verb::Pay, turn);
    }

    fn generate_key(&mut self) {
        self.request.key = self.request.key.map(|key| key + 1);
    }

    fn switch_instance(&mut self) {
        self.instance = (self.instance + 1) % self.settings.instances;
    }

    fn on_response(&mut self, reply: Reply, turn: &mut Turn<Client>) {
        self.response = Some(reply);
        match reply {
            Reply::Paid(_) if self.settings.plan == Plan::OtherAmount && self.request.amount == PRICE => {
                self.request.amount = 2 * PRICE;
                self.send(Verb::Pay, turn);
            }
            Reply::Paid(_) => self.belief = Belief::Paid,
            Reply::Closed => self.belief = Belief::Unpaid,
            Reply::Mismatch | Reply::Invalid => self.belief = Belief::Rejected,
            Reply::InProgress if self.back_offs < MAX_BACKOFFS => self.back_off(turn),
            Reply::InProgress | Reply::Duplicate => self.belief = Belief::TurnedAway,
            Reply::Failed => self.on_error(turn),
            Reply::NotFound if self.is_following_up() => self.belief = Belief::Unknown,
            Reply::NotFound => match self.settings.on_timeout {
                OnTimeout::QueryAndGiveUp => self.belief = Belief::Unpaid,
                OnTimeout::QueryAndClose => self.send(Verb::Close, turn),
                OnTimeout::QueryAndRetry | OnTimeout::Retry => self.retry_payment(turn),
            },
        }
    }

    fn on_error(&mut self, turn: &mut Turn<Client>) {
        if self.settings.mistake == Mistake::KeyAfterError {
            self.generate_key();
        }
        if self.spend_attempt() {
            self.back_off(turn);
        }
    }

    fn on_timeout(&mut self, turn: &mut Turn<Client>) {
        self.awaited.clear();
        if !self.spend_attempt() {
            return;
        }
        self.switch_instance();
        match self.settings.on_timeout {
            OnTimeout::Retry => self.retry(turn),
            _ => self.send(Verb::Query, turn),
        }
    }

    /// Returns whether any attempt is left.
    fn spend_attempt(&mut self) -> bool {
        self.failures += 1;
        if self.failures >= self.settings.attempts {
            self.belief = Belief::Unknown;
        }
        self.belief == Belief::Waiting
    }

    fn back_off(&mut self, turn: &mut Turn<Client>) {
        self.back_offs = MAX_BACKOFFS.min(self.back_offs + 1);
        turn.set(Timer::BackOff, self.settings.timeout.times(1 << self.back_offs));
    }
}

impl Role for Client {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = (Settings, u8);

    /// The key comes from the order, so a client that restarts uses the same key.
    fn start(&(settings, customer): &(Settings, u8), turn: &mut Turn<Client>) -> Client {
        let request = Request {
            number: u32::from(customer - 1) * REQUESTS_PER_CUSTOMER,
            verb: Verb::Pay,
            customer,
            key: (settings.plan != Plan::NoKey).then_some(1),
            amount: if settings.plan == Plan::NoAmount { 0 } else { PRICE },
        };
        let mut client = Client {
            settings,
            request,
            awaited: Vec::new(),
            instance: 0,
            failures: 0,
            back_offs: 0,
            belief: Belief::Waiting,
            response: None,
            earlier: Vec::new(),
        };
        if settings.is_sandbox {
            return Client {
                request: Request { customer: 0, key: None, ..request },
                belief: Belief::Unknown,
                ..client
            };
        }

        client.send(Verb::Pay, turn);
        if settings.plan == Plan::DoubleClick {
            client.switch_instance();
            client.retry_payment(turn);
        }
        client
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Client>) {
        let Message::Reply { request, reply } = message else { return };
        if !self.awaits(request) {
            return;
        }
        self.awaited.retain(|number| *number != request.number);
        // After a double click, the other request may still succeed.
        if self.awaited.is_empty() || matches!(reply, Reply::Paid(_)) {
            self.awaited.clear();
            turn.cancel(Timer::Timeout);
            self.on_response(*reply, turn);
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Client>) {
        match timer {
            Timer::Timeout => self.on_timeout(turn),
            Timer::BackOff => self.retry(turn),
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Client>) -> bool {
        match key {
            _ if !self.settings.is_sandbox => return false,
            PAY if self.customer() < u8::MAX => self.pay_next_order(turn),
            _ if !self.can_follow_up() => return false,
            RESEND => {
                self.switch_instance();
                self.retry_payment(turn);
            }
            QUERY if self.settings.has_records() => self.follow_up(Verb::Query, turn),
            CLOSE if self.settings.has_records() => self.follow_up(Verb::Close, turn),
            _ => return false,
        }

        turn.cancel(Timer::BackOff);
        self.failures = 0;
        self.back_offs = 0;
        self.belief = Belief::Waiting;
        self.response = None;
        true
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        match self.belief {
            _ if !self.has_order() => NodeStatus::new("Idle", "空闲", StatusKind::Idle),
            Belief::Waiting => NodeStatus::new("Waiting", "等待结果", StatusKind::Waiting),
            Belief::Paid => NodeStatus::new("Paid", "支付成功", StatusKind::Decided(Outcome::Commit)),
            Belief::Unpaid => NodeStatus::new("Not paid", "未支付", StatusKind::Decided(Outcome::Abort)),
            Belief::TurnedAway | Belief::Rejected => {
                NodeStatus::new("Rejected", "被拒绝", StatusKind::Decided(Outcome::Abort))
            }
            Belief::Unknown => NodeStatus::new("Unknown", "结果未知", StatusKind::Idle),
        }
    }
}
